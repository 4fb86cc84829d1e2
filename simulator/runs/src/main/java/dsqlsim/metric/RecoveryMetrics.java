package dsqlsim.metric;

import dsqlsim.collect.TimedList;
import dsqlsim.measure.counts.LeaderChanges;
import dsqlsim.measure.counts.NotedEvents.Mark;
import dsqlsim.measure.counts.Phases;
import dsqlsim.measure.downtime.FaultRecovery;
import dsqlsim.measure.downtime.RecoveryTimes;
import dsqlsim.measure.loss.DurabilityAudit;
import dsqlsim.measure.loss.Loss;
import dsqlsim.measure.outage.SeriesId;
import dsqlsim.metric.Metric.Argument;
import dsqlsim.metric.Metric.Restriction;
import dsqlsim.metric.Metric.Topic;
import dsqlsim.metric.Metric.Unit;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.MeasuredRange;
import dsqlsim.txn.RestoredCluster.Damage;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.MetricName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The metrics of faults: data loss, downtime, and the steps of a recovery. */
final class RecoveryMetrics {
    static final List<Metric> ALL = List.of(
            Metric.of(
                            MetricName.RPO,
                            Unit.DURATION,
                            "time span of the acknowledged commits that a fault lost, left unavailable or caused to be overwritten",
                            part -> losses(part).stream()
                                    .mapToDouble(Loss::rpoSeconds)
                                    .max()
                                    .orElse(0))
                    .restrictedTo(Restriction.FAULTS)
                    .compared("RPO", Topic.LOSS),
            commits(MetricName.LOST, "acknowledged commits that no surviving component holds", Loss::count)
                    .compared("commits lost", Topic.LOSS),
            commits(
                    MetricName.UNAVAILABLE,
                    "acknowledged commits that only a failed component holds when the run ends",
                    Loss::stillUnavailable),
            commits(
                    MetricName.OVERWRITTEN,
                    "acknowledged writes that were overwritten because a fault delayed replication",
                    Loss::overwrittenCount),
            Metric.of(
                            MetricName.RTO,
                            Unit.DURATION,
                            "downtime of the worst fault, or of overlapping faults, for any workload of a client region",
                            RecoveryMetrics::rto)
                    .bounded(part -> unconfirmed(part, true, rto(part)))
                    .by(Argument.REGION, Argument.OPERATION)
                    .restrictedTo(Restriction.FAULTS)
                    .compared("RTO", Topic.RECOVERY),
            Metric.of(
                            MetricName.ENDPOINT_RTO,
                            Unit.DURATION,
                            "downtime that a fault caused at a region's endpoint",
                            RecoveryMetrics::endpointRto)
                    .bounded(part -> unconfirmed(part, false, endpointRto(part)))
                    .by(Argument.REGION, Argument.OPERATION)
                    .restrictedTo(Restriction.FAULTS),
            Metric.of(
                            MetricName.FAILOVER_GAP,
                            Unit.DURATION,
                            "time from the loss of a leader to its successor's first new commit",
                            part -> longest(part, LeaderChanges.Change::failoverGap))
                    .bounded(
                            part -> openGap(part, LeaderChanges.Change::failoverGap, change -> change.openFailoverGap)),
            Metric.of(
                            MetricName.LEADER_GAP,
                            Unit.DURATION,
                            "time from the loss of a leader to the election of its successor",
                            part -> longest(part, LeaderChanges.Change::leaderGap))
                    .bounded(part -> openGap(part, LeaderChanges.Change::leaderGap, change -> change.openLeaderGap))
                    .neutral(),
            Metric.of(
                            MetricName.TIME_TO,
                            Unit.DURATION,
                            "time from the start of a fault to the first event of a type",
                            part -> timeTo(part, part.argument(0)))
                    .by(Argument.EVENT)
                    .restrictedTo(Restriction.FAULTS)
                    .neutral(),
            Metric.of(
                            MetricName.EVENTS,
                            Unit.COUNT,
                            "number of events of a type",
                            part -> events(part, part.argument(0)))
                    .bounded(part -> part.recorder.marks.isTruncated(part.argument(0))
                            ? MeasuredRange.atLeast(events(part, part.argument(0)))
                            : null)
                    .by(Argument.EVENT)
                    .neutral(),
            Metric.of(
                            MetricName.ELECTION_TERMS,
                            Unit.COUNT,
                            "election terms needed to replace a leader; more than 1 means a split vote",
                            part -> longest(part, LeaderChanges.Change::terms))
                    .neutral());

    private RecoveryMetrics() {}

    private static Metric commits(MetricName name, String description, ToLongFunction<Loss> count) {
        return Metric.of(name, Unit.COUNT, description, part ->
                        (double) losses(part).stream().mapToLong(count).sum())
                .restrictedTo(Restriction.FAULTS);
    }

    private static List<Loss> losses(RunPart part) {
        DurabilityAudit audit = part.recorder.audit;
        return part.whole() ? audit.losses() : List.of(audit.loss(part.fault()));
    }

    /** Null if a recovery time that is asked for is unknown, unless another one is infinite. */
    private static Double rto(RunPart part) {
        Double worst = worst(part, times -> times.ofRegions);
        for (int fault : part.faults()) {
            for (SeriesId series : recovery(part, fault).times().undetermined) {
                if (isAsked(part, part.recorder.plan.regions().get(series.place()), series.operation())) {
                    return worst != null && worst.isInfinite() ? worst : null;
                }
            }
        }
        return worst;
    }

