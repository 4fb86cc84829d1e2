package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A process and all that it starts, including daemons whose parent has exited.
 *
 * <p>A process group of its own would take the terminal from the process, and daemons leave it anyway. The members therefore carry a
 * mark: a huge, random soft limit on the resident set. Linux does not enforce this limit, every child inherits it, and /proc shows it.
 * Other systems depend on regular calls of {@link #members}, which remembers the descendants that it has seen.
 */
final class ProcessFamily {
    private static final String MARK_AND_RUN = "ulimit -S -m \"$1\" 2> /dev/null; shift; exec \"$@\"";
    private static final long MARK_KIBIBYTES_MIN = 1L << 40;
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration KILL_WAIT = Duration.ofSeconds(5);
    private static final boolean HAS_PROC = Files.exists(Path.of("/proc/self/limits"));

    final Process leader;

    private final Pattern mark;
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    /** Starts a command with this process's standard streams and with exactly the given environment. */
    ProcessFamily(List<String> command, Map<String, String> environment) throws IOException {
        long kibibytes = MARK_KIBIBYTES_MIN + new SecureRandom().nextLong(MARK_KIBIBYTES_MIN);
        mark = Pattern.compile("Max resident set +" + kibibytes * 1024 + " ");
        List<String> words =
                new ArrayList<>(List.of("/bin/sh", "-c", MARK_AND_RUN, "dsqlsim", String.valueOf(kibibytes)));
        // Some shells drop variables with names such as spring.profiles.active, so env restores them.
        List<String> dropped = environment.keySet().stream()
                .filter(name -> !name.matches("[A-Za-z_]\\w*"))
                .map(name -> name + "=" + environment.get(name))
                .toList();
        if (!dropped.isEmpty() && !command.get(0).contains("=")) {
            words.addAll(List.of("/usr/bin/env", "--"));
            words.addAll(dropped);
        }
        words.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(words).inheritIO();
        // Unchanged values stay as they are, because Java may be unable to encode them again.
        builder.environment().keySet().removeIf(name -> !environment.containsKey(name));
        environment.forEach((name, value) -> {
            if (!value.equals(System.getenv(name))) {
                builder.environment().put(name, value);
            }
        });
        leader = builder.start();
        known.add(leader.toHandle());
    }

    /** Returns true if {@link #members} finds a daemon only if it is called regularly. */
    static boolean needsPolling() {
        return !HAS_PROC;
    }

    /** Returns the members that are still running. */
    synchronized List<ProcessHandle> members() {
        if (HAS_PROC) {
            ProcessHandle.allProcesses()
                    .filter(each -> mark.matcher(procFile(each, "limits")).find())
                    .forEach(known::add);
        }
        known.removeIf(each -> !isRunning(each));
        List.copyOf(known).forEach(each -> each.descendants().forEach(known::add));
        return known.stream().filter(ProcessFamily::isRunning).toList();
    }

    /** Sends a signal such as {@code INT} to the members. {@code reachedGroup} leaves out those in this process's group. */
    void signal(String name, boolean reachedGroup) {
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", "kill -s \"$0\" \"$@\"", name));
        String ownGroup = groupOf(ProcessHandle.current());
        List<ProcessHandle> members = members().stream()
                .filter(each -> !reachedGroup || !groupOf(each).equals(ownGroup))
                .toList();
        members.forEach(each -> words.add(String.valueOf(each.pid())));
        try {
            new ProcessBuilder(words)
                    .redirectError(Redirect.DISCARD)
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            members.forEach(ProcessHandle::destroy);
        }
    }

    /** Sends SIGTERM to all members, and kills those that still run after {@code grace}. */
    void end(Duration grace) {
        List<ProcessHandle> members = members();
        members.forEach(ProcessHandle::destroy);
        long deadline = System.nanoTime() + grace.toNanos();
        while (members.stream().anyMatch(ProcessFamily::isRunning) && System.nanoTime() - deadline < 0) {
            Uninterruptibles.sleepUninterruptibly(POLL);
        }
        kill();
    }

    /** Kills all members, and those that they start meanwhile. */
    void kill() {
        long deadline = System.nanoTime() + KILL_WAIT.toNanos();
        for (List<ProcessHandle> left = members();
                !left.isEmpty() && System.nanoTime() - deadline < 0;
                left = members()) {
            left.forEach(ProcessHandle::destroyForcibly);
            Uninterruptibles.sleepUninterruptibly(POLL);
        }
    }

    /** Java counts a zombie as alive, and a container may have no process that reaps it. */
    static boolean isRunning(ProcessHandle process) {
        String status = procFile(process, "stat");
        return process.isAlive() && !status.startsWith(") Z", status.lastIndexOf(')'));
    }

    /** Returns the id of a process's group, or an empty text if it is unknown. */
    private static String groupOf(ProcessHandle process) {
        return procFile(process, "stat").replaceFirst("(?s).*\\) \\S+ \\d+ (\\d+) .*", "$1");
    }

    private static String procFile(ProcessHandle process, String name) {
        try {
            return Files.readString(Path.of("/proc", String.valueOf(process.pid()), name), ISO_8859_1);
        } catch (IOException e) {
            return ""; // The process has ended, or the system has no /proc.
        }
    }
}
