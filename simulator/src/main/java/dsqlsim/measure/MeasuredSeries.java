package dsqlsim.measure;

import dsqlsim.kernel.LongMap;
import dsqlsim.report.FaultResult.Slower;
import java.util.List;
import java.util.Optional;

/**
 * One series of a finished run, judged by one definition of "served".
 *
 * @param known false if it had no request, or no baseline although it needs one. It then has no outage.
 * @param limitNanos the latency up to which a typical request is on time
 * @param slower by fault, the latency of successful requests before the first fault and during that one; empty unless known
 * @param firstRequests by the time of an injection, see {@link #firstRequest}
 * @param waits what the unserved requests waited for or failed with
 * @param withoutConflicts the profile of the other failures; empty unless conflicts are common in normal operation
 */
record MeasuredSeries(
        SeriesId id,
        boolean known,
        SeriesOutages found,
        long limitNanos,
        List<Slower> slower,
        LongMap firstRequests,
        WaitLog waits,
        Optional<ServiceProfile> withoutConflicts) {

    /** The outages, whichever fault caused them. */
    List<ServiceOutage> outages() {
        return found.outages();
    }

    List<ServiceOutage> tolerated() {
        return found.tolerated();
    }

    ServiceProfile profile() {
        return found.profile();
    }

    ServiceGrid grid() {
        return profile().grid();
    }

    /** The unserved share before the first fault; null unless it was more than the objective tolerates. */
    Double failingBefore() {
        Sample normal = profile().normal();
        double tolerated = 1 - profile().rules().servedShare();
        return normal.mostlyUnserved() || normal.exceeds(tolerated) ? (Double) normal.share() : null;
    }

    /** Returns true if other failures make a period an outage, while its conflicts stay within their usual variation. */
    boolean hasUsualConflicts(ServiceOutage outage) {
        return outage.detectors().contains(ServiceOutage.Detector.SHARE_WITHOUT_CONFLICTS)
                && !grid().conflicts(outage.period())
                        .worseThan(profile().normal().withUsualVariation());
    }

    /** See {@link ServiceGrid#pausedUntil}. Only an open loop can pause: a closed one is silent while its clients wait or think. */
    Period pause(long time, double requests) {
        boolean open = id.carriesMix() && id.workload() >= 0 && id.clients() == 0;
        return new Period(time, open ? grid().pausedUntil(time, requests) : time);
    }

    /** The time of the first request of clients that was open at an injection or started later; the end of the run without one. */
    long firstRequest(long injectedAt) {
        return firstRequests.get(injectedAt);
    }
}
