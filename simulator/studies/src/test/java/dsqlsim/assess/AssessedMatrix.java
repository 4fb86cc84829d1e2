package dsqlsim.assess;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.RowTrial;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.report.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** The matrix of an assessment with the runs behind it, without the cost of its searches. */
public record AssessedMatrix(AssessmentResult result, List<AssessedRow> rows) {
    /** A cell with the effects of all its runs. {@code loss} is the text that a finding has for the effect {@code worst}. */
    public record AssessedRow(MatrixCell cell, List<FailureEffect> runs, FailureEffect worst, String loss) {}

    public static AssessedMatrix of(String text, Predicate<String> failures, String... overrides) {
        SystemFile system = Assessments.system(text, overrides);
        Trials trials = Assessments.trials();
        ColumnRecords records = new ColumnRecords(trials);
        List<AssessedRow> rows = new ArrayList<>();
        for (FailureRow each : system.failures()) {
            RowTrial row = failures.test(each.name()) ? RowTrial.plain(trials, system, each) : null;
            if (row != null && row.effect() != null) {
                List<FailureEffect> runs = row.targets().stream()
                        .flatMap(target -> target.runs().stream())
                        .map(run -> run.measured().effect())
                        .filter(Objects::nonNull)
                        .toList();
                CellMeasurement worst = row.worst().measured();
                rows.add(new AssessedRow(
                        records.cell(row, trial -> "cell.yaml"), runs, worst.effect(), worst.lossSentence()));
            }
        }
        List<MatrixCell> cells = rows.stream().map(AssessedRow::cell).toList();
        AssessmentResult result = new AssessmentResult(
                AssessmentResult.FORMAT,
                new ScenarioSource("system", null, "0", "system.yaml"),
                1,
                "0",
                "model",
                Verdict.MISSED,
                List.of(),
                List.of(records.architecture(system, List.of(), List.of(), cells, List.of())),
                cells,
                List.of(),
                null,
                List.of(),
                List.of(),
                List.of(),
                trials.runs(),
                "",
                List.of(),
                List.of(),
                null,
                null,
                null,
                null);
        return new AssessedMatrix(result, rows);
    }
}
