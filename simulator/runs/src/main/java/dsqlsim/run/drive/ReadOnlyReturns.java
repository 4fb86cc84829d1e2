package dsqlsim.run.drive;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.FaultSchedule.Occurrence;
import dsqlsim.fault.Operate;
import dsqlsim.ledger.Settings;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.txn.Deadline.Threat;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import java.util.OptionalLong;

/** Predicts when health checks send users back to a former primary. They only read, so a rebuilt secondary passes them. */
public record ReadOnlyReturns(
        Scenario scenario, DeployedSystem system, FaultTimeline faults, long changedAtNanos, List<SystemEvent> events) {
    /** The setting that keeps a workload's writes on the cluster of its own region. */
    public static final String SETTING = "aurora-global.endpoint";

    /** The events after which a secondary can begin to pass its health checks, or to get users. */
    private static final List<String> STEPS = List.of(
            EventTypes.REBUILT,
            EventTypes.WRITER_PROMOTED,
            EventTypes.TRAFFIC_SWITCH_STARTED,
            EventTypes.ENDPOINT_PUT_BACK);

    /** A rebuild that has not begun is expected to end by this quantile of its time. */
    private static final double REBUILD_QUANTILE = 0.95;

    /** Returns true if a workload's writes fail at its home endpoint while another region has the primary. */
    public static boolean needsPrimaryAtHome(Scenario scenario, WorkloadSpec workload) {
        Settings settings = scenario.settings().remembering();
        return scenario.topology().design().family() == Family.AURORA
                && scenario.topology().design().span().several()
                && settings.text(SETTING).equals("regional")
                && settings.text("aurora-global.write-forwarding").equals("off")
                && workload.transactions().stream().anyMatch(each -> each.writes() > 0 || each.forUpdate() > 0)
                // Clients that choose their endpoint leave one that refuses their writes.
                && (workload.routing().by() == RoutingSpec.By.DNS
                        || workload.routing().failover().isEmpty());
    }

    /** Adds the returns to the other pending changes, which must include the rebuilds. */
    void addDeadlines(List<Deadline> all) {
        for (WorkloadSpec each : scenario.workloads()) {
            int home = system.world().geography().regionIndex(each.routing().home());
            if (!needsPrimaryAtHome(scenario, each)
                    || system.deployment().primaryRegion().orElse(home) == home
                    || !followsHealth(each, home)) {
                continue;
            }
            double kept = hasStandby(each) ? scenario.settings().nanos("application.keep-alive") : 0;
            double moving = ScenarioTimers.dnsNanos(scenario.settings(), each) + kept;
            healthyAtNanos(each, home, all)
                    .ifPresent(at -> all.add(new Deadline(
                            DeadlineKind.READ_ONLY_RETURN,
                            each.name(),
                            SETTING,
                            at,
                            (long) Math.min(at + moving, (double) ScenarioTimers.MAX_RECOVERY_NANOS),
                            Threat.DESPITE_REPAIR)));
        }
    }

    private static boolean hasStandby(WorkloadSpec workload) {
        return workload.hosted() && workload.application().standby() != null;
    }

    /** Returns true if a healthy home gets its users back. An operator can keep it out of service. */
    private boolean followsHealth(WorkloadSpec workload, int home) {
        SurroundingServices services = system.surroundings();
        boolean byName = workload.routing().by() == RoutingSpec.By.DNS;
        boolean putBack =
                services.runbook.waiting().anyMatch(each -> each.action().equals("put-back"));
        return hasStandby(workload)
                ? putBack
                        || !services.application.isHomeTakenOut(
                                scenario.workloads().indexOf(workload))
                : byName && (putBack || !services.route53.isTakenOut(home));
    }

    /** Returns the time from which the home region answers probes; empty if a lasting fault keeps it down. */
    private OptionalLong healthyAtNanos(WorkloadSpec workload, int home, List<Deadline> pending) {
        OptionalLong rebuild = pending.stream()
                .filter(each -> each.kind() == DeadlineKind.REBUILD
                        && each.subject().equals(workload.routing().home()))
                .mapToLong(Deadline::dueNanos)
                .max();
        boolean rebuilds = rebuild.isPresent()
                || events.stream().anyMatch(each -> each.type().equals(EventTypes.REBUILT));
        boolean down = (!rebuilds && new Obstacles(system).now(home).isPresent())
                || system.deployment().injections().refusedShare(home) == 1
                || (hasStandby(workload)
                        && !system.surroundings()
                                .application
                                .servesAtHome(scenario.workloads().indexOf(workload)));
        long at = events.stream()
                .filter(each -> STEPS.contains(each.type()))
                .mapToLong(each -> (long) (each.at() * 1e9))
                .reduce(Math.max(changedAtNanos, rebuild.orElse(0)), Math::max);
        long nextOrder = system.surroundings().runbook.deadlineNanos();
        at = nextOrder == Long.MAX_VALUE ? at : Math.max(at, nextOrder);
        List<Occurrence> active = faults.active().stream()
                .filter(each -> !(each.action instanceof Operate))
                .toList();
        if (!down || active.isEmpty()) {
            return OptionalLong.of(at);
        }
        long rebuildNanos = rebuilds
                ? 0
                : scenario.settings().distribution("aurora-global.rebuild-time").quantile(REBUILD_QUANTILE);
        long earliest = at;
        return active.stream()
                .filter(each -> each.until != Occurrence.NEVER)
                .mapToLong(each -> Math.max(earliest, each.until + rebuildNanos))
                .max();
    }
}
