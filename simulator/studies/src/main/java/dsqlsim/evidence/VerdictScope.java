package dsqlsim.evidence;

import dsqlsim.fault.Action;
import dsqlsim.fault.Outage;
import dsqlsim.report.Limit;
import dsqlsim.report.UnjudgedExpectations;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.util.List;

/** States what the verdicts on a scenario do not cover. */
public final class VerdictScope {
    private VerdictScope() {}

    /** Returns the warning that names a scenario's expectations, for a command that judges only objectives; empty without any. */
    public static List<String> unjudgedExpectations(Scenario scenario) {
        return UnjudgedExpectations.warnings(
                scenario.expectations().stream().map(Limit::text).toList());
    }

    /** Does the same for a command that also enforces a {@link DuplicateBan}. */
    public static List<String> unjudgedBesideBan(Scenario scenario) {
        return UnjudgedExpectations.warnings(scenario.expectations().stream()
                .filter(each -> !each.bansDuplicates())
                .map(Limit::text)
                .toList());
    }

    /** Returns the warning of a command that does not judge aborts and latency; empty without such a limit. {@code where} restricts it. */
    public static List<String> unjudgedStates(Scenario scenario, String where) {
        return scenario.boundsStates()
                ? List.of("The objectives' limits on 'aborts' and 'latency' were not judged" + where)
                : List.of();
    }

    /** Returns a note if a zone or region fails, and a workload does not say where its application runs. */
    public static List<Warning> notes(Scenario scenario, List<Action> failures) {
        boolean unplaced = scenario.workloads().stream().anyMatch(each -> each.application() == null);
        return unplaced && failures.stream().anyMatch(each -> each instanceof Outage)
                ? List.of(
                        new Warning(
                                WarningKind.SCOPE,
                                "the results cover only the database: no fault stops clients without the workload key 'application'"))
                : List.of();
    }
}
