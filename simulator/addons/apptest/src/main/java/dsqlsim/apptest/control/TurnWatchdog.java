package dsqlsim.apptest.control;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Waits for an actor's turn to end, and explains a turn that waits for something outside the simulation. */
final class TurnWatchdog {
    private static final Duration SAMPLE = Duration.ofMillis(25);
    /** The first interval while a waiting actor holds a monitor, because only sampling ends a turn that blocks on it. */
    private static final Duration MONITOR_SAMPLE = Duration.ofNanos(250_000);

    private static final int TIMED_WAIT_SAMPLES = 3;
    /** A library may wait for a thread of its own while it initializes. */
    private static final int WAIT_SAMPLES = 120;

    private static final String TURN_LIMIT = "dsqlsim.turn-seconds";

    private final Actor actor;
    private final ActorScheduler scheduler;
    private long samples;
    private int waits;
    private int timedWaits;
    private long cpuNanos = -1;
    private int samplesWithoutCpu;

    private TurnWatchdog(Actor actor) {
        this.actor = actor;
        scheduler = actor.scheduler;
    }

    /** The longest real time of one turn. */
    static long limitSeconds() {
        return Long.getLong(TURN_LIMIT, 60);
    }

    /** Returns null when the turn has ended, or else the cause and the remedy. */
    static @Nullable String await(Actor actor) {
        TurnWatchdog watchdog = new TurnWatchdog(actor);
        while (true) {
            try {
                return watchdog.watch();
            } catch (InterruptedException e) {
                if (!actor.scheduler.testInterrupted) {
                    Thread.currentThread().interrupt();
                    return "The test was interrupted during a turn of actor '" + actor.name() + "'.";
                }
            }
        }
    }

    private @Nullable String watch() throws InterruptedException {
        while (!endsWithinSample()) {
            samples++;
            String problem = actor.running && !actor.simulating ? problem() : null;
            if (problem != null && actor.running) {
                return "Actor '" + actor.name() + "' " + problem;
            }
        }
        return null;
    }

    private boolean endsWithinSample() throws InterruptedException {
        long interval = (samples == 0 && scheduler.monitors.isAnyHeld() ? MONITOR_SAMPLE : SAMPLE).toNanos();
        for (long waited = 0; waited < SAMPLE.toNanos(); waited += interval) {
            interval = Math.max(interval, waited / 2);
            if (scheduler.turnEnded.tryAcquire(interval, TimeUnit.NANOSECONDS)
                    || actor.running && scheduler.monitors.suspendIfBlocked(actor)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable String problem() {
        Thread.State state = actor.thread.getState();
        waits = state == Thread.State.RUNNABLE ? 0 : waits + 1;
        timedWaits += state == Thread.State.TIMED_WAITING ? 1 : 0;
        String problem = waits == 0 ? awaitedInitializer() : blocked();
        long limit = limitSeconds();
        if (problem == null && samples * SAMPLE.toMillis() > limit * 1000) {
            return "ran for " + limit + " real seconds without a database call or a wait, "
                    + WaitReport.place(actor.thread.getStackTrace())
                    + ". Add a sleep to a loop that waits for another actor, replace network calls with fakes, or raise -D"
                    + TURN_LIMIT + ".";
        }
        return problem;
    }

    /** A thread that waits for a class initializer counts as runnable, but uses no CPU time. */
    private @Nullable String awaitedInitializer() {
        long used = ManagementFactory.getThreadMXBean().getThreadCpuTime(actor.thread.threadId());
        samplesWithoutCpu = used == cpuNanos ? samplesWithoutCpu + 1 : 0;
        cpuNanos = used;
        if (samplesWithoutCpu != WAIT_SAMPLES) {
            return null;
        }
        for (Actor other : scheduler.actors.toArray(Actor[]::new)) {
            StackTraceElement initializer = Arrays.stream(other.thread.getStackTrace())
                    .filter(frame -> frame.getMethodName().equals("<clinit>"))
                    .findFirst()
                    .orElse(null);
            if (initializer != null && !other.equals(actor)) {
                return "needs a class " + WaitReport.place(actor.thread.getStackTrace()) + ", but '" + other.name()
                        + "' waits inside the initializer of " + initializer.getClassName()
                        + ". Move database calls and waits out of static initializers.";
            }
        }
        return null;
    }

    private @Nullable String blocked() {
        ThreadInfo thread = ManagementFactory.getThreadMXBean().getThreadInfo(actor.thread.threadId(), 64);
        if (thread == null || thread.getStackTrace().length == 0) {
            return null;
        }
        StackTraceElement top = thread.getStackTrace()[0];
        String place = WaitReport.place(thread.getStackTrace());
        Actor holder = holder(thread);
        if (holder != null && !VirtualAgent.rewrites(top.getClassName())) {
            return "waits for a lock inside " + top.getClassName() + "." + top.getMethodName() + " " + place
                    + ". Actor '" + holder.name() + "' holds it during a database call or a wait. The simulation cannot"
                    + " control the locks of that class. Move the call out of the callback, such as the function of"
                    + " computeIfAbsent, or give each actor its own instance.";
        }
        if (waits < WAIT_SAMPLES && timedWaits < TIMED_WAIT_SAMPLES
                || CallerKind.isHousekeeping(thread.getStackTrace())) {
            return null;
        }
        if (top.getMethodName().startsWith("sleep")) {
            return "sleeps in real time " + place
                    + ". Call Thread.sleep or TimeUnit.sleep directly, which are virtual.";
        }
        if (holder != null) {
            return "waits for a monitor " + place + ". Actor '" + holder.name() + "' entered it in code that the"
                    + " simulation cannot control, and waits there. Release the monitor before a database call or a wait.";
        }
        return "blocks in real time " + place + ", for example on a network call or a thread outside the run."
                + " Replace network clients with fakes, and start threads inside the test method.";
    }

    /** The waiting actor that holds the lock on which a thread is blocked, or null. A turn monitor is held only for a moment. */
    private @Nullable Actor holder(ThreadInfo thread) {
        for (Actor other : scheduler.actors.toArray(Actor[]::new)) {
            if (other != null && other.thread.threadId() == thread.getLockOwnerId()) {
                int lock = thread.getLockInfo().getIdentityHashCode();
                boolean passing = lock == System.identityHashCode(other.turnMonitor)
                        || lock == System.identityHashCode(actor.thread);
                return passing || other.waiting == null && !other.isTest() ? null : other;
            }
        }
        return null;
    }
}
