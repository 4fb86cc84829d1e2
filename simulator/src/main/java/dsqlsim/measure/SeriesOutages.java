package dsqlsim.measure;

import dsqlsim.measure.Baseline.LatencyLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the outages of one series of requests in a single pass, in the order of their start. docs/RESULTS.md defines them.
 *
 * <p>A request is judged once every request of its window has ended or is late.
 */
final class SeriesOutages {
    /** The end of an outage that outlasts the run. */
    static final long NEVER = FaultWindows.NEVER;

    /** Outages that are less than this apart are joined. */
    static final long APART_NANOS = 10_000_000_000L;

    private static final long NONE = -1;
    private static final long ENDLESS = Long.MAX_VALUE;
    /** A gap between requests is a silence if it is longer than this fraction of a window. */
    private static final int SILENT = 4;
    /** The last, incomplete window shows a recovery if this many of its requests would have failed without one. */
    private static final int CONVINCING = 3;
    /** A system counts as failing before the fault only with at least this many unserved requests. */
    private static final int FAILING_FEWEST = 5;

    /**
     * An outage with its requests.
     *
     * @param lastEvidence the last time at which a request was seen to be unserved
     */
    record Absence(long from, long to, Sample sample, long lastEvidence) {
        Absence(long from, long to) {
            this(from, to, Sample.EMPTY, to);
        }

        long nanos() {
            return to == NEVER ? NEVER : to - from;
        }
    }

    /**
     * The parameters of the search.
     *
     * @param share a window is good if this share of the usual is served
     * @param endsAtEvidence true if an outage ends with its last unserved request instead of the next served one
     */
    record SearchRules(LatencyLimits limits, long windowNanos, double share, boolean endsAtEvidence) {}

    private final OperationLog log;
    private final FaultWindows windows;
    private final SearchRules rules;
    private final LatencyLimits limits;
    private final SlowPeriods slow;
    private final ServiceGrid grid;
    private final Consumer<Absence> listener;
    private final Sample baseline;
    private final double needed;
    private final long lagNanos;
    private final long firstNumber;
    private final long firstInjection;
    /** The silences within outages. */
    private final List<Absence> silences = new ArrayList<>();

    private final List<Absence> outages = new ArrayList<>();
    /** The requests of the last seconds before the first fault. */
    private Sample recent = Sample.EMPTY;

    private long runEnd = NEVER;
    /** The number of the request that is judged next. */
    private long next;
    /** The start of the current outage; {@link #NONE} without one. */
    private long begun = NONE;

    /** The requests judged so far, and those of them that were unserved. */
    private long requests;

    private long unserved;
    /** The same counts at the start of the current outage, and at the start of the last one in the list. */
    private Sample beforeCurrent = Sample.EMPTY;

    private Sample beforeLast = Sample.EMPTY;
    private long lastEvidence;
    /** The requests that were judged to be unserved and are still open. */
    private long waiting;
    /** The start of the last request that was judged to be served. */
    private long lastServed = NONE;
    /** The window of the next request is counted up to, but not including, this number. */
    private long countedTo;

    private long counted;
    private long served;
    private long[] delays = new long[64];

    /** {@code listener} receives each outage when it ends. {@code grid} may be null. */
    SeriesOutages(
            OperationLog log,
            Sample baseline,
            FaultWindows windows,
            SearchRules rules,
            SlowPeriods slow,
            ServiceGrid grid,
            Consumer<Absence> listener) {
        this.log = log;
        this.baseline = baseline;
        this.windows = windows;
        this.rules = rules;
        this.limits = rules.limits;
        this.slow = slow;
        this.grid = grid;
        this.listener = listener;
        this.needed = rules.share * (1 - baseline.share());
        this.lagNanos = rules.windowNanos + limits.longestNanos();
        this.firstNumber = log.first();
        this.firstInjection = windows.next(0);
        this.next = firstNumber;
    }

    long withinNanos() {
        return limits.withinNanos;
    }

    /** The latency up to which a typical request is on time. */
    long limitNanos() {
        return limits.typicalNanos();
    }

    ServiceGrid grid() {
        return grid;
    }

    /** The requests that describe the system without faults: the last ones before the first fault if those mostly failed. */
    Sample normal() {
        return isFailing(recent) && recent.share() > baseline.share() ? recent : baseline;
    }

    /** True if most requests were unserved before the first fault. */
    boolean failingBefore() {
        return isFailing(normal());
    }

    private static boolean isFailing(Sample sample) {
        return sample.share() > 0.5 && sample.unserved() >= FAILING_FEWEST;
    }

    /** The number of the oldest request that is still needed. */
    long needs() {
        return next - 1;
    }

    /** Judges all requests that can be judged now. */
    void advance(long now) {
        long before = Math.min(now - lagNanos, slow.advance(now) - rules.windowNanos);
        while (next < log.next() && log.start(next) < before) {
            judge(now);
        }
    }

    /** A request has ended. If it was judged while it was open, it was counted as unserved. */
    void ended(long number, long start, long now, boolean succeeded) {
        if (number >= firstNumber && number < next) {
            waiting--;
            lastEvidence = Math.max(lastEvidence, now);
            if (grid != null) {
                grid.ended(start, now, succeeded);
            }
        }
    }

