package dsqlsim.report;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Orders the stored accounts of runs from best to worst. {@link FailureHarm#ORDER} ranks their downtimes. The verdict and the failed
 * requests then break a tie, because a run of a sweep can miss a limit without any fault.
 *
 * @param rto null if no fault was tested
 */
public record RunRank(Extent rto, RunStatus status, long failed) {

    private static final Comparator<RunRank> ORDER = Comparator.comparing((RunRank each) -> each.rto != null)
            .thenComparing(RunRank::harm, FailureHarm.ORDER)
            .thenComparingInt(each -> List.of(RunStatus.UNKNOWN, RunStatus.FAIL).indexOf(each.status))
            .thenComparingLong(RunRank::failed);

    /** Returns the rank of a run whose result has not been assembled. */
    public static RunRank of(StudySummary run, Map<String, Double> metrics) {
        return new RunRank(
                run.downtime(),
                run.status(),
                Objects.requireNonNullElse(metrics.get("gave-up"), 0.0).longValue());
    }

    private FailureHarm harm() {
        return rto == null ? FailureHarm.NONE : FailureHarm.of(rto);
    }

    public boolean isWorseThan(RunRank other) {
        return ORDER.compare(this, other) > 0;
    }
}
