package dsqlsim.serve.session;

import dsqlsim.fault.Fault;

/**
 * A fault that is aimed at one COMMIT of a transaction that writes.
 *
 * @param fault the fault that {@link CommitEffect#INJECT} starts; else null
 * @param delayNanos the delay of {@link CommitEffect#DELAY}; else 0
 */
public record CommitFault(CommitEffect effect, Fault fault, long delayNanos) {
    /** The things that can be done to a COMMIT. */
    public enum CommitEffect {
        /** The transaction is aborted with OC000. */
        CONFLICT,
        /** The commit runs, and the connection breaks before its reply. */
        LOSE_REPLY,
        /** The connection breaks before the cluster gets the COMMIT. */
        LOSE_REQUEST,
        /** The commit runs, and its reply is replaced by XX000. */
        UNAVAILABLE,
        /** A fault of the cluster is scheduled, with its times counted from the COMMIT. */
        INJECT,
        /** The COMMIT reaches the cluster late. */
        DELAY
    }

    public CommitFault(CommitEffect effect, Fault fault) {
        this(effect, fault, 0);
    }

    public static CommitFault of(CommitEffect effect) {
        return new CommitFault(effect, null);
    }
}
