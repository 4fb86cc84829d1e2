package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dsqlsim.answers.GridCell.GridSystem;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.render.narrative.OutageParts;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ending a run during its longest wait, once that wait is the longest, names the same setting. */
@Tag("long")
class ShortenedWaitTest implements AnswerProperty {
    /** A shorter time does not show whether requests are late. */
    private static final double MARGIN_SECONDS = 1;

    @TestFactory
    @Searched(SearchArea.OTHER)
    Stream<DynamicTest> holds() {
        return GridCell.every(53).map(cell -> DynamicTest.dynamicTest(cell.toString(), () -> check(cell)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RDS          | rds.promotion-time          | zone-outage: eu-west-1a  | rds.promotion-time=90s
            AURORA       | aurora.failover-detect      | zone-outage: eu-west-1a  | aurora.failover-detect=60s
            AURORA       | aurora.dns-ttl              | crash: {role: writer}    | aurora.dns-ttl=60s
            AURORA       | aurora.dns-ttl              | zone-outage: eu-west-1a  | aurora.dns-ttl=120s; workload.app.timeout=3s
            AURORA       | aurora.minor-upgrade-time   | upgrade: minor           | aurora.minor-upgrade-time=50s
            AURORA       | connections.dead-after      | zone-outage: eu-west-1a  | workload.app.connections={pool: 2, dead-after: 90s}
            AURORA       | backup.restore-time         | drop-table: main         | backup.restore-time=80s; aurora.instance-creation=5s; backup.repoint=5s; backup.point-in-time-lag=1s; operations=[{at: 30s, restore: {}}]
            AURORA       | aurora.segment-repair       | zone-outage: eu-west-1c  | aurora.segment-repair=40s; faults=[{at: 20s, disk: {role: storage, zone: eu-west-1b, lose: true}}, {at: 10s, zone-outage: eu-west-1c}]
            GLOBAL       | aurora-global.failover-time | region-outage: eu-west-1 | aurora-global.failover-time=60s; operations=[{at: 25s, failover: {to: eu-west-2}}]
            GLOBAL       | aurora-global.rebuild-time  | region-outage: eu-west-1 | aurora-global.failover-time=5s; aurora-global.rebuild-time=80s; aurora-global.write-forwarding=session; topology.regions=[eu-west-1, eu-west-2, eu-west-3]; workload.app.region=eu-west-3; operations=[{at: 25s, failover: {to: eu-west-2}}]
            SELF_MANAGED | self-managed.decide         | zone-outage: eu-west-1a  | self-managed.standby=async; self-managed.detect=5s; self-managed.decide=70s; self-managed.promote-time=2s; self-managed.repoint=2s
            DSQL_PEERS   | membership.detect           | region-outage: eu-west-2 | membership.detect=30s; adjudicator.takeover-timeout=60s; topology.shards=4; workload.app.transactions.writes=8; duration=70s
            DSQL_PEERS   | connections.pool            | region-outage: eu-west-1 | workload.app.routing={failover: [eu-west-2]}; workload.app.connections.pool=1; workload.app.arrivals=11/s
            DSQL_PEERS   | connections.pool            | for: 20s, region-outage: eu-west-1 | workload.app.routing={failover: [eu-west-2]}; workload.app.connections.pool=1; workload.app.arrivals=13/s
            """)
    void holdsForLongWaits(GridSystem system, String setting, String fault, String override) throws InvalidScenario {
        assertThat(check(new GridCell(system, fault), ("duration=200s; " + override).split("; ", -1)))
                .endsWith(setting);
    }

    @Override
    public void check(UserSystem system) throws InvalidScenario {
        check(GridCell.of(system));
    }

    private static void check(GridCell cell) throws InvalidScenario {
        if (writes(cell.run()) == null) {
            return;
        }
        check(cell, new String[] {"duration=120s"});
        if (!cell.fault().matches("(bad-write|drop-table|schema-change).*")) {
            check(new GridCell(cell.system(), "for: 10s, " + cell.fault()), new String[] {"duration=120s"});
        }
        if (cell.system().hasPeer()) {
            check(cell, new String[] {"workload.app.routing={failover: [eu-west-2]}"});
        }
    }

    /** Returns the setting that both runs name; empty if the run has no single finished outage with a clearly longest wait. */
    private static String check(GridCell cell, String[] overrides) throws InvalidScenario {
        RecoveryTime whole = writes(cell.run(overrides));
        if (whole == null || whole.seconds() == null || whole.downtime().count() > 1) {
            return "";
        }
        DecidingWait wait = OutageCause.waitOf(whole);
        double start = whole.from();
        double length = 0;
        double other = 0;
        for (Map.Entry<String, Double> part : whole.parts().entrySet()) {
            if (part.getKey().equals(wait.phase())) {
                length = part.getValue();
            } else {
                other = Math.max(other, part.getValue());
                start += length == 0 ? part.getValue() : 0;
            }
        }
        if (wait.setting() == null || length < other + 2 * MARGIN_SECONDS) {
            return "";
        }
        String end = "duration=" + Math.round(1e3 * (start + (other + length) / 2)) + "ms";
        RecoveryTime open = writes(cell.run(ObjectArrays.concat(overrides, end)));
        if (open == null || open.seconds() != null) {
            return "";
        }
        assertThat(OutageCause.waitOf(open).setting())
                .as("%s %s: %s; with %s: %s", cell, overrides[0], OutageParts.sum(whole), end, OutageParts.sum(open))
                .isEqualTo(wait.setting());
        RecoveryTime late = writes(cell.run(ObjectArrays.concat(
                overrides, "duration=" + Math.round(1e3 * (whole.from() + whole.seconds() - MARGIN_SECONDS)) + "ms")));
        if (late != null && late.seconds() == null) {
            assertThat(Outages.evidence(late).cause())
                    .as("the key 'cause' is the longest phase, and not the last")
                    .isEqualTo(RecoveryPhase.longest(Outages.parts(late)).id());
        }
        return wait.setting();
    }

    private static RecoveryTime writes(RunResult result) {
        return result.faults().stream()
                .flatMap(each -> each.rto().stream())
                .filter(each -> each.operation().equals("write") && each.downtime() != null)
                .findFirst()
                .orElse(null);
    }
}
