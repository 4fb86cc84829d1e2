package dsqlsim.serve;

import dsqlsim.serve.session.ServedCluster;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Advances a cluster with the wall clock, and serves its sockets in between. */
final class WallClockLoop {
    /** While a client waits, simulated time may lead the wall clock by this much. That saves most wake-ups. */
    private static final long LEAD_NANOS = 4_000_000;

    /**
     * The lead while all clients wait, so that only a new connection can find the simulation ahead. It covers a commit across
     * regions. The reply still waits for the wall clock.
     */
    private static final long QUIET_LEAD_NANOS = 30_000_000;

    private static final long STEP_NANOS = 250_000;
    private static final long IDLE_TICK_NANOS = 100_000_000;
    /** Simulated time slips once it is this far behind. Racing to catch up would shorten faults and time-outs. */
    private static final long LAG_MAX_NANOS = 250_000_000;

    private static final long WARN_FROM_NANOS = 1_000_000_000L;
    private static final long WARN_EVERY_NANOS = 30_000_000_000L;
    private static final long HEALTH_EVERY_NANOS = 2_000_000_000L;

    /** Saves the cluster's database. It returns true if it has written an archive, which takes long. */
    interface DatabaseSaver {
        boolean save() throws IOException;
    }

    private final ServedCluster cluster;
    private final DatabaseSaver saver;
    private final Consumer<String> warnings;
    private final ClientSockets sockets;
    private volatile boolean stopping;

    /** The value of {@link System#nanoTime} at simulated time zero. It moves when time slips. */
    private long origin;

    private long slippedNanos;
    private long warnedNanos;
    private long nextWarningAt;

    WallClockLoop(ServedCluster cluster, ClientSockets sockets, DatabaseSaver saver, Consumer<String> warnings) {
        this.saver = saver;
        this.sockets = sockets;
        this.cluster = cluster;
        this.warnings = warnings;
    }

    /** Ends {@link #run}. Any thread may call this. */
    void stop() {
        stopping = true;
        sockets.interrupt();
    }

    long slippedNanos() {
        return slippedNanos;
    }

    /** Runs until it is stopped or a simulated time is reached. It returns false if it ended because {@code healthy} failed. */
    boolean run(long endNanos, BooleanSupplier healthy) throws IOException {
        cluster.run().keepAwake();
        origin = System.nanoTime();
        nextWarningAt = origin;
        setEpoch();
        sockets.beforeEachReply(this::awaitWallClock);
        try {
            return serveUntil(endNanos, healthy);
        } finally {
            sockets.beforeEachReply(() -> {});
        }
    }

    private boolean serveUntil(long endNanos, BooleanSupplier healthy) throws IOException {
        long nextHealthCheck = HEALTH_EVERY_NANOS;
        while (!stopping && cluster.now() < endNanos) {
            turn(endNanos);
            if (cluster.now() >= nextHealthCheck) {
                nextHealthCheck = cluster.now() + HEALTH_EVERY_NANOS;
                if (!healthy.getAsBoolean()) {
                    return stopping;
                }
            }
        }
        return true;
    }

    private void turn(long endNanos) throws IOException {
        runAhead(endNanos);
        saveChanges();
        long tick = cluster.isBusy() ? 0 : IDLE_TICK_NANOS;
        sockets.await(cluster.now() + tick - wall());
        slipIfBehind();
        advanceTo(Math.min(endNanos, Math.max(cluster.now(), wall())));
        saveChanges();
        sockets.serve();
        saveChanges();
    }

    /** Saves all new commits at once, and only then lets their clients know. */
    private void saveChanges() throws IOException {
        if (cluster.hasUnsavedChanges()) {
            cluster.prepareSave();
            if (saver.save()) {
                discountPause();
            }
            cluster.saved();
            sockets.release();
        }
    }

    /** Advances the cluster. The real time that a snapshot or a reset takes does not count. */
    private void advanceTo(long nanos) {
        long pauses = cluster.pauses();
        cluster.advanceTo(nanos);
        if (cluster.pauses() != pauses) {
            discountPause();
        }
    }

    private void discountPause() {
        origin += Math.max(0, wall() - cluster.now());
        setEpoch();
    }

    /** Runs ahead until a client gets a reply. Its next request should not find the simulation further ahead. */
    private void runAhead(long endNanos) {
        long limit = Math.min(endNanos, wall() + (cluster.isEverySessionWaiting() ? QUIET_LEAD_NANOS : LEAD_NANOS));
        long replies = sockets.replies();
        while (sockets.replies() == replies && cluster.now() < limit && cluster.isBusy()) {
            advanceTo(Math.min(limit, cluster.now() + STEP_NANOS));
        }
    }

    /** Holds back a reply that would otherwise reach its client more than {@link #LEAD_NANOS} early. */
    private void awaitWallClock() {
        for (long lead = cluster.now() - wall(); lead > LEAD_NANOS; lead = cluster.now() - wall()) {
            LockSupport.parkNanos(lead);
        }
    }

    private long wall() {
        return System.nanoTime() - origin;
    }

    private void setEpoch() {
        cluster.setEpochMicros(System.currentTimeMillis() * 1000 - wall() / 1000);
    }

    private void slipIfBehind() {
        long lag = wall() - cluster.now();
        if (lag <= LAG_MAX_NANOS) {
            return;
        }
        origin += lag;
        slippedNanos += lag;
        setEpoch();
        if (slippedNanos - warnedNanos >= WARN_FROM_NANOS && System.nanoTime() - nextWarningAt >= 0) {
            warnedNanos = slippedNanos;
            nextWarningAt = System.nanoTime() + WARN_EVERY_NANOS;
            warnings.accept("the simulation cannot keep pace with the wall clock and has fallen "
                    + slippedNanos / 1_000_000 + " ms behind. dsqlsim serve is not a load-testing tool.");
        }
    }
}
