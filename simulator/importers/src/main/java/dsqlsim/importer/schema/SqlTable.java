package dsqlsim.importer.schema;

import dsqlsim.importer.schema.SqlIndex.IndexKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The parts of a table's definition that decide conflicts. */
public final class SqlTable {
    /** The kinds of entry in the schema. */
    public enum TableState {
        /** A statement has named the table, but none has created it. */
        MENTIONED,
        /** One of pgbench's own tables, which a CREATE TABLE may replace. */
        ASSUMED,
        CREATED,
        VIEW
    }

    /** The columns of a primary key, unique constraint or unique index. */
    public record UniqueKey(List<String> columns) {
        public boolean hasColumns(List<String> others) {
            return columns.size() == others.size() && columns.containsAll(others);
        }

        @Override
        public String toString() {
            return "(" + String.join(", ", columns) + ")";
        }
    }

    /** A foreign key. */
    public static final class ForeignKey {
        public final SourceItem item;
        public final List<String> columns = new ArrayList<>();
        /** Empty for the primary key of a parent that was not yet defined. */
        public final List<String> parentColumns = new ArrayList<>();

        String name;
        public SqlTable parent;
        /** The parent's index that it depends on; null if that was not yet defined. */
        SqlIndex target;
        /** True if deleting a parent row also changes rows of this table. */
        public boolean cascades;
        /** The foreign key of the partitioned table that this one is a part of, or null. */
        public ForeignKey inheritedFrom;

        ForeignKey(SourceItem item) {
            this.item = item;
        }
    }

    /** A trigger or a rule. {@code function} is null for a rule. */
    public static final class SqlTrigger {
        /** The kinds of statement that fire it: insert, update or delete. */
        public final List<String> events;

        public String name;
        public final SqlRoutine function;
        public boolean enabled = true;
        public boolean isBeforeRow;

        /** True if code that the import does not run may have created it. */
        public boolean isUncertain;

        /** The columns of UPDATE OF. */
        public final List<String> columns = new ArrayList<>();

        /** The condition of WHEN. */
        public SqlTokens condition = SqlTokens.of("true");

        SqlTrigger(String name, List<String> events, SqlRoutine function) {
            this.name = name;
            this.events = events;
            this.function = function;
        }

        public boolean isRule() {
            return function == null;
        }

        public RoutineBody body() {
            return isRule() ? RoutineBody.UNKNOWN : function.body;
        }
    }

    public final List<String> columns = new ArrayList<>();
    public final List<String> generatedColumns = new ArrayList<>();
    public final Map<String, DeclaredType> types = new LinkedHashMap<>();

    /** The statements that have made an existing column an identity, each with the type of that column. */
    public final Map<SourceItem, DeclaredType> identities = new LinkedHashMap<>();

    /** The statements of its extended statistics, by name. */
    public final Map<String, SourceItem> statistics = new LinkedHashMap<>();
    /** The default of each column whose default is an integer or a string, as SQL. */
    public final Map<String, String> constantDefaults = new LinkedHashMap<>();
    /** The default of each other column that has one. */
    public final Map<String, SqlTokens> computedDefaults = new LinkedHashMap<>();

    public final List<SqlIndex> indexes = new ArrayList<>();
    public final List<ForeignKey> foreignKeys = new ArrayList<>();
    public final List<SqlTrigger> triggers = new ArrayList<>();
    /** The given names of constraints that cause no conflicts, such as CHECK. */
    final Set<String> otherConstraints = new LinkedHashSet<>();
    /** Its partitions, or the tables that inherit from it. */
    final List<SqlTable> children = new ArrayList<>();
    /** The statements about this table that could not be applied, each with the reason. They are refused if the workload uses it. */
    public final Map<SourceItem, String> obstacles = new LinkedHashMap<>();
    /** The assumptions about statements, which become caveats if the workload uses this table. */
    public final Map<SourceItem, String> assumptions = new LinkedHashMap<>();

