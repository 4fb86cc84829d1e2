package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.text.Figures;
import dsqlsim.txn.Deadline.DeadlineKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The questions about a fault that its run did not answer.
 *
 * @param pending the changes that were still to come when the run ended, the earliest first. Recoveries are listed only for an open outage.
 * @param doubt the kind of reason why the RTO is unknown; null if it is known
 * @param recurring true if that reason is that outages still recurred at the end
 * @param chanceQueue the seconds after the fault's end at which a pool queue began that the fault may not have caused; null without one
 */
@JsonPropertyOrder({"pending", "doubt", "recurring", "chance-queue"})
public record OpenQuestions(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PendingChange> pending,
        @JsonInclude(JsonInclude.Include.NON_NULL) RtoDoubt doubt,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean recurring,

        @JsonProperty("chance-queue") @JsonInclude(JsonInclude.Include.NON_NULL)
        Double chanceQueue) {
    /** The value for a fault that its run shows completely. */
    public static final OpenQuestions NONE = new OpenQuestions(List.of(), null, false, null);

    public OpenQuestions {
        pending = Frozen.list(pending);
    }

    /** The kinds of reason for an unknown RTO. */
    public enum RtoDoubt {
        /** The run ended during an outage, or too soon after an outage or a fault. */
        @JsonProperty("too-short")
        TOO_SHORT,
        /** More requests failed than the objective allows, but chance can explain that. */
        @JsonProperty("undecided-share")
        UNDECIDED_SHARE,
        @JsonProperty("other")
        OTHER
    }

    /**
     * A change that the system can still make by itself.
     *
     * @param kind a stable name, such as {@code clocks}, {@code lag-limit} or {@code readmission}
     * @param text the change as a clause
     * @param setting the parameter or scenario key that sets its time; null if no single one does
     * @param due the simulated second by which it happens; null if that is not known
     * @param duration the length of a run that shows whether it stops service, in seconds; null if it cannot stop service
     */
    @JsonPropertyOrder({"kind", "text", "setting", "due", "duration"})
    public record PendingChange(
            @JsonProperty(required = true) String kind,
            @JsonProperty(required = true) String text,
            @JsonInclude(JsonInclude.Include.NON_NULL) String setting,
            @JsonInclude(JsonInclude.Include.NON_NULL) Double due,
            @JsonInclude(JsonInclude.Include.NON_NULL) Long duration) {
        /** Returns the change with its time and its setting. */
        public String clause() {
            return text
                    + (due == null ? "" : " by " + Figures.count((long) Math.ceil(due)) + " s")
                    + (setting == null ? "" : " (" + setting + ")");
        }
    }

    /** Returns the last pending change that can stop service. A run that covers it also covers the others. */
    public Optional<PendingChange> threat() {
        return pending.stream()
                .filter(each -> each.duration != null)
                .max(Comparator.comparingLong(PendingChange::duration));
    }

    /** Returns the reason why commits can be lost after the run, as a clause; null if no pending change can lose any. */
    public String whyLossCanGrow() {
        if (awaitsRestore()) {
            return "the unfinished restore can still discard commits";
        }
        return threat().isPresent() && (awaits(DeadlineKind.OPERATION) || awaits(DeadlineKind.ALARM_ACTION))
                ? "a pending action can still discard commits"
                : null;
    }

    /** Returns true if a restore is planned or under way. */
    boolean awaitsRestore() {
        return awaits(DeadlineKind.RESTORE);
    }

    private boolean awaits(DeadlineKind kind) {
        return pending.stream().anyMatch(each -> each.kind.equals(kind.id()));
    }

    /** Returns the doubt of an expectation on this fault's unknown RTO; null if it is none of the listed kinds. */
    public ExpectationDoubt expectationDoubt() {
        if (doubt == RtoDoubt.TOO_SHORT) {
            return ExpectationDoubt.TOO_SHORT;
        }
        return recurring
                ? ExpectationDoubt.RECURRING
                : doubt == RtoDoubt.UNDECIDED_SHARE ? ExpectationDoubt.UNDECIDED_SHARE : null;
    }

    /** Returns these questions with other pending changes. */
    public OpenQuestions awaiting(List<PendingChange> changes) {
        return new OpenQuestions(changes, doubt, recurring, chanceQueue);
    }
}
