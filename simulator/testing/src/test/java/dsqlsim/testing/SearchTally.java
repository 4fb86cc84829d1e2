package dsqlsim.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the cases of a search, and chooses the next property so that each area gets its share of the CPU time. */
final class SearchTally {
    /** Further findings of one property would mostly repeat one fault. */
    static final int MAX_FINDINGS = 3;

    /** The CPU clock has this resolution. Without a minimum, a very short property would be drawn forever. */
    private static final double MIN_CASE_SECONDS = 0.01;

    private static final class Count {
        int cases;
        int findings;
        double cpuSeconds;
    }

    /** The properties in a random order, which decides between those that have not yet run. */
    private final Map<SearchProperty, Count> counts = new LinkedHashMap<>();

    private final List<SearchProperty> running = new ArrayList<>();
    private final Map<String, Rate> ratesByName = new TreeMap<>();

    SearchTally(List<SearchProperty> properties, Random random) {
        List<SearchProperty> shuffled = new ArrayList<>(properties);
        Collections.shuffle(shuffled, random);
        shuffled.forEach(each -> counts.put(each, new Count()));
    }

    /**
     * Starts a case of the property with the least CPU time, in the area that is furthest behind its share. Returns nothing if no
     * property can run now. A class runs only one case at a time, because its methods can share a folder.
     */
    synchronized Optional<SearchProperty> start() {
        Map<SearchArea, Double> usedShares = counts.entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> each.getKey().area(),
                        Collectors.summingDouble(each ->
                                each.getValue().cpuSeconds / each.getKey().area().percent)));
        Optional<SearchProperty> next = counts.keySet().stream()
                .filter(each -> counts.get(each).findings < MAX_FINDINGS)
                .filter(each ->
                        running.stream().noneMatch(other -> other.className().equals(each.className())))
                .min(Comparator.<SearchProperty>comparingDouble(each -> usedShares.get(each.area()))
                        .thenComparingDouble(each -> counts.get(each).cpuSeconds));
        next.ifPresent(running::add);
        return next;
    }

    synchronized void finish(SearchProperty property, WorkerProcess.Outcome outcome) {
        running.remove(property);
        Count count = counts.get(property);
        count.cases++;
        count.cpuSeconds += Math.max(MIN_CASE_SECONDS, outcome.cpuSeconds());
        outcome.finding().ifPresent(_ -> count.findings++);
        outcome.rates().forEach(rate -> ratesByName.merge(property.name() + ", " + rate.name(), rate, Rate::plus));
    }

    /** Returns the table of the properties, the sum of each rate, and the totals. */
    synchronized String summary() {
        StringBuilder text = new StringBuilder("Area        Cases    CPU s Findings  Property\n");
        counts.keySet().stream()
                .sorted(Comparator.comparing(SearchProperty::area).thenComparing(SearchProperty::name))
                .forEach(each -> text.append(row(each.areaName(), counts.get(each), each.name())));
        Count total = new Count();
        for (Count each : counts.values()) {
            total.cases += each.cases;
            total.findings += each.findings;
            total.cpuSeconds += each.cpuSeconds;
        }
        long drawn = counts.values().stream().filter(each -> each.cases > 0).count();
        text.append(row("Total", total, drawn + " of " + counts.size() + " properties ran"));
        ratesByName.forEach((name, rate) -> text.append(rate.missesTarget() ? "FINDING, rate of " : "Rate of ")
                .append(name, 0, name.length() - rate.name().length())
                .append(rate)
                .append('\n'));
        return text.toString();
    }

    private static String row(String area, Count count, String name) {
        return String.format(
                Locale.ROOT, "%-9s %7d %8.1f %8d  %s\n", area, count.cases, count.cpuSeconds, count.findings, name);
    }
}
