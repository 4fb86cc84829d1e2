package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads of the application run in virtual time and repeat exactly. Work that the simulation cannot control fails the run. */
@Tag("slow")
@SuppressWarnings("FutureReturnValueIgnored") // Much of this code hands work over and forgets it.
class ThreadsTest {
    private static final String PAYMENTS = "select count(*) from payment";
    private static final ExecutorService STATIC_POOL = Executors.newFixedThreadPool(2);

    interface Program {
        void run(SimulatedApp app) throws Exception;
    }

    /** Reads a balance and writes it back, which is safe only under its monitor. */
    static final class Teller {
        private final SimulatedApp app;

        Teller(SimulatedApp app) {
            this.app = app;
        }

        synchronized void deposit() throws SQLException {
            int balance = Integer.parseInt(Bank.sql(app.dataSource(), "select balance from account where id = 1"));
            Bank.sql(app.dataSource(), "update account set balance = ? where id = 1", balance + 1);
        }
    }

    static final class StartsAThread {
        static {
            new Thread(() -> {}, "flusher").start();
        }

        private StartsAThread() {}

        static void use() {}
    }

    private static List<String> run(String plan, Program program) throws Exception {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse(plan)).schema(Bank.SCHEMA)) {
            program.run(app);
            return app.history();
        }
    }

    /** Runs a program twice, and requires equal histories. */
    private static String repeat(Program program) throws Exception {
        List<String> history = run("3", program);
        assertThat(run("3", program)).isEqualTo(history);
        return String.join("\n", history);
    }

    private static void pay(SimulatedApp app) {
        try {
            Bank.sql(app.dataSource(), "insert into payment (invoice) values ('a')");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aDelayedRetryRunsEvenIfNoActorWaitsForIt() {
        Program program = app -> {
            app.actor("payer", () -> {
                try {
                    pay(app);
                } catch (IllegalStateException e) {
                    CompletableFuture.delayedExecutor(60, TimeUnit.SECONDS).execute(() -> pay(app));
                }
            });
            app.never("paid twice", "select 1 from payment having count(*) > 1").run();
        };
        assertThatThrownBy(() -> run("1,lose-reply@1", program))
                .hasMessageContainingAll("'paid twice' is violated", "  60.", "async-1");
    }

    @Test
    void executorsFuturesTimersAndStreamsRepeat() throws Exception {
        String history = repeat(app -> {
            ExecutorService cached = Executors.newCachedThreadPool();
            app.actor("caller", () -> {
                Callable<Object> payment = Executors.callable(() -> pay(app));
                cached.invokeAll(List.of(payment, payment, payment));
                CompletableFuture.runAsync(() -> pay(app))
                        .thenRunAsync(() -> pay(app))
                        .join();
                IntStream.range(0, 4).parallel().forEach(i -> pay(app));
                STATIC_POOL.submit(payment).get();
                long start = System.nanoTime();
                assertThatThrownBy(new CompletableFuture<>().orTimeout(20, TimeUnit.SECONDS)::join)
                        .hasCauseInstanceOf(TimeoutException.class);
                assertThat(new Semaphore(0).tryAcquire(10, TimeUnit.SECONDS)).isFalse();
                assertThat(Duration.ofNanos(System.nanoTime() - start).toMillis())
                        .isEqualTo(30_000);
                new Timer()
                        .schedule(
                                new TimerTask() {
                                    @Override
                                    public void run() {
                                        pay(app);
                                    }
                                },
                                45_000);
            });
            app.run();
            cached.shutdown();
            assertThat(cached.awaitTermination(1, TimeUnit.SECONDS)).isTrue();
            assertThat(app.queryLong(PAYMENTS)).isEqualTo(11);
        });
        assertThat(history).contains("pool-thread-3", "ForkJoinPool-worker-1", "Timer-1");
    }

    @Test
    void aRunEndsWithTheFirstPollAfterItsLastCommit() throws Exception {
        String history = repeat(app -> {
            ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(3);
            scheduler.scheduleWithFixedDelay(() -> app.query(PAYMENTS), 0, 1, TimeUnit.SECONDS);
            scheduler.submit(() -> {
                while (true) {
                    Bank.sql(app.dataSource(), PAYMENTS);
                    Thread.sleep(10_000);
                }
            });
            app.actor(
                    "caller",
                    () -> scheduler.submit(() -> {
                        Thread.sleep(25_000);
                        pay(app);
                        return null;
                    }));
            app.run();
            assertThat(app.queryLong(PAYMENTS)).isEqualTo(1);
        });
        assertThat(history).contains("  25.", "  30.").doesNotContain("  40.");
    }

    @Test
    void monitorsAndLocksExcludeAcrossDatabaseCalls() throws Exception {
        repeat(app -> {
            Teller teller = new Teller(app);
            ReentrantLock lock = new ReentrantLock();
            for (String name : List.of("ann", "bob", "cy")) {
                app.actor(name, () -> {
                    teller.deposit();
                    synchronized (teller) {
                        teller.deposit();
                    }
                    lock.lock();
                    try {
                        Bank.sql(app.dataSource(), "update account set balance = balance + 1 where id = 2");
                    } finally {
                        lock.unlock();
                    }
                });
            }
            app.run();
            assertThat(app.query("select balance from account order by id"))
                    .containsExactly(List.of("56"), List.of("53"));
        });
    }

    @Test
    void theTestItselfMayWaitJoinAndBlock() throws Exception {
        repeat(app -> {
            Teller teller = new Teller(app);
            List<String> events = new ArrayList<>();
            Thread worker = new Thread() {
                @Override
                public void run() {
                    try {
                        teller.deposit();
                        sleep(3_000);
                        synchronized (events) {
                            events.add("deposited");
                            events.notifyAll();
                        }
                        sleep(Long.MAX_VALUE);
                    } catch (InterruptedException e) {
                        events.add("interrupted");
                    } catch (SQLException e) {
                        throw new AssertionError(e);
                    }
                }
            };
            worker.start();
            Thread.sleep(1);
            teller.deposit();
            synchronized (events) {
                while (events.isEmpty()) {
                    events.wait();
                }
            }
            worker.join(1_000);
            assertThat(worker.isAlive()).isTrue();
            worker.interrupt();
            worker.join();
            assertThat(events).containsExactly("deposited", "interrupted");
            assertThat(System.nanoTime()).isBetween(4_000_000_000L, 5_000_000_000L);
            assertThat(app.queryLong("select balance from account where id = 1"))
                    .isEqualTo(52);
        });
    }

    @Test
    void theTestMayComputeInParallelBeforeItDefinesTheSchema() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1"))) {
            int sum = IntStream.range(0, 100).parallel().sum();
            String schema = CompletableFuture.supplyAsync(() -> Bank.SCHEMA).join();
            app.schema(schema).actor("payer", () -> pay(app)).run();
            assertThat(app.queryLong(PAYMENTS) + sum).isEqualTo(4_951);
        }
    }

    @Test
    void virtualThreadsAreActors() throws Exception {
        repeat(app -> {
            ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor();
            app.actor("caller", () -> virtual.execute(() -> pay(app))).run();
            assertThat(app.queryLong(PAYMENTS)).isEqualTo(1);
        });
    }

    @Test
    void aVirtualThreadInheritsThreadLocalsOnlyIfItsBuilderSaysSo() throws Exception {
        repeat(app -> {
            InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
            List<String> seen = new ArrayList<>();
            Runnable read = () -> seen.add(tenant.get());
            app.actor("caller", () -> {
                        pay(app);
                        tenant.set("a");
                        Thread.Builder isolated = Thread.ofVirtual().inheritInheritableThreadLocals(false);
                        Thread.ofVirtual().start(read).join();
                        isolated.start(read).join();
                        Executors.newThreadPerTaskExecutor(isolated.factory())
                                .submit(read)
                                .get();
                    })
                    .run();
            assertThat(seen).containsExactly("a", null, null);
        });
    }

    @Test
    void aDeadlockShowsWhereEachThreadWaits() {
        Program program = app -> {
            Object monitor = new Object();
            ReentrantLock lock = new ReentrantLock();
            CountDownLatch locked = new CountDownLatch(2);
            ExecutorService pool = Executors.newFixedThreadPool(2);
            pool.submit(() -> {
                synchronized (monitor) {
                    locked.countDown();
                    locked.await();
                    lock.lockInterruptibly();
                    return null;
                }
            });
            pool.submit(() -> {
                lock.lockInterruptibly();
                locked.countDown();
                locked.await();
                synchronized (monitor) {
                    return null;
                }
            });
            app.actor("idle", () -> {}).run();
        };
        assertThatThrownBy(() -> run("1", program))
                .hasMessageContainingAll(
                        "deadlock between 'pool-thread-1' and 'pool-thread-2'",
                        "ThreadsTest.java",
                        "waits for a monitor (java.lang.Object), held by 'pool-thread-1'",
                        "held by 'pool-thread-2'");
    }

    @Test
    void anUncaughtExceptionIsShownAndAnUncaughtErrorFails() throws Exception {
        assertThat(run("1", app -> throwOnThread(app, () -> Integer.valueOf("x"))))
                .anyMatch(line -> line.contains("ends with an uncaught java.lang.NumberFormatException"));
        assertThatThrownBy(() ->
                        run("1", app -> throwOnThread(app, () -> assertThat(1).isZero())))
                .hasMessageContaining("The thread 'worker-1' threw");
    }

    private static void throwOnThread(SimulatedApp app, Runnable work) {
        Thread thread = new Thread(work, "worker");
        thread.setUncaughtExceptionHandler((failed, thrown) -> {});
        app.actor("caller", thread::start).run();
    }

    @Test
    void workForAThreadOutsideTheRunFailsIt() throws Exception {
        ScheduledExecutorService outside = Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "old"));
        try {
            outside.submit(() -> {}).get();
            outside.schedule(() -> {}, 1, TimeUnit.HOURS); // A later task then wakes no thread.
            assertThatThrownBy(() -> run(
                            "1",
                            app -> app.actor("caller", () -> outside.schedule(() -> {}, 9_000, TimeUnit.DAYS))
                                    .run()))
                    .hasMessageContainingAll("'caller' hands work to the thread 'old'", "inside the test method");
        } finally {
            outside.shutdownNow();
        }
    }

    @Test
    void aThreadOutsideTheRunMayNotUseTheDatabase() throws Exception {
        ExecutorService outside = Executors.newSingleThreadExecutor(task -> new Thread(task, "old"));
        try {
            outside.submit(() -> {}).get();
            assertThatThrownBy(() -> run("1", app -> {
                        outside.submit(() -> assertThatThrownBy(() -> pay(app))).get();
                        app.actor("idle", () -> {}).run();
                    }))
                    .hasMessageContaining("The thread 'old' uses the simulated database");
        } finally {
            outside.shutdownNow();
        }
    }

    @Test
    void aThreadFromAClassInitializerFailsTheRun() {
        assertThatThrownBy(() ->
                        run("1", app -> app.actor("user", StartsAThread::use).run()))
                .hasMessageContainingAll("starts the thread 'flusher'", "once per JVM");
    }

    @Test
    void aDatabaseCallUnderALockOfTheJdkFailsTheRun() {
        Program program = app -> {
            Map<String, Boolean> cache = new ConcurrentHashMap<>();
            for (String name : List.of("ann", "bob")) {
                app.actor(
                        name,
                        () -> cache.computeIfAbsent("key", key -> {
                            IntStream.range(0, 5).forEach(i -> pay(app));
                            return true;
                        }));
            }
            app.run();
        };
        assertThatThrownBy(() -> run("1", program))
                .hasMessageContainingAll("ConcurrentHashMap.computeIfAbsent", "Move the call out");
    }
}
