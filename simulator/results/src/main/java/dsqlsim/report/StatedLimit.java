package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One limit of a scenario, which has the same identity in the runs of all seeds.
 *
 * @param kind the kind of limit
 * @param subject the id of the fault, or the text of the expectation; empty for {@code coverage}
 */
@JsonPropertyOrder({"kind", "subject"})
public record StatedLimit(
        @JsonProperty(required = true) LimitForm kind,
        @JsonProperty(required = true) String subject) {

    /** The rule that an objective covers each outage and each data loss. */
    public static final StatedLimit COVERAGE = new StatedLimit(LimitForm.COVERAGE, "");

    /** The kinds of limit. */
    public enum LimitForm {
        /** The RTO objective of a fault. */
        @JsonProperty("rto")
        RTO,
        /** The RPO objective of a fault. */
        @JsonProperty("rpo")
        RPO,
        /** A line of {@code expect}, or the line that an objective's {@code aborts} or {@code latency} stands for. */
        @JsonProperty("expectation")
        EXPECTATION,
        /** The rule that an objective covers each outage and each data loss. */
        @JsonProperty("coverage")
        COVERAGE
    }

    public static StatedLimit expectation(String text) {
        return new StatedLimit(LimitForm.EXPECTATION, text);
    }

    /** Returns the verdict that a run has on this limit; null if the run did not judge it. */
    public @Nullable Verdict verdictIn(
            List<ExpectationResult> expectations, OccurredFaults faults, List<WorkloadResult> workloads) {
        return switch (kind) {
            case RTO -> VerdictRules.worst(faults.judgedBy(this), VerdictRules::rtoVerdict);
            case RPO -> VerdictRules.worst(faults.judgedBy(this), VerdictRules::rpoVerdict);
            case EXPECTATION ->
                VerdictRules.worst(expectations.stream()
                        .filter(each -> each.text().equals(subject))
                        .map(ExpectationResult::verdict)
                        .toList());
            case COVERAGE -> VerdictRules.hasUncoveredHarm(faults.all(), workloads) ? Verdict.MISSED : Verdict.MET;
        };
    }
}
