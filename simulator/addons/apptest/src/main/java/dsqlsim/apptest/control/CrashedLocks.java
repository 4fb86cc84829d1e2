package dsqlsim.apptest.control;

import java.util.Arrays;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Frees a {@code ReentrantLock} that a crashed thread holds, because a new process would not find a library's static lock taken. A lock
 * that the fake of an outside system holds for its caller stays taken.
 */
final class CrashedLocks {
    private static final Pattern LOCKING_CODE = Pattern.compile("(java|jdk|dsqlsim)\\..*");

    private CrashedLocks() {}

    /** Returns true if a crashed thread holds the lock for which an actor waits, or is in the lock's queue. */
    static boolean affects(Actor waiter) {
        return waiter.waiting == WaitReason.PARK
                && (ownerInSameClass(waiter, waiter.subject) != null || crashedWaiter(waiter, waiter.subject) != null);
    }

    /** Runs on an actor that is about to park. */
    static void beforePark(Actor actor, @Nullable Object blocker) {
        Actor ahead = crashedWaiter(actor, blocker);
        if (ahead != null) { // It cannot leave the queue without running its code.
            actor.scheduler.inconclusive |= actor.scheduler.escape() == null;
            ForeignThreads.sharedWithCrashed(actor, ahead, "a lock");
        } else if (ownerInSameClass(actor, blocker) != null) {
            JdkInternals.forceUnlock((AbstractQueuedSynchronizer) blocker);
        }
    }

    private static @Nullable Actor crashed(Actor actor, @Nullable Thread thread) {
        Actor other = thread == null || actor.stopped ? null : actor.scheduler.threads.member(thread);
        return other != null && other.hasCrashed() ? other : null;
    }

    private static @Nullable Actor crashedWaiter(Actor actor, @Nullable Object blocker) {
        if (blocker instanceof AbstractQueuedSynchronizer lock && JdkInternals.exclusiveOwner(lock) != null) {
            for (Thread each : lock.getQueuedThreads()) {
                if (crashed(actor, each) != null) {
                    return crashed(actor, each);
                }
            }
        }
        return null;
    }

    /** The crashed owner, if it is still inside the class that now asks for the lock. It would have left the class of a fake. */
    private static @Nullable Actor ownerInSameClass(Actor actor, @Nullable Object blocker) {
        Actor owner = blocker instanceof AbstractQueuedSynchronizer
                ? crashed(actor, JdkInternals.exclusiveOwner(blocker))
                : null;
        if (owner == null) {
            return null;
        }
        String locker = Arrays.stream(actor.thread.getStackTrace())
                .map(StackTraceElement::getClassName)
                .filter(name -> !LOCKING_CODE.matcher(name).matches())
                .findFirst()
                .orElse("");
        return Arrays.stream(owner.thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(locker))
                ? owner
                : null;
    }
}
