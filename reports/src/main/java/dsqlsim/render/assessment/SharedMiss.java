package dsqlsim.render.assessment;

import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Verdict;
import dsqlsim.words.Words;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * One cause for which every design of a review misses an objective. No choice among the designs removes it.
 *
 * @param headline a sentence with the failures and their cause
 * @param step a sentence on the value to state; empty if the cause is no unstated value
 */
record SharedMiss(String headline, String step) {

    /** Returns the first such cause. An unstated value comes before a finding, because stating it can change the verdicts. */
    static Optional<SharedMiss> of(List<ReviewColumn> columns) {
        return columns.stream()
                .flatMap(column -> column.cells().stream().flatMap(cell -> column.decidingFacts(cell).stream()))
                .flatMap(fact -> ofFact(columns, fact).stream())
                .findFirst()
                .or(() -> columns.get(0).findings().stream()
                        .flatMap(finding -> ofFinding(columns, finding).stream())
                        .findFirst());
    }

    /** The fact has reversed the verdict of one design. Another design can also miss for a reason of its own, so its wait counts. */
    private static Optional<SharedMiss> ofFact(List<ReviewColumn> columns, DecidingFact fact) {
        BiPredicate<ReviewColumn, MatrixCell> restsOnFact = (column, cell) -> column.facts(cell).stream()
                .filter(own -> !own.stated() && own.name().equals(fact.name()))
                .anyMatch(own -> column.decidingFacts(cell).contains(own)
                        || column.findings(cell).stream().anyMatch(each -> waitsFor(each, setting(own))));
        boolean oneValue = columns.stream()
                .flatMap(each -> each.system().facts().stream())
                .allMatch(
                        each -> !each.name().equals(fact.name()) || each.value().equals(fact.value()));
        String value = oneValue ? " (" + AssessmentWords.units(fact.value()) + ")" : "";
        String step = setting(fact) == null || !oneValue
                ? "State the real value in each file, and repeat the review."
                : "State the real value as " + setting(fact) + ", and repeat the review.";
        return misses(columns, restsOnFact)
                .map(start -> new SharedMiss(
                        start + " because of the " + (fact.published() ? "default " : "assumed ") + fact.name() + value
                                + ".",
                        step));
    }

    private static Optional<SharedMiss> ofFinding(List<ReviewColumn> columns, AssessmentFinding finding) {
        String title = finding.title();
        // An abbreviation such as DNS keeps its capitals.
        String clause =
                title.matches("[A-Z][a-z ].*") ? Character.toLowerCase(title.charAt(0)) + title.substring(1) : title;
        return misses(columns, (column, cell) -> column.findings(cell).stream().anyMatch(each -> isSame(finding, each)))
                .map(start -> new SharedMiss(start + ": " + clause + ".", ""));
    }

    /** Returns the start of the headline, with the rows that all designs miss for one cause; empty without such a row. */
    private static Optional<String> misses(List<ReviewColumn> columns, BiPredicate<ReviewColumn, MatrixCell> hasCause) {
        List<String> rows = ReviewColumn.rows(columns).stream()
                .filter(row -> columns.stream()
                        .allMatch(column -> column.cell(row)
                                .filter(cell -> cell.verdict() == Verdict.MISSED && hasCause.test(column, cell))
                                .isPresent()))
                .map(row -> "'" + row + "'")
                .toList();
        return rows.isEmpty() ? Optional.empty() : Optional.of("Every design misses " + Words.listed(rows));
    }

    private static boolean isSame(AssessmentFinding one, AssessmentFinding other) {
        DecidingWait wait = one.waitedFor();
        String phase = wait == null ? null : wait.phase();
        String otherPhase = other.waitedFor() == null ? null : other.waitedFor().phase();
        return (wait != null && waitsFor(other, wait.setting()))
                || (one.title().equals(other.title()) && Objects.equals(phase, otherPhase));
    }

    private static boolean waitsFor(AssessmentFinding finding, String setting) {
        return setting != null
                && finding.waitedFor() != null
                && setting.equals(finding.waitedFor().setting());
    }

    private static String setting(DecidingFact fact) {
        return fact.setting() == null ? fact.parameter() : fact.setting();
    }
}
