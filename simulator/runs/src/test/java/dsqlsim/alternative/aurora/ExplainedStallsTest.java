package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Results that follow from a rule of the service name that rule. */
class ExplainedStallsTest {
    private static final String MULTI_AZ = """
            duration: 60s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 2/s, transactions: {writes: 1}, timeout: 2s}]
            """;

    @Test
    @Tag("slow")
    void theRpoEndsWhereDbRpoBlockedCommits() {
        String text = """
                duration: 200s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                workload: [{name: app, region: us-east-2, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
                settings: {aurora-global.db-rpo: 20s, aurora-global.failover-time: 10s}
                faults:
                  - {id: stream, at: 10s, crash: {role: replication-server, region: us-east-1}}
                  - {id: dark, at: 90s, region-outage: us-east-1}
                  - {id: act, at: 90s, failover: {to: us-east-2, decision-time: 0s}}
                """;
        Ran limited = Ran.of(text);
        assertThat(rpoSeconds(limited)).isBetween(15.0, 22.0);
        assertThat(limited.result().warnings()).anyMatch(each -> each.contains("aurora-global.db-rpo-in"));

        Ran unlimited = Ran.of(text, "settings.aurora-global.db-rpo=never");
        assertThat(rpoSeconds(unlimited)).isBetween(75.0, 82.0);
        assertThat(unlimited.result().warnings()).noneMatch(each -> each.contains("db-rpo"));
    }

    @Test
    void replicationSurvivesTheLossOfAZoneInEitherRegion() {
        String text = """
                duration: 90s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                workload: [{name: app, region: us-east-2, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
                settings: {aurora-global.db-rpo: 20s}
                """;
        for (String zone : List.of("us-east-1a", "us-east-2a")) {
            Ran ran = Ran.of(text + "faults: [{at: 5s, zone-outage: " + zone + "}]\n");
            assertThat(ran.at("commits-blocked")).as(zone).isEqualTo(-1);
            assertThat(ran.result().warnings()).as(zone).noneMatch(each -> each.contains("db-rpo"));
        }
    }

    @Test
    void aLoneWriterInAFailedZoneIsExplained() {
        String text = MULTI_AZ + "faults: [{at: 10s, zone-outage: us-east-1a}]\n";
        assertThat(Ran.of(text, "settings.aurora.readers=0").result().warnings())
                .anyMatch(each -> each.contains("add-instance"));
        assertThat(Ran.of(text).result().warnings()).isEmpty();
    }

    @Test
    void refusedConnectionsWithoutAnOutageAreExplained() {
        String text = MULTI_AZ + "faults: [{at: 10s, for: 20s, connection-failure: {share: 100%%, mode: %s}}]\n";
        assertThat(Ran.of(text.formatted("refuse")).result().warnings()).anyMatch(each -> each.contains("mode: drop"));
        assertThat(Ran.of(text.formatted("drop")).result().warnings()).isEmpty();
    }

    @Test
    void aSlowProbeRaisesNoAlarmAtTheStartOfARun() {
        String text = MULTI_AZ + """
                monitoring:
                  - {name: health, region: us-east-1, watches: us-east-1, probe: read, every: 2m,
                     alarm: {period: 1m, breaching: 1 of 1, missing: breaching}}
                """;
        for (long seed = 1; seed <= 4; seed++) {
            assertThat(Ran.of(seed, text, "duration=4m").at("alarm-raised")).isEqualTo(-1);
        }
    }

    private static double rpoSeconds(Ran ran) {
        return ran.result().faults().stream()
                .mapToDouble(each -> each.rpo().seconds())
                .max()
                .orElseThrow();
    }
}
