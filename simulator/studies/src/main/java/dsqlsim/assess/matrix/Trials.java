package dsqlsim.assess.matrix;

import dsqlsim.assess.matrix.CellMeasurement.NormalOperation;
import dsqlsim.assess.matrix.CellMeasurement.RunEvidence;
import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.assess.matrix.TargetTrial.TargetRun;
import dsqlsim.confirm.StateRun;
import dsqlsim.confirm.StateTest;
import dsqlsim.evidence.CaseRunner;
import dsqlsim.evidence.FidelityLadder;
import dsqlsim.evidence.FidelityLadder.LadderPurpose;
import dsqlsim.evidence.RunRequest;
import dsqlsim.evidence.ShareTest;
import dsqlsim.fault.Disruption;
import dsqlsim.ledger.Settings;
import dsqlsim.parallel.Tasks;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.report.Verdict;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.conclude.Variation;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.scenario.Scenario;
import dsqlsim.sensitivity.RangeStudy;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Runs the targets of an assessment. It repeats a target as often as its verdict needs, and remembers every measurement. */
public final class Trials {
    /** The first replication that confirms a margin. No cell has so many runs. */
    private static final int NEW_SEEDS = 10_000;

    /** From this RTO on, no seed can bring an election near the limit. */
    private static final double AMPLE_RTO_SECONDS = 30;

    /** A followed run must show this share of the known downtime. The last requests of a run can overstate an outage. */
    private static final double FOLLOWED_SHARE = 0.9;

    private final CaseRunner<CellRun, CellMeasurement> runner;
    private final Tasks tasks;

    /** Null unless this is a {@link #screening}. It holds the problems of the original system. */
    private final List<Symptom> missed;

    public Trials(Function<CellRun, CellMeasurement> runner, Tasks tasks, Runnable onRun) {
        this(
                new CaseRunner<>(run -> {
                    CellMeasurement measured = runner.apply(run);
                    onRun.run();
                    return measured;
                }),
                tasks,
                null);
    }

    private Trials(CaseRunner<CellRun, CellMeasurement> runner, Tasks tasks, List<Symptom> missed) {
        this.runner = runner;
        this.tasks = tasks;
        this.missed = missed;
    }

    /** Returns trials that screen each target, with the seed of its symptom if it has one. A search uses them. Their pass is no verdict. */
    public Trials screening(List<Symptom> symptoms) {
        return new Trials(runner, tasks, List.copyOf(symptoms));
    }

    boolean isScreening() {
        return missed != null;
    }

    /** Returns the number of distinct runs so far. */
    public int runs() {
        return runner.finished();
    }

    /** Applies a function to each element, in parallel if the assessment has threads. */
    public <A, B> List<B> each(List<A> elements, Function<A, B> function) {
        return ShareTest.each(tasks, 0, elements.size(), i -> function.apply(elements.get(i)));
    }

    CellMeasurement measure(CellRun run) {
        return runner.run(run);
    }

    public NormalOperation normal(SystemFile system) {
        return measure(CellScenario.baseline(system.billed())).normal();
    }

    /** Runs every target of a row. Once one has missed, the row's verdict is known. The others then get one run without a watch, unless that misses. */
    public List<TargetTrial> row(SystemFile system, FailureRow row) {
        List<TargetTrial> tried = new ArrayList<>();
        boolean failed = false;
        if (missed == null && row.isJudged() && row.targets().size() > 1) {
            for (FailureTarget target : row.targets()) {
                SystemTarget place = new SystemTarget(system, row, target);
                TargetTrial first = firstLook(place, failed ? place.request(0).unwatched() : place.request(0));
                TargetTrial trial = first.databasePasses() ? first : settled(place, LadderPurpose.VERDICT);
                failed |= trial.measured().verdict() == Verdict.MISSED;
                tried.add(trial);
            }
        }
        return failed ? each(tried, this::withStates) : each(row.targets(), target -> target(system, row, target));
    }

