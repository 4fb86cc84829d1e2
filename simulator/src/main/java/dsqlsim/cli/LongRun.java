package dsqlsim.cli;

import dsqlsim.confirm.SeedTest;
import dsqlsim.evidence.WorkEstimate;
import dsqlsim.report.Confirmation;
import dsqlsim.report.StudyPlan;
import dsqlsim.run.estimate.RunSize;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.study.Study;
import dsqlsim.study.SweepConfirmation;
import dsqlsim.text.Figures;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A run that is so long that Java's optimising compiler earns what it costs. The launcher starts without that compiler, and can't read
 * scenarios; so a command that turns out to be long calls the launcher again, and waits for it.
 */
final class LongRun {
    /** Set by the launcher while the choice is open. */
    private static final String LAUNCHER = "dsqlsim.launcher";
    /** Set for the second process, whose standard input the first holds open. */
    private static final String CHILD = "DSQLSIM_CHILD";

    /** From so many rows and statements on it pays: a quarter of a minute, as measured with the benchmarks. */
    private static final double STEPS = 1.5e6;

    private static final double STEPS_PER_SECOND = STEPS / 15;

    /** The usual speed of an estimate. */
    private static final double EVENTS_PER_SECOND = 7e5;

    /** From this estimate on, the optimising compiler pays for a command with many runs. */
    private static final double OPTIMISING_SECONDS = 20;

    /** A search for remedies makes an assessment about this many times as long. */
    private static final double REMEDY_FACTOR = 6;

    private LongRun() {}

    /** Has a command done by another process if that pays, and answers its exit status. */
    static OptionalInt handOn(List<Scenario> scenarios, List<String> arguments) throws InterruptedException {
        return handOn(isLong(scenarios), arguments);
    }

    /** Returns true if the launcher has left the choice of the compiler to this process. */
    static boolean canHandOn() {
        return System.getProperty(LAUNCHER) != null;
    }

    /** Does only the first step of {@link #prepare}, so it prints nothing. */
    static OptionalInt handOn(CommandSpec spec, double cpuSeconds, boolean searchesRemedies)
            throws InterruptedException {
        return handOn(
                (searchesRemedies ? REMEDY_FACTOR : 1) * cpuSeconds >= OPTIMISING_SECONDS,
                spec.commandLine().getParseResult().originalArgs());
    }

    /**
     * Prepares a command whose work is estimated in CPU seconds. It has another process do long work, and returns its exit status. Otherwise
     * it prints the expected time if that can exceed a minute.
     *
     * @param searchesRemedies true if a miss adds a search for remedies, which the estimate leaves out
     */
    static OptionalInt prepare(CommandSpec spec, ScenarioOptions options, double cpuSeconds, boolean searchesRemedies)
            throws InterruptedException {
        double factor = searchesRemedies ? REMEDY_FACTOR : 1;
        OptionalInt status = handOn(spec, cpuSeconds, searchesRemedies);
        double seconds =
                cpuSeconds / Math.min(options.threads(), Runtime.getRuntime().availableProcessors());
        if (status.isEmpty() && !options.quiet() && factor * seconds > 60) {
            Output.error(
                    spec.commandLine().getErr(),
                    "Expected time: about " + rounded(seconds)
                            + (searchesRemedies
                                    ? ", or " + rounded(factor * seconds) + " if objectives are missed."
                                    : "."));
        }
        return status;
    }

    /** Prints the expected time of each scenario whose runs take over a minute. */
    static void announce(CommandSpec spec, List<Scenario> scenarios, int threads) {
        int cores = Math.min(threads, Runtime.getRuntime().availableProcessors());
        for (Scenario each : scenarios) {
            expectedTime(each, cores)
                    .ifPresent(text ->
                            Output.error(spec.commandLine().getErr(), "Expected time of " + each.name() + ": " + text));
        }
    }

