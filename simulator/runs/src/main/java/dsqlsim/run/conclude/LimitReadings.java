package dsqlsim.run.conclude;

import dsqlsim.metric.BadSamples;
import dsqlsim.metric.Measures;
import dsqlsim.metric.Metric;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.OccurredFaults;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.conclude.RunLimits.LimitFigure;
import dsqlsim.run.conclude.RunLimits.LimitReading;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads each limit on harm from a judged run. An expectation that demands an event or a harm describes one run, and is never confirmed. */
record LimitReadings(FinishedRun run, Measures measures, List<FaultResult> faults, List<WorkloadResult> workloads) {

    /** {@code others} has the evidence on the limits that no injected fault's objective states. */
    RunLimits all(List<LimitEvidence> others, List<SafetyResult> safety) {
        CertainLimits certain = new CertainLimits(run, faults);
        OccurredFaults occurred = new OccurredFaults(faults);
        List<LimitReading> all = new ArrayList<>();
        for (FaultResult fault : faults) {
            for (Limit half : Limit.ofObjective(fault)) {
                MeasuredRange range = half.limitsDowntime()
                        ? fault.findings().evidence().rto()
                        : MeasuredRange.exactly(fault.dataLoss().seconds());
                Double least = Double.isFinite(range.least()) ? (Double) range.least() : null;
                all.add(new LimitReading(
                        half.id(),
                        verdict(half.id(), occurred),
                        figure(half, least, range),
                        certain.contains(half),
                        null));
            }
        }
        Scenario scenario = run.scenario();
        // An alarm can start its operation in other seeds.
        boolean canHarm = !(faults.isEmpty() && scenario.faults().isEmpty())
                || scenario.around().monitors().stream().anyMatch(each -> each.order() != null);
        if (canHarm
                && !(scenario.objectives().isEmpty()
                        && scenario.failureObjectives().isEmpty())) {
            all.add(new LimitReading(
                    StatedLimit.COVERAGE, verdict(StatedLimit.COVERAGE, occurred), null, certain.coverage(), null));
        }
        for (LimitEvidence each : others) {
            Limit limit = each.limit();
            if (limit.limitsHarm()) {
                all.add(new LimitReading(
                        limit.id(),
                        each.verdict(),
                        figure(limit, each.value(), each.range()),
                        certain.contains(limit),
                        steady(each)));
            }
        }
        List<StatedLimit> episodes = all.stream()
                .filter(LimitReading::missesByEpisode)
                .map(LimitReading::limit)
                .toList();
        boolean otherwiseMet = VerdictRules.run(safety, List.of(), faults, workloads, List.of()) == RunVerdict.MET
                && others.stream()
                        .allMatch(each -> each.verdict() == Verdict.MET
                                || episodes.contains(each.limit().id()));
        return new RunLimits(run.system().events(), run.endNanos() / 1e9, all, otherwiseMet);
    }

    private @Nullable Verdict verdict(StatedLimit limit, OccurredFaults occurred) {
        return limit.verdictIn(List.of(), occurred, workloads);
    }

    /** Returns the bad samples of a share or a percentile of a steady state; otherwise null. */
    private @Nullable BadSamples steady(LimitEvidence evidence) {
        Scenario scenario = run.scenario();
        boolean undisturbed = evidence.limit().period().is(PeriodType.BEFORE)
                || evidence.limit().ofState()
                || (faults.isEmpty()
                        && scenario.faults().isEmpty()
                        && scenario.around().operations().isEmpty());
        return evidence.value() == null || !undisturbed
                ? null
                : measures.badSamples(evidence.limit())
                        .filter(each -> each.allowed() > 0)
                        .orElse(null);
    }

    private static LimitFigure figure(Limit limit, @Nullable Double value, @Nullable MeasuredRange range) {
        String unit = limit.unit();
        boolean open = limit.limitsDowntime() && range != null && Double.isInfinite(range.most());
        if (value == null || !limit.name().isHigherBetter()) {
            return new LimitFigure(value, unit, value == null ? Double.MAX_VALUE : value, limit.bound(), open);
        }
        // A rate has no best value, so its harm is the factor by which the limit exceeds it.
        return unit.equals(Metric.Unit.SHARE.symbol())
                ? new LimitFigure(value, unit, 1 - value, 1 - limit.bound(), false)
                : new LimitFigure(value, unit, value == 0 ? Double.MAX_VALUE : limit.bound() / value, 1, false);
    }
}
