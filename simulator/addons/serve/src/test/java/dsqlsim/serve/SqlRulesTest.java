package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.engine.InitScript;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every rule refuses an example with its SQLSTATE, and the example runs when the rule is turned off. */
class SqlRulesTest {
    private static final SqlRules RULES = SqlRules.bundled();
    static final String SCHEMA = """
            create table t (id int primary key, n int);
            alter table t add constraint positive check (n > 0) not valid;
            create table notes (id int primary key, padded bpchar storage plain, tag text unique);
            create domain code as text constraint short check (length(value) < 5);
            create function nothing() returns trigger language plpgsql as 'begin return new; end';
            """;

    /** Each line has a rule, the limit of dsqlsim that remains when it is off (if any), and a statement. */
    private static final String EXAMPLES = """
            ddl-with-dml | | create table a (id int); insert into a values (1)
            multiple-ddl | | create table a (id int); create table b (id int)
            multiple-ddl | | do 'begin create table a (id int); execute ''create table b (id int)''; end'
            truncate | | do 'begin execute ''truncate t, notes''; end'
            synchronous-index | | do 'begin execute concat(''create index on '', ''t (n)''); end'
            settings | | do 'begin set local statement_timeout = 0; end'
            lock-modes | | create function a() returns int language sql as 'select id from t for share'
            advisory-locks | | do 'begin perform pg_advisory_xact_lock(1); end'
            tablesample | | do 'begin perform from t tablesample system (1); end'
            merge | | do 'begin merge into t using notes on false when matched then delete; end'
            statements | | create schema a create table b (id int)
            sequence-cache | | create schema a create sequence b create sequence c cache 1
            isolation-levels | | begin isolation level read committed
            set-transaction | | set transaction read only
            settings | | set local statement_timeout = 0
            transaction-chain | | commit and chain
            set-config | | select set_config('app.tenant', '1', true)
            reserved-settings | | set local dsql.anything = 1
            transaction-blocks | | analyze t
            prepare | | prepare a as select 1; execute a; deallocate a
            discard | | discard plans
            system-grants | | grant usage on schema public to public
            geometry | | select 1, '(1,1),(2,2)'::box
            plpgsql-exceptions | | create function a() returns int as 'begin return 1; exception when others then return 2; end' language plpgsql
            plpgsql-raise | | do 'begin raise log ''a''; end'
            cursors | | do 'declare c refcursor; begin end'
            statements | | create aggregate a (int) (sfunc = int4pl, stype = int)
            statements | | alter function nothing() stable
            sequence-type | | create sequence a as integer cache 1
            declared-size | | create table a (v varchar(65536))
            declared-key-size | | create table a (v varchar(1000), w char(1001), unique (v, w))
            table-options | | create table a (id int) using heap
            column-options | | create table a (v text compression pglz)
            column-options | | alter table notes alter tag set compression pglz
            deferrable-keys | | create table a (id int primary key deferrable)
            index-options | | create index async on t (n) with (fillfactor = 70)
            index-options | | create index async on t ((n + 1) int4_ops)
            index-options | | create index async on only t (n)
            index-options | | create table a (id int primary key with (fillfactor = 70))
            alter-actions | | alter table t cluster on t_pkey
            statistics-target | | alter statistics if exists a set statistics 101
            value-size | | insert into notes values (1, repeat('a', 4097))
            key-size | | insert into notes values (1, null, repeat('a', 1982))
            listen-notify | | listen a
            advisory-locks | | select pg_advisory_xact_lock(1)
            backend-pid | | select pg_backend_pid()
            backend-pid | | SELECT 1 WHERE PG_CATALOG."pg_backend_pid" ( ) > 0
            backend-pid | | do 'begin perform pg_backend_pid(); end'
            lock-table | | lock table t in access share mode
            cursors | | declare c no scroll cursor without hold for select * from t; fetch 1 from c
            truncate | | truncate t
            merge | | merge into t using (values (1)) v (id) on t.id = v.id when not matched then insert values (v.id)
            vacuum | | vacuum t
            maintenance | | reindex table t
            tablesample | | select * from t tablesample system (1)
            lock-modes | | select * from t for share
            english-text-search | | select to_tsvector('english', 'a')
            triggers | | create trigger a before insert or truncate on t execute function nothing()
            ctid | | delete from t where ctid in (select t.ctid from t limit 10)
            ctid | | do 'begin delete from t where ctid = any (array(select ctid from t)); end'
            domain-changes | | alter domain code set not null
            domain-changes | | alter domain code add constraint filled check (value <> 'a') not valid
            domain-changes | | drop domain code cascade
            declared-key-size | | create table a (n int, u uuid, v varchar(1981), primary key (n, u, v))
            temporary-tables | no-temporary-tables | create temp table a (id int)
            unlogged-tables | | create unlogged table a (id int)
            partitions | | create table a (id int) partition by range (id)
            extensions | | create extension if not exists plpgsql
            create-type | | create type a as enum ('x')
            materialized-views | | create materialized view a as select 1
            create-table-as | | select 1 as id into a
            databases | one-database | create database a
            row-security | no-row-security | alter table t enable row level security
            serial | | create table a (id bigserial)
            sequence-cache | | create sequence a
            sequence-cache-size | | create sequence a cache 100
            identity-type | | create table a (id int generated always as identity (cache 1))
            column-types | | create table a (price money)
            collations | | create table a (name text collate "C")
            synchronous-index | | create index concurrently on t (n)
            index-methods | | create index async on t using hash (n)
            index-order | | create index async on t (n desc)
            key-types | | create table a (id bytea primary key)
            add-column-constraint | | alter table t add column price numeric(8, 2) not null default 0
            alter-column-type | | alter table t alter n type bigint
            set-not-null | | alter table t alter column n set not null
            add-key | | alter table t add constraint a unique (n)
            drop-key | | alter table t drop column id
            add-validated-constraint | | alter table t add foreign key (n) references t
            synchronous-validation | | alter table t validate constraint positive
            key-columns | | create index async on t (n, n, n, n, n, n, n, n, n)
            index-count | | create table a (%s)
            column-count | | create table a (%s)
            schema-count | | select dsqlsim.allow('multiple-ddl'); do 'begin for i in 1 .. 11 loop execute ''create schema s'' || i; end loop; end'
            | no-exclusion-constraints | create table a (id int, exclude (id with =))
            triggers | no-replica-triggers | select dsqlsim.allow('multiple-ddl'); do 'begin create trigger a before insert on t execute function nothing(); alter table t enable always trigger a; end'
            | not-simulated | prepare transaction 'a'
            """.formatted(columns(25, "int unique"), columns(257, "int"));

