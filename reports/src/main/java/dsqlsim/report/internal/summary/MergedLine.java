package dsqlsim.report.internal.summary;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Joins the versions of one input line. The shared text appears once, and each other value is followed by the names of its rows. */
final class MergedLine {

    /** The separators of sentences, clauses and words. */
    private static final List<String> SEPARATORS = List.of("; ", ", ", " ");

    private static final int WORDS = 2;
    private static final Pattern UNIT = Pattern.compile(" (s|ms|us|min|h|%)([ ,;].*)?");
    private static final String DEFAULTS = "by default: ";

    /** A line lists at most this many values in one place. */
    private static final int VALUES_MAX = 12;

    private final List<String> rows;
    private boolean unclear;

    private MergedLine(List<String> rows) {
        this.rows = rows;
    }

    /** Returns the line of some rows, which have one text each. It is empty if one line would be hard to read. */
    static Optional<String> of(List<String> rows, List<String> texts) {
        MergedLine line = new MergedLine(rows);
        String text = line.merged(withSharedDefaults(texts), 0);
        return line.unclear ? Optional.empty() : Optional.of(text);
    }

    /** Moves a default that not all rows have to the stated settings, where the other rows have their value. */
    private static List<String> withSharedDefaults(List<String> texts) {
        List<List<String>> defaults = map(
                texts,
                each -> each.contains(DEFAULTS)
                        ? split(each.substring(each.indexOf(DEFAULTS) + DEFAULTS.length()), 1)
                        : List.of());
        List<String> shared = shared(defaults);
        List<String> moved = new ArrayList<>();
        for (List<String> own : defaults) {
            String text = texts.get(moved.size());
            String start = own.isEmpty() ? text : text.substring(0, text.indexOf(DEFAULTS));
            List<String> others = map(without(own, shared), each -> each + " (default)");
            if (!others.isEmpty()) {
                start = start.replaceFirst("; $", ", ") + String.join(", ", others) + (shared.isEmpty() ? "" : "; ");
            }
            moved.add(start + (shared.isEmpty() ? "" : DEFAULTS + String.join(", ", shared)));
        }
        return moved;
    }

    private String merged(List<String> texts, int level) {
        if (texts.stream().distinct().count() == 1) {
            return texts.get(0);
        }
        List<List<String>> parts = map(texts, each -> split(each, level));
        if (level == WORDS) {
            return mergedWords(parts);
        }
        String separator = SEPARATORS.get(level);
        List<String> shared = shared(parts);
        List<List<String>> own = map(parts, each -> without(each, shared));
        List<Integer> counts = map(own, List::size);
        boolean aligned = counts.stream().distinct().count() == 1;
        List<String> longest = parts.get(counts.indexOf(Collections.max(counts)));
        List<String> joined = new ArrayList<>();
        int next = 0;
        for (String part : longest) {
            if (shared.contains(part)) {
                joined.add(part);
                continue;
            }
            int index = next++;
            if (aligned) {
                joined.add(merged(map(own, each -> each.get(index)), level + 1));
            } else if (index == 0) {
                joined.add(values(map(own, each -> String.join(separator, each))));
            }
        }
        return String.join(separator, joined);
    }

    /** Keeps the words with which all texts begin and end. Each text keeps at least one word as its value. */
    private String mergedWords(List<List<String>> words) {
        int room = words.stream().mapToInt(List::size).min().orElseThrow() - 1;
        int from = agreeing(words, room, false);
        int end = agreeing(words, room - from, true);
        // If one text only has a prefix, its values would repeat their last word.
        unclear |= agreeing(words, room - from + 1, true) > end && from == 0;
        List<String> first = words.get(0);
        List<String> joined = new ArrayList<>(first.subList(0, from));
        joined.add(values(map(words, each -> String.join(" ", each.subList(from, each.size() - end)))));
        joined.addAll(first.subList(first.size() - end, first.size()));
        return String.join(" ", joined);
    }

    private static int agreeing(List<List<String>> words, int most, boolean backwards) {
        for (int count = 0; count < most; count++) {
            int index = count;
            List<String> column = map(words, each -> each.get(backwards ? each.size() - 1 - index : index));
            if (column.stream().distinct().count() > 1) {
                return count;
            }
        }
        return most;
    }

    /** Lists the value of each row. Values that are part of their rows' names need no names, and the table of results has all of them. */
    private String values(List<String> values) {
        Map<String, List<String>> owners = new LinkedHashMap<>();
        boolean evident = true;
        for (int i = 0; i < rows.size(); i++) {
            String value = values.get(i);
            evident &= Arrays.asList(rows.get(i).split(", ", -1)).contains(value.replaceAll("[ ,]", ""));
            if (!value.isEmpty()) {
                owners.computeIfAbsent(value, absent -> new ArrayList<>()).add(rows.get(i));
            }
        }
        List<String> listed = new ArrayList<>();
        for (Map.Entry<String, List<String>> each : owners.entrySet()) {
            String names = (owners.size() == 1 ? "only " : "") + SharedLines.names(each.getValue());
            listed.add(each.getKey() + (evident ? "" : " [" + names + "]"));
        }
        if (listed.size() > VALUES_MAX) {
            unclear |= !evident;
            return String.join(", ", listed.subList(0, 3)) + " or one of " + (listed.size() - 3) + " other values";
        }
        int last = listed.size() - 1;
        return (last == 0 ? "" : String.join(", ", listed.subList(0, last)) + " or ") + listed.get(last);
    }

    /** Splits a text outside its parentheses. A number keeps its unit. */
    private static List<String> split(String text, int level) {
        String separator = SEPARATORS.get(level);
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '(') {
                depth++;
            } else if (text.charAt(i) == ')') {
                depth--;
            } else if (depth <= 0
                    && i > from
                    && i + separator.length() < text.length()
                    && text.startsWith(separator, i)
                    && !UNIT.matcher(text.substring(i)).matches()) {
                parts.add(text.substring(from, i));
                from = i + separator.length();
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    private static List<String> shared(List<List<String>> parts) {
        return parts.get(0).stream()
                .filter(part -> parts.stream().allMatch(each -> each.contains(part)))
                .toList();
    }

    private static List<String> without(List<String> parts, List<String> shared) {
        return parts.stream().filter(each -> !shared.contains(each)).toList();
    }

    private static <T, R> List<R> map(List<T> all, Function<T, R> function) {
        return all.stream().map(function).toList();
    }
}
