package dsqlsim.render.study;

import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RiskResult;
import dsqlsim.report.RiskResult.BoundedFigure;
import dsqlsim.report.RiskResult.JudgedObjective;
import dsqlsim.report.RiskResult.RiskOfDesign;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The badge and the first sentences of a risk report. */
final class RiskHeadline {
    /** If the upper bound is this many times the estimate, the headline states both. */
    private static final double UNCERTAIN_RATIO = 10;

    private static final int MAX_SUGGESTED_RUNS = 2_000;

    /** The kinds of failure that have default rates, with their names in a sentence. Looked up, never iterated. */
    private static final Map<String, String> DEFAULT_KINDS =
            Map.of("zone-outage", "zone outages", "region-outage", "region outages", "partition", "partitions");

    private final List<String> kinds;
    private final List<RiskOfDesign> ranked;
    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();
    /** The architecture whose verdict is the badge; null without one. */
    private final String subject;

    private final PassStatus status;

    public RiskHeadline(RiskResult result) {
        kinds = result.failures().stream()
                .map(each -> each.what().replaceFirst(" .*", ""))
                .distinct()
                .toList();
        ranked = ranked(result);
        status = VerdictRules.ruling(result).status();
        ranked.forEach(each -> verdicts.put(each.architecture(), each.verdict()));
        subject = VerdictRules.subject(
                verdicts, result.primary() == null ? null : DatabaseName.of(result, result.primary()));
    }

    /** Returns the architectures with figures, under their names in reports: the passing ones first, each group by expected downtime. */
    public static List<RiskOfDesign> ranked(RiskResult result) {
        return result.ran().stream()
                .map(each -> renamed(each, DatabaseName.of(result, each.architecture())))
                .sorted(Comparator.comparing((RiskOfDesign each) -> each.verdict() != Verdict.MET)
                        .thenComparingDouble(each -> each.minutesAway().mean()))
                .toList();
    }

    private static RiskOfDesign renamed(RiskOfDesign design, String name) {
        return new RiskOfDesign(
                name,
                design.minutesAway(),
                design.commitsLost(),
                design.anyLost(),
                design.longer(),
                design.causes(),
                design.parts(),
                design.changes(),
                design.rates(),
                design.runs(),
                design.error(),
                design.availability(),
                design.objectives(),
                design.notRun(),
                design.overwrites(),
                design.unrecovered(),
                design.duplicates());
    }

    public PassStatus status() {
        return status;
    }

    /** Names the architecture that the badge judges, and then the best one with its downtime and data loss. */
    public String answer() {
        if (ranked.isEmpty()) {
            return "No architecture could be simulated.";
        }
        RiskOfDesign best = ranked.get(0);
        String loss = best.commitsLost().mean() == 0
                ? best.overwrites()
                        ? "It silently overwrote updates, but lost no other commit in any run."
                        : "It lost no commit in any run."
                : "Its expected data loss is "
                        + RiskFigures.commits(best.commitsLost().mean()) + " commits per year.";
        if (ranked.size() == 1) {
            return best.architecture() + " has " + downtime(best) + ". " + loss + counted() + duplicates();
        }
        return verdictSentence() + lead(best) + best.architecture() + ", with " + downtime(best) + ". " + loss
                + counted() + duplicates();
    }

    private String duplicates() {
        List<String> names = ranked.stream()
                .filter(RiskOfDesign::duplicates)
                .map(RiskOfDesign::architecture)
                .toList();
        return names.isEmpty() ? "" : DuplicateCommits.occurred("on " + Words.listed(names));
    }

    /** Returns a sentence on the kinds of failure behind the figures. */
    private String counted() {
        List<String> names = kinds.stream()
                .map(each -> DEFAULT_KINDS.getOrDefault(each, "'" + each + "' faults"))
                .toList();
        String omitted =
                kinds.stream().allMatch(DEFAULT_KINDS::containsKey) ? ", and no instance failures or maintenance" : "";
        return kinds.isEmpty() ? "" : " This counts only " + Words.listed(names) + omitted + ".";
    }

    private String verdictSentence() {
        Verdict verdict = verdicts.get(subject);
        if (verdict == null || subject.equals(ranked.get(0).architecture())) {
            return "";
        }
        return subject
                + switch (verdict) {
                    case MET -> " passes. ";
                    case MISSED -> " fails. ";
                    case UNKNOWN -> " is not verified. ";
                };
    }

    private String lead(RiskOfDesign best) {
        long passing =
                ranked.stream().filter(each -> each.verdict() == Verdict.MET).count();
        if (best.verdict() == null) {
            return "Lowest downtime: ";
        }
        if (passing == 0) {
            return "No architecture passes. Lowest downtime: ";
        }
        return passing + " of " + ranked.size() + " architectures "
                + (passing == 1 ? "passes: " : "pass. Lowest downtime: ");
    }

    private String downtime(RiskOfDesign design) {
        BoundedFigure minutes = design.minutesAway();
        String bound = RiskFigures.upperBound(ranked).apply(design);
        if (minutes.mean() == 0) {
            return "at most " + bound + " of annual downtime (none seen)";
        }
        String expected = RiskFigures.downtime(ranked).apply(design) + " of expected annual downtime";
        return isUncertain(minutes)
                ? expected + ", but " + Figures.counted(design.runs(), "run") + " cannot rule out " + bound
                : expected + " (" + RiskFigures.availability(design) + " availability)";
    }

    private static boolean isUncertain(BoundedFigure minutes) {
        return minutes.high() > UNCERTAIN_RATIO * minutes.mean();
    }

    /** States the confidence in the answer, and the objectives. */
    public String conditions() {
        List<StatedObjective> stated = ranked.isEmpty()
                ? List.of()
                : ranked.get(0).objectives().stream()
                        .map(JudgedObjective::objective)
                        .toList();
        String objectives = stated.isEmpty() ? "No RTO or RPO objective is stated." : FailureTitles.objectives(stated);
        if (ranked.isEmpty()) {
            return objectives;
        }
        RiskOfDesign best = ranked.get(0);
        return "At 95 % confidence, its downtime is at most "
                + RiskFigures.upperBound(ranked).apply(best)
                + " per year (" + Figures.share(best.availability().low()) + " availability). " + overlap(best)
                + objectives;
    }

    private String overlap(RiskOfDesign best) {
        boolean open = ranked.size() > 1
                && ranked.get(1).verdict() == best.verdict()
                && ranked.get(1).minutesAway().low() < best.minutesAway().high();
        return open
                ? "Its interval overlaps that of " + ranked.get(1).architecture() + ", so their order is not certain. "
                        + missingEvidence(best, ranked.get(1))
                : "";
    }

    /** The allowance for unseen outcomes falls with the number of runs. The suggestion doubles the runs that would just close the overlap. */
    private static String missingEvidence(RiskOfDesign best, RiskOfDesign next) {
        BoundedFigure own = best.minutesAway();
        BoundedFigure other = next.minutesAway();
        double gap = other.mean() - own.mean();
        double runs = 2 * best.runs() * (gap + own.high() - other.low()) / gap;
        return Figures.counted(best.runs(), "run") + " cannot exclude rare, long outages that none of them had. "
                + (runs <= MAX_SUGGESTED_RUNS
                        ? "To order the two, try --runs " + 50 * (long) Math.ceil(runs / 50) + ". "
                        : "To order such close figures may take over " + Figures.counted(MAX_SUGGESTED_RUNS, "run")
                                + ". ");
    }
}
