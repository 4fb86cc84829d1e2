package dsqlsim.measure;

import static dsqlsim.measure.FaultWindows.NEVER;
import static dsqlsim.measure.OutageRules.RULES;

import dsqlsim.measure.ServiceGrid.Cells;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The definition of an outage: a period in which the unserved share of a series exceeds a limit by more than chance.
 *
 * <p>The limit is the share that the objective tolerates, on top of normal operation. Such a period counts if it is lasting, or if it
 * is a lapse: a stretch of bad windows, whose edges {@link RequestJudge} found to the request. The same search with a higher limit
 * finds where service was down, and the outages of a series without a baseline.
 */
final class OutageFinder {
    private static final double LEAST_TOLERANCE = 1e-5;
    /** Each third of a lasting period needs this many cells with an unserved request, so that a burst and a straggler make none. */
    private static final int CELLS_PER_THIRD = 2;

    private final ServiceGrid grid;
    private final FaultWindows windows;
    private final Sample normal;
    private final long withinNanos;
    private final long runEnd;
    private final List<ServiceOutage> lapses = new ArrayList<>();
    private final List<ServiceOutage> outages = new ArrayList<>();
    private final List<ServiceOutage> tolerated = new ArrayList<>();
    /** The unserved share above which a lasting period is reported. */
    private double limit;

    /** {@code normal} describes the series without faults. */
    OutageFinder(ServiceGrid grid, FaultWindows windows, Sample normal, long withinNanos, long runEnd) {
        this.grid = grid;
        this.windows = windows;
        this.normal = normal;
        this.withinNanos = withinNanos;
        this.runEnd = runEnd;
    }

    /** True if a lapse is an outage: it outlasts the latency margin, and chance does not explain it. */
    static boolean counts(ServiceOutage lapse, Sample normal, long withinNanos, long runEnd) {
        return lapse.nanosUntil(runEnd) > withinNanos && lapse.sample().worseThan(normal);
    }

    /** Finds the outages after the first fault. {@code byShare} is false for connection attempts, whose shares mean little. */
    void find(List<ServiceOutage> found, double requiredShare, boolean byShare) {
        double tolerance = Math.max(LEAST_TOLERANCE, Math.min(RULES.reportedShare(), 1 - requiredShare));
        limit = normal.share() + Math.max(tolerance, normal.share() * (1 - normal.share()) / 4);
        lapses.addAll(joined(found));
        List<ServiceOutage> counted = new ArrayList<>(lapses);
        if (byShare) {
            for (ServiceOutage each : betweenLapses()) {
                if (each.unserved() - normal.share() > 1 - requiredShare) {
                    counted.add(each);
                } else {
                    tolerated.add(each);
                    counted.removeIf(other -> other.period().overlaps(each.period())
                            && !other.sample().worseThan(each.sample()));
                }
            }
        }
        counted.sort(Comparator.comparingLong(ServiceOutage::from));
        outages.addAll(joined(counted));
    }

    /** Adds the stalls that the outages do not already cover, apart from the latency margin. A minor degradation covers none. */
    void include(List<Period> stalls) {
        List<ServiceOutage> all = new ArrayList<>(outages);
        for (Period whole : stalls) {
            Period stall = new Period(whole.from(), Math.min(whole.to(), runEnd));
            long covered = outages.stream()
                    .filter(each -> each.unserved() >= RULES.overloadShare()
                            || !down(each).isEmpty())
                    .mapToLong(
                            each -> Math.max(0, Math.min(each.to(), stall.to()) - Math.max(each.from(), stall.from())))
                    .sum();
            if (stall.nanos() - covered > withinNanos) {
                grid.stalled(stall);
                ServiceOutage outage = new ServiceOutage(stall.from(), whole.to(), stall.to(), grid.sample(stall));
                all.add(outage);
                lapses.add(outage);
            }
        }
        all.sort(Comparator.comparingLong(ServiceOutage::from));
        outages.clear();
        outages.addAll(joined(all));
    }

