package dsqlsim.serve;

import com.google.common.base.Splitter;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The command after {@code --}, which runs while the cluster is served. Any thread may send it a signal. */
final class ClientCommand implements AutoCloseable {
    static final int NOT_EXECUTABLE = 126;
    static final int NOT_FOUND = 127;

    /** After a signal, the command has this long to clean up. */
    private static final long SIGNAL_GRACE_SECONDS = 10;
    /** Processes that outlive the command have this long between SIGTERM and SIGKILL. */
    private static final Duration LEFTOVER_GRACE = Duration.ofSeconds(2);

    private static final Duration POLL = Duration.ofMillis(200);

    private final List<String> words;
    /** Null until the command has started. */
    private @Nullable ProcessFamily family;
    /** Null until the command has started. */
    private @Nullable GroupInterrupts interrupts;
    /** The first signal that was received, or null. */
    private @Nullable StopSignal received;

    ClientCommand(List<String> words) {
        this.words = words;
    }

    /** Returns 0 if a shell can start a program, and otherwise the status that it would give. */
    static int lookUp(String program) {
        String directories = System.getenv().getOrDefault("PATH", "/usr/local/bin:/usr/bin:/bin");
        List<Path> candidates = program.contains("/")
                ? List.of(Path.of(program))
                : Splitter.on(':')
                        .splitToStream(directories)
                        .map(directory -> Path.of(directory, program))
                        .filter(Files::isRegularFile)
                        .toList();
        if (candidates.stream().anyMatch(each -> Files.isRegularFile(each) && Files.isExecutable(each))) {
            return 0;
        }
        return candidates.stream().anyMatch(Files::exists) ? NOT_EXECUTABLE : NOT_FOUND;
    }

    /** Starts the command, unless a signal has come. {@code ended} runs when it and all that it started have ended. */
    synchronized void start(Map<String, String> environment, Runnable ended) throws IOException {
        if (received != null) {
            ended.run();
            return;
        }
        interrupts = new GroupInterrupts();
        ProcessFamily started = new ProcessFamily(words, environment);
        family = started;
        Thread watcher = new Thread(() -> watch(started, ended), "dsqlsim command");
        watcher.setDaemon(true);
        watcher.start();
    }

    private static void watch(ProcessFamily started, Runnable ended) {
        try {
            while (ProcessFamily.needsPolling() && started.leader.isAlive()) {
                started.members();
                Uninterruptibles.sleepUninterruptibly(POLL);
            }
            started.leader.onExit().join();
            started.end(LEFTOVER_GRACE);
        } finally {
            ended.run();
        }
    }

    /** Passes a signal on, and kills the command if it does not end in time. Returns false if the command has not started. */
    synchronized boolean signal(StopSignal signal) {
        if (received == null) {
            received = signal;
        }
        ProcessFamily running = family;
        GroupInterrupts group = interrupts;
        if (running == null || group == null) {
            return false;
        }
        after(0, () -> passOn(signal, running, signal == StopSignal.INT && group.reachedGroup()));
        return true;
    }

    /**
     * No process gets a signal twice, because many programs skip their clean-up on a second SIGINT. At a terminal, Ctrl-C need not end
     * the command: psql only cancels its query.
     */
    @SuppressWarnings("SystemConsoleNull") // Without a terminal, Java 25 has no console.
    private static void passOn(StopSignal signal, ProcessFamily running, boolean reachedGroup) {
        running.signal(signal.name(), reachedGroup);
        if (!reachedGroup || System.console() == null) {
            after(SIGNAL_GRACE_SECONDS, running::kill);
        }
    }

    private static void after(long seconds, Runnable action) {
        CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run)
                .execute(action);
    }

    /** Returns the exit status of the whole process, given that of the server. A failure of the command comes first. */
    synchronized int status(int serverStatus) {
        if (family == null) {
            return received == null ? serverStatus : received.exitStatus();
        }
        return family.leader.isAlive() || family.leader.exitValue() == 0 ? serverStatus : family.leader.exitValue();
    }

    /** Returns true if a signal came before the command could start. */
    synchronized boolean wasCancelled() {
        return family == null && received != null;
    }

    /** Ends the command, which still runs only if the server has failed. */
    @Override
    public synchronized void close() {
        if (family != null) {
            family.end(LEFTOVER_GRACE);
        }
        if (interrupts != null) {
            interrupts.close();
        }
    }
}
