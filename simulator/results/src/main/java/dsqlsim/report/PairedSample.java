package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.text.Figures;
import org.jspecify.annotations.Nullable;

/**
 * The runs with equal seeds by which two different scenarios were compared.
 *
 * @param pairs the number of seeds with which both scenarios ran
 * @param decidingBudget the {@code measure.confirm-budget} that allows all 20 pairs; null (and left out) if they ran
 */
public record PairedSample(
        @JsonProperty(required = true) int pairs,

        @JsonProperty("deciding-budget") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        Long decidingBudget) {

    /** Returns the clause that explains an unknown answer. The budget must have ended the runs. */
    public String shortage() {
        return "the budget allows " + pairs + " of " + Figures.counted(Confirmation.ENOUGH_RUNS, "paired seed")
                + "; to decide, set measure.confirm-budget to " + decidingBudget;
    }
}
