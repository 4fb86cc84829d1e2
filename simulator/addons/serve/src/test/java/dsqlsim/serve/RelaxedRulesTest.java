package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.SqlRules;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Statements that DSQL refuses keep snapshots and conflicts intact when their rules are turned off. */
class RelaxedRulesTest {
    private static final String SCHEMA = """
            create table history (version int primary key, note text unique);
            create table parent (id int primary key, n int);
            create table child (parent int references parent on delete cascade);
            create view versions as select version from history;
            """;

    private static VirtualCluster served;
    private VirtualClient east;
    private VirtualClient west;

    @BeforeAll
    static void start() {
        served = new VirtualCluster(SCHEMA, SqlRules.bundled().without(List.of("all")));
    }

    @AfterAll
    static void stop() {
        served.close();
        assertThat(served.cluster.recording().defects()).isEmpty();
    }

    @BeforeEach
    void connect() {
        east = served.connect(0);
        west = served.connect(1);
        east.run("delete from history; delete from parent; insert into parent values (1, 0), (2, 0)");
    }

    @AfterEach
    void disconnect() {
        east.session.disconnect();
        west.session.disconnect();
    }

    @Test
    void aMigrationKeepsTheValuesThatItsStatementsReturned() {
        east.run("begin; insert into history values (1); create table line (id serial primary key, token uuid,"
                + " at timestamptz default clock_timestamp(), twice int generated always as (id * 2) stored);"
                + " create table notes (line int references line on delete cascade, text text)");
        String first = east.sql("insert into line (token) values (gen_random_uuid()) returning *");
        assertThat(west.sql("select * from line")).isEqualTo("42P01");
        east.run("insert into line default values; insert into notes values (1, 'a'), (1, 'a'), (2, 'b')");
        assertThat(west.sql("select count(*) from history")).isEqualTo("0");
        east.run("delete from line where id = 2; alter table notes rename text to body; update notes set body = '\\'");
        east.exchange(
                PgMessage.of('Q', "copy history (version) from stdin"),
                PgMessage.of('d', (Object) "2\n".getBytes(StandardCharsets.UTF_8)),
                PgMessage.of('c'));
        east.run("savepoint s; drop table notes; insert into history values (3); rollback to s; commit");
        assertThat(west.sql("select * from line")).isEqualTo(first);
        assertThat(west.sql("select * from notes")).isEqualTo("1|\\ 1|\\");
        assertThat(west.sql("select version from history order by 1")).isEqualTo("1 2");
        assertThat(west.sql("insert into line default values returning id")).isEqualTo("3");
        west.run("begin; delete from line; rollback");
        assertThat(east.sql("select count(*) from notes")).isEqualTo("2");
    }

    @Test
    void aMigrationThatFailsOrLosesAConflictLeavesNothing() {
        String begin = "begin; create table lost (id int); ";
        east.run(begin + "update parent set n = n + 1");
        west.run("update parent set n = 5 where id = 1");
        assertThat(east.sql("commit")).isEqualTo("40001 OC000");
        east.run(begin + "insert into child values (2)");
        west.run("delete from parent where id = 2");
        assertThat(east.sql("commit")).isEqualTo("40001 OC000");
        east.run("begin; insert into history values (1, 'same'); alter table parent add lost int");
        west.run("insert into history values (2, 'same')");
        assertThat(east.sql("commit")).isEqualTo("40001 OC000");
        assertThat(east.sql(begin + "insert into lost select generate_series(0, 3000)"))
                .isEqualTo("54000");
        east.run("rollback");
        assertThat(east.sql("select * from lost")).isEqualTo("42P01");
        assertThat(east.sql("select * from parent")).isEqualTo("1|5");
    }

    @Test
    void olderTransactionsCannotSeeOrOverwriteWhatAMigrationWrote() {
        VirtualClient writer = served.connect(1);
        writer.run("begin; insert into history values (1)");
        west.run("begin; select * from versions");
        east.run("create sequence unrelated; insert into history values (1)");
        assertThat(west.sql("select * from versions")).isEqualTo("40001 OC001");
        assertThat(writer.sql("commit")).isEqualTo("40001 OC001");
        assertThat(writer.sql("select * from versions")).isEqualTo("1");
    }

    @Test
    void eachStatementOfAMigrationKeepsItsOwnSettings() {
        east.run("begin; create schema app; create table twin (a int); select set_config('search_path', 'app', true)");
        west.run("select 1");
        east.run("create table twin (b int); insert into twin values (1); commit");
        assertThat(east.sql("select (select count(a) from twin), count(b) from app.twin"))
                .isEqualTo("0|1");
    }

