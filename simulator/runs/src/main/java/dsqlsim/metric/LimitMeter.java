package dsqlsim.metric;

import dsqlsim.measure.downtime.FaultRecovery;
import dsqlsim.report.Caveat;
import dsqlsim.report.Caveat.CaveatEffect;
import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Measures the figure of each expectation, with the range of values that the run leaves possible. It gives no verdict. */
public record LimitMeter(Measures measures) {

    /** Returns the results of the safety checks, with those violations marked that the scenario expects. */
    public static List<SafetyResult> mark(List<SafetyResult> safety, List<Limit> expectations) {
        return safety.stream()
                .map(check -> check.verdict() == SafetyVerdict.VIOLATED
                                && expectations.stream().anyMatch(each -> each.expectsViolation(check.check()))
                        ? check.asExpected()
                        : check)
                .toList();
    }

    public LimitEvidence measure(Limit limit) {
        if (limit.name() == MetricName.SAFETY) {
            return safety(limit);
        }
        Optional<String> unobserved = measures.whyUnobserved(limit.metric(), limit.ofState());
        if (unobserved.isPresent()) {
            return LimitEvidence.of(limit, null, null).worded(unobserved.get(), null);
        }
        LimitEvidence figure = figure(limit);
        List<JudgedDowntime> recoveries = limit.limitsDowntime() ? measures.downtimesAgainst(limit) : List.of();
        return recoveries.isEmpty() ? figure : asObjective(figure, recoveries);
    }

    private LimitEvidence figure(Limit limit) {
        Double value = measures.judging(limit).value(limit.metric());
        MeasuredRange range = measures.judging(limit).range(limit.metric());
        boolean downtime = limit.kind() == MetricKind.DOWNTIME;
        boolean endless = value != null && value.isInfinite();
        // An outage that is too brief to have a value can still prove a miss.
        boolean open = range != null
                && (endless
                        ? Double.isFinite(range.least())
                        : value == null && range.least() > 0 && !limit.holds(range.least()) && limit.isUpperBound());
        if (downtime && open) {
            // An open outage passes no comparison, not even a lower bound, because the run does not show a recovery.
            return ofRange(limit, null, range).with(List.of(Caveat.noPass(null)));
        }
        if (endless) {
            return LimitEvidence.of(limit, null, null)
                    .worded(limit.kind() == MetricKind.DATA_LOSS ? "all data unavailable" : "not recovered", null)
                    .with(List.of(Caveat.miss(null)));
        }
        if (range == null || (downtime && value == null)) {
            FaultRecovery unknown = limit.name() == MetricName.RTO ? measures.withUnknownRto(limit.period()) : null;
            LimitEvidence none = LimitEvidence.of(limit, null, null);
            return unknown == null
                    ? none
                    : none.worded(unknown.unknown(), unknown.questions().expectationDoubt());
        }
        boolean isFinal = value != null && range.equals(MeasuredRange.exactly(value));
        return isFinal ? LimitEvidence.of(limit, value, range) : ofRange(limit, value, range);
    }

    /** Gives a limit on the downtime the range and the doubt that an equal objective of each fault has. Its figure stays. */
    private static LimitEvidence asObjective(LimitEvidence figure, List<JudgedDowntime> recoveries) {
        Limit limit = figure.limit();
        MeasuredRange range = recoveries.stream()
                .map(JudgedDowntime::range)
                .reduce(MeasuredRange::max)
                .orElseThrow();
        Verdict compared = VerdictRules.compare(limit, range);
        if (compared == Verdict.MET) {
            return LimitEvidence.of(limit, Objects.requireNonNullElse(figure.value(), range.most()), range);
        }
        LimitEvidence evidence = LimitEvidence.of(limit, figure.value(), range).worded(figure.found(), figure.doubt());
        // The words of an open outage give a lower bound. They do not explain an unknown verdict if that bound is a
        // miss.
        boolean explained = figure.doubt() == ExpectationDoubt.NO_RECOVERY
                && (figure.range() == null || limit.holds(figure.range().least()));
        if (compared == Verdict.MISSED || explained) {
            return evidence;
        }
        JudgedDowntime open = recoveries.stream()
                .filter(each -> !limit.holds(each.range().most()))
                .findFirst()
                .orElseThrow();
        return figure.value() == null
                ? evidence.worded(Optional.ofNullable(open.unknown()).orElse(figure.found()), open.doubt())
                : evidence.worded(null, null)
                        .with(List.of(new Caveat(CaveatEffect.NO_VERDICT, open.unknown(), open.doubt())));
    }

    /** Returns the evidence of a figure that is only known to lie in a range. */
    private static LimitEvidence ofRange(Limit limit, @Nullable Double value, MeasuredRange range) {
        String unit = limit.unit();
        ExpectationDoubt doubt = doubt(limit, range);
        String least = Figures.value(range.least(), unit);
        String found = switch (doubt) {
            case NO_RECOVERY -> "at least " + least + ", without a confirmed recovery";
            case OPEN_REQUESTS -> least + " to " + Figures.value(range.most(), unit) + ", with requests still waiting";
            case OPEN_WAITS -> "at least " + least + ", with unfinished waits";
            default -> "at least " + least;
        };
        return LimitEvidence.of(limit, value, range).worded(found, doubt);
    }

    private static ExpectationDoubt doubt(Limit limit, MeasuredRange range) {
        if (limit.kind() == MetricKind.DOWNTIME) {
            return ExpectationDoubt.NO_RECOVERY;
        }
        Metric.Unit unit = MetricCatalog.of(limit.metric()).unit();
        if (unit == Metric.Unit.SHARE && Double.isFinite(range.most())) {
            return ExpectationDoubt.OPEN_REQUESTS;
        }
        return unit == Metric.Unit.DURATION ? ExpectationDoubt.OPEN_WAITS : ExpectationDoubt.OPEN_COUNT;
    }

    /** The figure is 1 if the check has the stated verdict, and 0 if it has another. A check that could not decide has no figure. */
    private LimitEvidence safety(Limit limit) {
        String found = measures.verdict(limit.metric().arguments().getFirst());
        boolean stated = found.equals(limit.safetyVerdict());
        MeasuredRange range = found.equals("unknown") && !stated ? null : MeasuredRange.exactly(stated ? 1 : 0);
        return LimitEvidence.of(limit, null, range).worded(found, null);
    }
}
