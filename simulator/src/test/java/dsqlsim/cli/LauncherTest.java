package dsqlsim.cli;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.concurrent.TimeUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher's choice of Java and of a class cache changes no result. */
class LauncherTest {
    /** An older Java would exit with 1, as a failed scenario does. */
    @ParameterizedTest
    @CsvSource({"1.8.0_452, 70, Java 25 or newer", "17.0.15, 70, has 17.0.15", "25.0.3, 0, started", "26, 0, started"})
    void onlyAJavaThatIsNewEnoughStarts(String version, int status, String output, @TempDir Path folder)
            throws Exception {
        Files.createFile(folder.resolve("dsqlsim.jar"));
        // A version manager's shim has no file 'release'.
        writeTool(
                folder, "java", "[ $1 = -version ] && echo 'openjdk version \"" + version + "\"' >&2 || echo started");
        assertLaunch(folder, status, output);

        writeTool(folder, "java", "echo started");
        Files.writeString(folder.resolve("tools/release"), "JAVA_VERSION=\"" + version + "\"\n");
        assertLaunch(folder, status, output);
    }

    @ParameterizedTest
    @CsvSource({"3.8.7, 70, mvn is 3.8.7", "3.9.15, 70, Maven 3.10 or newer", "3.10.3, 0, started", "4.0.0, 0, started"
    })
    void onlyAMavenThatIsNewEnoughBuilds(String version, int status, String output, @TempDir Path folder)
            throws Exception {
        writeTool(folder, "java", "echo started");
        writeTool(folder, "mvn", "echo 'Apache Maven " + version + " (0123abcd)'");
        assertLaunch(folder, status, output);
    }

    @Test
    void aStubWithoutAJavaIsRefused(@TempDir Path folder) throws Exception {
        writeTool(folder, "java", "echo 'No Java runtime is present.' >&2; exit 1");
        assertLaunch(folder, 70, "does not start");
    }

    @Test
    void aJarFromTheFutureGetsItsCacheOnlyOnce(@TempDir Path folder) throws Exception {
        Files.setLastModifiedTime(Files.createFile(folder.resolve("dsqlsim.jar")), FileTime.from(36_500, DAYS));
        writeTool(folder, "java", """
                case "$*" in *AOTMode=create*)
                    echo created >> "$JAVA_HOME/log"
                    for each; do case "$each" in -XX:AOTCache=*) echo classes > "${each#*=}" ;; esac; done
                esac
                echo "$*"
                """);

        assertLaunch(folder, 0, "-XX:AOTCache=");
        assertLaunch(folder, 0, "-XX:AOTCache=");

        assertThat(folder.resolve("tools/log")).hasContent("created");
    }

    private static void writeTool(Path folder, String name, String script) throws IOException {
        Path tool = Files.createDirectories(folder.resolve("tools/bin")).resolve(name);
        Files.writeString(tool, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
    }

    private static void assertLaunch(Path folder, int status, String output) throws Exception {
        Path launcher = Files.copy(Path.of("../dsqlsim"), folder.resolve("dsqlsim"), REPLACE_EXISTING);
        ProcessBuilder builder = new ProcessBuilder("bash", launcher.toString(), "--version").redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", folder.resolve("tools").toString());
        builder.environment().put("PATH", folder.resolve("tools/bin") + ":" + System.getenv("PATH"));
        builder.environment().put("DSQLSIM_PREPARE", "1");

        Process process = builder.start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains(output);
        assertThat(process.waitFor()).isEqualTo(status);
    }

    /** Java 25 would run the classes of the replaced jar, whose time an unpacked archive restores. */
    @Test
    @Tag("slow")
    void aCacheIsUsedOnlyWithItsOwnJar(@TempDir Path folder) throws Exception {
        Files.copy(Path.of("../dsqlsim"), folder.resolve("dsqlsim"));
        writeJar(folder, OldProgram.class);
        Path log = folder.resolve("loaded");

        assertThat(launch(folder, "-Xlog:class+load:file=" + log)).endsWith("old\n");
        assertThat(log).content().contains("OldProgram source: shared objects file");
        assertThat(launch(folder, "-Xshare:off")).endsWith("old\n");

        Path cache;
        try (Stream<Path> files = Files.list(folder)) {
            cache = files.filter(each -> each.toString().endsWith(".aot")).collect(onlyElement());
        }
        Files.delete(cache);
        Files.writeString(cache, "damaged");
        assertThat(launch(folder, "-Xmx64m")).endsWith("old\n").hasLineCount(2);

        writeJar(folder, NewProgram.class);
        assertThat(launch(folder, "-Xmx64m")).endsWith("new\n");
        assertThat(cache).doesNotExist();
    }

    private static void writeJar(Path folder, Class<?> program) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, program.getName());
        String name = program.getName().replace('.', '/') + ".class";
        Path file = folder.resolve("dsqlsim.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest);
                InputStream bytes = program.getResourceAsStream("/" + name)) {
            jar.putNextEntry(new JarEntry(name));
            bytes.transferTo(jar);
        }
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    }

    private static String launch(Path folder, String javaOption) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("bash", "dsqlsim").directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JAVA_TOOL_OPTIONS", javaOption);
        builder.environment().put("DSQLSIM_PREPARE", "1");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    static final class OldProgram {
        private OldProgram() {}

        public static void main(String[] arguments) {
            System.out.println("old");
        }
    }

    static final class NewProgram {
        private NewProgram() {}

        public static void main(String[] arguments) {
            System.out.println("new");
        }
    }
}
