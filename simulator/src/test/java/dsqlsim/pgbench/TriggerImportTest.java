package dsqlsim.pgbench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A trigger gives the aborts of the same statements in the application, or its transactions count as not modelled. */
class TriggerImportTest {
    private static final String TABLES = """
            create table total (id int primary key, n bigint);
            create table daily (day date primary key, n bigint);
            create table sale (id bigserial primary key, shop int, amount numeric(9, 2), note text);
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
            String sql = statements.replace("INSERT", INSERT).replace("COUNT", COUNT).replace("@", "" + i);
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
            after delete ROW | COUNT = old.shop | delete from sale where id = @ and shop = # | COUNT = #
            after update of shop ROW | COUNT = new.shop | update sale set shop = # where id = @ | COUNT = #
            after update of shop ROW | COUNT = 1 | update sale set note = 'a' where id = @ | select 1
            after update ROW when (old.shop is distinct from new.shop) | COUNT = 1 | update sale set note = 'a' where id = @ | select 1
            """)
    void aSimpleTriggerAbortsLikeItsStatements(String firing, String body, String statement, String written) throws Exception {
        LogImport log = imported(schema(firing, body), statement);
        MigrationReport found = log.report().dsql();
        double expected = imported(TABLES, statement + "; " + written).report().dsql().withoutRetries().failedShare();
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
                "insert into daily values (now()::date, 1) on conflict (day) do update set n = daily.n + 1",
                "insert into sale (shop) values (1)",
                "if new.amount < 0 then return null; end if",
                "if true then COUNT = 1"
            })
    void anyOtherTriggerIsNamedAndNotModelled(String body) throws IOException {
        LogReport report = imported(schema("before insert ROW", body), "INSERT").report();
        assertThat(report.dsql().modelledShare()).isZero();
        assertThat(report.warnings()).anyMatch(each -> each.contains("the trigger t on sale"));
    }

    @Test
    void aBatchWritesItsCounterOnceAndAnAuditRowForEachElement() throws IOException {
        String batch = "INSERT" + ", (1, 1)".repeat(1600);
        assertThat(imported(schema("after insert ROW", "COUNT = 1"), batch).report().limits()).isEmpty();
        assertThat(imported(schema("after insert ROW", "insert into audit (sale) values (new.id)"), batch).report().limits()).hasSize(1);
    }
}
