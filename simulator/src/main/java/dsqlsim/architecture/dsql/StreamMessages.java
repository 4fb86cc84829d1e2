package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.Crossbar.Subscriber;
import dsqlsim.architecture.dsql.JournalMessages.Promise;
import dsqlsim.architecture.dsql.MembershipMessages.Membership;
import dsqlsim.kernel.Event;
import dsqlsim.kernel.Randomness;
import dsqlsim.world.Message;
import dsqlsim.world.Subject;

/**
 * Messages of the merged stream: journals report to crossbars, which release to storage and adjudicators. Each says what its sender knows of the
 * membership, so that nobody has what was committed after its region was voted out and does not know that it was.
 */
final class StreamMessages {
    private StreamMessages() {}

    /** The entries that a replica has on disk, for one crossbar or for all of a region. */
    static final class Report extends Message<Crossbar> {
        Journal journal;
        long epoch;
        long last;
        Entry entry;
        Entry[] more;
        Membership membership;
        private Crossbar[] group;

        static Report of(Journal journal, long epoch, long last, Entry entry, Entry[] more, Crossbar[] group) {
            Report message = journal.world().message(Kinds.REPORT, Report::new);
            message.journal = journal;
            message.epoch = epoch;
            message.last = last;
            message.entry = entry;
            message.more = more;
            message.membership = journal.membership();
            message.group = group;
            return message;
        }

        @Override
        protected void deliver() {
            journal.tellStored(epoch, last);
            if (group == null) {
                to.onReport(this);
                return;
            }
            for (Crossbar each : group) {
                if (each.hears(journal)) {
                    each.onReport(this);
                }
            }
        }

        @Override
        protected void describe(Subject subject) {
            if (entry != null) {
                subject.entries(journal.shard, entry.sequence, entry.sequence);
            } else if (more != null && more.length > 0) {
                subject.entries(journal.shard, more[0].sequence, more[more.length - 1].sequence);
            }
            subject.says("reports what is on disk");
        }

        @Override
        protected long identity() {
            return Randomness.key(entry != null ? entry.attempt : last, epoch + to.id);
        }

        @Override
        protected int kind() {
            return Kinds.REPORT;
        }
    }

    /** A leader's promise, passed on by a replica that says how far its own log is on disk: a report that got lost is made good. */
    static final class PromiseReport extends Message<Crossbar> {
        Adjudicator leader;
        long epoch;
        long afterSequence;
        long floor;
        private long index;
        Journal journal;
        long through;
        Membership membership;
        private Crossbar[] group;

        static PromiseReport of(Promise promise, Journal journal, long through, Crossbar[] group) {
            PromiseReport message = journal.world().message(Kinds.PROMISE_REPORT, PromiseReport::new);
            message.leader = promise.leader;
            message.epoch = promise.epoch;
            message.afterSequence = promise.afterSequence;
            message.floor = promise.floor;
            message.index = promise.index;
            message.journal = journal;
            message.through = through;
            message.membership = journal.membership();
            message.group = group;
            return message;
        }

        @Override
        protected void deliver() {
            journal.tellStored(epoch, through);
            if (group == null) {
                to.onPromise(this);
                return;
            }
            for (Crossbar each : group) {
                if (each.hears(journal)) {
                    each.onPromise(this);
                }
            }
        }

        @Override
        protected boolean ephemeral() {
            return true;
        }

        @Override
        protected long identity() {
            return Randomness.key(index, epoch + journal.member);
        }

        @Override
        protected int kind() {
            return Kinds.PROMISE_REPORT;
        }
    }

    /** A crossbar lacks entries: from a sequence number, or if that is 0 after a timestamp. */
    static final class Fetch extends Message<Journal> {
        final Crossbar asker;
        final long fromSequence;
        final long afterTimestamp;
        final int incarnation;
        private final long index;

        Fetch(Crossbar asker, long fromSequence, long afterTimestamp, long index) {
            this.asker = asker;
            this.fromSequence = fromSequence;
            this.afterTimestamp = afterTimestamp;
            this.index = index;
            this.incarnation = asker.incarnation();
        }

