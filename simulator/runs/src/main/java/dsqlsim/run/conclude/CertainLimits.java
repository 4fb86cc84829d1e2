package dsqlsim.run.conclude;

import dsqlsim.fault.FaultTrait;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.MetricName;
import java.util.List;

/** The list of limits that no seed can miss once one has met them. Further seeds confirm every other limit on harm. */
record CertainLimits(FinishedRun run, List<FaultResult> faults) {

    boolean contains(Limit limit) {
        return switch (limit.kind()) {
            // The cost follows from the load, and a safety check tests a guarantee of the architecture.
            case COST, SAFETY -> true;
            // Durability does not promise that a commit stays reachable.
            case DATA_LOSS -> limit.name() != MetricName.UNAVAILABLE && keepsAllCommits();
            case UNCERTAIN_COMMITS ->
                limit.name() == MetricName.DUPLICATES
                        && run.scenario().workloads().stream()
                                .noneMatch(each -> each.retry().retryUnknown());
            case DOWNTIME,
                    RECOVERY_STEP,
                    AVAILABILITY,
                    THROUGHPUT,
                    LATENCY,
                    INTERNAL_WAIT,
                    ABORTS,
                    ANOMALIES,
                    CLUSTER_SIZE,
                    EVENTS -> false;
        };
    }

    /** Returns true if an objective covers every fault of every seed. An alarm can start an operation in some runs only. */
    boolean coverage() {
        Scenario scenario = run.scenario();
        return faults.stream().allMatch(each -> each.objective() != null)
                && !hasAbsentFault()
                && scenario.around().monitors().isEmpty();
    }

    /** A fault that spared this run does not show which commits it puts at risk. */
    private boolean keepsAllCommits() {
        Scenario scenario = run.scenario();
        if (faults.isEmpty()
                && scenario.faults().isEmpty()
                && scenario.around().monitors().isEmpty()) {
            return true;
        }
        return Experiment.guarantees(scenario, run.architecture()).promises("durability")
                && !FaultTrait.DATA_RECOVERY.holdsForAny(scenario.faults())
                && !hasAbsentFault()
                && faults.stream()
                        .noneMatch(
                                each -> each.noEffect() != null && each.kind().equals("random"))
                && faults.stream()
                        .allMatch(each -> each.findings().exposure() == null
                                && each.dataLoss().seconds() == 0);
    }

    private boolean hasAbsentFault() {
        return run.scenario().faults().stream()
                .anyMatch(fault -> faults.stream().noneMatch(each -> each.id().equals(fault.id())));
    }
}
