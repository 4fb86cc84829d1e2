package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dsqlsim.report.ResultJson;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The commands that put several runs side by side, as a user calls them. */
@Tag("slow")
class CompareCommandsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TEXT = """
            dsqlsim: 1
            name: two
            duration: 4s
            warmup: 500ms
            topology: {regions: [us-east-1, us-east-2], witness: us-west-2}
            workload:
              - name: virginia
                region: us-east-1
                arrivals: 50/s
                transactions: [{name: order, reads: 1, writes: 1}]
                keys: {space: 2000}
                retry: {attempts: 5, base: 20ms, cap: 1s, jitter: full}
            faults:
              - {id: crash, at: 1500ms, for: 1s, crash: {role: query-processor, region: us-east-1}}
            expect:
              - rpo == 0s
            sweep:
              vary: {workload.virginia.arrivals: [30/s, 60/s], membership.detect: [2s, 3s]}
              repeat: 2
            """;

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private String two;
    private Path json;

    @BeforeEach
    void writeScenario() throws IOException {
        Path file = folder.resolve("two.yaml");
        Files.writeString(file, OneSeed.scenario(TEXT));
        two = file.toString();
        json = folder.resolve("out.json");
    }

    // ---- compare

    @Test
    @Tag("long")
    void compareWritesWhatItsSchemaSays() throws IOException {
        Path markdown = folder.resolve("out.md");
        Path answer = folder.resolve("answer");
        assertThat(run(
                        "compare",
                        two,
                        "--json",
                        json.toString(),
                        "--markdown",
                        markdown.toString(),
                        "--share",
                        answer.toString()))
                .isZero();
        assertThat(answer.toFile().list()).containsExactlyInAnyOrder("answer.png", "answer.md");
        JsonNode written = valid("comparison");
        assertThat(written.path("results").size()).isGreaterThanOrEqualTo(2);
        assertThat(written.path("workload-fingerprint").asString()).hasSize(16);
        assertThat(Files.readString(markdown)).containsPattern("HOLDS [^\n]*durability");
        assertThat(written.toString()).doesNotContain(folder.toString());
    }

    @Test
    void compareRefusesDesignsThatDoNotExistOrFit() {
        assertThat(run("compare", two, "--architectures", "dsql-multi-regio")).isEqualTo(2);
        assertThat(err.toString())
                .contains("unknown architecture 'dsql-multi-regio'; did you mean 'dsql-multi-region'?");
        assertThat(run("compare", "hot-key", "--architectures", "dsql-multi-region", "--set", "adjudicator.lease=60ms"))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains("dsql-multi-region does not fit hot-key: settings: the lease of 60ms is too short");
        assertThat(run("compare", two, "--repeat", "0")).isEqualTo(2);
    }

    // ---- decide

    @Test
    void decideNeedsNoFile() throws IOException {
        assertThat(run(
                        "decide",
                        "--load=2/s",
                        "--rto=1s",
                        "--architectures=aurora-global",
                        "--repeat=1",
                        "--set=compare.decision-time=5s",
                        "--json=" + json))
                .isOne();
        assertThat(out.toString()).contains("Fault: region outage in us-east-1", "Objectives: RTO 1 s");
        assertThat(valid("comparison").path("worst")).hasSize(1);
    }

    @Test
    @Tag("long")
    void decideNeedsNoFileAndLeavesOneThatComparesTheSame() throws IOException {
        String saved = folder.resolve("saved.yaml").toString();
        String[] small = {
            "--set",
            "duration=60s",
            "--set",
            OneSeed.OVERRIDE,
            "--set",
            "compare.decision-time=5s",
            "--set",
            "measure.pass-share=75%"
        };
        assertThat(run(Stream.concat(
                                Stream.of(
                                        "decide",
                                        "--load",
                                        "6/s",
                                        "--rto",
                                        "60s",
                                        "--save",
                                        saved,
                                        "--json",
                                        json.toString()),
                                Stream.of(small))
                        .toArray(String[]::new)))
                .isIn(0, 1);
        assertThat(out.toString())
                .contains("Fault: region outage in us-east-1 or us-east-2", "Objectives: RTO 60 s", "Data loss")
                .contains("again: dsqlsim decide --regions us-east-1,us-east-2 --load 6/s --rto 60s --seed 1 --set");
        JsonNode decided = valid("comparison");
        assertThat(decided.path("worst").size()).isEqualTo(6);
        run(Stream.concat(
                        Stream.of(
                                "compare",
                                saved,
                                "--architectures",
                                "dsql-multi-region,aurora-multi-az",
                                "--json",
                                json.toString()),
                        Stream.of(small))
                .toArray(String[]::new));
        JsonNode compared = valid("comparison");
        assertThat(compared.path("workload-fingerprint")).isEqualTo(decided.path("workload-fingerprint"));
        assertThat(compared.at("/worst/0/rto")).isEqualTo(decided.at("/worst/0/rto"));
    }

    @Test
    void decideSaysWhatItDoesNotUnderstand() {
        assertThat(run("decide", "--load", "many")).isEqualTo(2);
        assertThat(err.toString()).contains("--load: expected a rate such as '300/s' or '2/min', not 'many'");
        assertThat(run("decide", "--regions", "us-east-1,us-eest-2")).isEqualTo(2);
        assertThat(err.toString()).contains("unknown region 'us-eest-2'; did you mean 'us-east-2'?");
        assertThat(run("decide", "--regions", "us-east-1")).isEqualTo(2);
        assertThat(run("decide", "--rto", "soon")).isEqualTo(2);
    }

    // ---- diff

    @Test
    void twoRunsOfOneScenarioDoNotDiffer() throws IOException {
        assertThat(run("diff", two, two, "--json", json.toString())).isZero();
        assertThat(out.toString()).contains("Both runs have identical events.", "No metric differs.");
        JsonNode written = valid("diff");
        assertThat(written.path("first-event").isNull()).isTrue();
        assertThat(written.at("/transactions/same").asLong())
                .isEqualTo(written.at("/transactions/matched").asLong())
                .isPositive();
    }

    @Test
    void resultFilesCanBeCompared() throws IOException {
        String first = folder.resolve("first.json").toString();
        String second = folder.resolve("second.json").toString();
        run("run", two, "--json", first);
        run("run", two, "--seed", "9", "--json", second);
        assertThat(run("diff", first, second, "--json", json.toString())).isZero();
        assertThat(valid("diff").path("metrics").size()).isGreaterThan(20);
        assertThat(run("diff", first, two)).isZero();
        assertThat(out.toString()).contains("No metric differs.");
    }

    @Test
    void twinsSayWhatAFaultDid() throws IOException {
        assertThat(run("run", two, "--without", "crash", "--json", json.toString()))
                .isZero();
        JsonNode twin = valid("result").path("twin");
        assertThat(twin.at("/first-event/at").asDouble()).isEqualTo(1.5);
        assertThat(twin.at("/first-event/a").asString()).contains("crash");
        assertThat(twin.at("/transactions/failed").asLong()
                        + twin.at("/transactions/gave-up").asLong())
                .isPositive();
        assertThat(run("diff", two, "--without", "crash")).isZero();
    }

    @Test
    void aFaultThatIsNotThereIsRefused() {
        assertThat(run("run", two, "--without", "crush")).isEqualTo(2);
        assertThat(err.toString()).contains("unknown fault 'crush'; did you mean 'crash'?");
    }

    // ---- sweep

    @Test
    void sweepWritesWhatItsSchemaSays() throws IOException {
        Path csv = folder.resolve("out.csv");
        assertThat(run("sweep", two, "--json", json.toString(), "--csv", csv.toString()))
                .isZero();
        JsonNode written = valid("sweep");
        assertThat(written.path("points").size()).isEqualTo(4);
        assertThat(written.at("/points/0/scalars/0/count").asInt()).isBetween(0, 2);
        assertThat(out.toString()).contains("4 points, 2 runs each", "60/s");
        assertThat(Files.readString(csv)).contains("latency.commit.p99");
    }

    @Test
    void aSweepNeedsSomethingToVary() {
        assertThat(run("sweep", "hot-key")).isEqualTo(2);
        assertThat(err.toString()).contains("hot-key.yaml: expected a 'sweep' block, or --vary");
        assertThat(run("sweep", two, "--vary", "membership.detect=1s,never")).isEqualTo(2);
        assertThat(run("sweep", two, "--metric", "latency.comit.p99")).isEqualTo(2);
        assertThat(err.toString()).contains("did you mean 'latency.commit.p99'?");
    }

    // ---- assumptions --impact

    @Test
    @Tag("long")
    void impactWritesWhatItsSchemaSays() throws IOException {
        Path markdown = folder.resolve("out.md");
        assertThat(run(
                        "assumptions",
                        "journal.",
                        "--impact",
                        two,
                        "--json",
                        json.toString(),
                        "--markdown",
                        markdown.toString()))
                .isZero();
        JsonNode written = valid("impact");
        assertThat(written.at("/metrics/0/metric").asString()).isEqualTo("rto");
        assertThat(written.path("metrics").size()).isEqualTo(3);
        assertThat(Files.readString(markdown)).contains("### abort-rate, baseline");
        assertThat(run("assumptions", "--metric", "rto")).isEqualTo(2);
    }

    private JsonNode valid(String format) throws IOException {
        JsonNode written = JSON.readTree(Files.readString(json));
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(ResultJson.schema(format));
        assertThat(schema.validate(written)).isEmpty();
        return written;
    }

    private int run(String... arguments) {
        return Main.commandLine(new PrintWriter(out), new PrintWriter(err))
                .execute(Stream.of(arguments).toArray(String[]::new));
    }
}
