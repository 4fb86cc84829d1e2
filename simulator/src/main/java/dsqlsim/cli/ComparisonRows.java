package dsqlsim.cli;

import dsqlsim.compare.ComparisonListener;
import dsqlsim.confirm.SeedProgress;
import dsqlsim.parallel.StageStatus;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.study.ComparisonColumns;
import dsqlsim.render.study.ComparisonColumns.ColumnKind;
import dsqlsim.render.study.ComparisonColumns.SummaryColumn;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.Comparison;
import dsqlsim.report.WorstCase;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/**
 * Prints the progress of a comparison, and each architecture when its verdict is final. The cells are those of the final table.
 *
 * @param asReported makes the changes that the command makes to the final result
 */
record ComparisonRows(StageProgress progress, UnaryOperator<Comparison> asReported) implements ComparisonListener {

    @Override
    public void status(StageStatus status) {
        progress.show(status);
    }

    @Override
    public void verdict(String architecture, Comparison alone) {
        String row = alone == null ? "error" : cells(asReported.apply(alone));
        String name = alone == null ? architecture : DatabaseName.of(alone, architecture);
        progress.print(String.format(Locale.ROOT, "  %-20s %s", name, row));
    }

    /** Prints the figures of each architecture's first run, which have no verdict yet. */
    void first(Comparison firstRuns) {
        for (WorstCase row : firstRuns.worst()) {
            if (row.ran()) {
                String name = DatabaseName.of(firstRuns, row.architecture());
                progress.print(SeedProgress.announcement(name, Gist.outcome(firstRuns.hardest(row))));
            }
        }
    }

    private static String cells(Comparison alone) {
        String result = "";
        StringJoiner figures = new StringJoiner("; ");
        for (SummaryColumn column : new ComparisonColumns(alone).main()) {
            String text = column.text(alone.worst().get(0)).replace("*", ""); // Only the table has the footnote.
            if (column.kind() == ColumnKind.RESULT) {
                result = String.format(Locale.ROOT, "%-10s ", text);
            } else if (column.kind() == ColumnKind.OBJECTIVE || column.kind() == ColumnKind.AVAILABILITY) {
                figures.add(column.title() + ": " + text);
            }
        }
        return result + figures;
    }
}
