package dsqlsim.cli;

import com.google.common.base.Strings;
import dsqlsim.cli.Output.JsonFile;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.scenario.parse.ScenarioSearch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists the bundled scenarios and their questions. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description = "List the bundled scenarios and the question that each one answers.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim list",
            "  dsqlsim list zone",
            "  dsqlsim list --json scenarios.json",
            "",
            "Exit status: 0 success; 2 usage error.",
        })
public final class ListCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "WORD",
            arity = "0..*",
            description =
                    "List only the scenarios whose name, question, architecture and kinds of fault have all these words.")
    private List<String> words = List.of();

    @Option(names = "--json", paramLabel = "F", description = "Write the list as JSON.")
    private Path json;

    private record Bundled(String name, String group, String question, String architecture) {}

    private record ScenarioList(List<Bundled> scenarios) {}

    @Override
    public Integer call() throws InvalidScenario, UnwritableOutputException {
        String query = String.join(" ", words);
        List<String> found = ScenarioSearch.find(query);
        List<Bundled> all = new ArrayList<>();
        for (Library.Group group : Library.GROUPS) {
            for (String name : group.names().stream().filter(found::contains).toList()) {
                Scenario scenario = Library.load(name, List.of());
                String architecture = scenario.topology().design().name();
                all.add(new Bundled(name, group.title(), scenario.question(), architecture));
            }
        }
        JsonFile.write(json, new ScenarioList(all));
        Output out = new Output(spec);
        if (all.isEmpty()) {
            out.line("No bundled scenario matches '" + query + "'. Run 'dsqlsim list' to see all.");
        }
        int width = found.stream().mapToInt(String::length).max().orElse(0);
        String group = "";
        for (Bundled each : all) {
            if (!each.group.equals(group)) {
                out.line((group.isEmpty() ? "" : "\n") + each.group);
                group = each.group;
            }
            String label = "  " + Strings.padEnd(each.name, width + 2, ' ');
            out.wrapped(label + each.question, label.length(), Terminal.width());
        }
        return 0;
    }
}
