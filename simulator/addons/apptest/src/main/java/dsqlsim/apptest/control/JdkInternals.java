package dsqlsim.apptest.control;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Accesses private state of {@code java.util.concurrent}. {@link JdkBridge} must have opened the packages. */
final class JdkInternals {
    private static final Field OWNER = field(AbstractOwnableSynchronizer.class.getName(), "exclusiveOwnerThread");
    private static final Field WORKERS = field(ThreadPoolExecutor.class.getName(), "workers");
    private static final Field WORKERS_LOCK = field(ThreadPoolExecutor.class.getName(), "mainLock");
    private static final Field WORKER_THREAD = field(ThreadPoolExecutor.class.getName() + "$Worker", "thread");

    private JdkInternals() {}

    private static Field field(String type, String name) {
        try {
            Field field = Class.forName(type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has no field " + type + "." + name, e);
        }
    }

    private static Object read(Field field, Object holder) {
        try {
            return field.get(holder);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns true if the blocker of a parked thread is a lock, and not a queue, latch or future. */
    static boolean isLock(@Nullable Object blocker) {
        return blocker instanceof AbstractOwnableSynchronizer
                && blocker.getClass().getPackageName().equals(Lock.class.getPackageName());
    }

    /** The thread that holds a blocker exclusively, or null. */
    static @Nullable Thread exclusiveOwner(@Nullable Object blocker) {
        return blocker instanceof AbstractOwnableSynchronizer ? (Thread) read(OWNER, blocker) : null;
    }

    /** Releases all holds of a lock's owner, and wakes the next waiter. */
    static void forceUnlock(AbstractQueuedSynchronizer lock) {
        try {
            OWNER.set(lock, Thread.currentThread());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        while (exclusiveOwner(lock) != null) {
            lock.release(1);
        }
    }

    static List<Thread> workers(ThreadPoolExecutor executor) {
        List<Thread> threads = new ArrayList<>();
        ReentrantLock lock = (ReentrantLock) read(WORKERS_LOCK, executor);
        lock.lock();
        try {
            for (Object worker : (Collection<?>) read(WORKERS, executor)) {
                threads.add((Thread) read(WORKER_THREAD, worker));
            }
        } finally {
            lock.unlock();
        }
        return threads;
    }
}
