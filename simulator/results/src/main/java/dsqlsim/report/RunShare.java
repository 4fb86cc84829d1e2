package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.text.Figures;

/**
 * The runs behind a verdict. A pass needs the required share of these runs. They are a sample, so it proves a lower share.
 *
 * @param runs the number of runs
 * @param met the number of runs that met the objective
 * @param required the share that a pass needs, from 0 to 1
 * @param reason the reason for an unknown verdict; left out of other verdicts
 */
@JsonPropertyOrder({"runs", "met", "required", "reason"})
public record RunShare(
        @JsonProperty(required = true) int runs,
        @JsonProperty(required = true) int met,
        @JsonProperty(required = true) double required,
        @JsonInclude(JsonInclude.Include.NON_NULL) String reason) {
    /** The reason of a share that stayed too close to the required one for a verdict. */
    public static final String MARGINAL = "marginal";

    /** Up to this required share, one run can give a pass. */
    private static final double ONE_RUN_SHARE = 0.75;

    /** Returns true if the share is too close to the required one for a verdict. */
    public boolean marginal() {
        return MARGINAL.equals(reason);
    }

    /** Returns true if one run can give a pass. */
    public boolean allowsOneRun() {
        return required <= ONE_RUN_SHARE;
    }

    /** Returns the share with its number of runs: {@code met in 55 of 56 runs, 98 %}. One run has no share. */
    public String text() {
        if (runs == 1) {
            return "1 run";
        }
        String prefix = marginal() ? MARGINAL + ": " : "";
        if (met == 0) {
            return prefix + "not met in " + (runs == 2 ? "either run" : "any of " + Figures.counted(runs, "run"));
        }
        if (met == runs) {
            return prefix + "met in " + (runs == 2 ? "both runs" : "all " + Figures.counted(runs, "run"));
        }
        return prefix + "met in " + met + " of " + Figures.counted(runs, "run") + ", " + 100 * met / runs + " %";
    }

    /** Returns sentences that say what a pass proves. A failure that misses three times as often as tolerated passes less than once in 20. */
    public String rule() {
        long proven = Math.round(100 - 300 * (1 - required));
        return allowsOneRun()
                ? "A PASS can rest on one run (measure.pass-share). It does not show how often such failures meet the objective."
                : "A PASS shows that at least " + proven
                        + " % of such failures meet the objective in the model (95 % confidence). Rarer misses can go unseen.";
    }
}
