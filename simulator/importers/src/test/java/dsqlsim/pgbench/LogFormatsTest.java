package dsqlsim.pgbench;

import static dsqlsim.pgbench.SampleLog.imported;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.common.collect.Lists;
import dsqlsim.pgbench.ImportItem.ImportFate;
import dsqlsim.pgbench.LogReport.LoggedItem;
import dsqlsim.pgbench.LogReport.LoggedType;
import dsqlsim.pgbench.MigrationReport.TypeAborts;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.yaml.Document;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Every format of one log gives the same scenario, and none lets a value through. */
@Tag("slow")
class LogFormatsTest {
    private static final String SECRET = "hunter";

    /** Sales of skewed items, of which every tenth is aborted. {@code sku} and {@code account} give the logged form of a key. */
    private static SampleLog sales(int count, IntFunction<String> sku, IntFunction<Object> account) {
        SampleLog log = new SampleLog();
        Random random = new Random(3);
        for (int i = 0; i < count; i++) {
            String item = sku.apply((int) Math.pow(50, random.nextDouble()));
            log.begin()
                    .run("SELECT i.stock\nFROM \"Item\" i -- " + item.length() + "\nWHERE i.\"sku\" = $1", item)
                    .pause(20);
            String update = "UPDATE \"Item\" SET stock = stock - 1 WHERE sku = $1";
            if (i % 10 == 9) {
                log.conflict(update, item).run("ROLLBACK");
            } else {
                log.run(update, item)
                        .run("UPDATE account SET balance = 0 WHERE id = $1", account.apply(random.nextInt(30)));
                log.pause(7).run("COMMIT");
            }
        }
        return log;
    }

    private static SampleLog sales(int count) {
        return sales(count, rank -> "it's \"" + rank + "\";\nLOG:  x", rank -> rank);
    }

    private static String workload(LogImport log) throws InvalidScenario {
        return Document.editable(log.scenario("out", null, true))
                .remove("caveats")
                .toString();
    }

    @Test
    @Tag("long")
    void allFormatsGiveOneScenario() throws InvalidScenario, IOException {
        SampleLog log = sales(200);
        String expected = workload(imported(log.stderr()));
        assertThat(expected)
                .contains("200 attempts, 10 % aborted", "work: 20ms", "work: 7ms", "repeatable-read", "retry: none");
        for (String each : List.of(
                log.csv(),
                log.json(),
                log.stderr(SampleLog.RDS, true, false),
                log.stderr(SampleLog.RDS, false, true),
                log.stderr("%m [%p] ", false, false),
                log.stderr("%m [%p]: [%l-1] user=app,db=shop,client=10.0.0.1 ", true, true),
                log.stderr("[%p-%l] %m app@shop ", true, true),
                log.stderr("%n %c ", true, true),
                log.stderr("%m|%p|shop|", true, true),
                log.stderr("%m [%l] 0 %p ", true, true),
                log.stderr("2027-01-15 07:00:00 UTC worker 12 %l %m %p ", false, false),
                cloudWatch(log.stderr()),
                pgaudit(log, false),
                pgaudit(log, true),
                log.stderr().replace("\n", "\r\n"),
                log.stderr().replace("LOG:  d", "LOG:  00000: d").replace("parameters:", "Parameters:"))) {
            assertThat(workload(imported(each))).as(each.substring(0, 300)).isEqualTo(expected);
        }
        assertThat(workload(imported(gzip(log.csv())))).isEqualTo(expected);
        assertThat(workload(imported(log.json().getBytes(UTF_16)))).isEqualTo(expected);
    }

    @Test
    void thePrefixNamesTheDatabaseWhateverTheUserIsCalled() throws IOException {
        for (String prefix : List.of(
                "%t:10.0.0.1(5000):ann@corp.example@shop.eu:[%p]:", "%m [%p] user=ann@corp.example,db=shop.eu ")) {
            LogImport log = new LogImport(List.of(new SqlFile("schema.sql", SampleLog.SCHEMA, 1)), "shop.eu");
            log.read(
                    "app.log",
                    new ByteArrayInputStream(sales(5).stderr(prefix, true, true).getBytes(UTF_8)));
            assertThat(log.report().attempts()).as(prefix).isEqualTo(5);
        }
    }

