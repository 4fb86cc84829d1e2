package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellRun;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.parallel.Tasks;
import dsqlsim.render.assessment.FindingSections;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.run.Runs;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first page claims only what was measured, and no part of a system speaks for the whole. */
@Tag("slow")
class OneAnswerTest {
    private static final String COPIES = """
            dsqlsim: 1
            topology: {architecture: aurora-multi-az, regions: [eu-west-1, eu-west-2]}
            workload: [{name: app, arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: external}]
            settings: {backup.every: 24h, backup.copy-to: eu-west-2, backup.data-size: 1GB, operator.decision-time: 10m}
            objectives: {region: {rto: 4h, rpo: 8h}}
            """;

    private static AssessmentResult assess(String text, String row, AssessmentStage stage) {
        return assess(Assessments.read(text, Assessments.FEW_RUNS), stage, row);
    }

    private static AssessmentResult assess(Scenario scenario, AssessmentStage stage, String... rows) {
        AssessmentRequest request = new AssessmentRequest(scenario, 1, List.of(), -1, -1, stage, List.of(rows));
        AssessmentResult result = new Assessor(request, CellRun::simulate, Tasks.IN_TURN, new AssessmentListener() {})
                .run()
                .result();
        AnswerChecks.check(result);
        return result;
    }

    @Test
    void theMatrixNamesNoCause() {
        assertThat(assess(COPIES, "region", AssessmentStage.MATRIX).findings())
                .extracting(AssessmentFinding::title)
                .containsExactly("Acknowledged commits can be lost");
    }

    @Test
    @Tag("long")
    void theExperimentNamesTheCauseAndItsFix() {
        assertThat(AnswerChecks.open(AssessmentReport.markdown(assess(COPIES, "region", AssessmentStage.ADVICE))))
                .contains("Backups are too far apart", "settings: {backup.every: 5h");
    }

    @Test
    void theWaitForABlockedEndpointIsCheapAndKeepsItsLength() {
        SystemFile system = Assessments.system(COPIES);
        FailureRow row = Assessments.row(system, "endpoint");
        Scenario scenario =
                CellScenario.of(system, row, row.targets().get(0), 0).read();
        RunResult brief = ShortRun.untilRecovered(scenario, system.architecture(), 1)
                .trial()
                .result();
        RunResult whole = Runs.run(
                scenario.lasting((long) (brief.run().simulated() * 1e9)),
                system.architecture(),
                1,
                Options.STANDARD.withoutChecks());
        assertThat(brief.faults().get(0).downtime().seconds()
                        - whole.faults().get(0).downtime().seconds())
                .isBetween(-10.0, 10.0);
        // Every request that can still wait at the repair is simulated.
        assertThat(5 * brief.workloads().get(0).transactions().offered())
                .isLessThan(3 * whole.workloads().get(0).transactions().offered());
    }

    @Test
    void namesTheWorkloadThatIsDownAndTakesTheDatabasesFigureFromTheWritersZone() {
        AssessmentResult result = assess("""
                dsqlsim: 1
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload:
                  - {name: web, arrivals: 5/s, timeout: 2s, transactions: {writes: 1}, application: {standby: none}}
                  - {name: jobs, zone: us-east-1c, arrivals: 1/s, timeout: 2s, transactions: {writes: 1}, application: {standby: none}}
                objectives: {zone: {rto: 5m}}
                """, "zone", AssessmentStage.MATRIX);
        assertThat(AnswerChecks.open(AssessmentReport.markdown(result)))
                .contains("until the repair (workload 'jobs'; the others: ");
        assertThat(result.cells().get(0).target()).startsWith("us-east-1c");
        assertThat(result.cells().get(0).effect().detail().application().database())
                .isGreaterThan(5);
    }

