package dsqlsim.alternative.locking;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Counts the sessions whose clients left while they waited for a lock or a commit. The model ends such a session at once. A real one keeps its
 * connection slot until the wait ends, unless the client cancels its statement. Only a doubt uses the count.
 */
final class AbandonedSessions {
    private final Instance instance;

    /** For each blocking transaction or schema change, the latest times at which its abandoned waiters reach their lock timeout. */
    private final Map<Object, PriorityQueue<Long>> byBlocker = new LinkedHashMap<>();

    /** The number of all waiters. It is exact before {@link #nextTimeoutNanos}. */
    private int total;

    private long nextTimeoutNanos = Long.MAX_VALUE;

    /** The time of the last connection that the present abandoned sessions could have excluded; -1 without one. */
    private long lastRefusalNanos = -1;

    AbandonedSessions(Instance instance) {
        this.instance = instance;
    }

    /** Counts a session whose client gives up its transaction, if it waits. The abandoned sessions behind it then wait for its blocker. */
    void add(SqlSession session) {
        Object blocker = blocker(session);
        if (blocker == null || Double.isInfinite(instance.config.maxConnections)) {
            return;
        }
        if (count() == 0) {
            lastRefusalNanos = -1;
        }
        PriorityQueue<Long> behind = byBlocker.remove(session);
        PriorityQueue<Long> waiters = byBlocker.computeIfAbsent(blocker, key -> new PriorityQueue<>());
        if (behind != null) {
            waiters.addAll(behind);
        }
        boolean timesOut = !session.commits() && instance.lockLane != null;
        if (count() < instance.config.maxConnections) {
            long timeoutNanos = timesOut ? instance.now() + instance.config.lockTimeout : Long.MAX_VALUE;
            waiters.add(timeoutNanos);
            total++;
            nextTimeoutNanos = Math.min(nextTimeoutNanos, timeoutNanos);
        } else if (waiters.isEmpty()) {
            byBlocker.remove(blocker);
        }
    }

    /** Notes a connection that a real server could refuse. Returns the nanoseconds since the previous one of the same backlog, or 0. */
    long noteRefusal() {
        long nanos = lastRefusalNanos < 0 ? 0 : instance.now() - lastRefusalNanos;
        lastRefusalNanos = instance.now();
        return nanos;
    }

    /** Returns null if the session does not wait. A commit blocks its own session. */
    private Object blocker(SqlSession session) {
        if (session.attempt() == null) {
            return null;
        }
        if (session.commits()) {
            return session;
        }
        if (session.waitsForLock()) {
            return session.waitingFor.holders.stream()
                    .filter(each -> each != session)
                    .findFirst()
                    .orElse(null);
        }
        return instance.tableLocks.queuedBehind(session);
    }

    /** Ends the waits for a transaction or a schema change. */
    void release(Object blocker) {
        PriorityQueue<Long> waiters = byBlocker.isEmpty() ? null : byBlocker.remove(blocker);
        if (waiters != null) {
            total -= waiters.size();
        }
    }

    void clear() {
        byBlocker.clear();
        total = 0;
    }

    int count() {
        if (instance.now() >= nextTimeoutNanos) {
            nextTimeoutNanos = Long.MAX_VALUE;
            for (PriorityQueue<Long> waiters : byBlocker.values()) {
                while (!waiters.isEmpty() && waiters.peek() <= instance.now()) {
                    waiters.remove();
                    total--;
                }
                nextTimeoutNanos = waiters.isEmpty() ? nextTimeoutNanos : Math.min(nextTimeoutNanos, waiters.peek());
            }
        }
        return total;
    }
}