    public QualifiedName name;
    public TableState state = TableState.MENTIONED;
    /** The table that this one is a partition of, or null. */
    public SqlTable partitionOf;
    /** True if it may have more columns than {@link #columns}, because a query or a type defined it. */
    public boolean hasUnknownColumns;

    /** Sorts tables into the order of {@link SqlSchema#tables}. */
    int position;

    SqlTable(QualifiedName name, int position) {
        this.name = name;
        this.position = position;
    }

    /** Returns the distinct unique keys, with the primary key first. */
    public List<UniqueKey> keys() {
        List<UniqueKey> keys = new ArrayList<>();
        List<SqlIndex> ordered = new ArrayList<>(indexes);
        ordered.sort((a, b) -> Boolean.compare(b.kind == IndexKind.PRIMARY_KEY, a.kind == IndexKind.PRIMARY_KEY));
        for (SqlIndex index : ordered) {
            if (index.isKey() && keys.stream().noneMatch(each -> each.hasColumns(index.columns))) {
                keys.add(new UniqueKey(List.copyOf(index.columns)));
            }
        }
        return keys;
    }

    /** Returns the first key index on some columns, or the primary key if the list is empty. Returns null if there is none. */
    public SqlIndex keyIndex(List<String> keyColumns) {
        return indexes.stream()
                .filter(each -> keyColumns.isEmpty()
                        ? each.kind == IndexKind.PRIMARY_KEY
                        : each.isKey() && new UniqueKey(each.columns).hasColumns(keyColumns))
                .findFirst()
                .orElse(null);
    }

    /** Returns the index of a name, or null. */
    public SqlIndex index(String indexName) {
        for (SqlIndex each : indexes) {
            if (indexName.equals(each.name)) {
                return each;
            }
        }
        return null;
    }

    /** Returns the foreign key of a name, or null. */
    ForeignKey foreignKey(String keyName) {
        for (ForeignKey each : foreignKeys) {
            if (keyName.equals(each.name)) {
                return each;
            }
        }
        return null;
    }

    List<SqlTable> partitions() {
        return children.stream().filter(each -> equals(each.partitionOf)).toList();
    }

    /** Returns this table, followed by its children and their descendants. */
    public List<SqlTable> withDescendants() {
        List<SqlTable> all = new ArrayList<>(List.of(this));
        for (int i = 0; i < all.size(); i++) {
            all.addAll(all.get(i).children);
        }
        return all;
    }

    public void requireColumn(String column) {
        if (!hasUnknownColumns && !columns.contains(column)) {
            throw new UnsupportedSql("table " + name + " has no column " + column, "check the schema");
        }
    }

    public boolean hasType(String column, String type) {
        return types.containsKey(column) && types.get(column).name().equals(type);
    }

    public boolean isKeyColumn(String column) {
        return indexes.stream().anyMatch(each -> each.isKey() && each.columns.contains(column));
    }

    void copyColumns(SqlTable source, boolean withDefaults) {
        source.columns.stream().filter(each -> !columns.contains(each)).forEach(columns::add);
        types.putAll(source.types);
        hasUnknownColumns |= source.hasUnknownColumns;
        if (withDefaults) {
            constantDefaults.putAll(source.constantDefaults);
            computedDefaults.putAll(source.computedDefaults);
        }
    }

    /** Renames a column in this table's own definition. */
    void renameColumn(String from, String to) {
        Collections.replaceAll(columns, from, to);
        Collections.replaceAll(generatedColumns, from, to);
        renameKey(types, from, to);
        renameKey(constantDefaults, from, to);
        renameKey(computedDefaults, from, to);
        triggers.forEach(each -> Collections.replaceAll(each.columns, from, to));
        for (SqlIndex index : indexes) {
            Collections.replaceAll(index.columns, from, to);
            Collections.replaceAll(index.otherColumns, from, to);
        }
        foreignKeys.forEach(each -> Collections.replaceAll(each.columns, from, to));
    }

    private static <T> void renameKey(Map<String, T> map, String from, String to) {
        if (map.containsKey(from)) {
            map.put(to, map.remove(from));
        }
    }
}
