package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.SqlRules;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deferred foreign keys, savepoints and PL/pgSQL, all of which DSQL supports. */
class TransactionFeaturesTest {
    private static final String SCHEMA = """
            create table parent (id int primary key, n int);
            create table late (id int primary key, parent int references parent deferrable initially deferred);
            create table early (parent int constraint early_key references parent on update cascade deferrable);
            create table strict (parent int references parent);
            create function lock_parent(wanted int) returns int language plpgsql as
              'declare x int; begin select n into x from parent where id = wanted for update; return x; end';
            create function outer_lock() returns int language sql return lock_parent(1);
            create view locking as select * from parent where id = 1 for update;
            create function lock_late_and_refer() returns void language plpgsql as
              'begin perform from late for update; insert into strict values (1); end';
            create procedure commits() language plpgsql as 'begin update parent set n = 7; commit; perform 1 / 0; end';
            create function make(name text) returns void language plpgsql as
              'begin execute format(''create table %I (id int primary key)'', name); exception when others then null; end';
            """;

    private static VirtualCluster served;
    private static VirtualClient east;
    private static VirtualClient west;

    @BeforeAll
    static void start() {
        served = new VirtualCluster(
                SCHEMA, SqlRules.bundled().without(List.of("plpgsql-exceptions", "prepare", "truncate")));
    }

    @AfterAll
    static void stop() {
        served.close();
        assertThat(served.cluster.recording().defects()).isEmpty();
    }

