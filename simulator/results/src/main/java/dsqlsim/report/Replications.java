package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.text.Figures;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/**
 * Independent repetitions of the run; {@code scalars} is empty when there was only one.
 *
 * @param count the number of replications
 * @param scalars the distribution of each metric over the replications
 * @param worst for each fault that caused an outage, the longest one of all replications; left out if empty
 * @param settled by the id of a fault, the first run's states with the pooled abort rates of the first 10,000 runs; left out if empty
 * @param summary the status and the worst measures of all runs; null (and left out) for one run, and in older files
 */
public record Replications(
        @JsonProperty(required = true) int count,
        @JsonProperty(required = true) List<Scalar> scalars,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WorstRun> worst,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, SettledState> settled,
        @JsonInclude(JsonInclude.Include.NON_NULL) StudySummary summary) {
    /** So many values of each number are listed, so that a result of a million replications can still be opened. */
    public static final int SAMPLES_MAX = 10_000;

    /** A run without repetitions. */
    public static final Replications ONE = new Replications(1, List.of());

    public Replications {
        scalars = Frozen.list(scalars);
        worst = Frozen.list(worst);
        settled = Frozen.map(settled);
    }

    /** Replications without the details of the worst outages. */
    public Replications(int count, List<Scalar> scalars) {
        this(count, scalars, null, null, null);
    }

    /**
     * The longest outage of a fault in any replication.
     *
     * @param fault the id of the fault
     * @param seed the seed that reproduces that replication alone
     * @param rto the outage
     */
    public record WorstRun(
            @JsonProperty(required = true) String fault,
            @JsonProperty(required = true) long seed,
            @JsonProperty(required = true) FaultResult.RecoveryTime rto) {}

    /** Returns these replications with a summary, unless there is only one. */
    public Replications with(StudySummary all) {
        return count == 1 ? this : new Replications(count, scalars, worst, settled, all);
    }

    /** Adds the worst outages, the pooled states and the error of the abort rate. {@code estimate} is null for exact runs. */
    public Replications completed(List<WorstRun> outages, Map<String, SettledState> states, RunEstimate estimate) {
        List<Scalar> all = new ArrayList<>(scalars);
        if (summary != null) {
            all.replaceAll(
                    summary.with(new StudySummary.FirstRun(List.of(), List.of(), estimate, null, null, null))::widened);
        }
        return new Replications(count, all, outages, states, summary);
    }

    /** The figures in which the runs differ. */
    public List<Scalar> varied() {
        return scalars.stream()
                .filter(each ->
                        each.count() > 0 && (each.never() > 0 || !each.min().equals(each.max())))
                .toList();
    }

    /**
     * The distribution of one number over the replications of a run; statistics are null without a sample.
     *
     * @param name the name of the metric, such as {@code rto(us-east-1, write)}
     * @param unit {@code s}, {@code share}, {@code count}, {@code 1/s} or {@code USD}; null where it is not known
     * @param count replications in which it had a value
     * @param never the number of replications in which the measured time never ended; left out if there are none
     * @param mean the mean
     * @param sd the standard deviation
     * @param min the minimum
     * @param max the maximum
     * @param p50 the median
     * @param p90 the 90th percentile
     * @param p95 the 95th percentile
     * @param p99 the 99th percentile
     * @param interval 95 % confidence interval of the mean
     * @param values one per replication, in order; null where there was none, or where the measured time never ended. At most the first
     *     10,000 are listed, and the points of a sweep share that number
     */
    public record Scalar(
            @JsonProperty(required = true) String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String unit,
            @JsonProperty(required = true) int count,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int never,
            @JsonProperty(required = true) Double mean,
            @JsonProperty(required = true) Double sd,
            @JsonProperty(required = true) Double min,
            @JsonProperty(required = true) Double max,
            @JsonProperty(required = true) Double p50,
            @JsonProperty(required = true) Double p90,
            @JsonProperty(required = true) Double p95,
            @JsonProperty(required = true) Double p99,
            @JsonProperty(required = true) Interval interval,
            @JsonProperty(required = true) List<Double> values) {

        public Scalar {
            values = Frozen.samples(values);
        }

        /** Returns this distribution with another interval of its mean. */
        public Scalar within(Interval other) {
            return new Scalar(name, unit, count, never, mean, sd, min, max, p50, p90, p95, p99, other, values);
        }
    }

    /**
     * A confidence interval; its ends are null when there are too few samples for one.
     *
     * @param low the lower end
     * @param high the upper end
     */
    public record Interval(
            @JsonProperty(required = true) Double low,
            @JsonProperty(required = true) Double high) {
        /** {@code 2.9 s .. 4.1 s}; empty without an interval. */
        public String text(String unit) {
            return low == null ? "" : Figures.value(low, unit) + " .. " + Figures.value(high, unit);
        }
    }

    /** Numbers, one per replication, null where there was no sample: a hundred thousand replications have millions of them. */
    public static final class Samples extends AbstractList<Double> implements RandomAccess {
        private final double[] values;

        private Samples(double[] values) {
            this.values = values;
        }

        /** The first so many of these; a missing one is no finite number. */
        public static Samples of(double[] values, int count) {
            return new Samples(Arrays.copyOf(values, count));
        }

        /** These, where null is a missing one; what was reckoned without a number is refused, not taken for missing. */
        public static Samples of(List<Double> values) {
            if (values instanceof Samples samples) {
                return samples;
            }
            double[] plain = new double[values.size()];
            for (int i = 0; i < plain.length; i++) {
                Double value = values.get(i);
                if (value != null && !Double.isFinite(value)) {
                    throw new IllegalArgumentException(
                            value + " is not a valid number in a result; a metric without samples is null");
                }
                plain[i] = value == null ? Double.NaN : value;
            }
            return new Samples(plain);
        }

        @Override
        public Double get(int index) {
            double value = values[index];
            return Double.isFinite(value) ? (Double) value : null;
        }

        @Override
        public int size() {
            return values.length;
        }

        /** Those that are there, ascending. */
        public double[] sorted() {
            double[] present = Arrays.stream(values).filter(Double::isFinite).toArray();
            Arrays.sort(present);
            return present;
        }
    }
}
