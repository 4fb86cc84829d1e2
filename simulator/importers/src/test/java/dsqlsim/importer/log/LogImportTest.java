package dsqlsim.importer.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.expression.Evaluator;
import dsqlsim.expression.Evaluator.Formula;
import dsqlsim.expression.ExpressionParser;
import dsqlsim.pgbench.ImportItem.ImportFate;
import dsqlsim.pgbench.LogImport;
import dsqlsim.pgbench.LogReport;
import dsqlsim.pgbench.LogReport.ExceededLimit;
import dsqlsim.pgbench.LogReport.LoggedItem;
import dsqlsim.pgbench.LogReport.LoggedType;
import dsqlsim.pgbench.SampleLog;
import dsqlsim.scenario.InvalidScenario;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The workload that is derived from a log. */
class LogImportTest {
    private static final String UPDATE = "UPDATE account SET balance = 0 WHERE id = $1";
    private static final String READ = "SELECT balance FROM account WHERE id = $1";

    private final SampleLog log = new SampleLog();
    private final Random random = new Random(1);

    private LogImport imported() {
        return SampleLog.imported(log.stderr());
    }

    private String scenario() throws InvalidScenario {
        return imported().scenario("out", null, true);
    }

    @Test
    @Tag("long")
    void ranksKeepTheChanceOfACollisionWithinAndBetweenTypes() {
        List<LongSupplier> laws = List.of(
                () -> random.nextInt(20),
                () -> 10 + random.nextInt(300),
                () -> random.nextInt(20_000),
                () -> (long) Math.pow(100_000, random.nextDouble()),
                () -> 300 - (long) Math.pow(300, random.nextDouble()),
                () -> random.nextInt(10) == 0 ? 15 : random.nextLong() >>> 8);
        for (int a = 0; a < laws.size(); a++) {
            for (int b = a; b < laws.size(); b++) {
                List<KeyDraws> keys = List.of(draws(laws.get(a), 4_000), draws(laws.get(b), 4_000));
                KeyRanks ranks = new KeyRanks(keys);
                Map<Long, Long> realA = counts(laws.get(a));
                Map<Long, Long> realB = counts(laws.get(b));
                Map<Long, Long> fittedA = counts(law(ranks.expression(keys.get(0))));
                Map<Long, Long> fittedB = counts(law(ranks.expression(keys.get(1))));
                double own = Math.sqrt(chance(realA, counts(laws.get(a))) * chance(realB, counts(laws.get(b))));
                assertThat(chance(fittedA, fittedB))
                        .as("%d with %d", a, b)
                        .isCloseTo(chance(realA, realB), within(0.2 * own));
                assertThat(chance(fittedB, counts(law(ranks.expression(keys.get(1))))))
                        .as("%d beside %d", b, a)
                        .isCloseTo(chance(realB, counts(laws.get(b))), withinPercentage(20));
            }
        }
    }

    private KeyDraws draws(LongSupplier law, int count) {
        KeyDraws draws = new KeyDraws("id");
        for (int i = 0; i < count; i++) {
            draws.add(law.getAsLong(), random.nextInt(50));
        }
        return draws;
    }

    private LongSupplier law(String expression) {
        Formula formula = new Evaluator().compile(ExpressionParser.parse(expression));
        SplittableRandom keys = new SplittableRandom(random.nextLong());
        return () -> formula.value(keys.nextLong());
    }

    private static Map<Long, Long> counts(LongSupplier law) {
        return LongStream.generate(law)
                .limit(8_000)
                .boxed()
                .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
    }

    private static double chance(Map<Long, Long> a, Map<Long, Long> b) {
        return a.entrySet().stream()
                        .mapToDouble(each -> (double) each.getValue() * b.getOrDefault(each.getKey(), 0L))
                        .sum()
                / 8_000
                / 8_000;
    }

    @Test
    void aKeyThatWasSeenOnceIsNotHot() throws InvalidScenario {
        for (int i = 0; i < 200; i++) {
            log.next().run(UPDATE, i);
        }
        assertThat(scenario()).contains("account_1: random(1, 1000000)", "arrivals: 100.6/s");
    }

    @Test
    void rowsThatEachSessionHasToItselfDoNotCollide() throws InvalidScenario {
        for (int i = 0; i < 400; i++) {
            log.next(i % 5).run(UPDATE, i % 5);
        }
        assertThat(scenario()).contains("account_1: random(1, 1000000)", "depend on the session or the time");
    }

    @Test
    @Tag("slow")
    void aHotRowThatMovesStaysHot() throws InvalidScenario {
        for (int i = 0; i < 1000; i++) {
            log.next().run(UPDATE, i / 100);
        }
        assertThat(scenario()).contains("account_1: 1\n");
    }

