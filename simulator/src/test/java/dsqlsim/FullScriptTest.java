package dsqlsim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dsqlsim.testing.Campaign;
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

/** {@code .ci/full --stale} omits a part only after a complete pass on what it reads. Scripts stand in for Maven and {@code .ci/test}. */
@Tag("external")
@DisabledOnOs(OS.WINDOWS)
class FullScriptTest {
    @TempDir
    private Path project;

    @BeforeEach
    void createProject() throws IOException {
        for (String script : List.of(".ci/full", ".ci/parts", ".ci/part-state")) {
            write(script, Files.readString(Path.of("..", script)));
        }
        write("reports/pom.xml", "<artifactId>dsqlsim-reports");
        write("reports/src/test/java/dsqlsim/answers/AnswerTest.java", "@FullOnly");
        write("simulator/pom.xml", "<artifactId>dsqlsim-simulator <artifactId>dsqlsim-reports");
        write("simulator/src/test/java/dsqlsim/run/ModelTest.java", "@FullOnly");
        write("simulator/src/test/java/dsqlsim/cli/PageTest.java", "@FullOnly Path.of(\"../docs\")");
        write("simulator/src/test/java/dsqlsim/PlantedTest.java", "@FullOnly");
        write("scenarios/one.yaml", "");
        writeScript("mvn", "echo Maven >> target/calls");
        writeScript(".ci/test", "echo \"$*\" >> target/calls; eval \"$TESTS\"");
    }

    @Test
    void oneBuildAndOnePrintedSeedServeAllParts() throws Exception {
        String output = full("true", "model answers mutants");

        String seed = output.replaceAll("(?s).*add --seed (\\d+).*", "$1");
        List<String> calls = Files.readAllLines(project.resolve("target/calls"));
        assertThat(calls).hasSize(4).startsWith("Maven");
        assertThat(calls.subList(1, 4)).allMatch(each -> each.contains("-D" + Campaign.SEED_OPTION + "=" + seed + " "));
        assertThat(output).endsWith("status 0");
        assertThat(full("false", "--list --seed " + seed)).containsPattern("model +PASS");
        assertThat(full("false", "--list --seed=0")).containsPattern("model +stale");
    }

    @Test
    void aBadArgumentIsRefusedBeforeTheBuild() throws Exception {
        for (String each : List.of("--seed 2001", "--lost", "mod", "-list", "-D" + Campaign.SEED_OPTION + "=7")) {
            assertThat(full("true", each)).as(each).endsWith("status 2");
        }
        assertThat(project.resolve("target")).doesNotExist();
    }

    /** Each of the first two parts ends only when the other has begun. */
    @Test
    void twoWorkersTakeTheMutantsAndThenTheLongestPart() throws Exception {
        write("target/full/answers.seconds", "5");
        write("target/full/model.seconds", "50");

        full("until [ $(wc -l < target/calls) -ge 3 ]; do sleep 0.05; done", "answers model mutants");

        assertThat(Files.readAllLines(project.resolve("target/calls")))
                .hasSize(4)
                .last(STRING)
                .endsWith("AnswerTest");
    }

    @Test
    void aChangeOutdatesOnlyThePartsThatReadIt() throws Exception {
        String parts = "answers model commands";
        full("true", parts);

        write("docs/page.md", "changed");
        write("docs/images/report.png", "changed");
        assertThat(stale(parts)).containsExactly("commands");
        write("simulator/src/main/java/Main.java", "changed");
        assertThat(stale(parts)).containsExactly("commands", "model");
        full("true", "--stale " + parts);
        write("reports/src/main/java/Page.java", "changed");
        assertThat(stale(parts)).containsExactly("commands", "answers", "model");
        full("true", parts);
        write("docs/quickstart.yaml", "changed");
        assertThat(stale(parts)).containsExactly("commands", "answers", "model");
    }

    @Test
    void aFailedBuildRunsNoPart() throws Exception {
        full("true", "model");
        writeScript("mvn", "false");

        assertThat(full("true", "model")).doesNotContain("== model").endsWith("status 1");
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
        for (String tests : List.of("false", "kill $PPID")) {
            full("true", "model");
            assertThat(full(tests, "model")).as(tests).endsWith("status 1");
            assertThat(stale("model")).as(tests).containsExactly("model");
        }
    }

    @Test
    void aPartialRunIsNoPass() throws Exception {
        assertThat(full("true", "model -DskipTests")).contains("Not recorded");
        assertThat(full("touch added.yaml", "--stale model")).contains("the sources changed");
        Files.delete(project.resolve("added.yaml"));
        assertThat(full("false", "--list --stale")).containsPattern("model +INCOMPLETE");
    }

    private List<String> stale(String parts) throws IOException, InterruptedException {
        return full("false", "--list --stale " + parts)
                .lines()
                .map(line -> line.replaceFirst(" .*", ""))
                .filter(word -> !word.equals("status"))
                .toList();
    }

    private void writeScript(String name, String commands) throws IOException {
        assertThat(write(name, "#!/bin/sh\n" + commands).toFile().setExecutable(true))
                .isTrue();
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).getParent());
        return Files.writeString(project.resolve(name), text);
    }

    /** Runs the script with a shell command in place of the tests, and returns the output and the exit status. */
    private String full(String tests, String arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(("bash .ci/full " + arguments).split(" ", -1))
                .directory(project.toFile())
                .redirectErrorStream(true);
        builder.environment().put("PATH", project + File.pathSeparator + System.getenv("PATH"));
        builder.environment().put("TESTS", tests);
        builder.environment().remove("MAVEN_ARGS");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output + "status " + process.waitFor();
    }
}
