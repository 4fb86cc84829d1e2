package dsqlsim.run;

import dsqlsim.report.RunResult;
import dsqlsim.report.internal.RecoveryPhase;

/**
 * Decides which part of an outage a shortened run simulates at full load. Requests queue for a connection during an outage, and the
 * time to drain that backlog is part of the RTO.
 */
final class OutageBacklog {
    private static final long SECOND = 1_000_000_000L;

    /** In a first run, full load returns at most this long before a recovery step. */
    private static final long LEAD_NANOS = 300 * SECOND;

    /** The same limit for a run that keeps the whole backlog. */
    private static final long WHOLE_LEAD_NANOS = 3_600 * SECOND;

    /** After an outage of this length, a backlog of short-lived requests is a small part of the RTO. */
    private static final long LONG_OUTAGE_NANOS = 1_800 * SECOND;

    /** The share of an RTO that the omitted requests may account for. */
    private static final double TOLERANCE = 0.02;

    private final long queuedNanos;
    private final long leadNanos;
    private long fullNanos;
    private long reducedNanos;

    OutageBacklog(SteadyConditions conditions, boolean whole) {
        queuedNanos = (long)
                conditions.requestLifeNanos(each -> (double) each.connections().waitNanos());
        long usual = (long) Math.min((double) LEAD_NANOS, conditions.backlogBuildsNanos());
        leadNanos = whole ? Math.max(usual, Math.min(WHOLE_LEAD_NANOS, queuedNanos)) : usual;
    }

    /** Returns the longest time for which a request can wait for a connection, over all its attempts. */
    long queuedNanos() {
        return queuedNanos;
    }

    /** Returns the time before a recovery step at which full load returns. */
    long leadNanos() {
        return leadNanos;
    }

    /** True if an outage of this length stays at reduced load until it ends. This limits the cost of a recovery with many steps. */
    boolean staysReduced(long outageNanos) {
        return outageNanos > LONG_OUTAGE_NANOS
                && (queuedNanos <= LEAD_NANOS || fullNanos > leadNanos + LONG_OUTAGE_NANOS);
    }

    /** Counts one second of an outage whose next step is within the run. */
    void countSecond(boolean reduced) {
        reducedNanos += reduced ? SECOND : 0;
        fullNanos += reduced ? 0 : SECOND;
    }

    /** True if the omitted requests would have prolonged an RTO. Their catch-up time is extrapolated from the simulated requests. */
    boolean understates(RunResult result) {
        long omittedNanos = Math.min(reducedNanos, queuedNanos - leadNanos);
        double factor = (double) omittedNanos / Math.max(SECOND, Math.min(fullNanos, leadNanos));
        return result.faults().stream()
                .flatMap(each -> each.rto().stream())
                .anyMatch(each -> each.seconds() != null
                        && factor * RecoveryPhase.CATCH_UP.secondsIn(each.parts()) > TOLERANCE * each.seconds());
    }
}
