package dsqlsim.run.conclude;

import dsqlsim.collect.TimedList;
import dsqlsim.cost.Bill;
import dsqlsim.diagnosis.DetectorNotes;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.fault.ConnectionFailure;
import dsqlsim.fault.Fault;
import dsqlsim.ledger.Settings.Setting;
import dsqlsim.measure.ResultBuilder;
import dsqlsim.measure.plan.MeasurePlan.ObjectiveTarget;
import dsqlsim.metric.LimitMeter;
import dsqlsim.metric.Measures;
import dsqlsim.metric.Scalars;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.LimitResult;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.OccurredFaults;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.AssumptionUse;
import dsqlsim.report.RunResult.RegionResult;
import dsqlsim.report.RunResult.RunSummary;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.RunRole;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.ScalingResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.drive.MeasuredOperations;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioInputs;
import dsqlsim.scenario.UnusedSettings;
import dsqlsim.txn.Deadline;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.RoutingSpec.Reads;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The result of an experiment that is over. */
public final class ResultOfRun {
    /** Parts of the ledger that become parts of a scenario when it is read, so that no run asks for them. */
    private static final List<String> READ_WITH_THE_SCENARIO =
            List.of("routing", "connections", "route53", "monitoring", "lifecycle", "cache");

    private final FinishedRun of;
    private final Scenario scenario;
    private final ResultBuilder builder;

    private Measures measures;

    public ResultOfRun(FinishedRun of) {
        this.of = of;
        this.scenario = of.scenario();
        this.builder = new ResultBuilder(of.recorder(), of.system());
    }

    /** Returns the measures of the run. They are null until a trial has been made. */
    public Measures measures() {
        return measures;
    }

    /** The trial of a run that stands alone. A fault without effect passes no objective. */
    public Trial trial() {
        return trial(RunRole.ALONE);
    }

    /** The trial of a run that a comparison or risk study judges together with others. There, a failure may spare an architecture. */
    public Trial trialOfStudy() {
        return trial(RunRole.TRY_OF_STUDY);
    }

    private Trial trial(RunRole role) {
        List<SafetyResult> safety = LimitMeter.mark(of.safety(), scenario.expectations());
        CostEstimate cost = Bill.of(
                of.system().footprint(),
                builder.usage(),
                of.system().rows(),
                scenario.settings(),
                of.system().geography().regionName(0),
                scenario.workloads().stream().anyMatch(each -> each.routing().reads() == Reads.READER),
                of.architecture().name());
        measures = new Measures(of.recorder(), safety, cost == null ? null : (Double) cost.total());
        List<FaultResult> measured = measuredFaults();
        TimedList<SystemEvent> events = OutageWait.timed(measured.isEmpty() ? List.of() : builder.events());
        List<Deadline> pending = measured.isEmpty() || of.isDriven()
                ? List.of()
                : of.system().pending().all(events);
        if (!of.isDriven()) {
            measured.replaceAll(each -> OutageWait.addTo(each, of, events, pending));
        }
        List<FaultResult> facts = new FaultDeadlines(of, pending).addTo(measured);
        List<WorkloadResult> workloads = builder.workloads(objectives());
        List<Doubt> doubts = new RunDoubts(of, builder, measures, role).all(facts, workloads, objectives());
        DoubtedLimits doubted = new DoubtedLimits(doubts, measures);
        List<FaultResult> faults = VerdictRules.faults(
                facts.stream().map(each -> doubted.addTo(each, role)).toList(), role);
        List<LimitEvidence> figures = of.measuredLimits().stream()
                .map(new LimitMeter(measures)::measure)
                .map(each -> each.isUnobserved() && coversOnlyAbsentFaults(each.limit(), faults, role)
                        ? harmless(each.limit())
                        : each)
                .toList();
        RunCaveatRules rules = new RunCaveatRules(of, faults, role, cost, figures);
        List<LimitEvidence> evidence =
                figures.stream().map(rules::addTo).map(doubted::addTo).toList();
        List<ExpectationResult> expectations =
                evidence.stream().map(LimitEvidence::asExpectation).toList();
        List<LimitEvidence> absent =
                ofAbsentFaults(faults, role).stream().map(doubted::addTo).toList();
        List<LimitResult> limits = limits(faults, absent, evidence);
        List<RegionResult> regions = builder.regions();
        Map<String, Double> scalars = Scalars.of(measures, of.plan());
        RunVerdict verdict = VerdictRules.run(safety, expectations, faults, workloads, limits);
        Trial trial = new Trial(
                Trial.Judgements.of(verdict, expectations, faults, safety, limits),
                of.seed(),
                scalars,
                of.faults().idle(),
                builder.away(),
                faults,
                pending,
                workloads,
                measures::value,
                () -> builder.withSettledStates(faults, this::pool),
                () -> new EventTimers(of)
                        .addTo(
                                pending,
                                RunResult.builder()
                                        .scenario(source())
                                        .run(summary())
                                        .verdict(verdict)
                                        .metrics(scalars)
                                        .workloads(new PoolFindings(of, builder).addTo(builder.withPeriods(workloads)))
                                        .regions(regions)
                                        .waits(builder.waits())
                                        .incidents(builder.incidents())
                                        .hotKeys(builder.hotKeys())
                                        .phases(builder.phases())
                                        .faults(builder.withSettledStates(
                                                new ServiceFigures(of, builder::events)
                                                        .addTo(DetectorLimits.mark(faults, of, builder)),
                                                this::pool))
                                        .failoverGaps(WaitRanges.addTo(
                                                builder.failoverGaps(),
                                                of.system().timers(),
                                                of.stated()))
                                        .events(builder.events())
                                        .safety(safety)
                                        .expectations(expectations)
                                        .limits(limits)
                                        .timeline(builder.timeline()
                                                .with(of.system().topology()))
                                        .cost(cost)
                                        .assumptions(assumptionsUsed())
                                        .warnings(warnings(faults))
                                        .doubts(doubted.stored())
                                        .contention(builder.contention())
                                        .scaling(builder.scaling())
                                        .build()));
        trial.quotas = of.system().quotas();
        trial.evidence = evidence;
        if (role != RunRole.ALONE) {
            trial.states = builder.stateSamples();
        }
        if (of.options().series() != null && of.options().series().confirmed()) {
            trial.limits = new LimitReadings(of, measures, faults, workloads)
                    .all(Stream.concat(absent.stream(), evidence.stream()).toList(), safety);
        }
        return trial;
    }

