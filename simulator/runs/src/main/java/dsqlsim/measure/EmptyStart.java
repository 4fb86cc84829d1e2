package dsqlsim.measure;

import dsqlsim.measure.counts.OutageRules;
import dsqlsim.measure.counts.Tally;
import dsqlsim.measure.outage.WorkloadProgress;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Plan;

/**
 * Corrects the throughput of a workload for the start of a run, when no transaction is in flight and so none can end. The first phase
 * instead counts the requests that are in flight at its end, unless they are stalled.
 */
final class EmptyStart {
    private long offered;
    private double workNanos;
    private long longestWorkNanos;
    /** The commits before the first fault, and the time that they spent at the database. */
    private long commits;

    private long databaseNanos;
    /** Their longest wait for a connection, among those within the latency margin. The first transactions must open theirs. */
    private long connectNanos;
    /** The attempts that hold a connection, and their highest number. Both have the weights of the real load. */
    private long busy;

    long mostBusy;
    /** True if the latest success before the first fault met the first queue of a closed loop. */
    boolean inFirstQueue;

    void offered(Plan wanted) {
        long work = WorkloadProgress.workNanos(wanted);
        offered++;
        workNanos += (double) work;
        longestWorkNanos = Math.max(longestWorkNanos, work);
    }

    boolean hasRequests() {
        return offered > 0;
    }

    /** A failover can use a second pool, so the peak ignores attempts that follow both the first fault and the start of the run. */
    void acquired(int weight, long now, boolean beforeFaults) {
        busy += weight;
        if (beforeFaults || lastsAt(now / 2)) {
            mostBusy = Math.max(mostBusy, busy);
        }
    }

    void released(int weight) {
        busy -= weight;
    }

    /** Notes an attempt that committed before the first fault. */
    void committed(Attempt attempt) {
        commits++;
        if (attempt.beganAt - attempt.startedAt < OutageRules.RULES.windowNanos()) {
            connectNanos = Math.max(connectNanos, attempt.beganAt - attempt.startedAt);
        }
        databaseNanos += Math.max(0, attempt.endedAt - attempt.beganAt - WorkloadProgress.workNanos(attempt.plan));
    }

    /** Returns the time that a transaction takes without a queue or a retry. */
    long serviceNanos(Plan wanted) {
        return connectNanos + WorkloadProgress.workNanos(wanted) + meanDatabaseNanos();
    }

    /** Returns true if a transaction that started with the run can still be running at a time. */
    boolean lastsAt(long time) {
        return time < longestWorkNanos + meanDatabaseNanos();
    }

    /**
     * Returns the successes of a phase without the empty start. Its arrivals succeed as often as the transactions that were due in it. By
     * Little's law, the busy connections limit that number.
     */
    double successes(Tally phase, long lengthNanos) {
        double expected = phase.offered * Math.min(1, (double) phase.completed / Math.max(1, phase.due));
        double capacity = mostBusy * (lengthNanos / Math.max(1, workNanos / offered + meanDatabaseNanos()));
        return Math.max((double) phase.completed, Math.min(expected, capacity));
    }

    private long meanDatabaseNanos() {
        return databaseNanos / Math.max(1, commits);
    }
}
