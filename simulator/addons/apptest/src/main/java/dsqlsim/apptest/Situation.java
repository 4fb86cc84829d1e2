package dsqlsim.apptest;

/** The events that a test can require with {@link MustCover}. */
public enum Situation {
    /** An actor got 40001, from an injected or a real conflict. */
    ABORTED,
    /** An actor got 40001 that was not injected. */
    REAL_CONFLICT,
    /** An actor could not tell the outcome of a COMMIT, and the transaction committed. */
    UNKNOWN_COMMITTED,
    /** An actor could not tell the outcome of a COMMIT, and the transaction did not commit. */
    UNKNOWN_NOT_COMMITTED,
    /** An actor's socket time-out expired. */
    TIMED_OUT,
    /** An actor found its connection broken. */
    CONNECTION_BROKEN,
    /** A zone or region went down. */
    OUTAGE,
    /** An {@link AppInstance} crashed. */
    CRASHED,
    /** An {@link AppInstance} paused. */
    PAUSED
}
