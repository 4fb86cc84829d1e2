package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.text.TerminalReport;
import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.postgres.DatabaseTemplate;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import dsqlsim.serve.summary.ServeReport;
import dsqlsim.testing.FullCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Statements of test suites and migrations, on fast clusters as {@code --fast --isolate} makes them. */
@Tag("slow")
class FixtureCasesTest {
    /** A script with one of these words changes what later scripts would see, so it gets a cluster of its own. */
    private static final Pattern LASTING = Pattern.compile("stale-catalog|dsql_audit|create role app\\b");

    /** The result changes with each committed write to these catalogs. */
    private static final String VERSIONS = Stream.of(
                    "class", "attribute", "proc", "namespace", "type", "description", "auth_members")
            .map(name -> "(select sum(xmin::text::bigint) from pg_" + name + ")")
            .collect(Collectors.joining(", ", "select ", ""));

    private static DatabaseTemplate template;
    private static VirtualCluster shared;

    @BeforeAll
    static void start() throws IOException {
        template = SharedPostgres.template();
        shared = new VirtualCluster(template.copy(), true);
    }

    @AfterAll
    static void stop() {
        shared.close();
    }

    /** Returns the shared cluster with an empty schema public and the default rules. */
    private static VirtualCluster emptied() {
        VirtualClient cleaner = shared.connect(0);
        cleaner.run("select dsqlsim.enforce('all'), dsqlsim.allow('all', 'session')");
        cleaner.run("drop schema public cascade; create schema public; grant usage on schema public to public");
        cleaner.session.disconnect();
        return shared;
    }

    /** The gate omits the scripts that need a cluster of their own, and the variants of what other tests check. */
    static List<SessionScript> scripts() throws IOException {
        List<SessionScript> scripts = new ArrayList<>(SessionScript.readResource("fixtures.txt"));
        scripts.removeIf(script -> !FullCheck.includes(!isLasting(script)));
        if (FullCheck.isRunning()) {
            scripts.addAll(SessionScript.readResource("fixture-variants.txt"));
        }
        return scripts;
    }

