package dsqlsim.restore;

import dsqlsim.fault.Mistake;

/**
 * The data of one cluster: the state of its source at the restore point, and everything that was committed to it since.
 *
 * @param number 0 for the original cluster; each restore that clients move to adds 1
 * @param source null for the original cluster
 */
record ClusterCopy(int number, ClusterCopy source, long pointNanos) {
    static final ClusterCopy ORIGINAL = new ClusterCopy(0, null, 0);

    /**
     * A mistake that was committed to a cluster.
     *
     * @param fault its index in the scenario
     * @param table the index of its table, or -1 for all tables
     */
    record CommittedMistake(int fault, Mistake mistake, int table, int cluster, long atNanos) {}

    /** True if this cluster holds a change that was sent to a cluster at a time. A change at the restore point itself is left out. */
    boolean holds(int cluster, long sentNanos) {
        return cluster == number || (source != null && sentNanos < pointNanos && source.holds(cluster, sentNanos));
    }

    boolean holds(CommittedMistake mistake) {
        return holds(mistake.cluster, mistake.atNanos);
    }
}
