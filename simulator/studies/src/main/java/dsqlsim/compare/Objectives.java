package dsqlsim.compare;

import dsqlsim.report.StatedObjective;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/** Converts a scenario's objectives to the form in which comparisons and risk studies report them. */
public final class Objectives {
    private Objectives() {}

    /** Returns the objectives that state a limit. */
    public static List<StatedObjective> stated(Scenario scenario) {
        return scenario.objectives().stream()
                .filter(Scenario.Objective::hasLimits)
                .map(each -> stated(each, null))
                .toList();
    }

    /** Returns the objective of one failure, or of its whole type if {@code failure} is null. */
    public static StatedObjective stated(Scenario.Objective objective, String failure) {
        return new StatedObjective(
                objective.disruption().label(),
                seconds(objective.rtoNanos()),
                seconds(objective.rpoNanos()),
                failure,
                objective.settled().aborts(),
                objective.settled().latency());
    }

    /** Returns the objectives of the types, and then those of the scenario's faults that differ from them. */
    static List<StatedObjective> withFaults(Scenario scenario) {
        List<StatedObjective> all = new ArrayList<>(stated(scenario));
        scenario.faults()
                .forEach(fault -> scenario.objectiveOf(fault)
                        .filter(each -> !scenario.objectives().contains(each))
                        .ifPresent(each -> all.add(stated(each, fault.id()))));
        return all;
    }

    private static Double seconds(long nanos) {
        return nanos < 0 ? null : Double.valueOf(nanos / 1e9);
    }
}