    @BeforeEach
    void reset() {
        if (east != null) {
            east.session.disconnect();
            west.session.disconnect();
        }
        east = served.connect(0);
        west = served.connect(1);
        east.run("delete from late; delete from early; delete from strict; delete from parent;"
                + " insert into parent values (1, 0), (2, 0); insert into late values (1, 2)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            insert into late values (2, 9); insert into parent values (9)                          | COMMIT
            insert into late values (2, 9)                                                         | 23503
            insert into late values (2, 9); update late set parent = null                          | COMMIT
            delete from parent where id = 2; insert into parent values (2)                         | COMMIT
            delete from parent where id = 2; delete from late                                      | COMMIT
            update parent set id = 3 where id = 2                                                  | 23503
            savepoint s; insert into late values (2, 9); rollback to s                             | COMMIT
            set constraints all deferred; insert into early values (9); insert into parent values (9) | COMMIT
            set constraints public.early_key deferred; insert into early values (9)                | 23503
            insert into early values (1); update parent set id = 5 where id = 1                    | COMMIT
            """)
    void aDeferredKeyIsCheckedAtCommit(String statements, String outcome) {
        east.run("begin; " + statements);
        assertThat(west.sql("select id from parent order by id")).isEqualTo("1 2");
        assertThat(east.sql("commit")).isEqualTo(outcome);
        assertThat(west.sql("select count(*) from late where parent not in (select id from parent)"))
                .isEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            insert into early values (9)                                                        | 23503
            set constraints all deferred; insert into strict values (9)                         | 23503
            insert into late values (2, 9); set constraints all immediate                       | 23503
            set constraints late_parent_fkey, early_key immediate; delete from parent           | 23503
            savepoint s; set constraints all deferred; rollback to s; insert into early values (9) | 23503
            set constraints missing deferred                                                    | 42704
            set constraints strict_parent_fkey deferred                                         | 42809
            """)
    void anImmediateKeyFailsItsStatement(String statements, String state) {
        assertThat(east.sql("begin; " + statements)).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            insert into late values (2, 1)                                 | delete from parent where id = 1        | true
            do 'begin insert into late values (2, 1); update late set id = 3 where id = 2; end' | delete from parent where id = 1 | true
            select outer_lock()                                            | update parent set n = 1 where id = 1   | true
            select outer_lock()                                            | update parent set n = 1 where id = 2   | false
            select * from locking                                          | update parent set n = 1 where id = 1   | true
            do 'begin perform from parent where id = 1 for update; end'    | update parent set n = 1 where id = 1   | true
            select lock_late_and_refer()                                   | insert into strict values (1)          | false
            do 'begin update parent set n = 1; raise ''x''; exception when others then null; end' | delete from parent where id = 1 | false
            """)
    void locksAndWritesInsideRoutinesAndViewsConflict(String one, String other, boolean conflict) {
        east.run("begin; " + one);
        west.run(other);
        assertThat(east.sql("commit")).isEqualTo(conflict ? "40001 OC000" : "COMMIT");
    }

    @Test
    void aProcedureCannotCommitHalfOfItsWork() {
        west.run("begin; update parent set n = 3");
        assertThat(east.sql("call commits()")).isEqualTo("0A000");
        assertThat(west.sql("select sum(n) from parent")).isEqualTo("6");
        assertThat(east.sql("select sum(n) from parent")).isEqualTo("0");
    }

    @Test
    void ddlInsideARoutineIsTransactional() {
        east.run("begin; select make('made')");
        assertThat(west.sql("select * from made")).isEqualTo("42P01");
        east.run("commit");
        east.run("begin; insert into made values (1)");
        west.run("insert into made values (1)");
        assertThat(east.sql("commit")).isEqualTo("40001 OC000");
        east.run("begin; do 'begin truncate made; end'; rollback");
        assertThat(west.sql("select * from made")).isEqualTo("1");
        assertThat(east.sql("do 'begin create table mixed (); delete from made; end'"))
                .isEqualTo("0A000");
        List<PgMessage> replies = east.exchange(
                PgMessage.parse("", "select make($1)"), PgMessage.bind("", "other"), PgMessage.EXECUTE, PgMessage.SYNC);
        assertThat(VirtualCluster.summary(replies)).isEqualTo("0A000");
    }

    @Test
    void aSavepointRestoresSettingsAndClosesLaterPortals() {
        east.run("begin; set timezone = 'Asia/Tokyo'; savepoint s; set local timezone = 'Europe/Paris'");
        east.exchange(PgMessage.parse("", "select 1"), PgMessage.of('B', "later", "", 0, (short) 0), PgMessage.SYNC);
        assertThat(east.sql("rollback to s; show timezone")).isEqualTo("Asia/Tokyo");
        assertThat(VirtualCluster.summary(east.exchange(PgMessage.of('E', "later", 0), PgMessage.SYNC)))
                .isEqualTo("34000");
        assertThat(east.sql("rollback to s; commit; show timezone")).isEqualTo("Asia/Tokyo");
    }

    @Test
    void noSavepointClearsASerializationFailure() {
        west.run("create table changing (id int)");
        east.run("begin; savepoint s");
        west.run("alter table changing add n int");
        assertThat(east.sql("select * from changing")).isEqualTo("40001 OC001");
        assertThat(east.sql("rollback to s")).isEqualTo("40001 OC001");
        assertThat(east.sql("commit")).isEqualTo("ROLLBACK");
        east.run("begin; savepoint s; select * from changing; commit");
    }

    @Test
    void aSchemaThatIsNamedLikeAChangedTableIsNotStale() {
        east.run("begin");
        west.run("create table public (id int)");
        assertThat(east.sql("select count(*) from public.parent")).isEqualTo("2");
    }

    @Test
    void allClockKeywordsGiveTheStartOfTheTransaction() {
        assertThat(east.sql("select current_date = now()::date, localtimestamp = now(), localtime = now()::time,"
                        + " current_time(0) = now()::timetz(0), current_date"))
                .isEqualTo("t|t|t|t|2026-01-01");
    }

    @Test
    void aNewSessionInheritsNothingFromAnEarlierOne() {
        east.run("set app.tenant = 7; set timezone = 'Asia/Tokyo'; prepare p as select 1");
        west.run("set search_path = sys; prepare p as select 1");
        east.session.disconnect();
        west.session.disconnect();
        for (int i = 0; i < 2; i++) {
            assertThat(
                            served.connect(0)
                                    .sql(
                                            "select current_setting('app.tenant', true), current_setting('timezone'),"
                                                    + " current_schema, (select count(*) from pg_prepared_statements where name = 'p')"))
                    .isEqualTo("null|UTC|public|0");
        }
    }
}
