package dsqlsim.report;

import java.util.List;

/**
 * The answer of {@code run --baseline}.
 *
 * @param tolerance the relative change that a metric must exceed to count
 * @param regressions one line for each verdict or metric that became worse
 * @param improvements one line for each verdict or metric that became better
 */
public record BaselineAnswer(
        BaselineVerdict change, double tolerance, List<String> regressions, List<String> improvements) {
    /** The overall change from the baseline. Any regression makes it worse, which also sets the exit status. */
    public enum BaselineVerdict {
        WORSE,
        BETTER,
        NOT_MEASURABLE,
        /** The budget ended before the paired runs could exclude a regression. */
        UNKNOWN
    }

    public BaselineAnswer {
        regressions = List.copyOf(regressions);
        improvements = List.copyOf(improvements);
    }
}
