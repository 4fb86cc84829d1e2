package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import java.util.List;
import java.util.stream.Stream;

/**
 * The advice of an assessment on the file's own architecture. Times are seconds.
 *
 * @param rule the condition under which service counts as back, in a sentence
 * @param options up to three, the recommended one first; empty if nothing is missed, or if no change helps
 * @param reason the reason for the recommendation; empty without options
 * @param considered a sentence on each architecture that was tried and is no option
 * @param attainable for each missed objective, one that the unchanged system meets
 * @param risks long outages and large losses that no objective covers
 * @param assumedCost the US dollars of the monthly cost that pay for backups at an assumed price
 * @param billedInstances the number and size of the instances in the monthly cost; null for DSQL
 */
public record AssessmentAdvice(
        @JsonProperty(required = true) String rule,
        @JsonProperty(required = true) List<RemedyOption> options,
        @JsonProperty(required = true) String reason,
        @JsonProperty(required = true) List<String> considered,
        @JsonProperty(required = true) List<AttainableObjective> attainable,
        @JsonProperty(required = true) List<UnjudgedRisk> risks,

        @JsonProperty("assumed-cost") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        double assumedCost,

        @JsonProperty("billed-instances") @JsonInclude(JsonInclude.Include.NON_NULL)
        String billedInstances) {
    public AssessmentAdvice {
        options = Frozen.list(options);
        considered = Frozen.list(considered);
        attainable = Frozen.list(attainable);
        risks = Frozen.list(risks);
    }

    /** The criteria by which an option can lead. */
    public enum OptionMerit {
        /** It needs the least disruptive kind of change, and the fewest changes of that kind. */
        @JsonProperty("least-change")
        LEAST_CHANGE,

        /** Its database has the lowest monthly cost. */
        @JsonProperty("lowest-cost")
        LOWEST_COST,

        /** It has the least downtime and data at risk over the judged failures. */
        @JsonProperty("best-recovery")
        BEST_RECOVERY
    }

    /**
     * One way to meet the objectives.
     *
     * @param merits the respects in which this option is the best
     * @param summary its changes in plain words
     * @param edits every difference from the user's file
     * @param caveats the consequences that the simulation does not show
     * @param changed the changed system, with every row
     * @param screened true unless this is the recommended option with its full verdict, which the stage {@code end} gives. A row of a
     *     screened option that met its objective has the verdict {@code unknown}
     * @param settings the real settings to change, of AWS, the database or a library
     * @param worse all that gets worse with equal seeds, apart from the cost; null in results of 0.4.0 and earlier
     * @param patch the edits as lines of the user's file, from its end to its start; left out in results of 0.6.0 and earlier
     */
    public record RemedyOption(
            @JsonProperty(required = true) List<OptionMerit> merits,
            @JsonProperty(required = true) List<String> summary,
            @JsonProperty(required = true) List<String> edits,
            @JsonProperty(required = true) List<String> caveats,
            @JsonProperty(required = true) RecommendedChanges changed,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean screened,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> settings,
            @JsonInclude(JsonInclude.Include.NON_NULL) List<String> worse,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LineEdit> patch) {

        public RemedyOption {
            settings = settings == null ? List.of() : Frozen.list(settings);
            worse = worse == null ? null : Frozen.list(worse);
            patch = patch == null ? List.of() : Frozen.list(patch);
            merits = Frozen.list(merits);
            summary = Frozen.list(summary);
            edits = Frozen.list(edits);
            caveats = Frozen.list(caveats);
        }
    }

    /**
     * Lines that take the place of {@code replaces} lines of a file, after its first {@code after} lines.
     *
     * @param after the number of lines before the edit
     * @param replaces the number of lines that are replaced
     * @param lines the new lines
     */
    public record LineEdit(
            int after,
            int replaces,
            @JsonProperty(required = true) List<String> lines) {

        /** Returns the lines below a YAML comment that says where they belong. */
        public List<String> printed() {
            String range = replaces == 1 ? "line " + (after + 1) : "lines " + (after + 1) + " to " + (after + replaces);
            String change = lines.isEmpty() ? "# Delete " + range + "." : "# Replace " + range + " with:";
            return Stream.concat(Stream.of(replaces == 0 ? "# Add after line " + after + ":" : change), lines.stream())
                    .toList();
        }
    }

    /**
     * An objective that the unchanged system meets.
     *
     * @param disruption the type of disruption that it covers
     * @param rto the RTO in seconds; null if the file states none, or if no limit was shown to be met
     * @param rpo the RPO in seconds; null if the file states none, or if no limit was shown to be met
     * @param impossible {@code rto} or {@code rpo}, if the system meets no such limit
     */
    public record AttainableObjective(
            @JsonProperty(required = true) String disruption,
            Double rto,
            Double rpo,
            @JsonProperty(required = true) List<String> impossible) {
        public AttainableObjective {
            impossible = Frozen.list(impossible);
        }
    }

    /**
     * An outage or a loss of an hour or more that no objective covers.
     *
     * @param failures the rows of the matrix that have this risk
     * @param objective the limit that would cover it: {@code rto} or {@code rpo}
     * @param kind a stable name of the cause, as in a finding
     * @param title the cause in a few words
     * @param effect the downtime and the data loss
     * @param remedy the first light change that reduced it much in one run; null if none did
     * @param remedied the effect in a run with {@code remedy}; null without a remedy
     */
    public record UnjudgedRisk(
            @JsonProperty(required = true) List<String> failures,
            @JsonProperty(required = true) String objective,
            @JsonProperty(required = true) String kind,
            @JsonProperty(required = true) String title,
            @JsonProperty(required = true) FailureEffect effect,
            String remedy,
            FailureEffect remedied) {
        public UnjudgedRisk {
            failures = Frozen.list(failures);
        }
    }
}
