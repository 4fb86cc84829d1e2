package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.diagnosis.OutageCause;
import dsqlsim.report.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Automatic failover of a self-managed database: each downtime lies within the bounds that its timers imply. */
class AutomaticFailoverTest {
    private static final String CLUSTER = """
            dsqlsim: 1
            duration: 130s
            topology: {architecture: self-managed, regions: [us-east-1, us-east-2]}
            settings: {self-managed.standby: async, self-managed.failover: automatic}
            workload:
              - {name: app, region: us-east-1, arrivals: 20/s, transactions: {inserts: 1}, retry: none, timeout: 2s}
            faults: [{id: f, at: 20s, crash: {role: database}}]
            """;

    private static final String ISOLATED =
            "faults=[{id: f, at: 20s, partition: {between: [[us-east-1a], [us-east-1b, us-east-1c]]}}]";

    /** Runs five seeds, which place the fault at different points of the agent's loop and the proxy's checks. */
    private static double[] downtimes(String... overrides) {
        return IntStream.rangeClosed(1, 5)
                .mapToDouble(seed -> {
                    List<String> all = new ArrayList<>(List.of(overrides));
                    all.add("seed=" + seed);
                    return Told.rto(Told.run(CLUSTER, all.toArray(String[]::new)), "us-east-1", "write");
                })
                .toArray();
    }

    private static void assertWithin(double[] seconds, double low, double high) {
        assertThat(DoubleStream.of(seconds)).allMatch(each -> each >= low && each <= high);
    }

    private static Map<String, String> timers(RunResult result) {
        return VerdictCases.writes(result, "f").downtime().timers();
    }

    private static long lost(RunResult result) {
        return result.faults().stream().mapToLong(each -> each.rpo().lost()).sum();
    }

    @ParameterizedTest
    @CsvSource({
        "'crash: {role: database}', 30, 10, 3, 2",
        "'pause: {role: database}', 30, 10, 3, 2",
        "'zone-outage: us-east-1a', 20, 2, 1, 1",
        "'crash: {role: database}', 60, 5, 5, 3"
    })
    @Tag("long")
    void failoverTakesTheRestOfTheLeaseAndTheProxysChecks(String fault, int ttl, int loop, int interval, int rise) {
        double[] seconds = downtimes(
                "faults=[{id: f, at: 20s, " + fault + "}]",
                "self-managed.failover-after=" + ttl + "s",
                "self-managed.loop-wait=" + loop + "s",
                "self-managed.proxy-interval=" + interval + "s",
                "self-managed.proxy-rise=" + rise);
        assertWithin(seconds, ttl - loop + (rise - 1) * interval - 0.5, ttl + rise * interval + 5);
        assertThat(DoubleStream.of(seconds).distinct()).hasSizeGreaterThan(3);
    }

    @Test
    void thePhasesNameTheirTimers() {
        assertThat(timers(Told.run(CLUSTER)))
                .containsEntry("detect", "self-managed.failover-after")
                .containsEntry("elect", "self-managed.agent-promote-time")
                .containsEntry("proxy", "self-managed.proxy-interval");
    }

    @Test
    void anAgentRestartsACrashedProcessInItsNextLoop() {
        String crash = "faults=[{id: f, at: 20s, for: 1ms, crash: {role: database}}]";
        assertWithin(downtimes(crash, "self-managed.restart-time=2s"), 1.9, 13);
        RunResult result = Told.run(CLUSTER, crash);
        assertThat(lost(result)).isZero();
        assertThat(result.events()).noneMatch(each -> each.type().equals("standby-promoted"));
        assertThat(timers(result))
                .containsEntry("detect", "self-managed.loop-wait")
                .containsEntry("rebuild", "self-managed.agent-restart-time");
    }

    @Test
    void aRestartThatTakesTooLongEndsInAFailover() {
        assertWithin(
                downtimes(
                        "faults=[{id: f, at: 20s, for: 1ms, crash: {role: database}}]",
                        "self-managed.agent-restart-time=10m",
                        "self-managed.start-timeout=20s"),
                22,
                38);
    }

    @Test
    void aSwitchoverWaitsForTheStandbyLosesNothingAndCanBeReversed() {
        RunResult result = Told.run(
                CLUSTER,
                "network={zone: 300ms}",
                "self-managed.shutdown-time=0ms",
                "self-managed.agent-promote-time=0ms",
                "faults=[{id: f, at: 20s, switchover: {to: us-east-1}}, {id: back, at: 60s, failover: {to: us-east-1}}]");
        assertThat(result.events())
                .filteredOn(each -> each.type().equals("standby-promoted"))
                .hasSize(2);
        assertThat(lost(result)).isZero();
        assertWithin(downtimes("faults=[{id: f, at: 20s, switchover: {to: us-east-1}}]"), 3, 10);
    }

