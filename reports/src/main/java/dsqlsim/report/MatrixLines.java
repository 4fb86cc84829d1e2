package dsqlsim.report;

import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The matrix of an assessment in a terminal. Rows are printed as they arrive, so the columns have fixed widths. */
final class MatrixLines {
    private static final int WIDTH = 100;
    private static final List<Integer> COLUMNS = List.of(13, 12, 18, 18, 15);

    private MatrixLines() {}

    static String header() {
        return row("Failure", "Verdict", "Downtime", "Data loss", "Aborts", "Objective");
    }

    /** Returns a row, and below it whatever qualifies its figures. A long name gets a line of its own. */
    static String of(MatrixCell cell, List<StatedObjective> objectives, Ink ink) {
        Screen screen = new Screen(WIDTH);
        String name = Ink.safe(cell.failure());
        if (TextTable.width(name) >= COLUMNS.get(0)) {
            screen.wrap(name, "  ");
            name = "";
        }
        FailureEffect effect = cell.effect();

        screen.wrap(
                row(
                        name,
                        ink.tone(AssessmentWords.tone(cell), AssessmentWords.status(cell)),
                        effect == null ? "none" : fitted(AssessmentWords.downtime(effect)),
                        effect == null ? "none" : fitted(AssessmentWords.dataLoss(effect)),
                        StateReport.abortRates(cell),
                        AssessmentWords.objective(objectives, cell).orElse(Figures.NONE)),
                "");
        Stream.concat(notes(cell).stream(), StateReport.note(cell).stream())
                .forEach(each -> screen.wrap(Ink.safe(each), " ".repeat(2 + COLUMNS.get(0))));
        return screen.text().stripTrailing();
    }

    /** Drops the smaller unit of a lower bound, so that it fits its column. */
    private static String fitted(String figure) {
        return figure.replaceFirst("^(at least \\S+ \\S+) .*", "$1");
    }

    /** Returns the clauses that qualify the downtime or the verdict of a row. */
    static List<String> notes(MatrixCell cell) {
        List<String> notes = new ArrayList<>();
        FailureEffect effect = cell.effect();
        if (effect == null) {
            return notes;
        }
        AssessmentWords.workloadsDown(effect, true).ifPresent(notes::add);
        // Another target can have a shorter outage that hits every request.
        if (effect.degradation() != null
                && (effect.rto() == null
                        || (Objects.equals(effect.back(), 0.0) && cell.targets().size() == 1))) {
            notes.add(AssessmentWords.units(
                    effect.degradation().replaceFirst(" (fail|stall) for [^,]*$", " $1 meanwhile")));
        }
        if (effect.unknown() != null && !RunShare.MARGINAL.equals(effect.unknown())) {
            notes.add(AssessmentWords.units(effect.unknown()));
        }
        if (!AssessmentWords.misses(cell).isEmpty()) {
            notes.add(AssessmentWords.misses(cell));
        } else if (cell.verdict() != null && cell.runsMet() > 0 && cell.runsMet() < cell.runs()) {
            notes.add(AssessmentWords.runs(cell));
        }
        return notes;
    }

    private static String row(String... cells) {
        StringBuilder line = new StringBuilder("  ");
        for (int i = 0; i < COLUMNS.size(); i++) {
            line.append(cells[i]).append(" ".repeat(Math.max(1, COLUMNS.get(i) - TextTable.width(cells[i]))));
        }
        return line + cells[COLUMNS.size()];
    }
}
