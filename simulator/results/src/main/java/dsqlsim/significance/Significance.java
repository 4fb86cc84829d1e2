package dsqlsim.significance;

import dsqlsim.report.ParameterEffect;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.RunStatus;
import dsqlsim.report.SampledRuns;
import dsqlsim.report.StudySummary;
import dsqlsim.report.Timeline.Series;
import dsqlsim.report.WorkloadPeriod;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.TimeStatistic;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a metric differs between two series of runs by more than chance. Every study uses this test.
 *
 * <p>Either of two kinds of evidence suffices. A t test uses the spread between three or more runs. The error within a run, from
 * {@link BatchMeans}, also covers single runs. It counts only if all runs agree on the direction.
 *
 * @param paired true if runs with the same number draw the same timers
 * @param strict true if many metrics of different requests are compared at once
 * @param drift the share by which random phases can change the length of an outage
 */
public record Significance(SampledRuns a, SampledRuns b, boolean paired, boolean strict, double drift) {
    /** The one-sided level of a strict t test. Sixty metrics then give a false regression in at most 3 of 100 comparisons. */
    private static final double LEVEL = 0.0005;

    /** The one-sided level of a t test that only confirms other evidence. */
    private static final double CONFIRMING_LEVEL = 0.05;

    /** A stall below this length is an outage with some requests, and none with others. */
    static final double UNNOTICED_SECONDS = 2;

    /** Waiting for a heartbeat or a timeout moves the ends of a short outage by up to this much. */
    private static final double JITTER_SECONDS = 0.5;

    private static final List<String> QUANTILES = List.of("p50", "p90", "p99", "p99.9", "max");
    private static final double[] RANKS = {0.5, 0.9, 0.99, 0.999, 1};

    /** Compares two points of a study, which share their seeds. */
    public Significance(SampledRuns a, SampledRuns b) {
        this(a, b, true, false, 0);
    }

    /** Returns 1 if a metric is measurably higher in b, -1 if it is lower, and otherwise 0. */
    public int trend(String metric) {
        boolean proven = metric.equals("rto")
                && a.scalar(StudySummary.DOWNTIME) != null
                && b.scalar(StudySummary.DOWNTIME) != null;
        String name = proven ? StudySummary.DOWNTIME : metric;
        if (a.scalar(name) == null || b.scalar(name) == null) {
            return 0;
        }
        return rises(name) ? 1 : new Significance(b, a, paired, strict, drift).rises(name) ? -1 : 0;
    }

    /** Returns some metrics, followed by those that their tests read. */
    public static List<String> inputs(List<String> metrics) {
        List<String> all = new ArrayList<>(metrics);
        for (String metric : metrics) {
            MetricKey.parse(metric)
                    .filter(key -> key.statistic() != null)
                    .ifPresent(key -> Stream.of(TimeStatistic.values())
                            .forEach(each -> all.add(key.named(key.name(), each).text())));
            all.add(throughputOf(metric));
        }
        return all;
    }

    /** Returns the name of the throughput of a metric's workload or region. */
    private static String throughputOf(String metric) {
        return "throughput" + (metric.contains("/") ? "" : metric.replaceAll("^[^( ]*| during .*", ""));
    }

    /** Returns true if independent requests would show a change that the noise of these runs can explain. */
    public boolean isTooNoisy(String metric) {
        Significance rising = b.mean(metric) > a.mean(metric) ? this : new Significance(b, a, paired, strict, drift);
        return seriesOf(metric) != null
                && trend(metric) == 0
                && new Significance(rising.a, rising.b, paired, false, drift).exceedsError(metric, 1)
                && !rising.exceedsNoise(metric);
    }

