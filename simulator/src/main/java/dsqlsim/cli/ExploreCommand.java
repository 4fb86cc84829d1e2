package dsqlsim.cli;

import dsqlsim.assess.MissingFacts;
import dsqlsim.cli.Terminal.Progress;
import dsqlsim.explore.Exploration;
import dsqlsim.explore.KeptCounterexamples;
import dsqlsim.explore.KillTable;
import dsqlsim.explore.MissFiles;
import dsqlsim.explore.StateFile;
import dsqlsim.explore.Totals;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.Request;
import dsqlsim.files.FileOutput;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.parallel.Workers;
import dsqlsim.run.ModelOrigin;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.yaml.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Draws scenarios at random, checks each, and shrinks what it finds. */
@Command(
        name = "explore",
        mixinStandardHelpOptions = true,
        description =
                "Generate random scenarios, check each run for safety and liveness violations, and"
                        + " shrink each violation to a small scenario file. With --objectives, search for failures in which"
                        + " SCENARIO misses its objectives. That search first tries each file in the folder NAME.counterexamples beside NAME.yaml.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim explore --runs 1000                     generate 1000 scenarios",
            "  dsqlsim explore --time 10m --out found          run it again to resume",
            "  dsqlsim explore mine.yaml --runs 200            add faults to your scenario",
            "  dsqlsim explore mine.yaml --objectives          find a missed RTO or RPO",
            "  dsqlsim explore mine.yaml --set topology.shards=8",
            "  dsqlsim explore --architecture aurora-multi-az  test another architecture",
            "  dsqlsim explore --budget any                    allow unsurvivable faults",
            "  dsqlsim explore --bug no-conflict-check         look for a planted bug",
            "",
            "Exit status: 0 no violation; 1 objective missed or not verified; 2 usage error or invalid scenario; 3 violation found (also with"
                    + " --bug); 4 not deterministic (--verify); 70 internal error.",
        })
