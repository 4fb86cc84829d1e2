package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.invariant.Invariant;
import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.outage.RequestJudge.Lapse;
import dsqlsim.measure.outage.ServiceOutage.Detector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The outages of one series. {@link #join} defines them from the periods of the {@linkplain Detector detectors}.
 *
 * @param profile counts the requests of each stall among the outages as unserved
 * @param outages the periods in which less than the required share was served. They are ordered, disjoint and inside the run.
 * @param tolerated the lasting partial failures during which the required share was still served
 * @param stalls the periods in which requests waited or failed, and none succeeded
 * @param pauses has divided the outages
 */
record SeriesOutages(
        ServiceProfile profile,
        List<ServiceOutage> outages,
        List<ServiceOutage> tolerated,
        List<Period> stalls,
        ServedPauses pauses) {
    SeriesOutages {
        outages = List.copyOf(outages);
        tolerated = List.copyOf(tolerated);
        List<Period> periods = outages.stream().map(ServiceOutage::period).toList();
        Invariant.check(
                new Period(0, FaultWindows.NEVER).holdsInOrder(periods), "outages must be ordered and disjoint");
        for (ServiceOutage each : outages) {
            Invariant.check(!each.ended() || each.to() <= profile.runEnd(), "an outage must end inside the run");
            Invariant.check(
                    each.period().until(profile.runEnd()).holds(each.lastEvidence()),
                    "an outage must contain its last evidence");
        }
    }

    /**
     * Joins the periods of the detectors, and leaves out the pauses in which requests were served.
     *
     * @param profile holds the bad windows, and no stall
     * @param slow the periods of slow service
     * @param transactions for a region's new connections, the outages of its reads and writes; otherwise empty
     */
    static SeriesOutages join(
            ServiceProfile profile,
            List<Lapse> lapses,
            List<ServiceOutage> shares,
            List<Stall> found,
            List<Period> slow,
            List<SeriesOutages> transactions) {
        List<Period> stalls = found.stream().map(Stall::period).toList();
        List<ServiceOutage> counted = new ArrayList<>(profile.exact());
        List<ServiceOutage> tolerated = new ArrayList<>();
        for (ServiceOutage share : shares) {
            if (!profile.tolerates(share.sample())) {
                counted.add(share);
            } else {
                tolerated.add(share);
                // Bad windows within a tolerated failure count only if they are significantly worse.
                counted.removeIf(each ->
                        each.period().overlaps(share.period()) && !each.sample().worseThan(share.sample()));
            }
        }
        List<ServiceOutage> byRequests = bridged(sorted(counted), profile.grid(), profile.windows());

        ServiceProfile stalled = profile;
        for (Period stall : stalls) {
            if (uncoveredNanos(stall.until(profile.runEnd()), byRequests, stalled) > profile.withinNanos()) {
                stalled = stalled.withStall(stall);
            }
        }
        List<ServiceOutage> all = new ArrayList<>(byRequests);
        all.addAll(
                stalled.exact().subList(profile.exact().size(), stalled.exact().size()));

        List<ServiceOutage> outages = new ArrayList<>();
        ServedPauses pauses = new ServedPauses(stalled, lapses, found, slow);
        for (ServiceOutage joined : bridged(sorted(all), stalled.grid(), stalled.windows())) {
            for (ServiceOutage each : pauses.divided(joined)) {
                outages.addAll(
                        transactions.isEmpty()
                                ? List.of(each)
                                : new NeededConnections(stalled, transactions).needed(each));
            }
        }
        UnservedTime time = new UnservedTime(stalled, stalls);
        outages.replaceAll(
                each -> profile.grid().isClosedLoop() || stalls.stream().anyMatch(each.period()::overlaps)
                        ? time.weighted(each)
                        : each);
        return new SeriesOutages(stalled, outages, tolerated, stalls, pauses);
    }

    /** Merges ordered periods that overlap, or between which there is only a pause. */
    static List<ServiceOutage> bridged(List<ServiceOutage> ordered, ServiceGrid grid, FaultWindows windows) {
        List<ServiceOutage> merged = new ArrayList<>();
        for (ServiceOutage each : ordered) {
            ServiceOutage last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (last != null && windows.isPause(last.to(), each.from()) && !beginsWithFault(last, each, windows)) {
                long to = Math.max(last.to(), each.to());
                long evidence = Math.max(last.lastEvidence(), each.lastEvidence());
                Sample sample = grid.sample(grid.index(last.from()), grid.index(to));
                Set<Detector> detectors = EnumSet.noneOf(Detector.class);
                detectors.addAll(last.detectors());
                detectors.addAll(each.detectors());
                merged.set(
                        merged.size() - 1, new ServiceOutage(last.from(), to, evidence, sample, detectors, List.of()));
            } else {
                merged.add(each);
            }
        }
        return merged;
    }

    /** Requests are counted by their start, so the outage of a new fault can begin just before its injection. */
    private static boolean beginsWithFault(ServiceOutage earlier, ServiceOutage outage, FaultWindows windows) {
        return outage.from() - earlier.to() > RULES.windowNanos()
                && windows.separates(outage.from(), Math.min(outage.to(), outage.from() + RULES.windowNanos()));
    }

    private static List<ServiceOutage> sorted(List<ServiceOutage> periods) {
        return periods.stream()
                .sorted(Comparator.comparingLong(ServiceOutage::from))
                .toList();
    }

    /** The time of a stall outside some outages. A minor degradation covers none of it. */
    private static long uncoveredNanos(Period stall, List<ServiceOutage> outages, ServiceProfile profile) {
        long nanos = stall.nanos();
        for (ServiceOutage each : outages) {
            long common = Math.min(each.to(), stall.to()) - Math.max(each.from(), stall.from());
            if (common > 0
                    && (each.unserved() >= RULES.overloadShare()
                            || !profile.down(each).isEmpty())) {
                nanos -= common;
            }
        }
        return nanos;
    }
}