    /** A metric of the whole run covers the outages that the run had. During one fault, it covers that fault's own figures. */
    private static FaultRecovery recovery(RunPart part, int fault) {
        return part.whole()
                ? part.recorder.recoveries().observed(fault)
                : part.recorder.recoveries().of(fault);
    }

    private static Double endpointRto(RunPart part) {
        return worst(part, times -> times.ofEndpoints);
    }

    /** Returns a lower bound if a longer run could add to a downtime; otherwise null. An unrestored mistake has no end. */
    private static MeasuredRange unconfirmed(RunPart part, boolean ofClients, Double seconds) {
        Predicate<SeriesId> asked = asked(part, ofClients);
        boolean open = false;
        boolean endless = seconds != null && seconds.isInfinite();
        double least = seconds == null || endless ? 0 : seconds;
        for (int fault : part.faults()) {
            RecoveryTimes times = recovery(part, fault).times();
            if (times.unconfirmed.stream().anyMatch(asked)) {
                if (endless && part.recorder.audit.loss(fault).damage() == Damage.LASTING) {
                    return MeasuredRange.exactly(Double.POSITIVE_INFINITY);
                }
                open = true;
            }
            least = Math.max(least, times.leastSeconds(asked));
        }
        return open ? MeasuredRange.atLeast(least) : null;
    }

    /** Judges the asked series of each fault as an objective does. A fault that met none of them is left out. */
    static List<JudgedDowntime> against(RunPart part, boolean ofClients, long limitNanos) {
        List<JudgedDowntime> all = new ArrayList<>();
        for (int fault : part.faults()) {
            FaultRecovery judged = recovery(part, fault).against(limitNanos, asked(part, ofClients));
            if (!judged.clients().isEmpty()) {
                // Damaged data does not keep a client from connecting.
                boolean ofConnections = "connect".equals(part.argument(1));
                all.add(new JudgedDowntime(
                        ofConnections ? judged.range() : judged.range(part.recorder.audit.loss(fault)),
                        judged.unknown(),
                        judged.questions().expectationDoubt()));
            }
        }
        return all;
    }

    private static Predicate<SeriesId> asked(RunPart part, boolean ofClients) {
        return each -> each.ofClients() == ofClients
                && isAsked(part, part.recorder.plan.regions().get(each.place()), each.operation());
    }

    private static Double worst(RunPart part, Function<RecoveryTimes, List<RecoveryTime>> times) {
        return part.faults().stream()
                .map(fault -> recovery(part, fault))
                .flatMap(recovery -> times.apply(recovery.times()).stream()
                        .filter(each -> !recovery.times().cutShort.contains(each)))
                .filter(each -> isAsked(part, each.region(), each.operation()))
                .map(each -> each.recovered() ? each.seconds() : Double.POSITIVE_INFINITY)
                .max(Double::compare)
                .orElse(null);
    }

    private static boolean isAsked(RunPart part, String region, String operation) {
        return (part.region() < 0 || region.equals(part.argument(0)))
                && (part.argument(1) == null || operation.equals(part.argument(1)));
    }

    private static Double longest(RunPart part, Function<LeaderChanges.Change, Double> length) {
        return part.recorder.leaders.all().stream()
                .filter(change -> Phases.contains(part.recorder.phases.at(change.lostAt), part.phase))
                .map(length)
                .filter(Objects::nonNull)
                .max(Double::compare)
                .orElse(null);
    }

    private static MeasuredRange openGap(
            RunPart part,
            Function<LeaderChanges.Change, Double> finished,
            Function<LeaderChanges.Change, Double> open) {
        Double soFar = longest(part, open);
        return soFar == null
                ? null
                : MeasuredRange.atLeast(Math.max(soFar, Objects.requireNonNullElse(longest(part, finished), 0.0)));
    }

    // ---- events

    private static double events(RunPart part, String type) {
        return part.recorder.marks.all().stream()
                .filter(mark ->
                        mark.type().equals(type) && Phases.contains(part.recorder.phases.at(mark.at()), part.phase))
                .count();
    }

    /**
     * Seconds from an injection to the first event of a type, the longest over injections; infinite when one saw none before the next
     * or the end, null when no fault was injected.
     */
    private static Double timeTo(RunPart part, String type) {
        TimedList<Mark> marks = part.recorder.marks.all();
        Double longest = null;
        for (int fault : part.faults()) {
            for (Mark injection : part.recorder.marks.ofFaults(List.of(fault))) {
                if (injects(injection, fault)) {
                    int index = marks.firstIndex(injection.at(), injection.at(), injection::equals);
                    double seconds = secondsTo(marks, type, fault, index);
                    if (seconds == Double.POSITIVE_INFINITY) {
                        return seconds;
                    }
                    longest = longest == null ? seconds : Math.max(longest, seconds);
                }
            }
        }
        return longest;
    }

    private static double secondsTo(List<Mark> marks, String type, int fault, int injection) {
        for (int i = injection + 1; i < marks.size() && !injects(marks.get(i), fault); i++) {
            if (marks.get(i).type().equals(type)) {
                return (marks.get(i).at() - marks.get(injection).at()) / 1e9;
            }
        }
        return Double.POSITIVE_INFINITY;
    }

    private static boolean injects(Mark mark, int fault) {
        return mark.fault() == fault && mark.type().equals(EventTypes.FAULT_INJECTED);
    }
}
