package dsqlsim.apptest;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** The lines that describe a run: statements, replies, faults and true outcomes. */
final class RunHistory {
    static final String CLUSTER = "cluster";
    static final String FAULT = "FAULT";

    static final String TIMING = "TIMING";

    private static final int FIRST_LINES = 20;
    private static final int LAST_LINES = 130;
    private static final int LINE_CHARACTERS = 240;
    private static final int NAME_COLUMNS = 10;
    private static final CharMatcher BLANKS = CharMatcher.whitespace().or(CharMatcher.javaIsoControl());
    /** The ordinal of a pool within the JVM, or an identity hash code. */
    private static final Pattern JVM_NUMBER = Pattern.compile("(?<=[Pp]ool)-\\d+|@\\p{XDigit}{5,8}\\b");

    private static final Pattern FAULT_LINE = Pattern.compile(" *[\\d.]+  " + FAULT + " ");

    private final LongSupplier clock;
    private final List<String> lines = new ArrayList<>();

    /** The lines that are not a connection pool's housekeeping. */
    private final List<String> essential = new ArrayList<>();

    private int muted;

    RunHistory(LongSupplier clock) {
        this.clock = clock;
    }

    /** Formats a simulated time in seconds, with milliseconds. */
    static String seconds(long nanos) {
        long millis = nanos / RunMonitor.MILLI;
        return millis / 1000 + "." + Strings.padStart(String.valueOf(millis % 1000), 3, '0');
    }

    /** Describes an exception without the numbers that differ between repetitions of a run. */
    static String describe(Throwable thrown) {
        return JVM_NUMBER.matcher(thrown.toString()).replaceAll("");
    }

    void add(String subject, String text) {
        add(subject, text, false);
    }

    void add(String subject, String text, boolean housekeeping) {
        if (muted == 0) {
            lines.add(Strings.padStart(seconds(clock.getAsLong()), 8, ' ') + "  "
                    + Strings.padEnd(subject, NAME_COLUMNS, ' ') + " "
                    + Ascii.truncate(BLANKS.trimAndCollapseFrom(text, ' '), LINE_CHARACTERS, "..."));
            if (!housekeeping) {
                essential.add(lines.get(lines.size() - 1));
            }
        }
    }

    /** Ignores lines until the matching {@link #unmute}. */
    void mute() {
        muted++;
    }

    void unmute() {
        muted--;
    }

    /** The lines for a report: the beginning, the faults and the end, without housekeeping. */
    List<String> abridged() {
        List<String> shown = new ArrayList<>(essential);
        int omitted = shown.size() - FIRST_LINES - LAST_LINES;
        if (omitted > 1) {
            List<String> middle = shown.subList(FIRST_LINES, FIRST_LINES + omitted);
            middle.removeIf(line -> !FAULT_LINE.matcher(line).lookingAt());
            int faults = middle.size();
            shown.add(
                    FIRST_LINES,
                    "... " + (omitted - faults) + " more lines, which a replay prints"
                            + (faults == 0 ? "" : ", around these faults"));
        }
        if (lines.size() > essential.size()) {
            shown.add("Lines of pool housekeeping, which a replay prints: " + (lines.size() - essential.size()));
        }
        return shown;
    }

    List<String> lines() {
        return List.copyOf(lines);
    }
}
