package dsqlsim.workload;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Finds out whether a pool would have lent a closed connection if it checked ages only on release. Such a pool lends its connections in
 * turn, so it renews an expired one within as many uses as it has connections.
 */
final class IdleExpiries {
    /** An expired connection that such a pool would still hold, until the count of uses reaches {@code renewedByUse}. */
    private record Expired(long openedAtNanos, long serverMaxAgeNanos, long renewedByUse) {}

    private final Deque<Expired> held = new ArrayDeque<>();
    private long uses;

    /** Records a connection that expired while it was idle. */
    void onExpiry(long openedAtNanos, long serverMaxAgeNanos, int poolSize) {
        if (held.size() < poolSize) {
            held.add(new Expired(openedAtNanos, serverMaxAgeNanos, uses + poolSize));
        }
    }

    /** Records a use of the pool. Returns true if the server would have closed one of its connections by now. */
    boolean onUse(long nowNanos) {
        uses++;
        Expired oldest = held.peek();
        while (!held.isEmpty() && held.peek().renewedByUse <= uses) {
            held.remove();
        }
        return oldest != null && nowNanos - oldest.openedAtNanos >= oldest.serverMaxAgeNanos;
    }
}
