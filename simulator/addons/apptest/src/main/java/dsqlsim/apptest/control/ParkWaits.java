package dsqlsim.apptest.control;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Makes {@code park} and {@code unpark} virtual, and with them all locks, queues and futures of {@code java.util.concurrent}. */
final class ParkWaits {
    /** A real park with this time returns at once. */
    private static final long NO_WAIT = -1;

    private static final long FOREIGN_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private ParkWaits() {}

    /**
     * Runs before a real park, and returns the time for it.
     *
     * @param time nanoseconds or 0 for no limit; if {@code absolute}, milliseconds since 1970
     */
    static long park(long time, boolean absolute) {
        Actor actor = CallerKind.waitingActor();
        if (actor == null) {
            return time;
        }
        Object blocker = LockSupport.getBlocker(actor.thread);
        Thread owner = JdkInternals.exclusiveOwner(blocker);
        if (owner != null && owner.isAlive() && actor.scheduler.threads.member(owner) == null) {
            return time; // A test that runs in parallel holds a static lock.
        }
        long nanos = absolute
                ? TimeUnit.MILLISECONDS.toNanos(Math.max(0, time - VirtualTime.currentTimeMillis()))
                : time == 0 ? Long.MAX_VALUE : time;
        if (actor.activity.awaitsForeignWork && !absolute) {
            actor.activity.awaitsForeignWork = false;
            return Math.min(nanos, FOREIGN_WAIT_NANOS);
        }
        try {
            actor.requireLive();
            CrashedLocks.beforePark(actor, blocker);
            if (!actor.permit && nanos > 0 && !actor.thread.isInterrupted()) {
                actor.await(WaitReason.PARK, nanos == Long.MAX_VALUE ? Actor.FOREVER : nanos, blocker);
            }
        } catch (Actor.RunEnded e) {
            if (!actor.activity.idle) {
                throw e;
            }
            // An idle pool thread leaves its queue in the regular way, so that a static executor still works in the
            // next run.
            actor.activity.idle = false;
            actor.thread.interrupt();
        }
        actor.permit = false;
        return NO_WAIT;
    }

    /** Runs before a real unpark. */
    static void unpark(Thread thread) {
        Actor current = Actor.current();
        Actor target = current == null ? null : current.scheduler.threads.member(thread);
        if (current == null) {
            ForeignThreads.unparking(thread);
        } else if (CallerKind.waitingActor() == null || current.scheduler.stopped) {
            return;
        } else if (target == null) {
            ForeignThreads.unparked(current, thread);
        } else if (target.hasCrashed()) {
            ForeignThreads.unparkedAfterCrash(current, target);
        } else {
            target.permit = true;
            if (target.waiting == WaitReason.PARK) {
                current.scheduler.wake(target);
            }
        }
    }
}
