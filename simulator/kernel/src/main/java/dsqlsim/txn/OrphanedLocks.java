package dsqlsim.txn;

import java.util.List;

/**
 * The row locks of a transaction whose client is dead or unreachable.
 *
 * @param plan the transaction
 * @param accesses the number of its accesses whose locks it holds or awaits
 * @param locksReads true if plain reads take shared locks
 * @param setting the parameter that ends its session; null if none does
 * @param timeoutNanos the value of that parameter; {@code Long.MAX_VALUE} if the session is never ended
 * @param idleSinceNanos the time from which that timeout counts
 */
public record OrphanedLocks(
        Plan plan, int accesses, boolean locksReads, String setting, long timeoutNanos, long idleSinceNanos) {
    /** The parameters whose timers release such locks. */
    public static final List<String> TIMEOUTS =
            List.of("engine.keepalive", "self-managed.keepalive", "aurora-global.forwarding-idle");
}
