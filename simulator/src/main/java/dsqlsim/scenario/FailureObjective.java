package dsqlsim.scenario;

import dsqlsim.scenario.Scenario.Objective;

/**
 * The RTO and RPO of a single failure. A limit of -1 is taken from the objective of its disruption type.
 *
 * @param failure the id of a fault, or the name of a standard row of {@code assess}
 */
public record FailureObjective(String failure, long rtoNanos, long rpoNanos) {
    Objective over(Objective type) {
        return new Objective(
                type.disruption(),
                rtoNanos < 0 ? type.rtoNanos() : rtoNanos,
                rpoNanos < 0 ? type.rpoNanos() : rpoNanos,
                type.withinNanos(),
                type.servedShare());
    }
}
