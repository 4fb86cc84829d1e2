package dsqlsim.serve;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Generates tables with awkward names and types, and statements whose results do not depend on the order of rows. */
final class RandomSchema {
    private static final List<String> TABLE_NAMES =
            List.of("t", "r", "new", "put", "gone", "order", "a b", "int4", "_row");
    private static final List<String> COLUMN_NAMES = List.of(
            "id", "n", "found", "new", "old", "tg_op", "_old", "_new", "_row", "_key", "_from", "t", "r", "u", "e",
            "place", "keys", "image", "loop", "strict", "select", "Mixed", "a\"b", "50%s", "x y", "$1", "é");

    /** A type and its values. Some values are equal but have different texts. */
    private record ColumnType(String sql, boolean comparable, List<String> values) {
        ColumnType(String sql, String... values) {
            this(sql, true, List.of(values));
        }
    }

    private static final List<ColumnType> PLAIN_KEY_TYPES = List.of(
            new ColumnType("int", "1", "2", "3", "4", "-5", "02"),
            new ColumnType("bigint", "0", "1", "2", "3", "9223372036854775807"),
            new ColumnType("text", "a", "b", "A", "", "a,b", "(\"\\)", "NULL", " é😀\n"),
            new ColumnType(
                    "uuid",
                    "00000000-0000-0000-0000-00000000000a",
                    "00000000-0000-0000-0000-00000000000A",
                    "00000000-0000-0000-0000-000000000001",
                    "00000000-0000-0000-0000-000000000002"));

    private static final List<ColumnType> OTHER_TYPES = List.of(
            new ColumnType("boolean", "t", "f"),
            new ColumnType("numeric", "1", "1.0", "1.00", "-1", "0.000000001", "NaN", "1e30"),
            new ColumnType("price", "1", "1.0", "2.50", "2.5", "10", "-1"),
            new ColumnType("float8", "0", "-0", "0.1", "0.10000000000000002", "NaN", "-Infinity", "5e-324"),
            new ColumnType("float4", "0", "-0", "0.1", "16777217", "3.4e38"),
            new ColumnType("char(3)", "a", "a ", " a", "", "abc"),
            new ColumnType("varchar(4)", "a", "a ", "{}", "'", "\\x"),
            new ColumnType("date", "2026-01-02", "2026-02-01", "0044-03-15 BC", "infinity"),
            new ColumnType("timestamp", "2026-01-02 03:04:05.678901", "2026-02-01", "-infinity"),
            new ColumnType("timestamptz", "2026-01-02 01:00+01", "2026-01-02 00:00Z", "1800-01-01 00:00Z", "infinity"),
            new ColumnType("timetz", "01:00+01", "00:00+00", "24:00-15:59"),
            new ColumnType("interval", "P1M", "P30D", "PT720H", "P-1DT2H", "P-1Y-2M3DT-4.5S", "PT0S"),
            new ColumnType("bytea", "\\x", "\\x00", "\\x5c22", "\\xff00"),
            new ColumnType("jsonb", "1", "1.0", "\"1.0\"", "null", "{\"a\": [1.50]}", "{\"a\": [1.5]}", "10"),
            new ColumnType("json", false, List.of("{ \"a\" :1,\"a\":2 }", "null", "\"\\u0000\"")),
            new ColumnType("numeric[]", "{}", "{1}", "{1.0}", "[0:0]={1}", "{NULL}", "{{1},{2}}"),
            new ColumnType("pair", "(,)", "(1,a)", "(1.0,a)", "(1,\"\")", "(1,)"),
            new ColumnType("numrange", "empty", "[1,2)", "[1.0,2.0)", "(,)", "[1,2]"),
            new ColumnType("mood", "sad", "so so", "ok"),
            new ColumnType("inet", "10.0.0.1", "10.0.0.1/32", "10.0.0.1/8", "::1"));

