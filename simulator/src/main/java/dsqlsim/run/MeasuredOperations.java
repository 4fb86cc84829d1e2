package dsqlsim.run;

import dsqlsim.fault.Disruption;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.internal.OrderTypes;
import dsqlsim.surroundings.Order;
import java.util.ArrayList;
import java.util.List;

/** The operator actions of a scenario that can interrupt service. They are measured like faults unless they respond to one. */
final class MeasuredOperations {
    private static final List<String> REGIONAL = List.of("failover", "switchover", "take-out", "delete");
    private static final List<String> LOCAL = List.of("promote-reader", "restore");

    /** An action with the id and the type of disruption under which it is reported. */
    record MeasuredOrder(String id, Order order, Disruption disruption) {}

    private MeasuredOperations() {}

    static boolean canInterrupt(Order order) {
        return REGIONAL.contains(order.action()) || LOCAL.contains(order.action());
    }

    /** The scheduled actions and those that an alarm triggers. */
    static List<Order> orders(Scenario scenario) {
        List<Order> orders = new ArrayList<>();
        scenario.around().operations().forEach(each -> orders.add(each.order()));
        scenario.around().monitors().stream()
                .filter(each -> each.order() != null)
                .forEach(each -> orders.add(each.order()));
        return orders;
    }

    /** The actions that can interrupt service. Equal actions share one entry, like the repetitions of a fault. */
    static List<MeasuredOrder> of(Scenario scenario) {
        List<String> ids = new ArrayList<>();
        scenario.faults().forEach(each -> ids.add(each.id()));
        List<MeasuredOrder> all = new ArrayList<>();
        for (Order order : orders(scenario)) {
            boolean regional = REGIONAL.contains(order.action());
            if (canInterrupt(order) && all.stream().noneMatch(each -> each.order.equals(order))) {
                String id = order.action();
                for (int number = 2; ids.contains(id); number++) {
                    id = order.action() + "-" + number;
                }
                ids.add(id);
                all.add(new MeasuredOrder(
                        id, order, regional ? new OrderTypes(scenario).of(order) : Disruption.INFRASTRUCTURE));
            }
        }
        return all;
    }
}
