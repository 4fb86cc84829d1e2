package dsqlsim.check;

import java.util.Arrays;

/** The newest entries of one journal, by sequence number: the last {@link #REMEMBERED} numbers, with or without gaps. */
final class EntryRing {
    static final int REMEMBERED = 1 << 14;
    /** Before the first entry. */
    static final long NOTHING = -1;

    /** Of each entry its number, commit timestamp, attempt, the number before it and the epoch, side by side. */
    private static final int FIELDS = 5;

    private static final int TIMESTAMP = 1;
    private static final int ATTEMPT = 2;
    private static final int PREVIOUS = 3;
    private static final int EPOCH = 4;

    private int capacity = 64;
    private long[] entries = empty(capacity);
    private long last = NOTHING;

    private static long[] empty(int capacity) {
        long[] entries = new long[FIELDS * capacity];
        Arrays.fill(entries, NOTHING);
        return entries;
    }

    /** The newest sequence number, or {@link #NOTHING}. */
    long last() {
        return last;
    }

    /** Where an entry stands in this ring; negative when it is not there (any more). */
    int find(long sequence) {
        int slot = slot(sequence);
        return entries[slot] == sequence ? slot : -1;
    }

    /** True if an entry would be here if there were one. */
    boolean remembers(long sequence) {
        return last - sequence < REMEMBERED;
    }

    long timestamp(int slot) {
        return entries[slot + TIMESTAMP];
    }

    long attempt(int slot) {
        return entries[slot + ATTEMPT];
    }

    /** The sequence number of the entry before, or {@link #NOTHING}. */
    long previous(int slot) {
        return entries[slot + PREVIOUS];
    }

    /** The lowest epoch under which a quorum is known to have held it. */
    long epoch(int slot) {
        return entries[slot + EPOCH];
    }

    void lowerEpoch(int slot, long epoch) {
        entries[slot + EPOCH] = Math.min(epoch(slot), epoch);
    }

    boolean is(int slot, long timestamp, long attempt) {
        return timestamp(slot) == timestamp && attempt(slot) == attempt;
    }

    /** Adds an entry after all others. */
    void add(long sequence, long timestamp, long attempt, long epoch) {
        while (entries[slot(sequence)] != NOTHING && capacity < REMEMBERED) {
            grow();
        }
        int slot = slot(sequence);
        entries[slot] = sequence;
        entries[slot + TIMESTAMP] = timestamp;
        entries[slot + ATTEMPT] = attempt;
        entries[slot + PREVIOUS] = last;
        entries[slot + EPOCH] = epoch;
        last = sequence;
    }

    private int slot(long sequence) {
        return FIELDS * ((int) sequence & capacity - 1);
    }

    private void grow() {
        long[] old = entries;
        capacity *= 2;
        entries = empty(capacity);
        for (int i = 0; i < old.length; i += FIELDS) {
            if (old[i] != NOTHING) {
                System.arraycopy(old, i, entries, slot(old[i]), FIELDS);
            }
        }
    }
}
