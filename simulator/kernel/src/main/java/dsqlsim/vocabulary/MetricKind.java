package dsqlsim.vocabulary;

/** The groups of metrics to which the same rules apply. A rule switches on the kind without a default, so it cannot forget a new one. */
public enum MetricKind {
    DOWNTIME,
    /** The time that one step of a recovery takes. */
    RECOVERY_STEP,
    DATA_LOSS,
    /** The share of requests that are served, and the number that fail. */
    AVAILABILITY,
    /** The effects of connections that break during a commit. */
    UNCERTAIN_COMMITS,
    THROUGHPUT,
    /** The latency that a client sees. */
    LATENCY,
    /** A wait inside the database. */
    INTERNAL_WAIT,
    /** Aborts and retries. */
    ABORTS,
    /** Stale reads, lost updates and other effects that clients see without an error. */
    ANOMALIES,
    CLUSTER_SIZE,
    EVENTS,
    COST,
    SAFETY
}
