package dsqlsim.run.estimate;

import dsqlsim.architecture.Architecture;
import dsqlsim.measure.plan.SampleWeights;
import dsqlsim.report.RunResult;
import dsqlsim.run.conclude.ResultOfRun;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.play.ClientWatch;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.RunBudget;
import dsqlsim.run.play.RunPurpose;
import dsqlsim.run.play.SettleDetector;
import dsqlsim.run.play.Shortening;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Makes the runs of one estimate within its budget of events. It prefers the exact run, then samples of the real load, and then the
 * largest copy that leaves room for the test of its limits.
 */
public final class Estimator {
    private static final String BUDGET = "measure.estimate-budget";

    /** A plan uses this part of its events. The rest covers errors of the forecast. */
    private static final double PLANNED = 0.85;

    /** The load keeps this part of the events, even if timers or an abandoned run need more than the rest. */
    private static final double LEAST = 0.25;

    /** The pilot run has about this rate at most, and ends after this time or these events. */
    private static final double PILOT_RATE = 2_000;

    private static final long PILOT_NANOS = 4_000_000_000L;
    private static final long PILOT_EVENTS = 50_000;

    /** Failures that last this long without a pending recovery are expected to continue. */
    private static final long UNSTEADY_NANOS = 90_000_000_000L;

    /** The fewest events of a transaction. An open request counts as several, which limits the memory of a backlog. */
    private static final double TRANSACTION_EVENTS = 10;

    private static final double OPEN_EVENTS = 3 * TRANSACTION_EVENTS;

    private final Scenario scenario;
    private final Architecture architecture;
    private final double budget;

    /** The scenario and the model of the pilot runs. */
    private final Scenario calm;

    private final ScaleModel small;

    /** The events per second of the real load. */
    private final double loadEvents;

    /** The main run and its control runs. */
    private final int runs;

    /** The budget from which the run is exact. */
    private final double exactBudget;

    private WorkForecast forecast;
    private ScaleModel model = ScaleModel.NONE;
    private boolean exact;

    /** A run that will exceed these events is abandoned for a smaller one. */
    private double limit = Double.POSITIVE_INFINITY;

    private double spent;
    private double progress;
    private List<Long> changes = List.of();

    /** The watch of the latest run. */
    private SampleWatch samples;

    /** Ends a run that needs much more work than was forecast. */
    private static final class OverBudget extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Plans an estimate. The plan does not depend on the seed, so all replications start with the same one. */
    public Estimator(Scenario scenario, Architecture architecture, double spentByEarlierTries) {
        this.scenario = scenario;
        this.architecture = architecture;
        budget = scenario.settings().number(BUDGET);
        forecast = new WorkForecast(scenario, false);
        calm = scenario.exact().without(List.of()).facing(List.of());
        small = ScaleModel.forEstimate(calm, architecture, Math.floor(LoadEstimate.rate(calm) / PILOT_RATE));
        loadEvents = pilot();
        spent += spentByEarlierTries;
        // The recovery time of the database behind an application takes a further run, with its own control runs.
        boolean hosted =
                !scenario.faults().isEmpty() && scenario.workloads().stream().anyMatch(WorkloadSpec::hosted);
        runs = (1 + forecast.controlRuns()) * (hosted ? 2 : 1);
        WorkForecast sampled = new WorkForecast(scenario, true);
        double needed = events() + (runs - 1) * sampled.eventsAfter(0, loadEvents, 0);
        exactBudget = Math.min(needed / LEAST, needed + spent);
        exact = scenario.stopAttempts() > 0 || exactBudget <= budget;
        if (!exact) {
            forecast = sampled;
            plan();
        }
    }

    private double pilot() {
        Experiment run =
                Experiment.of(small.apply(calm, RunFidelity.SCALED), architecture, 0, Options.STANDARD.withoutChecks());
        run.playUntil(
                () -> run.simulation.now() >= (run.simulation.fired() < PILOT_EVENTS ? PILOT_NANOS : PILOT_NANOS / 4),
                () -> {});
        spent += (double) run.simulation.fired();
        double measured =
                spent * 1e9 / Math.max(1, run.simulation.now()) - forecast.timerEvents(small.heartbeatNanos(), true);
        double rate = scenario.workloads().stream()
                .mapToDouble(each -> RunSize.perSecond(scenario, each))
                .sum();
        return Math.max(TRANSACTION_EVENTS * rate, measured * small.factor(RunFidelity.SCALED));
    }

