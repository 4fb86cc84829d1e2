package dsqlsim.assess;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellMeasurement.NormalOperation;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.CostRange;
import dsqlsim.report.Limit;
import dsqlsim.report.RunDoubt;
import dsqlsim.run.Runs;
import dsqlsim.run.conclude.KnownDoubts;
import dsqlsim.run.estimate.RunSize;
import dsqlsim.run.play.NormalScenario;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.RowContention;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.FailureObjective;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.scenario.UnstatedTime;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.ArrivalsSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the facts whose absence keeps a scenario's limits from passing, before any failure is simulated. Each is a few sentences that end
 * with the line to add. A file without limits gets them from a command's options, so all facts about objectives apply to it.
 */
public record MissingFacts(Scenario scenario) {
    /** With fewer competing claims per second on its rows, a transaction hardly ever loses a conflict. */
    private static final double CONTENDED_CLAIMS = 0.2;

    /** The most work of a run without a fault, which takes a few seconds. */
    private static final double MOST_STEPS = 600_000;

    private static final long LATENCY_RUN_NANOS = 20_000_000_000L;

    /** After a failover, commits are slower and conflicts more frequent. A proposed share allows this many times the usual failures. */
    private static final int FAILURE_MARGIN = 4;

    private static final String SERVED = "measure.served-share";
    private static final String SNAPSHOT_AGE = "storage.snapshot-age";

    private static final Map<Disruption, String> ROWS =
            Map.of(Disruption.INFRASTRUCTURE, "instance", Disruption.ZONE, "zone", Disruption.REGION, "region");

    /** Returns the facts that the file alone shows to be missing, for any command. */
    public List<String> withoutRun() {
        List<String> facts = new ArrayList<>();
        KnownDoubts.of(scenario).stream()
                .filter(each ->
                        Stream.of(MetricKind.values()).filter(each::concerns).anyMatch(this::limits))
                .forEach(each -> facts.add(each.text()));
        boolean writes = scenario.workloads().stream()
                .flatMap(each -> each.transactions().stream())
                .anyMatch(RowContention::claims);
        if (writes) {
            unstated(UnstatedTime.STANDBY_STALL, Disruption.INFRASTRUCTURE, Disruption.ZONE)
                    .ifPresent(facts::add);
        }
        unstated(UnstatedTime.LOST_NODE, Disruption.ZONE).ifPresent(facts::add);
        snapshotAge().ifPresent(facts::add);
        return facts.stream().distinct().toList();
    }

    /** Returns all facts. For contended rows, or a limit on the cost or on DSQL's latency, it briefly simulates the system without a fault. */
    public List<String> all() {
        List<String> facts = new ArrayList<>(withoutRun());
        if (hasRtoBelow(Double.POSITIVE_INFINITY, Disruption.REGION)
                && scenario.topology().design().span().several()
                && scenario.workloads().stream().anyMatch(each -> each.application() == null)) {
            facts.add(
                    "An assessment or a search needs one more key. " + FailureCell.applicationRequest(scenario) + ".");
        }
        if (scenario.workloads().stream().noneMatch(each -> each.arrivals() instanceof ArrivalsSpec.Schedule)) {
            failingLoad().ifPresent(facts::add);
            facts.addAll(latencyMargins());
            size().ifPresent(facts::add);
        }
        return facts;
    }

    /** Returns true if the scenario has an objective with a limit, or an expectation. */
    public boolean hasLimits() {
        return !scenario.expectations().isEmpty() || hasObjective() || scenario.boundsStates();
    }

    private boolean hasObjective() {
        return scenario.objectives().stream().anyMatch(each -> each.rtoNanos() >= 0 || each.rpoNanos() >= 0)
                || scenario.failureObjectives().stream().anyMatch(each -> each.rtoNanos() >= 0 || each.rpoNanos() >= 0);
    }

