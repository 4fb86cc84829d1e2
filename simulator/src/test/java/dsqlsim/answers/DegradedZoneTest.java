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
    void aCutLinkIsAnOutageUntilTheDrain(String load) throws InvalidScenario {
        for (int shards = 1; shards <= 3; shards++) {
            assertThat(rto(run(load, CUT, "topology.shards=" + shards, "workload.app.transactions.writes=2")))
                    .isBetween(9.0, 12.5);
        }
    }

    @Test
    void aZoneStaysDegradedWhileItsRequestsHangAfterTheRepair() throws InvalidScenario {
        String cut = CUT.replace("5s", "5s, for: 7s");
        String load = OPEN + ", connections: {pool: 30}";
        double hosted = rto(run(load + ", application: {standby: none}", cut, "topology.shards=1"));

        assertThat(rto(run(load, cut, "topology.shards=1"))).isGreaterThan(8).isBetween(hosted - 1, hosted + 1);
    }

    @Test
    void aDrainLetsSlowCommitsFinish() throws InvalidScenario {
        LoggedRun run = run(OPEN, "{at: 5s, impair: {between: [us-east-1a, us-east-1b], delay: 900ms}}");

        assertThat(run.result.events()).anyMatch(each -> each.type().contains("drained"));
        assertThat(run.attempts).noneMatch(each -> each.outcome == Outcome.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reads: 1, work: 2s", "reads: 2000, statements: 2000"})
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

    private static double rto(LoggedRun run) {
        return LoggedRun.rto(run.result.faults().get(0).rto());
    }
}
