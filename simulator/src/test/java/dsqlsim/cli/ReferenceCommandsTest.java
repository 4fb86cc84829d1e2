package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ReferenceCommandsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void checkSaysEveryProblemAndReturnsTwo() throws IOException {
        Path bad = Files.writeString(folder.resolve("bad.yaml"), "dsqlsim: 1\nduration: 5\nworkload: []\n");
        Path json = folder.resolve("problems.json");
        assertThat(run("check", bad.toString(), "region-loss", "nothing.yaml", "--json", json.toString()))
                .isEqualTo(2);
        assertThat(err.toString())
                .isEqualTo(bad + ":2:11: duration: expected a duration above 0 such as '20ms' or '5m', not '5'\n"
                        + bad + ":3:11: workload: expected at least one workload\n"
                        + "nothing.yaml: there is no such file, and no bundled scenario of that name\n");
        assertThat(out.toString()).startsWith("region-loss: ok\n  missing: ").hasLineCount(2);
        JsonNode files = JSON.readTree(json.toFile()).path("files");
        assertThat(files).hasSize(3);
        assertThat(files.get(0).path("problems").get(0).path("line").asInt()).isEqualTo(2);
        assertThat(files.get(1).path("ok").asBoolean()).isTrue();
    }

    @Test
    void checkAppliesOverrides() {
        assertThat(run("check", "region-loss", "--set", "duration=1s")).isEqualTo(2);
        assertThat(err.toString()).contains("after the end of the run");
    }

    @Test
    void listShowAndInitLeadToAScenarioOfOnesOwn() throws IOException {
        assertThat(run("list")).isZero();
        assertThat(out.toString()).contains("region-loss").contains("Ohio fails");
        assertThat(run("show", "region-loss")).isZero();
        Path mine = folder.resolve("mine.yaml");
        assertThat(run("init", "region-loss", mine.toString())).isZero();
        assertThat(Files.readString(mine)).startsWith("# yaml-language-server: $schema=dsqlsim.schema.json\n");
        assertThat(folder.resolve("dsqlsim.schema.json")).exists();
        assertThat(run("check", mine.toString())).isZero();
        assertThat(run("init", "region-loss", mine.toString())).isZero();
        Files.writeString(mine, "edited");
        assertThat(run("init", "region-loss", mine.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("already exists");
        assertThat(run("init", "region-loss", mine.toString(), "--force")).isZero();
    }

    @Test
    @Tag("slow")
    void referencesAreWrittenFromTheCode() throws IOException {
        for (String command : new String[] {"faults", "metrics", "assumptions", "regions", "schema", "list"}) {
            Path json = folder.resolve(command + ".json");
            assertThat(run(command, "--json", json.toString())).as(command).isZero();
            assertThat(JSON.readTree(json.toFile())).as(command).isNotEmpty();
        }
        assertThat(out.toString()).contains("adjudicator.lease ").contains("rto(region, operation)");
    }

    @Test
    void oneFaultOrAssumptionIsExplainedAtLength() {
        assertThat(run("faults", "partition")).isZero();
        assertThat(out.toString()).contains("aurora-global").contains("causes split brain");
        assertThat(run("faults", "partion")).isEqualTo(2);
        assertThat(err.toString()).contains("did you mean 'partition'?");
        assertThat(run("assumptions", "adjudicator.lease")).isZero();
        assertThat(out.toString()).contains("60ms / 500ms").contains("inferred");
    }

    @Test
    void regionsSayWhatIsPublishedAndWhatIsAssumed() {
        assertThat(run("regions")).isZero();
        assertThat(out.toString())
                .contains("  us-west-2     Oregon             62.4 ms   51.5 ms\n")
                .contains("  eu-south-2    Spain ", "~41.3 ms", "sa-east-1, ap-southeast-2, ap-southeast-4\n");
        assertThat(run("regions", "eu-nort-1")).isEqualTo(2);
        assertThat(err.toString()).contains("did you mean 'eu-north-1'?");
    }

    @Test
    void aFileThatCannotBeWrittenIsBadUsage() {
        assertThat(run("list", "--json", folder.resolve("none/x.json").toString()))
                .isEqualTo(2);
    }

    @Test
    @Tag("slow")
    void everyCommandHasHelpWithExamples() {
        for (String command : Main.commandLine(new PrintWriter(out), new PrintWriter(err))
                .getSubcommands()
                .keySet()) {
            StringWriter help = new StringWriter();
            int status = Main.commandLine(new PrintWriter(help), new PrintWriter(help))
                    .execute("help", command);
            assertThat(status).as(command).isZero();
            if (!command.equals("help")) {
                assertThat(help.toString()).as(command).contains("Examples:");
            }
        }
    }

    @Test
    void wrongUsageIsTwoAndSaysWhatWasMeant() {
        assertThat(run("chekc")).isEqualTo(2);
        assertThat(run("check")).isEqualTo(2);
        assertThat(run("list", "--jsn", "x")).isEqualTo(2);
        assertThat(err.toString())
                .contains("--json")
                .contains("Run 'dsqlsim help list' for usage.\n")
                .doesNotContain("Usage:");
        assertThat(run()).isEqualTo(2);
        assertThat(err.toString()).contains("Usage:");
    }

    @Test
    void aShellCompletesCommandsOptionsAndScenarios() {
        assertThat(run("completion")).isZero();
        assertThat(out.toString()).contains("--baseline", "region-isolation", "complete -F _complete_dsqlsim");
    }

    @Test
    void theListIsInGroupsAndEachOutageInTheWordsOfItsDesign() {
        assertThat(run("list")).isZero();
        assertThat(out.toString())
                .startsWith("A system to assess\n  shop  ")
                .contains("\n\nRegion failures\n  region-loss  ")
                .contains("\n\nArchitecture comparisons\n");
        assertThat(out.toString().lines()).allMatch(line -> line.length() <= 100);
        assertThat(run("faults", "region-outage")).isZero();
        assertThat(out.toString())
                .contains(
                        "dsql-single-region  Unavailable until the region recovers and its storage has been rebuilt.\n");
    }

    @Test
    void scenariosAreFoundByTheWordsOfTheirNamesAndQuestions() {
        assertThat(run("list", "AZs", "power")).isZero();
        assertThat(out.toString())
                .contains("az-power-interruption", "aurora-zone-outage")
                .doesNotContain("gray-zone");
        assertThat(run("list", "zebra")).isZero();
        assertThat(out.toString()).contains("No bundled scenario matches 'zebra'");
        assertThat(run("check", "az-loss", "zone-loss")).isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(2).allMatch(line -> line.contains("mean 'az-power-interruption'"));
    }

    @Test
    void scenariosAreFoundByTheirKindsOfFault() {
        assertThat(run("list", "zone", "outage")).isZero();
        assertThat(out.toString()).contains("az-power-interruption").doesNotContain("gray-zone");
    }

    @Test
    void conflictsAreFoundByTheirOtherNames() {
        assertThat(run("list", "OCC")).isZero();
        assertThat(out.toString())
                .contains("hot-key", "tpc-c", "contention-locks-better")
                .doesNotContain("clock-sync-loss");
    }

    @Test
    void replaySaysThatItJudgedNoObjective() {
        assertThat(run("replay", "../docs/quickstart.yaml", "--set=duration=25s", "--set=objectives.region.rto=1s"))
                .isZero();
        assertThat(out.toString()).contains("no violation", "were not judged");
    }

    private int run(String... arguments) {
        return Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments);
    }
}
