package dsqlsim.ledger;

import java.util.Arrays;
import java.util.Locale;

/** Wrong protocols that can be switched on, to prove that the checkers catch them. Each leaves out one rule of the protocol. */
public enum PlantedBug {
    /** The protocol as it should be. */
    NONE,
    /** A leader acknowledges before a quorum of replicas holds the entry. */
    ACK_BEFORE_QUORUM,
    /** Replicas accept appends of leaders that a higher epoch has superseded. */
    NO_FENCING,
    /** A replica takes a new leader's log over entry by entry, not in one durable step. */
    ENTRYWISE_ADOPTION,
    /** A replica grants one epoch to two candidates. */
    EPOCH_GRANTED_TWICE,
    /** A replica that lost its disk votes as soon as it has a log again. */
    LEARNER_VOTES,
    /** A candidate counts the grant of a replica that has lost its disk since, and follows an earlier leader again. */
    COUNTS_VOID_GRANTS,
    /** A replica forgets in a crash what it granted. */
    VOLATILE_GRANTS,
    /** A candidate takes over the longest log, not that of the newest log epoch. */
    ADOPTS_THE_LONGEST_LOG,
    /** A new leader's floor does not start above the leases of earlier leaders. */
    FLOOR_IGNORES_LEASE,
    /** A voter's candidate and tau-max may pass its lease. */
    VOTE_PAST_LEASE,
    /** Votes ignore the voter's floor, the coordinator's own vote and choice too. */
    NO_FLOOR_IN_VOTE,
    /** The coordinator holds no promise on its own keys (which would be enough here), nor looks at them again before it commits. */
    NO_RECHECK,
    /** The coordinator commits although a promise has run out. */
    NO_TAU_MAX,
    /** A new leader decides without waiting for the other shards' journals. */
    REPLAY_OWN_JOURNAL_ONLY,
    /** A new leader decides before it has seen all that its predecessors committed. */
    PARTIAL_REPLAY,
    /** The adjudicator does not check rows whose number is a multiple of 8. */
    NO_CONFLICT_CHECK,
    /** The adjudicator refuses transactions for commits of a neighbouring row. */
    CONFLICTS_OF_NEIGHBOURS,
    /** A voter forgets its promise at tau-max without having seen the coordinator's journal pass. */
    FORGET_PROMISE,
    /** A query processor gives results of which some may still lie ahead of true time. */
    SHOWS_WHAT_IS_TO_COME,
    /** A query processor gives results by a clock whose bound is gone. */
    BELIEVES_A_DISRUPTED_CLOCK,
    /** A leader acknowledges while its commit timestamp may still lie ahead of true time. */
    NO_COMMIT_WAIT,
    /** "Already committed" is answered before the entry is durable under the answering epoch. */
    ALREADY_COMMITTED_TOO_SOON,
    /** A query processor believes a refusal from a superseded leader. */
    BELIEVE_OLD_ABORT,
    /** A leader answers query processors that do not know its epoch, and would believe its predecessor, too. */
    ANSWER_THE_UNAWARE,
    /** A new leader refuses a re-sent commit that may stand in the part of the log that was dropped. */
    REFUSES_WHAT_IT_FORGOT,
    /** A client's timeout runs while it waits for a connection, so that it throws away the one that it gets. */
    TIMEOUT_INCLUDES_THE_WAIT,
    /** Storage answers before its watermark has reached the start timestamp. */
    SERVE_BELOW_WATERMARK,
    /** A storage replica does not apply what it gets a second time, though it missed the first. */
    STORAGE_SKIPS_REPLAYS,
    /** A storage replica that lags by more than journals keep is not replaced. */
    LAGGARD_NOT_REPLACED,
    /** A replacement of storage reads another region's snapshot through a cut. */
    SNAPSHOT_THROUGH_A_CUT,
    /** A crossbar that restarts takes the first replica's word for where it stands in a journal. */
    CROSSBAR_TRUSTS_ONE_REPLICA,
    /** A crossbar that was dark reads journals again from where its clock says they begin, not from where the snapshot ends. */
    CROSSBAR_RESTARTS_BY_THE_CLOCK,
    /** A crossbar goes on after entries that no journal keeps any more, and does not say that it lacks them. */
    RELEASES_OVER_A_GAP,
    /** The crossbar's merge does not wait for one of the journals. */
    CROSSBAR_SKIPS_JOURNAL,
    /** A re-sent commit is not looked up in the log. */
    RETRY_APPLIED_TWICE,
    /** Storage that comes back claims to be complete before it has caught up. */
    READMIT_WATERMARK_NOW,
    /** Active-active: version vectors are compared number by number, as if their order were total. */
    VECTOR_CLOCK_TOTAL_ORDER,
    /** Aurora: a blue/green switchover does not wait until green has applied blue's last commit. */
    BLUE_GREEN_SKIPS_CATCH_UP,
    /** A clock's bound stays what it was at the last synchronisation, however long ago that is. */
    BOUND_IGNORES_DRIFT,
    /** Locking engine: a repeatable-read transaction takes its snapshot at BEGIN instead of its first statement. */
    ENGINE_SNAPSHOT_AT_BEGIN,
    /** Locking engine: a repeatable-read transaction waits for a row that has already changed since its snapshot. */
    ENGINE_WAITS_FOR_CHANGED_ROW,
    /** Locking engine: a foreign key check does not lock the referenced row. */
    ENGINE_REFERENCE_TAKES_NO_LOCK,
    /** Locking engine: a foreign key check takes a lock that conflicts with plain updates. */
    ENGINE_REFERENCE_BLOCKS_UPDATE,
    /** Locking engine: a foreign key check succeeds although the row was deleted since the snapshot. */
    ENGINE_REFERENCE_IGNORES_DELETE,
    /** Locking engine: a serializable transaction does not check its read dependencies again at COMMIT. */
    ENGINE_SSI_SKIPS_COMMIT_CHECK,
    /** Locking engine: a serializable write ignores the reads of concurrent transactions that have already committed. */
    ENGINE_SSI_IGNORES_COMMITTED_READS,
    /** An evicted region's leaders go on, and replicas still listen to them. */
    TWO_WRITERS;

    /** The name in settings and on the command line. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** True if it is a bug of the locking engine that shows only with {@code isolation: serializable}. */
    public boolean ofReadDependencies() {
        return name().startsWith("ENGINE_SSI_");
    }

    /** True if it is a bug of the locking engine, which Aurora and self-managed PostgreSQL share. */
    public boolean ofLockingEngine() {
        return name().startsWith("ENGINE_");
    }

    /** The bug of a name. */
    public static PlantedBug of(String label) {
        for (PlantedBug each : values()) {
            if (each.label().equals(label)) {
                return each;
            }
        }
        throw new IllegalArgumentException("unknown planted bug '" + label + "'");
    }

    /** The names of all, {@code none} first. */
    public static String[] labels() {
        return Arrays.stream(values()).map(PlantedBug::label).toArray(String[]::new);
    }
}