    /** The remedy on DSQL shortens the timeout. The one on Aurora avoids DNS, which does not test the time of its update. */
    @Test
    @Tag("long")
    void aFindingNamesOnlyATestedSetting() {
        String system = """
                dsqlsim: 1
                topology: {architecture: %s}
                settings: {measure.pass-share: 75%%}
                workload: [{name: app, clients: {count: 1, think: 200ms}, timeout: %s, transactions: {writes: 1}}]
                objectives: {zone: {rto: %s}}
                """;
        AssessmentResult dsql =
                assess(system.formatted("dsql-single-region", "10s", "5s"), "zone", AssessmentStage.ADVICE);
        AssessmentResult aurora =
                assess(system.formatted("aurora-multi-az", "2s", "15s"), "zone", AssessmentStage.ADVICE);

        assertThat(FindingSections.text(dsql, dsql.findings().get(0))).contains("(workload.app.timeout = 10s)");
        assertThat(dsql.findings().get(0).waitedFor().replays()).singleElement().matches(each -> each.seconds() < 5);
        assertThat(FindingSections.text(aurora, aurora.findings().get(0)))
                .contains("Longest wait: DNS update.")
                .doesNotContain("aurora.dns-update");
    }

    @Test
    @Tag("long")
    void aLostRegionSettlesAfterASlowScaleUp() {
        AssessmentResult result = assess("""
                dsqlsim: 1
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1}
                workload: [{arrivals: 4/s, timeout: 2s, transactions: {writes: 1}, application: {standby: us-east-2, capacity: 30%, scale-up: 2m}}]
                objectives: {region: {rto: 2m}}
                """, "region", AssessmentStage.MATRIX);
        SettledState state = result.cells().get(0).effect().detail().settled();
        assertThat(result.findings().get(0).title())
                .isEqualTo(OutageCause.of(
                                RecoveryPhase.of(result.findings()
                                                .get(0)
                                                .waitedFor()
                                                .phase())
                                        .orElseThrow(),
                                null)
                        .title());
        assertThat(state.status()).isEqualTo(SettledStatus.SETTLED);
        assertThat(state.workloads().get(0).after().commitP50())
                .isGreaterThan(2 * state.workloads().get(0).before().commitP50());
        assertThat(AnswerChecks.open(AssessmentReport.markdown(result)))
                .contains("After 'Region lost', the database alone is back in", "a commit takes", "The abort rate is");
    }

    @Test
    @Tag("long")
    void theAdvisedFixSurvivesTheLastStage() {
        Scenario scenario = Assessments.read("""
                dsqlsim: 1
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{arrivals: 4/s, timeout: 5s, transactions: {writes: 1}, application: external}]
                settings: {rds.multi-az-instance: on, aurora.readers: 0}
                objectives: {infrastructure: {rto: 50s}}
                """);
        assertThat(Stream.of(AssessmentStage.ADVICE, AssessmentStage.END)
                        .map(stage -> assess(scenario, stage, "instance")
                                .recommendation()
                                .changes())
                        .distinct())
                .hasSize(1);
    }

    @Test
    @Tag("long")
    void aRowThatNeedsTwoChangesIsListedUnderItsOwnWait() {
        Scenario scenario = Assessments.read("""
                dsqlsim: 1
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
                workload:
                  - {name: web, arrivals: 3/s, timeout: 2s, transactions: {writes: 1}, application: {standby: us-east-2, capacity: 30%, scale-up: 5m}}
                  - {name: mail, arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: external}
                objectives: {region: {rto: 4m}}
                """, Assessments.FEW_RUNS);
        AssessmentResult result = assess(scenario, AssessmentStage.ADVICE, "region", "app-outage");
        assertThat(result.findings())
                .extracting(AssessmentFinding::failures)
                .containsExactly(List.of("region"), List.of("region"), List.of("app-outage"), List.of("app-outage"));
        assertThat(AnswerChecks.open(AssessmentReport.markdown(result)))
                .contains("a commit of 'web' takes")
                .doesNotContain("in the workload 'mail'");
    }
}
