package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import org.jspecify.annotations.Nullable;

/**
 * The case that decides one limit. It is the worst stated run, unless a further seed kept the limit from passing.
 *
 * @param limit the limit
 * @param seed the seed of the run
 * @param fault the id of the fault; left out if the figure belongs to no fault
 * @param target the place or component that this fault struck; left out if the fault has none
 * @param value the limited figure in that run; left out if it is no number, or an outage did not end
 * @param stated the limit in the first 200 stated runs; left out for one run
 */
@JsonPropertyOrder({"limit", "seed", "fault", "target", "value", "stated"})
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LimitCase(
        @JsonProperty(required = true) StatedLimit limit,
        @JsonProperty(required = true) long seed,
        @Nullable String fault,
        @Nullable String target,
        @Nullable Double value,
        @Nullable LimitSpread stated) {

    /**
     * One limit in several runs.
     *
     * @param runs the number of runs
     * @param missed the number of runs that missed the limit
     * @param least the lowest figure; left out if no run has one
     * @param most the highest figure; left out if no run has one
     */
    @JsonPropertyOrder({"runs", "missed", "least", "most"})
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LimitSpread(
            @JsonProperty(required = true) int runs,
            @JsonProperty(required = true) int missed,
            @Nullable Double least,
            @Nullable Double most) {}
}
