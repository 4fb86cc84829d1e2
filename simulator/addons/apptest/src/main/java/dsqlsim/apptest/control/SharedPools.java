package dsqlsim.apptest.control;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Diverts work from the pools that the whole JVM shares to threads of the calling actor's run. */
final class SharedPools {
    private SharedPools() {}

    /** Returns the pool that gets a task instead of the given one. */
    static ForkJoinPool pool(ForkJoinPool pool) {
        Actor actor = pool.equals(ForkJoinPool.commonPool()) ? CallerKind.waitingActor() : null;
        return actor == null ? pool : actor.group.commonPool();
    }

    /** Returns the executor for a stage of a future. A thread per task behaves the same on every JDK and machine. */
    static Executor executor(Executor executor) {
        boolean shared = ForkJoinPool.commonPool().equals(executor);
        return shared && CallerKind.waitingActor() != null ? task -> new Thread(task, "async").start() : executor;
    }

    /** The executor may be stored in a static field, so it looks for a run each time that it gets a task. */
    @SuppressWarnings("FutureReturnValueIgnored") // The JDK's version drops a rejection too.
    static Executor delayed(long delay, TimeUnit unit, Executor target) {
        Executor real = CompletableFuture.delayedExecutor(delay, unit, target);
        return task -> {
            Actor actor = Actor.controlled();
            if (actor == null) {
                real.execute(task);
            } else {
                actor.group.delayer().schedule(() -> executor(target).execute(task), delay, unit);
            }
        };
    }

    /** Runs an action after a time-out, unless the future completes first. */
    @SuppressWarnings("FutureReturnValueIgnored") // Cancelling cannot fail.
    static <T> CompletableFuture<T> onTimeout(
            Actor actor, CompletableFuture<T> future, long timeout, TimeUnit unit, Runnable action) {
        if (!future.isDone()) {
            Future<?> timer = actor.group.delayer().schedule(action, timeout, unit);
            future.whenComplete((value, thrown) -> timer.cancel(false));
        }
        return future;
    }
}