    /**
     * Ends the outages of new connections where transactions were served again, unless connection attempts kept failing. A pool connects
     * only on demand, so the time until its next attempt is no downtime.
     */
    void endWith(List<OutageFinder> transactions) {
        outages.replaceAll(outage -> {
            long back = transactions.stream()
                    .flatMap(each -> each.outages.stream())
                    .filter(each -> each.period().overlaps(outage.period()))
                    .mapToLong(ServiceOutage::to)
                    .reduce(outage.from(), Math::max);
            Period rest = new Period(back, outage.to());
            if (outage.to() - back <= withinNanos
                    || transactions.stream()
                            .map(each -> each.grid.sample(rest))
                            .allMatch(each -> each.unserved() >= each.requests())) {
                return outage;
            }
            boolean failing = grid.sample(rest).unserved() >= RULES.fewestUnserved();
            boolean silent = Math.min(outage.to(), runEnd) - outage.lastEvidence() > RULES.lastingNanos();
            return part(outage, outage.from(), !failing ? back : silent ? outage.lastEvidence() : outage.to());
        });
        outages.removeIf(each -> each.nanos() <= withinNanos);
    }

    /** The periods in which less than the required share was served, in order and without overlap. */
    List<ServiceOutage> outages() {
        return outages;
    }

    /** The lasting partial failures during which the required share was still served. */
    List<ServiceOutage> tolerated() {
        return tolerated;
    }

    /** The outages that the windows alone show. */
    List<ServiceOutage> lapses() {
        return lapses;
    }

    ServiceGrid grid() {
        return grid;
    }

    Sample normal() {
        return normal;
    }

    /** The longest outage of a series without a baseline, up to the end of the search; null without one. */
    ServiceOutage withoutBaseline() {
        double share = RULES.overloadShare();
        ServiceOutage longest = null;
        for (Cells each : search(0, grid.size() - 1, share, new boolean[grid.size()])) {
            Sample sample = grid.sample(each.first(), each.last());
            Sample rest = grid.sample(each.last() + 1, grid.size() - 1);
            boolean open = rest.unserved() + share >= share * rest.requests();
            long to = open ? runEnd : Math.min(runEnd, grid.from(each.last() + 1));
            ServiceOutage outage = new ServiceOutage(grid.from(each.first()), open ? NEVER : to, to, sample);
            boolean counts = sample.exceeds(share) && outage.nanosUntil(runEnd) >= RULES.lastingNanos();
            if (counts && (longest == null || outage.nanosUntil(runEnd) > longest.nanosUntil(runEnd))) {
                longest = outage;
            }
        }
        return longest;
    }

    // ---- the parts of an outage

    /** The part of an outage in a period, with the requests of that period. */
    ServiceOutage part(ServiceOutage outage, long from, long to) {
        if (from == outage.from() && to == outage.to()) {
            return outage;
        }
        Sample sample = grid.sample(new Period(from, to));
        return new ServiceOutage(
                from, to, Math.min(to, outage.lastEvidence()), sample.unserved() == 0 ? outage.sample() : sample);
    }

    /** The periods of an outage in which service was down. A brief degradation beside one, such as a backlog, belongs to it. */
    List<Period> down(ServiceOutage outage) {
        int first = grid.index(outage.from());
        int last = grid.index(outage.to());
        List<Period> down = new ArrayList<>();
        for (Cells each : search(first, last, RULES.downShare(), new boolean[grid.size()])) {
            long from = Math.max(outage.from(), grid.firstUnserved(each.first()));
            boolean starts = grid.sample(first, each.first() - 2).unserved() == 0;
            long to = Math.min(outage.to(), returned(each));
            if (to > from && (starts || to - from >= RULES.lastingNanos())) {
                down.add(new Period(starts ? outage.from() : from, to));
            }
        }
        if (down.isEmpty()) {
            return outage.unserved() >= RULES.downShare() ? List.of(outage.period()) : List.of();
        }
        List<Period> closed = new ArrayList<>();
        for (Period each : down) {
            long previous = closed.isEmpty()
                    ? outage.from()
                    : closed.get(closed.size() - 1).to();
            if (isDegradation(new Period(previous, each.from()))) {
                closed.add(each);
            } else {
                long from = closed.isEmpty()
                        ? previous
                        : closed.remove(closed.size() - 1).from();
                closed.add(new Period(from, each.to()));
            }
        }
        Period end = closed.remove(closed.size() - 1);
        Period rest = new Period(end.to(), outage.to());
        boolean negligible = rest.nanos() < RULES.reportedShare() * end.nanos();
        closed.add(!negligible && isDegradation(rest) ? end : new Period(end.from(), outage.to()));
        return closed;
    }

