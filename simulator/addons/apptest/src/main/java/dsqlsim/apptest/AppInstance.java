package dsqlsim.apptest;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Throwables;
import dsqlsim.apptest.control.Actor;
import dsqlsim.apptest.control.ActorScheduler;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * One process of the application, which can crash, restart and pause. It owns every thread that its code starts. A crash stops those
 * threads without running their {@code finally} blocks, and closes their connections. {@link SimulatedApp#instance} creates it.
 *
 * @param <T> the object that the start code returns, such as a service
 */
public final class AppInstance<T> {
    /** The end of the role of the thread that runs the start code. */
    static final String START_ROLE = "/main";

    /** The wait before another attempt, if a start fails. It doubles with each failure that no fault explains. */
    private static final long RESTART_NANOS = Duration.ofSeconds(5).toNanos();

    /** After this many such failures in a row, the waits have outlasted every outage and pause. */
    private static final int UNEXPLAINED_FAILURES_MAX = 5;

    private static final long SHUTDOWN_NANOS = Duration.ofMinutes(1).toNanos();

    /** A request that returns a result. */
    @FunctionalInterface
    public interface InstanceCall<T, R> {
        R apply(T service) throws Exception;
    }

    /** A request without a result. */
    @FunctionalInterface
    public interface InstanceTask<T> {
        void accept(T service) throws Exception;
    }

    private enum StartPhase {
        NEW,
        STARTING,
        UP,
        FAILED
    }

    /** The result of one request. */
    private static final class RequestResult<R> {
        boolean done;

        R value;

        Throwable thrown;
    }

    private final String name;
    private final Callable<T> start;
    /** True if the start code is the whole work, which runs under faults like an actor. */
    private final boolean job;

    private final RunMonitor monitor;
    private final RunChecks checks;
    private final ActorScheduler scheduler;
    private final List<Actor> waiters = new ArrayList<>();
    private StartPhase state = StartPhase.NEW;
    private T service;
    private int crashes;
    private int unexplainedFailures;

    /** The number of faults that had struck the run when the latest start began. */
    private int faultsBeforeStart;

    AppInstance(String name, Callable<T> start, boolean job, RunMonitor monitor, RunChecks checks) {
        this.name = name;
        this.start = start;
        this.job = job;
        this.monitor = monitor;
        this.checks = checks;
        scheduler = monitor.scheduler;
    }

    /**
     * Waits until the instance is up, and returns the result of its latest start. Code that uses this object directly runs on the
     * caller's thread, which no crash stops, so actors should use {@link #call} or {@link #run}.
     */
    public T get() {
        launchOnce(0);
        awaitUntil(() -> state != StartPhase.STARTING);
        checkState(state == StartPhase.UP, "the instance '%s' failed to start", name);
        return service;
    }

    /**
     * Runs a request on a thread of the instance, and returns its result or throws its exception. It first waits until the instance is up.
     *
     * @throws InstanceCrashedException if the instance crashes before the request has ended
     */
    public <R> R call(InstanceCall<? super T, R> request) throws Exception {
        T target = get();
        int crashesBefore = crashes;
        RequestResult<R> result = new RequestResult<>();
        scheduler.startIn(name, name + "/" + caller().role(), 0, () -> result.value = request.apply(target), thrown -> {
            result.done = true;
            result.thrown = thrown;
            wakeWaiters();
        });
        awaitUntil(() -> result.done || crashes != crashesBefore);
        if (!result.done) {
            throw new InstanceCrashedException(name);
        }
        if (result.thrown != null) {
            Throwables.throwIfInstanceOf(result.thrown, Exception.class);
            Throwables.throwIfUnchecked(result.thrown);
            throw new IllegalStateException(result.thrown);
        }
        return result.value;
    }

    /** Runs a request without a result, as {@link #call} does. */
    public void run(InstanceTask<? super T> request) throws Exception {
        call(target -> {
            request.accept(target);
            return null;
        });
    }

    /** Crashes the instance now, and restarts it after a downtime. If the caller belongs to the instance, this never returns. */
    public void crash(Duration downtime) {
        Actor caller = caller();
        checkState(state != StartPhase.NEW, "the instance '%s' has not started", name);
        kill(nanos(downtime));
        while (caller.hasCrashed()) {
            caller.pause(Actor.FOREVER);
        }
    }

    /** Stops all threads of the instance for a time, as a long garbage collection would. Its connections stay open. */
    public void pause(Duration length) {
        Actor caller = caller();
        checkState(state != StartPhase.NEW, "the instance '%s' has not started", name);
        freeze(nanos(length));
        if (name.equals(caller.instance())) {
            caller.pause(0);
        }
    }

    /** The number of crashes in this run so far. */
    public int crashes() {
        return crashes;
    }

    private static long nanos(Duration duration) {
        checkArgument(!duration.isNegative() && duration.toDays() <= 30, "expected 0 to 30 days, not %s", duration);
        return duration.toNanos();
    }

    private Actor caller() {
        Actor actor = Actor.current();
        checkState(
                actor != null && actor.scheduler().equals(scheduler),
                "the instance '%s' belongs to another run; create it inside the test method",
                name);
        actor.requireLive();
        return actor;
    }

    private void awaitUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            waiters.add(caller());
            caller().pause(Actor.FOREVER);
        }
    }

    private void wakeWaiters() {
        waiters.forEach(each -> each.wakeAfter(0));
        waiters.clear();
    }

    // ---- life cycle

    boolean isJob() {
        return job;
    }

    String name() {
        return name;
    }

    boolean isNew() {
        return state == StartPhase.NEW;
    }

    boolean isStarting() {
        return state == StartPhase.STARTING;
    }

    void launchOnce(long delayNanos) {
        if (state == StartPhase.NEW) {
            launch(delayNanos);
        }
    }

    private void launch(long delayNanos) {
        boolean first = isNew();
        state = StartPhase.STARTING;
        faultsBeforeStart = monitor.targets.hits.size();
        Callable<T> body = () -> {
            monitor.history.add(name, first ? "starts" : "restarts");
            service = start.call();
            return service;
        };
        scheduler.startIn(name, job ? name : name + START_ROLE, delayNanos, body, this::started);
    }

    private void started(Throwable thrown) {
        if (job || thrown == null) {
            state = StartPhase.UP;
            unexplainedFailures = 0;
            if (job) {
                checks.actorEnded(name, thrown);
            }
        } else if (mayStartAgain(thrown)) {
            monitor.history.add(name, "fails to start: " + RunHistory.describe(Throwables.getRootCause(thrown)));
            monitor.remarks.add("'" + name + "' failed to start, and was started again");
            long wait = RESTART_NANOS << Math.max(0, unexplainedFailures - 1);
            scheduler.after(0, () -> restart(wait));
        } else {
            state = StartPhase.FAILED;
            checks.fail(
                    "start of " + name,
                    "The instance '" + name + "' failed to start"
                            + (unexplainedFailures > 1 ? " " + unexplainedFailures + " times in a row" : "") + ": "
                            + thrown + startAdvice(thrown),
                    thrown);
        }
        wakeWaiters();
    }

    /** A supervisor repeats a start, whatever its exception is. That can help only after a fault, or a race with another instance. */
    private boolean mayStartAgain(Throwable thrown) {
        boolean cold = monitor.targets.start.cold();
        boolean sqlError = Throwables.getCausalChain(thrown).stream().anyMatch(SQLException.class::isInstance);
        if (Throwables.getRootCause(thrown) instanceof AssertionError) {
            return false;
        }
        if (monitor.targets.hits.size() > faultsBeforeStart || !cold && crashes > 0 && sqlError) {
            unexplainedFailures = 0;
            return true;
        }
        boolean disturbed = crashes > 0 || !monitor.targets.hits.isEmpty() || cold && monitor.instances.size() > 1;
        return disturbed && ++unexplainedFailures <= UNEXPLAINED_FAILURES_MAX;
    }

    private String startAdvice(Throwable thrown) {
        Throwable root = Throwables.getRootCause(thrown);
        return (root.equals(thrown) ? "" : "\nIts root cause is " + RunHistory.describe(root))
                + (unexplainedFailures > 1 && RunChecks.states(thrown).contains("23505")
                        ? "\nStart code must be able to run again. Put the test's own rows into app.schema(...)."
                        : RunChecks.advice(thrown));
    }

    void kill(long downtimeNanos) {
        crashes++;
        monitor.note(RunHistory.FAULT, Situation.CRASHED, name + " crashes");
        restart(downtimeNanos);
        wakeWaiters();
    }

    private void restart(long delayNanos) {
        scheduler.crash(name);
        monitor.closeCrashedConnections();
        launch(delayNanos);
    }

    void freeze(long nanos) {
        monitor.note(RunHistory.FAULT, Situation.PAUSED, name + " pauses for " + RunHistory.seconds(nanos) + " s");
        scheduler.pause(name, nanos);
    }

    /** Closes the service after the test, so that it leaves nothing behind in static state. A failure to close is ignored. */
    void shutDown() {
        if (state == StartPhase.UP && service instanceof AutoCloseable resource) {
            Callable<Void> body = () -> {
                resource.close();
                return null;
            };
            scheduler.startIn(name, name + "/shutdown", 0, body, thrown -> {});
            scheduler.advanceWhile(scheduler::hasUnfinished, scheduler.now() + SHUTDOWN_NANOS);
        }
    }
}
