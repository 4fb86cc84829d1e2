package dsqlsim.render.assessment;

import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.ReviewResult;
import dsqlsim.words.FailureNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One design of a review: a file of its own, or an architecture to which one file was ported.
 *
 * @param folder the folder of a file's own assessment; null without one
 */
record ReviewColumn(String name, String folder, AssessmentResult result, AssessedArchitecture system) {

    static List<ReviewColumn> of(ReviewResult review) {
        return review.designs().stream()
                .map(each -> new ReviewColumn(
                        each.name(),
                        each.folder(),
                        each.assessment(),
                        each.assessment().own()))
                .toList();
    }

    static List<ReviewColumn> of(AssessmentResult result) {
        return result.architectures().stream()
                .map(each -> new ReviewColumn(DatabaseName.of(result, each.name()), null, result, each))
                .toList();
    }

    /** Returns the titles of the rows of all columns, each once. A row stays below the one that it follows in its column. */
    static List<String> rows(List<ReviewColumn> columns) {
        List<String> titles = new ArrayList<>();
        for (ReviewColumn column : columns) {
            int next = 0;
            for (MatrixCell cell : column.cells()) {
                String title = column.title(cell);
                if (!titles.contains(title)) {
                    titles.add(next, title);
                }
                next = titles.indexOf(title) + 1;
            }
        }
        return titles;
    }

    /** Returns the cells of the designs that have a row. */
    static List<MatrixCell> cells(List<ReviewColumn> columns, String title) {
        return columns.stream().flatMap(each -> each.cell(title).stream()).toList();
    }

    /** Returns true if the files give the id of a row to different faults. */
    static boolean differ(List<ReviewColumn> columns, String title) {
        return cells(columns, title).stream()
                        .filter(each -> !title.equals(FailureNames.of(each.failure())) || title.equals(each.failure()))
                        .map(MatrixCell::target)
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns the regions whose list prices the designs use, each once. */
    static List<String> priceRegions(List<ReviewColumn> columns) {
        return columns.stream()
                .map(each -> each.system.priceRegion())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Returns the source of the price of the largest cost item; empty for a result of 0.12.0, which records none. */
    Optional<String> priceSource() {
        return Optional.ofNullable(system.priceRegion())
                .map(each -> "list prices of " + each)
                .or(() -> Optional.ofNullable(system.billedInstances()).map(_ -> "a price in the file"));
    }

    /** Returns the name for use within a sentence. */
    String quoted() {
        return "'" + name + "'";
    }

    /** Returns true unless the design was ported from another one. */
    boolean isOwn() {
        return system.name().equals(result.own().name());
    }

    List<MatrixCell> cells() {
        return result.column(system.name());
    }

    /** Titles identify the rows, because a fault of one file can have the id of a standard row of another. */
    String title(MatrixCell cell) {
        return FailureTitles.of(result, cell.failure());
    }

    /** Returns true if the design has a verdict in a row. */
    boolean isJudged(String title) {
        return cell(title).filter(each -> each.verdict() != null).isPresent();
    }

    List<AssessmentFinding> findings() {
        return result.findingsOf(system.name());
    }

    List<AssessmentFinding> findings(MatrixCell cell) {
        return findings().stream()
                .filter(each -> each.failures().contains(cell.failure()))
                .toList();
    }

    /** Returns the facts that entered the outage or the data loss of a cell. */
    List<DecidingFact> facts(MatrixCell cell) {
        return system.facts().stream()
                .filter(each -> each.failures().contains(cell.failure()))
                .toList();
    }

    /** Returns the unstated facts of a cell whose other plausible values reverse its verdict. */
    List<DecidingFact> decidingFacts(MatrixCell cell) {
        return facts(cell).stream()
                .filter(fact -> cell.assumed().stream()
                        .anyMatch(each -> each.startsWith(fact.name() + " (" + fact.value() + ")")))
                .toList();
    }

    /** Returns the cell of each target of a failure. An older result has only the worst one. A drill's miss belongs to that target. */
    List<MatrixCell> cases(String title) {
        return cell(title)
                .map(whole -> {
                    List<MatrixCell> all = system.cases().stream()
                            .filter(each -> each.failure().equals(whole.failure()))
                            .map(each -> each.target().equals(whole.target()) && each.verdict() != whole.verdict()
                                    ? each.missed()
                                    : each)
                            .toList();
                    return all.isEmpty() ? List.of(whole) : all;
                })
                .orElse(List.of());
    }

    Optional<MatrixCell> cell(String title) {
        return cells().stream().filter(each -> title(each).equals(title)).findFirst();
    }
}
