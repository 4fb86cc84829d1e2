package dsqlsim.metric;

import dsqlsim.measure.counts.AbortBatches;
import dsqlsim.measure.counts.Latency;
import dsqlsim.measure.counts.Tally;
import dsqlsim.measure.outage.LatencyLimits;
import dsqlsim.metric.Metric.Argument;
import dsqlsim.metric.Metric.Topic;
import dsqlsim.metric.Metric.Unit;
import dsqlsim.report.MeasuredRange;
import dsqlsim.txn.Operation;
import dsqlsim.txn.Outcome;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.TimeStatistic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The metrics of what clients got: whether, how often tried, and how fast. */
final class ClientMetrics {
    static final List<Metric> ALL = all();

    private ClientMetrics() {}

    private static List<Metric> all() {
        List<Metric> all = new ArrayList<>(List.of(
                of(
                                MetricName.AVAILABILITY,
                                Unit.SHARE,
                                "success after retries: share of transactions that succeeded within their deadline",
                                Tally::availability)
                        .bounded(part -> part.tally().availabilityRange())
                        .sampled(BadSamples::ofAvailability)
                        .compared("success after retries", Topic.AVAILABILITY),
                Metric.of(
                                MetricName.AVAILABILITY_TIME,
                                Unit.SHARE,
                                "availability by time: share of time for which requests were served",
                                part -> part.recorder.clients.availabilityByTime(part.clients(), part.phase))
                        .bounded(part -> part.recorder.clients.availabilityByTimeRange(part.clients(), part.phase))
                        .by(Argument.REGION_OR_WORKLOAD)
                        .compared("availability by time", Topic.AVAILABILITY),
                Metric.of(
                                MetricName.ABORT_RATE,
                                Unit.SHARE,
                                "aborted attempts / (committed + aborted attempts); also of one transaction, as abort-rate(shop/payment)",
                                part -> aborts(part).rate())
                        .by(Argument.REGION_OR_WORKLOAD)
                        .sampled(BadSamples::ofAborts)
                        .compared("abort rate", Topic.CONFLICTS),
                Metric.of(
                                MetricName.ABORTS_ON,
                                Unit.COUNT,
                                "conflict and deadlock aborts blamed on the rows of a table and its indexes",
                                ClientMetrics::abortsOn)
                        .by(Argument.TABLE),
                of(
                                MetricName.ABORTED_OCC,
                                Unit.COUNT,
                                "attempts aborted by an optimistic concurrency conflict (SQLSTATE 40001)",
                                tally -> (double) (tally.count(Outcome.ABORTED_OCC_DATA)
                                        + tally.count(Outcome.ABORTED_OCC_CATALOG)))
                        .compared("conflicts aborted", Topic.CONFLICTS),
                of(
                                MetricName.ABORTED_DEADLOCK,
                                Unit.COUNT,
                                "attempts aborted to resolve a deadlock (SQLSTATE 40P01)",
                                tally -> (double) tally.count(Outcome.ABORTED_DEADLOCK))
                        .compared("deadlocks", Topic.CONFLICTS),
                of(MetricName.RETRY_AMPLIFICATION, Unit.RATIO, "attempts / transactions", Tally::retryAmplification),
                Metric.of(
                                MetricName.THROUGHPUT,
                                Unit.RATE,
                                "successful transactions per second",
                                part -> part.recorder.clients.throughput(part.clients(), part.phase))
                        .by(Argument.REGION_OR_WORKLOAD),
                of(MetricName.GAVE_UP, Unit.COUNT, "transactions that failed after all retries", tally ->
                                (double) tally.gaveUp)
                        .bounded(part -> withHangingRequests(part, part.tally().gaveUp))
                        .compared("failed transactions", Topic.FAILURES),
                of(
                                MetricName.UNKNOWN,
                                Unit.COUNT,
                                "attempts whose COMMIT was sent but whose outcome the client never learned",
                                tally -> (double) tally.count(Outcome.UNKNOWN))
                        .bounded(part -> withHangingRequests(part, part.tally().count(Outcome.UNKNOWN)))
                        .compared("unknown outcome", Topic.FAILURES),
                of(
                                MetricName.ABANDONED,
                                Unit.COUNT,
                                "commit attempts that the database abandoned and retried internally",
                                tally -> (double) tally.abandoned)
                        .neutral(),
                of(MetricName.DUPLICATES, Unit.COUNT, "transactions that took effect more than once", tally ->
                                (double) tally.duplicates)
                        .bounded(part -> part.recorder.clients.duplicates.isComplete()
                                ? null
                                : MeasuredRange.atLeast((double) part.tally().duplicates))));
        for (Operation operation : Operation.values()) {
            all.addAll(statistics(
                    MetricName.valueOf("LATENCY_" + operation.name()),
                    operation.label() + " latency at the client"
                            + (operation == Operation.COMMIT ? ", for transactions that write or lock" : ""),
                    part -> part.measures.inService
                            ? part.tally().inService()
                            : part.tally().latency(operation),
                    Argument.REGION_OR_WORKLOAD));
        }
        compare(all, "latency.read.p50", "read p50", Topic.READS);
        compare(all, "latency.commit.p50", "commit p50", Topic.COMMITS);
        compare(all, "latency.commit.p99", "commit p99", Topic.COMMITS);
        compare(all, "latency.transaction.p50", "transaction p50", Topic.TRANSACTIONS);
        compare(all, "latency.transaction.p99", "transaction p99", Topic.TRANSACTIONS);
        return all;
    }

