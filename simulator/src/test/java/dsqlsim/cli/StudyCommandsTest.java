package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Studies that are kept in folders, as a user has them done. */
@Tag("slow")
class StudyCommandsTest {
    static final String TEXT = """
        dsqlsim: 1
        name: tiny
        duration: 3s
        topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
        workload:
          - name: orders
            region: us-east-1
            arrivals: 100/s
            transactions: [{name: order, reads: 1, writes: 1}]
            keys: {space: 1000}
        faults:
          - {id: crash, at: 1s, for: 1s, crash: {role: adjudicator-leader}}
        objectives: {infrastructure: {rto: 30s, rpo: 0s}}
        expect:
          - rpo == 0s
          - throughput > 98/s
          - safety(durability) == ok
        """;

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private String tiny;
    private String kept;

    @BeforeEach
    void writeScenario() throws IOException {
        tiny = Files.writeString(folder.resolve("tiny.yaml"), TEXT).toString();
        kept = folder.resolve("kept").toString();
    }

    @Test
    void theReasonForADoubtFollowsTheTableOfASweep() {
        run("sweep", tiny, "--set=faults=[]", "--set=expect=[latency.commit.max < 500ms]", "--vary=duration=3s,4s");

        assertThat(out.toString().lines().filter(each -> each.contains(" ms UNKNOWN")))
                .hasSize(2)
                .allMatch(each -> each.length() <= 100);
        assertThat(out.toString().replaceAll("\\s+", " ")).contains("it has rare stalls");
    }