    private boolean rises(String name) {
        // The requests that an open outage stalls never finish, so the tail of a latency lacks them.
        boolean tail = MetricKey.parse(name)
                .filter(key -> key.statistic() != null
                        && key.statistic() != TimeStatistic.P50
                        && key.period().isWhole())
                .isPresent();
        if (tail && mean(open(a.scalar("rto"))) == 1 && !b.isOpen("rto")) {
            return false;
        }
        boolean downtime = name.equals(StudySummary.DOWNTIME);
        List<Double> openA = open(a.scalar(downtime ? "rto" : name));
        List<Double> openB = open(b.scalar(downtime ? "rto" : name));
        double level = level(downtime);
        boolean newlyOpen = !a.isOpen(name) && openB.contains(1.0);
        boolean unknown = a.isOpen(name) && !openA.contains(1.0);
        if ((newlyOpen && (paired || !openB.contains(0.0))) || (!unknown && passesTest(openA, openB, level))) {
            return true;
        }
        // Lower bounds can only be compared with a series that has at least as many.
        boolean comparable = name.equals(StudySummary.DATA_AT_RISK)
                ? b.isOpen(name)
                : openA.contains(1.0) && openA.contains(0.0) && mean(openA) <= mean(openB);
        List<Double> low = a.scalar(name).values();
        List<Double> high = b.scalar(name).values();
        return (!a.isOpen(name) || comparable)
                && b.mean(name) > a.mean(name)
                && ((agree(low, high) && exceedsNoise(name)) || passesTest(low, high, level));
    }

    private double level(boolean downtime) {
        return LEVEL * (strict ? 1 : 10) * (downtime ? 5 : 1);
    }

    /** Applies the t test to a downtime that is no metric. */
    boolean downtimeRises(List<Double> low, List<Double> high) {
        return passesTest(low, high, level(true));
    }

    private static List<Double> open(Scalar of) {
        return of == null
                ? List.of()
                : of.values().stream()
                        .map(each -> each == null && of.never() > 0 ? 1.0 : 0.0)
                        .toList();
    }

    // ---- the spread between runs

    private boolean agree(List<Double> low, List<Double> high) {
        return paired ? statistics(differences(low, high)).getMin() > 0 : liesAbove(high, low);
    }

    private static boolean liesAbove(List<Double> high, List<Double> low) {
        return statistics(high).getMin() > statistics(low).getMax();
    }

    private boolean passesTest(List<Double> low, List<Double> high, double level) {
        return (paired ? pValue(differences(low, high)) : pValue(statistics(low), statistics(high))) < level;
    }

    /** Returns the one-sided p-value of a positive mean difference; 1 for fewer than three differences. */
    public static double pValue(List<Double> differences) {
        return pValue(statistics(List.of(0.0, 0.0, 0.0)), statistics(differences));
    }

    private static double pValue(SummaryStatistics x, SummaryStatistics y) {
        if (x.getN() < 3 || y.getN() < 3 || y.getMean() <= x.getMean()) {
            return 1;
        }
        double u = x.getVariance() / x.getN();
        double v = y.getVariance() / y.getN();
        double freedom = (u + v) * (u + v) / (u * u / (x.getN() - 1) + v * v / (y.getN() - 1));
        double t = (y.getMean() - x.getMean()) / Math.sqrt(u + v);
        return u + v == 0 ? 0 : new TDistribution(null, freedom).cumulativeProbability(-t);
    }

    /** Returns the second value minus the first, for each run that has both. */
    public static List<Double> differences(List<Double> first, List<Double> second) {
        return IntStream.range(0, Math.min(first.size(), second.size()))
                .filter(run -> first.get(run) != null && second.get(run) != null)
                .mapToObj(run -> second.get(run) - first.get(run))
                .toList();
    }

    /** Returns the statistics of the values that are not null. */
    public static SummaryStatistics statistics(List<Double> values) {
        SummaryStatistics statistics = new SummaryStatistics();
        values.stream().filter(Objects::nonNull).forEach(statistics::addValue);
        return statistics;
    }

    private static double mean(List<Double> values) {
        return statistics(values).getMean();
    }

    // ---- the error within a run

    /** Returns the series of the timeline that shows a metric's noise; null for a metric of single events, and for one of a later version. */
    private static @Nullable String seriesOf(String metric) {
        return MetricKey.parse(metric)
                .map(key -> switch (key.kind()) {
                    case LATENCY, INTERNAL_WAIT -> BatchMeans.LATENCY;
                    case ABORTS ->
                        key.name() == MetricName.RETRY_AMPLIFICATION ? BatchMeans.UNSUCCESSFUL : Series.ABORTED;
                    case ANOMALIES -> key.name() == MetricName.CONFLICTS ? Series.ABORTED : null;
                    case AVAILABILITY -> BatchMeans.UNSERVED;
                    case UNCERTAIN_COMMITS -> key.name() == MetricName.UNKNOWN ? BatchMeans.UNSUCCESSFUL : null;
                    case THROUGHPUT, COST -> key.name() == MetricName.CACHE_HIT_RATIO ? null : Series.COMMITTED;
                    case DOWNTIME, RECOVERY_STEP, DATA_LOSS, CLUSTER_SIZE, EVENTS, SAFETY -> null;
                })
                .orElse(null);
    }