    /** The examples of these rules need roles, several transactions or megabytes. See ConformanceTest and the tests below. */
    private static final Set<String> TESTED_ELSEWHERE = Set.of(
            "role-passwords",
            "set-role",
            "call-subquery",
            "select-wait-for-job",
            "failed-unique-index",
            "row-size",
            "statistics-count",
            "message-size",
            "view-size",
            "relation-count");

    private static VirtualCluster served;
    private static VirtualClient client;

    @BeforeAll
    static void start() {
        served = new VirtualCluster(SCHEMA);
        client = served.connect(0);
    }

    @AfterAll
    static void stop() {
        served.close();
        assertThat(served.cluster.recording().defects()).isEmpty();
    }

    private static String columns(int count, String type) {
        return IntStream.range(0, count).mapToObj(i -> "c" + i + " " + type).collect(Collectors.joining(", "));
    }

    static Stream<Object[]> examples() {
        return EXAMPLES.lines().map(line -> line.split(" ?\\| ?", 3));
    }

    /** Runs statements, rolls them back, and returns the SQLSTATE and hint of their error. */
    private static String failure(String sql) {
        List<PgMessage> replies = client.exchange(PgMessage.of('Q', "begin; " + sql));
        client.run("rollback");
        return replies.stream()
                .filter(reply -> reply.type() == 'E')
                .map(error -> error.field('C') + " " + error.field('M') + " " + error.field('H'))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @MethodSource("examples")
    void aRuleRefusesItsExampleUntilItIsTurnedOff(String rule, String limit, String sql) {
        if (!rule.isEmpty()) {
            assertThat(failure(sql)).startsWith(RULES.get(rule).state()).contains("--allow " + rule + ",");
            client.run("select dsqlsim.allow('all'), dsqlsim.enforce('" + rule + "')");
            String alone = failure(sql);
            client.run("select dsqlsim.enforce('all')");
            assertThat(alone).as("as the only rule").contains("--allow " + rule + ",");
            client.run("select dsqlsim.allow('" + rule + "')");
        }
        String failure = failure(sql);
        client.run("select dsqlsim.enforce('all')");
        assertThat(failure)
                .isEqualTo(limit.isEmpty() ? "" : "0A000 " + RULES.get(limit).message() + " " + SqlRule.LIMIT_HINT);
    }

    @Test
    void everyRestrictionOfDsqlHasAnExample() {
        assertThat(examples().map(example -> example[0]))
                .containsAll(RULES.all().stream()
                        .filter(rule -> !rule.fixed() && !rule.changesResult() && RULES.isEnforced(rule))
                        .map(SqlRule::id)
                        .filter(id -> !TESTED_ELSEWHERE.contains(id))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alter table t add column if not exists price numeric(8, 2), add note text storage default",
                "alter table t add constraint a foreign key (n) references t on delete set null not valid",
                "alter table t alter n set default 1, alter n drop not null",
                "alter table t add column unique_code text",
                "alter table async t validate constraint positive",
                "drop table t",
                "create or replace trigger truncate after update of n on t for each row execute function nothing()",
                "alter domain code drop constraint short",
                "alter domain code drop not null",
                "drop domain code",
                "create table a (n int, u uuid, v varchar(1980), primary key (n, u, v))",
                "create schema a create sequence b cache 1 grant usage on sequence b to public",
                "do 'declare share int; begin for share in 1..2 loop update t set n = share; end loop; end'",
                "do 'begin if false then create table a (id int); else create table b (id int unique); end if; end'",
                "select exists (with a as (select 1), path (n) as materialized (select 1) table path)",
                "set default_transaction_isolation to default; set disable_sync_create_index = on",
                "create index async on t using btree_index (n nulls first, (n + 1), abs(n)) include (id) where n > 0",
                "alter table t rename n to \"set\"",
                "alter table t disable trigger user, alter n set storage plain, owner to current_user",
                "alter function nothing() rename to other",
                "comment on column t.n is 'a'",
                "select 1 as line, path.n from (with path (n) as (select 1) select * from path) path",
                "do 'declare lock int; begin lock = case when true then 1 end; raise notice ''log''; end'",
                "set session time zone 'UTC'; set local search_path = public; set app.tenant = 7; set role none",
                "set session characteristics as transaction isolation level repeatable read",
                "select pg_advisory_unlock_all(); deallocate all; reset all",
                "select 1 as into; savepoint a; release a; do 'begin end'",
                "create procedure p() language plpgsql as 'begin end'"
            })
    void similarStatementsThatDsqlAcceptsAreNotRefused(String sql) {
        assertThat(failure(sql)).isEmpty();
    }

    @Test
    void hugeViewsAndMessagesAreRefused() {
        assertThat(failure("create view a as select '" + "a".repeat(600_000) + "'"))
                .startsWith("54000 view definition too large");
        VirtualClient other = served.connect(0);
        assertThat(other.sql("select 1 -- " + "a".repeat(10 << 20))).isEqualTo("08P01");
        assertThat(other.disconnected).isTrue();
    }

    @Test
    void theQuotaOfTablesCountsOnlyThoseOfTheClient() {
        String query = RULES.get("relation-count").catalogCount().replace("5000", "1");
        assertThat(client.sql(query)).isEqualTo("0");
        assertThat(client.sql(query.replace("1000", "1"))).isEqualTo("1");
    }

    @Test
    void onlyKnownRestrictionsOfDsqlCanBeSwitched() {
        assertThat(client.sql("select dsqlsim.allow('truncate, nothing')")).isEqualTo("22023");
        assertThat(client.sql("select dsqlsim.allow('not-simulated')")).isEqualTo("22023");
        assertThat(client.sql("select dsqlsim.allow('savepoints')")).isEqualTo("ok");
        assertThat(failure("truncate t")).startsWith("0A000");
        assertThat(failure("set work_mem = 100")).contains("parameter \"work_mem\" not supported");
    }

    @Test
    void anInitialScriptIsCheckedAgainstTheLimitsOnSizes() {
        try (VirtualCluster own = new VirtualCluster("")) {
            List<String> warnings = new ArrayList<>();
            String script = """
                    create table a (t text primary key); insert into a values (repeat('k', 1000)), (repeat('k', 2200));
                    create table b (v bytea); insert into b values (repeat('v', 1048577)::bytea);
                    create table c (v text); insert into c values (repeat('v', 1048577));
                    """;
            InitScript.run(own.database, "a.sql", script, RULES, warnings::add);
            assertThat(warnings)
                    .containsExactly(
                            "a.sql: DSQL would refuse 1 table (rule key-size): key size too large, in a row of public.a",
                            "a.sql: DSQL would refuse 1 table (rule value-size): datatype limit greater than 1048576 bytes not supported for bytea,"
                                    + " in a row of public.b");
        }
    }

    @Test
    void anInitialScriptIsCheckedAgainstTheCatalogRules() {
        try (VirtualCluster own = new VirtualCluster("")) {
            List<String> warnings = new ArrayList<>();
            InitScript.run(own.database, "a.sql", "create table a (tags text[])", RULES, warnings::add);
            assertThat(warnings).singleElement().asString().contains("a.sql", "datatype text[] not supported");
            assertThatThrownBy(() -> InitScript.run(
                            own.database,
                            "b.sql",
                            "create table b (id int, exclude (id with =))",
                            RULES,
                            warnings::add))
                    .hasMessageContaining("exclusion constraints");
        }
    }

    @Test
    @Tag("long")
    void aFinishedJobIsListedForHalfAnHour() {
        try (VirtualCluster own = new VirtualCluster("create table t (n int)")) {
            VirtualClient waiting = own.connect(0);
            waiting.run("create index async on t (n)");
            for (int minutes = 4; minutes <= 32; minutes += 4) {
                waiting.run("select pg_sleep(240)");
                assertThat(waiting.sql("select count(*) from sys.jobs")).isEqualTo(minutes < 30 ? "1" : "0");
            }
        }
    }

    @Test
    void aJobIdCannotComeFromASubquery() {
        assertThat(client.sql("call sys.wait_for_job((select job_id from sys.jobs limit 1))"))
                .isEqualTo("0A000");
    }

    @Test
    void triggersAreManagedUnderTheDefaultRules() {
        VirtualClient own = served.connect(0);
        own.run("create table watched (id int)");
        own.run("create trigger a before insert on watched for each row execute function nothing()");
        own.run("alter table watched disable trigger a");
        own.run("alter trigger a on watched rename to b");
        own.run("alter table watched enable trigger b");
        assertThat(own.sql("insert into watched values (1) returning id")).isEqualTo("1");
        own.run("drop trigger b on watched");
        own.run("create function veto() returns trigger language plpgsql as 'begin raise check_violation; end'");
        own.run(
                "create constraint trigger c after delete on watched initially deferred for each row execute function veto()");
        assertThat(own.exchange(PgMessage.of('Q', "delete from watched")))
                .filteredOn(reply -> reply.type() == 'E')
                .extracting(error -> error.field('W'))
                .containsExactly("PL/pgSQL function of a deferred trigger, line 1 at RAISE");
        own.run("drop table watched");
    }

    @Test
    void rulesWithOneSourceRefuseOnlyIfTheyAreEnforced() {
        VirtualClient strict = served.connect(0);
        assertThat(strict.session.cancelRefusal()).isEmpty();
        strict.run(
                "select dsqlsim.enforce('relation-size, return-types, custom-settings, cancel-requests', 'session')");
        assertThat(strict.session.cancelRefusal().orElseThrow().state()).isEqualTo("0A000");
        for (String sql : List.of(
                "set local \"App\".tenant = 7",
                "select pg_catalog.pg_total_relation_size('t')",
                "select pg_relation_size('t', 'main')",
                "select pg_size_pretty(PG_TABLE_SIZE('t'))",
                "select \"pg_indexes_size\"('t')",
                "select pg_database_size(current_database())",
                "select pg_tablespace_size('pg_default')",
                "create function span() returns int4range language sql as 'select int4range(1, 2)'",
                "create function cost(n int) returns setof money language sql as 'select n::money'")) {
            assertThat(failure(sql)).as(sql).isEmpty();
            assertThat(strict.sql(sql)).as(sql).isEqualTo("0A000");
        }
        strict.run("select pg_column_size(1), pg_size_pretty(pg_size_bytes('1 MB')) as pg_table_size");
        strict.run("begin; create function ends(r int4range) returns int[] return array[lower(r)]; rollback");
    }

    @ParameterizedTest
    @CsvSource({"router.max-connections=1, 53300", "router.connect-burst=1, 53400"})
    void eachConnectionQuotaHasItsOwnState(String quota, String state) {
        try (VirtualCluster limited = new VirtualCluster("", quota, "router.connect-rate=0.01/s")) {
            limited.connect(0).run("select 1");
            PgMessage startup = PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "user", "admin", "");
            assertThat(VirtualCluster.summary(limited.new VirtualClient(0).exchange(startup)))
                    .isEqualTo(state);
        }
    }
}