    /** Returns the values of a count to which each request that hangs at the end can still add; null if none hangs. */
    private static MeasuredRange withHangingRequests(RunPart part, long count) {
        long hanging = part.tally().overdue + part.tally().undecided;
        return hanging == 0 ? null : new MeasuredRange((double) count, (double) (count + hanging));
    }

    static AbortBatches aborts(RunPart part) {
        String subject = part.argument(0);
        return subject != null && subject.contains("/")
                ? part.recorder.contention().aborts(subject, part.phase)
                : part.tally().aborts;
    }

    private static Double abortsOn(RunPart part) {
        String table = part.argument(0);
        return table == null
                ? null
                : (Double) (double) part.recorder.contention().abortsOn(table, part.phase);
    }

    private static Metric of(MetricName name, Unit unit, String description, Function<Tally, Double> value) {
        return Metric.of(name, unit, description, part -> value.apply(part.tally()))
                .by(Argument.REGION_OR_WORKLOAD);
    }

    private static void compare(List<Metric> all, String name, String title, Topic topic) {
        all.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow()
                .compared(title, topic);
    }

    /**
     * Returns the values that a statistic can have once the unfinished waits have ended; null if they leave it unchanged. If one of them
     * hangs, the younger ones can hang too.
     */
    private static MeasuredRange withOpenWaits(Latency series, String statistic, double tail) {
        Double finished = series.statistic(statistic, tail);
        Double soFar = series.withOpen().statistic(statistic, tail);
        if (finished == null) {
            return soFar == null ? null : MeasuredRange.atLeast(soFar);
        }
        double least = Math.max(finished, soFar);
        boolean raised = statistic.equals("max")
                ? least > finished
                : LatencyLimits.isLate((long) (finished * 1e9), (long) (least * 1e9));
        double most = switch (series.worstOpen()) {
            case ORDINARY -> least;
            case LONG -> raised ? Double.POSITIVE_INFINITY : least;
            case HANGING -> Math.max(least, series.withEndlessOpen(statistic, tail));
        };
        return most == finished ? null : new MeasuredRange(least, most);
    }

    /** The metrics of a series of times, one for each of its statistics. */
    static List<Metric> statistics(
            MetricName name, String description, Function<RunPart, Latency> series, Argument... arguments) {
        List<Metric> all = new ArrayList<>();
        for (TimeStatistic each : TimeStatistic.values()) {
            String statistic = each.label();
            Metric metric = Metric.ofTimes(
                            MetricKey.of(name, each),
                            description + ", " + statistic,
                            part -> series.apply(part).statistic(statistic, part.measures.tail))
                    .bounded(part -> withOpenWaits(series.apply(part), statistic, part.measures.tail))
                    .sampled((part, limit) -> BadSamples.ofPercentile(part, series.apply(part), statistic, limit))
                    .by(arguments);
            all.add(each.isExtreme() ? metric.neutral() : metric);
        }
        return all;
    }
}
