package dsqlsim.architecture.dsql;

import java.util.Arrays;

/**
 * The content of one transaction's commit, which is the same in every try and for every shard.
 *
 * @param session the session that waits for the outcome
 * @param serial the session's serial number; the session ignores verdicts with an older one
 * @param attempt the attempt's id, by which a leader recognizes a resent commit
 * @param start the start timestamp
 * @param rows the rows written
 * @param locks the rows read FOR UPDATE, which conflict like written rows
 * @param reads the other rows read, under serializable isolation; nobody may have written them since the start
 * @param shards the shards involved, one bit each
 * @param coordinator the shard that decides and replies: the lowest shard written, or without writes the lowest involved
 * @param validUntil the time after which no leader may commit this request
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are never modified, and requests are never compared.
record CommitRequest(
        Session session,
        long serial,
        long attempt,
        long start,
        int[] rows,
        int[] locks,
        int[] reads,
        long shards,
        int coordinator,
        long validUntil) {

    /** The query processor that receives the verdict. */
    QueryProcessor host() {
        return session.host;
    }

    boolean singleShard() {
        return (shards & (shards - 1)) == 0;
    }

    boolean involves(int shard) {
        return (shards >>> shard & 1) != 0;
    }

    /** The rows of a shard that are written or locked. */
    int[] writtenOn(int shard, Layout layout) {
        if (locks.length == 0) {
            return on(shard, rows, layout);
        }
        int[] written = Arrays.copyOf(rows, rows.length + locks.length);
        System.arraycopy(locks, 0, written, rows.length, locks.length);
        return on(shard, written, layout);
    }

    /** The rows of a shard that are only read. */
    int[] readOn(int shard, Layout layout) {
        return reads.length == 0 ? reads : on(shard, reads, layout);
    }

    private static int[] on(int shard, int[] rows, Layout layout) {
        int count = 0;
        for (int row : rows) {
            count += layout.shardOf(row) == shard ? 1 : 0;
        }
        int[] own = new int[count];
        count = 0;
        for (int row : rows) {
            if (layout.shardOf(row) == shard) {
                own[count++] = row;
            }
        }
        return own;
    }
}
