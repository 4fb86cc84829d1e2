package dsqlsim.kernel.internal;

import dsqlsim.kernel.Distribution;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The recovery timers that a run has started. Reports take the settings that they name from here. */
public final class TimerLog {
    private static final int KEPT_MAX = 10_000;

    /** Requests are counted by their start, so an outage can end this long before its last timer. */
    private static final long TOLERANCE_NANOS = 1_000_000_000L;

    /** One start of a timer, with its sampled length. */
    public record StartedTimer(TimerSetting setting, long nanos, long dueNanos) {}

    private final LongSupplier clock;
    private final List<StartedTimer> started = new ArrayList<>();

    public TimerLog(LongSupplier clock) {
        this.clock = clock;
    }

    /** Samples a timer that starts now, and returns its length. */
    public long start(TimerSetting setting, long key) {
        long nanos = setting.length().sample(key);
        if (started.size() < KEPT_MAX) {
            started.add(new StartedTimer(setting, nanos, clock.getAsLong() + nanos));
        }
        return nanos;
    }

    /** Logs a step of a fixed length that starts now, and returns that length. */
    public long start(String id, long nanos) {
        start(new TimerSetting(id, Distribution.constant(nanos)), 0);
        return nanos;
    }

    /** Returns the timers of some settings that were due in an interval, the longest first. Only the last one of each setting counts. */
    public List<StartedTimer> dueIn(long fromNanos, long toNanos, Predicate<String> ids) {
        Map<String, StartedTimer> last = new LinkedHashMap<>();
        for (StartedTimer each : started) {
            if (each.dueNanos >= fromNanos
                    && each.dueNanos - TOLERANCE_NANOS <= toNanos
                    && ids.test(each.setting.id())) {
                last.merge(each.setting.id(), each, (one, other) -> one.dueNanos > other.dueNanos ? one : other);
            }
        }
        return last.values().stream()
                .sorted(Comparator.comparingLong(each -> -each.nanos))
                .toList();
    }
}
