package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import dsqlsim.report.BaselineAnswer.BaselineVerdict;
import dsqlsim.report.DiffOutcome.ChangeKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of a run with its baseline.
 *
 * @param change {@code worse} if there is any regression, and else {@code unknown} if the budget ended; both set the exit status
 * @param tolerance the relative change that does not count as a regression
 * @param regressions the figures that became worse, in words
 * @param improvements the figures that became better, in words
 * @param paired the paired runs of both scenarios; null (and left out) if none was needed, and up to 0.14.0
 */
public record BaselineOutcome(
        ChangeKind change,
        double tolerance,
        List<String> regressions,
        List<String> improvements,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PairedSample paired) {
    /** Returns the same comparison as a type for users. */
    public BaselineAnswer answer() {
        BaselineVerdict verdict = switch (change) {
            case WORSE -> BaselineVerdict.WORSE;
            case BETTER -> BaselineVerdict.BETTER;
            case NOT_MEASURABLE -> BaselineVerdict.NOT_MEASURABLE;
            case UNKNOWN -> BaselineVerdict.UNKNOWN;
        };
        return new BaselineAnswer(verdict, tolerance, regressions, improvements);
    }
}
