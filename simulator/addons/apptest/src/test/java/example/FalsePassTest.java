package example;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dsqlsim.apptest.AppInstance;
import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import dsqlsim.vocabulary.Warning;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search finds bugs in start code, races with slow timers, and swallowed refusals. The nested class fails on purpose. */
@Tag("slow")
class FalsePassTest {
    private static final String MET_TIMERS = "met timers";

    @SuppressWarnings("FutureReturnValueIgnored") // Timers end with their instance.
    static class Programs {
        private static final String ONE_PAYMENT = "select count(*) <= 1 from payment";
        private static final String PAY = "insert into payment (invoice) values ('a')";
        private static final String EXPIRE =
                "update hold set expired = true where not expired and id not in (select hold from ticket)";
        private static final String BUY = "insert into ticket select id from hold where not expired";

        private static void quietly(DataSource source, String sql) {
            try {
                Bank.sql(source, sql);
            } catch (SQLException e) {
                // The application logs the error, and tries again later.
            }
        }

        @DsqlTest(faults = FaultType.LOSE_REPLY, runs = 5)
        void paysAtEachStart(SimulatedApp app) {
            app.schema(Bank.SCHEMA).always("one payment", ONE_PAYMENT);
            app.instance("shop", () -> Bank.sql(app.dataSource(), PAY));
            app.run();
        }

        @DsqlTest(
                faults = {},
                runs = 10)
        void replicasSeedTogether(SimulatedApp app) {
            app.schema(Bank.SCHEMA).always("one payment", ONE_PAYMENT);
            for (String name : new String[] {"one", "two"}) {
                app.instance(
                        name,
                        () -> Bank.sql(
                                app.dataSource(),
                                "insert into payment (invoice) select 'a' where not exists (select from payment)"));
            }
            app.run();
        }

        private static void holds(SimulatedApp app) {
            app.schema("create table hold (id int primary key, expired boolean); insert into hold values (1, false);"
                    + "create table ticket (hold int primary key)");
            app.never("a ticket of an expired hold", "select id from hold join ticket on hold = id where expired");
        }

        private static void expiry(SimulatedApp app, int periodSeconds, String expire, String buy) {
            holds(app);
            AppInstance<DataSource> shop = app.instance("shop", () -> {
                Executors.newSingleThreadScheduledExecutor()
                        .scheduleWithFixedDelay(
                                () -> quietly(app.dataSource(), expire), periodSeconds, periodSeconds, SECONDS);
                return app.dataSource();
            });
            app.actor("customer", () -> shop.run(source -> quietly(source, buy)))
                    .run();
        }

        /** The first run ends before this timer has fired. */
        @DsqlTest(
                faults = {},
                runs = 10)
        void meetsASlowTimer(SimulatedApp app) {
            expiry(app, 400, EXPIRE, BUY);
        }

        @DsqlTest(
                faults = {},
                runs = 10)
        void meetsATimerThatWaitsForOldRows(SimulatedApp app) {
            expiry(app, 20, EXPIRE + " and now() > '2026-01-01 00:01:30+00'", BUY);
        }

        /** The timer checks and acts in two transactions, and only the first customer gives it work. */
        @DsqlTest(
                faults = {},
                runs = 30)
        void meetsASleepingLoop(SimulatedApp app) {
            holds(app);
            Executors.newSingleThreadExecutor().submit(() -> {
                while (true) {
                    Thread.sleep(100_000);
                    if (Bank.sql(app.dataSource(), "select count(*) from ticket")
                            .equals("0")) {
                        Bank.sql(app.dataSource(), "update hold set expired = true");
                    }
                }
            });
            app.actor("reader", () -> Bank.sql(app.dataSource(), "select 1"));
            app.actor("customer", () -> quietly(app.dataSource(), BUY + " for update"))
                    .run();
        }

        @DsqlTest(
                faults = {},
                runs = 5)
        void locksTheHold(SimulatedApp app) {
            expiry(app, 120, EXPIRE, BUY + " for update");
        }

        @DsqlTest(
                faults = {},
                runs = 3,
                lateStarts = false)
        void staysOnTime(SimulatedApp app) {
            expiry(app, 120, EXPIRE, BUY);
        }

