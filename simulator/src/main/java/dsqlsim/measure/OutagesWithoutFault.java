package dsqlsim.measure;

import static dsqlsim.measure.FaultWindows.NEVER;

import dsqlsim.txn.Plan;
import java.util.Arrays;

/**
 * Finds the longest outage of one workload before the first fault. Such an outage has no period of normal operation to be compared
 * with, so its limits are absolute and lenient. An abort is an answer: contention is no outage. docs/RESULTS.md states the rules.
 */
final class OutagesWithoutFault {
    /** The shortest outage, and the longest wait of a transaction that is served. */
    private static final long LIMIT_NANOS = 10_000_000_000L;
    /** A transaction may take this many times its client's own work, or the latency of the fastest transaction. */
    private static final int SPREAD = 3;

    private static final int FEWEST = 5;
    private static final int CELLS_MAX = 4096;

    private final FaultWindows windows;
    private final long warmupNanos;
    /** By cell of time: the transactions that began there, and those of them that were not served. */
    private int[] requests = new int[16];

    private int[] unserved = new int[16];
    private long cellNanos = 1_000_000_000L;
    private long longestWork;
    private long fastest = NEVER;
    private long lastAnswer;
    /** The longest period in which a transaction waited and the workload received no answer. */
    private long stallFrom;

    private long stallTo;

    OutagesWithoutFault(FaultWindows windows, long warmupNanos) {
        this.windows = windows;
        this.warmupNanos = warmupNanos;
    }

    void offered(Plan transaction) {
        longestWork = Math.max(longestWork, transaction.workNanos);
    }

    /** The database answered a statement or aborted an attempt. The client had waited since {@code from}. */
    void answered(long from, long now) {
        if (now - lastAnswer > LIMIT_NANOS) {
            waited(from, now);
        }
        lastAnswer = now;
    }

    /** A transaction is over. {@code answered} is true if it committed or aborted. */
    void finished(long offeredAt, long now, boolean answered) {
        if (now >= windows.next(0)) {
            unfinished(offeredAt, now);
            return;
        }
        if (answered) {
            fastest = Math.min(fastest, now - offeredAt);
        }
        count(offeredAt, answered && !isLate(now - offeredAt));
    }

    /** A transaction is still open at the end of the run. Only its wait before the first fault counts. */
    void unfinished(long offeredAt, long now) {
        if (isLate(Math.min(now, windows.next(0)) - offeredAt)) {
            count(offeredAt, false);
        }
    }

    /** The longest outage; null without one. {@code oldestOpen} is the start of the oldest transaction that is still open. */
    ServiceOutage finish(long oldestOpen, long runEnd) {
        waited(oldestOpen, runEnd);
        long end = Math.min(runEnd, windows.next(0));
        ServiceOutage overload = mostlyUnserved(end);
        if (stallTo - stallFrom <= (overload == null ? 0 : overload.lastEvidence() - overload.from())) {
            return overload;
        }
        return new ServiceOutage(stallFrom, stallTo == end ? NEVER : stallTo, stallTo, 1, 0, 0);
    }

    private void waited(long since, long now) {
        long from = Math.max(warmupNanos, Math.max(since, lastAnswer));
        long to = Math.min(now, windows.next(0));
        if (to - from > Math.max(stallTo - stallFrom, LIMIT_NANOS + SPREAD * longestWork)) {
            stallFrom = from;
            stallTo = to;
        }
    }

    private boolean isLate(long nanos) {
        return nanos > LIMIT_NANOS + SPREAD * longestWork && nanos / SPREAD > fastest;
    }

    private void count(long offeredAt, boolean served) {
        if (offeredAt < warmupNanos) {
            return;
        }
        while (offeredAt >= requests.length * cellNanos) {
            boolean widen = requests.length == CELLS_MAX;
            requests = widen ? AvailabilityByTime.halved(requests) : Arrays.copyOf(requests, 2 * requests.length);
            unserved = widen ? AvailabilityByTime.halved(unserved) : Arrays.copyOf(unserved, 2 * unserved.length);
            cellNanos *= widen ? 2 : 1;
        }
        requests[(int) (offeredAt / cellNanos)]++;
        unserved[(int) (offeredAt / cellNanos)] += served ? 0 : 1;
    }

    /** The period in which unserved transactions outnumber served ones the most; null if it is short or chance explains it. */
    private ServiceOutage mostlyUnserved(long end) {
        int first = 0;
        int last = -1;
        long best = 0;
        long sum = 0;
        for (int cell = 0, start = 0; cell < requests.length; cell++) {
            if (sum <= 0) {
                start = cell;
                sum = 0;
            }
            sum += 2L * unserved[cell] - requests[cell];
            if (sum > best) {
                best = sum;
                first = start;
                last = cell;
            }
        }
        long all = sum(requests, first, last + 1);
        long from = Math.max(warmupNanos, first * cellNanos);
        boolean open = 2 * sum(unserved, last + 1, requests.length) >= sum(requests, last + 1, requests.length) - 1;
        long to = open ? end : Math.min(end, (last + 1) * cellNanos);
        // If half were served by chance, the excess would have a standard deviation of the root of their number.
        if (best < FEWEST || best * best < 4 * all || to - from < LIMIT_NANOS) {
            return null;
        }
        double share = (double) sum(unserved, first, last + 1) / all;
        return new ServiceOutage(from, open ? NEVER : to, to, share, 0, 0);
    }

    private static long sum(int[] counts, int from, int to) {
        long sum = 0;
        for (int cell = from; cell < to; cell++) {
            sum += counts[cell];
        }
        return sum;
    }
}
