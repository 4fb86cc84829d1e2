package dsqlsim.check;

import java.util.Arrays;

/**
 * The entries of each journal that are decided, found out from leaders' logs and replicas' disks alone: an entry is decided as soon as
 * a quorum of replicas has said, each whenever it did, that it has the log of one epoch on disk up to there. From then on it must stand
 * in the log of every later leader.
 *
 * <p>Designs without such journals tell no more than what places deliver: what comes first counts as decided.
 */
final class DecidedEntries {
    /** Terms whose leaders may still append, or replicas still speak: a superseded leader does not know that it is one. */
    private static final int TERMS_MAX = 8;

    private static final class DecidedJournal {
        final EntryRing decided = new EntryRing();
        final int members;
        final int quorum;
        /** Lowest epoch first. */
        final TermLog[] terms = new TermLog[TERMS_MAX];

        int count;
        /** The highest sequence number that is decided, 0 before the first. */
        long through;

        DecidedJournal(int members, int quorum) {
            this.members = members;
            this.quorum = quorum;
        }
    }

    private final Findings findings =
            new Findings("durability", "no acknowledged commit was lost", "Acknowledged commits are missing.");
    private Checker[] listeners = {};
    private DecidedJournal[] journals = new DecidedJournal[4];
    private boolean replicated;

    /** The entries that were decided and then changed. */
    Findings findings() {
        return findings;
    }

    /** Sets the checkers that are told of each entry when it is decided. */
    void tell(Checker[] whom) {
        listeners = whom;
    }

    /** True if replicas tell what they hold: else nothing but deliveries is known. */
    boolean replicated() {
        return replicated;
    }

    int journals() {
        return journals.length;
    }

    /** The decided entries of a journal; null before anything is known of it. */
    EntryRing of(int shard) {
        return shard < journals.length && journals[shard] != null ? journals[shard].decided : null;
    }

    // ---- what journals say

    void journal(int shard, int members, int quorum) {
        replicated = true;
        reach(shard);
        journals[shard] = new DecidedJournal(members, quorum);
    }

    void appended(int shard, long epoch, long sequence, long timestamp, long attempt, int[] rows) {
        TermLog term = replicated ? term(journals[shard], epoch) : null;
        if (term != null) {
            term.put(sequence, timestamp, attempt, rows);
        }
    }

    /** An entry that had been decided under an earlier epoch must be the same here. */
    void inherited(int shard, long epoch, long sequence, long timestamp, long attempt, int[] rows) {
        DecidedJournal journal = journals[shard];
        TermLog term = term(journal, epoch);
        if (term == null) {
            return;
        }
        int slot = sequence <= journal.through ? journal.decided.find(sequence) : -1;
        boolean same = slot < 0 || journal.decided.is(slot, timestamp, attempt);
        if (!same && journal.decided.epoch(slot) < epoch) {
            overwritten(shard, sequence, journal.decided.attempt(slot), journal.decided.epoch(slot), epoch);
        }
        if (term.isEmpty() && same && sequence <= journal.through) {
            term.startAfter(sequence);
        } else {
            term.put(sequence, timestamp, attempt, rows);
        }
    }

    /** A leader begins to serve: its log must reach as far as what was decided under earlier epochs. */
    void leads(int shard, long epoch) {
        DecidedJournal journal = journals[shard];
        TermLog term = replicated ? term(journal, epoch) : null;
        if (term == null) {
            return;
        }
        for (long sequence = term.last() + 1; sequence <= journal.through; sequence++) {
            int slot = journal.decided.find(sequence);
            if (slot >= 0 && journal.decided.epoch(slot) < epoch) {
                overwritten(shard, sequence, journal.decided.attempt(slot), journal.decided.epoch(slot), epoch);
            }
        }
    }

    void stored(int shard, int member, long epoch, long through, long now) {
        DecidedJournal journal = journals[shard];
        TermLog newest = journal.count > 0 ? journal.terms[journal.count - 1] : null;
        TermLog term = newest != null && newest.epoch == epoch ? newest : term(journal, epoch);
        if (term == null || through <= term.stored[member]) {
            return;
        }
        long before = term.stored[member];
        term.stored[member] = Math.min(through, term.last());
        if (term.stored[member] > before) {
            long held = term.heldBy(journal.quorum);
            if (held >= term.first()) {
                decide(shard, journal, term, held, now);
            }
        }
    }

    private void decide(int shard, DecidedJournal journal, TermLog term, long through, long now) {
        for (long sequence = term.first(); sequence <= through; sequence++) {
            long timestamp = term.timestamp(sequence);
            long attempt = term.attempt(sequence);
            if (sequence <= journal.through) {
                again(shard, journal, term.epoch, sequence, timestamp, attempt);
                continue;
            }
            journal.decided.add(sequence, timestamp, attempt, term.epoch);
            journal.through = sequence;
            for (int i = journal.count - 1; journal.terms[i] != term; i--) {
                if (!journal.terms[i].holds(sequence, timestamp, attempt)) {
                    overwritten(shard, sequence, attempt, term.epoch, journal.terms[i].epoch);
                }
            }
            for (Checker each : listeners) {
                each.decided(shard, sequence, timestamp, attempt, term.rows(sequence), now);
            }
        }
        term.dropThrough(through);
    }

