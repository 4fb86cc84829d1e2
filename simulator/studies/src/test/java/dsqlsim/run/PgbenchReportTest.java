package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.render.page.RunReport;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.RunResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pgbench runs of https://marc-bowes.com/dsql-tpcb.html, whose client measured 2 ms for SELECT 1. */
class PgbenchReportTest {
    private static RunResult run(String architecture, String settings, String rest) {
        return Dsqlsim.yaml("""
                dsqlsim: 1
                duration: 2s
                warmup: 1s
                topology: {architecture: %s, regions: [%s]}
                settings: {%s}
                """.formatted(
                                        architecture,
                                        architecture.endsWith("lww") ? "us-west-2, us-east-1" : "us-west-2",
                                        settings)
                        + rest)
                .run()
                .hasNoViolation()
                .result();
    }

    private static RunResult onDsql(String rest) {
        return run("dsql-single-region", "network.clients: 1ms", rest);
    }

    private static double millis(RunResult result) {
        return 1000 * result.metrics().get("latency.transaction.mean");
    }

    /** Reported: 17.2 ms and 19.7 ms. */
    @Test
    void oneClientHasTheReportedLatencyAndAllTransactionsSucceed() {
        RunResult result = onDsql("""
                workload:
                  - {clients: 1, transactions: {reads: 1, writes: 4, statements: 5}, keys: {space: 100000}, retry: none}
                """);
        assertThat(millis(result)).isBetween(13.0, 24.6);
        assertThat(result.workloads().get(0).transactions().open()).isEqualTo(1);
        assertThat(TerminalReport.render(RunReport.of(result, List.of()), false, 100))
                .contains("transactions succeeded. 1 had not finished at the end.")
                .containsPattern("workload-1 +0 of ");
    }

    @ParameterizedTest
    @CsvSource({"1, 0.98965, 0.01", "100, 0.50215, 0.05"})
    @Tag("long")
    void aHundredClientsAbortAsReported(int scale, double reported, double tolerance) {
        RunResult result = onDsql("""
                tables:
                  accounts: {key: [1..%1$d00000]}
                  tellers: {key: [1..%1$d0]}
                  branches: {key: [1..%1$d]}
                  history: {}
                workload:
                  - clients: 100
                    retry: none
                    transactions:
                      let: {aid: 'random(1, %1$d00000)'}
                      steps:
                        - update: accounts(aid)
                        - read: accounts(aid)
                        - update: tellers(random(1, %1$d0))
                        - update: branches(random(1, %1$d))
                        - insert: history
                """.formatted(scale));
        assertThat(result.metrics().get("abort-rate")).isCloseTo(reported, within(tolerance));
    }

    /** The report's second script, without the teller and the branch: 15.2 ms. */
    @Test
    void simpleUpdateHasTheReportedLatency() {
        RunResult result = onDsql("""
                tables: {accounts: {key: [1..10000000]}, history: {}}
                workload:
                  - clients: 10
                    transactions:
                      let: {aid: 'random(1, 10000000)'}
                      steps: [{update: accounts(aid)}, {read: accounts(aid)}, {insert: history}]
                """);
        assertThat(millis(result)).isCloseTo(15.235, withinPercentage(25));
    }

    /** The point read took 3.01 ms in github.com/dumanshu/db-bench. */
    @Test
    @Tag("slow")
    void thePathToTheQueryProcessorCountsOnceAndOnlyOnDsql() {
        String trivial = "workload: [{clients: 1, autocommit: true, transactions: {steps: [{read: none}]}}]";
        String read = "workload: [{clients: 4, autocommit: true, transactions: {reads: 1}}]";
        String path = "router.path-delay: 0.29ms";
        assertThat(millis(run("dsql-single-region", path, trivial))).isCloseTo(2, within(0.05));
        assertThat(millis(run("dsql-single-region", path, read))).isCloseTo(3.01, withinPercentage(25));
        assertThat(millis(run("dsql-single-region", path + ", network.clients: 1ms", read)))
                .isEqualTo(millis(onDsql(read)));
        assertThat(millis(run("self-managed", path, read))).isEqualTo(millis(run("self-managed", "", read)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dsql-single-region", "self-managed", "active-active-lww"})
    @Tag("long")
    void aTrivialQueryTakesTheMeasuredTime(String architecture) {
        String trivial = "workload: [{clients: 1, autocommit: true, transactions: {steps: [{read: none}]}}]";
        String oneZone = "network.local: 0.1ms, network.zone: 0.1ms, ";
        double near = millis(run(architecture, oneZone, trivial));
        assertThat(millis(run(architecture, oneZone + "network.clients: 2ms", trivial)))
                .isCloseTo(4, within(0.1));
        assertThat(millis(run(architecture, oneZone + "network.clients: 0.1ms", trivial)))
                .isEqualTo(near);
        assertThat(millis(run(architecture, oneZone + "network.client-delay: 2ms", trivial)))
                .isCloseTo(near + 4, within(0.1));
    }
}
