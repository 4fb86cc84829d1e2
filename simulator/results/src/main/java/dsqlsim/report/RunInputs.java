package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The system, the load and the clients of a run.
 *
 * @param system its regions, in words
 * @param workloads the load and the clients of each workload
 * @param yaml the text of the scenario file, without its comments
 * @param overrides the arguments of {@code --set}
 * @param assumptions those warnings of the result that state an assumption, and ask for no correction
 * @param replaced the general objective, once for each type whose own entry replaces it; only in files before 0.13.0
 * @param details the stated keys that {@code system} and {@code workloads} leave out; not a part of the supported API
 */
public record RunInputs(
        @JsonProperty(required = true) String system,
        @JsonProperty(required = true) List<WorkloadInputs> workloads,
        @JsonProperty(required = true) String yaml,
        @JsonProperty(required = true) List<String> overrides,
        List<String> assumptions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<StatedObjective> replaced,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<InputDetail> details) {

    public RunInputs {
        workloads = Frozen.list(workloads);
        overrides = Frozen.list(overrides);
        assumptions = Frozen.list(assumptions);
        replaced = Frozen.list(replaced);
        details = Frozen.list(details);
    }

    /**
     * One workload, in words.
     *
     * @param name the name of the workload
     * @param load the rate or the clients, and their transactions
     * @param stated the client settings that the scenario or its client library chose
     * @param defaults the client settings that dsqlsim chose
     * @param closedLoop true if a fixed number of clients each wait for one transaction before they send the next
     */
    public record WorkloadInputs(
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) String load,
            @JsonProperty(required = true) List<String> stated,
            @JsonProperty(required = true) List<String> defaults,

            @JsonProperty("closed-loop") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean closedLoop) {

        public WorkloadInputs {
            stated = Frozen.list(stated);
            defaults = Frozen.list(defaults);
        }
    }
}
