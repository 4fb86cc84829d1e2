package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport.Phrase;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.EffectDetail.TransactionToll;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tables of an assessment that have one row for each failure. */
final class MatrixSections {
    private static final String NOW = "Downtime and data loss now";

    private static final ReportText ABSENT = new ReportText(Tone.SOFT, "does not apply");

    private MatrixSections() {}

    /** Returns each failure now, and with the fix if {@code fixed} has its rows. */
    static Section nowAndFixed(AssessmentResult result, List<MatrixCell> fixed) {
        Map<String, List<MatrixCell>> columns = new LinkedHashMap<>();
        columns.put(NOW, result.column(result.own().name()));
        if (!fixed.isEmpty()) {
            columns.put(titleOf(fixed), fixed);
        }
        String note =
                "Each figure is from the worst run, apart from a rare miss in a passing row. A clear miss, a first test and a row without an objective have few runs, so they can take longer.";
        return new Section(
                "matrix",
                "Each failure by itself",
                List.of(sideBySide(result, columns), new ReportText(Tone.SOFT, note)));
    }

    /** Returns the effect of the fix for a terminal, which has already shown every row. It has the rows that miss, now or with the fix. */
    static Section withFix(AssessmentResult result, List<MatrixCell> fixed) {
        List<MatrixCell> now = result.column(result.own().name());
        String rows = fixed.stream()
                .filter(each -> AssessmentWords.isUnmet(each)
                        || CellChange.same(each, now)
                                .filter(AssessmentWords::isUnmet)
                                .isPresent())
                .map(each -> " '" + FailureTitles.of(result, each.failure()) + "' "
                        + figures(each).phrases().stream().map(Phrase::text).collect(Collectors.joining(" ")) + ".")
                .collect(Collectors.joining());
        return new Section(
                "matrix", "", rows.isEmpty() ? List.of() : List.of(new ReportText(titleOf(fixed) + ":" + rows)));
    }

    /** Returns the runs, ranges, abort rates and transactions behind each row. */
    static Section details(AssessmentResult result) {
        List<MatrixCell> cells = result.column(result.own().name()).stream()
                .filter(each -> each.effect() != null)
                .toList();
        TableOf<MatrixCell> table = new TableOf<>(cells)
                .column(
                        CellKind.NAME,
                        "Failure",
                        each -> new ReportText(FailureTitles.of(result, each.failure()))
                                .then(Tone.SOFT, each.failure()))
                .name("Result", AssessmentWords::cell);
        String note = cells.stream().anyMatch(each -> each.range() != null)
                ? "A range covers the random variation and the plausible values of unpublished timers."
                : "";
        if (cells.stream().anyMatch(each -> !CellStates.abortRates(each).equals(Figures.NONE))) {
            table.column(CellKind.NAME, "Abort rate before and after", CellStates::summary);
            note = CellStates.normalAborts(cells).map(each -> each + " ").orElse("")
                    + "The states are those of the worst workload. The abort rates after a failure pool the runs. "
                    + note;
        } else if (cells.stream()
                .anyMatch(each -> !AssessmentWords.abortRate(each).equals(Figures.NONE))) {
            table.figure(
                    "Abort rate (normally "
                            + AssessmentWords.abortRate(result.own().transactions()) + ")",
                    AssessmentWords::abortRate);
            note =
                    "The abort rate is the share of answered attempts that the database aborts, from the failure until 15 s after the recovery."
                            + " Small differences are chance. It is not measured for a restore, or if service does not return. "
                            + note;
        }
        if (cells.stream().anyMatch(each -> toll(each) != null)) {
            addCounts(table, cells);
            note =
                    "The last columns count transactions. A lost one was confirmed to its user, and is gone. The user of one in doubt never learns whether it took effect. "
                            + note;
        }
        return new Section(
                "ranges",
                "Ranges, abort rates and transactions",
                List.of(table.table("Matrix").asRecords(), new ReportText(Tone.SOFT, note)));
    }