    private static final String TYPES = """
            create domain amount as numeric check (value >= 0); create domain price as amount;
            create type pair as (loop numeric, found text); create type mood as enum ('sad', 'so so', 'ok');
            create function attempt(first text, second text, undo boolean) returns void language plpgsql as $$ begin
              begin execute first; assert not undo; exception when assert_failure or integrity_constraint_violation then null; end;
              execute second;
            end $$;
            """;

    private static final String TRIGGER_FUNCTIONS = """
            create table fired (line text);
            create function note() returns trigger language plpgsql as $$ begin
              insert into fired values (concat_ws(' ', tg_name, tg_table_name, tg_when, tg_level, tg_op, tg_argv[0], old, new));
              return case tg_op when 'DELETE' then old else new end; end $$;
            create function count_changed() returns trigger language plpgsql as $$ begin
              insert into fired select count(*) from changed; return null; end $$;
            create function require_few() returns trigger language plpgsql as $$ declare n int; begin
              execute 'select count(*) from ' || tg_relid::regclass into n;
              if n = 4 then raise check_violation; end if; return null; end $$
            """;

    /** The names sort before and after that of the engine's own trigger. */
    private static final List<String> TRIGGERS = List.of(
            "trigger a before insert or update or delete on # for each row execute function note()",
            "trigger b after insert or update or delete on # for each row execute function note('x')",
            "trigger y after update on # referencing new table as changed execute function count_changed()",
            "constraint trigger c after insert or update or delete on # initially deferred for each row execute function note(1)",
            "constraint trigger x after insert or delete on # deferrable for each row execute function note()",
            "constraint trigger z after insert on # initially deferred for each row execute function require_few()");

    private static final List<String> KEY_ACTIONS = List.of(
            "",
            "on delete cascade on update cascade",
            "on delete set null",
            "deferrable initially deferred",
            "deferrable");

    private record RandomColumn(String name, ColumnType type) {}

    /** {@code key} is the primary key, or empty. */
    private record RandomTable(String name, List<RandomColumn> columns, List<RandomColumn> key) {}

    private final Random random;
    private final List<RandomTable> tables = new ArrayList<>();
    private final List<String> definitions = new ArrayList<>();

    RandomSchema(Random random) {
        this.random = random;
        definitions.add(TYPES);
        for (String name : shuffled(TABLE_NAMES).subList(0, 3)) {
            addTable(quoted(name));
        }
        definitions.add(TRIGGER_FUNCTIONS);
        tables.forEach(this::addTriggers);
        definitions.add("create view everything as " + everything());
    }

    /** The statements that create the schema. */
    List<String> definitions() {
        return definitions;
    }

    private void addTable(String name) {
        List<String> names = shuffled(COLUMN_NAMES);
        List<RandomColumn> columns = new ArrayList<>();
        for (int i = 2 + random.nextInt(4); i > 0; i--) {
            columns.add(new RandomColumn(
                    quoted(names.remove(0)), any(random.nextInt(3) == 0 ? PLAIN_KEY_TYPES : OTHER_TYPES)));
        }
        if (random.nextBoolean()) {
            columns.set(0, new RandomColumn(columns.get(0).name, any(PLAIN_KEY_TYPES)));
        }
        List<RandomColumn> key = comparable(columns.subList(0, any(List.of(0, 1, 1, 1, 2))));
        List<String> parts = new ArrayList<>();
        RandomTable parent = tables.isEmpty() ? null : any(tables);
        if (parent != null && !parent.key.isEmpty() && random.nextInt(4) > 0) {
            List<RandomColumn> references = parent.key.stream()
                    .map(column -> new RandomColumn(quoted(names.remove(0)), column.type))
                    .toList();
            columns.addAll(references);
            parts.add("foreign key (" + names(references) + ") references " + parent.name + " " + any(KEY_ACTIONS));
        }
        if (!key.isEmpty()) {
            parts.add("primary key (" + names(key) + ")");
        }
        if (random.nextInt(4) == 0) {
            parts.add("missing int generated always as (num_nulls(" + any(columns).name + ")) stored");
        }
        definitions.add("create table " + name + " (dropped int, "
                + columns.stream().map(each -> each.name + " " + each.type.sql).collect(joining(", "))
                + parts.stream().map(part -> ", " + part).collect(joining()) + ")");
        definitions.add("alter table " + name + " drop dropped");
        List<RandomColumn> indexable = comparable(columns);
        if (!indexable.isEmpty() && random.nextBoolean()) {
            String column = any(indexable).name;
            definitions.add("create unique index on " + name + " "
                    + any(List.of(
                            "(" + column + ")",
                            "(" + column + ") nulls not distinct",
                            "(" + column + ") where " + any(columns).name + " is not null",
                            "(coalesce(" + column + ", " + column + "), num_nulls(" + any(columns).name + "))")));
        }
        tables.add(new RandomTable(name, columns, key));
    }

