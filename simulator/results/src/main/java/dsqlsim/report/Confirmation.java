package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The test of a pass with further seeds. The verdicts of a result include it, but its figures remain those of the stated runs.
 *
 * @param verdict the verdict on the tested limits. If it is {@code met} in a result that fails, a stated run missed a limit that the share
 *     of all runs meets.
 * @param runs the number of runs, including the stated ones
 * @param missed the number of runs that missed a tested limit
 * @param required the share of runs that must meet a limit, from 0 to 1
 * @param limits the limits that were tested
 * @param worst the worst run of a limit that did not pass; left out if no run missed such a limit
 */
@JsonPropertyOrder({"verdict", "runs", "missed", "required", "limits", "worst"})
public record Confirmation(
        @JsonProperty(required = true) Verdict verdict,
        @JsonProperty(required = true) int runs,
        @JsonProperty(required = true) int missed,
        @JsonProperty(required = true) double required,
        @JsonProperty(required = true) List<ConfirmedLimit> limits,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WorstSeed worst) {

    /** This many stated runs show the effect of chance themselves, and need no confirmation. */
    public static final int ENOUGH_RUNS = 20;

    public Confirmation {
        limits = Frozen.list(limits);
    }

    /** The evidence that decided a limit. */
    public enum LimitBasis {
        /** The share of the runs that met the limit. */
        @JsonProperty("share")
        SHARE,
        /** The requests of all runs together. */
        @JsonProperty("pooled")
        POOLED,
        /** The runs that the budget allowed, which were too few for the share test. */
        @JsonProperty("budget")
        BUDGET
    }

    /**
     * The verdict on one limit over all runs.
     *
     * @param limit the limit
     * @param verdict the verdict on it
     * @param basis the evidence that decided
     * @param runs the number of runs behind the verdict
     * @param missed the number of those runs that missed the limit
     * @param unknown the number of those runs that could not verify it
     * @param unit the unit of the figure, as in an expectation; left out if the limit has no figure
     * @param least the lowest figure of those runs; left out if no run has one
     * @param most the highest figure of those runs; left out if no run has one
     * @param pooled the requests of all runs; left out unless the figure is steady
     * @param doubt only in 0.14.0: the doubt about chance that decided, because the runs were too few
     * @param estimated true if the further runs were smaller copies, so that {@code least} and {@code most} are estimates; otherwise left out
     * @param decidingBudget the {@code measure.confirm-budget} with which the missing runs would fit; left out unless the budget ended the test
     */
    @JsonPropertyOrder({
        "limit",
        "verdict",
        "basis",
        "runs",
        "missed",
        "unknown",
        "unit",
        "least",
        "most",
        "pooled",
        "doubt",
        "estimated",
        "deciding-budget"
    })
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ConfirmedLimit(
            @JsonProperty(required = true) StatedLimit limit,
            @JsonProperty(required = true) Verdict verdict,
            @JsonProperty(required = true) LimitBasis basis,
            @JsonProperty(required = true) int runs,
            @JsonProperty(required = true) int missed,
            @JsonProperty(required = true) int unknown,
            @Nullable String unit,
            @Nullable Double least,
            @Nullable Double most,
            @Nullable PooledShare pooled,
            @Nullable RunDoubt doubt,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean estimated,
            @JsonProperty("deciding-budget") @Nullable Long decidingBudget) {}

    /** The samples that count against the limit on a steady figure. */
    public enum BadSampleKind {
        /** Requests that failed, or missed their deadline. */
        @JsonProperty("failed-requests")
        FAILED_REQUESTS,
        /** Attempts that aborted. */
        @JsonProperty("aborts")
        ABORTS,
        /** Times above the limit on a percentile. */
        @JsonProperty("long-times")
        LONG_TIMES
    }

    /**
     * The share of bad samples in all runs of a steady figure.
     *
     * @param kind the samples that are bad
     * @param samples the number of requests, attempts or times
     * @param share the share of bad samples, from 0 to 1
     * @param low the lower end of its 95 % interval
     * @param high the upper end of its 95 % interval
     * @param allowed the share that the limit allows
     * @param decidingDuration the seconds for which each run must last to decide; left out unless the interval contains the limit
     */
    @JsonPropertyOrder({"kind", "samples", "share", "low", "high", "allowed", "deciding-duration"})
    public record PooledShare(
            @JsonProperty(required = true) BadSampleKind kind,
            @JsonProperty(required = true) long samples,
            @JsonProperty(required = true) double share,
            @JsonProperty(required = true) double low,
            @JsonProperty(required = true) double high,
            @JsonProperty(required = true) double allowed,

            @JsonProperty("deciding-duration") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long decidingDuration) {}

    /**
     * The run that missed a limit by the most.
     *
     * @param seed the seed that repeats it
     * @param duration the seconds for which it ran; left out unless it ran longer than the scenario to see an outage end
     * @param outcome the downtime and the data loss of that run, as sentences; left out if the run was not explained
     * @param cause the cause of its longest outage; left out without one
     */
    @JsonPropertyOrder({"seed", "duration", "outcome", "cause"})
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WorstSeed(
            @JsonProperty(required = true) long seed,
            @Nullable Long duration,
            @Nullable String outcome,
            @Nullable String cause) {

        /** Returns the option that a command needs for this run's duration, after a space; empty if it needs none. */
        public String durationOption() {
            return duration == null ? "" : " --set duration=" + duration + "s";
        }
    }

    /** Returns the verdict on a limit; empty if it was not tested. */
    public Optional<ConfirmedLimit> of(StatedLimit limit) {
        return limits.stream().filter(each -> each.limit.equals(limit)).findFirst();
    }

    /** Returns the first limit with the worst verdict; empty if all limits passed. */
    public Optional<ConfirmedLimit> deciding() {
        return limits.stream()
                .filter(each -> each.verdict == verdict && verdict != Verdict.MET)
                .findFirst();
    }

    /** Returns true if the budget ended before {@link #ENOUGH_RUNS} runs, and a limit was still undecided. */
    public boolean endedEarly() {
        return runs < ENOUGH_RUNS && limits.stream().anyMatch(each -> each.basis == LimitBasis.BUDGET);
    }

    /** Returns this confirmation with another budget, or none, in each limit that a budget left undecided. */
    public Confirmation withDecidingBudget(@Nullable Long events) {
        List<ConfirmedLimit> named = limits.stream()
                .map(each -> new ConfirmedLimit(
                        each.limit,
                        each.verdict,
                        each.basis,
                        each.runs,
                        each.missed,
                        each.unknown,
                        each.unit,
                        each.least,
                        each.most,
                        each.pooled,
                        each.doubt,
                        each.estimated,
                        each.decidingBudget == null ? null : events))
                .toList();
        return new Confirmation(verdict, runs, missed, required, named, worst);
    }

    public Confirmation withWorst(WorstSeed run) {
        return new Confirmation(verdict, runs, missed, required, limits, run);
    }
}
