package dsqlsim.measure;

import java.util.List;
import java.util.regex.Pattern;

/** Reads the column State from the tables of periods in a terminal report. */
public final class StateColumn {
    private static final Pattern ROW = Pattern.compile("(?m)^ *[\\d.]+ s to [\\d.]+ s +(.+?)  ");

    private StateColumn() {}

    /** Returns the distinct entries in their order. */
    public static List<String> of(String screen) {
        return ROW.matcher(screen)
                .results()
                .map(each -> each.group(1))
                .distinct()
                .toList();
    }
}
