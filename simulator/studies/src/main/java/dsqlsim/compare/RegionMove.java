package dsqlsim.compare;

import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.Target;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.Clusters;
import dsqlsim.service.Order;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.world.Geography;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Moves faults, and the operators' responses to them, to other regions. A zone moves with its region.
 *
 * @param successors the new region for each region that moves
 * @param keepsOrders false if the file's timed orders are left out, because they respond to the loss of another kind of region
 */
record RegionMove(Geography geography, Map<String, String> successors, boolean keepsOrders)
        implements UnaryOperator<Target> {
    /** Moves each full region on by some places. The other regions stay. */
    static RegionMove rotation(Geography geography, int by) {
        List<String> all = geography.fullRegionNames();
        Map<String, String> successors = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            successors.put(all.get(i), all.get((i + by) % all.size()));
        }
        return new RegionMove(geography, successors, true);
    }

    /** Exchanges the failed region with another one. At least one of the two has no endpoint. */
    static RegionMove swap(Geography geography, String failed, String other) {
        return new RegionMove(geography, Map.of(failed, other, other, failed), false);
    }

    @Override
    public Target apply(Target target) {
        String region = target.region() == null ? null : successors.get(target.region());
        if (region == null) {
            return target;
        }
        List<String> zones = geography.zoneNames(region);
        int zone = target.zone() == null
                ? -1
                : geography.zoneNames(target.region()).indexOf(target.zone());
        return target.in(region, zone < 0 ? null : zones.get(zone % zones.size()));
    }

    List<Fault> faults(Scenario scenario) {
        return scenario.faults().stream()
                .filter(each -> keepsOrders || !FaultTrait.ORDER.holdsFor(each))
                .map(each -> each.moved(this))
                .toList();
    }

    List<ScheduledOrder> operations(Scenario scenario) {
        List<ScheduledOrder> afterAlarms = OperatorPolicy.stepsAfterAlarms(scenario);
        return scenario.around().operations().stream()
                .filter(each -> keepsOrders
                        || afterAlarms.contains(each)
                        || Clusters.ACTIONS.contains(each.order().action()))
                .map(this::moved)
                .toList();
    }

    /** The life of clusters stays in its regions. */
    private ScheduledOrder moved(ScheduledOrder step) {
        Order order = step.order();
        if (Clusters.ACTIONS.contains(order.action()) || !keepsOrders) {
            return step;
        }
        Map<String, String> parameters = new LinkedHashMap<>(order.parameters());
        parameters.replaceAll((name, value) -> successors.getOrDefault(value, value));
        return step.with(new Order(order.action(), parameters));
    }
}
