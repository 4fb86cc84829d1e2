package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.apptest.AppInstance;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.InstanceCrashedException;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances crash, restart and pause as processes do. */
class InstancesTest {
    private static final String PAY = "insert into payment (invoice) values ('a')";

    private static SimulatedApp app(String plan) {
        return new SimulatedApp(FaultPlan.parse(plan)).schema(Bank.SCHEMA);
    }

    @ParameterizedTest
    @CsvSource({"crash@1+2000ms, 1", "crash-at-commit@1+2000ms, 2"})
    void aCrashSkipsFinallyBlocksAndRestartsTheCode(String fault, long rows) {
        try (SimulatedApp app = app("1," + fault)) {
            List<String> events = new ArrayList<>();
            app.restartable("job", () -> {
                events.add("start at " + System.nanoTime() / 1_000_000_000);
                try {
                    Bank.sql(app.dataSource(), PAY);
                } finally {
                    events.add("finally");
                }
            });
            app.run();
            assertThat(events).containsExactly("start at 0", "start at 2", "finally");
            assertThat(app.queryLong("select count(*) from payment")).isEqualTo(rows);
            assertThat(app.covered(Situation.CRASHED)).isTrue();
        }
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // The ticker ends with its instance.
    void aCrashStopsTheInstancesThreadsAndFailsItsCallers() {
        List<AtomicInteger> tickers = new ArrayList<>();
        try (SimulatedApp app = app("1,crash@1")) {
            AppInstance<DataSource> shop = app.instance("shop", () -> {
                AtomicInteger ticks = new AtomicInteger();
                tickers.add(ticks);
                Executors.newScheduledThreadPool(1).scheduleAtFixedRate(ticks::incrementAndGet, 1, 1, TimeUnit.SECONDS);
                return app.dataSource();
            });
            app.actor("client", () -> {
                Thread.sleep(3_500);
                assertThatThrownBy(() -> shop.run(source -> Bank.sql(source, PAY)))
                        .isInstanceOf(InstanceCrashedException.class);
                assertThatThrownBy(() -> shop.run(source -> Bank.sql(source, "select 1 / 0")))
                        .isInstanceOf(SQLException.class);
                Thread.sleep(5_200);
                assertThat(tickers).map(AtomicInteger::get).containsExactly(3, 5);
            });
            app.run();
            assertThat(tickers.get(0)).hasValue(3);
        }
    }

    @Test
    void aPauseLetsALeaseExpireUnnoticed() {
        try (SimulatedApp app = app("1,pause@1+20000ms")) {
            app.restartable("holder", () -> {
                Bank.sql(app.dataSource(), "select 'the lease is valid'");
                Bank.sql(app.dataSource(), PAY);
            });
            app.actor("successor", () -> {
                Thread.sleep(10_000);
                assertThat(app.queryLong("select count(*) from payment")).isZero();
            });
            app.run();
            assertThat(app.history()).anyMatch(line -> line.matches(" *20\\..*holder-1 +insert.*"));
        }
    }

    @Test
    void codeCanCrashItsOwnInstance() {
        try (SimulatedApp app = app("1")) {
            AppInstance<String> shop = app.instance("shop", () -> "up");
            app.actor(
                    "client",
                    () -> shop.run(service -> {
                        shop.crash(Duration.ofSeconds(1));
                        Bank.sql(app.dataSource(), PAY);
                    }));
            assertThatThrownBy(app::run).hasMessageContainingAll("shop crashes", "Catch this exception");
            assertThat(app.history()).noneMatch(line -> line.contains("insert"));
        }
    }

    @Test
    void aRestartIsRepeatedAfterAnSqlError() {
        try (SimulatedApp app = app("1,drop-connection@1")) {
            AppInstance<String> shop = app.instance("shop", () -> Bank.sql(app.dataSource(), "select 'up'"));
            app.actor("operator", () -> shop.crash(Duration.ZERO)).run();
            assertThat(app.history()).anyMatch(line -> line.contains("fails to start"));
            assertThat(shop.get()).isEqualTo("up");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashReleasesASharedMonitorWithoutRunningFinallyBlocks(boolean method) {
        try (SimulatedApp app = app("1,crash@1")) {
            List<String> events = new ArrayList<>();
            Registry shared = new Registry();
            SimulatedApp.AppCode work = () -> {
                try {
                    Bank.sql(app.dataSource(), PAY);
                } finally {
                    events.add("finally");
                }
            };
            app.restartable("job", () -> shared.lock(method, work));
            app.actor("neighbour", () -> shared.lock(method, () -> Thread.sleep(10)));
            app.run();
            assertThat(app.covered(Situation.CRASHED)).isTrue();
            assertThat(events).hasSize(1);
        }
    }

    /** A library's object that all instances of a JVM share. */
    private static final class Registry {
        void lock(boolean method, SimulatedApp.AppCode work) throws Exception {
            if (method) {
                inMethod(work);
                return;
            }
            synchronized (this) {
                work.run();
            }
        }

        private synchronized void inMethod(SimulatedApp.AppCode work) throws Exception {
            work.run();
        }
    }

    @ParameterizedTest
    @CsvSource({"'1,lose-reply@1', 1", "'1,cold-start,lose-reply@1', 2"})
    void onlyAColdStartCountsTheStatementsOfTheFirstStart(String plan, long rows) {
        assertThat(FaultPlan.parse(plan)).hasToString(plan);
        try (SimulatedApp app = app(plan)) {
            app.instance("shop", () -> Bank.sql(app.dataSource(), PAY));
            app.run();
            assertThat(app.queryLong("select count(*) from payment")).isEqualTo(rows);
        }
    }

    @Test
    void anInvariantThatTheStartEstablishesAppliesAfterIt() {
        try (SimulatedApp app = app("1,cold-start")) {
            app.always("two payments", "select count(*) = 2 from payment");
            app.instance("shop", () -> Bank.sql(app.dataSource(), PAY) + Bank.sql(app.dataSource(), PAY));
            app.actor("third", () -> Bank.sql(app.dataSource(), PAY));
            assertThatThrownBy(app::run).hasMessageContainingAll("'two payments' is violated", "committed for third");
        }
    }

    @Test
    void aStartThatCannotRunAgainFailsTheRun() {
        try (SimulatedApp app = app("1,cold-start,lose-reply@1")) {
            app.instance("shop", () -> Bank.sql(app.dataSource(), "insert into account values (9, 0)"));
            assertThatThrownBy(app::run).hasMessageContainingAll("6 times in a row", "must be able to run again");
        }
    }

    @Test
    void aConditionThatNeverHoldsFailsTheRun() {
        try (SimulatedApp app = app("1").timeLimit(Duration.ofSeconds(30))) {
            app.actor("idle", () -> {}).eventually("paid", "select count(*) = 1 from payment");
            assertThatThrownBy(app::run).hasMessageContaining("'paid' did not come true within 30 simulated seconds");
        }
    }

    @Test
    void aSchemaConflictFailsAStatementAndItsTransaction() {
        try (SimulatedApp app = app("1,schema-conflict@2")) {
            app.actor("payer", () -> {
                try (Connection connection = app.dataSource().getConnection()) {
                    connection.setAutoCommit(false);
                    assertThatThrownBy(() -> Bank.sql(connection, PAY)).hasMessageContaining("OC001");
                    Bank.sql(connection, "commit");
                }
            });
            app.run();
            assertThat(app.history())
                    .anyMatch(line -> line.endsWith("-> ROLLBACK, because the transaction had failed"));
            assertThat(app.covered(Situation.REAL_CONFLICT)).isFalse();
        }
    }
}
