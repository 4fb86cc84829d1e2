package dsqlsim.architecture.dsql;

import dsqlsim.kernel.ExpiringMap;
import dsqlsim.kernel.LongMap;
import dsqlsim.txn.Outcome;

/** A leader's memory of the attempts that it committed or refused for good, for as long as they may be sent again. */
final class GivenVerdicts {
    private static final Outcome[] OUTCOMES = Outcome.values();

    private final EntryQueue entries = new EntryQueue();
    /** By attempt: its position among those. */
    private final ExpiringMap committed;

    private final ExpiringMap refused;

    GivenVerdicts(long spanNanos) {
        committed = new ExpiringMap(spanNanos);
        refused = new ExpiringMap(spanNanos);
    }

    /** The entry of an attempt, or null. */
    Entry committed(long attempt) {
        long position = committed.get(attempt);
        return position == LongMap.ABSENT ? null : entries.at(position);
    }

    /** Why an attempt was refused, or null. */
    Outcome refused(long attempt) {
        long why = refused.get(attempt);
        return why == LongMap.ABSENT ? null : OUTCOMES[(int) why];
    }

    void commit(Entry entry, long now) {
        entries.add(entry);
        committed.put(entry.attempt, entries.last(), now);
        while (entries.size() > committed.size()) {
            entries.dropFirst();
        }
    }

    void refuse(long attempt, Outcome why, long now) {
        refused.put(attempt, why.ordinal(), now);
    }
}
