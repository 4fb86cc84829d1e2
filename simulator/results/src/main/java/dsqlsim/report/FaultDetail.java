package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Further facts about a fault, beside its RTO and RPO. Each is left out if it does not apply.
 *
 * @param exposure the data that the fault could have cost at another moment or with another seed
 * @param notCompleted a lower-case clause that says how and why an operation was rejected or rolled back; in a drill, why the measurement
 *     verifies no objective
 * @param failingLoad the workload, the cause and the remedy if the load is not served even without faults. The run then verifies no
 *     RTO.
 * @param application the recovery of the service beside that of the database; present if a workload's application can fail
 * @param settled the state before and after the fault; present for a simulated fault that is no response to another
 * @param downtime the RTO with its kind; null in older files
 * @param dataLoss the RPO or the exposure, whichever is greater, with its kind; null in older files
 * @param open the questions that the run did not answer
 * @param detector by client region, the part of DSQL's detector in its outage: it {@code evicted} the clients' region, {@code kept} a
 *     degraded part, or was {@code off}
 * @param observed the outages of the run as written, if the fault's own figures differ from them.
 * @param plannedEnd the simulated second at which the last injection was to end, if the run ended first
 * @param operation the way in which an operation did not complete; null in a drill, and in older files
 * @param evidence the bounds that are compared with the objective; null without an objective, and in older files
 * @param rtoFrom the simulated second from which the downtime counts; present for {@code recover: after-repair}
 */
