package dsqlsim.answers;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * An oracle's answer for one metric, phase and scope.
 *
 * @param low the least stored figure; NaN if there must be none
 * @param proven a lower limit must be missed
 * @param possible a higher limit must not be missed
 */
record MetricAnswer(double low, double high, double proven, double possible, Certainty certainty) {
    enum Certainty {
        /** A limit above {@code possible} is met. */
        FINAL,
        /** Such a limit is met or unknown. */
        MAYBE_OPEN,
        /** Such a limit is unknown. */
        HANGING,
        /** A limit between {@code proven} and {@code possible} is unknown. */
        UNDECIDED,
        /** The figure can be absent. A limit below {@code proven} can then be unknown. */
        OPTIONAL,
        /** Every limit is unknown. */
        UNOBSERVED
    }

    static final MetricAnswer UNOBSERVED = new MetricAnswer(Double.NaN, Double.NaN, 0, 0, Certainty.UNOBSERVED);

    static MetricAnswer between(double low, double high) {
        return Double.isNaN(low) ? UNOBSERVED : new MetricAnswer(low, high, low, high, Certainty.FINAL);
    }

    static MetricAnswer ifPresent(double low, double high) {
        return new MetricAnswer(low, high, low, high, Certainty.OPTIONAL);
    }

    static MetricAnswer count(Stream<?> items) {
        return ratio(items.count(), 1);
    }

    static MetricAnswer ratio(long part, long whole) {
        return whole == 0 ? UNOBSERVED : between((double) part / whole, (double) part / whole);
    }

    /** Returns the answer for a statistic of durations in nanoseconds, with the ages of the unfinished ones. If one hangs, all may last for ever. */
    static MetricAnswer ofDurations(String statistic, List<Long> finished, List<Long> open, boolean hangs) {
        double value = statistic(statistic, finished.stream());
        double bound = statistic(statistic, Stream.concat(finished.stream(), open.stream()));
        if (Double.isNaN(bound)) {
            return UNOBSERVED;
        }
        double digits = statistic.startsWith("p") ? 1.001 : 1;
        double least = finished.isEmpty() ? bound : Math.max(value, bound);
        double most = hangs || finished.isEmpty()
                ? statistic(
                        statistic,
                        Stream.concat(finished.stream(), open.stream().map(_ -> Long.MAX_VALUE)))
                : least;
        boolean endless = most > Long.MAX_VALUE / 1e9 / (finished.size() + open.size() + 1);
        return endless
                ? new MetricAnswer(value, value * digits, least, least * digits, Certainty.HANGING)
                : new MetricAnswer(
                        value,
                        value * digits,
                        least,
                        most * digits,
                        most > 1.01 * least ? Certainty.UNDECIDED : Certainty.FINAL);
    }

    private static double statistic(String name, Stream<Long> nanos) {
        double[] sorted = nanos.mapToDouble(each -> each / 1e9).sorted().toArray();
        if (sorted.length == 0 || name.equals("mean")) {
            return Arrays.stream(sorted).average().orElse(Double.NaN);
        }
        int perMille = name.equals("max") ? 1000 : (int) Math.round(10 * Double.parseDouble(name.substring(1)));
        return sorted[(perMille * sorted.length + 999) / 1000 - 1];
    }

    /** Returns an answer that allows both this one and another. */
    MetricAnswer or(MetricAnswer other) {
        return equals(other)
                ? this
                : new MetricAnswer(
                        Math.min(low, other.low),
                        Math.max(high, other.high),
                        Math.min(proven, other.proven),
                        Math.max(possible, other.possible),
                        Certainty.MAYBE_OPEN);
    }
}
