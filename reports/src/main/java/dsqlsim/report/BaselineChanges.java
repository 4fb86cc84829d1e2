package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.internal.ArchitectureNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The differences between an assessment and an earlier one of the same system.
 *
 * @param version the version that made the earlier one
 * @param regressions a sentence for each row that became worse
 * @param others a sentence for each other change
 */
public record BaselineChanges(
        @JsonProperty(required = true) String version,
        @JsonProperty(required = true) List<String> regressions,
        @JsonProperty(required = true) List<String> others) {
    public BaselineChanges {
        regressions = Frozen.list(regressions);
        others = Frozen.list(others);
    }

    /** Compares the file's own architecture in two assessments. */
    public static BaselineChanges between(AssessmentResult earlier, AssessmentResult later) {
        List<String> regressions = new ArrayList<>();
        List<String> others = new ArrayList<>();
        if (!earlier.own().name().equals(later.own().name())) {
            others.add("The database was " + ArchitectureNames.of(earlier.own().name()) + ".");
        }
        if (!earlier.objectives().equals(later.objectives())) {
            others.add("The objectives have changed.");
        }
        if (!earlier.model().equals(later.model())) {
            others.add("The earlier assessment used another model (dsqlsim " + earlier.version()
                    + "), which can change figures too.");
        }
        List<MatrixCell> before = earlier.column(earlier.own().name());
        List<MatrixCell> after = later.column(later.own().name());
        for (MatrixCell was : before) {
            Optional<MatrixCell> is = CellChange.same(was, after);
            String row = FailureTitles.of(was.failure()) + ": ";
            if (is.isEmpty()) {
                (was.verdict() == Verdict.MET ? regressions : others).add(row + "no longer tested.");
                continue;
            }
            Verdict now = is.get().verdict();
            if (was.verdict() != now) {
                boolean worse = is.get().effect() != null && (was.verdict() == Verdict.MET || now == Verdict.MISSED);
                (worse ? regressions : others)
                        .add(row + AssessmentWords.status(is.get()) + ", was " + AssessmentWords.status(was) + ".");
            }
            CellChange.worse(was, is.get()).forEach(each -> regressions.add(row + each + "."));
            CellChange.better(was, is.get()).forEach(each -> others.add(row + each + "."));
        }
        for (MatrixCell is : after) {
            if (CellChange.same(is, before).isEmpty()) {
                boolean fails = is.verdict() != null && is.verdict() != Verdict.MET;
                (fails ? regressions : others)
                        .add(FailureTitles.of(is.failure()) + ": new, " + AssessmentWords.status(is) + ".");
            }
        }
        Double cost = earlier.own().cost();
        if (cost != null
                && later.own().cost() != null
                && Math.abs(later.own().cost() - cost) > Math.max(1, cost / 10)) {
            others.add("The monthly cost is " + Figures.value(later.own().cost(), "USD") + ", was "
                    + Figures.value(cost, "USD") + ".");
        }
        return new BaselineChanges(earlier.version(), regressions, others);
    }
}
