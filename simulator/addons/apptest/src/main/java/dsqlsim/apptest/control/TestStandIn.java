package dsqlsim.apptest.control;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A thread that advances the simulation when the test's thread cannot: inside {@code Object.wait}, or blocked at a synchronized method. */
final class TestStandIn {
    private static final long SAMPLE_NANOS = 500_000;

    private final ActorScheduler scheduler;
    private @Nullable Thread thread;
    private volatile boolean dismissed;
    private volatile @Nullable Throwable failure;

    TestStandIn(ActorScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Advances the simulation until the test's turn. */
    void advance() {
        start(this::advanceForTest);
    }

    /** Does the same as soon as the test blocks at a monitor that a waiting actor holds. */
    void watch() {
        start(() -> {
            while (!dismissed) {
                if (scheduler.monitors.suspendIfBlocked(scheduler.test)) {
                    advanceForTest();
                    Throwable thrown = failure;
                    if (thrown != null) { // A method that is entering its monitor cannot throw.
                        scheduler.escaped(thrown.getMessage());
                    }
                    return;
                }
                LockSupport.parkNanos(SAMPLE_NANOS);
            }
        });
    }

    private void start(Runnable work) {
        dismissed = false;
        failure = null;
        thread = new Thread(work, "dsqlsim stand-in");
        thread.setDaemon(true);
        thread.start();
    }

    private void advanceForTest() {
        scheduler.test.bindToThisThread();
        try {
            scheduler.advanceForTest();
        } catch (RuntimeException | Error e) {
            failure = e;
            scheduler.stopped = true;
            scheduler.unwind(each -> true); // This frees the monitor that the test needs.
        }
        scheduler.test.grantTurn();
    }

    void throwFailure() {
        Throwable thrown = failure;
        if (thrown != null) {
            throw new IllegalStateException(thrown.getMessage(), thrown);
        }
    }

    /** Waits until the stand-in has ended, if there is one. */
    void dismiss() {
        if (thread != null) {
            dismissed = true;
            LockSupport.unpark(thread);
            Uninterruptibles.joinUninterruptibly(thread);
            thread = null;
        }
    }
}