    private void plan() {
        ScaleModel smallest = ScaleModel.forEstimate(scenario, architecture, Double.POSITIVE_INFINITY);
        double share = Math.max(LEAST * budget, budget - spent) / runs;
        double timers = forecast.eventsAfter(0, 0, smallest.heartbeatNanos());
        double load = forecast.eventsAfter(0, loadEvents, smallest.heartbeatNanos()) - timers;
        if (load > Math.max(LEAST * share, PLANNED * share - timers)) {
            // A pass and a miss each take one run to test the copy's limits.
            share /= 1
                    + Math.min(
                            2,
                            scenario.faults().size()
                                    + (int) scenario.measuredLimits().stream()
                                            .filter(each -> !each.limitsDowntime())
                                            .count());
        }
        double factor = load / Math.max(LEAST * share, PLANNED * share - timers);
        double most = smallest.factor(RunFidelity.SCALED);
        double weight = Math.ceil(factor);
        do {
            model = factor >= most || weight > LoadEstimate.rate(scenario) + 1
                    ? smallest
                    : ScaleModel.forEstimate(scenario, architecture, weight);
            weight *= 2; // Some types keep their rate, so the others must be thinned more.
        } while (scale() < Math.min(factor, most));
        // Sparse heartbeats omit the safety checks of reads.
        double real = forecast.eventsAfter(0, loadEvents, 0);
        if (model.heartbeatNanos() > 0 && real <= Math.min(PLANNED * share, events() + LEAST * share)) {
            model = ScaleModel.NONE;
        }
        limit = 2 * scale() <= most ? Math.max(share, events() / PLANNED) : Double.POSITIVE_INFINITY;
    }

    /** Returns the setting with which the real load would be simulated. It has room for a run that needs more events than its forecast. */
    private String realLoadBudget(boolean followed) {
        double events = forecast.eventsAfter(0, loadEvents, 0);
        double needed = Math.min(exactBudget, PILOT_EVENTS + runs * events / PLANNED / PLANNED);
        // At a higher budget, the earlier tries of a run without a duration spend more too.
        needed = followed ? needed / LEAST : needed;
        return BUDGET + "=" + 1_000_000 * (long) Math.ceil(needed / 1e6);
    }

    private double scale() {
        return model.factor(RunFidelity.SCALED);
    }

    /** Returns the expected events of the planned run. */
    private double events() {
        return eventsAfter(0);
    }

    private double eventsAfter(long nanos) {
        return forecast.eventsAfter(nanos, loadEvents / scale(), model.heartbeatNanos());
    }

    /** Returns the expected events, and a sentence after a space for each obstacle to fewer. Use it instead of {@link #trial}. */
    Map.Entry<Double, String> announcement() {
        Optional<String> obstacle = forecast.obstacle();
        if (!exact && obstacle.isEmpty() && forecast.unshortenedShare() < PLANNED) {
            if (isUnsteady()) {
                obstacle = Optional.of("requests fail or are late even without a fault");
                forecast = new WorkForecast(scenario, false);
            } else if (!scenario.faults().isEmpty()) {
                findUnsteadyPeriod();
                obstacle = forecast.obstacle();
            }
            obstacle.ifPresent(each -> plan());
        }
        String time = obstacle.map(each -> " Steady time cannot be skipped, because " + each + ".")
                .orElse("");
        String load = model.obstacle() == null ? "" : " The load cannot be scaled, because " + model.obstacle() + ".";
        return Map.entry(runs * events(), exact ? "" : time + load);
    }

    /** Returns true if requests still fail at the end of a longer pilot run. */
    private boolean isUnsteady() {
        Scenario copy = small.apply(calm.answered(List.of()), RunFidelity.SCALED);
        ClientWatch watch = new ClientWatch(copy, LatencyMargin.strictestNanos(scenario));
        Experiment run = Experiment.of(
                copy, architecture, 0, Options.STANDARD.withoutChecks().observing(watch));
        run.playUntil(
                () -> run.simulation.now() >= SettleDetector.QUIET_NANOS || run.simulation.fired() > budget / 10,
                () -> watch.endSecond(run.simulation.now()));
        return watch.quietSinceNanos() > SettleDetector.QUIET_NANOS - PILOT_NANOS;
    }

    /** Tells the forecast of a long period in which a pilot run with the faults keeps failing. */
    private void findUnsteadyPeriod() {
        Scenario copy = ScaleModel.forEstimate(scenario, architecture, Double.POSITIVE_INFINITY)
                .apply(scenario.exact(), RunFidelity.SCALED);
        ClientWatch watch = new ClientWatch(copy, LatencyMargin.strictestNanos(copy));
        Experiment run = Experiment.of(
                copy, architecture, 0, Options.STANDARD.withoutChecks().observing(watch));
        SettleDetector detector =
                new SettleDetector(run, watch, scenario, Shortening.SAMPLED, SettleDetector.QUIET_NANOS);
        detector.limitRate(ScaleModel.SCALED_RATE);
        BooleanSupplier found = () -> detector.unsteadyNanos() > UNSTEADY_NANOS
                && Math.min(copy.durationNanos(), run.faults.nextChangeNanos()) - run.simulation.now()
                        > 2 * UNSTEADY_NANOS;
        run.playUntil(
                () -> found.getAsBoolean()
                        || run.simulation.fired() > budget / 10
                        || (detector.skips() && run.simulation.now() > forecast.lastPeriodNanos()),
                () -> detector.isReached(run.simulation.now(), run.deployment::waiting));
        if (found.getAsBoolean()) {
            forecast.cannotSkip(run.simulation.now(), "requests keep failing after a fault");
        }
    }

