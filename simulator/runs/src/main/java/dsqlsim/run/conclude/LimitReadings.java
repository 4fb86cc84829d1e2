package dsqlsim.run.conclude;

import dsqlsim.metric.BadSamples;
import dsqlsim.metric.Measures;
import dsqlsim.metric.Metric;
import dsqlsim.metric.MetricCatalog;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FaultResult;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.conclude.RunLimits.LimitFigure;
import dsqlsim.run.conclude.RunLimits.LimitReading;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario.Expectation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads each limit on harm from a judged run. Any other expectation describes one run, and is never confirmed. */
public final class LimitReadings {
    /** A count of events describes one run. Further runs make no safety checks, and the cost follows from the load. */
    private static final List<String> UNCONFIRMED_METRICS = List.of("events", "violations", "cost");

    private final FinishedRun run;
    private final Measures measures;
    private final List<FaultResult> faults;
    private final List<ExpectationResult> expectations;
    private final List<WorkloadResult> workloads;

    LimitReadings(
            FinishedRun run,
            Measures measures,
            List<FaultResult> faults,
            List<ExpectationResult> expectations,
            List<WorkloadResult> workloads) {
        this.run = run;
        this.measures = measures;
        this.faults = faults;
        this.expectations = expectations;
        this.workloads = workloads;
    }

    /** Returns true if an expectation forbids a worse value. A lower bound on harm and a safety verdict do not. */
    public static boolean limitsHarm(Expectation limit) {
        if (limit.verdict() != null || UNCONFIRMED_METRICS.contains(limit.metric())) {
            return false;
        }
        boolean higher = isHigherBetter(limit);
        return switch (limit.comparator()) {
            case LESS, AT_MOST -> !higher;
            case MORE, AT_LEAST -> higher;
            case EQUAL -> limit.value() == (higher ? 1 : 0);
            case NOT_EQUAL -> false;
        };
    }

    private static boolean isHigherBetter(Expectation limit) {
        return MetricCatalog.find(limit.metric()).orElseThrow().better() == Metric.Better.HIGHER;
    }

    /** {@code chance} has only the doubts about chance. */
    RunLimits all(ClearLimits clear, DoubtedLimits chance) {
        List<LimitReading> all = new ArrayList<>();
        for (FaultResult fault : faults) {
            if (fault.objective() != null && fault.objective().rto() != null) {
                LimitFigure figure = ofObjective(
                        fault.findings().evidence().rto(), fault.objective().rto());
                StatedLimit limit = new StatedLimit(LimitForm.RTO, fault.id());
                all.add(reading(limit, figure, clear.rto(fault), null, chance.firstAboutRto(fault)));
            }
            if (fault.objective() != null && fault.objective().rpo() != null) {
                MeasuredRange atRisk = MeasuredRange.exactly(fault.dataLoss().seconds());
                StatedLimit limit = new StatedLimit(LimitForm.RPO, fault.id());
                LimitFigure figure = ofObjective(atRisk, fault.objective().rpo());
                all.add(reading(limit, figure, clear.rpo(fault), null, chance.firstAboutRpo(fault)));
            }
        }
        if (!faults.isEmpty()
                && !(run.scenario().objectives().isEmpty()
                        && run.scenario().failureObjectives().isEmpty())) {
            all.add(reading(StatedLimit.COVERAGE, null, clear.coverage(), null, null));
        }
        for (int i = 0; i < expectations.size(); i++) {
            Expectation limit = run.scenario().expectations().get(i);
            if (limitsHarm(limit)) {
                all.add(ofExpectation(limit, expectations.get(i), clear, chance));
            }
        }
        return new RunLimits(run.system().events(), run.endNanos() / 1e9, all);
    }

    private LimitReading ofExpectation(
            Expectation limit, ExpectationResult result, ClearLimits clear, DoubtedLimits chance) {
        Double value = result.value();
        BadSamples steady = value == null || !clear.isSteady(limit)
                ? null
                : measures.badSamples(limit.metric(), limit.arguments(), limit.phase(), limit.value())
                        .filter(each -> each.allowed() > 0)
                        .orElse(null);
        return reading(
                StatedLimit.expectation(limit.text()),
                figure(limit, value, result.unit()),
                value != null && clear.expectation(limit, value),
                steady,
                chance.firstAbout(limit, value));
    }

    private static LimitFigure figure(Expectation limit, @Nullable Double value, String unit) {
        if (value == null) {
            return new LimitFigure(null, unit, Double.MAX_VALUE, limit.value(), false);
        }
        if (!isHigherBetter(limit)) {
            return new LimitFigure(value, unit, value, limit.value(), false);
        }
        // A rate has no best value, so its harm is the factor by which the limit exceeds it.
        return unit.equals(Metric.Unit.SHARE.symbol())
                ? new LimitFigure(value, unit, 1 - value, 1 - limit.value(), false)
                : new LimitFigure(value, unit, value == 0 ? Double.MAX_VALUE : limit.value() / value, 1, false);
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

    private LimitReading reading(
            StatedLimit limit,
            @Nullable LimitFigure figure,
            boolean clear,
            @Nullable BadSamples steady,
            @Nullable RunDoubt chance) {
        return new LimitReading(
                limit,
                limit.verdictIn(expectations, faults, workloads),
                figure,
                clear && chance == null,
                steady,
                chance);
    }
}
