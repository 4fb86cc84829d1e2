package dsqlsim.txn;

import java.util.List;

/** The contents of the cluster that clients use, in a run that can restore a backup into a new cluster. */
public interface RestoredCluster {
    /** The state of the data that a fault may have damaged. */
    enum Damage {
        /** The fault is no bad write or dropped table, or a restore has undone it. */
        NONE,
        /** A restore that may undo the damage is not complete. */
        RESTORING,
        /** The data is damaged, and no pending restore will undo that. */
        LASTING
    }

    /**
     * A restore after which clients moved to the new cluster.
     *
     * @param fault the index of the mistake that it responds to, or -1
     * @param pointNanos the restore point that the operator chose
     */
    record Rollback(int fault, long pointNanos, long repointedNanos) {}

    /** True if the cluster in use holds a commit, given its {@link Attempt#cluster} and {@link Attempt#commitSentAt}. */
    boolean holds(int cluster, long commitSentAt);

    /** The completed restores, in order. */
    List<Rollback> rollbacks();

    Damage damage(int fault);
}
