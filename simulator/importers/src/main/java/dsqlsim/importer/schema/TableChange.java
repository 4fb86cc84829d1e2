package dsqlsim.importer.schema;

import static dsqlsim.importer.schema.TableDefinition.KEYS_BY_HAND;

import dsqlsim.importer.schema.SqlTable.ForeignKey;
import dsqlsim.importer.schema.SqlTable.SqlTrigger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Applies one ALTER TABLE. */
final class TableChange {
    private static final List<String> HARMLESS = List.of(
            "owner to",
            "validate constraint",
            "alter constraint",
            "set (",
            "reset (",
            "set logged",
            "set unlogged",
            "set tablespace",
            "set access method",
            "set without",
            "replica identity",
            "cluster on",
            "disable row level security",
            "force row level security",
            "no force row level security",
            "not of",
            "of");

    private final SqlSchema schema;
    private final SearchPath path;
    private final SourceItem item;
    private final SqlTable table;
    private final boolean only;
    /** The actions that add something. Their constraints are created after all columns. */
    private final List<TableDefinition> additions = new ArrayList<>();

    TableChange(SqlSchema schema, SearchPath path, SourceItem item, SqlTable table, boolean only) {
        this.schema = schema;
        this.path = path;
        this.item = item;
        this.table = table;
        this.only = only;
    }

    /** Returns true if no action can affect conflicts. */
    static boolean isHarmless(SqlTokens actions) {
        return actions.copy().elements().stream().allMatch(each -> each.acceptAny(HARMLESS));
    }

    /** Applies the actions after the table's name. As in PostgreSQL, drops come first. */
    void apply(SqlTokens sql) {
        List<SqlTokens> actions = sql.elements();
        actions.sort(Comparator.comparing(each -> !each.peek().equals("drop")));
        boolean hadKey = table.keyIndex(List.of()) != null;
        actions.forEach(this::action);
        item.dropsPrimaryKey |= hadKey && table.keyIndex(List.of()) == null;
        additions.forEach(each -> each.finish(only));
    }

    private void action(SqlTokens sql) {
        if (sql.acceptAny(HARMLESS)) {
            return;
        }
        if (sql.accept("enable row level security")) {
            table.assumptions.put(item, "row security of " + table.name + " is assumed to hide no row");
            return;
        }
        if (sql.accept("alter")) {
            alterColumn(sql);
            return;
        }
        if (sql.accept("add")) {
            add(sql);
        } else if (sql.accept("drop constraint")) {
            dropConstraint(sql);
        } else if (sql.accept("drop")) {
            sql.accept("column");
            boolean optional = sql.accept("if exists");
            String column = sql.name();
            if (!optional) {
                table.requireColumn(column);
            }
            schema.dropColumn(table, column);
        } else if (sql.accept("rename")) {
            rename(sql);
        } else if (sql.accept("set schema")) {
            schema.rename(table, new QualifiedName(sql.name(), table.name.name()));
        } else if (sql.accept("attach partition")) {
            schema.attach(table, schema.mention(sql.qualifiedName(), path));
        } else if (sql.accept("detach partition")) {
            schema.detach(table, schema.mention(sql.qualifiedName(), path));
        } else if (sql.accept("inherit")) {
            SqlTable parent = schema.mention(sql.qualifiedName(), path);
            schema.addChild(parent, table);
            parent.assumptions.put(
                    item, "statements on " + parent.name + " are assumed to touch no rows of " + table.name);
        } else if (sql.accept("no inherit")) {
            schema.mention(sql.qualifiedName(), path).children.remove(table);
        } else if (List.of("enable", "disable").contains(sql.peek())) {
            switchTriggers(sql);
        } else {
            throw new UnsupportedSql("this form of ALTER TABLE is not supported", KEYS_BY_HAND);
        }
        item.exact();
    }

    private void add(SqlTokens sql) {
        TableDefinition definition = new TableDefinition(schema, path, item, table);
        additions.add(definition);
        if (TableDefinition.isConstraint(sql)) {
            definition.constraint(sql);
            return;
        }
        sql.accept("column");
        boolean optional = sql.accept("if not exists");
        String column = sql.copy().name();
        if (!table.columns.contains(column)) {
            definition.column(sql);
        } else if (!optional) {
            throw new UnsupportedSql("table " + table.name + " already has the column " + column, "check the schema");
        }
    }

    private void alterColumn(SqlTokens sql) {
        sql.accept("column");
        String column = sql.name();
        if (sql.acceptAny(List.of("set default", "drop default"))) {
            TableDefinition.setDefault(table, column, sql);
        } else if (sql.acceptAny(List.of("type", "set data type"))) {
            TableDefinition.setType(table, column, DeclaredType.read(item, sql));
        } else {
            if (sql.accept("add generated") && table.types.containsKey(column)) {
                table.identities.put(item, table.types.get(column));
            }
            TableDefinition.setCycling(schema, table, column, sql);
        }
    }

    private void dropConstraint(SqlTokens sql) {
        boolean optional = sql.accept("if exists");
        String name = sql.name();
        SqlIndex index = table.index(name);
        if (index != null && index.isConstraint()) {
            schema.dropIndex(table, index);
        } else if (table.foreignKey(name) != null) {
            schema.dropForeignKey(table, table.foreignKey(name));
        } else if (!table.otherConstraints.remove(name) && !optional) {
            requireGeneratedCheck(name);
        }
    }

    /** A name that matches nothing could belong to a key whose name was misread, so only those of unnamed checks pass. */
    private void requireGeneratedCheck(String name) {
        if (!name.matches(".*_(check|not_null)\\d*")) {
            throw new UnsupportedSql(
                    "table " + table.name + " has no constraint " + name, "check the order of the --schema files");
        }
    }

    private void rename(SqlTokens sql) {
        if (sql.accept("to")) {
            schema.rename(table, new QualifiedName(table.name.schema(), sql.name()));
            return;
        }
        boolean constraint = sql.accept("constraint");
        sql.accept("column");
        String from = sql.name();
        sql.expect("to");
        String to = sql.name();
        SqlIndex index = table.index(from);
        ForeignKey foreignKey = table.foreignKey(from);
        if (!constraint) {
            schema.renameColumn(table, from, to);
        } else if (index != null && index.isConstraint()) {
            index.name = to;
        } else if (foreignKey != null) {
            foreignKey.name = to;
        } else {
            if (!table.otherConstraints.remove(from)) {
                requireGeneratedCheck(from);
            }
            table.otherConstraints.add(to);
        }
    }

    private void switchTriggers(SqlTokens sql) {
        boolean enabled = sql.next().equals("enable") && !sql.accept("replica");
        sql.accept("always");
        boolean rule = sql.next().equals("rule");
        boolean all = !rule && sql.acceptAny(List.of("all", "user"));
        String name = all ? "" : sql.name();
        for (SqlTrigger each : table.triggers) {
            if (each.isRule() == rule && (all || each.name.equals(name))) {
                each.enabled = enabled;
            }
        }
    }
}
