package dsqlsim.explore;

import dsqlsim.explore.LongerTwin.CalmerTwin;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.WorkloadSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Separates a stalled database from clients that wait by their own settings. A control run removes those settings: a long {@code dead-after},
 * a validation that may fail on healthy connections, and a pool that opens one connection at a time. It also gives a timeout to the
 * clients of weighted DNS, whose whole pool can be connected to the lost region. A stall that remains is a violation.
 */
final class PromptClients {
    /** The counter of runs that only the clients' settings kept unserved. */
    static final String COUNTER = "client-waits";

    private static final String TIMEOUT = "2s";

    private PromptClients() {}

    /** True if a client of the scenario has such a setting, and the control run serves all clients. */
    static boolean areServed(String text, Scenario scenario, Budget budget, ControlRuns controls)
            throws InvalidScenario {
        if (scenario.workloads().stream().noneMatch(each -> mayWait(each) || mayWaitForOtherRegion(each))) {
            return false;
        }
        Draft control = Draft.of(text);
        apply(control, scenario);
        String prompt = control.text();
        return LongerTwin.comesBack(prompt, scenario, budget, controls)
                || CalmerTwin.comesBack(prompt, scenario, budget, controls);
    }

    /** Overrides the settings in a draft of the scenario, including those that come from a {@code client} preset. */
    static void apply(Draft draft, Scenario scenario) {
        List<Map<String, Object>> workloads = draft.list("workload");
        for (int i = 0; i < scenario.workloads().size(); i++) {
            if (mayWaitForOtherRegion(scenario.workloads().get(i))) {
                workloads.get(i).put("timeout", TIMEOUT);
            }
            if (mayWait(scenario.workloads().get(i))) {
                Object connections = workloads.get(i).computeIfAbsent("connections", key -> new LinkedHashMap<>());
                Draft.map(connections)
                        .putAll(Draft.entries(
                                "fill", "on-demand", "dead-after", "network", "validation-timeout", "never"));
            }
        }
    }

    private static boolean mayWait(WorkloadSpec workload) {
        PoolPolicy policy = workload.connections().policy();
        return policy.keptFull()
                || policy.deadAfterNanos() != PoolPolicy.NETWORK
                || policy.validationNanos() != WorkloadSpec.NONE;
    }

    private static boolean mayWaitForOtherRegion(WorkloadSpec workload) {
        return !workload.routing().weights().isEmpty() && workload.timeoutNanos() == WorkloadSpec.NONE;
    }
}