public final class ExploreCommand implements Callable<Integer>, DistributedWork {
    private static final int RUNS = 1_000;
    private static final int OBJECTIVE_RUNS = 100;
    private static final int KILL_SEEDS = 3;
    private static final int SAVE_EVERY = 500;
    private static final long SHORTEST_NANOS = 5_000_000_000L;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "0..1",
            description =
                    "Keep this scenario's topology, workload and settings, and add random faults. Default: generate whole scenarios.")
    private String argument;

    @Option(
            names = "--set",
            paramLabel = "path=value",
            description = "Override a value of SCENARIO or a model parameter. Repeatable.")
    private List<String> overrides = List.of();

    @Option(
            names = "--architecture",
            paramLabel = "NAME",
            description =
                    "Architecture to test, such as aurora-multi-az. Replaces the architecture of SCENARIO. Default: single-region and multi-region DSQL.")
    private String architecture;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Maximum number of scenarios. Default: 1000, 100 with --objectives, or no limit with --time.")
    private Integer runs;

    @Option(names = "--time", paramLabel = "DURATION", description = "Wall-clock time limit, such as 60s.")
    private String time;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for all randomness. Default: 1.")
    private long seed = 1;

    @Option(
            names = "--budget",
            paramLabel = "B",
            description =
                    "Fault budget: survivable (one failure domain at a time), any (no limit), or lies (any, plus clocks outside their error bound). Default: survivable, or any with --bug.")
    private String budget;

    @Option(names = "--bug", paramLabel = "NAME", description = "Enable a planted bug and stop at the first violation.")
    private String bug = "none";

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory for violation files and for the progress needed to resume.")
    private Path out;

    @Option(names = "--json", paramLabel = "F", description = "Write the result as JSON.")
    private Path json;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Number of parallel runs. Does not affect results. Default: one per core.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(names = "--verify", description = "Run every scenario twice and check that both runs are identical.")
    private boolean verify;

    @Option(names = "--no-shrink", description = "Write violating scenarios without shrinking them.")
    private boolean unshrunk;

    @Option(
            names = "--kill-table",
            paramLabel = "F",
            description =
                    "Test every planted bug with three seeds, starting at --seed, and write a table of the checks that detect them. With --out, also write the scenarios. Takes minutes; resumes if interrupted.")
    private Path killTable;

    @Option(names = "--quiet", description = "Print only the summary line and the violations.")
    private boolean quiet;

    @Option(
            names = "--objectives",
            description = "Generate failures that the objectives of SCENARIO cover, and judge them.")
    private boolean objectives;

    @Option(
            names = "--estimate",
            description =
                    "With --objectives: screen each failure in the scale model, and run it exactly unless it passes clearly.")
    private boolean estimate;

    @Option(names = "--kinds", paramLabel = "KIND", split = ",", description = "With --objectives: only these kinds.")
    private List<String> kinds = List.of();

    @Option(names = "--exclude", paramLabel = "KIND", split = ",", description = "With --objectives: omit these kinds.")
    private List<String> excluded = List.of();

    @Option(names = "--html", paramLabel = "F", description = "With --objectives: write the report as an HTML page.")
    private Path html;

    @Option(names = "--junit", paramLabel = "F", description = "With --objectives: write JUnit XML.")
    private Path junit;

    /** Null for the threads of this process. */
    private Workers workers;

    @Override
    public void by(Workers others) {
        workers = others;
    }

    @Override
    public Integer call() throws InvalidScenario, UnwritableOutputException, IOException, InterruptedException {
        Request request = request();
        if (killTable != null && workers != null) {
            throw refusal("--kill-table", "a local run; this option is not supported on a cluster");
        }
        if (killTable != null) {
            Path scenarios = out == null ? null : folder();
            new KillTable(killTable, scenarios, seed, KILL_SEEDS, request.runs(), threads)
                    .write(each -> spec.commandLine().getErr().println("testing planted bug " + each));
            return 0;
        }
        Path folder = out == null ? Path.of("") : folder();
        for (Path each : Stream.of(json, html, junit).filter(Objects::nonNull).toList()) {
            FileOutput.requireWritable(each);
        }
        StateFile state = new StateFile(folder.resolve("exploration.json"), request);
        Totals totals = out == null ? new Totals() : before(state);
        if (verify && totals.runs() > 0) {
            Output.warn(
                    spec,
                    WarningKind.UNUSED_INPUT,
                    "--verify does not repeat the runs that --out already holds. Use a new folder to verify them");
        }
        Output.warnOfOrigin(spec, new ModelOrigin(state.version(), state.model()));
        if (objectives && !quiet) {
            Output.announceMissing(spec, "", List.of(request.base()), MissingFacts::all);
        }
        Exploration exploration = state.otherModel().isEmpty()
                ? explore(request, totals, state, folder)
                : begun(new Exploration(request, totals, _ -> {}), request, folder);
        ExploreOutput output = new ExploreOutput(spec, request, totals, folder, state, !unshrunk, quiet, json);
        if (!objectives) {
            return output.violations();
        }
        return output.objectives(exploration, html, junit);
    }

    /** Tries the kept counterexamples if this is a search of objectives. */
    private Exploration begun(Exploration exploration, Request request, Path folder) {
        if (!objectives) {
            return exploration;
        }
        MissFiles misses = new MissFiles(folder, "miss", Terminal.command(), (error, _) -> {
            throw new ParameterException(spec.commandLine(), error.getMessage(), error);
        });
        KeptCounterexamples kept = KeptCounterexamples.of(request.base(), null);
        kept.warnings().forEach(each -> Output.warn(spec, WarningKind.STORED_FILE, each));
        return exploration.begin(kept, misses, Reproduction.of("explore", request.base(), seed));
    }

    // ---- what is asked for

    /** Returns {@link Request#failureKinds}, and refuses the options of the other mode. */
    private List<String> failureKinds(Scenario base) {
        for (String each : objectives
                ? List.of("--budget", "--bug", "--verify", "--kill-table")
                : List.of("--kinds", "--exclude", "--html", "--junit", "--estimate")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(each)) {
                throw refusal(each, "a command " + (objectives ? "without" : "with") + " --objectives");
            }
        }
        if (!objectives) {
            return null;
        } else if (base == null) {
            throw refusal("--objectives", "a SCENARIO argument");
        }
        List<String> all = new ArrayList<>(kinds);
        excluded.forEach(each -> all.add("-" + each));
        try {
            Exploration.failures(base, all);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), argument + ": " + e.getMessage(), e);
        }
        return all;
    }

    private Request request() throws InvalidScenario {
        requireKnown(architecture);
        Scenario base = argument == null ? null : InputFiles.scenario(argument, all(overrides));
        if (base == null && !overrides.isEmpty()) {
            throw refusal("--set", "a SCENARIO argument to override");
        }
        if (base != null
                && !objectives
                && (base.durationNanos() < SHORTEST_NANOS || base.durationNanos() >= Scenario.UNBOUNDED)) {
            throw refusal("SCENARIO", "a duration of at least 5s, so that there is time for faults");
        }
        int most = runs != null ? runs : time != null ? Integer.MAX_VALUE : objectives ? OBJECTIVE_RUNS : RUNS;
        if (most < 1 || threads < 1 || seed < 0) {
            throw refusal("--runs, --threads and --seed", "positive numbers");
        }
        long nanos = time == null ? 0 : nanos();
        PlantedBug planted = bug();
        String design = base == null ? architecture : base.topology().design().name();
        if (design != null && !Architectures.find(design).orElseThrow().canHave(planted)) {
            throw refusal("--bug", "an architecture that supports this bug, not " + design);
        }
        return new Request(
                seed,
                most,
                nanos,
                budget(),
                planted,
                base,
                design,
                planted != PlantedBug.NONE,
                verify,
                threads,
                failureKinds(base));
    }

    private void requireKnown(String design) {
        List<String> names = Architectures.knownNames();
        if (design != null && !names.contains(design)) {
            throw refusal("--architecture", "one of " + String.join(", ", names) + ", not '" + design + "'");
        }
    }

    private List<String> all(List<String> set) {
        List<String> all = new ArrayList<>(set);
        if (estimate) {
            all.add(Scenario.ESTIMATE + "=on");
        }
        if (architecture != null) {
            all.add("topology.architecture=" + architecture);
        }
        return all;
    }

    private long nanos() {
        return Shape.TIME_SPAN
                .read()
                .apply(time)
                .orElseThrow(() -> refusal("--time", "a duration such as 60s, not '" + time + "'"));
    }

    private Budget budget() {
        if (budget == null) {
            return bug().equals(PlantedBug.NONE) ? Budget.SURVIVABLE : Budget.ANY;
        }
        return Budget.of(budget)
                .orElseThrow(() -> refusal("--budget", "survivable, any or lies, not '" + budget + "'"));
    }

    private PlantedBug bug() {
        for (PlantedBug each : PlantedBug.values()) {
            if (each.label().equals(bug)) {
                return each;
            }
        }
        throw refusal("--bug", "one of " + String.join(", ", PlantedBug.labels()) + ", not '" + bug + "'");
    }

    private ParameterException refusal(String what, String expected) {
        return new ParameterException(spec.commandLine(), what + ": expected " + expected);
    }

    // ---- exploring

    /** Adds runs to the totals, and saves them if there is an {@code --out} folder. */
    private Exploration explore(Request request, Totals totals, StateFile state, Path folder)
            throws UnwritableOutputException, InterruptedException {
        Progress progress =
                new Progress(spec.commandLine().getErr(), "explore", System::nanoTime, Terminal.isWatched());
        boolean watched = Terminal.isWatched() && !quiet;
        long started = System.nanoTime();
        List<UnwritableOutputException> unsaved = new ArrayList<>();
        Exploration exploration = new Exploration(request, totals, now -> {
                    if (watched) {
                        progress.accept(share(request, now, System.nanoTime() - started));
                    }
                    if (out != null && (objectives || now.runs() % SAVE_EVERY == 0)) {
                        save(state, now, unsaved);
                    }
                })
                .by(workers);
        begun(exploration, request, folder).run();
        progress.close();
        if (out != null) {
            state.write(totals);
        }
        return exploration;
    }

    private Path folder() {
        try {
            return Files.createDirectories(out);
        } catch (IOException e) {
            throw refusal("--out", "a directory that exists or can be created, not '" + out + "'");
        }
    }

    private Totals before(StateFile state) {
        try {
            return state.begin();
        } catch (IOException e) {
            throw new ParameterException(spec.commandLine(), "--out: " + e.getMessage(), e);
        }
    }

    /** A folder that fills up in the middle is told in the end, when saving fails again. */
    private static void save(StateFile state, Totals totals, List<UnwritableOutputException> unsaved) {
        try {
            state.write(totals);
        } catch (UnwritableOutputException e) {
            unsaved.add(e);
        }
    }

    private static double share(Request request, Totals totals, long passedNanos) {
        double byRuns = (double) totals.runs() / request.runs();
        return request.nanos() == 0 ? byRuns : Math.max(byRuns, Math.min(1, (double) passedNanos / request.nanos()));
    }
}
