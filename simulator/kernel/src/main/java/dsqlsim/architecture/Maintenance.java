package dsqlsim.architecture;

import java.util.Optional;

/** The version upgrades that an operator can start on a running deployment. One runs at a time. */
public interface Maintenance {
    /** A duration that the scenario leaves to the model parameters. */
    long DEFAULT_NANOS = -1;

    /** Receives the end of maintenance that has started. */
    @FunctionalInterface
    interface Listener {
        /** {@code rollback} is the reason if the maintenance was rolled back, and empty if it succeeded. */
        void ended(Optional<String> rollback);
    }

    /**
     * Starts an in-place upgrade. Returns the reason if it is rejected.
     *
     * @param workNanos the time for which a cluster is offline, or {@link #DEFAULT_NANOS}
     */
    Optional<String> upgrade(boolean major, long workNanos, Listener listener);

    /** Creates the green environment for one later call of {@link #switchToGreen}. Green starts without lag. */
    void createGreen();

    /** A DDL statement has committed. Returns true if it broke the replication to a green environment. */
    boolean schemaChanged();

    /**
     * Starts a blue/green switchover. Returns the reason if it is rejected.
     *
     * @param timeoutNanos the time after which it is rolled back, or {@link #DEFAULT_NANOS}
     * @param workNanos the time that it needs after green has caught up, or {@link #DEFAULT_NANOS}
     */
    Optional<String> switchToGreen(long timeoutNanos, long workNanos, Listener listener);
}
