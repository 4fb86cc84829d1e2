package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dsqlsim.evidence.FailureRun;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.vocabulary.EventTypes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deadlines after the end of a run, and races that its seed decides. */
@Tag("slow")
class PendingChangesTest {
    private static final String[] SHORT_TIMERS = {
        "duration=35s", "clock.void-after=70s", "workload.app.connections.max-age=90s"
    };

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DSQL                  | clocks              | clock: {region: eu-west-1, lose-sync: true}
            GLOBAL_WITH_LAG_LIMIT | lag-limit           | region-outage: eu-west-2
            AURORA                | connection-lifetime | dns: empty
            """)
    void aDeadlineGivesUnknownAndALongerRunFails(GridCell.GridSystem system, String kind, String fault)
            throws InvalidScenario {
        GridCell cell = new GridCell(system, fault);
        RunResult brief = cell.run(SHORT_TIMERS);
        PendingChange threat =
                brief.faults().get(0).findings().questions().threat().orElseThrow();

        assertThat(PassStatus.of(brief)).isEqualTo(PassStatus.UNKNOWN);
        assertThat(threat.kind()).isEqualTo(kind);
        assertThat(Gist.of(brief)).contains(threat.setting(), "'duration: " + threat.duration() + "s'");
        assertThat(PassStatus.of(cell.run(ObjectArrays.concat(SHORT_TIMERS, "duration=" + threat.duration() + "s"))))
                .isEqualTo(PassStatus.FAIL);

        Scenario scenario = ScenarioReader.read("cell.yaml", cell.text(), List.of(SHORT_TIMERS));
        assertThat(new FailureRun(scenario, 1, Options.STANDARD).simulate().verdict())
                .isEqualTo(Verdict.MISSED);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            DSQL                  | clocks              | for: 1h, clock: {role: adjudicator, lose-sync: true}
            """)
    void aDeadlineOutlastsADistantRepair(GridCell.GridSystem system, String kind, String fault) throws InvalidScenario {
        aDeadlineGivesUnknownAndALongerRunFails(system, kind, fault);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DSQL                  | clock: {zone: eu-west-1a, lose-sync: true}
            DSQL                  | for: 40s, clock: {region: eu-west-1, lose-sync: true}
            DSQL_PEERS            | for: 8s, partition: {isolate: [eu-west-2]}
            GLOBAL_WITH_LAG_LIMIT | for: 40s, region-outage: eu-west-2
            GLOBAL_WITH_LAG_LIMIT | crash: {role: reader, region: eu-west-2}
            """)
    void aTimelyRepairOneZoneAndAPendingRecoveryChangeNoVerdict(GridCell.GridSystem system, String fault)
            throws InvalidScenario {
        assertThat(PassStatus.of(new GridCell(system, fault).run(SHORT_TIMERS))).isEqualTo(PassStatus.PASS);
    }

    @Test
    void anAlarmThatWillOrderAFailoverGivesUnknown() throws InvalidScenario {
        String monitor =
                "monitoring=[{name: east, region: eu-west-2, watches: eu-west-1, probe: connect, action: {failover: {to: eu-west-2}}}]";
        RunResult cut = new GridCell(GridCell.GridSystem.GLOBAL, "partition: {isolate: [eu-west-2]}").run(monitor);
        RunResult harmless =
                new GridCell(GridCell.GridSystem.GLOBAL, "crash: {role: reader, region: eu-west-2}").run(monitor);

        assertThat(PassStatus.of(cut)).isEqualTo(PassStatus.UNKNOWN);
        assertThat(Gist.of(cut)).contains("the alarm 'east'");
        assertThat(PassStatus.of(harmless)).isEqualTo(PassStatus.PASS);
    }

    @Test
    void aLeaseASmallStandbyAndARunbookCanStopServiceLater() throws InvalidScenario {
        String store = "crash: {role: lease-store}";
        assertThat(threat(GridCell.GridSystem.PATRONI, store, "duration=23s", "objectives.infrastructure.rto=2s"))
                .contains("lease");
        assertThat(threat(
                        GridCell.GridSystem.PATRONI,
                        "for: 5s, " + store,
                        "duration=23s",
                        "objectives.infrastructure.rto=2s"))
                .isEmpty();
        assertThat(threat(
                        GridCell.GridSystem.LWW,
                        "for: 5m, dns: {what: empty, target: eu-west-1}",
                        "workload.app.application={standby: eu-west-2, capacity: 10%}"))
                .contains("traffic-switch");
        assertThat(
                        threat(
                                GridCell.GridSystem.GLOBAL,
                                "crash: {role: reader, region: eu-west-2}",
                                "operations=[{id: add, at: 25s, add-instance: {to: eu-west-2}}, {after: add, failover: {to: eu-west-2}}]"))
                .contains("operation");
    }

    private static Optional<String> threat(GridCell.GridSystem system, String fault, String... overrides)
            throws InvalidScenario {
        return new GridCell(system, fault)
                .run(overrides)
                .faults()
                .get(0)
                .findings()
                .questions()
                .threat()
                .map(PendingChange::kind);
    }

    @Test
    @Tag("long")
    void aRaceIsNamedExactlyIfTheSeedChoosesTheEvictedRegion() throws InvalidScenario {
        for (String cut : List.of(
                "between: [[eu-west-1], [eu-west-2]]",
                "isolate: [eu-west-2]",
                "between: [[eu-west-1], [eu-west-2]], direction: outbound")) {
            Set<String> evicted = new TreeSet<>();
            Set<Boolean> named = new TreeSet<>();
            for (int seed = 3; seed <= 8; seed++) {
                RunResult result = new GridCell(GridCell.GridSystem.DSQL_PEERS, "partition: {" + cut + "}")
                        .run("seed=" + seed, "duration=25s");
                result.events().stream()
                        .filter(each -> each.type().equals(EventTypes.EVICTION_DECIDED))
                        .forEach(each -> evicted.add(each.node()));
                named.add(Gist.of(result).contains("--repeat 20"));
            }
            assertThat(named).as(cut).containsExactly(evicted.size() > 1);
        }
    }
}
