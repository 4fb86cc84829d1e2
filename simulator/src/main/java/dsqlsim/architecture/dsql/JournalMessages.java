package dsqlsim.architecture.dsql;

import dsqlsim.kernel.Randomness;
import dsqlsim.world.Message;
import dsqlsim.world.Subject;

/** Messages between a leader and the replicas of its journal. */
final class JournalMessages {
    private JournalMessages() {}

    /** One entry, or several in a row, to be appended under an epoch. */
    static final class Append extends Message<Journal> {
        Adjudicator leader;
        long epoch;
        long settled;
        Entry entry;
        Entry[] more;
        /** The replica away from the leader that hands it on to the others and collects their answers; null: the leader does. */
        Journal head;

        static Append of(Adjudicator leader, long epoch, long settled, Entry entry, Entry[] more, Journal head) {
            Append message = leader.world().message(Kinds.APPEND, Append::new);
            message.leader = leader;
            message.epoch = epoch;
            message.settled = settled;
            message.entry = entry;
            message.more = more;
            message.head = head;
            return message;
        }

        Append copy() {
            return Append.of(leader, epoch, settled, entry, more, head);
        }

        @Override
        protected void deliver() {
            to.onAppend(this);
        }

        @Override
        protected boolean needsDisk() {
            return true;
        }

        @Override
        protected void describe(Subject subject) {
            subject.entries(
                            to.shard,
                            more == null ? entry.sequence : more[0].sequence,
                            more == null ? entry.sequence : more[more.length - 1].sequence)
                    .says("appends to the journal");
        }

        @Override
        protected long identity() {
            Entry first = more == null ? entry : more[0];
            return Randomness.key(first.attempt, more == null ? epoch : -epoch);
        }

        @Override
        protected int kind() {
            return Kinds.APPEND;
        }
    }

    /** A replica has everything up to a sequence number on disk, under a log epoch. */
    static final class Appended extends Message<Adjudicator> {
        private int member;
        private long epoch;
        private long through;

        static Appended of(Journal by, int member, long epoch, long through) {
            Appended message = by.world().message(Kinds.APPENDED, Appended::new);
            message.member = member;
            message.epoch = epoch;
            message.through = through;
            return message;
        }

        @Override
        protected void deliver() {
            to.members()[member].tellStored(epoch, through);
            if (to.leader() != null) {
                to.leader().onAppended(member, epoch, through);
            }
        }

        @Override
        protected void describe(Subject subject) {
            subject.entries(from().shard, through, through).says("has it on disk");
        }

        @Override
        protected long identity() {
            return Randomness.key(through, epoch + ((long) member << 48));
        }

        @Override
        protected int kind() {
            return Kinds.APPENDED;
        }
    }

    /** A replica's answer to an append, on its way to the leader by the journal's head. */
    static final class AppendedAtHead extends Message<Journal> {
        private final Adjudicator leader;
        private final int member;
        private final long epoch;
        private final long through;

        AppendedAtHead(Adjudicator leader, int member, long epoch, long through) {
            this.leader = leader;
            this.member = member;
            this.epoch = epoch;
            this.through = through;
        }

        @Override
        protected void deliver() {
            to.layout().journals[to.shard][member].tellStored(epoch, through);
            to.send(leader, Appended.of(to, member, epoch, through));
        }

        @Override
        protected void describe(Subject subject) {
            subject.entries(to.shard, through, through).says("has it on disk");
        }

        @Override
        protected long identity() {
            return Randomness.key(through, epoch);
        }

        @Override
        protected int kind() {
            return Kinds.APPENDED_AT_HEAD;
        }
    }

    /** The leader is there, and asks for its lease if {@code lease} is positive. */
    static final class KeepAlive extends Message<Journal> {
        Adjudicator leader;
        long epoch;
        long settled;
        long sentAt;
        long lease;
        boolean lowers;
        /** Whether the leader has heard this replica lately. */
        boolean mutual;

        LossCounts losses;

        static KeepAlive of(
                Adjudicator leader, long epoch, long settled, long sentAt, long lease, boolean lowers, boolean mutual) {
            KeepAlive message = leader.world().message(Kinds.KEEP_ALIVE, KeepAlive::new);
            message.leader = leader;
            message.epoch = epoch;
            message.settled = settled;
            message.sentAt = sentAt;
            message.lease = lease;
            message.lowers = lowers;
            message.mutual = mutual;
            message.losses = leader.election.losses();
            return message;
        }

        @Override
        protected void deliver() {
            long granted = to.grantedLease();
            to.onKeepAlive(this);
            to.rule(to.grantedLease() >= granted || epoch == to.grantedEpoch(), "leases-for-the-newest-leader");
        }

        @Override
        protected boolean ephemeral() {
            return !lowers;
        }

        @Override
        protected boolean needsDisk() {
            return lease > 0;
        }

        @Override
        protected long identity() {
            return Randomness.key(sentAt, epoch);
        }

        @Override
        protected int kind() {
            return Kinds.KEEP_ALIVE;
        }
    }

    /** A replica answers a keep-alive: where its log stands, and the highest lease it granted (or -1). */
    static final class KeepAliveDone extends Message<Adjudicator> {
        int member;
        long epoch;
        long sentAt;
        long logEpoch;
        long last;
        long granted;
        boolean lowered;
        boolean learner;
        long membershipEpoch;

        /** {@code granted}: up to when it grants a lease now, or -1. */
        static KeepAliveDone of(Journal by, KeepAlive question, long granted) {
            KeepAliveDone message = by.world().message(Kinds.KEEP_ALIVE_DONE, KeepAliveDone::new);
            message.member = by.member;
            message.epoch = question.epoch;
            message.sentAt = question.sentAt;
            message.logEpoch = by.logEpoch();
            message.last = by.log().last();
            message.granted = granted;
            message.lowered = question.lowers;
            message.learner = by.learner();
            message.membershipEpoch = by.membership().epoch();
            return message;
        }

        @Override
        protected void deliver() {
            to.members()[member].tellLease(granted);
            if (to.leader() != null) {
                to.leader().onKeepAliveDone(this);
            }
        }

        @Override
        protected boolean ephemeral() {
            return !lowered;
        }

        @Override
        protected long identity() {
            return Randomness.key(sentAt, epoch);
        }

        @Override
        protected int kind() {
            return Kinds.KEEP_ALIVE_DONE;
        }
    }

    /** No commit at or below {@code floor} will follow on the entries up to {@code afterSequence}. */
    static final class Promise extends Message<Journal> {
        Adjudicator leader;
        long epoch;
        long settled;
        long afterSequence;
        long floor;
        long index;

        static Promise of(Adjudicator leader, long epoch, long settled, long afterSequence, long floor, long index) {
            Promise message = leader.world().message(Kinds.PROMISE, Promise::new);
            message.leader = leader;
            message.epoch = epoch;
            message.settled = settled;
            message.afterSequence = afterSequence;
            message.floor = floor;
            message.index = index;
            return message;
        }

        @Override
        protected void deliver() {
            to.onPromise(this);
        }

        @Override
        protected boolean ephemeral() {
            return true;
        }

        @Override
        protected long identity() {
            return Randomness.key(index, epoch);
        }

        @Override
        protected int kind() {
            return Kinds.PROMISE;
        }
    }
}
