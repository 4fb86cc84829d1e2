package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.expression.Evaluator;
import dsqlsim.expression.ExpressionParser;
import dsqlsim.importer.schema.ImportedCatalog;
import dsqlsim.pgbench.ImportOptions;
import dsqlsim.pgbench.PgbenchImport;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.ExternalTool;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.YamlMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the importer with PostgreSQL's catalog and with pgbench's arithmetic. It is in this module for the embedded server. */
@Tag("slow")
class ImporterAgainstPostgresTest {
    private static final int STATEMENTS = 150;
    private static final List<String> TABLES = List.of(
            "t",
            "t",
            "u",
            "u",
            "p",
            "s.t",
            "public.u",
            "\"Mixed\"",
            "a_table_whose_name_is_so_long_that_generated_names_are_cut");
    private static final List<String> COLUMNS = List.of("a", "a", "b", "b", "c", "\"D\"", "a_long_column_name");

    /** Placeholders: T is a table, C a column, N a new name, and X an existing index or constraint with its table O. */
    private static final List<String> DDL = """
            create table $T (a int primary key, b int, c int)
            create table if not exists $T (a int, b int unique, c int constraint $N unique, primary key (a, $C))
            create table $T (a int unique, b int references $T on delete cascade, c int, unique (a), unique ($C, b))
            create table $T (a int not null, b int, c int) partition by list (a)
            create table $T (a int primary key, b int, c int) partition by list (a)
            create table $T partition of $T for values in (1)
            create table $T (like $T including all)
            alter table $T attach partition $T for values in (2)
            alter table $T detach partition $T
            alter table $T add unique ($C)
            alter table $T add constraint $N unique ($C, $C) include ($C)
            alter table only $T add primary key ($C)
            alter table $T add foreign key ($C) references $T
            alter table $T add constraint $N foreign key ($C) references $T ($C) on update cascade on delete restrict
            alter table $T add column if not exists $C int unique
            alter table $T add $C int references $T on delete set null, drop column $C cascade
            alter table if exists $T drop column if exists $C cascade
            alter table $T rename column $C to $C
            alter table $T rename to u
            alter table $T rename to p
            alter table $T set schema s
            alter table $O drop constraint $X cascade
            alter table $T drop constraint if exists $N
            alter table $O rename constraint $X to $N
            alter table $O add constraint $N unique using index $X
            alter index $X rename to $N
            create unique index on $T ($C)
            create unique index if not exists $N on $T ($C desc, ($C))
            create unique index on $T (abs($C), ($C + 1)) where $C > 0
            create index if not exists $N on $T ($C)
            create index on $T ($C, $C)
            drop index if exists $X cascade
            drop index if exists $N
            drop table if exists $T cascade
            create schema if not exists s
            drop schema s cascade
            set search_path = s, public
            select pg_catalog.set_config('search_path', 'public, s', false)
            reset search_path
            """.lines().toList();

    private static final String RELATIONS =
            "pg_class r join pg_namespace n on n.oid = r.relnamespace and n.nspname in ('public', 's')";
    private static final String CATALOG = """
            with t as (select r.oid, n.nspname || '.' || r.relname as name from RELATIONS where r.relkind in ('r', 'p'))
            select name || ' columns ' || coalesce((select string_agg(attname, ',' order by attnum) from pg_attribute
                where attrelid = t.oid and attnum > 0 and not attisdropped), '') from t
            union all
            select name || ' index ' || c.relname || ' ' || case when indisunique and indexprs is null and indpred is null
                then pg_temp.names(t.oid, (indkey::int2[])[0:indnkeyatts - 1]) else '-' end
                from t join pg_index on indrelid = t.oid join pg_class c on c.oid = indexrelid
            union all
            select t.name || ' foreign ' || conname || ' ' || pg_temp.names(t.oid, conkey) || ' ' || p.name || ' '
                || pg_temp.names(p.oid, confkey) || ' ' || (confdeltype in ('c', 'n', 'd'))
                from t join pg_constraint k on conrelid = t.oid and contype = 'f' join t p on p.oid = confrelid
                where not exists (select from pg_constraint o where o.oid = k.conparentid and o.confrelid <> k.confrelid)
            """.replace("RELATIONS", RELATIONS);
    private static final String NAMES = """
            create function pg_temp.names(oid, int2[]) returns text language sql as $$
            select string_agg(attname, ',' order by i) from unnest($2) with ordinality u(number, i)
            join pg_attribute on attrelid = $1 and attnum = number $$""";
    private static final String OBJECTS = "select quote_ident(r.relname), indrelid::regclass::text from " + RELATIONS
            + " join pg_index on indexrelid = r.oid union select quote_ident(conname), conrelid::regclass::text"
            + " from pg_constraint where contype = 'f' order by 1, 2";

