package dsqlsim.apptest.control;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the application's own threads are at rest, after the declared actors have finished. Work that happens once, such as a
 * delayed retry, must run. Work that repeats must run until it has polled the database after the last commit or error. Limits end
 * repeating work that never does so, such as a heartbeat.
 */
final class BackgroundWork {
    /** A thread counts as a loop after this many timed waits. */
    private static final int LOOP_WAITS = 2;
    /** The most rounds without an error for which a loop prolongs a run. */
    private static final int LOOP_ROUNDS_MAX = 20;
    /** The same limit for the executions of a repeating task. */
    private static final int TASK_ROUNDS_MAX = 10;
    /** Repeating work prolongs a run only until all threads together have sent this many more statements. */
    private static final int STATEMENTS_MAX = 200;
    /** Delayed tasks beyond this number count as repeating work that has reached its limit. */
    private static final int LATE_TASKS_MAX = 50;
    /** The pool checks and retires its connections with scheduled tasks, which are of no interest to a test. */
    private static final String POOL_HOUSEKEEPING = "com.zaxxer.hikari.";

    /** A place in these libraries means nothing to a user. */
    private static final Pattern FRAMEWORK_PLACE = Pattern.compile(" at org\\.(springframework|quartz)\\..*");

    /** The text of a task that Spring has scheduled ends with the name of the {@code @Scheduled} method. */
    private static final Pattern SPRING_METHOD = Pattern.compile("Runnable for ([\\w.$]+)]");

    /** The next execution of a scheduled task. */
    private static final class DelayedTask {
        final RunnableScheduledFuture<?> future;
        final ThreadPoolExecutor executor;
        final ActorGroup group;
        final String place;

        /** Equal for a task and those that it schedules in turn, and across runs. */
        String timer;

        long dueAt;
        boolean repeats;
        /** The number of earlier executions without an error, after the declared actors finished. */
        int rounds;
        /** The start of the previous execution if it sent SQL. */
        long polledAt = ThreadActivity.NEVER;

        DelayedTask(RunnableScheduledFuture<?> future, ThreadPoolExecutor executor, ActorGroup group, String place) {
            this.future = future;
            this.executor = executor;
            this.group = group;
            this.place = place;
        }

        boolean isOver() {
            return group.crashed || future.isDone() || executor.isTerminated();
        }
    }

    private final ActorScheduler scheduler;
    private final List<DelayedTask> tasks = new ArrayList<>();
    private final Set<ThreadPoolExecutor> executors = new LinkedHashSet<>();
    private final Map<String, Integer> timerOrdinals = new HashMap<>(); // Looked up, never iterated.
    private boolean draining;
    private int lateTasks;
    /** The number of statements since the declared actors finished. */
    private int statements;
    /** The time of the last commit or error, or at which the declared actors finished if that is later. */
    private long changedAt;
    /** Repeating work prolongs a run only until this time, so that an instance which it crashes can restart within the time limit. */
    private long horizon;

    BackgroundWork(ActorScheduler scheduler) {
        this.scheduler = scheduler;
    }

    boolean isDraining() {
        return draining;
    }

    void beginDraining(long deadline) {
        draining = true;
        statements = 0;
        changedAt = scheduler.now();
        horizon = changedAt + (deadline - changedAt) / 2;
        scheduler.actors.forEach(each -> each.activity.resetWaits());
    }

    void endDraining() {
        draining = false;
    }

    void countStatement() {
        statements++;
    }

    /** Records an executor that gets a task. */
    void using(ThreadPoolExecutor executor) {
        executors.add(executor);
    }

    /** Records a task that an actor gives to a scheduled executor. */
    void scheduled(Actor actor, ThreadPoolExecutor executor, RunnableScheduledFuture<?> future) {
        using(executor);
        if (!future.isPeriodic() && future.getDelay(TimeUnit.NANOSECONDS) <= 0) {
            return;
        }
        String place = WaitReport.place(actor.thread.getStackTrace());
        if (isPool(place)) {
            return;
        }
        DelayedTask task = new DelayedTask(future, executor, actor.group, place);
        task.dueAt = dueAt(future);
        DelayedTask parent = recordOf(actor.activity.task);
        String origin = actor.instance() + " " + place;
        task.timer = parent != null && parent.place.equals(place)
                ? parent.timer
                : origin + " " + timerOrdinals.merge(origin, 1, Integer::sum);
        if (future.isPeriodic()) {
            task.repeats = true;
        } else if (draining
                && parent != null
                && parent.place.equals(place)) { // A cron task or a retry schedules itself.
            follow(parent, task, actor.activity);
        } else if (draining && ++lateTasks > LATE_TASKS_MAX) {
            task.repeats = true;
            task.rounds = TASK_ROUNDS_MAX;
        }
        tasks.removeIf(DelayedTask::isOver);
        tasks.add(task);
    }

    /** Returns true for a {@linkplain WaitReport#place place} inside a connection pool. */
    static boolean isPool(String place) {
        return place.contains(POOL_HOUSEKEEPING);
    }

    /** The timer of the scheduled task that a thread executes, or null. */
    @Nullable
    String timerOf(Actor actor) {
        DelayedTask task = recordOf(actor.activity.task);
        return task == null ? null : task.timer;
    }

    long lastDue(long limit) {
        return LongStream.concat(
                        tasks.stream().filter(each -> !each.isOver()).mapToLong(each -> Math.max(1, each.dueAt)),
                        sleepers().filter(each -> !each.housekeeping).mapToLong(each -> each.wakesAt))
                .filter(due -> due < limit)
                .max()
                .orElse(0);
    }

