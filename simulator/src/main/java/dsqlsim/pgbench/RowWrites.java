package dsqlsim.pgbench;

import dsqlsim.pgbench.RowAccess.KeySpan;
import dsqlsim.pgbench.SqlTable.ForeignKey;
import dsqlsim.pgbench.SqlTable.UniqueKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.sf.jsqlparser.expression.Expression;
import net.sf.jsqlparser.schema.Column;
import net.sf.jsqlparser.schema.Table;
import net.sf.jsqlparser.statement.update.UpdateSet;

/** Collects the row accesses of one statement, and applies the rules that all writes share: keys, foreign keys and triggers. */
final class RowWrites {
    final List<RowAccess> accesses = new ArrayList<>();

    private final SqlSchema schema;
    private final ScriptVariables variables;
    private final SourceItem item;

    RowWrites(SqlSchema schema, ScriptVariables variables, SourceItem item) {
        this.schema = schema;
        this.variables = variables;
        this.item = item;
    }

    /** Returns the values of some columns in a row. Returns nothing if one of them is absent, null or generated. */
    Optional<Map<String, List<KeySpan>>> keyValues(List<String> columns, Map<String, Expression> row) {
        if (columns.stream().anyMatch(each -> !row.containsKey(each) || SqlValues.isNew(row.get(each)))) {
            return Optional.empty();
        }
        Map<String, List<KeySpan>> values = new LinkedHashMap<>();
        columns.forEach(each ->
                values.put(each, List.of(variables.single(SqlValues.convert(row.get(each), variables, item)))));
        return Optional.of(values);
    }

    /** Adds a reference for each foreign key that is set. {@code found} gives the values of columns that an update leaves alone. */
    void addReferences(SqlTable table, Map<String, Expression> assigned, Map<String, List<KeySpan>> found) {
        for (ForeignKey foreignKey : table.foreignKeys) {
            List<String> changed =
                    foreignKey.columns().stream().filter(assigned::containsKey).toList();
            Optional<Map<String, List<KeySpan>>> values = changed.isEmpty()
                    ? Optional.empty()
                    : keyValues(found.isEmpty() ? foreignKey.columns() : changed, assigned);
            if (values.isEmpty()) {
                continue;
            }
            UniqueKey key = schema.referencedKey(foreignKey);
            List<String> parentColumns =
                    foreignKey.parentColumns().isEmpty() ? key.columns() : foreignKey.parentColumns();
            Map<String, List<KeySpan>> parentValues = new LinkedHashMap<>();
            for (int i = 0; i < parentColumns.size(); i++) {
                String column = foreignKey.columns().get(i);
                List<KeySpan> value = values.get().getOrDefault(column, found.get(column));
                if (value == null) {
                    throw new UnsupportedSql(
                            "column " + column + " of a foreign key has no known value",
                            "set all columns of the foreign key");
                }
                parentValues.put(parentColumns.get(i), value);
            }
            accesses.add(new RowAccess(RowAccess.REFERENCES, schema.table(foreignKey.parent()), key, parentValues));
        }
    }

    static Map<String, Expression> assignments(SqlTable table, List<UpdateSet> sets) {
        Map<String, Expression> assigned = new LinkedHashMap<>();
        for (UpdateSet set : sets) {
            List<?> targets = set.getColumns(); // JSqlParser accepts any expression in a list of columns.
            if (!targets.stream().allMatch(Column.class::isInstance)
                    || set.getValues().isEmpty()) {
                throw new UnsupportedSql("SET needs column names and values", "check the statement");
            }
            for (int i = 0; i < set.getColumns().size(); i++) {
                String column = column(table, set.getColumns().get(i));
                if (table.isKeyColumn(column)) {
                    throw new UnsupportedSql(
                            "the statement changes the key column " + column,
                            "write a 'delete' of the old key and an 'insert' of the new one");
                }
                assigned.put(column, set.getValue(Math.min(i, set.getValues().size() - 1)));
            }
        }
        return assigned;
    }

    SqlTable written(Table written, String event) {
        SqlTable table = schema.table(name(written));
        if (table.triggerEvents.contains(event)) {
            throw new UnsupportedSql(
                    "the statement fires a trigger on " + table.name,
                    "write the statement and the trigger's writes as steps by hand");
        }
        return table;
    }

    static String column(SqlTable table, Column column) {
        String name = SqlTokens.identifier(column.getColumnName());
        table.requireColumn(name);
        return name;
    }

    static String name(Table table) {
        return SqlTokens.tableName(table.getSchemaName(), table.getName());
    }
}
