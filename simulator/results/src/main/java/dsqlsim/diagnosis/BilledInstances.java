package dsqlsim.diagnosis;

import dsqlsim.report.CostEstimate;
import dsqlsim.report.CostEstimate.Item;
import dsqlsim.words.Words;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the number and size of the instances in a bill. */
public final class BilledInstances {
    private BilledInstances() {}

    public static Optional<String> of(List<Item> bill) {
        return bill.stream()
                .filter(each ->
                        each.setting().matches("cost[.](acu|(aurora-)?instance|(aurora-|rds-)?processor)-price"))
                .map(Item::from)
                .findFirst();
    }

    /** Returns the instances at both ends of a cost's range, or those of its only figure. */
    public static Optional<String> ofRange(CostEstimate cost) {
        return of(cost.items())
                .map(each -> cost.leastSize() == null ? each : "from " + cost.leastSize() + " to " + each);
    }

    /** Returns the vCPUs of each instance, if the bill depends on them and the scenario states none. */
    public static Optional<Integer> assumedProcessors(List<Item> bill) {
        return bill.stream()
                .map(Item::assumedProcessors)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns two sentences on the costs that rest on the default size; empty if none does. The map has the vCPUs by system, or nulls. */
    public static String assumption(Map<String, Integer> processors) {
        List<String> names = processors.keySet().stream()
                .filter(each -> processors.get(each) != null)
                .toList();
        return names.isEmpty()
                ? ""
                : "The cost of " + Words.listed(names) + " assumes up to " + processors.get(names.get(0))
                        + " vCPUs per instance. To state your size, set engine.capacity.";
    }
}
