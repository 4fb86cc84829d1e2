package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.Outage;
import dsqlsim.fault.RandomFaults;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.ImportFindings;
import dsqlsim.scenario.OpenFinding;
import dsqlsim.scenario.OpenFinding.AffectedRuns;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.text.UserText;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds the doubts that an import leaves about a run: a partial workload, and each open finding on which the run depends. */
record ImportDoubts(FinishedRun run) {
    List<Doubt> all() {
        // A driver measures the real infrastructure, with all its weaknesses.
        return of(run.stated(), each -> !run.isDriven() && dependsOn(each), "the run depends on");
    }

    /** Returns the doubts that some run of a scenario can have. */
    static List<Doubt> possible(Scenario scenario) {
        boolean dsql = scenario.topology().design().family() == Family.DSQL;
        return of(scenario, each -> each != AffectedRuns.ISOLATION || !dsql, "no run can pass if it depends on");
    }

    private static List<Doubt> of(Scenario scenario, Predicate<AffectedRuns> depends, String opening) {
        List<Doubt> doubts = new ArrayList<>();
        ImportFindings imported = scenario.imported();
        if (imported.isPartial()) {
            doubts.add(Doubt.of(
                    WarningKind.PARTIAL_IMPORT,
                    "the scenario models only " + Figures.share(imported.modelledShare()) + " of the logged traffic",
                    "add the missing transactions, and then correct imported.modelled"));
        }
        imported.open().stream()
                .filter(each -> depends.test(each.affects()))
                .forEach(each -> doubts.add(doubt(each, opening)));
        return doubts;
    }

    private static Doubt doubt(OpenFinding finding, String opening) {
        Doubt doubt = Doubt.of(
                WarningKind.OPEN_FINDING,
                opening + " the open finding " + UserText.printable(finding.finding()),
                "check it, and then delete its entry from imported.open");
        if (finding.affects().concernsSql()) {
            return doubt.about(MetricKind.ABORTS, MetricKind.AVAILABILITY, MetricKind.LATENCY);
        }
        boolean movesOnlyTraffic = finding.affects() == AffectedRuns.TRAFFIC_SWITCH
                || finding.affects() == AffectedRuns.PARTIAL_OUTAGE
                || finding.affects() == AffectedRuns.DATABASE_OUTAGE
                || finding.affects() == AffectedRuns.PASSED_CHECK;
        return movesOnlyTraffic ? doubt.sparing(MetricKind.DATA_LOSS) : doubt;
    }

    private boolean dependsOn(AffectedRuns part) {
        return switch (part) {
            case ALL, CONFLICTS -> true;
            case ISOLATION -> run.architecture().family() != Family.DSQL;
            case TRAFFIC_SWITCH ->
                saw(EventTypes.ENDPOINT_UNHEALTHY, EventTypes.ENDPOINT_TAKEN_OUT, EventTypes.TRAFFIC_SWITCH_STARTED);
            case PARTIAL_OUTAGE -> dependsOn(AffectedRuns.TRAFFIC_SWITCH) && !losesOnlyRegions();
            // In Aurora's other regions, users meet the same writer until one of them becomes the primary.
            case DATABASE_OUTAGE ->
                movesUsers()
                        && !saw(EventTypes.APPLICATION_DOWN)
                        && !losesOnlyRegions()
                        && (!isAurora() || dependsOn(AffectedRuns.REGION_FAILOVER));
            case OTHER_REGION -> movesUsers() || dependsOn(AffectedRuns.REGION_FAILOVER) || startsInSecondary();
            case CROSS_REGION ->
                startsInSecondary() || (isAurora() && dependsOn(AffectedRuns.OTHER_REGION) && !leavesLostRegion());
            case FORWARDING ->
                dependsOn(AffectedRuns.CROSS_REGION)
                        && !run.scenario()
                                .settings()
                                .text("aurora-global.write-forwarding")
                                .equals("off");
            case EXPERIMENT ->
                run.scenario().faults().stream()
                        .anyMatch(each -> String.valueOf(each.id()).startsWith(OpenFinding.EXPERIMENT_PREFIX));
            case PASSED_CHECK -> saw(EventTypes.ENDPOINT_HEALTHY, EventTypes.APPLICATION_HEALTHY);
            case ALARM -> saw(EventTypes.ALARM_RAISED) && saw(EventTypes.OPERATOR_DECIDED);
            case FAILOVER -> saw(EventTypes.WRITER_PROMOTED, EventTypes.STANDBY_PROMOTED);
            case REGION_FAILOVER -> saw(EventTypes.FAILOVER_ORDERED, EventTypes.SWITCHOVER_ORDERED);
            case ZONE ->
                run.scenario().faults().stream()
                        .anyMatch(each -> each.disruption() == Disruption.ZONE
                                || each.action().disruption() == Disruption.ZONE
                                || each.action() instanceof RandomFaults);
            case RESTORE -> saw(EventTypes.RESTORE_ORDERED, EventTypes.RESTORE_BEGUN);
        };
    }

    private boolean isAurora() {
        return run.architecture().family() == Family.AURORA;
    }

    /** An event of a move has a workload as its subject. Without one, a DNS name has moved to another instance. */
    private boolean movesUsers() {
        return saw(EventTypes.TRAFFIC_SWITCH_STARTED)
                || run.recorder().marks.all().stream()
                        .anyMatch(each -> each.type().equals(EventTypes.REROUTED) && each.subject() != null);
    }

    private boolean startsInSecondary() {
        String primary = run.scenario().topology().places().fullRegionNames().getFirst();
        return isAurora()
                && run.scenario().workloads().stream()
                        .anyMatch(each -> !each.region().equals(primary));
    }

    /**
     * Returns true if the first region is lost for the rest of the run, so that its application writes nothing more.
     */
    private boolean leavesLostRegion() {
        return losesOnlyRegions()
                && !run.scenario().faults().stream().allMatch(FaultTrait.ORDER::holdsFor)
                && !saw(EventTypes.FAULT_HEALED, EventTypes.SWITCHOVER_ORDERED);
    }

    private boolean losesOnlyRegions() {
        return run.scenario().faults().stream()
                .allMatch(each -> FaultTrait.ORDER.holdsFor(each)
                        || (each.action() instanceof Outage && each.action().disruption() == Disruption.REGION));
    }

    private boolean saw(String... types) {
        List<String> wanted = List.of(types);
        return run.recorder().marks.all().stream().anyMatch(each -> wanted.contains(each.type()));
    }
}
