package dsqlsim.assess.matrix;

import dsqlsim.evidence.CaseEvidence;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.CommitMeans;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.SettledState;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.words.FailureNames;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the state before and after the failure of a row. */
final class RowState {
    /** The slices of a state grow with the age of the fault. A steady state needs this share of that age, and the minimum below. */
    private static final double SETTLING_SHARE = 0.7;

    private static final double MIN_SETTLING_SECONDS = 45;
    private static final double MAX_SETTLING_SECONDS = 1_800;
    /** Mean latencies within this ratio can differ by chance. */
    private static final double LATENCY_RATIO = 1.1;

    private RowState() {}

    /** Returns the worst state of some targets; null without one. With {@code extend}, a lost zone or region runs until it has settled. */
    static SettledState of(Trials trials, List<TargetTrial> targets, boolean extend) {
        SettledState worst = ofTarget(trials, CaseEvidence.worst(targets), extend);
        for (TargetTrial each : targets) {
            SettledState other = worst != null && worst.status().isSteady() ? ofTarget(trials, each, extend) : null;
            if (other != null
                    && other.status().isSteady()
                    && (abortsRise(other) == abortsRise(worst)
                            ? commitSeconds(other) > LATENCY_RATIO * commitSeconds(worst)
                            : abortsRise(other))) {
                worst = other;
            }
        }
        return worst;
    }

    private static SettledState ofTarget(Trials trials, TargetTrial trial, boolean extend) {
        FailureEffect effect = trial.measured().effect();
        SettledState state = effect == null ? null : effect.detail().settled();
        if (state == null) {
            return null;
        }
        if (extend
                && state.status() == SettledStatus.TOO_SHORT
                && Stream.of("zone", "region")
                        .anyMatch(id -> FailureNames.is(trial.row().name(), id))) {
            double more = Math.min(MAX_SETTLING_SECONDS, MIN_SETTLING_SECONDS + SETTLING_SHARE * effect.observed());
            CellRun run = trial.shown().run();
            double seconds = trial.target().fault().atNanos() / 1e9 + effect.observed() + more;
            FailureEffect longer = trials.measure(
                            run.lasting(seconds).as(run.request().settling()))
                    .effect();
            return longer == null ? state : longer.detail().settled();
        }
        return state.withAbortsOf(states(trial.detailsInShownForm()), states(trial.details()));
    }

    private static List<SettledState> states(Stream<EffectDetail> runs) {
        return runs.map(EffectDetail::settled).filter(Objects::nonNull).toList();
    }

    private static boolean abortsRise(SettledState state) {
        return state.workloads().stream().anyMatch(each -> each.abortTrend() > 0);
    }

    private static double commitSeconds(SettledState state) {
        return state.workloads().stream()
                .map(each -> CommitMeans.orMedians(each).after())
                .filter(Objects::nonNull)
                .reduce(0.0, Math::max);
    }
}