    private boolean exceedsNoise(String name) {
        String series = seriesOf(name);
        boolean ifIndependent = exceedsError(name, 1);
        if (series == null || !ifIndependent) {
            return ifIndependent;
        }
        // The first run can be a quiet one, so further runs must confirm it. The points of a sweep keep no timeline.
        boolean hasTimelines = a.first() != null && b.first() != null;
        boolean confirmed = Math.min(a.scalar(name).count(), b.scalar(name).count()) < 3
                || (hasTimelines && !strict)
                || passesTest(a.scalar(name).values(), b.scalar(name).values(), CONFIRMING_LEVEL / (paired ? 1 : 5));
        if (!confirmed || !hasTimelines) {
            return confirmed && exceedsError(name, clusterWithoutTimeline(series, name));
        }
        BatchMeans low = new BatchMeans(a.timelines(), series, name);
        BatchMeans high = new BatchMeans(b.timelines(), series, name);
        boolean sameSeed = a.first().run().seed() == b.first().run().seed();
        // With other requests, the backlog of an outage is a single sample of the tail.
        boolean tail = strict && series.equals(BatchMeans.LATENCY) && !name.contains(".p50");
        double inLow = low.clusterSize(tail, !sameSeed);
        double inHigh = high.clusterSize(tail, !sameSeed);
        // Requests that wait at the same time share a cause. Little's law gives their number.
        double waiting = tail ? b.mean("throughput") * b.mean(name) / weight() : 1;
        // With the same requests, noise that only one run has is an effect of the change.
        double cluster = strict ? Math.max(Math.max(inLow, inHigh), waiting) : Math.min(inLow, inHigh);
        if (Double.isNaN(cluster) ? sameSeed : exceedsError(name, cluster)) {
            return true;
        }
        // A slowdown adds noise of its own, which must not hide it.
        if (series.equals(BatchMeans.LATENCY)
                && (high.hasSlowerPeriodThan(low)
                        || (!low.means().contains(null) && liesAbove(high.means(), low.means())))) {
            return true;
        }
        // A growing queue is one large cluster, but its batches are consistently worse.
        List<Double> rises = MetricKey.hasName(name, MetricName.AVAILABILITY)
                        || MetricKey.hasName(name, MetricName.AVAILABILITY_TIME)
                ? differences(high.means(), low.means())
                : differences(low.means(), high.means());
        return pValue(rises) < LEVEL * (strict ? 0.1 : 10);
    }

    /** Returns the cluster size from the intervals of the abort rate, or for a latency the number of requests that wait at once. */
    private double clusterWithoutTimeline(String series, String name) {
        if (!series.equals(Series.ABORTED)) {
            return series.equals(BatchMeans.LATENCY) ? Math.max(1, a.mean("throughput") * a.mean(name) / weight()) : 1;
        }
        return a.summary().details().states().stream()
                .flatMap(each -> each.periods().stream())
                .map(WorkloadPeriod::figures)
                .filter(each -> each.effectiveAttempts() != null)
                .mapToDouble(each -> each.attempts() / each.effectiveAttempts())
                .reduce(1, Math::max);
    }

