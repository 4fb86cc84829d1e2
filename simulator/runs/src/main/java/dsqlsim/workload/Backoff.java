package dsqlsim.workload;

import static dsqlsim.random.Randomness.uniform;

/** The pause before a retry, in nanoseconds. */
public final class Backoff {
    private final RetrySpec.BackoffLaw spec;

    public Backoff(RetrySpec.BackoffLaw spec) {
        this.spec = spec;
    }

    /**
     * The pause after a failed attempt.
     *
     * @param attempt the attempt's number, from 1
     * @param previousNanos the pause before that attempt; before the first retry it is ignored
     * @param key the bits of the draw, already well mixed
     */
    public long nanos(int attempt, long previousNanos, long key) {
        return switch (spec) {
            case RetrySpec.Delay fixed -> fixed.delay().sample(key);
            case RetrySpec.ExponentialBackoff law -> exponential(law, attempt, previousNanos, key);
        };
    }

    private static long exponential(RetrySpec.ExponentialBackoff law, int attempt, long previousNanos, long key) {
        double e = Math.min((double) law.capNanos(), Math.scalb((double) law.baseNanos(), attempt - 1));
        return Math.round(
                switch (law.jitter()) {
                    case NONE -> e;
                    case FULL -> e * uniform(key);
                    case EQUAL -> e / 2 + e / 2 * uniform(key);
                    case ADDITIVE -> e + e * law.jitterShare() * uniform(key);
                    case DECORRELATED -> decorrelated(law, attempt == 1 ? law.baseNanos() : previousNanos, key);
                });
    }

    private static double decorrelated(RetrySpec.ExponentialBackoff law, long previousNanos, long key) {
        double base = law.baseNanos();
        return Math.min((double) law.capNanos(), base + (3.0 * previousNanos - base) * uniform(key));
    }
}
