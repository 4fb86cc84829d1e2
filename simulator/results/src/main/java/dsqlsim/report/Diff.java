package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;

/**
 * The differences between two runs: the content of the file that {@code diff} and {@code run --without} write, format 1.
 *
 * @param format the version of the file format
 * @param a the first run
 * @param b the second run
 * @param firstEvent the first event in which the runs differ; null if all their events agree
 * @param metrics the difference of each metric
 * @param transactions the transactions whose outcome differs; left out unless the command made both runs, with the same workloads, and
 *     neither is an estimate
 * @param warningTexts the warnings, as sentences
 * @param outcome both summaries, and the judgement of b against a; null (and left out) in older files
 */
@JsonPropertyOrder({"dsqlsim-diff", "a", "b", "outcome", "first-event", "metrics", "transactions", "warnings"})
public record Diff(
        @JsonProperty(value = "dsqlsim-diff", required = true)
        int format,

        @JsonProperty(required = true) Side a,
        @JsonProperty(required = true) Side b,

        @JsonProperty("first-event") @JsonInclude(JsonInclude.Include.ALWAYS)
        FirstEvent firstEvent,

        @JsonProperty(required = true) List<MetricDifference> metrics,
        @JsonInclude(JsonInclude.Include.NON_NULL) TransactionChanges transactions,
        @JsonProperty(value = "warnings", required = true) WarningTexts warningTexts,
        @JsonInclude(JsonInclude.Include.NON_NULL) DiffOutcome outcome) {
    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    public Diff {
        metrics = Frozen.list(metrics);
        warningTexts = warningTexts == null ? WarningTexts.NONE : warningTexts;
    }

    public List<String> warnings() {
        return warningTexts;
    }

    /**
     * One of the two runs of a diff.
     *
     * @param label the name of this side: a file, a scenario, or a scenario without a fault
     * @param scenario the name of the scenario
     * @param architecture the name of the architecture
     * @param seed the seed of the run
     * @param version the version of dsqlsim
     * @param model the identifier of the simulation model; left out for a drill, and in files from before identifiers existed
     * @param fingerprint the fingerprint of the run
     * @param replications the number of replications
     */
    @JsonPropertyOrder({"label", "scenario", "architecture", "seed", "version", "model", "fingerprint", "replications"})
    public record Side(
            @JsonProperty(required = true) String label,
            @JsonProperty(required = true) String scenario,
            @JsonProperty(required = true) String architecture,
            @JsonProperty(required = true) long seed,
            @JsonProperty(required = true) String version,
            @JsonInclude(JsonInclude.Include.NON_NULL) String model,
            @JsonProperty(required = true) String fingerprint,
            @JsonProperty(required = true) int replications) {}

    /**
     * The first event in which two runs differ.
     *
     * @param number the number of the event in the run, from 1; null if only the timelines of files were compared
     * @param at the time of the event in seconds
     * @param a the event of the first run, in words; null if that run had no further event, or none at this time
     * @param b the same for the second run
     */
    public record FirstEvent(
            @JsonInclude(JsonInclude.Include.NON_NULL) Long number,
            @JsonProperty(required = true) double at,

            @JsonProperty @JsonInclude(JsonInclude.Include.ALWAYS)
            String a,

            @JsonProperty @JsonInclude(JsonInclude.Include.ALWAYS)
            String b) {}

    /**
     * The same transactions in two runs, matched one by one. A transaction counts once, under the first that fits of: gave up, aborted,
     * failed, delayed, hastened, same. One that is open counts as a success at the end of its run or later.
     *
     * @param matched how many both runs offered
     * @param onlyA offered in the first run alone
     * @param onlyB offered in the second run alone
     * @param gaveUp given up only in the first run
     * @param rescued given up only in the second run
     * @param aborted transactions with more aborted attempts in the first run
     * @param failed transactions with more attempts in the first run that failed or ended unknown
     * @param delayed succeeded in both alike, over a millisecond later in the first
     * @param hastened succeeded in both alike, over a millisecond earlier in the first
     * @param same all others
     * @param delaySeconds how much later those that succeeded in both ended in the first run, all together
     * @param worst the transactions that fared worst in the first run, at most 20: first those that gave up, then by delay
     */
    @JsonPropertyOrder({
        "matched",
        "only-a",
        "only-b",
        "gave-up",
        "rescued",
        "aborted",
        "failed",
        "delayed",
        "hastened",
        "same",
        "delay-seconds",
        "worst"
    })
    public record TransactionChanges(
            @JsonProperty(required = true) long matched,
            @JsonProperty(value = "only-a", required = true) long onlyA,
            @JsonProperty(value = "only-b", required = true) long onlyB,

            @JsonProperty(value = "gave-up", required = true)
            long gaveUp,

            @JsonProperty(required = true) long rescued,
            @JsonProperty(required = true) long aborted,
            @JsonProperty(required = true) long failed,
            @JsonProperty(required = true) long delayed,
            @JsonProperty(required = true) long hastened,
            @JsonProperty(required = true) long same,

            @JsonProperty(value = "delay-seconds", required = true)
            double delaySeconds,

            @JsonProperty(required = true) List<Changed> worst) {
        public TransactionChanges {
            worst = Frozen.list(worst);
        }

        /**
         * A transaction that fared differently.
         *
         * @param id the id of the transaction
         * @param workload the name of its workload
         * @param change {@code gave-up}, {@code aborted}, {@code failed} or {@code delayed}
         * @param offered the second of the run at which it arrived
         * @param a its outcome in the first run
         * @param b its outcome in the second run
         */
        public record Changed(
                @JsonProperty(required = true) String id,
                @JsonProperty(required = true) String workload,
                @JsonProperty(required = true) String change,
                @JsonProperty(required = true) double offered,
                @JsonProperty(required = true) Fate a,
                @JsonProperty(required = true) Fate b) {}

        /**
         * The end of a transaction in one run.
         *
         * @param outcome {@code succeeded}, {@code gave-up} or {@code open}
         * @param seconds the time from its arrival to its end; null while it is open
         * @param attempts the number of its attempts
         * @param causes the errors of the attempts that did not commit, in order, such as {@code connection}; at most 8
         */
        public record Fate(
                @JsonProperty(required = true) String outcome,
                @JsonProperty(required = true) Double seconds,
                @JsonProperty(required = true) int attempts,
                @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> causes) {
            public Fate {
                causes = Frozen.list(causes);
            }
        }
    }
}
