package dsqlsim.dsql.adjudicator;

import dsqlsim.dsql.adjudicator.Acknowledgements.Pending;
import dsqlsim.dsql.adjudicator.CommitOutcome.Aborted;
import dsqlsim.dsql.adjudicator.RecentClaims.RivalClaim;
import dsqlsim.dsql.cluster.Config;
import dsqlsim.dsql.cluster.RowClaims;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.RowMode;

/**
 * Checks a transaction's claims on one shard against commits since its start and against other reservations. The first committer
 * wins, in either order of the two modes.
 *
 * <pre>
 *             key share   update     exclusive
 * key share   -           -          conflict
 * update      -           conflict   conflict
 * exclusive   conflict    conflict   conflict
 * </pre>
 *
 * <p>{@link ConflictRules} states the same rules independently, as invariants.
 */
final class ConflictCheck {
    /** The result of a check. The most severe result of all rows counts. */
    enum Look {
        FREE,
        /** Another transaction committed a conflicting claim after the start. */
        CONFLICT,
        /** A conflicting commit is under way, and its outcome is not yet known here. */
        UNDECIDED,
        /** Another transaction has reserved a conflicting claim. */
        BUSY
    }

    private final Adjudicator self;
    private final Leader leader;
    private final TermTables tables;
    private final Config config;

    private final int shard;
    private final Reservations reservations;

    // The results of the last check.
    private Look found;
    private Reservation blocker;
    private long decidedAfter;
    private int conflictRow;

    ConflictCheck(Adjudicator self, Leader leader, TermTables tables, Reservations reservations) {
        this.self = self;
        this.leader = leader;
        this.tables = tables;
        this.config = self.config();

        this.shard = self.shard;
        this.reservations = reservations;
    }

    /** The reservation that blocked the last check. */
    Reservation blocker() {
        return blocker;
    }

    /** The time that the merged stream must pass before another shard's commit is visible here, or -1. */
    long decidedAfter() {
        return decidedAfter;
    }

    Look look(CommitRequest request) {
        found = Look.FREE;
        decidedAfter = -1;
        RowClaims claims = request.claims();
        lookAtWrites(request, claims.rows(), true);
        lookAtWrites(request, claims.locks(), true);
        lookAtWrites(request, claims.reads(), false);
        lookAtLocks(request, claims.keyShares());
        lookAtKeyShares(request, claims.locks());
        return found;
    }

    /** Checks rows against writes and locks. Serializable readers also block a writer, but not each other. */
    private void lookAtWrites(CommitRequest request, int[] rows, boolean writes) {
        for (int i = 0; i < rows.length && found != Look.CONFLICT; i++) {
            int row = rows[i];
            if (request.shardOf(row) != shard || (config.bug(PlantedBug.NO_CONFLICT_CHECK) && row % 8 == 0)) {
                continue;
            }
            lookAtCommit(request, row, lastWriteOf(row));
            lookAtReservation(request, row, reservations.on(row));
            if (writes) {
                lookAtReservation(request, row, reservations.readerOf(row, request.attempt()));
            }
        }
    }

    /** Checks referenced rows against locks. An update of a referenced row is no conflict. */
    private void lookAtLocks(CommitRequest request, int[] keyShares) {
        for (int i = 0; i < keyShares.length && found != Look.CONFLICT; i++) {
            int row = keyShares[i];
            if (request.shardOf(row) == shard) {
                lookAtCommit(request, row, tables.committed.locks.last(row));
                lookAtReservation(request, row, reservations.lockerOf(row, request.attempt()));
            }
        }
    }

    /** Checks locked rows against key shares. Several key shares can be under way, and any decided one is a conflict. */
    private void lookAtKeyShares(CommitRequest request, int[] locks) {
        for (int i = 0; i < locks.length && found != Look.CONFLICT; i++) {
            int row = locks[i];
            if (request.shardOf(row) == shard) {
                long decided = tables.decidedKeyShares.last(row);
                lookAtCommit(request, row, decided > request.start() ? decided : tables.committed.keyShares.last(row));
                lookAtReservation(request, row, reservations.keySharerOf(row, request.attempt()));
            }
        }
    }

    /** The last commit that wrote or locked a row, or -1. */
    long lastWriteOf(int row) {
        long last = tables.committed.writes.last(row);
        return config.bug(PlantedBug.CONFLICTS_OF_NEIGHBOURS)
                ? Math.max(last, tables.committed.writes.last(row + self.origin.stride))
                : last;
    }

    private void lookAtCommit(CommitRequest request, int row, long last) {
        if (last > request.start()) {
            found = undecided(last) ? Look.UNDECIDED : Look.CONFLICT;
            conflictRow = row;
        }
    }

    private void lookAtReservation(CommitRequest request, int row, Reservation reservation) {
        if (reservation == null || reservation.attempt == request.attempt() || found == Look.CONFLICT) {
            return;
        }
        self.layout().contendedCommits.onMeeting(row, reservation);
        if (reservation.committedAt >= 0) {
            found = Look.UNDECIDED;
            decidedAfter = reservation.committedAt;
        } else if (found == Look.FREE) {
            found = Look.BUSY;
            blocker = reservation;
        }
    }

    /** Returns true if a timestamp belongs to one of this leader's appends that is not yet durable. */
    private boolean undecided(long timestamp) {
        for (Pending each : leader.acknowledgements().undecided()) {
            if (each.entry.timestamp == timestamp) {
                return true;
            }
        }
        return false;
    }

    // ---- blame

    /**
     * Explains the conflict that the last check found: the row with the earliest rival commit, and that rival. If the rival is too old
     * to be remembered, it names the row on which the check stopped.
     */
    Aborted blame(CommitRequest request) {
        RowClaims claims = request.claims();
        RivalClaim first = firstRival(null, request, claims.rows(), RowMode.UPDATE);
        first = firstRival(first, request, claims.locks(), RowMode.EXCLUSIVE);
        first = firstRival(first, request, claims.keyShares(), RowMode.KEY_SHARE);
        first = firstRival(
                first, request, claims.reads(), RowMode.UPDATE); // A serializable read has an update's rivals.
        return first == null
                ? new Aborted(Outcome.ABORTED_OCC_DATA, conflictRow, -1)
                : new Aborted(Outcome.ABORTED_OCC_DATA, first.row(), first.attempt());
    }

    private RivalClaim firstRival(RivalClaim soFar, CommitRequest request, int[] rows, RowMode mode) {
        RivalClaim first = soFar;
        for (int row : rows) {
            if (request.shardOf(row) == shard) {
                RivalClaim rival = tables.recent.firstRival(row, mode, request.start(), this::isDurable);
                if (rival != null && (first == null || rival.timestamp() < first.timestamp())) {
                    first = rival;
                }
            }
        }
        return first;
    }

    private boolean isDurable(long timestamp) {
        return timestamp <= leader.decidedThrough() || !undecided(timestamp);
    }
}
