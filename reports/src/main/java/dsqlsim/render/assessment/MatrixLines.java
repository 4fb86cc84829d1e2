package dsqlsim.render.assessment;

import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.render.text.Ink;
import dsqlsim.render.text.Screen;
import dsqlsim.render.text.TextTable;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.RunShare;
import dsqlsim.report.StatedObjective;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The matrix of an assessment in a terminal. */
public final class MatrixLines {
    private static final int WIDTH = 100;
    private static final List<String> HEADER =
            List.of("Failure", "Verdict", "Downtime", "Data loss", "Aborts", "Objective");

    /** The widths of a row that is printed alone. */
    private static final List<Integer> COLUMNS = List.of(13, 12, 18, 18, 15);

    /** The widest column. It holds the title of every standard row. */
    private static final int COLUMN_MAX = 22;

    private MatrixLines() {}

    public static String header() {
        return row(HEADER, COLUMNS);
    }

    public static String of(MatrixCell cell, List<StatedObjective> objectives, Ink ink) {
        return lines(cell, cells(cell.failure(), cell, objectives, ink), COLUMNS);
    }

    /** Returns the table of the file's own architecture. Its rows have the titles that the sentences use. */
    public static String table(AssessmentResult result, Ink ink) {
        List<MatrixCell> column = result.column(result.own().name());
        List<List<String>> rows = column.stream()
                .map(each -> cells(FailureTitles.of(result, each.failure()), each, result.objectives(), ink))
                .toList();
        List<Integer> widths = IntStream.range(0, COLUMNS.size())
                .mapToObj(i -> Stream.concat(Stream.of(HEADER), rows.stream())
                        .mapToInt(each -> Math.min(COLUMN_MAX, TextTable.width(each.get(i)) + 2))
                        .reduce(0, Math::max))
                .toList();
        List<String> lines = new ArrayList<>(List.of(Words.safe(DatabaseName.of(result.own())), row(HEADER, widths)));
        for (int i = 0; i < rows.size(); i++) {
            String failure = column.get(i).failure();
            lines.add(lines(column.get(i), rows.get(i), widths));
            if (result.drills().stream()
                    .anyMatch(each -> each.missed() && each.failure().equals(failure))) {
                lines.add(" ".repeat(2 + widths.get(0)) + "missed in a drill");
            }
        }
        scaleModel(result, column).ifPresent(lines::add);
        return String.join("\n", lines);
    }

    static boolean isScaled(List<MatrixCell> column) {
        return column.stream()
                .anyMatch(
                        each -> each.effect() != null && each.effect().detail().scale() != null);
    }

    /** Returns a sentence on the rows whose figures come from a scale model; empty if there are none. */
    private static Optional<String> scaleModel(AssessmentResult result, List<MatrixCell> column) {
        List<MatrixCell> simulated =
                column.stream().filter(each -> each.effect() != null).toList();
        List<String> scaled = simulated.stream()
                .filter(each -> each.effect().detail().scale() != null)
                .map(MatrixCell::failure)
                .toList();
        if (scaled.isEmpty()) {
            return Optional.empty();
        }
        Screen screen = new Screen(WIDTH);
        screen.wrap(
                Words.safe("A scale model with a smaller load gave the figures of "
                        + (scaled.size() == simulated.size() ? "every row" : FailureTitles.quoted(result, scaled))
                        + ". To simulate the real load, use --full."),
                "  ");
        return Optional.of(screen.text().stripTrailing());
    }

    private static List<String> cells(String name, MatrixCell cell, List<StatedObjective> objectives, Ink ink) {
        FailureEffect effect = AssessmentWords.shown(cell);
        return List.of(
                Words.safe(name),
                ink.tone(AssessmentWords.tone(cell), AssessmentWords.status(cell)),
                effect == null ? "none" : fitted(AssessmentWords.downtime(effect)),
                effect == null ? "none" : fitted(AssessmentWords.dataLoss(effect)),
                CellStates.abortRates(cell),
                AssessmentWords.objective(objectives, cell).orElse(Figures.NONE));
    }

    /** Returns a row, and below it whatever qualifies its figures. A long name gets a line of its own. */
    private static String lines(MatrixCell cell, List<String> cells, List<Integer> widths) {
        Screen screen = new Screen(WIDTH);
        List<String> rest = new ArrayList<>(cells);
        if (TextTable.width(cells.get(0)) >= widths.get(0)) {
            screen.wrap(rest.set(0, ""), "  ");
        }
        screen.wrap(row(rest, widths), "");
        Stream.concat(notes(cell, true).stream(), CellStates.note(cell).stream())
                .forEach(each -> screen.wrap(Words.safe(each), " ".repeat(2 + widths.get(0))));
        return screen.text().stripTrailing();
    }

    /** Drops the smaller unit of a lower bound, so that it fits its column. */
    private static String fitted(String figure) {
        return figure.replaceFirst("^(at least \\S+ \\S+) .*", "$1");
    }

    /** Returns the clauses that qualify the downtime or the verdict of a row. Without {@code whole}, a rare miss has only its figures. */
    static List<String> notes(MatrixCell cell, boolean whole) {
        List<String> notes = new ArrayList<>();
        FailureEffect effect = cell.effect();
        if (effect == null) {
            return notes;
        }
        notes.addAll(AssessmentWords.otherMisses(effect));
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
        if (!whole && AssessmentWords.hasRareMiss(cell)) {
            notes.add(AssessmentWords.rareMiss(cell));
        } else if (!AssessmentWords.misses(cell).isEmpty()) {
            notes.add(AssessmentWords.misses(cell));
        } else if (cell.verdict() != null && cell.runsMet() > 0 && cell.runsMet() < cell.runs()) {
            notes.add(AssessmentWords.runs(cell));
        }
        return notes;
    }

    private static String row(List<String> cells, List<Integer> widths) {
        StringBuilder line = new StringBuilder("  ");
        for (int i = 0; i < widths.size(); i++) {
            line.append(cells.get(i)).append(" ".repeat(Math.max(1, widths.get(i) - TextTable.width(cells.get(i)))));
        }
        return line + cells.get(widths.size());
    }
}
