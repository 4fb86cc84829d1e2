package dsqlsim.run;

import dsqlsim.event.EventTypes;
import dsqlsim.fault.Disruption;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.internal.OrderTypes;
import java.util.List;
import java.util.Optional;

/** Checks the type of a possible failback against the run. The type is derived before the run, which can leave the primary in place. */
final class SupposedFailback {
    private SupposedFailback() {}

    /** Returns a warning if an order stayed in the primary region, and only the type {@code region} kept it from a miss. */
    static Optional<String> warning(Scenario scenario, FaultResult fault, List<SystemEvent> events) {
        String primary = scenario.topology().places().regionName(0);
        String order = fault.kind() + " to " + primary;
        boolean supposed = OrderTypes.PROMOTIONS.contains(fault.kind())
                && fault.disruption().equals(Disruption.REGION.label())
                && fault.description().endsWith(primary)
                && (fault.objective() == null || fault.objective().rtoVerdict() != Verdict.MISSED)
                && scenario.faults().stream()
                        .filter(each -> each.id().equals(fault.id()))
                        .allMatch(each -> new OrderTypes(scenario).of(each) == Disruption.REGION)
                && scenario.objectives().stream()
                        .anyMatch(each -> each.disruption() == Disruption.INFRASTRUCTURE
                                && each.rtoNanos() >= 0
                                && each.rtoNanos() / 1e9 < fault.downtime().seconds());
        for (SystemEvent event : supposed ? events : List.<SystemEvent>of()) {
            if (event.type().equals(EventTypes.RESTORED)
                    || (event.type().equals(EventTypes.LEADER_ELECTED)
                            && !event.node().contains(primary))) {
                break;
            }
            if (event.type().equals(EventTypes.OPERATOR_DECIDED)
                    && order.equals(event.subject())
                    && event.at() >= fault.at()) {
                return Optional.of(
                        "'" + fault.id() + "' has the type 'region' because it can be a failback, but the"
                                + " primary had not left " + primary + ". Its downtime exceeds the objective for"
                                + " 'infrastructure'. To judge it so, list it under 'faults' with 'disruption: infrastructure'.");
            }
        }
        return Optional.empty();
    }
}
