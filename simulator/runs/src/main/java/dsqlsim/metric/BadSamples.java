package dsqlsim.metric;

import dsqlsim.measure.counts.Latency;
import dsqlsim.measure.counts.Tally;
import dsqlsim.report.AbortSample;
import dsqlsim.report.Confirmation.BadSampleKind;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The samples that count against a limit on a share or a percentile: failed requests, aborted attempts, or times above the limit.
 *
 * @param sample the share of those samples, with its precision
 * @param allowed the share that the limit allows, from 0 to 1
 * @param oneEpisode true if one short stall can explain all times above the limit
 */
public record BadSamples(BadSampleKind kind, AbortSample sample, double allowed, boolean oneEpisode) {
    /** A short stall exceeds the limit by at most this time. Those of real DSQL and of {@code network.tail} do. */
    private static final double STALL_SECONDS = 1;

    /** The arrivals during a stall stay within this many standard errors of their mean. */
    private static final double STANDARD_ERRORS = 3;

    public BadSamples(BadSampleKind kind, AbortSample sample, double allowed) {
        this(kind, sample, allowed, false);
    }

    static Optional<BadSamples> ofAborts(RunPart part, double limit) {
        return ClientMetrics.aborts(part).sample().map(each -> new BadSamples(BadSampleKind.ABORTS, each, limit));
    }

    static Optional<BadSamples> ofAvailability(RunPart part, double limit) {
        Tally tally = part.tally();
        return of(
                BadSampleKind.FAILED_REQUESTS,
                part,
                tally.succeeded + tally.gaveUp + tally.overdue,
                tally.availability(),
                1 - limit);
    }

    /** Returns an empty value for a statistic that is no percentile, such as the mean. */
    static Optional<BadSamples> ofPercentile(RunPart part, Latency times, String statistic, double limitSeconds) {
        if (!statistic.startsWith("p")) {
            return Optional.empty();
        }
        Latency all = times.withOpen();
        long limitNanos = Math.round(limitSeconds * 1e9);
        Double good = Tally.share(all.countUpTo(limitNanos), all.count());
        double allowed = (100 - Double.parseDouble(statistic.substring(1))) / 100;
        return of(BadSampleKind.LONG_TIMES, part, all.count(), good, allowed)
                .map(each -> new BadSamples(
                        each.kind,
                        amongWatched(each.sample, part.shareWatchedFor(limitNanos)),
                        allowed,
                        fitsOneStall(each.sample, all.statistic("max"), limitSeconds, part.lengthNanos() / 1e9)));
    }

    /** A request that starts just before the end of the run has no time to exceed the limit, so it must not count as a good one. */
    private static AbortSample amongWatched(AbortSample all, double share) {
        return new AbortSample(all.attempts(), Math.min(1, all.rate() / share), all.effectiveAttempts() * share);
    }

    /** A stall delays one request by the longest time, and otherwise only those that arrive while that request waits. */
    static boolean fitsOneStall(AbortSample slow, double longestSeconds, double limitSeconds, double periodSeconds) {
        double arrivals = slow.effectiveAttempts() * longestSeconds / periodSeconds;
        return longestSeconds <= limitSeconds + STALL_SECONDS
                && slow.rate() * slow.effectiveAttempts() <= 1 + arrivals + STANDARD_ERRORS * Math.sqrt(arrivals);
    }

    /** In an estimate, one simulated sample stands for several, and only the simulated ones give precision. */
    private static Optional<BadSamples> of(
            BadSampleKind kind, RunPart part, long count, @Nullable Double goodShare, double allowed) {
        Tally tally = part.tally();
        double simulated = count * Math.min(1, (tally.aborts.attempts + 1.0) / (tally.attempts + 1));
        return Optional.ofNullable(goodShare)
                .map(good -> new BadSamples(kind, new AbortSample(count, 1 - good, simulated), allowed));
    }
}
