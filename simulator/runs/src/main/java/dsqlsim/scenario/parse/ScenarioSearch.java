package dsqlsim.scenario.parse;

import dsqlsim.fault.Fault;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Keywords;
import dsqlsim.text.Suggestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds bundled scenarios by the words of their names, questions, architectures and kinds of fault. */
public final class ScenarioSearch {
    private static final int SUGGESTIONS_MAX = 3;
    private static final Map<String, String> SYNONYMS = Map.of(
            "az",
            "zone",
            "lose",
            "loss",
            "lost",
            "loss",
            "failure",
            "fail",
            "abort",
            "conflict",
            "contention",
            "conflict",
            "occ",
            "conflict");

    /** A scenario with the number of search words that it has, in total and in its name. */
    private record ScenarioMatch(String name, long found, long foundInName) {}

    private ScenarioSearch() {}

    /** Returns the names of the scenarios that have every word of a query. */
    public static List<String> find(String query) throws InvalidScenario {
        List<String> words = words(query);
        List<String> found = new ArrayList<>();
        for (String name : Library.NAMES) {
            String text = name + question(name);
            if (count(words, text) == words.size() || count(words, text + " " + contents(name)) == words.size()) {
                found.add(name);
            }
        }
        return found;
    }

    /** Returns the words for a scenario's architecture and kinds of fault. */
    private static String contents(String name) throws InvalidScenario {
        Library.Text text = Library.text(name);
        Scenario scenario = ScenarioReader.read(text.path(), text.content(), List.of());
        return scenario.topology().design().name()
                + (scenario.topology().places().fullRegions() == 2 ? " two 2 regions " : " ")
                + scenario.faults().stream().map(Fault::kind).collect(Collectors.joining(" "));
    }

    /** Returns the end of the error message for an unknown scenario. A file's path is not searched for words. */
    public static String suggestion(String argument) {
        if (!argument.matches("[\\w -]+")) {
            return Suggestion.of(argument, Library.NAMES);
        }
        List<String> words = words(argument);
        Set<String> names = new LinkedHashSet<>();
        Suggestion.nearest(argument, Library.NAMES).ifPresent(names::add);
        matches(words)
                .filter(each -> each.found > 0 && 2 * each.found >= words.size())
                .sorted(Comparator.<ScenarioMatch>comparingLong(each -> -each.found - each.foundInName)
                        // The first word is usually the subject, as in zone-outage.
                        .thenComparingLong(each -> -count(words.subList(0, 1), each.name)))
                .forEachOrdered(each -> names.add(each.name));
        String best =
                String.join("' or '", names.stream().limit(SUGGESTIONS_MAX).toList());
        return (best.isEmpty() ? "." : "; did you mean '" + best + "'?") + " Run 'dsqlsim list' to see all.";
    }

    private static Stream<ScenarioMatch> matches(List<String> words) {
        return Library.NAMES.stream()
                .map(name -> new ScenarioMatch(name, count(words, name + question(name)), count(words, name)));
    }

    /** Reads one line, because parsing every scenario would delay an error message. */
    private static String question(String name) {
        return Library.bundled(name).split("\nquestion:", 2)[1].split("\n", 2)[0];
    }

    /** Counts the search words with which a word of the text begins. */
    private static long count(List<String> words, String text) {
        String normalized = " " + String.join(" ", words(text));
        return words.stream().filter(each -> normalized.contains(" " + each)).count();
    }

    /** Splits a text into lower-case words, without plural endings or synonyms. */
    private static List<String> words(String text) {
        return Stream.of(Keywords.fold(text).split("[\\s\\p{Punct}]+", -1))
                .filter(each -> !each.isEmpty())
                .map(each -> each.replaceFirst("(.[^s])s$", "$1"))
                .map(each -> SYNONYMS.getOrDefault(each, each))
                .toList();
    }
}
