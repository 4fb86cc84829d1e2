package dsqlsim.run;

import dsqlsim.fault.Disruption;
import dsqlsim.fault.internal.ResponseRule;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.internal.OrderTypes;
import dsqlsim.surroundings.Order;
import dsqlsim.surroundings.Order.ScheduledOrder;
import java.util.ArrayList;
import java.util.List;

/** The operator actions of a scenario that can interrupt service. They are measured like faults unless they respond to one. */
final class MeasuredOperations {
    private static final List<String> REGIONAL = List.of("failover", "switchover", "take-out", "delete");
    private static final List<String> LOCAL = List.of("promote-reader", "restore");

    /**
     * An action with the id and the type of disruption under which it is reported.
     *
     * @param key the text by which the recorder finds the entry
     */
    record MeasuredOrder(String id, Order order, Disruption disruption, String key) {}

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

    /**
     * The actions that can interrupt service. Equal actions share one entry, like the repetitions of a fault. A step at a fixed time has
     * its own entry if it stays in its region while an equal step is a failback.
     */
    static List<MeasuredOrder> of(Scenario scenario) {
        List<String> ids = new ArrayList<>();
        scenario.faults().forEach(each -> ids.add(each.id()));
        OrderTypes types = new OrderTypes(scenario);
        List<MeasuredOrder> all = new ArrayList<>();
        List<ScheduledOrder> steps = scenario.around().operations();
        List<Order> orders = orders(scenario); // The steps come first.
        for (int index = 0; index < orders.size(); index++) {
            Order order = orders.get(index);
            ScheduledOrder step = index < steps.size() ? steps.get(index) : null;
            Disruption shared = REGIONAL.contains(order.action()) ? types.of(order) : Disruption.INFRASTRUCTURE;
            boolean apart = shared == Disruption.REGION
                    && step != null
                    && step.after() == null
                    && types.of(step) == Disruption.INFRASTRUCTURE;
            String key = apart ? key(step) : order.toString();
            if (canInterrupt(order) && all.stream().noneMatch(each -> each.key.equals(key))) {
                all.add(new MeasuredOrder(newId(order, ids), order, apart ? Disruption.INFRASTRUCTURE : shared, key));
            }
        }
        return all;
    }

    /** Returns the key of an entry that measures only one step. */
    static String key(ScheduledOrder step) {
        return ResponseRule.timedOrder(step.order().toString(), step.atNanos());
    }

    private static String newId(Order order, List<String> taken) {
        String id = order.action();
        for (int number = 2; taken.contains(id); number++) {
            id = order.action() + "-" + number;
        }
        taken.add(id);
        return id;
    }
}
