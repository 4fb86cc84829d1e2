package dsqlsim.cli;

import dsqlsim.cli.Terminal.Progress;
import dsqlsim.diff.ComparisonBasis;
import dsqlsim.diff.PairedSeeds;
import dsqlsim.diff.RunDiff;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.study.DiffReport;
import dsqlsim.report.Diff;
import dsqlsim.report.ResultJson;
import dsqlsim.report.ResultJson.UnreadableResultException;
import dsqlsim.report.RunResult;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.SharedText;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The differences between two runs: where they part, every metric, and which transactions fared differently. */
@Command(
        name = "diff",
        mixinStandardHelpOptions = true,
        description = "Compare two runs, given as result files or scenarios. Reports both verdicts, and which"
                + " metrics are better or worse. For scenarios with the same workload, also reports"
                + " the transactions whose outcome changed.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim diff yesterday.json today.json   two result files",
            "  dsqlsim diff region-loss mine.yaml       run both scenarios",
            "  dsqlsim diff yesterday.json mine.yaml    a result and a scenario",
            "  dsqlsim diff region-isolation --without ohio-cut-off",
            "  dsqlsim diff hot-key mine.yaml --repeat 20 --json diff.json",
            "",
            "Exit status: 0 success, also when the runs differ; 2 usage error or invalid input; 70 internal"
                    + " error.",
        })
public final class DiffCommand implements Callable<Integer> {
    private static final int REPEAT_MAX = 100_000;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "A B",
            arity = "1..2",
            description =
                    "Result files, scenario files or bundled scenario names. With --without, a single" + " scenario.")
    private List<String> arguments;

    @Option(
            names = "--without",
            paramLabel = "FAULT",
            split = ",",
            description = "Compare the scenario with a control run that omits the fault with this id. Repeatable.")
    private List<String> without = List.of();

    @Option(
            names = "--repeat",
            paramLabel = "N",
            description =
                    "Replications of each scenario, paired by seed. Default: the scenario's 'repeat', and at least"
                            + " 20 if two scenarios differ and neither states 'repeat: 1'.")
    private Integer repeat;

    @Mixin
    private ScenarioOptions options;

    @Mixin
    private ReportFiles files;

    /** The text of each argument that is a file. A pipe can be read only once. */
    private final Map<String, String> texts = new LinkedHashMap<>();

    @Override
    public Integer call() throws InvalidScenario, UnwritableOutputException, InterruptedException {
        options.require(
                repeat == null || repeat >= 1 && repeat <= REPEAT_MAX,
                "--repeat: expected a whole number from 1 to " + REPEAT_MAX + ", not '" + repeat + "'");
        options.require(
                without.isEmpty() == (arguments.size() == 2),
                "expected two results or scenarios, or one scenario and --without");
        files.require();
        Diff diff = difference().diff();
        ComposedReport report = DiffReport.of(diff);
        Output out = new Output(spec);
        if (!options.quiet()) {
            out.report(report);
        }
        files.write(diff, report, diff.a().version(), null, out);
        return 0;
    }

    private RunDiff difference() throws InvalidScenario, InterruptedException {
        if (!without.isEmpty()) {
            RunDiff.SeededScenario whole = entry(arguments.get(0));
            options.require(!whole.scenario().isEstimate(), "--without needs every transaction, not an estimate");
            GoverningOptions.requireFaults(whole.scenario(), without);
            return run(
                    whole.label(),
                    progress -> RunDiff.ofTwin(
                            whole, without, repeat(whole), Options.STANDARD, options.threads(), progress));
        }
        String a = arguments.get(0);
        String b = arguments.get(1);
        ResultPairing pairing = new ResultPairing(options, Options.STANDARD, options.threads(), options.quiet());
        if (!isResult(a) && !isResult(b)) {
            RunDiff.SeededScenario first = entry(a);
            RunDiff.SeededScenario second = entry(b);
            if (allowsPairs(first.scenario())
                    && allowsPairs(second.scenario())
                    && repeat(first) < PairedSeeds.PAIRS
                    && !PairedSeeds.areEqual(first.scenario(), second.scenario())) {
                return pairing.counted(
                        a + ", " + b,
                        progress -> RunDiff.ofPairs(first, second, Options.STANDARD, options.threads(), progress));
            }
            return run(
                    a + ", " + b,
                    progress ->
                            RunDiff.of(first, second, repeat(first), Options.STANDARD, options.threads(), progress));
        }
        RunResult first = result(a);
        RunResult second = result(b);
        Scenario given =
                isResult(a) && isResult(b) ? null : entry(isResult(a) ? b : a).scenario();
        ComparisonBasis basis = given != null && allowsPairs(given)
                ? pairing.simulated(first, second, given)
                : pairing.stored(first, second);
        return RunDiff.ofFiles(SharedText.path(a, arguments), first, SharedText.path(b, arguments), second, basis);
    }

    private boolean allowsPairs(Scenario scenario) {
        return repeat == null && !scenario.oneRun();
    }

    private interface Running {
        RunDiff run(Progress progress) throws InterruptedException;
    }

    private RunDiff run(String name, Running running) throws InterruptedException {
        Progress progress = options.progress(name);
        try {
            return running.run(options.watched(progress));
        } finally {
            progress.close();
        }
    }

    private int repeat(RunDiff.SeededScenario of) {
        return repeat == null ? of.scenario().repeat() : repeat;
    }

    private RunDiff.SeededScenario entry(String argument) throws InvalidScenario {
        Scenario scenario =
                texts.containsKey(argument) ? options.read(argument, text(argument)) : options.load(argument);
        return new RunDiff.SeededScenario(SharedText.path(argument, arguments), scenario, options.seed(scenario));
    }

    // ---- files

    /** The result of a file, or of a scenario that is run. */
    private RunResult result(String argument) throws InvalidScenario, InterruptedException {
        if (isResult(argument)) {
            try {
                return ResultJson.read(text(argument));
            } catch (UnreadableResultException e) {
                throw InputFiles.problem(argument, e.getMessage());
            }
        }
        RunDiff.SeededScenario entry = entry(argument);
        return run(
                        argument,
                        progress ->
                                RunDiff.of(entry, entry, repeat(entry), Options.STANDARD, options.threads(), progress))
                .first();
    }

    /** True if an argument is a JSON file with the format marker of a result. */
    private boolean isResult(String argument) throws InvalidScenario {
        File file = new File(argument);
        if (!argument.equals(InputFiles.STANDARD_STREAM) && (!file.exists() || file.isDirectory())) {
            return false;
        }
        String text = text(argument);
        if (text.stripLeading().startsWith("{") && text.contains("\"dsqlsim-assessment\"")) {
            throw InputFiles.problem(argument, "this is an assessment; to compare two, use 'assess --baseline'");
        }
        return text.stripLeading().startsWith("{") && text.contains("\"dsqlsim-result\"");
    }

    private String text(String argument) throws InvalidScenario {
        if (!texts.containsKey(argument)) {
            texts.put(argument, InputFiles.data(argument));
        }
        return texts.get(argument);
    }
}
