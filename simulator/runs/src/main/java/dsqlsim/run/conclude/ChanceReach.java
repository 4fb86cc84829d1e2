package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture;
import dsqlsim.fault.Action;
import dsqlsim.fault.ClockFault;
import dsqlsim.fault.Crash;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.Outage;
import dsqlsim.fault.Partition;
import dsqlsim.fault.Roles;
import dsqlsim.fault.Target;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.scenario.OfferedLoad;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;

/**
 * Bounds the downtime that another seed can add to a run. A bound exists only for one plain failure of DSQL. The other databases move
 * their clients by DNS, whose caches can keep a client away for any time.
 */
final class ChanceReach {
    /** A recovery shows only with a request, and the gap between two requests is rarely this many times its mean. */
    private static final double REQUEST_GAPS = 10;

    /** A transaction type with fewer requests in a period can be absent from the next run's. */
    private static final double FREQUENT_REQUESTS = 30;

    private static final double THIRD_RETRY_FACTOR = 4;

    /** Clients have no connection to DSQL's nodes of these roles. */
    private static final List<String> INNER_ROLES =
            List.of(Roles.ADJUDICATOR, Roles.ADJUDICATOR_LEADER, Roles.JOURNAL, Roles.CROSSBAR, Roles.STORAGE);

    private ChanceReach() {}

    /** Returns the bound in seconds; infinite if there is none. */
    static double seconds(FinishedRun run, List<FaultResult> results, List<SystemEvent> events) {
        Scenario scenario = run.scenario();
        boolean bounded = showsEveryType(run, (run.endNanos() - scenario.warmupNanos()) / 1e9)
                && scenario.around().equals(Scenario.Surroundings.NOTHING)
                && scenario.workloads().stream()
                        .allMatch(each -> !each.hosted() && each.routing().by() == RoutingSpec.By.CLIENT)
                && scenario.faults().size() == 1
                && isPlain(scenario.faults().getFirst())
                && events.stream().noneMatch(each -> each.type().equals(EventTypes.EVICTION_RACE));
        if (!bounded) {
            return Double.POSITIVE_INFINITY;
        }
        Action action = scenario.faults().getFirst().action();
        double wait = scenario.workloads().stream()
                .mapToDouble(each ->
                        deadConnectionSeconds(action, each) + REQUEST_GAPS / OfferedLoad.perSecond(each.arrivals()))
                .max()
                .orElseThrow();
        return wait + timerSeconds(results);
    }

    /**
     * Returns true if a period shows what each transaction type does to the others. One rare transaction can harm many requests at once,
     * and on the other databases so can any lock.
     */
    static boolean showsEveryType(FinishedRun run, double seconds) {
        return run.architecture().family() == Architecture.Family.DSQL
                && run.scenario().workloads().stream()
                        .allMatch(load -> load.transactions().stream()
                                .allMatch(each -> LoadEstimate.rate(load, each) * seconds >= FREQUENT_REQUESTS));
    }

    /** Returns the longest pause before one of a client's first retries. Chance decides whether a request needs it. */
    static double backoffSeconds(Scenario scenario) {
        return scenario.workloads().stream()
                        .mapToDouble(each -> switch (each.retry().backoff()) {
                            case RetrySpec.Delay fixed -> fixed.delay().quantile(0.99);
                            case RetrySpec.ExponentialBackoff growing ->
                                Math.min((double) growing.capNanos(), THIRD_RETRY_FACTOR * growing.baseNanos());
                        })
                        .max()
                        .orElseThrow()
                / 1e9;
    }

    static double requestsPerSecond(Scenario scenario) {
        return scenario.workloads().stream()
                .mapToDouble(each -> OfferedLoad.perSecond(each.arrivals()))
                .sum();
    }

    private static boolean isPlain(Fault fault) {
        return fault.count() == 1
                && switch (fault.action()) {
                    case Crash _, Outage _ -> true;
                    case Partition cut ->
                        cut.other() == null
                                && cut.direction() == Partition.Direction.BOTH
                                && cut.side().stream().allMatch(Target::isPlace);
                    case ClockFault clock -> clock.wrong() instanceof ClockFault.LoseSync;
                    default -> false;
                };
    }

    /** Returns the longest time for which a client can wait on a connection that a fault has killed. */
    private static double deadConnectionSeconds(Action action, WorkloadSpec clients) {
        boolean spared = FaultTrait.AFFECTS_CLOCKS.holdsFor(action)
                || action.targets().stream()
                        .allMatch(each -> each.isPlace()
                                ? !each.region().equals(clients.region())
                                        && !each.region()
                                                .equals(clients.routing().home())
                                : INNER_ROLES.contains(each.role()));
        if (spared) {
            return 0;
        }
        // A library or a pool's policy adds waits of its own, such as the validation of a connection.
        boolean plain = clients.client().libraries().isEmpty()
                && clients.connections().policy().equals(PoolPolicy.DEFAULT);
        return plain ? Math.min(clients.timeoutNanos(), clients.deadlineNanos()) / 1e9 : Double.POSITIVE_INFINITY;
    }

    /** Returns the most by which other samples of the recovery timers lengthen an outage. */
    private static double timerSeconds(List<FaultResult> results) {
        double further = 0;
        for (FaultResult fault : results) {
            for (FaultResult.RecoveryTime outage : fault.rto()) {
                for (double seconds : Outages.evidence(outage).spread()) {
                    further = Math.max(further, seconds - fault.downtime().seconds());
                }
            }
        }
        return further;
    }
}
