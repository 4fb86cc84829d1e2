package dsqlsim.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.alternative.aurora.Ran;
import dsqlsim.render.narrative.Story;
import dsqlsim.report.FaultResult.RecoveryTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In-place upgrades and blue/green deployments. */
class MaintenanceTest {
    private static final String LOAD = """
            duration: 150s
            workload:
              - {name: app, region: us-east-1, arrivals: 10/s, transactions: {writes: 2}, timeout: 2s}
            """;

    private static final String MULTI_AZ = "topology: {architecture: aurora-multi-az, regions: [us-east-1]}\n" + LOAD;
    private static final String GLOBAL =
            "topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}\n" + LOAD;

    private static final String BLUE_GREEN = "faults=[{id: m, at: 40s, blue-green: {}}]";
    private static final String FAST_SWITCH = "aurora.blue-green-time=5s";
    /** Half of the 20 rows per second that the load writes. */
    private static final String SLOW_GREEN = "aurora.green-apply-rate=10/s";

    private static RecoveryTime writes(Ran ran, String fault) {
        return ran.fault(fault).rto().stream()
                .filter(each -> each.operation().equals("write"))
                .findFirst()
                .orElseThrow();
    }

    private static void assertIntact(Ran ran) {
        assertThat(ran.lost()).isZero();
        assertThat(Story.violations(ran.result())).isEmpty();
    }

    private static void assertWarns(Ran ran, String text) {
        assertThat(ran.result().warnings()).anyMatch(each -> each.contains(text));
    }

    @Test
    void aMajorUpgradeIsTheCauseOfMinutesOfDowntime() {
        Ran ran = Ran.of(
                MULTI_AZ, "duration=17m", "workload.app.arrivals=2/s", "faults=[{id: m, at: 30s, upgrade: major}]");
        RecoveryTime time = writes(ran, "m");
        assertThat(time.seconds()).isBetween(600.0, 905.0);
        assertThat(time.parts().get("upgrade")).isCloseTo(time.seconds(), within(5.0));
        assertThat(time.downtime().timers()).containsEntry("upgrade", "aurora.major-upgrade-time");
        assertThat(Story.why(ran.result(), ran.fault("m")).orElseThrow()).contains("in-place upgrade");
        assertIntact(ran);
    }

    @Test
    void aStatedDurationReplacesTheParameter() {
        Ran ran = Ran.of(MULTI_AZ, "faults=[{id: m, at: 20s, for: 30s, upgrade: {version: major}}]");
        assertThat(writes(ran, "m").seconds()).isBetween(30.0, 32.0);
        assertThat(writes(ran, "m").downtime().timers()).doesNotContainKey("upgrade");
    }

    @Test
    void aMinorUpgradeOfAGlobalDatabaseReachesThePrimaryLast() {
        Ran ran = Ran.of(GLOBAL, "aurora.minor-upgrade-time=20s", "faults=[{id: m, at: 20s, upgrade: minor}]");
        assertThat(writes(ran, "m").from()).isCloseTo(40.0, within(1.0));
        assertThat(writes(ran, "m").seconds()).isBetween(19.0, 22.0);
    }

    @Test
    void aWriterCrashSuspendsTheUpgrade() {
        Ran ran = Ran.of(
                MULTI_AZ,
                "faults=[{id: m, at: 20s, for: 30s, upgrade: major}, {at: 25s, for: 40s, region-outage: us-east-1}]");
        assertThat(ran.at("upgrade-done")).isGreaterThan(90);
        assertIntact(ran);
    }

    @Test
    void aSwitchoverLosesNothingAndClientsWaitForDns() {
        Ran ran = Ran.of(MULTI_AZ, BLUE_GREEN);
        RecoveryTime time = writes(ran, "m");
        assertThat(time.seconds()).isBetween(15.0, 60.0);
        assertThat(time.parts()).containsKeys("switchover", "dns").doesNotContainKeys("fault", "unexplained");
        assertThat(time.parts().get("dns")).isBetween(4.0, 16.0);
        assertThat(ran.fault("m").healed()).isEqualTo(ran.at("blue-green-done"));
        assertIntact(ran);
    }

    @Test
    void aTopologyAwareDriverNeedsNoDns() {
        assertThat(writes(Ran.of(MULTI_AZ, BLUE_GREEN, "aurora.driver=wrapper", "aurora.blue-green-time=3s"), "m")
                        .seconds())
                .isLessThan(6);
    }

    @Test
    void oldBlueAnswersNoReadUntilItIsBack() {
        String[] settings = {
            BLUE_GREEN,
            "workload.app.transactions={reads: 1}",
            "workload.app.retry=none",
            "aurora.blue-green-time=3s",
            "aurora.planned-dns-update=40s",
            "aurora.old-blue-time=12s"
        };
        assertThat(Ran.of(MULTI_AZ, settings).rto("m", "us-east-1", "read")).isCloseTo(15.0, within(1.0));
    }

