package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run recommends a larger pool only if its load needs one. The backlog of a fault fills any pool. */
@Tag("slow")
class PoolAdviceTest {
    private static final String ADVICE = "Increase connections.pool";
    private static final String PAUSE = "for: 12s, pause: {role: adjudicator}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "arrivals: 50/s                 | " + PAUSE,
                "clients: {count: 40, think: 1s} | " + PAUSE,
                "arrivals: 50/s, timeout: 3s    | impair: {between: [[us-east-1], [us-east-1]], loss: 15%}"
            })
    void aPoolThatOnlyAFaultFillsIsLargeEnough(String load, String fault) throws InvalidScenario {
        RunResult result = run(load, 20, fault);

        assertThat(result.warnings()).noneMatch(each -> each.contains(ADVICE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"arrivals: 50/s", "clients: {count: 80, think: 1s}"})
    void aPoolThatTheLoadFillsIsTooSmall(String load) throws InvalidScenario {
        assertThat(run(load, 1, PAUSE).warnings()).anyMatch(each -> each.contains(ADVICE));
    }

    private static RunResult run(String load, int pool, String fault) throws InvalidScenario {
        return new LoggedRun("""
                dsqlsim: 1
                duration: 25s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                settings: {adjudicator.promise-interval: 5ms}
                workload:
                  - {name: app, %s, transactions: {reads: 5, writes: 1, work: 20ms}, client: hikaricp, connections: {pool: %d}}
                faults: [{at: 10s, %s}]
                """.formatted(load, pool, fault)).result;
    }
}
