package dsqlsim.cli;

import dsqlsim.metric.MetricCatalog;
import java.util.List;

/** The reference's statement of what each metric counts, and in which phase. */
final class MetricCounting {
    /** Each row has the names or prefixes of some metrics, what they count, and the time that selects the phase. */
    private static final String ROWS = """
            availability | Transactions that ended, and late ones that are still open | Start or overtaking fault
            gave-up | Transactions that failed | Start or overtaking fault
            latency.transaction.* | Transactions that succeeded, with all retries | Start or overtaking fault
            availability-time | Stalls and outages; at other times, failed transactions | The time itself; for a transaction, start or overtaking fault
            throughput | Transactions that succeeded | End
            abort-rate, aborts-on, aborted.*, unknown | Attempts that ended | Start of the attempt
            retry-amplification | All attempts and all transactions | Start of each
            duplicates | Transactions of which two attempts took effect, even if a failover later loses one | Start of the transaction
            latency.begin.*, latency.read.*, latency.statement.*, latency.commit.* | Operations that succeeded, also in attempts that failed later | Start of the operation, or overtaking fault
            read-wait.*, lock-wait.*, quorum-wait.*, commit-wait.*, replication-lag.* | Waits that ended, also by a crash or a timeout. A lost DSQL leader's commits await their quorum until its successor serves. | Start of the wait
            failover-gap, leader-gap, election-terms | Replaced leaders | Loss of the leader
            abandoned, events, conflicts, unnoticed-conflicts, lost-updates, causal-inversions, cache-* | Events | The event
            rto, endpoint-rto, time-to, catch-up | The recovery from a fault, even after its repair | The fault that caused it
            rpo, lost, unavailable, overwritten | Acknowledged commits, also of the warm-up | The fault that caused it
            stale-reads, stale-read-rate, versions-behind | Rows read from the database, and not from a cache. A version that a finished transaction has read counts as acknowledged. Versions that were replaced over 30 s ago make `versions-behind` a lower bound. | The whole run, with its warm-up
            violations, safety, shards, partitions, overload-time | The state of the database | The whole run, with its warm-up
            cost | Stated arrival rates, and the measured attempts of other workloads | Before the first fault
            """;

    private MetricCounting() {}

    static void addTo(ReferencePage page) {
        List<List<String>> rows =
                ROWS.lines().map(line -> List.of(line.split(" \\| ", -1))).toList();
        for (String name : MetricCatalog.names()) {
            if (rows.stream()
                            .filter(row ->
                                    name.matches(row.get(0).replace(", ", "|").replace("*", ".*")))
                            .count()
                    != 1) {
                throw new AssertionError("MetricCounting needs exactly one row for " + name);
            }
        }
        page.markdown("""
                ## What counts, and when

                The last column gives the time that selects the phase. The warm-up belongs to no phase. A fault *overtakes* a transaction if it begins while that transaction is in flight and not yet late. [Unfinished waits](../verdicts.md#unfinished-and-unobserved) also count in an expectation.
                """);
        page.table(
                List.of("Metrics", "Counts", "Time"),
                rows.stream()
                        .map(row -> List.of(row.get(0).replaceAll("[^, ]+", "`$0`"), row.get(1), row.get(2)))
                        .toList());
    }
}
