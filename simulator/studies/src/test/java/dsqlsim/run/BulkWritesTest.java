package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.RunResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The time per written row, and the forms that insert many rows. */
class BulkWritesTest {
    private static final String DSQL = "architecture: dsql-single-region";

    private static RunResult run(String topology, String settings, String workload) {
        return Dsqlsim.yaml("""
                dsqlsim: 1
                duration: 3s
                topology: {regions: [us-west-2], %s}
                settings: {%s}
                tables: {test: {}, keyed: {key: [1..100000000]}}
                workload:
                  - {name: load, retry: none, %s}
                """.formatted(topology, settings, workload))
                .run()
                .hasNoViolation()
                .result();
    }

    private static double millis(RunResult result) {
        return 1000 * result.metrics().get("latency.transaction.mean");
    }

    /** https://marc-bowes.com/dsql-how-to-spend-a-dollar.html: 12,500 batches in 13 minutes. No parameter is taken from that report. */
    @ParameterizedTest
    @ValueSource(strings = {"{inserts: 1000}", "{steps: [{insert: test, batch: 1000}]}"})
    @Tag("slow")
    void tenConnectionsInsertSixteenBatchesASecond(String transaction) {
        RunResult result = run(DSQL, "", "clients: 10, transactions: " + transaction);
        assertThat(result.metrics().get("abort-rate")).isZero();
        assertThat(result.metrics().get("throughput")).isBetween(12.0, 20.0);
    }

    @Test
    @Tag("long")
    void automaticPartitionsHelpOnlyALoadWithSpreadKeys() {
        String workload = "arrivals: 40/s, transactions: {inserts: 1000}";
        assertThat(run(DSQL, "bulk.keys: spread", workload).metrics().get("throughput"))
                .isGreaterThan(30);
        RunResult oneRange = run(DSQL, "scaling.partition-size: 10MB", workload);
        assertThat(oneRange.scaling().sizes()).singleElement().matches(size -> size.partitions() > 1);
        assertThat(oneRange.metrics().get("latency.commit.p50")).isGreaterThan(0.3);
        assertThat(oneRange.warnings()).anyMatch(each -> each.contains("set bulk.keys to spread"));
    }

    @Test
    void warningsExplainThatStatedPartitionsIgnoreTheKeys() {
        RunResult result =
                run(DSQL + ", partitions: 2", "bulk.keys: one-range", "clients: 10, transactions: {inserts: 1000}");
        assertThat(result.warnings())
                .anyMatch(each -> each.startsWith("bulk.keys has no effect"))
                .anyMatch(each -> each.endsWith("set it to auto and bulk.keys to spread."));
    }