    @Test
    void theAgentsPollAndTheProxysRetriesAddToTheDowntime() {
        RunResult result = Told.run(
                CLUSTER,
                "faults=[{id: f, at: 20s, switchover: {to: us-east-1}}]",
                "self-managed.shutdown-time=1100ms",
                "self-managed.proxy-interval=100ms",
                "self-managed.proxy-retries=0");
        assertThat(Told.at(result, "primary-stopped")).isEqualTo(22.0);
        String[] crash = {
            "faults=[{id: f, at: 20s, for: 1ms, crash: {role: database}}]",
            "self-managed.restart-time=2s",
            "self-managed.loop-wait=100ms",
            "self-managed.timer-limits=off",
            "workload.app.connections.pool=2",
            "workload.app.timeout=20s",
            "self-managed.proxy-retry-wait=6s"
        };
        assertWithin(downtimes(crash), 5.5, 6.5);
    }

    /** The standby is cut off from the primary for 75 s, at 20 rows of 1 KiB a second. */
    @Test
    void aStandbyThatLagsTooMuchWaitsForOperators() {
        String lag = "faults=[{at: 1s, for: 75s, partition: {between: [[us-east-1a], [us-east-1b]]}},"
                + " {id: f, at: 75s, crash: {role: database}}]";
        String[] operators = {lag, "duration=300s", "compare.decision-time=2m", "self-managed.repoint=1s"};
        RunResult refused = Told.run(CLUSTER, operators);
        assertThat(refused.events())
                .anyMatch(each ->
                        each.type().equals("operation-refused") && each.detail().contains("self-managed.max-lag"))
                .noneMatch(each -> each.type().equals("agent-promoted"));
        assertThat(VerdictCases.writes(refused, "f").seconds()).isBetween(120.0, 200.0);
        for (String setting : List.of("self-managed.max-lag=unlimited", "limits.row-size=100B")) {
            RunResult promoted = Told.run(CLUSTER, lag, setting);
            assertThat(VerdictCases.writes(promoted, "f").seconds()).isLessThan(40);
            assertThat(lost(promoted)).isEqualTo(lost(refused)).isGreaterThan(1024);
        }
    }

    @Test
    void aSwitchoverWithoutAStandbyIsRejected() {
        RunResult result =
                Told.run(CLUSTER, "faults=[{at: 10s, crash: {role: standby}}, {at: 20s, switchover: {to: us-east-1}}]");
        assertThat(result.warnings()).anyMatch(each -> each.contains("rejected: no standby is available"));
    }

    @Test
    void anIsolatedPrimaryStopsBeforeTheStandbyTakesOver() {
        RunResult result = Told.run(CLUSTER, ISOLATED);
        assertThat(Told.at(result, "stepped-down"))
                .isBetween(30.0, 40.0)
                .isLessThan(Told.at(result, "standby-promoted"));
        assertThat(result.faults().get(0).rpo().seconds()).isBetween(9.0, 20.0);
        assertThat(lost(Told.run(CLUSTER, ISOLATED, "self-managed.standby=sync")))
                .isZero();
    }

    @Test
    void aPauseWithinTheLeaseOrAnOutageOfTheWholeRegionChangesNoPrimary() {
        for (String fault : List.of("for: 8s, pause: {role: database}", "for: 60s, region-outage: us-east-1")) {
            RunResult result = Told.run(CLUSTER, "faults=[{id: f, at: 20s, " + fault + "}]");
            assertThat(lost(result)).isZero();
            assertThat(result.events()).noneMatch(each -> each.type().equals("standby-promoted"));
            assertThat(Told.rto(result, "us-east-1", "write")).isPositive();
        }
    }

    @Test
    void thePrimaryStopsWhileTheLeaseStoreLacksItsQuorum() {
        RunResult result = Told.run(
                CLUSTER,
                "faults=[{at: 5s, for: 60s, zone-outage: us-east-1b}, {id: f, at: 20s, for: 45s, zone-outage: us-east-1c}]");
        assertThat(Told.at(result, "stepped-down")).isBetween(30.0, 40.0);
        assertThat(VerdictCases.writes(result, "f").seconds()).isBetween(25.0, 52.0);
    }

