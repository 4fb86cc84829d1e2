package dsqlsim.measure.outage;

import dsqlsim.measure.counts.OutageRules;
import dsqlsim.measure.counts.Period;
import java.util.Arrays;

/**
 * The requests of one series counted in cells of time, by their start. Cells are one second wide and double in width when a run
 * needs more than {@link #CELLS_MAX}. For a closed loop it also records how long clients waited for unserved requests.
 * A finished grid does not change.
 */
public final class ServiceGrid {
    private static final int CELLS_MAX = 4096;
    private static final int BURST_PARTS = 10;
    private static final long SECOND_NANOS = 1_000_000_000L;

    private static final class CellCounts {
        long requests;
        long unserved;
        long failed;
        /** The first and last time at which a request was seen to be unserved. */
        long first = Long.MAX_VALUE;

        long last = -1;
        /** The number of waits that began here minus those that ended here, and the same difference of their times. */
        long waits;

        long waitTimes;
        /** The mean number of waiting clients; set by {@link #finish}. */
        double waiting;
        /** The mean number of clients that waited in the other operation; set by {@link #shareClientsWith}. */
        double waitingElsewhere;

        /** True if no request began here, and none of the preceding cell with requests was served; set by {@link #finish}. */
        boolean afterFailures;

        void add(CellCounts other) {
            requests += other.requests;
            unserved += other.unserved;
            failed += other.failed;
            first = Math.min(first, other.first);
            last = Math.max(last, other.last);
            waits += other.waits;
            waitTimes += other.waitTimes;
        }
    }

    /** A range of cells, inclusive. */
    record Cells(int first, int last) {}

    private final long origin;
    private final int clients;
    private final double usualRate;
    private long width = SECOND_NANOS;
    private CellCounts[] cells = new CellCounts[32];
    private int size;
    private long lastServedStart = -1;
    private long lastUnservedStart = -1;

    /** The grid before any call of {@link #withStall}. */
    private ServiceGrid original = this;

    /** {@code clients} is 0 for an open loop. {@code usualRate} is in requests per second. */
    ServiceGrid(long origin, int clients, double usualRate) {
        this.origin = origin;
        this.clients = clients;
        this.usualRate = usualRate > 0 ? usualRate : clients;
    }

    void served(long start) {
        at(start).requests++;
        lastServedStart = Math.max(lastServedStart, start);
    }

    /** Returns true if a request that began after every unserved one was served. */
    public boolean endsServed() {
        return lastServedStart > lastUnservedStart;
    }

    /** Counts an unserved request. It counts as failed and waiting until {@link #ended} reports otherwise. */
    void unserved(long start) {
        CellCounts cell = at(start);
        cell.requests++;
        cell.unserved++;
        cell.failed++;
        cell.first = Math.min(cell.first, start);
        cell.last = Math.max(cell.last, start);
        cell.waits++;
        cell.waitTimes += start;
        lastUnservedStart = Math.max(lastUnservedStart, start);
    }

    /** Reports the end of a request that was counted as unserved. */
    void ended(long start, long end, boolean succeeded) {
        at(start).failed -= succeeded ? 1 : 0;
        if (clients > 0) {
            CellCounts cell = at(end);
            cell.waits--;
            cell.waitTimes -= end;
            cell.last = Math.max(cell.last, end);
        }
    }

    void finish(long end) {
        at(Math.max(origin, end - 1));
        long carried = 0;
        boolean failing = false;
        for (int i = 0; i < size && clients > 0; i++) {
            CellCounts cell = cells[i];
            cell.waiting = carried + (double) (cell.waits * from(i + 1) - cell.waitTimes) / width;
            failing = cell.requests == 0 ? failing : cell.unserved == cell.requests;
            cell.afterFailures = failing && cell.requests == 0;
            cell.first = carried > 0 ? from(i) : cell.first;
            carried += cell.waits;
            cell.last = carried > 0 ? Math.min(end, from(i + 1)) : cell.last;
        }
    }

    /**
     * Adds the clients that wait in the other operation of a closed loop, wherever one also waits in this one. Otherwise each operation would
     * show only its part of the clients that hang. Both grids must be finished.
     */
    void shareClientsWith(ServiceGrid other) {
        for (int i = 0; i < size; i++) {
            if (hasWaitingClient(i)) {
                Period cell = new Period(from(i), from(i + 1));
                double clientNanos = 0;
                for (int j = other.index(cell.from()); j <= other.index(cell.to()); j++) {
                    clientNanos +=
                            other.cells[j].waiting * cell.commonNanos(new Period(other.from(j), other.from(j + 1)));
                }
                cells[i].waitingElsewhere = clientNanos / width;
            }
        }
    }