    @Test
    void aTriggerFiresOnceAndItsWritesConflict() {
        east.run("""
                create table orders (id int primary key, n int);
                create function count_order() returns trigger language plpgsql as
                  'begin update parent set n = n + 1 where id = 1; new.n = new.n * 2; return new; end';
                create trigger counted before insert on orders for each row execute function count_order()""");
        east.run("begin; insert into orders values (1, 1)");
        west.run("begin; insert into orders values (2, 1)");
        assertThat(east.sql("select * from orders")).isEqualTo("1|2");
        west.run("commit");
        assertThat(east.sql("commit")).isEqualTo("40001 OC000");
        assertThat(east.sql("select orders.*, parent.n from orders, parent where parent.id = 1"))
                .isEqualTo("2|2|1");
        east.run("drop table orders; drop function count_order");
    }

    @Test
    void rowsMoveBetweenPartitionsInIsolation() {
        east.run("""
                create table ranged (id int primary key) partition by range (id);
                create table low partition of ranged for values from (0) to (10);
                create table rest partition of ranged default;
                insert into ranged values (1)""");
        east.run("begin; update ranged set id = 11");
        assertThat(west.sql("select * from low")).isEqualTo("1");
        west.run("begin; delete from ranged");
        east.run("commit");
        assertThat(west.sql("commit")).isEqualTo("40001 OC000");
        west.run("begin; insert into ranged values (25)");
        east.run("create table high partition of ranged for values from (20) to (30)");
        assertThat(west.sql("commit")).isEqualTo("40001 OC001");
        assertThat(east.sql("select * from rest")).isEqualTo("11");
    }

    @Test
    void rowsSurviveTheRenamingOfAnEnumValue() {
        east.run("create type mood as enum ('old'); create table moods (id int primary key, mood mood)");
        east.run("insert into moods values (1, 'old')");
        east.run("alter type mood rename value 'old' to 'new'");
        east.run("begin; delete from moods; rollback");
        assertThat(east.sql("select mood from moods")).isEqualTo("new");
    }

    @Test
    void keysThatDifferOnlyInCaseConflictIfTheirTypeIgnoresCase() {
        east.run("create extension citext; create table email (address citext primary key)");
        east.run("begin; insert into email values ('A')");
        west.run("insert into email values ('a')");
        assertThat(east.sql("commit")).isEqualTo("40001 OC000");
        east.run("drop extension citext cascade");
    }

    @Test
    void aCursorReadsItsSnapshotAndEndsWithItsTransaction() {
        east.run("begin; declare c cursor for select id from parent order by id");
        east.run("declare held cursor with hold for select count(*) from parent");
        west.run("delete from parent");
        assertThat(east.exchange(PgMessage.of('D', 'P', "c"), PgMessage.SYNC)
                        .get(0)
                        .type())
                .isEqualTo('T');
        assertThat(east.sql("fetch 2 from c; commit")).isEqualTo("1 2");
        assertThat(east.sql("fetch c")).isEqualTo("34000");
        assertThat(east.sql("fetch held")).isEqualTo("2");
    }

    @Test
    void anAdvisoryLockBlocksOnlyItsWaiterUntilTheTransactionEnds() {
        east.run("begin; select pg_advisory_xact_lock(1, 2); select 1");
        assertThat(west.sql("select pg_try_advisory_xact_lock(1, 2)")).isEqualTo("f");
        west.post(PgMessage.of('Q', "select 'locked' from pg_advisory_lock(1, 2)"));
        served.pass(VirtualCluster.SECOND);
        assertThat(west.session.isWaiting()).isTrue();
        east.run("commit");
        assertThat(VirtualCluster.summary(west.await())).isEqualTo("locked");
        assertThat(east.sql("select pg_try_advisory_lock(1, 2)")).isEqualTo("f");
        west.session.disconnect();
        assertThat(east.sql("select pg_try_advisory_lock(1, 2)")).isEqualTo("t");
    }

    @Test
    void onlyCommittedNotificationsArriveAndNeverInsideATransaction() {
        west.run("listen news");
        east.run("begin; notify news, 'undone'; rollback; notify other");
        east.run("notify news, 'one'; select pg_notify('news', 'one')");
        assertThat(payloads(west.await())).containsExactly("one");
        west.run("begin");
        east.run("notify news, 'two'");
        assertThat(west.await()).isEmpty();
        assertThat(payloads(west.exchange(PgMessage.of('Q', "commit")))).containsExactly("two");
        west.run("unlisten *");
        east.run("notify news");
        assertThat(west.await()).isEmpty();
    }

    private static List<String> payloads(List<PgMessage> replies) {
        return replies.stream()
                .filter(reply -> reply.type() == 'A')
                .map(reply -> {
                    BodyReader body = reply.reader();
                    body.int32();
                    body.text();
                    return body.text();
                })
                .toList();
    }
}
