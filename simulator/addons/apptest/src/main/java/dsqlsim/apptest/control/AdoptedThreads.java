package dsqlsim.apptest.control;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Sets;
import dsqlsim.apptest.control.Actor.ActorOrigin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Follows the threads of one run from their start to their exit. Each thread that application code starts becomes an actor. */
final class AdoptedThreads {
    private static final Duration EXIT_TIME = Duration.ofSeconds(1);
    /** The JDK and many libraries number their threads and pools across all runs of a JVM. */
    private static final Pattern COUNTER = Pattern.compile("[-_ #@]*+\\b\\p{XDigit}*\\d\\p{XDigit}*\\b|\\d+");

    /** The actors of all open runs. */
    private static final Map<Thread, Actor> ACTORS = new ConcurrentHashMap<>(); // Looked up, never iterated.

    BiConsumer<Actor, Throwable> uncaughtReceiver = (actor, thrown) -> {};

    BiConsumer<Actor, Throwable> taskFailureReceiver = (actor, thrown) -> {};

    /** The failures of tasks so far. One failure passes through every dependent stage of a future. */
    private final Set<Throwable> taskFailures = Sets.newIdentityHashSet(); // Looked up, never iterated.

    private final ActorScheduler scheduler;
    private final List<Actor> registered = new ArrayList<>();
    private final Map<String, Integer> ordinals = new HashMap<>(); // Looked up, never iterated.
    private final Set<String> adoptedRoles = new LinkedHashSet<>();