    @Test
    void anAbortedAttemptBelongsToTheTypesThatBeginLikeIt() {
        for (int i = 0; i < 120; i++) {
            log.begin().run(READ, i);
            if (i % 3 == 0) {
                log.conflict(UPDATE, i).run("ROLLBACK");
            } else {
                log.run(UPDATE, i)
                        .run(i % 12 < 3 ? "DELETE FROM \"Item\" WHERE sku = 'a'" : "INSERT INTO doc VALUES (1, $1)", i)
                        .run("COMMIT");
            }
        }
        log.begin().run(READ, 1).run("ROLLBACK");
        log.begin().run(READ, 1).conflict("COMMIT");
        assertThat(imported().report().types())
                .extracting(LoggedType::name, LoggedType::attempts, each -> Math.round(100 * each.abortRate()))
                .containsExactly(
                        tuple("update-account-doc", 90L, 33L),
                        tuple("update-account-Item", 30L, 33L),
                        tuple("read-account", 2L, 50L));
    }

    @Test
    void aConflictStaysTheCauseThroughLaterErrorsAndSavepoints() {
        log.begin().run(READ, 1).run(UPDATE, 1).run("COMMIT");
        log.begin().run(READ, 1).conflict(UPDATE, 1);
        log.fail("current transaction is aborted", READ, 2).run("ROLLBACK");
        log.begin().run(READ, 1).run("SAVEPOINT s").conflict(UPDATE, 1);
        log.run("ROLLBACK TO s").run("ROLLBACK");
        log.begin().run(READ, 1).run("SAVEPOINT s").conflict(UPDATE, 1);
        log.run("ROLLBACK TO s").run("COMMIT");
        assertThat(imported().report().types())
                .extracting(LoggedType::attempts, LoggedType::abortRate)
                .containsExactly(tuple(4L, 0.5));
    }

    @Test
    void theFirstReportCountsTheAutocommitStatementsOfOpenSessions() {
        for (int i = 0; i <= 200; i++) {
            log.next().run(i % 2 == 0 ? UPDATE : "CALL pay($1)", i);
        }
        LogReport report = imported().report();
        assertThat(report.types().get(0).attemptsPerSecond()).isCloseTo(50.5, within(0.1));
        assertThat(report.modelledAttemptShare()).isCloseTo(0.5, within(0.01));
    }

    @Test
    void aProcessIdCanBeUsedAgainAfterALostConnection() {
        LogImport reused = SampleLog.imported("""
                2027-01-15 08:00:00.000 UTC [7] LOG:  statement: BEGIN
                2027-01-15 08:00:00.001 UTC [7] LOG:  statement: DELETE FROM doc WHERE tenant = 1 AND id = 1
                2027-01-15 08:00:00.002 UTC [7] LOG:  unexpected EOF on client connection with an open transaction
                2027-01-15 08:09:00.000 UTC [7] LOG:  statement: DELETE FROM account WHERE id = 1
                """);
        assertThat(reused.report().types()).extracting(LoggedType::name).containsExactly("delete-account");
    }

    @Test
    void writesWithoutAKeyCollideByTheValuesOfTheirConditions() throws InvalidScenario {
        for (int i = 0; i < 400; i++) {
            log.begin()
                    .run("UPDATE account SET balance = balance + 1")
                    .run("DELETE FROM line WHERE amount = $1 AND sku = $2", i, "s" + random.nextInt(12))
                    .run("COMMIT");
        }
        assertThat(scenario())
                .contains("account: {key: [1..1]}", "line: {key: [1..12]}", "update: account(", "delete: line(sku_1)")
                .contains("its table counts as one row", "the rows that its values find count as one row");
    }

    @Test
    void retriesBecomeAPolicyAndDoNotRaiseTheRate() throws InvalidScenario {
        for (int i = 0; i < 101; i++) {
            log.next();
            for (int attempt = 0; attempt < 3; attempt++) {
                log.run("BEGIN ISOLATION LEVEL SERIALIZABLE").run(READ, i);
                if (i < 80 && attempt < i % 4) {
                    log.conflict(UPDATE, i).run("ROLLBACK").pause(3);
                } else {
                    log.run(UPDATE, i).run("COMMIT");
                    break;
                }
            }
        }
        assertThat(scenario())
                .contains(
                        "retry: {attempts: 3, delay: 3ms}",
                        "arrivals: 101/s",
                        "isolation: serializable",
                        "random(1, 1000000)");
    }

