package dsqlsim.metric;

import dsqlsim.measure.downtime.FaultRecovery;
import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;

/** Judges the expectations of a scenario by what was measured. */
public final class ExpectationEvaluator {
    private final Measures measures;

    public ExpectationEvaluator(Measures measures) {
        this.measures = measures;
    }

    /** The results of safety checks, with those violations marked that the scenario expects. */
    public static List<SafetyResult> mark(List<SafetyResult> safety, List<Expected> expectations) {
        return safety.stream().map(result -> mark(result, expectations)).toList();
    }

    /** One result each, in order. */
    public List<ExpectationResult> evaluate(List<Expected> expectations) {
        return expectations.stream().map(this::evaluate).toList();
    }

    private ExpectationResult evaluate(Expected expected) {
        if (expected.metric().equals("safety")) {
            return safety(expected);
        }
        Optional<String> unobserved = measures.whyUnobserved(expected.metric(), expected.arguments(), expected.phase());
        if (unobserved.isPresent()) {
            return result(expected, null, Verdict.UNKNOWN, unobserved.get());
        }
        Double value = measures.value(expected.metric(), expected.arguments(), expected.phase());
        MeasuredRange range = measures.range(expected.metric(), expected.arguments(), expected.phase());
        boolean endless = value != null && value.isInfinite();
        // An outage that is too brief to have a value can still prove a miss.
        boolean open = range != null
                && (endless
                        ? Double.isFinite(range.least())
                        : value == null && range.least() > 0 && expected.judge(range) == Verdict.MISSED);
        if (open && expected.metric().endsWith("rto")) {
            return ofOpenOutage(expected, range);
        }
        if (endless) {
            return result(
                    expected,
                    null,
                    Verdict.MISSED,
                    expected.metric().equals("rpo") ? "all data unavailable" : "not recovered");
        }
        if (range == null || (value == null && expected.metric().endsWith("rto"))) {
            FaultRecovery unknown = expected.metric().equals("rto") ? measures.withUnknownRto(expected.phase()) : null;
            return unknown == null
                    ? result(expected, null, Verdict.UNKNOWN, null)
                    : result(expected, null, Verdict.UNKNOWN, unknown.unknown())
                            .withDoubt(unknown.questions().expectationDoubt());
        }
        boolean isFinal = value != null && range.least() == value && range.most() == value;
        Verdict verdict = expected.judge(range);
        if (verdict == Verdict.MISSED && expected.metric().endsWith("rto")) {
            double least = measures.resolvedRto(expected.metric(), expected.arguments(), expected.phase());
            if (least > 0 && expected.bound().test(least)) {
                String found = Figures.duration(least) + " to " + Figures.duration(range.least());
                return result(expected, value, Verdict.UNKNOWN, found + "; a higher rate of requests would decide");
            }
        }
        return isFinal ? result(expected, value, verdict, null) : ofRange(expected, value, verdict, range);
    }

    /** An open outage passes no comparison, not even a lower limit, because the run does not show a recovery. */
    private static ExpectationResult ofOpenOutage(Expected expected, MeasuredRange range) {
        return ofRange(expected, null, VerdictRules.worst(expected.judge(range), Verdict.UNKNOWN), range);
    }

    /** Returns the result for a figure that is only known to lie in a range. */
    private static ExpectationResult ofRange(Expected expected, Double value, Verdict verdict, MeasuredRange range) {
        String unit = MetricCatalog.unit(expected.metric());
        ExpectationDoubt doubt = doubt(expected.metric(), unit, range);
        String least = Figures.value(range.least(), unit);
        String found = switch (doubt) {
            case NO_RECOVERY -> "at least " + least + ", without a confirmed recovery";
            case OPEN_REQUESTS -> least + " to " + Figures.value(range.most(), unit) + ", with requests still waiting";
            case OPEN_WAITS -> "at least " + least + ", with unfinished waits";
            default -> "at least " + least;
        };
        return result(expected, value, verdict, found).withDoubt(doubt);
    }

    private static ExpectationDoubt doubt(String metric, String unit, MeasuredRange range) {
        if (metric.endsWith("rto")) {
            return ExpectationDoubt.NO_RECOVERY;
        }
        if (unit.equals(Metric.Unit.SHARE.symbol()) && Double.isFinite(range.most())) {
            return ExpectationDoubt.OPEN_REQUESTS;
        }
        return unit.equals(Metric.Unit.DURATION.symbol()) ? ExpectationDoubt.OPEN_WAITS : ExpectationDoubt.OPEN_COUNT;
    }

    private ExpectationResult safety(Expected expected) {
        String found = measures.verdict(expected.arguments().get(0));
        Verdict verdict = found.equals(expected.verdict()) == expected.equal() ? Verdict.MET : Verdict.MISSED;
        boolean unknown = found.equals("unknown") && !"unknown".equals(expected.verdict());
        return result(expected, null, unknown ? Verdict.UNKNOWN : verdict, found);
    }

    private static ExpectationResult result(Expected expected, Double value, Verdict verdict, String found) {
        String unit = MetricCatalog.find(expected.metric())
                .map(metric -> metric.unit().symbol())
                .orElse(null);
        return new ExpectationResult(expected.text(), value, verdict, expected.line(), unit, found);
    }

    private static SafetyResult mark(SafetyResult result, List<Expected> expectations) {
        boolean expected = result.verdict() == SafetyVerdict.VIOLATED
                && expectations.stream().anyMatch(each -> each.expectsViolation(result.check()));
        return expected ? result.asExpected() : result;
    }

    /**
     * One expectation, ready to be judged.
     *
     * @param text as written in the scenario
     * @param metric a name of {@link MetricCatalog}
     * @param arguments as they stand in brackets
     * @param bound whether a value, in seconds, 0..1 or per second, is as expected; not asked for safety verdicts
     * @param verdict what a safety check is compared with, or null
     * @param equal for verdicts: whether that is expected ({@code ==}), or anything else ({@code !=})
     * @param phase as in {@link Measures#value}
     * @param line of the scenario file, 0 when it came from the command line
     * @param limit the number with which {@code bound} compares a value; NaN if it is not known
     */
    public record Expected(
            String text,
            String metric,
            List<String> arguments,
            DoublePredicate bound,
            String verdict,
            boolean equal,
            String phase,
            int line,
            double limit) {

        public Expected {
            arguments = List.copyOf(arguments);
        }

        /** The verdict is unknown unless all values of the range agree. */
        Verdict judge(MeasuredRange range) {
            boolean holds = bound.test(range.least());
            boolean limitInside = range.least() < limit && limit < range.most();
            if (limitInside || holds != bound.test(range.most())) {
                return Verdict.UNKNOWN;
            }
            return holds ? Verdict.MET : Verdict.MISSED;
        }

        /** True if it says that a safety check will be violated, so that this is no failure. */
        boolean expectsViolation(String check) {
            return metric.equals("safety") && equal && "violated".equals(verdict) && arguments.contains(check);
        }
    }
}
