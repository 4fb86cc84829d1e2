package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.Period;
import java.util.ArrayList;
import java.util.List;

/**
 * Distinguishes slow service from a stall. During a stall, waiting times fall by one second per second, because all requests are
 * answered when it ends. During slow service they stay level. Late requests that succeed during slow service count as served.
 * A backlog that drains slowly after a stall looks level too, so a request that mostly waited for a connection is never slow service.
 * {@link InjectedSlowness} excludes the slowness that a fault injects.
 */
final class SlowPeriods {
    private static final long CHECK_EVERY_NANOS = 1_000_000_000L;
    /** The most that the median may move between the thirds of a period. A stall moves it by more than six seconds. */
    private static final long LEVEL_NANOS = 2_000_000_000L;

    private static final int FEWEST_LEVEL = 3;

    /**
     * A period of slow service.
     *
     * @param slowedAt the first injection of slowness after the period's first request
     * @param slowedLimitNanos the limit of the requests that meet this injection
     */
    private record SlowPeriod(long from, long to, long limitNanos, long slowedAt, long slowedLimitNanos) {
        boolean covers(long start, long nanos) {
            return from <= start && nanos <= (start + nanos < slowedAt ? limitNanos : slowedLimitNanos);
        }
    }

    private final OperationLog log;
    private final LatencyLimits limits;
    private final FaultWindows windows;
    private final InjectedSlowness injected;
    private final long windowNanos;
    private final long periodNanos;
    /** By kind: a request that took this long ran into its timeout. Null if slow requests never count as served. */
    private final long[] timeouts;

    private final List<SlowPeriod> periods = new ArrayList<>();

    /** The times of all periods so far, joined where they overlap. */
    private final List<Period> history = new ArrayList<>();

    /** The number of the first request that may still start a period. */
    private long next;

    private long nextCheck;

    SlowPeriods(
            OperationLog log,
            LatencyLimits limits,
            FaultWindows windows,
            InjectedSlowness injected,
            long windowNanos,
            long[] timeouts) {
        this.log = log;
        this.limits = limits;
        this.windows = windows;
        this.injected = injected;
        this.windowNanos = windowNanos;
        this.periodNanos = Math.max(RULES.lastingNanos(), Math.min(windowNanos, 6 * RULES.lastingNanos()));
        this.timeouts = timeouts;
        this.next = log.first();
    }

    /** Examines the requests that can be classified now. Returns the start time before which all of them are. */
    long advance(long now) {
        if (timeouts == null) {
            return Long.MAX_VALUE;
        }
        for (; next < log.next(); next++) {
            long start = log.start(next);
            long timeout = timeouts[log.kind(next)];
            if (log.open(next) && now - start < timeout) {
                return start;
            }
            long allowedNanos =
                    start >= nextCheck && isLateSuccess(next) ? injected.allowedNanos(next, periodNanos + timeout) : 0;
            if (allowedNanos > 0 && log.end(next) - start <= allowedNanos) {
                if (now - start < periodNanos + timeout) {
                    return start;
                }
                check(start, allowedNanos);
            }
        }
        return Long.MAX_VALUE;
    }

    /** True if a request that took so long belongs to slow service. */
    boolean covers(long number, long nanos) {
        long start = log.start(number);
        // The requests that are open when a run ends cannot form a period. They continue a period that is recent
        // enough.
        long after = log.open(number) && !periods.isEmpty()
                ? Math.min(start, start + nanos - periods.get(periods.size() - 1).limitNanos)
                : start;
        for (int i = periods.size() - 1; i >= 0 && periods.get(i).to > after; i--) {
            if (periods.get(i).covers(start, nanos)) {
                return nanos < timeouts[log.kind(number)] && !log.queued(number);
            }
        }
        return false;
    }

    /** Returns the highest latency that counts as slow service for a request that starts around a time; 0 if service is not slow. */
    long limitAt(long time) {
        long limitNanos = 0;
        for (int i = periods.size() - 1; i >= 0 && periods.get(i).to > time; i--) {
            if (periods.get(i).from <= time + CHECK_EVERY_NANOS) {
                limitNanos = Math.max(limitNanos, periods.get(i).limitNanos);
            }
        }
        return limitNanos;
    }

    /** Returns the times of slow service so far. */
    List<Period> history() {
        return List.copyOf(history);
    }

    /** True if service was slow during a gap between successes, or if a kind that the baseline lacks usually takes about as long. */
    boolean mayExplainGap(Period gap) {
        return history.stream().anyMatch(gap::overlaps) || isUsualForUnseenKind(gap);
    }

    /** Returns true if a kind that the baseline lacks usually takes about as long as a wait. */
    boolean isUsualForUnseenKind(Period wait) {
        return wait.nanos() <= RULES.latencySpread() * limits.longestUnseenNanos();
    }

    private boolean isLateSuccess(long number) {
        long nanos = log.end(number) - log.start(number);
        int kind = log.kind(number);
        return log.succeeded(number)
                && !log.queued(number)
                && limits.isLate(log, number, nanos)
                && nanos < timeouts[kind];
    }

