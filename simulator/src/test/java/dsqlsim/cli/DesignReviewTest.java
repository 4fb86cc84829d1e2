package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dsqlsim.report.ResultJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code assess} with several files. In a command, {@code @} is the test's folder. */
@Tag("slow")
class DesignReviewTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            name: ledger
            topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
            settings: {measure.pass-share: 75%, aurora.readers: 1, aurora.dns-update: 5s}
            workload: [{name: app, arrivals: 3/s, timeout: 5s, application: external, transactions: {writes: 1}}]
            objectives: {infrastructure: {rto: 60s, rpo: 0s}}
            """;

    private static final String SLOW = SYSTEM.replace("dns-update: 5s", "dns-update: 70s");
    private static final String REVIEW = "@slow.yaml @fast.yaml --only instance --out @out";

    @TempDir
    private Path folder;

    private String printed;
    private String errors;

    @BeforeEach
    void writeDesigns() throws IOException {
        Files.writeString(folder.resolve("slow.yaml"), SLOW);
        Files.writeString(folder.resolve("fast.yaml"), SYSTEM);
    }

    private int assess(String arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = Main.commandLine(new PrintWriter(out), new PrintWriter(err))
                .execute(Stream.of(("assess --threads 1 " + arguments).split(" ", -1))
                        .map(each -> each.replace("@", folder + "/"))
                        .toArray(String[]::new));
        printed = out.toString();
        errors = err.toString();
        return status;
    }

    private JsonNode json(String file) throws IOException {
        return new ObjectMapper().readTree(folder.resolve(file).toFile());
    }

    @Test
    void writesOneReviewInEveryFormat() throws IOException {
        assertThat(assess(REVIEW + " --owner payments")).as(errors).isEqualTo(1);

        JsonNode review = json("out/review.json");
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(ResultJson.schema("review"))
                        .validate(review))
                .isEmpty();
        assertThat(review.get("recommended").asString()).isEqualTo("fast");
        assertThat(review.get("verdict").asString()).isEqualTo("missed");
        assertThat(review.get("reproduce").asString())
                .isEqualTo(
                        "dsqlsim assess slow.yaml fast.yaml --seed 1 --only instance --until matrix --owner payments");
        assertThat(review.at("/designs/1/assessment")).isEqualTo(json("out/fast/assessment.json"));
        for (String each : List.of(
                printed,
                Files.readString(folder.resolve("out/review.md")),
                Files.readString(folder.resolve("out/review.html")))) {
            assertThat(each)
                    .containsSubsequence("Recommended: fast", "Server lost", "FAIL", "PASS", "dns-update", "70s");
        }
        assertThat(folder.resolve("out/junit.xml"))
                .content()
                .containsSubsequence("name=\"dsqlsim slow\"", "<failure", "name=\"dsqlsim fast\"")
                .containsOnlyOnce("<failure");
        assertThat(assess("@fast.yaml @slow.yaml --only instance --out @out"))
                .as("a later failure")
                .isEqualTo(1);
        assertThat(assess("@fast.yaml --only instance --out @out")).isEqualTo(2);
    }

    @Test
    @Tag("long")
    void thePicturesTakeNoFurtherRun() throws IOException {
        assertThat(assess("@slow.yaml --only instance --until matrix --quiet --json @slow.json"))
                .isEqualTo(1);
        assertThat(assess("@fast.yaml --only instance --until matrix --quiet --json @fast.json"))
                .isZero();
        assertThat(assess(REVIEW)).isEqualTo(1);
        assertThat(folder.resolve("out/review.html"))
                .content()
                .containsSubsequence("Downtime by phase. Server lost", "DNS update", "DNS update");
        for (String design : List.of("slow", "fast")) {
            try (Stream<Path> stored = Files.walk(folder.resolve("out/" + design + "/runs"))) {
                assertThat(stored.map(each -> each.getFileName().toString()))
                        .filteredOn(each -> each.endsWith(".json") && !each.equals("finished.json"))
                        .hasSize(json(design + ".json").get("runs").asInt());
            }
        }
    }

    /** Each design recovers in time, but the default health check of the load balancer takes 35 to 65 s. */
    @Test
    @Tag("long")
    void anAssumptionThatFailsEveryDesignOpensTheHeadline() throws IOException {
        String hosted = SYSTEM.replace("external", "{standby: none}")
                .replace("3/s", "6/s")
                .replace("infrastructure: {rto: 60s", "zone: {rto: 34s");
        Files.writeString(folder.resolve("slow.yaml"), hosted.replace("dns-update: 5s", "dns-update: 6s"));
        Files.writeString(folder.resolve("fast.yaml"), hosted);
        assertThat(assess("@slow.yaml @fast.yaml --only zone")).as(errors).isEqualTo(1);
        assertThat(printed.replaceAll("\\s+", " "))
                .containsSubsequence(
                        "Every design misses 'Zone lost' because of the assumed load balancer's detection (35 s to 65 s).",
                        "State the real value as application.health-check",
                        "database: ");
    }

    @Test
    @Tag("long")
    void anEditRunsOneDesignAgainAndDeletesNothing() throws IOException {
        assertThat(assess(REVIEW)).isEqualTo(1);
        String first = Files.readString(folder.resolve("out/review.json"));
        Files.writeString(folder.resolve("slow.yaml"), SYSTEM.replace("dns-update: 5s", "dns-update: 6s"));

        assertThat(assess(REVIEW)).as(errors).isZero();
        assertThat(errors).containsOnlyOnce("reused").containsPattern("fast \\(reused.*\n\\z");
        assertThat(json("out/review.json").findValuesAsString("folder")).containsExactly("slow.2", "fast");

        Files.writeString(folder.resolve("slow.yaml"), SLOW);
        assertThat(assess(REVIEW)).isEqualTo(1);
        assertThat(errors.lines()).hasSize(2).allMatch(each -> each.contains("(reused from "));
        assertThat(folder.resolve("out/review.json")).hasContent(first);
    }

    @Test
    void aDesignLeavesTheUsersFolderOfItsNameAlone() throws IOException {
        Path own = Files.writeString(
                Files.createDirectories(folder.resolve("out/slow")).resolve("assessment.md"), "mine");

        assertThat(assess(REVIEW)).as(errors).isEqualTo(1);
        assertThat(own).hasContent("mine");
        assertThat(json("out/review.json").findValuesAsString("folder")).containsExactly("slow.2", "fast");
    }

    @Test
    @Tag("long")
    void aRowThatOneDesignLacksIsNotTested() throws IOException {
        Files.writeString(
                folder.resolve("fast.yaml"), SYSTEM + "faults: [{id: own, at: 10s, for: 2s, crash: {role: writer}}]\n");

        assertThat(assess("@slow.yaml @fast.yaml --only instance,own"))
                .as(errors)
                .isEqualTo(1);
        assertThat(printed).containsPattern("\n +own +not tested +PASS");
        assertThat(assess("@slow.yaml @fast.yaml --only own")).isEqualTo(2);
        assertThat(errors).contains("slow.yaml: --only: this design has none of these rows");
    }

    @Test
    @Tag("long")
    void onlyKeysWithoutARowOfTheirOwnAreListedAsKeys() throws IOException {
        Files.writeString(
                folder.resolve("fast.yaml"),
                SYSTEM.replace("timeout: 5s", "timeout: 4s, connections: {pool: 7, wait: 3s}") + "x-note: private\n");
        assess(REVIEW);

        assertThat(Files.readString(folder.resolve("out/review.md")))
                .containsSubsequence(
                        "What differs",
                        "a pool of 7",
                        "4 s",
                        "dns-update | 70s | 5s",
                        "connections.wait | not stated | 3s",
                        "Each design");
        assertThat(json("out/fast/assessment.json").at("/architectures/0/further-keys"))
                .extracting(each -> each.get("key").asString())
                .contains("arrivals", "connections.wait", "aurora.dns-update")
                .doesNotContain("timeout", "connections.pool", "x-note", "name", "topology.regions");
    }

    @Test
    @Tag("long")
    void aPortKeepsEveryCommentAndShowsItsInstanceSize() throws IOException {
        Files.writeString(folder.resolve("noted.yaml"), """
                # note-a
                dsqlsim: 1
                topology:  # note-b
                  # note-c
                  architecture: aurora-multi-az  # note-d
                  regions:  # note-e
                    - eu-west-1  # note-f
                settings:
                  measure.pass-share: 75%
                  engine.capacity: 2  # note-g
                workload:
                  - arrivals: 3/s  # note-h
                    timeout: 5s
                    transactions: {writes: 1}
                faults:  # note-i
                  # note-j
                  - {id: own, at: 10s, for: 2s, crash: {role: writer}}  # note-k
                # note-l
                """);
        assess("@noted.yaml --architectures active-active-lww --set engine.capacity=8 --only instance --until matrix"
                + " --out @out");

        assertThat(Files.readString(folder.resolve("out/designs/active-active-lww.yaml")))
                .contains("abcdefghijkl"
                        .chars()
                        .mapToObj(each -> "note-" + (char) each)
                        .toList());
        assertThat(Files.readString(folder.resolve("out/assessment.md"))).contains("6 machines of 8 vCPUs");
    }

    @Test
    @Tag("long")
    void aSelfManagedDesignShowsItsOperatorItsCostItemsAndWhyItStaysDown() throws IOException {
        String server = """
                dsqlsim: 1
                topology: {architecture: self-managed, regions: [eu-west-1]}
                settings: {measure.pass-share: 75%%, self-managed.standby: sync, self-managed.failover: automatic, %s}
                workload: [{arrivals: 3/s, timeout: 5s, application: external, transactions: {writes: 1}}]
                objectives: {zone: {rto: 90s}}
                """;
        Files.writeString(folder.resolve("slow.yaml"), server.formatted("operator.decision-time: 3m"));
        Files.writeString(
                folder.resolve("fast.yaml"),
                server.formatted("self-managed.detect: 1m, self-managed.decide: 1m, self-managed.sync-strict: off"));
        assess("@slow.yaml @fast.yaml --only zone --out @out");

        String page = Files.readString(folder.resolve("out/review.md"));
        assertThat(page)
                .contains("| acts after 3 min | acts after 2 min |")
                .containsOnlyOnce("No standby is left, and self-managed.sync-strict is on by default.");
        double items = Pattern.compile("\\$([0-9.,]+) for ")
                .matcher(json("out/slow/assessment.json").get("assumptions").toString())
                .results()
                .mapToDouble(each -> Double.parseDouble(each.group(1).replace(",", "")))
                .sum();
        assertThat(json("out/slow/assessment.json").at("/architectures/0/cost").asDouble())
                .isCloseTo(items, within(0.03));
    }

    @Test
    void aShorterFaultOfTheSameIdIsRefused() throws IOException {
        String fault = "faults: [{id: own, at: 10s, for: %s, pause: {role: writer}}]\n";
        Files.writeString(folder.resolve("slow.yaml"), SYSTEM + fault.formatted("90s"));
        Files.writeString(folder.resolve("fast.yaml"), SYSTEM + fault.formatted("2s"));

        assertThat(assess("@slow.yaml @fast.yaml --only own")).isEqualTo(2);
        assertThat(errors).contains("the duration of the fault 'own' is 2s, but");
    }

    @Test
    @Tag("long")
    void theConditionsNameAnObjectiveThatOnlyLeavesOut() throws IOException {
        String both = SYSTEM.replace("objectives: {", "objectives: {region: {rto: 5m}, ");
        Files.writeString(folder.resolve("slow.yaml"), both);
        Files.writeString(folder.resolve("fast.yaml"), both);

        assertThat(assess(REVIEW)).as(errors).isZero();
        assertThat(printed)
                .containsSubsequence(
                        "does not test the objectives for regional failures.", "Database cost", "provisioned");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            rto: 60s   | rto: 61s                               |                          | the objective of 'Server lost' is {rto: 61s
            rpo: 0s    | rpo: 0s, served: 90%                   | --rto 1m                 | served: 90%}, but
            3/s        | 4/s                                    |                          | total rate of 'arrivals' is 4/s, but 3/s in
            arrivals: 3/s | clients: {count: 2, think: 1s}      |                          | total count of 'clients' is 2, but 0
            75%        | 90%                                    |                          | measure.pass-share is 90%, but 75%
            75%        | 75%, assess.surge-for: 1m              |                          | assess.surge-for is 1m, but 10s
            external   | {standby: none}                        |                          | 'application' is in every workload, but absent
            3/s        | 3/s                                    | @fast.yaml               | also named 'fast'
            3/s        | 3/s                                    | --architectures global   | --architectures needs one file
            3/s        | 3/s                                    | --measured zone=m.json   | --measured needs one file
            3/s        | 3/s                                    | --baseline b.json        | --baseline needs one file
            3/s        | 3/s                                    | --only zones             | unknown row 'zones'
            3/s        | 3/s                                    | --html @out/fast/a.html  | belongs to --out
            3/s        | 3/s                                    | --json @fast.yaml        | is an input of this command
            """)
    void refusesBeforeAnyRun(String from, String to, String options, String message) throws IOException {
        Files.writeString(folder.resolve("fast.yaml"), SYSTEM.replace(from, to));

        assertThat(assess(REVIEW + (options == null ? "" : " " + options))).isEqualTo(2);
        assertThat(errors).contains(message);
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    @Tag("long")
    void equalValuesMayBeWrittenDifferently() throws IOException {
        Files.writeString(
                folder.resolve("fast.yaml"),
                SYSTEM.replace("rto: 60s", "rto: 5s, within: 1000ms")
                        .replace("75%", "75%, assess.long-transaction: 1m"));

        assertThat(assess(REVIEW + " --rto 1m")).as(errors).isEqualTo(1);
    }

    /** The files of the guide. */
    @Test
    @Tag("long")
    void theLedgerMovesToDsqlIfItRetriesConflicts() throws IOException {
        String files = "../docs/review/today.yaml ../docs/review/global.yaml ../docs/review/dsql.yaml";

        assertThat(assess(files + " --only zone,partition,region --json @r.json"))
                .isEqualTo(1);
        assertThat(printed.replaceAll("\\s+", " "))
                .contains("Recommended: dsql. Only it meets the objectives, if the application retries conflicts");
        assertThat(Stream.of(0, 1, 2).map(each -> "/designs/" + each + "/assessment/cells"))
                .map(each -> json("r.json")
                        .at(each)
                        .valueStream()
                        .map(cell -> cell.get("verdict").asString())
                        .toList())
                .containsExactly(
                        List.of("met", "missed", "missed"),
                        List.of("met", "missed", "missed"),
                        List.of("met", "met", "met"));
    }
}
