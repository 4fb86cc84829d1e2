package dsqlsim.measure.outage;

import dsqlsim.collect.LongMap;
import dsqlsim.measure.counts.Period;
import dsqlsim.report.FaultResult.Slower;
import java.util.List;

/**
 * One series of a finished run, judged by one definition of "served".
 *
 * @param known false if it had no request, or no baseline although it needs one. It then has no outage.
 * @param limitNanos the latency up to which a typical request is on time
 * @param usualNanos by kind, the median latency before the first fault; 0 for a kind without a success
 * @param slower by fault, the latency of successful requests before the first fault and during that one; empty unless known
 * @param firstRequests by the time of an injection, see {@link #firstRequest}
 * @param waits what the unserved requests waited for or failed with
 * @param failures see {@link StallFinder#failures}
 */
public record MeasuredSeries(
        SeriesId id,
        boolean known,
        SeriesOutages found,
        long limitNanos,
        List<Long> usualNanos,
        List<Slower> slower,
        LongMap firstRequests,
        WaitLog waits,
        NormalService normal,
        QueueTrend trend,
        List<Period> failures) {

    /** The outages, whichever fault caused them. */
    public List<ServiceOutage> outages() {
        return found.outages();
    }

    public List<ServiceOutage> tolerated() {
        return found.tolerated();
    }

    public ServiceProfile profile() {
        return found.profile();
    }

    public ServiceGrid grid() {
        return profile().grid();
    }

    /** See {@link ServiceGrid#pausedUntil}. Only an open loop can pause: a closed one is silent while its clients wait or think. */
    public Period pause(long time, double requests) {
        boolean open = id.carriesMix() && id.workload() >= 0 && id.clients() == 0;
        return new Period(time, open ? grid().pausedUntil(time, requests) : time);
    }

    /** The time of the first request of clients that was open at an injection or started later; the end of the run without one. */
    public long firstRequest(long injectedAt) {
        return firstRequests.get(injectedAt);
    }

    /** Returns true if a repair or a recovery step ended the last stall of an outage. */
    public boolean endedByRecovery(ServiceOutage outage) {
        return found.pauses().endedByRecovery(outage);
    }

    /** Returns true if a period of several outages has a pause in which requests were served. */
    public boolean hasServedPause(ServiceOutage joined) {
        return found.pauses().divided(joined).size() > 1;
    }
}
