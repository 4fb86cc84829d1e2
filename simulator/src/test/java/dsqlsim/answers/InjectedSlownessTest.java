package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.ObservedOutages;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slowness that a fault injects is never steady service. A longer path and a surge are, even while such a fault lasts. */
@Tag("slow")
class InjectedSlownessTest {
    private static final String ONE_REGION = """
            dsqlsim: 1
            seed: 4
            duration: 55s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: app, arrivals: 20/s, transactions: {reads: 1, writes: 1}}]
            objectives: {rto: 5s}
            """;

    /** Requests take 1.6 s after a failover. */
    private static final String LONGER_PATH = """
            dsqlsim: 1
            duration: 65s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-west-2], witness: us-east-2}
            workload:
              - name: app
                region: us-east-1
                application: external
                arrivals: 10/s
                transactions: {reads: 18, writes: 4, statements: 22}
                keys: {space: 1000000}
                timeout: 5s
                routing: {failover: [us-west-2]}
            objectives: {rto: 15s}
            faults:
            """;

    private static final String LOST_REGION = "  - {at: 10s, region-outage: us-east-1}\n";

    /** Requests wait for the pool for about 2 s during the surge. */
    private static final String SURGE = """
            dsqlsim: 1
            duration: 55s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload:
              - name: app
                clients: {count: 4, think: 100ms}
                connections: {pool: 3}
                transactions: {reads: 1, writes: 1, work: 100ms}
            objectives: {rto: 5s}
            faults:
              - {at: 10s, for: 40s, load: {factor: x15}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 | 30   | impair: {between: [us-east-1, us-east-1], loss: 12%}
            18 | 10.3 | impair: {between: [us-east-1a, us-east-1b], delay: 600ms}
            8  | 8    | slow: {role: query-processor, factor: x1500}
            30 | 30   | slow: {role: query-processor, factor: x1500}
            """)
    void injectedSlownessIsAnOutage(int faultSeconds, double rtoSeconds, String fault) throws InvalidScenario {
        RunResult result = run(ONE_REGION + "faults: [{at: 10s, for: " + faultSeconds + "s, " + fault + "}]");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.FAIL);
        assertThat(rto(result, 0)).isCloseTo(rtoSeconds, within(1.5));
    }

    @Test
    void aStatedMarginAcceptsIt() throws InvalidScenario {
        RunResult result = run(
                ONE_REGION + "faults: [{at: 10s, for: 30s, slow: {role: query-processor, factor: x1500}}]",
                "objectives={rto: 5s, within: 5s}");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.PASS);
        assertThat(rto(result, 0)).isZero();
    }

    /** The waits for a stall are as long as the slow requests that follow it. */
    @Test
    void anEarlierStallIsNoSteadyLatency() throws InvalidScenario {
        RunResult result = run(ONE_REGION + """
                faults:
                  - {at: 10s, for: 3800ms, pause: {role: query-processor}}
                  - {at: 14s, for: 30s, slow: {role: query-processor, factor: x1500}}
                """);

        assertThat(rto(result, 1)).isGreaterThan(28);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    @Tag("long")
    void noSeedExcusesASlowLink(int seed) throws InvalidScenario {
        RunResult result = run(
                ONE_REGION + "faults: [{at: 6s, impair: {between: [us-east-1a, us-east-1b], delay: 900ms}}]",
                "seed=" + seed,
                "duration=34s",
                "workload=[{name: app, arrivals: 30/s, application: {standby: none}, keys: {space: 60},"
                        + " transactions: {reads: 1, writes: 1, work: 100ms}}]");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.FAIL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at: 30s, for: 25s", "at: 5s", "at: 10s", "at: 25s, for: 4s, every: 6s"})
    @Tag("long")
    void aLongerPathKeepsItsExcuseBesideAHarmlessFault(String when) throws InvalidScenario {
        RunResult result = run(LONGER_PATH + LOST_REGION + "  - {" + when
                + ", slow: {role: adjudicator-standby, region: us-west-2, factor: x3}}");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.PASS);
        assertThat(rto(result, 0)).isBetween(3.0, 10.0);
    }

    @Test
    void aLongerPathKeepsItsExcuseIfTheFaultCausedTheFailover() throws InvalidScenario {
        RunResult result = run(
                LONGER_PATH + "  - {at: 10s, impair: {isolate: [us-east-1], loss: 100%, clients: true}}",
                "objectives={rto: 25s}");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.PASS);
    }

    @Test
    void aLongerPathIsNoOutageOfARareTransactionType() throws InvalidScenario {
        RunResult result = run(
                LONGER_PATH + LOST_REGION,
                "workload.app.transactions=[{name: often, weight: 30, reads: 1},"
                        + " {name: rare, weight: 1, reads: 21, writes: 1, statements: 22}]");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.PASS);
    }

    @ParameterizedTest
    @CsvSource({"x100, PASS", "x600, FAIL"})
    @Tag("long")
    void aFaultIsJudgedAgainstTheLongerPathBeforeIt(String factor, PassStatus status) throws InvalidScenario {
        RunResult result = run(
                LONGER_PATH + LOST_REGION
                        + "  - {at: 35s, for: 20s, slow: {role: query-processor, region: us-west-2, factor: " + factor
                        + "}}",
                "workload.app.connections={pool: 200}",
                "workload.app.timeout=12s",
                "objectives={region: {rto: 25s}, infrastructure: {rto: 5s}}");

        assertThat(PassStatus.of(result)).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FAIL | at: 25s, for: 20s, slow: {role: query-processor, factor: x300}
            """)
    void aSurgeExcusesOnlyItsOwnSlowness(PassStatus status, String fault) throws InvalidScenario {
        assertThat(PassStatus.of(run(SURGE + "  - {" + fault + "}"))).isEqualTo(status);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            PASS | at: 30s, slow: {role: adjudicator-standby, factor: x3}
            PASS | at: 5s, slow: {role: adjudicator-standby, factor: x3}
            PASS | at: 10s, slow: {role: adjudicator-standby, factor: x1.5}
            PASS | at: 10s, conflict: {share: 0.1%, code: OC000}
            FAIL | at: 5s, for: 40s, slow: {role: query-processor, factor: x300}
            FAIL | at: 5s, for: 40s, slow: {role: query-processor, factor: x1500}
            """)
    void aSurgeExcusesOnlyItsOwnSlownessBesideOtherFaults(PassStatus status, String fault) throws InvalidScenario {
        aSurgeExcusesOnlyItsOwnSlowness(status, fault);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 9, 10, 11, 13, 16})
    void theStartOfAHarmlessFaultDoesNotChangeTheVerdictOnASurge(int atSeconds) throws InvalidScenario {
        RunResult result = run(
                SURGE + "  - {at: " + (atSeconds + 0.5) + "s, disk: {role: storage, slow: x3}}",
                "topology.architecture=aurora-multi-az");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.PASS);
    }

    /** The clients keep their instance, which forwards each statement after the switchover. */
    @ParameterizedTest
    @CsvSource({"5s, x3, PASS", "21s, x3, PASS", "45s, x3, PASS", "45s, x5000, FAIL"})
    @Tag("long")
    void forwardedWritesExcuseOnlyTheirOwnSlowness(String at, String factor, PassStatus status) throws InvalidScenario {
        RunResult result = run("""
                dsqlsim: 1
                duration: 90s
                topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
                settings: {aurora-global.write-forwarding: session, aurora-global.switchover-time: 2s, aurora-global.repoint: 1s}
                workload: [{name: app, arrivals: 5/s, transactions: {writes: 25, statements: 25}, connections: {pool: 80}}]
                objectives: {rto: 25s}
                faults:
                  - {at: 10s, switchover: {to: us-west-2}}
                  - {at: %s, disk: {role: storage, slow: %s}}
                """.formatted(at, factor));

        assertThat(PassStatus.of(result)).isEqualTo(status);
    }

    /** In some seeds, no write precedes the fault. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    @Tag("long")
    void aRareTransactionTypeIsExcusedOnlyIfItIsSlowWithoutFaults(int seed) throws InvalidScenario {
        String system = """
                dsqlsim: 1
                duration: 45s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload:
                  - name: app
                    zone: us-east-1b
                    arrivals: 20/s
                    connections: {pool: 100}
                    transactions: [{name: often, weight: 12, reads: 1}, {name: rare, weight: 1, %s}]
                objectives: {rto: 5s}
                faults: [{at: 1s, for: 30s, disk: {role: storage, slow: %s}}]
                """;

        assertThat(PassStatus.of(run(system.formatted("reads: 1, writes: 1", "x2000"), "seed=" + seed)))
                .isEqualTo(PassStatus.FAIL);
        assertThat(PassStatus.of(
                        run(system.formatted("reads: 3000, statements: 3000, work: 0ms", "x3"), "seed=" + seed)))
                .isEqualTo(PassStatus.PASS);
    }

    private static RunResult run(String text, String... overrides) throws InvalidScenario {
        return new LoggedRun(text, overrides).result;
    }

    private static double rto(RunResult result, int fault) {
        return LoggedRun.rto(ObservedOutages.of(result.faults().get(fault)).rto());
    }
}
