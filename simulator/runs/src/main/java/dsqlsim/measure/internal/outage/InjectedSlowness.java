package dsqlsim.measure.internal.outage;

import static dsqlsim.measure.internal.counts.OutageRules.RULES;

import dsqlsim.measure.internal.counts.FaultWindows;
import dsqlsim.measure.internal.counts.FaultWindows.Injection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Keeps the slowness that a fault injects from counting as steady service. A request that meets such a fault is judged against the steady
 * latency just before the injection. Only a longer path or a surge can set a higher level while the fault lasts.
 */
final class InjectedSlowness {
    static final long UNLIMITED = Long.MAX_VALUE;

    /** A fault that delays no request for this long is not the cause of the slowness that a later surge brings. */
    private static final long HARMLESS_AFTER_NANOS = RULES.lastingNanos() / 3;

    private final OperationLog log;
    private final FaultWindows windows;

    /** Selects the rare kinds of request that did not occur before the faults. They may always be slow, so the other kinds decide. */
    private final IntPredicate unknownKinds;

    /** By the time of an injection: the limit of the slow service just before it. Looked up, never iterated. */
    private final Map<Long, Long> limitsBefore = new HashMap<>();

    /** By the time of an injection: the start of the first request that it made late. Looked up, never iterated. */
    private final Map<Long, Long> firstDelays = new HashMap<>();

    InjectedSlowness(OperationLog log, FaultWindows windows, IntPredicate unknownKinds) {
        this.log = log;
        this.windows = windows;
        this.unknownKinds = unknownKinds;
    }

    /** Records that service was slow but steady just before an injection, and that requests could take {@code limitNanos}. */
    void steadyBefore(Injection injection, long limitNanos) {
        limitsBefore.put(injection.at(), limitNanos);
    }

    /** Returns the limit of the slow service before some injections; 0 unless all of them began during such service. */
    long limitBefore(List<Injection> injections) {
        return injections.stream().mapToLong(this::limitBefore).min().orElse(0);
    }

    /**
     * Returns the highest latency that can be steady service, as far as a late success shows. Call it in the order of the requests,
     * because it records the first request that each fault delayed.
     */
    long allowedNanos(long number) {
        if (log.distant(number) || unknownKinds.test(log.kind(number))) {
            return UNLIMITED;
        }
        long start = log.start(number);
        long allowedNanos = UNLIMITED;
        for (Injection each : windows.slowing(start, log.end(number))) {
            if (!surgeExplains(each, start)) {
                allowedNanos = Math.min(allowedNanos, limitBefore(each));
                if (log.end(number) - start > limitBefore(each)) {
                    firstDelays.putIfAbsent(each.at(), start);
                }
            }
        }
        return allowedNanos;
    }

    private long limitBefore(Injection injection) {
        return limitsBefore.getOrDefault(injection.at(), 0L);
    }

    /** Returns true if there is a surge or its backlog at a time, and a slowing fault is mild or was harmless until that surge. */
    private boolean surgeExplains(Injection slowing, long time) {
        long firstDelay = firstDelays.getOrDefault(slowing.at(), FaultWindows.NEVER);
        return windows.surges(time - RULES.lastingNanos(), time).stream()
                .anyMatch(surge -> windows.isMild(slowing)
                        || (surge.at() - slowing.at() >= HARMLESS_AFTER_NANOS && surge.at() <= firstDelay));
    }
}