    /** Records that a thread has completed an execution of a periodic task. */
    void repeating(Actor actor, RunnableScheduledFuture<?> future) {
        DelayedTask task = recordOf(future);
        if (task != null) {
            task.dueAt = dueAt(future);
            follow(task, task, actor.activity);
        }
    }

    private void follow(DelayedTask previous, DelayedTask next, ThreadActivity execution) {
        next.repeats = true;
        next.polledAt = execution.polledAt();
        next.rounds = draining && !execution.failed ? previous.rounds + 1 : previous.rounds;
    }

    private long dueAt(RunnableScheduledFuture<?> future) {
        long delay = Math.max(0, future.getDelay(TimeUnit.NANOSECONDS));
        return scheduler.now() + Math.min(delay, Long.MAX_VALUE / 2);
    }

    private @Nullable DelayedTask recordOf(@Nullable Runnable future) {
        return tasks.stream()
                .filter(each -> each.future.equals(future))
                .findFirst()
                .orElse(null);
    }

    /** Returns true if some thread works, or will continue its work before a simulated time. */
    boolean isBusy(long deadline) {
        for (Actor each : scheduler.actors) {
            if (each.activity.changing) {
                changedAt = scheduler.now();
                each.activity.changing = each.waiting == WaitReason.REPLY && !each.hasCrashed();
            }
        }
        return threads().anyMatch(BackgroundWork::isWorking)
                || sleepers().anyMatch(each -> isAwaited(each, deadline))
                || pendingTasks().anyMatch(each -> isAwaited(each, deadline));
    }

    private boolean isAwaited(Actor sleeper, long deadline) {
        ThreadActivity activity = sleeper.activity;
        if (activity.waits < LOOP_WAITS) {
            return sleeper.wakesAt < deadline;
        }
        return activity.cleanRounds < LOOP_ROUNDS_MAX && mayRepeat(activity.polledAt(), sleeper.wakesAt);
    }

    private boolean isAwaited(DelayedTask task, long deadline) {
        return task.repeats
                ? task.rounds < TASK_ROUNDS_MAX && mayRepeat(task.polledAt, task.dueAt)
                : task.dueAt < deadline;
    }

    private boolean mayRepeat(long polledAt, long nextAt) {
        return polledAt <= changedAt && statements < STATEMENTS_MAX && nextAt < horizon;
    }

    private Stream<Actor> threads() {
        return scheduler.actors.stream().filter(each -> each.isAdopted() && !each.hasCrashed());
    }

    private static boolean isWorking(Actor actor) {
        return actor.waiting == WaitReason.READY || actor.waiting == WaitReason.REPLY;
    }

    /** The threads in a timed wait, apart from those that wait for a task. */
    private Stream<Actor> sleepers() {
        return threads().filter(each -> !isWorking(each) && each.wakesAt != Actor.FOREVER && !isIdle(each));
    }

    private static boolean isIdle(Actor actor) {
        return actor.activity.idle || actor.subject instanceof ForkJoinPool;
    }

    /** A task that is overdue either runs, or waits for a thread that does. */
    private Stream<DelayedTask> pendingTasks() {
        return tasks.stream().filter(each -> !each.isOver() && each.dueAt >= scheduler.now());
    }

    List<String> standingRoles() {
        return threads()
                .filter(each ->
                        !each.activity.idle || !each.activity.pool.getQueue().isEmpty())
                .filter(each -> !(each.thread instanceof ForkJoinWorkerThread))
                .map(Actor::role)
                .toList();
    }

    /** Returns true if all threads of an executor wait for tasks that are still in its queue. */
    boolean hasStarvedExecutor() {
        return executors.stream().anyMatch(this::isStarved);
    }

    private boolean isStarved(ThreadPoolExecutor executor) {
        List<Thread> workers = JdkInternals.workers(executor);
        return !workers.isEmpty()
                && workers.stream()
                        .map(scheduler.threads::member)
                        .allMatch(each -> each != null
                                && !each.hasCrashed()
                                && each.wakesAt == Actor.FOREVER
                                && each.subject instanceof Runnable awaited
                                && executor.getQueue().contains(awaited));
    }

    /** Describes the work that the time limit has cut off. */
    List<String> undone() {
        return describe(
                pendingTasks().filter(each -> !each.repeats),
                Stream.concat(
                        threads().filter(BackgroundWork::isWorking),
                        sleepers().filter(each -> each.activity.waits < LOOP_WAITS)));
    }

    /** Describes the work that repeats or waits without a time-out, and that might have done more in a longer run. */
    List<String> standing() {
        return describe(
                pendingTasks().filter(each -> each.repeats),
                Stream.concat(
                        sleepers().filter(each -> each.activity.waits >= LOOP_WAITS),
                        threads().filter(each -> !isWorking(each) && each.wakesAt == Actor.FOREVER && !isIdle(each))));
    }

    private static List<String> describe(Stream<DelayedTask> tasks, Stream<Actor> threads) {
        return Stream.concat(
                        tasks.map(BackgroundWork::describe),
                        threads.map(each -> "'" + each.role() + "' " + WaitReport.place(each.thread.getStackTrace())))
                .map(each -> FRAMEWORK_PLACE.matcher(each).replaceFirst(""))
                .toList();
    }

    private static String describe(DelayedTask task) {
        Matcher method = SPRING_METHOD.matcher(task.future.toString());
        return method.find() ? "the scheduled method " + method.group(1) : "a task that was scheduled " + task.place;
    }
}
