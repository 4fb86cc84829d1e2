package dsqlsim.serve.summary;

import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import dsqlsim.report.Contention;
import dsqlsim.txn.Outcome;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Counts commits and aborts by transaction, table, row and winner. A transaction is named by the tables that it writes and locks. */
public final class ConflictTally {
    private static final int NAMES_MAX = 1000;
    private static final int ROWS_MAX = 20_000;
    private static final int ROWS_SHOWN = 20;
    private static final String OTHERS = "(others)";

    private static final class OutcomeCounts {
        long committed;
        final Map<String, Long> aborted = new TreeMap<>();

        long abortedTotal() {
            return aborted.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private final Map<String, OutcomeCounts> transactions = new TreeMap<>();
    private final Map<String, Long> tableWrites = new TreeMap<>();
    private final Map<String, Long> tableAborts = new TreeMap<>();
    /** Aborts by table and key. */
    private final Map<List<String>, Long> rows = new LinkedHashMap<>();
    /** Aborts by loser, winner and table. */
    private final Map<List<String>, Long> pairs = new LinkedHashMap<>();

    private long injected;

    private OutcomeCounts counts(String name) {
        boolean room = transactions.size() < NAMES_MAX || transactions.containsKey(name);
        return transactions.computeIfAbsent(room ? name : OTHERS, key -> new OutcomeCounts());
    }

    public void committed(String transaction) {
        counts(transaction).committed++;
    }

    public void wrote(String table) {
        tableWrites.merge(table, 1L, Long::sum);
    }

    public void aborted(String transaction, Outcome outcome) {
        counts(transaction).aborted.merge(outcome.label(), 1L, Long::sum);
    }

    /** Counts an abort that a fault caused. */
    public void injected() {
        injected++;
    }

    /** Blames an abort on a winner and a row. Null stands for what the adjudicator did not report. */
    public void blamed(String loser, String winner, String table, String key) {
        String blamedTable = Objects.requireNonNullElse(table, Contention.UNKNOWN);
        tableWrites.putIfAbsent(blamedTable, 0L);
        tableAborts.merge(blamedTable, 1L, Long::sum);
        List<String> pair = List.of(loser, Objects.requireNonNullElse(winner, Contention.UNKNOWN), blamedTable);
        boolean room = pairs.size() < NAMES_MAX || pairs.containsKey(pair);
        pairs.merge(room ? pair : List.of(OTHERS, OTHERS, blamedTable), 1L, Long::sum);
        if (key != null) {
            rows.merge(List.of(blamedTable, key), 1L, Long::sum);
        }
        if (rows.size() > ROWS_MAX) { // Memory stays bounded, and hot rows keep their counts.
            mostFirst(rows).subList(ROWS_MAX / 2, rows.size()).forEach(rows::remove);
        }
    }

    private static <K> List<K> mostFirst(Map<K, Long> counts) {
        return counts.keySet().stream()
                .sorted(Comparator.comparingLong(key -> -counts.get(key)))
                .toList();
    }

    JsonObject toJson() {
        JsonObject json = new JsonObject();
        JsonArray byTransaction = json.array("transactions");
        transactions.forEach((name, counts) -> {
            long attempts = counts.committed + counts.abortedTotal();
            byTransaction
                    .addObject()
                    .with("name", name)
                    .with("attempts", attempts)
                    .with("committed", counts.committed)
                    .with("abort-rate", (double) counts.abortedTotal() / (double) attempts)
                    .object("aborted")
                    .putAll(counts.aborted);
        });
        JsonArray byTable = json.array("tables");
        tableWrites.keySet().stream()
                .sorted(Comparator.comparingLong(table -> -tableAborts.getOrDefault(table, 0L)))
                .forEach(table -> byTable.addObject()
                        .with("table", table)
                        .with("writes", tableWrites.get(table))
                        .with("aborts", tableAborts.getOrDefault(table, 0L)));
        JsonArray byRow = json.array("rows");
        mostFirst(rows).stream()
                .limit(ROWS_SHOWN)
                .forEach(row -> byRow.addObject()
                        .with("table", row.get(0))
                        .with("key", row.get(1))
                        .with("aborts", rows.get(row)));
        JsonArray byPair = json.array("pairs");
        mostFirst(pairs)
                .forEach(pair -> byPair.addObject()
                        .with("loser", pair.get(0))
                        .with("winner", pair.get(1))
                        .with("table", pair.get(2))
                        .with("aborts", pairs.get(pair)));
        return json.with("injected", injected);
    }
}
