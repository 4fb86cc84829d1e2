package dsqlsim.architecture.dsql;

import dsqlsim.txn.Plan;
import java.util.Arrays;

/**
 * The rows on which a transaction can conflict, grouped by the check that each needs.
 *
 * <p>Writes and locks of a row conflict with each other. A lock also conflicts with a key share, while a write alone does not. An
 * insert or a delete is therefore both a write and a lock.
 *
 * @param rows the rows written
 * @param locks the rows held exclusively: those read FOR UPDATE, then those inserted, deleted, or locked and updated
 * @param unwrittenLocks the number of locks, from the front, whose rows are not written
 * @param keyShares the rows that a foreign key references
 * @param reads the other rows read, under serializable isolation; nobody may have written them since the start
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are never modified, and claims are never compared.
record RowClaims(int[] rows, int[] locks, int unwrittenLocks, int[] keyShares, int[] reads) {
    private static final int[] NONE = {};

    static RowClaims of(Plan plan, boolean serializable) {
        int[] exclusiveWrites = range(plan, plan.exclusiveFrom, plan.newFrom);
        return new RowClaims(
                range(plan, plan.reads, plan.rows.length),
                join(range(plan, 0, plan.forUpdate), plan.forUpdate, exclusiveWrites),
                plan.forUpdate,
                range(plan, plan.forUpdate, plan.keySharesEnd),
                serializable ? range(plan, plan.forUpdate, plan.reads) : NONE);
    }

    private static int[] range(Plan plan, int from, int to) {
        return from == to ? NONE : Arrays.copyOfRange(plan.rows, from, to);
    }

    /** Returns the first {@code count} of {@code first}, followed by {@code second}. */
    private static int[] join(int[] first, int count, int[] second) {
        if (count == 0) {
            return second;
        }
        int[] all = Arrays.copyOf(first, count + second.length);
        System.arraycopy(second, 0, all, count, second.length);
        return all;
    }

    /** The distinct rows that are written or locked. */
    int[] writtenOrLocked() {
        return join(locks, unwrittenLocks, rows);
    }

    /** The shards of all rows, one bit each. */
    long shards(Layout layout) {
        return shardsOf(rows, layout) | shardsOf(locks, layout) | shardsOf(keyShares, layout) | shardsOf(reads, layout);
    }

    /** The shard that decides the commit: the lowest one written, or without writes the lowest one involved. */
    int coordinator(Layout layout) {
        return Long.numberOfTrailingZeros(rows.length > 0 ? shardsOf(rows, layout) : shards(layout));
    }

    private static long shardsOf(int[] some, Layout layout) {
        long bits = 0;
        for (int row : some) {
            bits |= 1L << layout.shardOf(row);
        }
        return bits;
    }

    /** The claims on the rows of one shard. */
    RowClaims on(int shard, Layout layout) {
        return new RowClaims(
                on(shard, rows, layout),
                on(shard, locks, layout),
                count(shard, locks, unwrittenLocks, layout),
                on(shard, keyShares, layout),
                on(shard, reads, layout));
    }

    private static int[] on(int shard, int[] some, Layout layout) {
        int count = count(shard, some, some.length, layout);
        if (count == some.length) {
            return some;
        }
        int[] own = new int[count];
        count = 0;
        for (int row : some) {
            if (layout.shardOf(row) == shard) {
                own[count++] = row;
            }
        }
        return own;
    }

    private static int count(int shard, int[] some, int end, Layout layout) {
        int count = 0;
        for (int i = 0; i < end; i++) {
            count += layout.shardOf(some[i]) == shard ? 1 : 0;
        }
        return count;
    }
}
