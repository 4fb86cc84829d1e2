package dsqlsim.serve;

import static dsqlsim.serve.VirtualCluster.MILLI;
import static dsqlsim.serve.VirtualCluster.SECOND;
import static dsqlsim.serve.VirtualCluster.summary;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.engine.InitScript;
import dsqlsim.serve.postgres.DatabaseTemplate;
import dsqlsim.serve.postgres.EmbeddedServer;
import dsqlsim.serve.postgres.RunDirectory;
import dsqlsim.serve.postgres.ScratchDatabase;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code dsqlsim.snapshot()} and {@code dsqlsim.reset()} in virtual time. */
@Tag("slow")
class SnapshotTest {
    private static final String RESET = "select dsqlsim.reset()";
    private static final String SNAPSHOT = "select dsqlsim.snapshot()";

    private static final String SCHEMA = """
            create table account (id int primary key, name text unique, balance int not null);
            create table payment (id bigint generated always as identity (cache 1) primary key, account int references account);
            create table note (line text);
            create sequence ticket cache 65536;
            insert into account select g, 'n' || g, 100 from generate_series(1, 6) g;
            insert into payment (account) values (1), (2);
            insert into note values ('a'), ('a'), ('b');
            """;

    /** Each # becomes a random digit. Many of these statements fail, depending on the earlier ones. */
    private static final List<String> ROW_STEPS = List.of(
            "insert into account values (#, 'n#', #)",
            "update account set balance = balance + 1 where id <= #",
            "update account set id = 1#, name = 'n#' where id = #",
            "delete from account where id = #",
            "insert into payment (account) values (#)",
            "delete from payment where account < #",
            "insert into note values ('a')",
            "update note set line = '#' where line = 'a'",
            "delete from note where line < 'b'",
            "select nextval('ticket')",
            "select setval('ticket', 1#, false)",
            "begin",
            "commit");

    private static final List<String> SCHEMA_STEPS = List.of(
            "create table extra# (id int primary key)",
            "alter table account add column c# int",
            "drop table note",
            "create index async on account (balance)",
            "create role clerk#",
            "create schema s#");

    private static final List<String> FAULT_STEPS = List.of(
            "select dsqlsim.next_commit('conflict')",
            "select dsqlsim.next_commit('unavailable', 'any')",
            "select dsqlsim.allow('all')",
            "select dsqlsim.allow('all', 'session')",
            "select dsqlsim.fault('{region-outage: us-east-2}')",
            "select dsqlsim.fault('{region-outage: us-east-2, at: 3s}')",
            "select dsqlsim.fault('{crash: {role: adjudicator-leader, shard: 0}, for: 5s}')");

    /** These statements show the state. Some also change it, so that they show how the cluster behaves. */
    private static final List<String> PROBES = List.of(
            "select * from account order by id",
            "select * from payment order by id",
            "select * from note order by line",
            "select relname, relnatts from pg_class where relnamespace = 'public'::regnamespace order by 1",
            "select rolname from pg_roles where rolname like 'clerk%' union select nspname from pg_namespace order by 1",
            "select status from sys.jobs order by 1",
            "select count(*) from dsqlsim.unknown_outcomes()",
            "select nextval('ticket')",
            "insert into payment (account) select min(id) from account returning id",
            "insert into account (id, name, balance) values (99, 'n1', 0)",
            "begin; savepoint s; rollback",
            "rollback");

    private static RunDirectory directory;
    private static DatabaseTemplate template;

    private VirtualCluster virtual;

    @BeforeAll
    static void buildTemplate() throws Exception {
        directory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
        try (EmbeddedServer server = new EmbeddedServer(directory)) {
            template = server.toTemplate(initialized(ScratchDatabase.adopt(server.fastestAddress())));
        }
    }

    private static ScratchDatabase initialized(ScratchDatabase database) {
        InitScript.run(database, "schema.sql", SCHEMA, SqlRules.bundled(), warning -> {});
        return database;
    }

    @AfterAll
    static void removeTemplate() throws Exception {
        template.close();
        directory.close();
    }

    private VirtualClient start() throws Exception {
        virtual = new VirtualCluster(template.copy(), false);
        return virtual.connect(0);
    }

