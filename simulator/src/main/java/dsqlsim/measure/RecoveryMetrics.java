package dsqlsim.measure;

import dsqlsim.event.EventTypes;
import dsqlsim.measure.Metric.Argument;
import dsqlsim.measure.Metric.Better;
import dsqlsim.measure.Metric.Restriction;
import dsqlsim.measure.Metric.Topic;
import dsqlsim.measure.Metric.Unit;
import dsqlsim.measure.NotedEvents.Mark;
import dsqlsim.measure.RecoveryTimes.Recovery;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The metrics of faults: what they cost, and how long it took until users were served again. */
final class RecoveryMetrics {
    static final List<Metric> ALL = List.of(
            Metric.of("rpo", Unit.DURATION, "span of acknowledged commits that a fault lost", RecoveryMetrics::rpo)
                    .restrictedTo(Restriction.FAULTS)
                    .compared("RPO", Topic.LOSS),
            Metric.of(
                            "lost",
                            Unit.COUNT,
                            "acknowledged commits that the surviving parts can't produce",
                            RecoveryMetrics::lost)
                    .restrictedTo(Restriction.FAULTS)
                    .compared("commits lost", Topic.LOSS),
            Metric.of(
                            "rto",
                            Unit.DURATION,
                            "longest time for which users of a region were away after a fault",
                            part -> recovery(part, part.recorder.recoveries::ofOrigins))
                    .by(Argument.REGION, Argument.OPERATION)
                    .restrictedTo(Restriction.FAULTS)
                    .compared("RTO", Topic.RECOVERY),
            Metric.of(
                            "endpoint-rto",
                            Unit.DURATION,
                            "the same for what a region's endpoint serves",
                            part -> recovery(part, part.recorder.recoveries::ofEndpoints))
                    .by(Argument.REGION, Argument.OPERATION)
                    .restrictedTo(Restriction.FAULTS),
            Metric.of(
                    "failover-gap",
                    Unit.DURATION,
                    "leader gone to its successor's first acknowledgement",
                    part -> longest(part, LeaderChanges.Change::failoverGap)),
            Metric.of(
                            "leader-gap",
                            Unit.DURATION,
                            "leader gone to its successor's election",
                            part -> longest(part, LeaderChanges.Change::leaderGap))
                    .better(Better.NEITHER),
            Metric.of(
                            "time-to",
                            Unit.DURATION,
                            "injection to the first event of a type",
                            part -> timeTo(part, part.argument(0)))
                    .by(Argument.EVENT)
                    .restrictedTo(Restriction.FAULTS)
                    .better(Better.NEITHER),
            Metric.of("events", Unit.COUNT, "events of a type", part -> events(part, part.argument(0)))
                    .by(Argument.EVENT)
                    .better(Better.NEITHER),
            Metric.of(
                            "election-terms",
                            Unit.COUNT,
                            "terms until a lost leader's successor was elected; above 1 the votes were split",
                            part -> longest(part, LeaderChanges.Change::terms))
                    .better(Better.NEITHER));

    private RecoveryMetrics() {}

    private static Double rpo(RunPart part) {
        DurabilityAudit audit = part.recorder.audit;
        return part.whole() ? audit.seconds() : audit.loss(part.fault()).seconds();
    }

    private static Double lost(RunPart part) {
        DurabilityAudit audit = part.recorder.audit;
        return (double) (part.whole() ? audit.lost() : audit.loss(part.fault()).count());
    }

    private static Double recovery(RunPart part, IntFunction<List<Recovery>> ofFault) {
        String operation = part.argument(1);
        Double worst = null;
        for (int fault : part.faults()) {
            for (Recovery each : ofFault.apply(fault)) {
                boolean asked = (part.region() < 0 || each.place() == part.region())
                        && (operation == null || each.operation().equals(operation));
                if (asked && (worst == null || each.seconds() > worst)) {
                    worst = each.seconds();
                }
            }
        }
        return worst;
    }

    private static Double longest(RunPart part, Function<LeaderChanges.Change, Double> length) {
        Double worst = null;
        for (LeaderChanges.Change change : part.recorder.leaders.all()) {
            Double gap = length.apply(change);
            boolean inside = Phases.contains(part.recorder.phases.at(change.lostAt), part.phase);
            if (inside && gap != null && (worst == null || gap > worst)) {
                worst = gap;
            }
        }
        return worst;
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
        List<Mark> marks = part.recorder.marks.all();
        Double longest = null;
        for (int fault : part.faults()) {
            for (int i = 0; i < marks.size(); i++) {
                if (injects(marks.get(i), fault)) {
                    double seconds = secondsTo(marks, type, fault, i);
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