    /** Returns the faults and the rejected operations with their facts, and without verdicts. */
    private List<FaultResult> measuredFaults() {
        FaultFacts facts = new FaultFacts(of, builder);
        List<FaultResult> measured = new ArrayList<>(builder.faults(objectives()));
        measured.replaceAll(facts::addTo);
        // The operations were written for the scenario's own architecture. Another one may not have them.
        boolean own =
                of.architecture().name().equals(scenario.topology().design().name());
        if (own && !(scenario.expectations().isEmpty() && objectives().isEmpty())) {
            builder.rejectedOperations(objectives()).forEach(each -> measured.add(facts.addToRejected(each)));
        }
        return measured;
    }

    private Integer pool(int workload) {
        int size = scenario.workloads().get(workload).connections().pool();
        return size == WorkloadSpec.ConnectionsSpec.POOL_MAX ? null : (Integer) size;
    }

    /** Returns the evidence on the objectives of the faults that the run never injected. */
    private List<LimitEvidence> ofAbsentFaults(List<FaultResult> faults, RunRole role) {
        return scenario.limits().stream()
                .filter(each -> !each.isExpectation() && coversOnlyAbsentFaults(each, faults, role))
                .map(ResultOfRun::harmless)
                .toList();
    }

    /** Returns true for a limit on the downtime or the data loss of faults, if the run injected none of them. */
    private boolean coversOnlyAbsentFaults(Limit limit, List<FaultResult> faults, RunRole role) {
        // A study and a driver choose the faults of their runs.
        return role == RunRole.ALONE
                && !of.isDriven()
                && (limit.kind() == MetricKind.DOWNTIME || limit.kind() == MetricKind.DATA_LOSS)
                && limit.limitsHarm()
                && scenario.faults().stream().anyMatch(each -> limit.period().covers(each.id()))
                && faults.stream().noneMatch(each -> limit.period().covers(each.id()));
    }

    /** A fault that was never injected did no harm. A doubt withholds that pass, unless other runs of the series test the fault. */
    private static LimitEvidence harmless(Limit limit) {
        return LimitEvidence.of(limit, 0.0, MeasuredRange.exactly(0));
    }