    private int run(String... arguments) {
        return Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments);
    }

    static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        folder.relativize(each).toString(),
                        new String(Files.readAllBytes(each), StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    /** Nothing is tidied up when a process is killed: no hook runs, no file is closed. */
    @Test
    @Tag("long")
    void aStudyThatWasKilledGoesOnAndEndsWithTheSameBytes() throws Exception {
        String[] study = {"sweep", tiny, "--vary", "workload.orders.arrivals=100/s,300/s", "--repeat", "50", "--out"};
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dsqlsim.cli.Main"));
        command.addAll(List.of(study));
        command.add(kept);
        Path runs = Path.of(kept, "runs");
        for (int batches = 1; batches <= 3; batches += 2) {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            while (process.isAlive() && !Files.exists(runs.resolve("00000" + batches + ".parquet"))) {
                TimeUnit.MILLISECONDS.sleep(5);
            }
            process.destroyForcibly().waitFor();
        }
        assertThat(runs.resolve("000009.parquet")).as("the last batch").doesNotExist();
        assertThat(run(with(study, kept)))
                .as("the first point misses its throughput")
                .isOne();
        assertThat(err.toString()).containsPattern("[4-9]0 of 100 runs are in ");
        String whole = folder.resolve("whole").toString();
        assertThat(run(with(study, whole))).isOne();
        Map<String, String> files = files(Path.of(kept));
        files.keySet().removeIf(each -> each.endsWith(".part")); // Of the file that was being written.
        assertThat(files).isEqualTo(files(Path.of(whole))).hasSize(15);
    }

    private static String[] with(String[] arguments, String... more) {
        return Stream.concat(Stream.of(arguments), Stream.of(more)).toArray(String[]::new);
    }

    /** What is put together from a folder is what one process finds in memory. */
    @Test
    void repetitionsComeToTheSameWithAFolderAndWithout() throws IOException {
        String json = folder.resolve("memory.json").toString();
        int status = run("run", tiny, "--set", "repeat=12", "--json", json);
        assertThat(status).isEqualTo(1);
        assertThat(run("run", tiny, "--set", "repeat=12", "--out", kept)).isEqualTo(status);
        assertThat(Path.of(kept, "result.json")).hasSameTextualContentAs(Path.of(json));
        Map<String, String> before = files(Path.of(kept));
        assertThat(run("run", tiny, "--set", "repeat=12", "--out", kept)).isEqualTo(status);
        assertThat(err.toString()).contains("12 of 12 runs are in " + kept);
        assertThat(files(Path.of(kept))).isEqualTo(before);
        assertThat(run("run", tiny, "--set", "repeat=12", "--seed", "2", "--out", kept))
                .isEqualTo(2);
        assertThat(err.toString()).contains("--out " + kept + ": holds a different study: its seed is 1, not 2");
        assertThat(run("run", tiny, "--out", kept)).isEqualTo(2);
        assertThat(err.toString()).contains("this folder holds a study");
        assertThat(files(Path.of(kept))).isEqualTo(before);
    }

    @Test
    @Tag("long")
    void severalProcessesShareAFolder() throws IOException {
        String[] study = {"run", tiny, "--set", "repeat=25", "--quiet", "--out"};
        assertThat(run(with(study, kept, "--batches", "1-2"))).isZero();
        assertThat(out.toString()).isEqualTo("batches 1-2 are done; 2 of 3 are in " + kept + "\n");
        assertThat(Path.of(kept, "result.json")).doesNotExist();
        assertThat(run(with(study, kept, "--batches", "0/3"))).isZero();
        assertThat(run(with(study, kept, "--batches", "0/4")))
                .as("a part without a batch")
                .isZero();
        assertThat(run(with(study, kept, "--batches", "3/3"))).isEqualTo(2);
        String whole = folder.resolve("whole").toString();
        assertThat(run(with(study, kept))).isEqualTo(run(with(study, whole))).isEqualTo(1);
        assertThat(files(Path.of(kept))).isEqualTo(files(Path.of(whole)));
    }

    @Test
    @Tag("long")
    void aRunIsRepeatedUntilItIsPreciseEnough() throws IOException {
        String json = folder.resolve("memory.json").toString();
        String[] precise = {"run", tiny, "--set", "precision={throughput: 3%, least: 4, most: 50}"};
        int status = run(with(precise, "--json", json));
        assertThat(status).isIn(0, 1);
        int count = new ObjectMapper()
                .readTree(Path.of(json).toFile())
                .at("/replications/count")
                .asInt();
        assertThat(count).isIn(4, 6, 9, 14, 21, 32);
        assertThat(run(with(precise, "--out", kept))).isEqualTo(status);
        assertThat(Path.of(kept, "result.json")).hasSameTextualContentAs(Path.of(json));
        assertThat(run(with(precise, "--set", "repeat=3"))).isEqualTo(2);
        assertThat(run(with(precise, "--verify"))).isEqualTo(2);
        assertThat(err.toString()).contains("need a fixed number of runs");
        assertThat(run("run", tiny, "--set", "precision={rtoo: 5%, least: 9, most: 3}"))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains("either 'repeat' or 'precision'", "did you mean 'rto'?", "must not exceed 'most'");
    }

    @Test
    @Tag("long")
    void aSobolDesignSaysWhichPathMovesWhat() throws IOException {
        assertThat(run(OneSeed.arguments(
                        "sweep",
                        tiny,
                        "--vary",
                        "workload.orders.arrivals=20/s,200/s",
                        "--vary",
                        "membership.detect=1s,9s",
                        "--sobol",
                        "8",
                        "--metric",
                        "throughput",
                        "--out",
                        kept)))
                .isOne();
        assertThat(out.toString())
                .contains("throughput is most sensitive to workload.orders.arrivals", "--sobol 8", "32 points");
        assertThat(run("sweep", tiny, "--vary", "duration=2s,3s", "--sobol", "8", "--latin-hypercube", "9"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("expected only one of these options");
    }

    @Test
    void everyProblemIsSaidAtOnceAndNothingIsWritten() {
        assertThat(run("sweep", tiny, "--vary", "duration", "--metric", "rtoo", "--repeat", "0", "--out", kept))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains("--vary: expected path=v1,v2", "--metric: unknown metric 'rtoo'", "--repeat: expected");
        assertThat(run("sweep", tiny, "--vary", "duration=2s,soon", "--out", kept))
                .isEqualTo(2);
        assertThat(err.toString()).contains("not 'soon'");
        assertThat(run("sweep", tiny, "--vary", "duration=2s,3s", "--batches", "0-9", "--out", kept))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains(
                        "--batches: expected a batch number or range within 0 to 0, or a part such as 0/10, not '0-9'");
        assertThat(run("sweep", tiny, "--vary", "duration=2s,3s", "--batches", "0"))
                .isEqualTo(2);
        assertThat(run("run", tiny, "--set", "repeat=1000000")).isEqualTo(2);
        assertThat(err.toString()).contains("--out: 1000000 runs must be stored in a folder");
        assertThat(Path.of(kept)).doesNotExist();
        assertThat(out.toString()).isEmpty();
    }
}
