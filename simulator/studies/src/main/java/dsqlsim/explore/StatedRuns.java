package dsqlsim.explore;

import dsqlsim.confirm.ConfirmedRun;
import dsqlsim.confirm.SeedProgress;
import dsqlsim.parallel.Parallel;
import dsqlsim.report.RunResult;
import dsqlsim.report.StatedLimit;
import dsqlsim.run.Repetition;
import dsqlsim.run.Runs;
import dsqlsim.run.conclude.RunLimits;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.SeedSeries;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** The runs that a scenario states, before their confirmation. An assertion then confirms only the limits that it is about. */
public record StatedRuns(Scenario scenario, RunResult result, List<RunLimits> limits) {
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    /** Makes the runs that {@code run} makes. */
    public static StatedRuns of(Scenario scenario) {
        SeedSeries series =
                isSample(scenario) ? SeedSeries.OF_CALLER : SeedSeries.repeated(scenario.seed(), scenario.repeat());
        return of(scenario, ConfirmedRun.series(scenario, series));
    }

    /** Returns true for one run whose seed a test has chosen. */
    public static boolean isSample(Scenario scenario) {
        return scenario.repeat() == 1
                && scenario.source().overrides().stream().anyMatch(each -> each.startsWith("seed="));
    }

    /** Runs a generated failure. Its search samples chance, so no doubt about chance applies. */
    public static StatedRuns ofSearch(Scenario scenario) {
        return of(
                scenario,
                scenario.repeat() > 1 ? SeedSeries.repeated(scenario.seed(), scenario.repeat()) : SeedSeries.OF_STUDY);
    }

    private static StatedRuns of(Scenario scenario, SeedSeries series) {
        Map<Integer, RunLimits> limits = new ConcurrentSkipListMap<>();
        IntFunction<Trial> run = number -> {
            long seed = Experiment.seedOf(scenario.seed(), number);
            Trial trial = Runs.trial(scenario, scenario.topology().design(), seed, Options.STANDARD.among(series));
            if (number < ConfirmedRun.RUNS_READ) {
                limits.put(number, trial.limits());
            }
            return trial;
        };
        try {
            RunResult result = scenario.repeat() == 1
                    ? run.apply(0).result()
                    : new Repetition(scenario.repeat(), run, null).run(CORES);
            return new StatedRuns(scenario, result, List.copyOf(limits.values()));
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Returns {@code stated}, which is this result with its command, with the confirmed verdicts on some limits. */
    public RunResult confirm(RunResult stated, Predicate<StatedLimit> asked) {
        return confirm(stated, asked, SeedProgress.NONE);
    }

    /** Does the same, and counts the seeds. */
    public RunResult confirm(RunResult stated, Predicate<StatedLimit> asked, SeedProgress progress) {
        try {
            return new ConfirmedRun(scenario, Optional::of, Parallel.on(CORES), progress)
                    .confirm(stated, limits, asked);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("the run was interrupted", cause);
    }
}
