package dsqlsim.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher refuses a Java that cannot load the jar. That Java would exit with 1, as a failed scenario does. */
class LauncherTest {
    @ParameterizedTest
    @CsvSource({"1.8.0_452, 70, Java 25 or newer", "17.0.15, 70, has 17.0.15", "25.0.3, 0, started", "26, 0, started"})
    void onlyAJavaThatIsNewEnoughStarts(String version, int status, String output, @TempDir Path folder)
            throws Exception {
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho started\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"" + version + "\"\n");
        Files.createFile(folder.resolve("dsqlsim.jar"));
        Path launcher = Files.copy(Path.of("../dsqlsim"), folder.resolve("dsqlsim"));
        ProcessBuilder builder = new ProcessBuilder("bash", launcher.toString(), "--version").redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().put("DSQLSIM_PREPARE", "1");

        Process process = builder.start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains(output);
        assertThat(process.waitFor()).isEqualTo(status);
    }
}
