package dsqlsim.measure.counts;

import dsqlsim.report.MeasuredRange;
import dsqlsim.txn.Operation;
import dsqlsim.txn.Outcome;

/** The counts and times of one workload in one phase. */
public final class Tally {
    private static final int OPERATIONS = Operation.values().length;
    private static final Outcome[] OUTCOMES = Outcome.values();

    /** The transactions that started in the phase. */
    public long offered;
    /** The successes that ended in the phase. */
    public long completed;
    /** The transactions that ended in the phase, or would have without a delay. */
    public long due;

    public long succeeded;
    public long gaveUp;
    /** Succeeded within their deadline. */
    long inTime;
    /** Open at the end of the run. */
    public long open;
    /** Of those, open for so long that they count as not available. */
    public long overdue;
    /** Open for longer than usual, but not yet failed. */
    public long undecided;
    /** Succeeded or still open, and beyond the latency limit of an outage. */
    public long late;
    /** The longest time of a late transaction. */
    public long slowestLateNanos;

    public long attempts;
    public long abandoned;
    /** Transactions that took effect more than once. */
    public long duplicates;

    /** Rows that committed attempts wrote. */
    public long rowsWritten;

    public final AbortBatches aborts = new AbortBatches();

    private final long[] outcomes = new long[OUTCOMES.length];
    /** By operation, then {@link #readOnlyCommits} and {@link #inService}. Statements exclude reads. Null without samples. */
    private final Latency[] latencies = new Latency[OPERATIONS + 2];

    /** The errors by cause. */
    public final ErrorCounts errors = new ErrorCounts();

    /** An attempt ended that meant to write so many rows. */
    public void ended(Outcome outcome, int writes, long weight) {
        outcomes[outcome.ordinal()] += weight;
        if (outcome == Outcome.COMMITTED && writes > 0) {

            rowsWritten += weight * writes;
        }
    }

    /** An operation was answered. */
    public void record(Operation operation, long nanos, long weight) {
        own(operation.ordinal()).record(nanos, weight);
    }

    /** A transaction is over. */
    public void finished(boolean success, boolean withinDeadline, long weight) {
        if (success) {
            succeeded += weight;
            if (withinDeadline) {
                inTime += weight;
            }
        } else {
            gaveUp += weight;
        }
    }

    /** Records the age of an operation that is unanswered at the end of the run. */
    public void recordOpen(Operation operation, long nanos, long weight, boolean late) {
        Latency.OpenWait state = late ? Latency.OpenWait.HANGING : Latency.OpenWait.ORDINARY;
        own(operation.ordinal()).recordOpen(nanos, weight, state);
        if (operation == Operation.TRANSACTION) {
            inService().recordOpen(nanos, weight, state);
        }
    }

    /** The latency of transactions without their waits for the first growth of a pool. It is complete only before the faults. */
    public Latency inService() {
        return own(OPERATIONS + 1);
    }

    /** The commit latency of transactions that neither write nor lock. */
    public Latency readOnlyCommits() {
        return own(OPERATIONS);
    }

    /** A statement that only reads is a statement, too. */
    public Latency latency(Operation operation) {
        if (operation != Operation.STATEMENT) {
            return own(operation.ordinal());
        }
        Latency all = new Latency();
        all.add(own(Operation.STATEMENT.ordinal()));
        all.add(own(Operation.READ.ordinal()));
        return all;
    }

    private Latency own(int operation) {
        Latency latency = latencies[operation];
        if (latency == null) {
            latency = new Latency();
            latencies[operation] = latency;
        }
        return latency;
    }

    public void add(Tally other) {
        aborts.add(other.aborts);
        offered += other.offered;
        succeeded += other.succeeded;
        gaveUp += other.gaveUp;
        inTime += other.inTime;
        open += other.open;
        overdue += other.overdue;
        undecided += other.undecided;
        completed += other.completed;
        due += other.due;
        late += other.late;
        slowestLateNanos = Math.max(slowestLateNanos, other.slowestLateNanos);
        attempts += other.attempts;
        for (Outcome outcome : OUTCOMES) {
            outcomes[outcome.ordinal()] += other.count(outcome);
        }
        errors.add(other.errors);
        abandoned += other.abandoned;
        duplicates += other.duplicates;

        rowsWritten += other.rowsWritten;

        addTimes(other);
    }

    public void addTimes(Tally other) {
        for (int operation = 0; operation < latencies.length; operation++) {
            own(operation).add(other.own(operation));
        }
    }

    public long count(Outcome outcome) {
        return outcomes[outcome.ordinal()];
    }

    public Double retryAmplification() {
        return share(attempts, offered);
    }

    public Double availability() {
        return share(inTime, succeeded + gaveUp + overdue);
    }

    /** Returns the availability if all undecided transactions fail, and if all succeed; null without a sample. */
    public MeasuredRange availabilityRange() {
        long all = succeeded + gaveUp + overdue + undecided;
        return all == 0 ? null : new MeasuredRange(share(inTime, all), share(inTime + undecided, all));
    }

    public static Double share(long part, long whole) {
        return whole == 0 ? null : (Double) ((double) part / whole);
    }

    /**
     * The clients that numbers are of: one workload's, those of a region of origin, or everybody's.
     *
     * @param workload index, or -1
     * @param region index, or -1; only where {@code workload} is -1
     */
    public record Scope(int workload, int region) {
        public static final int EVERYWHERE = -1;

        public static Scope workload(int workload) {
            return new Scope(workload, EVERYWHERE);
        }

        public static Scope region(int region) {
            return new Scope(-1, region);
        }

        /** True if a workload, by index and region, belongs to it. */
        public boolean contains(int index, int regionOfIndex) {
            return workload >= 0 ? workload == index : region == EVERYWHERE || region == regionOfIndex;
        }
    }
}