    /** Adds the columns that count transactions. Duplicates get one only if there are any. */
    static void addCounts(TableOf<MatrixCell> table, List<MatrixCell> cells) {
        table.figure(
                        "Failed transactions",
                        each -> count(
                                each,
                                toll -> toll.failed() == null
                                        ? unmeasured(each.effect().downtime())
                                        : AssessmentWords.about(toll.failed())))
                .figure(
                        "Lost commits, at most",
                        each -> count(
                                each,
                                toll -> toll.lost() != null
                                        ? AssessmentWords.about(toll.lost())
                                        : AssessmentWords.mostAtRisk(each.effect()) == null
                                                ? "data unavailable"
                                                : unmeasured(each.effect().dataLoss())))
                .figure(
                        "Commits in doubt",
                        each -> count(
                                each,
                                toll -> AssessmentWords.about(toll.inDoubt()) + (isDoubtOpen(toll) ? " or more" : "")));
        if (cells.stream().anyMatch(each -> DuplicateCommits.in(each) > 0)) {
            table.figure("Duplicates", each -> Figures.count(DuplicateCommits.in(each)));
        }
    }

    /** Returns true if the commits in doubt were counted in an outage that had not ended. */
    static boolean isDoubtOpen(TransactionToll toll) {
        return toll.failed() == null && toll.inDoubt() > 0;
    }

    static TransactionToll toll(MatrixCell cell) {
        return cell.effect() == null ? null : cell.effect().detail().transactions();
    }

    private static String unmeasured(Extent extent) {
        return extent.is(ExtentKind.UNTIL_REPAIR) ? "until repaired" : "unknown";
    }

    private static String count(MatrixCell cell, Function<TransactionToll, String> text) {
        return toll(cell) == null ? "0" : text.apply(toll(cell));
    }

    /** Returns some columns by their titles. A column that lacks a failure cannot have it. */
    private static ReportTable sideBySide(AssessmentResult result, Map<String, List<MatrixCell>> columns) {
        Map<String, MatrixCell> rows = new LinkedHashMap<>();
        columns.values().forEach(column -> column.forEach(each -> rows.putIfAbsent(each.failure(), each)));
        TableOf<MatrixCell> table =
                new TableOf<>(List.copyOf(rows.values())).column(CellKind.NAME, "Failure", each -> title(result, each));
        columns.forEach((name, column) -> table.column(
                CellKind.NAME,
                name,
                row -> CellChange.same(row, column)
                        .map(each -> isWithinPass(each, row)
                                ? new ReportText(Tone.STRONG, "met:").then(Tone.PLAIN, "no worse")
                                : cell(result, each))
                        .orElse(ABSENT)));
        return table.table("Failures side by side").sideBySide();
    }

    private static ReportText title(AssessmentResult result, MatrixCell cell) {
        return new ReportText(Tone.STRONG, FailureTitles.of(result, cell.failure()))
                .then(
                        Tone.SOFT,
                        AssessmentWords.objective(result.objectives(), cell).orElse("no objective"));
    }

    /** One run is usually shorter than the longest of a pass, so its figure would claim an improvement. */
    private static boolean isWithinPass(MatrixCell fixed, MatrixCell now) {
        return now.verdict() == Verdict.MET
                && now.effect() != null
                && AssessmentWords.isScreened(fixed)
                && AssessmentWords.worst(fixed.effect()).seconds()
                        <= AssessmentWords.worst(AssessmentWords.shown(now)).seconds()
                && Extent.ORDER.compare(fixed.effect().dataLoss(), now.effect().dataLoss()) <= 0;
    }

    private static String titleOf(List<MatrixCell> fixed) {
        return "With the fix" + (fixed.stream().anyMatch(AssessmentWords::isScreened) ? " (first test)" : "");
    }

    private static ReportText figures(MatrixCell cell) {
        if (cell.effect() == null) {
            return new ReportText(Tone.SOFT, "no effect");
        }
        FailureEffect effect = AssessmentWords.shown(cell);
        String text = AssessmentWords.downtimePhrase(effect)
                + AssessmentWords.atRisk(effect, true).map(each -> "; " + each).orElse("");
        return cell.verdict() == null
                ? new ReportText(text)
                : new ReportText(
                                AssessmentWords.tone(cell),
                                AssessmentWords.isScreened(cell) ? "met:" : AssessmentWords.status(cell))
                        .then(Tone.PLAIN, text);
    }

    private static ReportText cell(AssessmentResult result, MatrixCell cell) {
        List<String> notes = MatrixLines.notes(cell, true);
        DrillSections.figures(result, cell).ifPresent(notes::add);
        return notes.isEmpty() ? figures(cell) : figures(cell).then(Tone.SOFT, "(" + String.join("; ", notes) + ")");
    }
}
