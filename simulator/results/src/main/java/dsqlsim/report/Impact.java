package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.RunResult.ScenarioSource;
import java.util.List;
import java.util.Map;

/**
 * The result of {@code assumptions --impact}. Each parameter is set to the ends of its plausible range, one at a time, with the same
 * random numbers.
 *
 * @param format the version of the file format
 * @param scenario the scenario that was varied
 * @param architecture the name of the architecture
 * @param seed the seed of the study
 * @param version the version of dsqlsim
 * @param repeat replications of each run; figures are means over them
 * @param runs the number of runs
 * @param base each metric with every assumption as the scenario has it; null without a sample
 * @param metrics the parameters that move each metric
 * @param refused entries that cannot be set to an end of their range alone
 * @param model identifier of the simulation model; null (and omitted) in files from before identifiers existed
 * @param reproduce the command that repeats the study
 * @param summary the summary of the unchanged scenario; left out in older files
 * @param ranges the finding of {@code run --ranges}; null (and left out) unless all parameters were ranked by the RTO
 */
@JsonPropertyOrder({
    "dsqlsim-impact",
    "scenario",
    "architecture",
    "seed",
    "version",
    "model",
    "repeat",
    "runs",
    "base",
    "metrics",
    "refused",
    "reproduce"
})
public record Impact(
        @JsonProperty(value = "dsqlsim-impact", required = true)
        int format,

        @JsonProperty(required = true) ScenarioSource scenario,
        @JsonProperty(required = true) String architecture,
        @JsonProperty(required = true) long seed,
        @JsonProperty(required = true) String version,
        @JsonInclude(JsonInclude.Include.NON_NULL) String model,
        @JsonProperty(required = true) int repeat,
        @JsonProperty(required = true) int runs,
        @JsonProperty(required = true) Map<String, Double> base,
        @JsonProperty(required = true) List<Tornado> metrics,
        @JsonProperty(required = true) List<Refused> refused,
        @JsonProperty(required = true) String reproduce,
        @JsonInclude(JsonInclude.Include.NON_NULL) StudySummary summary,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String ranges) {
    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    public Impact {
        base = Frozen.map(base);
        metrics = Frozen.list(metrics);
        refused = Frozen.list(refused);
    }

    /**
     * The parameters that move a metric.
     *
     * @param metric the name of the metric
     * @param unit the unit of the metric
     * @param entries the parameters, with the widest swing first
     */
    public record Tornado(
            @JsonProperty(required = true) String metric,
            @JsonProperty(required = true) String unit,
            @JsonProperty(required = true) List<Bar> entries) {
        public Tornado {
            entries = Frozen.list(entries);
        }
    }

    /**
     * The effect of one parameter at the ends of its plausible range.
     *
     * @param id the id of the parameter
     * @param value its value in the scenario
     * @param confidence the strength of the parameter's source
     * @param low the result at the lower end
     * @param high the result at the upper end
     * @param swing how far apart base and both ends lie; null when one of them has no value: an end without recovery
     */
    public record Bar(
            @JsonProperty(required = true) String id,
            @JsonProperty(required = true) String value,
            @JsonProperty(required = true) String confidence,
            @JsonProperty(required = true) End low,
            @JsonProperty(required = true) End high,
            @JsonProperty(required = true) Double swing) {}

    /**
     * The metric at one end of the range: null without a sample or without recovery.
     *
     * @param setting the value of the parameter at this end, or its unchanged value if the scenario refuses this end
     * @param value the value of the metric
     * @param effect the effect over all seeds that tested this end
     */
    public record End(
            @JsonProperty(required = true) String setting,
            @JsonProperty(required = true) Double value,
            @JsonInclude(JsonInclude.Include.NON_NULL) ParameterEffect effect) {}

    /**
     * An end of a plausible range that the scenario does not accept.
     *
     * @param id the id of the parameter
     * @param setting the value that was refused
     * @param reason the reason why the scenario refuses the value
     */
    public record Refused(
            @JsonProperty(required = true) String id,
            @JsonProperty(required = true) String setting,
            @JsonProperty(required = true) String reason) {}
}