    /** True if a period beside one without service is a state of its own: lasting, and neither normal nor down. */
    boolean isDegradation(Period period) {
        return isLastingFailure(period) && grid.sample(period).share() < RULES.downShare();
    }

    /** True if a period is lasting, and too many of its requests were unserved. */
    boolean isLastingFailure(Period period) {
        if (Math.min(period.to(), runEnd) - period.from() < RULES.lastingNanos()) {
            return false;
        }
        Sample sample = grid.sample(period);
        return sample.share() > limit && sample.unserved() >= CELLS_PER_THIRD && sample.worseThan(normal);
    }

    /** The time at which service returned after cells without it. A lapse that ends soon afterwards gives the exact time. */
    private long returned(Cells cells) {
        long last = grid.lastUnserved(cells.last());
        for (ServiceOutage lapse : lapses) {
            if (lapse.to() >= last && lapse.from() <= last && lapse.to() - last < RULES.lastingNanos()) {
                return lapse.to();
            }
        }
        return Math.min(runEnd, last + withinNanos);
    }

    // ---- the search

    /** The lasting periods above the limit, outside the lapses in which most requests were unserved. */
    private List<ServiceOutage> betweenLapses() {
        boolean[] excluded = new boolean[grid.size()];
        for (ServiceOutage each : lapses) {
            if (each.unserved() >= RULES.overloadShare() && each.sample().unserved() >= RULES.fewestUnserved()) {
                for (int i = grid.index(each.from() - withinNanos); i <= grid.index(each.to()); i++) {
                    excluded[i] = true;
                }
            }
        }
        List<ServiceOutage> found = new ArrayList<>();
        for (Cells each : search(grid.index(windows.next(0)), grid.size() - 1, limit, excluded)) {
            Sample sample = grid.sample(each.first(), each.last());
            if (sample.share() > limit
                    && sample.worseThan(normal)
                    && (isLasting(each) || isHang(each) || isTail(each, sample))) {
                found.add(extended(each, sample, excluded));
            }
        }
        return found;
    }

    /**
     * The periods in which the unserved share exceeds a limit. A test of each cell would cross a low limit by chance, so the excess is
     * accumulated (a CUSUM test): a period runs from where the sum starts to rise to where it peaks.
     */
    private List<Cells> search(int firstCell, int lastCell, double share, boolean[] excluded) {
        List<Cells> all = new ArrayList<>();
        int cell = firstCell;
        while (cell <= lastCell) {
            if (!excluded[cell] && grid.excess(cell, share) > 0) {
                Cells found = new Cells(cell, peak(cell, lastCell, share, excluded));
                if (!all.isEmpty() && continues(all.get(all.size() - 1), found, share, excluded)) {
                    found = new Cells(all.remove(all.size() - 1).first(), found.last());
                }
                all.add(found);
                cell = found.last();
            }
            cell++;
        }
        return all;
    }

    /** The cell at which the sum that starts at {@code first} peaks. */
    private int peak(int first, int lastCell, double share, boolean[] excluded) {
        double sum = grid.excess(first, share);
        double best = sum;
        int peak = first;
        long lastUnserved = grid.lastUnserved(first);
        for (int cell = first + 1;
                cell <= lastCell && !excluded[cell] && sum > 0 && best - sum < RULES.fewestUnserved();
                cell++) {
            if (grid.lastUnserved(cell) >= 0) {
                long next = grid.firstUnserved(cell);
                if (next - lastUnserved > RULES.lastingNanos() && windows.next(lastUnserved) <= next) {
                    break;
                }
                lastUnserved = grid.lastUnserved(cell);
            }
            sum += grid.excess(cell, share);
            if (sum > best) {
                best = sum;
                peak = cell;
            }
        }
        return peak;
    }