    /** Returns two pages of {@code aws logs filter-log-events}. */
    private static String cloudWatch(String log) {
        List<String> events = List.of(log.split("\n(?!\t)", -1));
        StringBuilder pages = new StringBuilder();
        for (List<String> page : Lists.partition(events, events.size() / 2 + 1)) {
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            page.forEach(each -> json.withArray("events")
                    .addObject()
                    .put("logStreamName", "db")
                    .put("message", each));
            pages.append(json.put("nextToken", "x").toPrettyString());
        }
        return pages.toString();
    }

    /** Returns a log in which pgaudit records each statement for two tables, and optionally log_statement does too. */
    private static String pgaudit(SampleLog log, boolean logsStatements) {
        StringBuilder audited = new StringBuilder();
        int number = 0;
        for (String each : log.stderr("%m [%p] ", false, false).split("\n(?!\t)", -1)) {
            String[] parts = each.split("statement: ", 2);
            if (parts.length == 1 || logsStatements) {
                audited.append(each).append('\n');
            }
            if (parts.length == 2) {
                String record = parts[0] + "AUDIT: SESSION," + ++number + ",1,WRITE,UPDATE,,,\""
                        + parts[1].replace("\"", "\"\"") + "\",<none>\n";
                audited.append(record.repeat(2));
            }
        }
        return audited.toString();
    }