@JsonPropertyOrder({
    "exposure",
    "not-completed",
    "operation",
    "failing-load",
    "application",
    "settled",
    "downtime",
    "data-loss",
    "open",
    "detector",
    "observed",
    "planned-end",
    "evidence",
    "rto-from"
})
public record FaultDetail(
        @JsonInclude(JsonInclude.Include.NON_NULL) RpoExposure exposure,

        @JsonProperty("not-completed") @JsonInclude(JsonInclude.Include.NON_NULL)
        String notCompleted,

        @JsonProperty("failing-load") @JsonInclude(JsonInclude.Include.NON_NULL)
        FailingLoad failingLoad,

        @JsonInclude(JsonInclude.Include.NON_NULL) ServiceRecovery application,
        @JsonInclude(JsonInclude.Include.NON_NULL) SettledState settled,
        @JsonInclude(JsonInclude.Include.NON_NULL) Extent downtime,

        @JsonProperty("data-loss") @JsonInclude(JsonInclude.Include.NON_NULL)
        Extent dataLoss,

        @JsonInclude(JsonInclude.Include.NON_NULL) OpenQuestions open,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> detector,
        @JsonInclude(JsonInclude.Include.NON_NULL) ObservedOutages observed,

        @JsonProperty("planned-end") @JsonInclude(JsonInclude.Include.NON_NULL)
        Double plannedEnd,

        @JsonInclude(JsonInclude.Include.NON_NULL) OperationOutcome operation,
        @JsonInclude(JsonInclude.Include.NON_NULL) FaultEvidence evidence,

        @JsonProperty("rto-from") @JsonInclude(JsonInclude.Include.NON_NULL)
        Double rtoFrom) {
    /** The detail of a fault without findings. */
    public static final FaultDetail NONE =
            new FaultDetail(null, null, null, null, null, null, null, null, Map.of(), null, null, null, null, null);

    public FaultDetail {
        detector = Frozen.map(detector);
        open = OpenQuestions.NONE.equals(open) ? null : open;
    }

    /** The ways in which an operation does not complete. */
    public enum OperationOutcome {
        /** The operation never began. */
        @JsonProperty("rejected")
        REJECTED,
        /** Maintenance began, and was undone. */
        @JsonProperty("rolled-back")
        ROLLED_BACK,
        /** A switchover began, and its successor did not catch up in time. */
        @JsonProperty("abandoned")
        ABANDONED
    }

    /** Returns a builder that holds every component of this record. */
    public FaultDetailBuilder toBuilder() {
        return new FaultDetailBuilder(this);
    }

    /** Returns {@link #open}, or {@link OpenQuestions#NONE} in place of null. */
    public OpenQuestions questions() {
        return open == null ? OpenQuestions.NONE : open;
    }

    /** Returns the reason why the fault verifies no RTO, as a clause; null if there is none. */
    public String whyUnverified() {
        if (notCompleted == null && failingLoad == null) {
            if (evidence != null && evidence.has(FaultEvidence.EvidenceGap.WAITED_FOR_REPAIR)) {
                return "service did not return by itself: delay the repair with the fault's 'for', or with assess.failback-after";
            }
            return questions()
                    .threat()
                    .map(each -> "service can still stop: " + each.clause())
                    .or(() -> doubt().map(RunDoubt::clause))
                    .orElse(null);
        }
        return notCompleted != null ? notCompleted : failingLoad.clause();
    }

    /** Returns the doubt that withheld a pass of the fault's objective. */
    public Optional<RunDoubt> doubt() {
        return Optional.ofNullable(evidence)
                .map(each -> RunDoubt.withheldPass(each.rtoDoubt()) ? each.rtoDoubt() : each.rpoDoubt())
                .filter(RunDoubt::withheld);
    }

    /** Returns {@link #whyUnverified} without the explanation after its colon, which the headline of a report already gives. */
    public String whyUnverifiedBriefly() {
        String clause = whyUnverified();
        if (doubt().isPresent() && doubt().get().clause().equals(clause)) {
            return doubt().get().reason();
        }
        return clause == null || !clause.contains(": ") ? clause : clause.substring(0, clause.indexOf(": "));
    }

    /**
     * A load that misses the required share of served requests without any fault, or whose queue grows.
     *
     * @param unserved the share of its requests that are not served; for a closed loop, the share of client time if that is higher
     * @param required the share that must be served
     * @param workload the name of the workload, or {@code workload/transaction}; null in older files
     * @param operation {@code read} or {@code write}; null in older files
     * @param queueGrows true if requests arrive faster than they finish
     * @param cause {@code pool}, {@code conflicts}, {@code connections}, {@code capacity} or {@code other}; null in older files
     * @param remedy the change to make, as an imperative clause; null in older files
     */
    @JsonPropertyOrder({"unserved", "required", "workload", "operation", "queue-grows", "cause", "remedy"})
    public record FailingLoad(
            @JsonProperty(required = true) double unserved,
            @JsonProperty(required = true) double required,
            @JsonInclude(JsonInclude.Include.NON_NULL) String workload,
            @JsonInclude(JsonInclude.Include.NON_NULL) String operation,

            @JsonProperty("queue-grows") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean queueGrows,

            @JsonInclude(JsonInclude.Include.NON_NULL) String cause,
            @JsonInclude(JsonInclude.Include.NON_NULL) String remedy) {

        /** Returns the first such finding of a run; empty if its load is served without faults. */
        public static Optional<FailingLoad> of(RunResult result) {
            return result.faults().stream()
                    .map(each -> each.findings().failingLoad())
                    .filter(Objects::nonNull)
                    .findFirst();
        }

        /** Returns this finding with the remedy for its cause, given the pool of its workload. */
        public FailingLoad withRemedy(PoolSize pool, boolean hasObjective) {
            String change = switch (String.valueOf(cause)) {
                case "pool" ->
                    pool.limit() != null
                            ? "lower the load, or raise " + pool.limit()
                            : "increase connections.pool from " + Figures.count(pool.size())
                                    + (pool.needed() == null || pool.needed() <= pool.size()
                                            ? ""
                                            : " to more than " + Figures.count(pool.needed()));
                case "conflicts" -> "spread the writes over more rows";
                case "connections" -> "open fewer new connections";
                case "capacity" -> "lower the load, or add database capacity";
                default -> "check the workload's timeout, retry and connections";
            };
            String accept = !hasObjective || queueGrows || unserved > 0.5 ? "" : ", or lower 'served' in the objective";
            return new FailingLoad(unserved, required, workload, operation, queueGrows, cause, change + accept);
        }

        /** Returns the finding and its remedy, as one sentence each. */
        public String sentences() {
            return Words.capitalized(clause()) + "." + (remedy == null ? "" : " " + Words.capitalized(remedy) + ".");
        }

        /** Returns the finding as a clause. */
        public String clause() {
            String requests = workload == null ? "requests" : operation + "s of " + workload;
            return "the load fails without any fault: "
                    + (queueGrows
                            ? requests + " arrive faster than they finish"
                            : Figures.coarseShare(unserved) + " of " + requests + " fail or are late, and "
                                    + Figures.share(required) + " must be served");
        }
    }
}
