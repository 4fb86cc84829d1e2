package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * The aborts of a run by transaction, table, row and winner, over the attempts that began after the warm-up. Each {@code occ-data}
 * or {@code deadlock} abort is either injected or blamed once, so {@code tables} and {@code pairs} each add up to the blamed ones.
 *
 * @param transactions the attempts and aborts of each transaction
 * @param tables the aborts of each table, the most first; an index counts under its table
 * @param rows the 20 rows with the most aborts, most first
 * @param pairs the aborts by loser and winner, the most first
 * @param injected the {@code occ-data} aborts that a {@code conflict} fault caused
 * @param weight the typical aborts of {@code rows} per simulated one; null (and left out) unless an estimate sampled them
 */
public record Contention(
        @JsonProperty(required = true) List<TransactionAborts> transactions,
        @JsonProperty(required = true) List<TableAborts> tables,
        @JsonProperty(required = true) List<RowAborts> rows,
        @JsonProperty(required = true) List<PairAborts> pairs,
        long injected,
        @JsonInclude(JsonInclude.Include.NON_NULL) Double weight) {
    /** The name of a winner or table that the architecture did not report. */
    public static final String UNKNOWN = "(unknown)";

    public static final double HEAVY = 0.1;

    public Contention {
        transactions = Frozen.list(transactions);
        tables = Frozen.list(tables);
        rows = Frozen.list(rows);
        pairs = Frozen.list(pairs);
    }

    /** The share of all attempts that lost to another transaction. */
    public double blamedShare() {
        long attempts =
                transactions.stream().mapToLong(TransactionAborts::attempts).sum();
        return (double) pairs.stream().mapToLong(PairAborts::aborts).sum() / Math.max(1, attempts);
    }

    /**
     * The attempts of the transactions of one name.
     *
     * @param workload the name of its workload
     * @param name the name of the transaction
     * @param attempts the number of attempts
     * @param committed the attempts that committed
     * @param gaveUp the transactions that failed after all retries
     * @param abortRate aborted attempts / (committed + aborted attempts); null if there were none
     * @param aborted the aborted attempts by cause
     */
    public record TransactionAborts(
            @JsonProperty(required = true) String workload,
            @JsonProperty(required = true) String name,
            long attempts,
            long committed,
            @JsonProperty("gave-up") long gaveUp,
            @JsonProperty("abort-rate") Double abortRate,
            Map<String, Long> aborted) {
        public TransactionAborts {
            aborted = Frozen.map(aborted);
        }

        /** Returns the number of aborted attempts, for all reasons. */
        public long abortedTotal() {
            return aborted.values().stream()
                    .mapToLong(each -> each == null ? 0 : each)
                    .sum();
        }
    }

    /**
     * The committed row writes of a table, and the aborts blamed on its rows.
     *
     * @param table the name of the table
     * @param writes the committed writes of its rows
     * @param aborts the aborts that are blamed on its rows
     */
    public record TableAborts(@JsonProperty(required = true) String table, long writes, long aborts) {}

    /**
     * The aborts blamed on one row.
     *
     * @param table the name of its table
     * @param key the key of the row
     * @param aborts the number of aborts
     * @param leader the region of the row's leader at the end of the run; null (and left out) unless clients of several regions conflict on it
     */
    public record RowAborts(
            @JsonProperty(required = true) String table,
            List<Long> key,
            long aborts,
            @JsonInclude(JsonInclude.Include.NON_NULL) String leader) {
        public RowAborts {
            key = Frozen.list(key);
        }
    }

    /**
     * The aborts of one transaction at one step, caused by another on one table. Both are named {@code workload/transaction}.
     *
     * @param loser the transaction that was aborted
     * @param step the position in the loser's list of steps, from 1; for a transaction without steps, its statement; 0 if it is unknown
     * @param winner the transaction that caused the aborts
     * @param table the table of the conflict
     * @param aborts the number of aborts
     */
    public record PairAborts(
            @JsonProperty(required = true) String loser,
            int step,
            @JsonProperty(required = true) String winner,
            @JsonProperty(required = true) String table,
            long aborts) {}
}
