package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.MatrixCell;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The result of {@code assess} with several files, and the content of its JSON file.
 *
 * @param format the version of this format
 * @param verdict {@code met} if every design meets its objectives, and otherwise {@code missed}
 * @param recommended the name of the recommended design; null if no design qualifies, or if no objective applies
 * @param reproduce the command that repeats the review
 * @param designs the designs in the order of their files. The first one is the present system.
 */
@JsonPropertyOrder({"dsqlsim-review", "verdict", "recommended", "reproduce", "designs"})
public record ReviewResult(
        @JsonProperty(value = "dsqlsim-review", required = true)
        int format,

        @JsonProperty(required = true) Verdict verdict,
        @JsonProperty(required = true) String recommended,
        @JsonProperty(required = true) String reproduce,
        @JsonProperty(required = true) List<ReviewedDesign> designs) {

    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    public ReviewResult {
        designs = Frozen.list(designs);
    }

    /**
     * One file of a review.
     *
     * @param name the name of the file without its extension
     * @param folder the folder of its assessment, relative to the folder of {@code --out}; left out without that option
     * @param assessment the assessment of this file alone. Its paths are relative to the design's folder.
     */
    @JsonPropertyOrder({"name", "folder", "assessment"})
    public record ReviewedDesign(
            @JsonProperty(required = true) String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String folder,
            @JsonProperty(required = true) AssessmentResult assessment) {}

    /** Returns the review of some designs, of which the first is the present system. */
    public static ReviewResult of(List<ReviewedDesign> designs, String reproduce) {
        boolean allPass = designs.stream().allMatch(each -> each.assessment().verdict() == Verdict.MET);
        String recommended = recommended(
                        designs,
                        ReviewedDesign::assessment,
                        each -> each.assessment().own())
                .map(ReviewedDesign::name)
                .orElse(null);
        return new ReviewResult(FORMAT, allPass ? Verdict.MET : Verdict.MISSED, recommended, reproduce, designs);
    }

    /** Returns the only design among the {@link #contenders}; empty if there is none, or if the costs of several overlap. */
    public static <T> Optional<T> recommended(
            List<T> designs, Function<T, AssessmentResult> result, Function<T, AssessedArchitecture> system) {
        List<T> best = contenders(designs, result, system);
        return best.size() == 1 ? Optional.of(best.get(0)) : Optional.empty();
    }

    /**
     * Returns the first design if it passes, and otherwise the passing ones that can be the cheapest.
     *
     * <ul>
     *   <li>A design does not pass if it stays down, without a verdict, in a failure in which another design is judged.
     *   <li>A design that survives none of the first one's open failures is no improvement.
     *   <li>A design comes last if it can commit twice, overwrites updates, or stays down where the first one recovers.
     * </ul>
     */
    public static <T> List<T> contenders(
            List<T> designs, Function<T, AssessmentResult> result, Function<T, AssessedArchitecture> system) {
        BiFunction<T, Predicate<MatrixCell>, List<String>> rows =
                (design, which) -> titles(result.apply(design), system.apply(design), which);
        List<String> judged = designs.stream()
                .flatMap(each -> rows.apply(each, cell -> cell.verdict() != null).stream())
                .toList();
        Predicate<MatrixCell> excused = MatrixCell::staysDownUnjudged;
        Predicate<T> passes = each ->
                system.apply(each).verdict() == Verdict.MET && Collections.disjoint(judged, rows.apply(each, excused));
        T present = designs.get(0);
        if (passes.test(present)) {
            return List.of(present);
        }
        List<String> open =
                rows.apply(present, excused.or(cell -> cell.verdict() != null && cell.verdict() != Verdict.MET));
        List<String> recovered = rows.apply(present, cell -> !cell.staysDown());
        Predicate<MatrixCell> survived = cell -> cell.verdict() == Verdict.MET || cell.effect() == null;
        Predicate<T> comesLast = each -> system.apply(each).canCommitTwice()
                || system.apply(each).overwritesUpdates()
                || !Collections.disjoint(recovered, rows.apply(each, MatrixCell::staysDown));
        List<T> better = designs.stream()
                .filter(passes)
                .filter(each -> !Collections.disjoint(open, rows.apply(each, survived)))
                .toList();
        List<T> first = better.stream().filter(comesLast.negate()).toList();
        return CostRange.contenders(
                first.isEmpty() ? better : first, each -> system.apply(each).costRange());
    }

    private static List<String> titles(
            AssessmentResult result, AssessedArchitecture system, Predicate<MatrixCell> which) {
        return result.column(system.name()).stream()
                .filter(which)
                .map(each -> result.title(each.failure()))
                .toList();
    }
}