    @Test
    void pgauditGivesParametersAndMayOmitClasses() throws InvalidScenario {
        StringBuilder log = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            log.append("2027-01-15 08:00:" + (10 + i / 2) + ".000 UTC [" + (70 + i % 7) + "] LOG:  AUDIT: SESSION,"
                    + (i + 1) + ",1,WRITE,UPDATE,,,UPDATE account SET email = $1 WHERE id = $2,\"\"\"a,b\"\"," + i % 3
                    + "\"\n");
        }
        LogImport imported = imported(log.toString());
        assertThat(imported.scenario("out", null, true))
                .contains("account: {key: [1..3]}", "has no reads", "has no BEGIN");
        assertThat(imported.report().dsql().aborts()).allMatch(TypeAborts::mayBeHigher);
        assertThat(imported(sales(20).audit()).report().warnings()).noneMatch(each -> each.contains("has no reads"));
    }

    @Test
    void aReversedLogAndOtherFormatsAreNamed() {
        String log = sales(20, rank -> "s" + rank, rank -> rank)
                .stderr("%m [%p] ", true, false)
                .replace("\n\t", " ");
        assertThat(imported(log).obstacles()).isEmpty();
        Map.of(
                        String.join("\n", Lists.reverse(log.lines().toList())),
                        "reverse order",
                        "[\n {\n  \"textPayload\": \"2027-01-15 08:00:00.000 UTC [7] LOG:  statement: SELECT 1\"\n }\n]",
                        "Cloud SQL",
                        "{\"level\":\"info\",\"logger\":\"postgres\",\"record\":{}}",
                        "CloudNativePG",
                        "Jan 15 08:00:00 db postgres[77]: [5-1] LOG:  statement: SELECT 1",
                        "syslog",
                        "Jan 15 08:00:00 db postgres[7]: [5] 2027-01-15 08:00:00.000 UTC [7] LOG:  statement: SELECT#012#0111",
                        "s/#012/\\n/g",
                        "query,calls,total_exec_time\n",
                        "pg_stat_statements",
                        "PK\3\4",
                        "zip")
                .forEach((text, name) -> assertThat(imported(text).obstacles())
                        .singleElement()
                        .asString()
                        .contains(name));
        // A logged value does not decide the format.
        SampleLog quoting = new SampleLog()
                .next()
                .run("DELETE FROM account WHERE email = $1", "{\"events\": 1, \"textPayload\": 2}");
        for (String each : List.of(quoting.json(), quoting.stderr("[%p] %m ", false, false))) {
            assertThat(imported(each).report().attempts()).isEqualTo(1);
        }
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream zipped = new GZIPOutputStream(bytes)) {
            zipped.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void wholeSecondsStillGiveTheMeanClientTime() throws InvalidScenario {
        SampleLog log = new SampleLog();
        Random random = new Random(8);
        for (int i = 0; i < 1000; i++) {
            log.next()
                    .pause(random.nextInt(1000))
                    .run("BEGIN")
                    .run("DELETE FROM account WHERE id = $1", i)
                    .pause(300)
                    .run("COMMIT");
        }
        String scenario = imported(log.stderr("%t:10.0.0.1(5000):app@shop:[%p]:", true, false))
                .scenario("out", null, true);
        assertThat(scenario).contains("whole seconds");
        assertThat(workMillis(scenario)).isCloseTo(300, within(45.0)); // Three standard errors.
    }

    private static double workMillis(String scenario) {
        return Double.parseDouble(scenario.replaceFirst("(?s).*work: ([\\d.]+)ms.*", "$1"));
    }

    @Test
    void theAuditLogIsPutInOrderAndShowsNoAborts() throws InvalidScenario {
        LogImport audit = imported(sales(200, rank -> "s" + rank, rank -> rank).audit());
        assertThat(audit.report().types()).singleElement().satisfies(type -> {
            assertThat(type.attempts()).isEqualTo(200);
            assertThat(type.abortRate()).isNull();
        });
        assertThat(audit.scenario("out", null, true))
                .contains("work: 20ms", "read: Item(sku_1)", "update: Item(sku_1)");

        LogImport ambiguous =
                imported(sales(50, rank -> "a," + rank, rank -> rank).audit());
        assertThat(ambiguous.report().items())
                .filteredOn(each -> each.fate() == ImportFate.UNSUPPORTED)
                .extracting(LoggedItem::text)
                .containsExactly("update \"Item\" set stock = stock - :p1 where sku = :p2");
    }

    @Test
    @Tag("long")
    void aLogMayBeCutAtAnyByte() throws IOException {
        SampleLog log = sales(60);
        Random random = new Random(4);
        for (String text : List.of(log.stderr(), log.csv(), log.json())) {
            for (int i = 0; i < 8; i++) {
                LogImport cut = imported(text.substring(
                        random.nextInt(text.length() / 5), text.length() - random.nextInt(text.length() / 5)));
                assertThat(cut.incompleteness()).isEmpty();
                assertThat(cut.report().types()).extracting(LoggedType::name).containsExactly("update-Item-account");
            }
        }
        byte[] zipped = gzip(log.stderr());
        LogReport half = imported(Arrays.copyOf(zipped, zipped.length * 3 / 4)).report();
        assertThat(half.warnings()).anyMatch(each -> each.contains("gzip file is cut off"));
        assertThat(half.attempts()).isBetween(10L, 59L);
    }

    @Test
    void aSampledOrFilteredLogIsNoticed() {
        SampleLog log = sales(200, rank -> "s" + rank, rank -> rank);
        String whole =
                log.stderr(SampleLog.RDS, true, false).replace("\n\t", " ").replaceAll("-- \\d+", "");
        assertThat(imported(whole).incompleteness()).isEmpty();

        Random random = new Random(5);
        String sampled = whole.lines().filter(each -> random.nextBoolean()).collect(Collectors.joining("\n"));
        assertThat(imported(sampled).incompleteness()).anyMatch(each -> each.contains("lack their BEGIN"));

        String slow =
                whole.lines().filter(each -> each.contains("statement: UPDATE")).collect(Collectors.joining("\n"));
        assertThat(imported(slow.replace("0.000 ms", "250.000 ms")).incompleteness())
                .anyMatch(each -> each.contains("log_min_duration_statement"));

        // log_transaction_sample_rate omits whole transactions, but never an error.
        String someSessions = whole.lines()
                .filter(each -> each.matches(".*(\\[10[01].]|ERROR|STATEMENT).*"))
                .collect(Collectors.joining("\n"));
        assertThat(imported(someSessions).incompleteness()).anyMatch(each -> each.contains("conflicts hit"));
    }

    @Test
    void skippedTransactionNumbersShowSampling() {
        for (int step : List.of(1, 2)) {
            StringBuilder log = new StringBuilder();
            for (int i = 1; i <= 50; i++) {
                for (String sql : List.of("BEGIN", "DELETE FROM account WHERE id = 1", "COMMIT")) {
                    log.append("2027-01-15 08:00:00.000 UTC [7] 3/" + (sql.equals("COMMIT") ? 0 : i * step)
                            + " LOG:  duration: 0.1 ms  statement: " + sql + "\n");
                }
            }
            assertThat(imported(log.toString()).incompleteness()).hasSize(step - 1);
        }
    }

    @Test
    void withoutDurationsALockWaitIsNotClientTime() throws InvalidScenario {
        SampleLog log = new SampleLog();
        for (int i = 0; i < 20; i++) {
            String update = "UPDATE account SET balance = 0 WHERE id = $1";
            log.next(0)
                    .pause(i == 0 ? 0 : 99)
                    .run("BEGIN")
                    .run(update, i)
                    .pause(100)
                    .run("COMMIT");
            log.next(1).run("BEGIN").run(update, i).pause(i == 0 ? 190 : 199).run("COMMIT");
        }
        String scenario = imported(log.stderr(SampleLog.RDS, false, false)).scenario("out", null, true);
        assertThat(workMillis(scenario)).isCloseTo(100, within(3.0));
    }

    /** If the output depends on no value, then it reveals none. */
    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void otherValuesInTheSamePatternGiveTheSameOutput() throws InvalidScenario {
        LogImport plain = imported(sales(200, rank -> "s" + rank, rank -> rank).stderr());
        Random random = new Random(6L + Campaign.firstSeed());
        for (int i = 0; i < 4; i++) {
            long salt = random.nextInt(1_000_000);
            LogImport renamed = imported(sales(
                            200,
                            rank -> Long.toHexString((rank + salt) * 0x9e3779b97f4a7c15L),
                            rank -> (rank ^ salt) * 977 - 5000)
                    .stderr());
            assertThat(renamed.scenario("out", null, true)).isEqualTo(plain.scenario("out", null, true));
            assertThat(renamed.report()).isEqualTo(plain.report());
        }
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void noValueReachesAnOutputHoweverTheLogIsDamaged() throws InvalidScenario {
        SampleLog log = new SampleLog();
        for (String each : """
                UPDATE account SET email = '@', balance = -424242.5e+3 WHERE id = 424242 /* @ */ -- @
                UPDATE account SET email = E'a\\' @ ', data = $x$ @ $x$ WHERE email = lower(U&'@') || X'424242'
                SELECT data ->> '@' AS "@" FROM account WHERE email LIKE '@' ESCAPE '@' LIMIT 424242
                SELECT 1 "@", 2 AS "@ 2" FROM account ORDER BY "@ 2"
                SELECT * FROM account WHERE email = ANY('{@,"@ @"}'::text[]) AND balance IN (424242, 0x424242, .424242)
                INSERT INTO line VALUES ('@', '@', 424242), (DEFAULT, '@', CAST('424242' AS int))
                SELECT set_config('app.user', '@', true), pg_advisory_lock(424242)
                SELECT 'it\\'s @ here' FROM account
                SELECT @ @ @ (
                SET application_name = @
                SET lock_timeout = '@'
                SELECT set_config('@', '@', false), set_config('dsql.@', '@', false), date_trunc('@', now())
                SET search_path = @
                RESET ALL
                SAVEPOINT @
                ROLLBACK TO @
                ALTER ROLE @ PASSWORD '@'
                NOTIFY @
                CALL pay(@)
                DO $$ @ $$
                EXECUTE @(424242)
                @ 424242""".replace("@", SECRET).lines().toList()) {
            log.begin()
                    .run(each)
                    .run("UPDATE \"Item\" SET stock = 1 WHERE sku = $1", SECRET + "' " + SECRET + "\n" + SECRET)
                    .run("COMMIT");
            log.next()
                    .fail(
                            "column \"" + SECRET + "\" does not exist",
                            "SELECT 1 FROM account WHERE email = \"" + SECRET + "\"");
        }
        Random random = new Random(7L + Campaign.firstSeed());
        for (String text : List.of(
                log.stderr(),
                log.stderr(SampleLog.RDS, false, true),
                log.csv(),
                log.json(),
                cloudWatch(log.stderr()),
                pgaudit(log, false))) {
            for (int i = 0; i < 6; i++) {
                String cut = i == 0
                        ? text
                        : text.substring(
                                random.nextInt(text.length() / 2), text.length() - random.nextInt(text.length() / 3));
                LogImport imported = imported(Campaign.input("app.log", cut));
                String output = imported.report() + (imported.isEmpty() ? "" : imported.scenario("out", null, true));
                assertThat(output.toLowerCase(Locale.ROOT)).doesNotContain(SECRET, "424242");
                if (i == 0 || !text.contains("logStreamName")) { // An export without its beginning is not JSON.
                    assertThat(output).contains("update");
                }
            }
        }
    }
}