    private boolean limits(MetricKind kind) {
        boolean ofObjectives = kind == MetricKind.DOWNTIME || kind == MetricKind.DATA_LOSS;
        return (ofObjectives && (hasObjective() || !hasLimits()))
                || scenario.expectations().stream().anyMatch(each -> each.kind() == kind);
    }

    private boolean hasRtoBelow(double seconds, Disruption... types) {
        List<Disruption> wanted = List.of(types);
        Stream<Long> ofTypes = scenario.objectives().stream()
                .filter(each -> wanted.contains(each.disruption()))
                .map(Objective::rtoNanos);
        List<String> faults = scenario.faults().stream()
                .filter(each -> wanted.contains(each.disruption()))
                .map(Fault::id)
                .toList();
        Stream<Long> ofRows = scenario.failureObjectives().stream()
                .filter(each -> faults.contains(each.failure())
                        || wanted.stream().map(ROWS::get).anyMatch(each.failure()::equals))
                .map(FailureObjective::rtoNanos);
        boolean expected = !faults.isEmpty()
                && scenario.expectations().stream()
                        .filter(each -> each.kind() == MetricKind.DOWNTIME)
                        .anyMatch(each -> each.bound() < seconds && each.isUpperBound());
        return !hasLimits()
                || expected
                || Stream.concat(ofTypes, ofRows).anyMatch(nanos -> nanos >= 0 && nanos / 1e9 < seconds);
    }

    /** An outage waits for DSQL's storage if the only region returns. No standard failure does that. */
    private Optional<String> snapshotAge() {
        Settings settings = scenario.settings().remembering();
        if (scenario.topology().design().family() != Family.DSQL
                || scenario.topology().design().span().several()
                || scenario.topology().newCluster()
                || scenario.preset() == Preset.IDEAL
                || settings.stated(SNAPSHOT_AGE)) {
            return Optional.empty();
        }
        Settings oldest = settings.with(
                SNAPSHOT_AGE, Ledger.find(SNAPSHOT_AGE).orElseThrow().high());
        double rebuildNanos = settings.distribution("storage.replacement-time").median()
                + oldest.nanos(SNAPSHOT_AGE) / settings.number("journal.catch-up-rate");
        return scenario.faults().stream()
                .filter(each -> FaultTrait.STOPS_NODES.holdsFor(each)
                        && each.disruption() == Disruption.REGION
                        && each.forNanos() != Fault.LASTS)
                .map(each -> (each.forNanos() + rebuildNanos) / 1e9)
                .filter(seconds -> hasRtoBelow(seconds, Disruption.REGION))
                .max(Double::compare)
                .map(seconds -> Doubt.text(
                        "An RTO below " + Figures.duration(seconds)
                                + " cannot pass where storage is rebuilt from a snapshot of an unpublished age",
                        "choose that age, and add '" + SNAPSHOT_AGE + ": TIME' under 'settings'"));
    }

    private Optional<String> size() {
        List<Limit> limits = scenario.expectations().stream()
                .filter(each -> each.kind() == MetricKind.COST)
                .toList();
        if (limits.isEmpty()
                || scenario.topology().design().family() == Family.DSQL
                || scenario.settings().remembering().overridden("engine.capacity")) {
            return Optional.empty();
        }
        return normalOperation()
                .map(each -> CostRange.of(each.leastCost(), each.cost()))
                .filter(range ->
                        limits.stream().anyMatch(each -> each.holds(range.least()) != each.holds(range.most())))
                .map(range -> Doubt.text(
                        "The size of the instances decides a limit on the cost, which is about " + range.text(),
                        "add 'engine.capacity: VCPUS' under 'settings'"));
    }

    /** Simulates the system without a fault; empty if that would take long. */
    private Optional<NormalOperation> normalOperation() {
        SystemFile system = SystemFile.of(AssessmentRequest.of(scenario));
        return RunSize.steps(NormalScenario.of(system.model().apply(scenario, RunFidelity.SCALED))) > MOST_STEPS
                ? Optional.empty()
                : Optional.of(CellScenario.baseline(system).simulate().normal());
    }

