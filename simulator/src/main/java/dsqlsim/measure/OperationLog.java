package dsqlsim.measure;

/** Operations in the order of their start, numbered consecutively, with their end: a ring that is dropped from the front. */
final class OperationLog {
    private static final long OPEN = Long.MIN_VALUE;

    private long[] starts = new long[16];
    /** When it ended; the complement of that if it failed. */
    private long[] ends = new long[16];

    private int[] kinds = new int[16];
    private boolean[] queued = new boolean[16];
    private long first;
    private long next;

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

    int kind(long number) {
        return kinds[slot(number)];
    }

    /** True if it spent most of its time in a backlog for a connection. */
    boolean queued(long number) {
        return queued[slot(number)];
    }

    /** Marks the operations that started at a time as {@link #queued}. */
    void markQueued(long start) {
        long low = first;
        for (long high = next; low < high; ) {
            long middle = (low + high) >>> 1;
            if (start(middle) < start) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        for (; low < next && start(low) == start && !queued(low); low++) {
            queued[slot(low)] = true;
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

    /** Adds one that starts after all others, and answers its number. */
    long begin(int kind, long now) {
        if (next - first == starts.length) {
            grow();
        }
        int slot = slot(next);
        starts[slot] = now;
        ends[slot] = OPEN;
        kinds[slot] = kind;
        queued[slot] = false;
        return next++;
    }

    /** Notes the end of one; does nothing if it was dropped. */
    void end(long number, long now, boolean succeeded) {
        if (number >= first) {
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

    private void grow() {
        long[] oldStarts = starts;
        long[] oldEnds = ends;
        int[] oldKinds = kinds;
        boolean[] oldQueued = queued;
        int mask = oldStarts.length - 1;
        starts = new long[2 * oldStarts.length];
        ends = new long[starts.length];
        kinds = new int[starts.length];
        queued = new boolean[starts.length];
        for (long number = first; number < next; number++) {
            int old = (int) number & mask;
            starts[slot(number)] = oldStarts[old];
            ends[slot(number)] = oldEnds[old];
            kinds[slot(number)] = oldKinds[old];
            queued[slot(number)] = oldQueued[old];
        }
    }
}
