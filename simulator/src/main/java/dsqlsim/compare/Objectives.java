package dsqlsim.compare;

import dsqlsim.report.StatedObjective;
import dsqlsim.scenario.Scenario;
import java.util.List;

/** Converts a scenario's objectives to the form in which comparisons and risk studies report them. */
public final class Objectives {
    private Objectives() {}

    /** Returns the objectives that state an RTO or an RPO. */
    public static List<StatedObjective> stated(Scenario scenario) {
        return scenario.objectives().stream()
                .filter(each -> each.rtoNanos() >= 0 || each.rpoNanos() >= 0)
                .map(each -> new StatedObjective(
                        each.disruption().label(), seconds(each.rtoNanos()), seconds(each.rpoNanos())))
                .toList();
    }

    private static Double seconds(long nanos) {
        return nanos < 0 ? null : Double.valueOf(nanos / 1e9);
    }
}
