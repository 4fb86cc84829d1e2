package dsqlsim.pgbench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.importer.replay.SimulatedAborts;
import dsqlsim.pgbench.LogReport.LoggedType;
import dsqlsim.pgbench.MigrationReport.RefusedRule;
import dsqlsim.pgbench.MigrationReport.TypeAborts;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.report.Contention.TransactionAborts;
import dsqlsim.scenario.ImportFindings;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The findings of a log for DSQL: refusals, aborts by the commit rule, and the scenario that is fitted to them. */
@Tag("slow")
class MigrationReportTest {
    private static final String UPDATE = "UPDATE account SET balance = 0 WHERE id = $1";

    private final SampleLog log = new SampleLog();
    private final Random random = new Random(1);

    /** Calls an action with the times of Poisson arrivals, in milliseconds. */
    private void arrivals(int count, double perSecond, LongConsumer action) {
        double millis = 0;
        for (int i = 0; i < count; i++) {
            millis -= Math.log(random.nextDouble()) * 1000 / perSecond;
            action.accept(Math.round(millis));
        }
    }

    private void block(long millis, long pause, String sql, Object... values) {
        log.at(millis).run("BEGIN").run(sql, values).pause(pause).run("COMMIT");
    }

    private static MigrationReport report(SampleLog log) {
        return SampleLog.imported(log.stderr(SampleLog.RDS, true, false))
                .report()
                .dsql();
    }

    private static TypeAborts only(MigrationReport report) {
        assertThat(report.aborts()).hasSize(1);
        return report.aborts().get(0);
    }

    @Test
    void refusalsHaveTheirShareOfTheTransactionsAndReachTheScenario() throws InvalidScenario {
        log.next().run("SET statement_timeout = 5");
        for (int i = 0; i < 20; i++) {
            log.next().run(i < 10 ? "BEGIN ISOLATION LEVEL READ COMMITTED" : "BEGIN");
            log.run("SELECT set_config($1, 'x', true)", i < 15 ? "search_path" : "app.tenant");
            log.run(UPDATE, i).run(i < 2 ? "NOTIFY changed" : "SAVEPOINT s").run("COMMIT");
        }
        LogImport imported = SampleLog.imported(log.stderr(SampleLog.RDS, false, true));
        MigrationReport report = imported.report().dsql();

        assertThat(report.refusedShare()).isEqualTo(0.75);
        assertThat(report.logRefusals())
                .extracting(RefusedRule::rule, RefusedRule::share, RefusedRule::statements)
                .containsExactly(
                        tuple("isolation-levels", 0.5, 10L),
                        tuple("set-config", 0.25, 5L),
                        tuple("listen-notify", 0.1, 2L),
                        tuple("settings", 0.0, 1L));
        assertThat(report.logRefusals()).noneMatch(each -> each.instead().isEmpty());
        assertThat(findings(imported).refusals())
                .anyMatch(each -> each.contains("READ COMMITTED (50 % of the transactions, app.log:2)"));
    }

    @Test
    void refusalsFollowCastsParametersAndWholeQueries() {
        log.next().run("SELECT 1").run("SELECT '(1,1),(2,2)'::box");
        log.next().run("SELECT to_tsvector($1, email) FROM account WHERE id = 1", "english");
        log.next().run("SET LOCAL lock_timeout = 5; " + UPDATE, 1);
        log.next().run("CREATE TABLE a (id int); CREATE TABLE b (id int); " + UPDATE, 1);
        log.next().run("CREATE TABLE c (id int)").run("CREATE TABLE d (id int)").run(UPDATE, 1);

        assertThat(SampleLog.imported(log.stderr()).report().dsql().logRefusals())
                .extracting(RefusedRule::rule, RefusedRule::share, RefusedRule::statements)
                .containsExactlyInAnyOrder(
                        tuple("geometry", 0.0, 1L),
                        tuple("english-text-search", 0.25, 1L),
                        tuple("settings", 0.25, 1L),
                        tuple("multiple-ddl", 0.25, 1L),
                        tuple("ddl-with-dml", 0.25, 1L));
    }

