package dsqlsim.importer.log;

/**
 * Counts how often, and how soon, a session begins like its previous attempt although no conflict aborted that one. A retry must stand
 * out from these.
 */
final class ChanceRepeats {
    /** The repeats by the number of bits in their pause, in milliseconds. */
    private final long[] repeats = new long[Long.SIZE];

    private long attempts;

    void add(boolean isRepeat, long pauseMicros) {
        attempts++;
        if (isRepeat) {
            repeats[bits(pauseMicros)]++;
        }
    }

    long attempts() {
        return attempts;
    }

    /** Returns the share of the attempts that were repeated within a few times a pause. */
    double shareWithin(long pauseMicros) {
        long count = 0;
        for (int i = 0; i <= bits(pauseMicros) + 1; i++) {
            count += repeats[i];
        }
        return count / (double) Math.max(1, attempts);
    }

    private static int bits(long pauseMicros) {
        return Long.SIZE - Long.numberOfLeadingZeros(Math.max(0, pauseMicros) / 1_000);
    }
}
