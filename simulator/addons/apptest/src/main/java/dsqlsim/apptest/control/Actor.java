package dsqlsim.apptest.control;

import dsqlsim.kernel.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A thread that runs only when the simulation gives it a turn. The test's own thread is an actor too: while it waits, it advances the
 * simulation.
 */
public final class Actor {
    /** The length of a pause that only {@link #wakeAfter} ends. */
    public static final long FOREVER = -1;

    private static final long PAUSE_NANOS_MAX = Duration.ofDays(30).toNanos();
    /** A loop that only reads the clock loses a millisecond after this many reads, so that it ends. */
    private static final int CLOCK_READS_PER_TURN = 1_000;
    /** The limit for the test is higher, because its first pause starts the cluster and so ends the configuration. */
    private static final int CLOCK_READS_PER_TEST_TURN = 1_000_000;
    /** The same limit for a loop that calls {@code Thread.onSpinWait}. */
    private static final int SPINS_PER_TURN = 10_000;
    /** Code that swallows the end of its run this often is parked for good. */
    private static final int STOPS_MAX = 1_000;

    private static final ThreadLocal<Actor> CURRENT = new ThreadLocal<>();

    /** Unwinds an actor whose run has ended. */
    static final class RunEnded extends Error {
        private static final long serialVersionUID = 1;

        RunEnded() {
            super("the simulated run has ended", null, false, false);
        }
    }

    /** The ways in which a thread becomes an actor. */
    enum ActorOrigin {
        TEST,
        /** The run waits for it to finish. */
        DECLARED,
        /** Application code has started it. */
        ADOPTED
    }

    final ActorScheduler scheduler;
    final ActorGroup group;
    final ActorOrigin origin;
    final Thread thread;
    final ThreadActivity activity = new ThreadActivity();
    /** The monitors that it has entered. Some may have been released since its last wait. */
    final List<Object> monitors = new ArrayList<>();

    /** True while its thread executes application code. */
    volatile boolean running;
    /** True while its thread executes the simulator, whose waits and clocks are real. */
    volatile boolean simulating;
    /** True once it must unwind. */
    volatile boolean stopped;
    /** The permit of {@link LockSupport}. */
    volatile boolean permit;
    /** The reason for its current wait, or null during its turn. */
    volatile WaitReason waiting;
    /** The monitor through which it gets its next turn, because its thread must not hold that monitor meanwhile; else null. */
    volatile Object turnMonitor;

    /** The monitor or the blocker of its current wait, or null. */
    Object subject;
    /** The simulated time of its next turn, or {@link #FOREVER}. */
    long wakesAt = FOREVER;

    /** True if a connection pool has started it. */
    boolean housekeeping;

    boolean entered;
    boolean finished;

    private final String name;
    private final String role;
    private final Semaphore turn = new Semaphore(0);
    private final Map<String, Random> randoms = new HashMap<>(); // Looked up, never iterated.

    /** The monitor that it has released after a crash, or null. */
    private volatile Object surrendered;

    private Event wakeUp;
    private int clockReads;
    private int spins;
    private int stops;

    Actor(ActorScheduler scheduler, ActorGroup group, ActorOrigin origin, Thread thread, String name, String role) {
        this.scheduler = scheduler;
        this.group = group;
        this.origin = origin;
        this.thread = thread;
        this.name = name;
        this.role = role;
    }

    /** The actor of the calling thread, or null. */
    public static Actor current() {
        Actor actor = CURRENT.get();
        return actor != null && actor.isTest() && actor.scheduler.closed ? null : actor;
    }

    /** The actor of the calling thread while it executes application code, or null. */
    static Actor controlled() {
        Actor actor = current();
        return actor == null || actor.simulating ? null : actor;
    }

    /** Runs code of the simulator on the calling thread. Its threads, waits and clocks are real. */
    public static <T> T inRealTime(Supplier<T> code) {
        Actor actor = controlled();
        if (actor == null) {
            return code.get();
        }
        actor.simulating = true;
        try {
            return code.get();
        } finally {
            actor.simulating = false;
        }
    }

    void bindToThisThread() {
        CURRENT.set(this);
    }

    public String name() {
        return name;
    }

    /** The name without its ordinal, which the threads of one pool share. */
    public String role() {
        return role;
    }

    /** The name of the application instance that it belongs to, or null. */
    public String instance() {
        return group.instance;
    }

    public ActorScheduler scheduler() {
        return scheduler;
    }

    /** Returns true for the test's own thread. */
    public boolean isTest() {
        return origin == ActorOrigin.TEST;
    }

    /** Returns true for a thread that application code has started. */
    public boolean isAdopted() {
        return origin == ActorOrigin.ADOPTED;
    }

    /** Returns true for a thread with which a connection pool opens, checks or closes connections. */
    public boolean isHousekeeping() {
        return housekeeping;
    }

