package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.Judge;
import dsqlsim.report.PassStatus;
import dsqlsim.report.PooledState;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Short runs give an objective on the latency of normal operation the verdict of a long run. */
@Tag("slow")
class NormalLatencyTest {
    /** A transaction takes 220 ms, unless it waits for a connection. The pool grows once or twice in the measured time. */
    private static final String DISTANT = """
            dsqlsim: 1
            duration: 15s
            warmup: 5s
            topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
            workload: [{name: web, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}, application: external}]
            objectives: {latency: 230ms}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {pool: 100}                      | PASS
            {pool: 3}                        | FAIL
            {idle-timeout: 1s, reuse: lifo}  | FAIL
            {max-age: 5s}                    | FAIL
            """)
    void onlyTheFirstGrowthOfAPoolDoesNotCount(String connections, PassStatus status) {
        Dsqlsim system = Dsqlsim.yaml(DISTANT).set("workload.web.connections", connections);

        assertThat(statusOfLongRun(system, "10m", "230ms")).isEqualTo(status);
        assertThat(status(system)).isEqualTo(status);
    }

    /** Without a warm-up, the start of each run delays more than 1 % of its transactions. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                 | dns   | PASS
            {}                                 | proxy | PASS
            {max-age: 0s}                      | proxy | FAIL
            {pool: 12, fill: full}             | dns   | PASS
            {pool: 6, fill: full}              | dns   | FAIL
            {pool: 4, fill: full, wait: 400ms} | dns   | FAIL
            """)
    void theStartOfARunDecidesNothing(String connections, String driver, PassStatus status) {
        Dsqlsim system = Dsqlsim.yaml(DISTANT.replace("5/s", "20/s").replace("230ms", "300ms"))
                .set("warmup", "0s")
                .set("aurora.driver", driver)
                .set("workload.web.connections", connections);

        assertThat(statusOfLongRun(system, "3m", "300ms")).isEqualTo(status);
        assertThat(status(system)).isEqualTo(status);
    }

    /** Twelve clients share fewer connections. With a short think time, they also queue for a full pool. With a long one, they queue only at their common start. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10ms | {pool: 6, fill: full} | 600ms | PASS
            10ms | {pool: 6}             | 600ms | PASS
            10ms | {pool: 6, fill: full} | 400ms | FAIL
            1s   | {pool: 6, fill: full} | 500ms | PASS
            3s   | {pool: 4, fill: full} | 260ms | PASS
            3s   | {pool: 1}             | 300ms | PASS
            """)
    void moreClientsThanConnectionsAreJudgedWithAFullPool(
            String think, String connections, String limit, PassStatus status) {
        Dsqlsim system =
                crowded(think).set("workload.web.connections", connections).set("objectives.latency", limit);

        assertThat(statusOfLongRun(system, "2m", limit)).isEqualTo(status);
        assertThat(status(system)).isEqualTo(status);
    }

    @Test
    void aRunThatEndsWhileItsPoolFillsHasNoVerdict() {
        RunResult result = crowded("10ms")
                .set("duration", "3s")
                .set("workload.web.connections", "{pool: 10, fill: full}")
                .run()
                .result();

        assertThat(Judge.of(result).status()).isEqualTo(PassStatus.UNKNOWN);
        assertThat(result.expectations().getFirst().found()).contains("the pool was still filling; raise 'duration'");
    }

    @Test
    void theTableOfWorkloadsSaysWhyItsLatencyIsHigher() throws IOException {
        String text = CommandAnswer.of(
                        DISTANT.replace("warmup: 5s", "repeat: 1").replace("230ms", "300ms"), "run")
                .text()
                .replaceAll("\\s+", " ");

        assertThat(text).contains("of web in normal operation", "it includes the waits for the first growth of a pool");
    }

    private static Dsqlsim crowded(String think) {
        return Dsqlsim.yaml(DISTANT.replace("arrivals: 5/s", "clients: {count: 12, think: " + think + "}"))
                .set("warmup", "0s");
    }

    /** One transaction in thirty finds its connection expired, but none does in a short run. */
    @Test
    void aRunThatEndsBeforeItsConnectionsExpireVerifiesNoTightLimit() {
        Dsqlsim system = Dsqlsim.yaml(DISTANT.replace("5/s", "6/min"))
                .set("duration", "2m")
                .set("workload.web.connections.max-age", "5m");

        assertThat(statusOfLongRun(system, "5h", "230ms")).isEqualTo(PassStatus.FAIL);
        assertThat(status(system)).isEqualTo(PassStatus.UNKNOWN);
        assertThat(status(system.set("duration", "15m"))).isEqualTo(PassStatus.FAIL);
        assertThat(status(system.set("objectives.latency", "700ms"))).isEqualTo(PassStatus.PASS);
        assertThat(status(system.set("workload.web.connections", "{max-age: 5m, pool: 5, fill: full}")))
                .isEqualTo(PassStatus.PASS);
    }

    /** Once the allowance is used up, transactions must repeat their refused connections. */
    @Test
    void aRunThatEndsBeforeTheBurstAllowanceVerifiesNoLatency() {
        Dsqlsim system = Dsqlsim.yaml("""
                dsqlsim: 1
                duration: 4s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{name: web, arrivals: 150/s, transactions: {reads: 1}, connections: {max-age: 0s}}]
                objectives: {latency: 500ms}
                """);

        assertThat(status(system.set("duration", "40s"))).isEqualTo(PassStatus.FAIL);
        assertThat(status(system)).isEqualTo(PassStatus.UNKNOWN);
    }

    /** An expectation counts every wait. */
    private static PassStatus statusOfLongRun(Dsqlsim system, String duration, String limit) {
        return status(system.set("duration", duration)
                .set("warmup", "1m")
                .set("repeat", "1")
                .set("expect", "[latency.transaction.p99 <= " + limit + "]")
                .set("objectives.latency", "1h"));
    }

    private static PassStatus status(Dsqlsim system) {
        return Judge.of(system.run().result()).status();
    }

    @Test
    void aReviewIgnoresTheFirstGrowthOfAPool() {
        assertThat(normalStates(Dsqlsim.yaml(DISTANT))).isNotEmpty().allSatisfy(each -> {
            assertThat(each.latency()).isBetween(0.215, 0.225);
            assertThat(each.latencyVerdict()).isNotEqualTo(Verdict.MISSED);
        });
    }

    /** The failure overtakes most of the 2.5 % of transactions that exceed the limit. */
    @Test
    void aFailureHidesNoLongTransactionsBeforeIt() {
        Dsqlsim system = Dsqlsim.yaml(DISTANT)
                .set("workload.web.arrivals", "30/s")
                .set("workload.web.transactions", "{writes: 1, work: 'mix(97.5% 0ms, 2.5% 8s)'}")
                .set("objectives.latency", "5s");

        assertThat(normalStates(system)).isNotEmpty().allMatch(each -> each.latency() > 8);
    }

    private static List<PooledState> normalStates(Dsqlsim system) {
        return system
                .set("objectives.zone", "{rto: 5m}")
                .set("measure.pass-share", "90%")
                .assess(AssessmentStage.MATRIX, List.of("zone"))
                .result()
                .own()
                .cases()
                .stream()
                .flatMap(each -> each.effect().detail().states().stream())
                .filter(PooledState::normal)
                .toList();
    }

    @Test
    void aSweepExplainsTheLatencyAndNotTheOutageThatPassed() throws IOException {
        String faulty = DISTANT.replace("15s", "100s").replace("latency: 230ms", "latency: 100ms, rto: 1m")
                + "faults: [{at: 10s, zone-outage: eu-west-1a}]\n";
        String text = CommandAnswer.of(faulty, "sweep", "--vary=objectives.latency=100ms,1s", "--repeat=1")
                .text()
                .replaceAll("\\s+", " ");

        assertThat(text.substring(text.indexOf(" Cause "), text.indexOf(" Assumed ")))
                .contains("p99 transaction latency of web", "The commit takes")
                .doesNotContain("DNS");
    }
}
