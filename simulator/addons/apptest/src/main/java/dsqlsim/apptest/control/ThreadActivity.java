package dsqlsim.apptest.control;

import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/** The recent behaviour of one thread. A round is its work since its last timed wait, or since the start of its task. */
final class ThreadActivity {
    /** The value of {@link #polledAt} for a round without SQL. */
    static final long NEVER = -1;

    /** True while a pool thread waits for a task. */
    boolean idle;
    /** True if the test has handed work to a thread outside the run, so that its next wait is real. */
    boolean awaitsForeignWork;
    /** True from a commit or an error until the thread has received its replies and {@link BackgroundWork} has seen that. */
    boolean changing;

    /** The executor from which it takes tasks, or null. */
    @Nullable
    ThreadPoolExecutor pool;
    /** The task that it has taken from {@link #pool} last, or null. */
    @Nullable
    Runnable task;

    /** The number of timed waits that have ended in its current task, after the declared actors finished. */
    int waits;
    /** The number of those waits that followed a round without an error. */
    int cleanRounds;
    /** True if the current round has received an error from the database. */
    boolean failed;

    long roundStartedAt;
    private boolean sentSql;

    void awaitTask(ThreadPoolExecutor executor) {
        pool = executor;
        idle = true;
    }

    void beginTask(@Nullable Runnable next, long now) {
        task = next;
        idle = false;
        resetWaits();
        beginRound(now);
    }

    void resetWaits() {
        waits = 0;
        cleanRounds = 0;
    }

    void waited(WaitReason kind, long nanos, long now) {
        if (kind.interruptible && nanos != Actor.FOREVER) {
            waits++;
            if (!failed) {
                cleanRounds++;
            }
            beginRound(now);
        }
    }

    private void beginRound(long now) {
        roundStartedAt = now;
        sentSql = false;
        failed = false;
    }

    void sentStatement() {
        sentSql = true;
    }

    void committed() {
        changing = true;
    }

    void receivedError() {
        changing = true;
        failed = true;
    }

    /** The start of the current round if that round has sent SQL, else {@link #NEVER}. */
    long polledAt() {
        return sentSql ? roundStartedAt : NEVER;
    }
}
