package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.compare.StarterFailure;
import dsqlsim.compare.StarterFile;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.ledger.AwsRegion;
import dsqlsim.ledger.RegionSet;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.yaml.Shape;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The starter scenario of {@code init} and of the web UI's form. */
class StarterTest {
    private static final int LINES_MAX = 30;
    private static final List<String> DSQL_REGIONS = AwsRegion.all().stream()
            .map(AwsRegion::name)
            .filter(RegionSet::hasDsql)
            .toList();
    private static final List<String> PEERS =
            DSQL_REGIONS.stream().filter(RegionSet::canPeer).toList();

    @TempDir
    private Path folder;

    private StringWriter printed;

    @Test
    void aFileWithoutOptionsHasMarkedExamplesAndTheNextCommands() throws IOException {
        Path file = folder.resolve("my system.yml");
        assertThat(run("init", file.toString())).isZero();
        assertThat(printed.toString())
                .contains("Only the database fails.")
                .contains("dsqlsim run '" + file + "'\n")
                .contains("dsqlsim assess '" + file + "' --only zone,region --until matrix\n");
        assertThat(folder.resolve("dsqlsim.schema.json")).exists();
        assertThat(Files.readAllLines(file))
                .hasSizeLessThanOrEqualTo(LINES_MAX)
                .contains(
                        "  - {at: 20s, region-outage: us-east-1}  # permanent; a lost zone is 'zone-outage: us-east-1a'")
                .filteredOn(line -> line.matches(" *(regions|arrivals|timeout|application|zone|region):.*"))
                .hasSize(6)
                .allMatch(line -> line.contains("# EXAMPLE: "));

        assertThat(run("init", file.toString(), "--load", "5/s")).isEqualTo(2);
        assertThat(printed.toString()).contains("use --force");
        assertThat(run("init", file.toString(), "--load", "5/s", "--force")).isZero();
    }

