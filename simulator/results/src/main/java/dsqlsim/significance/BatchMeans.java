package dsqlsim.significance;

import dsqlsim.report.RunInputs;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.report.Timeline.Heatmap;
import dsqlsim.report.Timeline.Series;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadTimelines;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.commons.math3.util.FastMath;

/**
 * One series of a run's timeline, in batches of equal length. Requests in a queue are slow together, so batches differ more than
 * independent requests would. That excess gives the error of a single run.
 */
final class BatchMeans {
    /** The logarithm of the transaction latency. */
    static final String LATENCY = "transaction-latency";

    /** The attempts that were aborted or failed. */
    static final String UNSUCCESSFUL = Series.ABORTED + "|" + Series.FAILED;

    /** The transactions that missed their deadline, including those that never ended. */
    static final String UNSERVED = Series.AVAILABILITY;

    private static final int BATCHES = 10;

    /** Batches whose arrivals differ by this many standard deviations show a planned change of load. */
    private static final double LOAD_CHANGE = 7;

    private final WorkloadTimelines timelines;
    private final RunResult run;
    private final String series;
    private final String metric;
    private final List<WorkloadResult> workloads;

    /** By a pattern and the name of a series. */
    private final Map<List<String>, Boolean> matches = new HashMap<>(); // Looked up, never iterated.

    /**
     * Selects a series.
     *
     * @param series a pattern for the names of rates in the timeline, or {@link #LATENCY}
     * @param metric its argument selects the workloads
     */
    BatchMeans(WorkloadTimelines timelines, String series, String metric) {
        this.timelines = timelines;
        this.run = timelines.run();
        this.series = series;
        this.metric = metric;
        this.workloads = workloads();
    }

    /** The weighted observations of one batch. */
    private static final class BatchSums {
        double weight;
        double sum;
        double squares;

        double mean() {
            return sum / weight;
        }

        double variance() {
            return Math.max(0, squares / weight - mean() * mean());
        }

        void add(double value, double times) {
            weight += times;
            sum += times * value;
            squares += times * value * value;
        }
    }

    /** Returns the mean of each batch after the warm-up, or its square root for a rate. An empty batch has null. */
    List<Double> means() {
        return Arrays.stream(
                        batches(series, workloads, run.run().warmup(), run.run().simulated()))
                .map(each -> each.weight == 0
                        ? null
                        : (Double) (series.equals(LATENCY) ? each.mean() : Math.sqrt(each.mean())))
                .toList();
    }

    /**
     * Returns the number of requests that are worth one independent sample; NaN if the run does not show it. Only steady periods count,
     * because an outage or a change of load is no chance.
     *
     * @param withBacklogs true to include the recovery before each period
     * @param lasting true to count a state that outlasts a batch, such as a collapse, as one event
     */
    double clusterSize(boolean withBacklogs, boolean lasting) {
        return clusterSize(this::steadyPeriods, withBacklogs, lasting);
    }

    /** Returns the same for the given starts and ends of each workload's periods. */
    double clusterSize(Function<WorkloadResult, List<double[]>> periods, boolean withBacklogs, boolean lasting) {
        double between = 0;
        double independent = 0;
        boolean known = false;
        for (WorkloadResult workload : workloads) {
            double previousEnd = run.run().warmup();
            for (double[] period : periods.apply(workload)) {
                double from = withBacklogs ? Math.min(previousEnd, period[0]) : period[0];
                previousEnd = period[1];
                List<BatchSums> batches = Arrays.stream(batches(series, List.of(workload), from, period[1]))
                        .filter(each -> each.weight > 0)
                        .toList();
                if (batches.size() < 2 || loadChanges(workload, period)) {
                    continue;
                }
                known = true;
                BatchSums means = new BatchSums();
                double squares = 0;
                for (BatchSums each : batches) {
                    means.add(each.mean(), each.weight);
                    squares += each.squares;
                }
                double centre = means.sum * means.mean();
                // Both terms estimate the variance of the period's sum. That of a Poisson count is the count.
                between += means.weight
                        * (means.squares - centre)
                        / (batches.size() - 1)
                        * (lasting ? persistence(batches, means.mean()) : 1);
                independent += series.equals(LATENCY) ? squares - centre : means.sum;
            }
        }

        return !known ? Double.NaN : independent < 1e-3 ? 1 : Math.max(1, between / independent / scale());
    }

    /**
     * Returns true if some period has twice the latency of another run, and the two distributions hardly overlap. That needs no
     * independent requests, so it also covers a short fault.
     */
    boolean hasSlowerPeriodThan(BatchMeans other) {
        // Most workloads have the same periods.
        return workloads.stream()
                .flatMap(each -> each.periods().stream())
                .map(each -> List.of(each.from(), each.to()))
                .distinct()
                .anyMatch(period -> {
                    BatchSums slow = latencies(period.get(0), period.get(1));
                    BatchSums fast = other.latencies(period.get(0), period.get(1));
                    return Math.min(slow.weight, fast.weight) >= BATCHES * scale()
                            && slow.mean() - fast.mean()
                                    > Math.max(FastMath.log(2), 3 * Math.sqrt(slow.variance() + fast.variance()));
                });
    }