    private Optional<String> unstated(UnstatedTime time, Disruption... types) {
        if (!time.isMissingFrom(scenario)) {
            return Optional.empty();
        }
        boolean ofRto = hasRtoBelow(time.longestSeconds(), types);
        boolean ofRequests =
                scenario.faults().stream().anyMatch(each -> List.of(types).contains(each.disruption()))
                        && (limits(MetricKind.AVAILABILITY)
                                || (time == UnstatedTime.STANDBY_STALL && limits(MetricKind.LATENCY)));
        if (!ofRto && !ofRequests) {
            return Optional.empty();
        }
        String longest = Figures.duration(time.longestSeconds());
        return Optional.of(Doubt.text(
                (ofRto
                                ? "An RTO below " + longest
                                : "A limit on requests that an outage of " + longest + " would break")
                        + " cannot pass where " + time.reason(),
                time.measurement() + ", and add '" + time.setting() + ": TIME' under 'settings'"));
    }

    private Optional<String> failingLoad() {
        if (!hasRtoBelow(Double.POSITIVE_INFINITY, Disruption.values())
                || scenario.stopAttempts() > 0
                || RowContention.mostClaimsPerSecond(scenario) < CONTENDED_CLAIMS) {
            return Optional.empty();
        }
        double usual = scenario.settings().remembering().number(SERVED);
        double required = scenario.objectives().stream()
                .mapToDouble(each -> each.servedShare() < 0 ? usual : each.servedShare())
                .max()
                .orElse(usual);
        return normalOperation().stream()
                .flatMap(each -> each.types().stream())
                .filter(each -> each.failed() != null && each.failed() > 1 - required)
                .max(Comparator.comparing(TransactionType::failed))
                .map(each -> Doubt.text(
                        "No RTO can pass, because " + Figures.share(each.failed()) + " of the '" + each.name()
                                + "' transactions fail without any fault, and " + Figures.share(required)
                                + " must be served",
                        "retry more often, or spread the writes over more rows" + acceptance(each.failed())));
    }

    /** Returns the alternative step that accepts a share of failures; empty if they are too many. */
    private String acceptance(double failed) {
        long percent = 100 - 5 * (long) Math.ceil(20 * FAILURE_MARGIN * failed);
        boolean inObjective = scenario.objectives().stream().anyMatch(each -> each.servedShare() >= 0);
        String line = inObjective
                ? "set 'served: " + percent + "%' in the objectives"
                : "add '" + SERVED + ": " + percent + "%' under 'settings'";
        return percent < 50 ? "" : ". To accept those failures, " + line;
    }

    private List<String> latencyMargins() {
        List<Limit> limits = scenario.expectations().stream()
                .filter(each -> each.kind() == MetricKind.LATENCY)
                .filter(each -> each.period().isWhole() && each.isUpperBound() && each.bound() < 1)
                .toList();
        if (limits.isEmpty()
                || scenario.topology().design().family() != Family.DSQL
                || scenario.preset() == Preset.IDEAL) {
            return List.of();
        }
        Scenario normal = NormalScenario.of(scenario.exact()).lasting(scenario.warmupNanos() + LATENCY_RUN_NANOS);
        Scenario brief = ScaleModel.of(normal).apply(normal, RunFidelity.SCALED).toBuilder()
                .expectations(limits)
                .build();
        if (RunSize.steps(brief) > MOST_STEPS) {
            return List.of();
        }
        return Runs.run(brief, brief.topology().design(), brief.seed(), Options.STANDARD.withoutChecks())
                .doubts()
                .stream()
                .filter(each -> each.withheld() && each.hasKind(WarningKind.LATENCY_ERROR))
                .map(RunDoubt::text)
                .toList();
    }
}