    /** Makes the runs. {@code followed} is empty if the scenario states its duration. */
    public Trial trial(long seed, Options options, Optional<RunBudget> followed) {
        RunPurpose purpose = new RunPurpose.Estimated(scenario, followed);
        Experiment run;
        try {
            run = play(copy(), seed, options, purpose);
        } catch (OverBudget e) {
            forecast = new WorkForecast(scenario, false);
            plan();
            limit = Double.POSITIVE_INFINITY;
            run = play(copy(), seed, options.unobserved(), purpose);
        }
        limit = Double.POSITIVE_INFINITY;
        List<Long> skipped = run.skippedChanges();
        if (!skipped.isEmpty() && spent + runs * (double) run.simulation.fired() <= budget) {
            changes = skipped;
            run = play(copy(), seed, options.unobserved(), purpose);
            skipped = run.skippedChanges();
        }
        FinishedRun finished = run.finished(ShortRun::result);
        EstimatedRun estimate = new EstimatedRun(finished.stated(), model);
        ResultOfRun result = new ResultOfRun(finished);
        Trial trial = result.trial();
        trial.result(); // The result can take a control run.
        spent += (double) (run.controlEvents() + (exact ? run.simulation.fired() : 0));
        SampleWeights weights = finished.recorder().weighAll();
        CloseCalls calls = new CloseCalls(
                new CopyLimits(copy(), trial),
                result.measures(),
                weights.highest(),
                SampleGaps.of(
                        copy(), samples, weights, !skipped.isEmpty(), !exact, realLoadBudget(followed.isPresent())),
                other -> {
                    Experiment test = play(other, seed, options.unobserved(), new RunPurpose.Plain());
                    Trial.Judgements judged = new ResultOfRun(test.finished(ShortRun::result))
                            .trial()
                            .judged();
                    spent += (double) test.controlEvents();
                    return judged;
                });
        RunResult marked = estimate.mark(trial, calls, weights.periods(), options.checks());
        List<Warning> warnings = new ArrayList<>();
        if (!exact && PLANNED * spent > budget) {
            warnings.add(new Warning(
                    WarningKind.REDUCED_RUN,
                    "The estimate needed " + Figures.count(Math.round(spent)) + " events, which is more than '" + BUDGET
                            + "'."));
        }
        return trial.with(result.measures()::value, marked.withWarnings(warnings))
                .alsoCosting(Math.max(0, Math.round(spent) - run.simulation.fired()));
    }

    /** Returns the events of all runs so far, including those of earlier tries. */
    public double spent() {
        return spent;
    }

    private Scenario copy() {
        return model.apply(scenario.exact(), RunFidelity.SCALED);
    }

    private Experiment play(Scenario copy, long seed, Options options, RunPurpose purpose) {
        samples = new SampleWatch(copy, architecture.family());
        if (exact) {
            return Experiment.played(copy, architecture, seed, options, purpose);
        }
        ClientWatch watch = new ClientWatch(copy, LatencyMargin.strictestNanos(copy));
        Experiment run = Experiment.of(
                copy,
                architecture,
                seed,
                options.observing(watch).observing(samples).reporting(null),
                purpose);
        run.keepFullLoadAround(changes);
        SettleDetector detector = new SettleDetector(run, watch, copy, Shortening.SAMPLED, SettleDetector.QUIET_NANOS);
        double spentBefore = spent;
        double from = progress;
        double part = (1 - from) * (model.scalesLoad() ? 2 / 3.0 : 1);
        run.play((now, waiting) -> {
            double fired = (double) run.simulation.fired();
            double expected = fired + eventsAfter(now);
            spent = spentBefore + fired;
            progress = from + part * fired / Math.max(1, expected);
            if (options.progress() != null) {
                options.progress().accept(progress);
            }
            double mostLeft = loadEvents / scale() * (copy.durationNanos() - now) / 1e9;
            if (expected + OPEN_EVENTS * watch.openRequests() > limit
                    && mostLeft > LEAST * limit
                    && !detector.skips()) {
                throw new OverBudget();
            }
            return detector.isReached(now, waiting);
        });
        return run;
    }
}
