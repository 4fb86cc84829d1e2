package dsqlsim.apptest.control;

import dsqlsim.kernel.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * A thread that runs only when the simulation gives it a turn. The test's own thread is an actor too: while it waits, it advances the
 * simulation.
 */
public final class Actor {
    /** The length of a pause that only {@link #wakeAfter} ends. */
    public static final long FOREVER = -1;

    /** A loop that only reads the clock loses a millisecond after this many reads, so that it ends. */
    private static final int CLOCK_READS_PER_TURN = 1_000;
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

    final ActorScheduler scheduler;
    final Semaphore turn = new Semaphore(0);
    Thread thread;
    /** True while its thread executes application code. */
    volatile boolean running;

    boolean finished;

    private final String name;
    private final boolean test;
    private final Map<String, Random> randoms = new HashMap<>(); // Looked up, never iterated.
    private Event wakeUp;
    private boolean paused;
    private int clockReads;
    private int stops;

    Actor(ActorScheduler scheduler, String name, boolean test) {
        this.scheduler = scheduler;
        this.name = name;
        this.test = test;
    }

    /** The actor of the calling thread, or null. */
    public static Actor current() {
        Actor actor = CURRENT.get();
        return actor != null && actor.test && actor.scheduler.closed ? null : actor;
    }

    void bindToThisThread() {
        CURRENT.set(this);
    }

    public String name() {
        return name;
    }

    public ActorScheduler scheduler() {
        return scheduler;
    }

    /** Returns true for the test's own thread. */
    public boolean isTest() {
        return test;
    }

    /** Lets simulated time pass, until the given time is over or {@link #wakeAfter} ends the pause. */
    public void pause(long nanos) {
        requireLive();
        clockReads = 0;
        paused = true;
        if (nanos != FOREVER) {
            wakeAfter(nanos);
        }
        if (test) {
            scheduler.advanceForTest(() -> paused, Math.max(0, nanos));
        } else {
            running = false;
            scheduler.turnEnded.release();
            awaitTurn();
        }
    }

    void awaitTurn() {
        turn.acquireUninterruptibly();
        running = true;
        requireLive();
    }

    /** Schedules the end of the current pause. It replaces an earlier schedule. */
    public void wakeAfter(long nanos) {
        if (wakeUp != null) {
            scheduler.simulation().cancel(wakeUp);
        }
        wakeUp = scheduler.after(nanos, () -> {
            wakeUp = null;
            paused = false;
            scheduler.giveTurn(this);
        });
    }

    /** Keeps an actor from touching a simulation that has moved on without it. */
    public void requireLive() {
        if (!test && scheduler.stopped) {
            while (++stops > STOPS_MAX) {
                Thread.interrupted();
                LockSupport.park();
            }
            throw new RunEnded();
        }
    }

    long readClock() {
        if (!test && ++clockReads > CLOCK_READS_PER_TURN) {
            pause(1_000_000);
        }
        return scheduler.now();
    }

    /** The random numbers of one class. Each class has its own, so that a library's one-time initialization shifts no others. */
    Random random(String className) {
        return randoms.computeIfAbsent(className, key -> {
            long mixed = new SplittableRandom(scheduler.seed).nextLong() + (name + "/" + key).hashCode();
            return new Random(new SplittableRandom(mixed).nextLong());
        });
    }
}
