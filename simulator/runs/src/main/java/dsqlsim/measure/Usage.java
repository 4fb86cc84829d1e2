package dsqlsim.measure;

import java.util.List;

/**
 * The use that clients made of a design in one phase: a bill depends on it.
 *
 * @param phase its name
 * @param seconds the time that the counts cover. Stated arrival rates are extrapolated beyond the phase.
 * @param reading committed attempts that only read
 * @param writing committed attempts that wrote
 * @param rowsWritten rows that those wrote
 * @param fruitless attempts that were aborted, or that nobody knows the end of
 * @param statements that were answered
 * @param sizes the committed and fruitless attempts, by their size
 */
public record Usage(
        String phase,
        double seconds,
        long reading,
        long writing,
        long rowsWritten,
        long fruitless,
        long statements,
        List<SizeCount> sizes) {
    public Usage {
        sizes = List.copyOf(sizes);
    }

    /** Usage from totals alone: each attempt reads one row, and the written rows are spread evenly. */
    public Usage(
            String phase,
            double seconds,
            long reading,
            long writing,
            long rowsWritten,
            long fruitless,
            long statements) {
        this(
                phase,
                seconds,
                reading,
                writing,
                rowsWritten,
                fruitless,
                statements,
                evenSizes(reading + fruitless, writing, rowsWritten));
    }

    /** The number of attempts with one size. {@code rowsWritten} excludes index entries. */
    public record SizeCount(int rowsRead, int rowsWritten, int indexEntries, long attempts) {}

    private static List<SizeCount> evenSizes(long reading, long writing, long rowsWritten) {
        int each = writing == 0 ? 0 : (int) (rowsWritten / writing);
        long larger = writing == 0 ? 0 : rowsWritten % writing;
        return List.of(
                new SizeCount(1, 0, 0, reading),
                new SizeCount(1, each, 0, writing - larger),
                new SizeCount(1, each + 1, 0, larger));
    }

    /** Attempts that committed. */
    public long commits() {
        return reading + writing;
    }
}