    private boolean continues(Cells before, Cells after, double share, boolean[] excluded) {
        boolean close = isPause(grid.lastUnserved(before.last()), grid.firstUnserved(after.first()));
        for (int cell = before.last() + 1; close && cell < after.first(); cell++) {
            close = !excluded[cell];
        }
        return close && grid.sample(before.first(), after.last()).share() > share;
    }

    /** True if a gap does not end an outage: it is brief, and no fault starts in it. */
    private boolean isPause(long from, long to) {
        return to <= from || (to - from < RULES.lastingNanos() && windows.next(from) > to);
    }

    private List<ServiceOutage> joined(List<ServiceOutage> ordered) {
        List<ServiceOutage> joined = new ArrayList<>();
        for (ServiceOutage each : ordered) {
            ServiceOutage last = joined.isEmpty() ? null : joined.get(joined.size() - 1);
            if (last != null && isPause(last.to(), each.from())) {
                Period both = new Period(last.from(), Math.max(last.to(), each.to()));
                long evidence = Math.max(last.lastEvidence(), each.lastEvidence());
                Sample sample = grid.sample(grid.index(both.from()), grid.index(both.to()));
                joined.set(joined.size() - 1, new ServiceOutage(both.from(), both.to(), evidence, sample));
            } else {
                joined.add(each);
            }
        }
        return joined;
    }

    private long nanos(Cells cells) {
        return grid.lastUnserved(cells.last()) - grid.firstUnserved(cells.first());
    }

    private boolean isLasting(Cells cells) {
        int length = cells.last() - cells.first() + 1;
        int[] thirds = new int[3];
        for (int i = 0; i < length; i++) {
            if (grid.lastUnserved(cells.first() + i) >= 0) {
                thirds[3 * i / length]++;
            }
        }
        return nanos(cells) >= RULES.lastingNanos()
                && Math.min(thirds[0], Math.min(thirds[1], thirds[2])) >= CELLS_PER_THIRD;
    }

    /** True for the last failures of a gradual recovery, such as a DNS switch. The windows are already good while a tenth still fails. */
    private boolean isTail(Cells cells, Sample sample) {
        long from = grid.firstUnserved(cells.first());
        return sample.unserved() >= CELLS_PER_THIRD
                && lapses.stream()
                        .anyMatch(each -> each.to() <= from
                                && isPause(each.to(), from)
                                && each.nanos() >= RULES.lastingNanos()
                                && grid.sample(new Period(each.to() - RULES.lastingNanos(), each.to()))
                                                .share()
                                        < RULES.overloadShare());
    }

    /** True for a lapse of a closed loop. Its waiting clients send nothing, so the windows do not show them. */
    private boolean isHang(Cells cells) {
        double waiting = 0;
        for (int cell = cells.first(); cell <= cells.last(); cell++) {
            waiting += grid.waitingShare(cell);
        }
        return nanos(cells) > withinNanos && waiting > (1 - RULES.windowShare()) * (cells.last() - cells.first() + 1);
    }

    /** Extends a period to the injection before it and to the end of the run, unless the gaps show that requests were served. */
    private ServiceOutage extended(Cells cells, Sample sample, boolean[] excluded) {
        long first = grid.firstUnserved(cells.first());
        long last = grid.lastUnserved(cells.last());
        double chanceGapNanos = (double) RULES.fewestUnserved() * (last - first) / sample.unserved();
        long injected = windows.last(first);
        boolean fromInjection = injected >= 0 && first - injected < chanceGapNanos && !excluded[grid.index(injected)];
        // A wait has no gaps that are due to chance, so the end of the last one is certain.
        boolean waited = IntStream.range(cells.first() + 1, cells.last()).allMatch(grid::hasWaitingClient)
                && cells.last() > cells.first() + 1;
        boolean open = runEnd - last < (waited ? 0 : chanceGapNanos) + withinNanos + grid.from(1) - grid.from(0)
                && !windows.healedWithin(last - withinNanos, runEnd);
        return new ServiceOutage(fromInjection ? injected : first, open ? NEVER : last, open ? runEnd : last, sample);
    }
}
