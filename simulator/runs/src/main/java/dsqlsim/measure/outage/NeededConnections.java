package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.Period;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the outages of a region's new connections to the time in which clients needed a connection. A pool connects only on demand, so the
 * time until its next attempt is no downtime. Neither is a late login that succeeds while transactions are served.
 *
 * @param profile the connection attempts of the region
 * @param transactions the outages of the region's reads and writes
 */
record NeededConnections(ServiceProfile profile, List<SeriesOutages> transactions) {
    /** Returns the parts of an outage that count, in order. A quiet time before the injection that renews the failures divides it. */
    List<ServiceOutage> needed(ServiceOutage outage) {
        FaultWindows windows = profile.windows();
        ServiceGrid grid = profile.grid();
        List<ServiceOutage> parts = new ArrayList<>();
        ServiceOutage rest = outage;
        for (long at = windows.next(outage.from() + 1); at < outage.lastEvidence(); at = windows.next(at + 1)) {
            // An attempt can start just before the injection that holds it up.
            long last = grid.lastUnservedBefore(at - profile.withinNanos());
            long next = grid.firstUnservedFrom(at - profile.withinNanos());
            boolean alone = windows.injections().touching(at - 1, at - 1).isEmpty();
            boolean onlyLate = last - grid.lastFailedUpTo(last) > RULES.lastingNanos();
            boolean renews = alone || onlyLate || followsInjection(at, next);
            if (last < rest.from() || next > outage.lastEvidence() || !renews) {
                continue;
            }
            long end = Math.min(at, next);
            ServiceOutage first = whileNeeded(new ServiceOutage(
                    rest.from(), end, last, grid.sample(new Period(rest.from(), end)), rest.detectors(), List.of()));
            if (first.to() == end && end - last > profile.withinNanos() && servesIn(new Period(last, end))) {
                first = profile.part(first, first.from(), last);
            }
            if (first.to() < end) {
                parts.add(first);
                rest = profile.part(rest, next, rest.to());
            }
        }
        parts.add(whileNeeded(rest));
        parts.removeIf(each -> each.nanos() <= profile.withinNanos());
        return parts;
    }

    /** Returns true if a failed attempt follows an injection at once, or follows transactions that were not served since then. */
    private boolean followsInjection(long at, long attempt) {
        return attempt - at <= profile.withinNanos()
                || transactions.stream()
                        .anyMatch(each -> each.profile()
                                        .grid()
                                        .sample(new Period(at, attempt))
                                        .unserved()
                                > 0);
    }

    /** Ends an outage where transactions were served again, unless connection attempts kept failing. */
    private ServiceOutage whileNeeded(ServiceOutage outage) {
        long back = transactions.stream()
                .flatMap(each -> each.outages().stream())
                .filter(each -> each.period().overlaps(outage.period()))
                .mapToLong(ServiceOutage::to)
                .reduce(outage.from(), Math::max);
        Period rest = new Period(back, outage.to());
        boolean servedAgain = outage.to() - back > profile.withinNanos() && servesIn(rest);
        boolean harmless = back == outage.from() && profile.grid().failedOfUnserved(rest) == 0;
        if (!servedAgain && !harmless) {
            return outage;
        }
        // Attempts that began just as service returned do not show that connections kept failing.
        Period later = back > outage.from() ? new Period(back + profile.withinNanos(), outage.to()) : rest;
        if (profile.grid().failed(later) < RULES.fewestUnserved()) {
            return profile.part(outage, outage.from(), back);
        }
        long lastFailed = profile.grid().lastFailedUpTo(outage.to());
        if (profile.grid().lastUnservedBefore(outage.to()) - lastFailed > RULES.lastingNanos()) {
            return profile.part(outage, outage.from(), lastFailed);
        }
        return outage.endsInSilence(profile.runEnd())
                ? profile.part(outage, outage.from(), outage.lastEvidence())
                : outage;
    }

    private boolean servesIn(Period period) {
        return transactions.stream()
                .map(each -> each.profile().grid().sample(period))
                .anyMatch(each -> each.unserved() < each.requests());
    }
}
