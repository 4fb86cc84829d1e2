package dsqlsim.workload;

import dsqlsim.kernel.TimerLog;
import dsqlsim.kernel.TimerLog.StepWait;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The times at which the time limits of one workload made its clients give up a connection. */
public final class FiredTimers {
    public static final String TIMEOUT = "timeout";
    public static final String DEADLINE = "deadline";
    public static final String DEAD_AFTER = "connections.dead-after";
    public static final String CONNECT_TIMEOUT = "connections.connect-timeout";
    public static final String VALIDATION = "connections.validation-timeout";

    /** The limit of a driver or proxy that monitors its server. It is a model parameter, and no key of the workload. */
    public static final String DRIVER_DETECT = "aurora.driver-detect";

    private static final long TICK_NANOS = 100_000_000L;

    /** By setting, one bit for each tick in which it fired. This needs no limit on the number of entries. */
    private final Map<String, BitSet> ticks = new LinkedHashMap<>();

    /** The waits that a limit ended because their server could not answer. Logging a wait does not read the clock. */
    private final TimerLog onDeadServers = new TimerLog(() -> 0);

    /** Notes that a limit has ended a wait that began at {@code sinceNanos}. */
    public void fired(String setting, boolean serverIsDead, long sinceNanos, long now) {
        if (serverIsDead) {
            onDeadServers.waited(setting, "the wait for a dead server", TimerLog.REQUEST, sinceNanos, now);
        }
        ticks.computeIfAbsent(setting, any -> new BitSet()).set(tick(now));
    }

    /** Returns the waits for dead servers that overlap an interval, the longest overlap first. */
    public List<StepWait> waitsForDeadServers(long fromNanos, long toNanos) {
        return onDeadServers.waitsIn(fromNanos, toNanos);
    }

    /** Returns the settings that fired in an interval. */
    public Stream<String> between(long fromNanos, long toNanos) {
        return ticks.keySet().stream().filter(each -> {
            int next = ticks.get(each).nextSetBit(tick(fromNanos));
            return next >= 0 && next <= tick(toNanos);
        });
    }

    private static int tick(long nanos) {
        return (int) Math.min(Integer.MAX_VALUE - 1L, nanos / TICK_NANOS);
    }
}
