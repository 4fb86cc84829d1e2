package dsqlsim.testing;

import java.util.Locale;
import org.apache.commons.math3.distribution.BetaDistribution;

/**
 * A measured share of cases with a target. It misses the target only if its whole 99 % interval does.
 *
 * @param name what the share counts, such as "sound systems that are UNKNOWN"
 * @param isUpperLimit whether the target is the largest allowed share, and not the smallest
 */
public record Rate(String name, boolean isUpperLimit, double target, long hits, long trials) {
    private static final double TAIL = 0.005;

    public Rate {
        if (hits < 0 || hits > trials) {
            throw new IllegalArgumentException(name + ": " + hits + " of " + trials + " is no share");
        }
    }

    /** Checks that the share is at most the target. The search instead adds up the counts of all its cases, and checks their sum. */
    public static void atMost(double target, String name, long hits, long trials) {
        new Rate(name, true, target, hits, trials).report();
    }

    /** The same as {@link #atMost} for a smallest share. */
    public static void atLeast(double target, String name, long hits, long trials) {
        new Rate(name, false, target, hits, trials).report();
    }

    private void report() {
        if (CaseRecord.isOpen()) {
            CaseRecord.saveRate(this);
        } else if (missesTarget()) {
            throw new AssertionError(toString());
        } else {
            System.out.println(this);
        }
    }

    /** Returns the line that {@link #parse} reads. */
    String format() {
        return isUpperLimit + " " + target + " " + hits + " " + trials + " " + name.replace('\n', ' ');
    }

    static Rate parse(String line) {
        String[] words = line.split(" ", 5);
        return new Rate(
                words[4],
                Boolean.parseBoolean(words[0]),
                Double.parseDouble(words[1]),
                Long.parseLong(words[2]),
                Long.parseLong(words[3]));
    }

    Rate plus(Rate other) {
        return new Rate(name, isUpperLimit, target, hits + other.hits, trials + other.trials);
    }

    /** Returns true if at least one trial counts against the target. */
    boolean hasAdverseTrial() {
        return isUpperLimit ? hits > 0 : hits < trials;
    }

    boolean missesTarget() {
        return isUpperLimit ? lowerBound() > target : upperBound() < target;
    }

    /** The bounds are those of Clopper and Pearson, which hold for small counts too. */
    double lowerBound() {
        return hits == 0 ? 0 : quantile(hits, trials - hits + 1, TAIL);
    }

    double upperBound() {
        return hits == trials ? 1 : quantile(hits + 1, trials - hits, 1 - TAIL);
    }

    private static double quantile(long alpha, long beta, double probability) {
        return new BetaDistribution(null, (double) alpha, (double) beta).inverseCumulativeProbability(probability);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s: %d of %d (99 %% interval: %.1f to %.1f %%; target: at %s %.1f %%)",
                name,
                hits,
                trials,
                100 * lowerBound(),
                100 * upperBound(),
                isUpperLimit ? "most" : "least",
                100 * target);
    }
}
