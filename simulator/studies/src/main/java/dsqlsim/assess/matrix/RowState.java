package dsqlsim.assess.matrix;

import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.assess.matrix.TargetTrial.TargetRun;
import dsqlsim.confirm.StateFindings;
import dsqlsim.confirm.StateRun;
import dsqlsim.confirm.StateTest;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.CommitMeans;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.PooledState;
import dsqlsim.report.SettledState;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.words.FailureNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the state before and after the failure of a row. */
final class RowState {
    /** Fewer requests of a workload give only a rough p99. */
    private static final long ENOUGH_REQUESTS = 300;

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
        if (extend && state.status() == SettledStatus.TOO_SHORT && isOneOf(trial, "zone", "region")) {
            FailureEffect longer = trials.measure(longer(trial)).effect();
            return longer == null ? state : longer.detail().settled();
        }
        return state.withAbortsOf(states(trial.detailsInShownForm()), states(trial.details()));
    }

    private static boolean isOneOf(TargetTrial trial, String... rows) {
        return Stream.of(rows).anyMatch(id -> FailureNames.is(trial.row().name(), id));
    }

    /** Returns the shown run of a target with enough time to settle. */
    private static CellRun longer(TargetTrial trial) {
        double observed = trial.measured().effect().observed();
        CellRun run = trial.shown().run();
        return run.lasting(trial.target().fault().atNanos() / 1e9 + observed + StateTest.settlingSeconds(observed))
                .as(run.request().loaded().measuringStates());
    }

    /** Returns each workload's figures before and after the failure of a target. A lost zone or region gets a longer run if it needs one. */
    static List<PooledState> pooled(Trials trials, TargetTrial trial) {
        CellMeasurement measured = trial.measured();
        if (!measured.states().isEmpty()
                || measured.effect() == null
                || trial.target().style() == RunStyle.RESTORE) {
            return measured.states();
        }
        List<TargetRun> runs = trial.runs().stream()
                .filter(each -> each.measured().evidence() != null && each.fidelity() != RunFidelity.LIGHT)
                .toList();
        List<PooledState> known = pooled(trial, runs, List.of());
        boolean enough = known.stream().allMatch(each -> each.normal() || each.requests() >= ENOUGH_REQUESTS);
        if (enough || measured.effect().back() == null || !isOneOf(trial, "zone", "region")) {
            return known;
        }
        // The longer run has the seed of the shown one, and so repeats its requests.
        return pooled(
                trial,
                runs.stream().filter(each -> !each.equals(trial.shown())).toList(),
                List.of(trials.states(longer(trial))));
    }

    private static List<PooledState> pooled(TargetTrial trial, List<TargetRun> runs, List<StateRun> further) {
        Stream<StateRun> own =
                runs.stream().map(each -> each.measured().evidence().states());
        return trial.statesIn(
                new StateFindings(Stream.concat(own, further.stream()).toList(), Map.of(), 0));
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
