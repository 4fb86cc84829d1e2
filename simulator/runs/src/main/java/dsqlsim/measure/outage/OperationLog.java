package dsqlsim.measure.outage;

import java.util.Arrays;

/** Operations in the order of their start, numbered consecutively, with their end: a ring that is dropped from the front. */
final class OperationLog {
    private static final long OPEN = Long.MIN_VALUE;

    private long[] starts = new long[16];
    /** When it ended; the complement of that if it failed. */
    private long[] ends = new long[16];

    private int[] kinds = new int[16];
    private boolean[] queued = new boolean[16];
    private boolean[] distant = new boolean[16];
    private long[] works = new long[16];
    private long[] waitEnds = new long[16];
    private long first;
    private long next;

    /** The longest time that a client has spent within one operation. */
    long longestWorkNanos;

    long first() {
        return first;
    }

    /** The number that the next operation gets. */
    long next() {
        return next;
    }

    long start(long number) {
        return starts[slot(number)];
    }

    long workNanos(long number) {
        return works[slot(number)];
    }

    int kind(long number) {
        return kinds[slot(number)];
    }

    /** True if it spent most of its time in a backlog for a connection. */
    boolean queued(long number) {
        return queued[slot(number)];
    }

    /** Returns true if a longer path after a failover explains its latency. */
    boolean distant(long number) {
        return distant[slot(number)];
    }

    /** Marks the operations that started at a time as {@link #queued}. */
    void markQueued(long start) {
        mark(queued, start);
    }

    /** Marks the operations that started at a time as {@link #distant}. */
    void markDistant(long start) {
        mark(distant, start);
    }

    private void mark(boolean[] marks, long start) {
        long low = first;
        for (long high = next; low < high; ) {
            long middle = (low + high) >>> 1;
            if (start(middle) < start) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        for (; low < next && start(low) == start && !marks[slot(low)]; low++) {
            marks[slot(low)] = true;
        }
    }

    boolean open(long number) {
        return ends[slot(number)] == OPEN;
    }

    boolean succeeded(long number) {
        return ends[slot(number)] >= 0;
    }

    /** When it ended; {@link Long#MAX_VALUE} while it is open. */
    long end(long number) {
        long end = ends[slot(number)];
        return end >= 0 ? end : ~end; // The complement of the least is the greatest.
    }

    /** Returns the time at which the client of an ended operation stopped waiting. Its own work can follow. */
    long waitEnd(long number) {
        return waitEnds[slot(number)];
    }

    /** Adds one that starts after all others, and answers its number. */
    long begin(int kind, long workNanos, long now) {
        if (next - first == starts.length) {
            grow();
        }
        int slot = slot(next);
        starts[slot] = now;
        ends[slot] = OPEN;
        kinds[slot] = kind;
        works[slot] = workNanos;
        longestWorkNanos = Math.max(longestWorkNanos, workNanos);
        queued[slot] = false;
        distant[slot] = false;
        return next++;
    }

    /** Notes the end of one; does nothing if it was dropped. */
    void end(long number, long now, long waitEnd, boolean succeeded) {
        if (number >= first) {
            waitEnds[slot(number)] = waitEnd;
            ends[slot(number)] = succeeded ? now : ~now;
        }
    }

    /** Forgets all before a number. */
    void drop(long before) {
        first = Math.max(first, before);
    }

    private int slot(long number) {
        return (int) number & starts.length - 1;
    }

    /** Doubles the ring. Each half is a copy of the old one, so every number finds its entry. */
    private void grow() {
        int size = starts.length;
        starts = Arrays.copyOf(starts, 2 * size);
        ends = Arrays.copyOf(ends, 2 * size);
        kinds = Arrays.copyOf(kinds, 2 * size);
        queued = Arrays.copyOf(queued, 2 * size);
        distant = Arrays.copyOf(distant, 2 * size);
        works = Arrays.copyOf(works, 2 * size);
        waitEnds = Arrays.copyOf(waitEnds, 2 * size);
        for (Object each : new Object[] {starts, ends, kinds, queued, distant, works, waitEnds}) {
            System.arraycopy(each, 0, each, size, size);
        }
    }
}
