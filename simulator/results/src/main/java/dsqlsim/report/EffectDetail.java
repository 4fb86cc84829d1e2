package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.OutageEvidence.DecidingWait;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Further figures of a failure's effect. Each is left out of the file if it does not apply.
 *
 * @param permanent true if the outage has no end, because no timer or operation is left that could end it
 * @param application the downtime of the service beside that of its database
 * @param failback the longest downtime after a lost region has returned, in seconds
 * @param transactions the effect in transactions at the real load; only in cells
 * @param scale the run was a scale model with one in so many transactions
 * @param abortRate the abort rate at the real load, from the failure until 15 s after the recovery or until the repair. A cell has
 *     the mean of its worst target's runs. It is left out if service did not return, and for a restore.
 * @param afterMistake true if the data at risk consists of writes that followed a mistake
 * @param extremes the largest figures of all runs; only in a cell of which some run has more downtime or data at risk than the
 *     effect
 * @param downtime the downtime with its kind; null in older results
 * @param dataLoss the data at risk with its kind; null in older results
 * @param settled the state before and after the failure. In a cell, its abort rates pool the runs of one target.
 * @param workloads the downtime of each workload, if there are several. A cell has the longest of its runs, apart from a rare miss.
 * @param missed the limits that are missed. A cell has the worst figure of each in the runs of its failing targets. Left out up to
 *     0.14.0.
 * @param states each workload's latency and aborts before and after the failure of one target; left out of a single run, and up to 0.14.0
 * @param waitedFor the wait that decided the longest outage of the shown run; left out without one, and up to 0.14.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EffectDetail(
        boolean permanent,
        ServiceRecovery application,
        Double failback,
        TransactionToll transactions,
        Long scale,
        @JsonProperty("abort-rate") Double abortRate,

        @JsonProperty("after-mistake") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean afterMistake,

        RunExtremes extremes,
        Extent downtime,
        @JsonProperty("data-loss") Extent dataLoss,
        SettledState settled,
        Map<String, Extent> workloads,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MissedLimit> missed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PooledState> states,
        @JsonProperty("waited-for") DecidingWait waitedFor) {
    /** The reason why the loss of a workload's own region is unknown although the database passes. */
    public static final String UNPLACED = "the file does not say where the application runs";

    /** The detail of an older result. */
    public static final EffectDetail NONE = new EffectDetail(
            false, null, null, null, null, null, false, null, null, null, null, null, null, null, null);

    public EffectDetail {
        workloads = workloads == null ? null : Frozen.map(workloads);
        missed = Frozen.list(missed);
        states = Frozen.list(states);
    }

    /** Returns this detail with the pooled states of its target, and with the limits that they miss. */
    public EffectDetail withStates(List<PooledState> pooled, List<MissedLimit> ofStates) {
        return new EffectDetail(
                permanent,
                application,
                failback,
                transactions,
                scale,
                abortRate,
                afterMistake,
                extremes,
                downtime,
                dataLoss,
                settled,
                workloads,
                MissedLimit.worst(
                        Stream.concat(missed.stream(), ofStates.stream()).toList()),
                pooled,
                waitedFor);
    }

    /** Returns this detail with another data loss. */
    public EffectDetail withDataLoss(Extent other) {
        return new EffectDetail(
                permanent,
                application,
                failback,
                transactions,
                scale,
                abortRate,
                afterMistake,
                extremes,
                downtime,
                other,
                settled,
                workloads,
                missed,
                states,
                waitedFor);
    }

    /** Returns this detail without the figures of other runs. */
    public EffectDetail withoutExtremes() {
        return new EffectDetail(
                permanent,
                application,
                failback,
                transactions,
                scale,
                abortRate,
                afterMistake,
                null,
                downtime,
                dataLoss,
                settled,
                workloads,
                missed,
                states,
                waitedFor);
    }

    /**
     * The worst run that missed the objective in a row that passes.
     *
     * @param target the target of that run, such as {@code eu-west-1b lost}
     * @param scenario the path of its scenario
     * @param downtime its downtime
     * @param rpo its data at risk in seconds; null if the loss has no bound
     */
    public record RareMiss(
            @JsonProperty(required = true) String target,
            @JsonProperty(required = true) String scenario,
            @JsonProperty(required = true) Extent downtime,
            Double rpo) {}

    /**
     * The largest figures in the runs of all targets of a row, including the runs that missed the objective.
     *
     * @param rto the longest RTO in seconds; null if an outage did not end
     * @param rpo the largest RPO in seconds; null if a loss has no bound
     * @param runs the number of runs
     * @param missed the number of runs that missed the objective
     * @param downtime the worst downtime with its kind; null in older results
     * @param rareMiss the worst miss of a row that passes; left out of other rows, and up to 0.12.0
     */
    public record RunExtremes(
            Double rto,
            Double rpo,
            int runs,
            int missed,
            @JsonInclude(JsonInclude.Include.NON_NULL) Extent downtime,

            @JsonProperty("rare-miss") @JsonInclude(JsonInclude.Include.NON_NULL)
            RareMiss rareMiss) {}

    /**
     * The transactions that one failure costs.
     *
     * @param failed those that end with an error or use wrong data; null if the outage has no end
     * @param lost the most acknowledged commits that can be lost; null if the data loss has no known bound
     * @param inDoubt those whose clients never learn whether they committed
     * @param duplicates those that took effect more than once; null up to 0.12.0. It and {@code inDoubt} are the most in any run.
     */
    @JsonPropertyOrder({"failed", "lost", "in-doubt", "duplicates"})
    public record TransactionToll(
            Long failed,
            Long lost,
            @JsonProperty("in-doubt") long inDoubt,
            @JsonInclude(JsonInclude.Include.NON_NULL) Long duplicates) {}
}
