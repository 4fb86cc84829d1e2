package dsqlsim.dsql.queryprocessor;

import dsqlsim.kernel.TokenBucket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntToDoubleFunction;

/** The quota on the rate of new connections to an endpoint. It also predicts when a lasting excess uses up the burst allowance. */
final class BurstAllowance {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /** A random load below the quota seldom keeps the allowance from filling for this long. */
    private static final int LASTING_SECONDS = 15;

    /** A count that is this many standard deviations from the quota does not differ by chance. */
    private static final double CHANCE_DEVIATIONS = 2.5;

    private static final long LONG_AGO_NANOS = Long.MIN_VALUE / 2;

    /** A storm has ended if the quota has had the time to admit this many connections since its last refusal. */
    private static final int CALM_CONNECTIONS = 10;

    private final TokenBucket tokens;
    private final double burst;
    private final double perSecond;
    /** The time after a storm in which every connection is refused. */
    private final long recoveryNanos;

    /** The requests in each second since {@link #fullAtNanos}. */
    private final List<Integer> requests = new ArrayList<>();
    /** The part of {@link #requests} that no known rate includes, such as retries and closed loops. */
    private final List<Integer> otherRequests = new ArrayList<>();
    /** The time of the last request that found the allowance full. */
    private long fullAtNanos;

    /** The first refusal of the latest series of refusals. */
    private long emptyFromNanos;
    /** A refusal before this time continues that series. */
    private long emptyUntilNanos;

    /** The last time at which a request found the allowance empty. */
    private long exceededAtNanos = LONG_AGO_NANOS;

    BurstAllowance(double burst, double perSecond, long recoveryNanos) {
        this.tokens = new TokenBucket(burst, perSecond);
        this.burst = burst;
        this.perSecond = perSecond;
        this.recoveryNanos = recoveryNanos;
    }

    /** Returns true if the quota admits one more connection. {@code known} is true if a known rate includes it. */
    boolean take(long now, boolean known) {
        // These refusals do not restart the recovery, or else the clients' retries would make it endless.
        long calmNanos = now - exceededAtNanos;
        if (calmNanos < recoveryNanos && calmNanos > CALM_CONNECTIONS / perSecond * SECOND_NANOS) {
            return false;
        }
        if (tokens.available(now) >= burst) {
            requests.clear();
            otherRequests.clear();
            fullAtNanos = now;
        }
        int second = secondsSinceFull(now);
        while (requests.size() <= second) {
            requests.add(0);
            otherRequests.add(0);
        }
        requests.set(second, requests.get(second) + 1);
        if (!known) {
            otherRequests.set(second, otherRequests.get(second) + 1);
        }
        if (tokens.take(now)) {
            return true;
        }
        exceededAtNanos = now;
        if (now >= emptyUntilNanos) {
            emptyFromNanos = now;
        }
        emptyUntilNanos = now + LASTING_SECONDS * SECOND_NANOS;
        return false;
    }

    /** Keeps the refusals so far from starting a recovery. */
    void forgetStorm() {
        exceededAtNanos = LONG_AGO_NANOS;
    }

    long recoversAtNanos(long now) {
        return now - exceededAtNanos < recoveryNanos ? exceededAtNanos + recoveryNanos : Long.MAX_VALUE;
    }

    double available(long now) {
        return tokens.available(now);
    }

    /** Skips the time up to now, in which the allowance did not refill. */
    void skipTo(long now) {
        tokens.skipTo(now);
    }

    /**
     * Returns the time at which refusals begin or began. It is empty if the excess has ended, as after a reconnection of all pools.
     * If the known rate is NaN, the whole rate is estimated from the requests.
     */
    OptionalLong runsOutAtNanos(long now, double knownPerSecond) {
        double drainPerSecond = Double.isNaN(knownPerSecond)
                ? drainPerSecond(now, requests, perSecond)
                : drainPerSecond(now, otherRequests, perSecond - knownPerSecond);
        if (drainPerSecond <= 0 || Double.isInfinite(burst)) {
            return OptionalLong.empty();
        }
        double leftNanos = Math.min(tokens.available(now) / drainPerSecond, Integer.MAX_VALUE) * SECOND_NANOS;
        return OptionalLong.of(now < emptyUntilNanos ? emptyFromNanos : now + (long) leftNanos);
    }

    private int secondsSinceFull(long now) {
        return (int) ((now - fullAtNanos) / SECOND_NANOS);
    }

    /** Returns the lasting excess of sampled requests over the rate that the quota leaves for them. */
    private double drainPerSecond(long now, List<Integer> sample, double spare) {
        int seconds = secondsSinceFull(now);
        if (seconds < 2 || tokens.available(now) >= burst) {
            return -spare;
        }
        IntToDoubleFunction excessOfLast = last -> sample.stream()
                        .skip((long) seconds - last)
                        .limit(last)
                        .mapToLong(each -> each)
                        .sum()
                - spare * last;
        int half = seconds / 2;
        int quarter = (half + 1) / 2;
        boolean significant =
                seconds >= LASTING_SECONDS || excessOfLast.applyAsDouble(seconds) > chance(spare * seconds);
        boolean ended = excessOfLast.applyAsDouble(quarter) < -chance(spare * quarter);
        return significant && !ended ? excessOfLast.applyAsDouble(half) / half : 0;
    }

    private static double chance(double expected) {
        return CHANCE_DEVIATIONS * Math.sqrt(Math.max(0, expected));
    }
}
