package dsqlsim.cli;

import dsqlsim.confirm.SeedProgress;
import dsqlsim.scenario.Scenario;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the outcome of the stated runs when the first further run starts, and then counts the seeds. */
final class SeedCounter {
    /** A log gets the count after this time without a line. A terminal redraws it for each seed. */
    private static final long LOG_NANOS = Duration.ofSeconds(30).toNanos();

    private final PrintWriter to;
    private final String name;
    private final LongSupplier clock;
    private final boolean watched;
    private boolean begun;
    private long loggedNanos;

    SeedCounter(PrintWriter to, String name, LongSupplier clock, boolean watched) {
        this.to = to;
        this.name = name;
        this.clock = clock;
        this.watched = watched;
    }

    /** Returns a counter on standard error. With {@code quiet}, it prints nothing. */
    static SeedCounter of(CommandSpec spec, Scenario scenario, boolean quiet) {
        PrintWriter to = quiet
                ? new PrintWriter(Writer.nullWriter())
                : spec.commandLine().getErr();
        return new SeedCounter(to, scenario.name(), System::nanoTime, Terminal.isWatched());
    }

    /**
     * Returns the receiver of one confirmation.
     *
     * @param outcome gives the sentences on the stated runs
     * @param part precedes the count, such as {@code "point 2 of 6, "}
     */
    SeedProgress of(Supplier<String> outcome, String part) {
        return (finished, planned) -> show(outcome, "confirming: " + part + finished + " of " + planned + " seeds");
    }

    private synchronized void show(Supplier<String> outcome, String count) {
        long now = clock.getAsLong();
        if (!begun) {
            begun = true;
            loggedNanos = now;
            close(); // The progress of the stated runs can still be there.
            Output.error(to, SeedProgress.announcement(name, outcome.get()));
        }
        if (watched) {
            to.print(Terminal.CLEAR_LINE + count);
            to.flush();
        } else if (now - loggedNanos >= LOG_NANOS) {
            loggedNanos = now;
            Output.error(to, count);
        }
    }

    /** Removes the count from a terminal. */
    synchronized void close() {
        if (watched && begun) {
            to.print(Terminal.CLEAR_LINE);
            to.flush();
        }
    }
}
