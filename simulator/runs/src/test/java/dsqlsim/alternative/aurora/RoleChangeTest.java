package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Promotions, demotions and the RPO limit, as AWS's documentation and public reports describe them. */
class RoleChangeTest {
    private static final String MULTI_AZ = "topology: {architecture: aurora-multi-az, regions: [us-east-1]}\n";
    private static final String GLOBAL = "topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}\n";
    private static final String READS = "workload: [{name: app, arrivals: 5/s, transactions: {reads: 1}}]\n";
    private static final String WRITES =
            "workload: [{name: app, arrivals: 2/s, transactions: {writes: 1}, timeout: 2s}]\n";

    @Test
    void aReaderIsPromotedBeforeTheFirstWrite() {
        Ran ran = Ran.of(MULTI_AZ + READS + """
                duration: 2m
                faults: [{id: down, at: 20s, crash: {role: writer}}]
                expect: ['events(writer-promoted) == 1']
                """);
        assertThat(ran.rto("down", "us-east-1", "read")).isBetween(15.0, 60.0);
    }

    @Test
    void aRegionIsPromotedBeforeTheFirstWrite() {
        Ran ran = Ran.of(GLOBAL + READS + """
                duration: 40s
                settings: {aurora-global.failover-time: 5s}
                faults: [{at: 5s, failover: {to: us-east-2, decision-time: 0s}}]
                """);
        assertThat(ran.at("failover-done")).isBetween(10.0, 20.0);
    }

    @Test
    @Tag("slow")
    void theRpoLimitHoldsWithoutAStreamAndStallsThePromotedRegion() {
        String text = GLOBAL + """
                duration: 200s
                workload: [{name: app, region: us-east-2, arrivals: 2/s, transactions: {writes: 1}, timeout: 2s}]
                settings: {aurora-global.db-rpo: 20s, aurora-global.failover-time: 10s}
                faults:
                  - {id: stream, at: 10s, crash: {role: replication-server, region: us-east-1}}
                  - {id: dark, at: 90s, region-outage: us-east-1}
                  - {id: act, at: 90s, failover: {to: us-east-2, decision-time: 0s}}
                """;
        Ran everywhere = Ran.of(text);
        assertThat(everywhere.at("commits-blocked")).isBetween(29.0, 34.0);
        assertThat(everywhere.lost()).isBetween(20L, 60L);
        assertThat(everywhere.node("commits-blocked")).contains("us-east-2");
        assertThat(Ran.of(text, "settings.aurora-global.db-rpo-in=first-region").node("commits-blocked"))
                .contains("us-east-1");
    }

    @Test
    void theDriverTakesAsLongToDetectAsItsSettingSays() {
        Ran ran = Ran.of(MULTI_AZ + """
                duration: 100s
                settings: {aurora.driver: wrapper, aurora.driver-detect: 45s}
                workload: [{name: app, arrivals: 5/s, transactions: {writes: 1}, connections: {pool: 2, wait: 1s}}]
                faults: [{id: dark, at: 10s, zone-outage: us-east-1a}]
                """);
        assertThat(ran.rto("dark", "us-east-1", "write")).isBetween(40.0, 55.0);
    }

    @Test
    void forUpdateNeedsTheWriter() {
        String text = MULTI_AZ + """
                duration: 40s
                settings: {aurora.failover-detect: 30s}
                workload:
                  - {name: locks, arrivals: 5/s, transactions: {reads: 1, for-update: 1}, routing: {reads: reader}, retry: none}
                  - {name: reads, arrivals: 5/s, transactions: {reads: 1}, routing: {reads: reader}, retry: none}
                faults: [{at: 10s, crash: {role: writer}}]
                """;
        Ran ran = Ran.of(text);
        assertThat(ran.workload("reads").availability()).isEqualTo(1.0);
        assertThat(ran.workload("locks").availability()).isLessThan(0.4);
    }

    @Test
    void readsStopWhileBothInstancesRestart() {
        String text = MULTI_AZ + """
                duration: 90s
                settings: {aurora.driver: wrapper}
                workload:
                  - {name: app, arrivals: 10/s, transactions: {reads: 1}, routing: {reads: reader}}
                  - {name: once, schedule: [{at: 1s, writes: [0]}]}
                faults: [{id: swap, at: 20s, failover: {to: us-east-1, decision-time: 0s}}]
                """;
        assertThat(Ran.of(text).rto("swap", "us-east-1", "read")).isBetween(3.0, 25.0);
        assertThat(Ran.of(text, "settings.aurora.demotion=instant").rto("swap", "us-east-1", "read"))
                .isZero();
    }

    @Test
    void aLoneWriterInAFailedZoneNeedsAnOperator() {
        String text = MULTI_AZ + WRITES + """
                duration: 200s
                settings: {aurora.readers: 0, aurora.recreation-time: 30s, aurora.instance-creation: 30s}
                faults: [{id: dark, at: 10s, zone-outage: us-east-1a}]
                """;
        assertThat(Ran.of(text).at("writer-promoted")).isEqualTo(-1);
        assertThat(Ran.of(text, "settings.aurora.recreation-zone=any").at("writer-promoted"))
                .isBetween(40.0, 55.0);
        assertThat(Ran.of(text + "operations: [{at: 70s, add-instance: {to: us-east-1}}]\n")
                        .at("writer-promoted"))
                .isBetween(100.0, 110.0);
    }
}