    @Test
    void transactionsThatRanOnceAreJudgedIfTheyAreMuchOfTheTraffic() throws InvalidScenario {
        log.next().run(UPDATE, 1).run(UPDATE, 2).run("DELETE FROM account WHERE id = 1");
        assertThat(findings(SampleLog.imported(log.stderr())).ranOnce()).isEmpty();
        log.run(UPDATE, 3).run(UPDATE, 4).run(UPDATE, 5);
        assertThat(findings(SampleLog.imported(log.stderr())).ranOnce()).containsExactly("delete-account");
    }

    @Test
    void statementsThatLostARaceMakeTheRateALowerBound() {
        String insert = "INSERT INTO account VALUES ($1)";
        for (int i = 0; i < 5; i++) {
            log.next().run(insert, i);
            log.next().fail("duplicate key value violates unique constraint \"account_pkey\"", insert, i);
        }
        LogReport report = SampleLog.imported(log.stderr()).report();

        assertThat(only(report.dsql()).mayBeHigher()).isTrue();
        assertThat(report.warnings()).anyMatch(each -> each.startsWith("5 statements failed on a lock"));
    }

    /** The bulk writes fill the buffer, so the long transaction ends after the window of its rival has been replayed. */
    @Test
    void conflictsAcrossWindowsMakeTheRateALowerBound() {
        log.next(0).run("BEGIN").run("UPDATE \"Item\" SET stock = 0 WHERE sku = 'a'");
        log.pause(6_000).run("COMMIT");
        log.next(1).run("BEGIN").run("DELETE FROM \"Item\" WHERE sku = 'a'").run("COMMIT");
        for (int i = 0; i < 550; i++) {
            log.next(1).run("UPDATE account SET balance = 0 WHERE id BETWEEN 1 AND 1000");
        }
        LogReport report =
                SampleLog.imported(log.stderr(SampleLog.RDS, true, false)).report();

        assertThat(report.dsql().aborts())
                .filteredOn(TypeAborts::mayBeHigher)
                .extracting(TypeAborts::transaction)
                .containsExactlyInAnyOrder("update-Item", "delete-Item");
        assertThat(report.warnings()).anyMatch(each -> each.contains("misses conflicts of update-Item;"));
    }

    @Test
    void aKeyColumnCanHaveTheNameOfAUnitOfTime() throws IOException {
        String schema = "create table daily (day date, hour int, n int, primary key (day, hour))";
        log.next()
                .run("UPDATE daily SET n = extract(minute from now()) WHERE day = current_date AND 5 = hour")
                .run("DELETE FROM daily WHERE (day, hour) = ('2027-01-01', 5)");
        LogImport imported = new LogImport(List.of(new SqlFile("schema.sql", schema, 1)), null);
        imported.read("app.log", new ByteArrayInputStream(log.stderr().getBytes(UTF_8)));
        assertThat(imported.report().items()).hasSize(2).allMatch(each -> each.fate() == ImportItem.ImportFate.EXACT);
    }

    private static ImportFindings findings(LogImport imported) throws InvalidScenario {
        return ScenarioReader.read("out", imported.scenario("out", null, true), List.of())
                .imported();
    }

    @Test
    void theScenarioRecordsWhatIsUnknown() throws InvalidScenario {
        for (int i = 0; i < 10; i++) {
            log.begin()
                    .run(UPDATE, i)
                    .run(i < 3 ? "CALL pay(1)" : "DELETE FROM line WHERE amount = 1")
                    .run("COMMIT");
        }
        log.next().run("DELETE FROM doc WHERE tenant = 1 AND id = 1");
        LogImport imported = SampleLog.imported(log.stderr());

        assertThat(findings(imported).modelledShare()).isCloseTo(8.0 / 11, within(0.001));
        assertThat(findings(imported).ranOnce()).containsExactly("delete-doc");
        assertThat(imported.report().dsql().uncheckedWrites())
                .satisfiesExactly(
                        each -> assertThat(each).endsWith("call ..."),
                        each -> assertThat(each).endsWith("delete from line where amount = :p1"));
        assertThat(imported.scenario("out", null, true)).contains("retry: none");
    }

