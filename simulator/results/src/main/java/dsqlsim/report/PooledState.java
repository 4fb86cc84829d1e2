package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import org.jspecify.annotations.Nullable;

/**
 * The latency and the aborts of one workload in one steady state, over the requests of several runs of one target.
 *
 * @param workload the name of the workload
 * @param normal true for the time before the failure, and false for the settled state after it
 * @param requests the simulated transactions behind the figures; 0 if no run settled
 * @param latency the 99th percentile of the successful transactions in seconds, including retries; left out without a sample
 * @param aborts the share of attempts that aborted; left out without a sample
 * @param latencyVerdict the verdict on an objective's {@code latency}; left out if none applies
 * @param abortsVerdict the verdict on an objective's {@code aborts}; left out if none applies
 */
@JsonPropertyOrder({"workload", "normal", "requests", "latency", "aborts", "latency-verdict", "aborts-verdict"})
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PooledState(
        @JsonProperty(required = true) String workload,
        @JsonProperty(required = true) boolean normal,
        @JsonProperty(required = true) long requests,
        @Nullable Double latency,
        @Nullable Double aborts,
        @JsonProperty("latency-verdict") @Nullable Verdict latencyVerdict,
        @JsonProperty("aborts-verdict") @Nullable Verdict abortsVerdict) {

    /** Returns the worse of its two verdicts; null without any. */
    public @Nullable Verdict verdict() {
        return VerdictRules.worst(latencyVerdict, abortsVerdict);
    }
}