    @Test
    @Tag("long")
    void aLoopOfVaryingLengthIsOneTypeWhoseIterationsShareKeys() throws InvalidScenario {
        for (int i = 0; i < 200; i++) {
            log.begin();
            for (int each = 0; each < (i == 0 ? 40 : 1 + i % 4); each++) {
                int id = random.nextInt(5000);
                log.run(READ, id).run(UPDATE, id);
            }
            log.run("COMMIT");
        }
        assertThat(imported().report().types()).hasSize(1);
        assertThat(scenario())
                .containsSubsequence(
                        "read: account(account_1)",
                        "update: account(account_1)",
                        "read: account(account_2)",
                        "when: size <= 7550",
                        "update: account(account_2)")
                .containsSubsequence(
                        "read: none", "times: case when size <= 50 then 24 else 0 end", "update: account(random(");
    }

    @Test
    @Tag("long")
    void keysAreSortedOnlyIfTheApplicationSortsThem() throws InvalidScenario {
        SampleLog unsorted = new SampleLog();
        for (int i = 0; i < 200; i++) {
            int[] ids = random.ints(0, 10).distinct().limit(2).toArray();
            log.begin()
                    .run(UPDATE, Math.min(ids[0], ids[1]))
                    .run(UPDATE, Math.max(ids[0], ids[1]))
                    .run("COMMIT");
            unsorted.begin().run(UPDATE, ids[0]).run(UPDATE, ids[1]).run("COMMIT");
        }
        assertThat(scenario()).contains("least(account_1, account_2)", "update: account(sorted");
        assertThat(SampleLog.imported(unsorted.stderr()).scenario("out", null, true))
                .doesNotContain("sorted");
    }

    @Test
    void rowsThatAListLockedAreTheOnesThatAreUpdated() throws InvalidScenario {
        for (int i = 0; i < 200; i++) {
            int[] ids = random.ints(0, 1000).distinct().limit(2).toArray();
            log.begin()
                    .run(
                            "SELECT 1 FROM account WHERE id = ANY($1::int[]) FOR UPDATE",
                            "{" + Math.min(ids[0], ids[1]) + "," + Math.max(ids[0], ids[1]) + "}");
            log.run(UPDATE, ids[0]).run(UPDATE, ids[1]).run("COMMIT");
        }
        assertThat(scenario())
                .contains("lock: account(sorted", "update: account(account_1)", "update: account(account_2)")
                .doesNotContain("account_3");
    }

    @Test
    void dependentKeyColumnsBecomeOne() throws InvalidScenario {
        SampleLog independent = new SampleLog();
        String update = "UPDATE doc SET body = '' WHERE tenant = $1 AND id = $2";
        for (int i = 0; i < 600; i++) {
            int id = random.nextInt(20);
            log.next().run(update, id % 5, id);
            independent.next().run(update, random.nextInt(5), id);
        }
        assertThat(scenario()).contains("doc: {key: [1..20]}");
        assertThat(SampleLog.imported(independent.stderr()).scenario("out", null, true))
                .contains("doc: {key: [1..5, 1..20]}");
    }

    @Test
    void aKeyThatFollowsFromAnotherIsReported() throws InvalidScenario {
        for (int i = 0; i < 100; i++) {
            int id = random.nextInt(20);
            log.begin()
                    .run(UPDATE, id)
                    .run("DELETE FROM \"Item\" WHERE sku = $1", "s" + id / 2)
                    .run("COMMIT");
        }
        assertThat(scenario()).contains("its key follows from an earlier key");
    }

