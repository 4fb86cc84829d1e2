package dsqlsim.report;

import dsqlsim.report.StatedLimit.LimitForm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The faults that occurred in a run, indexed by the limits that judge them. */
public final class OccurredFaults {
    private final List<FaultResult> all;
    // Looked up, never iterated.
    private final Map<String, List<FaultResult>> byId = new HashMap<>();

    public OccurredFaults(List<FaultResult> faults) {
        all = faults;
        faults.forEach(
                each -> byId.computeIfAbsent(each.id(), _ -> new ArrayList<>()).add(each));
    }

    List<FaultResult> all() {
        return all;
    }

    /** Returns the faults whose objective has a limit as one half. */
    List<FaultResult> judgedBy(StatedLimit limit) {
        return isObjective(limit) ? byId.getOrDefault(limit.subject(), List.of()) : List.of();
    }

    /** Returns true for one half of the objective of a fault that the run never injected. */
    public boolean lacks(StatedLimit limit) {
        return isObjective(limit) && !byId.containsKey(limit.subject());
    }

    /** Returns the limits whose fault the run never injected. No fault shows their verdicts. */
    public List<LimitResult> absentOf(List<LimitResult> limits) {
        return limits.stream().filter(each -> lacks(each.limit())).toList();
    }

    private static boolean isObjective(StatedLimit limit) {
        return limit.kind() == LimitForm.RTO || limit.kind() == LimitForm.RPO;
    }
}
