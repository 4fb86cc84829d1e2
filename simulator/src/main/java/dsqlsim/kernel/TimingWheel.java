package dsqlsim.kernel;

import dsqlsim.kernel.LadderQueue.Slots;

/**
 * The slots that are due within the next milliseconds, in exact order: a ring of short sorted lists, each for one tick of time (Varghese
 * and Lauck 1987). That is where nearly all messages of a run lie, and few in a tick. It refuses what would make it slow.
 */
final class TimingWheel {
    private static final int TICK_BITS = 15;
    private static final int TICKS = 1024;
    /** So many slots it passes at most to find the place of one. */
    private static final int STEPS_MAX = 8;

    private final Slots slots;
    private final int[] heads = new int[TICKS];
    /** One bit for each tick that has a slot. */
    private final long[] filled = new long[TICKS / Long.SIZE];

    private int count;
    private int first;
    private long firstTime = Long.MAX_VALUE;

    TimingWheel(Slots slots) {
        this.slots = slots;
    }

    /** The slot that is due first, or 0. */
    int first() {
        return first;
    }

    /** When that is due; {@link Long#MAX_VALUE} without one. */
    long firstTime() {
        return firstTime;
    }

    /** Takes a slot that ranks behind all others of its time, unless it is too far away or its tick is crowded. */
    boolean offer(int slot, long time, long now) {
        if ((time >>> TICK_BITS) - (now >>> TICK_BITS) >= TICKS) {
            return false;
        }
        int tick = tick(time);
        int before = 0;
        int after = heads[tick];
        for (int steps = 0; after != 0 && slots.time[after] <= time; steps++) {
            if (steps == STEPS_MAX) {
                return false;
            }
            before = after;
            after = slots.next[after];
        }
        slots.next[slot] = after;
        if (before == 0) {
            heads[tick] = slot;
            filled[tick / Long.SIZE] |= 1L << tick;
        } else {
            slots.next[before] = slot;
        }
        if (time < firstTime) {
            first = slot;
            firstTime = time;
        }
        count++;
        return true;
    }

    /** Takes out the first slot; only if there is one. */
    int removeFirst() {
        int slot = first;
        int tick = tick(firstTime);
        first = slots.next[slot];
        heads[tick] = first;
        count--;
        if (first == 0) {
            filled[tick / Long.SIZE] &= ~(1L << tick);
            first = count == 0 ? 0 : heads[nextFilled(tick)];
        }
        firstTime = first == 0 ? Long.MAX_VALUE : slots.time[first];
        return slot;
    }

    private int nextFilled(int from) {
        int word = from / Long.SIZE;
        long bits = filled[word] & -1L << from;
        while (bits == 0) {
            word = word + 1 & filled.length - 1;
            bits = filled[word];
        }
        return word * Long.SIZE + Long.numberOfTrailingZeros(bits);
    }

    private static int tick(long time) {
        return (int) (time >>> TICK_BITS) & TICKS - 1;
    }
}
