package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.Replications.Interval;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import java.io.Serializable;
import java.util.List;
import java.util.Map;

/**
 * A parameter study: the content of the file that {@code sweep} writes, format 1. If the runs are estimates, the file also
 * has {@code "estimate": true}.
 *
 * @param format the version of the file format
 * @param scenario the scenario that was studied
 * @param architecture the name of the architecture
 * @param seed the seed of the study
 * @param version the version of dsqlsim
 * @param vary each path with the values it takes, in order
 * @param design how points were drawn between the values; left out for every combination of them
 * @param repeat the replications at each point; with {@code precision}, their maximum
 * @param precision the allowed half-width of each metric's interval, as a share of its mean; left out unless a precision was
 *     requested
 * @param effects the effect of each path on each shown metric, in a Sobol study
 * @param points every combination of values, with the last path varying fastest, or the sampled points of {@code design}. It is empty if
 *     there are too many: then the study's folder has them
 * @param model identifier of the simulation model; null (and omitted) in files from before identifiers existed
 * @param warnings the warnings, as sentences
 * @param reproduce the command that repeats the study
 */
@JsonPropertyOrder({
    "dsqlsim-sweep",
    "scenario",
    "architecture",
    "seed",
    "version",
    "model",
    "vary",
    "design",
    "repeat",
    "precision",
    "effects",
    "points",
    "warnings",
    "reproduce"
})
public record SweepResult(
        @JsonProperty(value = "dsqlsim-sweep", required = true)
        int format,

        @JsonProperty(required = true) ScenarioSource scenario,
        @JsonProperty(required = true) String architecture,
        @JsonProperty(required = true) long seed,
        @JsonProperty(required = true) String version,
        @JsonInclude(JsonInclude.Include.NON_NULL) String model,
        @JsonProperty(required = true) Map<String, List<String>> vary,
        @JsonInclude(JsonInclude.Include.NON_NULL) StudyDesign design,
        @JsonProperty(required = true) int repeat,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Double> precision,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PathEffect> effects,
        @JsonProperty(required = true) List<Point> points,
        @JsonProperty(required = true) WarningTexts warnings,
        @JsonProperty(required = true) String reproduce) {
    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    public SweepResult {
        vary = Frozen.map(vary);
        precision = Frozen.map(precision);
        effects = Frozen.list(effects);
        points = Frozen.list(points);
        warnings = warnings == null ? WarningTexts.NONE : warnings;
    }

    /** Returns true if the runs are estimates. The summary of each point has the details. */
    @JsonProperty(value = "estimate", access = JsonProperty.Access.READ_ONLY)
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public boolean isEstimate() {
        return points.stream().anyMatch(each -> each.summary.details().estimate() != null);
    }

    /**
     * One combination of values.
     *
     * @param values the value of each varied path
     * @param met replications whose verdict was met
     * @param missed replications that missed an expectation or objective, or could not verify it
     * @param violated replications that violated a promised safety check
     * @param failed the replications that ended with an internal error; left out if there is none
     * @param scalars the distribution of each metric over the replications; in a very large study, only of the shown metrics and the
     *     downtime
     * @param differences the differences of the shown metrics from the first point; left out at that point, and in a sampled study
     * @param openLosses replications that ended before their data loss was final; left out when there is none
     * @param summary the status and the worst measures of its runs
     * @param confirmation the test of its pass with further seeds, which the status includes; left out if none was made
     */
    public record Point(
            @JsonProperty(required = true) Map<String, String> values,
            @JsonProperty(required = true) int met,
            @JsonProperty(required = true) int missed,
            @JsonProperty(required = true) int violated,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int failed,
            @JsonProperty(required = true) List<Scalar> scalars,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PairedDifference> differences,

            @JsonProperty("open-losses") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            int openLosses,

            @JsonInclude(JsonInclude.Include.NON_NULL) StudySummary summary,
            @JsonInclude(JsonInclude.Include.NON_NULL) Confirmation confirmation) {
        public Point {
            values = Frozen.map(values);
            scalars = Frozen.list(scalars);
            differences = Frozen.list(differences);
            if (summary == null) {
                summary = StudySummary.of(missed + violated > 0 ? RunStatus.FAIL : RunStatus.NOTHING_EXPECTED, 0);
            }
        }

        /** Returns the runs of this point as a sample. */
        public SampledRuns series() {
            return new SampledRuns(scalars, summary);
        }

        /** How many replications there are. */
        public int runs() {
            return met + missed + violated + failed;
        }

        /** Returns true if a run ended before the downtime or data loss that a metric measures was final. */
        public boolean isLowerBound(String metric) {
            return series().isOpen(metric) || (openLosses > 0 && MetricKey.hasKind(metric, MetricKind.DATA_LOSS));
        }

        /** The scalar of a name, or null. */
        public Scalar scalar(String name) {
            return series().scalar(name);
        }
    }

    /**
     * The mean difference of a metric from the first point. Replications with the same number have the same random numbers, so the
     * difference is taken pair by pair.
     *
     * @param name the name of the metric
     * @param unit the unit of the metric
     * @param mean the mean over the pairs in which both runs have a value
     * @param interval 95 % confidence interval of the mean
     */
    public record PairedDifference(
            @JsonProperty(required = true) String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String unit,
            @JsonProperty(required = true) double mean,
            @JsonProperty(required = true) Interval interval) {}

    /**
     * The effect of one path on a metric, as shares of the metric's variance over all points.
     *
     * @param metric the name of the metric
     * @param path the varied path
     * @param alone the share that is due to this path alone
     * @param aloneInterval the 95 % interval of {@code alone}, by resampling
     * @param total the share that includes its interactions with other paths; near 0, the path has no effect
     * @param totalInterval the 95 % interval of {@code total}, by resampling
     */
    public record PathEffect(
            @JsonProperty(required = true) String metric,
            @JsonProperty(required = true) String path,
            @JsonProperty(required = true) double alone,

            @JsonProperty(value = "alone-interval", required = true)
            Interval aloneInterval,

            @JsonProperty(required = true) double total,

            @JsonProperty(value = "total-interval", required = true)
            Interval totalInterval) {}

    /**
     * The sampling of a study whose points are spread between the two values of each path.
     *
     * @param kind {@code sobol}, which gives the effect of each path on a metric, or {@code latin-hypercube}
     * @param samples how many are drawn; of {@code sobol} each makes two points, and another for each path
     */
    public record StudyDesign(
            @JsonProperty(required = true) String kind,
            @JsonProperty(required = true) int samples) implements Serializable {
        /** The kind that tells effects apart. */
        public static final String SOBOL = "sobol";

        /** The kind that only fills the space. */
        public static final String LATIN_HYPERCUBE = "latin-hypercube";

        private static final long serialVersionUID = 1;
    }
}
