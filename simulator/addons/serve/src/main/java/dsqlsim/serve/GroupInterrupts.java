package dsqlsim.serve;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;

/**
 * Tells a SIGINT to the whole process group, such as a terminal's Ctrl-C, from one to this process alone. Java does not reveal the
 * target of a signal, so an idle shell in the same group prints a line for each SIGINT that it gets.
 */
final class GroupInterrupts implements AutoCloseable {
    /** It also ends when standard input closes, and so does not outlive a killed JVM. */
    private static final String SCRIPT = "trap 'got=1; echo' INT; while got=; read -r _ || [ \"$got\" ]; do :; done";

    private static final Duration REPORT_WAIT = Duration.ofMillis(500);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Process shell;

    GroupInterrupts() throws IOException {
        shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT)
                .redirectError(Redirect.DISCARD)
                .start();
    }

    /** Returns true if the group got the SIGINT that this process has just received. Call it once for each SIGINT. */
    boolean reachedGroup() {
        InputStream lines = shell.getInputStream();
        long deadline = System.nanoTime() + REPORT_WAIT.toNanos();
        try {
            while (lines.available() == 0) {
                if (System.nanoTime() - deadline > 0) {
                    return false;
                }
                Uninterruptibles.sleepUninterruptibly(POLL);
            }
            return lines.read() >= 0;
        } catch (IOException e) {
            return false; // The shell has ended.
        }
    }

    @Override
    public void close() {
        shell.destroyForcibly().onExit().join();
    }
}
