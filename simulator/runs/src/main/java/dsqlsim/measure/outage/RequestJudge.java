package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.outage.ServiceOutage.Detector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Judges the requests of one series in a single pass, in the order of their start, and counts them in a grid. It also finds the exact
 * edges of each lapse: a stretch of requests whose windows are not good. A request is judged once every request of its window has ended
 * or is late.
 */
final class RequestJudge {
    private static final long NEVER = FaultWindows.NEVER;
    private static final long NONE = -1;
    private static final long ENDLESS = Long.MAX_VALUE;
    /** The last, incomplete window shows a recovery if this many of its requests would have failed without one. */
    private static final int CONVINCING = 3;

    /**
     * The parameters of the search.
     *
     * @param share a window is good if this share of the usual is served
     * @param endsAtEvidence true if an outage ends with its last unserved request instead of the next served one
     * @param onDemand true for connection attempts, which stop once the pool has enough connections
     */
    record SearchRules(
            LatencyLimits limits, long windowNanos, double share, boolean endsAtEvidence, boolean onDemand) {}

    /** A lapse, with the requests of the series before it. */
    record Lapse(ServiceOutage outage, Sample before) {
        /** Returns the requests between an earlier lapse and this one. */
        Sample requestsSince(Lapse earlier) {
            return before.minus(earlier.before).minus(earlier.outage.sample());
        }
    }

    private final OperationLog log;
    private final FaultWindows windows;
    private final SearchRules rules;
    final LatencyLimits limits;
    final SlowPeriods slow;
    private final ServiceGrid grid;
    private final Consumer<ServiceOutage> listener;
    private final Sample baseline;
    private final double needed;
    private final long firstNumber;
    private final long firstInjection;
    private final List<ServiceOutage> lapses = new ArrayList<>();

    /** The lapses, and the longer ones that the run without faults may still prove. */
    private final List<Lapse> candidates = new ArrayList<>();
    /** The requests of the last seconds before the first fault. */
    private Sample recent = Sample.EMPTY;

    private long runEnd = NEVER;
    /** The number of the request that is judged next. */
    private long next;
    /** The start of the current lapse; {@link #NONE} without one. */
    private long begun = NONE;

    /** The requests judged so far, and those of them that were unserved. */
    private long requests;

    private long unserved;
    /** The same counts at the start of the current lapse. */
    private Sample beforeCurrent = Sample.EMPTY;

    private long lastEvidence;
    /** The requests that were judged to be unserved and are still open. */
    private long waiting;
    /** The start of the last request that was judged to be served. */
    private long lastServed = NONE;
    /** The window of the next request is counted up to, but not including, this number. */
    private long countedTo;

    private long counted;
    private long served;

    /** {@code listener} receives each lapse when it ends. */
    RequestJudge(
            OperationLog log,
            Sample baseline,
            FaultWindows windows,
            SearchRules rules,
            SlowPeriods slow,
            ServiceGrid grid,
            Consumer<ServiceOutage> listener) {
        this.log = log;
        this.baseline = baseline;
        this.windows = windows;
        this.rules = rules;
        this.limits = rules.limits;
        this.slow = slow;
        this.grid = grid;
        this.listener = listener;
        this.needed = rules.share * (1 - baseline.share());
        this.firstNumber = log.first();
        this.firstInjection = windows.next(0);
        this.next = firstNumber;
    }

    ServiceGrid grid() {
        return grid;
    }

    /** Returns those stalls of the series that count by this judge's rules. The run must be over. */
    List<Stall> stalls(StallFinder finder) {
        return finder.stalls(windows, limits.marginNanos, slow, runEnd);
    }

    /** The requests that describe the system without faults: the last ones before the first fault if those mostly failed. */
    Sample normal() {
        return recent.mostlyUnserved() && recent.share() > baseline.share() ? recent : baseline;
    }

    /** The number of the oldest request that is still needed. */
    long needs() {
        return next - 1;
    }

    /** Judges all requests that can be judged now. */
    void advance(long now) {
        long before = Math.min(now - lagNanos(), slow.advance(now) - rules.windowNanos);
        while (next < log.next() && log.start(next) < before) {
            judge(now);
        }
    }

    /** A request has ended. If it was judged while it was open, it was counted as unserved. */
    void ended(long number, long start, long waitEnd, boolean succeeded) {
        if (number >= firstNumber && number < next) {
            waiting--;
            lastEvidence = Math.max(lastEvidence, waitEnd);
            grid.ended(start, waitEnd, succeeded);
        }
    }

