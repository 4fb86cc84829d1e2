package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.txn.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Known answers for clients in all zones, of which one is degraded or lost. */
@Tag("slow")
class DegradedZoneTest {
    private static final String OPEN = "arrivals: 20/s";
    private static final String CLOSED = "clients: {count: 12, think: exponential(500ms)}";
    private static final String CUT = "{at: 5s, partition: {between: [us-east-1a, us-east-1b]}}";
    private static final String HARMLESS = "{at: 4s, impair: {between: [us-east-1b, us-east-1c], delay: 1ms}}";
    private static final String OUTAGE = "{at: 5s, zone-outage: us-east-1a}";

    @ParameterizedTest
    @ValueSource(strings = {OPEN, CLOSED})
    @Tag("long")
    void aCutLinkIsAnOutageUntilTheDrain(String load) throws InvalidScenario {
        for (int shards = 1; shards <= 3; shards++) {
            assertThat(rto(run(load, CUT, "topology.shards=" + shards, "workload.app.transactions.writes=2")))
                    .isBetween(9.0, 12.5);
        }
    }

    @Test
    @Tag("long")
    void aZoneStaysDegradedWhileItsRequestsHangAfterTheRepair() throws InvalidScenario {
        String cut = CUT.replace("5s", "5s, for: 7s");
        String load = OPEN + ", connections: {pool: 30}";
        double hosted = rto(run(load + ", application: {standby: none}", cut, "topology.shards=1"));

        assertThat(rto(run(load, cut, "topology.shards=1"))).isGreaterThan(8).isBetween(hosted - 1, hosted + 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dsql-single-region | routing: {home: us-east-1} |
            dsql-multi-region | routing: {home: us-east-1} |
            dsql-multi-region | routing: {failover: [us-east-1]} | {at: 2s, region-outage: us-east-2},
            """)
    @Tag("long")
    void clientsOfAnotherRegionMeetACutLink(String architecture, String routing, String earlier)
            throws InvalidScenario {
        LoggedRun run = run(
                OPEN + ", timeout: 3s, region: us-east-2, " + routing,
                (earlier == null ? "" : earlier) + CUT.replace("5s", "15s"),
                "topology={architecture: " + architecture + ", regions: [us-east-1, us-east-2], shards: 1}");

        assertThat(unservedShare(run, 16, 24)).isBetween(0.2, 0.7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bound: 150ms", "lose-sync: true"})
    void aWideClockBoundDelaysTheRequestsOfItsZone(String trouble) throws InvalidScenario {
        LoggedRun run = run(
                "arrivals: 60/s, connections: {pool: 12}",
                "{at: 1s, clock: {role: query-processor, zone: us-east-1b, " + trouble + "}}",
                "duration=10s",
                "settings={adjudicator.lease: 3s, clock.drift-bound: 10000ppm}",
                "workload.app.transactions={reads: 1}");

        assertThat(run.requests().stream()
                        .filter(each -> each.start() > 6)
                        .mapToInt(each -> each.end() - each.start() > 0.04 ? 1 : 0)
                        .average()
                        .orElseThrow())
                .isBetween(0.25, 0.42);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stall: true", "slow: x5000"})
    void aBadDiskOfAReplicaDelaysTheRequestsOfItsZone(String trouble) throws InvalidScenario {
        LoggedRun run = run(
                OPEN + ", connections: {pool: 12}",
                "{at: 5s, for: 15s, disk: {role: replica, zone: us-east-1b, " + trouble + "}}",
                "topology={architecture: active-active-lww}");

        assertThat(unservedShare(run, 6, 18)).isBetween(0.25, 0.42);
    }

    @Test
    @Tag("long")
    void aCutLinkIsNotJoinedToAnEarlierOutageAcrossFullService() throws InvalidScenario {
        LoggedRun run = run(
                "arrivals: 24/s, timeout: 3s",
                "{at: 3s, region-outage: us-east-2}, " + CUT.replace("5s", "15s"),
                "topology={architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}");

        assertThat(run.result.metrics().get("rto")).isBetween(9.0, 15.0);
    }

    @Test
    void twoPartialOutagesWithFullServiceBetweenThemStayApart() throws InvalidScenario {
        String refusal = "{at: %ds, for: 11s, connection-failure: {target: us-east-1, share: 30%%}}";
        LoggedRun run = run(
                "arrivals: 30/s, connections: {max-age: 0s}, retry: {attempts: 1}",
                refusal.formatted(3) + ", " + refusal.formatted(19),
                "duration=35s");

        assertThat(run.result.metrics().get("rto")).isBetween(10.0, 12.0);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 11, 14, 17})
    @Tag("long")
    void aHarmlessFaultDividesNoPartialOutage(int atSeconds) throws InvalidScenario {
        String load = "arrivals: 30/s, connections: {max-age: 0s}, retry: {attempts: 1}";
        String thin = "{at: 5s, for: 16s, connection-failure: {target: us-east-1, share: 8%}}";
        String harmless = ", {at: " + atSeconds + "s, crash: {role: journal, zone: us-east-1c}}";
        double alone = run(load, thin).result.metrics().get("rto");

        assertThat(run(load, thin + harmless).result.metrics().get("rto"))
                .isGreaterThan(10)
                .isBetween(alone - 1, alone + 1);
    }

    @Test
    void theLossOfAllDisksLosesTheReplicatedCommitsToo() throws InvalidScenario {
        LoggedRun run =
                run(OPEN, "{at: 20s, disk: {role: replica, lose: true}}", "topology={architecture: active-active-lww}");

        assertThat(run.result.metrics().get("lost")).isEqualTo((double) run.attempts.stream()
                .filter(each -> each.outcome == Outcome.COMMITTED)
                .count());
    }

    @Test
    void aDrainLetsSlowCommitsFinish() throws InvalidScenario {
        LoggedRun run = run(OPEN, "{at: 5s, impair: {between: [us-east-1a, us-east-1b], delay: 900ms}}");

        assertThat(run.result.events()).anyMatch(each -> each.type().contains("drained"));
        assertThat(run.attempts).noneMatch(each -> each.outcome == Outcome.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reads: 1, work: 2s", "reads: 2000, statements: 2000"})
    @Tag("long")
    void shortRequestsDoNotWaitBehindTheLongOnesOfTheirZone(String steps) throws InvalidScenario {
        LoggedRun run = run(
                OPEN + ", connections: {pool: 4}",
                HARMLESS,
                "workload.app.transactions=[{name: s, weight: 98, writes: 1}, {name: l, weight: 2, " + steps + "}]");

        assertThat(rto(run)).isLessThan(2.5); // At times, long transactions hold the whole pool.
    }

    @ParameterizedTest
    @ValueSource(strings = {OUTAGE, HARMLESS + ", " + OUTAGE})
    void requestsDoNotWaitForTheConnectionsOfALostZone(String faults) throws InvalidScenario {
        LoggedRun run = run(OPEN + ", connections: {pool: 3}", faults);

        assertThat(run.requests())
                .filteredOn(each -> each.end() - each.start() > 1)
                .hasSize(1);
    }

    @Test
    void aPoolThatIsDividedAndJoinedUnderLoadLosesNoRequest() throws InvalidScenario {
        LoggedRun run = run(
                OPEN + ", connections: {pool: 4}",
                "{at: 2s, for: 700ms, every: 1s, impair: {between: [us-east-1a, us-east-1b], delay: 200ms}}",
                "workload.app.transactions.work=100ms");

        assertThat(run.requests())
                .filteredOn(each -> each.start() < 20)
                .isNotEmpty()
                .allMatch(LoggedRequest::succeeded);
    }

    @Test
    void oneHungRequestIsAnOutageOnlyAmongFewClients() throws InvalidScenario {
        assertThat(rto(run(CLOSED, OUTAGE))).isBetween(14.0, 16.0);
        assertThat(rto(run(OPEN, OUTAGE))).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0s, true", "1s, false"})
    void anOutageBeforeTheFirstConnectionGetsAWarning(String at, boolean warns) throws InvalidScenario {
        LoggedRun run = run(OPEN, OUTAGE.replace("5s", at), "duration=3s", "objectives={rto: 10s}");

        assertThat(run.result.warnings().toString().contains("before the first connection"))
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @ValueSource(strings = {"us-east-1a, us-east-1b", "us-east-1a, us-east-1c", "us-east-1b, us-east-1c"})
    void usersReachEveryZoneDespiteOneCutLink(String link) throws InvalidScenario {
        LoggedRun run = run(
                OPEN + ", application: {standby: none}",
                "{at: 5s, for: 12s, partition: {between: [" + link + "], clients: true}}",
                "topology={architecture: active-active-lww}");

        assertThat(rto(run)).isZero();
    }

    private static LoggedRun run(String load, String faults, String... overrides) throws InvalidScenario {
        LoggedRun run = new LoggedRun("""
                dsqlsim: 1
                duration: 30s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{name: app, %s, transactions: {reads: 1, writes: 1}}]
                faults: [%s]
                """.formatted(load, faults), overrides);
        assertThat(run.violated).isEmpty();
        return run;
    }

    private static double unservedShare(LoggedRun run, int fromSeconds, int toSeconds) {
        return run.requests().stream()
                .filter(each -> each.start() >= fromSeconds && each.start() < toSeconds)
                .mapToInt(each -> each.isPrompt() ? 0 : 1)
                .average()
                .orElseThrow();
    }

    private static double rto(LoggedRun run) {
        return LoggedRun.rto(run.result.faults().get(0).rto());
    }
}
