package dsqlsim.pgbench;

import dsqlsim.pgbench.ImportedTransaction.ImportedStep;
import dsqlsim.pgbench.RowAccess.KeySpan;
import dsqlsim.pgbench.SqlTable.UniqueKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Maps SQL tables to the tables of a scenario. Each key column gets the smallest range that holds all values that the scripts can produce. */
final class TableLayout {
    /** A read of more rows than this is omitted. Reads cause no conflicts, and each simulated row costs time. */
    private static final long READ_ROWS_MAX = 10_000;
    /** A key that is only inserted, from more values than this, counts as new each time. All tables together must fit into 31 bits. */
    private static final double DRAWN_KEYS_MAX = 500e6;

    /** A table of the scenario. {@code indexOf} is null unless it is a unique index. */
    static final class ScenarioTable {
        final String name;
        final String indexOf;
        final List<String> columns;
        final Map<String, long[]> ranges = new LinkedHashMap<>();

        private ScenarioTable(String name, String indexOf, List<String> columns) {
            this.name = name;
            this.indexOf = indexOf;
            this.columns = columns;
        }

        String range(String column) {
            return ranges.get(column)[0] + ".." + ranges.get(column)[1];
        }

        private void cover(RowAccess access) {
            for (String column : columns) {
                for (KeySpan span : access.values().getOrDefault(column, List.of())) {
                    ranges.merge(column, new long[] {span.min(), span.max()}, (a, b) ->
                            new long[] {Math.min(a[0], b[0]), Math.max(a[1], b[1])});
                }
            }
        }
    }

    private final List<ImportedStep> steps;
    /** The tables by SQL table name and role. */
    private final Map<List<String>, ScenarioTable> tables = new LinkedHashMap<>();

    private final Map<String, ScenarioTable> used = new LinkedHashMap<>();

    TableLayout(List<ImportedStep> steps) {
        this.steps = steps;
        forEach(RowAccess.REFERENCES, this::chooseReferencedKey);
        forEach(RowAccess.READ, (step, access) -> chooseKey(access.table(), access.key()));
        forEach(
                RowAccess.INSERT,
                (step, access) -> access.table().keys.stream()
                        .limit(1)
                        .filter(key -> isDrawn(key, access))
                        .forEach(key -> chooseKey(access.table(), key)));
        forEach(null, (step, access) -> targets(step.item(), access).forEach(table -> table.cover(access)));
        forEach(null, (step, access) -> rows(step.item(), access));
        used.clear();
    }

    /** Returns the tables that calls of {@link #rows} have named. */
    List<ScenarioTable> usedTables() {
        return tables.values().stream()
                .filter(each -> used.containsKey(each.name))
                .toList();
    }

    private void forEach(String verb, BiConsumer<ImportedStep, RowAccess> action) {
        for (ImportedStep step : steps) {
            try {
                for (RowAccess access : step.item().isUnsupported() ? List.<RowAccess>of() : step.accesses()) {
                    if (verb == null || access.verb().equals(verb)) {
                        action.accept(step, access);
                    }
                }
            } catch (UnsupportedSql e) {
                e.reportAt(step.item());
            }
        }
    }

    /** A reference conflicts only with a lock, an insert or a delete. Without those, a reference by a second key can be omitted. */
    private void chooseReferencedKey(ImportedStep step, RowAccess access) {
        chooseKey(access.table(), access.key());
        if (steps.stream()
                .flatMap(each -> each.accesses().stream())
                .anyMatch(each -> each.table().equals(access.table())
                        && List.of(RowAccess.LOCK, RowAccess.DELETE).contains(each.verb()))) {
            access.table().findBy(access.key());
        }
    }

    private static void chooseKey(SqlTable table, UniqueKey key) {
        if (table.lookupKey == null) {
            table.lookupKey = key;
        }
    }

    private static boolean isDrawn(UniqueKey key, RowAccess insert) {
        return insert.values().keySet().containsAll(key.columns())
                && key.columns().stream()
                                .map(each -> insert.values().get(each).get(0))
                                .mapToDouble(each -> (double) each.max() - (double) each.min() + 1)
                                .reduce(1, (a, b) -> a * b)
                        <= DRAWN_KEYS_MAX;
    }

