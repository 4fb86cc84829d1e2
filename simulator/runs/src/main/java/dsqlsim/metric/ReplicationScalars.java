package dsqlsim.metric;

import dsqlsim.report.Replications;
import dsqlsim.report.Replications.Interval;
import dsqlsim.report.Replications.Samples;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/** Collects the scalars of independent replications, in the order of their number. */
public final class ReplicationScalars {
    private static final double BOTH_SIDES = 0.975;

    /** By name, the values of all replications so far, as {@link #scalar} takes them. */
    private final Map<String, double[]> columns = new LinkedHashMap<>();

    private int count;

    /** Adds the next replication. What is null in them never ended; a scalar that some lack is not known there. */
    public void add(Map<String, Double> scalars) {
        scalars.forEach((name, value) -> column(name)[count] = value == null ? Double.POSITIVE_INFINITY : value);
        count++;
    }

    /** Their distributions; of one replication there is nothing to tell. */
    public Replications result() {
        return count <= 1 ? Replications.ONE : new Replications(count, distributions());
    }

    /** The distribution of each scalar over some replications, also over one. */
    public static List<Scalar> of(List<Map<String, Double>> replications) {
        ReplicationScalars scalars = new ReplicationScalars();
        replications.forEach(scalars::add);
        return scalars.distributions();
    }

    private List<Scalar> distributions() {
        List<Scalar> all = new ArrayList<>();
        for (String name : List.copyOf(columns.keySet())) {
            all.add(scalar(name, Arrays.copyOf(column(name), count), Replications.SAMPLES_MAX));
        }
        return all;
    }

    /** Returns the values of a scalar, with room for the next replication. */
    private double[] column(String name) {
        double[] values = columns.getOrDefault(name, new double[0]);
        int known = values.length;
        if (known <= count) {
            values = Arrays.copyOf(values, 2 * count + 8);
            Arrays.fill(values, known, values.length, Double.NaN);
            columns.put(name, values);
        }
        return values;
    }

    /**
     * The distribution of one scalar.
     *
     * @param all one value per replication: infinite if it never ended, NaN if it is not known
     * @param told how many of them the result lists; the distribution is of all
     */
    public static Scalar scalar(String name, double[] all, int told) {
        Samples values = Samples.of(all, Math.min(all.length, told));
        double[] sorted = Samples.of(all, all.length).sorted();
        int never = (int) Arrays.stream(all).filter(Double::isInfinite).count();
        SummaryStatistics statistics = new SummaryStatistics();
        Arrays.stream(sorted).forEach(statistics::addValue);
        int n = sorted.length;
        String unit = MetricCatalog.unit(name);
        Interval none = new Interval(null, null);
        if (n == 0) {
            return new Scalar(name, unit, 0, never, null, null, null, null, null, null, null, null, none, values);
        }
        boolean noAborts = MetricKey.hasKind(name, MetricKind.ABORTS)
                && sorted[n - 1] == 0; // Their spread says nothing of the error.
        return new Scalar(
                name,
                unit,
                n,
                never,
                statistics.getMean(),
                n == 1 ? null : (Double) statistics.getStandardDeviation(),
                sorted[0],
                sorted[n - 1],
                quantile(sorted, 0.50),
                quantile(sorted, 0.90),
                quantile(sorted, 0.95),
                quantile(sorted, 0.99),
                noAborts ? none : possible(interval(statistics), unit, sorted[0]),
                values);
    }

    /** Cuts an interval to the values that a metric can have: none below 0 if no sample is, and no share above 1. */
    private static Interval possible(Interval interval, String unit, double leastSample) {
        if (interval.low() == null) {
            return interval;
        }
        return new Interval(
                leastSample < 0 ? interval.low() : Math.max(0, interval.low()),
                "share".equals(unit) ? Math.min(1, interval.high()) : interval.high());
    }

    /** The interval that holds the mean with 95 % confidence, by Student's t; none with fewer than two values. */
    public static Interval interval(SummaryStatistics statistics) {
        long n = statistics.getN();
        if (n < 2) {
            return new Interval(null, null);
        }
        double t = new TDistribution(null, n - 1).inverseCumulativeProbability(BOTH_SIDES);
        double half = t * statistics.getStandardDeviation() / Math.sqrt((double) n);
        return new Interval(statistics.getMean() - half, statistics.getMean() + half);
    }

    /** The smallest value that at least this share of all does not exceed. */
    private static double quantile(double[] sorted, double share) {
        return sorted[(int) Math.ceil(share * sorted.length) - 1];
    }
}
