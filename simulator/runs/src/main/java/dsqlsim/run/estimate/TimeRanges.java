package dsqlsim.run.estimate;

import dsqlsim.metric.Measures;
import dsqlsim.random.Distribution;
import dsqlsim.report.MeasuredRange;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.TimeStatistic;
import java.util.Optional;
import java.util.stream.Stream;

/** Bounds a percentile or the mean of a series of times in the exact run. */
record TimeRanges(Scenario scenario, Measures measures, SampleGaps gaps) {
    /** A sample can contain a peak of the replication lag up to this quantile. */
    private static final double PEAK = 0.9999;

    /** {@code uncertain} is the share of the times that can be slow in only one of the two runs. */
    MeasuredRange range(MetricKey of, double uncertain) {
        double heartbeat =
                of.name() == MetricName.READ_WAIT ? scenario.settings().scale().heartbeatNanos() / 1e9 : 0;
        double slack =
                heartbeat + (of.statistic() == TimeStatistic.MEAN ? uncertain * longest(of) * MetricRanges.ERROR : 0);
        // A percentile jumps if the requests of an outage make up about as much as its tail.
        double factor = of.statistic() == TimeStatistic.P50
                ? MetricRanges.STEADY_ERROR
                : MetricRanges.ERROR * MetricRanges.ERROR;
        double tail = tail(of.statistic());
        double shift = uncertain / tail;
        double least = withTails(of, MetricRanges.ERROR + shift).least() / factor - slack;
        double most = withTails(of, 1 / MetricRanges.ERROR / factor - shift).most() * factor + slack;
        // One peak of a random lag can fill a sample, and the samples can miss every peak.
        return randomLag()
                .filter(lag -> gaps.skippedTime() && of.name() == MetricName.REPLICATION_LAG)
                .map(lag -> new MeasuredRange(
                        least - lag.quantile(PEAK) / 1e9, Math.max(most, lag.quantile(1 - tail) / 1e9 * factor)))
                .orElse(new MeasuredRange(least, most));
    }

    /** Returns the longest time in the series of a mean. Each uncertain time can be that long. */
    private double longest(MetricKey mean) {
        return measures.range(mean.named(mean.name(), TimeStatistic.MAX)).least();
    }

    private MeasuredRange withTails(MetricKey of, double factor) {
        return measures.withTails(factor).range(of);
    }

    /** Returns the share of the times above a percentile. A mean counts as p90. */
    private static double tail(TimeStatistic statistic) {
        return statistic == TimeStatistic.P50 ? 0.5 : statistic == TimeStatistic.P99 ? 0.01 : 0.1;
    }

    private Optional<Distribution> randomLag() {
        return Stream.of("aurora-global.lag", "active-active-lww.lag")
                .filter(each -> each.startsWith(scenario.topology().design().name() + "."))
                .map(scenario.settings()::distribution)
                .findFirst();
    }
}
