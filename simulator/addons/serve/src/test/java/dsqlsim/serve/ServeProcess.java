package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.ExternalTool;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The command as a process of its own on free loopback ports, with the options of the launcher. The property
 * dsqlsim.serve.jar names another build to run. */
final class ServeProcess implements AutoCloseable {
    /** It is null if the server runs in this JVM. */
    final Process process;

    final List<String> urls;
    final Path certificate;
    private final Path log;
    private final CompletableFuture<Integer> status;
    private final Runnable stopper;

    ServeProcess(Path folder, String... arguments) throws IOException, InterruptedException {
        this(true, folder, arguments);
    }

    /** Starts a server for a test that needs no process. It runs in this JVM. */
    static ServeProcess light(Path folder, String... arguments) throws IOException, InterruptedException {
        return new ServeProcess(false, folder, arguments);
    }

    ServeProcess(boolean forked, Path folder, String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("--port", "0"));
        words.addAll(List.of(arguments));
        if (!words.contains("--statement-limit")) {
            words.addAll(0, List.of("--statement-limit", "600")); // A busy machine can exceed the default.
        }
        log = Files.createTempFile(folder, "serve", ".log");
        if (forked) {
            words.addAll(0, launcher());
            process = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            status = process.onExit().thenApply(Process::exitValue);
            stopper = process::destroy;
        } else {
            PrintWriter writer = new PrintWriter(Files.newBufferedWriter(log), true);
            ServeMain main = new ServeMain(writer, writer);
            process = null;
            status = CompletableFuture.supplyAsync(
                            () -> main.run(words.toArray(String[]::new)), work -> new Thread(work).start())
                    .whenComplete((code, failure) -> writer.close());
            stopper = main::stop;
        }
        while (!output().contains("Ready.")) {
            assertThat(isAlive()).as(this::output).isTrue();
            Thread.sleep(20);
        }
        urls = Pattern.compile("postgresql://\\S+")
                .matcher(output())
                .results()
                .map(MatchResult::group)
                .toList();
        certificate = Path.of(output().replaceFirst("(?s).*CA certificate: (\\S+).*", "$1"));
    }

    /** The command line that starts {@code serve}, without its arguments. */
    static List<String> launcher() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xmn32m",
                "-XX:MarkSweepDeadRatio=0", // Otherwise a heap histogram counts dead objects as arrays.
                "-cp",
                System.getProperty("dsqlsim.serve.jar", System.getProperty("java.class.path")),
                ServeMain.class.getName()));
        if (Files.exists(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"))) {
            command.add(1, "-XX:+UseTransparentHugePages");
        }
        return command;
    }

    String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    int port(int region) {
        return URI.create(urls.get(region)).getPort();
    }

    /** Runs a client program, which must succeed, and returns its output. The test is skipped if the program is missing. */
    static String client(Map<String, String> environment, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().putAll(environment);
        tool(command[0]).require(ExternalTool.find(command[0]).isPresent() || Files.isExecutable(Path.of(command[0])));
        Process client = builder.start();
        client.getOutputStream().close();
        String output = new String(client.getInputStream().readAllBytes(), UTF_8);
        assertThat(client.waitFor()).as(output).isZero();
        return output;
    }

    private static ExternalTool tool(String program) {
        return switch (program) {
            case "psql" -> ExternalTool.PSQL;
            case "pgbench" -> ExternalTool.PGBENCH;
            case "node" -> ExternalTool.NODE;
            default -> ExternalTool.NODE_PACKAGES;
        };
    }

    boolean isAlive() {
        return !status.isDone();
    }

    /** Sends SIGTERM and returns the exit status. */
    int stop() {
        close();
        return status.join();
    }

    @Override
    public void close() {
        stopper.run();
        status.join();
    }
}
