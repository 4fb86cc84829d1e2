package dsqlsim.render.summary;

import dsqlsim.report.Comparison;
import dsqlsim.report.Requirement;
import dsqlsim.report.Ruling;
import dsqlsim.report.RunResult;
import dsqlsim.report.VerdictRules;
import java.util.ArrayList;
import java.util.List;

/** Joins the verdict on a result with the sentences that explain it. */
public final class Rulings {
    private Rulings() {}

    /** Judges a run with all its replications. */
    public static Ruling of(RunResult result) {
        return of(result, List.of());
    }

    /** Judges a run together with the requirements of the command line. */
    public static Ruling of(RunResult result, List<Requirement> requirements) {
        List<String> reasons = new ArrayList<>(VerdictReasons.of(result));
        requirements.stream()
                .filter(each -> !each.isMet())
                .forEach(each -> reasons.add(
                        each.undecided()
                                ? "Requirement not verified: " + each.name() + ". Reason: " + each.firstUnmet() + "."
                                : "Requirement missed: " + each.name() + ". Found: " + each.firstUnmet() + "."));
        return explained(VerdictRules.ruling(result, requirements), reasons);
    }

    /** Judges a comparison by its {@link VerdictRules#subject}. A safety violation of any architecture fails it. */
    public static Ruling of(Comparison comparison) {
        return explained(VerdictRules.ruling(comparison), VerdictReasons.of(comparison));
    }

    private static Ruling explained(Ruling bare, List<String> reasons) {
        return new Ruling(bare.architecture(), bare.status(), bare.violated(), reasons);
    }
}
