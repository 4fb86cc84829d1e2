package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.Acknowledgements.Pending;
import dsqlsim.ledger.PlantedBug;

/** A leader's look at the rows that a transaction writes, locks or checks. */
final class ConflictCheck {
    /** The findings of a look; the worst of all rows counts. */
    enum Look {
        FREE,
        /** Somebody else committed a row after the start. */
        CONFLICT,
        /** The same, if a commit is decided that is not yet. */
        UNDECIDED,
        /** A row is reserved for somebody else. */
        BUSY
    }

    private final Adjudicator self;
    private final Leader leader;
    private final Config config;
    private final Layout layout;
    private final int shard;
    private final Reservations reservations;

    private Look found;
    private Reservation blocker;
    private long decidedAfter;

    ConflictCheck(Adjudicator self, Leader leader, Reservations reservations) {
        this.self = self;
        this.leader = leader;
        this.config = self.config();
        this.layout = self.layout();
        this.shard = self.shard;
        this.reservations = reservations;
    }

    /** The reservation that the last look found in the way. */
    Reservation blocker() {
        return blocker;
    }

    /** The time that the merged stream has to pass for another shard's commit to be seen here, or -1. */
    long decidedAfter() {
        return decidedAfter;
    }

    /** Looks at the rows of this shard: committed since the start, being decided, or reserved for another. */
    Look look(CommitRequest request) {
        found = Look.FREE;
        decidedAfter = -1;
        look(request, request.rows(), true);
        look(request, request.locks(), true);
        look(request, request.reads(), false);
        return found;
    }

    /** Readers are in the way of who writes a row, and not of each other. */
    private void look(CommitRequest request, int[] rows, boolean writes) {
        for (int i = 0; i < rows.length && found != Look.CONFLICT; i++) {
            int row = rows[i];
            if (layout.shardOf(row) != shard || config.bug(PlantedBug.NO_CONFLICT_CHECK) && row % 8 == 0) {
                continue;
            }
            long last = lastCommitOf(row);
            if (last > request.start()) {
                found = undecided(last) ? Look.UNDECIDED : Look.CONFLICT;
            }
            lookAtReservation(request, reservations.on(row));
            if (writes) {
                lookAtReservation(request, reservations.readerOf(row, request.attempt()));
            }
        }
    }

    private long lastCommitOf(int row) {
        long last = self.table.last(row);
        return config.bug(PlantedBug.CONFLICTS_OF_NEIGHBOURS)
                ? Math.max(last, self.table.last(row + layout.shards))
                : last;
    }

    private void lookAtReservation(CommitRequest request, Reservation reservation) {
        if (reservation == null || reservation.attempt == request.attempt() || found == Look.CONFLICT) {
            return;
        }
        if (reservation.committedAt >= 0) {
            found = Look.UNDECIDED;
            decidedAfter = reservation.committedAt;
        } else if (found == Look.FREE) {
            found = Look.BUSY;
            blocker = reservation;
        }
    }

    /** Whether no row of this shard that a transaction writes, locks or checks has a commit after its start. */
    boolean isNewest(CommitRequest request) {
        return isNewest(request.rows(), request.start())
                && isNewest(request.locks(), request.start())
                && isNewest(request.reads(), request.start());
    }

    private boolean isNewest(int[] rows, long start) {
        for (int row : rows) {
            if (layout.shardOf(row) == shard && self.table.last(row) > start) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether the conflict table has the last commit of each row that a transaction asks for, as far as the merged stream has come here and
     * from when on this leader remembers it.
     */
    boolean isComplete(CommitRequest request) {
        return isComplete(request.rows()) && isComplete(request.locks()) && isComplete(request.reads());
    }

    private boolean isComplete(int[] rows) {
        for (int row : rows) {
            if (layout.shardOf(row) == shard) {
                long last = layout.evidence.lastCommitOf(row);
                boolean seen = last <= self.complete() && last > Math.max(self.horizon(), self.unknownThrough());
                if (seen && last > self.table.forgottenThrough() && self.table.last(row) < last) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether nobody else has reserved a row of this shard that a transaction writes or locks, or writes one that it reads. */
    boolean isFree(CommitRequest request) {
        return isFree(request, request.rows(), true)
                && isFree(request, request.locks(), true)
                && isFree(request, request.reads(), false);
    }

    private boolean isFree(CommitRequest request, int[] rows, boolean writes) {
        for (int row : rows) {
            if (layout.shardOf(row) == shard) {
                Reservation on = reservations.on(row);
                boolean read = writes && reservations.readerOf(row, request.attempt()) != null;
                if (on != null && on.attempt != request.attempt() || read) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether a commit after the start of a transaction stands on one of its rows that nothing can undo any more. */
    boolean isDecided(CommitRequest request) {
        return isDecided(request, request.rows())
                || isDecided(request, request.locks())
                || isDecided(request, request.reads());
    }

    private boolean isDecided(CommitRequest request, int[] rows) {
        for (int row : rows) {
            if (layout.shardOf(row) == shard) {
                long last = lastCommitOf(row);
                if (last > request.start() && (last <= self.complete() || last <= leader.decidedThrough())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean undecided(long timestamp) {
        for (Pending each : leader.acknowledgements().undecided()) {
            if (each.entry.timestamp == timestamp) {
                return true;
            }
        }
        return false;
    }
}