    /** Uses the medians of commits for their own metrics, because unaffected reads can dominate the transaction latency. */
    private BatchSums latencies(double from, double to) {
        BatchSums all = new BatchSums();
        if (MetricKey.hasName(metric, MetricName.LATENCY_COMMIT)) {
            workloads.stream()
                    .flatMap(each -> timelines.series(each.name()).stream())
                    .filter(each -> each.name().equals("commit-latency-p50"))
                    .flatMap(each -> within(each.values(), run.timeline().bucket(), from, to).stream())
                    .filter(each -> each != null && each > 0)
                    .forEach(each -> all.add(FastMath.log(each), scale()));
            return all;
        }
        workloads.forEach(each -> fill(all, LATENCY, each.name(), from, to));
        return all;
    }

    /** Returns the factor by which the correlation of successive batches widens the variance, from von Neumann's ratio for an AR(1) series. */
    private static double persistence(List<BatchSums> batches, double mean) {
        double spread = 0;
        double steps = 0;
        for (int i = 0; i < batches.size(); i++) {
            double value = batches.get(i).mean();
            double step = value - batches.get(Math.max(0, i - 1)).mean();
            spread += (value - mean) * (value - mean);
            steps += step * step;
        }
        return steps == 0 ? 1 : Math.max(1, Math.min(BATCHES, 4 * spread / steps - 1));
    }

    /** Returns the workload or region that a metric names; the whole metric if it has no argument. */
    static String subjectOf(String metric) {
        return metric.replaceFirst("^[^(]*\\(([^,/)]*).*", "$1");
    }

    static boolean isClosedLoop(RunResult run, WorkloadResult workload) {
        RunInputs inputs = run.scenario().inputs();
        return inputs != null
                && inputs.workloads().stream()
                        .anyMatch(each -> each.name().equals(workload.name()) && each.closedLoop());
    }

    private List<WorkloadResult> workloads() {
        String subject = subjectOf(metric);
        List<WorkloadResult> named = run.workloads().stream()
                .filter(each -> subject.equals(each.name()) || subject.equals(each.region()))
                .toList();
        return named.isEmpty() ? run.workloads() : named;
    }

    /** Returns the start and the end of each period. An older result has only the time before its first fault. */
    private List<double[]> steadyPeriods(WorkloadResult workload) {
        return workload.periods().isEmpty()
                ? run.phases().stream()
                        .filter(each -> each.name().equals("before"))
                        .map(each -> new double[] {each.from(), each.to()})
                        .toList()
                : workload.periods().stream()
                        .filter(each -> each.status() == SettledStatus.SETTLED)
                        .map(each -> new double[] {each.from(), each.to()})
                        .toList();
    }

    /** The load of a closed loop follows the latency, so its changes are part of the noise. */
    private boolean loadChanges(WorkloadResult workload, double[] period) {
        double seconds = (period[1] - period[0]) / BATCHES;
        double[] roots = Arrays.stream(batches(Series.OFFERED, List.of(workload), period[0], period[1]))
                .filter(each -> each.weight > 0)
                .mapToDouble(each -> 2 * Math.sqrt(seconds * each.mean() / scale()))
                .toArray();
        Arrays.sort(roots);
        return !isClosedLoop(run, workload) && roots.length > 0 && roots[roots.length - 1] - roots[0] > LOAD_CHANGE;
    }

    double scale() {
        return run.run().estimate() == null ? 1 : run.run().estimate().scale();
    }

    private BatchSums[] batches(String name, List<WorkloadResult> selected, double from, double to) {
        BatchSums[] all = new BatchSums[BATCHES];
        for (int i = 0; i < BATCHES; i++) {
            all[i] = new BatchSums();
            for (WorkloadResult each : selected) {
                fill(
                        all[i],
                        name,
                        each.name(),
                        from + (to - from) * i / BATCHES,
                        from + (to - from) * (i + 1) / BATCHES);
            }
        }
        return all;
    }

    private void fill(BatchSums batch, String name, String workload, double from, double to) {
        double bucket = run.timeline().bucket();
        List<Double> offered = List.of();
        for (Series each : timelines.series(workload)) {
            List<Double> values = within(each.values(), bucket, from, to);
            offered = each.name().equals(Series.OFFERED) ? values : offered;
            int count = !matches.computeIfAbsent(
                            List.of(name, each.name()), key -> each.name().matches(name))
                    ? 0
                    : name.equals(UNSERVED) ? Math.min(offered.size(), values.size()) : values.size();
            for (int i = 0; i < count; i++) {
                Double value = values.get(i);
                batch.add(
                        value == null
                                ? 0
                                : name.equals(UNSERVED)
                                        ? (1 - value) * Objects.requireNonNullElse(offered.get(i), 0.0)
                                        : value,
                        bucket);
            }
        }
        for (Heatmap each : timelines.heatmaps(workload)) {
            if (each.name().equals(name)) {
                within(each.counts(), each.bucket(), from, to).forEach(column -> fill(batch, each, column));
            }
        }
    }

    private static void fill(BatchSums batch, Heatmap heatmap, List<Integer> column) {
        for (int row = 0; row < column.size(); row++) {
            if (column.get(row) > 0) {
                batch.add(FastMath.log(heatmap.bounds().get(row + 1)), column.get(row));
            }
        }
    }

    /** Returns the buckets that end within a period. */
    private static <T> List<T> within(List<T> buckets, double seconds, double from, double to) {
        int end = Math.min(buckets.size(), (int) (to / seconds + 1e-6));
        return buckets.subList(Math.min(end, (int) (from / seconds + 1e-6)), end);
    }
}
