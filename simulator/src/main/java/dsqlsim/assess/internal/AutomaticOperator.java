package dsqlsim.assess.internal;

import dsqlsim.compare.Decisions;
import dsqlsim.fault.Fault;
import dsqlsim.kernel.Durations;
import dsqlsim.scenario.Scenario;
import dsqlsim.surroundings.Order;
import dsqlsim.surroundings.Order.ScheduledOrder;
import dsqlsim.yaml.internal.YamlMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The operator who performs the recoveries that the file does not order. The steps are those of {@code compare}. */
final class AutomaticOperator {
    static final String DECISION_TIME = "compare.decision-time";

    private AutomaticOperator() {}

    /**
     * Returns the time that the operator needs to decide after a mistake, or after an outage. If the file responds to such a fault of its
     * own and does not set {@link #DECISION_TIME}, its slowest response counts.
     */
    static long decisionNanos(SystemFile system, boolean mistake) {
        Scenario scenario = system.scenario();
        long setting = system.settings().nanos(DECISION_TIME);
        if (system.settings().overridden(DECISION_TIME)) {
            return setting;
        }
        return FileFault.of(scenario).stream()
                .filter(each -> each.isMistake() == mistake)
                .flatMap(each -> each.responseDelayNanos(scenario).stream())
                .max(Comparator.naturalOrder())
                .orElse(setting);
    }

    /** Returns the operator's steps after a fault, in chronological order. */
    static List<ScheduledOrder> respond(SystemFile system, Fault fault) {
        long decision = decisionNanos(system, false);
        Scenario alone = system.scenario()
                .without(List.of())
                .facing(List.of(fault))
                .answered(List.of())
                .assuming(DECISION_TIME, Durations.format((double) decision));
        return Decisions.in(alone, system.architecture()).scenario().around().operations();
    }

    /** Returns steps as entries of {@code operations}. */
    static List<YamlMap> written(List<ScheduledOrder> steps) {
        List<YamlMap> entries = new ArrayList<>();
        for (ScheduledOrder step : steps) {
            Map<String, String> parameters = new TreeMap<>(step.order().parameters());
            entries.add(new YamlMap()
                    .put("at", Durations.format((double) step.atNanos()))
                    .put(
                            step.order().action(),
                            parameters.containsKey(Order.REGION) ? step.order().region() : parameters)
                    .flow());
        }
        return entries;
    }
}
