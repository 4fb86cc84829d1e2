package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.words.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The judgement of run b against run a.
 *
 * @param change the worst of the decisive changes with the lowest rank; {@code unknown} if the budget ended before any was worse
 * @param tolerance the relative change that does not count
 * @param a the summary of the first run
 * @param b the summary of the second run
 * @param changes the verdicts and metrics that differ
 * @param steady the measurable changes of latency in the steady periods of the first runs; null without a fault, and up to 0.9.0
 * @param downtime the summed downtime of the first runs, or its mean over paired runs; null unless it is comparable and differs from an
 *     RTO, and up to 0.10.0
 * @param paired the paired runs of both scenarios; null (and left out) if none was needed, and up to 0.14.0
 */
public record DiffOutcome(
        ChangeKind change,
        double tolerance,
        StudySummary a,
        StudySummary b,
        List<JudgedChange> changes,
        @JsonInclude(JsonInclude.Include.NON_NULL) List<JudgedChange> steady,

        @JsonProperty("total-downtime") @JsonInclude(JsonInclude.Include.NON_NULL)
        JudgedChange downtime,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PairedSample paired) {
    /** The answers of a comparison. Only a whole comparison can be unknown. */
    public enum ChangeKind {
        @JsonProperty("worse")
        WORSE,
        @JsonProperty("better")
        BETTER,
        @JsonProperty("not-measurable")
        NOT_MEASURABLE,
        @JsonProperty("unknown")
        UNKNOWN;

        /** Returns the answer for a change whose sign is positive if it does harm. */
        public static ChangeKind ofHarm(int sign) {
            return sign == 0 ? NOT_MEASURABLE : sign > 0 ? WORSE : BETTER;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }

        public Tone tone() {
            return this == WORSE ? Tone.BAD : this == BETTER ? Tone.GOOD : Tone.PLAIN;
        }
    }

    /**
     * One verdict or metric in both runs, as text.
     *
     * @param name the name of the verdict or metric
     * @param a the value in the first run
     * @param b the value in the second run
     * @param change the direction of the change; null for a metric without a better direction
     * @param decisive true if the change exceeds both chance and the tolerance
     * @param open true if a run ended before the value was final
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record JudgedChange(String name, String a, String b, ChangeKind change, boolean decisive, boolean open) {
        /** Returns 0 for the verdict, 1 for more data at risk or an outage that only one side leaves open, and otherwise 2. */
        public int rank() {
            boolean riskier = name.equals(StudySummary.DATA_AT_RISK) && change == ChangeKind.WORSE;
            return name.equals("verdict") ? 0 : riskier || (open && name.equals("rto")) ? 1 : 2;
        }
    }

    /** Returns the worst of the decisive changes with the lowest rank. */
    public static ChangeKind overall(List<JudgedChange> changes) {
        return changes.stream()
                .filter(JudgedChange::decisive)
                .min(Comparator.comparing(JudgedChange::rank).thenComparing(JudgedChange::change))
                .map(JudgedChange::change)
                .orElse(ChangeKind.NOT_MEASURABLE);
    }

    /** Returns this judgement with the worst run of each side, and the changes of the steady periods. */
    public DiffOutcome with(RunAccount worstOfA, RunAccount worstOfB, List<JudgedChange> ofPeriods) {
        return new DiffOutcome(
                change,
                tolerance,
                a.withWorst(worstOfA.costing(a.cost())),
                b.withWorst(worstOfB.costing(b.cost())),
                changes,
                ofPeriods,
                downtime,
                paired);
    }

    /** Returns the decisive changes of one kind. */
    public List<JudgedChange> decisive(ChangeKind kind) {
        return changes.stream()
                .filter(each -> each.decisive && each.change == kind)
                .toList();
    }
}
