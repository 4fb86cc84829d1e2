package dsqlsim.pgbench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A trigger gives the aborts of the same statements in the application, or its transactions count as not modelled. */
class TriggerImportTest {
    private static final String TABLES = """
            create table total (id int primary key, n bigint);
            create table daily (day date primary key, n bigint);
            create table sale (id bigserial primary key, shop int, amount numeric(9, 2), note text, tax int generated always as (amount / 5) stored);
            create table named (k text primary key, n bigint);
            create table history (what text, like sale);
            create table audit (id bigserial primary key, sale bigint, what text, data jsonb);
            """;
    private static final String INSERT = "insert into sale (shop, amount) values (#, 5)";
    private static final String COUNT = "update total set n = n + 1 where id";

    private static String schema(String firing, String body) {
        return TABLES + "create function f() returns trigger language plpgsql as $$ declare v int; begin "
                + body.replace("COUNT", COUNT) + "; return new; end $$; create trigger t "
                + firing.replace("ROW", "on sale for each row") + " execute function f()";
    }

    /** Imports overlapping transactions. Each {@code #} is one of 8 keys, and each {@code @} is a new key. */
    private static LogImport imported(String schema, String statements) throws IOException {
        SampleLog log = new SampleLog();
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            String sql =
                    statements.replace("INSERT", INSERT).replace("COUNT", COUNT).replace("@", "" + i);
            log.begin();
            Splitter.on("; ").split(sql.replace("#", "" + random.nextInt(8))).forEach(log::run);
            log.pause(45).run("COMMIT");
        }
        LogImport imported = new LogImport(List.of(new SqlFile("schema.sql", schema, 1)), null).withoutSimulation();
        imported.read("app.log", new ByteArrayInputStream(log.stderr().getBytes(UTF_8)));
        return imported;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            after insert ROW | COUNT = 1 | INSERT | COUNT = 1
            after insert on sale | update total set n = n + 1 | INSERT | COUNT = 1
            before insert ROW | new.note := 'a'; update public.total set n = n + new.amount * 1.5 where id = NEW."shop" | INSERT | COUNT = #
            after insert ROW | insert into total values (new.shop, 1) on conflict (id) do update set n = total.n + 1 | INSERT | COUNT = #
            before insert ROW | select n into strict v from total where id = new.shop for update | INSERT | COUNT = #
            before insert ROW | COUNT = 1 returning n into new.amount | INSERT | COUNT = 1
            after insert ROW | if new.amount >= 0 then COUNT = new.shop; end if | INSERT | COUNT = #
            after insert ROW | insert into audit (sale, what, data) values (new.id, tg_op, to_jsonb(new)) | INSERT | select 1
            after insert or delete ROW | if (TG_OP = 'DELETE') then COUNT = 1; elsif tg_op in ('INSERT') then COUNT = new.shop; else COUNT = 2; end if | INSERT | COUNT = #
            after insert or delete ROW | if tg_op <> 'DELETE' then return new; end if; COUNT = 1 | INSERT | select 1
            after insert ROW | insert into history select tg_op, new.* | INSERT | select 1
            after insert ROW | insert into history values (tg_table_name, new.*) | INSERT | select 1
            after insert or delete ROW | COUNT = coalesce(old.shop, new.shop) | INSERT | COUNT = #
            after update of tax ROW | COUNT = 1 | update sale set amount = 1 where id = @ | COUNT = 1
            after delete ROW | COUNT = old.shop | delete from sale where id = @ and shop = # | COUNT = #
            after update of shop ROW | COUNT = new.shop | update sale set shop = # where id = @ | COUNT = #
            after update of shop ROW | COUNT = 1 | update sale set note = 'a' where id = @ | select 1
            after update ROW when (old.shop is distinct from new.shop) | COUNT = 1 | update sale set note = 'a' where id = @ | select 1
            """)
    @Tag("long")
    void aSimpleTriggerAbortsLikeItsStatements(String firing, String body, String statement, String written)
            throws Exception {
        LogImport log = imported(schema(firing, body), statement);
        MigrationReport found = log.report().dsql();
        double expected = imported(TABLES, statement + "; " + written)
                .report()
                .dsql()
                .withoutRetries()
                .failedShare();
        assertThat(found.modelledShare()).as(log.report().warnings().toString()).isEqualTo(1);
        assertThat(found.schemaRefusals()).allMatch(each -> each.rule().equals("serial"));
        assertThat(found.withoutRetries().failedShare()).isBetween(0.85 * expected, 1.15 * expected);
        assertThat(log.scenario("out", null, true).contains("total(")).isEqualTo(expected > 0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "execute 'update total set n = 0'",
                "perform recount()",
                "for v in 1..2 loop COUNT = v; end loop",
                "select max(id) into v from total; COUNT = v",
                "new.shop := 1; COUNT = new.shop",
                "COUNT = new.note",
                "update named set n = 1 where k = to_char(new.shop, 'YYYY')",
                "insert into daily values (now()::date, 1) on conflict (day) do update set n = daily.n + 1",
                "insert into sale (shop) values (1)",
                "if new.amount < 0 then return null; end if",
                "if true then COUNT = 1"
            })
    @Tag("slow")
    void anyOtherTriggerIsNamedAndNotModelled(String body) throws IOException {
        LogReport report = imported(schema("before insert ROW", body), "INSERT").report();
        assertThat(report.dsql().modelledShare()).isZero();
        assertThat(report.warnings()).anyMatch(each -> each.contains("the trigger t on sale"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            create function b.f() IDLE | total
            set search_path = b, public; create function f() IDLE; drop function f cascade | total
            create function f(n int) returns int return 1; drop function f(int) cascade | total
            alter function f rename to g; create function f() IDLE | total
            alter function f() set schema b; create function f() IDLE | total
            alter function f() set schema b; alter schema b rename to c; create or replace function c.f() IDLE |
            create table b.total (like total including all); alter function f set search_path = b, public | b.total
            drop function f cascade |
            """)
    @Tag("long")
    void aTriggerFollowsItsOwnFunction(String migration, String conflicting) throws IOException {
        String changes = migration.replace("IDLE", "returns trigger language plpgsql as 'begin return new; end'");
        MigrationReport found = imported(
                        schema("after insert ROW", "COUNT = 1") + "; create schema b; " + changes, "INSERT")
                .report()
                .dsql();
        assertThat(found.modelledShare()).isEqualTo(1);
        assertThat(found.aborts().get(0).tables().keySet())
                .containsExactlyElementsOf(Stream.ofNullable(conflicting).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "do $$ begin if true then create trigger u after insert on sale execute function f(); end if; end $$",
                "do $$ declare t text; begin for t in select tablename from pg_tables where tablename <> 'total' loop WATCH end loop; end $$",
                "create function watch(t text) returns void language plpgsql as $$ begin WATCH end $$; select watch('sale')",
                "create procedure watch(t text) language plpgsql as $$ begin WATCH end $$; do $$ begin call watch('sale'); end $$"
            })
    @Tag("long")
    void aTriggerThatCodeMayCreateIsNotModelledIfItWrites(String code) throws IOException {
        String creation = "; "
                + code.replace(
                        "WATCH",
                        "execute format('create trigger u before insert on %I for each row execute function f()', t);");
        assertThat(imported(schema("after delete ROW", "COUNT = 1") + creation, "INSERT")
                        .report()
                        .dsql()
                        .modelledShare())
                .isZero();
        assertThat(imported(schema("after delete ROW", "new.note := 'a'") + creation, "INSERT")
                        .report()
                        .dsql()
                        .modelledShare())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"perform pg_notify('sales', new.note)", "notify sales"})
    void aTriggerThatNotifiesIsAChangeOfDesign(String body) throws IOException {
        assertThat(imported(schema("after insert ROW", body), "INSERT")
                        .report()
                        .dsql()
                        .schemaRefusals()
                        .get(0)
                        .rule())
                .isEqualTo("listen-notify");
    }

    @Test
    @Tag("long")
    void aBatchWritesItsCounterOnceAndAnAuditRowForEachElement() throws IOException {
        String batch = "INSERT" + ", (1, 1)".repeat(1600);
        assertThat(imported(schema("after insert ROW", "COUNT = 1"), batch)
                        .report()
                        .limits())
                .isEmpty();
        assertThat(imported(schema("after insert ROW", "insert into audit (sale) values (new.id)"), batch)
                        .report()
                        .limits())
                .hasSize(1);
    }
}
