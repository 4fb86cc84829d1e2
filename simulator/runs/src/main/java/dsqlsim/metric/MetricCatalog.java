package dsqlsim.metric;

import dsqlsim.measure.counts.Latency;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Every metric that expectations, sweeps and replications can name. */
public final class MetricCatalog {
    /** The statistics of a latency or a wait, as they end its metrics' names. */
    public static final List<String> STATISTICS = Latency.STATISTICS;
    /** The event types whose {@code time-to} every result records. Expectations can name any type. */
    public static final List<String> EVENTS = List.of(
            EventTypes.ENDPOINT_UNHEALTHY,
            EventTypes.ENDPOINT_HEALTHY,
            EventTypes.FAIL_OPEN,
            EventTypes.ENDPOINT_TAKEN_OUT,
            EventTypes.ENDPOINT_PUT_BACK,
            EventTypes.REROUTED,
            EventTypes.ALARM_RAISED,
            EventTypes.ALARM_CLEARED,
            EventTypes.ALARM_WITHOUT_DATA,
            EventTypes.OPERATOR_DECIDED,
            EventTypes.OPERATION_REFUSED,
            EventTypes.CLUSTER_STATE,
            EventTypes.CACHE_FAILED_OVER,
            EventTypes.CACHE_PROMOTED,
            EventTypes.EVICTION_PROPOSED,
            EventTypes.EVICTION_DECIDED,
            EventTypes.READMITTED,
            EventTypes.PART_SUSPECTED,
            EventTypes.PART_DRAINED,
            EventTypes.PART_RETURNED,
            EventTypes.FAILURE_DETECTED,
            EventTypes.READER_MISSED,
            EventTypes.RESTARTED,
            EventTypes.RESTORED,
            EventTypes.BACKUP_UNUSABLE,
            EventTypes.REPLICA_REPLACED,
            EventTypes.STANDBY_PROMOTED,
            EventTypes.STANDBY_READY,
            EventTypes.LEADER_LOST,
            EventTypes.LEADER_ELECTED);
    /** The values that {@code safety(check)} can be compared with. */
    public static final List<String> VERDICTS = List.of("ok", "violated", "unknown", "not-promised");

    private static final Map<String, Metric> METRICS = new LinkedHashMap<>();

    static {
        add(RecoveryMetrics.ALL);
        add(ClientMetrics.ALL);
        add(SystemMetrics.ALL);
    }

    private MetricCatalog() {}

    private static void add(List<Metric> metrics) {
        metrics.forEach(each -> METRICS.put(each.name(), each));
    }

    /** All metrics, in the order in which they are documented. */
    public static Collection<Metric> all() {
        return METRICS.values();
    }

    /** The metric of a name, or nothing. */
    public static Optional<Metric> find(String name) {
        return Optional.ofNullable(METRICS.get(name));
    }

    /** The metric of a value that is named with its arguments and its phase, such as {@code rto(us-east-1, write) during cut}. */
    public static Optional<Metric> ofValue(String name) {
        return MetricKey.parse(name).map(MetricCatalog::of);
    }

    /** Returns the metric of a key. The two figures that only studies have are described by the metric from which they derive. */
    public static Metric of(MetricKey key) {
        MetricName name = switch (key.name()) {
            case DOWNTIME -> MetricName.RTO;
            case DATA_AT_RISK -> MetricName.RPO;
            default -> key.name();
        };
        return METRICS.get(key.named(name, key.statistic()).label());
    }

    /** The unit of such a value in results. */
    public static String unit(String name) {
        return ofValue(name).map(each -> each.unit().symbol()).orElse("count");
    }

    /** All names, for suggestions. */
    public static Collection<String> names() {
        return METRICS.keySet();
    }
}
