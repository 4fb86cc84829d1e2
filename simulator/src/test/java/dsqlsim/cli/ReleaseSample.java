package dsqlsim.cli;

import static dsqlsim.cli.CompatibilityChecks.keepsKeys;
import static dsqlsim.cli.CompatibilityChecks.words;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dsqlsim.cli.CommandSession.Outcome;
import dsqlsim.run.ModelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/**
 * Runs commands in the unpacked sample of one release.
 *
 * <p>A test compares new figures with released ones only if this build has the released model. Even then, a command may refuse to continue
 * a folder of another version.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReleaseSample {
    final String releasedVersion;
    final String releasedModel;
    private final String commit;

    CommandSession session;

    /** All commands run in this release's folder. A command that writes to a released folder gets a {@link #copyOf copy}. */
    Release release;

    ReleaseSample(String commit, String releasedVersion, String releasedModel) {
        this.commit = commit;
        this.releasedVersion = releasedVersion;
        this.releasedModel = releasedModel;
    }

    @BeforeAll
    void unpack() throws IOException {
        session = new CommandSession();
        release = new Release(
                commit,
                CommandSession.FOLDER.getParent(),
                CommandSession.FOLDER.getFileName().toString());
    }

    @AfterAll
    void stop() {
        session.close();
    }

    /** Repeats the command that wrote a released result, and compares the two results. */
    final void repeatsRun(String name, String options, int status, String... corrected) throws IOException {
        String released = name + "-result.json";
        String current = "now-" + released;
        exitsWith(status, "run " + name + ".yaml" + options + " --json " + current);
        keepsKeys(release, released, current, corrected);
        keepsValues(released, current, "/faults/0/objective");
        assertThat(succeeds("diff " + released + " " + current).contains("models differ"))
                .as("whether diff reports a different model")
                .isEqualTo(!hasReleasedModel());
    }

    /** Asserts that a command reported the keys, the figures and the model of a released study. */
    final void reportsStudy(String folder, String current) throws IOException {
        String released = folder + "/sweep.json";
        keepsKeys(release, released, current);
        assertThat(means(current)).containsAllEntriesOf(means(released));
        assertThat(read(current).required("model").asText()).isEqualTo(releasedModel);
    }

    /** Returns the means of a study. Each key is the index of a point and the name of a metric. */
    final Map<String, JsonNode> means(String study) throws IOException {
        Map<String, JsonNode> means = new TreeMap<>();
        JsonNode points = read(study).required("points");
        for (int point = 0; point < points.size(); point++) {
            for (JsonNode scalar : points.get(point).required("scalars")) {
                means.put(point + " " + scalar.required("name").asText(), scalar.required("mean"));
            }
        }
        return means;
    }

    final List<String> columns(String file) throws IOException {
        return List.of(release.lines(file).get(0).split(",", -1));
    }

    final List<String> junitCases(String file) throws IOException {
        List<String> cases = Pattern.compile("<testcase classname=\"[^\"]*\" name=\"[^\"]*\"")
                .matcher(Files.readString(release.file(file)))
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(cases).isNotEmpty();
        return cases;
    }

    final boolean hasReleasedModel() {
        return ModelId.current().equals(releasedModel);
    }

    /** Unpacks the release again, and returns one of its folders. */
    final Path copyOf(String folder) throws IOException {
        return new Release(commit, Files.createTempDirectory(CommandSession.FOLDER, "copy")).file(folder);
    }

    /** Returns a path for a command line. An absolute path could contain a space. */
    final String relative(Path folder) {
        return CommandSession.FOLDER.relativize(folder).toString();
    }

    final JsonNode read(String file) throws IOException {
        return JsonKeys.read(release.file(file));
    }

    /** Asserts that the object at a JSON pointer still has each released value. It may have gained keys. */
    final void keepsValues(String released, String current, String pointer) throws IOException {
        assertThat(read(current).requiredAt(pointer).properties())
                .as("%s of %s", pointer, released)
                .containsAll(read(released).requiredAt(pointer).properties());
    }

    final void warnsIfTheModelDiffers(String output) {
        if (!hasReleasedModel()) {
            assertThat(output).contains("different model", releasedModel);
        }
    }

    /**
     * Returns whether a command continued a released folder, which only the released model may do. Otherwise the command must report a
     * different model and leave the folder unchanged.
     */
    final boolean continues(String line, Path folder) throws IOException {
        Map<Path, byte[]> before = contents(folder);
        Outcome outcome = CompatibilityChecks.run(session, line);
        if (outcome.status() == 0 && hasReleasedModel()) {
            assertThat(words(outcome)).contains("resuming");
            return true;
        }
        assertThat(outcome.status()).as("%s: %s", line, outcome.beside()).isEqualTo(2);
        assertThat(words(outcome))
                .contains(hasReleasedModel() ? "with the same model" : "different model", releasedModel);
        isUnchanged(folder, before);
        return false;
    }

    final void isUnchanged(Path folder, Map<Path, byte[]> before) throws IOException {
        assertThat(contents(folder)).containsOnlyKeys(before.keySet());
        before.forEach((file, bytes) -> assertThat(file).hasBinaryContent(bytes));
    }

    final Map<Path, byte[]> contents(Path folder) throws IOException {
        Map<Path, byte[]> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readAllBytes(file));
            }
        }
        return contents;
    }

    final String succeeds(String line) throws IOException {
        return CompatibilityChecks.succeeds(session, line);
    }

    final String exitsWith(int status, String line) throws IOException {
        Outcome outcome = CompatibilityChecks.run(session, line);
        assertThat(outcome.status()).as("%s: %s", line, outcome.beside()).isEqualTo(status);
        return words(outcome);
    }
}