    /** Each case has two statements, which overlap in time on a row of their own. */
    @Test
    void theCommitRuleFollowsTheModesOfTheClaims() {
        String insertLine = "INSERT INTO line VALUES (gen_random_uuid(), $1)";
        String updateItem = "UPDATE \"Item\" SET stock = 0 WHERE sku = $1";
        String insertItem = "INSERT INTO \"Item\" VALUES ($1)";
        Map.of(
                        List.of(updateItem, updateItem), 0.5,
                        List.of(updateItem, insertLine), 0.0,
                        List.of(updateItem, "SELECT 1 FROM \"Item\" WHERE sku = $1"), 0.0,
                        List.of("SELECT 1 FROM \"Item\" WHERE sku = $1 FOR UPDATE", insertLine), 0.5,
                        List.of(insertLine, "DELETE FROM \"Item\" WHERE sku = $1"), 0.5,
                        List.of(insertItem, insertItem + " ON CONFLICT DO NOTHING"), 0.5,
                        List.of("UPDATE account SET balance = 0 WHERE id BETWEEN $1 - 50 AND $1", UPDATE), 0.5,
                        List.of("DELETE FROM account WHERE id IN (" + "-1, ".repeat(20) + "$1)", UPDATE), 0.5)
                .forEach((statements, expected) -> {
                    SampleLog pairs = new SampleLog();
                    for (int i = 1; i <= 10; i++) {
                        pairs.at(1000L * i)
                                .run("BEGIN")
                                .run(statements.get(0), 100 * i)
                                .pause(50)
                                .run("COMMIT");
                        pairs.at(1000L * i + 20)
                                .run("BEGIN")
                                .run(statements.get(1), 100 * i)
                                .pause(50)
                                .run("COMMIT");
                    }
                    MigrationReport report = report(pairs);
                    assertThat(report.withoutRetries().failedShare())
                            .as("%s", statements)
                            .isEqualTo(expected);
                    assertThat(report.withRetries().failedShare()).isZero();
                });
    }

    @Test
    void roundedClocksAreKeys() {
        Map.of(
                        "current_date", 0.5,
                        "now()::date", 0.5,
                        "date_trunc('minute', now() at time zone 'utc')", 0.5,
                        "date_bin(interval '5 minutes', current_timestamp, '2000-01-01')", 0.5,
                        "to_char(now(), 'YYYY-MM-DD HH24')", 0.5,
                        "floor(extract(epoch from now()) / 60)", 0.5,
                        "extract(epoch from now())::bigint", 0.0,
                        "date_trunc('second', now())", 0.0)
                .forEach((key, expected) -> {
                    SampleLog pairs = new SampleLog();
                    for (int i = 0; i < 10; i++) { // The second transaction of each pair begins in the next second.
                        pairs.at(1980 + 2000L * (i / 2) + 30L * (i % 2)).run("BEGIN");
                        pairs.run("INSERT INTO \"Item\" VALUES (" + key
                                + ", 1) ON CONFLICT (sku) DO UPDATE SET stock = 2");
                        pairs.pause(100).run("COMMIT");
                    }
                    assertThat(only(report(pairs)).abortRate()).as(key).isEqualTo(expected);
                });
    }

    @Test
    void aFurtherConditionMakesTheRateAnUpperBound() {
        arrivals(200, 10, millis -> block(millis, 50, UPDATE + " AND balance > 0", 1));
        assertThat(only(report(log))).matches(each -> each.mayBeLower() && !each.mayBeHigher());
    }

    @Test
    void consecutiveTransactionsOfOneRequestDoNotConflict() {
        arrivals(300, 5, millis -> {
            int user = random.nextInt(50);
            log.at(millis).run(UPDATE, user).pause(2).run(UPDATE, user);
        });
        assertThat(only(report(log)).abortRate()).isLessThan(0.01);
    }

    /** Four clients queue for one row. Their starts in the log never overlap, but without the waits they all do. */
    @Test
    void aClosedLoopRunsFasterWithoutItsLockWaits() {
        StringBuilder queue = new StringBuilder();
        for (int i = 0; i < 200; i++) {
            String line = "%s [%d] LOG:  duration: %d ms  statement: %s\n";
            long turn = 1_800_000_000_001L + 100L * i;
            queue.append(line.formatted(Instant.ofEpochMilli(turn), 70 + i % 4, 0, "COMMIT"))
                    .append(line.formatted(Instant.ofEpochMilli(turn), 70 + i % 4, 0, "BEGIN"))
                    .append(line.formatted(
                            Instant.ofEpochMilli(turn), 70 + (i + 1) % 4, 300, UPDATE.replace("$1", "1")));
        }
        assertThat(only(SampleLog.imported(queue.toString()).report().dsql()).abortRate())
                .isCloseTo(0.75, within(0.03));
    }