    /** Returns the expected time of a scenario's runs with its reason or remedy, if it exceeds a minute. */
    static Optional<String> expectedTime(Scenario scenario, int cores) {
        double seconds = Math.ceil((double) scenario.repeat() / cores) * RunSize.steps(scenario) / STEPS_PER_SECOND;
        if (seconds <= 60) {
            return Optional.empty();
        }
        if (!scenario.isEstimate()) {
            return Optional.of("about " + rounded(seconds) + ". For a faster answer, add --estimate.");
        }
        Map.Entry<Double, String> work = RunSize.ofEstimate(scenario);
        double left = Math.ceil(Math.ceil((double) scenario.repeat() / cores) * work.getKey() / EVENTS_PER_SECOND);
        return left <= 60 && work.getValue().isEmpty()
                ? Optional.empty()
                : Optional.of("about " + rounded(left) + "." + work.getValue());
    }

    /** Returns a sentence with the expected time of a sweep. Its first and last points stand for all points. */
    static String expectedTime(Study study, int cores) {
        StudyPlan plan = study.plan();
        int runs = study.isPrecise() ? plan.least() : plan.repeat();
        double stated = 0;
        double further = 0;
        for (Scenario each : List.of(study.scenario(0), study.scenario(study.points() - 1))) {
            double run = each.isEstimate()
                    ? RunSize.ofEstimate(each).getKey() / EVENTS_PER_SECOND
                    : new WorkEstimate(each, ScaleModel.NONE).whole(each.durationNanos() / 1e9);
            double budget = SeedTest.budget(each) / EVENTS_PER_SECOND;
            stated += study.points() * run * runs / 2;
            boolean judged =
                    !(each.objectives().isEmpty() && each.expectations().isEmpty());
            if (judged && SweepConfirmation.appliesTo(plan)) {
                double point = Math.min(budget, (Confirmation.ENOUGH_RUNS - runs) * run);
                further += Math.min(study.points() * point, SweepConfirmation.MOST_BUDGETS * budget) / 2;
            }
        }
        return "Expected time: " + (study.isPrecise() ? "at least " : "about ") + rounded(stated / cores)
                + (further == 0 ? "." : ". Further seeds can add about " + rounded(further / cores) + ".");
    }

    private static String rounded(double seconds) {
        if (seconds < 60) {
            return (long) Math.ceil(seconds) + " s";
        }
        return seconds < 3_600 ? (long) Math.ceil(seconds / 60) + " min" : Figures.duration(seconds);
    }

    private static OptionalInt handOn(boolean isLong, List<String> arguments) throws InterruptedException {
        String launcher = System.getProperty(LAUNCHER);
        if (launcher == null || !isLong || arguments.stream().anyMatch(LongRun::namesAStream)) {
            return OptionalInt.empty();
        }
        List<String> command = new ArrayList<>(List.of("bash", launcher));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO().redirectInput(Redirect.PIPE);
        builder.environment().put("DSQLSIM_COMPILER", "optimising");
        builder.environment().put(CHILD, "1");
        try {
            return OptionalInt.of(builder.start().waitFor());
        } catch (IOException e) {
            return OptionalInt.empty(); // This process comes to the same result, a little later.
        }
    }

    /** Ends this process when the one ends that started it, even by a signal that can't be caught. */
    static void endWithParent() {
        if (System.getenv(CHILD) != null) {
            Thread watch = new Thread(LongRun::awaitParent, "parent");
            watch.setDaemon(true);
            watch.start();
        }
    }

    private static void awaitParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.exit(Main.INTERNAL_ERROR);
    }

    /** A pipe can't be read twice, and a descriptor is not inherited. */
    static boolean namesAStream(String path) {
        if (path.contains("=") && namesAStream(path.substring(path.lastIndexOf('=') + 1))) {
            return true;
        }
        File file = new File(path);
        return path.equals(InputFiles.STANDARD_STREAM)
                || path.startsWith("/dev/")
                || path.startsWith("/proc/")
                || file.exists() && !file.isFile() && !file.isDirectory();
    }

    static boolean isLong(List<Scenario> scenarios) {
        double steps = 0;
        for (Scenario each : scenarios) {
            steps += each.repeat() * RunSize.steps(each);
        }
        return steps >= STEPS;
    }
}
