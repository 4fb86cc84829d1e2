package dsqlsim.workload.internal;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The times at which the time limits of one workload made its clients give up a connection. */
public final class FiredTimers {
    public static final String TIMEOUT = "timeout";
    public static final String DEADLINE = "deadline";
    public static final String DEAD_AFTER = "connections.dead-after";
    public static final String CONNECT_TIMEOUT = "connections.connect-timeout";
    public static final String VALIDATION = "connections.validation-timeout";

    private static final long TICK_NANOS = 100_000_000L;

    /** By setting, one bit for each tick in which it fired. This needs no limit on the number of entries. */
    private final Map<String, BitSet> ticks = new LinkedHashMap<>();

    public void fired(String setting, long now) {
        ticks.computeIfAbsent(setting, any -> new BitSet()).set(tick(now));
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
