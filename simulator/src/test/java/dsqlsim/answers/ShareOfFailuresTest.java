package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultResult;
import dsqlsim.report.OpenQuestions.RtoDoubt;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The few failures before a fault, which differ with each seed, do not excuse a lasting share of failures after it. */
@Tag("slow")
class ShareOfFailuresTest implements AnswerProperty {
    /** About 0.7 % of the transactions conflict, and none is retried. */
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 65s
            topology: {architecture: dsql-single-region, regions: [eu-west-1]}
            settings: {adjudicator.promise-interval: 200ms}
            workload: [{name: app, arrivals: 20/s, retry: none, transactions: {writes: 1, work: 20ms}, keys: {space: 260}}]
            faults: [{id: first, at: 5s, conflict: {share: 7%}}]
            objectives: {application: {rto: 10s}}
            """;

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(5));
    }

    @Override
    public void check(UserSystem system) throws InvalidScenario {
        assertThat(PassStatus.of(run(system.seed))).isEqualTo(PassStatus.FAIL);

        RunResult rare = run(system.seed, "workload.app.arrivals=2/s", "workload.app.keys.space=100000");
        if (rare.workloads().get(0).transactions().gaveUp() >= 7) {
            assertThat(PassStatus.of(rare))
                    .as("at a low rate without usual failures")
                    .isNotEqualTo(PassStatus.PASS);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2052, 5644})
    void aChanceClusterOfFailuresEndsNoLastingShare(long seed) throws InvalidScenario {
        assertThat(PassStatus.of(run(seed, "workload.app.arrivals=2/s", "workload.app.keys.space=100000")))
                .isNotEqualTo(PassStatus.PASS);
    }

    @Test
    @Tag("long")
    void anExcessThatIsNotSignificantIsUnknownAndTheUsualSharePasses() throws InvalidScenario {
        List<RtoDoubt> doubts = new ArrayList<>();
        for (int seed = 1; seed <= 6; seed++) {
            LoggedRun run = new LoggedRun(SYSTEM, "seed=" + seed, "duration=30s", "faults.first.conflict.share=2%");
            doubts.add(run.result.faults().get(0).findings().questions().doubt());
            // The usual share is near the tolerated one, so only a series of runs ends the doubt about chance.
            assertThat(PassStatus.of(run(seed, "faults.first.conflict.share=0.01%", "repeat=20")))
                    .isEqualTo(PassStatus.PASS);
        }
        assertThat(doubts).contains(RtoDoubt.UNDECIDED_SHARE);
    }

    /** About 8 % of the transactions conflict in normal operation, and about 10 % without one zone. */
    @Test
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void theUsualFailuresOfAHotRowProlongNoOutage() throws Exception {
        String text = """
                dsqlsim: 1
                duration: 240s
                topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
                settings: {application.health-check: 45s}
                workload: [{name: app, arrivals: 11/s, timeout: 3s, retry: none, transactions: {writes: 1}, keys: {space: 1}, application: {standby: none}}]
                faults: [{at: 20s, zone-outage: us-east-1a}]
                objectives: {zone: {rto: 2m}}
                """;
        AnswerProperty property = system -> {
            FaultResult fault =
                    new LoggedRun(text, "seed=" + system.seed).result.faults().get(0);
            assertThat(fault.failingBefore()).isBetween(0.05, 0.12);
            assertThat(fault.downtime().seconds()).isBetween(30.0, 90.0);
            assertThat(PassStatus.of(new LoggedRun(
                                    text,
                                    "seed=" + system.seed,
                                    "faults=[{at: 20s, conflict: {share: 10%}, disruption: zone}]")
                            .result))
                    .as("twice the usual failures")
                    .isNotEqualTo(PassStatus.PASS);
        };
        property.checkAll(UserSystem.sequence(1));
    }

    @Test
    void usualConflictsAreNotTheCauseOfOtherFailures() throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: 70s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                settings: {engine.isolation: repeatable-read, engine.abandoned-connect-share: 100%}
                workload: [{arrivals: 100/s, timeout: 100ms, retry: none, transactions: {writes: 1, work: 5ms}, keys: {space: 10}}]
                faults: [{at: 15s, for: 300ms, every: 5s, pause: {role: writer}}]
                """;
        FaultResult fault = new LoggedRun(text).result.faults().get(0);
        assertThat(fault.failingBefore()).isGreaterThan(0.05);
        assertThat(fault.rto())
                .flatExtracting(each -> each.parts().keySet())
                .contains("fault")
                .doesNotContain("contention");
        assertThat(fault.downtime().seconds()).as("a pause of 300 ms").isLessThan(1);
    }

    private static RunResult run(long seed, String... overrides) throws InvalidScenario {
        return new LoggedRun(SYSTEM + "seed: " + seed, overrides).result;
    }
}