    /** One key range accepts 20 batches a second. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"a, 20", "b, 40"})
    void eachTableHasItsOwnKeyRange(String secondTable, double batchesPerSecond) {
        RunResult result =
                Dsqlsim.yaml("""
                dsqlsim: 1
                duration: 3s
                topology: {architecture: dsql-single-region}
                tables: {a: {}, b: {}}
                workload:
                  - {name: one, clients: 8, transactions: {steps: [{insert: a, batch: 1000}]}}
                  - {name: two, clients: 8, transactions: {steps: [{insert: %s, batch: 1000}]}}
                """.formatted(secondTable)).run().hasNoViolation().result();
        assertThat(result.metrics().get("throughput")).isCloseTo(batchesPerSecond, withinPercentage(5));
    }

    @Test
    @Tag("slow")
    void partitionsAddCapacity() {
        RunResult result = run(DSQL + ", partitions: 3", "", "clients: 10, transactions: {inserts: 1000}");
        assertThat(result.metrics().get("throughput")).isCloseTo(60, withinPercentage(5));
    }

    @ParameterizedTest
    @CsvSource({"dsql-single-region, 27", "aurora-multi-az, 10", "self-managed, 10"})
    @Tag("slow")
    void eachRowBeyondTheThresholdTakesTime(String architecture, double microsPerRow) {
        String topology = "architecture: " + architecture;
        String workload = "clients: {count: 1, think: 200ms}, transactions: {inserts: %d}";
        double small = millis(run(topology, "", workload.formatted(32)));
        double large = millis(run(topology, "", workload.formatted(2032)));
        assertThat(large - small).isCloseTo(2 * microsPerRow, within(1.5));
        assertThat(millis(run(topology, "bulk.threshold: unlimited", workload.formatted(2032))))
                .isCloseTo(small, within(0.1));
    }

    @Test
    @Tag("slow")
    void smallTransactionsAreUnaffected() {
        String workload = "clients: 2, transactions: {reads: 10, writes: 20}";
        assertThat(run(DSQL, "", workload).workloads())
                .isEqualTo(run(DSQL, "bulk.threshold: unlimited", workload).workloads());
    }

    @Test
    @Tag("long")
    void readsOfALargeStatementAreNotResent() {
        String workload = "clients: 10, transactions: {writes: 1000}, keys: {table: keyed}";
        assertThat(run(DSQL, "", workload).workloads())
                .isEqualTo(run(DSQL, "query-processor.read-timeout: never", workload)
                        .workloads());
    }

    @Test
    void aLongCommitExpiresNoLeaseOrReservation() {
        RunResult result = run(
                DSQL + ", shards: 4",
                "query-processor.commit-row-time: 100us",
                "clients: 4, transactions: {inserts: 3000}");
        assertThat(result.workloads().get(0).transactions().succeeded()).isGreaterThan(12);
        assertThat(result.metrics().get("abort-rate")).isZero();
        assertThat(result.events()).allMatch(each -> each.at() == 0);
    }

    /** Commits that their clients gave up would otherwise keep storage busy for seconds after the load has gone. */
    @Test
    void abandonedCommitsLeaveTheQueue() {
        String batch = "{at: 100ms, steps: [{insert: test, batch: 3000}]}, ";
        RunResult result = run(
                DSQL,
                "",
                "timeout: 500ms, schedule: [" + batch.repeat(30)
                        + "{at: 1s, name: late, steps: [{insert: test, batch: 100}]}]}\n"
                        + "  - {name: after, timeout: 100ms, retry: none, schedule: [{at: 1200ms, steps: [{insert: test, batch: 100}]}]");
        assertThat(result.workloads().get(0).transactions().succeeded()).isLessThan(10);
        assertThat(result.workloads().get(1).transactions().succeeded()).isEqualTo(1);
    }

    @Test
    void insertsAreSpreadOverTheStatements() {
        RunResult result = run(
                DSQL, "limits.rows: 9", "clients: {count: 1, think: 1s}, transactions: {inserts: 10, statements: 3}");
        assertThat(result.metrics().get("abort-rate")).isEqualTo(1);
        result = run(
                DSQL, "limits.rows: 10", "clients: {count: 1, think: 1s}, transactions: {inserts: 10, statements: 3}");
        assertThat(result.metrics().get("abort-rate")).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{inserts: 5, reads: 1} | cannot be combined with 'inserts'",
                "{inserts: 5, steps: [{insert: test}]} | cannot be combined with 'steps'",
                "{inserts: 5}, keys: {table: new-rows} | rename your table",
                "{steps: [{work: 1ms, batch: 2}]} | applies only to a statement",
                "{steps: [{insert: test, batch: 100001}]} | the maximum is 100000"
            })
    void badInputIsRejected(String transaction, String problem) {
        assertThatThrownBy(() -> run(DSQL, "", "clients: 1, transactions: " + transaction))
                .hasMessageContaining(problem);
    }

    @Test
    void manyWritesPointToInserts() {
        assertThat(run(DSQL, "", "clients: {count: 1, think: 1s}, transactions: {writes: 100}")
                        .warnings())
                .anyMatch(each -> each.contains("write 'inserts: 100'"));
    }
}
