package dsqlsim.vocabulary;

import java.util.Locale;

/** The metrics of a run, without their statistics, arguments and periods. {@code MetricCatalog} says how each is measured. */
public enum MetricName {
    RPO(MetricKind.DATA_LOSS),
    /** The RPO or the exposure, whichever is greater. An RPO objective limits it. */
    DATA_AT_RISK(MetricKind.DATA_LOSS),
    LOST(MetricKind.DATA_LOSS),
    UNAVAILABLE(MetricKind.DATA_LOSS),
    OVERWRITTEN(MetricKind.DATA_LOSS),
    RTO(MetricKind.DOWNTIME),
    /** The RTO in which an open outage counts with its proven length. Only studies have it. */
    DOWNTIME(MetricKind.DOWNTIME),
    ENDPOINT_RTO(MetricKind.DOWNTIME),
    FAILOVER_GAP(MetricKind.RECOVERY_STEP),
    LEADER_GAP(MetricKind.RECOVERY_STEP),
    TIME_TO(MetricKind.RECOVERY_STEP),
    OVERLOAD_TIME(MetricKind.RECOVERY_STEP),
    CATCH_UP(MetricKind.RECOVERY_STEP),
    EVENTS(MetricKind.EVENTS),
    ELECTION_TERMS(MetricKind.EVENTS),
    AVAILABILITY(MetricKind.AVAILABILITY),
    AVAILABILITY_TIME(MetricKind.AVAILABILITY),
    GAVE_UP(MetricKind.AVAILABILITY),
    UNKNOWN(MetricKind.UNCERTAIN_COMMITS),
    ABANDONED(MetricKind.UNCERTAIN_COMMITS),
    DUPLICATES(MetricKind.UNCERTAIN_COMMITS),
    THROUGHPUT(MetricKind.THROUGHPUT),
    CACHE_HIT_RATIO(MetricKind.THROUGHPUT),
    ABORT_RATE(MetricKind.ABORTS),
    ABORTS_ON(MetricKind.ABORTS),
    ABORTED_OCC(MetricKind.ABORTS),
    ABORTED_DEADLOCK(MetricKind.ABORTS),
    RETRY_AMPLIFICATION(MetricKind.ABORTS),
    LATENCY_BEGIN(MetricKind.LATENCY),
    LATENCY_READ(MetricKind.LATENCY),
    LATENCY_STATEMENT(MetricKind.LATENCY),
    LATENCY_COMMIT(MetricKind.LATENCY),
    LATENCY_TRANSACTION(MetricKind.LATENCY),
    READ_WAIT(MetricKind.INTERNAL_WAIT),
    LOCK_WAIT(MetricKind.INTERNAL_WAIT),
    QUORUM_WAIT(MetricKind.INTERNAL_WAIT),
    REPLICATION_LAG(MetricKind.INTERNAL_WAIT),
    COMMIT_WAIT(MetricKind.INTERNAL_WAIT),
    CONFLICTS(MetricKind.ANOMALIES),
    UNNOTICED_CONFLICTS(MetricKind.ANOMALIES),
    LOST_UPDATES(MetricKind.ANOMALIES),
    CAUSAL_INVERSIONS(MetricKind.ANOMALIES),
    CACHE_STALE_READS(MetricKind.ANOMALIES),
    CACHE_LOST_UPDATES(MetricKind.ANOMALIES),
    STALE_READS(MetricKind.ANOMALIES),
    STALE_READ_RATE(MetricKind.ANOMALIES),
    VERSIONS_BEHIND(MetricKind.ANOMALIES),
    SHARDS(MetricKind.CLUSTER_SIZE),
    PARTITIONS(MetricKind.CLUSTER_SIZE),
    COST(MetricKind.COST),
    VIOLATIONS(MetricKind.SAFETY),
    SAFETY(MetricKind.SAFETY);

    private final MetricKind kind;
    private final String label;

    MetricName(MetricKind kind) {
        this.kind = kind;
        this.label = name().toLowerCase(Locale.ROOT)
                .replace("latency_", "latency.")
                .replace("aborted_", "aborted.")
                .replace('_', '-');
    }

    public MetricKind kind() {
        return kind;
    }

    /** Returns the name in scenarios and results, such as {@code abort-rate} or {@code latency.commit}. */
    public String label() {
        return label;
    }

    /** Returns true if a lower value is the harm. */
    public boolean isHigherBetter() {
        return kind == MetricKind.THROUGHPUT || this == AVAILABILITY || this == AVAILABILITY_TIME;
    }

    /** Returns true for a series of times, which is always named with a {@link TimeStatistic}. */
    public boolean hasStatistics() {
        return kind == MetricKind.LATENCY || kind == MetricKind.INTERNAL_WAIT;
    }
}