    @Test
    void aMajorUpgradeOfAGlobalDatabaseIsRejectedWhileItsRpoIsManaged() {
        Ran ran =
                Ran.of(GLOBAL, "duration=30s", "aurora-global.db-rpo=20s", "faults=[{id: m, at: 20s, upgrade: major}]");
        assertWarns(ran, "while aurora-global.db-rpo is set");
        assertThat(ran.at("upgrade-started")).isEqualTo(-1);
    }

    @Test
    void aPoolThatKeepsConnectionsToOldBlueCannotWrite() {
        Ran ran = Ran.of(
                MULTI_AZ,
                BLUE_GREEN,
                "aurora.blue-green-time=3s",
                "aurora.old-blue-time=0s",
                "aurora.dns-update=20s",
                "workload.app.connections={pool: 5, on-read-only: keep}");
        RecoveryTime time = writes(ran, "m");
        if (time.seconds() != null) { // A burst made the pool open one more connection, which reached green.
            assertThat(time.parts().get("read-only-connection")).isGreaterThan(30);
        }
        assertThat(ran.workload("app").availability()).isLessThan(0.6);
        assertWarns(ran, "on-read-only");
    }

    @Test
    void aGlobalSwitchoverTakesAboutAMinute() {
        Ran ran = Ran.of(GLOBAL, BLUE_GREEN, "duration=170s");
        assertThat(writes(ran, "m").seconds()).isBetween(40.0, 110.0);
        assertThat(writes(ran, "m").downtime().timers()).containsEntry("switchover", "aurora-global.blue-green-time");
        assertIntact(ran);
    }

    /** In 40 s blue writes 800 rows and green applies 400, so green needs another 40 s. */
    @Test
    @Tag("slow")
    void theBacklogOfGreenLengthensTheSwitchover() {
        Ran ran = Ran.of(MULTI_AZ, BLUE_GREEN, SLOW_GREEN);
        assertThat(writes(ran, "m").parts().get("green-catch-up")).isCloseTo(40.0, within(12.0));
        assertIntact(ran);
        Ran recent = Ran.of(MULTI_AZ, "faults=[{id: m, at: 40s, blue-green: {replicating-for: 5s}}]", SLOW_GREEN);
        assertThat(writes(recent, "m").parts().get("green-catch-up")).isLessThan(10);
    }

    @Test
    void aSwitchoverThatTimesOutIsRolledBack() {
        Ran ran = Ran.of(MULTI_AZ, "faults=[{id: m, at: 50s, blue-green: {timeout: 30s}}]", SLOW_GREEN);
        assertThat(ran.at("blue-green-rolled-back")).isCloseTo(80.0, within(0.2));
        assertThat(ran.at("blue-green-done")).isNegative();
        assertThat(writes(ran, "m").seconds()).isBetween(30.0, 32.0);
        assertWarns(ran, "green still lacked");
        assertIntact(ran);
    }

    @Test
    void theGuardrailRejectsTooMuchLagWithoutDowntime() {
        Ran ran = Ran.of(MULTI_AZ, "faults=[{id: m, at: 100s, blue-green: {timeout: 30s}}]", SLOW_GREEN);
        assertThat(writes(ran, "m").seconds()).isZero();
        assertWarns(ran, "was rejected: green lags by");
    }

    @Test
    void aSchemaChangeBreaksGreenUnlessItIsCreatedLater() {
        String faults = "faults=[{at: 10s, for: 1ms, schema-change: {}}, {id: m, at: 40s, blue-green: {%s}}]";
        Ran broken = Ran.of(MULTI_AZ, "duration=60s", faults.replace("%s", ""));
        assertWarns(broken, "a schema change broke the replication");
        assertThat(broken.result().warnings()).hasSize(1);
        Ran later = Ran.of(MULTI_AZ, "duration=60s", FAST_SWITCH, faults.replace("%s", "replicating-for: 20s"));
        assertThat(later.at("blue-green-done")).isPositive();
    }

    @Test
    void aSwitchoverFinishesIfTheReplicationServerMissedTheLastCommits() {
        Ran ran = Ran.of(GLOBAL, """
                faults=[{at: 15s, for: 6s, partition: {between: [{role: writer}, {role: replication-server}]}}, \
                {id: m, at: 20s, for: 5s, blue-green: {}}]""");
        assertThat(ran.at("blue-green-done")).isBetween(25.0, 35.0);
    }

