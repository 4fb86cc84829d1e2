package dsqlsim.render.summary;

import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.FirstViolation;
import dsqlsim.report.RunResult;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** States the results of the safety checks in the words of users, without the ids of transactions and nodes. */
public final class SafetyWords {
    private static final String LOST_UPDATE = "lost update";
    private static final String INVARIANTS = "invariants";

    private SafetyWords() {}

    /** Returns a clause that counts the anomalies of all violated checks, expected or not; empty without one. */
    public static String violations(RunResult result) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (SafetyResult check : result.safety()) {
            if (check.verdict() == SafetyVerdict.VIOLATED) {
                // Two checks can find the same anomalies, so the counts are not added.
                anomalies(check).forEach((noun, count) -> counts.merge(noun, count, Math::max));
            }
        }
        List<String> found = new ArrayList<>();
        counts.forEach((noun, count) -> found.add(Figures.counted(count, noun)));
        return found.isEmpty() ? "" : "the safety checks found " + Words.listed(found);
    }

    /** Returns a clause with the time of a check's first violation, after a comma; empty if the result has none. */
    public static String first(SafetyResult check) {
        FirstViolation first = check.first();
        return first == null
                ? ""
                : ", first found at " + EventTimeline.clock(first.at())
                        + (first.where() == null ? "" : " " + first.where());
    }

    /** Returns the first violation of each check in the run that the timeline shows. */
    static List<TimelineEntry> entries(RunResult result) {
        return result.safety().stream()
                .filter(each -> each.first() != null && each.first().where() == null)
                .map(each -> TimelineEntry.measured(
                        each.first().at(),
                        "violation " + each.check(),
                        "the safety check " + each.check() + " finds its first violation",
                        Tone.UNSURE))
                .toList();
    }

    /** Returns a sentence on the main guarantees that were checked and held; empty without one. */
    static String kept(RunResult result) {
        List<String> absent = new ArrayList<>();
        boolean intact = DataLoss.of(result, result.faults()).isNone() && result.overwritten() == 0;
        for (SafetyResult check : result.safety()) {
            boolean held = check.verdict() == SafetyVerdict.OK && !check.idle();
            String noun = switch (check.check()) {
                case "durability" -> intact ? "lost commit" : null;
                case "snapshot-isolation" -> intact ? LOST_UPDATE : null;
                case "atomicity" -> hasNoDuplicate(result) ? "partial or duplicate transaction" : "partial transaction";
                case "linearizable-reads" -> "stale read";
                case "one-leader-per-epoch" -> "second leader in one epoch";
                case "membership" -> "answer from an evicted region";
                default -> null;
            };
            // That check can fail for its reads alone.
            held |= LOST_UPDATE.equals(noun)
                    && check.verdict() == SafetyVerdict.VIOLATED
                    && !anomalies(check).containsKey(noun);
            if (held && noun != null) {
                absent.add("no " + noun);
            }
        }
        return absent.isEmpty()
                ? ""
                : "The checks found " + Words.listed(absent) + FigureOverRuns.firstRun(result) + ".";
    }

    /** A drill does not count duplicates, and neither do the oldest results, which have no inputs. */
    private static boolean hasNoDuplicate(RunResult result) {
        return result.run().measured() == null
                && result.scenario().inputs() != null
                && duplicates(result).isEmpty();
    }

    /** Returns a space and a sentence on the transactions that clients committed again; empty without one. */
    static String duplicates(RunResult result) {
        double first = DuplicateCommits.in(result.workloads());
        long count = Math.round(FigureOverRuns.highest(result, "duplicates", first));
        return DuplicateCommits.sentence(
                count, FigureOverRuns.isRepeated(result) ? " (" + FigureOverRuns.statistic(result) + ")" : "");
    }

    /** Returns a sentence on the first violation of a protocol invariant, with its node and time; empty without one. */
    static String invariant(RunResult result) {
        return result.safety().stream()
                .filter(each -> each.check().equals(INVARIANTS) && each.verdict() == SafetyVerdict.VIOLATED)
                .flatMap(each -> each.evidence().stream())
                .findFirst()
                .map(each -> each.endsWith(".") ? each : each + ".")
                .orElse("");
    }

    private static Map<String, Long> anomalies(SafetyResult check) {
        Map<String, Long> counts = new LinkedHashMap<>();
        check.anomalies().forEach((id, count) -> {
            if (!id.startsWith("versions-missed")) { // It measures the stale reads again.
                counts.merge(noun(check, id), count, Long::sum);
            }
        });
        return counts.isEmpty() ? Map.of(noun(check, ""), 1L) : counts;
    }

    private static String noun(SafetyResult check, String anomaly) {
        if (check.check().equals(INVARIANTS) && !anomaly.isEmpty()) {
            return "'" + anomaly + "' invariant violation";
        }
        return switch (anomaly) {
            case "stale-read" -> "stale read";
            case "lost-update", "G0" -> LOST_UPDATE;
            case "G1a", "G1b", "aborted-visible" -> "dirty read";
            case "G1c", "G-single", "long-fork", "future-read" -> "inconsistent snapshot";
            case "G2-item" -> "write skew";
            case "lost" -> "lost commit";
            case "partial" -> "partial transaction";
            case "two-leaders" -> "two-leader epoch";
            case "excluded-true-time" -> "out-of-bound clock reading";
            default -> "'" + check.check() + "' violation";
        };
    }
}
