package dsqlsim.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Recovers reasons from the words of files up to 0.12.0, which store only a sentence. No other code may decide by our own words.
 * The patterns describe those releases, so they stay when a message changes.
 */
public final class OlderReasons {
    /** The first match counts. */
    private static final List<Map.Entry<Pattern, ExpectationDoubt>> DOUBTS = List.of(
            rule("but (its fault was not|no fault was) tested", ExpectationDoubt.UNTESTED_FAULT),
            rule("without a confirmed recovery", ExpectationDoubt.NO_RECOVERY),
            rule("with unfinished waits", ExpectationDoubt.OPEN_WAITS),
            rule("with requests still waiting", ExpectationDoubt.OPEN_REQUESTS),
            rule("^at least \\d", ExpectationDoubt.OPEN_COUNT),
            rule("^the run ended (\\d|before)", ExpectationDoubt.TOO_SHORT),
            rule("^outages were still recurring", ExpectationDoubt.RECURRING),
            rule("^[^,]* were not served, and the run is too short", ExpectationDoubt.UNDECIDED_SHARE));

    private static final List<String> DRILL_BOUNDS = List.of(
            "the drill measured only the database: this type of fault also stops the application",
            "no write committed, so the drill cannot verify an RPO",
            "the writes could not be read back",
            "the RTO objective lies within the error of the measurement");

    private OlderReasons() {}

    /**
     * Returns true if a drill's clause only explains why a complete measurement left a verdict unknown.
     *
     * @param exceedsError true if the outage is longer than the error of its measurement. Release 0.3.0 also doubted such an outage.
     */
    public static boolean concernsDrillBounds(String clause, boolean exceedsError) {
        return DRILL_BOUNDS.contains(clause)
                || (exceedsError && clause.startsWith("the drill fell behind its schedule"));
    }

    /** Returns the doubt that a clause states; null if it states none, or is null. */
    public static ExpectationDoubt doubt(String clause) {
        return clause == null
                ? null
                : DOUBTS.stream()
                        .filter(each -> each.getKey().matcher(clause).find())
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(null);
    }

    /** Returns true if the title of a search's finding is that of a safety violation. */
    public static boolean isSafetyFinding(String title) {
        return title.equals("A safety check is violated");
    }

    /** Returns true for the warning that counted the misses of all replications but the first. */
    public static boolean countsOtherRuns(String warning) {
        return warning.matches("\\d+ of the other \\d+ replications did not meet .*");
    }

    /** Returns true for a warning that reports a failed replication in a result without a summary of its runs. */
    public static boolean reportsFailedRun(String warning) {
        return warning.matches(".*replication(s| \\d+) (missed|violated).*");
    }

    /** Adds the typed reasons that a file's objects lack, and returns the tree. Two of its keys identify each kind of object. */
    static JsonNode restored(JsonNode tree) {
        tree.forEach(OlderReasons::restored);
        if (tree instanceof ObjectNode node) {
            restoreDoubt(node, "line", "found");
            restoreDoubt(node, "alike", "reason");
            restoreFlag(node, "defaults", "load", "\\S+ client.*", "closed-loop");
            restoreFlag(node, "quantity", "from", ".*, at an assumed price", "assumed");
            if (node.has("adaptations") && !node.has("operator")) {
                restoreOperator(node);
            }
            if (node.has("disruption") && node.has("rto-unknown")) {
                restoreQuestions(node);
            }
        }
        return tree;
    }

    private static void restoreDoubt(ObjectNode node, String marker, String sentence) {
        ExpectationDoubt doubt = node.has(marker) ? doubt(node.path(sentence).stringValue(null)) : null;
        if (doubt != null && !node.has("doubt")) {
            node.put("doubt", doubt.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }

    private static void restoreFlag(ObjectNode node, String marker, String sentence, String words, String key) {
        if (node.has(marker) && node.has(sentence) && !node.has(key)) {
            node.put(key, node.get(sentence).asString("").matches(words));
        }
    }

    private static void restoreOperator(ObjectNode design) {
        for (JsonNode each : design.get("adaptations")) {
            if (each.asString("").contains(" operator ")) {
                design.withArray("operator").add(each);
            }
        }
    }

    private static void restoreQuestions(ObjectNode fault) {
        ExpectationDoubt doubt = doubt(fault.get("rto-unknown").stringValue(null));
        if (doubt == ExpectationDoubt.RECURRING) {
            fault.withObject("/detail/open").put("recurring", true);
        } else if (doubt == ExpectationDoubt.TOO_SHORT
                && fault.at("/detail/open/doubt").isMissingNode()) {
            fault.withObject("/detail/open").put("doubt", "too-short");
        }
    }

    private static Map.Entry<Pattern, ExpectationDoubt> rule(String words, ExpectationDoubt doubt) {
        return Map.entry(Pattern.compile(words), doubt);
    }
}
