package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BaselineTest {
    private static final String SMALL = OneSeed.scenario("""
            dsqlsim: 1
            name: small
            duration: 3s
            topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
            workload:
              - {name: orders, region: us-east-1, arrivals: 50/s, transactions: [{name: order, reads: 1, writes: 1}]}
            """);

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private String scenario;
    private String stored;

    @BeforeEach
    void store() throws IOException {
        scenario = Files.writeString(folder.resolve("small.yaml"), SMALL).toString();
        stored = folder.resolve("stored.json").toString();
        assertThat(run("run", scenario, "--json", stored, "--quiet")).isZero();
    }

    @Test
    @Tag("slow")
    void theSameRunIsNoWorse() {
        assertThat(run("run", scenario, "--baseline", stored)).isZero();
        assertThat(words()).contains("no regression of more than 10 %", "the runs are identical");
        assertThat(out.toString().lines())
                .filteredOn(each -> each.contains("regression") || each.contains("identical"))
                .allMatch(each -> each.length() <= 100);
    }

    private String words() {
        return out.toString().replaceAll("\\s+", " ");
    }

    @Test
    void moreReplicationsAreNotAnIdenticalRun() {
        run("run", scenario, "--set", "repeat=2", "--baseline", stored);
        assertThat(out.toString()).contains("no regression of more than 10 %").doesNotContain("identical");
    }

    @Test
    @Tag("slow")
    void aRollingBaselineIsReplacedOnlyWithoutARegression() throws IOException {
        String results = folder.resolve("results").toString();
        String inFolder = folder.resolve("results/result.json").toString();
        assertThat(run("run", scenario, "--out", results)).isZero();
        for (String[] each : new String[][] {{stored, "--json", stored}, {inFolder, "--out", results}}) {
            String[] slower = {"run", scenario, "--set", "journal.persist=40ms", "--baseline", each[0], each[1], each[2]
            };
            byte[] before = Files.readAllBytes(Path.of(each[0]));
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(run(slower)).as("%s", err).isOne();
                assertThat(out.toString()).contains("latency.commit.p50: ");
                assertThat(err.toString()).contains("kept the baseline " + each[0]);
                assertThat(Path.of(each[0])).hasBinaryContent(before);
            }
            assertThat(run("run", scenario, "--set", "journal.persist=40ms", each[1], each[2]))
                    .isZero();
            assertThat(run(slower)).isZero();
            assertThat(words()).contains("the runs are identical");
            assertThat(Path.of(each[0])).content().contains("\"improvements\"");
        }
        for (String faster : new String[] {"journal.persist=30ms", "journal.persist=0.2ms"}) {
            assertThat(run("run", scenario, "--baseline", stored, "--set", faster))
                    .isZero();
            assertThat(words()).contains("This run is better in ");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFailedOutputLeavesARollingBaselineUnchanged() throws IOException {
        byte[] before = Files.readAllBytes(Path.of(stored));
        for (String output : new String[] {"--junit", "--history"}) {
            assertThat(run("run", scenario, "--seed", "2", "--baseline", stored, "--json", stored, output, "/dev/full"))
                    .isEqualTo(2);
            assertThat(err.toString()).contains("cannot write /dev/full");
            assertThat(Path.of(stored)).hasBinaryContent(before);
        }
    }

    @Test
    void whatBecameWorseIsNamedAndFailsTheJob() {
        Path junit = folder.resolve("junit.xml");
        Path markdown = folder.resolve("summary.md");
        assertThat(run(
                        "run",
                        scenario,
                        "--baseline",
                        stored,
                        "--set",
                        "journal.persist=40ms",
                        "--junit",
                        junit.toString(),
                        "--markdown",
                        markdown.toString()))
                .isEqualTo(1);
        assertThat(out.toString()).contains("\n  latency.commit.p50: ");
        assertThat(junit).content().contains("failures=\"1\"", "latency.commit.p50: ");
        assertThat(markdown).content().contains("## FAIL: ", "Requirement missed: ", "latency.commit.p50: ");
        out.getBuffer().setLength(0);
        run("run", scenario, "--baseline", stored, "--set", "journal.persist=40ms", "--tolerance", "100000%");
        assertThat(out.toString()).doesNotContain("\n  latency.commit.p50: ");
    }

    @Test
    void aResultOfSomethingElseIsRefused() throws IOException {
        String other = Files.writeString(folder.resolve("other.yaml"), SMALL.replace("name: small", "name: other"))
                .toString();
        assertThat(run("run", other, "--baseline", stored)).isEqualTo(2);
        assertThat(err.toString()).contains("expected a result of other on dsql-single-region, found one of small");
        assertThat(run("run", scenario, "--baseline", scenario)).isEqualTo(2);
        assertThat(run(
                        "run",
                        scenario,
                        "--baseline",
                        folder.resolve("none.json").toString()))
                .isEqualTo(2);
        assertThat(run("run", scenario, "--baseline", stored, "--tolerance", "some"))
                .isEqualTo(2);
    }

    private int run(String... arguments) {
        return Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments);
    }
}
