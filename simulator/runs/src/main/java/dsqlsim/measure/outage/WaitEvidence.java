package dsqlsim.measure.outage;

import dsqlsim.measure.counts.Period;
import dsqlsim.measure.outage.WaitLog.WaitState;
import dsqlsim.vocabulary.ConnectionLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads a {@link WaitLog}: the main state of the unserved requests in each slice of a period. */
public record WaitEvidence(
        WaitLog log, Map<String, Occupancy> queues, boolean ignoresConflicts, Supplier<String> hotRows) {
    /** A queue inside the database explains slow answers if it holds this share of their time. */
    private static final double QUEUE_SHARE = 0.3;

    /**
     * The evidence of one slice.
     *
     * @param state the main state; null if no request was unserved in the slice
     * @param moving true if late requests succeeded
     * @param queue the queue inside the database that held the requests up; null if none did
     */
    public record WaitSlice(long from, long to, WaitState state, boolean moving, String queue) {}

    /** True if a late request succeeded in an interval. */
    public boolean hasSuccess(long from, long to) {
        return from < to && log.successes.between(new long[] {from, to})[0] > 0;
    }

    /** Returns true if a client gave up waiting on a connection in an interval. */
    public boolean hasTimeout(long from, long to) {
        return log.timeouts.between(new long[] {from, to})[0] > 0;
    }

    /** Returns true if waits for row locks explain the slow and missing answers of a period. */
    public boolean waitedForLocks(Period period) {
        double locked = Stream.of(WaitRecorder.LOCKS, WaitRecorder.ABANDONED_LOCKS)
                .filter(queues::containsKey)
                .mapToDouble(each -> queues.get(each).between(new long[] {period.from(), period.to()})[0])
                .sum();
        double waited = log.seconds(WaitState.SLOW, period)
                + log.seconds(WaitState.UNANSWERED, period)
                + log.seconds(WaitState.STALE, period);
        return locked > QUEUE_SHARE * waited;
    }

    /** Returns true if the unserved requests of an interval began in its first half, and then waited for answers that never came. */
    public boolean onlyHung(long from, long to) {
        return log.arrivals.between(new long[] {from + (to - from) / 2, to})[0] == 0
                && slices(from, to, 2, 1).stream().allMatch(this::hangs);
    }

    private boolean hangs(WaitSlice slice) {
        return slice.state() != null
                && switch (slice.state()) {
                    case STALE, STALE_RETRIED, RETRIED, UNANSWERED -> true;
                    case POOL ->
                        2 * log.validating.between(new long[] {slice.from(), slice.to()})[0]
                                > log.seconds(WaitState.POOL, new Period(slice.from(), slice.to()));
                    default -> false;
                };
    }

    /** Returns the time of the first late success in an interval, to the width of a cell; its end if there is none. */
    public long firstSuccess(long from, long to) {
        long before = from;
        long after = to;
        while (after - before > 1_000_000) {
            long middle = before + (after - before) / 2;
            if (hasSuccess(from, middle)) {
                after = middle;
            } else {
                before = middle;
            }
        }
        return before == from ? from : after;
    }

    /** Divides an interval into at most {@code most} equal slices of at least {@code leastNanos}. */
    public List<WaitSlice> slices(long from, long to, int most, long leastNanos) {
        int count = (int) Math.max(1, Math.min(most, (to - from) / leastNanos));
        long[] bounds = new long[count + 1];
        for (int i = 0; i < count; i++) {
            bounds[i] = from + i * ((to - from) / count);
        }
        bounds[count] = to;
        WaitState[] states = WaitState.values();
        double[][] seconds = new double[states.length][];
        for (WaitState each : states) {
            seconds[each.ordinal()] = ignoresConflicts && each == WaitState.CONFLICT
                    ? new double[count]
                    : log.of(each).between(bounds);
        }
        double[] successes = log.successes.between(bounds);
        double[] arrivals = log.arrivals.between(bounds);
        double[] working = log.working.between(bounds);
        String[] busiest = new String[count];
        double[] queued = new double[count];
        queues.forEach((name, queue) -> {
            if (name.equals(WaitRecorder.ABANDONED_LOCKS)) {
                return;
            }
            double[] own = queue.between(bounds);
            for (int i = 0; i < count; i++) {
                // Locks also pile up behind a transaction that hangs for another reason.
                if (own[i] > queued[i] && (successes[i] > 0 || !name.equals(WaitRecorder.LOCKS))) {
                    queued[i] = own[i];
                    busiest[i] = name;
                }
            }
        });
        List<WaitSlice> slices = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            double length = (bounds[i + 1] - bounds[i]) / 1e9;
            boolean moving = successes[i] > 0;
            double inDatabase = seconds[WaitState.SLOW.ordinal()][i];
            // The share of the pool that is missing, or half of its spare share, with the sampling error of the
            // arrivals.
            double gap = (Math.abs(arrivals[i] - successes[i]) + Math.sqrt(arrivals[i]))
                    / Math.max(1, arrivals[i] < successes[i] ? 2 * successes[i] : arrivals[i]);
            WaitState main = main(seconds, i, working[i], gap, moving);
            boolean held = queued[i] >= Math.max(length, QUEUE_SHARE * inDatabase);
            boolean full = main == WaitState.POOL
                    && ConnectionLimit.ofSubject(busiest[i]).isEmpty();
            held &= !full || queued[i] >= Math.min(gap, QUEUE_SHARE) * working[i];
            slices.add(new WaitSlice(bounds[i], bounds[i + 1], main, moving, held ? busiest[i] : null));
        }
        return slices;
    }

    /** Requests wait for the pool because others hold its connections. Dead connections or a queue are the cause only if they hold the share that the pool lacks. */
    private static WaitState main(double[][] seconds, int slice, double working, double gap, boolean moving) {
        WaitState main = null;
        double most = 0;
        for (WaitState each : WaitState.values()) {
            if (each != WaitState.POOL && seconds[each.ordinal()][slice] > most) {
                most = seconds[each.ordinal()][slice];
                main = each;
            }
        }
        boolean heldByDead =
                (main == WaitState.STALE || main == WaitState.STALE_RETRIED) && most >= gap * (most + working);
        boolean pool = seconds[WaitState.POOL.ordinal()][slice] > most && (main == null || (moving && !heldByDead));
        return pool ? WaitState.POOL : main;
    }
}
