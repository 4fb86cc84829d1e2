package dsqlsim.confirm;

import dsqlsim.measure.counts.StateSample;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitResult;
import dsqlsim.report.MissedLimit;
import dsqlsim.report.PooledState;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.vocabulary.MetricKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The pooled runs of one target, with the verdict on each limit on its steady states.
 *
 * @param seconds the length of each run
 */
public record StateFindings(List<StateRun> runs, Map<Limit, ExpectationResult> limits, double seconds) {

    /** Returns null without a limit. */
    public @Nullable Verdict verdict() {
        return VerdictRules.worst(
                limits.values().stream().map(ExpectationResult::verdict).toList());
    }

    public List<MissedLimit> missed() {
        return limits.entrySet().stream()
                .filter(each -> each.getValue().verdict() == Verdict.MISSED)
                .map(each -> new MissedLimit(
                        LimitResult.of(each.getKey(), Verdict.MISSED, false),
                        each.getValue().value()))
                .toList();
    }

    /** Returns the runs behind the verdict, which they meet or miss together. */
    public RunShare share(double required) {
        String reason = limits.entrySet().stream()
                .filter(each -> verdict() == Verdict.UNKNOWN && each.getValue().verdict() == Verdict.UNKNOWN)
                .map(each -> MissedLimit.nameOf(LimitResult.of(each.getKey(), null, false)) + ": "
                        + Objects.requireNonNullElse(each.getValue().found(), "no sample"))
                .findFirst()
                .orElse(null);
        return new RunShare(runs.size(), verdict() == Verdict.MET ? runs.size() : 0, required, reason);
    }

    /** Returns a workload's figures after a fault, or in normal operation for null. */
    public PooledState state(String workload, @Nullable String fault) {
        List<StateSample> samples = StateTest.samples(runs, workload, fault);
        StateSample all = samples.isEmpty() ? null : StateSample.pooled(samples);
        return new PooledState(
                workload,
                fault == null,
                all == null ? 0 : all.requests(),
                all == null ? null : all.p99(),
                all == null ? null : all.abortRate(),
                verdictOn(MetricKind.LATENCY, workload, fault),
                verdictOn(MetricKind.ABORTS, workload, fault));
    }

    /** A miss ends the runs, so the other limits then have no verdict. */
    private @Nullable Verdict verdictOn(MetricKind kind, String workload, @Nullable String fault) {
        return VerdictRules.worst(limits.keySet().stream()
                .filter(each -> each.kind() == kind
                        && each.metric().arguments().contains(workload)
                        && Objects.equals(each.period().fault(), fault))
                .map(each -> limits.get(each).verdict())
                .filter(each -> each == Verdict.MISSED || verdict() != Verdict.MISSED)
                .toList());
    }
}