    @Test
    void aFailoverThatPrecedesTheUpgradeHasItsOwnBreakdown() {
        Ran ran = Ran.of(
                MULTI_AZ,
                "faults=[{id: c, at: 20s, crash: {role: writer}}, {id: m, at: 35s, for: 30s, upgrade: major}]");
        assertThat(writes(ran, "c").parts()).containsKeys("detect", "elect").doesNotContainKey("upgrade");
        assertThat(writes(ran, "m").parts().get("upgrade")).isCloseTo(30.0, within(1.0));
    }

    @Test
    void aSwitchoverThatDoesNotWaitLosesCommits() {
        Ran ran = Ran.of(MULTI_AZ, BLUE_GREEN, SLOW_GREEN, FAST_SWITCH, "faults.planted-bug=blue-green-skips-catch-up");
        assertThat(ran.safety("invariants").anomalies()).containsKey("green-has-every-commit");
        assertThat(ran.found("durability")).isPositive();
        assertThat(ran.lost()).isGreaterThan(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash: {role: writer}", "zone-outage: us-east-1a"})
    @Tag("slow")
    void aSwitchoverFinishesAfterTheWriterIsReplaced(String fault) {
        Ran ran = Ran.of(MULTI_AZ, SLOW_GREEN, "faults=[{id: m, at: 20s, blue-green: {}}, {at: 22s, " + fault + "}]");
        assertThat(ran.at("blue-green-done")).isGreaterThan(ran.at("writer-promoted"));
        assertThat(writes(ran, "m").seconds()).isLessThan(80);
        assertIntact(ran);
    }

    @Test
    void theLossOfASecondaryRegionRollsBack() {
        Ran ran = Ran.of(
                GLOBAL,
                "aurora-global.blue-green-time=30s",
                "faults=[{id: m, at: 20s, blue-green: {timeout: 80s}}, {id: f, at: 25s, region-outage: us-east-2}]");
        assertWarns(ran, "timed out after 80s because us-east-2 was unavailable");
        assertThat(writes(ran, "m").seconds()).as("without the later fault").isLessThan(60);
        assertThat(writes(ran, "f").seconds()).as("from 25 s to the rollback").isBetween(75.0, 77.0);
    }

    @Test
    void aGlobalFailoverRollsBackAndAGlobalSwitchoverIsRejected() {
        Ran ran = Ran.of(
                GLOBAL,
                "aurora-global.failover-time=10s",
                "aurora-global.fence-time=0s",
                "faults=[{id: m, at: 20s, blue-green: {}}]",
                "operations=[{at: 25s, switchover: {to: us-east-2}}, {at: 30s, failover: {to: us-east-2}}]");
        assertWarns(ran, "was rejected: maintenance is in progress");
        assertWarns(ran, "was rolled back: an operator failed over to us-east-2");
        assertThat(writes(ran, "m").seconds()).isLessThan(45);
        assertThat(writes(ran, "m").parts().get("switchover")).isCloseTo(10.0, within(1.0));
    }

    @Test
    @Tag("slow")
    void maintenanceRepeatsButDoesNotOverlap() {
        Ran ran = Ran.of(
                MULTI_AZ,
                "faults=[{id: m, at: 20s, every: 60s, count: 2, blue-green: {}}, {id: n, at: 20.5s, upgrade: minor}]");
        assertThat(writes(ran, "m").downtime().count()).isEqualTo(2);
        assertWarns(ran, "other maintenance is in progress");
        assertIntact(ran);
    }

    @Test
    void aLaterFaultIsNotChargedToFinishedMaintenance() {
        Ran ran = Ran.of(
                MULTI_AZ,
                "aurora.minor-upgrade-time=5s",
                "faults=[{id: m, at: 20s, upgrade: minor}, {id: c, at: 60s, for: 1s, crash: {role: writer}}]");
        assertThat(writes(ran, "m").seconds()).isLessThan(7);
        assertThat(writes(ran, "c").downtime().sharedWith()).isEmpty();
    }

    @Test
    void unfinishedMaintenanceIsReported() {
        assertWarns(Ran.of(MULTI_AZ, "duration=40s", "faults=[{at: 20s, upgrade: {}}]"), "had not finished");
    }

    @ParameterizedTest
    @ValueSource(strings = {"self-managed", "dsql-single-region"})
    @Tag("slow")
    void otherArchitecturesSayThatItDoesNotApply(String architecture) {
        Ran ran = Ran.of(MULTI_AZ, "duration=50s", BLUE_GREEN, "topology.architecture=" + architecture);
        assertWarns(ran, "blue-green does not apply to " + architecture);
    }

    @Test
    void aTimeoutThatAwsRefusesIsAnError() {
        assertThatThrownBy(() -> Ran.of(MULTI_AZ, "faults=[{at: 20s, blue-green: {timeout: 5s}}]"))
                .hasMessageContaining("from 30s to 1h");
    }
}
