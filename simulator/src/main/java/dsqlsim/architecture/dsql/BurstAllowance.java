package dsqlsim.architecture.dsql;

import dsqlsim.kernel.TokenBucket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The quota on the rate of new connections to an endpoint. It also predicts when a lasting excess uses up the burst allowance. */
final class BurstAllowance {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /** A random load below the quota seldom keeps the allowance from filling for this long. */
    private static final int LASTING_SECONDS = 15;

    /** A count that is this many standard deviations from the quota does not differ by chance. */
    private static final double CHANCE_DEVIATIONS = 2.5;

    private final TokenBucket tokens;
    private final double burst;
    private final double perSecond;

    /** The requests in each second since {@link #fullAtNanos}. */
    private final List<Integer> requests = new ArrayList<>();
    /** The time of the last request that found the allowance full. */
    private long fullAtNanos;

    /** The first refusal of the latest series of refusals. */
    private long emptyFromNanos;
    /** A refusal before this time continues that series. */
    private long emptyUntilNanos;

    BurstAllowance(double burst, double perSecond) {
        this.tokens = new TokenBucket(burst, perSecond);
        this.burst = burst;
        this.perSecond = perSecond;
    }

    /** Returns true if the quota admits one more connection. */
    boolean take(long now) {
        if (tokens.available(now) >= burst) {
            requests.clear();
            fullAtNanos = now;
        }
        int second = secondsSinceFull(now);
        while (requests.size() <= second) {
            requests.add(0);
        }
        requests.set(second, requests.get(second) + 1);
        if (tokens.take(now)) {
            return true;
        }
        if (now >= emptyUntilNanos) {
            emptyFromNanos = now;
        }
        emptyUntilNanos = now + LASTING_SECONDS * SECOND_NANOS;
        return false;
    }

    /** Skips the time up to now, in which the allowance did not refill. */
    void skipTo(long now) {
        tokens.skipTo(now);
    }

    /** Returns the time at which refusals begin or began. It is empty if the excess has ended, as after a reconnection of all pools. */
    OptionalLong runsOutAtNanos(long now) {
        int seconds = secondsSinceFull(now);
        if (seconds < 2 || tokens.available(now) >= burst) {
            return OptionalLong.empty();
        }
        int half = seconds / 2;
        int quarter = (half + 1) / 2;
        double drainPerSecond = excess(now, half) / half;
        boolean significant = seconds >= LASTING_SECONDS || excess(now, seconds) > chance(seconds);
        if (!significant || drainPerSecond <= 0 || excess(now, quarter) < -chance(quarter)) {
            return OptionalLong.empty();
        }
        double leftNanos = Math.min(tokens.available(now) / drainPerSecond, Integer.MAX_VALUE) * SECOND_NANOS;
        return OptionalLong.of(now < emptyUntilNanos ? emptyFromNanos : now + (long) leftNanos);
    }

    private int secondsSinceFull(long now) {
        return (int) ((now - fullAtNanos) / SECOND_NANOS);
    }

    /** Returns the requests above the quota in the last whole seconds. */
    private double excess(long now, int seconds) {
        long first = secondsSinceFull(now) - (long) seconds;
        return requests.stream()
                        .skip(first)
                        .limit(seconds)
                        .mapToLong(each -> each)
                        .sum()
                - perSecond * seconds;
    }

    private double chance(int seconds) {
        return CHANCE_DEVIATIONS * Math.sqrt(perSecond * seconds);
    }
}
