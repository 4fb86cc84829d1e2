package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The steady state after a fault, beside the state before the first fault. It excludes the outage and the backlog.
 *
 * @param from seconds at which the period of the figures {@code after} begins
 * @param to seconds at which that period ends
 */
@JsonPropertyOrder({"status", "from", "to", "workloads"})
public record SettledState(
        @JsonProperty(required = true) SettledStatus status,
        @JsonProperty(required = true) double from,
        @JsonProperty(required = true) double to,
        @JsonProperty(required = true) List<StateChange> workloads) {

    public SettledState {
        workloads = Frozen.list(workloads);
    }

    /** Returns the two states of a workload. */
    public Optional<StateChange> of(String workload) {
        return workloads.stream().filter(each -> each.workload.equals(workload)).findFirst();
    }

    /** Returns this state with the abort rates of all given runs that have its status. */
    public SettledState withAbortsOf(List<SettledState> runs) {
        List<StateChange> pooled = new ArrayList<>();
        for (StateChange own : workloads) {
            List<StateChange> alike = runs.stream()
                    .filter(each -> each.status == status)
                    .flatMap(each -> each.of(own.workload).stream())
                    .toList();
            pooled.add(new StateChange(
                    own.workload,
                    own.pool,
                    own.before.withAbortsOf(
                            alike.stream().map(StateChange::before).toList()),
                    own.after.withAbortsOf(
                            alike.stream().map(StateChange::after).toList())));
        }
        return new SettledState(status, from, to, pooled);
    }

    /** The finding that the system settled, or the reason why it did not. Only {@link #SETTLED} has the phase {@code settled <id>}. */
    public enum SettledStatus {
        @JsonProperty("settled")
        SETTLED(""),
        /** The figures are those of the steady state after the repair. */
        @JsonProperty("repaired")
        REPAIRED("the fault was repaired before the system settled"),
        @JsonProperty("not-recovered")
        NOT_RECOVERED("full service did not return"),
        @JsonProperty("queue-grows")
        QUEUE_GROWS("the queue of transactions still grows"),
        @JsonProperty("too-short")
        TOO_SHORT("too little time was left after the recovery");

        private final String reason;

        SettledStatus(String reason) {
            this.reason = reason;
        }

        /** Returns the reason why the fault has no settled phase, as a lower-case clause; empty if it has one. */
        public String reason() {
            return reason;
        }

        /** True if the figures after the fault are those of a steady state. */
        public boolean isSteady() {
            return this == SETTLED || this == REPAIRED;
        }
    }

    /**
     * One workload before and after a fault. In a scale model, shares and connections refer to the real load.
     *
     * @param pool the connections that it may open; null without a limit
     * @param after without a steady state, the figures of the last period observed, which can depend on the length of the run
     */
    @JsonPropertyOrder({"workload", "pool", "before", "after"})
    public record StateChange(
            @JsonProperty(required = true) String workload,
            @JsonInclude(JsonInclude.Include.NON_NULL) Integer pool,
            @JsonProperty(required = true) StateFigures before,
            @JsonProperty(required = true) StateFigures after) {}

    /**
     * The figures of a workload in one state. Each is null without a sample.
     *
     * @param attempts the simulated attempts that committed or aborted, which are the sample of the abort rate
     * @param commitP50 the median commit latency in seconds
     * @param served the share of transactions that succeeded within their deadline
     * @param connections the mean number of busy connections that the offered load needs, by Little's law
     */
    @JsonPropertyOrder({"attempts", "abort-rate", "commit-p50", "commit-p99", "served", "connections"})
    public record StateFigures(
            @JsonProperty(required = true) long attempts,
            @JsonProperty("abort-rate") Double abortRate,
            @JsonProperty("commit-p50") Double commitP50,
            @JsonProperty("commit-p99") Double commitP99,
            Double served,
            Double connections) {
        private StateFigures withAbortsOf(List<StateFigures> runs) {
            long all = 0;
            double aborted = 0;
            for (StateFigures each : runs) {
                if (each.abortRate != null) {
                    all += each.attempts;
                    aborted += each.attempts * each.abortRate;
                }
            }
            return all == 0 ? this : new StateFigures(all, aborted / all, commitP50, commitP99, served, connections);
        }
    }
}