    /** Decided under two epochs: it must be the same entry. */
    private void again(int shard, DecidedJournal journal, long epoch, long sequence, long timestamp, long attempt) {
        int slot = journal.decided.find(sequence);
        if (slot >= 0 && journal.decided.is(slot, timestamp, attempt)) {
            journal.decided.lowerEpoch(slot, epoch);
        } else if (slot >= 0) {
            findings.found(
                    "decided-twice",
                    "entry %d of shard %d was committed twice: for attempt #%d in epoch %d, and for attempt #%d in"
                            + " epoch %d",
                    sequence,
                    shard,
                    journal.decided.attempt(slot),
                    journal.decided.epoch(slot),
                    attempt,
                    epoch);
        }
    }

    private void overwritten(int shard, long sequence, long attempt, long epoch, long later) {
        findings.found(
                "overwritten",
                "a quorum held attempt #%d as entry %d of shard %d in epoch %d, but the leader of epoch %d continued"
                        + " without it",
                attempt,
                sequence,
                shard,
                epoch,
                later);
    }

    /** The log of a term, begun now if it is new; null when it is over for long. */
    private TermLog term(DecidedJournal journal, long epoch) {
        int at = journal.count;
        while (at > 0 && journal.terms[at - 1].epoch >= epoch) {
            at--;
        }
        if (at < journal.count && journal.terms[at].epoch == epoch) {
            return journal.terms[at];
        }
        if (journal.count == TERMS_MAX) {
            if (at == 0) {
                return null;
            }
            at--;
            System.arraycopy(journal.terms, 1, journal.terms, 0, TERMS_MAX - 1);
            journal.count--;
        }
        System.arraycopy(journal.terms, at, journal.terms, at + 1, journal.count - at);
        journal.terms[at] = new TermLog(epoch, journal.members);
        journal.count++;
        return journal.terms[at];
    }

    // ---- what places deliver

    /** For designs without journals. */
    void delivered(int shard, long sequence, long timestamp, long attempt, int[] rows, long now) {
        if (replicated) {
            return;
        }
        reach(shard);
        if (journals[shard] == null) {
            journals[shard] = new DecidedJournal(0, 0);
        }
        EntryRing decided = journals[shard].decided;
        if (sequence > decided.last()) {
            decided.add(sequence, timestamp, attempt, 0);
            for (Checker each : listeners) {
                each.decided(shard, sequence, timestamp, attempt, rows, now);
            }
        }
    }

    private void reach(int shard) {
        if (shard >= journals.length) {
            journals = Arrays.copyOf(journals, shard + 4);
        }
    }

    /**
     * The newest part of the log of one leader's term, from the first entry that was not decided before, and how far each replica has said
     * that it holds that log.
     */
    static final class TermLog {
        final long epoch;
        /** By member: the highest sequence number on its disk. */
        final long[] stored;

        private long first = 1;
        private int size;
        private long[] timestamp = new long[16];
        private long[] attempt = new long[16];
        private int[][] rows = new int[16][];

        TermLog(long epoch, int members) {
            this.epoch = epoch;
            stored = new long[members];
        }

        /**
         * The sequence number of the oldest entry kept: a quorum has said that it holds all before it, or they had been decided
         * earlier.
         */
        long first() {
            return first;
        }

        long last() {
            return first + size - 1;
        }

        boolean isEmpty() {
            return size == 0;
        }

        long timestamp(long sequence) {
            return timestamp[slot(sequence)];
        }

        long attempt(long sequence) {
            return attempt[slot(sequence)];
        }

        int[] rows(long sequence) {
            return rows[slot(sequence)];
        }

        /** True if this log has an entry, as far as is known. */
        boolean holds(long sequence, long committedAt, long by) {
            return sequence < first
                    || sequence <= last() && timestamp(sequence) == committedAt && attempt(sequence) == by;
        }

        /** Begins after an entry that had been decided. */
        void startAfter(long sequence) {
            first = sequence + 1;
            size = 0;
        }

        /** Puts an entry at its place; what stood there or later is gone. */
        void put(long sequence, long committedAt, long by, int[] written) {
            if (sequence < first || sequence > last() + 1) {
                startAfter(sequence - 1);
            }
            size = (int) (sequence - first) + 1;
            if (size > timestamp.length) {
                grow();
            }
            int slot = slot(sequence);
            timestamp[slot] = committedAt;
            attempt[slot] = by;
            rows[slot] = written;
        }

        /** Lets go of entries that are decided. */
        void dropThrough(long sequence) {
            size -= (int) (sequence + 1 - first);
            first = sequence + 1;
        }

        /** How far a quorum holds this log. */
        long heldBy(int quorum) {
            long held = 0;
            for (long candidate : stored) {
                int count = 0;
                for (long each : stored) {
                    if (each >= candidate) {
                        count++;
                    }
                }
                held = count >= quorum ? Math.max(held, candidate) : held;
            }
            return held;
        }

        private int slot(long sequence) {
            return (int) sequence & timestamp.length - 1;
        }

        private void grow() {
            long[] times = timestamp;
            long[] attempts = attempt;
            int[][] written = rows;
            timestamp = new long[2 * times.length];
            attempt = new long[2 * times.length];
            rows = Arrays.copyOf(rows, 2 * times.length);
            for (long sequence = first; sequence < first + size - 1; sequence++) {
                int old = (int) sequence & times.length - 1;
                timestamp[slot(sequence)] = times[old];
                attempt[slot(sequence)] = attempts[old];
                rows[slot(sequence)] = written[old];
            }
        }
    }
}