    /** Tests a rise against the sampling error, with one independent sample per {@code cluster} requests. */
    private boolean exceedsError(String name, double cluster) {
        double low = a.mean(name);
        double high = b.mean(name);
        double sample = sample(name) / cluster;
        MetricKey key = MetricKey.parse(name).orElse(null);
        if (key == null) {
            return risesByUnit(name, cluster);
        }
        return switch (key.kind()) {
            case LATENCY, INTERNAL_WAIT ->
                a.scalar(key.named(key.name(), TimeStatistic.MAX).text()) != null
                        && latencyRises(
                                key.name().label(),
                                key.statistic().label(),
                                key.text().substring(key.label().length()),
                                cluster);
            case SAFETY, CLUSTER_SIZE -> true;
            case COST -> countRises(sample, sample * high / Math.max(low, 0.01), 0);
            case DATA_LOSS -> lossRises(key.name(), name, low, high);
            // Connections are rare, so they can miss an outage altogether.
            case DOWNTIME -> timeRises(key.arguments().contains("connect") ? Math.max(low, a.mean("rto")) : low, high);
            case AVAILABILITY, ABORTS, THROUGHPUT, ANOMALIES -> requestsRise(key.name(), name, cluster);
            case RECOVERY_STEP, UNCERTAIN_COMMITS, EVENTS -> risesByUnit(name, cluster);
        };
    }

    private boolean lossRises(MetricName metric, String name, double low, double high) {
        String risk = StudySummary.DATA_AT_RISK;
        if (metric == MetricName.DATA_AT_RISK) {
            return high > b.mean("rpo") ? high > 1.02 * low : low == 0 || timeRises(low, high);
        }
        // The commits that one run loses are a random sample of the data at risk. A long span has many.
        return isFirstLoss(name)
                || (metric == MetricName.RPO
                        ? high > a.mean(risk) && timeRises(a.mean(risk), high)
                        : (a.mean("rpo") > UNNOTICED_SECONDS || exceedsError("rpo", 1))
                                && countRises(low, high, drift));
    }

    /** Turns a share or a rate into the count of requests behind it. */
    private boolean requestsRise(MetricName metric, String name, double cluster) {
        double low = a.mean(name);
        double high = b.mean(name);
        double sample = sample(name) / cluster;
        return switch (metric) {
            case AVAILABILITY -> {
                // The sample includes aborts, and lacks the transactions that failed.
                double offered = sample * (1 - a.mean("abort-rate")) / Math.max(low, 0.01);
                yield countRises((1 - high) * offered, (1 - low) * offered, 2 * drift);
            }
            case AVAILABILITY_TIME, CACHE_HIT_RATIO -> countRises((1 - high) * sample, (1 - low) * sample, 2 * drift);
            case ABORT_RATE, STALE_READ_RATE, VERSIONS_BEHIND -> countRises(low * sample, high * sample, drift);
            case RETRY_AMPLIFICATION ->
                countRises((low - 1) * sample / retries(), (high - 1) * sample / retries(), drift);
            case THROUGHPUT ->
                countRises(sample, sample * high / Math.max(low, 1e-9), drift * (1 - b.mean("availability-time")));
            default -> risesByUnit(name, cluster);
        };
    }

    private boolean risesByUnit(String name, double cluster) {
        return "s".equals(a.scalar(name).unit())
                ? timeRises(a.mean(name), b.mean(name))
                : countRises(a.mean(name) / weight() / cluster, b.mean(name) / weight() / cluster, 2 * drift);
    }

    private boolean isFirstLoss(String name) {
        String risk = StudySummary.DATA_AT_RISK + name.replaceFirst("^\\S*", "");
        return a.mean(name) == 0 && (a.scalar(risk) == null ? b.mean(risk) <= b.mean("rpo") : a.mean(risk) == 0);
    }

    /** Returns the real events that one simulated event stands for. It is above 1 for an estimate. */
    private double weight() {
        return Math.max(a.summary().scale(), b.summary().scale());
    }

    /** Returns the failed attempts per affected transaction, which occur together. */
    private double retries() {
        return b.first() == null
                ? 1
                : b.first().workloads().stream()
                        .flatMap(each -> each.errors().stream())
                        .mapToDouble(each -> each.attempts() / Math.max(1.0, (double) each.transactions()))
                        .max()
                        .orElse(1);
    }

    /** Returns the simulated attempts of one run, in the workload, transaction and phase that a metric names. */
    private double sample(String name) {
        double own = a.mean(throughputOf(name));
        return Math.max(
                1,
                Math.min(a.summary().sample(name), b.summary().sample(name))
                        * (own > 0 ? own / a.mean("throughput") : 1));
    }

    /** Returns the standard errors that the means must lie apart, in units of one run's error. */
    private double errors() {
        return (strict ? 4.5 : 3)
                / Math.sqrt(Math.min(a.summary().runs(), b.summary().runs()));
    }

