package dsqlsim.run.estimate;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Plan;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Clients;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A guess, before a run, at how much there is to simulate. Its rates also set the budget of a {@link FollowedRun}. */
public final class RunSize {
    /** A second in which nothing happens to a shard costs as much as so many steps. */
    private static final double IDLE_STEPS = 15;
    /** The cost of one closed timestamp of one DSQL shard, in steps. */
    private static final double HEARTBEAT_STEPS = 0.5;
    /** A guess at how long a client waits for a transaction, in nanoseconds. */
    private static final double ANSWER_NANOS = 2e7;

    private static final int SAMPLED_TRANSACTIONS = 50;
    private static final int SAMPLED_ROWS = 2_000;

    private RunSize() {}

    /** Returns the work of one run in steps. A step is the cost of one row or statement. */
    public static double steps(Scenario scenario) {
        double transactions = 0;
        double steps = (IDLE_STEPS + HEARTBEAT_STEPS * heartbeatsPerSecond(scenario))
                * scenario.topology().shards();
        for (WorkloadSpec each : scenario.workloads()) {
            double rate = perSecond(scenario, each);
            transactions += rate;
            steps += rate * meanSteps(each);
        }
        double seconds = scenario.durationNanos() / 1e9;
        return steps
                * (scenario.stopAttempts() > 0 ? Math.min(seconds, scenario.stopAttempts() / transactions) : seconds);
    }

    private static double meanSteps(WorkloadSpec workload) {
        double weights = 0;
        double sum = 0;
        for (TransactionSpec type : workload.transactions()) {
            weights += type.weight();
            sum += type.weight() * ((double) type.rows() + type.statements());
        }
        return sum / weights;
    }

    /** Returns the share of a run that an estimate cannot shorten, apart from recoveries. This is not meant for users. */
    public static double unshortenedShare(Scenario scenario) {
        return new WorkForecast(scenario, true).unshortenedShare();
    }

    /** Returns the expected events of an estimate, with the sentences on what prevents fewer. This is not meant for users. */
    public static Map.Entry<Double, String> ofEstimate(Scenario scenario) {
        return new Estimator(scenario, scenario.topology().design(), 0).announcement();
    }

    private static double heartbeatsPerSecond(Scenario scenario) {
        if (scenario.topology().design().family() != Family.DSQL) {
            return 0;
        }
        long intervalNanos = scenario.settings().nanos("adjudicator.promise-interval");
        return intervalNanos == 0 ? 0 : 1e9 / intervalNanos;
    }

    /** Returns the expected arrivals per second of a workload. */
    public static double perSecond(Scenario scenario, WorkloadSpec workload) {
        return switch (workload.arrivals()) {
            case ArrivalsSpec.OpenLoop open -> open.ratePerSecond();
            case ArrivalsSpec.Closed closed ->
                closed.perSecond(meanWorkNanos(scenario.workloads(), workload) + ANSWER_NANOS);
            case ArrivalsSpec.Schedule _ -> 0;
        };
    }

    /** The {@code work} of a transaction with steps is an upper bound, so its mean is sampled. */
    private static double meanWorkNanos(List<WorkloadSpec> all, WorkloadSpec workload) {
        double weights = 0;
        double sum = 0;
        for (int kind = 0; kind < workload.transactions().size(); kind++) {
            TransactionSpec type = workload.transactions().get(kind);
            double nanos = type.work().mean();
            if (type.script() != null && nanos > 0) {
                List<Plan> sample =
                        Clients.samplePlans(all, all.indexOf(workload), kind, SAMPLED_TRANSACTIONS, SAMPLED_ROWS);
                nanos = sample.stream().mapToDouble(RunSize::workNanos).sum() / sample.size();
            }
            weights += type.weight();
            sum += type.weight() * nanos;
        }
        return sum / weights;
    }

    private static double workNanos(Plan plan) {
        return (double) plan.workNanos
                + IntStream.range(0, plan.statements)
                        .mapToDouble(plan::pauseBefore)
                        .sum();
    }
}