    /** Follows the worst run of a miss, or of a target without an objective, so that its figures do not depend on the objective. */
    public TargetTrial followed(TargetTrial trial) {
        CellMeasurement measured = trial.measured();
        // A pass waits for alarms and lag limits, but a miss ends before they act.
        boolean early = measured.verdict() == Verdict.MISSED
                && measured.effect() != null
                && !measured.effect().detail().permanent()
                && (ScenarioTimers.lagLimitNanos(trial.system().scenario()) > 0
                        || ScenarioTimers.reactionNanos(trial.system().scenario()) > 0);
        boolean open = measured.isCutShort() && (measured.verdict() == null || measured.verdict() == Verdict.MISSED);
        return (early || open) && !trial.shown().run().request().isFollowed()
                ? trial.showing(followed(trial.system(), trial.shown()))
                : trial;
    }

    /** Returns the same run if the longer one, which can have a lighter form, contradicts it. */
    private TargetRun followed(SystemFile system, TargetRun cut) {
        CellMeasurement before = cut.measured();
        CellRun run = before.awaitsKeepAlive() && before.isCutShort() && !system.hasTightPool()
                ? cut.run().pastKeepAlive(before.duration())
                : cut.run().followed(before.duration());
        CellMeasurement after = measure(run);
        boolean agrees = after.effect() != null
                && after.verdict() == before.verdict()
                && (after.effect().downtime().is(ExtentKind.UNTIL_REPAIR)
                        || after.effect().downtime().seconds()
                                >= FOLLOWED_SHARE * before.effect().downtime().seconds());
        return agrees ? new TargetRun(cut.number(), run, after) : cut;
    }

    private MeasuredOutage wholeOutage(SystemFile system, TargetRun run) {
        return (run.measured().isCutShort() ? followed(system, run) : run)
                .measured()
                .outage();
    }

    /** Runs a target until its verdict is settled. A target without an objective has one run, whose figures are reported. */
    public TargetTrial target(SystemFile system, FailureRow row, FailureTarget target) {
        return withStates(settled(new SystemTarget(system, row, target), LadderPurpose.VERDICT));
    }

    /** Does the same for a system that is dropped if it misses. */
    public TargetTrial candidate(SystemFile system, FailureRow row, FailureTarget target) {
        return withStates(settled(new SystemTarget(system, row, target), LadderPurpose.CANDIDATE));
    }

    private TargetTrial withStates(TargetTrial trial) {
        return withStates(trial, isScreening());
    }

    /** Adds the verdicts on aborts and latency, if the target's objective limits them. */
    private TargetTrial withStates(TargetTrial trial, boolean screens) {
        if (!trial.system().scenario().boundsStates() || trial.measured().effect() == null) {
            return trial;
        }
        Scenario cell = trial.place().run(trial.place().request(0)).read();
        if (cell.stateLimits().isEmpty()) {
            return trial;
        }
        // The shortest run of a pass has outlasted each pending change.
        double shortest = trial.runs().stream()
                .mapToDouble(each -> trial.databasePasses() ? each.measured().duration() : 0)
                .min()
                .orElse(0);
        double recovered = trial.details()
                .map(EffectDetail::downtime)
                .filter(each -> each.is(ExtentKind.MEASURED))
                .mapToDouble(each -> trial.target().atNanos() / 1e9 + each.seconds())
                .reduce(shortest, Math::max);
        StateTest test = new StateTest(
                cell,
                tasks,
                (request, seconds) -> states(trial.place().run(request).lasting(seconds)));
        RunRequest first = trial.place().request(0);
        return trial.judging(screens ? test.screen(first, recovered) : test.judge(first, recovered));
    }

    StateRun states(CellRun run) {
        RunEvidence evidence = measure(run).evidence();
        return evidence == null ? StateRun.NONE : evidence.states();
    }

    private TargetTrial settled(SystemTarget place, LadderPurpose purpose) {
        if (missed != null) {
            return screenedRecovery(place);
        }
        RunRequest first = place.request(0);
        SystemTarget leader = new SystemTarget(
                place.system(), place.row(), place.row().targets().get(0));
        if (isFurtherLeader(place) && isUnnoticed(firstLook(place, first))) {
            // The seeds of the first leader stand for a leader whose crash is equally unnoticed.
            TargetTrial own = firstLook(place, first.loaded().unwatched());
            if (isUnnoticed(own) && isUnnoticed(settled(leader, purpose))) {
                return own;
            }
        }
        return ask(place, purpose, first.loaded());
    }

