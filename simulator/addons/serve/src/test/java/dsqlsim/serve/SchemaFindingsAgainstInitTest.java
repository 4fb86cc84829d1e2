package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.pgbench.LogImport;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.serve.engine.InitScript;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.ScratchDatabase;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The import of a generated schema must find the rules that {@code serve --init} finds. */
@Tag("slow")
class SchemaFindingsAgainstInitTest {
    private static final Pattern RULE = Pattern.compile("\\(rule ([a-z-]+)\\)");
    private static final List<String> TYPES =
            List.of(("int|int8|smallint|uuid|text|bool|date|real|double precision|float(10)|numeric(9, 2)"
                            + "|decimal|inet|macaddr|time|timestamp(3) with time zone|time(2) with time zone|interval day to second|bytea"
                            + "|pg_catalog.bytea|jsonb|money|oid|name|bit varying(3)|tsvector|int4range|text[]|int array|char|character(4096)"
                            + "|char(4097)|varchar|varchar(1984)|character varying(1993)|varchar(1997)|varchar(2000)|varchar(65536)|blob|nested|tags|code")
                    .split("\\|", -1));
    private static final String DOMAINS =
            "create domain blob as bytea; create domain nested blob; create domain tags as text[];"
                    + " create domain code as varchar(3000);\n";
    private static final List<String> KEYS = List.of(
            "",
            "",
            ", primary key (a)",
            ", primary key (a, b)",
            ", unique (b) include (a)",
            ", unique (n) include (a) deferrable");

    private static String repeated(int count, String text) {
        return IntStream.range(0, count)
                .mapToObj(i -> text.replace("#", "" + i))
                .collect(Collectors.joining());
    }

    /** Each count is at its limit or just beyond it. */
    private static List<String> changes(int excess) {
        return List.of(
                repeated(24 + excess, "create index on t (n);"),
                "alter table t add x int" + repeated(251 + excess, ", add x# int"),
                repeated(5 + excess, "create statistics s# on n, j from t;"),
                repeated(9 + excess, "create schema s#;"),
                "create index async on t (abs(n)" + repeated(7 + excess, ", (n + #)") + ")",
                "alter table t alter n add generated always as identity (cache 1)",
                "create unique index async on t (b, a) where n > 0",
                "alter table only t add constraint k unique (b, n)",
                "create index async on t using gin (j)",
                "create index async on t using btree (j)",
                "create index async on t ((j -> 'a'))",
                "create index async on t (((j -> 'a'::text) ->> 'b'::text))",
                "create index async on t (((j ->> 'a')::bytea))",
                "create index async on t (((j -> 'a')::int))",
                "create index async i on t (j); drop index i",
                "alter table t rename a to c; alter table t rename to u; create index async on u (c)",
                "alter table t add c text; create index async on t (c); alter table t alter c type bytea using null",
                "alter table t drop b",
                "create table u (like t including all)",
                "create table u (v varchar(65536), w varchar(2001) unique, m money)");
    }

    private static String any(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Set<String> served(ScratchDatabase database, String schema) {
        Set<String> served = new TreeSet<>();
        InitScript.run(
                database,
                "schema.sql",
                schema,
                SqlRules.bundled().withStrict(),
                warning -> RULE.matcher(warning).results().forEach(each -> served.add(each.group(1))));
        return served;
    }

    private static Set<String> imported(String schema) {
        Set<String> imported = new TreeSet<>();
        new LogImport(List.of(new SqlFile("schema.sql", schema, 1)), null)
                .report()
                .dsql()
                .schemaRefusals()
                .forEach(each -> imported.add(each.rule()));
        return imported;
    }

    @Test
    void aLaterStatementOfTheSameFileHidesNoRefusal() {
        String table = "create table t (a int primary key, j jsonb); ";
        List<List<String>> cases = List.of(
                List.of("drop-key", "alter table t drop constraint t_pkey; create table u (a int primary key)"),
                List.of("drop-key", "begin; alter table t drop a; commit"),
                List.of("column-types", "create table u (m money); drop table u"),
                List.of("column-types", "alter table t add m money; alter table t alter m type int using 0"),
                List.of("column-types", "begin; create table u (m money); rollback"),
                List.of("key-types", "create index async i on t (j); drop index i"),
                List.of("sequence-cache-size", "create sequence s cache 5; alter sequence s cache 1"));
        try (ScratchDatabase database = ScratchDatabase.create(SharedPostgres.fastestAddress());
                SqlBackend cleaner = database.open(Map.of())) {
            for (List<String> each : cases) {
                assertThat(served(database, table + each.get(1)))
                        .as(each.get(1))
                        .contains(each.get(0));
                assertThat(imported(table + each.get(1))).as(each.get(1)).contains(each.get(0));
                cleaner.script("drop table if exists t, u");
            }
            assertThat(served(database, table + "alter table t drop j; drop table t"))
                    .isEmpty();
        }
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void bothFindTheSameRules() {
        Random random = new Random(1L + Campaign.firstSeed());
        Set<String> seen = new TreeSet<>();
        int kinds = changes(0).size();
        try (ScratchDatabase database = ScratchDatabase.create(SharedPostgres.fastestAddress());
                SqlBackend cleaner = database.open(Map.of())) {
            for (int i = 0; i < 2 * kinds; i++) {
                String schema = "create schema app; set search_path = app;\n" + DOMAINS
                        + "create table t (n int not null, j jsonb, a "
                        + any(random, TYPES) + ", b " + any(random, TYPES) + any(random, KEYS) + ");\n"
                        + changes(i / kinds % 2).get(i % kinds);
                Campaign.running(Campaign.input("schema.sql", schema));
                Set<String> served = served(database, schema);
                cleaner.script("drop schema if exists app" + repeated(10, ", s#") + " cascade");
                Set<String> imported = imported(schema);
                assertThat(served.contains("drop-key"))
                        .as(schema)
                        .isEqualTo(schema.contains("drop b") && schema.contains("primary key (a, b)"));
                assertThat(imported).as(schema).isEqualTo(served);
                seen.addAll(served);
            }
        }
        if (Campaign.isSearch()) {
            return;
        }
        // The others need a particular statement, or over 1,000 tables.
        assertThat(seen)
                .containsAll(SqlRules.bundled().all().stream()
                        .filter(rule -> rule.catalogCount() != null && !rule.fixed())
                        .map(SqlRule::id)
                        .filter(id -> !Set.of("drop-key", "sequence-cache-size", "relation-count")
                                .contains(id))
                        .toList());
    }
}
