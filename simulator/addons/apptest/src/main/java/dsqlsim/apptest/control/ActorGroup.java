package dsqlsim.apptest.control;

import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/** The threads of one simulated process, from its start to its crash. The test and its plain actors form a group that never crashes. */
final class ActorGroup {
    /** The size is fixed, so that a run does not depend on the number of cores. */
    private static final int COMMON_POOL_THREADS = 4;

    /** The name of the application instance, or null for the test's group. */
    final @Nullable String instance;

    boolean crashed;
    /** Its threads get no turn before this simulated time. */
    long pausedUntil;

    private final Map<Class<?>, Object> singletons = new HashMap<>(); // Looked up, never iterated.
    private @Nullable ForkJoinPool commonPool;
    private @Nullable ScheduledThreadPoolExecutor delayer;

    ActorGroup(@Nullable String instance) {
        this.instance = instance;
    }

    /** This process's own copy of a library's singleton. */
    Object singleton(Class<?> type) {
        return singletons.computeIfAbsent(type, key -> {
            try {
                Constructor<?> constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                return constructor.newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("dsqlsim does not support this version of " + type.getName(), e);
            }
        });
    }

    /** The replacement of the JVM's common pool, whose threads would outlive the run. */
    ForkJoinPool commonPool() {
        if (commonPool == null) {
            commonPool = new ForkJoinPool(COMMON_POOL_THREADS);
        }
        return commonPool;
    }

    /** The replacement of the thread that carries out the delays and time-outs of {@code CompletableFuture}. */
    ScheduledThreadPoolExecutor delayer() {
        if (delayer == null) {
            delayer = new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "delayer"));
            delayer.setRemoveOnCancelPolicy(true);
        }
        return delayer;
    }
}
