package dsqlsim.risk;

import dsqlsim.report.Judge;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.RiskResult.JudgedObjective;
import dsqlsim.report.RiskResult.NotRun;
import dsqlsim.report.RiskResult.UnrecoveredFailure;
import dsqlsim.report.StatedObjective;
import dsqlsim.risk.Episodes.Hazard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The findings of a risk study apart from its annual estimates: worst cases, failures without a recovery, and combinations without a run.
 *
 * @param settledSeconds a failure that lasts longer belongs to the stratum of long failures
 * @param longRunSeconds a run in which a failure lasts this long shows every recovery that can begin
 */
record RiskFindings(
        List<Hazard> hazards,
        List<EpisodeKind> kinds,
        Episodes episodes,
        double settledSeconds,
        double longRunSeconds) {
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

    /** Returns the failures whose outage only the repair ended in some run, each with the reason. */
    List<UnrecoveredFailure> unrecovered() {
        List<UnrecoveredFailure> all = new ArrayList<>();
        for (int i = 0; i < hazards.size(); i++) {
            int hazard = i;
            kinds.stream()
                    .filter(each -> each.single() && each.one == hazard)
                    .flatMap(each -> each.observed.stream())
                    .flatMap(each -> each.lasting(longRunSeconds).stream())
                    .findFirst()
                    .ifPresent(each ->
                            all.add(new UnrecoveredFailure(hazards.get(hazard).name(), each.reason())));
        }
        return all;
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
        boolean failingLoad = false;
        for (EpisodeKind kind : kinds) {
            for (Observed each :
                    kind.single() && appliesToHazard.test(kind.one) ? kind.observed : List.<Observed>of()) {
                double seconds = each.episode().length();
                if (seconds > settledSeconds) {
                    seconds = Math.max(seconds, episodes.lengths(kind.one).quantile(LONG_FAILURE));
                }
                rto = Math.max(
                        rto == null ? 0 : rto, each.awayIfLasting(seconds).rto());
                failingLoad |= each.outcome().failingLoad();
                rpo = Math.max(rpo == null ? 0 : rpo, each.rpoIfLasting(seconds));
            }
        }
        return new JudgedObjective(
                objective,
                rto,
                rpo,
                Judge.limit(objective.rto(), range(rto, failingLoad)),
                Judge.limit(objective.rpo(), range(rpo, false)));
    }

    /** {@code seconds} is null if no failure of the objective's type was run. */
    private static MeasuredRange range(Double seconds, boolean unverified) {
        if (seconds == null) {
            return MeasuredRange.atLeast(0);
        }
        return unverified ? MeasuredRange.atLeast(seconds) : MeasuredRange.exactly(seconds);
    }
}
