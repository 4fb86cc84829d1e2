package dsqlsim.render.narrative;

import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.words.Tone;
import java.util.Locale;
import java.util.Map;

/** Verdicts and operations as words and colours of the page. */
public final class VerdictWords {
    /** The definitions on a run's page by the heads of columns that they define. */
    private static final Map<String, String> DEFINITIONS = Map.ofEntries(
            Map.entry("RTO", "rto"),
            Map.entry("offered", "transaction"),
            Map.entry("success after retries", "success"),
            Map.entry("availability", "availability"),
            Map.entry("RPO", "rpo"),
            Map.entry("attempts", "attempt"),
            Map.entry("abort rate", "abort-rate"),
            Map.entry("latency", "latency"),
            Map.entry("commit p50", "latency"),
            Map.entry("phase", "phase"),
            Map.entry("time to election", "gap"),
            Map.entry("time to first commit", "gap"),
            Map.entry("check", "safety"));

    private VerdictWords() {}

    /** The id of the definition of a head; null if it has none. */
    public static String definition(String head) {
        return DEFINITIONS.get(head);
    }

    /** The status of an objective; if only its RTO or only its RPO failed, with that name. */
    public static String of(ObjectiveResult objective) {
        boolean rto = objective.rtoVerdict() == Verdict.MET;
        boolean rpo = objective.rpoVerdict() == Verdict.MET;
        String half = objective.verdict() == Verdict.MET || rto == rpo ? "" : rto ? " (RPO)" : " (RTO)";
        return PassStatus.of(objective.verdict()).label() + half;
    }

    /** When a phase was: {@code before any fault}, {@code during ohio-dark}. */
    public static String phase(String name) {
        return name.equals("before")
                ? "before any fault"
                : name.equals("after") ? "after all faults" : "during " + name;
    }

    /** The verdict of a safety check, for people; one that had nothing to look at says nothing. */
    public static String of(SafetyResult check) {
        if (check.idle()) {
            return "not exercised";
        }
        String word = check.verdict() == SafetyVerdict.NOT_PROMISED
                ? "not guaranteed"
                : check.verdict().name().toLowerCase(Locale.ROOT);
        return check.expected() ? word + ", as expected" : word;
    }

    /** As above; without a sample it counts as missed. */
    public static Tone tone(Verdict verdict) {
        return switch (verdict) {
            case MET -> Tone.GOOD;
            case MISSED -> Tone.BAD;
            case UNKNOWN -> Tone.UNSURE;
        };
    }

    /** As above. */
    public static Tone tone(SafetyResult check) {
        if (check.idle()) {
            return Tone.PLAIN;
        }
        if (check.verdict() == SafetyVerdict.OK) {
            return Tone.GOOD;
        }
        return VerdictRules.isFailure(check) ? Tone.BAD : Tone.UNSURE;
    }
}
