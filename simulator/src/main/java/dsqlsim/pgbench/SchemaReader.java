package dsqlsim.pgbench;

import dsqlsim.pgbench.SqlTable.ForeignKey;
import java.util.List;

/**
 * Reads columns, keys, foreign keys and triggers from DDL, including the output of pg_dump and DSQL's own forms.
 *
 * <p>It works on tokens. JSqlParser rejects several of these forms, and returns column constraints only as a list of words.
 */
final class SchemaReader {
    private static final List<String> IRRELEVANT = List.of(
            "grant",
            "revoke",
            "aws iam",
            "comment on",
            "set",
            "reset",
            "begin",
            "start transaction",
            "commit",
            "end",
            "analyze",
            "vacuum",
            "checkpoint",
            "select pg_catalog . set_config",
            "select pg_catalog . setval",
            "select setval",
            "call sys . wait_for_job",
            "select sys . wait_for_job",
            "alter default privileges");
    private static final List<String> LOADS = List.of("insert into", "copy", "truncate");
    private static final List<String> OTHER_OBJECTS = List.of(
            "database",
            "schema",
            "sequence",
            "extension",
            "type",
            "domain",
            "role",
            "user",
            "function",
            "procedure",
            "statistics");
    private static final List<String> CONSTRAINTS =
            List.of("constraint", "primary", "unique", "foreign", "check", "exclude");
    private static final List<String> HARMLESS_CHANGES = List.of(
            "owner to",
            "validate constraint",
            "set (",
            "reset (",
            "set logged",
            "set unlogged",
            "replica identity",
            "cluster on");
    private static final List<String> PSQL_COMMANDS = List.of(
            "\\c", "\\connect", "\\restrict", "\\unrestrict", "\\echo", "\\timing", "\\set", "\\encoding", "\\copy");
    private static final String KEYS_BY_HAND = "state the table's keys with a plain CREATE TABLE";

    private final SqlSchema schema;

    SchemaReader(SqlSchema schema) {
        this.schema = schema;
    }

    void read(SourceItem item) {
        try {
            if (item.isMetaCommand()) {
                metaCommand(item);
            } else if (!item.isUnsupported()) {
                statement(item, SqlTokens.of(item.text));
            }
        } catch (UnsupportedSql e) {
            e.reportAt(item);
        }
    }

    private static void metaCommand(SourceItem item) {
        String command = item.text.split(" ", 2)[0];
        if (!PSQL_COMMANDS.contains(command)) {
            throw new UnsupportedSql(
                    "the psql command " + command + " is not supported", "pass each SQL file with its own --schema");
        }
        item.irrelevant("a psql command that defines no key");
    }

    private void statement(SourceItem item, SqlTokens sql) {
        item.irrelevant("does not affect conflicts");
        if (sql.accept("create")) {
            sql.accept("or replace");
            create(item, sql);
        } else if (sql.accept("alter table")) {
            alter(item, sql);
        } else if (sql.accept("drop table")) {
            sql.accept("if exists");
            sql.elements().forEach(each -> schema.tables.remove(each.table()));
        } else if (sql.accept("drop") || sql.accept("alter")) {
            boolean changesNothingKnown =
                    schema.tables.isEmpty() || sql.contains("if exists") || sql.contains("owner to");
            if (!changesNothingKnown && !sql.acceptAny(OTHER_OBJECTS)) {
                throw new UnsupportedSql(
                        "changing an earlier definition is not supported",
                        "pass the final schema, such as the output of pg_dump --schema-only");
            }
        } else if (sql.acceptAny(LOADS)) {
            item.irrelevant("simulated rows have no values");
        } else if (!sql.acceptAny(IRRELEVANT)) {
            throw new UnsupportedSql("this is not a known schema statement", "remove it, or " + KEYS_BY_HAND);
        }
    }

    private void create(SourceItem item, SqlTokens sql) {
        if (sql.accept("table") || sql.accept("unlogged table")) {
            createTable(sql);
            item.exact();
        } else if (sql.accept("unique index")) {
            uniqueIndex(item, sql);
        } else if (sql.accept("view") || sql.accept("materialized view")) {
            sql.accept("if not exists");
            schema.views.add(sql.table());
        } else if (sql.accept("trigger") || sql.accept("constraint trigger")) {
            trigger(sql);
            item.irrelevant("each statement that would fire the trigger is reported as unsupported");
        } else if (!sql.accept("index") && !sql.acceptAny(OTHER_OBJECTS)) {
            throw new UnsupportedSql("CREATE " + sql.peek() + " is not supported", "remove it if it causes no writes");
        }
    }

