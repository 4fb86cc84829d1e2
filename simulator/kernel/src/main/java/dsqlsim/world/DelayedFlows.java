package dsqlsim.world;

import java.util.LinkedHashMap;
import java.util.Map;

/** The client connections of one link that a fault has delayed. Each keeps its own order, and delays no other. */
final class DelayedFlows {
    private static final int SPARE_ENTRIES = 64;

    /** By connection, the arrival time of its last delayed message. */
    private final Map<Object, Long> lastArrivals = new LinkedHashMap<>();

    private long latestNanos;
    private int pruneAtSize = SPARE_ENTRIES;

    /** Returns the arrival time of a message, behind the delayed messages of its connection. */
    long behind(Object flow, long arrival) {
        return arrival >= latestNanos ? arrival : Math.max(arrival, lastArrivals.getOrDefault(flow, 0L));
    }

    /** Records a delayed message, and returns its arrival time. */
    long delay(Object flow, long now, long arrival) {
        if (lastArrivals.size() >= pruneAtSize) {
            lastArrivals.values().removeIf(each -> each < now);
            pruneAtSize = 2 * lastArrivals.size() + SPARE_ENTRIES;
        }
        latestNanos = Math.max(latestNanos, arrival);
        return lastArrivals.merge(flow, arrival, Math::max);
    }
}
