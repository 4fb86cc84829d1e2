package dsqlsim.assess.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.alternative.aurora.Aurora;
import dsqlsim.architecture.Architecture;
import dsqlsim.assess.AnswerChecks;
import dsqlsim.assess.AssessmentListener;
import dsqlsim.assess.Assessor;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellRun;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.UserFact;
import dsqlsim.ledger.Settings;
import dsqlsim.parallel.Tasks;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.refit.Port;
import dsqlsim.render.assessment.AssessmentWords;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.run.Runs;
import dsqlsim.run.conclude.Variation;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ValueOrigin;
import dsqlsim.service.MonitorSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A guess never counts as the user's fact. */
class AssumedValuesTest {
    private static final String ASSUMED_WAITS = "assumed waits";

    private static final String RDS = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            settings:
              rds.multi-az-instance: on
              aurora.readers: 1  # imported from db
              backup.repoint: assumed 10s
            workload: [{name: app, arrivals: 2/s, transactions: {inserts: 1}, timeout: 1s, application: external}]
            objectives: {infrastructure: {rto: 45s}}
            """;

    @Test
    void everyValueHasOneOrigin() {
        Scenario scenario = Assessments.read(RDS);
        assertThat(ValueOrigin.of("rds.multi-az-instance", scenario)).isEqualTo(ValueOrigin.STATED);
        assertThat(ValueOrigin.of("aurora.readers", scenario)).isEqualTo(ValueOrigin.IMPORTED);
        assertThat(ValueOrigin.of("rds.promotion-time", scenario)).isEqualTo(ValueOrigin.ASSUMED);
        assertThat(ValueOrigin.of("backup.repoint", scenario)).isEqualTo(ValueOrigin.ASSUMED);
        assertThat(scenario.settings().text("backup.repoint")).isEqualTo("10s");
        for (String stated : List.of("backup.repoint=10s", "aurora.readers=2")) {
            assertThat(ValueOrigin.of(stated.replaceFirst("=.*", ""), Assessments.read(RDS, stated)))
                    .isEqualTo(ValueOrigin.STATED);
        }
    }

    @Test
    void anotherArchitectureKeepsTheMarkAndNotTheTimersOfRds() {
        Architecture global = Aurora.global();
        Scenario moved = Port.to(Assessments.read(RDS, "topology.regions=[us-east-1, us-west-2]"), global)
                .scenario();
        assertThat(RdsInstance.isIn(moved)).isFalse();
        assertThat(Variation.isStated("backup.repoint", moved)).isFalse();
    }

    @Test
    void theTimeOfAFasterOperatorStaysAGuessInMonitorsAndOnAnotherArchitecture() {
        SystemFile own = Assessments.system("""
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
                workload: [{name: app, arrivals: 2/s, transactions: {inserts: 1}, application: external}]
                monitoring: [{region: us-west-2, watches: us-east-1, reaction: 20m, action: {failover: {to: us-west-2}}}]
                objectives: {region: {rto: 5m}}
                """);
        for (long seconds : List.of(300L, 60L, 10L)) {
            SystemFile faster = FasterOperator.within(seconds).edit().apply(own).orElseThrow();
            MonitorSpec monitor = faster.scenario().around().monitors().get(0);
            assertThat(monitor.reaction().median()).isEqualTo(seconds * 1_000_000_000L);
            assertThat(UserFact.statesReaction(faster, monitor)).isFalse();
            Settings moved = faster.on(Aurora.multiAz()).orElseThrow().settings();
            assertThat(moved.nanos(OperatorPolicy.DECISION_TIME)).isEqualTo(seconds * 1_000_000_000L);
            assertThat(moved.stated(OperatorPolicy.DECISION_TIME)).isFalse();
        }
    }

    @Test
    void theGuessesOfAnEarlierImportKeepTheirValuesAndCountAsAssumed() {
        String line = "aurora.promotion-time: uniform(40s, 95s)";
        Scenario imported = Assessments.read(RDS.replace("rds.multi-az-instance: on", line + "  # imported from db"));
        assertThat(imported.settings().text("aurora.promotion-time")).isEqualTo("uniform(40s, 95s)");
        assertThat(Variation.isStated("aurora.promotion-time", imported)).isFalse();
        assertThat(imported.assumed()).anyMatch(each -> each.contains("Import the files again"));
        Scenario own = Assessments.read(RDS.replace("rds.multi-az-instance: on", line));
        assertThat(Variation.isStated("aurora.promotion-time", own)).isTrue();
    }

    @Test
    @Tag("long")
    void aMissThatAnAssumptionDecidesNamesIt() {
        AssessmentResult result = assess(AssessmentStage.ADVICE);
        assertThat(AssessmentWords.gist(result)).contains("but another plausible value reverses that miss");
        assertThat(AssessmentReport.markdown(result))
                .contains("rests on the assumed", "It passes a first test at")
                .doesNotContain("DSQL", "self-managed");
        assertThat(result.own().facts())
                .filteredOn(each -> "rds.promotion-time".equals(each.parameter()))
                .singleElement()
                .returns(false, DecidingFact::stated);
        assertThat(result.advice().options())
                .anyMatch(each -> each.summary().contains(AnswerChecks.MIGRATE + " from RDS to Aurora"));
    }

    @Test
    @Tag("slow")
    void aMissThatAMeasuredTimerDecidesIsPlain() {
        for (String timer : List.of("rds.promotion-time=80s", "aurora.promotion-time=80s")) {
            assertThat(AssessmentWords.gist(assess(AssessmentStage.MATRIX, timer)))
                    .contains("misses its objectives")
                    .doesNotContain("assumed");
        }
    }

    @Test
    void aRunWithoutRangesSaysThatAnAssumptionMayDecideItsMiss() {
        assertThat(headlineOfCrash("seed=1")).contains("misses by less than its " + ASSUMED_WAITS, "dsqlsim drill");
        assertThat(headlineOfCrash("rds.promotion-time=80s")).doesNotContain(ASSUMED_WAITS);
    }

    private static String headlineOfCrash(String override) {
        Scenario scenario =
                Assessments.read(RDS, "duration=200s", "faults=[{at: 5s, crash: {role: writer}}]", override);
        RunResult result = Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
        assertThat(result.verdict()).isEqualTo(RunVerdict.MISSED);
        return Summarizer.summaryOf(result).text();
    }

    private static AssessmentResult assess(AssessmentStage until, String... overrides) {
        Scenario scenario = Assessments.read(RDS, overrides);
        AssessmentRequest request = new AssessmentRequest(
                scenario,
                1,
                List.of(),
                AssessmentRequest.AS_WRITTEN,
                AssessmentRequest.AS_WRITTEN,
                until,
                List.of("instance"));
        return new Assessor(request, CellRun::simulate, Tasks.IN_TURN, new AssessmentListener() {})
                .run()
                .result();
    }
}
