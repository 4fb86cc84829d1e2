package dsqlsim.failure.internal;

import dsqlsim.fault.Action;
import dsqlsim.fault.Outage;
import dsqlsim.scenario.Scenario;
import java.util.List;

/** States that the verdicts on a scenario cover only its database. */
public final class VerdictScope {
    private VerdictScope() {}

    /** Returns a note if a zone or region fails, and a workload does not say where its application runs. */
    public static List<String> notes(Scenario scenario, List<Action> failures) {
        boolean unplaced = scenario.workloads().stream().anyMatch(each -> each.application() == null);
        return unplaced && failures.stream().anyMatch(each -> each instanceof Outage)
                ? List.of(
                        "the results cover only the database: no fault stops clients without the workload key 'application'")
                : List.of();
    }
}
