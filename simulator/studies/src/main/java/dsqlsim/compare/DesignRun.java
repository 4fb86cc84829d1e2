package dsqlsim.compare;

import dsqlsim.evidence.CaseRun;
import dsqlsim.evidence.CaseRunner;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.RunRequest;
import dsqlsim.evidence.ShareTest.CauseKind;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.refit.Port;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.OccurredFaults;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.RunEffect;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.Repetition;
import dsqlsim.run.conclude.RunLimits;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

/**
 * One run of a comparison. If the simulation failed, only {@code task}, {@code sample} and {@code failure} are set.
 *
 * @param scalars the run's metrics, with availability by time taken over the planned duration
 * @param shortened true if the run ended early, or ran at a reduced load or on a scale model
 * @param loadBeforeFault the workload fingerprint at the first fault
 * @param sample the part that a verdict over several runs counts
 * @param testedEffect replays the run, and returns its effect with the tested cause
 * @param failure null unless the simulation failed
 */
record DesignRun(
        Task task,
        Repetition.Kept kept,
        Map<String, Double> scalars,
        StrikeDetail detail,
        FailureHarm harm,
        boolean shortened,
        String loadBeforeFault,
        RunSample sample,
        RunAccount account,
        Supplier<RunEffect> testedEffect,
        List<ExpectationResult> expectations,
        RunLimits limits,
        Throwable failure)
        implements CaseRun {
    static final String AVAILABILITY_TIME = "availability-time";

    private static final RunSample FAILED =
            new RunSample(Verdict.UNKNOWN, 0, CauseKind.OTHER, true, false, "a run failed");

    /** The first replications keep their results for a replay. A later one is simulated again, which bounds the memory. */
    private static final int KEPT_RESULTS = 20;

    /** An architecture, a failed region and a replication. */
    record Task(Port fit, StruckScenario strike, RunRequest request) {
        int replication() {
            return request.number();
        }

        boolean isOf(Port other) {
            return fit.architecture().equals(other.architecture());
        }

        /** Returns true if a fault with an objective is not among those that occurred in a run. */
        boolean lacksFault(List<FaultResult> occurred) {
            return strike.scenario().limits().stream().map(Limit::id).anyMatch(new OccurredFaults(occurred)::lacks);
        }

        Task inFull() {
            return new Task(fit, strike, request.whole());
        }
    }

    /** Runs a task. An internal error is kept as the result, so that it does not affect the other architectures. */
    static DesignRun of(Task task, long seed, Options options) {
        try {
            return simulate(task, Experiment.seedOf(seed, task.replication()), options);
        } catch (OutOfMemoryError | CancellationException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            return new DesignRun(task, null, null, null, null, false, null, FAILED, null, null, List.of(), null, e);
        }
    }

    private static DesignRun simulate(Task planned, long seed, Options options) {
        Task task = ShiftedTask.of(planned);
        Scenario scenario = task.strike().scenario();
        RunRequest request = task.replication() == 0 ? task.request.withDatabaseFigure() : task.request;
        FailureOutcome outcome = CaseRunner.simulate(scenario, seed, options, request);
        ShortRun run = outcome.first();
        Trial trial = run.trial();
        RunResult result = task.strike().in(trial.result());
        Map<String, Double> scalars = run.shortened() ? overPlannedDuration(run, scenario) : trial.scalars();
        // A run without any of its judged faults meets their objectives, but tests nothing.
        boolean spared = outcome.verdict() == null && task.lacksFault(result.faults());
        boolean affected = scenario.faults().isEmpty()
                || (!spared && trial.idle().size() < scenario.faults().size());
        StrikeDetail detail = StrikeDetail.of(result, outcome, affected);
        return new DesignRun(
                planned,
                Repetition.Kept.of(task.replication(), trial),
                scalars,
                detail,
                detail.harmOf(ObservedOutages.of(detail.faults())),
                run.shortened() || !request.isFullSize(),
                run.loadBeforeFault(),
                spared ? outcome.sample().asJudged() : outcome.sample(),
                ComparedRun.account(task, outcome),
                new TestedEffect(task, outcome, () -> CaseRunner.simulate(scenario, seed, options, request)),
                result.expectations(),
                trial.limits(),
                null);
    }

    /** Tests the cause of a run on the first request, and remembers the answer. */
    private static final class TestedEffect implements Supplier<RunEffect> {
        private final Task task;
        private final Supplier<RunResult> result;
        private RunEffect effect;

        TestedEffect(Task task, FailureOutcome outcome, Supplier<FailureOutcome> again) {
            this.task = task;
            RunResult kept =
                    task.replication() < KEPT_RESULTS && !outcome.sample().passes() ? outcome.result() : null;
            this.result = () -> kept == null ? again.get().result() : kept;
        }

        @Override
        public synchronized RunEffect get() {
            if (effect == null) {
                effect = ComparedRun.testedEffect(task, result.get());
            }
            return effect;
        }
    }

    /** A run that settled would have served all clients for the rest of its planned duration. */
    private static Map<String, Double> overPlannedDuration(ShortRun run, Scenario scenario) {
        double warmup = scenario.warmupNanos() / 1e9;
        double simulated =
                (run.trial().result().run().simulated() - warmup) / (scenario.durationNanos() / 1e9 - warmup);
        Map<String, Double> scalars = new LinkedHashMap<>(run.trial().scalars());
        scalars.replaceAll((name, value) -> name.startsWith(AVAILABILITY_TIME) && value != null
                ? Double.valueOf(1 - (1 - value) * simulated)
                : value);
        return scalars;
    }

    /** Returns the run without its full result, which only the scenario's own replications need. */
    DesignRun figuresOnly() {
        return new DesignRun(
                task,
                null,
                scalars,
                detail,
                harm,
                shortened,
                loadBeforeFault,
                sample,
                account,
                testedEffect,
                expectations,
                limits,
                failure);
    }

    @Override
    public RunFidelity fidelity() {
        return task.request.fidelity();
    }

    @Override
    public Verdict rpoVerdict() {
        return VerdictRules.worst(detail.faults(), VerdictRules::rpoVerdict);
    }

    boolean failed() {
        return failure != null;
    }

    /** Throws the error that the simulation failed with. */
    RuntimeException thrown() {
        if (failure instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) failure;
    }
}
