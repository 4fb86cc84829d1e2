package dsqlsim.service;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** A task for an operator: an action of the language and its parameters by name. */
public record Order(String action, Map<String, String> parameters) {
    public static final String SPLIT = "split";

    public static final String SHARD = "shard";

    /** The parameter that names the region an action is about. */
    public static final String REGION = "region";

    public Order {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    /** The region it is about: the one it names, or the one that it goes to. */
    public String region() {
        return parameters.getOrDefault(REGION, parameters.get("to"));
    }

    /** True if it makes a DSQL cluster larger. Such an order is no response to a fault. */
    public boolean resizes() {
        return action.equals("split") || action.equals("add-replica");
    }

    /** Returns true if the order moves only traffic, and leaves the database as it is. */
    public boolean movesTraffic() {
        return action.equals("take-out") || action.equals("put-back");
    }

    /** As one would say it: {@code peer us-east-1 with us-east-2}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(action);
        parameters.forEach((name, value) ->
                text.append(name.equals(REGION) ? " " : " " + name + " ").append(value));
        return text.toString();
    }

    /**
     * One entry of a scenario's operations.
     *
     * @param atNanos its time; for a step that waits for another, the earliest possible time
     * @param line where the scenario says so
     * @param id the name by which later steps wait for it; null without one
     * @param after the id of the step, or the name of the monitor, whose action must complete first; null for a step at a fixed time
     * @param delayNanos the time from that completion to this step
     */
    public record ScheduledOrder(long atNanos, Order order, int line, String id, String after, long delayNanos) {
        /** A step at a fixed time, for which no other step waits. */
        public ScheduledOrder(long atNanos, Order order, int line) {
            this(atNanos, order, line, null, null, 0);
        }

        /** Returns this step at a later time. */
        public ScheduledOrder delayed(long nanos) {
            return new ScheduledOrder(atNanos + nanos, order, line, id, after, delayNanos);
        }

        /** The same step with another action. */
        public ScheduledOrder with(Order other) {
            return new ScheduledOrder(atNanos, other, line, id, after, delayNanos);
        }
    }

    /** Returns true if an order splits a shard or a partition, whichever the noun names. */
    public static boolean splits(Order order, String noun) {
        return order.action().equals(SPLIT) && order.parameters().containsKey(noun);
    }
}
