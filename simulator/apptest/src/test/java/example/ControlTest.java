package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.SimulatedApp.AppCode;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Time and randomness are virtual, and code that escapes is named. */
@Tag("slow")
class ControlTest {
    private static List<String> run(String plan, AppCode... actors) {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse(plan)).schema(Bank.SCHEMA)) {
            for (int i = 0; i < actors.length; i++) {
                app.actor("actor-" + i, actors[i]);
            }
            app.timeLimit(Duration.ofSeconds(30)).run();
            return app.history();
        }
    }

    private static Connection connect(SimulatedApp app) throws SQLException {
        return app.dataSource().getConnection();
    }

    @Test
    void sleepsMoveAllClocks() {
        Clock early = Clock.systemUTC();
        run("1", () -> {
            Supplier<Instant> reference = Instant::now;
            long start = System.nanoTime();
            Thread.sleep(5_000);
            TimeUnit.SECONDS.sleep(7);
            assertThat(System.nanoTime() - start).isEqualTo(12_000_000_000L);
            assertThat(List.of(
                            Instant.now(),
                            reference.get(),
                            early.instant(),
                            Instant.ofEpochMilli(System.currentTimeMillis()),
                            LocalDateTime.now(ZoneOffset.UTC).toInstant(ZoneOffset.UTC)))
                    .allMatch(each -> each.toString().startsWith("2026-01-01T00:00:12"));
            while (System.nanoTime() - start < 12_010_000_000L) {
                Thread.onSpinWait();
            }
        });
    }

    @Test
    void randomNumbersFollowTheSeed() {
        List<List<Object>> draws = new ArrayList<>();
        AppCode draw = () -> {
            IntSupplier bound = ThreadLocalRandom.current()::nextInt;
            draws.add(List.of(
                    UUID.randomUUID(),
                    Math.random(),
                    new Random().nextLong(),
                    new SecureRandom().nextLong(),
                    new SplittableRandom().nextLong(),
                    bound.getAsInt(),
                    ThreadLocalRandom.current().nextLong(1, 1L << 60)));
            assertThat(new Random(42).nextInt()).isEqualTo(-1170105035);
        };
        run("1", draw);
        run("1", draw);
        run("2", draw);
        assertThat(draws.get(0)).isEqualTo(draws.get(1)).doesNotContainAnyElementsOf(draws.get(2));
    }

    @Test
    void aQueryTimeOutIsVirtual() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1")).schema(Bank.SCHEMA)) {
            app.actor("reader", () -> {
                try (Connection connection = connect(app);
                        Statement statement = connection.createStatement()) {
                    statement.setQueryTimeout(3);
                    long start = System.nanoTime();
                    assertThatThrownBy(() -> statement.execute("select pg_sleep(20)"))
                            .hasMessageContaining("canceling statement");
                    assertThat(System.nanoTime() - start).isBetween(3_000_000_000L, 3_200_000_000L);
                    assertThat(connection.isValid(1)).isTrue();
                }
            });
            app.run();
        }
    }

    @Test
    void theDriverMayCloseALeakedConnection() throws Exception {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1")).schema(Bank.SCHEMA)) {
            assertThat(connect(app).isValid(1)).isTrue();
            System.gc();
            assertThat(new Semaphore(0).tryAcquire(300, TimeUnit.MILLISECONDS)).isFalse(); // Real time for the cleaner.
            app.actor("reader", () -> Bank.sql(app.dataSource(), "select 1")).run();
        }
    }

    @Test
    void aLockHeldAcrossAPauseIsNamed() {
        Object lock = new Object();
        AppCode locked = () -> {
            synchronized (lock) {
                Thread.sleep(1_000);
            }
        };
        assertThatThrownBy(() -> run("1", locked, locked))
                .hasMessageContainingAll("waits for a lock", "ControlTest.java", "its own instance");
    }

    @Test
    void anExhaustedPoolIsNamed() {
        Semaphore pool = new Semaphore(1);
        AppCode borrow = () -> {
            assertThat(pool.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
            Thread.sleep(1_000);
            pool.release();
        };
        assertThatThrownBy(() -> run("1", borrow, borrow)).hasMessageContainingAll("exhausted pool", "app.dataSource");
    }

    @Test
    void aRealSleepIsNamed() {
        AppCode hidden = () -> Thread.class.getMethod("sleep", long.class).invoke(null, 20_000L);
        assertThatThrownBy(() -> run("1", hidden)).hasMessageContaining("sleeps in real time");
    }

    @Test
    void anotherThreadFailsTheRunEvenIfTheErrorIsSwallowed() {
        AppCode async = () ->
                assertThatThrownBy(() -> CompletableFuture.runAsync(() -> {}).join());
        assertThatThrownBy(() -> run("1", async)).hasMessageContainingAll("CompletableFuture.runAsync", "app.actor");

        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1")).schema(Bank.SCHEMA)) {
            ExecutorService adder = Executors.newSingleThreadExecutor(task -> new Thread(task, "adder"));
            CompletableFuture.runAsync(() -> assertThatThrownBy(() -> connect(app)), adder)
                    .join();
            adder.shutdown();
            app.actor("idle", () -> {});
            assertThatThrownBy(app::run).hasMessageContaining("The thread 'adder'");
        }
    }

    @Test
    void backgroundWorkThatTheTestStartsIsNamed() {
        class Flusher extends Thread {}
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1")).schema(Bank.SCHEMA)) {
            assertThatThrownBy(() -> new Flusher().start()).hasMessageContaining("Thread.start");
            app.actor("idle", () -> {});
            assertThatThrownBy(app::run).hasMessageContaining("The test hands work to another thread");
        }
    }

    @Test
    void anActorThatNeverEndsIsNamed() {
        AppCode forever = () -> {
            while (true) {
                Thread.sleep(1_000);
            }
        };
        assertThatThrownBy(() -> run("1", forever))
                .hasMessageContainingAll(
                        "did not finish within 30 simulated seconds", "'actor-0' at example.ControlTest");
    }
}
