package dsqlsim.spark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A master and workers of Spark on this machine, each a process of its own, begun as the documentation says. */
final class LocalCluster implements AutoCloseable {
    private static final Path SCRIPT = Path.of("spark").toAbsolutePath();
    private static final Path JOB = Path.of("target", "dsqlsim-spark.jar").toAbsolutePath();
    private static final Pattern MASTER = Pattern.compile("Starting Spark master at (spark://\\S+)");
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    /** Short-lived JVMs do not repay the optimising compiler, and a busy machine can exceed Spark's default timeouts. */
    private static final String JVM_OPTIONS = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dspark.ui.enabled=false"
            + " -Dspark.network.timeout=900s -Dspark.worker.timeout=900 -Dspark.executor.heartbeatInterval=120s";

    private final Path folder;
    private final List<Process> processes = new ArrayList<>();
    private String master = "";

    /** Begins with a master alone. */
    LocalCluster(Path folder) throws IOException, InterruptedException {
        this.folder = Files.createDirectories(folder);
        Process process = start("master", SCRIPT.toString(), "master");
        await(() -> MASTER.matcher(log("master")).find() || !process.isAlive(), "a master");
        Matcher found = MASTER.matcher(log("master"));
        if (!found.find()) {
            throw new IllegalStateException(log("master"));
        }
        master = found.group(1);
    }

    /** Another worker, with one processor. */
    Process worker(String name) throws IOException {
        return start(name, SCRIPT.toString(), "worker");
    }

    /** A command as a job: its driver. */
    Process submit(String name, String... command) throws IOException {
        return start(name, with(List.of(SCRIPT.toString(), "submit"), command));
    }

    /** A command without the cluster, from the same jar. */
    Process local(String name, String... command) throws IOException {
        return start(name, with(List.of(java().toString(), "-cp", JOB.toString(), "dsqlsim.cli.Main"), command));
    }

    private static String[] with(List<String> first, String... then) {
        List<String> all = new ArrayList<>(first);
        all.addAll(List.of(then));
        return all.toArray(String[]::new);
    }

    private static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    private Process start(String name, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("SPARK_MASTER_PORT", "0"); // Any that is free.
        builder.environment()
                .put("SPARK_WORKER_DIR", folder.resolve("work-" + name).toString());
        builder.environment().put("MASTER", master);
        builder.environment().put("JAVA_TOOL_OPTIONS", JVM_OPTIONS); // Executors inherit the variable.
        builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile());
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    /** Everything that a process has said. */
    String log(String name) {
        try {
            return Files.readString(folder.resolve(name + ".log"));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits until something is so. */
    static void await(BooleanSupplier so, String what) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!so.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("waited in vain for " + what);
            }
            Thread.sleep(50);
        }
    }

    /** Ends a process at once, with those that it started: a worker takes its executor along. */
    static void kill(Process process) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    @Override
    public void close() {
        processes.forEach(LocalCluster::kill);
    }
}
