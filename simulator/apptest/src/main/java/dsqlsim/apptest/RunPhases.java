package dsqlsim.apptest;

import dsqlsim.apptest.control.ActorScheduler;
import dsqlsim.serve.session.ServedCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.sql.DataSource;

/** Advances the simulation through the phases of {@link SimulatedApp#run}. Each phase does nothing once the run has failed. */
final class RunPhases {
    private static final long SECOND = 1_000_000_000L;
    private static final long SETTLE_NANOS = 180 * SECOND;

    private final RunMonitor monitor;
    private final RunChecks checks;
    private final ActorScheduler scheduler;
    private final ServedCluster cluster;
    private final Duration timeLimit;
    private long deadline;

    RunPhases(RunMonitor monitor, RunChecks checks, Duration timeLimit) {
        this.monitor = monitor;
        this.checks = checks;
        this.timeLimit = timeLimit;
        scheduler = monitor.scheduler;
        cluster = scheduler.cluster();
    }

    private void advance(BooleanSupplier condition, long until) {
        scheduler.advanceWhile(() -> checks.isSound() && condition.getAsBoolean(), until);
    }

    /** Starts the instances one after another, without faults. */
    void startInstances() {
        for (AppInstance<?> each : List.copyOf(monitor.instances.values())) {
            if (checks.isSound() && !each.isJob()) {
                each.launchOnce(0);
                awaitActors();
            }
        }
    }

    void awaitActors() {
        deadline = cluster.now() + timeLimit.toNanos();
        advance(() -> scheduler.hasUnfinished() && !monitor.isExhausted(), deadline);
        requireFinished();
    }

    private void requireFinished() {
        if (checks.isSound() && scheduler.hasUnfinished()) {
            checks.fail(
                    "unfinished", "Actors did not finish within " + limit() + ". " + scheduler.describeWaits(), null);
        }
    }

    private String limit() {
        return monitor.isExhausted()
                ? RunMonitor.STATEMENTS_MAX + " statements"
                : timeLimit.toSeconds() + " simulated seconds";
    }

    /** Lets the application's own threads finish their work, and waits for the conditions of {@link SimulatedApp#eventually}. */
    void drainThreads() {
        scheduler.drain(
                () -> checks.isSound() && !monitor.isExhausted(), () -> checks.unmetCondition() != null, deadline);
        requireFinished();
        if (!checks.isSound()) {
            return;
        }
        String unmet = checks.unmetCondition();
        if (scheduler.hasDeadlock()) {
            checks.fail("deadlock", scheduler.describeWaits(), null);
        } else if (unmet != null) {
            checks.fail(unmet, "The condition '" + unmet + "' did not come true within " + limit() + ".", null);
        }
        scheduler.undoneWork().forEach(each -> monitor.remarks.add("the run's limit cut off " + each));
        if (!checks.hasConditions()) {
            scheduler
                    .standingWork()
                    .forEach(each -> monitor.remarks.add("app.eventually(...) could have waited longer for " + each));
        }
    }

    /** Lets delayed and undecided commits reach their outcome. */
    void settle() {
        cluster.run().keepAwake(); // The test's later statements are not announced by events.
        advance(() -> true, Math.max(cluster.now(), monitor.heldUntil()) + 1);
        long until = cluster.now() + SETTLE_NANOS;
        while (checks.isSound() && !cluster.isSettled() && cluster.now() < until) {
            advance(() -> true, cluster.now() + SECOND / 20);
        }
        if (checks.isSound() && !cluster.isSettled()) {
            checks.fail(
                    "undecided",
                    "A commit is still undecided three simulated minutes after the last actor finished.",
                    null);
        }
    }

    /** Waits until the test's own statements work again after an outage. */
    void awaitService(Function<String, DataSource> regions) {
        if (!checks.isSound() || !monitor.targets.hadOutage()) {
            return;
        }
        cluster.run().healAll();
        monitor.history.mute();
        long until = cluster.now() + SETTLE_NANOS;
        for (String region : cluster.run().world().geography().fullRegionNames()) {
            while (checks.isSound() && !serves(regions.apply(region)) && cluster.now() < until) {
                advance(() -> true, cluster.now() + SECOND);
            }
        }
        monitor.history.unmute();
    }

    private static boolean serves(DataSource source) {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            return statement.execute("select 1");
        } catch (SQLException e) {
            return false;
        }
    }
}