    private void createTable(SqlTokens sql) {
        sql.accept("if not exists");
        SqlTable table = new SqlTable(sql.table());
        if (!sql.peek().equals("(")) {
            throw new UnsupportedSql("a table without a column list is not supported", KEYS_BY_HAND);
        }
        List<SqlTokens> elements = sql.group();
        if (sql.contains("inherits")
                || elements.stream().anyMatch(each -> each.peek().equals("like"))) {
            throw new UnsupportedSql("INHERITS and LIKE are not supported", KEYS_BY_HAND);
        }
        List<SqlTokens> constraints = elements.stream()
                .filter(each -> CONSTRAINTS.contains(each.peek()))
                .toList();
        elements.stream().filter(each -> !constraints.contains(each)).forEach(each -> column(table, each));
        constraints.forEach(each -> constraint(table, each));
        schema.tables.put(table.name, table);
    }

    private static void column(SqlTable table, SqlTokens sql) {
        String column = SqlTokens.identifier(sql.next());
        table.columns.add(column);
        sql.skip(); // The type.
        String name = "";
        while (!sql.atEnd()) {
            if (sql.accept("constraint")) {
                name = SqlTokens.identifier(sql.next());
            } else if (sql.accept("primary key")) {
                table.addKey(name, List.of(column), true);
            } else if (sql.accept("unique")) {
                table.addKey(name, List.of(column), false);
            } else if (sql.accept("references")) {
                table.foreignKeys.add(foreignKey(List.of(column), sql));
            } else if (sql.accept("default")) {
                integerDefault(table, column, sql);
            } else {
                sql.skip();
            }
        }
    }

    private static void integerDefault(SqlTable table, String column, SqlTokens sql) {
        if (sql.peek().matches("\\d{1,18}")) {
            table.integerDefaults.put(column, Long.valueOf(sql.next()));
        }
    }

    private static void constraint(SqlTable table, SqlTokens sql) {
        String name = sql.accept("constraint") ? SqlTokens.identifier(sql.next()) : "";
        if (sql.accept("primary key")) {
            table.addKey(name, sql.columnList(), true);
        } else if (sql.accept("unique")) {
            sql.acceptAny(List.of("nulls distinct", "nulls not distinct"));
            table.addKey(name, sql.columnList(), false);
        } else if (sql.accept("foreign key")) {
            List<String> columns = sql.columnList();
            sql.expect("references");
            table.foreignKeys.add(foreignKey(columns, sql));
        } else if (!sql.accept("check")) {
            throw new UnsupportedSql(
                    "the constraint " + sql.peek() + " is not supported",
                    "model its conflicts as a table with index-of");
        }
    }

    private static ForeignKey foreignKey(List<String> columns, SqlTokens sql) {
        String parent = sql.table();
        List<String> parentColumns = sql.peek().equals("(") ? sql.columnList() : List.of();
        if (!parentColumns.isEmpty() && parentColumns.size() != columns.size()) {
            throw new UnsupportedSql("a foreign key has more or fewer columns than its target", "check the schema");
        }
        return new ForeignKey(
                columns, parent, parentColumns, sql.contains("on delete cascade") || sql.contains("on delete set"));
    }

    private void alter(SourceItem item, SqlTokens sql) {
        sql.accept("async");
        sql.accept("if exists");
        sql.accept("only");
        String name = sql.table();
        for (SqlTokens action : sql.elements()) {
            if (action.accept("add")) {
                if (CONSTRAINTS.contains(action.peek())) {
                    constraint(schema.table(name), action);
                } else {
                    action.accept("column");
                    action.accept("if not exists");
                    column(schema.table(name), action);
                }
                item.exact();
            } else if (action.accept("alter")) {
                action.accept("column");
                String column = SqlTokens.identifier(action.next());
                if (action.accept("set default")) {
                    integerDefault(schema.table(name), column, action);
                }
            } else if (!action.acceptAny(HARMLESS_CHANGES)
                    && !(action.accept("drop constraint") && !schema.tables.containsKey(name))) {
                throw new UnsupportedSql("this form of ALTER TABLE is not supported", KEYS_BY_HAND);
            }
        }
    }

    private void uniqueIndex(SourceItem item, SqlTokens sql) {
        String name = "";
        while (!sql.accept("on")) {
            name = SqlTokens.identifier(sql.next());
        }
        sql.accept("only");
        SqlTable table = schema.table(sql.table());
        if (sql.accept("using")) {
            sql.next();
        }
        List<SqlTokens> parts = sql.group();
        if (sql.contains("where") || parts.stream().anyMatch(each -> each.contains("("))) {
            item.approximated("a partial or expression index is assumed to cause no conflicts");
            return;
        }
        table.addKey(
                name,
                parts.stream().map(each -> SqlTokens.identifier(each.next())).toList(),
                false);
        item.exact();
    }

    private void trigger(SqlTokens sql) {
        List<String> events = List.copyOf(sql.rest());
        while (!sql.accept("on")) {
            sql.next();
        }
        String name = sql.table();
        if (!schema.views.contains(name)) {
            schema.table(name)
                    .triggerEvents
                    .addAll(events.subList(0, events.indexOf("on")).stream()
                            .filter(List.of("insert", "update", "delete")::contains)
                            .toList());
        }
    }
}
