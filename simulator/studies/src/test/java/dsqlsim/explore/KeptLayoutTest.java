package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A gate finds its kept counterexamples in every layout of a project, or names those that it does not try. */
@Tag("slow")
class KeptLayoutTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            name: wallet
            topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
            workload: [{arrivals: 2/s, transactions: {writes: 1}, application: external}]
            objectives: {zone: {rto: 100s}}
            """;
    private static final String FAILURE = "{seed: 1, faults: [{id: zone, at: 15s, zone-outage: eu-west-1a}]}";

    /** The working folder of the gate. */
    @TempDir
    private Path project;

    private static String contentOf(String name) {
        return name.contains(".counterexamples/") ? FAILURE : SYSTEM;
    }

    private void write(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(project.resolve(name).getParent());
            Files.writeString(project.resolve(name), contentOf(name));
        }
    }

    private KeptCounterexamples read(String path, @Nullable URL resource) throws Exception {
        Scenario system = ScenarioReader.read(path, SYSTEM, List.of());
        return new KeptCounterexamples(system, resource, project);
    }

    private KeptCounterexamples ofFile(String name) throws Exception {
        return read(project.resolve(name).toString(), null);
    }

    private KeptCounterexamples ofResource(String name) throws Exception {
        Path file = project.resolve(name);
        return read(file.toString(), file.toUri().toURL());
    }

    /** The jar has no entries for folders. Its first file is the scenario. */
    private KeptCounterexamples ofJar(String... names) throws Exception {
        Path jar = project.resolve("shared systems.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(contentOf(name).getBytes(StandardCharsets.UTF_8));
            }
        }
        return read(names[0], URI.create("jar:" + jar.toUri() + "!/" + names[0]).toURL());
    }

    private void assertTries(KeptCounterexamples kept, String... files) {
        assertThat(kept.failures())
                .extracting(
                        each -> each.label().replace("kept counterexample ", "").replace(project + "/", ""))
                .containsExactly(files);
        assertThat(kept.errors()).isEmpty();
        assertThat(kept.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "build/resources/resilience, src/resilience/resources",
        "build/resources/test/systems, src/test/resources/systems",
        "shared/target/classes, shared/src/main/resources",
        "target/test-classes, src/test/resources"
    })
    void aSourceReplacesItsCopy(String output, String source) throws Exception {
        String file = source + "/mine.counterexamples/new.yaml";
        write(output + "/mine.yaml", output + "/mine.counterexamples/deleted.yaml", source + "/mine.yaml", file);
        for (KeptCounterexamples kept : List.of(ofResource(output + "/mine.yaml"), ofFile(output + "/mine.yaml"))) {
            assertThat(kept.folder().path()).isEqualTo(project.resolve(file).getParent());
            assertTries(kept, file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"build/resources/gates", "out/test/resources", "bin/test"})
    void aResourceWithoutAKnownSourceKeepsItsFilesInTheWorkingFolder(String output) throws Exception {
        write(output + "/mine.yaml", output + "/mine.counterexamples/a.yaml", "wallet.counterexamples/b.yaml");
        KeptCounterexamples kept = ofResource(output + "/mine.yaml");
        assertThat(kept.folder().path()).isEqualTo(project.resolve("wallet.counterexamples"));
        assertTries(kept, output + "/mine.counterexamples/a.yaml", "wallet.counterexamples/b.yaml");
    }

    @ParameterizedTest
    @CsvSource({"target, pom.xml", "build, build.gradle", "build, build.gradle.kts", "out, src", "bin, pom.xml"})
    void aFolderIsABuildsOutputOnlyInAModule(String output, String buildFile) throws Exception {
        String file = output + "/imported/mine.yaml";
        write(file);
        assertThat(ofFile(file).folder().path()).isEqualTo(project.resolve(output + "/imported/mine.counterexamples"));
        write(buildFile);
        assertThat(ofFile(file).folder().path()).isEqualTo(project.resolve("wallet.counterexamples"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "systems/"})
    void aFolderInAJarIsRead(String parent) throws Exception {
        String system = parent + "mine.yaml";
        assertTries(ofJar(system));
        write("wallet.counterexamples/b.yaml");
        KeptCounterexamples kept = ofJar(system, parent + "mine.counterexamples/a.yaml");
        assertThat(kept.folder().path()).isEqualTo(project.resolve("wallet.counterexamples"));
        assertTries(
                kept, "shared systems.jar!/" + parent + "mine.counterexamples/a.yaml", "wallet.counterexamples/b.yaml");
        assertThat(ofJar(system, parent + "old.counterexamples/a.yaml").errors())
                .singleElement()
                .asString()
                .contains("systems.jar!/" + parent + "old.counterexamples belongs to no scenario");
    }

    @Test
    void aResourceHasTheSameWorkingFolderInEveryBuild() throws Exception {
        write("target/classes/mine.yaml", "src/main/resources/mine.yaml", "wallet.counterexamples/a.yaml");
        assertTries(ofResource("target/classes/mine.yaml"), "wallet.counterexamples/a.yaml");
    }

    @Test
    void aFolderWithoutItsScenarioFailsTheGate() throws Exception {
        write("gates/mine.yaml", "gates/mine.counterexamples/a.yaml", "gates/._old.counterexamples");
        write("gates/second.yml", "gates/second.counterexamples/a.yaml");
        write("gates/third.v2.json", "gates/third.v2.json.counterexamples/a.yaml");
        assertTries(ofFile("gates/mine.yaml"), "gates/mine.counterexamples/a.yaml");

        Files.move(project.resolve("gates/second.yml"), project.resolve("gates/renamed.yml"));
        for (String system : List.of("gates/mine.yaml", "gates/renamed.yml")) {
            assertThat(ofFile(system).errors())
                    .singleElement()
                    .asString()
                    .contains(project.resolve("gates/second.counterexamples") + " belongs to no scenario");
        }
    }

    @Test
    void aTextIgnoresAnotherSystemsFileOfItsPath() throws Exception {
        write("scenario.counterexamples/other.yaml", "wallet.counterexamples/own.yaml");
        Files.writeString(project.resolve("scenario.yaml"), SYSTEM.replace("wallet", "other"));
        KeptCounterexamples kept = ofFile("scenario.yaml");
        assertThat(kept.folder().path()).isEqualTo(project.resolve("wallet.counterexamples"));
        assertTries(kept, "wallet.counterexamples/own.yaml");
    }

    @Test
    void theWorkingFolderOnlyGetsAWarning() throws Exception {
        write("mine.yaml", "wallet.counterexamples/a.yaml");
        assertTries(read("-", null), "wallet.counterexamples/a.yaml");

        KeptCounterexamples beside = ofFile("mine.yaml");
        assertThat(beside.failures()).isEmpty();
        assertThat(beside.errors()).isEmpty();
        assertThat(beside.warnings()).singleElement().asString().contains("wallet.counterexamples");

        write("old.counterexamples/a.yaml");
        assertThat(read("-", null).warnings()).singleElement().asString().contains("old.counterexamples");
    }
}
