package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The jobs of the manifest for Kubernetes, whose pods are processes of this machine here: smaller, and in two parts. */
@Tag("long")
class KubernetesJobTest {
    private static final Path MANIFEST = Path.of("release", "kubernetes.yaml");

    @TempDir
    private Path folder;

    @Test
    void podsShareAStudyAndOnePutsItTogether() throws Exception {
        List<List<String>> jobs = new ArrayList<>();
        for (Object each : new Load(LoadSettings.builder().build()).loadAllFromString(Files.readString(MANIFEST))) {
            jobs.add(arguments(each));
        }
        assertThat(jobs).hasSize(2);
        List<Process> pods = new ArrayList<>();
        for (int index = 0; index < 2; index++) {
            String part = index + "/2";
            pods.add(start(
                    "pod-" + index,
                    "study",
                    jobs.get(0).stream()
                            .map(each -> each.replace("$(JOB_COMPLETION_INDEX)/20", part))
                            .toList()));
        }
        for (int index = 0; index < 2; index++) {
            assertStatus(0, pods.get(index), "pod-" + index);
            assertThat(log("pod-" + index)).contains("batches " + index + "/2 are done");
        }
        Path study = folder.resolve("study");
        assertThat(study.resolve("sweep.json")).doesNotExist();
        assertStatus(0, start("answer", "study", jobs.get(1)), "answer");
        assertThat(log("answer")).containsPattern("(\\d+) of \\1 runs are in");
        assertStatus(0, start("alone", "alone", jobs.get(1)), "alone");
        assertThat(StudyCommandsTest.files(study)).isEqualTo(StudyCommandsTest.files(folder.resolve("alone")));
    }

    @SuppressWarnings("unchecked")
    private static List<String> arguments(Object job) {
        Object at = job;
        for (String key : List.of("spec", "template", "spec", "containers")) {
            at = ((Map<String, Object>) at).get(key);
        }
        return (List<String>) ((List<Map<String, Object>>) at).get(0).get("args");
    }

    private Process start(String name, String out, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dsqlsim.cli.Main"));
        for (String each : arguments) {
            command.add(
                    each.equals("100")
                            ? "5"
                            : each.replace("/data/study", folder.resolve(out).toString()));
        }
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile())
                .start();
    }

    private void assertStatus(int expected, Process process, String name) throws Exception {
        assertThat(process.waitFor()).as(log(name)).isEqualTo(expected);
    }

    private String log(String name) throws IOException {
        return Files.readString(folder.resolve(name + ".log"));
    }
}
