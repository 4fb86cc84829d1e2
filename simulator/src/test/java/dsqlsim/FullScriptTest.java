package dsqlsim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/full --stale} omits a part only after a complete pass on the same sources. A script stands in for Maven. */
@Tag("external")
@DisabledOnOs(OS.WINDOWS)
class FullScriptTest {
    @TempDir
    private Path project;

    @BeforeEach
    void createProject() throws IOException {
        for (String script : List.of(".ci/full", ".ci/part-state")) {
            write(script, Files.readString(Path.of("..", script)));
        }
        write("reports/src/test/java/answers/AnswerTest.java", "@FullOnly");
        write("simulator/src/test/java/run/ModelTest.java", "@FullOnly");
        write("scenarios/one.yaml", "");
        assertThat(write("mvn", "#!/bin/sh\neval \"$MAVEN\"").toFile().setExecutable(true))
                .isTrue();
    }

    @Test
    void aPassHoldsUntilTheSourcesChange() throws Exception {
        assertThat(full("false", "--list")).containsPattern("model +not run");
        full("true", "model");
        assertThat(full("true", "--stale model answers")).contains("== answers").doesNotContain("== model");
        assertThat(full("false", "--list")).containsPattern("model +PASS");
        assertThat(full("false", "--list --large")).containsPattern("model +stale");

        write("scenarios/one.yaml", "changed");
        assertThat(full("true", "--stale model")).contains("== model");
    }

    @Test
    void aFailureOrAnInterruptionReplacesAPass() throws Exception {
        for (String maven : List.of("false", "kill $PPID", "echo '[ERROR] Tests run: 2, Failures: 1'")) {
            full("true", "model");
            full(maven, "model");
            assertThat(full("true", "--stale model")).as(maven).contains("== model");
        }
    }

    @Test
    void aPartialRunIsNoPass() throws Exception {
        assertThat(full("true", "model -DskipTests")).contains("Not recorded");
        assertThat(full("touch added.yaml", "--stale model")).contains("the sources changed");
        Files.delete(project.resolve("added.yaml"));
        assertThat(full("false", "--list --stale")).containsPattern("model +INCOMPLETE");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).getParent());
        return Files.writeString(project.resolve(name), text);
    }

    /** Runs the script with a shell command in place of Maven, and returns the output. */
    private String full(String maven, String arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(("bash .ci/full " + arguments).split(" ", -1))
                .directory(project.toFile())
                .redirectErrorStream(true);
        builder.environment().put("PATH", project + File.pathSeparator + System.getenv("PATH"));
        builder.environment().put("MAVEN", maven);
        builder.environment().remove("MAVEN_ARGS");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
