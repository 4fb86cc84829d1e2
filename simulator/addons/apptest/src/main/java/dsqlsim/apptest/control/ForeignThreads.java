package dsqlsim.apptest.control;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.IdentityHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Fails a run whose code exchanges work with a thread that the run cannot schedule. */
final class ForeignThreads {
    private static final String REMEDY =
            " Create the executor or thread inside the test method, so that each run has its own."
                    + " If a library's threads never affect the application, list its package in -D"
                    + CallerKind.REAL_THREADS + ".";

    /** The number of threads outside any run that are inside {@code wait}, by monitor. */
    private static final IdentityHashMap<Object, Integer> WAITERS = new IdentityHashMap<>();

    private ForeignThreads() {}

    /** Returns true if a new thread can become an actor. Otherwise it fails the run. */
    static boolean mayAdopt(Actor parent, Thread thread) {
        String obstacle;
        if (isInitializingClass()) {
            obstacle = "A class initializer runs once per JVM, so later runs would lack that thread.";
        } else if (thread.getName().matches("ForkJoinPool\\.commonPool.*|CompletableFutureDelayScheduler")) {
            obstacle = "That thread serves the whole JVM.";
        } else if (!hasEntryHook(thread)) {
            obstacle = "Its class " + thread.getClass().getName() + " cannot be rewritten.";
        } else {
            return true;
        }
        fail(parent, "starts the thread '" + thread.getName() + "'", obstacle + REMEDY);
        return false;
    }

    static boolean isInitializingClass() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(each -> each.getMethodName().equals("<clinit>")));
    }

    private static boolean hasEntryHook(Thread thread) {
        try {
            return VirtualAgent.hooks(thread.getClass().getMethod("run").getDeclaringClass());
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    /** Checks the threads of an executor that gets a task. The test may wait for a foreign thread, but not schedule work on it. */
    static void submitting(Actor actor, ThreadPoolExecutor executor, boolean delayed) {
        JdkInternals.workers(executor).forEach(worker -> handingOver(actor, worker, delayed));
    }

    static void handingOver(Actor actor, Thread thread, boolean delayed) {
        Actor member = actor.scheduler.threads.member(thread);
        if (member != null) {
            if (member.hasCrashed()) {
                sharedWithCrashed(actor, member, "an executor");
            }
        } else if (actor.isTest() && !delayed && thread.isAlive()) {
            actor.activity.awaitsForeignWork = true;
        } else {
            fail(
                    actor,
                    "hands work to the thread '" + thread.getName() + "'",
                    (thread.isAlive()
                                    ? "That thread was started outside this run."
                                    : "That thread has ended with an earlier run.")
                            + REMEDY);
        }
    }

    /** Checks an unpark of a thread outside the run. Releasing a lock passes no work. */
    static void unparked(Actor actor, Thread thread) {
        if (!JdkInternals.isLock(LockSupport.getBlocker(thread))) {
            handingOver(actor, thread, false);
        }
    }

    /** Checks an unpark by a thread outside any run. */
    static void unparking(Thread thread) {
        Actor target = AdoptedThreads.actorOf(thread);
        if (target == null) {
            return;
        }
        if (target.waiting == null) {
            target.permit = true;
        } else if (target.waiting == WaitReason.PARK && CallerKind.ofThisCall() == CallerKind.APPLICATION) {
            target.scheduler.escaped("The thread '" + Thread.currentThread().getName() + "' wakes '" + target.name()
                    + "', but it was started outside this run." + REMEDY);
        }
    }

    /** A crashed thread stays in the queue of a condition, and would hold up every thread behind it. */
    static void unparkedAfterCrash(Actor actor, Actor crashed) {
        if (crashed.subject instanceof Condition) {
            sharedWithCrashed(actor, crashed, "a blocking queue or condition");
        }
    }

    static void sharedWithCrashed(Actor actor, Actor crashed, String object) {
        fail(
                actor,
                "uses " + object,
                "The thread '" + crashed.name() + "' used it when its instance crashed. Real processes share no such"
                        + " objects. Create them when the instance starts, and keep them out of static fields. Let a fake that"
                        + " survives crashes be polled, with Thread.sleep between the polls.");
    }

    /** Starts a network call and waits for it, both in real time. It returns the completed future. */
    static <T> CompletableFuture<T> awaitResponse(Actor actor, Supplier<CompletableFuture<T>> call) {
        return Actor.inRealTime(() -> {
            CompletableFuture<T> response = call.get();
            try {
                Uninterruptibles.getUninterruptibly(response, TurnWatchdog.limitSeconds(), TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                // The caller finds the exception in the future.
            } catch (TimeoutException e) {
                response.cancel(true);
                fail(actor, "gets no HTTP response", "Network calls run in real time. Replace the client with a fake.");
            }
            return response;
        });
    }

    /** Waits for real, and records the monitor. */
    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    static void await(Object lock, long millis) throws InterruptedException {
        count(lock, 1);
        try {
            lock.wait(millis);
        } finally {
            count(lock, -1);
        }
    }

    private static void count(Object lock, int change) {
        synchronized (WAITERS) {
            WAITERS.merge(lock, change, (old, added) -> old + added == 0 ? null : old + added);
        }
    }

    static void notified(Actor actor, Object lock) {
        boolean foreign;
        synchronized (WAITERS) {
            foreign = WAITERS.containsKey(lock);
        }
        if (foreign && !actor.isTest() && CallerKind.waitingActor() != null) {
            fail(actor, "notifies a thread", "That thread was started outside this run." + REMEDY);
        }
    }

    private static void fail(Actor actor, String action, String explanation) {
        if (!actor.stopped) {
            actor.scheduler.escaped((actor.isTest() ? "The test " : "Actor '" + actor.name() + "' ") + action + " "
                    + WaitReport.place(actor.thread.getStackTrace()) + ". " + explanation);
        }
    }
}
