package dsqlsim.cli;

import com.google.common.base.Strings;
import dsqlsim.cli.Output.JsonFile;
import dsqlsim.report.FileOutput.UnwritableOutputException;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Library;
import dsqlsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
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
            "  dsqlsim list --json scenarios.json",
            "",
            "Exit status: 0 success; 2 usage error.",
        })
public final class ListCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--json", paramLabel = "F", description = "Write the list as JSON.")
    private Path json;

    private record Bundled(String name, String group, String question, String architecture) {}

    private record ScenarioList(List<Bundled> scenarios) {}

    @Override
    public Integer call() throws InvalidScenario, UnwritableOutputException {
        List<Bundled> all = new ArrayList<>();
        for (Library.Group group : Library.GROUPS) {
            for (String name : group.names()) {
                Scenario scenario = Library.load(name, List.of());
                String architecture = scenario.topology().design().name();
                all.add(new Bundled(name, group.title(), scenario.question(), architecture));
            }
        }
        JsonFile.write(json, new ScenarioList(all));
        Output out = new Output(spec);
        int width = Library.NAMES.stream().mapToInt(String::length).max().orElse(0);
        String group = "";
        for (Bundled each : all) {
            if (!each.group.equals(group)) {
                out.line((group.isEmpty() ? "" : "\n") + each.group);
                group = each.group;
            }
            out.table(List.of(List.of("  " + Strings.padEnd(each.name, width, ' '), each.question)));
        }
        return 0;
    }
}
