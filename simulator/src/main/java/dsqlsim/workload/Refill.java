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

    Refill(ClientSide at, Runnable resume) {
        this.at = at;
        this.resume = resume;
    }

    void failed() {
        at.simulation().cancel(this);
        at.simulation().after(pauseNanos, this);
        pauseNanos = Math.min(LONGEST_NANOS, 2 * pauseNanos);
    }

    void succeeded() {
        pauseNanos = FIRST_NANOS;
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
