package dsqlsim.render.assessment;

import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.words.FailureNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One row of a review. It has at most one case of each design: one failure of one target.
 *
 * @param failure the title of the failure
 * @param place the failed region, or {@link #WITNESS} for each design's own; null if the row has each design's worst target
 */
record ReviewRow(String failure, @Nullable String place) {
    private static final String WITNESS = "the witness";

    /** Returns all rows. The loss or isolation of a region has one for each region. */
    static List<ReviewRow> of(List<ReviewColumn> columns) {
        List<ReviewRow> rows = new ArrayList<>();
        for (String failure : ReviewColumn.rows(columns)) {
            List<String> places = columns.stream()
                    .flatMap(column -> column.cases(failure).stream()
                            .filter(each -> each.effect() != null && isRegional(each))
                            .map(each -> isOnlyWitness(columns, failure, region(each)) ? WITNESS : region(each)))
                    .distinct()
                    .sorted(Comparator.comparing(WITNESS::equals))
                    .toList();
            if (columns.stream().allMatch(each -> each.cases(failure).size() <= 1) || places.isEmpty()) {
                rows.add(new ReviewRow(failure, null));
            } else {
                places.forEach(each -> rows.add(new ReviewRow(failure, each)));
            }
        }
        return rows;
    }

    static boolean isRegional(MatrixCell cell) {
        return FailureNames.is(cell.failure(), "region") || FailureNames.is(cell.failure(), "partition");
    }

    /** The label of a regional target begins with its region. */
    private static String region(MatrixCell cell) {
        return cell.target().split(" ", 2)[0];
    }

    private static boolean isOnlyWitness(List<ReviewColumn> columns, String failure, String region) {
        return columns.stream()
                .filter(column -> column.cases(failure).stream()
                        .anyMatch(each -> region(each).equals(region)))
                .allMatch(column -> region.equals(column.system().witness()));
    }

    String title() {
        return place == null ? failure : failure + ": " + place;
    }

    /** Returns a design's case; empty if the design was not tested in this row. */
    Optional<MatrixCell> cell(ReviewColumn column) {
        String region = WITNESS.equals(place) ? column.system().witness() : place;
        return column.cell(failure)
                .flatMap(whole -> column.cases(failure).stream()
                        .filter(each -> place == null || each.effect() == null
                                ? each.target().equals(whole.target())
                                : region(each).equals(region))
                        .findFirst());
    }

    List<MatrixCell> cells(List<ReviewColumn> columns) {
        return columns.stream().flatMap(each -> cell(each).stream()).toList();
    }

    /** Returns the words for a design without a case. */
    String absence(ReviewColumn column) {
        return column.cell(failure).isEmpty() ? "not tested" : WITNESS.equals(place) ? "no witness" : "not used";
    }

    /** Returns the target of a design's case, unless the title names it. */
    Optional<String> target(ReviewColumn column, MatrixCell cell) {
        if (place == null) {
            return Optional.of(cell.target());
        }
        return region(cell).equals(column.system().witness())
                ? Optional.of(WITNESS.equals(place) ? region(cell) : "its witness")
                : Optional.empty();
    }
}
