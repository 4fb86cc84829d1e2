package dsqlsim.workload;

import java.util.ArrayList;
import java.util.List;

/**
 * One entry of a scenario's {@code tables} block.
 *
 * @param key the range of each key column; empty for a table in which every insert is a new row
 * @param indexOf the table that this one is an index of, or null
 */
public record TableSpec(String name, List<KeyRange> key, String indexOf) {
    /** The most rows of all keyed tables together. The row numbers above are left for new rows. */
    public static final int ROWS_MAX = 2_000_000_000;

    public TableSpec {
        key = List.copyOf(key);
    }

    public boolean hasKey() {
        return !key.isEmpty();
    }

    /** The number of keys, or more than {@link #ROWS_MAX} if there are too many. A table without a key has 0. */
    public long rows() {
        long rows = hasKey() ? 1 : 0;
        for (KeyRange each : key) {
            rows = Math.min(rows * each.size(), ROWS_MAX + 1L);
        }
        return rows;
    }

    /** The key of a row, counted from 0 in ascending order of keys. */
    public List<Long> keyOf(int row) {
        List<Long> parts = new ArrayList<>();
        long rest = row;
        for (int i = key.size() - 1; i >= 0; i--) {
            parts.add(0, key.get(i).min() + rest % key.get(i).size());
            rest /= key.get(i).size();
        }
        return parts;
    }

    /** The inclusive range of one key column. */
    public record KeyRange(long min, long max) {
        public KeyRange {
            if (max < min) {
                throw new IllegalArgumentException("the range " + min + ".." + max + " is empty");
            }
            if (max - min < 0 || max - min >= ROWS_MAX) {
                throw new IllegalArgumentException(
                        "the range " + min + ".." + max + " has more than " + ROWS_MAX + " values");
            }
        }

        public long size() {
            return max - min + 1;
        }

        @Override
        public String toString() {
            return min + ".." + max;
        }
    }
}
