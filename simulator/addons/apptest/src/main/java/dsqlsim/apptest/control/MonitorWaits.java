package dsqlsim.apptest.control;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code synchronized}, {@code wait} and {@code notify} virtual.
 *
 * <p>Actors hold real monitors, so they still exclude threads outside the run. Only a monitor that is held across a wait can block
 * another actor, so each actor publishes its monitors when its turn ends. A synchronized block checks them before it locks. A
 * synchronized method locks before any hook can run, so there the scheduler detects the blocked thread and ends its turn.
 */
@SuppressWarnings("ReferenceEquality") // Monitors are compared by identity.
final class MonitorWaits {
    private final ActorScheduler scheduler;
    /** The monitors that actors held at the end of their last turn. */
    private final IdentityHashMap<Object, Actor> owners = new IdentityHashMap<>();
    /** The actors inside {@code wait}, in the order in which they called it. */
    private final List<Actor> waiters = new ArrayList<>();

    MonitorWaits(ActorScheduler scheduler) {
        this.scheduler = scheduler;
    }

    @Nullable
    Actor owner(Object lock) {
        return owners.get(lock);
    }

    boolean isAnyHeld() {
        return !owners.isEmpty();
    }

    boolean isAnyHeldByOthers(Actor actor) {
        return !owners.isEmpty() && owners.values().stream().anyMatch(owner -> owner != actor);
    }

    // ---- entering

    /** Runs before a synchronized block locks. */
    static void beforeBlock(@Nullable Object lock) {
        Actor actor = Actor.controlled();
        if (actor == null || lock == null) {
            return;
        }
        while (actor.scheduler.monitors.isHeldByAnother(actor, lock)) {
            actor.await(WaitReason.MONITOR_ENTRY, Actor.FOREVER, lock);
        }
        track(actor, lock);
    }

    /** Runs at the beginning of a synchronized method. If the thread was blocked, it first waits for its turn. */
    static void insideMethod(Object lock) {
        Actor actor = Actor.current();
        if (actor == null || actor.thread != Thread.currentThread()) {
            return;
        }
        if (actor.turnMonitor == lock) {
            try {
                actor.awaitTurn();
            } finally {
                if (actor.isTest()) {
                    actor.scheduler.returnToTestCode(false);
                }
                actor.simulating = false;
            }
        }
        if (!actor.simulating) {
            track(actor, lock);
        }
    }

    private static void track(Actor actor, Object lock) {
        List<Object> held = actor.monitors;
        while (!held.isEmpty() && !Thread.holdsLock(held.get(held.size() - 1))) {
            held.remove(held.size() - 1);
        }
        if (!contains(held, lock)) {
            held.add(lock);
        }
    }

    private static boolean contains(List<Object> locks, Object lock) {
        for (Object each : locks) {
            if (each == lock) {
                return true;
            }
        }
        return false;
    }

    private boolean isHeldByAnother(Actor actor, Object lock) {
        Actor owner = owners.get(lock);
        if (owner != null && owner.hasCrashed() && !actor.stopped) {
            if (takeFromCrashed(owner, lock)) {
                return false;
            }
            scheduler.inconclusive |= scheduler.escape() == null;
            ForeignThreads.sharedWithCrashed(
                    actor, owner, "a monitor (" + lock.getClass().getName() + ")");
        }
        return owner != null && owner != actor;
    }

    /** A new process would not find a static monitor locked. A thread can wait inside only one monitor, and so can release only one. */
    private boolean takeFromCrashed(Actor owner, Object lock) {
        if (owner.turnMonitor != null) {
            return false;
        }
        owners.remove(lock);
        owner.surrender(lock);
        return true;
    }

    /** Returns true, and lets the actor wait on, if it needs a monitor to continue and another actor holds that monitor. */
    boolean mustWaitForTurnMonitor(Actor actor) {
        Object lock = actor.turnMonitor;
        if (lock == null || !isHeldByAnother(actor, lock)) {
            return false;
        }
        actor.waiting = WaitReason.MONITOR_ENTRY;
        return true;
    }

