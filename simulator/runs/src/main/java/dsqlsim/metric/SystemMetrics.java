package dsqlsim.metric;

import dsqlsim.measure.counts.ClusterGrowth;
import dsqlsim.measure.counts.Tally;
import dsqlsim.metric.Metric.Argument;
import dsqlsim.metric.Metric.Restriction;
import dsqlsim.metric.Metric.Topic;
import dsqlsim.metric.Metric.Unit;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.txn.Incident;
import dsqlsim.txn.WaitKind;
import dsqlsim.vocabulary.MetricName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The metrics of the system itself: what its safety checks found, what nobody was told of, where it waits, what it costs. */
final class SystemMetrics {
    static final List<Metric> ALL = all();

    private SystemMetrics() {}

    private static List<Metric> all() {
        List<Metric> all = new ArrayList<>();
        all.add(Metric.of(
                        MetricName.VIOLATIONS,
                        Unit.COUNT,
                        "violated safety checks, except those that the scenario expects",
                        SystemMetrics::violations)
                .restrictedTo(Restriction.NONE));
        all.add(Metric.of(MetricName.SAFETY, Unit.VERDICT, "verdict of a safety check", part -> null)
                .by(Argument.CHECK)
                .restrictedTo(Restriction.NONE));
        for (Incident incident : Incident.values()) {
            Metric metric = Metric.of(MetricName.valueOf(incident.name()), Unit.COUNT, incident.meaning(), part ->
                            (double) part.recorder.incidents.count(incident.ordinal(), part.region(), part.phase))
                    .by(Argument.REGION);
            all.add(incident == Incident.LOST_UPDATES ? metric.compared("lost updates", Topic.ANOMALIES) : metric);
        }
        all.add(reads(MetricName.STALE_READS, Unit.COUNT, "reads that missed an earlier acknowledged commit", found ->
                        (double) anomalies(found, "stale-read"))
                .compared("stale reads", Topic.ANOMALIES));
        all.add(reads(
                MetricName.STALE_READ_RATE,
                Unit.SHARE,
                "stale reads / all reads",
                found -> perRead(found, "stale-read")));
        all.add(reads(
                MetricName.VERSIONS_BEHIND,
                Unit.RATIO,
                "mean number of acknowledged versions that a read missed",
                found -> perRead(found, "versions-missed")));
        all.add(Metric.of(
                        MetricName.CACHE_HIT_RATIO,
                        Unit.SHARE,
                        "cache hits / cache lookups, by endpoint",
                        part -> part.recorder.hitRatio(part.region(), part.phase))
                .by(Argument.REGION));
        all.addAll(waits(WaitKind.READ, "time that a read waits for storage to reach its snapshot"));
        all.addAll(waits(WaitKind.LOCK, "time that a statement waits for row locks"));
        all.addAll(waits(WaitKind.QUORUM, "time from a commit's append until a quorum has stored it"));
        all.addAll(waits(WaitKind.REPLICATION, "time from a commit to its arrival in another region"));
        all.addAll(waits(
                WaitKind.COMMIT, "time that a durable commit waits until its timestamp is in the past on every clock"));
        all.addAll(scaling());
        all.add(Metric.of(
                        MetricName.COST, Unit.MONEY, "estimated monthly cost at this load", part -> part.measures.cost)
                .restrictedTo(Restriction.NONE)
                .neutral()
                .compared("monthly cost", Topic.COST));
        return all;
    }

    private static List<Metric> scaling() {
        return List.of(
                growth(
                                MetricName.SHARDS,
                                Unit.COUNT,
                                "DSQL: shards at the end of the run",
                                growth -> growth.size().shards())
                        .neutral(),
                growth(
                                MetricName.PARTITIONS,
                                Unit.COUNT,
                                "DSQL: storage partitions at the end of the run",
                                growth -> growth.size().partitions())
                        .neutral(),
                growth(
                        MetricName.OVERLOAD_TIME,
                        Unit.DURATION,
                        "DSQL: time for which a shard or partition was saturated, or its queue drained",
                        ClusterGrowth::overloadSeconds),
                Metric.of(
                                MetricName.CATCH_UP,
                                Unit.DURATION,
                                "DSQL: longest time from the start of a load surge to the end of its overload",
                                part -> part.recorder.growth() == null
                                        ? null
                                        : part.recorder.growth().catchUp(part.faults()))
                        .restrictedTo(Restriction.FAULTS));
    }

    private static Metric growth(
            MetricName name, Unit unit, String description, ToDoubleFunction<ClusterGrowth> value) {
        Function<RunPart, Double> ofRun =
                part -> part.recorder.growth() == null ? null : (Double) value.applyAsDouble(part.recorder.growth());
        return Metric.of(name, unit, description, ofRun).restrictedTo(Restriction.NONE);
    }

    private static List<Metric> waits(WaitKind kind, String description) {
        return ClientMetrics.statistics(
                MetricName.valueOf(kind.label.toUpperCase(Locale.ROOT).replace('-', '_')),
                description,
                part -> part.recorder.waits.get(part.phase, kind, part.region()),
                kind.regional ? new Argument[] {Argument.REGION} : new Argument[0]);
    }

    private static Double violations(RunPart part) {
        return (double) part.measures.safety.stream()
                .filter(result -> result.verdict() == SafetyVerdict.VIOLATED && !result.expected())
                .count();
    }

    // ---- what the check of reads found

    private static Metric reads(MetricName name, Unit unit, String description, Function<SafetyResult, Double> value) {
        Function<RunPart, Double> ofRun =
                part -> part.measures.check("linearizable-reads").map(value).orElse(null);
        // The check discards old versions, so it can miss some that a very old read skipped.
        return Metric.of(name, unit, description, ofRun)
                .restrictedTo(Restriction.NONE)
                .countedByChecks()
                .bounded(part -> part.measures
                        .check("linearizable-reads")
                        .filter(found -> found.verdict() == SafetyVerdict.UNKNOWN
                                || (unit == Unit.RATIO && anomalies(found, "versions-missed-truncated") > 0))
                        .map(value)
                        .map(MeasuredRange::atLeast)
                        .orElse(null));
    }

    private static long anomalies(SafetyResult reads, String anomaly) {
        return reads.anomalies().getOrDefault(anomaly, 0L);
    }

    private static Double perRead(SafetyResult reads, String anomaly) {
        return Tally.share(anomalies(reads, anomaly), reads.examined());
    }
}
