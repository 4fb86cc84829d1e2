package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.CostEstimate;
import dsqlsim.report.RunResult;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which RDS and RDS Proxy differ from Aurora, and the costs of backups. */
class RdsBehaviourTest {
    private static final String RDS = """
            dsqlsim: 1
            duration: 20m
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            settings: {rds.deployment: instance}
            workload:
              - {name: app, clients: {count: 1, think: 1s}, transactions: {inserts: 1}, retry: none, connections: {pool: 1}}
            faults: [{at: 20s, failover: {to: us-east-1, decision-time: 0s}}]
            """;

    private static final String PROXY = """
            dsqlsim: 1
            duration: 4m
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            settings: {aurora.driver: proxy}
            workload:
              - {name: reads, arrivals: 2/s, transactions: {reads: 1}, retry: none, routing: {reads: reader}}
              - {name: writes, arrivals: 2/s, transactions: {inserts: 1}, routing: {reads: reader}, connections: {max-age: 5s}}
            """;

    private static double downtime(RunResult result) {
        assertThat(result.metrics().get("violations")).isZero();
        return Told.rto(result, "us-east-1", "write");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failover: {to: us-east-1}           | seed=1                  | true
            crash: {role: writer}               | seed=1                  | true
            for: 10s, crash: {role: writer}     | seed=1                  | true
            for: 3m, crash: {role: writer}      | seed=1                  | true
            for: 3m, zone-outage: us-east-1a    | seed=1                  | true
            for: 500ms, crash: {role: writer}   | seed=1                  | false
            reboot: {role: writer}              | seed=1                  | false
            failover: {to: us-east-1}           | rds.old-primary=resets  | false
            failover: {to: us-east-1}           | rds.deployment=none     | false
            failover: {to: us-east-1}           | aurora.driver=proxy     | false
            failover: {to: us-east-1}           | workload.app.timeout=2s | false
            """)
    @Tag("slow")
    void onlyAReplacedPrimaryLeavesConnectionsHanging(String fault, String setting, boolean hangs) {
        RunResult result =
                Told.run(RDS, "workload.app.connections.dead-after=tcp", "faults=[{at: 20s, " + fault + "}]", setting);

        assertThat(downtime(result)).isBetween(hangs ? 900.0 : 1.0, hangs ? 950.0 : 150.0);
    }

    @Test
    @Tag("long")
    void failoversFollowTheMeasurementsAndReachTheDocumentedTime() {
        List<Double> seconds = IntStream.rangeClosed(1, 41)
                .mapToObj(seed -> downtime(Told.run(RDS, "duration=5m", "seed=" + seed)))
                .sorted()
                .toList();

        assertThat(seconds.get(20)).isBetween(25.0, 45.0);
        assertThat(seconds.get(40)).isGreaterThan(60);
    }

    @ParameterizedTest
    @ValueSource(strings = {"network.connection-timeout=925s", "workload.app.connections.dead-after=tcp"})
    void aShortRunFollowsAHangToItsEnd(String setting) {
        Scenario scenario = Told.scenario(RDS, "duration=1m", setting);
        ShortRun run = ShortRun.untilRecovered(scenario, scenario.topology().design(), 1);

        assertThat(Told.rto(run.trial().result(), "us-east-1", "write")).isBetween(900.0, 950.0);
    }

    @Test
    @Tag("slow")
    void aSlowPromotionIsNotAbandoned() {
        for (int seed = 1; seed <= 10; seed++) {
            assertThat(Told.run(RDS, "duration=5m", "rds.promotion-time=uniform(1s, 200s)", "seed=" + seed)
                            .events())
                    .filteredOn(each -> each.type().equals("failover-started"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"rds.promotion-time=40s, 41", "aurora.restart-time=5s, 6"})
    void aCrashedPrimaryReplaysItsLogWithoutAFailover(String setting, double seconds) {
        RunResult result =
                Told.run(RDS, "duration=100s", setting, "faults=[{at: 20s, for: 1s, crash: {role: writer}}]");
        assertThat(downtime(result)).isBetween(seconds - 1, seconds + 1.5);
        assertThat(result.events()).noneMatch(each -> each.type().equals("failover-started"));
    }

    @Test
    void theProxyDropsItsClientsAfterABlueGreenSwitchover() {
        RunResult result = Told.run(
                PROXY,
                "duration=60s",
                "aurora.blue-green-time=10s",
                "workload=[{name: app, arrivals: 2/s, transactions: {inserts: 1}, retry: none}]",
                "faults=[{at: 20s, blue-green: {}}]");
        assertThat(result.workloads().getFirst().transactions().gaveUp()).isBetween(10L, 35L);
    }

    @Test
    void rdsLacksTheShortcutsOfAurora() {
        assertThat(downtime(Told.run(RDS, "aurora.driver=wrapper", "rds.dns-update=5m")))
                .isGreaterThan(300);
        assertThat(downtime(Told.run(RDS, "faults=[{at: 20s, upgrade: minor}]")))
                .isGreaterThan(119);
        assertThat(Told.run(RDS, "rds.deployment=cluster", "faults=[{at: 20s, blue-green: {}}]")
                        .toString())
                .contains("no blue/green deployment");
    }

    @ParameterizedTest
    @CsvSource({
        "reader, seed=1, true",
        "writer, seed=1, true",
        "reader, aurora.readers=2, false",
        "writer, aurora.readers=2, false",
        "reader, aurora.driver=dns, false",
        "reader, aurora.proxy-reads=any, false"
    })
    @Tag("slow")
    void theReadOnlyEndpointOfAProxyNeedsAReader(String role, String setting, boolean stops) {
        String zone = role.equals("writer") ? "a" : "b";
        RunResult result = Told.run(
                PROXY,
                "faults=[{at: 20s, for: 150s, crash: {zone: us-east-1" + zone + ", role: " + role + "}}]",
                setting);

        assertThat(Told.rto(result, "us-east-1", "read")).isBetween(stops ? 140.0 : 0.0, stops ? 180.0 : 20.0);
        assertThat(result.faults().toString()).doesNotContain("dead-connection");
        assertThat(downtime(result)).isLessThan(role.equals("writer") || setting.endsWith("dns") ? 20 : 1);
    }

    @Test
    void anIdleWriterThatWasReplacedReturnsAsTheReader() {
        RunResult result = Told.run(
                PROXY,
                "workload.writes.transactions={reads: 1}",
                "faults=[{at: 20s, for: 30s, pause: {role: writer}}]");

        assertThat(result.metrics().get("violations")).isZero();
        assertThat(Told.rto(result, "us-east-1", "read")).isBetween(25.0, 45.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aurora.readers=0", "rds.deployment=instance"})
    void aReadOnlyEndpointWithoutReadersFailsAtOnce(String setting) {
        RunResult result = Told.run(PROXY, "duration=20s", setting);

        assertThat(result.metrics().get("gave-up")).isGreaterThan(20);
        assertThat(result.warnings()).anyMatch(each -> each.contains("never uses the writer"));
    }

    @ParameterizedTest
    @CsvSource({"'zone-outage: us-east-1a', 300", "'region-outage: us-east-1', 600"})
    void aRestoreLosesTheLogThatHadNotLeftTheLostPlace(String fault, double lagSeconds) {
        RunResult result = Told.run(
                RDS,
                "aurora.readers=0",
                "duration=70m",
                "topology.regions=[us-east-1, us-west-2]",
                "backup.copy-to=us-west-2",
                "rds.backup-replication=on",
                "rds.backup-replication-lag=10m",
                "faults=[{at: 15m, " + fault + "}]",
                "operations=[{at: 25m, restore: {point: latest}}]");

        assertThat((double) result.faults().get(0).rpo().lost()).isCloseTo(lagSeconds, within(15.0));
        assertThat(downtime(result)).isBetween(1_200.0, 3_300.0);
    }

    private static CostEstimate cost(String... settings) {
        return Told.run(
                        RDS,
                        Stream.concat(
                                        Stream.of("faults=[]", "duration=5s", "backup.data-size=800GB"),
                                        Stream.of(settings))
                                .toArray(String[]::new))
                .cost();
    }

    private static double gigabytes(CostEstimate cost, String item) {
        return cost.items().stream()
                .filter(each -> each.name().equals(item))
                .mapToDouble(CostEstimate.Item::quantity)
                .sum();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dsql-single-region",
                "dsql-multi-region",
                "aurora-multi-az",
                "aurora-global",
                "self-managed",
                "active-active-lww"
            })
    @Tag("slow")
    void onlyAStatedBackupPlanIsBilled(String architecture) {
        String regions = architecture.contains("single") ? "[us-east-1]" : "[us-east-1, us-east-2]";
        String topology = "topology={architecture: " + architecture + ", regions: " + regions + "}";
        CostEstimate assumed = cost(topology, "rds.deployment=none");
        CostEstimate stated = cost(topology, "rds.deployment=none", "backup.every=24h");

        assertThat(assumed.backupPlan()).isFalse();
        assertThat(gigabytes(assumed, "retained backups")).isZero();
        assertThat(stated.backupPlan()).isTrue();
        assertThat(gigabytes(stated, "retained backups")).isGreaterThan(800);
    }

    @ParameterizedTest
    @CsvSource({"instance hours, 0.225", "storage, 0.115"})
    void rdsHasItsOwnPrices(String item, double price) {
        assertThat(cost("rds.deployment=instance", "engine.capacity=2").items())
                .filteredOn(each -> each.name().equals(item))
                .extracting(CostEstimate.Item::price)
                .containsExactly(price);
    }

    @ParameterizedTest
    @CsvSource({"instance, 800", "none, 134400"})
    void hourlyCopiesAreIncrementalOnlyInRds(String deployment, double expected) {
        CostEstimate cost = cost(
                "rds.deployment=" + deployment,
                "topology.regions=[us-east-1, us-east-2]",
                "backup.copy-to=us-east-2",
                "backup.every=2h",
                "backup.start-window=1h",
                "backup.retention=7d");

        assertThat(gigabytes(cost, "backup copies")).isCloseTo(expected, within(5.0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "c"})
    void aZonalShiftRemovesOnlyTheZoneThatFails(String zone) {
        RunResult result = Told.run(
                RDS,
                "rds.deployment=none",
                "duration=100s",
                "application.zonal-shift=20s",
                "workload=[{name: app, arrivals: 10/s, timeout: 2s, transactions: {inserts: 1}, application: {standby: none}}]",
                "faults=[{at: 20s, partition: {between: [us-east-1a, us-east-1" + zone + "]}}]");

        assertThat(result.events())
                .filteredOn(each -> each.type().equals("zonal-shift"))
                .singleElement()
                .asString()
                .contains("us-east-1" + zone);
        assertThat(downtime(result)).isBetween(15.0, 35.0);
    }
}
