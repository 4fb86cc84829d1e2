package dsqlsim.run.conclude;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each scenario is one of 20 runs, so no doubt about chance applies. A smaller allowance keeps the storms small. */
@Tag("slow")
class LateRefusalsTest {
    private static final String FUNCTIONS = """
            dsqlsim: 1
            duration: 35s
            repeat: 20
            topology: {architecture: dsql-single-region}
            settings: {router.connect-burst: 200, adjudicator.promise-interval: 50ms}
            workload: [{name: app, arrivals: 10/s, transactions: {reads: 1}, retry: none, connections: {max-age: 0s, pool: 100}}]
            faults: [{id: storm, at: 5s, for: 2s, load: {factor: x50}}]
            """;
    private static final String TERMINALS = """
            dsqlsim: 1
            duration: 35s
            repeat: 20
            topology: {architecture: dsql-single-region}
            settings: {router.connect-burst: 50, adjudicator.promise-interval: 50ms}
            workload: [{name: app, clients: {count: 100, think: 0s}, transactions: {reads: 1, work: 1s}, connections: {pool: 100}}]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            objectives={rto: 10s}                                                | UNKNOWN
            objectives={failures: {storm: {rto: 530s, recover: after-repair}}}   | UNKNOWN
            objectives={failures: {storm: {rto: 9m, recover: after-repair}}}     | MET
            objectives={rto: 10m}                                                | MET
            objectives={rto: 10s}; faults.0.load.factor=x15                      | MET
            objectives={rto: 10s}; workload.app.connections={pool: 100}          | MET
            objectives={rto: 10s}; router.connect-recovery=0s                    | UNKNOWN
            objectives={rto: 10s}; router.connect-recovery=assumed 3s            | UNKNOWN
            objectives={rto: 10s}; router.connect-recovery=3s                    | MET
            objectives={rto: 10s}; router.connect-recovery=12s                   | MISSED
            expect=[availability > 25%]                                          | UNKNOWN
            expect=[availability > 1%]                                           | MET
            expect=[availability > 90% during settled storm]                     | UNKNOWN
            expect=[availability > 90% during before]                            | MET
            expect=[latency.transaction.p99 < 5s]                                | UNKNOWN
            expect=[lost == 0]                                                   | MET
            """)
    void aLimitThatNeedsConnectionsAfterAStormIsInDoubt(String overrides, Verdict expected) throws InvalidScenario {
        assertThat(VerdictRules.verdict(run(FUNCTIONS, overrides.split("; ")))).isEqualTo(expected);
    }

    /** The first filling of the pool exceeds the allowance in every case. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {id: last, at: 10s, for: 100ms, connection-failure: {share: 100%, mode: drop}} | UNKNOWN
            {id: last, at: 10s, for: 100ms, connection-failure: {share: 20%, mode: drop}}  | MET
            {at: 5s, for: 100ms, connection-failure: {share: 100%, mode: drop}}, \
            {id: last, at: 20s, for: 100ms, connection-failure: {share: 20%, mode: drop}}  | UNKNOWN
            {at: 5s, for: 100ms, connection-failure: {share: 100%, mode: drop}}, \
            {id: last, at: 20s, for: 2s, slow: {role: storage, factor: x2}}                | MET
            """)
    void aFaultIsInDoubtOnlyIfItsPoolsReconnect(String faults, Verdict expected) throws InvalidScenario {
        RunResult result = run(TERMINALS, "faults=[" + faults + "]", "objectives={rto: 20s}");
        assertThat(result.faults().getLast().objective().rtoVerdict()).isEqualTo(expected);
    }

    @Test
    void theFirstFillingOfAPoolStartsNoRecovery() throws InvalidScenario {
        RunResult result = run(
                TERMINALS,
                "router.connect-recovery=30s",
                "faults=[{at: 10s, for: 100ms, connection-failure: {share: 20%, mode: drop}}]");
        assertThat(result.faults().getFirst().downtime().seconds()).isLessThan(2);
    }

    /** The retries exceed the rate limit for as long as connections are refused. */
    @Test
    void aStatedRecoveryLastsThatLongDespiteRetries() throws InvalidScenario {
        RunResult result = run(
                FUNCTIONS,
                "router.connect-recovery=12s",
                "workload.app.retry={attempts: 15, base: 1ms, cap: 2ms}",
                "objectives={failures: {storm: {rto: 5s, recover: after-repair}}}");
        assertThat(result.faults().getFirst().downtime().seconds()).isBetween(11.5, 13.0);
        assertThat(Outages.evidence(result.faults().getFirst().rto().getFirst())
                        .waitedFor()
                        .setting())
                .isEqualTo("router.connect-recovery");
        assertThat(result.warnings()).anyMatch(each -> each.contains("accepted more than the documented burst"));
    }

    private static RunResult run(String text, String... overrides) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("test.yaml", text, List.of(overrides));
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }
}
