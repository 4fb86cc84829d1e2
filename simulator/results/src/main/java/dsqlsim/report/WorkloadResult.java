package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Map;

/**
 * The experience of the clients of one workload, in the whole run or in one phase.
 *
 * @param name the name of the workload
 * @param region the region of its clients
 * @param transactions the transactions by their outcome
 * @param attempts the attempts by their outcome
 * @param abortRate aborted / (committed + aborted) attempts
 * @param retryAmplification attempts / transactions
 * @param throughput succeeded transactions per second
 * @param availability success after retries: the share of transactions that succeeded within their deadline
 * @param availabilityTime the share of time for which requests were served
 * @param latency the latency of each operation
 * @param errors unsuccessful attempts and transactions by cause; only causes that occurred
 * @param outageWithoutFault the longest outage before the first fault; left out if there was none, and in the results of phases
 * @param poolByZone the connections of each zone of an application; empty for external clients, and in the results of phases
 * @param pool the size of the connection pool; null for an unlimited pool, in the results of phases, and in results before 0.7.0
 * @param periods its states in the order of time; empty in the results of phases, and in results before 0.7.0
 * @param intervals its requests by their start, from the warm-up to the end without a gap; empty in the results of phases, and in results
 *     before 0.9.0
 */
@JsonPropertyOrder({
    "name",
    "region",
    "transactions",
    "attempts",
    "abort-rate",
    "retry-amplification",
    "availability",
    "availability-time",
    "throughput",
    "latency",
    "errors",
    "outage-without-fault",
    "pool-by-zone",
    "pool",
    "periods",
    "intervals"
})
public record WorkloadResult(
        @JsonProperty(required = true) String name,
        @JsonProperty(required = true) String region,
        @JsonProperty(required = true) Transactions transactions,
        @JsonProperty(required = true) Attempts attempts,
        @JsonProperty(value = "abort-rate", required = true) Double abortRate,

        @JsonProperty(value = "retry-amplification", required = true)
        Double retryAmplification,

        @JsonProperty(required = true) Double availability,

        @JsonProperty(value = "availability-time", required = true)
        Double availabilityTime,

        @JsonProperty(required = true) Double throughput,
        @JsonProperty(required = true) Map<String, LatencyStats> latency,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ErrorCount> errors,

        @JsonProperty("outage-without-fault") @JsonInclude(JsonInclude.Include.NON_NULL)
        OutageWithoutFault outageWithoutFault,

        @JsonProperty("pool-by-zone") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<String, Integer> poolByZone,

        @JsonInclude(JsonInclude.Include.NON_NULL) PoolSize pool,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WorkloadPeriod> periods,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WorkloadInterval> intervals) {

    public WorkloadResult {
        latency = Frozen.map(latency);
        errors = Frozen.list(errors);
        poolByZone = Frozen.map(poolByZone);
        periods = Frozen.list(periods);
        intervals = Frozen.list(intervals);
    }

    /** Returns this result with the size and the division of its pool. */
    public WorkloadResult withPool(PoolSize size, Map<String, Integer> shares) {
        return with(size, shares, periods, intervals);
    }

    /** Returns this result with its states. */
    public WorkloadResult withPeriods(List<WorkloadPeriod> states) {
        return with(pool, poolByZone, states, intervals);
    }

    /** Returns this result with its intervals. */
    public WorkloadResult withIntervals(List<WorkloadInterval> rows) {
        return with(pool, poolByZone, periods, rows);
    }

    private WorkloadResult with(
            PoolSize size, Map<String, Integer> shares, List<WorkloadPeriod> states, List<WorkloadInterval> rows) {
        return new WorkloadResult(
                name,
                region,
                transactions,
                attempts,
                abortRate,
                retryAmplification,
                availability,
                availabilityTime,
                throughput,
                latency,
                errors,
                outageWithoutFault,
                shares,
                size,
                states,
                rows);
    }

    /**
     * The attempts and transactions that ended with one error.
     *
     * @param cause the error, such as {@code occ-data}, {@code timeout} or {@code unknown}; {@code no-attempt} if no attempt could
     *     begin
     * @param sqlstate the SQLSTATE that the client receives; null if the database sends no error, as with a client timeout
     * @param code Aurora DSQL's own error code, such as {@code OC000}; null if there is none
     * @param attempts the number of attempts that ended with this error
     * @param transactions the number of transactions that the client gave up after this error
     */
    @JsonPropertyOrder({"cause", "sqlstate", "code", "attempts", "transactions"})
    public record ErrorCount(
            @JsonProperty(required = true) String cause,
            @JsonInclude(JsonInclude.Include.NON_NULL) String sqlstate,
            @JsonInclude(JsonInclude.Include.NON_NULL) String code,
            @JsonProperty(required = true) long attempts,
            @JsonProperty(required = true) long transactions) {}

    /**
     * The transactions that clients offered.
     *
     * @param offered the number of transactions that arrived
     * @param succeeded those that succeeded
     * @param gaveUp those that failed after all retries
     * @param open those that had neither succeeded nor failed when the run ended
     * @param duplicates transactions that took effect more than once, because an unknown outcome was retried
     * @param late transactions that succeeded late or were overdue at the end, from the first fault on; null without a fault, and before 0.8.0
     * @param slowest the most seconds that a late transaction took to succeed, or had been open at the end; null if none was late, and before 0.10.0
     */
    @JsonPropertyOrder({"offered", "succeeded", "gave-up", "open", "duplicates", "late", "slowest"})
    public record Transactions(
            @JsonProperty(required = true) long offered,
            @JsonProperty(required = true) long succeeded,

            @JsonProperty(value = "gave-up", required = true)
            long gaveUp,

            long open,
            long duplicates,
            @JsonInclude(JsonInclude.Include.NON_NULL) Long late,
            @JsonInclude(JsonInclude.Include.NON_NULL) Double slowest) {}

    /**
     * The attempts of transactions, by their outcome.
     *
     * @param total all attempts that began, including those that were still open at the end of the run
     * @param committed the attempts that committed
     * @param unknown the attempts that sent COMMIT and got no definite answer
     * @param aborted the aborted attempts by cause
     * @param failed the attempts that failed before COMMIT was sent, by cause
     * @param abandoned tries given up and repeated inside the database; no part of the total
     */
    public record Attempts(
            @JsonProperty(required = true) long total,
            @JsonProperty(required = true) long committed,
            @JsonProperty(required = true) long unknown,
            @JsonProperty(required = true) Aborts aborted,
            @JsonProperty(required = true) Failures failed,
            @JsonProperty(required = true) long abandoned) {}

    /**
     * Aborted attempts by cause.
     *
     * @param occData aborts by a conflict on data
     * @param occCatalog aborts by an outdated catalog (OC001)
     * @param deadlock aborts that resolved a deadlock
     * @param limit aborts by a limit of a transaction
     * @param snapshotTooOld aborts of a transaction whose snapshot was no longer retained
     */
    @JsonPropertyOrder({"occ-data", "occ-catalog", "deadlock", "limit", "snapshot-too-old"})
    public record Aborts(
            @JsonProperty(value = "occ-data", required = true)
            long occData,

            @JsonProperty(value = "occ-catalog", required = true)
            long occCatalog,

            @JsonProperty(required = true) long deadlock,
            @JsonProperty(required = true) long limit,

            @JsonProperty(value = "snapshot-too-old", required = true)
            long snapshotTooOld) {

        /** The sum over all causes. */
        public long total() {
            return occData + occCatalog + deadlock + limit + snapshotTooOld;
        }
    }

    /**
     * Failed attempts by cause; all of them ended before commit was sent.
     *
     * @param unavailable attempts that the database rejected as unavailable, or as read-only on a connection that the pool kept
     * @param connection attempts whose connection failed
     * @param timeout attempts that reached the client's timeout
     * @param undefinedTable attempts that used a dropped table
     */
    @JsonPropertyOrder({"unavailable", "connection", "timeout", "undefined-table"})
    public record Failures(
            @JsonProperty(required = true) long unavailable,
            @JsonProperty(required = true) long connection,
            @JsonProperty(required = true) long timeout,

            @JsonProperty("undefined-table") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            long undefinedTable) {

        /** The sum over all causes. */
        public long total() {
            return unavailable + connection + timeout + undefinedTable;
        }
    }

    /**
     * A latency distribution, in seconds: count, moments and extremes exact, quantiles at 3 significant digits. All but the count
     * are null when there is no sample.
     *
     * @param count the number of samples
     * @param min the minimum
     * @param mean the mean
     * @param sd the standard deviation
     * @param p50 the median
     * @param p90 the 90th percentile
     * @param p99 the 99th percentile
     * @param p999 the 99.9th percentile
     * @param max the maximum
     */
    @JsonPropertyOrder({"count", "min", "mean", "sd", "p50", "p90", "p99", "p99.9", "max"})
    public record LatencyStats(
            @JsonProperty(required = true) long count,
            @JsonProperty(required = true) Double min,
            @JsonProperty(required = true) Double mean,
            @JsonProperty(required = true) Double sd,
            @JsonProperty(required = true) Double p50,
            @JsonProperty(required = true) Double p90,
            @JsonProperty(required = true) Double p99,
            @JsonProperty(value = "p99.9", required = true) Double p999,
            @JsonProperty(required = true) Double max) {
        /** The statistics of no sample at all. */
        public static final LatencyStats NONE = new LatencyStats(0, null, null, null, null, null, null, null, null);
    }
}
