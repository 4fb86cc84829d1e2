package dsqlsim.pgbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dsqlsim.pgbench.ImportItem.ImportFate;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class PgbenchImportTest {
    private static final ImportOptions CLOSED = new ImportOptions(2, Map.of("limit", "7", "code", "XMAS"), 4, 0, 0, 1);
    private static final String SCHEMA = """
            SET statement_timeout = 0;
            CREATE TABLE shop (id int PRIMARY KEY, code int UNIQUE, name text, "Total" numeric(9, 2) DEFAULT 0);
            CREATE TABLE public.item (shop int REFERENCES shop, n int, qty int, CONSTRAINT item_key PRIMARY KEY (shop, n));
            CREATE TABLE sale (id bigint NOT NULL, shop int, n int, coupon int, note text);
            ALTER TABLE public.sale ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME s START WITH 1);
            ALTER TABLE ONLY public.sale ADD CONSTRAINT sale_pkey PRIMARY KEY (id);
            ALTER TABLE ONLY sale
                ADD CONSTRAINT sale_item FOREIGN KEY (shop, n) REFERENCES item(shop, n) ON DELETE CASCADE;
            CREATE UNIQUE INDEX ASYNC one_use ON sale (coupon);
            CREATE INDEX ASYNC ON sale (shop);
            CREATE TABLE audited (id int PRIMARY KEY, v int);
            CREATE FUNCTION audit() RETURNS trigger AS $body$ BEGIN; DELETE FROM sale; RETURN NEW; END $body$ LANGUAGE plpgsql;
            CREATE TRIGGER t AFTER UPDATE OF v ON audited FOR EACH ROW EXECUTE FUNCTION audit();
            CREATE TABLE member (id uuid PRIMARY KEY, mail text UNIQUE, org int, n int, v int, UNIQUE (org, n));
            CREATE TABLE other.shop (id int PRIMARY KEY, v int);
            CREATE VIEW totals AS SELECT sum(qty) FROM item;
            COPY shop (id) FROM stdin;
            1
            it's data
            \\.
            AWS IAM GRANT app TO 'arn:aws:iam::1:role/app';
            """;
    private static final String DRAWS = "\\set a random(1, 5 * :scale)\n\\set b random(1, 9)\n";

    private static PgbenchImport of(String script, ImportOptions options) {
        return new PgbenchImport(
                List.of(new SqlFile("schema.sql", SCHEMA, 1)), List.of(new SqlFile("dir/t.sql", script, 1)), options);
    }

    private static PgbenchImport ofStatement(String statement) {
        return of(DRAWS + "BEGIN;\n" + statement.replace("~", "\n") + ";\nCOMMIT;\n", CLOSED);
    }

    private static ImportItem at(PgbenchImport result, int line) {
        return result.items().stream()
                .filter(each -> each.file().equals("dir/t.sql") && each.line() == line)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the steps of a scenario on one line, without comments. */
    private static String steps(PgbenchImport result) throws InvalidScenario {
        String text = result.scenario("out.yaml", null)
                .replaceFirst("(?s).*? steps:\n", "")
                .replaceFirst("(?s)\ncaveats:.*", "");
        return text.lines()
                .map(String::strip)
                .filter(each -> !each.startsWith("#"))
                .collect(Collectors.joining(" "))
                .strip();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * FROM shop WHERE id >= :a ORDER BY id LIMIT 5                      | shop(a..a + 4)
            * FROM shop WHERE :a >= id ORDER BY id DESC LIMIT 3 OFFSET 2        | shop(a - 4..a)
            * FROM shop WHERE id >= :a FETCH FIRST 2 ROWS ONLY                  | shop(a..a + 1)
            * FROM item WHERE shop = :a AND n >= :b ORDER BY shop, n LIMIT 3    | item(a, b..b + 2)
            * FROM shop WHERE id >= :a ORDER BY id FETCH FIRST ROW ONLY         | shop(a..a
            name, id FROM shop WHERE id <= :a ORDER BY 2 DESC LIMIT 5           | shop(a - 4..a)
            name, id FROM shop WHERE id >= :a ORDER BY 1 LIMIT 5                | none
            *, id FROM shop WHERE id >= :a ORDER BY 2 LIMIT 5                   | none
            * FROM shop WHERE id >= :a ORDER BY name LIMIT 5                    | none
            * FROM shop WHERE id <= :a ORDER BY id LIMIT 5                      | none
            * FROM shop WHERE id >= :a LIMIT ALL                                | none
            * FROM shop WHERE id >= :a LIMIT 5000000                            | none
            count(*) FROM shop WHERE id >= :a LIMIT 5                           | none
            """)
    void aPageReadsItsRowsFromTheBound(String query, String rows) throws InvalidScenario {
        assertThat(steps(ofStatement("SELECT " + query))).startsWith("- read: " + rows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            UPDATE shop SET name = 'x; y' WHERE id = :a                        | EXACT        | - update: shop(a)
            update public.SHOP s set "Total" = 1 ~~~~ where (':a' = s.id)      | EXACT        | - update: shop(a)
            UPDATE item SET qty = 0 WHERE n = :b::int AND shop = :a + :limit   | EXACT        | - update: item(a + 7, b)
            UPDATE item SET qty = 0 WHERE (n, shop) = (:b, CAST(:a AS bigint)) | EXACT        | - update: item(a, b)
            UPDATE shop SET name = E'it\\'s' /* a; /* b */ */ WHERE id = 3      | EXACT        | - update: shop(3)
            UPDATE shop SET name = 'x' WHERE id = :a AND name <> 'x'           | APPROXIMATED | - update: shop(a)
            UPDATE shop SET name = 'x' WHERE id IN (:a, :b)                    | EXACT        | - update: shop(least(a, b)), shop(greatest(a, b))
            UPDATE shop SET name = 'x' WHERE id = 9 OR id = 2                  | EXACT        | - update: shop(2), shop(9)
            UPDATE shop SET name = 'x' WHERE id >= :a AND id < :a + 3          | EXACT        | - update: shop(a..a + 3 - 1)
            DELETE FROM sale WHERE id BETWEEN :a AND :a + 2 RETURNING note     | EXACT        | - delete: sale(a..a + 2)
            SELECT name FROM shop WHERE id = :client_id FOR UPDATE             | EXACT        | - lock: shop(client_id)
            SELECT 1 FROM shop WHERE code = :a FOR KEY SHARE                   | EXACT        | - references: shop(a)
            SELECT count(*) FROM shop WHERE name = 'x'                         | APPROXIMATED | - read: none
            SELECT * FROM totals                                               | APPROXIMATED | - read: none
            SELECT 1                                                           | EXACT        | - read: none
            SELECT 1 FROM shop s JOIN item i ON i.shop = s.id WHERE s.id = :a  | APPROXIMATED | - read: shop(a)
            INSERT INTO sale (note) VALUES (md5(random()::text)), ('b')        | EXACT        | - insert: sale, sale
            INSERT INTO sale (shop, n, coupon) VALUES (:a, :b, NULL)           | EXACT        | - insert: sale references: item(a, b)
            INSERT INTO sale (coupon) VALUES (:a)                              | APPROXIMATED | - insert: sale, sale_coupon(a)
            INSERT INTO item VALUES (:a, :b, 1)                                | APPROXIMATED | - insert: item(a, b) references: shop(a)
            UPDATE sale SET shop = :a, n = 1 WHERE id = :b                     | EXACT        | - update: sale(b) references: item(a, 1)
            INSERT INTO shop (code) VALUES (:a) ON CONFLICT (code) DO UPDATE SET name = 'x' | APPROXIMATED | - update: shop(a)
            """)
    void statementsBecomeSteps(String statement, ImportFate fate, String expected) throws InvalidScenario {
        PgbenchImport result = ofStatement(statement);
        assertThat(result.items()).noneMatch(each -> each.fate() == ImportFate.UNSUPPORTED);
        assertThat(at(result, 4).fate()).isEqualTo(fate);
        assertThat(steps(result)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CALL new_order(:a)                                                   | CALL
            SELECT public.new_order(:a)                                          | new_order()
            UPDATE shop SET name = pg_sleep(1) WHERE id = :a                     | pg_sleep()
            UPDATE shop SET name = 'x'                                           | primary or unique key
            UPDATE shop SET name = 'x' WHERE id = :a OR name = 'y'               | primary or unique key
            UPDATE shop SET name = 'x' WHERE id NOT IN (:a)                      | primary or unique key
            UPDATE shop SET code = 1 WHERE id = :a                               | key column code
            UPDATE shop SET name = 'x' WHERE id = (SELECT max(id) FROM shop)     | not an integer expression
            UPDATE item SET qty = 0 WHERE shop = :a                              | range for every key column
            UPDATE audited SET v = 1 WHERE id = :a                               | trigger
            DELETE FROM item WHERE shop = :a AND n = 1                           | cascades
            SELECT 1 FROM shop WHERE id = :a FOR UPDATE SKIP LOCKED              | SKIP LOCKED
            SELECT 1 FROM shop WHERE id BETWEEN 1 AND 9 LIMIT 1 FOR UPDATE       | LIMIT
            SELECT * FROM (SELECT 1 FROM shop WHERE id = :a FOR UPDATE) s        | inside another statement
            WITH d AS (DELETE FROM shop WHERE id = :a RETURNING 1) SELECT * FROM d | inside another statement
            INSERT INTO sale (note) SELECT name FROM shop                        | INSERT from a query
            UPDATE shop_:a SET name = 'x' WHERE id = 1                           | part of a name
            UPDATE shop SET name = 'x' WHERE id = :nowhere                       | not defined
            UPDATE missing SET name = 'x' WHERE id = 1                           | not defined
            UPDATE shop SET name = 'x' WHERE id = 1 oops oops                    | could not be parsed
            SAVEPOINT s                                                          | SAVEPOINT
            SET LOCAL lock_timeout = 5                                           | lock_timeout
            ROLLBACK TO s                                                        | ROLLBACK
            SELECT 'open                                                         | not closed
            """)
    void unsupportedStatementsAreNamed(String statement, String reason) {
        ImportItem item = at(ofStatement(statement), 4);
        assertThat(item.fate()).isEqualTo(ImportFate.UNSUPPORTED);
        assertThat(item.reason()).contains(reason, "; ");
    }

    @Test
    void anUnmentionedKeyColumnIsItsWholeRange() throws InvalidScenario {
        assertThat(steps(ofStatement(
                        "UPDATE item SET qty = 0 WHERE shop = :a; SELECT 1 FROM item WHERE shop = 1 AND n = :b")))
                .isEqualTo("- update: item(a, 1..9) - read: item(1, b)");
    }

    @Test
    void aTableThatIsAlsoFoundByKeyGetsATwinForGeneratedKeys() throws InvalidScenario {
        assertThat(steps(ofStatement("INSERT INTO sale DEFAULT VALUES; DELETE FROM sale WHERE id = :a")))
                .isEqualTo("- insert: sale_new - delete: sale(a)");
    }

    @Test
    void aSecondKeyFindsTheSameRowsUnlessOneHasSeveralColumns() throws InvalidScenario {
        PgbenchImport result = ofStatement("DELETE FROM sale WHERE id = :a;~DELETE FROM sale WHERE coupon = :b + 500");
        assertThat(steps(result)).isEqualTo("- delete: sale(a) - delete: sale(b + 500 - 500)");
        assertThat(at(result, 5).reason()).contains("assumed to be the same row");
        assertThat(at(ofStatement("DELETE FROM member WHERE id = :a;~DELETE FROM member WHERE (org, n) = (1, 2)"), 5)
                        .reason())
                .contains("two keys");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            UPDATE member SET v = 1 WHERE mail = 'u' || :a || '@x2.org'              # - update: member(a)
            UPDATE member SET v = 1 WHERE mail = 'u:a@x'; DELETE FROM member WHERE mail = 'u7@x' # - update: member(a) - delete: member(7)
            UPDATE member SET v = 1 WHERE id = md5(:a::text)::uuid                   # - update: member(a)
            UPDATE member SET v = 1 WHERE mail IN ('XMAS', 'SALE'); DELETE FROM member WHERE mail = 'XMAS' # - update: member(1), member(2) - delete: member(1)
            UPDATE member SET v = 1 WHERE mail = 'a' || :a; DELETE FROM member WHERE mail = 'b' || :a # - update: member(a) - delete: member(a + 10)
            UPDATE member SET v = 1 WHERE mail = concat(:a, '-', :b)                 # - update: member((a - 1) * 9 + b)
            UPDATE member SET v = 1 WHERE mail = :code; DELETE FROM member WHERE mail = ':code' # - update: member(1) - delete: member(1)
            INSERT INTO member (mail) VALUES (md5(random()::text))                   # - insert: member
            SELECT id FROM member WHERE mail = 'u' || :a \\gset~UPDATE member SET v = 1 WHERE id = :id # - read: member(a) - update: member(a)
            INSERT INTO shop (name) VALUES ('x') RETURNING id \\gset s_~INSERT INTO item VALUES (:s_id, 1, 1); UPDATE shop SET name = 'y' WHERE id = :s_id # - insert: shop - insert: item - read: none
            UPDATE shop SET name = 'x' WHERE id = :a RETURNING id AS s \\gset~DELETE FROM sale WHERE id = :s # - update: shop(a) - delete: sale(a)
            \\set p random(1, 9) / 2.0~\\set k int(:p * :p)~UPDATE shop SET name = :p WHERE id = :k # - update: shop(k)
            \\set p CASE WHEN :a > 1 THEN 1 END~UPDATE shop SET name = :p WHERE id = :a # - update: shop(a)
            SET LOCAL search_path = other, public; UPDATE shop SET v = 1 WHERE id = :a; DELETE FROM sale WHERE id = 1 # - update: other.shop(a) - delete: sale(1)
            """)
    void keysComeFromTextAndResults(String statements, String expected) throws InvalidScenario {
        PgbenchImport result = ofStatement(statements);
        assertThat(result.items()).noneMatch(each -> each.fate() == ImportFate.UNSUPPORTED);
        assertThat(steps(result)).isEqualTo(expected);
    }

    @Test
    void joinedStatementsAreOneTransaction() throws InvalidScenario {
        String first = "DELETE FROM sale WHERE id = 1";
        assertThat(steps(of(first + " \\; DELETE FROM sale WHERE id = 2;", CLOSED)))
                .isEqualTo("- delete: sale(1) - delete: sale(2)");
        assertThat(of(first + " \\; COMMIT \\; SELECT 1 \\; BEGIN; SELECT 2; END; SELECT 3;", CLOSED)
                        .scenario("out", null))
                .contains("name: t-3")
                .doesNotContain("name: t-4");
    }

    @Test
    void aNameThatALaterSearchPathChangesIsUnsupported() {
        assertThat(at(of("SELECT 1 FROM shop WHERE id = 1;\nSET search_path TO other;", CLOSED), 1)
                        .reason())
                .contains("SET search_path");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            CREATE UNIQUE INDEX i ON t (ref); DROP INDEX IF EXISTS i                 # - insert: t
            CREATE TABLE IF NOT EXISTS t (ref int UNIQUE)                            # - insert: t
            ALTER TABLE t ADD UNIQUE (ref); ALTER TABLE t DROP CONSTRAINT t_ref_key  # - insert: t
            CREATE TABLE u (a int, EXCLUDE (a WITH =)); FROBNICATE u                 # - insert: t
            CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT 1; SELECT 2; END     # - insert: t
            DO $$ BEGIN IF true THEN UPDATE t SET ref = 1; END IF; END $$            # - insert: t
            DO $$ BEGIN ALTER TABLE t ADD UNIQUE (ref); EXCEPTION WHEN duplicate_object THEN null; END $$ # - insert: t, t_ref(1)
            CREATE FUNCTION f() RETURNS trigger AS 'BEGIN NEW.at = now(); RETURN NEW; END'; CREATE TRIGGER g BEFORE INSERT ON t EXECUTE FUNCTION f() # - insert: t
            CREATE TRIGGER g AFTER INSERT ON t EXECUTE FUNCTION f(); DROP FUNCTION f CASCADE # - insert: t
            CREATE FUNCTION f() RETURNS trigger AS 'BEGIN NEW.id := 1; RETURN NEW; END'; CREATE TRIGGER g BEFORE INSERT ON t EXECUTE FUNCTION f() # fires the trigger g
            CREATE RULE r AS ON INSERT TO t DO INSTEAD NOTHING                       # fires the rule r
            DO $$ BEGIN IF true THEN EXECUTE 'CREATE UNIQUE INDEX ON t (ref)'; END IF; END $$ # is not run
            ALTER TABLE t ADD EXCLUDE (ref WITH =)                                   # exclusion constraint
            ALTER TABLE t DROP CONSTRAINT other                                      # has no constraint other
            DROP\u00a0INDEX\u00a0i                                                   # no-break space
            FROBNICATE t                                                             # not a known schema statement
            CREATE TABLE u (a int) CREATE UNIQUE INDEX ON t (ref)                    # missing semicolon
            DROP TABLE t; CREATE UNIQUE INDEX ON t (ref); CREATE TABLE t (ref int)   # does not exist yet
            BEGIN; CREATE UNIQUE INDEX ON t (ref); ROLLBACK                          # ROLLBACK
            """)
    void aSchemaStatementIsRefusedOnlyIfItAffectsTheWorkload(String statements, String expected)
            throws InvalidScenario {
        PgbenchImport result = new PgbenchImport(
                List.of(new SqlFile(
                        "s", "CREATE TABLE t (id serial PRIMARY KEY, ref int, at date);\n" + statements, 1)),
                List.of(new SqlFile("t", "INSERT INTO t (ref) VALUES (1);", 1)),
                CLOSED);
        String refusals = result.items().stream()
                .filter(each -> each.fate() == ImportFate.UNSUPPORTED)
                .map(ImportItem::reason)
                .collect(Collectors.joining());
        if (expected.startsWith("- ")) {
            assertThat(refusals).isEmpty();
            assertThat(steps(result)).isEqualTo(expected);
        } else {
            assertThat(refusals).contains(expected);
        }
    }

    @Test
    void aQueryResultIsHarmlessUntilItReachesAKeyOrCondition() {
        String query = "SELECT qty AS b FROM item WHERE shop = :a AND n = 1 \\gset~\\set c :b + 1~";
        assertThat(ofStatement(query + "UPDATE shop SET name = :c WHERE id = :a")
                        .items())
                .noneMatch(each -> each.fate() == ImportFate.UNSUPPORTED);
        assertThat(at(ofStatement(query + "UPDATE shop SET name = 'x' WHERE id = :c"), 6)
                        .reason())
                .contains("query result at dir/t.sql:4");
        PgbenchImport branch = ofStatement(query + "\\if :c > 1~DELETE FROM sale WHERE id = 1;~\\endif~SELECT 1");
        assertThat(at(branch, 6).fate()).isEqualTo(ImportFate.UNSUPPORTED);
        assertThat(at(branch, 7).fate()).isEqualTo(ImportFate.UNSUPPORTED);
    }

    @Test
    void branchesBecomeConditionsOnOneDraw() throws InvalidScenario {
        PgbenchImport result = ofStatement(
                "\\if random(1, 10) <= 3~\\set a 20~\\sleep :b ms~\\else~\\sleep 5ms~\\endif~DELETE FROM sale WHERE id = :a");
        assertThat(steps(result))
                .isEqualTo("- work: 1ms times: b when: condition - work: 5ms when: not condition - delete: sale(a_2)");
        assertThat(result.scenario("out.yaml", null)).contains("condition: random(1, 10) <= 3", "sale: {key: [1..20]}");
    }

    @Test
    void severalTransactionsOfAScriptScaleTheRate() throws InvalidScenario {
        String script = DRAWS + "SELECT 1;\n\\sleep 1\nBEGIN;\nDELETE FROM sale WHERE id = :a;\nEND;\n";
        assertThat(of(script, new ImportOptions(1, Map.of(), 3, 10, 5, 4)).scenario("out.yaml", null))
                .contains("name: t-1", "name: t-2", "arrivals: 20/s", "duration: 5s", "attempts: 4", "dir/t.sql:3: ");
        assertThat(of(script, CLOSED).scenario("out.yaml", null)).contains("clients: {count: 4, think: 500ms}");
    }

    @Test
    void differingIsolationLevelsAndCarriedVariablesAreUnsupported() {
        PgbenchImport result = of(
                "BEGIN ISOLATION LEVEL SERIALIZABLE;\nSELECT 1;\nEND;\nSTART TRANSACTION ISOLATION LEVEL READ COMMITTED;\nEND;\n\\set limit :limit + 1\n",
                CLOSED);
        assertThat(at(result, 4).reason()).contains("one isolation level");
        assertThat(at(result, 6).reason()).contains("from one transaction to the next");
    }

    @Test
    void aBaseScenarioKeepsItsOtherSections() throws InvalidScenario {
        PgbenchImport result =
                of("BEGIN ISOLATION LEVEL REPEATABLE READ;\nDELETE FROM sale WHERE id = 1;\nEND;", CLOSED);
        for (String name : List.of(
                "region-isolation",
                "retry-storm",
                "global-database-failover",
                "transfers-deadlock",
                "detection-time")) {
            assertThat(result.scenario("out.yaml", Library.bundled(name)))
                    .contains("name: " + name, "delete: sale(1)", "engine.isolation: repeatable-read");
        }
        assertThat(result.scenario("out.yaml", "{\"dsqlsim\": 1, \"duration\": \"9s\", \"workload\": []}"))
                .contains("9s", "name: pgbench");
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void damagedInputIsReportedWithoutACrash() {
        Random random = new Random(1L + Campaign.firstSeed());
        String script = DRAWS
                + "BEGIN;\n\\if :a > 1\nINSERT INTO item (shop, n) VALUES (:a, :b) ON CONFLICT (shop, n) DO UPDATE SET qty = 1;\n\\endif\nSELECT n FROM item i WHERE i.shop IN (:a, 2) AND n BETWEEN 1 AND :b FOR UPDATE \\gset\n\\sleep 3 ms\nUPDATE sale SET (shop, n) = (1, 2) WHERE id = :a;\nCOMMIT;\n";
        for (int i = 0; i < 300; i++) {
            SqlFile schema = new SqlFile("s", i % 2 == 0 ? SCHEMA : damaged(SCHEMA, random), 1);
            SqlFile file = new SqlFile("t", i % 2 == 0 ? damaged(script, random) : script, 1);
            Campaign.input("schema.sql", schema.text());
            Campaign.input("script.sql", file.text());
            assertThatCode(() -> assertThat(new PgbenchImport(List.of(schema), List.of(file), CLOSED).items())
                            .isNotEmpty()
                            .allMatch(each -> each.fate() == ImportFate.EXACT
                                    || !each.reason().isEmpty()))
                    .as("%s%n%s", schema, file)
                    .doesNotThrowAnyException();
        }
    }

    private static String damaged(String text, Random random) {
        int at = random.nextInt(text.length());
        return text.substring(0, at)
                + "();,'\\:= \n".charAt(random.nextInt(10))
                + text.substring(Math.min(text.length(), at + random.nextInt(12)));
    }

    @Test
    void onlyBareStatementsSaveTheirRoundTrips() throws InvalidScenario {
        String bare = "SELECT name FROM shop WHERE id = 1;\n";
        String block = "BEGIN;\n" + bare + "COMMIT;\n";

        assertThat(of(bare, CLOSED).scenario("out.yaml", null))
                .contains("autocommit: true")
                .doesNotContain("caveats", "work:");
        assertThat(of(block, CLOSED).scenario("out.yaml", null)).doesNotContain("autocommit", "work:");
        assertThat(of(bare + block, CLOSED).scenario("out.yaml", null))
                .containsSubsequence("autocommit: true", "name: t-2", "work: 1us")
                .containsOnlyOnce("work:");
    }
}