    /** Ends the turn of an actor that is blocked at a synchronized method by a waiting actor. Another thread calls this. */
    boolean suspendIfBlocked(Actor actor) {
        if (actor.thread.getState() != Thread.State.BLOCKED || actor.simulating) {
            return false;
        }
        ThreadInfo thread =
                ManagementFactory.getThreadMXBean().getThreadInfo(new long[] {actor.thread.threadId()}, true, false)[0];
        Object lock = thread == null ? null : blockingMonitor(thread);
        if (lock == null || !isHeldByAnother(actor, lock)) {
            return false;
        }
        actor.monitors.removeIf(each -> Arrays.stream(thread.getLockedMonitors())
                .noneMatch(locked -> locked.getIdentityHashCode() == System.identityHashCode(each)));
        actor.simulating = true;
        actor.running = false;
        actor.subject = lock;
        actor.waiting = WaitReason.MONITOR_ENTRY;
        actor.turnMonitor = lock;
        replaceOwned(actor);
        return true;
    }

    /** Only a rewritten method has the hook at which the thread will wait for its turn. */
    private @Nullable Object blockingMonitor(ThreadInfo thread) {
        if (thread.getThreadState() != Thread.State.BLOCKED
                || !VirtualAgent.rewrites(thread.getStackTrace()[0].getClassName())) {
            return null;
        }
        for (Map.Entry<Object, Actor> each : owners.entrySet()) {
            if (each.getValue().thread.threadId() == thread.getLockOwnerId()
                    && System.identityHashCode(each.getKey())
                            == thread.getLockInfo().getIdentityHashCode()) {
                return each.getKey();
            }
        }
        return null;
    }

    // ---- leaving

    /** Records the monitors that an actor holds at the end of its turn. The actor's own thread calls this. */
    void publish(Actor actor) {
        actor.monitors.removeIf(lock -> !Thread.holdsLock(lock));
        replaceOwned(actor);
    }

    void releaseAll(Actor actor) {
        actor.monitors.clear();
        replaceOwned(actor);
    }

    private void replaceOwned(Actor actor) {
        if (owners.isEmpty() && actor.monitors.isEmpty()) {
            return;
        }
        owners.values().removeIf(owner -> owner == actor);
        for (Object lock : actor.monitors) {
            if (lock != actor.turnMonitor) {
                owners.put(lock, actor);
            }
        }
        wakeEntrants(lock -> !owners.containsKey(lock));
    }

    /** Lets the actors that wait to enter the selected monitors try again. */
    void wakeEntrants(Predicate<Object> selected) {
        for (Actor each : scheduler.actors) {
            if (each.waiting == WaitReason.MONITOR_ENTRY && selected.test(each.subject)) {
                scheduler.wake(each);
            }
        }
    }

    // ---- wait and notify

    /** Replaces {@code Object.wait}. {@code actor} is null for a real wait. */
    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    static void await(@Nullable Actor actor, Object lock, long millis) throws InterruptedException {
        if (actor == null || millis < 0 || !Thread.holdsLock(lock)) {
            ForeignThreads.await(lock, millis);
            return;
        }
        actor.requireLive();
        if (!Thread.interrupted()) {
            List<Actor> waiters = actor.scheduler.monitors.waiters;
            track(actor, lock);
            waiters.add(actor);
            actor.await(
                    WaitReason.NOTIFICATION, millis == 0 ? Actor.FOREVER : TimeUnit.MILLISECONDS.toNanos(millis), lock);
            waiters.remove(actor);
            if (!Thread.interrupted()) {
                return;
            }
        }
        throw new InterruptedException();
    }

    /** Replaces {@code notify} and {@code notifyAll}. {@code actor} is null for a real notification. */
    static void notify(@Nullable Actor actor, Object lock, boolean all) {
        if (all || actor != null) {
            lock.notifyAll(); // Actors ignore a real notification without a turn.
        } else {
            lock.notify();
        }
        if (actor != null && !actor.scheduler.stopped) {
            ForeignThreads.notified(actor, lock);
            actor.scheduler.monitors.notifyWaiters(lock, all ? Integer.MAX_VALUE : 1);
        }
    }

    void notifyWaiters(Object lock, int most) {
        waiters.stream()
                .filter(each -> each.subject == lock && each.waiting == WaitReason.NOTIFICATION)
                .filter(each -> !each.hasCrashed() && !each.stopped)
                .limit(most)
                .forEach(scheduler::wake);
    }
}
