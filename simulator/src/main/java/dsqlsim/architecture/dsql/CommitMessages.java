package dsqlsim.architecture.dsql;

import dsqlsim.kernel.Randomness;
import dsqlsim.txn.Outcome;
import dsqlsim.world.Message;
import dsqlsim.world.Subject;
import java.util.Arrays;

/** Messages of a commit, in their order: the request, votes and what follows them, the answer. */
final class CommitMessages {
    private CommitMessages() {}

    /** May this transaction commit, given that it read as of {@code start}? Sent to every shard involved. */
    static final class Certify extends Message<Adjudicator> {
        final Session session;
        final long serial;
        final long attempt;
        final int tryNumber;
        /** How often it was sent within all tries. */
        final int round;

        final long start;
        /** The rows written. */
        final int[] rows;
        /** Those read FOR UPDATE, which count as written. */
        final int[] locks;
        /** The others that it read, if the isolation is serializable: nobody may have written them since. */
        final int[] reads;
        /** Which shards are involved, one bit each. */
        final long shards;

        /** The lowest of the shards written; where rows are only locked, of those. It alone answers. */
        final int coordinator;
        /** Whom the query processor holds to lead the coordinator's shard, and under which epoch. */
        final Adjudicator coordinatorLeader;

        final long coordinatorEpoch;
        final long validUntil;

        Certify(
                Session session,
                long serial,
                long attempt,
                int tryNumber,
                int round,
                long start,
                int[] rows,
                int[] locks,
                int[] reads,
                long shards,
                int coordinator,
                Adjudicator coordinatorLeader,
                long coordinatorEpoch,
                long validUntil) {
            this.session = session;
            this.serial = serial;
            this.attempt = attempt;
            this.tryNumber = tryNumber;
            this.round = round;
            this.start = start;
            this.rows = rows;
            this.locks = locks;
            this.reads = reads;
            this.shards = shards;
            this.coordinator = coordinator;
            this.coordinatorLeader = coordinatorLeader;
            this.coordinatorEpoch = coordinatorEpoch;
            this.validUntil = validUntil;
        }

        boolean single() {
            return (shards & (shards - 1)) == 0;
        }

        /** The rows of a shard that are written or locked. */
        int[] writtenOn(int shard, Layout layout) {
            if (locks.length == 0) {
                return on(shard, rows, layout);
            }
            int[] written = Arrays.copyOf(rows, rows.length + locks.length);
            System.arraycopy(locks, 0, written, rows.length, locks.length);
            return on(shard, written, layout);
        }

        /** The rows of a shard that are only read. */
        int[] readOn(int shard, Layout layout) {
            return reads.length == 0 ? reads : on(shard, reads, layout);
        }

        private static int[] on(int shard, int[] rows, Layout layout) {
            int count = 0;
            for (int row : rows) {
                count += layout.shardOf(row) == shard ? 1 : 0;
            }
            int[] own = new int[count];
            count = 0;
            for (int row : rows) {
                if (layout.shardOf(row) == shard) {
                    own[count++] = row;
                }
            }
            return own;
        }

        @Override
        protected void deliver() {
            to.onCertify(this);
        }

        @Override
        protected void describe(Subject subject) {
            subject.attempt(attempt)
                    .says(single() ? "asks whether it may commit" : "asks for this shard's part of the commit");
        }

        @Override
        protected long identity() {
            return Randomness.key(attempt, round);
        }

        @Override
        protected int kind() {
            return Kinds.CERTIFY;
        }
    }

    /** A voter's word to the coordinator: yes with a candidate and how long the reservation holds, or why not. */
    static final class Vote extends Message<Adjudicator> {
        final long attempt;
        final int tryNumber;
        final int shard;
        final long epoch;
        final long candidate;
        final long tauMax;
        final boolean busy;
        final Outcome refusal;
        final int round;

        Vote(Certify m, int shard, long epoch, long candidate, long tauMax, boolean busy, Outcome refusal) {
            this.attempt = m.attempt;
            this.tryNumber = m.tryNumber;
            this.round = m.round;
            this.shard = shard;
            this.epoch = epoch;
            this.candidate = candidate;
            this.tauMax = tauMax;
            this.busy = busy;
            this.refusal = refusal;
        }

        /** Who cast it; null when it is the coordinator's own. */
        Adjudicator voter() {
            return to == null ? null : (Adjudicator) from();
        }

        boolean yes() {
            return !busy && refusal == null;
        }

        @Override
        protected void deliver() {
            if (to.leader() != null) {
                to.leader().certifier().coordination().onVote(this);
            }
        }

        @Override
        protected void describe(Subject subject) {
            subject.attempt(attempt)
                    .says(
                            yes()
                                    ? "reserves its shard's part"
                                    : busy
                                            ? "can't reserve yet: another reservation is in the way"
                                            : "votes no: " + refusal.label());
        }

        @Override
        protected long identity() {
            return Randomness.key(attempt, round * 64L + shard);
        }

        @Override
        protected int kind() {
            return Kinds.VOTE;
        }
    }

    /** The coordinator appended the transaction: the reservation becomes a commit at {@code timestamp}. */
    static final class GoAhead extends Message<Adjudicator> {
        long attempt;
        int tryNumber;
        long timestamp;
        long coordinatorEpoch;

