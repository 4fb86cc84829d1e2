package dsqlsim.pgbench;

import dsqlsim.pgbench.SqlTable.ForeignKey;
import dsqlsim.pgbench.SqlTable.UniqueKey;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The tables and views that the scripts can use. */
final class SqlSchema {
    final Map<String, SqlTable> tables = new LinkedHashMap<>();
    final Set<String> views = new LinkedHashSet<>();

    SqlTable table(String name) {
        SqlTable table = tables.get(name);
        if (table == null) {
            throw views.contains(name)
                    ? new UnsupportedSql(name + " is a view", "use its underlying table")
                    : new UnsupportedSql(
                            "table " + name + " is not defined", "add its CREATE TABLE to the --schema file");
        }
        return table;
    }

    UniqueKey referencedKey(ForeignKey foreignKey) {
        return table(foreignKey.parent()).keys.stream()
                .filter(each -> foreignKey.parentColumns().isEmpty()
                        ? each.columns().size() == foreignKey.columns().size()
                        : each.hasColumns(foreignKey.parentColumns()))
                .findFirst()
                .orElseThrow(() -> new UnsupportedSql(
                        "table " + foreignKey.parent() + " lacks the key that a foreign key refers to",
                        "add the key to the --schema file"));
    }

    /** Returns true if deleting a row of a table also changes the rows that refer to it. */
    boolean cascadesFrom(SqlTable parent) {
        return tables.values().stream()
                .flatMap(each -> each.foreignKeys.stream())
                .anyMatch(each -> each.cascades() && each.parent().equals(parent.name));
    }
}
