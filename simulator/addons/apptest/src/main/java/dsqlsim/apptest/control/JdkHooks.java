package dsqlsim.apptest.control;

import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/** The entry points of rewritten JDK classes. They run on every thread of the JVM, and change nothing for a thread that is no actor. */
final class JdkHooks {
    /** The JDK's own constant of this name in {@link Thread} is not public. */
    private static final int NO_INHERIT_THREAD_LOCALS = 1 << 2;

    private JdkHooks() {}

    // ---- waits

    static long park(long time, boolean absolute) {
        return ParkWaits.park(time, absolute);
    }

    static void unpark(@Nullable Object thread) {
        if (thread != null) {
            ParkWaits.unpark((Thread) thread);
        }
    }

    static void await(Object lock, long millis) throws InterruptedException {
        Actor actor = CallerKind.waitingActor();
        boolean joinsForeign =
                actor != null && lock instanceof Thread thread && actor.scheduler.threads.member(thread) == null;
        MonitorWaits.await(joinsForeign ? null : actor, lock, millis);
    }

    static void signal(Object lock) {
        MonitorWaits.notify(CallerKind.waitingActor(), lock, false);
    }

    static void sleep(long millis, int nanos) throws InterruptedException {
        if (CallerKind.waitingActor() == null) {
            Thread.sleep(millis, nanos);
        } else {
            VirtualTime.sleep(millis, nanos);
        }
    }

    static long nanoTime() {
        Actor actor = CallerKind.waitingActor();
        return actor == null ? System.nanoTime() : actor.readClock();
    }

    /** The wall clock for deadlines. */
    static long deadlineMillis() {
        return CallerKind.waitingActor() == null ? System.currentTimeMillis() : VirtualTime.currentTimeMillis();
    }

    // ---- clocks and random numbers

    static long currentTimeMillis() {
        return CallerKind.applicationActor() == null ? System.currentTimeMillis() : VirtualTime.currentTimeMillis();
    }

    static Instant instant(Instant real) {
        return CallerKind.applicationActor() == null ? real : VirtualTime.now();
    }

    static long seed(long real) {
        return CallerKind.applicationActor() == null ? real : VirtualRandomness.jdkBits("seeds");
    }

    static long threadLocalBits(long real) {
        return CallerKind.applicationActor() == null ? real : VirtualRandomness.jdkBits("thread-local");
    }

    /** Replaces the value by which a fork-join pool spreads threads over its queues. */
    static int probe(int real) {
        Actor actor = Actor.controlled();
        return actor == null ? real : actor.name().hashCode() * 0x9e3779b9 | 1;
    }

    // ---- threads

    static void starting(Thread thread) {
        AdoptedThreads.starting(thread);
    }

    static void entering(Object thread) {
        AdoptedThreads.entering(thread);
    }

    static void interrupting(Thread thread) {
        AdoptedThreads.interrupting(thread);
    }

    static void uncaught(Throwable thrown) {
        AdoptedThreads.uncaught(thrown);
    }

    static void exiting() {
        AdoptedThreads.exiting();
    }

    /** Returns a platform thread that stands in for a virtual thread, or null outside a run. */
    static @Nullable Thread virtualThread(@Nullable String name, int characteristics, Runnable task) {
        if (CallerKind.waitingActor() == null) {
            return null;
        }
        boolean inherits = (characteristics & NO_INHERIT_THREAD_LOCALS) == 0;
        return new Thread(null, task, name == null ? "virtual" : name, 0, inherits);
    }

    // ---- executors

    static void executing(ThreadPoolExecutor executor) {
        Actor actor = CallerKind.waitingActor();
        if (actor != null) {
            actor.requireLive();
            ForeignThreads.submitting(actor, executor, false);
            actor.scheduler.background.using(executor);
        }
    }

    static void scheduling(ThreadPoolExecutor executor, RunnableScheduledFuture<?> task) {
        Actor actor = CallerKind.waitingActor();
        if (actor != null) {
            actor.requireLive();
            ForeignThreads.submitting(actor, executor, true);
            actor.scheduler.background.scheduled(actor, executor, task);
        }
    }

    static void repeating(RunnableScheduledFuture<?> task) {
        Actor actor = Actor.controlled();
        if (actor != null && !actor.stopped) {
            actor.scheduler.background.repeating(actor, task);
        }
    }

    static void taskFailed(Throwable thrown) {
        AdoptedThreads.taskFailed(thrown);
    }

    static void timing(Thread timerThread) {
        Actor actor = CallerKind.waitingActor();
        if (actor != null) {
            ForeignThreads.handingOver(actor, timerThread, true);
        }
    }

    static void awaitingTask(ThreadPoolExecutor executor) {
        Actor actor = Actor.controlled();
        if (actor != null) {
            actor.requireLive();
            actor.activity.awaitTask(executor);
        }
    }

    static void beginningTask(@Nullable Runnable task) {
        Actor actor = Actor.controlled();
        if (actor != null) {
            actor.activity.beginTask(task, actor.scheduler.now());
        }
    }

    static ForkJoinPool pool(ForkJoinPool pool) {
        return SharedPools.pool(pool);
    }

    static Executor executor(Executor executor) {
        return SharedPools.executor(executor);
    }
}
