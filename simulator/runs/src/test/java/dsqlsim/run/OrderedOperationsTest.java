package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.RunResult;
import org.junit.jupiter.api.Test;

/** Reboots, the end of a global switchover, weighted DNS, and the loss of a lease store. */
class OrderedOperationsTest {
    private static final String PROBE = """
            dsqlsim: 1
            duration: 100s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload:
              - {name: writes, arrivals: 10/s, transactions: {inserts: 1}, retry: none, timeout: 1s}
              - {name: reads, arrivals: 10/s, transactions: {reads: 1}, retry: none, timeout: 1s, routing: {reads: reader}}
            """;

    @Test
    void aLongRebootCausesNoFailover() {
        RunResult result = Told.run(PROBE, "aurora.reboot-time=25s", "faults=[{at: 20s, reboot: {role: writer}}]");
        assertThat(Told.rto(result, "us-east-1", "write")).isCloseTo(25, within(1.0));
        assertThat(result.events()).noneMatch(each -> each.type().equals("failover-started"));
        assertThat(result.faults().get(0).rto())
                .anyMatch(each ->
                        each.downtime() != null && each.downtime().timers().containsValue("aurora.reboot-time"));
    }

    @Test
    void aSwitchoverCompletesAfterItsPromotionWithoutMoreDowntime() {
        RunResult early = switchover("0s");
        RunResult late = switchover("25s");
        assertThat(Told.at(late, "switchover-done") - Told.at(early, "switchover-done"))
                .isCloseTo(25, within(0.01));
        assertThat(Told.rto(late, "us-east-1", "write")).isEqualTo(Told.rto(early, "us-east-1", "write"));
    }

    private static RunResult switchover(String completion) {
        return Told.run(
                PROBE,
                "topology={architecture: aurora-global, regions: [us-east-1, us-west-2]}",
                "aurora-global.completion-time=" + completion,
                "faults=[{at: 10s, switchover: {to: us-west-2}}]");
    }

    @Test
    void anOutageOfWeightedDnsIsDetectionAndDnsAndNamesItsFewCaches() {
        for (int seed = 1; seed <= 5; seed++) {
            RunResult result = Told.run(
                    PROBE,
                    "seed=" + seed,
                    "topology={architecture: active-active-lww, regions: [us-east-1, us-east-2]}",
                    "settings={route53.interval: 10s, routing.dns-ttl: 10s}",
                    "workload=[{name: app, arrivals: 2/s, transactions: {reads: 1}, retry: none, connections: {max-age: 1ms},"
                            + " routing: {by: dns, policy: weighted, weights: {us-east-1: 50, us-east-2: 50}}}]",
                    "faults=[{at: 20s, connection-failure: {target: us-east-1, share: 100%, mode: drop}}]");
            assertThat(result.faults().get(0).rto())
                    .allSatisfy(each -> assertThat(each.parts()).doesNotContainKey("fault"));
            assertThat(result.warnings()).anyMatch(each -> each.contains("DNS cache"));
        }
    }

    @Test
    void withoutTheLeaseStoreOnlyReadsAreServed() {
        RunResult result = Told.run(
                PROBE,
                "topology.architecture=self-managed",
                "self-managed.standby=async",
                "self-managed.failover=automatic",
                "faults=[{at: 20s, for: 50s, crash: {role: lease-store}}]");
        assertThat(Told.at(result, "stepped-down") - 20).isBetween(10.0, 20.0);
        assertThat(Told.rto(result, "us-east-1", "write")).isBetween(30.0, 60.0);
        assertThat(Told.rto(result, "us-east-1", "read")).isZero();
    }
}