        @DsqlTest(replay = "2,cold-start,late-start@0:1:1")
        void replaysAMeeting(SimulatedApp app) {
            expiry(app, 120, EXPIRE, BUY);
        }

        @DsqlTest(runs = 2)
        void swallowsARefusal(SimulatedApp app) {
            app.schema(Bank.SCHEMA)
                    .actor("cleaner", () -> quietly(app.dataSource(), "truncate payment"))
                    .run();
        }

        @DsqlTest(runs = 1)
        void swallowsARefusalInAConstructor(SimulatedApp app) {
            quietly(app.schema(Bank.SCHEMA).dataSource(), "truncate payment");
            app.actor("reader", () -> Bank.sql(app.dataSource(), "select 1")).run();
        }

        @DsqlTest(runs = 1)
        void swallowsARefusalAtShutdown(SimulatedApp app) {
            app.schema(Bank.SCHEMA)
                    .<AutoCloseable>instance("shop", () -> () -> quietly(app.dataSource(), "truncate payment"));
            app.actor("reader", () -> Bank.sql(app.dataSource(), "select 1")).run();
        }

        @DsqlTest(runs = 1)
        void onlyInspectsTheServer(SimulatedApp app) {
            app.schema(Bank.SCHEMA).instance("shop", () -> Bank.sql(app.dataSource(), "select version()"));
            app.actor("customer", () -> {}).run();
        }

        @DsqlTest(replay = "1,lose-reply@9")
        void replaysAStalePlan(SimulatedApp app) {
            Bank.payment(app, false);
        }

        @DsqlTest(replay = "1,conflict@1")
        @MustCover(Situation.UNKNOWN_COMMITTED)
        void replaysWithoutItsSituation(SimulatedApp app) {
            Bank.payment(app, true);
        }

        @DsqlTest(
                faults = {},
                runs = 1)
        void hasANightlyTimer(SimulatedApp app) {
            expiry(app, 86_400, EXPIRE, BUY);
        }

        /** It commits twelve times, either to the same row or to a new one. */
        private static void ticks(SimulatedApp app, String write) {
            app.schema("create table tick (id int primary key, n int); insert into tick values (0, 0)");
            Executors.newSingleThreadExecutor().submit(() -> {
                try (Connection connection = app.dataSource().getConnection()) {
                    connection.setAutoCommit(false);
                    for (int tick = 1; tick <= 12; tick++) {
                        Bank.sql(connection, write.formatted(tick));
                        connection.commit();
                    }
                }
                return null;
            });
            app.actor("reader", () -> {}).run();
        }

        @DsqlTest(
                faults = {FaultType.CONFLICT, FaultType.DROP_CONNECTION},
                runs = 1)
        void hasAHeartbeat(SimulatedApp app) {
            ticks(app, "update tick set n = %d");
        }

        @DsqlTest(
                faults = {FaultType.CONFLICT, FaultType.DROP_CONNECTION},
                runs = 1)
        void hasAWorker(SimulatedApp app) {
            ticks(app, "insert into tick values (%d, 0)");
        }

        @DsqlTest(runs = 1)
        void expectsARefusal(SimulatedApp app) {
            app.schema(Bank.SCHEMA).tolerate("0A000").actor("cleaner", () -> {
                quietly(app.dataSource(), "truncate payment");
                quietly(app.dataSource(), "delete from payment");
            });
            app.run();
        }

        @DsqlTest(runs = 1_000_000, seconds = 1)
        void hasABudget(SimulatedApp app) {
            Bank.payment(app, true);
        }

        @DsqlTest(runs = 1)
        void losesItsWorker(SimulatedApp app) {
            app.schema(Bank.SCHEMA).timeLimit(Duration.ofMinutes(3));
            app.instance("shop", () -> {
                HikariDataSource pool = new HikariDataSource();
                pool.setJdbcUrl(app.jdbcUrl());
                Bank.sql(pool, "select 'up'");
                Thread worker = new Thread(() -> Integer.parseInt("x"), "worker");
                worker.start();
                return pool;
            });
            app.eventually("paid", "select count(*) = 1 from payment").run();
        }
    }