    /** The square root of a Poisson count has the variance 1/4. */
    private boolean countRises(double low, double high, double share) {
        return Math.sqrt(2 * high) - Math.sqrt(2 * Math.max(0, low) * (1 + share)) > errors();
    }

    /** Only requests show the ends of an outage, so the gaps between them are part of its error. */
    boolean timeRises(double low, double high) {
        double rate = Math.max(a.mean("throughput"), b.mean("throughput"));
        double gaps = rate == 0 ? 0 : errors() * weight() / rate;
        return high > gaps + (low == 0 ? UNNOTICED_SECONDS : low * (1 + drift) + Math.min(JITTER_SECONDS, low));
    }

    private boolean latencyRises(String series, String statistic, String scope, double cluster) {
        double[] low = QUANTILES.stream()
                .mapToDouble(each -> a.mean(series + "." + each + scope))
                .toArray();
        double[] high = QUANTILES.stream()
                .mapToDouble(each -> b.mean(series + "." + each + scope))
                .toArray();
        LatencyStats wait = a.first() == null ? null : a.first().waits().get(series);
        double count =
                Math.min(sample(series + scope), wait == null ? Double.MAX_VALUE : wait.count() / weight()) / cluster;
        double error = errors() / Math.sqrt(Math.max(1, count));
        String name = series + "." + statistic + scope;
        String mean = series + ".mean" + scope;
        // The number and the delay of stalled requests both grow with an outage.
        double stalls = high[4] > JITTER_SECONDS ? (1 + drift) * (1 + drift) : 1;
        boolean meanRises = b.mean(mean) - stalls * a.mean(mean) > error * Math.sqrt(variance(low) + variance(high));
        int at = QUANTILES.indexOf(statistic);
        if (at < 0 || at > 2) {
            return meanRises;
        }
        double ranks = error * Math.sqrt(RANKS[at] * (1 - RANKS[at]) / 2);
        double ceiling = quantile(low, RANKS[at] + ranks) * (b.mean(name) > JITTER_SECONDS ? stalls : 1);
        // A percentile between two modes jumps by chance. It must therefore pass a neighbour, or move the mean.
        boolean passes = (high[at] > 1.05 * low[at + 1] && tailRises(count, at))
                || (at > 0 && high[at - 1] > 1.05 * low[at] && tailRises(count, at - 1));
        boolean shifted = at == 0 && passes && high[0] < JITTER_SECONDS; // The median lies above the former p90.
        return shifted || (quantile(high, RANKS[at] - ranks) > ceiling && (passes || meanRises));
    }

    /** Returns true if the sample can tell the share above a percentile from that above the next one. */
    private boolean tailRises(double count, int at) {
        return countRises(count * (1 - RANKS[at + 1]), count * (1 - RANKS[at]), 0);
    }

    /** Interpolates between the known percentiles. */
    private static double quantile(double[] values, double rank) {
        for (int i = 0; i < RANKS.length; i++) {
            if (rank <= RANKS[i]) {
                double slope = i == 0 ? values[0] : (values[i] - values[i - 1]) / (RANKS[i] - RANKS[i - 1]);
                return values[i] - slope * (RANKS[i] - rank);
            }
        }
        return values[RANKS.length - 1];
    }

    /** Estimates the variance around the median from the upper percentiles. The lower half is taken as wide as a quarter of the median. */
    private static double variance(double[] values) {
        double sum = values[0] * values[0] / 32;
        for (int i = 1; i < RANKS.length; i++) {
            double distance = (values[i] + values[i - 1]) / 2 - values[0];
            sum += (RANKS[i] - RANKS[i - 1]) * distance * distance;
        }
        return sum;
    }

    public ParameterEffect effectOn(String metric) {
        String name = metric.equals("rpo") ? StudySummary.DATA_AT_RISK : metric;
        StudySummary end = b().summary();
        double change = trend(name) * Math.abs(b().mean(name) - a().mean(name));
        RunStatus status = end.status() == a().summary().status() ? null : end.status();
        boolean lowerBound = b().isOpen(name) && b().shown(name).never() == 0 && b().mean(name) != 0;
        return new ParameterEffect(change, b().text(name), end.runs(), status, lowerBound, b().isAbsent(name));
    }
}
