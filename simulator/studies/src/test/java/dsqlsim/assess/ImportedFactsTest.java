package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.ImportedFacts;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.remedy.ArchitectureMoves;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.Verdict;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ImportedFactsTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 10s
            topology: {architecture: self-managed}
            workload:
              - arrivals: 3/s
                timeout: 1s
                transactions: [{name: order, writes: 1, weight: 5}, {name: start-up, reads: 1, weight: 5}]
            objectives: {application: {rpo: 400d}}
            imported: {modelled: 79%, refusals: [NOTIFY is not supported], ran-once: [start-up]}
            """;

    @Test
    @Tag("long")
    void aPartialScenarioDoesNotPassAndATransactionThatRanOnceIsNotJudged() {
        AssessmentResult result = Assessments.assess(SYSTEM).result();

        assertThat(result.cells())
                .anyMatch(each -> each.verdict() == Verdict.UNKNOWN)
                .allMatch(each -> each.verdict() == null || each.verdict() == Verdict.UNKNOWN);
        assertThat(result.own().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.verdict()).isEqualTo(Verdict.MISSED);
        assertThat(AssessmentReport.markdown(result)).contains("models only 79");
        assertThat(AssessmentReport.junit(result)).contains("<failure");
        assertThat(result.own().transactions().toString()).contains("order").doesNotContain("start-up");
    }

    @Test
    void runsOmitWhatRanOnce() {
        SystemFile partial = Assessments.system(SYSTEM);
        assertThat(CellScenario.baseline(partial).toString())
                .contains("name: order")
                .doesNotContain("name: start-up");
    }

    @Test
    void adviceToMigrateNamesWhatDsqlRefuses() {
        SystemFile system = Assessments.system(SYSTEM, "objectives.zone.rpo=0s");
        FailureRow row = Assessments.row(system, "zone");
        TargetTrial trial = new TargetTrial(system, row, row.targets().get(0), List.of(), null, null, null);

        assertThat(List.of(ArchitectureMoves.of(trial.system()).get("dsql-single-region")))
                .singleElement()
                .satisfies(change -> {
                    assertThat(change.words()).endsWith("after replacing the SQL that DSQL refuses");
                    assertThat(change.caveat()).contains("NOTIFY is not supported");
                });
    }

    @Test
    void resultsForDsqlNameWhatItRefuses() {
        List<SystemFile> dsql = List.of(Assessments.system(SYSTEM, "topology.architecture=dsql-single-region"));
        assertThat(ImportedFacts.qualifications(dsql)).anyMatch(each -> each.contains("refuses"));
        assertThat(AssessmentScope.assumptions(dsql)).anyMatch(each -> each.contains("NOTIFY is not supported"));
    }
}
