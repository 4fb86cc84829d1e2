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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher's choice of Java, of a collector and of a class cache changes no result. */
class LauncherTest {
    /** A Java that writes a class cache, and prints its arguments. */
    private static final String CACHING_JAVA = """
            case "$*" in *AOTMode=create*)
                echo created >> "$JAVA_HOME/log"
                for each; do case "$each" in -XX:AOTCache=*) echo classes > "${each#*=}" ;; esac; done
            esac
            echo "$*"
            """;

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
        assertThat(launchStub(folder, "--version", "", 70)).contains("does not start", "No Java runtime is present.");
    }

    @Test
    void aJarFromTheFutureGetsItsCacheOnlyOnce(@TempDir Path folder) throws Exception {
        Files.setLastModifiedTime(Files.createFile(folder.resolve("dsqlsim.jar")), FileTime.from(36_500, DAYS));
        writeTool(folder, "java", CACHING_JAVA);

        assertLaunch(folder, 0, "-XX:AOTCache=");
        assertLaunch(folder, 0, "-XX:AOTCache=");

        assertThat(folder.resolve("tools/log")).hasContent("created");
    }

    @Test
    void aDamagedCacheAndThatOfAnotherJarAreReplaced(@TempDir Path folder) throws Exception {
        Path jar = Files.setLastModifiedTime(Files.createFile(folder.resolve("dsqlsim.jar")), FileTime.fromMillis(0));
        writeTool(folder, "java", CACHING_JAVA);
        assertLaunch(folder, 0, "-XX:AOTCache=");

        Path cache = cacheIn(folder);
        for (String damaged : List.of("CLASSES\n", "")) {
            Files.writeString(cache, damaged);
            assertLaunch(folder, 0, "-XX:AOTCache=");
            assertThat(cache).hasContent("classes");
        }

        Files.setLastModifiedTime(Files.writeString(jar, "new"), FileTime.fromMillis(0));
        assertLaunch(folder, 0, "-XX:AOTCache=");
        assertThat(cacheIn(folder)).isNotEqualTo(cache);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "serve", "drill"})
    void everyCommandYieldsToTheUsersOptions(String command, @TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("dsqlsim.jar"));
        Files.createDirectory(folder.resolve("serve"));
        writeTool(folder, "java", """
                case "$JAVA_TOOL_OPTIONS $*" in *G1GC*SerialGC* | -Xmx4gb*) echo refused; exit 1 ;; esac
                """ + CACHING_JAVA);
        Files.writeString(folder.resolve("tools/release"), "JAVA_VERSION=\"25\"\n");

        String tuned = launchStub(folder, command, "", 0);
        assertThat(tuned).contains("SerialGC");
        if (command.equals("drill")) {
            assertThat(tuned).doesNotContain("HugePages");
        }
        assertThat(launchStub(folder, command, "-Xmx4g", 0)).contains("SerialGC");
        assertThat(launchStub(folder, command, "-XX:+UseG1GC", 0))
                .contains("dsqlsim.jar")
                .doesNotContain("SerialGC");
        assertThat(launchStub(folder, command, "-Xmx4gb", 70)).contains("does not start", "refused");
    }

    /** The option for shared classes keeps the launcher from creating a cache. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC, 0, old",
        "JDK_JAVA_OPTIONS, -XX:+UseZGC, 0, old",
        "_JAVA_OPTIONS, -XX:+UseParallelGC, 0, old",
        "JAVA_TOOL_OPTIONS, -Xmx4gb, 70, Invalid maximum heap size"
    })
    void aRealJavaStartsOrExitsWith70(String variable, String option, int status, String output, @TempDir Path folder)
            throws Exception {
        writeJar(folder, OldProgram.class);
        Map<String, String> environment =
                Map.of("JAVA_HOME", System.getProperty("java.home"), variable, option + " -Xshare:auto");
        assertThat(launch(folder, "run", environment, status)).contains(output).doesNotContain("[warning]");
    }

    @Test
    @Tag("slow")
    void aDamagedJarExitsWith70(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("dsqlsim.jar"), "damaged");
        assertThat(launch(folder, "run", Map.of("JAVA_HOME", System.getProperty("java.home")), 70))
                .contains("corrupt jarfile");
    }

    private static Path cacheIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(each -> each.toString().endsWith(".aot")).collect(onlyElement());
        }
    }

    private static void writeTool(Path folder, String name, String script) throws IOException {
        Path tool = Files.createDirectories(folder.resolve("tools/bin")).resolve(name);
        Files.writeString(tool, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
    }

    private static void assertLaunch(Path folder, int status, String output) throws Exception {
        assertThat(launchStub(folder, "--version", "", status)).contains(output);
    }

    private static String launchStub(Path folder, String command, String javaOption, int status) throws Exception {
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                folder.resolve("tools").toString(),
                "PATH",
                folder.resolve("tools/bin") + ":" + System.getenv("PATH"),
                "JAVA_TOOL_OPTIONS",
                javaOption);
        return launch(folder, command, environment, status);
    }

    /** Java 25 would run the classes of the replaced jar, whose time an unpacked archive restores. */
    @Test
    @Tag("long")
    void aCacheIsUsedOnlyWholeAndWithItsOwnJar(@TempDir Path folder) throws Exception {
        writeJar(folder, OldProgram.class);
        Path log = folder.resolve("loaded");

        assertThat(launch(folder, "-XX:+UseG1GC -Xlog:class+load:file=" + log)).endsWith("old\n");
        assertThat(log).content().contains("OldProgram source: shared objects file");
        assertThat(launch(folder, "-Xshare:off")).endsWith("old\n");

        // The end of a cache has the objects, which Java's own verification cannot skip.
        Path cache = cacheIn(folder);
        byte[] bytes = Files.readAllBytes(cache);
        Arrays.fill(bytes, bytes.length - 100_000, bytes.length, (byte) 0);
        Files.delete(cache);
        Files.write(cache, bytes);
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

    private static String launch(Path folder, String javaOption) throws Exception {
        String home = System.getProperty("java.home");
        return launch(folder, "run", Map.of("JAVA_HOME", home, "JAVA_TOOL_OPTIONS", javaOption), 0);
    }

    private static String launch(Path folder, String command, Map<String, String> environment, int status)
            throws Exception {
        Files.copy(Path.of("../dsqlsim"), folder.resolve("dsqlsim"), REPLACE_EXISTING);
        ProcessBuilder builder = new ProcessBuilder("bash", "dsqlsim", command)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.endsWith("_OPTIONS"));
        builder.environment().putAll(environment);
        builder.environment().put("DSQLSIM_PREPARE", "1");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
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