    private static final List<String> EXPRESSIONS = """
            hash(:a) % 1000 + hash_murmur2(-:a, 5432) % 7
            abs(hash_fnv1a(:a * :b)) % 1000 + hash_fnv1a(-10, :a) % 9
            permute(:a, 1000) + permute(-:a, :b + 1, 42) + permute(:a, 1000003, :b)
            permute(:a, 4611686018427387904) % 1000
            :a & 12 | :b # 5 << 2
            (~:a + 1) + (-:a >> 1) + (1 << :b)
            mod(-:a, :b) + :a % 2.5
            int(:a / 2.0) + int(:b / 2.0) + int(-:a / 4.0)
            int(pow(:a, 2) + power(2, :b) + sqrt(:a) * exp(1) - ln(:b) * pi())
            int(double(:a) / :b * 1e3) + int(:a / 1e1 * 5)
            int(least(:a, 2.5) * greatest(1, :b, 3.5) + abs(-1.5 * :a))
            CASE WHEN :a < 9 THEN 1 WHEN :a / 2.0 > :b AND NOT :b = 3 THEN 2 ELSE debug(3) END
            CASE WHEN :a IS NOT NULL AND :a > :b IS NOT FALSE THEN 1 ELSE 0 END
            CASE WHEN :b - 3.0 THEN 1 ELSE 0 END + random(1e1, 10.2)
            """.lines().toList();

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void generatedDdlGivesPostgresCatalog() {
        PostgresAddress address = SharedPostgres.newDatabase("imported");
        int sequences = 25;
        int applied = 0;
        try (SqlBackend postgres = new PostgresConnection(address, Map.of(), pid -> {})) {
            postgres.script(NAMES);
            for (int seed : Campaign.seeds(sequences)) {
                postgres.script("reset search_path; drop schema if exists s, public cascade; create schema public");
                List<String> accepted = acceptedDdl(postgres, new Random(seed * 7919L));
                String ddl = Campaign.input("schema.sql", String.join(";\n", accepted));
                List<String> expected =
                        postgres.query(CATALOG).stream().map(row -> row.get(0)).toList();
                assertThat(ImportedCatalog.describe(ddl))
                        .as("seed %d:%n%s", seed, ddl)
                        .containsExactlyInAnyOrderElementsOf(expected);
                applied += accepted.size();
            }
        }
        Rate.atLeast(0.2, "generated DDL that PostgreSQL accepts", applied, (long) STATEMENTS * sequences);
    }

    /** Runs random statements, and returns those that PostgreSQL accepts. */
    private static List<String> acceptedDdl(SqlBackend postgres, Random random) {
        List<String> accepted = new ArrayList<>();
        for (int i = 0; i < STATEMENTS; i++) {
            String form = DDL.get(random.nextInt(i < 8 ? 7 : DDL.size()));
            List<List<String>> objects = form.contains("$X") ? postgres.query(OBJECTS) : List.of();
            List<String> object = objects.isEmpty() ? List.of("n0", "t") : pick(objects, random);
            String sql = Pattern.compile("\\$[A-Z]").matcher(form).replaceAll(each -> switch (each.group()) {
                case "$T" -> pick(TABLES, random);
                case "$C" -> pick(COLUMNS, random);
                case "$N" -> "n" + random.nextInt(6);
                case "$X" -> object.get(0);
                default -> object.get(1);
            });
            try {
                postgres.script(sql);
                accepted.add(sql);
            } catch (SqlError e) {
                assertThat(e).hasMessageNotContaining("syntax error");
            }
        }
        return accepted;
    }

    private static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    @Test
    @Tag("external")
    void expressionsHavePgbenchValues(@TempDir Path folder) throws IOException, InterruptedException, InvalidScenario {
        ExternalTool.PGBENCH.require(ExternalTool.find("pgbench").isPresent());
        StringBuilder script = new StringBuilder();
        List<String> simulated = new ArrayList<>();
        for (String expression : EXPRESSIONS) {
            YamlMap let = imported(expression);
            for (int a = 1; a < 40; a += 3) {
                int b = 1 + a % 7;
                script.append("\\set a " + a + "\n\\set b " + b + "\n\\set k " + expression.replace("debug", "")
                        + "\n\\set k debug(:k)\n");
                Evaluator evaluator = new Evaluator();
                evaluator.input("a", 1, 40)[0] = a;
                evaluator.input("b", 1, 7)[0] = b;
                simulated.add(String.valueOf(
                        evaluator.compile(ExpressionParser.parse(let.text("k"))).value(0)));
            }
        }
        Path file = Files.writeString(folder.resolve("values.sql"), script);
        Process pgbench = new ProcessBuilder(
                        "pgbench",
                        "-n",
                        "-t",
                        "1",
                        "-D",
                        "default_seed=17",
                        "-f",
                        file.toString(),
                        SharedPostgres.url())
                .redirectErrorStream(true)
                .start();
        String output = new String(pgbench.getInputStream().readAllBytes(), UTF_8);
        assertThat(pgbench.waitFor()).as(output).isZero();
        Matcher printed = Pattern.compile("debug\\(.*\\): int (-?\\d+)").matcher(output);
        assertThat(printed.results().map(each -> each.group(1)).toList()).isEqualTo(simulated);
    }

    /** Returns the variables of the scenario for a script that computes {@code k} from {@code a} and {@code b}. */
    private static YamlMap imported(String expression) throws InvalidScenario {
        String script = "\\set a random(1, 40)\n\\set b random(1, 7)\n\\set k " + expression
                + "\nDELETE FROM pgbench_branches WHERE bid = :k % 10;";
        PgbenchImport translation = new PgbenchImport(
                List.of(),
                List.of(new SqlFile("t", script, 1)),
                new ImportOptions(1, Map.of("default_seed", "17"), 1, 0, 0, 1));
        assertThat(translation.isEmpty()).as("%s", translation.items()).isFalse();
        YamlMap workload = Document.editable(translation.scenario("out", null))
                .list("workload")
                .maps()
                .get(0);
        return workload.list("transactions").maps().get(0).map("let");
    }
}