        @Override
        protected void deliver() {
            to.reports().onFetch(this);
        }

        @Override
        protected long identity() {
            return Randomness.key(index, fromSequence);
        }

        @Override
        protected int kind() {
            return Kinds.FETCH;
        }
    }

    /** Entries that a crossbar asked for. */
    static final class Fetched extends Message<Crossbar> {
        /** The crossbar's incarnation when it asked. */
        final int incarnation;

        final Journal journal;
        final long epoch;
        final long from;
        final Entry[] entries;
        final long through;
        /** Entries up to this commit timestamp were asked for, and are in the snapshot only; or -1. */
        final long goneThrough;

        final Membership membership;

        Fetched(
                Journal journal,
                int incarnation,
                long epoch,
                long from,
                Entry[] entries,
                long through,
                long goneThrough) {
            this.incarnation = incarnation;
            this.journal = journal;
            this.epoch = epoch;
            this.from = from;
            this.entries = entries;
            this.through = through;
            this.goneThrough = goneThrough;
            this.membership = journal.membership();
        }

        @Override
        protected void deliver() {
            journal.tellStored(epoch, through);
            to.onFetched(this);
        }

        @Override
        protected long identity() {
            return Randomness.key(through, from);
        }

        @Override
        protected int kind() {
            return Kinds.FETCHED;
        }
    }

    /** Part of the merged stream on its way to the zone's subscribers. */
    static final class Release extends Event {
        private final Crossbar crossbar;
        private int incarnation;
        Membership membership;
        long after;
        long upTo;
        Entry[] entries;

        Release(Crossbar crossbar) {
            this.crossbar = crossbar;
        }

        static Release of(Crossbar crossbar, long after, long upTo, Entry[] entries) {
            Release release = crossbar.releases.take();
            release.incarnation = crossbar.incarnation();
            release.membership = crossbar.membership();
            release.after = after;
            release.upTo = upTo;
            release.entries = entries;
            return release;
        }

        @Override
        protected void fire() {
            if (crossbar.incarnation() == incarnation) {
                crossbar.arrive(this);
            }
            crossbar.releases.giveBack(this);
        }

        @Override
        protected boolean routine() {
            return entries.length == 0;
        }

        @Override
        protected int kind() {
            return Kinds.RELEASE;
        }

        @Override
        protected int node() {
            return crossbar.id;
        }
    }

    /** A subscriber has seen the stream only up to a time, and what came then did not follow on it. */
    static final class Resync extends Message<Crossbar> {
        final DsqlNode asker;
        final long since;
        private final int incarnation;

        Resync(DsqlNode asker, long since) {
            this.asker = asker;
            this.since = since;
            this.incarnation = asker.incarnation();
        }

        /** True if who asked has started anew since, and knows nothing of its question. */
        boolean isOfAnEarlierLife() {
            return asker.incarnation() != incarnation;
        }

        @Override
        protected void deliver() {
            to.onResync(this);
        }

        @Override
        protected long identity() {
            return since;
        }

        @Override
        protected int kind() {
            return Kinds.RESYNC;
        }
    }

    /** The stream again, from where a subscriber lost it. */
    static final class Replay extends Message<DsqlNode> {
        private final Crossbar crossbar;
        private final Membership membership;
        private final long after;
        private final long upTo;
        private final Entry[] entries;

        Replay(Crossbar crossbar, long after, long upTo, Entry[] entries) {
            this.crossbar = crossbar;
            this.membership = crossbar.membership();
            this.after = after;
            this.upTo = upTo;
            this.entries = entries;
        }

        @Override
        protected void deliver() {
            to.onMembership(membership);
            ((Subscriber) to).onReplay(crossbar, after, upTo, entries);
        }

        @Override
        protected long identity() {
            return upTo;
        }

        @Override
        protected int kind() {
            return Kinds.REPLAY;
        }
    }
}
