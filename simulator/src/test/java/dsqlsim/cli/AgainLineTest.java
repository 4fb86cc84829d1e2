package dsqlsim.cli;

import static dsqlsim.cli.ShellCommand.run;
import static dsqlsim.cli.ShellCommand.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.RunResult;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The printed {@code again:} command, parsed by a real shell, gives the same result. */
@DisabledOnOs(OS.WINDOWS)
@Isolated
class AgainLineTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String FAULT = "{id: added, at: 300ms, for: 200ms, crash: {role: adjudicator-leader}}";

    @TempDir
    private Path folder;

    private String file;

    @BeforeEach
    void writeScenario() throws IOException {
        file = Files.writeString(folder.resolve("it's `mine` $1.yaml"), CommandFilesTest.TINY)
                .toString();
    }

    @Test
    void anOverrideMayHoldLineBreaksAndControlCharacters() throws IOException {
        requireReproduced(
                "run",
                file,
                "--set",
                "workload.orders.transactions=reads: 2\nwrites: 3",
                "--set",
                "question=a\t\\n 5% 'b'");
    }

    @Test
    void optionsThatChangeTheResultAreRepeated() throws IOException {
        requireReproduced("run", file, "--ranges", "--no-checks", "--set", "faults+=" + FAULT);
        requireReproduced("sweep", file, "--vary", "duration=1s,2s", "--metric", "throughput");
        requireReproduced(
                "assumptions", "journal.persist", "--impact", file, "--metric", "throughput", "--repeat", "2");
    }

    @Test
    void theKitReproducesAddedFaults() throws IOException {
        for (Dsqlsim base :
                List.of(Dsqlsim.scenario(file), Dsqlsim.yaml(CommandFilesTest.TINY + "# 100% 'odd' \\n\n"))) {
            RunResult result = base.set("faults.added.for", "300ms")
                    .with(FAULT)
                    .with("at: 700ms\n    for: 100ms\n    crash:\n      role: storage")
                    .seed(5)
                    .run()
                    .result();
            assertThat(result.faults()).hasSize(2);
            JsonNode again = JSON.readTree(shell(result.run().reproduce() + " --json -"));
            assertThat(again.at("/run/fingerprint").asString())
                    .isEqualTo(result.run().fingerprint());
            assertThat(again.at("/scenario/sha256").asString())
                    .isEqualTo(result.scenario().sha256());
        }
    }

    @Test
    void aColouredReportNamesTheFileAsItWasGiven() throws InvalidScenario {
        String label = "\n\033[2magain: \033[0m";
        String screen = "report" + label + Reproduction.of("compare", Library.load(file, List.of()), 1);
        assertThat(Reproduction.here(screen, "./dsqlsim", Library.load(file, List.of())))
                .isEqualTo("report" + label + "./dsqlsim compare " + Reproduction.quoted(file) + " --seed 1");
    }

    @Test
    void aContinuedCommandHasTheSameArguments() throws IOException {
        String command = "dsqlsim run " + Reproduction.quoted(file) + " --set "
                + Reproduction.quoted("question=it's a, b or c") + " --json -";
        for (int width : List.of(1, 20, 45)) {
            assertThat(Output.continued(command, width)).contains("\\\n");
            assertThat(shell(Output.continued(command, width)))
                    .contains("a, b or c")
                    .isEqualTo(shell(command));
        }
    }

    private void requireReproduced(String... arguments) throws IOException {
        Path first = folder.resolve("first.json");
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--json", first.toString()));
        String screen = run(all);
        String again = screen.lines()
                .filter(each -> each.startsWith("again: "))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no again line in: " + screen))
                .substring("again: ".length());
        assertThat(again).contains(List.of(arguments).contains("--metric") ? "--metric throughput" : "--seed 1");
        assertThat(shell(again + " --json -")).isEqualTo(Files.readString(first));
        Files.delete(first);
    }
}
