package dsqlsim.compare;

import dsqlsim.architecture.Architecture;
import dsqlsim.report.RunResult;
import dsqlsim.run.Experiment;
import dsqlsim.run.Options;
import dsqlsim.run.Repetition;
import dsqlsim.run.ShortRun;
import dsqlsim.run.Shortening;
import dsqlsim.run.Trial;
import dsqlsim.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One run of a comparison. If the simulation failed, only {@code task} and {@code failure} are set.
 *
 * @param scalars the run's metrics, with availability by time taken over the planned duration
 * @param shortened true if the run ended early or ran at reduced load
 * @param loadBeforeFault the workload fingerprint at the first fault
 * @param failure null unless the simulation failed
 */
record DesignRun(
        Task task,
        Repetition.Kept kept,
        Map<String, Double> scalars,
        CaseFigures figures,
        boolean shortened,
        String loadBeforeFault,
        Throwable failure) {

    static final String AVAILABILITY_TIME = "availability-time";

    /**
     * An architecture, a failed region and a replication.
     *
     * @param shorten true if the run may end once it has settled
     * @param extend true if a recovery that outlasts the scenario is followed to its end in a second run
     */
    record Task(Fit fit, StruckScenario strike, int replication, boolean shorten, boolean extend) {
        boolean isOf(Fit other) {
            return fit.architecture().equals(other.architecture());
        }

        Task inFull() {
            return new Task(fit, strike, replication, false, extend);
        }
    }

    /** Runs a task. An internal error is kept as the result, so that it does not affect the other architectures. */
    static DesignRun of(Task task, long seed, Options options) {
        try {
            return simulate(task, Experiment.seedOf(seed, task.replication()), options);
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (RuntimeException | Error e) {
            return new DesignRun(task, null, null, null, false, null, e);
        }
    }

    private static DesignRun simulate(Task task, long seed, Options options) {
        Scenario scenario = task.strike().scenario();
        Architecture architecture = task.fit().architecture();
        ShortRun run = ShortRun.of(
                scenario, architecture, seed, options, task.shorten() ? Shortening.SETTLED : Shortening.NONE);
        Trial trial = run.trial();
        RunResult result = task.strike().in(trial.result());
        Map<String, Double> scalars = run.shortened() ? overPlannedDuration(run, scenario) : trial.scalars();
        boolean affected = scenario.faults().isEmpty()
                || trial.idle().size() < scenario.faults().size();
        CaseFigures figures = CaseFigures.of(result, run, affected, scalars.get(AVAILABILITY_TIME));
        if (Decisions.restoresCopies(scenario, architecture)) {
            figures = figures.withBackupAge(run);
        }
        if (task.extend() && !figures.recovered() && ShortRun.canExtend(scenario)) {
            if (run.recovering()) {
                figures = figures.extended(ShortRun.untilRecovered(scenario, architecture, seed));
            } else if (run.down() && scenario.faults().stream().allMatch(each -> each.lasts())) {
                figures = figures.downForGood();
            }
        }
        return new DesignRun(
                task,
                Repetition.Kept.of(task.replication(), trial),
                scalars,
                figures,
                run.shortened(),
                run.loadBeforeFault(),
                null);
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
