package example;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dsqlsim.apptest.AppFailure;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.SimulatedApp.AppCode;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Each program has a bug on a thread of its own. The bug must fail the run and replay exactly, and its fix must pass. */
@Tag("slow")
@SuppressWarnings("FutureReturnValueIgnored") // These programs hand work over and forget it.
class BackgroundBugsTest {
    private static final String TWICE = "'paid twice' is violated";

    private interface Variants {
        void run(Payer payer) throws Exception;
    }

    /** Pays one invoice. With the bug, a repeated payment has a new key. */
    private record Payer(SimulatedApp app, boolean fixed) {
        void pay() throws SQLException {
            sql(
                    "insert into payment values (?, 'a') on conflict do nothing",
                    fixed ? new UUID(0, 1) : UUID.randomUUID());
        }

        String sql(String sql, Object... values) throws SQLException {
            return Bank.sql(app.dataSource(), sql, values);
        }

        void payIfUnpaid() throws SQLException {
            if (sql("select 1 from payment") == null) {
                sql("insert into payment (invoice) values ('a')");
            }
        }

        void twoActors(AppCode code) {
            app.actor("ann", code).actor("bob", code);
        }
    }

    private static DynamicTest pair(String name, String plan, String expected, Variants program) {
        return dynamicTest(name, () -> {
            Throwable bug = catchThrowable(() -> run(plan, program, false));
            assertThat(bug).as(name).isInstanceOf(AppFailure.class).hasMessageContaining(expected);
            assertThat(catchThrowable(() -> run(plan, program, false))).hasMessage(bug.getMessage());
            run(plan, program, true);
        });
    }

