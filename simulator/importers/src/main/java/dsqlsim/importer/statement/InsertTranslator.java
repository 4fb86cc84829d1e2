package dsqlsim.importer.statement;

import com.google.common.collect.Maps;
import dsqlsim.importer.schema.NewValues;
import dsqlsim.importer.schema.SourceItem;
import dsqlsim.importer.schema.SqlTable;
import dsqlsim.importer.schema.SqlTable.UniqueKey;
import dsqlsim.importer.schema.SqlTokens;
import dsqlsim.importer.schema.UnsupportedSql;
import dsqlsim.importer.statement.RowAccess.KeySpan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.sf.jsqlparser.expression.Expression;
import net.sf.jsqlparser.expression.LongValue;
import net.sf.jsqlparser.expression.StringValue;
import net.sf.jsqlparser.expression.operators.relational.ExpressionList;
import net.sf.jsqlparser.expression.operators.relational.ParenthesedExpressionList;
import net.sf.jsqlparser.schema.Column;
import net.sf.jsqlparser.statement.insert.ConflictActionType;
import net.sf.jsqlparser.statement.insert.Insert;
import net.sf.jsqlparser.statement.insert.InsertConflictAction;
import net.sf.jsqlparser.statement.insert.InsertConflictTarget;
import net.sf.jsqlparser.statement.select.Values;

/** Finds the keys that an INSERT adds, or the row that its ON CONFLICT clause updates. */
final class InsertTranslator {
    /** The key columns whose values the database generates. */
    final Set<String> generated = new LinkedHashSet<>();

    private final RowWrites writes;
    private final SourceItem item;

    InsertTranslator(RowWrites writes, SourceItem item) {
        this.writes = writes;
        this.item = item;
    }

    void translate(Insert insert) {
        SqlTable table = writes.written(insert.getTable(), "insert");
        if (insert.getColumns() == null && table.hasUnknownColumns && !insert.isOnlyDefaultValues()) {
            throw new UnsupportedSql("the order of the columns of " + table.name + " is not known", "list the columns");
        }
        List<String> columns = insert.getColumns() == null
                ? table.columns
                : insert.getColumns().stream()
                        .map(each -> RowWrites.column(table, each))
                        .toList();
        InsertConflictAction action = insert.getConflictAction();
        for (List<? extends Expression> list : rows(insert)) {
            if (list.size() > columns.size() || insert.getColumns() != null && list.size() < columns.size()) {
                throw new UnsupportedSql(
                        "the number of values differs from the number of columns", "check the statement");
            }
            Map<String, Expression> row = new LinkedHashMap<>();
            table.constantDefaults.forEach((column, value) ->
                    row.put(column, SqlTokens.isString(value) ? new StringValue(value) : new LongValue(value)));
            for (int i = 0; i < list.size(); i++) {
                if (!list.get(i).toString().equalsIgnoreCase("default")) {
                    row.put(columns.get(i), list.get(i));
                }
            }
            if (action != null && action.getConflictActionType() == ConflictActionType.DO_UPDATE) {
                upsert(table, row, insert);
            } else {
                insertRow(table, row);
            }
            writes.triggers.inserted(table, row);
        }
    }

    private static List<List<? extends Expression>> rows(Insert insert) {
        if (insert.isOnlyDefaultValues()) {
            return List.of(List.of());
        }
        if (!(insert.getSelect() instanceof Values values)) {
            throw new UnsupportedSql("INSERT from a query is not supported", "write an 'insert' step with 'times'");
        }
        if (values.getExpressions() instanceof ParenthesedExpressionList) {
            return List.of(values.getExpressions());
        }
        List<List<? extends Expression>> rows = new ArrayList<>();
        values.getExpressions()
                .forEach(each -> rows.add(each instanceof ExpressionList<?> list ? list : List.of(each)));
        return rows;
    }

    private void insertRow(SqlTable table, Map<String, Expression> row) {
        Map<String, List<KeySpan>> values = new LinkedHashMap<>();
        table.keys().forEach(key -> writes.keyValues(key.columns(), row).ifPresent(values::putAll));
        writes.accesses.add(new RowAccess(RowAccess.INSERT, table, null, values));
        writes.session.inserted.add(table);
        table.keys().stream()
                .flatMap(key -> key.columns().stream())
                .filter(column -> !row.containsKey(column) || SqlValues.isNew(row.get(column)))
                .forEach(generated::add);
        table.keys().forEach(key -> checkGeneratedKey(table, key, row));
        writes.addReferences(table, row, Map.of());
    }

    /** The scenario takes a key with a generated column for a new one. That omits conflicts unless one column is known to be new. */
    private void checkGeneratedKey(SqlTable table, UniqueKey key, Map<String, Expression> row) {
        NewValues newValues = new NewValues(writes.session.tables.schema);
        List<String> computed = key.columns().stream()
                .filter(column -> !row.containsKey(column) || SqlValues.isNew(row.get(column)))
                .toList();
        for (String column : computed) {
            SqlTokens value = row.containsKey(column)
                    ? SqlTokens.of(row.get(column).toString())
                    : table.computedDefaults.get(column);
            if (value == null ? newValues.includesImplicit(table, column) : newValues.includes(value)) {
                return;
            }
        }
        if (!computed.isEmpty()) {
            item.approximatedWithFewerConflicts("the key " + key + " of " + table.name + " is assumed to be new, but "
                    + computed.getFirst() + " is not known to come from a sequence or a random value");
        }
    }

    private void upsert(SqlTable table, Map<String, Expression> row, Insert insert) {
        InsertConflictTarget target = insert.getConflictTarget();
        UniqueKey key = table.keys().stream()
                .filter(each -> target != null && isTarget(table, each, target))
                .findFirst()
                .orElseThrow(() -> new UnsupportedSql(
                        "the ON CONFLICT target is not a known key of " + table.name, "list the key's columns"));
        Optional<Map<String, List<KeySpan>>> values = writes.keyValues(key.columns(), row);
        if (values.isEmpty()) {
            insertRow(table, row); // A generated key never conflicts.
            return;
        }
        writes.written(insert.getTable(), "update");
        Map<String, Expression> assigned =
                writes.assignments(table, insert.getConflictAction().getUpdateSets());
        assigned.replaceAll((column, value) -> value instanceof Column other
                        && other.getTable() != null
                        && other.getTable().getName().equalsIgnoreCase("excluded")
                ? row.getOrDefault(RowWrites.column(table, other), value)
                : value);
        writes.session.tables.findBy(table, key);
        writes.accesses.add(new RowAccess(RowAccess.UPDATE, table, key, values.get()));
        writes.addReferences(table, assigned, values.get());
        writes.triggers.updated(table, Maps.filterKeys(row, key.columns()::contains), assigned);
        item.approximated("the row is assumed to exist, so the upsert is an update");
    }

    private static boolean isTarget(SqlTable table, UniqueKey key, InsertConflictTarget target) {
        if (target.getConstraintName() == null) {
            return key.hasColumns(target.getIndexColumnNames().stream()
                    .map(SqlTokens::identifier)
                    .toList());
        }
        String name = SqlTokens.identifier(target.getConstraintName());
        return table.index(name) != null && key.hasColumns(table.index(name).columns);
    }
}
