package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Outage;
import dsqlsim.fault.Partition;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.FaultWindow;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.OfferedLoad;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.LimitKind;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the faults with a real outage that the run omits. If that outage overlaps the measured one, only the longer of the two counts. */
record OmittedOutages(FinishedRun run, List<SystemEvent> events) {
    private static final String DETECTION = "aurora.failover-detect";
    private static final String SNAPSHOT_AGE = "storage.snapshot-age";
    private static final String TTL = "routing.dns-ttl";

    /** Health checks that take longer than the TTL this often already decide a verdict. */
    private static final double SLOW_CHECKS_SHARE = 0.05;

    /** A limit that equals the omitted outage is met, however the two figures are rounded. */
    private static final double ROUNDING_SECONDS = 1e-6;

    List<Doubt> doubts(List<FaultResult> faults) {
        List<Doubt> doubts = new ArrayList<>();
        if (run.scenario().preset() == Preset.IDEAL) {
            return doubts;
        }
        run.system().standbyLossesNanos().stream()
                .flatMap(nanos -> faults.stream()
                        .filter(each -> each.at() <= nanos / 1e9)
                        .max(Comparator.comparingDouble(each -> lastInjection(each, nanos / 1e9)))
                        .stream())
                .distinct()
                .forEach(each -> doubts.addAll(standbyStall(each)));
        faults.stream().filter(this::losesApplicationZone).forEach(each -> doubts.addAll(cachedBalancer(each)));
        doubts.addAll(exhaustedConnections(faults));
        if (run.architecture().family() == Family.DSQL
                && !run.stated().topology().newCluster()) {
            List<Double> rebuilt = events.stream()
                    .filter(each -> each.type().equals(EventTypes.REPLICA_REPLACED))
                    .map(SystemEvent::at)
                    .toList();
            faults.forEach(each -> doubts.addAll(youngSnapshot(each, rebuilt)));
        }
        return doubts;
    }

    /** A rebuilt replica replays only the journal of this run. A cluster that has been in service has more to replay. */
    private List<Doubt> youngSnapshot(FaultResult fault, List<Double> rebuilt) {
        Optional<Double> awaited = rebuilt.stream()
                .filter(at -> fault.rto().stream()
                        .anyMatch(each -> each.from() != null
                                && each.seconds() != null
                                && at > each.from()
                                && at <= each.from() + each.seconds()))
                .findFirst();
        if (awaited.isEmpty()) {
            return List.of();
        }
        Settings settings = run.stated().settings().remembering();
        double age = settings.nanos(SNAPSHOT_AGE) / 1e9;
        double began = fault.healed() != null && fault.healed() < awaited.get() ? fault.healed() : fault.at();
        double further = (age - began) / settings.number("journal.catch-up-rate");
        if (further <= 0) {
            return List.of();
        }
        Doubt doubt = Doubt.of(
                        WarningKind.OMITTED_BEHAVIOUR,
                        "after '" + fault.id() + "', the storage of an older cluster needs up to "
                                + Figures.duration(further) + " longer to catch up, which this run omits",
                        "start the fault at " + Figures.duration(age) + " or later, or lower " + SNAPSHOT_AGE)
                .aboutFault(fault.id());
        return List.of(
                doubt.about(LimitKind.DOWNTIME).within(further),
                doubt.about(LimitKind.AVAILABILITY)
                        .within(perSecond(run.stated().workloads()) * further));
    }

    /** A full server refuses every new connection, also those of requests that need none of the awaited locks. */
    private List<Doubt> exhaustedConnections(List<FaultResult> faults) {
        double seconds = run.system().quotas().omittedRefusalsNanos() / 1e9;
        if (seconds == 0) {
            return List.of();
        }
        Doubt doubt = Doubt.of(
                WarningKind.OMITTED_BEHAVIOUR,
                "real sessions that wait after their client's timeout can exhaust engine.max-connections for "
                        + Figures.duration(seconds) + ", which this run omits",
                "set an engine.lock-timeout below that timeout, or raise engine.max-connections");
        List<Doubt> doubts = new ArrayList<>();
        doubts.add(doubt.about(LimitKind.AVAILABILITY)
                .within(perSecond(run.stated().workloads()) * seconds));
        for (FaultResult each : faults) {
            double further = seconds - each.downtime().seconds();
            if (further > 0) {
                doubts.add(doubt.aboutFault(each.id()).about(LimitKind.DOWNTIME).within(further));
            }
        }
        return doubts;
    }

