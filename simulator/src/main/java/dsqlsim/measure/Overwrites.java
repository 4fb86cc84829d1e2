package dsqlsim.measure;

/**
 * Finds the lost updates that a fault caused. An architecture with several writers also loses updates in normal operation. A lost
 * update is due to a fault if it surfaces when a write arrives from another region much later than any write did before the fault.
 */
final class Overwrites {
    /** The lag that counts as normal if nothing was replicated before the first fault. */
    private static final long ASSUMED_LAG_NANOS = 1_000_000_000L;

    private final FaultWindows windows;
    private final DurabilityAudit audit;
    private long normalLagNanos = -1;
    private long arrivedAt = -1;
    private long lagNanos;

    Overwrites(FaultWindows windows, DurabilityAudit audit) {
        this.windows = windows;
        this.audit = audit;
    }

    void replicated(long lag, long now) {
        arrivedAt = now;
        lagNanos = lag;
        if (windows.last(now) < 0) {
            normalLagNanos = Math.max(normalLagNanos, lag);
        }
    }

    void lostUpdate(long now) {
        if (now == arrivedAt && lagNanos > 2 * (normalLagNanos < 0 ? ASSUMED_LAG_NANOS : normalLagNanos)) {
            int fault = windows.delaying(now - lagNanos, now);
            if (fault >= 0) {
                audit.loss(fault).overwritten(now - lagNanos);
            }
        }
    }
}
