package dsqlsim.pgbench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.pgbench.MigrationReport.RefusedRule;
import dsqlsim.pgbench.MigrationReport.TypeAborts;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.OpenFinding;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An import leaves an open finding if the real transactions can conflict more often than those of its scenario. */
@Tag("slow")
class OmittedConflictsTest {
    private static final String SEATS =
            "create table b (id uuid primary key default gen_random_uuid(), seat int, active boolean);";
    private static final String PARTIAL = SEATS + "create unique index on b (seat) where active;";
    private static final String UPDATE = "UPDATE account SET balance = 0 WHERE id = $1";

    @Test
    void anImportReplacesOnlyTheFindingsAboutSql() throws InvalidScenario {
        String first = script(PARTIAL, null);
        assertThat(findings(first)).containsExactly("omitted-conflicts");

        String both = first.replace("    - finding:", "    - {finding: one-zone, affects: zone}\n    - finding:");
        assertThat(findings(script(PARTIAL, both))).containsExactly("one-zone", "omitted-conflicts");
        assertThat(findings(script(SEATS, both))).containsExactly("one-zone");
        assertThat(script(SEATS, first)).doesNotContain("imported:");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BEGIN                              | SELECT 1                                   |
            BEGIN                              | CALL count_sale()                          | omitted-conflicts
            BEGIN                              | INSERT INTO b (seat, active) VALUES (1, true) | omitted-conflicts
            BEGIN ISOLATION LEVEL SERIALIZABLE | SELECT 1                                   | stricter-isolation
            """)
    void aFewLoggedTransactionsSuffice(String begin, String statement, String finding) throws Exception {
        SampleLog log = new SampleLog();
        for (int i = 0; i < 40; i++) {
            boolean rare = i % 8 == 0;
            log.at(100L * i).run(rare ? begin : "BEGIN").run(UPDATE, i);
            (rare ? log.run(statement) : log).run("COMMIT");
        }
        String scenario = imported(SampleLog.SCHEMA + PARTIAL, log).scenario("out", null, true);

        assertThat(findings(scenario)).isEqualTo(finding == null ? List.of() : List.of(finding));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '~', textBlock = """
            id bigint primary key default next_id()                                         ; true
            id serial primary key, n int unique default next_id()                           ; true
            id numbered primary key                                                         ; true
            id date primary key default current_date                                        ; true
            id timestamp(0) primary key default now()                                       ; true
            id int primary key default nextval('s') % 10                                    ; true
            id int primary key default (random() * 1000)::int                               ; true
            id int primary key default round(random())                                      ; true
            id int primary key default (random())::integer                                  ; true
            id text primary key default left(gen_random_uuid()::text, 2)                    ; true
            id text primary key default gen_random_uuid()::varchar(2)                       ; true
            id text primary key default 'A'::text || next_id()                              ; true
            id int generated always as (length(label)) stored primary key                   ; true
            id int default next_id(), primary key (label, id)                               ; true
            id text primary key default lpad(nextval('s')::text, 2, '0')                    ; true
            id text primary key default to_char(nextval('s'), 'FM00')                       ; true
            id text primary key default substring(gen_random_uuid()::text from 1 for 2)     ; true
            id text primary key default substring(gen_random_uuid()::text from 35)          ; true
            id text primary key default substring(gen_random_uuid()::text from 35 for 12)   ; true
            id text primary key default lpad(uuidv7()::text, 8, '0')                        ; true
            id text primary key default substring(uuidv7()::text from 1 for 12)             ; true
            id int generated always as identity (maxvalue 5 cycle) primary key              ; true
            id int generated by default as identity (maxvalue 5 no cycle) primary key       ; false
            id text primary key default to_char(nextval('s'), 'FM00000000')                 ; false
            id text primary key default substring(gen_random_uuid()::text from 1 for 12)    ; false
            id text primary key default substring(md5(random()::text) for 12)               ; false
            id serial primary key, n int default next_id()                                  ; false
            id serial, n int default next_id(), primary key (id, n)                         ; false
            id bigint generated by default as identity primary key                          ; false
            id bigint generated always as identity (cache 1) primary key                    ; false
            id uuid default gen_random_uuid() not null primary key                          ; false
            id uuid primary key default public.uuid_generate_v4()                           ; false
            id text primary key default (gen_random_uuid())::text                           ; false
            id text primary key default gen_random_uuid()::varchar(36)                      ; false
            id text primary key default cast(gen_random_uuid() as text)                     ; false
            id bigint primary key default nextval('s'::regclass)                            ; false
            id bigint primary key default ticket()                                          ; false
            id text primary key default ('A-'::text || lpad(nextval('s')::text, 8, '0'))    ; false
            id text primary key default md5((random())::text)                               ; false
            id text primary key default substr(md5(random()::text), 1, 12)                  ; false
            id text primary key default encode(gen_random_bytes(16), 'hex')                 ; false
            id bigint primary key default floor(random() * 1e15)::bigint                    ; false
            id bigint primary key default ((random() * ('10000000000'::bigint)::double precision))::bigint ; false
            id serial primary key, n int unique default null                                ; false
            """)
    @Tag("long")
    void onlySequencesAndRandomValuesAreNewKeys(String columns, boolean mayCollide) throws Exception {
        assertInsert("create table t (label text, " + columns + ");", "(label) values ('new')", mayCollide);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            alter table t alter id set default next_id()                            | (label) values ('new')               | true
            alter table t alter id set default next_id()                            | values ('new', default)              | true
            alter table t alter id set default next_id()                            | values ('new', nextval('s'))         | false
            alter table t alter id set default next_id(); alter table t rename id to n | (label) values ('new')            | true
            alter table t alter id set default next_id(); alter table t alter id set default nextval('s') | default values | false
            alter table t alter id set default next_id() | (label) values ('new') on conflict (id) do update set label = '' | true
            create sequence other                                                   | values ('new', nextval('s') / 10)    | true
            """)
    @Tag("long")
    void theLatestDefaultAndTheStatedValueDecide(String change, String values, boolean mayCollide) throws Exception {
        assertInsert("create table t (label text, id serial primary key);" + change + ";", values, mayCollide);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            create sequence c maxvalue 5 cycle                          | default nextval('public.c'::regclass) | true
            create sequence c; alter sequence c maxvalue 5 cycle        | default nextval('c')                  | true
            create sequence b cycle; alter sequence b rename to c       | default nextval('c')                  | true
            create sequence c maxvalue 5 cycle; alter sequence c no cycle | default nextval('c')                | false
            create sequence c maxvalue 5 no cycle                       | default nextval('c')                  | false
            create sequence c maxvalue 5 cycle                          | default nextval('s')                  | false
            """)
    @Tag("long")
    void aSequenceThatCyclesRepeatsItsKeys(String sequence, String column, boolean mayCollide) throws Exception {
        assertInsert(
                sequence + "; create table t (label text, id int primary key " + column + ");",
                "(label) values ('new')",
                mayCollide);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serial                           | alter sequence t_id_seq maxvalue 5 cycle
            int generated always as identity | alter table t alter id set maxvalue 5 set cycle
            int                              | alter table t alter id add generated always as identity (maxvalue 5 cycle)
            """)
    void theSequenceOfAColumnCanCycle(String type, String change) throws Exception {
        assertInsert(
                "create table t (label text, id " + type + " primary key);" + change + ";",
                "(label) values ('new')",
                true);
    }