    /** Returns a copy in which every request of a period is unserved. The grid must be finished. */
    ServiceGrid withStall(Period period) {
        ServiceGrid copy = new ServiceGrid(origin, clients, usualRate);
        copy.original = original;
        copy.width = width;
        copy.size = size;
        copy.lastServedStart = lastServedStart;
        copy.lastUnservedStart = Math.max(lastUnservedStart, period.from());
        copy.cells = Arrays.copyOf(cells, size);
        int first = index(period.from() + width / 2);
        for (int i = first; i <= Math.max(first, index(period.to() - width / 2)); i++) {
            CellCounts cell = new CellCounts();
            cell.add(cells[i]);
            cell.waiting = cells[i].waiting;
            cell.waitingElsewhere = cells[i].waitingElsewhere;
            cell.afterFailures = cells[i].afterFailures;
            cell.requests = Math.max(1, cell.requests);
            cell.unserved = cell.requests;
            cell.first = Math.min(cell.first, Math.max(period.from(), from(i)));
            cell.last = Math.max(cell.last, Math.min(period.to(), from(i + 1)));
            copy.cells[i] = cell;
        }
        return copy;
    }

    int size() {
        return size;
    }

    long from(int cell) {
        return origin + cell * width;
    }

    /** The cell that holds a time; the nearest one if there is none. */
    int index(long time) {
        return (int) Math.max(0, Math.min(size - 1, (time - origin) / width));
    }

    long firstUnserved(int cell) {
        return cells[cell].first;
    }

    long lastUnserved(int cell) {
        return cells[cell].last;
    }

    /** Returns the last time at which a request was unserved before the cell that holds a time, or -1. */
    long lastUnservedBefore(long time) {
        int cell = index(time) - 1;
        while (cell >= 0 && cells[cell].last < 0) {
            cell--;
        }
        return cell < 0 ? -1 : cells[cell].last;
    }

    /** Returns the last time at which a request was unserved in a cell with a failure, up to the cell that holds a time; or -1. */
    long lastFailedUpTo(long time) {
        int cell = index(time);
        while (cell >= 0 && cells[cell].failed == 0) {
            cell--;
        }
        return cell < 0 ? -1 : cells[cell].last;
    }

    /** Returns the first time at which a request was unserved in or after the cell that holds a time, or {@link Long#MAX_VALUE}. */
    long firstUnservedFrom(long time) {
        int cell = index(time);
        while (cell < size - 1 && cells[cell].last < 0) {
            cell++;
        }
        return cells[cell].first;
    }

    /** The requests of a cell. A waiting client sends nothing, so a closed loop is weighted by client time if that is worse. */
    Sample sample(int index) {
        CellCounts cell = cells[index];
        Sample counted = new Sample(cell.requests, cell.unserved);
        double waitingShare = waitingShare(index);
        if (waitingShare <= counted.share()) {
            return counted;
        }
        double requests = Math.max((double) cell.requests, usualRate * width / 1e9);
        // Clients that only think between two failures are no evidence of service.
        return new Sample(cell.afterFailures ? waitingShare * requests : requests, waitingShare * requests);
    }

    /** The sum over the cells from {@code first} to {@code last}, inclusive. */
    Sample sample(int first, int last) {
        Sample sum = Sample.EMPTY;
        for (int i = first; i <= last; i++) {
            sum = sum.plus(sample(i));
        }
        return sum;
    }

    /** The requests of the cells whose middle lies in a period, or of the one cell that holds it. */
    public Sample sample(Period period) {
        if (size == 0 || period.from() >= from(size)) {
            return Sample.EMPTY;
        }
        int first = index(period.from() + width / 2);
        return sample(first, Math.max(first, index(period.to() - width / 2)));
    }

    /** Returns the requests of the cells that lie entirely in a period. */
    Sample inside(Period period) {
        return sample(index(period.from()) + 1, index(period.to()) - 1);
    }

    /** Returns true if the first or the last unserved request of a cell lies in a period. */
    boolean hasUnserved(Period period) {
        return Arrays.stream(cells, index(period.from()), index(period.to()) + 1)
                .anyMatch(each -> period.holds(each.first) || period.holds(each.last));
    }