    private static boolean isLasting(SessionScript script) {
        return script.lines().stream().anyMatch(LASTING.asPredicate());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scripts")
    @Tag("sampled")
    void holds(SessionScript script) throws IOException {
        boolean lasting = isLasting(script);
        try (VirtualCluster own = lasting ? new VirtualCluster(template.copy(), true) : null) {
            VirtualCluster served = lasting ? own : emptied();
            script.run(served);
            assertThat(served.cluster.recording().defects()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void noCatalogRelationNamesAnObjectOfTheEngine() throws IOException {
        try (VirtualCluster served = new VirtualCluster(template.copy(), true)) {
            VirtualClient client = served.connect(0);
            client.run("create table t (id int primary key)");
            List<String> leaking = new ArrayList<>();
            String relations = client.sql(
                    "select relnamespace::regnamespace || '.' || relname from pg_class where oid < 16384"
                            + " and relkind in ('r', 'v') and has_table_privilege(oid, 'select')"
                            + " and relname not in ('pg_stat_activity', 'pg_prepared_statements', 'pg_cursors', 'pg_settings')");
            for (String relation : relations.split(" ", -1)) {
                // The superuser is listed, and sys.jobs is a view of the engine's table.
                String found = client.sql("select r::text from " + relation
                        + " r where r::text ~ '[(,]_?dsqlsim_|,capture_' and r::text !~ '[(,]sys,' limit 1");
                if (found.startsWith("(")) {
                    leaking.add(relation + " " + found);
                }
            }
            assertThat(relations).contains("pg_stat_all_tables", "information_schema.parameters");
            assertThat(leaking).isEmpty();
        }
    }

    /** Each statement changes the catalog. Its repetitions get the same replies, and cause OC001 only if PostgreSQL writes again. */
    @Test
    @Tag("long")
    void onlyDdlThatChangesNothingIsSkipped() throws IOException {
        String statements = """
                create table if not exists t (id int primary key, v int)
                create schema if not exists s
                create table if not exists s.t (id int primary key)
                alter table t add column if not exists w int
                create index async if not exists i on t (v)
                create sequence if not exists q cache 1
                create or replace view v as select id from t
                create or replace view v as select id, v from t
                create or replace view v with (security_barrier) as select id, v from t
                create or replace function f() returns int language sql return 1
                create or replace function f() returns int language sql stable return 1
                create or replace function s.f() returns int language sql return 1
                grant select on t to r
                grant update (v) on t to r
                grant usage on schema s to r
                grant select on all tables in schema s to r
                revoke execute on all functions in schema s from public
                grant usage on domain d to r
                grant r to other
                comment on column t.v is 'a'
                comment on column t.v is 'b'
                comment on domain d is 'a' -- once
                revoke select on t from r
                alter table t drop column if exists w
                drop index if exists i
                drop table if exists s.t
                """;
        try (VirtualCluster served = new VirtualCluster(template.copy(), true, "catalog.job-time=1h")) {
            VirtualClient author = served.connect(0);
            VirtualClient other = served.connect(0);
            List.of("create role r", "create role other", "create domain d int", "create table probe (id int)")
                    .forEach(author::run);
            other.run("select dsqlsim.enforce('stale-catalog')");
            other.sql("table probe");
            for (String sql : statements.lines().toList()) {
                String before = author.sql(VERSIONS);
                author.run(sql);
                String after = author.sql(VERSIONS);
                assertThat(after).as(sql).isNotEqualTo(before);
                assertThat(other.sql("table probe")).as(sql).isEqualTo("40001 OC001");
                boolean rewrites = !sql.contains(" exists ");
                List<String> answers = new ArrayList<>();
                for (int repetition = 0; repetition < 2; repetition++) {
                    List<PgMessage> replies = author.exchange(
                            PgMessage.parse("n", sql),
                            PgMessage.bind("n"),
                            PgMessage.EXECUTE,
                            PgMessage.of('C', 'S', "n"),
                            PgMessage.SYNC);
                    assertThat(replies)
                            .as(sql)
                            .map(PgMessage::type)
                            .filteredOn(type -> type != 'N')
                            .containsExactly('1', '2', 'C', '3', 'Z');
                    assertThat(other.sql("table probe")).as(sql).isEqualTo(rewrites ? "40001 OC001" : "SELECT 0");
                    answers.add(new String(PgMessage.encode(replies), UTF_8));
                }
                if (!sql.contains(" on domain ")) {
                    assertThat(author.sql(VERSIONS)).as("a replay of %s", sql).isEqualTo(after);
                }
                assertThat(answers.get(1)).isEqualTo(answers.get(0));
            }
        }
    }

    @Test
    void aStrictRuleWarnsByDefaultAndAppliesWhenItIsEnforced() throws IOException {
        try (VirtualCluster served = new VirtualCluster(template.copy(), true)) {
            VirtualClient client = served.connect(0);
            assertThat(client.exchange(PgMessage.of('Q', "select pg_table_size('pg_class')")))
                    .filteredOn(reply -> reply.type() == 'N' || reply.type() == 'E')
                    .map(reply -> reply.field('S') + " " + reply.field('M'))
                    .containsExactly("WARNING DSQL would refuse this: function pg_table_size not supported");
            assertThat(TerminalReport.render(
                            ServeReport.compose(served.cluster.recording().toJson("")), false, 120))
                    .containsPattern("relation-size +function pg_table_size");

            PgMessage[] query = {
                PgMessage.parse("", "select to_tsvector($1::regconfig, 'a')"), null, PgMessage.EXECUTE, PgMessage.SYNC
            };
            query[1] = PgMessage.bind("", "English");
            assertThat(VirtualCluster.summary(client.exchange(query))).isEqualTo("42704");
            query[1] = PgMessage.bind("", "simple");
            assertThat(VirtualCluster.summary(client.exchange(query))).isEqualTo("'a':1");

            client.run("select dsqlsim.allow('all')");
            assertThat(VirtualCluster.summary(served.new VirtualClient(0)
                            .exchange(PgMessage.of(
                                    PgMessage.STARTUP,
                                    StartupCodes.PROTOCOL_3,
                                    "dsqlsim.enforce",
                                    "login-settings",
                                    "statement_timeout",
                                    "5000",
                                    ""))))
                    .isEqualTo("0A000");

            VirtualClient plain = served.new VirtualClient(0);
            plain.encrypted = false;
            assertThat(VirtualCluster.summary(plain.exchange(PgMessage.of(
                            PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "dsqlsim.enforce", "login-tls", ""))))
                    .isEqualTo("08P01");
            assertThat(served.new VirtualClient(0)
                            .exchange(PgMessage.of(
                                    PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "dsqlsim.enforce", "login-token", "")))
                    .map(reply -> reply.reader().int32())
                    .containsExactly(3);
        }
    }
}