    @AfterEach
    void hasNoDefects() {
        try (VirtualCluster used = virtual) {
            used.cluster.finish();
            assertThat(used.cluster.recording().defects()).isEmpty();
            assertThat(used.cluster.recording().toJson("test").toString()).contains("\"lost-commits\":0");
        }
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void afterRandomWorkAResetClusterBehavesAsAFreshOne() throws Exception {
        virtual = new VirtualCluster(template.copy(), true);
        List<VirtualClient> clients = new ArrayList<>(List.of(virtual.connect(0), virtual.connect(0)));
        List<String> expected = probe(clients);
        assertThat(expected).contains("1|n1|100 2|n2|100 3|n3|100 4|n4|100 5|n5|100 6|n6|100", "a a b", "23505");
        clients.get(0).run(RESET);
        for (int seed : Campaign.seeds(2)) {
            SplittableRandom random = new SplittableRandom(seed);
            if (seed % 8 == 5) {
                work(clients, random, ROW_STEPS, SCHEMA_STEPS);
                clients.forEach(each -> each.sql("rollback"));
                clients.get(0).run(SNAPSHOT);
                clients.forEach(each -> each.sql("select * from account, note")); // This ends OC001.
                expected = probe(clients);
            }
            List<String> steps = work(
                    clients,
                    random,
                    ROW_STEPS,
                    seed % 4 == 3 ? SCHEMA_STEPS : ROW_STEPS,
                    seed % 2 == 1 ? FAULT_STEPS : ROW_STEPS);
            clients.get(1).post(PgMessage.of('Q', "update account set balance = 0; commit"));
            virtual.pass(random.nextInt(3) * MILLI);
            clients.get(0).sql("rollback");
            clients.get(0).run(RESET);
            clients.get(1).await();
            clients.get(1).sql("rollback");
            clients.get(1).run(RESET);
            assertThat(probe(clients)).as("seed %d: %s", seed, steps).isEqualTo(expected);
            clients.get(0).run(RESET);
        }
    }

    @SafeVarargs
    private List<String> work(List<VirtualClient> clients, SplittableRandom random, List<String>... kinds) {
        List<String> steps = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            List<String> kind = kinds[random.nextInt(kinds.length)];
            String sql = kind.get(random.nextInt(kind.size()));
            while (sql.contains("#")) {
                sql = sql.replaceFirst("#", String.valueOf(random.nextInt(10)));
            }
            int client = random.nextInt(clients.size());
            steps.add(client + ": " + sql + " -> " + clients.get(client).sql(sql));
            clients.replaceAll(each -> each.disconnected ? virtual.connect(0) : each);
        }
        return steps;
    }

    private List<String> probe(List<VirtualClient> clients) {
        List<String> answers = new ArrayList<>();
        for (VirtualClient client : clients) {
            PROBES.forEach(sql -> answers.add(client.sql(sql)));
        }
        virtual.pass(4 * SECOND);
        VirtualClient remote = virtual.connect(1);
        answers.add(remote.sql("select count(*) from account"));
        remote.session.disconnect();
        return answers;
    }

    private static String prepare(VirtualClient client, String name, String sql) {
        return summary(client.exchange(PgMessage.parse(name, sql), PgMessage.SYNC));
    }

    private static String execute(VirtualClient client, String name, String... parameters) {
        return summary(client.exchange(PgMessage.bind(name, parameters), PgMessage.EXECUTE, PgMessage.SYNC));
    }

    @Test
    void aConnectionKeepsItsStatementsSettingsAndLocks() throws Exception {
        VirtualClient pooled = start();
        VirtualClient other = virtual.connect(1);
        pooled.run("select dsqlsim.allow('all', 'session')");
        pooled.run("set timezone = 'Asia/Tokyo'; set app.user_id = '7'; prepare named (int) as select $1 + 1");
        pooled.run("select pg_advisory_lock(-5), pg_advisory_lock(-5), pg_advisory_lock_shared(-1, 2)");
        pooled.run("create table extra (id int primary key)");
        pooled.run("alter table note add column author text");
        prepare(pooled, "kept", "select name from account where id = $1");
        prepare(pooled, "gone", "select count(*) from extra");
        prepare(pooled, "narrower", "select * from note");

        other.run(RESET);

        other.run("select dsqlsim.allow('all')");
        assertThat(other.sql("select pg_try_advisory_lock(-5), pg_try_advisory_lock(-1, 2)"))
                .isEqualTo("f|f");
        assertThat(pooled.sql("select pg_advisory_unlock(-5) from generate_series(1, 3)"))
                .isEqualTo("t t f");
        assertThat(pooled.sql("select current_setting('timezone'), current_setting('app.user_id')"))
                .isEqualTo("Asia/Tokyo|7");
        assertThat(execute(pooled, "kept", "3")).isEqualTo("n3");
        assertThat(execute(pooled, "narrower")).isEqualTo("0A000");
        assertThat(execute(pooled, "gone")).isEqualTo("42P01");
        other.run(SNAPSHOT);
        pooled.run("create table extra (id int primary key)");
        assertThat(execute(pooled, "gone")).isEqualTo("0");
        assertThat(pooled.sql("execute named (1)")).isEqualTo("2");
        pooled.run("deallocate narrower");
    }

