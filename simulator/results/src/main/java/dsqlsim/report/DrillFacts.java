package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * The facts of a run that {@code drill} measured on a real system. A simulated run has none.
 *
 * @param onSchedule false if the measuring machine was too slow for its latencies and rates to be reliable
 * @param longestDelay the longest time in seconds by which the machine sent a request late
 * @param interrupted true if the user ended the run early
 * @param loadScale the share of the scenario's load that was offered
 * @param audit the writes as they were read back; null if the marks of the writes could not be read back, so that the data loss is
 *     unknown
 * @param rtoError the most seconds by which the machine's delays can have changed an RTO; null in older results
 * @param commands a clause for each of the user's commands, which says whether it ran and how it ended
 * @param heldBackAt for each outage that the drill may have prolonged, the time in seconds from which its own limit on sessions
 *     can have caused the downtime
 */
@JsonPropertyOrder({
    "on-schedule",
    "longest-delay",
    "interrupted",
    "load-scale",
    "audit",
    "rto-error",
    "commands",
    "held-back-at"
})
public record DrillFacts(
        @JsonProperty(value = "on-schedule", required = true)
        boolean onSchedule,

        @JsonProperty(value = "longest-delay", required = true)
        double longestDelay,

        @JsonProperty(required = true) boolean interrupted,
        @JsonProperty(value = "load-scale", required = true) double loadScale,
        @JsonInclude(JsonInclude.Include.NON_NULL) CommitAudit audit,

        @JsonProperty("rto-error") @JsonInclude(JsonInclude.Include.NON_NULL)
        Double rtoError,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> commands,

        @JsonProperty("held-back-at") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Double> heldBackAt) {

    public DrillFacts {
        commands = Frozen.list(commands);
        heldBackAt = Frozen.list(heldBackAt);
    }

    /** Returns the reason why the run verifies no latency or rate, as a clause; null if it kept its schedule. */
    public String whyUnverified() {
        return onSchedule
                ? null
                : "the drill fell behind its schedule by up to " + Figures.duration(longestDelay)
                        + ": the measuring machine was too busy";
    }

    /** Describes the audit and the conditions of the run. */
    public String sentences() {
        List<String> all = new ArrayList<>();
        if (audit == null) {
            all.add("The writes could not be read back.");
        } else {
            all.add("Read back " + Figures.counted(audit.acknowledged, "acknowledged commit") + ": "
                    + Figures.count(audit.missing) + " missing.");
            long unknown = audit.unknownCommitted + audit.unknownAbsent;
            if (unknown > 0) {
                all.add("Of " + Figures.counted(unknown, "write") + " with an unknown outcome, "
                        + Figures.count(audit.unknownCommitted) + " committed.");
            }
        }
        if (loadScale < 1) {
            all.add("The load was " + Figures.share(loadScale) + " of the scenario's.");
        }
        if (interrupted) {
            all.add("The drill was ended early.");
        }
        if (!commands.isEmpty()) {
            all.add(Words.capitalized(String.join("; ", commands)) + ".");
        }
        return String.join(" ", all);
    }

    /**
     * The writes of a drill, as they were read back after it.
     *
     * @param acknowledged the number of acknowledged commits
     * @param missing acknowledged commits that the database no longer has
     * @param unknownCommitted writes without a definite answer that the database has
     * @param unknownAbsent writes without a definite answer that it does not have
     */
    @JsonPropertyOrder({"acknowledged", "missing", "unknown-committed", "unknown-absent"})
    public record CommitAudit(
            @JsonProperty(required = true) long acknowledged,
            @JsonProperty(required = true) long missing,

            @JsonProperty(value = "unknown-committed", required = true)
            long unknownCommitted,

            @JsonProperty(value = "unknown-absent", required = true)
            long unknownAbsent) {}
}
