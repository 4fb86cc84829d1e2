package dsqlsim.report;

import dsqlsim.report.RunResult.AssumptionUse;
import dsqlsim.report.RunResult.FailoverGap;
import dsqlsim.report.RunResult.HotKey;
import dsqlsim.report.RunResult.PhaseResult;
import dsqlsim.report.RunResult.RegionResult;
import dsqlsim.report.RunResult.RunSummary;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.vocabulary.Warning;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds a {@link RunResult}. Each method sets the record component of the same name. Collections are empty by default. */
public final class RunResultBuilder {
    private int format = RunResult.FORMAT;
    private ScenarioSource scenario;
    private RunSummary run;
    private RunVerdict verdict;
    private Map<String, Double> metrics = Map.of();
    private List<WorkloadResult> workloads = List.of();
    private List<RegionResult> regions = List.of();
    private Map<String, LatencyStats> waits = Map.of();
    private Map<String, Long> incidents = Map.of();
    private List<HotKey> hotKeys = List.of();
    private List<PhaseResult> phases = List.of();
    private List<FaultResult> faults = List.of();
    private List<FailoverGap> failoverGaps = List.of();
    private List<SystemEvent> events = List.of();
    private List<SafetyResult> safety = List.of();
    private List<ExpectationResult> expectations = List.of();
    private Timeline timeline;
    private CostEstimate cost;
    private List<AssumptionUse> assumptions = List.of();
    private Replications replications = Replications.ONE;
    private Diff twin;
    private List<String> warnings = List.of();
    private Contention contention;
    private ScalingResult scaling;
    private BaselineOutcome baseline;
    private List<RunDoubt> doubts = List.of();
    private Confirmation confirmation;
    private List<LimitResult> limits = List.of();
    private List<LimitCase> cases = List.of();
    private RunResult decidingRun;

    RunResultBuilder() {}

    RunResultBuilder(RunResult original) {
        format = original.format();
        scenario = original.scenario();
        run = original.run();
        verdict = original.verdict();
        metrics = original.metrics();
        workloads = original.workloads();
        regions = original.regions();
        waits = original.waits();
        incidents = original.incidents();
        hotKeys = original.hotKeys();
        phases = original.phases();
        faults = original.faults();
        failoverGaps = original.failoverGaps();
        events = original.events();
        safety = original.safety();
        expectations = original.expectations();
        timeline = original.timeline();
        cost = original.cost();
        assumptions = original.assumptions();
        replications = original.replications();
        twin = original.twin();
        warnings = original.warnings();
        contention = original.contention();
        scaling = original.scaling();
        baseline = original.baseline();
        doubts = original.doubts();
        confirmation = original.confirmation();
        limits = original.limits();
        cases = original.cases();
        decidingRun = original.decidingRun();
    }

    public RunResultBuilder confirmation(Confirmation value) {
        confirmation = value;
        return this;
    }

    public RunResultBuilder format(int value) {
        format = value;
        return this;
    }

    public RunResultBuilder scenario(ScenarioSource value) {
        scenario = value;
        return this;
    }

    public RunResultBuilder run(RunSummary value) {
        run = value;
        return this;
    }

    public RunResultBuilder verdict(RunVerdict value) {
        verdict = value;
        return this;
    }

    public RunResultBuilder metrics(Map<String, Double> value) {
        metrics = value;
        return this;
    }

    public RunResultBuilder workloads(List<WorkloadResult> value) {
        workloads = value;
        return this;
    }

    public RunResultBuilder regions(List<RegionResult> value) {
        regions = value;
        return this;
    }

    public RunResultBuilder waits(Map<String, LatencyStats> value) {
        waits = value;
        return this;
    }

    public RunResultBuilder incidents(Map<String, Long> value) {
        incidents = value;
        return this;
    }

    public RunResultBuilder hotKeys(List<HotKey> value) {
        hotKeys = value;
        return this;
    }

    public RunResultBuilder phases(List<PhaseResult> value) {
        phases = value;
        return this;
    }

    public RunResultBuilder faults(List<FaultResult> value) {
        faults = value;
        return this;
    }

    public RunResultBuilder failoverGaps(List<FailoverGap> value) {
        failoverGaps = value;
        return this;
    }

    public RunResultBuilder events(List<SystemEvent> value) {
        events = value;
        return this;
    }

    public RunResultBuilder safety(List<SafetyResult> value) {
        safety = value;
        return this;
    }

    public RunResultBuilder expectations(List<ExpectationResult> value) {
        expectations = value;
        return this;
    }

    public RunResultBuilder timeline(Timeline value) {
        timeline = value;
        return this;
    }

    public RunResultBuilder cost(CostEstimate value) {
        cost = value;
        return this;
    }

    public RunResultBuilder assumptions(List<AssumptionUse> value) {
        assumptions = value;
        return this;
    }

    public RunResultBuilder replications(Replications value) {
        replications = value;
        return this;
    }

    public RunResultBuilder twin(Diff value) {
        twin = value;
        return this;
    }

    public RunResultBuilder warnings(List<Warning> value) {
        warnings = Warning.texts(value);
        return this;
    }

    /** Adds warnings after the present ones. */
    public RunResultBuilder addWarnings(List<Warning> further) {
        warnings = Stream.concat(warnings.stream(), Warning.texts(further).stream())
                .toList();
        return this;
    }

    /** Adds warnings before the present ones. */
    public RunResultBuilder addFirstWarnings(List<Warning> first) {
        warnings =
                Stream.concat(Warning.texts(first).stream(), warnings.stream()).toList();
        return this;
    }

    /** Removes the warnings that have one of some texts. */
    public RunResultBuilder removeWarnings(Collection<String> texts) {
        warnings = warnings.stream().filter(each -> !texts.contains(each)).toList();
        return this;
    }

    public RunResultBuilder contention(Contention value) {
        contention = value;
        return this;
    }

    public RunResultBuilder scaling(ScalingResult value) {
        scaling = value;
        return this;
    }

    public RunResultBuilder baseline(BaselineOutcome value) {
        baseline = value;
        return this;
    }

    /** Sets the doubts, and adds their texts to the warnings. */
    public RunResultBuilder doubts(List<RunDoubt> value) {
        doubts = value;
        warnings = Stream.concat(warnings.stream(), value.stream().map(RunDoubt::text))
                .distinct()
                .toList();
        return this;
    }

    /** Sets the limits. Each shows the verdict of its expectation or its fault, if the result has that. */
    public RunResultBuilder limits(List<LimitResult> value) {
        limits = value;
        return this;
    }

    public RunResultBuilder cases(List<LimitCase> value) {
        cases = value;
        return this;
    }

    public RunResultBuilder decidingRun(RunResult value) {
        decidingRun = value;
        return this;
    }

    public RunResult build() {
        OccurredFaults occurred = new OccurredFaults(faults);
        return new RunResult(
                format,
                scenario,
                run,
                verdict,
                metrics,
                workloads,
                regions,
                waits,
                incidents,
                hotKeys,
                phases,
                faults,
                failoverGaps,
                events,
                safety,
                expectations,
                timeline,
                cost,
                assumptions,
                replications,
                twin,
                warnings,
                contention,
                scaling,
                baseline,
                doubts,
                confirmation,
                limits.stream().map(each -> each.asIn(expectations, occurred)).toList(),
                cases,
                decidingRun);
    }
}