    /** Returns the scenario tables that an access touches: one, or for an insert the table and its unique indexes. */
    private List<ScenarioTable> targets(SourceItem item, RowAccess access) {
        SqlTable table = access.table();
        if (access.key() != null) {
            if (access.key().equals(table.lookupKey)) {
                return List.of(main(table));
            }
            item.approximated("rows of " + table.name + " that are read or referenced by " + access.key()
                    + " are omitted, because other statements use " + table.lookupKey);
            return List.of();
        }
        List<ScenarioTable> targets = new ArrayList<>();
        if (table.lookupKey == null || isDrawn(table.lookupKey, access)) {
            targets.add(main(table));
        } else {
            targets.add(table(table, "new", null, List.of()));
            item.approximated("new rows of " + table.name + " go into the table " + targets.get(0).name
                    + ", where no other statement finds them");
        }
        for (UniqueKey key : table.keys) {
            if (isDrawn(key, access)) {
                item.approximated("inserting an existing key succeeds; only overlapping inserts of one key conflict");
                if (!key.equals(table.lookupKey)) {
                    targets.add(table(table, String.join("_", key.columns()), main(table).name, key.columns()));
                }
            } else if (access.values().keySet().containsAll(key.columns())) {
                item.approximated("the key " + key + " has so many possible values that each is assumed to be new");
            }
        }
        return targets;
    }

    private ScenarioTable main(SqlTable table) {
        return table(table, "", null, table.lookupKey == null ? List.of() : table.lookupKey.columns());
    }

    private ScenarioTable table(SqlTable table, String role, String indexOf, List<String> columns) {
        return tables.computeIfAbsent(
                List.of(table.name, role, String.valueOf(indexOf)),
                key -> new ScenarioTable(
                        ScenarioWriter.uniqueName(
                                role.isEmpty() ? table.name : table.name + "_" + role,
                                name -> name.equals("none")
                                        || tables.values().stream().anyMatch(each -> each.name.equals(name))),
                        indexOf,
                        columns));
    }

    /** Returns the rows of an access in the syntax of a step, such as {@code stock(w, 1..20)}. */
    List<String> rows(SourceItem item, RowAccess access) {
        List<String> rows = new ArrayList<>();
        for (ScenarioTable table : targets(item, access)) {
            if (!table.ranges.keySet().containsAll(table.columns)
                    || access.verb().equals(RowAccess.READ) && count(table, access) > READ_ROWS_MAX) {
                if (!access.verb().equals(RowAccess.READ)) {
                    throw new UnsupportedSql(
                            "no script gives a range for every key column of " + table.name,
                            "name the missing column with BETWEEN");
                }
                item.approximated(
                        "a read of an unknown number of rows, or of more than " + READ_ROWS_MAX + ", is omitted");
                continue;
            }
            List<String> keys = List.of("");
            for (String column : table.columns) {
                List<KeySpan> spans = access.values().get(column);
                List<String> parts = spans == null
                        ? List.of(table.range(column))
                        : access.verb().equals(RowAccess.READ)
                                ? spans.stream().map(KeySpan::toString).toList()
                                : KeyOrder.ascending(spans, item);
                keys = keys.stream()
                        .flatMap(key -> parts.stream().map(part -> key.isEmpty() ? part : key + ", " + part))
                        .toList();
            }
            keys.forEach(key -> rows.add(key.isEmpty() ? table.name : table.name + "(" + key + ")"));
            used.put(table.name, table);
            if (table.indexOf != null) {
                used.put(table.indexOf, main(access.table()));
            }
        }
        return rows;
    }

    private static double count(ScenarioTable table, RowAccess access) {
        double count = 1;
        for (String column : table.columns) {
            long[] range = table.ranges.get(column);
            count *= access.values().containsKey(column)
                    ? access.values().get(column).stream()
                            .mapToDouble(KeySpan::count)
                            .sum()
                    : (double) range[1] - (double) range[0] + 1;
        }
        return count;
    }
}
