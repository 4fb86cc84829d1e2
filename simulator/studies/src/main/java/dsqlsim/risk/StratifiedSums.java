package dsqlsim.risk;

import dsqlsim.random.Randomness;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.util.FastMath;

/**
 * Sums of weight x mean over strata, where weights are known and means by samples alone.
 *
 * <p>Two things make such a sum uncertain. What was seen varies: within each stratum its samples are weighted anew at random (the
 * Bayesian bootstrap). And something rare may not have been seen: one more sample is added for all strata together, as bad as can be
 * and where it weighs most. For a single stratum of yes and no that is the exact binomial interval of Clopper and Pearson, and for
 * nothing seen the rule of three. The lower bound counts only what each stratum can lose; see {@link #overestimate}.
 */
final class StratifiedSums {
    private static final int DRAWS = 2_000;
    private static final double TAIL = 0.025;
    /** Weights are sums in place of integrals, and exact to this share. */
    private static final double EXACT = 1e-3;

    /** A part of all that occurs. */
    static final class Stratum {
        private final double weight;
        private final List<double[]> samples;
        private final double[] worst;
        private final double[] guess;
        /** The number of samples that could have shown the worst outcome. */
        private final int completeSamples;

        /**
         * With all that is known of it.
         *
         * @param weight how often a year
         * @param samples figures of each sample; none if it was left out
         * @param worst the highest that each figure can be; the least is 0
         * @param guess the figures that count where there is no sample
         */
        Stratum(double weight, List<double[]> samples, double[] worst, double[] guess) {
            this(weight, samples, worst, guess, samples.size());
        }

        Stratum(double weight, List<double[]> samples, double[] worst, double[] guess, int completeSamples) {
            this.completeSamples = Math.max(1, completeSamples);
            this.weight = weight;
            this.samples = samples;
            this.worst = worst;
            this.guess = guess;
        }

        double weight() {
            return weight;
        }

        List<double[]> samples() {
            return samples;
        }

        double[] worst() {
            return worst;
        }

        double[] mean() {
            if (samples.isEmpty()) {
                return guess == null ? new double[worst.length] : guess;
            }
            double[] mean = new double[worst.length];
            for (double[] each : samples) {
                for (int f = 0; f < mean.length; f++) {
                    mean[f] += each[f] / samples.size();
                }
            }
            return mean;
        }
    }

    private final List<Stratum> strata;
    private final double[][] means;
    private final int figures;
    private final int seen;

    StratifiedSums(List<Stratum> strata) {
        this.strata = List.copyOf(strata);
        this.means = strata.stream().map(Stratum::mean).toArray(double[][]::new);
        this.figures = means[0].length;
        this.seen = strata.stream().mapToInt(each -> each.samples.size()).sum();
    }

    /** Every figure; {@code key} keys the random weights. */
    Estimate[] estimates(long key) {
        double[][] low = new double[figures][DRAWS];
        double[][] high = new double[figures][DRAWS];
        for (int draw = 0; draw < DRAWS; draw++) {
            draw(Randomness.key(key, draw), draw, low, high);
        }
        Estimate[] all = new Estimate[figures];
        for (int f = 0; f < figures; f++) {
            double mean = 0;
            for (int s = 0; s < means.length; s++) {
                mean += strata.get(s).weight * means[s][f];
            }
            Arrays.sort(low[f]);
            Arrays.sort(high[f]);
            double least = low[f][(int) (TAIL * DRAWS)];
            double most = high[f][DRAWS - 1 - (int) (TAIL * DRAWS)];
            all[f] = new Estimate(
                    mean, Math.max(0, Math.min(mean, least) * (1 - EXACT)), Math.max(mean, most) * (1 + EXACT));
        }
        return all;
    }

    private void draw(long key, int draw, double[][] low, double[][] high) {
        double unseenBad = unseen(Randomness.key(key, 1));
        double logChance = FastMath.log1p(-Randomness.uniform(Randomness.key(key, 2)));
        double[] worse = new double[figures];
        double[][] perSample = new double[figures][means.length];
        for (int s = 0; s < means.length; s++) {
            Stratum stratum = strata.get(s);
            int count = stratum.samples.size();
            double[] mean = count > 1 ? resampled(s, Randomness.key(key, 3L + s)) : means[s];
            double alone = Randomness.uniform(Randomness.key(key, 3L + s));
            for (int f = 0; f < figures; f++) {
                double up = stratum.weight * Math.max(0, stratum.worst[f] - mean[f]);
                double down = stratum.weight * mean[f];
                // Nothing is known of how a single sample varies, and nothing at all without one.
                high[f][draw] += down + (count == 0 ? up : count == 1 ? alone * up : 0);
                low[f][draw] += count == 0 ? 0 : count == 1 ? alone * down : down;
                worse[f] = count == 0 ? worse[f] : Math.max(worse[f], up / stratum.completeSamples);
                perSample[f][s] = count == 0 ? 0 : down / count;
            }
        }
        for (int f = 0; f < figures; f++) {
            high[f][draw] += seen * unseenBad * worse[f];
            low[f][draw] -= overestimate(perSample[f], logChance);
        }
    }

    /**
     * Returns the most by which harmless outcomes can lower a sum, if all samples missed them with a given probability. It maximizes the sum of
     * p x n x {@code perSample} over the strata, where the product of (1 - p)^n is that probability. The solution lowers the largest values of
     * {@code perSample} to a common level.
     */
    private double overestimate(double[] perSample, double logChance) {
        double level = 0;
        while (true) {
            double logs = logChance;
            double sum = 0;
            int samples = 0;
            for (int s = 0; s < perSample.length; s++) {
                if (perSample[s] > level) {
                    int count = strata.get(s).samples.size();
                    logs += count * FastMath.log(perSample[s]);
                    sum += count * perSample[s];
                    samples += count;
                }
            }
            double next = samples == 0 ? 0 : FastMath.exp(logs / samples);
            if (next <= level) {
                return sum - samples * level;
            }
            level = next;
        }
    }

    /** The share of all that one more sample would have: its law is Beta(1, n). */
    private double unseen(long key) {
        return seen == 0 ? 1 : -FastMath.expm1(FastMath.log1p(-Randomness.uniform(key)) / seen);
    }

    /** The means of a stratum with other weights of its samples; few samples vary less than what they are drawn from. */
    private double[] resampled(int s, long key) {
        List<double[]> samples = strata.get(s).samples;
        int count = samples.size();
        double[] weights = new double[count];
        double sum = 0;
        for (int i = 0; i < count; i++) {
            weights[i] = -FastMath.log(1 - Randomness.uniform(Randomness.key(key, i)));
            sum += weights[i];
        }
        double wider = Math.sqrt((count + 1.0) / (count - 1));
        double[] mean = new double[figures];
        for (int f = 0; f < figures; f++) {
            double other = 0;
            for (int i = 0; i < count; i++) {
                other += weights[i] / sum * samples.get(i)[f];
            }
            mean[f] = Math.max(0, Math.min(strata.get(s).worst[f], means[s][f] + wider * (other - means[s][f])));
        }
        return mean;
    }
}
