package dsqlsim.measure;

import dsqlsim.measure.SeriesOutages.Absence;
import dsqlsim.txn.Attempt;
import java.util.ArrayList;
import java.util.List;

/** Detects outages whose late transactions mostly waited for a free connection, which means that a backlog had built up in the pool. */
final class ConnectionQueue {
    private static final long LATE_NANOS = 1_000_000_000L;

    private final List<Long> ends = new ArrayList<>();
    private long late;
    private long queued;

    /** Counts a transaction that succeeded with this attempt. */
    void succeeded(Attempt last) {
        long nanos = last.endedAt - last.offeredAt;
        if (nanos > LATE_NANOS) {
            late += nanos;
            queued += last.beganAt - last.startedAt;
        }
    }

    /** Ends an outage. By now all transactions that it delayed have been counted. */
    void over(Absence outage) {
        if (2 * queued > late) {
            ends.add(outage.to());
        }
        late = 0;
        queued = 0;
    }

    boolean ended(Absence outage) {
        return ends.contains(outage.to());
    }
}
