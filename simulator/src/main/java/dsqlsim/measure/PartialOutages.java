package dsqlsim.measure;

import static dsqlsim.measure.FaultWindows.NEVER;
import static dsqlsim.measure.SeriesOutages.APART_NANOS;

import dsqlsim.measure.SeriesOutages.Absence;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds lasting periods in which a minority of the requests of a series is unserved. A threshold per window would cross such a
 * share only by chance. This class accumulates the excess of unserved requests instead (a CUSUM test): a period runs from where
 * the sum starts to rise to where it peaks.
 */
final class PartialOutages {
    /** A period ends when the sum has fallen this far below its peak. */
    private static final double DROP = 5;
    /** Each third of a period needs this many cells with an unserved request, so that a burst and a straggler make no period. */
    private static final int CELLS_PER_THIRD = 2;
    /** A hang of more than this share of the clients counts however short it is. */
    private static final double MANY_CLIENTS = 0.1;
    /** A gap is no evidence of service if fewer unserved requests than this were to be expected in it. */
    private static final double EXPECTED_IN_GAP = 5;

    /** A range of cells, inclusive. */
    private record Cells(int first, int last) {}

    private final ServiceGrid grid;
    private final FaultWindows windows;
    private final Sample normal;
    private final double threshold;
    private final long withinNanos;
    private final long runEnd;
    /** The cells that belong to a full outage. */
    private final boolean[] excluded;

    /** {@code tolerance} is the unserved share, beyond that of normal operation, that is ignored. */
    PartialOutages(
            ServiceGrid grid, FaultWindows windows, Sample normal, double tolerance, long withinNanos, long runEnd) {
        this.grid = grid;
        this.windows = windows;
        this.normal = normal;
        this.threshold = normal.share() + Math.max(tolerance, normal.share() * (1 - normal.share()) / 4);
        this.withinNanos = withinNanos;
        this.runEnd = runEnd;
        this.excluded = new boolean[grid.size()];
    }

    /** The periods outside the given full outages, in order. */
    List<Absence> find(List<Absence> full) {
        for (Absence each : full) {
            for (int i = grid.index(each.from() - withinNanos); i <= grid.index(each.to()); i++) {
                excluded[i] = true;
            }
        }
        List<Absence> found = new ArrayList<>();
        for (Cells each : candidates()) {
            Sample sample = grid.sample(each.first, each.last);
            if (sample.share() > threshold && sample.worseThan(normal) && (isLasting(each) || isHang(each))) {
                found.add(period(each, sample));
            }
        }
        return found;
    }

    private List<Cells> candidates() {
        List<Cells> all = new ArrayList<>();
        for (int cell = grid.index(windows.next(0)); cell < grid.size(); cell++) {
            if (!excluded[cell] && excess(cell) > 0) {
                int first = cell;
                cell = peak(first);
                if (!all.isEmpty() && continues(all.get(all.size() - 1).last, first)) {
                    first = all.remove(all.size() - 1).first;
                }
                all.add(new Cells(first, cell));
            }
        }
        return all;
    }

    private double excess(int cell) {
        Sample sample = grid.sample(cell);
        return sample.unserved() - threshold * sample.requests();
    }

    /** The cell at which the sum that starts at {@code first} peaks. */
    private int peak(int first) {
        double sum = excess(first);
        double best = sum;
        int peak = first;
        long lastUnserved = grid.lastUnserved(first);
        for (int cell = first + 1; cell < grid.size() && !excluded[cell] && sum > 0 && best - sum < DROP; cell++) {
            if (grid.lastUnserved(cell) >= 0) {
                long next = grid.firstUnserved(cell);
                if (next - lastUnserved > APART_NANOS && windows.next(lastUnserved) <= next) {
                    break;
                }
                lastUnserved = grid.lastUnserved(cell);
            }
            sum += excess(cell);
            if (sum > best) {
                best = sum;
                peak = cell;
            }
        }
        return peak;
    }

    private boolean continues(int last, int first) {
        long gapFrom = grid.lastUnserved(last);
        long gapTo = grid.firstUnserved(first);
        boolean close = gapTo - gapFrom < APART_NANOS && windows.next(gapFrom) > gapTo;
        for (int cell = last + 1; close && cell < first; cell++) {
            close = !excluded[cell];
        }
        return close;
    }

    private long nanos(Cells cells) {
        return grid.lastUnserved(cells.last) - grid.firstUnserved(cells.first);
    }

    private boolean isLasting(Cells cells) {
        int length = cells.last - cells.first + 1;
        int[] thirds = new int[3];
        for (int i = 0; i < length; i++) {
            thirds[3 * i / length] += grid.lastUnserved(cells.first + i) >= 0 ? 1 : 0;
        }
        return nanos(cells) >= APART_NANOS && Math.min(thirds[0], Math.min(thirds[1], thirds[2])) >= CELLS_PER_THIRD;
    }

    private boolean isHang(Cells cells) {
        double waiting = 0;
        for (int cell = cells.first; cell <= cells.last; cell++) {
            waiting += grid.waitingShare(cell);
        }
        return nanos(cells) > withinNanos && waiting > MANY_CLIENTS * (cells.last - cells.first + 1);
    }

    /** Extends a period to the injection before it and to the end of the run, unless the gaps show that requests were served. */
    private Absence period(Cells cells, Sample sample) {
        long first = grid.firstUnserved(cells.first);
        long last = grid.lastUnserved(cells.last);
        double unexplainedNanos = EXPECTED_IN_GAP * (last - first) / sample.unserved();
        long injected = windows.last(first);
        boolean fromInjection = injected >= 0 && first - injected < unexplainedNanos && !excluded[grid.index(injected)];
        boolean open = runEnd - last < unexplainedNanos + withinNanos + grid.from(1) - grid.from(0)
                && !windows.healedWithin(last - withinNanos, runEnd);
        return new Absence(fromInjection ? injected : first, open ? NEVER : last, sample, open ? runEnd : last);
    }
}