    @Test
    void theOldPrimaryReturnsAsTheStandby() {
        RunResult result = Told.run(
                CLUSTER,
                "duration=150s",
                "faults=[{id: f, at: 10s, for: 45s, crash: {role: database}}, {id: g, at: 90s, crash: {role: database}}]");
        assertThat(VerdictCases.writes(result, "g").seconds()).isBetween(22.0, 40.0);
    }

    @Test
    void withoutAProxyClientsWaitForTheRepointing() {
        assertWithin(downtimes("self-managed.proxy=off", "self-managed.repoint=40s"), 60, 75);
    }

    @ParameterizedTest
    @CsvSource({
        "'crash: {role: standby}', off, 1, 0, 10.5",
        "'zone-outage: us-east-1b', off, 1, 19, 41",
        "'partition: {between: [[us-east-1a], [us-east-1b]]}', off, 1, 59, 81",
        "'crash: {role: database}', off, 1, 22, 40",
        "'crash: {role: standby, pick: 0}', on, 2, 0, 10.5",
        "'pause: {role: standby, pick: 0}', on, 2, 19, 41",
        "'partition: {isolate: [{role: standby, pick: 0}]}', on, 2, 19, 41",
        "'partition: {isolate: [{role: standby, share: 50%}]}', on, 2, 19, 41",
        "'zone-outage: us-east-1c', on, 2, 0, 0",
        "'crash: {role: database}', on, 2, 22, 40",
        "'for: 60s, crash: {role: database}', on, 1, 60, 85",
        "'for: 60s, crash: {role: standby}', on, 1, 60, 85"
    })
    @Tag("long")
    void synchronousCommitsWaitUntilTheAgentHasAStandbyOrMayDoWithout(
            String fault, String strict, int standbys, double low, double high) {
        String[] overrides = {
            "faults=[{id: f, at: 20s, " + fault + "}]",
            "self-managed.standby=sync",
            "self-managed.sync-strict=" + strict,
            "self-managed.standbys=" + standbys
        };
        assertWithin(downtimes(overrides), low, high);
        RunResult result = Told.run(CLUSTER, overrides);
        assertThat(lost(result)).isZero();
        assertThat(VerdictCases.writes(result, "f").parts()).doesNotContainKey("unexplained");
    }

    @Test
    void aStrictPairCommitsNothingAfterAFailover() {
        RunResult result = Told.run(CLUSTER, "self-managed.standby=sync");
        assertThat(result.events()).anyMatch(each -> each.type().equals("agent-promoted"));
        assertThat(VerdictCases.writes(result, "f").recovered()).isFalse();
        assertThat(OutageCause.of(result, VerdictCases.writes(result, "f")).clause())
                .contains("synchronous standby");
    }

    @Test
    void aDroppedStandbyIsNotPromoted() {
        RunResult result = Told.run(
                CLUSTER,
                "self-managed.standby=sync",
                "self-managed.sync-strict=off",
                "faults=[{at: 10s, for: 21s, crash: {role: standby}}, {id: f, at: 30s, crash: {role: database}}]");
        assertThat(result.events()).noneMatch(each -> each.type().equals("agent-promoted"));
    }

    @Test
    @Tag("long")
    void patroniRaisesAShortLease() {
        String lease = "self-managed.failover-after=10s";
        assertWithin(downtimes(lease), 21.5, 30);
        assertThat(Told.run(CLUSTER, lease).warnings())
                .anyMatch(each -> each.contains("failover-after 20s, loop-wait 1s and retry-timeout 9s"));
        assertWithin(downtimes(lease, "self-managed.timer-limits=off"), 7.5, 20);
    }

    @Test
    void aSenderTimeoutOfZeroNeverDropsAStandbyThatReachesTheStore() {
        RunResult result = Told.run(
                CLUSTER,
                "self-managed.standby=sync",
                "self-managed.sync-strict=off",
                "self-managed.sender-timeout=0s",
                "faults=[{id: f, at: 20s, partition: {between: [[us-east-1a], [us-east-1b]]}}]");
        assertThat(VerdictCases.writes(result, "f").recovered()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"none, standbys, 2", "async, sync-strict, on"})
    void aSettingWithoutItsStandbyGetsAWarning(String standby, String key, String value) {
        assertThat(Told.run(CLUSTER, "self-managed.standby=" + standby, "self-managed." + key + "=" + value)
                        .warnings())
                .anyMatch(each -> each.contains(key + " has no effect"));
    }
}