    private static boolean isFurtherLeader(SystemTarget place) {
        return place.row().name().equals("instance")
                && place.target().fault().action().targets().get(0).shard() > 0
                && place.row().rtoSeconds() >= AMPLE_RTO_SECONDS
                && place.system().settings().all().stream()
                        .noneMatch(each ->
                                each.overridden() && each.assumption().id().startsWith("adjudicator."));
    }

    /** Returns true if no run had an outage or an unsuccessful attempt. A conflict could mean that one shard has a hot row. */
    private static boolean isUnnoticed(TargetTrial trial) {
        return trial.runs().stream()
                .map(TargetRun::measured)
                .allMatch(each -> each.verdict() == Verdict.MET
                        && each.sample().used() == 0
                        && each.outage().seconds() == 0
                        && !each.sample().needsFullSize()
                        && each.evidence().errors().isEmpty());
    }

    /** Makes one run of a target, or a few near the limit of a row that missed. Its pass is no verdict. */
    public TargetTrial screened(SystemTarget place) {
        return withStates(screenedRecovery(place), true);
    }

    private TargetTrial screenedRecovery(SystemTarget place) {
        RunRequest request = place.request(0);
        if (missed == null) {
            return firstLook(place, request);
        }
        List<Symptom> ofRow = missed.stream()
                .filter(each -> each.trial().row().name().equals(place.row().name()))
                .toList();
        List<Symptom> own = ofRow.stream()
                .filter(each -> each.trial().place().key().equals(place.key()))
                .toList();
        // On another architecture, the targets of a row have other names.
        boolean renamed = ofRow.stream()
                .allMatch(each -> each.trial().row().targets().stream()
                        .noneMatch(old -> old.label().equals(place.target().label())));
        List<Symptom> known = renamed ? ofRow : own;
        if (known.isEmpty()) {
            // A search expects a new miss of a single type only after a regional failure.
            request = place.row().disruption() == Disruption.REGION ? request.forScreening() : request.unwatched();
        } else {
            TargetTrial before = known.get(0).trial();
            request = formShowing(known).apply(place.request(before.shown().number()));
            if (request.hasSpareCapacity() && !before.place().request(0).hasSpareCapacity()) {
                request = request.loaded(); // Only the changed system has a light form.
            }
        }
        if (request.hasSpareCapacity() && !ofRow.isEmpty() && place.system().hasTightPool()) {
            request = request.loaded(); // The first symptom can hide a pool that is too small after the failover.
        }
        return ask(place, ofRow.isEmpty() ? LadderPurpose.FIRST_LOOK : LadderPurpose.SCREENING, request);
    }

    /** Returns the cheapest form in which the unchanged system has some symptoms. No other form can show that a change removes them. */
    private UnaryOperator<RunRequest> formShowing(List<Symptom> symptoms) {
        List<UnaryOperator<RunRequest>> forms = List.of(RunRequest::forScreening, each -> each, RunRequest::loaded);
        for (UnaryOperator<RunRequest> form : forms) {
            if (symptoms.stream().allMatch(each -> shows(each, form))) {
                return form;
            }
        }
        return RunRequest::atFullSize;
    }

    private boolean shows(Symptom symptom, UnaryOperator<RunRequest> form) {
        TargetTrial before = symptom.trial();
        RunRequest request = form.apply(before.place().request(before.shown().number()));
        if (symptom.awaitsUser() || symptom.part().isOfState()) {
            return true;
        }
        if (before.measured().sample().queued() && request.hasSpareCapacity()) {
            return false;
        }
        CellMeasurement again = run(before.place(), request).measured();
        // A risk that no objective judges has no miss to repeat, so at least half of its harm must show.
        return before.measured().passes(symptom.part())
                ? 2 * again.harm(symptom.part()) >= symptom.harm()
                : !again.passes(symptom.part());
    }

