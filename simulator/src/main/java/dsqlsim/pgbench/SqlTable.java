package dsqlsim.pgbench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The parts of a table's definition that decide conflicts. */
final class SqlTable {
    /** A primary key or unique constraint. {@code name} is empty if the schema gives none. */
    record UniqueKey(String name, List<String> columns) {
        boolean hasColumns(List<String> others) {
            return columns.size() == others.size() && columns.containsAll(others);
        }

        @Override
        public String toString() {
            return "(" + String.join(", ", columns) + ")";
        }
    }

    /**
     * A foreign key. Empty {@code parentColumns} stand for the parent's primary key.
     *
     * @param cascades whether deleting a parent row also changes rows of this table
     */
    record ForeignKey(List<String> columns, String parent, List<String> parentColumns, boolean cascades) {}

    final String name;
    final List<String> columns = new ArrayList<>();
    /** The default of each column whose default is an integer. */
    final Map<String, Long> integerDefaults = new LinkedHashMap<>();
    /** The unique keys, with the primary key first. */
    final List<UniqueKey> keys = new ArrayList<>();

    final List<ForeignKey> foreignKeys = new ArrayList<>();
    /** The kinds of statement that fire a trigger: insert, update or delete. */
    final Set<String> triggerEvents = new LinkedHashSet<>();

    /** The key by which the scripts find rows; null until a statement does. */
    UniqueKey lookupKey;

    SqlTable(String name) {
        this.name = name;
    }

    void addKey(String keyName, List<String> keyColumns, boolean primary) {
        keyColumns.forEach(this::requireColumn);
        if (keys.stream().noneMatch(each -> each.hasColumns(keyColumns))) {
            keys.add(primary ? 0 : keys.size(), new UniqueKey(keyName, keyColumns));
        }
    }

    void requireColumn(String column) {
        if (!columns.contains(column)) {
            throw new UnsupportedSql("table " + name + " has no column " + column, "check the schema");
        }
    }

    boolean isKeyColumn(String column) {
        return keys.stream().anyMatch(each -> each.columns().contains(column));
    }

    /** Records that a statement finds rows by a key. A simulated table has one key, so a second one is unsupported. */
    void findBy(UniqueKey key) {
        if (lookupKey != null && !lookupKey.equals(key)) {
            throw new UnsupportedSql(
                    "the scripts find rows of " + name + " by two keys, " + lookupKey + " and " + key,
                    "use one of them throughout");
        }
        lookupKey = key;
    }
}