    /** Returns true while it executes a delayed or periodic task. */
    public boolean runsScheduledTask() {
        return scheduler.background.timerOf(this) != null;
    }

    /** Identifies its current background work across runs: the scheduled task that it executes, or else its role. */
    public String timer() {
        return runsScheduledTask() ? scheduler.background.timerOf(this) : role;
    }

    /** The simulated time at which its current task began, or its last timed wait ended. */
    public long roundStartedAt() {
        return activity.roundStartedAt;
    }

    /** Returns true once its instance has crashed. It then gets no more turns. */
    public boolean hasCrashed() {
        return group.crashed;
    }

    /** Records that it has sent a statement. */
    public void noteStatement() {
        activity.sentStatement();
        scheduler.background.countStatement();
    }

    /** Records that it has sent a commit, and so does more than poll. */
    public void noteCommit() {
        activity.committed();
    }

    /** Records that it has received an error, and so may be about to retry. */
    public void noteError() {
        activity.receivedError();
    }

    /** Lets simulated time pass, until the given time is over or {@link #wakeAfter} ends the pause. */
    public void pause(long nanos) {
        await(WaitReason.REPLY, nanos, null);
    }

    /** Ends the turn, and returns in the next one. */
    void await(WaitReason kind, long nanos, Object awaited) {
        requireLive();
        boolean wasSimulating = simulating;
        simulating = true;
        try {
            clockReads = 0;
            spins = 0;
            waiting = kind;
            subject = awaited;
            turnMonitor = kind == WaitReason.NOTIFICATION ? awaited : null;
            if (nanos != FOREVER) {
                wakeAfter(Math.min(nanos, PAUSE_NANOS_MAX));
            }
            if (isTest()) {
                scheduler.waitAsTest();
            } else {
                scheduler.endTurn(this);
                awaitTurn();
            }
            activity.waited(kind, nanos, scheduler.now());
        } finally {
            simulating = wasSimulating;
        }
    }

    /** Blocks the thread until {@link #grantTurn}. It keeps the interrupt status. */
    void awaitTurn() {
        Object monitor = turnMonitor;
        if (monitor == null || surrendered != null) {
            turn.acquireUninterruptibly();
            monitor = surrendered;
        }
        if (monitor != null) {
            awaitTurnReleasing(monitor);
        }
        running = true;
        requireLive();
    }

    private void awaitTurnReleasing(Object monitor) {
        boolean interrupted = false;
        while (!turn.tryAcquire()) {
            try {
                monitor.wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        turnMonitor = null;
        if (interrupted) {
            thread.interrupt();
        }
    }

    /** Makes a waiting thread release a monitor without running any of its code: it continues its wait inside that monitor. */
    void surrender(Object monitor) {
        surrendered = monitor;
        turnMonitor = monitor;
        turn.release();
    }

    /** Lets the thread continue. No other actor may hold its {@link #turnMonitor}. */
    void grantTurn() {
        Object monitor = turnMonitor;
        if (monitor == null) {
            turn.release();
            return;
        }
        synchronized (monitor) {
            turn.release();
            monitor.notifyAll();
        }
    }

    /** Schedules the end of the current pause. It replaces an earlier schedule. */
    public void wakeAfter(long nanos) {
        cancelWakeUp();
        wakesAt = scheduler.now() + nanos;
        if (scheduler.hasCluster()) { // Otherwise the start of the cluster schedules it.
            wakeUp = scheduler.after(nanos, () -> {
                wakeUp = null;
                wakesAt = FOREVER;
                scheduler.giveTurn(this);
            });
        }
    }

    void cancelWakeUp() {
        wakesAt = FOREVER;
        if (wakeUp != null) {
            scheduler.simulation().cancel(wakeUp);
            wakeUp = null;
        }
    }

    /** Keeps an actor from touching a simulation that has moved on without it. */
    public void requireLive() {
        if (!isTest() && (stopped || scheduler.stopped)) {
            while (++stops > STOPS_MAX) {
                simulating = true;
                Thread.interrupted();
                LockSupport.park();
            }
            throw new RunEnded();
        }
    }

    long readClock() {
        if (++clockReads > (isTest() ? CLOCK_READS_PER_TEST_TURN : CLOCK_READS_PER_TURN)) {
            await(WaitReason.READY, 1_000_000, null);
        }
        return scheduler.now();
    }

    /** Counts an iteration of a busy loop, and ends the turn if the loop may be waiting for another actor. */
    void spin() {
        if (++spins > SPINS_PER_TURN) {
            await(WaitReason.READY, 1_000_000, null);
        }
    }

    /** The random numbers of one class. Each class has its own, so that a library's one-time initialization shifts no others. */
    Random random(String className) {
        return randoms.computeIfAbsent(className, key -> {
            long mixed = new SplittableRandom(scheduler.seed).nextLong() + (name + "/" + key).hashCode();
            return new Random(new SplittableRandom(mixed).nextLong());
        });
    }
}
