package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultResult;
import dsqlsim.report.OutageSpan;
import dsqlsim.report.Outages;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The drills that users run on Aurora, seen by a probe that connects for each statement. */
class DrillsTest {
    private static final String PROBE = """
            duration: 60s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload:
              - name: app
                region: us-east-1
                clients: {count: 1, think: 500ms}
                transactions: {inserts: 1}
                retry: none
                connections: {pool: 1, max-age: 1ms}
            faults: [{id: f, at: 10s, failover: {to: us-east-1, decision-time: 0s}}]
            """;

    private static final String READS = "workload.app.transactions={reads: 1}";
    private static final String CRASH = "faults=[{id: f, at: 10s, for: 1ms, crash: {role: writer}}]";
    private static final String GLOBAL = "topology={architecture: aurora-global, regions: [us-east-1, us-east-2]}";
    private static final String SWITCHOVER =
            "faults=[{id: f, at: 10s, switchover: {to: us-east-2, decision-time: 0s}}]";

    private static double rto(String operation, String... overrides) {
        return Ran.of(PROBE, overrides).rto("f", "us-east-1", operation);
    }

    @Test
    void theOldWriterServesReadsAgainAfterItsDemotion() {
        String lateDns = "aurora.planned-dns-update=30s";
        assertThat(rto("read", READS, lateDns, "aurora.demotion-time=12s")).isBetween(11.0, 13.0);
        assertThat(rto("read", READS, lateDns, "aurora.restart-time=4s")).isBetween(3.0, 5.0);
    }

    @Test
    void aWriterThatRestartsWithinTheGracePeriodKeepsItsRole() {
        Ran restarted = Ran.of(PROBE, CRASH, "aurora.restart-time=8s");
        assertThat(restarted.at("failover-started")).isEqualTo(-1);
        assertThat(restarted.rto("f", "us-east-1", "write")).isBetween(7.0, 9.0);
        assertThat(restarted.fault("f").rto().get(0).parts())
                .containsKey("rebuild")
                .doesNotContainKey("elect");

        assertThat(Ran.of(PROBE, CRASH, "aurora.restart-time=30s").at("failover-started"))
                .isBetween(21.0, 25.0);
        assertThat(Ran.of(PROBE, CRASH, "aurora.restart-time=8s", "aurora.restart-grace=0s")
                        .at("failover-started"))
                .isBetween(12.0, 15.0);
    }

    @Test
    void aSwitchoverStopsReadsAtTheWriterEndpoint() {
        String time = "aurora-global.switchover-time=20s";
        assertThat(rto("read", READS, GLOBAL, SWITCHOVER, time)).isBetween(21.0, 35.0);
        assertThat(rto("read", READS, GLOBAL, SWITCHOVER, time, "aurora-global.role-change=restart"))
                .isLessThan(12.0);
    }

    @Test
    void anAbandonedSwitchoverLetsTheWriterServeAgain() {
        assertThat(rto(
                        "read",
                        READS,
                        GLOBAL,
                        SWITCHOVER,
                        "aurora-global.lag=40s",
                        "aurora-global.switchover-timeout=10s"))
                .isBetween(9.0, 12.0);
    }

    @Test
    @Tag("slow")
    void theWaitForTheTtlCoversItsWholeRange() {
        assertThat(spreadOfOutages("random")).isGreaterThan(10.0);
        assertThat(spreadOfOutages("new")).isLessThan(1.0);
    }

    @Test
    @Tag("slow")
    void aJavaPoolCachesTheFormerWriterWheneverTheFailoverComes() {
        for (int pool : new int[] {10, 300}) {
            for (int at : new int[] {12, 20, 72}) {
                String workload = "workload=[{arrivals: 5/s, client: hikaricp, timeout: 3s, transactions: {writes: 1},"
                        + " connections: {on-read-only: reconnect, pool: " + pool + "}}]";
                FaultResult.RecoveryTime writes = Outages.longest(
                                Ran.of(at, PROBE, workload, "duration=2m", "faults.f.at=" + at + "s")
                                        .fault("f"))
                        .orElseThrow();
                // Some connections can reach the new writer for a while, so the outage can have a pause.
                List<OutageSpan> parts = writes.downtime().outages();
                assertThat(
                                parts.isEmpty()
                                        ? writes.seconds()
                                        : parts.getLast().to()
                                                - parts.getFirst().from())
                        .as("a pool of %d, at %d s", pool, at)
                        .isBetween(29.0, 36.0);
            }
        }
    }

    private static double spreadOfOutages(String age) {
        DoubleSummaryStatistics seconds = LongStream.rangeClosed(1, 8)
                .mapToDouble(seed -> Ran.of(
                                seed,
                                PROBE,
                                "aurora.dns-cache-age=" + age,
                                "aurora.dns-ttl=20s",
                                "aurora.promotion-time=1s",
                                "aurora.planned-dns-update=1s")
                        .rto("f", "us-east-1", "write"))
                .summaryStatistics();
        return seconds.getMax() - seconds.getMin();
    }

    @Test
    @Tag("slow")
    void theWaitForTheTtlIsPartOfTheDnsPhase() {
        for (int seed = 1; seed <= 8; seed++) {
            FaultResult fault = Ran.of(seed, PROBE).fault("f");
            assertThat(fault.rto().get(0).parts().getOrDefault("catch-up", 0.0)).isLessThan(0.6);
            assertThat(fault.rto().get(0).downtime().timers()).containsEntry("dns", "aurora.planned-dns-update");
        }
    }
}