    /** Lists the objectives of the faults and the operations, those of the absent faults, and the expectations. */
    private List<LimitResult> limits(
            List<FaultResult> faults, List<LimitEvidence> absent, List<LimitEvidence> expected) {
        CertainLimits certain = new CertainLimits(of, faults);
        BiFunction<Limit, Verdict, LimitResult> listed = (limit, verdict) ->
                LimitResult.of(limit, verdict, verdict == Verdict.MET && !of.isDriven() && certain.contains(limit));
        OccurredFaults occurred = new OccurredFaults(faults);
        Stream<LimitResult> ofFaults = faults.stream()
                .flatMap(each -> Limit.ofObjective(each).stream())
                .map(each -> listed.apply(each, each.id().verdictIn(List.of(), occurred, List.of())));
        Stream<LimitResult> others = Stream.concat(absent.stream(), expected.stream())
                .map(each -> listed.apply(each.limit(), each.verdict()));
        return Stream.concat(ofFaults, others).toList();
    }

    private List<ObjectiveTarget> objectives() {
        List<ObjectiveTarget> targets = new ArrayList<>();
        for (Fault fault : scenario.faults()) {
            scenario.objectiveOf(fault).ifPresent(each -> targets.add(target(each, fault.id())));
        }
        for (MeasuredOperations.MeasuredOrder order : MeasuredOperations.of(scenario, of.orderTypes())) {
            order.objective(scenario)
                    .filter(each -> !scenario.objectives().contains(each))
                    .ifPresent(each -> targets.add(target(each, order.id())));
        }
        scenario.objectives().forEach(each -> targets.add(target(each, null)));
        return targets;
    }

    private static ObjectiveTarget target(Scenario.Objective objective, String fault) {
        return new ObjectiveTarget(
                objective.disruption().label(), objective.rtoSeconds(), objective.rpoSeconds(), fault);
    }

    private ScenarioSource source() {
        Scenario.Source source = scenario.source();
        List<String> assumed = new ArrayList<>(of.clients().assumptions());
        scenario.nearWitnessNote().ifPresent(assumed::add);
        SparedClients.note(scenario).ifPresent(assumed::add);
        return new ScenarioSource(
                scenario.name(),
                scenario.question(),
                source.sha256(),
                Reproduction.path(scenario),
                ScenarioInputs.of(of.stated(), assumed));
    }

    private RunSummary summary() {
        return new RunSummary(
                of.architecture().name(),
                of.architecture().selfOperated(),
                null,
                of.seed(),
                ProgramVersion.NUMBER,
                ModelId.current(),
                of.system().fingerprint(),
                of.workloadFingerprint(),
                of.endNanos() / 1e9,
                scenario.warmupNanos() / 1e9,
                of.system().events(),
                of.system().messages(),
                Reproduction.line(scenario, of.seed(), of.options().checks()),
                null,
                null);
    }

    private List<Warning> warnings(List<FaultResult> faults) {
        List<Warning> warnings =
                new ArrayList<>(Warning.all(WarningKind.UNUSED_INPUT, new UnusedSettings(scenario).warnings()));
        of.purpose()
                .budget()
                .flatMap(each -> each.budgetWarning(
                        faults, of.endNanos() / 1e9, of.clients().offered()))
                .map(each -> new Warning(WarningKind.NO_RECOVERY, each))
                .ifPresent(warnings::add);
        warnings.addAll(builder.warnings());
        if (scenario.settings().asked("router.connect-rate")) {
            warnings.addAll(Warning.all(
                    WarningKind.SERVICE_LIMIT,
                    builder.unserved(() -> of.stated().settings().number("router.connect-rate"))));
        }
        if (!of.isDriven()) {
            warnings.addAll(new ConnectionWarnings(of).all());
        }
        warnings.addAll(of.system().warnings());
        Set<String> undetected = DetectorNotes.limits(DetectorLimits.mark(faults, of, builder));
        warnings.addAll(Warning.all(WarningKind.ASSUMED_INPUT, undetected));
        // More capacity does not replace a degraded part.
        if (undetected.isEmpty()) {
            warnings.addAll(Warning.all(WarningKind.SATURATION, builder.saturationWarnings()));
            if (!endsOverloaded(faults)) {
                warnings.addAll(Warning.all(WarningKind.POOL_PROBLEM, new PoolFindings(of, builder).warnings()));
            }
        }
        warnings.addAll(Warning.all(WarningKind.UNJUDGED_LIMIT, unusedObjectives(faults)));
        warnings.addAll(Warning.all(WarningKind.IDLE_FAULT, unnoticedRefusals(faults)));
        warnings.addAll(scenario.warnings().stream()
                .filter(each -> !warnings.contains(each))
                .toList());
        if (scenario.settings().asked("journal.peer-confirmation")) {
            scenario.nearWitnessNote()
                    .map(each -> new Warning(WarningKind.ASSUMED_INPUT, each))
                    .ifPresent(warnings::add);
        }
        SparedClients.note(scenario)
                .map(each -> new Warning(WarningKind.SCOPE, each))
                .ifPresent(warnings::add);
        warnings.addAll(of.clients().warnings());
        if (!scenario.settings().asked("aurora.driver")
                || !scenario.settings().text("aurora.driver").equals("wrapper")) {
            warnings.addAll(Warning.all(WarningKind.ASSUMED_CLIENT, of.clients().assumptions()));
        }
        warnings.addAll(of.system().operationWarnings());
        warnings.addAll(of.faults().maintenance.warnings());
        of.faults()
                .idle()
                .forEach(each -> warnings.add(
                        new Warning(WarningKind.IDLE_FAULT, "fault '" + each.fault() + "': " + each.reason())));
        return warnings;
    }

