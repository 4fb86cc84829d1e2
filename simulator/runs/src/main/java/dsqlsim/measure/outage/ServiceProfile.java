package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.collect.TimedList;
import dsqlsim.invariant.Invariant;
import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.outage.ServiceGrid.Cells;
import dsqlsim.measure.outage.ServiceOutage.Detector;
import dsqlsim.measure.plan.MeasurePlan.FaultEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The unserved share of one series over a finished run. It divides an outage into time without service and degradation.
 *
 * @param normal the requests that describe the series without faults
 * @param rules the latency margin and the required share by which the requests were judged
 * @param exact the periods whose edges are known to the request, and not only to a cell: bad windows, then stalls
 */
public record ServiceProfile(
        ServiceGrid grid,
        FaultWindows windows,
        Sample normal,
        FaultEntry rules,
        long runEnd,
        TimedList<ServiceOutage> exact) {
    private static final double LEAST_TOLERANCE = 1e-5;

    public ServiceProfile(
            ServiceGrid grid,
            FaultWindows windows,
            Sample normal,
            FaultEntry rules,
            long runEnd,
            List<ServiceOutage> exact) {
        this(grid, windows, normal, rules, runEnd, new TimedList<>(exact, ServiceOutage::from, ServiceOutage::to));
    }

    long withinNanos() {
        return rules.withinNanos();
    }

    /** The unserved share that the objective allows. */
    double tolerated() {
        return 1 - rules.servedShare();
    }

    /** The unserved share above which a lasting period stands out from normal operation: twice the usual, or that of a bad window. */
    double limit() {
        double least = Math.max(LEAST_TOLERANCE, Math.min(RULES.reportedShare(), tolerated()));
        double usual = normal.share();
        double clear = usual + Math.max(least, Math.min(usual, (1 - RULES.windowShare()) * (1 - usual)));
        return usual > tolerated() ? clear : Math.min(clear, Math.max(tolerated(), usual + least));
    }

    /** The answers to the question whether more requests fail than usual. */
    enum ShareAnswer {
        WORSE,
        NOT_WORSE,
        /** The observed excess would miss the objective, but is not significant. */
        UNDECIDED
    }

    /** Compares some requests with the usual ones. An excess that the objective tolerates is never undecided. */
    ShareAnswer compare(Sample sample) {
        if (sample.share() <= limit()) {
            boolean misses = normal.share() <= tolerated() && !tolerates(sample) && sample.differsFrom(normal);
            return misses ? ShareAnswer.UNDECIDED : ShareAnswer.NOT_WORSE;
        }
        if (sample.worseThan(normal)) {
            return ShareAnswer.WORSE;
        }
        return tolerates(sample) ? ShareAnswer.NOT_WORSE : ShareAnswer.UNDECIDED;
    }

    /** Returns true if the objective tolerates the failures of some requests. */
    boolean tolerates(Sample sample) {
        return sample.share() <= tolerated();
    }

    /** Returns the profile in which every request of a stall is unserved. */
    ServiceProfile withStall(Period stall) {
        Period observed = stall.until(runEnd);
        ServiceGrid stalled = grid.withStall(observed);
        List<ServiceOutage> all = new ArrayList<>(exact);
        all.add(new ServiceOutage(stall.from(), stall.to(), observed.to(), stalled.sample(observed), Detector.STALL));
        return new ServiceProfile(stalled, windows, normal, rules, runEnd, all);
    }

    /** The part of an outage in a period, with the requests of that period. */
    public ServiceOutage part(ServiceOutage outage, long from, long to) {
        if (from == outage.from() && to == outage.to()) {
            return outage;
        }
        Sample sample = grid.sample(new Period(from, to));
        return new ServiceOutage(
                from,
                to,
                Math.min(to, outage.lastEvidence()),
                sample.unserved() == 0 ? outage.sample() : sample,
                outage.detectors(),
                outage.undecidedPauses());
    }

    /** The periods of an outage in which service was down. A brief degradation beside one, such as a backlog, belongs to it. */
    public List<Period> down(ServiceOutage outage) {
        int first = grid.index(outage.from());
        List<Period> down = new ArrayList<>();
        ShareSearch search = new ShareSearch(grid, windows, RULES.downShare(), cell -> false);
        for (Cells each : search.within(first, grid.index(outage.to()))) {
            long from = Math.max(outage.from(), grid.firstUnserved(each.first()));
            boolean starts = grid.sample(first, each.first() - 2).unserved() == 0;
            long to = Math.min(outage.to(), returned(each));
            if (to > from && (starts || to - from >= RULES.lastingNanos())) {
                down.add(new Period(starts ? outage.from() : from, to));
            }
        }
        if (down.isEmpty() && outage.unserved() >= RULES.downShare()) {
            return List.of(outage.period());
        }
        List<Period> all = down.isEmpty() ? down : closeGaps(outage, down);
        for (ServiceOutage each : exact.touching(outage.from(), outage.to())) {
            Period stall = each.period().until(outage.to());
            if (each.detectors().contains(Detector.STALL)
                    && each.ended()
                    && all.stream().noneMatch(stall::overlaps)
                    && interrupts(outage, stall)) {
                all.add(stall);
            }
        }
        all.sort(Comparator.comparingLong(Period::from));
        Invariant.check(outage.period().holdsInOrder(all), "an outage must contain its periods without service");
        return all;
    }

    /** True if a stall within a degradation begins with a further fault. Other brief periods without service can be chance. */
    private boolean interrupts(ServiceOutage outage, Period stall) {
        if (stall.from() <= outage.from() || stall.to() <= stall.from()) {
            return false;
        }
        Period before = new Period(outage.from(), stall.from());
        return windows.injections().touching(stall.from() - withinNanos(), stall.from() + withinNanos()).stream()
                        .anyMatch(each -> Math.abs(each.at() - stall.from()) <= withinNanos() && isFirst(each))
                && (isDegradation(before) || isDegradation(new Period(stall.to(), outage.to())))
                && grid.sample(stall).differsFrom(grid.sample(before));
    }

    private boolean isFirst(Injection injection) {
        return windows.injectionsOf(injection.fault()).get(0).at() == injection.at();
    }

    /** Extends the periods without service over each gap of the outage that is no degradation. */
    private List<Period> closeGaps(ServiceOutage outage, List<Period> down) {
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
    private boolean isDegradation(Period period) {
        return isLastingFailure(period) && grid.sample(period).share() < RULES.downShare();
    }

    /** True if a period is lasting, and too many of its requests were unserved. */
    public boolean isLastingFailure(Period period) {
        if (period.until(runEnd).nanos() < RULES.lastingNanos()) {
            return false;
        }
        Sample sample = grid.sample(period);
        return sample.unserved() >= LastingShares.CELLS_PER_THIRD && compare(sample) == ShareAnswer.WORSE;
    }

    /** The time at which service returned after cells without it. An exact period that ends soon afterwards gives that time. */
    private long returned(Cells cells) {
        long last = grid.lastUnserved(cells.last());
        return exact.first(last, last, each -> each.to() - last < RULES.lastingNanos())
                .map(ServiceOutage::to)
                .orElse(Math.min(runEnd, last + withinNanos()));
    }
}
