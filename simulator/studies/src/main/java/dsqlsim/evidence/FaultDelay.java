package dsqlsim.evidence;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;

/**
 * Varies the time of a failure between replications. Clients with a constant think time have the same phase with every seed, so a fixed
 * time could always miss their row locks. DSQL has no locks.
 */
public final class FaultDelay {
    private static final long SECOND = 1_000_000_000L;

    /** A client that thinks for longer seldom holds a lock. */
    private static final long MAX_THINK_NANOS = 10 * SECOND;

    /** The fractional parts of its multiples cover a cycle evenly. */
    private static final double GOLDEN_SECTION = 0.618034;

    private FaultDelay() {}

    /** Returns the delay of a replication's faults and operations, in whole milliseconds. The first replication has none. */
    public static long nanos(Scenario scenario, Architecture architecture, int replication) {
        double thinkNanos = 0;
        for (WorkloadSpec each : scenario.workloads()) {
            if (each.arrivals() instanceof ArrivalsSpec.Closed closed
                    && closed.think().isConstant()
                    && closed.think().median() <= MAX_THINK_NANOS) {
                thinkNanos = Math.max(thinkNanos, (double) closed.think().median());
            }
        }
        // With a long think time, the planned time may be that of a burst. Every second replication keeps it.
        if (architecture.family() == Family.DSQL || (thinkNanos > SECOND && replication % 2 == 0)) {
            return 0;
        }
        double cycleNanos = thinkNanos + Math.min(thinkNanos, SECOND);
        return Math.round((replication * GOLDEN_SECTION % 1) * cycleNanos / 1e6) * 1_000_000;
    }
}
