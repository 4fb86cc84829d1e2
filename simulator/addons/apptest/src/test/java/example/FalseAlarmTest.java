package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.apptest.AppInstance;
import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.SimulatedApp;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.batch.core.scope.context.SynchronizationManagerSupport;

/** Common behaviour of libraries does not fail a correct application. */
@Tag("slow")
class FalseAlarmTest {
    /** Like MySQL's driver, it starts a thread when it is loaded. A resource of the tests lists it as a service. */
    public static final class UnusedDriver extends org.postgresql.Driver {
        static final Thread CLEANER = new Thread(() -> {}, "cleaner");

        static {
            CLEANER.start();
        }
    }

    static class NestedLocks {
        private static final Object OUTER = new Object();
        private static final Object INNER = new Object();

        @DsqlTest(faults = FaultType.CRASH, runs = 2)
        void crashes(SimulatedApp app) {
            app.restartable("job", () -> {
                synchronized (OUTER) {
                    synchronized (INNER) {
                        Bank.sql(app.dataSource(), "select 1");
                    }
                }
            });
            app.run();
        }
    }

    /** Like many libraries, it guards a registry with a static lock. */
    static class LockedRegistry {
        private static final ReentrantLock LOCK = new ReentrantLock();

        static String register(SimulatedApp app) throws SQLException {
            LOCK.lock();
            try {
                return Bank.sql(app.dataSource(), "select 'registered'");
            } finally {
                LOCK.unlock();
            }
        }

        @DsqlTest(faults = FaultType.CRASH, runs = 3)
        void twoProcesses(SimulatedApp app) {
            app.restartable("one", () -> register(app))
                    .restartable("two", () -> register(app))
                    .run();
        }

        /** The second thread crashes in the lock's queue. */
        @DsqlTest(faults = FaultType.CRASH, runs = 3)
        @SuppressWarnings("FutureReturnValueIgnored") // The run waits for the task.
        void twoThreads(SimulatedApp app) {
            app.restartable("one", () -> {
                Executors.newSingleThreadExecutor().submit(() -> register(app));
                register(app);
            });
            app.run();
        }
    }

    /** Each step registers itself in a static field, and a crash leaves the entry behind. */
    static class StepRegistries {
        private static final SynchronizationManagerSupport BATCH = new SynchronizationManagerSupport() {};
        private static final List<String> OTHER = new ArrayList<>();

        private static void step(SimulatedApp app, List<String> running) throws SQLException {
            assertThat(running).isEmpty();
            running.add("step");
            Bank.sql(app.dataSource(), "select 1");
            running.clear();
        }

        @DsqlTest(faults = FaultType.CRASH, runs = 3)
        void springBatch(SimulatedApp app) {
            app.restartable("job", () -> step(app, BATCH.running)).run();
        }

        /** Only a later run finds the entry, because the restart does not run the step. */
        @DsqlTest(faults = FaultType.CRASH, runs = 3)
        void unknownLibrary(SimulatedApp app) {
            AtomicInteger starts = new AtomicInteger();
            app.restartable("job", () -> {
                if (starts.incrementAndGet() == 1) {
                    step(app, OTHER);
                }
            });
            app.run();
        }
    }

    @Test
    void staticStateOfACrashIsSeparatedOrNamed() {
        assertThat(Outcomes.of(StepRegistries.class, "springBatch")).contains("passed 3 runs");
        assertThat(Outcomes.of(StepRegistries.class, "unknownLibrary"))
                .contains("FAILED", "An earlier run has left state behind");
    }

    /** Quartz's automatic instance id is the host name and the time, which is equal for instances that start together. */
    @Test
    void eachInstanceHasItsOwnHostName() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1,cold-start"))) {
            Callable<String> host = () -> InetAddress.getLocalHost().getHostName();
            List<AppInstance<String>> nodes = List.of(app.instance("east", host), app.instance("west", host));
            app.run();
            assertThat(nodes).map(AppInstance::get).containsExactly("east.localhost", "west.localhost");
        }
    }

    @Test
    void aCrashFreesTheLockOfALibrary() {
        assertThat(Outcomes.of(LockedRegistry.class, "twoProcesses")).contains("passed", "2 of 2 single faults");
        assertThat(Outcomes.of(LockedRegistry.class, "twoThreads")).contains("passed", "Discarded runs");
    }

    @Test
    void aCrashDoesNotFreeTheLockOfAFake() {
        ReentrantLock lock = new ReentrantLock();
        class LockService {
            void acquire() {
                lock.lock();
            }
        }
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1,crash@1"))) {
            app.restartable("job", () -> {
                new LockService().acquire();
                Bank.sql(app.dataSource(), "select 1");
            });
            assertThatThrownBy(app::run).hasMessageContaining("which has crashed");
        }
    }

    @Test
    void anUnusedDriverIsLoadedOutsideTheRun() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1"))) {
            app.actor("reader", () -> {
                try (Connection connection = DriverManager.getConnection(app.jdbcUrl())) {
                    assertThat(Bank.sql(connection, "select 1")).isEqualTo("1");
                }
                assertThat(UnusedDriver.CLEANER.getState()).isNotEqualTo(Thread.State.NEW);
            });
            app.run();
        }
    }

    /** Hibernate logs a failed query for metadata, and then throws an exception without a cause. */
    @Test
    void aRestartThatAFaultHasStruckIsRepeated() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1,drop-connection@1"))) {
            AppInstance<String> shop = app.instance("shop", () -> {
                try {
                    return Bank.sql(app.dataSource(), "select 'up'");
                } catch (SQLException e) {
                    throw new IllegalStateException("the dialect is unknown");
                }
            });
            app.actor("operator", () -> shop.crash(Duration.ZERO)).run();
            assertThat(app.history()).anyMatch(line -> line.contains("the dialect is unknown"));
            assertThat(shop.get()).isEqualTo("up");
        }
    }

    @Test
    void aCrashInsideTwoSharedMonitorsIsCounted() {
        assertThat(Outcomes.of(NestedLocks.class, "crashes"))
                .contains("passed", "0 of 1 single faults", "Discarded runs");
    }
}