    /** An objective for another type of fault needs no warning. One that names a fault can have a typing error. */
    private List<String> unusedObjectives(List<FaultResult> faults) {
        List<String> general = scenario.objectives().stream()
                .filter(Scenario.Objective::general)
                .map(each -> each.disruption().label())
                .toList();
        List<String> warnings = new ArrayList<>();
        if (!general.isEmpty()
                && faults.stream().allMatch(each -> each.objective() == null)
                && scenario.limits().stream().allMatch(each -> each.isExpectation() && !each.ofState())) {
            warnings.add("The general objective was not checked: the run has no fault of a type that it covers ("
                    + String.join(", ", general) + ").");
        }
        scenario.failureObjectives().stream()
                .filter(each -> scenario.faults().stream().noneMatch(each::covers))
                .forEach(each -> warnings.add("The objective for the failure '" + each.failure()
                        + "' was not checked: the run has no fault with that id. Use 'assess'."));
        return warnings;
    }

    /** Refused connections cause no outage while pools live on their open connections. */
    private List<String> unnoticedRefusals(List<FaultResult> results) {
        List<String> found = new ArrayList<>();
        for (Fault fault : scenario.faults()) {
            if (fault.action() instanceof ConnectionFailure
                    && RefusedConnections.sparesOpen(scenario, fault)
                    && results.stream().anyMatch(each -> each.id().equals(fault.id()) && hasNoOutage(each))) {
                found.add("fault '" + fault.id() + "': only new connections were refused, and the pools kept their open"
                        + " ones. Set 'mode: drop' to close those too.");
            }
        }
        return found;
    }

    private static boolean hasNoOutage(FaultResult fault) {
        return fault.rto().stream().allMatch(time -> time.seconds() != null && time.seconds() == 0);
    }

    /** More connections do not help a saturated database. */
    private boolean endsOverloaded(List<FaultResult> faults) {
        ScalingResult scaling = builder.scaling();
        return (scaling != null && scaling.overloads().stream().anyMatch(each -> each.to() == null))
                || faults.stream()
                        .flatMap(each -> each.rto().stream())
                        .filter(each -> each.seconds() == null)
                        .map(OutageCause::waitOf)
                        .anyMatch(each -> each != null
                                && (RecoveryPhase.CONNECTION_STORM.is(each.phase())
                                        || (RecoveryPhase.SATURATION.is(each.phase()) && each.setting() == null)));
    }

    /** The model parameters that the run asked for, that the scenario sets, and that were used to read it. */
    private List<AssumptionUse> assumptionsUsed() {
        List<AssumptionUse> uses = new ArrayList<>();
        boolean multi = of.architecture().span().most() > 1;
        List<String> unused = new UnusedSettings(scenario).ids();
        for (Setting each : of.stated().settings().all()) {
            String id = each.assumption().id();
            if (concerns(each) && !unused.contains(id)) {
                uses.add(new AssumptionUse(
                        id,
                        each.text(),
                        each.assumption().source(),
                        each.assumption().confidence().label(),
                        each.overridden(),
                        each.overridden() ? each.assumption().standard(scenario.preset(), multi) : null,
                        each.overridden() && !of.stated().settings().stated(id)));
            }
        }
        return uses;
    }

    private boolean concerns(Setting each) {
        String id = each.assumption().id();
        if (scenario.settings().inherits(id)) {
            return false; // The list has it under the scenario's name for it.
        }
        boolean asked = scenario.settings().asked(id);
        boolean read = READ_WITH_THE_SCENARIO.contains(id.substring(0, id.indexOf('.')));
        return !id.equals(Scenario.ESTIMATE) && (each.overridden() || asked || (read && scenario.follows(id)));
    }
}
