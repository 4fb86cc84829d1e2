package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.SweepResult.StudyDesign;
import java.io.Serializable;
import java.util.List;
import java.util.Map;

/**
 * The file {@code study.json} in the folder of a study. Each run follows from this plan, its point and its replication, on any
 * machine.
 *
 * @param format the version of the file format
 * @param version the version of dsqlsim
 * @param path the path of the scenario's file, as results name it
 * @param scenario the text of the file; a folder stores it without comments
 * @param set the overrides, each as {@code path=value}, which apply at every point
 * @param seed the seed for all randomness
 * @param vary each path with the values it takes, in order; empty for replications of one scenario
 * @param design how points are drawn between the values; left out for every combination of them
 * @param repeat the replications at each point; with {@code precision}, their maximum
 * @param oneRun true if the study states one run, so that no further seed confirms a pass; otherwise left out
 * @param precision the allowed half-width of each metric's 95 % interval, as a share of its mean. A point gets no more replications
 *     than that needs. It is left out unless a precision was requested.
 * @param least the replications at each point before its precision is checked; left out without {@code precision}
 * @param checks true if the safety checks run
 * @param batch the number of runs in one file; 0 with {@code precision}, where each check of the precision ends a batch
 * @param model identifier of the simulation model; null (and omitted) in files from before identifiers existed
 * @param metrics the metrics that each run records beside the usual ones, such as those of a phase; left out if there are none
 */
@JsonPropertyOrder({
    "dsqlsim-study",
    "version",
    "model",
    "path",
    "scenario",
    "set",
    "seed",
    "vary",
    "design",
    "repeat",
    "one-run",
    "precision",
    "least",
    "checks",
    "batch",
    "metrics"
})
public record StudyPlan(
        @JsonProperty(value = "dsqlsim-study", required = true)
        int format,

        @JsonProperty(required = true) String version,
        @JsonInclude(JsonInclude.Include.NON_NULL) String model,
        @JsonProperty(required = true) String path,
        @JsonProperty(required = true) String scenario,
        @JsonProperty(required = true) List<String> set,
        @JsonProperty(required = true) long seed,
        @JsonProperty(required = true) Map<String, List<String>> vary,
        @JsonInclude(JsonInclude.Include.NON_NULL) StudyDesign design,
        @JsonProperty(required = true) int repeat,

        @JsonProperty("one-run") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean oneRun,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Double> precision,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int least,
        @JsonProperty(required = true) boolean checks,
        @JsonProperty(required = true) int batch,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> metrics)
        implements Serializable {
    /** The version of the folder that this program writes. */
    public static final int FORMAT = 1;

    private static final long serialVersionUID = 1;

    public StudyPlan {
        set = Frozen.list(set);
        vary = Frozen.map(vary);
        precision = Frozen.map(precision);
        metrics = Frozen.list(metrics);
    }

    /** Returns this plan with another text of the same scenario. */
    public StudyPlan withScenario(String text) {
        return new StudyPlan(
                format, version, model, path, text, set, seed, vary, design, repeat, oneRun, precision, least, checks,
                batch, metrics);
    }

    /** Returns this plan with or without the statement that one run decides each point. */
    public StudyPlan withOneRun(boolean stated) {
        return new StudyPlan(
                format, version, model, path, scenario, set, seed, vary, design, repeat, stated, precision, least,
                checks, batch, metrics);
    }

    /** Returns this plan with further metrics to record. */
    public StudyPlan recording(List<String> further) {
        return new StudyPlan(
                format, version, model, path, scenario, set, seed, vary, design, repeat, oneRun, precision, least,
                checks, batch, further);
    }
}