    private static String outcome(String method) {
        return Outcomes.of(Programs.class, method);
    }

    @ParameterizedTest
    @ValueSource(strings = {"paysAtEachStart", "replicasSeedTogether"})
    void findsBugsInStartCode(String method) {
        String outcome = outcome(method);

        assertThat(outcome).contains("'one payment' is violated", ",cold-start");
        assertThat(outcome.lines()).noneMatch(Warning::isSentence);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"meetsASlowTimer", "meetsATimerThatWaitsForOldRows", "meetsASleepingLoop", "replaysAMeeting"})
    void findsRacesWithTimers(String method) {
        String outcome = outcome(method);

        assertThat(outcome)
                .contains("'a ticket of an expired hold' is violated", ",late-start@", "@DsqlTest(replay = \"");
        assertThat(outcome.lines()).noneMatch(Warning::isSentence);
    }

    @Test
    void aPassSaysWhetherRequestsMetTimers() {
        assertThat(outcome("locksTheHold")).contains("passed 5 runs", "Requests " + MET_TIMERS + " in 1 of 1 orders");
        assertThat(outcome("staysOnTime")).contains("passed 3 runs").doesNotContain(MET_TIMERS);
    }

    @Test
    void aSwallowedRefusalFailsUnlessItIsExpected() {
        assertThat(outcome("swallowsARefusal")).contains("FAILED", "swallowed", "app.allow(\"truncate\")");
        assertThat(outcome("expectsARefusal")).contains("passed", "a refusal was tolerated", "rule 'truncate'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"swallowsARefusalInAConstructor", "swallowsARefusalAtShutdown"})
    void aRefusalOutsideTheActorsFails(String method) {
        assertThat(outcome(method)).contains("FAILED", "swallowed", "app.allow(\"truncate\")");
    }

    @Test
    void aTestThatTestsNothingFailsOrSaysSo() {
        assertThat(outcome("onlyInspectsTheServer")).contains("FAILED", "No actor sent SQL");
        assertThat(outcome("replaysAStalePlan")).contains("FAILED", "No fault of the plan 1,lose-reply@9 struck");
        assertThat(outcome("replaysWithoutItsSituation")).contains("FAILED", "must cover [UNKNOWN_COMMITTED]");
        assertThat(outcome("hasANightlyTimer")).contains("passed", "a timer was due after more than 65 minutes");
    }

    /** Both drop the connection at four writes and four COMMITs, and at no BEGIN. */
    @Test
    void onlyTheCommitsOfAHeartbeatAreSampled() {
        assertThat(outcome("hasAHeartbeat")).contains("0 of 12 single faults").doesNotContain("BEGIN");
        assertThat(outcome("hasAWorker")).contains("0 of 20 single faults");
    }

    @Test
    void aBudgetWithAUnitIsRejected() {
        System.setProperty("dsqlsim.seconds", "60s");
        try {
            assertThat(outcome("staysOnTime")).contains("-Ddsqlsim.seconds must be a whole number, but it is '60s'");
        } finally {
            System.clearProperty("dsqlsim.seconds");
        }
    }

    @Test
    void aLongReportKeepsItsFaults() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1,drop-connection@15"))) {
            app.schema(Bank.SCHEMA).actor("reader", () -> {
                for (int i = 0; i < 70; i++) {
                    Programs.quietly(app.dataSource(), "select 1");
                }
                throw new IllegalStateException("gives up");
            });
            assertThatThrownBy(app::run).hasMessageContainingAll("around these faults", "is dropped");
        }
    }

    @Test
    void aBudgetEndsTheSearch() {
        assertThat(outcome("hasABudget"))
                .contains("passed", "single faults", "The time budget of 1 s ended the search");
    }

    @Test
    void aReportStartsWithTheUncaughtExceptionAndFoldsHousekeeping() {
        assertThat(outcome("losesItsWorker"))
                .startsWith("FAILED: The thread 'shop/worker-1' ended with an uncaught java.lang.NumberFormatException")
                .contains("'paid' did not come true", "select 'up'", "Lines of pool housekeeping")
                .doesNotContain("(empty statement)", "adder");
    }
}
