package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.SqlRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the functions, settings and system columns that depend on the transaction with plain PostgreSQL. */
@Tag("slow")
class TransactionStateTest {
    private static final String SCHEMA = """
            create table t (id int primary key, n int);
            insert into t values (1, 0), (2, 0);
            create sequence s cache 1;
            create function setting(name text) returns text language plpgsql as $$ begin return current_setting(name); end $$;
            """;

    /** A probe runs at each question mark. A line that starts with B belongs to another session. */
    private static final List<String> HISTORY = List.of(
            "?",
            "begin",
            "?",
            "?",
            "update t set n = n + 1 where id = 1",
            "?",
            "B update t set n = n + 1 where id = 2",
            "?",
            "savepoint a",
            "update t set n = n + 1 where id = 1",
            "?",
            "rollback to a",
            "?",
            "rollback",
            "?",
            "begin read only",
            "?",
            "commit");

    /** The built-in functions that an ordinary role may call without arguments, or with a table. */
    private static final String FUNCTIONS = """
            select format('select %I(%s)', proname, case pronargs when 1 then quote_literal('t') || '::regclass' end) from pg_proc
            where provolatile <> 'i' and proacl is null and prokind = 'f' and (pronargs = 0 or proname ~ 'xact' and proargtypes = '26')
              and prorettype <> all ('{trigger, event_trigger, language_handler, internal, void}'::regtype[])
              and proname !~ '^(binary_upgrade|pg_rotate_logfile|pg_stat_get_(?!xact))' and not proretset
            order by 1""";

    /** The results of these depend on the server's other work. */
    private static final String SERVER_STATE = ".*(_wal_|_control_|pg_notification_queue_usage|timeofday).*";

    private static final String SCRIPT = """
            show transaction_read_only
            begin read only
            show transaction_read_only
            select current_setting('transaction_read_only'), setting('transaction_read_only'), setting('transaction_isolation')
            select current_setting('transaction_' || 'read_only')
            select name, setting from pg_settings where name ~ 'transaction_(read|iso|def)' order by 1
            do $$ begin execute 'select 1'; assert current_setting('transaction_read_only')::bool; end $$
            select lo_create(5)
            rollback; show transaction_read_only
            begin; savepoint a; set transaction read only; show transaction_read_only
            rollback to a; show transaction_read_only
            savepoint b; set transaction read only; release b; show transaction_read_only
            set session characteristics as transaction read only; show transaction_read_only; show default_transaction_read_only
            rollback; show default_transaction_read_only
            set session characteristics as transaction read only
            select current_setting('default_transaction_read_only'), current_setting('transaction_read_only')
            delete from t
            begin read write; show transaction_read_only; show default_transaction_read_only; commit and chain
            show transaction_read_only; commit
            set default_transaction_read_only = off
            show transaction_read_only
            set session characteristics as transaction read only
            reset all
            show transaction_read_only
            set session characteristics as transaction read only
            discard all
            show transaction_read_only
            set timezone = 'Asia/Tokyo'; set app.a = 'kept'
            begin; reset all; select current_setting('app.a'); rollback; show timezone; show app.a
            begin; set local timezone = 'Europe/Rome'; reset timezone; show timezone; commit; show timezone
            begin; set app.a = 'session'; set local app.a = 'local'; show app.a; commit; show app.a
            begin; savepoint a; select set_config('app.a', 'local', true); rollback to a; show app.a; commit
            begin; savepoint a; set local app.a = 'local'; release a; show app.a; commit; show app.a
            set local app.a = 'implicit'; show app.a
            select set_config('app.a', 'implicit', true), current_setting('app.a')
            show app.a
            select now() = statement_timestamp(), now() = transaction_timestamp(), now() <= clock_timestamp()
            begin
            select now() = statement_timestamp(), now() <= statement_timestamp(), now() = current_timestamp, now() = 'now'::timestamptz
            select age(timestamptz '2000-01-01') = age(current_date::timestamptz, '2000-01-01'), localtimestamp = now()::timestamp; commit
            select lastval()
            select currval('s')
            begin; select nextval('s'); rollback; select currval('s'), lastval()
            B select nextval('s')
            select currval('s'), lastval()
            begin; select pg_advisory_xact_lock(1); savepoint a; select pg_advisory_xact_lock(2)
            B select pg_try_advisory_xact_lock(1), pg_try_advisory_xact_lock(2)
            rollback to a
            B select pg_try_advisory_xact_lock(1), pg_try_advisory_xact_lock(2)
            commit
            B select pg_try_advisory_xact_lock(1)
            begin; select pg_advisory_lock(3); rollback
            B select pg_try_advisory_xact_lock(3)
            select pg_advisory_unlock(3)
            begin; insert into t values (2, 0), (3, 0) on conflict (id) do update set n = 1 returning id, xmax = 0
            insert into t values (3, 0), (4, 0) on conflict (id) do update set n = 2 returning id, (t.xmax::text::int > 0); rollback
            select count(*) > 0 from pg_class t where xmin::text <> '0' and age(t.xmin) >= 0
            select xmin, xmax from (select min(id) as xmin, max(id) xmax from t) box
            with box (xmin, xmax) as (select min(id), max(id) from t) select xmax - xmin from box
            select xmin from t, (values (7)) v (xmin) where false
            create view box as select min(id) as xmin from t
            select xmin from box
            create function edge(xmax int) returns table (xmin int) language sql as 'select min(id) from t where id < xmax'
            select xmin from edge(5)
            """;

    private static VirtualCluster served;
    private static PostgresAddress plain;

