package dsqlsim.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on a real cluster give the same files as local ones, even if a worker or the driver is lost. */
@Tag("long")
class SparkClusterTest {
    @TempDir
    private static Path folder;

    private static LocalCluster cluster;

    @BeforeAll
    static void begin() throws IOException, InterruptedException {
        cluster = new LocalCluster(folder.resolve("cluster"));
        cluster.worker("shared");
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @Test
    void aStudyHasTheSameBytesAsALocalOne() throws IOException, InterruptedException {
        String[] study = {
            "sweep",
            "detection-time",
            "--set",
            "duration=35s",
            "--set",
            "workload.virginia.arrivals=20/s",
            "--repeat",
            "2",
            "--out"
        };
        Path there = folder.resolve("small-there");
        Path here = folder.resolve("small-here");
        Process local = cluster.local("small-local", with(study, here, "--threads", "1"));
        assertStatus(0, "small", cluster.submit("small", with(study, there)));

        assertStatus(0, "small-local", local);
        assertThat(files(there)).isEqualTo(files(here)).containsKey("sweep.json");
    }

    @Test
    void aStudyOutlivesAWorkerAndItsDriver() throws IOException, InterruptedException {
        Path there = folder.resolve("there");
        String[] study = {
            "sweep",
            "detection-time",
            "--set",
            "duration=35s",
            "--set",
            "workload.virginia.arrivals=20/s",
            "--repeat",
            "20",
            "--out"
        };
        Process first = cluster.worker("first");
        Path here = folder.resolve("here");
        Process local = cluster.local("local", with(study, here, "--threads", "1"));
        Process driver = cluster.submit("driver", with(study, there));
        LocalCluster.await(() -> batches(there) >= 2 || !driver.isAlive(), "two batches");
        LocalCluster.kill(first);
        LocalCluster.await(() -> batches(there) >= 4 || !driver.isAlive(), "four batches");
        assertThat(driver.isAlive()).as(cluster.log("driver")).isTrue();
        LocalCluster.kill(driver);
        assertThat(there.resolve("sweep.json")).doesNotExist();

        assertStatus(0, "again", cluster.submit("again", with(study, there)));
        assertThat(cluster.log("again")).contains("runs are in " + there);
        assertStatus(0, "local", local);
        assertThat(files(there)).isEqualTo(files(here));

        assertStatus(1, "other", cluster.submit("other", with(study, there, "--seed", "2")));
        assertThat(cluster.log("other")).contains("holds a different study: its seed is 1, not 2");
    }

    @Test
    void aRiskStudyResumesAfterItsDriverIsKilled() throws IOException, InterruptedException {
        Path there = folder.resolve("risk-there");
        String[] risk = {"risk", "aurora-zone-outage", "--architectures", "aurora-multi-az", "--runs", "12", "--out"};
        Path here = folder.resolve("risk-here");
        Process local = cluster.local("risk-local", with(risk, here));
        Process driver = cluster.submit("risk-driver", with(risk, there));
        Path runs = there.resolve("episodes");
        LocalCluster.await(
                () -> Files.exists(runs) && runs.toFile().list().length >= 2 || !driver.isAlive(), "two runs");
        LocalCluster.kill(driver);
        assertThat(there.resolve("risk.json")).as(cluster.log("risk-driver")).doesNotExist();

        assertStatus(0, "risk-again", cluster.submit("risk-again", with(risk, there)));
        assertThat(cluster.log("risk-again")).contains("resuming");
        assertStatus(0, "risk-local", local);
        assertThat(there.resolve("risk.json")).hasSameBinaryContentAs(here.resolve("risk.json"));
    }

    @Test
    void anExplorationFindsTheSameFirst() throws IOException, InterruptedException {
        String[] exploration = {"explore", "--bug", "no-conflict-check", "--runs", "100", "--no-shrink", "--out"};
        Path here = folder.resolve("found-here");
        Process local = cluster.local("local-explorer", with(exploration, here));
        Path there = folder.resolve("found-there");
        String[] remote = with(exploration, Path.of("file:" + there)); // An address, as s3://bucket/found would be.
        assertStatus(0, "explorer", cluster.submit("explorer", remote));
        assertStatus(3, "local-explorer", local);
        assertThat(files(there)).isEqualTo(files(here)).containsKey("violation-1.yaml");
    }

    @Test
    void aSearchOfObjectivesFindsTheSameMiss() throws IOException, InterruptedException {
        Path system = Files.writeString(folder.resolve("no-standby.yaml"), """
                dsqlsim: 1
                topology: {architecture: aurora-global, regions: [eu-west-1, eu-central-1]}
                workload:
                  - {name: api, arrivals: 5/s, timeout: 2s, application: {standby: none}, transactions: {writes: 1}}
                objectives: {region: {rto: 20m}}
                """);
        String[] search = {"explore", system.toString(), "--objectives", "--kinds", "region", "--runs", "2", "--out"};
        Path here = folder.resolve("missed-here");
        Process local = cluster.local("local-search", with(search, here));
        Path there = folder.resolve("missed-there");
        assertStatus(0, "search", cluster.submit("search", with(search, there)));
        assertStatus(1, "local-search", local);
        assertThat(files(there)).isEqualTo(files(here)).containsKey("miss-1.yaml");
    }

    private static void assertStatus(int expected, String name, Process process) throws InterruptedException {
        assertThat(process.waitFor()).as(cluster.log(name)).isEqualTo(expected);
    }

    private static String[] with(String[] command, Path out, String... more) {
        List<String> all = new ArrayList<>(List.of(command));
        all.add(out.toString());
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    private static long batches(Path study) {
        Path runs = study.resolve("runs");
        if (!Files.exists(runs)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(runs)) {
            return files.filter(each -> each.toString().endsWith(".parquet")).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The content of all files of a folder, by their names. */
    private static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                all.put(folder.relativize(each).toString(), Files.readString(each, StandardCharsets.ISO_8859_1));
            }
        }
        return all;
    }
}
