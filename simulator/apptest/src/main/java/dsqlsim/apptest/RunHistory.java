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

    private static final int LINE_CHARACTERS = 240;
    private static final int NAME_COLUMNS = 10;
    private static final CharMatcher BLANKS = CharMatcher.whitespace().or(CharMatcher.javaIsoControl());
    /** The ordinal of a pool within the JVM, or an identity hash code. */
    private static final Pattern JVM_NUMBER = Pattern.compile("(?<=[Pp]ool)-\\d+|@\\p{XDigit}{5,8}\\b");

    private final LongSupplier clock;
    private final List<String> lines = new ArrayList<>();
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
        if (muted == 0) {
            lines.add(Strings.padStart(seconds(clock.getAsLong()), 8, ' ') + "  "
                    + Strings.padEnd(subject, NAME_COLUMNS, ' ') + " "
                    + Ascii.truncate(BLANKS.trimAndCollapseFrom(text, ' '), LINE_CHARACTERS, "..."));
        }
    }

    /** Ignores lines until the matching {@link #unmute}. */
    void mute() {
        muted++;
    }

    void unmute() {
        muted--;
    }

    List<String> lines() {
        return List.copyOf(lines);
    }
}
