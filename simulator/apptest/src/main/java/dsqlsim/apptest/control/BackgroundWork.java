package dsqlsim.apptest.control;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the application's own threads are at rest, after the declared actors have finished. Work that happens once, such as a
 * delayed retry, must run. Work that repeats for ever, such as polling, must not keep the run going.
 */
final class BackgroundWork {
    /** A thread only polls if this many of its timed waits have ended without a commit or an error in between. */
    private static final int QUIET_WAITS = 2;
    /** A thread repeats for ever, like a heartbeat, if this many of its timed waits have ended. */
    private static final int WAITS_MAX = 20;
    /** The most delayed tasks that can prolong a run after its actors have finished. */
    private static final int LATE_TASKS_MAX = 50;
    /** The pool retires each connection with a delayed task, which is of no interest to a test. */
    private static final String POOL_HOUSEKEEPING = "com.zaxxer.hikari.";

    /** The recent behaviour of one thread. A pool thread starts again with each task. */
    static final class ThreadActivity {
        /** True while a pool thread waits for a task. */
        boolean idle;
        /** True if the test has handed work to a thread outside the run, so that its next wait is real. */
        boolean awaitsForeignWork;

        private @Nullable ThreadPoolExecutor pool;
        private int quietWaits;
        private int waits;
        private boolean sawError;

        void awaitTask(ThreadPoolExecutor executor) {
            pool = executor;
            idle = true;
        }

        void beginTask() {
            idle = false;
            sawError = false;
            resetWaits();
        }

        private void resetWaits() {
            quietWaits = 0;
            waits = 0;
        }

        void waited(WaitReason kind, long nanos) {
            if (kind.interruptible && nanos != Actor.FOREVER) {
                quietWaits++;
                waits++;
            }
        }

        void committed() {
            quietWaits = 0;
        }

        void failed() {
            quietWaits = 0;
            sawError = true;
        }

        private boolean repeats() {
            return quietWaits >= QUIET_WAITS || waits >= WAITS_MAX;
        }
    }

    private record DelayedTask(
            RunnableScheduledFuture<?> future,
            ThreadPoolExecutor executor,
            ActorGroup group,
            long dueAt,
            String place) {}

    private final ActorScheduler scheduler;
    private final List<DelayedTask> tasks = new ArrayList<>();
    private boolean draining;
    private int lateTasks;

    BackgroundWork(ActorScheduler scheduler) {
        this.scheduler = scheduler;
    }

    boolean isDraining() {
        return draining;
    }

    void beginDraining() {
        draining = true;
        scheduler.actors.forEach(each -> each.activity.resetWaits());
    }

    void endDraining() {
        draining = false;
    }

    /** Records a task that an actor gives to a scheduled executor. */
    void scheduled(Actor actor, ThreadPoolExecutor executor, RunnableScheduledFuture<?> task) {
        long delay = task.isPeriodic() ? 0 : task.getDelay(TimeUnit.NANOSECONDS);
        // A cron task schedules its own next execution. After an error, the same pattern is a retry.
        boolean recurs = executor.equals(actor.activity.pool) && !actor.activity.sawError;
        if (delay <= 0 || draining && (recurs || ++lateTasks > LATE_TASKS_MAX)) {
            return;
        }
        String place = WaitReport.place(actor.thread.getStackTrace());
        if (!place.contains(POOL_HOUSEKEEPING)) {
            tasks.removeIf(this::isOver);
            long dueAt = scheduler.now() + Math.min(delay, Long.MAX_VALUE / 2);
            tasks.add(new DelayedTask(task, executor, actor.group, dueAt, place));
        }
    }

    private boolean isOver(DelayedTask task) {
        return task.dueAt < scheduler.now()
                || task.group.crashed
                || task.future.isDone()
                || task.executor.isTerminated();
    }

    /** Returns true if some thread works, or will continue its work before a simulated time. */
    boolean isBusy(long deadline) {
        tasks.removeIf(this::isOver);
        return tasks.stream().anyMatch(task -> task.dueAt < deadline)
                || threads().anyMatch(each -> isWorking(each) || willContinue(each) && each.wakesAt < deadline);
    }

    private Stream<Actor> threads() {
        return scheduler.actors.stream().filter(each -> each.isAdopted() && !each.hasCrashed());
    }

    private static boolean isWorking(Actor actor) {
        return actor.waiting == WaitReason.READY || actor.waiting == WaitReason.REPLY;
    }

    private static boolean willContinue(Actor actor) {
        return actor.wakesAt != Actor.FOREVER && !actor.activity.idle && !actor.activity.repeats();
    }

    List<String> standingRoles() {
        return threads()
                .filter(each ->
                        !each.activity.idle || !each.activity.pool.getQueue().isEmpty())
                .filter(each -> !(each.thread instanceof ForkJoinWorkerThread))
                .map(Actor::role)
                .toList();
    }

    /** Describes the work that the time limit has cut off. */
    List<String> undone() {
        tasks.removeIf(this::isOver);
        return Stream.concat(
                        tasks.stream().map(task -> "a task that was scheduled " + task.place),
                        threads()
                                .filter(each -> isWorking(each) || willContinue(each))
                                .map(each -> "'" + each.role() + "' " + WaitReport.place(each.thread.getStackTrace())))
                .toList();
    }
}
