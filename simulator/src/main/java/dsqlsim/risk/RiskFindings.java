package dsqlsim.risk;

import dsqlsim.report.RiskResult.JudgedObjective;
import dsqlsim.report.RiskResult.NotRun;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
import dsqlsim.risk.Episodes.Hazard;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;

/** The findings of a risk study apart from its annual estimates: worst cases, and the combinations that no run covered. */
record RiskFindings(List<Hazard> hazards, List<EpisodeKind> kinds, Episodes episodes, double settledSeconds) {
    /** An objective is judged for a failure whose duration is at least this quantile. */
    private static final double LONG_FAILURE = 0.99;

    /** Returns the pairs of different failures that can overlap and were not run, the most frequent first. */
    List<NotRun> notRun() {
        return kinds.stream()
                .filter(each -> !each.single() && each.one != each.other && each.observed.isEmpty())
                .map(each -> new NotRun(
                        List.of(
                                hazards.get(each.one).name(),
                                hazards.get(each.other).name()),
                        each.number(episodes, settledSeconds)))
                .filter(each -> each.perYear() > 0)
                .sorted(Comparator.comparingDouble(NotRun::perYear).reversed())
                .toList();
    }

    /** True if any run silently overwrote an update. */
    boolean overwrites() {
        return kinds.stream()
                .flatMap(each -> each.observed.stream())
                .anyMatch(each -> each.outcome().overwrites());
    }

    /** Judges an objective by the worst run of the single failures that it applies to. */
    JudgedObjective judge(StatedObjective objective, IntPredicate appliesToHazard) {
        Double rto = null;
        Double rpo = null;
        for (EpisodeKind kind : kinds) {
            for (Observed each :
                    kind.single() && appliesToHazard.test(kind.one) ? kind.observed : List.<Observed>of()) {
                double seconds = each.episode().length();
                if (seconds > settledSeconds) {
                    seconds = Math.max(seconds, episodes.lengths(kind.one).quantile(LONG_FAILURE));
                }
                rto = Math.max(
                        rto == null ? 0 : rto, each.awayIfLasting(seconds).longest());
                rpo = Math.max(rpo == null ? 0 : rpo, each.ifLasting(seconds).rpo());
            }
        }
        return new JudgedObjective(objective, rto, rpo, verdict(rto, objective.rto()), verdict(rpo, objective.rpo()));
    }

    private static Verdict verdict(Double found, Double allowed) {
        if (allowed == null) {
            return null;
        }
        return found == null ? Verdict.UNKNOWN : found <= allowed ? Verdict.MET : Verdict.MISSED;
    }
}
