package dsqlsim.measure;

import java.util.Map;
import java.util.TreeMap;

/**
 * The number of requests in some state, over time. It stores only the cells in which that number changes, so quiet hours cost nothing.
 * Cells double in width when there are too many.
 */
final class Occupancy {
    private static final int CELLS_MAX = 4096;
    private static final long MILLISECOND_NANOS = 1_000_000L;

    /** The changes in one cell. Up to a later time t, they add {@code requests * t - weightedTimes} request-milliseconds. */
    private static final class Changes {
        long requests;
        long weightedTimes;
    }

    private TreeMap<Long, Changes> cells = new TreeMap<>();
    private long widthMillis = 50;

    /** Adds a request that was in the state for an interval. */
    void add(long fromNanos, long toNanos) {
        change(fromNanos / MILLISECOND_NANOS, 1);
        change(toNanos / MILLISECOND_NANOS, -1);
    }

    /** Adds an instant, such as an error, that weighs as much as a wait of some length. */
    void addInstant(long atNanos, long weightNanos) {
        cell(atNanos / MILLISECOND_NANOS).weightedTimes -= weightNanos / MILLISECOND_NANOS;
    }

    /** The request-seconds between each two neighbours of ascending times, to the width of a cell. */
    double[] between(long[] boundsNanos) {
        long[] totals = new long[boundsNanos.length];
        long[] slopes = new long[boundsNanos.length];
        long requests = 0;
        long weightedTimes = 0;
        int bound = 0;
        for (Map.Entry<Long, Changes> each : cells.entrySet()) {
            for (; bound < totals.length && index(boundsNanos, bound) <= each.getKey(); bound++) {
                totals[bound] = weightedTimes;
                slopes[bound] = requests;
            }
            requests += each.getValue().requests;
            weightedTimes += each.getValue().weightedTimes;
        }
        for (; bound < totals.length; bound++) {
            totals[bound] = weightedTimes;
            slopes[bound] = requests;
        }
        double[] seconds = new double[totals.length - 1];
        for (int i = 0; i < seconds.length; i++) {
            long before = slopes[i] * index(boundsNanos, i) * widthMillis - totals[i];
            long after = slopes[i + 1] * index(boundsNanos, i + 1) * widthMillis - totals[i + 1];
            seconds[i] = (after - before) / 1e3;
        }
        return seconds;
    }

    /** The first cell after a bound. The last bound is rounded up, so that the whole interval covers at least one cell. */
    private long index(long[] boundsNanos, int bound) {
        long cell = boundsNanos[bound] / MILLISECOND_NANOS / widthMillis;
        return bound == boundsNanos.length - 1 ? cell + 1 : cell;
    }

    private void change(long millis, int requests) {
        Changes cell = cell(millis);
        cell.requests += requests;
        cell.weightedTimes += requests * millis;
    }

    private Changes cell(long millis) {
        while (cells.size() > CELLS_MAX) {
            widen();
        }
        return cells.computeIfAbsent(millis / widthMillis, index -> new Changes());
    }

    private void widen() {
        TreeMap<Long, Changes> wider = new TreeMap<>();
        for (Map.Entry<Long, Changes> each : cells.entrySet()) {
            Changes sum = wider.computeIfAbsent(each.getKey() / 2, index -> new Changes());
            sum.requests += each.getValue().requests;
            sum.weightedTimes += each.getValue().weightedTimes;
        }
        cells = wider;
        widthMillis *= 2;
    }
}
