package dsqlsim.run;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;

/** A guess, before a run, at how much there is to simulate. Its rates also set the budget of a {@link FollowedRun}. */
public final class RunSize {
    /** A second in which nothing happens to a shard costs as much as so many steps. */
    private static final double IDLE_STEPS = 15;
    /** The cost of one closed timestamp of one DSQL shard, in steps. */
    private static final double HEARTBEAT_STEPS = 0.5;
    /** A guess at how long a client waits for a transaction, in nanoseconds. */
    private static final double ANSWER_NANOS = 2e7;

    private RunSize() {}

    /** Returns the work of one run in steps. A step is the cost of one row or statement. */
    public static double steps(Scenario scenario) {
        double transactions = 0;
        double steps = (IDLE_STEPS + HEARTBEAT_STEPS * heartbeatsPerSecond(scenario))
                * scenario.topology().shards();
        for (WorkloadSpec each : scenario.workloads()) {
            transactions += perSecond(each.arrivals());
            steps += perSecond(each.arrivals())
                    * (each.rowsMax() + each.transactions().get(0).statements());
        }
        double seconds = scenario.durationNanos() / 1e9;
        return steps
                * (scenario.stopAttempts() > 0 ? Math.min(seconds, scenario.stopAttempts() / transactions) : seconds);
    }

    private static double heartbeatsPerSecond(Scenario scenario) {
        if (scenario.topology().design().family() != Family.DSQL) {
            return 0;
        }
        long intervalNanos = scenario.settings().nanos("adjudicator.promise-interval");
        return intervalNanos == 0 ? 0 : 1e9 / intervalNanos;
    }

    static double perSecond(ArrivalsSpec arrivals) {
        if (arrivals instanceof ArrivalsSpec.Closed closed) {
            return closed.count() * 1e9 / (closed.think().mean() + ANSWER_NANOS);
        }
        return arrivals instanceof ArrivalsSpec.OpenLoop open ? open.ratePerSecond() : 0;
    }
}
