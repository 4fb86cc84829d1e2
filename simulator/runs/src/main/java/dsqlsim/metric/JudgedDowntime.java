package dsqlsim.metric;

import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.MeasuredRange;
import org.jspecify.annotations.Nullable;

/**
 * The downtime of one fault, as an objective with the bound of an expectation sees it.
 *
 * @param unknown the reason why the run does not decide that bound, as a clause; null without one
 * @param doubt the kind of that reason; null if it has none
 */
record JudgedDowntime(
        MeasuredRange range,
        @Nullable String unknown,
        @Nullable ExpectationDoubt doubt) {}