    private void check(long from, long allowedNanos) {
        nextCheck = from + CHECK_EVERY_NANOS;
        long to = from + periodNanos;
        if (windows.repeatsWithin(from, to) || stallsAgain(to)) {
            return; // Repeated stalls would look level.
        }
        long lowest = Long.MAX_VALUE;
        long highest = 0;
        for (int third = 0; third < 3; third++) {
            long median = medianOfLate(from + third * periodNanos / 3, from + (third + 1) * periodNanos / 3);
            lowest = Math.min(lowest, median);
            highest = Math.max(highest, median);
        }
        if (lowest == 0) {
            lowest = levelOfAll(from, to);
            highest = lowest;
        }
        long beforeNanos = injected.limitBefore(windows.slowing(from, to));
        if (isLevel(lowest, highest)) {
            add(from, to, lowest, allowedNanos);
        } else if (highest <= beforeNanos && isLevel(lowest, beforeNanos / RULES.latencySpread())) {
            // Service is still slow, and a fault has raised the latency by no more than the level before it allows.
            add(from, to, beforeNanos / RULES.latencySpread(), allowedNanos);
        }
    }

    /**
     * Returns true if the next request and those of its kind show repeated stalls before a time: late ones alternate with much faster
     * ones, and none overtakes a late one. Slow service has no fast requests, or serves them beside the slow ones.
     */
    private boolean stallsAgain(long to) {
        long stalledUntil = log.end(next);
        long waitNanos = stalledUntil - log.start(next);
        boolean resumed = false;
        boolean again = false;
        for (long i = next + 1; i < log.next() && log.start(i) < to; i++) {
            if (log.kind(i) != log.kind(next) || !log.succeeded(i)) {
                continue;
            }
            if (log.end(i) < stalledUntil - waitNanos / RULES.latencySpread()) {
                return false;
            }
            long nanos = log.end(i) - log.start(i);
            if (!isLateSuccess(i)) {
                resumed |= RULES.latencySpread() * nanos < waitNanos;
            } else if (log.start(i) >= stalledUntil) {
                again |= resumed;
                stalledUntil = log.end(i);
                waitNanos = nanos;
            }
        }
        return again;
    }

    private static boolean isLevel(long lowest, long highest) {
        return highest - lowest < Math.min(LEVEL_NANOS, lowest / 2);
    }

    private void add(long from, long to, long levelNanos, long allowedNanos) {
        long limitNanos = Math.min(allowedNanos, RULES.latencySpread() * levelNanos);
        List<Injection> later = windows.slowing(from, to + limitNanos).stream()
                .filter(each -> each.at() > log.end(next))
                .toList();
        long slowedAt = later.isEmpty() ? FaultWindows.NEVER : later.get(0).at();
        long beforeNanos = later.isEmpty() ? 0 : RULES.latencySpread() * levelBefore(slowedAt, levelNanos);
        if (beforeNanos > 0) {
            later.forEach(each -> injected.steadyBefore(each, Math.min(limitNanos, beforeNanos)));
        }
        periods.add(new SlowPeriod(from, to, limitNanos, slowedAt, injected.limitBefore(later)));
        boolean continues =
                !history.isEmpty() && history.get(history.size() - 1).to() >= from;
        history.add(new Period(continues ? history.remove(history.size() - 1).from() : from, to));
    }

    /**
     * Returns the median latency of the late successes just before an injection; 0 without any. Only those count that started after the
     * period's first request had ended, because the requests that wait for one stall have no such order.
     */
    private long levelBefore(long injectedAt, long levelNanos) {
        long to = injectedAt - levelNanos;
        return medianOfLate(Math.max(log.end(next), to - Math.max(windowNanos, levelNanos)), to);
    }

    /**
     * Returns the median latency of a period in which all requests were about equally slow; otherwise 0. Rare requests can leave a third
     * of a period without a late one. They must span more time than one stall could delay.
     */
    private long levelOfAll(long from, long to) {
        SortedLongs all = new SortedLongs();
        long span = 0;
        for (long i = next; i < log.next() && log.start(i) < to; i++) {
            if (log.succeeded(i) && !log.queued(i)) {
                all.add(log.end(i) - log.start(i));
                span = log.start(i) - from;
            }
        }
        long shortest = all.get(0);
        long longest = all.get(all.size() - 1);
        boolean spread = all.size() >= FEWEST_LEVEL && span > Math.max(longest, periodNanos / 3);
        boolean level = longest - shortest < Math.min(LEVEL_NANOS, shortest) && !windows.healedWithin(from, to);
        return spread && level ? all.get((all.size() - 1) / 2) : 0;
    }

    /** The median latency of the late successes that started in an interval; 0 without any. */
    private long medianOfLate(long from, long to) {
        SortedLongs late = new SortedLongs();
        for (long i = next; i < log.next() && log.start(i) < to; i++) {
            if (log.start(i) >= from && isLateSuccess(i)) {
                late.add(log.end(i) - log.start(i));
            }
        }
        return late.size() == 0 ? 0 : late.get((late.size() - 1) / 2);
    }
}
