package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Map;

/**
 * The JSON file of {@code explore} without {@code --objectives}.
 *
 * @param format the version of the file format
 * @param version the version of dsqlsim; null for the stored runs of a folder that does not name it
 * @param model the identifier of the simulation model; null in the same case
 * @param runs the number of scenarios that were run
 * @param seed the seed of the exploration
 * @param coverage the coverage tables, with a count for each cell
 * @param events the counts of events, by name
 * @param bound the upper 95 % confidence limit of the share of violating runs
 * @param findings the first violation of each kind, in the order of the runs
 * @param warnings the warnings, as sentences
 */
@JsonPropertyOrder({"dsqlsim-exploration", "version", "model"})
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ExplorationSummary(
        @JsonProperty("dsqlsim-exploration") int format,
        String version,
        String model,
        @JsonProperty(required = true) int runs,
        @JsonProperty(required = true) long seed,
        @JsonProperty(required = true) Map<String, Map<String, Long>> coverage,
        @JsonProperty(required = true) Map<String, Long> events,
        @JsonProperty(required = true) double bound,
        @JsonProperty(required = true) List<FoundViolation> findings,
        WarningTexts warnings) {
    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    /**
     * A violated check, with the path of its scenario file and the command that replays it.
     *
     * @param check the id of the violated check
     * @param scenario the path of its scenario file
     * @param reproduce the command that replays the violation
     */
    public record FoundViolation(String check, String scenario, String reproduce) {}
}
