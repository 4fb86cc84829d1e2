package dsqlsim.diff;

import dsqlsim.report.PairedSample;
import dsqlsim.report.RunResult;
import dsqlsim.significance.SummedDowntime;
import java.util.List;

/** The evidence by which {@link Regressions} tells a change from chance. */
public sealed interface ComparisonBasis {
    /** The two results are all the evidence. */
    record GivenRuns() implements ComparisonBasis {}

    /** Both results come from one scenario and one model, so every difference is chance. */
    record SameScenario() implements ComparisonBasis {}

    /**
     * Both scenarios ran with the same seeds.
     *
     * @param a the merged runs of the first scenario; its stated result if no pair ran
     * @param downtimeA the summed downtime of its runs, in the pairs in which both runs list their outages
     */
    record PairedRuns(
            RunResult a,
            RunResult b,
            List<SummedDowntime> downtimeA,
            List<SummedDowntime> downtimeB,
            PairedSample sample)
            implements ComparisonBasis {}
}
