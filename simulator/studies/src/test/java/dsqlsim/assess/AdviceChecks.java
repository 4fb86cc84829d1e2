package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellRun;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.remedy.FileEdits;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.AssessmentAdvice.RemedyOption;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.TestedRemedy;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import java.util.List;

/** Checks the findings and options of an assessment against its matrix, and against a new assessment of its recommendation. */
public final class AdviceChecks {

    /** The name of the fact that gives the time until users move to a standby application. */
    public static final String SWITCH_TIME = "time to switch traffic";

    private AdviceChecks() {}

    public static AssessmentResult check(String text, List<String> rows) {
        return check(text, rows, AssessmentStage.END);
    }

    public static AssessmentResult check(String text, List<String> rows, AssessmentStage stage) {
        AssessmentFiles files = assess(text, rows, stage);
        AssessmentResult result = files.result();
        AnswerChecks.check(result);
        RecordChecks.check(Assessments.read(text, Assessments.FEW_RUNS), files);
        List<String> unmet = result.cells().stream()
                .filter(each -> each.verdict() != null && each.verdict() != Verdict.MET)
                .map(MatrixCell::failure)
                .toList();
        assertThat(result.findings().stream()
                        .flatMap(each -> each.failures().stream())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(unmet);
        result.findings().forEach(each -> checkRemedies(result, each));
        for (RemedyOption option : result.advice().options()) {
            assertThat(option.changed().cells())
                    .as("an option hides no miss")
                    .noneMatch(
                            each -> unmet.contains(each.failure()) && each.effect() != null && each.verdict() == null);
            SystemFile pasted = Assessments.system(PastedFixTest.pasted(text, option.patch()), Assessments.FEW_RUNS);
            assertThat(FileEdits.between(
                            Assessments.system(text, Assessments.FEW_RUNS).file(), pasted.file()))
                    .as("the printed lines make the edits")
                    .containsExactlyInAnyOrderElementsOf(option.edits());
            if (option.screened()) {
                assertThat(AssessmentReport.status(option)).isNotEqualTo("PASS");
                assertThat(option.changed().cells()).noneMatch(each -> each.verdict() == Verdict.MET);
            }
        }
        if (result.recommendation() != null) {
            String remedied = files.scenarios().get(AssessmentFiles.REMEDIED);
            assertThat(assess(remedied, rows, AssessmentStage.MATRIX).result().verdict())
                    .as(remedied)
                    .isEqualTo(Verdict.MET);
            assertThat(result.recommendation().verdict())
                    .as("only the last stage gives the recommendation a verdict")
                    .isEqualTo(stage == AssessmentStage.END ? Verdict.MET : Verdict.UNKNOWN);
        }
        if (result.advice().options().isEmpty()) {
            assertThat(result.advice().considered()).noneMatch(each -> each.contains("did as well"));
        }
        if (!text.contains("compare.decision-time")) {
            assertThat(result.margins()).noneMatch(each -> each.parameter().equals("compare.decision-time"));
        }
        assertThat(result.own().facts())
                .noneMatch(each ->
                        each.name().equals(SWITCH_TIME) && each.failures().contains("zone"));

        return result;
    }

    private static void checkRemedies(AssessmentResult result, AssessmentFinding finding) {
        MatrixCell cell = result.cells().stream()
                .filter(each -> finding.failures().contains(each.failure()))
                .findFirst()
                .orElseThrow();
        Double limit = result.objectives().stream()
                .filter(each -> each.disruption().equals(cell.disruption()))
                .findFirst()
                .orElseThrow()
                .rpo();
        boolean keptData = limit != null
                && finding.failures().size() == 1
                && cell.effect().rpo() != null
                && cell.effect().rpo() <= limit;
        for (TestedRemedy each : finding.remedies()) {
            if (each.effect() != null && each.effect().downtime().is(ExtentKind.AT_LEAST)) {
                assertThat(String.valueOf(finding.mechanism()))
                        .as("a lower bound is no recovery")
                        .doesNotContain("back in "
                                + Figures.duration(each.effect().downtime().seconds()) + ",");
            }
            assertThat(each.recommended() && (!each.fixes() || result.recommendation() == null))
                    .isFalse();
            if (each.fixes()) {
                assertThat(each.breaks()).isNull();
                if (keptData && each.effect() != null) {
                    assertThat(each.effect().rpo()).as(each.change()).isLessThanOrEqualTo(limit);
                }
            }
        }
    }

    private static AssessmentFiles assess(String text, List<String> rows, AssessmentStage stage) {
        Scenario scenario = Assessments.read(text, Assessments.FEW_RUNS);
        AssessmentRequest request = new AssessmentRequest(scenario, scenario.seed(), List.of(), -1, -1, stage, rows);
        return new Assessor(request, CellRun::simulate, Tasks.IN_TURN, new AssessmentListener() {}).run();
    }
}
