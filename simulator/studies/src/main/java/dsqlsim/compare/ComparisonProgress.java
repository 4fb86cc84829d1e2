package dsqlsim.compare;

import dsqlsim.parallel.StageStatus;
import dsqlsim.report.Comparison;
import java.util.function.DoubleConsumer;

/** Counts the finished runs and rows of a comparison, and reports them. */
final class ComparisonProgress {
    private final ComparisonListener listener;
    private final DoubleConsumer shares;
    private final int rows;
    private double share;
    private int runs;
    private int confirmedSeeds = 1;
    private int verdicts;
    private int ranges;

    /** {@code shares} receives the estimated share of the work before the ranges, and may be null. */
    ComparisonProgress(ComparisonListener listener, DoubleConsumer shares, int rows) {
        this.listener = listener;
        this.shares = shares;
        this.rows = rows;
    }

    synchronized void advance(double part) {
        if (shares != null && part > 0 && share < 1) {
            share = Math.min(1, share + part);
            shares.accept(share);
        }
    }

    synchronized void runEnded() {
        runs++;
        report();
    }

    /** Counts the further seeds of the one confirmation as runs. Its first seed is a replication, which was counted before. */
    synchronized void seedsEnded(int finished) {
        runs += Math.max(0, finished - confirmedSeeds);
        confirmedSeeds = finished;
        report();
    }

    synchronized void judged(String architecture, Comparison alone) {
        listener.verdict(architecture, alone);
        listener.status(new StageStatus("verdicts", ++verdicts, rows, runs));
        if (verdicts == rows) {
            report();
        }
    }

    synchronized void ranged() {
        ranges++;
        report();
    }

    /** A range can end before the last verdict, if a thread had nothing else to do. */
    synchronized void report() {
        listener.status(
                verdicts < rows
                        ? new StageStatus("verdicts", verdicts, rows, runs)
                        : new StageStatus("ranges", ranges, rows, runs));
    }
}
