package dsqlsim.run.conclude;

import dsqlsim.metric.BadSamples;
import dsqlsim.metric.Measures;
import dsqlsim.metric.Metric;
import dsqlsim.report.FaultCaveats;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunRole;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.conclude.RunLimits.LimitFigure;
import dsqlsim.run.conclude.RunLimits.LimitReading;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads each limit on harm from a judged run. Any other expectation describes one run, and is never confirmed. */
public final class LimitReadings {
    private final FinishedRun run;
    private final Measures measures;
    private final List<FaultResult> faults;
    
    private final List<WorkloadResult> workloads;

    LimitReadings(
            FinishedRun run,
            Measures measures,
            List<FaultResult> faults,
            
            List<WorkloadResult> workloads) {
        this.run = run;
        this.measures = measures;
        this.faults = faults;
        
        this.workloads = workloads;
    }

    /** Returns true if further seeds confirm a limit. Further runs make no safety checks, and the cost follows from the load. */
    public static boolean limitsHarm(Limit limit) {
        return limit.limitsHarm() && limit.name() != MetricName.EVENTS && limit.kind() != MetricKind.SAFETY && limit.kind() != MetricKind.COST;
    }

    /** {@code others} has the limits that no injected fault's objective states. {@code chance} has only the doubts about chance. */
    RunLimits all(List<LimitEvidence> others, ClearLimits clear, DoubtedLimits chance) {
        List<LimitReading> all = new ArrayList<>();
        for (FaultResult fault : faults) {
            for (Limit half : Limit.ofObjective(fault)) {
                LimitEvidence evidence = new FaultCaveats(fault, RunRole.ALONE, false).ofObjective(half);
                boolean rto = half.limitsDowntime();
                MeasuredRange range = rto ? evidence.range() : MeasuredRange.exactly(evidence.value());
                all.add(reading(half.id(), half.id().verdictIn(List.of(), faults, workloads), ofObjective(range, half.bound()), rto ? clear.rto(fault) : clear.rpo(fault), null, chance.first(evidence).orElse(null)));
            }
        }
        if (!faults.isEmpty() && !(run.scenario().objectives().isEmpty() && run.scenario().failureObjectives().isEmpty())) {
            all.add(reading(StatedLimit.COVERAGE, StatedLimit.COVERAGE.verdictIn(List.of(), faults, workloads), null, clear.coverage(), null, null));
        }
        others.stream().filter(each -> limitsHarm(each.limit())).forEach(each -> all.add(reading(each, clear, chance)));
        return new RunLimits(run.system().events(), run.endNanos() / 1e9, all);
    }

    private LimitReading reading(LimitEvidence evidence, ClearLimits clear, DoubtedLimits chance) {
        Limit limit = evidence.limit();
        Double value = limit.isExpectation() ? evidence.value() : null;
        BadSamples steady = value == null || !clear.isSteady(limit) ? null : measures.badSamples(limit).filter(each -> each.allowed() > 0).orElse(null);
        return reading(limit.id(), evidence.verdict(), figure(limit, evidence.value()), value != null && clear.expectation(limit, value), steady, chance.first(evidence).orElse(null));
    }

    private static LimitFigure figure(Limit limit, @Nullable Double value) {
        String unit = limit.unit();
        if (value == null) {
            return new LimitFigure(null, unit, Double.MAX_VALUE, limit.bound(), false);
        }
        if (!limit.name().isHigherBetter()) {
            return new LimitFigure(value, unit, value, limit.bound(), false);
        }
        // A rate has no best value, so its harm is the factor by which the limit exceeds it.
        return unit.equals(Metric.Unit.SHARE.symbol())
                ? new LimitFigure(value, unit, 1 - value, 1 - limit.bound(), false)
                : new LimitFigure(value, unit, value == 0 ? Double.MAX_VALUE : limit.bound() / value, 1, false);
    }

    private static LimitFigure ofObjective(MeasuredRange measured, double allowed) {
        double least = measured.least();
        return new LimitFigure(
                Double.isFinite(least) ? (Double) least : null,
                Metric.Unit.DURATION.symbol(),
                Math.min(least, Double.MAX_VALUE),
                allowed,
                Double.isInfinite(measured.most()));
    }

    private static LimitReading reading(StatedLimit limit, @Nullable Verdict verdict,
            @Nullable LimitFigure figure,
            boolean clear,
            @Nullable BadSamples steady,
            @Nullable RunDoubt chance) {
        return new LimitReading(
                limit,
                verdict,
                figure,
                clear && chance == null,
                steady,
                chance);
    }
}
