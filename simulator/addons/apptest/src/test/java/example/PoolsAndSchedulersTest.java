package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** HikariCP, db-scheduler and ShedLock run unchanged. */
@Tag("slow")
class PoolsAndSchedulersTest {
    private static final String SCHEMA = Bank.SCHEMA + """
            create table scheduled_tasks (
              task_name text not null, task_instance text not null, task_data bytea, execution_time timestamptz not null,
              picked boolean not null, picked_by text, last_success timestamptz, last_failure timestamptz,
              consecutive_failures int, last_heartbeat timestamptz, version bigint not null, priority smallint,
              primary key (task_name, task_instance));
            create table shedlock (
              name varchar(64) primary key, lock_until timestamp not null, locked_at timestamp not null,
              locked_by varchar(255) not null);
            """;

    @DsqlTest(runs = 20)
    @Tag("long")
    @MustCover({Situation.CONNECTION_BROKEN, Situation.UNKNOWN_COMMITTED})
    void hikariReplacesBrokenConnectionsWhileItIsExhausted(SimulatedApp app) {
        Bank.pooledPayments(app);
    }

    @Test
    void aPoolTimeOutIsVirtualAndRepeats() {
        List<List<String>> histories = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1")).schema(Bank.SCHEMA)) {
                DataSource pool = Bank.pool(app, 1);
                app.actor("greedy", () -> {
                    try (Connection held = pool.getConnection()) {
                        Bank.sql(held, "select 1");
                        Bank.sql(pool, "select 2");
                    }
                });
                assertThatThrownBy(app::run).hasMessageContaining("request timed out after 30000ms");
                histories.add(app.history());
            }
        }
        assertThat(histories.get(0)).isEqualTo(histories.get(1));
    }

    /** Two schedulers share three tasks. Each task must run, although its scheduler may crash. */
    @Tag("long")
    @DsqlTest(
            runs = 10,
            maxFaults = 1,
            faults = {FaultType.CRASH_AT_COMMIT, FaultType.CONFLICT})
    @MustCover({Situation.CRASHED, Situation.ABORTED})
    void dbSchedulerRunsEachTask(SimulatedApp app) {
        app.schema(SCHEMA);
        List<String> done = new ArrayList<>();
        OneTimeTask<Void> task = Tasks.oneTime("invoice").execute((instance, context) -> done.add(instance.getId()));
        SchedulerClient client =
                SchedulerClient.Builder.create(app.dataSource(), task).build();
        for (String id : List.of("a", "b", "c")) {
            client.scheduleIfNotExists(task.instance(id), Instant.now().plusSeconds(3));
        }
        for (String name : List.of("east", "west")) {
            app.<AutoCloseable>instance(name, () -> {
                Scheduler scheduler = Scheduler.create(Bank.pool(app, 2), task)
                        .schedulerName(new SchedulerName.Fixed(name))
                        .pollingInterval(Duration.ofSeconds(5))
                        .heartbeatInterval(Duration.ofSeconds(5))
                        .threads(2)
                        .build();
                scheduler.start();
                return scheduler::stop;
            });
        }
        app.eventually("no task is left", "select count(*) = 0 from scheduled_tasks");
        app.run();
        assertThat(done).contains("a", "b", "c");
    }

    /** Two servers try three times to run a job under a lock of 20 seconds. */
    private static void lockedJobs(SimulatedApp app) {
        app.schema(SCHEMA).tolerate("08", "40001", "XX000");
        AtomicInteger holders = new AtomicInteger();
        for (String name : List.of("east", "west")) {
            app.restartable(name, () -> {
                DataSource source = app.dataSource();
                LockingTaskExecutor executor = new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(source));
                for (int i = 0; i < 3; i++) {
                    Runnable job = () -> {
                        assertThat(holders.incrementAndGet()).as("holders").isEqualTo(1);
                        try {
                            Bank.sql(source, "select 'the job'");
                        } catch (SQLException e) {
                            throw new IllegalStateException(e);
                        } finally {
                            holders.decrementAndGet();
                        }
                    };
                    executor.executeWithLock(
                            job, new LockConfiguration(Instant.now(), "job", Duration.ofSeconds(20), Duration.ZERO));
                    Thread.sleep(15_000);
                }
            });
        }
        app.run();
    }

    @Tag("long")
    @DsqlTest(
            runs = 15,
            faults = {FaultType.CONFLICT, FaultType.LOSE_REPLY})
    @MustCover(Situation.UNKNOWN_COMMITTED)
    void shedLockHasOneHolder(SimulatedApp app) {
        lockedJobs(app);
    }

    @Test
    @Tag("long")
    void aPauseBeyondItsLockGivesShedLockTwoHolders() {
        assertThatThrownBy(() -> {
                    for (int statement = 1; statement < 12; statement++) {
                        try (SimulatedApp app =
                                new SimulatedApp(FaultPlan.parse("1,pause@" + statement + "+60000ms"))) {
                            lockedJobs(app);
                        }
                    }
                })
                .hasMessageContainingAll("[holders]", "pauses for 60.000 s");
    }
}
