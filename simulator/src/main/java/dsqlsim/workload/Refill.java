package dsqlsim.workload;

import dsqlsim.kernel.Event;
import dsqlsim.workload.ClientSide.EventKinds;

/** The pause of a pool that is kept full, after it failed to open a connection. It doubles from 10 ms to 5 s, as in HikariCP. */
final class Refill extends Event {
    private static final long FIRST_NANOS = 10_000_000L;
    private static final long LONGEST_NANOS = 5_000_000_000L;

    private final ClientSide at;
    private final Runnable resume;
    private long pauseNanos = FIRST_NANOS;

    /** The real connections that one connection of a scale model stands for. The pool opens those one after the other too. */
    double connections = 1;

    Refill(ClientSide at, Runnable resume) {
        this.at = at;
        this.resume = resume;
    }

    /** Starts the next pause, and returns its length in nanoseconds. */
    long failed() {
        long nanos = pauseNanos;
        at.simulation().cancel(this);
        at.simulation().after(pauseNanos, this);
        pauseNanos = Math.min(LONGEST_NANOS, 2 * pauseNanos);
        return nanos;
    }

    /** A connection was opened in {@code nanos}. */
    void succeeded(long nanos) {
        pauseNanos = FIRST_NANOS;
        if (connections > 1) {
            at.simulation().cancel(this);
            at.simulation().after((long) (nanos * (connections - 1)), this);
        }
    }

    @Override
    protected void fire() {
        resume.run();
    }

    @Override
    protected int kind() {
        return EventKinds.REFILL;
    }
}