    @Test
    void aResetRollsBackOpenTransactionsAndSaysSo() throws Exception {
        VirtualClient caller = start();
        List<VirtualClient> open = List.of(virtual.connect(0), virtual.connect(0), virtual.connect(1));
        open.forEach(each -> each.run("begin; insert into note values ('open')"));
        open.get(2).post(PgMessage.of('Q', "commit"));
        VirtualClient sleeping = virtual.connect(0);
        sleeping.post(PgMessage.of('Q', "select dsqlsim.heal(), pg_sleep(100)"));
        VirtualClient unsynced = virtual.connect(0);
        prepare(unsynced, "insert", "insert into note values ('unsynced')");
        open.get(2).await();
        open.get(2).run("begin; insert into note values ('in flight')");
        unsynced.exchange(PgMessage.bind("insert"), PgMessage.EXECUTE);
        open.get(2).post(PgMessage.of('Q', "commit"));

        caller.run(RESET);

        assertThat(open.get(0).sql("commit")).isEqualTo("40000");
        assertThat(open.get(1).sql("select 1")).isEqualTo("40000");
        assertThat(open.get(1).sql("select 1")).isEqualTo("25P02");
        open.get(1).run("rollback");
        assertThat(summary(open.get(2).await())).isEqualTo("40000");
        assertThat(summary(sleeping.await())).isEqualTo("40000");
        assertThat(summary(unsynced.exchange(PgMessage.SYNC))).isEqualTo("40000");
        virtual.pass(SECOND);
        for (VirtualClient each : List.of(open.get(0), open.get(1), open.get(2), sleeping, unsynced)) {
            assertThat(each.sql("select * from note order by 1")).isEqualTo("a a b");
        }

        assertThat(caller.sql("begin; delete from note; " + RESET)).isEqualTo("25001");
        caller.run("rollback");
        assertThat(caller.sql("select dsqlsim.reset() from account")).isEqualTo("0A000");
        assertThat(caller.sql("select dsqlsim.reset(), dsqlsim.heal()")).isEqualTo("0A000");
        caller.run("delete from note");
        assertThat(caller.sql("begin; select * from note; " + RESET + "; select count(*) from note; commit"))
                .isEqualTo("ok 3");
    }

    @Test
    void aSnapshotLeavesOutOpenTransactionsAndKeepsFaults() throws Exception {
        VirtualClient caller = start();
        VirtualClient open = virtual.connect(0);
        open.run("begin; delete from note");
        caller.run(SNAPSHOT);
        assertThat(open.sql("select count(*) from note; commit")).isEqualTo("0");
        caller.run("create role clerk login");
        VirtualClient clerk = virtual.connect(0, "clerk");
        caller.run(RESET);
        assertThat(caller.sql("select count(*) from note")).isEqualTo("3");
        assertThat(clerk.sql("select 1")).isEqualTo("28000");

        caller.run("select dsqlsim.fault('{region-outage: us-east-2, for: 30s}'), dsqlsim.next_commit('conflict')");
        virtual.pass(20 * SECOND);
        caller.run(SNAPSHOT);
        for (int test = 0; test < 2; test++) {
            assertThat(caller.sql("delete from note")).isEqualTo("40001 OC000");
            long began = virtual.cluster.now();
            assertThat(caller.sql("delete from note")).isEqualTo("DELETE 3");
            assertThat(virtual.cluster.now() - began)
                    .as("the region is evicted")
                    .isLessThan(SECOND);
            assertThat(virtual.connect(1).disconnected).isTrue();
            virtual.pass(100 * SECOND);
            open = virtual.connect(1);
            assertThat(open.sql("select count(*) from note")).isEqualTo("0");
            caller.run(RESET);
        }
        open.sql("select 1");
        assertThat(open.disconnected).as("its region is down again").isTrue();
    }

    @Test
    @Tag("long")
    void anExternalServerRestoresDdlAndLargeObjects() throws Exception {
        try (DatabaseTemplate external =
                initialized(ScratchDatabase.create(SharedPostgres.address())).toTemplate()) {
            virtual = new VirtualCluster(external.copy(), true);
            VirtualClient client = virtual.connect(0);
            client.run("select dsqlsim.allow('all')");
            client.run("delete from note where line = 'a'");
            client.run(SNAPSHOT);
            client.run("drop table note");
            client.run(RESET);
            client.run("select lo_create(0)");
            client.run(RESET);
            assertThat(client.sql("select line, (select count(*) from pg_largeobject_metadata) from note"))
                    .isEqualTo("b|0");
        }
    }
}