    /** Repeats the worst run of a verdict on a changed system, in the same form. */
    TargetTrial repeated(SystemTarget place, TargetTrial verdict) {
        RunRequest request = place.request(verdict.shown().number()).unwatched();
        return firstLook(place, request.in(verdict.shown().run().request().fidelity()));
    }

    /** Runs a target with seeds that its cell did not have, until it passes or one run misses. */
    TargetTrial withNewSeeds(SystemTarget target, RunFidelity fidelity) {
        return ask(
                target,
                LadderPurpose.MARGIN,
                target.request(NEW_SEEDS).in(fidelity).unwatched());
    }

    TargetTrial firstLook(SystemTarget place, RunRequest request) {
        return ask(place, LadderPurpose.FIRST_LOOK, request);
    }

    private TargetTrial ask(SystemTarget place, LadderPurpose purpose, RunRequest first) {
        FidelityLadder ladder = new FidelityLadder(
                purpose, first, ShareTest.required(place.system().settings()), 1);
        return TargetTrial.of(place, CaseRunner.test(ladder, tasks, each -> run(place, each)));
    }

    public TargetRun run(SystemTarget target, RunRequest request) {
        CellRun run = target.run(request);
        return new TargetRun(request.number(), run, measure(run));
    }

    /** Returns the range of a target's RTO over the seeds and the unpublished parameters; null if it has no RTO. */
    public RecoveryRange range(TargetTrial trial) {
        if (trial.measured().effect() == null
                || !trial.measured().effect().downtime().is(ExtentKind.MEASURED)) {
            return null;
        }
        if (trial.hasConflicts() && trial.shown().run().request().isFollowed()) {
            return null; // Each run of the range would have to be followed at full load.
        }
        Scenario scenario = trial.system().scenario();
        List<Double> seeds = trial.runs().stream()
                .map(each -> wholeOutage(trial.system(), each).seconds())
                .toList();
        return RangeStudy.of(
                trial.target().style() == RunStyle.RESTORE
                        ? scenario
                        : OperatorPolicy.withoutFaults(scenario).answered(List.of()),
                trial.measured().outage(),
                seeds,
                (variation, replication) -> varied(trial, variation, replication),
                tasks);
    }

    /** Returns true if the system has an alarm with an action, and no run of the verdict raised one. A range need not wait for it. */
    private static boolean hasSilentAlarm(TargetTrial trial) {
        return ScenarioTimers.reactionNanos(trial.system().scenario()) > 0
                && trial.runs().stream()
                        .map(each -> each.measured().evidence())
                        .noneMatch(each -> each != null && each.alarmed());
    }

    /** The operator's time before a restore adds to the outage second for second. Simulating hours of it would show nothing more. */
    private MeasuredOutage varied(TargetTrial trial, Variation variation, int replication) {
        Map<String, String> values = new LinkedHashMap<>(variation.values());
        String decision =
                trial.target().style() == RunStyle.RESTORE ? values.remove(OperatorPolicy.DECISION_TIME) : null;
        MeasuredOutage outage = trial.place()
                .with(values)
                .map(each -> run(
                        each,
                        each.request(replication)
                                .unwatched()
                                .awaitingAlarms(!hasSilentAlarm(trial))
                                .forRangeOf(trial.measured().outage())))
                .map(each -> wholeOutage(trial.system(), each))
                .orElse(trial.measured().outage());
        if (decision == null
                || OperatorPolicy.statedNanos(trial.system().scenario(), true).isPresent()) {
            return outage;
        }
        Settings settings = trial.system().settings();
        double longer = (settings.with(OperatorPolicy.DECISION_TIME, decision).nanos(OperatorPolicy.DECISION_TIME)
                        - settings.nanos(OperatorPolicy.DECISION_TIME))
                / 1e9;
        Map<String, Double> parts = new LinkedHashMap<>(outage.parts());
        parts.merge(RecoveryPhase.DECIDE.id(), longer, Double::sum);
        return new MeasuredOutage(outage.seconds() + longer, parts, outage.timers());
    }
}