    @Test
    void theOptionsFillInTheFileAndAreNoExamples() throws IOException {
        Path file = folder.resolve("mine.yaml");
        String options = " --regions EU-WEST-1 --load 1,200/min --rto 1m30s --rpo 1s";
        assertThat(run(("init " + file + options).split(" ", -1))).isZero();
        assertThat(Files.readString(file))
                .contains("dsql-single-region", "[eu-west-1]", "arrivals: 1,200/min", "zone-outage: eu-west-1a")
                .contains("zone: {rto: 1m30s, rpo: 1s}", "region: {rto: 1m30s, rpo: 1s}")
                .doesNotContainPattern("(regions|arrivals|zone|region):.*EXAMPLE");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            @a.yaml --regions us-east-1,us-esat-2          | --regions: unknown region 'us-esat-2'; did you mean 'us-east-2'?
            @a.yaml --regions Ohio                         | did you mean 'us-east-2'?
            @a.yaml --regions us-west-1                    | --regions: Aurora DSQL is not available in 'us-west-1'
            @a.yaml --regions us-east-1,us-east-1          | --regions: us-east-1 is given twice
            @a.yaml --regions us-east-1,sa-east-1          | no multi-region DSQL clusters in sa-east-1
            @a.yaml --regions a,b,c,d                      | --regions: expected one, two or three regions
            @a.yaml --regions us-east-1,,us-east-2         | --regions: expected one, two or three regions
            @a.yaml --load 50                              | --load: expected
            @a.yaml --load 2M/s                            | --load:
            @a.yaml --rto 30                               | --rto: expected
            @a.yaml --rpo never                            | --rpo: expected
            region-loss @a.yaml --rto 5s                   | do not change a copy of 'region-loss'
            @a                                             | run 'dsqlsim init FILE.yaml'
            """)
    void badInputNamesItsOptionAndWritesNothing(String arguments, String message) {
        assertThat(run(("init " + arguments.replace("@", folder + "/")).split(" ", -1)))
                .isEqualTo(2);
        assertThat(printed.toString().replaceAll("\\s+", " ")).contains(message);
        assertThat(folder).isEmptyDirectory();
    }

    /** Every region is the first one once, with each failure and each size of cluster that it allows. */
    @Test
    @Tag("slow")
    void everyRegionAndFailureGivesAValidFileWithAnObjectiveForItsFault() throws InvalidScenario {
        for (String first : DSQL_REGIONS) {
            List<String> regions = new ArrayList<>(PEERS);
            regions.remove(first);
            regions.addFirst(first);
            for (int count = 1; count <= (RegionSet.canPeer(first) ? 3 : 1); count++) {
                for (StarterFailure failure : StarterFailure.values()) {
                    String text = new StarterFile(regions.subList(0, count), null, failure, null, null).text();
                    Scenario scenario = ScenarioReader.read("a.yaml", text, List.of());
                    assertThat(scenario.topology().design().name()).as(text).startsWith("dsql-");
                    assertThat(scenario.objectives())
                            .as(text)
                            .extracting(each -> each.disruption())
                            .contains(scenario.faults().getFirst().disruption());
                    assertThat(text.lines()).hasSizeLessThan(LINES_MAX);
                }
            }
        }
    }

    /** The failure and the number of regions follow the seed in turn. A light load must also get a verdict. */
    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void everyValidChoiceGivesAFileThatRuns() {
        for (int seed : Campaign.seeds(StarterFailure.values().length)) {
            Random random = new Random(seed * 7919L);
            StarterFailure failure = StarterFailure.values()[seed % StarterFailure.values().length];
            int count = 1 + random.nextInt(3);
            List<String> regions = new ArrayList<>(count == 1 ? DSQL_REGIONS : PEERS);
            Collections.shuffle(regions, random);
            String load = any(random, "1/min", "0.5/s", "5 tps", "1,200/min", "30/s", "1e2/s");
            String rto = any(random, "0s", "500ms", "10s", "30 seconds", "PT5M", "00:02:00");
            StarterFile starter =
                    new StarterFile(regions.subList(0, count), load, failure, rto, any(random, "0", "1s", "1h"));
            assertThat(starter.problems()).isEmpty();
            String text = Campaign.input("scenario.yaml", OneSeed.scenario(starter.text()));

            RunResult result = Dsqlsim.yaml(text).run().hasNoViolation().result();

            assertThat(PassStatus.of(result)).as(text).isNotEqualTo(PassStatus.NO_OBJECTIVES);
            if (Shape.RATE.read().apply(load).orElseThrow() >= 5) {
                assertThat(result.faults().getFirst().noEffect()).as(text).isNull();
            }
        }
    }

    /** The starter passes only because its application survives, so its question must say that. */
    @Test
    @Tag("slow")
    void theQuestionStatesTheAssumptionThatDecidesTheVerdict() {
        String text = OneSeed.scenario(new StarterFile(null, "2/s", null, null, null).text());
        String advised = text.replaceFirst("application: external .*(\\{standby: .*}).*", "application: $1");

        assertThat(text).containsPattern("question: Does the database .* the application survives");
        assertThat(PassStatus.of(Dsqlsim.yaml(text).run().result())).isEqualTo(PassStatus.PASS);
        assertThat(PassStatus.of(Dsqlsim.yaml(advised).run().result())).isEqualTo(PassStatus.FAIL);
    }

    /** One region survives the loss of a zone, but not its own. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource(
            delimiter = '|',
            value = {"us-east-1,us-east-2 | PASS", "eu-west-1 | FAIL"})
    void theFileLacksNoFactAndBothCommandsDecide(String regions, String assessed) {
        String file = folder.resolve("mine.yaml").toString();
        assertThat(run("init", file, "--regions", regions)).isZero();
        assertThat(run("check", file)).isZero();
        assertThat(printed.toString().lines()).as(printed.toString()).hasSize(1);
        run("run", file);
        assertThat(printed.toString()).containsPattern("(?m)^PASS ");
        run("assess", file, "--only", "zone,region", "--until", "matrix");
        assertThat(printed.toString()).containsPattern("(?m)^" + assessed + " ");
    }

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private int run(String... arguments) {
        printed = new StringWriter();
        PrintWriter both = new PrintWriter(printed, true);
        return Main.commandLine(both, both).execute(arguments);
    }
}
