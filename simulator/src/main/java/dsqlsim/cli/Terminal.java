package dsqlsim.cli;

import dsqlsim.run.estimate.RunSize;
import dsqlsim.scenario.Scenario;
import java.io.Console;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleConsumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * The properties of the terminal that output goes to. The launcher knows for certain and says so in system properties; without it
 * Java is asked.
 */
final class Terminal {
    static final String CLEAR_LINE = "\r\033[K";

    private static final int USUAL_WIDTH = 100;
    private static final int WIDEST = 160;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\n\\t]]");

    private Terminal() {}

    /** True if results go to somebody who sees colours. */
    static boolean hasColours() {
        String refused = System.getenv("NO_COLOR");
        return is("out") && (refused == null || refused.isEmpty()) && !"dumb".equals(System.getenv("TERM"));
    }

    /** True if somebody watches standard error. */
    static boolean isWatched() {
        return is("err");
    }

    /** True if results are seen on a terminal, so that lines longer than {@link #width} are broken by somebody. */
    static boolean hasWidth() {
        return is("out");
    }

    /** Characters in a line. */
    static int width() {
        String columns = System.getProperty("dsqlsim.columns", "");
        boolean known = columns.matches("[1-9][0-9]{0,4}");
        return known ? Math.min(WIDEST, Integer.parseInt(columns)) : USUAL_WIDTH;
    }

    /** The name by which the user calls this program. */
    static String command() {
        return System.getProperty("dsqlsim.command", "dsqlsim");
    }

    /** Makes user text safe to print on one line: a line break becomes a space, and other control characters become '?'. */
    static String safe(String text) {
        return safeLines(text.replace('\n', ' ').replace('\t', ' '));
    }

    /** Replaces control characters and bidirectional overrides with '?', and keeps line breaks and tabs. */
    static String safeLines(String text) {
        return CONTROL.matcher(text.replace("\r\n", "\n")).replaceAll("?");
    }

    @SuppressWarnings("SystemConsoleNull") // Without a terminal, the console is null by default.
    private static boolean is(String stream) {
        String known = System.getProperty("dsqlsim.terminals");
        if (known != null) {
            return List.of(known.strip().split(" ")).contains(stream);
        }
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /** Says how far a run is and how long it will still take: on a terminal in one line all the time; in a log, if that is long, now and then. */
    static final class Progress implements DoubleConsumer {
        private static final long PATIENCE_NANOS = Duration.ofMillis(500).toNanos();
        private static final long BETWEEN_NANOS = Duration.ofMillis(200).toNanos();
        /** Before that the compiler is still at work, and estimates are far too high. */
        private static final long SETTLED_NANOS = Duration.ofSeconds(5).toNanos();

        private static final double LONG_SECONDS = 60;
        /** From one line of a log to the next; later a tenth of the time that has passed, so that a day does not fill it. */
        private static final long LINES_NANOS = Duration.ofMinutes(1).toNanos();

        private final PrintWriter to;
        private final String name;
        private final LongSupplier clock;
        private final boolean watched;
        private final long startedNanos;
        private boolean timed = true;
        /** The number of steps that the line counts; 0 if it shows a percentage. */
        private int steps;

        private long saidNanos;
        private boolean said;
        private long loggedNanos;
        private double share;
        /** The share that was done when the compiler had settled, and the time of that: the speed is that since then. */
        private double settledShare;

        private long settledNanos;

        Progress(PrintWriter to, String name, LongSupplier clock, boolean watched) {
            this.to = to;
            this.name = name;
            this.clock = clock;
            this.watched = watched;
            this.startedNanos = clock.getAsLong();
            this.settledNanos = startedNanos;
            this.saidNanos = startedNanos + PATIENCE_NANOS - BETWEEN_NANOS; // What is over at once needs no progress.
        }

        /** Omits the time left of an estimate that skips time, because only its run shows when the system becomes steady. */
        synchronized Progress of(Scenario scenario) {
            timed = !scenario.isEstimate() || RunSize.unshortenedShare(scenario) > 0.99;
            return this;
        }

        /** Omits the time left, for work whose parts differ much in cost. */
        synchronized Progress untimed() {
            timed = false;
            return this;
        }

        /** Counts the finished steps instead of showing a percentage. */
        synchronized Progress counting(int all) {
            steps = all;
            return this;
        }

        /** The share that is done; several threads may tell. */
        @Override
        public synchronized void accept(double done) {
            share = Math.max(share, done);
            long now = clock.getAsLong();
            if (now - saidNanos < (watched ? BETWEEN_NANOS : SETTLED_NANOS) || share <= settledShare) {
                return;
            }
            saidNanos = now;
            if (settledNanos == startedNanos && now - startedNanos >= SETTLED_NANOS) {
                settledNanos = now;
                settledShare = share;
                return;
            }
            double left = (now - settledNanos) / 1e9 * (1 - share) / (share - settledShare);
            if (!watched) {
                log(now, left);
                return;
            }
            said = true;
            to.print(CLEAR_LINE + name + ": " + done("%.0f %%") + suffix(left));
            to.flush();
        }

        private void log(long now, double left) {
            boolean due = loggedNanos == 0
                    ? (timed ? left : (now - startedNanos) / 1e9) > LONG_SECONDS
                    : now - loggedNanos >= Math.max(LINES_NANOS, (now - startedNanos) / 10);
            if (due) {
                loggedNanos = now;
                to.println(name + ": " + done("%.1f %%") + suffix(left));
                to.flush();
            }
        }

        /** Takes the line away. */
        synchronized void close() {
            if (said) {
                to.print(CLEAR_LINE);
                to.flush();
            }
        }

        private String done(String percentFormat) {
            return steps == 0
                    ? String.format(Locale.ROOT, percentFormat, share * 100)
                    : (int) (share * steps + 1e-9) + " of " + steps;
        }

        private String suffix(double left) {
            return timed ? ", " + text(left) + " left" : "";
        }

        private static String text(double seconds) {
            long whole = (long) Math.ceil(seconds);
            if (whole < 60) {
                return whole + " s";
            }
            if (whole < 3_600) {
                return whole / 60 + " min " + whole % 60 + " s";
            }
            return whole < 86_400 ? whole / 3_600 + " h " + whole / 60 % 60 + " min" : whole / 86_400 + " days";
        }
    }
}
