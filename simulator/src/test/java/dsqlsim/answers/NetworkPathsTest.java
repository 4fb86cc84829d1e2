package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.scenario.InvalidScenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Known answers for the paths of requests: zones, connections, servers that cannot hear, proxies and write forwarding. */
@Tag("slow")
class NetworkPathsTest {
    private static final String HOSTED = "workload.app.application={standby: none}";
    private static final String FORWARDING = "aurora-global.write-forwarding=session";
    private static final String IN_SECONDARY = "workload.app.region=us-east-2";

    @Test
    void anIsolatedServerServesNoApplication() throws InvalidScenario {
        LoggedRun run = run("self-managed", "partition: {isolate: [us-east-1a]}", HOSTED);

        assertThat(failedShare(run, 15)).isEqualTo(1);
        assertThat(rto(run)).isInfinite();
        assertThat(run.result.faults().get(0).findings().application().sentences())
                .contains("The database was not fully back");
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 0, 0", "2, 1, 1, 0", "4, 2, 1, 1", "100, 34, 33, 33"})
    void aZoneWithoutAPathFailsItsShareOfRequests(int pool, int a, int b, int c) throws InvalidScenario {
        LoggedRun run = run(
                "aurora-multi-az",
                "partition: {between: [us-east-1a, us-east-1b]}",
                HOSTED,
                "workload.app.connections.pool=" + pool);

        assertThat(failedShare(run, 15)).isCloseTo((double) b / pool, within(0.01));
        assertThat(rto(run)).isEqualTo(b == 0 ? 0 : Double.POSITIVE_INFINITY);
        assertThat(run.result.workloads().get(0).poolByZone().values()).containsExactly(a, b, c);
        assertThat(run.result.warnings().toString().contains("smaller than the number of zones"))
                .isEqualTo(c == 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dsql-single-region | impair: {isolate: [us-east-1c], loss: 50%}",
                "aurora-multi-az | partition: {between: [us-east-1a, us-east-1c]}"
            })
    @Tag("long")
    void onlyAZonalShiftRemovesADegradedZone(String architecture, String fault) throws InvalidScenario {
        LoggedRun kept = run(architecture, fault, HOSTED);

        assertThat(rto(kept)).isInfinite();
        assertThat(kept.result.faults().get(0).findings().application().database())
                .isLessThan(20);
        assertThat(kept.result.warnings())
                .anyMatch(each -> each.contains("application.zonal-shift"))
                .allMatch(each ->
                        each.contains("application.zonal-shift") || each.contains("connections.connect-timeout"));
        assertThat(rto(run(architecture, fault, HOSTED, "application.zonal-shift=30s")))
                .isBetween(27.0, 41.0); // The last requests of the zone make four attempts of 2 s.
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 100})
    void theBacklogOfARemovedZoneDoesNotProlongTheOutage(int pool) throws InvalidScenario {
        LoggedRun run = run(
                "aurora-multi-az",
                "partition: {between: [us-east-1a, us-east-1b]}",
                HOSTED,
                "application.zonal-shift=20s",
                "workload.app.connections.pool=" + pool);

        assertThat(rto(run)).isBetween(18.0, 23.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {HOSTED, "workload.app.application=external"})
    void aCacheHitNeedsAPath(String application) throws InvalidScenario {
        LoggedRun run = run(
                "aurora-multi-az",
                "for: 30s, partition: {between: [us-east-1a, us-east-1c], clients: true}",
                application,
                "cache={primary: us-east-1}",
                "workload.app.zone=us-east-1c",
                "workload.app.transactions={reads: 1, writes: 0}",
                "workload.app.keys={space: 5}");

        assertThat(rto(run)).isBetween(29.0, 35.0);
        assertThat(run.violated).isEmpty();
    }

    @Test
    void completePacketLossActsAsAPartitionOfASelfManagedServer() throws InvalidScenario {
        String fault = "impair: {isolate: [us-east-1a], loss: 100%";

        assertThat(run("self-managed", fault + "}", HOSTED)
                        .result
                        .faults()
                        .get(0)
                        .findings()
                        .application()
                        .sentences())
                .contains("The database was not fully back");
        assertThat(rto(run(
                        "self-managed",
                        fault + ", clients: true}",
                        "self-managed.standby=async",
                        "self-managed.failover=automatic")))
                .isBetween(10.0, 60.0);
    }

    @ParameterizedTest
    @CsvSource({"1s, true", "2s, false"})
    void aHandshakeThatTimesOutGetsAWarning(String timeout, boolean warns) throws InvalidScenario {
        LoggedRun run = run(
                "aurora-multi-az",
                "",
                "duration=10s",
                "network.client-delay=125ms",
                "workload.app.connections.connect-timeout=" + timeout);

        assertThat(run.result.warnings().toString().contains("handshake")).isEqualTo(warns);
    }

    @Test
    @Tag("long")
    void aPoolOfOneMovesToAnotherZoneAndBack() throws InvalidScenario {
        LoggedRun run = run(
                "dsql-single-region",
                "for: 30s, zone-outage: us-east-1a",
                HOSTED,
                "application.health-check=10s",
                "router.max-connections=1",
                "workload.app.connections.pool=1");

        assertThat(rto(run)).isBetween(9.0, 12.0);
        assertThat(failedShare(run, 27)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"us-east-1a", "[us-east-1a, us-east-1c]"})
    void externalClientsCannotAvoidAPartition(String side) throws InvalidScenario {
        LoggedRun run = run("aurora-multi-az", "partition: {between: [" + side + ", us-east-1b], clients: true}");

        assertThat(failedShare(run, 15)).isCloseTo(0.33, within(0.01));
        assertThat(rto(run)).isInfinite();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aurora-multi-az", "dsql-single-region", "self-managed", "active-active-lww"})
    @Tag("long")
    void newConnectionsWorkAsSoonAsTheNetworkDoes(String architecture) throws InvalidScenario {
        for (String fault : List.of("partition: {clients: only", "impair: {loss: 100%, clients: true")) {
            assertThat(rto(run(architecture, "for: 14s, " + fault + ", isolate: [us-east-1]}")))
                    .as(fault)
                    .isBetween(13.0, 16.0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "dsql-single-region, dns",
        "aurora-multi-az, dns",
        "self-managed, dns",
        "active-active-lww, dns",
        "aurora-multi-az, proxy"
    })
    void aDistantConnectionCostsItsRoundTrips(String architecture, String driver) throws InvalidScenario {
        assertThat(firstAnswer(architecture, driver, "125ms", 5) - firstAnswer(architecture, driver, "125ms", 1))
                .isCloseTo(4 * 0.25, within(0.03));
        assertThat(firstAnswer(architecture, driver, "1ms", 5)).isEqualTo(firstAnswer(architecture, driver, "1ms", 1));
    }

    private static double firstAnswer(String architecture, String driver, String delay, int roundTrips)
            throws InvalidScenario {
        LoggedRequest first = run(
                        architecture,
                        "",
                        "duration=5s",
                        "aurora.driver=" + driver,
                        "network.client-delay=" + delay,
                        "network.connect-round-trips=" + roundTrips,
                        "workload=[{region: us-east-1, clients: 1, transactions: {reads: 1}, autocommit: true, timeout: 1s,"
                                + " retry: none, connections: {wait: 3s}}]")
                .requests()
                .get(0);
        assertThat(first.succeeded()).isTrue();
        return first.end();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition: {isolate: [us-east-1a], direction: inbound}",
                "partition: {isolate: [us-east-1a], direction: outbound}",
                "partition: {between: [[us-east-1a], [us-east-1b, us-east-1c]]}",
                "impair: {isolate: [us-east-1a], loss: 100%}"
            })
    void aServerThatCannotHearIsReplaced(String fault) throws InvalidScenario {
        assertThat(rto(run("aurora-multi-az", fault))).isBetween(5.0, 45.0);
        assertThat(rto(run("active-active-lww", fault, "workload.app.zone=us-east-1a", "workload.app.timeout=10s")))
                .isLessThan(5);
    }

    @Test
    void theProxyReturnsWithThePower() throws InvalidScenario {
        String fault = "for: 8s, region-outage: us-east-1";

        assertThat(rto(run("aurora-multi-az", fault, "aurora.driver=proxy")))
                .isCloseTo(rto(run("aurora-multi-az", fault)), within(2.0));
    }

    @Test
    void serializableWritesAreNotForwarded() throws InvalidScenario {
        LoggedRun run = run("aurora-global", "", FORWARDING, IN_SECONDARY, "isolation=serializable");

        assertThat(failedShare(run, 0)).isEqualTo(1);
        assertThat(run.result.warnings()).anyMatch(each -> each.contains("SERIALIZABLE"));
        assertThat(failedShare(run("aurora-global", "", FORWARDING, "isolation=serializable"), 0))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"5, false", "6, true"})
    void forwardedSessionsGetAQuarterOfTheConnections(int pool, boolean fails) throws InvalidScenario {
        LoggedRun run = run(
                "aurora-global",
                "",
                FORWARDING,
                IN_SECONDARY,
                "engine.max-connections=20",
                "workload.app.retry=none",
                "workload.app.connections={fill: full, pool: " + pool + "}");

        assertThat(failedShare(run, 0) > 0).isEqualTo(fails);
        assertThat(run.result.warnings().toString().contains("forwarding-share"))
                .isEqualTo(fails);
    }

    @Test
    void regionalEndpointsWaitForTheReconfiguration() throws InvalidScenario {
        LoggedRun run = run(
                "aurora-global",
                "failover: {to: us-east-2, decision-time: 0s}",
                FORWARDING,
                IN_SECONDARY,
                "aurora-global.endpoint=regional",
                "aurora-global.failover-time=5s",
                "aurora-global.repoint=30s");

        assertThat(run.result.warnings().toString()).contains("aurora-global.repoint");
        assertThat(run.result.assumptions())
                .anyMatch(each -> each.id().equals("aurora-global.repoint") && each.overridden());
        assertThat(rto(run)).isBetween(30.0, 45.0);
        assertThat(run.result.faults().get(0).rto())
                .anySatisfy(each -> assertThat(each.parts().get("repoint")).isCloseTo(30, within(1.0)));
    }

    @Test
    void aLostClientReleasesItsForwardedLocks() throws InvalidScenario {
        LoggedRun run = run(
                "aurora-global",
                "for: 18s, partition: {isolate: [us-east-2], clients: only}",
                FORWARDING,
                "workload=[{region: us-east-2, clients: 1, transactions: {writes: 1, work: 500ms}, keys: {space: 1}, timeout: 2s}]");

        assertThat(failedShare(run, 35)).isZero();
    }

    @Test
    void aLongDnsCacheIsTheCauseOfItsOutage() throws InvalidScenario {
        LoggedRun run = run("aurora-multi-az", "zone-outage: us-east-1a", HOSTED, "aurora.dns-ttl=10m", "duration=12m");

        assertThat(rto(run)).isGreaterThan(120);
        assertThat(run.result.faults().get(0).rto())
                .filteredOn(each -> each.operation().equals("write"))
                .singleElement()
                .satisfies(each -> assertThat(each.parts().get("dns")).isGreaterThan(0.9 * each.seconds()));
    }

    private static LoggedRun run(String architecture, String fault, String... overrides) throws InvalidScenario {
        boolean twoRegions = List.of("aurora-global", "active-active-lww").contains(architecture);
        return new LoggedRun(
                """
                dsqlsim: 1
                duration: 100s
                topology: {architecture: %s, regions: [us-east-1%s]}
                workload: [{name: app, region: us-east-1, arrivals: 10/s, transactions: {writes: 1}, timeout: 2s}]
                faults: [%s]
                """.formatted(
                                architecture,
                                twoRegions ? ", us-east-2" : "",
                                fault.isEmpty() ? "" : "{at: 15s, " + fault + "}"),
                overrides);
    }

    private static double rto(LoggedRun run) {
        return LoggedRun.rto(run.result.faults().get(0).rto());
    }

    private static double failedShare(LoggedRun run, double from) {
        return run.requests().stream()
                .filter(each -> each.start() > from && each.start() < run.duration - 5)
                .mapToInt(each -> each.succeeded() ? 0 : 1)
                .average()
                .orElseThrow();
    }
}