    private void addTriggers(RandomTable table) {
        for (String trigger : shuffled(TRIGGERS).subList(0, any(List.of(0, 0, 2, 4)))) {
            definitions.add("create " + trigger.replace("#", table.name));
        }
    }

    /** A query for all rows of all tables. */
    String everything() {
        return tables.stream()
                .map(table -> "select row(x.*)::text from " + table.name + " x")
                .collect(joining(" union all ", "select line from fired union all ", ""));
    }

    String query() {
        RandomTable table = any(tables);
        return switch (random.nextInt(8)) {
            case 0 -> "select * from everything";
            case 1 -> "select count(*) from " + table.name + " x, " + any(tables).name + " y";
            default -> "select * from " + table.name + condition(table);
        };
    }

    /** A statement that writes or locks rows. */
    String change() {
        return switch (random.nextInt(12)) {
            case 0 -> {
                RandomTable table = any(tables);
                yield "select * from " + table.name + condition(table) + any(List.of(" for update", " for key share"));
            }
            case 1 ->
                "select attempt(" + literal(write()) + ", " + literal(write()) + ", " + random.nextBoolean() + ")";
            case 2 -> "do $do$ begin " + write() + "; " + write() + "; end $do$";
            default -> write() + " returning *";
        };
    }

    private String write() {
        RandomTable table = any(tables);
        String insert = "insert into " + table.name + " (" + names(table.columns) + ") values " + row(table);
        return switch (random.nextInt(10)) {
            case 0, 1 -> insert;
            case 2, 3 -> insert + ", " + row(table) + ", " + row(table) + " on conflict do nothing";
            case 4 ->
                table.key.isEmpty()
                        ? insert
                        : insert + " on conflict (" + names(table.key) + ") do update set " + assignment(table);
            case 5 -> "delete from " + table.name + condition(table);
            default -> "update " + table.name + " set " + assignment(table) + condition(table);
        };
    }

    private String row(RandomTable table) {
        return table.columns.stream().map(column -> value(table, column)).collect(joining(", ", "(", ")"));
    }

    private String assignment(RandomTable table) {
        RandomColumn column = any(table.columns);
        return column.name + " = " + value(table, column);
    }

    private String condition(RandomTable table) {
        List<RandomColumn> columns = random.nextInt(3) > 0 ? table.key : List.of();
        if (columns.isEmpty()) {
            columns = comparable(List.of(any(table.columns)));
        }
        return columns.isEmpty() || random.nextInt(8) == 0
                ? ""
                : columns.stream()
                        .map(column -> column.name + " = " + literal(any(column.type.values))
                                + (column.type.sql.equals("pair") ? "::pair" : ""))
                        .collect(joining(" and ", " where ", ""));
    }

    private String value(RandomTable table, RandomColumn column) {
        return !table.key.contains(column) && random.nextInt(4) == 0 ? "null" : literal(any(column.type.values));
    }

    private static List<RandomColumn> comparable(List<RandomColumn> columns) {
        return columns.stream().filter(column -> column.type.comparable).toList();
    }

    private static String names(List<RandomColumn> columns) {
        return columns.stream().map(RandomColumn::name).collect(joining(", "));
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<String> shuffled(List<String> names) {
        List<String> copy = new ArrayList<>(names);
        Collections.shuffle(copy, random);
        return copy;
    }
}
