package dsqlsim.pgbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dsqlsim.pgbench.LogReport.LoggedType;
import dsqlsim.scenario.InvalidScenario;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Conflicts that a log shows only indirectly are modelled, and those that it hides get a warning or a refusal. */
class HiddenConflictsTest {
    private static final String OMITTED = "may write or lock rows that the scenario omits";
    private static final String UPDATE = "UPDATE account SET balance = 0 WHERE id = ";
    private static final String DELETE = "DELETE FROM \"Item\" WHERE sku = 'a'";
    private static final String CONFLICT = "ERROR:  could not serialize access due to concurrent update";
    private static final String BATCHES = "batches";

    /** Imports transactions of one statement and an insert. Each {@code #} is one of 6 keys, and each {@code @} is one of two spellings. */
    private static LogImport repeated(String sql) {
        SampleLog log = new SampleLog();
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            String spelled = sql.replace("@", random.nextBoolean() ? "Ann" : "ANN");
            log.begin()
                    .run(spelled.replace("#", "" + random.nextInt(6)))
                    .run("INSERT INTO line VALUES (gen_random_uuid())")
                    .run("COMMIT");
        }
        return SampleLog.imported(log.stderr(SampleLog.RDS, true, false));
    }

    @Test
    @Tag("long")
    void joinsAndExpressionsFindTheirRows() throws InvalidScenario {
        for (String sql : """
                UPDATE account a SET balance = i.stock FROM "Item" i WHERE a.id = # AND i.sku = a.email
                UPDATE account a SET balance = 0 FROM doc d JOIN line l ON l.amount = d.id WHERE a.id = d.id AND l.amount = #
                UPDATE account SET balance = v.b FROM (VALUES (1, #)) AS v (b, k) WHERE account.id = v.k::int
                UPDATE account SET balance = b FROM unnest('{#}'::int[], ARRAY[1]) v (k, b) WHERE k = id
                UPDATE account a SET balance = 0 FROM (SELECT unnest(ARRAY[#]::int[]) AS id) v WHERE v.id = a.id
                UPDATE account a SET balance = 0 FROM "Item" i WHERE i.sku = a.data ->> 'sku' AND i.sku = 's#'
                UPDATE line l SET amount = 0 FROM account a WHERE a.id = l.amount AND a.email = 'e#'
                UPDATE line l SET amount = 0 FROM account a JOIN doc d ON d.id = a.balance WHERE a.id = l.amount AND a.id = #
                UPDATE account a SET balance = 0 FROM (VALUES (#, 'x')) v (i, e) WHERE (a.id, a.email) = (v.i, v.e)
                DELETE FROM account a USING doc d WHERE d.id = a.id AND d.id = #
                DELETE FROM account a USING (VALUES (#)) v (id) WHERE v.id = a.id
                DELETE FROM account WHERE id IN (SELECT unnest('{#}'::int[]))
                UPDATE account SET balance = 0 WHERE id::text = '#'
                UPDATE account SET balance = 0 WHERE email = lower('@#')
                UPDATE account SET balance = 0 WHERE nick = '@#'
                UPDATE account SET balance = 0 WHERE lower(email) = lower('@#')
                UPDATE account SET balance = 0 WHERE data ->> 'k' = '#'
                SELECT 1 FROM account WHERE UPPER("account"."email"::text) = UPPER('@#') FOR UPDATE
                """.lines().toList()) {
            assertThat(repeated(sql).scenario("out", null, true))
                    .as(sql)
                    .contains("{key: [1..6]}")
                    .doesNotContain(OMITTED, "read: none");
        }
        assertThat(repeated("UPDATE doc SET body = '' WHERE tenant = 1 AND lower(body) = 'b#'")
                        .scenario("out", null, true))
                .contains("doc: {key: [1..1, 1..6]}  # ranks of tenant, lower(body)");
        assertThat(repeated("UPDATE account a SET balance = 0 FROM (VALUES (#), (1#)) v (id) WHERE a.id = v.id")
                        .scenario("out", null, true))
                .containsPattern("update: account\\(\\w+\\), account\\(\\w+\\)");
    }

    @Test
    @Tag("slow")
    void rowsThatTheLogDoesNotShowGetAWarningThatNamesTheType() {
        for (String sql : """
                UPDATE account a SET balance = 0 FROM line l WHERE a.id = l.amount AND l.id = 'u#'
                UPDATE account a SET balance = 0 FROM line l WHERE a.id = l.amount AND a.balance = 1
                UPDATE account a SET balance = 0 FROM line l LEFT JOIN doc d ON d.id = l.amount AND d.id = # WHERE a.id = l.amount
                UPDATE account SET balance = 0 FROM line
                UPDATE account SET balance = 0 WHERE id = (SELECT max(amount) FROM line)
                UPDATE account SET balance = 0 WHERE email ILIKE 'a#'
                SELECT pay(#)
                """.lines().toList()) {
            assertThat(repeated(sql).report().warnings())
                    .as(sql)
                    .anyMatch(each ->
                            each.startsWith("100 % of the attempts " + OMITTED) && each.endsWith(" (app.log:2)"));
        }
        assertThat(repeated("SELECT * FROM missing").report().warnings()).noneMatch(each -> each.contains(OMITTED));
    }

    @Test
    void typesAtAnotherIsolationLevelAreNamed() {
        SampleLog log = new SampleLog();
        for (int i = 0; i < 3; i++) {
            log.begin().run(UPDATE + i).run("COMMIT");
        }
        log.next().run("BEGIN ISOLATION LEVEL REPEATABLE READ").conflict(DELETE).run("ROLLBACK");
        assertThat(SampleLog.imported(log.stderr()).report().warnings())
                .anyMatch(
                        each -> each.matches(".*read-committed.* too few .* repeatable-read: delete-Item \\(100 %.*"));

        // This error shows that the default level is repeatable read, although another type states that level too.
        log.begin().conflict(UPDATE + 1).run("ROLLBACK");
        log.next().run("BEGIN ISOLATION LEVEL READ COMMITTED").run(DELETE).run("COMMIT");
        LogReport report = SampleLog.imported(log.stderr()).report();
        assertThat(report.isolation()).isEqualTo("repeatable-read");
        assertThat(report.warnings())
                .anyMatch(each -> each.matches(".* too many .* read-committed: delete-Item \\(50 %.*"));
    }

    @Test
    @Tag("slow")
    void onlyASerializableLogWarnsOfCoarseLocks() throws InvalidScenario {
        for (String level : List.of("SERIALIZABLE", "REPEATABLE READ")) {
            SampleLog log = new SampleLog();
            for (int i = 0; i < 3; i++) {
                log.next().run("BEGIN ISOLATION LEVEL " + level).run(UPDATE + i).run("COMMIT");
            }
            LogImport imported = SampleLog.imported(log.stderr());
            List<String> warnings = imported.report().warnings();
            assertThat(imported.scenario("out", null, true).contains("finding: stricter-isolation"))
                    .as(level)
                    .isEqualTo(level.equals("SERIALIZABLE"));
            assertThat(warnings.stream().anyMatch(each -> each.contains("can lock pages and whole tables")))
                    .as(level)
                    .isEqualTo(level.equals("SERIALIZABLE"));
        }
    }

    /** Returns a log of one session. Each transaction has some of the messages, and {@code #} in the prefix is its number. */
    private static LogImport session(String prefix, List<List<String>> transactions) {
        StringBuilder log = new StringBuilder();
        for (int i = 0; i <= 40; i++) {
            String start = "2027-01-15 08:00:" + (10 + i) + ".000 UTC [7] " + prefix.replace("#", "" + (i + 1));
            for (String each :
                    i == 0 ? List.of("LOG:  statement: DROP TABLE t") : transactions.get(i % transactions.size())) {
                log.append(start).append(each.replace("\n", "\n" + start)).append('\n');
            }
        }
        return SampleLog.imported(log.toString());
    }

    @Test
    @Tag("slow")
    void transactionNumbersShowABatchInAutocommitMode() throws InvalidScenario {
        String timed = "LOG:  duration: 0.1 ms  execute S_1: ";
        List<List<String>> batches =
                List.of(List.of(timed + UPDATE + 1, timed + DELETE), List.of(CONFLICT + "\nSTATEMENT:  " + UPDATE + 1));
        LogImport numbered = session("3/# ", batches);
        assertThat(numbered.incompleteness()).isEmpty();
        assertThat(numbered.report().warnings()).noneMatch(each -> each.contains(BATCHES));
        assertThat(numbered.report().types())
                .extracting(LoggedType::name, LoggedType::attempts, LoggedType::abortRate)
                .containsExactly(tuple("update-account-Item", 40L, 0.5));
        assertThat(numbered.scenario("out", null, true))
                .contains("its own round trip")
                .doesNotContainPattern("message: .*batches");

        for (String prefix : List.of("", "worker 1/4 ")) {
            LogReport report = session(prefix, batches).report();
            assertThat(report.attempts()).isEqualTo(60);
            assertThat(session(prefix, batches).scenario("out", null, true))
                    .containsPattern("omitted-conflicts\\s+affects: conflicts\\s+message: .*batches");
            assertThat(report.warnings())
                    .anyMatch(each -> each.matches("20 statements in autocommit mode.*" + BATCHES + ".*"));
        }
    }

    @Test
    void aLogOfOnlyWritesIsRefusedIfOtherStatementsRan() {
        String update = "LOG:  statement: " + UPDATE + 1;
        List<List<String>> pairs = List.of(List.of(update, "LOG:  statement: " + DELETE));
        for (LogImport each : List.of(
                session("3/# ", pairs),
                session("", List.of(List.of(update, "LOG:  duration: 300 ms  statement: COMMIT"))),
                session(
                        "",
                        List.of(List.of(update), List.of(CONFLICT + "\nSTATEMENT:  SELECT 1 FROM doc FOR UPDATE"))))) {
            assertThat(each.incompleteness()).anyMatch(sign -> sign.contains("seems to be 'mod'"));
        }

        LogImport undecided = session("", pairs);
        assertThat(undecided.incompleteness()).isEmpty();
        assertThat(undecided.report().warnings()).anyMatch(each -> each.contains("If it is 'mod'"));

        for (String other : List.of("LOG:  statement: SELECT 1", "LOG:  duration: 0.1 ms  statement: SELECT 1")) {
            LogImport complete = session("3/# ", List.of(List.of(update), List.of(other)));
            assertThat(complete.incompleteness()).isEmpty();
            assertThat(complete.report().warnings()).noneMatch(each -> each.contains("'mod'"));
        }
    }
}