    /** Judges the remaining requests, once. An open outage ends with its last request if that succeeded or {@code workingAt} is later. */
    void finish(long end, long workingAt) {
        if (runEnd != NEVER) {
            return;
        }
        runEnd = end;
        slow.advance(Long.MAX_VALUE);
        while (next < log.next()) {
            judge(end);
        }
        if (begun != NONE) {
            boolean over = evidence() < (log.succeeded(next - 1) ? end : workingAt) - 2 * limits.withinNanos;
            add(over ? evidence() : NEVER, over ? earliestEnd(next, evidence()) : NEVER);
        }
        grid.finish(end);
    }

    /** Returns the lapses that chance does not explain, in order. The run must be over. */
    List<Lapse> provenLapses(Sample usual, Predicate<ServiceOutage> needsFault) {
        return candidates.stream()
                .filter(each -> each.outage.sample().worseThan(usual) && needsFault.test(each.outage))
                .toList();
    }

    /** True if a time lies in an outage. It must have been judged {@link #settledNanos} ago. */
    boolean cover(long time) {
        for (int i = lapses.size() - 1; i >= 0 && lapses.get(i).to() > time; i--) {
            if (lapses.get(i).from() <= time) {
                return true;
            }
        }
        return begun != NONE && begun <= time;
    }

    /** The time after which it is certain whether a moment lies in an outage. */
    long settledNanos() {
        return RULES.lastingNanos() + lagNanos();
    }

    private long lagNanos() {
        return rules.windowNanos + Math.max(limits.longestNanos(), limits.limitOf(log.longestWorkNanos));
    }

    /** The number of the request that is judged next. */
    long judged() {
        return next;
    }

    private void judge(long now) {
        long number = next;
        long start = log.start(number);
        boolean in = isServed(number);
        if (begun == NONE) {
            if (!in && !isUndecided(number) && !isGood(number)) {
                begun = begin(number);
                beforeCurrent = new Sample(requests, unserved);
                lastEvidence = start;
            }
        } else if (in && isGood(number) && (runEnd - start >= rules.windowNanos || lastWindowConvinces(start))) {
            long end = end(number);
            add(
                    rules.endsAtEvidence || demandEnded(start) ? Math.min(end, evidence()) : end,
                    runEnd - end < rules.windowNanos ? earliestEnd(number, end) : NEVER);
            begun = NONE;
        }
        if (in || !isUndecided(number)) {
            tally(number, in, now);
        }
        lastServed = in ? start : lastServed;
        if (countedTo > number) {
            count(number, -1);
        }
        next++;
    }

    /** True if the lapse's last attempts included a success, after which the pool needed no connection until {@code nextStart}. */
    private boolean demandEnded(long nextStart) {
        return rules.onDemand
                && nextStart - evidence() > RULES.lastingNanos()
                && lastServed > begun
                && evidence() - lastServed < RULES.slowestNanos();
    }

    private void tally(long number, boolean in, long now) {
        long start = log.start(number);
        if (start < firstInjection - limits.withinNanos) {
            recent = recent.plus(new Sample(1, in ? 0 : 1));
        }
        requests++;
        if (!in) {
            unserved++;
            long seen = log.succeeded(number) ? start + delay(number) : Math.min(now, log.end(number));
            lastEvidence = Math.max(lastEvidence, seen);
            waiting += log.open(number) ? 1 : 0;
        }
        if (in) {
            grid.served(start);
        } else {
            grid.unserved(start);
            if (!log.open(number)) {
                grid.ended(start, log.waitEnd(number), log.succeeded(number));
            }
        }
    }

    /** The last time at which a request was seen to be unserved; {@link #NEVER} while one still waits. */
    private long evidence() {
        return waiting > 0 ? NEVER : lastEvidence;
    }

    // ---- single requests

    private boolean isServed(long number) {
        return log.succeeded(number) && isInTime(number, log.end(number));
    }

    /** True if a request is open at the end of the run and not yet late. */
    private boolean isUndecided(long number) {
        return log.open(number) && runEnd != NEVER && isInTime(number, runEnd);
    }

    private boolean isInTime(long number, long end) {
        long nanos = end - log.start(number);
        return !limits.isLate(log, number, nanos) || slow.covers(number, nanos);
    }

