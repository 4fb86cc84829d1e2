package dsqlsim.confirm;

import dsqlsim.evidence.FailureOutcome;
import dsqlsim.measure.counts.StateSample;
import dsqlsim.report.ExpectationResult;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that a {@link StateTest} reads.
 *
 * @param samples those of normal operation, and of each fault that settled
 * @param limits the run's own findings on the limits that it lists as expectations
 */
public record StateRun(List<StateSample> samples, List<ExpectationResult> limits) {
    /** A run in which no failure occurred. */
    public static final StateRun NONE = new StateRun(List.of(), List.of());

    public static StateRun of(FailureOutcome outcome) {
        return new StateRun(outcome.last().trial().states(), outcome.result().expectations());
    }

    /** Returns a workload's sample after a fault, or in normal operation for null. It is empty if that state did not settle. */
    public Optional<StateSample> sample(String workload, @Nullable String fault) {
        return samples.stream()
                .filter(each -> each.workload().equals(workload) && Objects.equals(each.fault(), fault))
                .findFirst();
    }
}
