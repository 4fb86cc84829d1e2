package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.SimulatedApp.AppCode;
import dsqlsim.apptest.control.Actor;
import dsqlsim.kernel.Simulation;
import java.io.Serializable;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Time and randomness are virtual, and code that escapes is named. */
@Tag("slow")
@SuppressWarnings({"JavaUtilDate", "JavaTimeDefaultTimeZone"}) // These are the clocks under test.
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
    void anIdleClusterSkipsMostOfItsEvents() {
        List<Long> fired = new ArrayList<>();
        run("1", () -> {
            Simulation simulation =
                    Actor.current().scheduler().cluster().run().world().simulation();
            for (int millis : new int[] {8_000, 1_000, 1_000, 18_000}) {
                long before = simulation.fired();
                Thread.sleep(millis);
                fired.add((simulation.fired() - before) * 1_000 / millis);
            }
        });
        assertThat(fired.get(3)).as("events per second, of %s", fired).isLessThan(fired.get(2) / 4);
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
            Supplier<Random> plain = Random::new;
            Supplier<SecureRandom> secure = SecureRandom::new;
            Supplier<SplittableRandom> splittable = SplittableRandom::new;
            draws.add(List.of(
                    plain.get().nextLong(),
                    secure.get().nextLong(),
                    splittable.get().nextLong(),
                    new Random() {}.nextLong(),
                    SecureRandom.getInstanceStrong().nextLong(),
                    RandomGenerator.of("L64X128MixRandom").nextLong(),
                    ThreadLocalRandom.current().longs().findFirst().orElseThrow(),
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
            Thread.class.getMethod("sleep", long.class).invoke(null, 300L); // Real time for the cleaner.
            app.actor("reader", () -> Bank.sql(app.dataSource(), "select 1")).run();
        }
    }

    @Test
    void methodReferencesReachNoRealClock() {
        run("1", () -> {
            Supplier<LocalDateTime> local = LocalDateTime::now;
            Function<ZoneId, LocalDate> zoned = LocalDate::now;
            Supplier<Date> date = Date::new;
            Supplier<GregorianCalendar> calendar = GregorianCalendar::new;
            LongSupplier serializable = (LongSupplier & Serializable) System::currentTimeMillis;
            Thread.sleep(20_000);
            assertThat(zoned.apply(ZoneOffset.UTC)).isEqualTo("2026-01-01");
            assertThat(List.of(
                            local.get().atZone(ZoneId.systemDefault()).toInstant(),
                            date.get().toInstant(),
                            calendar.get().toInstant(),
                            Calendar.getInstance(Locale.US).toInstant(),
                            Clock.tickSeconds(ZoneOffset.UTC).instant(),
                            Instant.ofEpochMilli(serializable.getAsLong())))
                    .allMatch(each -> each.toString().startsWith("2026-01-01T00:00:20"));
        });
    }

    @Test
    void aRealSleepIsNamed() {
        AppCode hidden = () -> Thread.class.getMethod("sleep", long.class).invoke(null, 20_000L);
        assertThatThrownBy(() -> run("1", hidden)).hasMessageContaining("sleeps in real time");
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
