package dsqlsim.assess.matrix;

import dsqlsim.fault.Disruption;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.yaml.YamlMap;
import java.util.List;

/**
 * One row of the matrix.
 *
 * @param objective null if the scenario states none for the row or its disruption
 * @param applies false if no target can affect the architecture, or if the model has no recovery from it
 * @param targets at least one
 */
public record FailureRow(
        String name, Disruption disruption, Objective objective, boolean applies, List<FailureTarget> targets) {

    public FailureRow {
        targets = List.copyOf(targets);
    }

    public boolean isJudged() {
        return objective != null && applies;
    }

    /** Returns true if its objective differs from that of its disruption type. */
    public boolean hasOwnObjective(SystemFile system) {
        return objective != null && !system.scenario().objectives().contains(objective);
    }

    /** Writes its limits as those of its type, so that they also judge a drill and the operator's steps. */
    void writeObjective(YamlMap objectives) {
        SystemFile.section(objectives, disruption.label())
                .put("rto", objective.rtoNanos() < 0 ? null : TargetWriter.time(objective.rtoNanos()))
                .put("rpo", objective.rpoNanos() < 0 ? null : TargetWriter.time(objective.rpoNanos()))
                .put("aborts", objective.settled().abortsText())
                .put("latency", objective.settled().latencyText());
    }

    /** Returns the RTO objective in seconds; infinite without one. */
    public double rtoSeconds() {
        return objective == null || objective.rtoNanos() < 0 ? Double.POSITIVE_INFINITY : objective.rtoNanos() / 1e9;
    }

    /** Returns the RPO objective in seconds; infinite without one. */
    public double rpoSeconds() {
        return objective == null || objective.rpoNanos() < 0 ? Double.POSITIVE_INFINITY : objective.rpoNanos() / 1e9;
    }
}