    @Test
    void theStatementsOfOrmsAndDriversGetTheirFates() throws InvalidScenario {
        List<String> cases = """
                EXACT SELECT "public"."Item"."sku" AS "Item_sku" FROM "public"."Item" WHERE "public"."Item"."sku" IN ('a', 'b', 'c') OFFSET 0
                EXACT select a1_0.id from account a1_0 where a1_0.id=7 for update of a1_0
                EXACT UPDATE account SET balance=-5, data = '{}'::jsonb WHERE account.id = 7::INTEGER RETURNING account.id
                EXACT update account set balance = ('5'::int4) where id=('7'::int8)
                EXACT INSERT INTO line (id, sku, amount) VALUES ('u1'::uuid, 'a', 1), ('u2'::uuid, 'b', NULL)
                EXACT DELETE FROM doc WHERE (tenant, id) IN ((1, 2), (1, 3))
                EXACT DELETE FROM account WHERE id = ANY (ARRAY[1, 2])
                EXACT SELECT data ->> 'a', now() - interval '1 day' FROM account WHERE id = CAST('7' AS bigint) LIMIT 1
                APPROXIMATED UPDATE account SET email = 'a', balance = 1 WHERE id = 7
                APPROXIMATED SELECT 1 FROM account WHERE id = 7 FOR NO KEY UPDATE NOWAIT
                APPROXIMATED SELECT l.amount FROM line l JOIN "Item" i ON i.sku = l.sku WHERE i.sku = 'a' AND l.amount > 0
                APPROXIMATED SELECT count(*) FROM account WHERE balance > 5 AND data @> '{}' AND email IS NOT NULL
                APPROXIMATED DELETE FROM doc WHERE tenant = 1
                APPROXIMATED ROLLBACK TO SAVEPOINT s1
                IRRELEVANT SAVEPOINT "s1_x2"
                IRRELEVANT SET LOCAL statement_timeout = 100
                IRRELEVANT /* ping */ SELECT 1
                IRRELEVANT SELECT t.oid FROM pg_catalog.pg_type t WHERE t.typname = 'a'
                UNSUPPORTED UPDATE account SET balance = 0 WHERE balance < 0
                UNSUPPORTED SELECT id FROM account LIMIT 1 FOR UPDATE SKIP LOCKED
                UNSUPPORTED SELECT pg_advisory_xact_lock(1)
                UNSUPPORTED SELECT * FROM missing
                UNSUPPORTED CALL pay(1)""".lines().toList();
        cases.forEach(
                each -> log.begin().run(READ, 1).run(each.split(" ", 2)[1]).run("COMMIT"));
        LogReport report = imported().report();
        List<LoggedItem> items =
                report.items().stream().filter(each -> each.count() == 1).toList();
        assertThat(items).hasSameSizeAs(cases);
        for (int i = 0; i < cases.size(); i++) {
            assertThat(items.get(i).fate())
                    .as("%s", items.get(i))
                    .isEqualTo(ImportFate.valueOf(cases.get(i).split(" ", 2)[0]));
        }
        assertThat(report.modelledStatementShare()).isEqualTo(36.0 / 41);
        assertThat(scenario()).contains("SKIP LOCKED is not modelled (not imported)", "insert: line", "batch: 2");
    }

    @Test
    void aQueryWithSeveralStatementsIsOneTransaction() {
        log.next().run("UPDATE account SET balance = 0 WHERE id = 1; DELETE FROM \"Item\" WHERE sku = ';'");
        log.next().run("BEGIN; SELECT 1 FROM account WHERE id = 1; COMMIT; SELECT 1");
        assertThat(imported().report().types())
                .extracting(LoggedType::name)
                .containsExactlyInAnyOrder("update-account-Item", "read-account");
    }

    @Test
    void executeRunsThePreparedStatement() {
        LogImport executed = SampleLog.imported("""
                2027-01-15 08:00:00.000 UTC [7] LOG:  statement: EXECUTE pay(5, 'a')
                2027-01-15 08:00:00.000 UTC [7] DETAIL:  prepare: PREPARE pay(int, text) AS UPDATE account SET data = $2 WHERE id = $1;
                """);
        assertThat(executed.report().items())
                .extracting(LoggedItem::text)
                .containsExactly("update account set data = :p1 where id = :p2");
        assertThat(executed.isEmpty()).isFalse();
    }

    @Test
    @Tag("long")
    void transactionsBeyondDsqlsLimitsAreListed() throws InvalidScenario {
        String rows = IntStream.range(0, 3001).mapToObj(i -> "(1, " + i + ")").collect(Collectors.joining(", "));
        log.next().run("INSERT INTO doc VALUES " + rows);
        log.next().run("DELETE FROM account WHERE id BETWEEN 1 AND 3000");
        log.begin().run(READ, 1).pause(301_000).run("COMMIT");
        log.begin();
        for (int i = 0; i < 3001; i++) {
            log.run(UPDATE, 1);
        }
        log.run("COMMIT");
        LogImport imported = imported();
        assertThat(imported.report().limits())
                .extracting(ExceededLimit::transaction, ExceededLimit::limit, ExceededLimit::largest)
                .containsExactlyInAnyOrder(
                        tuple("insert-doc", "limits.rows", 3001.0),
                        tuple("read-account", "limits.transaction-age", 301.0));
        assertThat(imported.scenario("out", null, true)).contains("batch: 3001");
    }

    @Test
    void bareStatementsSetAutocommit() throws InvalidScenario {
        for (int i = 0; i < 50; i++) {
            log.next().run(READ, i);
        }
        assertThat(scenario()).contains("autocommit: true").doesNotContain("work:");
    }
}
