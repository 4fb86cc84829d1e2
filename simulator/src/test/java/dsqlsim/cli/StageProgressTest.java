package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.parallel.StageStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands with many runs show their stages and rows on standard error, and their results do not depend on the threads. */
class StageProgressTest {
    private static final long SECOND = 1_000_000_000L;

    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 100s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: api, arrivals: 1/s, transactions: {writes: 1}, timeout: 2s, application: external}]
            settings: {measure.pass-share: 75%}
            faults: [{at: 10s, zone-outage: us-east-1a}]
            objectives: {zone: {rto: 4m}}
            """;

    private final StringWriter shown = new StringWriter();
    private final AtomicLong now = new AtomicLong();

    @TempDir
    private Path root;

    private record CommandOutput(int status, String out, String json, List<String> err) {}

    @Test
    void aLogHasTheEndsOfEachStageAndALineAfterALongSilence() {
        StageProgress progress = new StageProgress(new PrintWriter(shown), now::get, false);
        progress.show(new StageStatus("verdicts", 0, 2, 0));
        progress.show(new StageStatus("verdicts", 1, 2, 5));
        progress.print("  a row");
        now.addAndGet(31 * SECOND);
        progress.show(new StageStatus("verdicts", 1, 2, 6));
        progress.show(new StageStatus("verdicts", 2, 2, 7));
        progress.show(new StageStatus("verdicts", 2, 2, 7));
        progress.show(new StageStatus("remedies", 0, 0, 7));
        progress.show(new StageStatus("margins", 0, 0, 7));
        progress.show(new StageStatus("margins", 0, 0, 8));
        progress.close();

        assertThat(shown).hasToString("""
                verdicts: 0 of 2 rows
                  a row
                verdicts: 1 of 2 rows (6 runs so far)
                verdicts: 2 of 2 rows (7 runs so far)
                margins: in progress (8 runs so far)
                """);
    }

    @Test
    void aTerminalKeepsTheStatusBelowTheRowsAndRemovesIt() {
        StageProgress progress = new StageProgress(new PrintWriter(shown), now::get, true);
        progress.show(new StageStatus("ranges", 0, 1, 0));
        progress.print("a \033[2J row");
        progress.close();

        assertThat(shown.toString().replace(Terminal.CLEAR_LINE, "|"))
                .isEqualTo("|ranges: 0 of 1 row|a ?[2J row\n|ranges: 0 of 1 row|");
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            strings = {
                "compare @ --architectures aurora-multi-az",
                "decide --load 1/s --rto 2m --architectures active-active,aurora-multi-az --set measure.pass-share=75%",
                "assess @ --only zone"
            })
    void rowsPrecedeTheRangesAndThreadsNeverShow(String command) throws IOException {
        CommandOutput one = run(command + " --threads 1");
        CommandOutput two = run(command + " --threads 2");
        CommandOutput quiet = run(command + " --threads 8 --quiet");

        assertThat(one.status).as("%s", one.err).isIn(0, 1);
        assertThat(two).usingRecursiveComparison().ignoringFields("err").isEqualTo(one);
        assertThat(quiet.json).isEqualTo(one.json);
        assertThat(quiet.err).isEmpty();
        for (CommandOutput each : List.of(one, two)) {
            String err = String.join("\n", each.err);
            String[] stages = err.split("(?m)^ranges", 2);
            assertThat(stages[0]).containsPattern("(?m)^verdicts.*: (\\d) of \\1 row");
            assertThat(stages[1]).containsPattern(": (\\d) of \\1 row").doesNotContain("PASS", "FAIL");
            List<String> rows = stages[0]
                    .lines()
                    .filter(line -> line.matches(" .* (PASS|FAIL).*"))
                    .toList();
            assertThat(rows).hasSize(command.startsWith("decide") ? 2 : 1);
            for (String row : rows) {
                String[] words = row.strip().split(" +", -1);
                assertThat(each.out).containsPattern("(?im)^ *" + words[0] + "[a-z ]* " + words[1]);
            }
            assertThat(each.err)
                    .as("progress without an estimate of time")
                    .filteredOn(line -> line.matches("\\S.*: (\\d+ of \\d+|in progress).*"))
                    .isNotEmpty()
                    .allMatch(
                            line -> line.matches(".*: (\\d+ of \\d+ \\w+|in progress)( \\([\\d,]+ runs? so far\\))?"));
        }
    }

    private CommandOutput run(String command) throws IOException {
        Path file = Files.writeString(root.resolve("system.yaml"), SYSTEM);
        Path json = root.resolve("result.json");
        String[] arguments = (command + " --json").split(" ", -1);
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = arguments[i].replace("@", file.toString()).replace("--json", "--json=" + json);
        }
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status =
                Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments);
        return new CommandOutput(
                status,
                out.toString(),
                Files.exists(json) ? Files.readString(json) : "",
                err.toString().lines().toList());
    }
}
