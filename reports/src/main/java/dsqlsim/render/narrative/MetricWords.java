package dsqlsim.render.narrative;

import dsqlsim.report.RunResult;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.words.Words;
import java.util.List;

/** Names a limited figure in the words of an architect. */
public final class MetricWords {
    private MetricWords() {}

    /** Returns a name for use after "the", such as {@code p99 commit latency of shop during the fault}. */
    public static String name(RunResult result, MetricKey key) {
        return figure(key) + scope(key) + period(result, key.period());
    }

    private static String figure(MetricKey key) {
        String plain = key.name().label().replace('-', ' ');
        return switch (key.name()) {
            case RTO, DOWNTIME -> "downtime";
            case ENDPOINT_RTO -> "downtime at the endpoint";
            case RPO -> "data loss";
            case DATA_AT_RISK -> "data at risk";
            case LOST -> "number of lost commits";
            case UNAVAILABLE -> "number of unavailable commits";
            case OVERWRITTEN -> "number of overwritten writes";
            case FAILOVER_GAP -> "time to a new leader's first commit";
            case LEADER_GAP -> "time to elect a new leader";
            case TIME_TO -> "time to the event";
            case CATCH_UP -> "time to catch up";
            case AVAILABILITY -> "share of successful requests";
            case AVAILABILITY_TIME -> "availability by time";
            case GAVE_UP -> "number of failed requests";
            case UNKNOWN -> "number of commits in doubt";
            case ABANDONED -> "number of abandoned commit rounds";
            case DUPLICATES -> "number of duplicate commits";
            case ABORTS_ON -> "number of aborts";
            case ABORTED_OCC -> "number of aborts by conflict";
            case ABORTED_DEADLOCK -> "number of aborts by deadlock";
            case RETRY_AMPLIFICATION -> "number of attempts per transaction";
            case LATENCY_READ -> statistic(key) + "latency of one reading statement";
            case LATENCY_STATEMENT -> statistic(key) + "latency of one statement";
            case LATENCY_BEGIN, LATENCY_COMMIT, LATENCY_TRANSACTION ->
                statistic(key) + plain.substring(plain.indexOf('.') + 1) + " latency";
            case READ_WAIT, LOCK_WAIT, QUORUM_WAIT, REPLICATION_LAG, COMMIT_WAIT -> statistic(key) + plain;
            case OVERLOAD_TIME, THROUGHPUT, CACHE_HIT_RATIO, ABORT_RATE, STALE_READ_RATE -> plain;
            case EVENTS,
                    ELECTION_TERMS,
                    CONFLICTS,
                    UNNOTICED_CONFLICTS,
                    LOST_UPDATES,
                    CAUSAL_INVERSIONS,
                    CACHE_STALE_READS,
                    CACHE_LOST_UPDATES,
                    STALE_READS,
                    VERSIONS_BEHIND,
                    SHARDS,
                    PARTITIONS -> "number of " + plain;
            case COST -> "monthly cost";
            case VIOLATIONS -> "number of violated safety checks";
            case SAFETY -> "safety check";
        };
    }

    private static String statistic(MetricKey key) {
        return key.statistic() == null ? "" : key.statistic().label() + " ";
    }

    private static String scope(MetricKey key) {
        List<String> arguments = key.arguments();
        if (arguments.isEmpty()) {
            return "";
        }
        if (List.of(MetricName.EVENTS, MetricName.TIME_TO, MetricName.SAFETY).contains(key.name())) {
            return " '" + String.join(", ", arguments) + "'";
        }
        if (arguments.size() == 2) {
            return " of " + Words.plural(arguments.getLast()) + " in " + arguments.getFirst();
        }
        return (key.name() == MetricName.ABORTS_ON ? " on " : " of ") + String.join(", ", arguments);
    }

    /** Returns the period after a space; empty for the whole run. */
    public static String period(RunResult result, MetricPeriod period) {
        boolean only = result.faults().size() == 1;
        String fault = only ? "the fault" : "'" + period.fault() + "'";
        return switch (period.kind()) {
            case WHOLE -> "";
            case BEFORE ->
                result.faults().isEmpty() ? " in normal operation" : only ? " before the fault" : " before the faults";
            case AFTER -> only ? " after the fault" : " after the faults";
            case DURING -> " during " + fault;
            case RECOVERY -> " in the recovery from " + fault;
            case SETTLED -> only ? " in the new steady state" : " in the steady state after " + fault;
        };
    }
}
