package dsqlsim.assess.internal;

import dsqlsim.failure.internal.LoadEstimate;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;

/** Enlarges a pool that cannot carry the load at a higher latency, or cannot work off its queue. */
final class LargerPool implements Remedy {
    private static final int FACTOR = 4;
    private static final int MAX_CONNECTIONS = 2_000;

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        int smallest = symptom.system().scenario().workloads().stream()
                .mapToInt(each -> each.connections().pool())
                .min()
                .orElseThrow();
        if (!symptom.spentOn(RecoveryPhase.SATURATION, RecoveryPhase.CATCH_UP)) {
            return List.of();
        }
        if (symptom.diagnosed() && LargerInstance.isSaturated(symptom)) {
            return List.of();
        }
        // A pool that holds all requests of the longest usual attempt cannot be the limit.
        double useful = LoadEstimate.rate(symptom.system().scenario())
                * Math.max(1, 4 * symptom.evidence().usualP99());
        List<SystemChange> changes = new ArrayList<>();
        for (int size : List.of(FACTOR * smallest, FACTOR * FACTOR * smallest)) {
            if (size <= MAX_CONNECTIONS && size < useful * FACTOR) {
                changes.addAll(SystemChange.ofClients(
                        symptom,
                        "Enlarge the pool to " + size + " connections (connections.pool: " + size + ")",
                        workload -> workload.connections().pool() < size,
                        workload -> SystemFile.section(workload, "connections").put("pool", size)));
            }
        }
        return changes;
    }
}