    private static void run(String plan, Variants program, boolean fixed) throws Exception {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse(plan)).schema(Bank.SCHEMA)) {
            app.never("paid twice", "select 1 from payment having count(*) > 1");
            program.run(new Payer(app, fixed));
            app.run();
        }
    }

    /** The actor pays and leaves a task behind that pays again. No actor waits for that task. */
    private static DynamicTest late(String name, Variants handOver) {
        return pair(
                name,
                "1",
                TWICE,
                payer -> payer.app.actor("payer", () -> {
                    payer.pay();
                    handOver.run(payer);
                }));
    }

    private static Runnable task(AppCode code) {
        return () -> {
            try {
                code.run();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        };
    }

    private static TimerTask timerTask(AppCode code) {
        return new TimerTask() {
            @Override
            public void run() {
                task(code).run();
            }
        };
    }

    private static ScheduledExecutorService scheduler() {
        return Executors.newSingleThreadScheduledExecutor();
    }

    /** Schedules the code again until it returns without an exception. */
    private static void retry(ScheduledExecutorService scheduler, AppCode code) {
        Runnable attempt = () -> {
            try {
                code.run();
            } catch (Exception e) {
                retry(scheduler, code);
            }
        };
        scheduler.schedule(attempt, 1, SECONDS);
    }

    private static void payAtFifthCall(Payer payer, AtomicInteger calls) throws SQLException {
        if (calls.incrementAndGet() < 5) {
            throw new IllegalStateException("the gateway is down");
        }
        payer.pay();
    }

    @TestFactory
    Stream<DynamicTest> workThatNoActorWaitsFor() {
        return Stream.of(
                late("common pool", payer -> ForkJoinPool.commonPool().execute(task(payer::pay))),
                late(
                        "task that sleeps often",
                        payer -> CompletableFuture.runAsync(task(() -> {
                            for (int i = 0; i < 5; i++) {
                                Thread.sleep(1_000L << i);
                            }
                            payer.pay();
                        }))),
                late("last of several timer tasks", payer -> {
                    Timer timer = new Timer();
                    IntStream.rangeClosed(1, 3).forEach(i -> timer.schedule(timerTask(() -> {}), i * 1_000L));
                    timer.schedule(timerTask(payer::pay), 4_000);
                }),
                late("periodic task", payer -> scheduler().scheduleWithFixedDelay(task(payer::pay), 5, 5, SECONDS)),
                late("task that schedules its retry", payer -> {
                    AtomicInteger calls = new AtomicInteger();
                    retry(scheduler(), () -> payAtFifthCall(payer, calls));
                }),
                late("task that schedules its next stage", payer -> {
                    ScheduledExecutorService scheduler = scheduler();
                    Runnable first = task(() -> {
                        payer.sql("select 1");
                        scheduler.schedule(task(payer::pay), 2, SECONDS);
                    });
                    scheduler.schedule(first, 1, SECONDS);
                }),
                late("poller that is fed late", payer -> {
                    scheduler().schedule(() -> payer.sql("delete from account"), 5, SECONDS);
                    new Thread(task(() -> {
                                while (payer.sql("select 1 from account") != null) {
                                    Thread.sleep(1_000);
                                }
                                payer.pay();
                            }))
                            .start();
                }),
                pair("retries through an outage", "1,region-loss@1", TWICE, payer -> {
                    Runnable stubborn = task(() -> {
                        for (int paid = 0; paid < 2; Thread.sleep(250)) {
                            try {
                                payer.pay();
                                paid++;
                            } catch (SQLException e) {
                                assertThat(e.getSQLState()).isNotNull();
                            }
                        }
                    });
                    payer.app.actor("payer", () -> new Thread(stubborn).start());
                }));
    }

    /** A fake rejects a call on a thread whose future nobody reads. */
    private static DynamicTest swallowed(String name, Consumer<Runnable> handOver) {
        return pair(
                name,
                "1",
                "the fake was called wrongly",
                payer -> payer.app.actor(
                        "caller",
                        () -> handOver.accept(() -> assertThat(payer.fixed)
                                .as("the fake was called wrongly")
                                .isTrue())));
    }

    @TestFactory
    Stream<DynamicTest> failedAssertionsInFutures() {
        return Stream.of(
                swallowed("executor", work -> Executors.newCachedThreadPool().submit(work)),
                swallowed("periodic task", work -> scheduler().scheduleAtFixedRate(work, 0, 1, SECONDS)),
                swallowed("stage", work -> CompletableFuture.runAsync(() -> {}).thenRun(work)),
                swallowed("fork-join task", work -> ForkJoinPool.commonPool().submit(work)));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> coordination() {
        return Stream.of(
                pair(
                        "parallel stream",
                        "1",
                        TWICE,
                        payer -> payer.app.actor(
                                "payer",
                                () -> IntStream.range(0, 2)
                                        .parallel()
                                        .forEach(i -> task(() -> {
                                                    Thread.sleep(i * 1_000L);
                                                    payer.pay();
                                                })
                                                .run()))),
                pair("semaphore with a permit too many", "1", TWICE, payer -> {
                    Semaphore permits = new Semaphore(payer.fixed ? 1 : 2);
                    payer.twoActors(() -> {
                        permits.acquire();
                        payer.payIfUnpaid();
                        permits.release();
                    });
                }),
                pair("notify wakes one of two", "1", "waits for a notification", BackgroundBugsTest::notifyWaiters),
                pair("signal before await", "1", "ConditionObject", BackgroundBugsTest::signalEarly),
                pair("consumer dies", "1,conflict@1", "uncaught", BackgroundBugsTest::consume),
                pair("lock is not released", "1,conflict@1", "ReentrantLock", BackgroundBugsTest::leakLock),
                pair("task waits for its own pool", "1", "FutureTask", payer -> {
                    ExecutorService pool = Executors.newFixedThreadPool(payer.fixed ? 2 : 1);
                    payer.app.actor(
                            "payer",
                            () -> pool.submit(
                                    () -> pool.submit(task(payer::pay)).get()));
                }),
                pair("pool leaks after OC001", "1,schema-conflict@1", "timed out", BackgroundBugsTest::leakConnection));
    }

    private static void notifyWaiters(Payer payer) {
        Object monitor = new Object();
        AtomicBoolean open = new AtomicBoolean();
        payer.twoActors(() -> {
            synchronized (monitor) {
                while (!open.get()) {
                    monitor.wait();
                }
            }
        });
        payer.app.actor("opener", () -> {
            Thread.sleep(1_000);
            synchronized (monitor) {
                open.set(true);
                if (payer.fixed) {
                    monitor.notifyAll();
                } else {
                    monitor.notify();
                }
            }
        });
    }

    private static void signalEarly(Payer payer) {
        ReentrantLock lock = new ReentrantLock();
        Condition ready = lock.newCondition();
        AtomicBoolean signalled = new AtomicBoolean();
        payer.app.actor(
                "signaller",
                () -> locked(lock, () -> {
                    signalled.set(payer.fixed);
                    ready.signalAll();
                }));
        payer.app.actor("waiter", () -> {
            Thread.sleep(1_000);
            locked(lock, () -> {
                while (!signalled.get()) {
                    ready.await();
                }
            });
        });
    }

    private static void locked(ReentrantLock lock, AppCode code) throws Exception {
        lock.lock();
        try {
            code.run();
        } finally {
            lock.unlock();
        }
    }

    private static void consume(Payer payer) {
        BlockingQueue<Integer> amounts = new ArrayBlockingQueue<>(1);
        new Thread(task(() -> {
                    while (true) {
                        int amount = amounts.take();
                        Bank.transact(
                                payer.fixed ? 2 : 1,
                                each -> Bank.sql(each, "update account set balance = ?", amount),
                                payer.app.dataSource());
                    }
                }))
                .start();
        payer.app.actor("producer", () -> {
            for (int amount = 0; amount < 3; amount++) {
                amounts.put(amount);
            }
        });
    }

    @SuppressWarnings("LockNotBeforeTry") // This is the bug.
    private static void leakLock(Payer payer) {
        ReentrantLock lock = new ReentrantLock();
        ExecutorService pool = Executors.newFixedThreadPool(2);
        Runnable leaky = task(() -> {
            lock.lock();
            payer.pay();
            lock.unlock();
        });
        payer.twoActors(() -> pool.submit(payer.fixed ? task(() -> locked(lock, payer::pay)) : leaky));
    }

    private static void leakConnection(Payer payer) {
        DataSource pool = Bank.pool(payer.app, 1);
        payer.app.actor("reader", () -> {
            Connection connection = pool.getConnection();
            try {
                Bank.sql(connection, "select * from account");
                connection.close();
            } catch (SQLException e) {
                if (payer.fixed) {
                    connection.close();
                }
                Bank.sql(pool, "select * from account");
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> crashesPausesAndClocks() {
        return Stream.of(
                pair(
                        "restart repeats a pool's work",
                        "1,crash-at-commit@1+1000ms",
                        TWICE,
                        payer -> payer.app.restartable(
                                "job",
                                () -> CompletableFuture.runAsync(task(payer::pay))
                                        .join())),
                pair("pause outlasts a time-out", "1,pause@1+20000ms", TWICE, payer -> {
                    CountDownLatch paid = new CountDownLatch(1);
                    payer.app.restartable("leader", () -> {
                        payer.sql("select 1");
                        payer.pay();
                        paid.countDown();
                    });
                    payer.app.actor("standby", () -> {
                        if (!paid.await(10, SECONDS)) {
                            payer.pay();
                        }
                    });
                }),
                pair("references to clocks and generators", "1", TWICE, payer -> {
                    Supplier<Random> generator = Random::new;
                    List<Supplier<Object>> sources = List.of(
                            ZonedDateTime::now,
                            Date::new,
                            System::nanoTime,
                            System::currentTimeMillis,
                            Clock.tick(Clock.systemUTC(), Duration.ofMillis(1))::instant,
                            Instant::now,
                            Math::random,
                            UUID::randomUUID,
                            generator.get()::nextLong);
                    payer.app.actor("payer", () -> {
                        for (Supplier<Object> each : sources) {
                            payer.sql(
                                    "select ?",
                                    CompletableFuture.supplyAsync(each).join().toString());
                        }
                        payer.pay();
                        payer.pay();
                    });
                }));
    }
}
