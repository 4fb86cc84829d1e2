package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandGroup.ListedCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The help lists every command once, and an option's released name works like its clear name. */
class CommandNamesTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    @Test
    void theHelpGroupsEveryCommandAndServe() {
        List<String> commands = new ArrayList<>(commandLine().getSubcommands().keySet());
        commands.add("serve");
        assertThat(CommandGroup.ALL)
                .flatExtracting(CommandGroup::commands)
                .extracting(ListedCommand::name)
                .containsExactlyInAnyOrderElementsOf(commands);

        assertThat(output("--help"))
                .containsSubsequence(
                        "  run ",
                        "  list ",
                        "  init ",
                        "  check ",
                        "Assess a system:",
                        "assess",
                        "Test an application:",
                        "serve");
        assertThat(output("help", "run")).doesNotContain("Assess a system:");
    }

    @Test
    @Tag("slow")
    void helpFollowsEveryNameOfANestedCommand() {
        assertThat(output("help", "import", "cloudformation"))
                .contains("--parameters")
                .isEqualTo(output("import", "cloudformation", "--help"));
        assertThat(commandLine().execute("help", "import", "cloudformaton")).isEqualTo(2);
        assertThat(err.toString()).contains("unknown command 'cloudformaton'", "'cloudformation'");
    }

    @Test
    @Tag("slow")
    void groupedHelpListsEveryOptionOnce() {
        assertThat(output("help", "run")).containsSubsequence("Reports:", "--html", "Repetition:", "--batches");
        commandLine()
                .getSubcommands()
                .forEach((name, command) -> assertThat(output("help", name)
                                .lines()
                                .takeWhile(line -> !line.equals("Examples:"))
                                .filter(line -> line.matches("(  -|      --)\\w.*")))
                        .as(name)
                        .doesNotHaveDuplicates()
                        .hasSameSizeAs(command.getCommandSpec().options().stream()
                                .filter(each -> !each.hidden())
                                .toList()));
    }

    @ParameterizedTest
    @CsvSource({
        "decide, --client, --client-libraries",
        "import, --client, --connections",
        "import, --out, --save",
        "run, --transaction, --sequence-of",
        "run, --transactions, --transaction-log"
    })
    void aReleasedNameIsAnAlias(String command, String released, String clear) {
        CommandSpec spec = commandLine().getSubcommands().get(command).getCommandSpec();
        assertThat(spec.findOption(released)).isNotNull().isSameAs(spec.findOption(clear));
    }

    @Test
    void repeatIsTheSettingOfThatName() throws IOException {
        String scenario = Files.writeString(folder.resolve("small.yaml"), """
                        dsqlsim: 1
                        duration: 2s
                        topology: {architecture: dsql-single-region, regions: [us-east-1]}
                        workload: [{name: api, arrivals: 5/s, transactions: {writes: 1}}]
                        """).toString();
        assertThat(output("run", scenario, "--repeat", "2", "--json", "-"))
                .contains("repeat=2")
                .isEqualTo(output("run", scenario, "--set", "repeat=2", "--json", "-"));

        assertThat(commandLine().execute("decide", "--repeat", "0")).isEqualTo(Main.BAD_INPUT);
        assertThat(err.toString()).contains("--repeat: expected a whole number of at least 1, not '0'");
    }

    @Test
    void importSavesToStandardOutput() {
        assertThat(output("import", "pgbench", "-S", "--save", "-"))
                .isEqualToIgnoringNewLines(output("import", "pgbench", "-S"));
    }

    private String output(String... arguments) {
        out.getBuffer().setLength(0);
        assertThat(commandLine().execute(arguments)).as("%s", err).isZero();
        return out.toString();
    }

    private CommandLine commandLine() {
        return Main.commandLine(new PrintWriter(out, true), new PrintWriter(err, true));
    }
}