    /** Judges the remaining requests. An open outage ends with its last request if that succeeded or {@code workingAt} is later. */
    void finish(long end, long workingAt) {
        runEnd = end;
        slow.advance(Long.MAX_VALUE);
        while (next < log.next()) {
            judge(end);
        }
        if (begun != NONE) {
            add(evidence() < (log.succeeded(next - 1) ? end : workingAt) - 2 * limits.withinNanos ? evidence() : NEVER);
        }
        if (grid != null) {
            grid.finish(end);
        }
    }

    /** All outages in order; complete when the run is over. */
    List<Absence> all() {
        return outages;
    }

    /** The last outage that overlaps an interval; null without one. */
    Absence lastWithin(long from, long to) {
        for (int i = outages.size() - 1; i >= 0; i--) {
            if (outages.get(i).from < to) {
                return outages.get(i).to > from ? outages.get(i) : null;
            }
        }
        return null;
    }

    /** The end of the silence that holds a time; that time if there is none. */
    long silentUntil(long time) {
        for (int i = silences.size() - 1; i >= 0 && silences.get(i).to > time; i--) {
            if (silences.get(i).from <= time) {
                return silences.get(i).to;
            }
        }
        return time;
    }

    /** True if a time lies in an outage. It must have been judged {@link #settledNanos} ago. */
    boolean cover(long time) {
        for (int i = outages.size() - 1; i >= 0 && outages.get(i).to > time; i--) {
            if (outages.get(i).from <= time) {
                return true;
            }
        }
        return begun != NONE && begun <= time;
    }

    /** The time after which it is certain whether a moment lies in an outage. */
    long settledNanos() {
        return APART_NANOS + lagNanos;
    }

    /** The number of the request that is judged next. */
    long judged() {
        return next;
    }

    private void judge(long now) {
        long number = next;
        long start = log.start(number);
        boolean in = isServed(number);
        if (begun != NONE && SILENT * (start - log.start(number - 1)) > rules.windowNanos) {
            silences.add(new Absence(log.start(number - 1), start));
        }
        if (begun == NONE) {
            if (!in && !isUndecided(number) && !isGood(number)) {
                begun = begin(number);
                beforeCurrent = new Sample(requests, unserved);
                lastEvidence = start;
            }
        } else if (in && isGood(number) && (runEnd - start >= rules.windowNanos || lastWindowConvinces(start))) {
            long end = end(number);
            add(rules.endsAtEvidence ? Math.min(end, evidence()) : end);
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
        if (grid != null && in) {
            grid.served(start);
        } else if (grid != null) {
            grid.unserved(start);
            if (!log.open(number)) {
                grid.ended(start, log.end(number), log.succeeded(number));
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
        return nanos <= limits.limitNanos(log.kind(number)) || slow.covers(log.kind(number), log.start(number), nanos);
    }

    /** The latency of a request beyond the usual. */
    private long delay(long number) {
        return log.succeeded(number)
                ? Math.max(0, log.end(number) - log.start(number) - limits.usualNanos(log.kind(number)))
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

    /** The time at which a request would be answered if it waited as long as the required share of its window does. */
    private long answered(long number) {
        long until = log.start(number) + rules.windowNanos;
        int count = 0;
        for (long i = number; i < log.next() && log.start(i) < until; i++) {
            if (!isUndecided(i)) {
                delays = count == delays.length ? Arrays.copyOf(delays, 2 * count) : delays;
                delays[count++] = delay(i);
            }
        }
        Arrays.sort(delays, 0, count);
        int most = Math.max(0, (int) Math.ceil(needed * count - 1e-9) - 1);
        return after(number, count == 0 ? ENDLESS : Math.max(delay(number), delays[most]));
    }

    private long after(long number, long delay) {
        return delay == ENDLESS ? ENDLESS : log.start(number) + delay;
    }

    // ---- outages

    private long begin(long number) {
        long start = log.start(number);
        long during = windows.next(start);
        if (during < log.end(number) && during - start <= limits.withinNanos) {
            return during;
        }
        long injected = windows.lastLasting(lastServed, start);
        // After a long silence, a request that was only briefly delayed does not show that service was down since the
        // injection.
        boolean brief = start - injected > Math.max(APART_NANOS, delay(number));
        return injected < 0 || brief ? start : injected;
    }

    private long end(long number) {
        long end = Math.min(answered(number - 1), answered(number));
        for (long i = number + 1; i < log.next() && log.start(i) < end; i++) {
            if (after(i, delay(i)) < end) {
                end = Math.min(end, answered(i));
            }
        }
        return end;
    }

    private Sample since(Sample earlier) {
        return new Sample(requests - earlier.requests(), unserved - earlier.unserved());
    }

    private void add(long to) {
        Sample sample = since(beforeCurrent);
        if (Math.min(to, runEnd) - begun <= limits.withinNanos || !sample.worseThan(normal())) {
            return;
        }
        Absence whole = new Absence(begun, to, sample, Math.min(evidence(), Math.min(to, runEnd)));
        Absence last = outages.isEmpty() ? null : outages.get(outages.size() - 1);
        if (last != null && begun - last.to < APART_NANOS && windows.next(last.to) > begun) {
            outages.remove(outages.size() - 1);
            whole = new Absence(last.from, to, since(beforeLast), whole.lastEvidence);
        } else {
            beforeLast = beforeCurrent;
        }
        outages.add(whole);
        if (to != NEVER) {
            listener.accept(whole);
        }
    }
}