    /** Returns the requests per second of normal operation. */
    double usualRate() {
        return usualRate;
    }

    /** Returns the requests of all cells that overlap a period, as they were counted. Inferred stalls are ignored. */
    public Sample observed(Period period) {
        return size == 0 ? Sample.EMPTY : original.sample(index(period.from()), index(period.to()));
    }

    /**
     * The end of a pause of the load that covers a time, or follows it within some requests; that time without one. A gap is a pause, and
     * not chance, if an equally long period before it had many requests.
     */
    long pausedUntil(long time, double requests) {
        int first = index(time) + 1;
        for (double left = requests;
                first < size && cells[first].requests > 0 && left >= cells[first].requests;
                first++) {
            left -= cells[first].requests;
        }
        int end = first;
        while (end < size && cells[end].requests == 0) {
            end++;
        }
        while (first > 0 && cells[first - 1].requests == 0) {
            first--;
        }
        double before = sample(Math.max(0, 2 * first - end), first - 1).requests();
        return before > 2 * OutageRules.RULES.significance() ? from(end) : time;
    }

    /** The unserved requests of a cell beyond a share of all. */
    double excess(int cell, double share) {
        Sample sample = sample(cell);
        return sample.unserved() - share * sample.requests();
    }

    /** The share of client time spent waiting for unserved requests; 0 for an open loop. */
    double waitingShare(int cell) {
        return clients == 0 ? 0 : Math.min(1, (cells[cell].waiting + cells[cell].waitingElsewhere) / clients);
    }

    boolean isClosedLoop() {
        return clients > 0;
    }

    boolean hasFewerClientsThan(int count) {
        return isClosedLoop() && clients < count;
    }

    /** True if, on average, at least one client waited in a cell. */
    boolean hasWaitingClient(int cell) {
        return cells[cell].waiting >= 1;
    }

    /** The largest number of clients that waited throughout a cell. */
    public int hungClients(Period period) {
        double most = 0;
        for (int i = index(period.from()); i <= index(period.to()); i++) {
            most = Math.max(most, cells[i].waiting + cells[i].waitingElsewhere);
        }
        return (int) Math.min(clients, Math.round(most));
    }

    /** Returns the number of unserved requests that began in the cells which overlap a period. It is not weighted by time. */
    public long unserved(Period period) {
        return Arrays.stream(cells, index(period.from()), index(period.to()) + 1)
                .mapToLong(each -> each.unserved)
                .sum();
    }

    /** Returns the number of requests that never succeeded, in the cells of {@link #sample(Period)}. */
    long failed(Period period) {
        int first = index(period.from() + width / 2);
        return Arrays.stream(cells, first, Math.max(first, index(period.to() - width / 2)) + 1)
                .mapToLong(each -> each.failed)
                .sum();
    }

    /** The share of the unserved requests that never succeeded. */
    public double failedOfUnserved(Period period) {
        long failed = 0;
        long unserved = 0;
        for (int i = Math.max(0, index(period.from()) - 1); i <= index(period.to()); i++) {
            failed += cells[i].failed;
            unserved += cells[i].unserved;
        }
        return unserved == 0 ? 0 : (double) failed / unserved;
    }

    /** Returns the factor by which the unserved requests of a period vary more than independent ones. Conflicts and queues fail them in groups. */
    double burst(Period period) {
        Sample all = sample(period);
        double squares = 0;
        long step = Math.max(width, Math.min(OutageRules.RULES.lastingNanos(), period.nanos() / BURST_PARTS));
        for (long from = period.from(); from < period.to(); from += step) {
            Sample part = sample(new Period(from, from + step));
            double excess = part.unserved() - all.share() * part.requests();
            squares += excess * excess;
        }
        return Math.max(1, squares / Math.max(1, all.unserved() * (1 - all.share())));
    }

    private CellCounts at(long time) {
        long offset = Math.max(0, time - origin);
        while (offset / width >= CELLS_MAX) {
            widen();
        }
        int index = (int) (offset / width);
        while (size <= index) {
            cells = size == cells.length ? Arrays.copyOf(cells, 2 * size) : cells;
            cells[size++] = new CellCounts();
        }
        return cells[index];
    }

    private void widen() {
        for (int i = 0; i < size; i++) {
            if (i % 2 == 0) {
                cells[i / 2] = cells[i];
            } else {
                cells[i / 2].add(cells[i]);
            }
        }
        size = (size + 1) / 2;
        width *= 2;
    }
}
