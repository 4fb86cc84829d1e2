package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure has the same result if it is written as several faults, or beside a harmless one. */
@Tag("slow")
class DividedFaultsTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 45s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: app, arrivals: 20/s, transactions: {reads: 1, writes: 1}}]
            faults:
            """;

    /** Alone, each half is too brief for a partial outage. */
    @Test
    void twoFaultsShareAPartialOutageAndFail() throws InvalidScenario {
        RunResult result = run(SYSTEM + """
                  - {at: 10s, for: 9s, conflict: {share: 5%, code: OC000}}
                  - {at: 19s, for: 9s, conflict: {share: 5%, code: OC000}}
                objectives: {rto: 10s}
                """, "workload.app.arrivals=100/s", "workload.app.retry=none");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.FAIL);
        assertThat(LoggedRun.rto(result.faults().get(1).rto())).isCloseTo(18, within(1.0));
    }

    /** With this seed, the outage lasts from 10.5 s to 18.4 s. The detector's probes would change the draws. */
    @ParameterizedTest
    @ValueSource(strings = {"16.2s", "40s"})
    void aHarmlessFaultRemovesNoPauseFromAnOutage(String at) throws InvalidScenario {
        RunResult result = run(SYSTEM + """
                  - {at: 10s, for: 9s, impair: {between: [us-east-1, us-east-1], loss: 9%}}
                  - {at: AT, for: 1s, dns: {what: stale, target: us-east-1}}
                objectives: {region: {rto: 6s, within: 1s}}
                """.replace("AT", at), "seed=2", "health.detector=off");

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.FAIL);
        assertThat(LoggedRun.rto(result.faults().get(0).rto())).isCloseTo(7.9, within(0.1));
    }

    @ParameterizedTest
    @CsvSource({
        "dsql-single-region, a, b, c",
        "aurora-multi-az, b, a, c",
        "self-managed, b, a, c",
        "active-active-lww, a, b, c"
    })
    @Tag("long")
    void twoCutLinksAreOnePartition(String architecture, char zone, char one, char other) throws InvalidScenario {
        String cut = "  - {at: 10s, for: 18s, partition: {between: [[us-east-1" + zone + "], [us-east-1%s]]}}\n";
        String system = SYSTEM.replace("dsql-single-region", architecture)
                .replace("[us-east-1]", architecture.endsWith("lww") ? "[us-east-1, us-east-2]" : "[us-east-1]");
        LoggedRun whole = new LoggedRun(system + cut.formatted(one + ", us-east-1" + other));
        LoggedRun links = new LoggedRun(system + cut.formatted(one) + cut.formatted(other));

        assertThat(links.result.metrics().get("rto")).isZero();
        assertThat(links.requests().stream().filter(each -> !each.isPrompt()).count())
                .isCloseTo(
                        whole.requests().stream()
                                .filter(each -> !each.isPrompt())
                                .count(),
                        within(3L));
    }

    /** The next synchronization corrects the step within a second. */
    @Test
    void aClockStepDividesThePoolOnlyUntilItIsCorrected() throws InvalidScenario {
        RunResult result = run("""
                dsqlsim: 1
                duration: 30s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{name: app, arrivals: 100/s, client: dsql-pgx, transactions: {reads: 2, writes: 2, work: 15ms}}]
                faults: [{id: step, at: 5s, clock: {role: query-processor, zone: us-east-1a, step: 100us}}]
                expect: [latency.transaction.p99 < 100ms during step]
                """);

        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.PASS);
        assertThat(result.expectations().get(0).value()).isLessThan(0.05);
    }

    /** Requests hang from 10 s, and their host returns at 40 s. TCP retransmits 25.4 s and 51 s after the failure. */
    @ParameterizedTest
    @CsvSource({
        "dsql-single-region, '[hikaricp, dsql-jdbc]', zone-outage: us-east-1c",
        "active-active-lww, hikaricp, zone-outage: us-east-1c",
        "self-managed, hikaricp, zone-outage: us-east-1a",
        "aurora-multi-az, hikaricp, region-outage: us-east-1"
    })
    @Tag("long")
    void aRepairedHostEndsAWaitAtTheNextRetransmission(String architecture, String client, String outage)
            throws InvalidScenario {
        String system = """
                dsqlsim: 1
                duration: 65s
                topology: {architecture: %s, regions: [us-east-1%s]}
                workload:
                  - name: app
                    clients: {count: 12, think: exponential(20ms)}
                    client: %s
                    connections: {pool: 12}
                    transactions: {reads: 2, writes: 1, work: 300ms}
                """.formatted(architecture, architecture.endsWith("lww") ? ", us-east-2" : "", client);
        for (String when : new String[] {"for: 30s", "for: 15s, every: 15s, count: 2"}) {
            LoggedRun run = new LoggedRun(system + "faults: [{at: 10s, " + when + ", " + outage + "}]");

            assertThat(run.attempts)
                    .filteredOn(each -> each.beganAt >= 0 && each.beganAt < 10e9 && each.endedAt > 20e9)
                    .as(when)
                    .isNotEmpty()
                    .allMatch(each -> each.endedAt == 61e9);
        }
    }

    /** The default client has no long time limit, so the host resets its connections when it returns. */
    @Test
    void aShortOutageEndsWithItsRepair() throws InvalidScenario {
        RunResult result = run(
                SYSTEM + "  - {at: 10s, for: 3s, region-outage: us-east-1}",
                "duration=25s",
                "storage.replacement-time=0s",
                "journal.catch-up-rate=unlimited");

        assertThat(LoggedRun.rto(result.faults().get(0).rto())).isBetween(3.0, 6.2);
    }

    /** The proxy marks the primary down long before the end of TCP's retransmissions. */
    @Test
    void aProxyClosesTheConnectionsOfASilentPrimary() throws InvalidScenario {
        RunResult result = run("""
                dsqlsim: 1
                duration: 90s
                topology: {architecture: self-managed, regions: [us-east-1]}
                settings: {self-managed.standby: async, self-managed.failover: automatic}
                workload: [{name: app, clients: {count: 6, think: 100ms}, client: hikaricp, transactions: {writes: 1}}]
                faults: [{at: 10s, zone-outage: us-east-1a}]
                """);

        assertThat(LoggedRun.rto(result.faults().get(0).rto())).isLessThan(60);
    }

    private static RunResult run(String text, String... overrides) throws InvalidScenario {
        return new LoggedRun(text, overrides).result;
    }
}
