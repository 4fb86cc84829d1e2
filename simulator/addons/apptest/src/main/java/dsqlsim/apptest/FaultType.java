package dsqlsim.apptest;

import java.util.Locale;

/** The faults that can be aimed at an application. */
public enum FaultType {
    /** The COMMIT fails with 40001. */
    CONFLICT(0),
    /** The connection breaks before the COMMIT arrives. */
    LOSE_REQUEST(0),
    /** The COMMIT runs, and the connection breaks before its reply. */
    LOSE_REPLY(0),
    /** The COMMIT runs, and its reply is XX000. */
    UNAVAILABLE(0),
    /** The COMMIT arrives late. It runs even if the client has given up. */
    DELAY_COMMIT(8_000),
    /** The connection breaks during a statement. This fault counts statements instead of commits. */
    DROP_CONNECTION(0),
    /** The connection's zone is down for ten seconds, starting shortly after the COMMIT is sent. */
    ZONE_LOSS(30),
    /** The connection's region is down for ten seconds, starting shortly after the COMMIT is sent. */
    REGION_LOSS(30),
    /** A query or a write fails with 40001 (OC001), as after a schema change. This fault counts statements. */
    SCHEMA_CONFLICT(0),
    /** An {@link AppInstance} crashes when it has sent a statement, and restarts after the delay. This fault counts statements. */
    CRASH(10_000),
    /** An {@link AppInstance} crashes when it has sent a commit, which still runs. It restarts after the delay. */
    CRASH_AT_COMMIT(10_000),
    /** All threads of an {@link AppInstance} stop for the delay when it has sent a statement. This fault counts statements. */
    PAUSE(60_000);

    /** The longest delay that is generated, or 0 if the fault has no delay. */
    final int millisMax;

    FaultType(int millisMax) {
        this.millisMax = millisMax;
    }

    /** Returns true if the fault's target counts commits, and false if it counts statements. */
    boolean strikesCommits() {
        return this != DROP_CONNECTION && this != SCHEMA_CONFLICT && this != CRASH && this != PAUSE;
    }

    /** Returns true if it strikes only threads of an {@link AppInstance}. */
    boolean needsInstance() {
        return this == CRASH || this == CRASH_AT_COMMIT || this == PAUSE;
    }

    boolean isOutage() {
        return this == ZONE_LOSS || this == REGION_LOSS;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