    /** The latency of a request beyond the usual. */
    private long delay(long number) {
        return log.succeeded(number)
                ? Math.max(0, log.end(number) - log.start(number) - limits.usualNanos(log, number))
                : ENDLESS;
    }

    // ---- the window of a request: the request and all that start soon after it

    private boolean isGood(long number) {
        if (countedTo < number) {
            countedTo = number;
        }
        long until = log.start(number) + rules.windowNanos;
        while (countedTo < log.next() && log.start(countedTo) < until) {
            count(countedTo++, 1);
        }
        return served >= needed * counted;
    }

    private void count(long number, int by) {
        served += isServed(number) ? by : 0;
        counted += isUndecided(number) ? 0 : by;
    }

    /** True if a good window that the end of the run cuts short is more than luck. */
    private boolean lastWindowConvinces(long start) {
        return served == counted
                && (served * since(beforeCurrent).share() >= CONVINCING || windows.healedWithin(begun, start));
    }

    /** The delays of a window that only moves forward. */
    private final class WindowDelays {
        private final SortedLongs delays = new SortedLongs();
        /** The window holds the requests from this number up to, but not including, {@link #to}. */
        private long from;

        private long to;

        /** The time at which a request would be answered if it waited as long as the required share of its window does. */
        long answered(long number) {
            for (; from < Math.min(number, to); from++) {
                if (!isUndecided(from)) {
                    delays.remove(delay(from));
                }
            }
            from = number;
            long until = log.start(number) + rules.windowNanos;
            for (to = Math.max(to, number); to < log.next() && log.start(to) < until; to++) {
                if (!isUndecided(to)) {
                    delays.add(delay(to));
                }
            }
            int rank = Math.max(0, (int) Math.ceil(needed * delays.size() - 1e-9) - 1);
            return after(number, delays.size() == 0 ? ENDLESS : Math.max(delay(number), delays.get(rank)));
        }
    }

    private long after(long number, long delay) {
        return delay == ENDLESS ? ENDLESS : log.start(number) + delay;
    }

    // ---- lapses

    private long begin(long number) {
        long start = log.start(number);
        long during = windows.next(start);
        if (during < log.end(number) && during - start <= limits.withinNanos) {
            return during;
        }
        long injected = windows.lastLasting(lastServed, start);
        // After a long silence, a request that was only briefly delayed does not show that service was down since the
        // injection.
        boolean brief = start - injected > Math.max(RULES.lastingNanos(), delay(number));
        return injected < 0 || brief ? start : injected;
    }

    /** Returns the end of the lapse before a served request: the earliest time at which a window is answered. */
    private long end(long number) {
        WindowDelays window = new WindowDelays();
        long end = Math.min(window.answered(number - 1), window.answered(number));
        for (long i = number + 1; i < log.next() && log.start(i) < end; i++) {
            if (after(i, delay(i)) < end) {
                end = Math.min(end, window.answered(i));
            }
        }
        return end;
    }

    /** Returns the earliest end that a longer run can find for the lapse before a request. Each request has at least its own delay. */
    private long earliestEnd(long number, long end) {
        long earliest = end;
        for (long i = number - 1; i < log.next() && log.start(i) < earliest; i++) {
            earliest = Math.min(earliest, after(i, delay(i)));
        }
        return Math.max(begun, earliest);
    }

    private Sample since(Sample earlier) {
        return new Sample(requests, unserved).minus(earlier);
    }

    /** Keeps the current lapse if it outlasts the latency margin, and chance does not explain it. No evidence after {@code provenUntil} counts. */
    private void add(long to, long provenUntil) {
        long lastSeen = Math.min(Math.min(evidence(), provenUntil), Math.min(to, runEnd));
        ServiceOutage lapse = new ServiceOutage(begun, to, lastSeen, since(beforeCurrent), Detector.BAD_WINDOWS);
        if (lapse.nanosUntil(runEnd) <= limits.withinNanos) {
            return;
        }
        boolean proven = lapse.sample().worseThan(normal());
        if (proven || lapse.sample().unserved() >= RULES.fewestUnserved()) {
            candidates.add(new Lapse(lapse, beforeCurrent));
        }
        if (proven) {
            lapses.add(lapse);
            if (lapse.ended()) {
                listener.accept(lapse);
            }
        }
    }
}
