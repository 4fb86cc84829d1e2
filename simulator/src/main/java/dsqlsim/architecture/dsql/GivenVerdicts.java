package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.CommitOutcome.Aborted;
import dsqlsim.kernel.ExpiringMap;
import dsqlsim.kernel.LongMap;
import dsqlsim.txn.Outcome;

/** A leader's memory of the attempts that it committed or refused for good, for as long as they may be sent again. */
final class GivenVerdicts {
    private static final Outcome[] OUTCOMES = Outcome.values();

    private final EntryQueue entries = new EntryQueue();
    /** By attempt: its position among those. */
    private final ExpiringMap committed;

    /** By attempt: the row of the conflict in the upper half, and the ordinal of the outcome in the lower. */
    private final ExpiringMap refused;

    /** By refused attempt: the attempt that it lost to. */
    private final ExpiringMap winners;

    GivenVerdicts(long spanNanos) {
        committed = new ExpiringMap(spanNanos);
        refused = new ExpiringMap(spanNanos);
        winners = new ExpiringMap(spanNanos);
    }

    /** The entry of an attempt, or null. */
    Entry committed(long attempt) {
        long position = committed.get(attempt);
        return position == LongMap.ABSENT ? null : entries.at(position);
    }

    /** The reason for which an attempt was refused, or null. */
    Aborted refused(long attempt) {
        long why = refused.get(attempt);
        return why == LongMap.ABSENT
                ? null
                : new Aborted(OUTCOMES[(int) why], (int) (why >> Integer.SIZE), winners.get(attempt));
    }

    void commit(Entry entry, long now) {
        entries.add(entry);
        committed.put(entry.attempt, entries.last(), now);
        while (entries.size() > committed.size()) {
            entries.dropFirst();
        }
    }

    void refuse(long attempt, Aborted why, long now) {
        refused.put(attempt, ((long) why.row() << Integer.SIZE) | why.refusal().ordinal(), now);
        winners.put(attempt, why.winner(), now);
    }
}