        static GoAhead of(Adjudicator by, long attempt, int tryNumber, long timestamp, long coordinatorEpoch) {
            GoAhead message = by.world().message(Kinds.GO_AHEAD, GoAhead::new);
            message.attempt = attempt;
            message.tryNumber = tryNumber;
            message.timestamp = timestamp;
            message.coordinatorEpoch = coordinatorEpoch;
            return message;
        }

        /** The shard that coordinates the transaction. */
        int coordinator() {
            return from().shard;
        }

        @Override
        protected void deliver() {
            if (to.leader() != null) {
                to.leader().certifier().onGoAhead(this);
            }
        }

        @Override
        protected void describe(Subject subject) {
            subject.attempt(attempt).says("tells: it is decided, keep the reservation");
        }

        @Override
        protected long identity() {
            return Randomness.key(attempt, tryNumber);
        }

        @Override
        protected int kind() {
            return Kinds.GO_AHEAD;
        }
    }

    /** The coordinator abandoned a try: its reservations may go. */
    static final class ReleaseReservation extends Message<Adjudicator> {
        long attempt;
        int tryNumber;
        long coordinatorEpoch;
        /** The commit timestamp that some vote did not reach to: candidates of a later try start above it; -1 if that was not why. */
        long missed;

        static ReleaseReservation of(Adjudicator by, long attempt, int tryNumber, long coordinatorEpoch, long missed) {
            ReleaseReservation message = by.world().message(Kinds.RELEASE_PROMISE, ReleaseReservation::new);
            message.attempt = attempt;
            message.tryNumber = tryNumber;
            message.coordinatorEpoch = coordinatorEpoch;
            message.missed = missed;
            return message;
        }

        /** The shard that coordinates the transaction. */
        int coordinator() {
            return from().shard;
        }

        @Override
        protected void deliver() {
            if (to.leader() != null) {
                to.leader().certifier().onReleaseReservation(this);
            }
        }

        @Override
        protected void describe(Subject subject) {
            subject.attempt(attempt).says("releases the reservation of this try");
        }

        @Override
        protected long identity() {
            return Randomness.key(attempt, -tryNumber);
        }

        @Override
        protected int kind() {
            return Kinds.RELEASE_PROMISE;
        }
    }

    /** An adjudicator's answer to a commit. */
    static final class CommitVerdict extends Message<QueryProcessor> {
        Session session;
        long serial;
        long attempt;
        int tryNumber;
        int shard;
        long epoch;
        /** Committed: timestamp and place; -1 otherwise. */
        long commit;

        long sequence;
        /** Refused for good: why, or that nobody can tell any more what became of it; null otherwise. */
        Outcome refusal;
        /** This try is over, without effect; another may follow. */
        boolean abandoned;
        /** The one asked does not lead; who does, if it knows. */
        Adjudicator leader;

        private static CommitVerdict of(
                Certify m,
                int shard,
                long epoch,
                long commit,
                long sequence,
                Outcome refusal,
                boolean abandoned,
                Adjudicator leader) {
            CommitVerdict message = m.session.host.world().message(Kinds.VERDICT, CommitVerdict::new);
            message.session = m.session;
            message.serial = m.serial;
            message.attempt = m.attempt;
            message.tryNumber = m.tryNumber;
            message.shard = shard;
            message.epoch = epoch;
            message.commit = commit;
            message.sequence = sequence;
            message.refusal = refusal;
            message.abandoned = abandoned;
            message.leader = leader;
            return message;
        }

        static CommitVerdict of(Certify m, int shard, long epoch, Entry entry) {
            return of(m, shard, epoch, entry.timestamp, entry.sequence, null, false, null);
        }

        static CommitVerdict of(Certify m, int shard, long epoch, Outcome refusal) {
            return of(m, shard, epoch, -1, -1, refusal, false, null);
        }

        static CommitVerdict of(Certify m, int shard, long epoch, Adjudicator leader) {
            return of(m, shard, epoch, -1, -1, null, false, leader);
        }

        static CommitVerdict abandoned(Certify m, int shard, long epoch) {
            return CommitVerdict.of(m, shard, epoch, -1, -1, null, true, null);
        }

        @Override
        protected void deliver() {
            session.onVerdict(this);
        }

        @Override
        protected void describe(Subject subject) {
            subject.attempt(attempt)
                    .says(
                            commit >= 0
                                    ? "says: committed"
                                    : refusal != null
                                            ? "refuses: " + refusal.label()
                                            : abandoned
                                                    ? "abandons this try; another may follow"
                                                    : "does not lead, and says who may");
        }

        @Override
        protected long identity() {
            return Randomness.key(attempt, tryNumber * 64L + shard);
        }

        @Override
        protected int kind() {
            return Kinds.VERDICT;
        }
    }

    /** The zone's partition map changed: a shard has a new leader. */
    static final class LeaderNews extends Message<QueryProcessor> {
        private final Adjudicator leader;
        private final long epoch;

        private final boolean again;

        LeaderNews(Adjudicator leader, long epoch, boolean again) {
            this.leader = leader;
            this.epoch = epoch;
            this.again = again;
        }

        @Override
        protected boolean ephemeral() {
            return again;
        }

        @Override
        protected void deliver() {
            to.onLeaderNews(leader, epoch);
        }

        @Override
        protected long identity() {
            return Randomness.key(epoch, leader.id);
        }

        @Override
        protected int kind() {
            return Kinds.LEADER_NEWS;
        }
    }
}
