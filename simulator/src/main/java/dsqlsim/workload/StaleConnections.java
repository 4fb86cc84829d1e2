package dsqlsim.workload;

import dsqlsim.event.EventTypes;
import dsqlsim.workload.PoolSlots.Slot;
import java.util.ArrayList;
import java.util.List;

/** Reports the connections that a pool holds although they are dead or read-only, and names the setting that is responsible. */
final class StaleConnections {
    /** A shorter wait on a dead connection is ordinary failure detection, and is not reported. */
    private static final long LONG_WAIT_NANOS = 20_000_000_000L;

    private static final long SECOND_NANOS = 1_000_000_000L;

    private final ClientSide at;
    private final PoolSlots slots;
    private long refusedWrites;
    private long longestWaitNanos;

    StaleConnections(ClientSide at, PoolSlots slots) {
        this.at = at;
        this.slots = slots;
    }

    /** An attempt has ended with an answer. */
    void released(Slot slot) {
        if (slot.connection.refusedWrite) {
            slot.connection.refusedWrite = false;
            slot.readOnly = true;
            refusedWrites++;
        }
    }

    /** A connection leaves the pool. */
    void closing(Slot slot) {
        long waited = deadWaitNanos(slot);
        if (waited > LONG_WAIT_NANOS) {
            longestWaitNanos = Math.max(longestWaitNanos, waited);
            note(EventTypes.DEAD_CONNECTION_CLOSED, "after " + waited / SECOND_NANOS + " s");
        } else if (slot.readOnly) {
            note(EventTypes.READ_ONLY_CONNECTION_CLOSED, null);
        }
        slot.readOnly = false;
    }

    private void note(String type, String detail) {
        at.observer().noted(type, at.spec().name(), detail, at.now());
    }

    private long deadWaitNanos(Slot slot) {
        return slot.transaction != null && slot.connection.silent ? at.now() - slot.grantedAt : 0;
    }

    /** True if a setting of the pool keeps a bad connection in use now, and a timer will remove it. */
    boolean expirePending() {
        WorkloadSpec.ConnectionsSpec spec = at.spec().connections();
        if (spec.policy().deadAfterNanos() == PoolPolicy.NETWORK
                && !spec.policy().keepsReadOnly()) {
            return false;
        }
        for (int i = 0; i < slots.count(); i++) {
            Slot slot = slots.get(i);
            if (deadWaitNanos(slot) > 0 || (slot.readOnly && spec.maxAgeNanos() != WorkloadSpec.NONE)) {
                return true;
            }
        }
        return false;
    }

    /** True if a transaction has been waiting on a dead connection for long. */
    boolean hangs() {
        return currentWaitNanos() > LONG_WAIT_NANOS;
    }

    private long currentWaitNanos() {
        long longest = 0;
        for (int i = 0; i < slots.count(); i++) {
            longest = Math.max(longest, deadWaitNanos(slots.get(i)));
        }
        return longest;
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (refusedWrites > 0) {
            warnings.add(at.spec().name() + ": the pool kept connections to a read-only instance, which refused "
                    + refusedWrites + " of its write attempts (SQLSTATE 25006). Set connections.on-read-only to"
                    + " reconnect, lower connections.max-age, or use a topology-aware driver.");
        }
        long waited = Math.max(longestWaitNanos, currentWaitNanos());
        if (waited > LONG_WAIT_NANOS) {
            warnings.add(at.spec().name() + ": transactions waited up to " + waited / SECOND_NANOS
                    + " s on dead connections. Set a shorter timeout or connections.dead-after.");
        }
        return warnings;
    }
}
