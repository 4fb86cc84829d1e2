package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.AssessmentScope;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.advice.RemedySearch;
import dsqlsim.assess.advice.RemedyTrial;
import dsqlsim.assess.advice.SymptomGroup;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.assess.remedy.TopologyAwareDriver;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.Verdict;
import dsqlsim.words.FailureNames;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows and verdicts that judge the service, and not only its database. */
class EverydayFailuresTest {
    private static final List<String> ROWS = List.of("restart", "slow", "failback", "surge", "migration");

    private static final String GLOBAL = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
            workload:
              - {name: api, arrivals: 2/s, timeout: 2s, routing: {failover: [us-east-2]}, transactions: {writes: 1}}
            settings: {compare.decision-time: 10s, measure.pass-share: 75%}
            """;

    private static final String EXTERNAL = "workload.api.application=external";

    @ParameterizedTest
    @CsvSource({"infrastructure, restart slow", "zone, ''", "region, failback", "application, surge migration"})
    @Tag("slow")
    void anObjectiveJudgesOnlyTheRowsOfItsDisruption(String disruption, String judged) {
        SystemFile system = Assessments.system(GLOBAL, "objectives." + disruption + ".rto=5m");

        assertThat(system.failures()).extracting(FailureRow::name).containsSubsequence(ROWS);
        assertThat(String.join(
                        " ",
                        ROWS.stream()
                                .filter(each -> Assessments.row(system, each).isJudged())
                                .toList()))
                .isEqualTo(judged);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "slow", "failback", "surge", "migration"})
    @Tag("slow")
    void aRowWithoutAnObjectiveIsMeasuredOnceAndNotJudged(String row) {
        SystemFile system = Assessments.system(GLOBAL);
        TargetTrial trial = Assessments.firstTarget(system, row);

        assertThat(trial.runs()).hasSize(1);
        assertThat(trial.measured().effect()).isNotNull();
        assertThat(trial.measured().verdict()).isNull();
        assertThat(AssessmentScope.notTested(system).get(0)).contains("have no objective", FailureNames.of(row));
    }

    @Test
    void aServiceThatCannotLeaveItsRegionHasNoFailback() {
        assertThat(Assessments.system(GLOBAL, "topology.architecture=aurora-multi-az", "workload.api.routing={}")
                        .failures())
                .extracting(FailureRow::name)
                .contains("restart", "region")
                .doesNotContain("failback");
    }

    @Test
    @Tag("slow")
    void aFailbackPassesOnlyIfServiceReturnsBeforeTheRegion() {
        String system = """
                dsqlsim: 1
                topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
                workload: [{name: api, arrivals: 2/s, timeout: 2s, application: external, transactions: {writes: 1}}]
                settings: {measure.pass-share: 75%}
                objectives: {region: {rto: 20m}}
                """;
        TargetTrial stays = Assessments.firstTarget(Assessments.system(system), "failback");
        TargetTrial moves = Assessments.firstTarget(
                Assessments.system(system, "workload.api.routing={failover: [us-east-2]}"), "failback");

        assertThat(stays.measured().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(stays.share().reason()).contains("did not return by itself", "assess.failback-after");
        assertThat(moves.measured().verdict()).isEqualTo(Verdict.MET);

        String byDns = "workload.api.routing={by: dns, failover: [us-east-2]}";
        assertThat(Assessments.firstTarget(Assessments.system(system, byDns), "failback")
                        .measured()
                        .verdict())
                .isEqualTo(Verdict.MET);
    }

    @Test
    void aLostRegionIsUnknownUntilTheFileSaysWhereTheApplicationRuns() {
        String objective = "objectives.region.rto=20m";
        TargetTrial unplaced = Assessments.firstTarget(Assessments.system(GLOBAL, objective), "region");
        TargetTrial external = Assessments.firstTarget(Assessments.system(GLOBAL, objective, EXTERNAL), "region");

        assertThat(external.measured().verdict()).isEqualTo(Verdict.MET);
        assertThat(unplaced.measured().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(unplaced.share().reason()).isEqualTo(EffectDetail.UNPLACED);
        assertThat(SymptomGroup.by(FindingCause::ofRun, Symptom.of(unplaced)))
                .extracting(each -> each.cause().kind())
                .containsExactly("application-not-stated");
    }

    @Test
    void aMissOfTheDatabaseIsAMissWhereverTheApplicationRuns() {
        TargetTrial trial = Assessments.firstTarget(Assessments.system(GLOBAL, "objectives.region.rto=5s"), "region");

        assertThat(trial.measured().verdict()).isEqualTo(Verdict.MISSED);
    }

    @Test
    @Tag("slow")
    void aPoolThatKeepsTheRestartedWriterFailsAndHasARemedyThatPasses() {
        // The pool keeps read-only connections in only some restarts, so one run cannot show the fault.
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                duration: 30s
                topology: {architecture: aurora-multi-az, regions: [eu-central-1]}
                workload: [{arrivals: 4/s, transactions: {writes: 1}, timeout: 5s, client: hikaricp}]
                settings: {measure.pass-share: 90%}
                objectives: {infrastructure: {rto: 2m, rpo: 0s}}
                """);
        Trials trials = Assessments.trials();
        List<TargetTrial> restarts = trials.row(system, Assessments.row(system, "restart"));
        assertThat(CaseEvidence.worst(restarts).measured().verdict()).isEqualTo(Verdict.MISSED);

        SymptomGroup finding = SymptomGroup.by(FindingCause::ofRun, Symptom.of(CaseEvidence.worst(restarts)))
                .get(0);
        assertThat(finding.cause().kind()).isEqualTo("read-only-connection");
        RemedyTrial remedy = new RemedySearch(trials, system, finding.symptoms())
                .test(
                        finding,
                        new TopologyAwareDriver().propose(finding.worst()).subList(0, 1),
                        true)
                .orElseThrow();
        assertThat(remedy.verdict()).isEqualTo(Verdict.MET);
    }
}
