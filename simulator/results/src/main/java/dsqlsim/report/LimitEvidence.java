package dsqlsim.report;

import dsqlsim.text.Figures;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that one run shows about one limit. A rule adds a caveat with {@link #with}, and never changes a verdict.
 *
 * @param value the figure that the result reports; null without a finite one
 * @param range the values that the run leaves possible; null if it did not observe the metric
 * @param found the figure in words, if it is no final number; otherwise null
 * @param doubt the kind of reason why the figure is not final; null if it has none
 */
public record LimitEvidence(
        Limit limit,
        @Nullable Double value,
        @Nullable MeasuredRange range,
        @Nullable String found,
        @Nullable ExpectationDoubt doubt,
        List<Caveat> caveats) {

    public LimitEvidence {
        caveats = List.copyOf(caveats);
    }

    /** Returns the evidence of a figure that needs no words. */
    public static LimitEvidence of(Limit limit, @Nullable Double value, @Nullable MeasuredRange range) {
        return new LimitEvidence(limit, value, range, null, null, List.of());
    }

    public LimitEvidence worded(@Nullable String words, @Nullable ExpectationDoubt kind) {
        return new LimitEvidence(limit, value, range, words, kind, caveats);
    }

    public LimitEvidence with(List<Caveat> further) {
        return new LimitEvidence(
                limit,
                value,
                range,
                found,
                doubt,
                Stream.concat(caveats.stream(), further.stream()).toList());
    }

    /** Returns true if the run shows nothing about the limit. */
    public boolean isUnobserved() {
        return range == null && caveats.isEmpty();
    }

    public Verdict verdict() {
        return VerdictRules.judge(this).verdict();
    }

    /** Returns the judged evidence in the file format of an expectation. */
    public ExpectationResult asExpectation() {
        VerdictRules.LimitVerdict judged = VerdictRules.judge(this);
        Caveat decisive = judged.decisive();
        boolean explained = decisive != null && decisive.reason() != null;
        String words = explained
                ? Objects.requireNonNullElseGet(found, () -> Figures.value(value, limit.unit())) + ", but "
                        + decisive.reason()
                : found;
        return new ExpectationResult(limit.text(), value, judged.verdict(), limit.line(), limit.unit(), words)
                .withDoubt(
                        explained && decisive.doubt() != null ? decisive.doubt() : doubt,
                        value == null
                                        && doubt == ExpectationDoubt.NO_RECOVERY
                                        && range != null
                                        && Double.isFinite(range.least())
                                ? (Double) range.least()
                                : null);
    }
}
