package dsqlsim.cli;

import static dsqlsim.cli.ShellCommand.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.lab.LabEngine;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Each kind of {@code run} command works when a reader copies it from the terminal, from Markdown or from the page. */
@DisabledOnOs(OS.WINDOWS)
@Isolated
@Tag("slow")
class PrintedCommandsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 4s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2]}
            workload: [{name: app, arrivals: 5/s, timeout: 1s, transactions: {writes: 1}}]
            faults: [{at: 3s, zone-outage: us-east-1a}]
            """;

    /** Makes a command longer than a line, with spaces that must not collapse. */
    private static final String QUESTION = " --set 'question=Does a  command with  <b>two</b>  spaces & a $ survive?'";

    @TempDir
    private Path folder;

    private record CopiedCommands(List<String> terminal, List<String> page, JsonNode json) {}

    @Test
    @Tag("long")
    void theExactRunOfAnEstimateKeepsTheArchitectureAndTheRegion() throws Exception {
        CopiedCommands copied =
                copy("run FILE --as aurora-global:US-EAST-2 --estimate --set workload.app.arrivals=400/s"
                        + " --set measure.estimate-budget=10000" + QUESTION);
        assertThat(copied.page).hasSize(2).isEqualTo(copied.terminal);
        assertThat(located(copied.json.at("/run/estimate/exact").asString())).isEqualTo(copied.page.get(0));

        RunResult exact = run(copied.page.get(0));
        assertThat(exact.run().estimate()).isNull();
        assertThat(exact.run().architecture()).isEqualTo("aurora-global");
        assertThat(ResultJson.line(exact.faults())).contains("us-east-2a").doesNotContain("us-east-1a");
        assertThat(exact.scenario().question()).contains("a  command");
        assertThat(run(copied.page.get(1)).run().fingerprint())
                .isEqualTo(copied.json.at("/run/fingerprint").asString());
    }

    @Test
    void theRowsOfASweep() throws Exception {
        CopiedCommands copied = copy("sweep FILE --vary workload.app.arrivals=5/s,9/s" + QUESTION);
        assertThat(copied.terminal).isEqualTo(copied.page);
        checkRows(copied, 2);
    }

    @Test
    @Tag("long")
    void theRowsOfADiff() throws Exception {
        CopiedCommands copied = copy("diff FILE FILE" + QUESTION);
        assertThat(copied.terminal).isEqualTo(copied.page);
        checkRows(copied, 2);
    }

    @Test
    @Tag("long")
    void twoVersionsOfOneFileEachHaveTheirCommand() throws Exception {
        List<String> texts = List.of(SYSTEM, SYSTEM.replace("5/s", "7/s") + "question: It's 100% \\n?  # why\n");
        List<String> arguments = new ArrayList<>(List.of("diff"));
        List<String> fingerprints = new ArrayList<>();
        for (String text : texts) {
            Path file = Files.writeString(folder.resolve("system.yaml"), text);
            String json = ShellCommand.run(List.of("run", file.toString(), "--json", "-"));
            fingerprints.add(ResultJson.read(json).run().fingerprint());
            arguments.add(Files.writeString(folder.resolve(arguments.size() + ".json"), json)
                    .toString());
        }
        arguments.addAll(List.of("--html", "-"));
        String inWebUi = LabEngine.diff(
                ScenarioReader.read("system.yaml", texts.get(0), List.of()),
                ScenarioReader.read("system.yaml", texts.get(1), List.of()),
                _ -> {});
        for (String page : List.of(
                ShellCommand.run(arguments),
                JSON.readTree(inWebUi).get("report").asString())) {
            List<String> repeated = new ArrayList<>();
            for (String command : commands(rendered(page), "")) {
                repeated.add(run(command).run().fingerprint());
            }
            assertThat(repeated).isEqualTo(fingerprints).doesNotHaveDuplicates();
        }
    }

    @Test
    @Tag("long")
    void theRowsOfAComparison() throws Exception {
        CopiedCommands copied = copy("compare FILE --architectures active-active-lww --as-written" + QUESTION);
        assertThat(copied.terminal).isEqualTo(copied.page);
        checkRows(copied, 1);
    }

    @Test
    @Tag("long")
    void theRowsOfADecisionPipeTheirScenario() throws Exception {
        CopiedCommands copied = copy("decide --load 2/s --architectures active-active-lww --repeat 1");
        assertThat(copied.terminal).isEmpty();
        checkRows(copied, 1);
    }

    private void checkRows(CopiedCommands copied, int count) throws Exception {
        List<JsonNode> rows = copied.json.findValues("worst-run");
        assertThat(rows).hasSize(count).hasSameSizeAs(copied.page);
        for (int i = 0; i < count; i++) {
            assertThat(copied.page.get(i))
                    .isEqualTo(located(rows.get(i).get("command").asString()));
            RunResult run = run(copied.page.get(i));
            assertThat(run.run().seed()).isEqualTo(rows.get(i).get("seed").asLong());
            assertThat(run.run().architecture())
                    .isEqualTo(rows.get(i).get("database").asString());
        }
    }

    private static RunResult run(String command) throws Exception {
        return ResultJson.read(shell(command + " --json -"));
    }

    /** Runs a command, and returns the {@code run} commands that it prints. Markdown must have those of the page as code blocks. */
    private CopiedCommands copy(String command) throws IOException {
        Path file = Files.writeString(folder.resolve("system.yaml"), SYSTEM);
        String out = Reproduction.quoted(folder.resolve("out").toString());
        String terminal = shell("dsqlsim " + command.replace("FILE", Reproduction.quoted(file.toString()))
                + " --threads 1 --json " + out + ".json --markdown " + out + ".md --html " + out + ".html");
        List<String> page = commands(rendered(Files.readString(folder.resolve("out.html"))), "");
        assertThat(commands(Files.readString(folder.resolve("out.md")), "    ")).isEqualTo(page);
        assertThat(terminal).doesNotContain("run system.yaml ");
        return new CopiedCommands(
                commands(terminal, "(again: )?"),
                page,
                JSON.readTree(folder.resolve("out.json").toFile()));
    }

    /** Every line that has a {@code run} command must consist of it, after a {@code start}. */
    private List<String> commands(String text, String start) {
        return text.lines()
                .filter(each -> each.matches(".*dsqlsim run \\S+ --seed.*"))
                .map(each -> {
                    assertThat(each).matches(start + "(printf|dsqlsim) .*");
                    return located(each.replaceFirst(start, ""));
                })
                .toList();
    }

    /** Files name a scenario without its folder. */
    private String located(String command) {
        return command.replace(
                " system.yaml ",
                " " + Reproduction.quoted(folder.resolve("system.yaml").toString()) + " ");
    }

    /** Returns a line for each element of a page. As in a browser, only {@code pre} keeps its white space. */
    private static String rendered(String html) {
        assertThat(html).doesNotContainPattern("\\bpre\\b[^{}<>]*\\{[^}]*white-space: *(normal|nowrap|pre-line)");
        StringBuilder text = new StringBuilder();
        Pattern.compile("<(\\w+)[^>]*>([^<]*)")
                .matcher(html.replaceAll("(?s)<(script|style)\\b.*?</\\1>", ""))
                .results()
                .forEach(each -> text.append(
                                each.group(1).equals("pre")
                                        ? each.group(2)
                                        : each.group(2).replaceAll("\\s+", " "))
                        .append('\n'));
        return text.toString().replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
    }
}
