package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.StorageReplica.Read;
import dsqlsim.kernel.LongObjectMap;
import java.util.PriorityQueue;

/** Reads that wait at a storage replica until its watermark reaches their start timestamp, in order of start and then of arrival. */
final class ParkedReads {
    private final PriorityQueue<ParkedRead> queue = new PriorityQueue<>((a, b) ->
            a.read.start != b.read.start ? Long.compare(a.read.start, b.read.start) : Long.compare(a.order, b.order));

    /** The waiting reads by message identity. Both copies of a duplicated datagram wait as of the later arrival. */
    private LongObjectMap<ParkedRead> byIdentity = new LongObjectMap<>();

    private long arrivals;

    void add(Read read, long now) {
        ParkedRead parked = byIdentity.get(read.identity());
        if (parked == null || parked.read != read) {
            parked = new ParkedRead(read);
            byIdentity.put(read.identity(), parked);
        }
        parked.arrivedAt = now;
        parked.order = arrivals++;
        queue.add(parked);
    }

    /** Returns true if a waiting read can be answered at a watermark. */
    boolean anyReady(long watermark) {
        return !queue.isEmpty() && queue.peek().read.start <= watermark;
    }

    ParkedRead removeFirst() {
        ParkedRead first = queue.remove();
        byIdentity.remove(first.read.identity());
        return first;
    }

    void clear() {
        queue.clear();
        byIdentity = new LongObjectMap<>();
    }

    /** A waiting read and its arrival. */
    static final class ParkedRead {
        final Read read;
        long arrivedAt;
        private long order;

        private ParkedRead(Read read) {
            this.read = read;
        }
    }
}