    AdoptedThreads(ActorScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** The actor of a thread in any open run, or null. */
    static @Nullable Actor actorOf(Thread thread) {
        return ACTORS.get(thread);
    }

    /** The actor of a thread in this run, or null. */
    @Nullable
    Actor member(Thread thread) {
        Actor actor = ACTORS.get(thread);
        return actor != null && actor.scheduler.equals(scheduler) ? actor : null;
    }

    Set<String> adoptedRoles() {
        return adoptedRoles;
    }

    void register(Actor actor) {
        ACTORS.put(actor.thread, actor);
        registered.add(actor);
        scheduler.actors.add(actor);
    }

    void release() {
        registered.forEach(each -> ACTORS.remove(each.thread, each));
    }

    /** Threads are numbered per role, so that a thread which starts only once in a JVM renames no other. */
    String nextName(String role) {
        return role + "-" + ordinals.merge(role, 1, Integer::sum);
    }

    // ---- start

    /** Starts the thread of an actor that the test has declared. The thread waits for its first turn. */
    Actor declare(ActorGroup group, String name, String role, Callable<?> body, Consumer<Throwable> ended) {
        Thread thread = new Thread(() -> act(body, ended), "dsqlsim actor " + name);
        Actor actor = enlist(group, ActorOrigin.DECLARED, thread, name, role);
        return Actor.inRealTime(() -> {
            thread.start();
            return actor;
        });
    }

    private static void act(Callable<?> body, Consumer<Throwable> ended) {
        Throwable thrown = null;
        try {
            body.call();
        } catch (Throwable e) {
            thrown = e;
        }
        Actor actor = Actor.current();
        if (!actor.stopped && !actor.scheduler.stopped) {
            ended.accept(thrown);
        }
    }

    private Actor enlist(ActorGroup group, ActorOrigin origin, Thread thread, String name, String role) {
        thread.setDaemon(true); // A thread that cannot be unwound must not keep the JVM alive.
        Actor actor = new Actor(scheduler, group, origin, thread, name, role);
        actor.waiting = WaitReason.READY;
        register(actor);
        return actor;
    }

    /** Runs at the beginning of {@code Thread.start}. */
    static void starting(Thread thread) {
        Actor parent = CallerKind.waitingActor();
        if (parent == null || thread.getState() != Thread.State.NEW) {
            return;
        }
        parent.requireLive();
        if (ForeignThreads.mayAdopt(parent, thread)) {
            parent.scheduler.threads.adopt(parent, thread);
        }
    }

    private void adopt(Actor parent, Thread thread) {
        ActorGroup group = parent.group;
        String stem = CharMatcher.anyOf("-_ #:")
                .trimFrom(COUNTER.matcher(thread.getName()).replaceAll(""));
        String role = (group.instance == null ? "" : group.instance + "/") + (stem.isEmpty() ? "Thread" : stem);
        adoptedRoles.add(role);
        Actor actor = enlist(group, ActorOrigin.ADOPTED, thread, nextName(role), role);
        actor.housekeeping =
                parent.housekeeping || BackgroundWork.isPool(WaitReport.place(parent.thread.getStackTrace()));
        scheduler.wake(actor);
    }

    /** Runs at the beginning of each method {@code run()} that may belong to a thread. A new actor waits here for its first turn. */
    static void entering(Object runnable) {
        Actor actor =
                runnable instanceof Thread thread && thread.equals(Thread.currentThread()) ? ACTORS.get(thread) : null;
        if (actor != null && !actor.entered && !actor.isTest()) {
            actor.entered = true;
            actor.simulating = true;
            actor.bindToThisThread();
            actor.awaitTurn();
            actor.simulating = false;
        }
    }

    // ---- interrupts and exit

    /** Runs at the beginning of {@code Thread.interrupt}. */
    static void interrupting(Thread thread) {
        Actor caller = Actor.controlled();
        Actor target = caller == null ? null : caller.scheduler.threads.member(thread);
        if (target == null || target.equals(caller) || caller.scheduler.stopped) {
            return;
        }
        if (target.isTest()) {
            caller.scheduler.testInterrupted = true;
        }
        WaitReason kind = target.waiting;
        if (kind != null && kind.interruptible) {
            caller.scheduler.wake(target);
        }
    }

    /** Runs before the JVM passes an exception to a thread's handler. */
    static void uncaught(Throwable thrown) {
        Actor actor = Actor.current();
        if (actor == null) {
            return;
        }
        boolean unwinding = actor.stopped || actor.scheduler.stopped;
        if (!unwinding) {
            actor.scheduler.threads.uncaughtReceiver.accept(actor, thrown);
        }
        boolean onlyPrints = actor.thread.getUncaughtExceptionHandler().getClass() == ThreadGroup.class
                && Thread.getDefaultUncaughtExceptionHandler() == null;
        if (unwinding || onlyPrints) { // The history shows the exception, so hundreds of runs need not print it.
            actor.thread.setUncaughtExceptionHandler((thread, ignored) -> {});
        }
    }

    /** Runs when a future stores the exception of its task, or a framework logs it. */
    static void taskFailed(Throwable thrown) {
        Actor actor = CallerKind.waitingActor();
        if (actor == null) {
            return;
        }
        if (!actor.isTest() && (actor.stopped || actor.scheduler.stopped)) {
            actor.thread.setUncaughtExceptionHandler(
                    (thread, ignored) -> {}); // A fork-join pool would print the unwinding.
            return;
        }
        Throwable cause = thrown;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (actor.scheduler.threads.taskFailures.add(cause)) {
            actor.scheduler.threads.taskFailureReceiver.accept(actor, cause);
        }
    }

    /** Runs as the last action of a thread. */
    static void exiting() {
        Actor actor = Actor.current();
        if (actor == null || actor.isTest() || !actor.thread.equals(Thread.currentThread())) {
            return;
        }
        actor.simulating = true;
        if (!actor.stopped && !actor.scheduler.stopped) {
            actor.finished = true;
            actor.scheduler.endTurn(actor);
        }
    }

    /** Waits until the thread of a finished actor is dead, and then wakes the actors that join it. */
    void awaitExit(Actor actor) {
        scheduler.actors.remove(actor);
        if (scheduler.monitors.owner(actor.thread) == null) { // A thread needs its own monitor to die.
            join(actor.thread, 0);
        }
        scheduler.monitors.notifyWaiters(actor.thread, Integer.MAX_VALUE);
    }

    /** Makes each actor throw from its wait. Holders of monitors go first, because the others may need those monitors. */
    void unwind(List<Actor> selected) {
        List<Actor> left = new ArrayList<>(selected);
        left.forEach(each -> each.stopped = true);
        left.sort(Comparator.comparing(each -> each.monitors.isEmpty()));
        scheduler.actors.removeAll(left);
        for (Actor next = firstUnblocked(left); next != null; next = firstUnblocked(left)) {
            left.remove(next);
            if (next.running) {
                next.thread.interrupt(); // It is stuck in a real wait.
            }
            next.grantTurn();
            join(next.thread, EXIT_TIME.toMillis());
            if (!next.thread.isAlive()) {
                scheduler.monitors.releaseAll(next);
            }
        }
    }

    private @Nullable Actor firstUnblocked(List<Actor> actors) {
        return actors.stream()
                .filter(each -> each.turnMonitor == null || scheduler.monitors.owner(each.turnMonitor) == null)
                .findFirst()
                .orElse(null);
    }

    private static void join(Thread thread, long millis) {
        boolean interrupted = Thread.interrupted();
        try {
            thread.join(millis);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