    @BeforeAll
    static void start() {
        PostgresAddress admin = SharedPostgres.address();
        try (SqlBackend setup = new PostgresConnection(admin, Map.of(), pid -> {})) {
            setup.script("create database transaction_state");
        }
        plain = new PostgresAddress(admin.host(), admin.port(), "transaction_state", admin.user(), admin.password());
        try (SqlBackend setup = connectPlain()) {
            setup.script(SCHEMA);
        }
        served = new VirtualCluster(SCHEMA, SqlRules.bundled().without(List.of("all")));
    }

    @AfterAll
    static void stop() {
        served.close();
    }

    private static SqlBackend connectPlain() {
        return new PostgresConnection(
                plain, Map.of("timezone", "UTC", "default_transaction_isolation", "repeatable read"), pid -> {});
    }

    /** Two sessions of each kind. */
    private static final class Sessions implements AutoCloseable {
        final SqlBackend plainA = connectPlain();
        final SqlBackend plainB = connectPlain();
        final VirtualClient servedA = served.connect(0);
        final VirtualClient servedB = served.connect(0);

        String inPlain(String line) {
            PgMessage query = PgMessage.of('Q', line.replaceFirst("^B ", ""));
            return VirtualCluster.summary((line.startsWith("B ") ? plainB : plainA).exchange(List.of(query)));
        }

        String inServed(String line) {
            return line.startsWith("B ") ? servedB.sql(line.substring(2)) : servedA.sql(line);
        }

        @Override
        public void close() {
            plainA.close();
            plainB.close();
            servedA.session.disconnect();
            servedB.session.disconnect();
        }
    }

    /** Returns for each run of a probe the number of the first run with the same result. */
    private static List<Integer> changes(String probe, UnaryOperator<String> session) {
        List<String> results = new ArrayList<>();
        for (String line : HISTORY) {
            String result = session.apply(line.equals("?") ? probe : line);
            if (line.equals("?")) {
                results.add(result);
            }
        }
        return results.stream().map(results::indexOf).toList();
    }

    @Test
    @Tag("long")
    void eachFunctionAndSystemColumnChangesAsInPostgresOrIsRefused() {
        Set<String> refused = new TreeSet<>();
        SoftAssertions softly = new SoftAssertions();
        try (Sessions sessions = new Sessions()) {
            List<List<String>> probes = new ArrayList<>(sessions.plainA.query(FUNCTIONS));
            probes.addAll(sessions.plainA.query("select format('select %I from t where id = 1', attname)"
                    + " from pg_attribute where attrelid = 't'::regclass and attnum < 0 and attname <> 'ctid'"));
            probes.add(List.of("select md5(string_agg(setting, ',' order by name)) from pg_settings"));
            assertThat(probes).hasSizeGreaterThan(50);
            for (List<String> row : probes) {
                String probe = row.get(0);
                if (Set.of("0A000", "42703").contains(sessions.inServed(probe))) {
                    refused.add(probe.replaceFirst("select (\\w+).*", "$1").replaceFirst("(?<=xact_)(?!id).*", "*"));
                } else if (!probe.matches(SERVER_STATE)) {
                    softly.assertThat(changes(probe, sessions::inServed))
                            .as(probe)
                            .isEqualTo(changes(probe, sessions::inPlain));
                }
            }
        }
        softly.assertThat(String.join(" ", refused))
                .isEqualTo("cmax cmin pg_current_snapshot pg_current_xact_id pg_current_xact_id_if_assigned"
                        + " pg_export_snapshot pg_stat_get_xact_* txid_current txid_current_if_assigned"
                        + " txid_current_snapshot xmax xmin");
        softly.assertAll();
    }

    @Test
    void settingsClocksSequencesAndLocksEqualThoseOfPostgres() {
        SoftAssertions softly = new SoftAssertions();
        try (Sessions sessions = new Sessions()) {
            SCRIPT.lines()
                    .forEach(line ->
                            softly.assertThat(sessions.inServed(line)).as(line).isEqualTo(sessions.inPlain(line)));
        }
        softly.assertAll();
    }

    @Test
    void unsimulatedStateIsAlsoRefusedInViewsRoutinesAndDefaults() {
        SessionScript.readAll("""
                # refusals
                A: create table audit (id int primary key, tx bigint default txid_current())
                A: insert into audit values (1) => 0A000
                A: insert into audit values (1, 1)
                A: select count(*) from audit => 1
                A: do $$ begin execute 'select pg_current' || '_xact_id()'; exception when others then null; end $$ => 0A000
                A: select * from txid_current() => 0A000
                A: update t set n = 1 where id = 1 and "xmin" = '5' => 42703
                A: insert into t values (9) returning xmin => 42703
                A: insert into t values (9) on conflict do nothing returning xmax => 42703
                A: select t.xmin::text::bigint as xmin from t => 42703
                A: select id, age(xmin) from t => 42703
                A: select cast(xmin as text) xmin from t => 42703
                A: select (t).xmin from t => 42703
                A: select xmin(a) from t as a => 42703
                A: select a.xmin, box.xmin from t a, (select 1 as xmin) box => 42703
                A: select a.xmin from pg_class c join audit a on a.id = c.oid => 42703
                A: create view versioned as select id, xmin as version from t
                A: select version from versioned => 42703
                A: create function version_of() returns xid language plpgsql as $$ begin return (select xmin from t limit 1); end $$
                A: select version_of() => 42703
                A: do $$ begin execute 'select cmin from t'; end $$ => 42703
                A: do $$ begin execute 'select 1 from t'; end $$
                A: begin; set transaction snapshot '1' => 0A000
                A: rollback; begin; select lo_create(7) => 0A000
                A: rollback; select count(*) from pg_largeobject_metadata => 0
                """).get(0).run(served);
    }
}
