package dsqlsim.report;

import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says how the figures of one failure differ between two systems. Differences that another seed could cause are left out. */
final class CellChange {
    /** The start of a clause on downtime. */
    static final String DOWNTIME = "downtime ";

    /** A figure has changed if it differs by this factor, and by the seconds below. */
    private static final double FACTOR = 1.5;

    private static final double DOWNTIME_SECONDS = 10;
    private static final double LOSS_SECONDS = 2;

    private CellChange() {}

    /** Returns the cell of the same failure in a column. */
    static Optional<MatrixCell> same(MatrixCell cell, List<MatrixCell> column) {
        return column.stream()
                .filter(each -> each.failure().equals(cell.failure()))
                .findFirst();
    }

    /** Returns a clause for each figure that grew. */
    static List<String> worse(MatrixCell before, MatrixCell after) {
        return changes(before, after, true);
    }

    static List<String> better(MatrixCell before, MatrixCell after) {
        return changes(before, after, false);
    }

    private static List<String> changes(MatrixCell before, MatrixCell after, boolean rises) {
        List<String> clauses = new ArrayList<>();
        double was = downtime(before);
        double is = downtime(after);
        if (rises
                ? exceeds(is, was, Math.max(DOWNTIME_SECONDS, spread(before)))
                : exceeds(was, is, Math.max(DOWNTIME_SECONDS, spread(after)))) {
            clauses.add(DOWNTIME + text(is, "without an end") + " instead of " + text(was, "without an end"));
        }
        was = atRisk(before);
        is = atRisk(after);
        // Any loss differs from none, because it depends on the kind of replication.
        double least = Math.min(was, is) == 0 ? 0 : LOSS_SECONDS;
        if (rises ? exceeds(is, was, least) : exceeds(was, is, least)) {
            clauses.add("data at risk " + text(is, "all") + " instead of " + text(was, "all"));
        }
        return clauses;
    }

    /** A row without an objective has a single run, which says little about the next. */
    private static double spread(MatrixCell cell) {
        return cell.runs() == 1 && Double.isFinite(downtime(cell)) ? 2 * downtime(cell) : 0;
    }

    private static boolean exceeds(double larger, double smaller, double least) {
        return larger > FACTOR * smaller && larger > smaller + least;
    }

    /** Returns NaN if the run could not measure it. */
    private static double downtime(MatrixCell cell) {
        FailureEffect effect = cell.effect();
        if (effect == null) {
            return 0;
        }
        return effect.rto() != null
                ? effect.rto()
                : AssessmentWords.isOpen(effect) ? Double.POSITIVE_INFINITY : Double.NaN;
    }

    private static double atRisk(MatrixCell cell) {
        return cell.effect() == null
                ? 0
                : cell.effect().rpo() == null
                        ? Double.POSITIVE_INFINITY
                        : cell.effect().rpo();
    }

    private static String text(double seconds, String unbounded) {
        return seconds == 0 ? "none" : Double.isFinite(seconds) ? AssessmentWords.time(seconds) : unbounded;
    }
}