    /** A transaction without client time lasts only as long as DSQL takes, so this compares the replay's latencies with the simulator's. */
    @Test
    @Tag("long")
    void theReplayAgreesWithTheSimulatorOnShortTransactions() throws InvalidScenario {
        arrivals(4_000, 100, millis -> log.at(millis).run(UPDATE, 1));
        LogImport imported = SampleLog.imported(log.stderr(SampleLog.RDS, true, false));
        double simulated = simulated(imported).get("update-account");

        assertThat(only(imported.report().dsql()).abortRate()).isCloseTo(simulated, within(0.03));
        assertThat(only(SampleLog.imported(log.stderr("%t [%p] ", true, false))
                                .report()
                                .dsql())
                        .abortRate())
                .isCloseTo(simulated, within(0.03));
    }

    private static Map<String, Double> simulated(LogImport imported) throws InvalidScenario {
        return SimulatedAborts.onDsqlWithoutRetries(imported.scenario("out", null, true)).transactions().stream()
                .collect(Collectors.toMap(TransactionAborts::name, TransactionAborts::abortRate));
    }

    @Test
    @Tag("long")
    void theScenarioIsFittedToKeysThatMoveWithTime() throws InvalidScenario {
        arrivals(1_500, 30, millis -> {
            int type = random.nextInt(3);
            int cart = random.nextInt(1_000_000);
            if (type == 0) {
                block(millis, 60, "UPDATE \"Item\" SET stock = 0 WHERE sku = $1", millis / 500 + random.nextInt(2));
            }
            for (int i = 0; type == 1 && i < 2; i++) {
                block(millis + i, 60, UPDATE, cart);
            }
            if (type == 2) {
                block(millis, 60, "UPDATE doc SET body = '' WHERE tenant = 1 AND id = $1", random.nextInt(8));
            }
        });
        LogImport imported =
                SampleLog.fitted(log.stderr(SampleLog.RDS, true, false).getBytes(UTF_8));
        Map<String, Double> simulated = simulated(imported);

        assertThat(imported.report().dsql().aborts()).hasSize(3).allSatisfy(type -> {
            assertThat(type.abortRate()).isGreaterThan(0.04);
            assertThat(simulated.get(type.transaction())).isCloseTo(type.abortRate(), within(0.03));
        });
        assertThat(imported.scenario("out", null, true)).containsOnlyOnce("burst: ");
        assertThat(imported.report().warnings())
                .satisfiesExactly(
                        each -> assertThat(each).contains("read-committed"),
                        each -> assertThat(each).contains("account(id)"),
                        each -> assertThat(each).contains("Item(sku)"));
    }

    @Test
    void nearDuplicatesAreOneType() {
        for (int i = 0; i < 12; i++) {
            log.begin()
                    .run("SELECT " + (i % 3 == 0 ? "email" : "balance, 5") + " FROM account WHERE id = $1", i)
                    .run("UPDATE account SET balance = balance + $1 WHERE id = $2", i - 6, i)
                    .run("COMMIT");
        }
        assertThat(SampleLog.imported(log.stderr(SampleLog.RDS, true, false))
                        .report()
                        .types())
                .extracting(LoggedType::attempts)
                .containsExactly(12L);
    }

    @Test
    void tablesKeepTheirLetters() throws IOException, InvalidScenario {
        String schema = "create table 注文 (id int primary key); create table café (id int primary key);";
        log.next().run("DELETE FROM 注文 WHERE id = 1").run("DELETE FROM café WHERE id = 1");
        LogImport imported = new LogImport(List.of(new SqlFile("schema.sql", schema, 1)), null).withoutSimulation();
        imported.read("app.log", new ByteArrayInputStream(log.stderr().getBytes(UTF_8)));
        assertThat(imported.scenario("out", null, true)).contains("注文(key_1)", "café(key_1)", "name: delete-cafe");
    }
}