    private static double perSecond(List<WorkloadSpec> workloads) {
        return workloads.stream()
                .mapToDouble(each -> OfferedLoad.perSecond(each.arrivals()))
                .sum();
    }

    private static double lastInjection(FaultResult fault, double until) {
        return fault.windows().stream()
                .mapToDouble(FaultWindow::at)
                .filter(each -> each <= until)
                .reduce(fault.at(), Math::max);
    }

    /** RDS replicates each write synchronously until it has detected the loss. That time is unpublished. */
    private List<Doubt> standbyStall(FaultResult fault) {
        Settings settings = run.stated().settings().remembering();
        if (!settings.stated(DETECTION)) {
            settings = settings.with(
                    DETECTION, Ledger.find(DETECTION).orElseThrow().high());
        }
        double seconds = settings.nanos(DETECTION) / 1e9;
        Doubt doubt = Doubt.of(
                WarningKind.OMITTED_BEHAVIOUR,
                "after '" + fault.id() + "', real commits can wait for the lost standby for up to "
                        + Figures.duration(seconds) + ", which this run omits",
                "measure that stall, and state it as " + DETECTION);
        return ofOutage(doubt, fault, seconds, run.stated().workloads(), 1);
    }

    private boolean losesApplicationZone(FaultResult fault) {
        return fault.rto().stream().anyMatch(each -> RecoveryPhase.TRAFFIC_SWITCH.isIn(each.parts()))
                && run.scenario().faults().stream()
                        .filter(each -> each.id().equals(fault.id()))
                        .anyMatch(each -> each.action().disruption() == Disruption.ZONE
                                && (each.action() instanceof Outage || each.action() instanceof Partition));
    }

    /** An accelerator has fixed addresses. Behind DNS, the users of one zone in three hold the address of the lost node. */
    private List<Doubt> cachedBalancer(FaultResult fault) {
        List<WorkloadSpec> caching = run.stated().workloads().stream()
                .filter(each -> each.hosted()
                        && each.zone() == null
                        && each.application().switchKind() != SwitchKind.ACCELERATOR)
                .toList();
        Settings settings = run.stated().settings().remembering();
        long ttlNanos = settings.nanos(TTL);
        if (caching.isEmpty()
                || settings.distribution("application.health-check").quantile(1 - SLOW_CHECKS_SHARE) >= ttlNanos) {
            return List.of();
        }
        Doubt doubt = Doubt.of(
                WarningKind.OMITTED_BEHAVIOUR,
                "after '" + fault.id() + "', users can keep the address of the load balancer's lost node for "
                        + Figures.duration(ttlNanos / 1e9) + ", which this run omits",
                "if their clients try another address sooner, state that time as " + TTL);
        return ofOutage(doubt, fault, ttlNanos / 1e9, caching, 1.0 / 3);
    }

    /** Limits a doubt to what an outage of some seconds could change, in which a share of some workloads' requests fails. */
    private static List<Doubt> ofOutage(
            Doubt doubt, FaultResult fault, double seconds, List<WorkloadSpec> workloads, double share) {
        double lasted = Objects.requireNonNullElse(fault.healed(), Double.POSITIVE_INFINITY) - fault.at();
        double further = Math.min(seconds, lasted) - fault.downtime().seconds() - ROUNDING_SECONDS;
        if (further <= 0) {
            return List.of();
        }
        Doubt own = doubt.aboutFault(fault.id());
        return List.of(
                own.about(LimitKind.DOWNTIME).within(further),
                own.about(LimitKind.AVAILABILITY).within(share * perSecond(workloads) * further));
    }
}