    /** Checks an insert into the table t, as a script and in a log. */
    private static void assertInsert(String table, String values, boolean mayCollide) throws Exception {
        String schema = """
                create function next_id() returns bigint language sql as 'select coalesce(max(id), 0) + 1 from t';
                create function ticket() returns bigint language sql as $$ select nextval('s') $$;
                create domain numbered as bigint default next_id();
                """ + table;
        String insert = "insert into t " + values;
        List<String> expected = mayCollide ? List.of("omitted-conflicts") : List.of();
        assertThat(findings(script(schema, insert + ";", null))).isEqualTo(expected);
        SampleLog log = new SampleLog();
        for (int i = 0; i < 10; i++) {
            log.begin().run(insert).run("COMMIT");
        }
        assertBoundsAreOpen(imported(schema, log), mayCollide);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT coalesce(max(id), 0) + 1 FROM account        | true  | true
            SELECT max(a.id) FROM account a                     | false | true
            SELECT id FROM account ORDER BY id DESC LIMIT 1     | true  | true
            SELECT count(*) + 1 FROM account                    | true  | true
            SELECT id FROM account ORDER BY 1 DESC LIMIT 1      | true  | true
            SELECT count(*) AS n FROM account                   | true  | true
            SELECT count(*) FROM account WHERE balance = 0      | true  | false
            SELECT id FROM account ORDER BY id DESC LIMIT 20    | false | false
            SELECT max(balance) FROM account                    | true  | false
            SELECT max(id) FROM doc                             | true  | false
            """)
    void aClientMayComputeItsKeyFromTheTable(String query, boolean inTransaction, boolean mayCollide) throws Exception {
        SampleLog log = new SampleLog();
        for (int i = 0; i < 20; i++) {
            log.at(100L * i).run(inTransaction ? "BEGIN" : query).run(inTransaction ? query : "BEGIN");
            log.run("INSERT INTO account (id, balance) VALUES ($1, 0)", i).run("COMMIT");
        }
        assertBoundsAreOpen(imported(SampleLog.SCHEMA, log), mayCollide);
    }

    @ParameterizedTest
    @CsvSource({"hex, false", "uuid, false", "prefixed, false", "counted, true", "counted for a tenant, true"})
    @Tag("long")
    void aRandomTextIsNotComputedFromAFeed(String form, boolean mayCollide) throws Exception {
        SampleLog log = new SampleLog();
        for (int i = 0; i < 20; i++) {
            String uuid = UUID.nameUUIDFromBytes(new byte[] {(byte) i}).toString();
            String key = switch (form) {
                case "hex" -> uuid.replace("-", "");
                case "uuid" -> uuid;
                case "prefixed" -> "ord_" + uuid.replace("-", "");
                case "counted" -> "INV2027A0000000" + (10 + i);
                default -> uuid + "-" + i;
            };
            log.at(100L * i).run("BEGIN").run("SELECT id FROM post ORDER BY id DESC LIMIT 20");
            log.run("INSERT INTO post (id) VALUES ($1)", key).run("COMMIT");
        }
        assertBoundsAreOpen(imported("create table post (id text primary key);", log), mayCollide);
    }

    @Test
    void anInsertWithoutColumnNamesMaySupplyAComputedUniqueKey() throws Exception {
        SampleLog log = new SampleLog();
        for (int i = 0; i < 20; i++) {
            log.at(100L * i).run("BEGIN").run("SELECT max(number) FROM invoice");
            log.run("INSERT INTO invoice VALUES ($1, $2)", "k" + i, i).run("COMMIT");
        }
        assertBoundsAreOpen(imported("create table invoice (id text primary key, number int unique);", log), true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"duplicates", "two keys", "unknown keys", "only writes", "nothing"})
    void everyLowerBoundIsAnOpenFinding(String cause) throws Exception {
        SampleLog log = new SampleLog();
        for (int i = 0; i < 40; i++) {
            log.at(100L * i);
            if (cause.equals("only writes")) {
                log.run(UPDATE, i);
                continue;
            }
            log.run("BEGIN").run(UPDATE, i);
            switch (i % 4 == 0 ? cause : "nothing") {
                case "duplicates" -> log.fail("duplicate key value violates", "INSERT INTO account VALUES ($1)", i);
                case "two keys" -> log.run("UPDATE account SET balance = 1 WHERE email = $1", "a" + i);
                case "unknown keys" -> log.run(UPDATE);
                default -> log.run("SELECT balance FROM account WHERE id = $1", i);
            }
            log.run("COMMIT");
        }
        LogImport imported =
                new LogImport(List.of(new SqlFile("schema.sql", SampleLog.SCHEMA, 1)), null).withoutSimulation();
        imported.read(
                "app.log",
                new ByteArrayInputStream(log.stderr(SampleLog.RDS, false, true).getBytes(UTF_8)));
        assertBoundsAreOpen(imported, !cause.equals("nothing"));
    }

    /** Checks that an import has both a lower bound and an open finding, or neither. */
    private static void assertBoundsAreOpen(LogImport imported, boolean expected) throws InvalidScenario {
        assertThat(findings(imported.scenario("out", null, true)).contains("omitted-conflicts"))
                .as("whether a finding is open")
                .isEqualTo(expected);
        assertThat(imported.report().dsql().aborts().stream().anyMatch(TypeAborts::mayBeHigher))
                .as("whether a rate is a lower bound")
                .isEqualTo(expected);
    }

    @Test
    @Tag("long")
    void theDateOfTheClockEqualsALoggedDate() throws IOException {
        SampleLog log = new SampleLog();
        for (int i = 0; i < 10; i++) {
            log.at(2000L * (i / 2) + 30L * (i % 2)).run("BEGIN");
            log.run("UPDATE daily SET n = n + 1 WHERE day = " + (i % 2 == 0 ? "current_date" : "'2027-01-15'"));
            log.pause(100).run("COMMIT");
        }
        assertThat(imported("create table daily (day date primary key, n int)", log)
                        .report()
                        .dsql()
                        .aborts())
                .anyMatch(each -> each.abortRate() >= 0.5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alter table t drop constraint t_pkey | true
            alter table t drop id                | true
            alter table t drop v                 | false
            drop table t                         | false
            """)
    void dsqlRefusesToDropAPrimaryKey(String migration, boolean refused) {
        String schema = "create table t (id int primary key, v int);\n" + migration + ";";
        assertThat(new LogImport(List.of(new SqlFile("schema.sql", schema, 1)), null)
                        .report().dsql().schemaRefusals().stream()
                                .map(RefusedRule::rule)
                                .anyMatch("drop-key"::equals))
                .isEqualTo(refused);
    }

    private static LogImport imported(String schema, SampleLog log) throws IOException {
        LogImport imported = new LogImport(List.of(new SqlFile("schema.sql", schema, 1)), null).withoutSimulation();
        imported.read(
                "app.log",
                new ByteArrayInputStream(log.stderr(SampleLog.RDS, true, false).getBytes(UTF_8)));
        return imported;
    }

    private static String script(String schema, String base) throws InvalidScenario {
        return script(schema, "\\set s random(1, 3)\ninsert into b (seat, active) values (:s, true);\n", base);
    }

    private static String script(String schema, String script, String base) throws InvalidScenario {
        return new PgbenchImport(
                        List.of(new SqlFile("schema.sql", schema, 1)),
                        List.of(new SqlFile("t.sql", script, 1)),
                        new ImportOptions(1, Map.of(), 4, 0, 0, 1))
                .scenario("out", base);
    }

    private static List<String> findings(String scenario) throws InvalidScenario {
        return ScenarioReader.read("out", scenario, List.of()).imported().open().stream()
                .map(OpenFinding::finding)
                .toList();
    }
}
