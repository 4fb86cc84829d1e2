package dsqlsim.cli;

import dsqlsim.assess.MissingFacts;
import dsqlsim.cli.Output.JsonFile;
import dsqlsim.cli.ScenarioOptions.ScenarioNames;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.scenario.ExcessiveDefaults;
import dsqlsim.scenario.ExcessiveDefaults.Excess;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.SharedText;
import dsqlsim.yaml.Problem;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Reads scenarios and says everything that is wrong with them. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description =
                "Validate scenarios, report every error with its location, and list the missing facts that keep a verdict"
                        + " from passing, and the defaults that can exceed an objective on their own. Simulates no fault.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim check mine.yaml",
            "  dsqlsim check scenarios/*.yaml --json problems.json",
            "  dsqlsim check region-loss --set adjudicator.lease=300ms",
            "",
            "Exit status: 0 all scenarios are valid; 2 usage error or invalid scenario.",
        })
public final class CheckCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            completionCandidates = ScenarioNames.class,
            description = "Scenario files, bundled scenario names, or '-' for standard input.")
    private List<String> files;

    @Option(
            names = "--set",
            paramLabel = "path=value",
            description = "Override a scenario value or model parameter. Repeatable.")
    private List<String> overrides = List.of();

    @Option(
            names = "--json",
            paramLabel = "F",
            description = "Write the errors, warnings, missing facts and listed defaults as JSON.")
    private Path json;

    @Option(names = "--quiet", description = "Print nothing for valid scenarios.")
    private boolean quiet;

    private record CheckedFile(
            String file,
            String name,
            boolean ok,
            List<Problem> problems,
            List<String> warnings,
            List<String> missing,
            List<String> defaults) {}

    private record CheckSummary(List<CheckedFile> files) {}

    @Override
    public Integer call() throws UnwritableOutputException {
        List<CheckedFile> checked = new ArrayList<>();
        for (String file : files) {
            checked.add(check(file));
        }
        JsonFile.write(json, new CheckSummary(checked));
        return checked.stream().allMatch(CheckedFile::ok) ? 0 : Main.BAD_INPUT;
    }

    private CheckedFile check(String file) {
        try {
            Scenario scenario = InputFiles.scenario(file, overrides);
            List<String> missing = quiet && json == null ? List.of() : new MissingFacts(scenario).all();
            List<String> defaults =
                    ExcessiveDefaults.of(scenario).stream().map(Excess::text).toList();
            if (!quiet) {
                Output out = new Output(spec);
                out.line(Terminal.safe(file) + ": ok");
                scenario.assumed().forEach(each -> out.line("  warning: " + each));
                missing.forEach(each -> out.line("  " + Output.missing(each)));
                defaults.forEach(each -> out.line("  default: " + each));
                if (!defaults.isEmpty()) {
                    out.line("  If your system has other values, state them under 'settings'.");
                }
            }
            return new CheckedFile(
                    SharedText.path(file, files),
                    scenario.name(),
                    true,
                    List.of(),
                    scenario.assumed(),
                    missing,
                    defaults);
        } catch (InvalidScenario e) {
            PrintWriter err = spec.commandLine().getErr();
            e.problems().forEach(problem -> Output.error(err, problem.toString()));
            List<Problem> problems = e.problems().stream()
                    .map(each -> new Problem(
                            SharedText.path(each.file(), files), each.line(), each.column(), each.message()))
                    .toList();
            return new CheckedFile(
                    SharedText.path(file, files), null, false, problems, List.of(), List.of(), List.of());
        }
    }
}
