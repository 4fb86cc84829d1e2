package dsqlsim.scenario;

import dsqlsim.fault.Fault;
import dsqlsim.fault.MaintenanceAction;
import dsqlsim.scenario.Scenario.Objective;

/**
 * The RTO and RPO of a single failure. A limit of -1 is taken from the objective of its disruption type.
 *
 * @param failure the id of a fault, or the name of a standard row of {@code assess}
 */
public record FailureObjective(String failure, long rtoNanos, long rpoNanos) {
    /** Returns true if it names a fault. The row {@code maintenance} stands for every upgrade. */
    public boolean covers(Fault fault) {
        return failure.equals(fault.id())
                || (failure.equals("maintenance") && fault.action() instanceof MaintenanceAction);
    }

    Objective over(Objective type) {
        return new Objective(
                type.disruption(),
                rtoNanos < 0 ? type.rtoNanos() : rtoNanos,
                rpoNanos < 0 ? type.rpoNanos() : rpoNanos,
                type.withinNanos(),
                type.servedShare());
    }
}
