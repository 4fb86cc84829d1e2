package dsqlsim.report;

import dsqlsim.event.EventTypes;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.Timeline.SystemMap.Part;
import dsqlsim.report.internal.ClientRoute;
import dsqlsim.report.internal.OutageCause;
import dsqlsim.report.internal.Outages;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.report.internal.RecoverySteps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The entries of the timeline that follow from measurements: recoveries, routes, lost replicas, overloads and pending steps. */
final class MeasuredEvents {
    /** The phases of an outage that end in no event. The line of the recovery names those that are long. */
    private static final List<RecoveryPhase> SILENT = List.of(
            RecoveryPhase.DNS,
            RecoveryPhase.REROUTE,
            RecoveryPhase.RETRY,
            RecoveryPhase.CONNECT,
            RecoveryPhase.CONNECTION_STORM,
            RecoveryPhase.DEAD_CONNECTION,
            RecoveryPhase.BROKEN_CONNECTION,
            RecoveryPhase.READ_ONLY_CONNECTION,
            RecoveryPhase.REPLAY,
            RecoveryPhase.CATCH_UP,
            RecoveryPhase.SATURATION,
            RecoveryPhase.CONTENTION,
            RecoveryPhase.SLOW);

    /** A phase is long from this share of its outage. */
    private static final double SHARE_MIN = 0.1;

    /** A region that served a workload so recently still counts as its route. */
    private static final double RECENT_SECONDS = 2;

    private final RunResult result;
    private final double end;
    private final List<TimelineEntry> entries = new ArrayList<>();

    MeasuredEvents(RunResult result) {
        this.result = result;
        this.end = result.run().simulated();
    }

    /** Returns the entries that complete some recorded ones. Those with equal times are in the order of reading. */
    List<TimelineEntry> all(List<TimelineEntry> recorded) {
        boolean simulated = result.run().measured() == null;
        if (result.timeline().topology() != null && simulated) {
            replicas();
            result.workloads().forEach(this::routes);
        }
        if (result.scaling() != null) {
            result.scaling().overloads().forEach(each -> {
                add(each.from(), "overload", "an overload of " + each.resource() + " begins", Tone.UNSURE);
                if (each.to() != null) {
                    add(each.to(), "overload-end", "the overload of " + each.resource() + " ends", Tone.PLAIN);
                }
            });
        }
        result.faults().forEach(each -> outages(each, recorded));
        if (simulated) {
            pending();
            unchanged(recorded);
        }
        return entries;
    }

    private void add(double at, String kind, String text, Tone tone) {
        entries.add(TimelineEntry.measured(at, kind, text, tone));
    }

    // ---- outages

    /** Returns true if some clients had an outage at a time. */
    static boolean isInOutage(RunResult result, double at) {
        return result.faults().stream()
                .flatMap(each -> each.rto().stream())
                .anyMatch(each -> each.from() != null && each.from() <= at && at < endOf(each, result));
    }

    /** Returns the end of the longest outage of a recovery time. */
    private static double endOf(RecoveryTime time, RunResult result) {
        return time.seconds() == null ? result.run().simulated() : time.from() + length(time);
    }

    private static double length(RecoveryTime time) {
        return time.downtime() == null || time.downtime().longest() == null
                ? time.seconds()
                : time.downtime().longest();
    }

    /** Adds the outage of each workload that ended last. New connections get a line only if they recover clearly later. */
    private void outages(FaultResult fault, List<TimelineEntry> recorded) {
        Map<String, RecoveryTime> latest = new LinkedHashMap<>();
        for (RecoveryTime time : fault.workloadRto().isEmpty() ? fault.rto() : fault.workloadRto()) {
            if (isOutage(time) && !time.operation().equals("connect")) {
                latest.merge(
                        time.workload() == null ? "the load in " + time.region() : time.workload(),
                        time,
                        (one, other) -> endOf(one, result) >= endOf(other, result) ? one : other);
            }
        }
        double longest = latest.values().stream()
                .mapToDouble(each -> endOf(each, result) - each.from())
                .max()
                .orElse(0);
        for (RecoveryTime time : fault.rto()) {
            if (isOutage(time)
                    && time.operation().equals("connect")
                    && endOf(time, result) - time.from() > (1 + SHARE_MIN) * longest) {
                latest.put("connecting from " + time.region(), time);
            }
        }
        latest.forEach((subject, time) -> outage(subject, time, fault, recorded));
    }

    private static boolean isOutage(RecoveryTime time) {
        return time.from() != null && (time.seconds() == null ? time.downtime() != null : time.seconds() > 0);
    }

    /** Returns true if a fault's RTO is a lower bound because of an outage of this length, and not because another is still open. */
    private static boolean isLowerBound(double seconds, FaultResult fault) {
        return fault.downtime().is(ExtentKind.AT_LEAST)
                && seconds >= fault.downtime().seconds()
                && fault.rto().stream().allMatch(each -> each.seconds() != null);
    }

    private static boolean isOnlyDegraded(RecoveryTime time) {
        return Objects.equals(ServiceReturn.of(time).after(), 0.0);
    }

    private void outage(String subject, RecoveryTime time, FaultResult fault, List<TimelineEntry> recorded) {
        if (Math.abs(time.from() - fault.at()) > EventTimeline.BURST_SECONDS) {
            add(
                    time.from(),
                    "outage " + subject,
                    (isOnlyDegraded(time) ? "a degradation of " : "an outage of ") + subject + " begins",
                    Tone.UNSURE);
        }
        double at = endOf(time, result);
        String length = Figures.duration(at - time.from());
        boolean recovered = time.seconds() != null && !isLowerBound(time.seconds(), fault);
        String text;
        if (recovered) {
            text = " recovers after " + length + (isOnlyDegraded(time) ? " of degraded service" : " of downtime");
        } else if (time.seconds() != null) {
            text = " has no confirmed recovery after " + length;
        } else {
            text = (Story.isStillDegraded(time) ? " is still degraded after " : " is still down after ") + length;
        }
        List<String> notes = new ArrayList<>();
        Set<String> timers = new LinkedHashSet<>();
        Outages.parts(time).forEach((id, seconds) -> {
            if (SILENT.stream().anyMatch(each -> each.is(id)) && seconds >= SHARE_MIN * (at - time.from())) {
                notes.add(RecoveryPhase.labelOf(id) + " " + Figures.duration(seconds));
                // The setting behind a queue is a capacity, and the timers of a control run did not run in this one.
                if (!RecoveryPhase.CATCH_UP.is(id)
                        && !RecoveryPhase.SATURATION.is(id)
                        && Outages.evidence(time).without().isEmpty()) {
                    timers.addAll(timersOf(id, time, fault));
                }
            }
        });
        if (time.downtime() != null && time.downtime().count() > 1) {
            notes.add("one of " + time.downtime().count() + " outages");
        }
        if (!Outages.evidence(time).without().isEmpty()) {
            notes.add("measured in a control run without "
                    + Story.listed(Outages.evidence(time).without()));
        }
        // An outage ends when a served request starts, which can be just before the event that lets the request finish.
        double shown = Stream.concat(recorded.stream(), entries.stream().filter(each -> each.tone() != Tone.GOOD))
                .filter(each -> each.tone() == Tone.PLAIN && each.at() < at + EventTimeline.BURST_SECONDS)
                .mapToDouble(TimelineEntry::at)
                .reduce(at, Math::max);
        entries.add(new TimelineEntry(
                shown,
                "recovery " + subject,
                subject + text + (notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")"),
                recovered ? Tone.GOOD : Tone.UNSURE,
                List.copyOf(timers),
                0));
    }

    /** Returns the settings behind a phase. Only the outage of a region's worst workload records them. */
    private List<String> timersOf(String phase, RecoveryTime time, FaultResult fault) {
        List<String> settings = new ArrayList<>();
        for (RecoveryTime each : fault.rto()) {
            OutageEvidence.DecidingWait wait = OutageCause.waitOf(each);
            if (wait != null && each.parts().equals(time.parts()) && time.from().equals(each.from())) {
                if (phase.equals(wait.phase())) {
                    settings.add(wait.setting());
                } else {
                    Frozen.list(Outages.evidence(each).waits()).stream()
                            .filter(other -> phase.equals(other.phase()) && other.slack() == 0)
                            .forEach(other -> settings.add(other.setting()));
                }
            }
        }
        settings.removeIf(each -> RecoverySteps.of(result).timer(each).isEmpty());
        return settings;
    }

    // ---- routes and replicas

    private void routes(WorkloadResult workload) {
        double firstFault =
                result.faults().stream().mapToDouble(FaultResult::at).min().orElse(0);
        Map<String, Double> servedUntil = new LinkedHashMap<>();
        for (ClientRoute route : ServiceScope.routes(result, workload)) {
            if (route.cut()) {
                continue;
            }
            double latest = servedUntil.values().stream().reduce(0.0, Math::max);
            Double until = servedUntil.get(route.region());
            boolean moved =
                    until == null ? !servedUntil.isEmpty() : until < latest && until < route.from() - RECENT_SECONDS;
            if (moved && route.from() > Math.max(firstFault, RECENT_SECONDS)) {
                add(
                        route.from(),
                        "route " + workload.name(),
                        workload.name() + " is served by " + route.region()
                                + (route.crossesFrom() == null ? "" : ", across the cut"),
                        Tone.PLAIN);
            }
            servedUntil.merge(route.region(), route.to(), Math::max);
        }
    }

    /** Adds each change in the replicas of the journal that has the fewest left, and each loss of the last standby instance. */
    private void replicas() {
        List<Part> parts = result.timeline().topology().parts();
        Map<Integer, List<Part>> journals = new LinkedHashMap<>();
        parts.stream()
                .filter(each -> each.role().equals("journal"))
                .forEach(each -> journals.computeIfAbsent(each.shard(), shard -> new ArrayList<>())
                        .add(each));
        List<Part> instances = parts.stream()
                .filter(each -> TopologyPicture.INSTANCES.contains(each.role()))
                .toList();
        int quorum = result.assumptions().stream()
                .filter(each ->
                        each.id().equals("journal.quorum") && each.value().matches("[0-9]{1,9}"))
                .mapToInt(each -> Integer.parseInt(each.value()))
                .findFirst()
                .orElse(0);
        int all = journals.values().stream().mapToInt(List::size).min().orElse(0);
        long before = all;
        long standing = 0;
        for (TopologyMoment moment : TopologyMoment.of(result)) {
            long left = journals.values().stream()
                    .mapToLong(each -> connected(each, moment))
                    .min()
                    .orElse(0);
            if (quorum > 0 && left != before && (left < all || before < quorum)) {
                String state = left < quorum ? "no quorum" : left == quorum ? "a quorum with no spare" : "a quorum";
                add(
                        moment.at(),
                        "quorum",
                        left + " of " + all + " journal replicas " + (left == 1 ? "is" : "are") + " available: "
                                + state,
                        Tone.UNSURE);
            }
            long running = connected(instances, moment);
            if (running == 1 && standing > 1) {
                add(
                        moment.at(),
                        "standby",
                        "1 of " + standing + " database instances is available, with no spare",
                        Tone.UNSURE);
            }
            before = left;
            standing = running;
        }
    }

    /** Returns the most replicas that one of them can reach, itself included. A stopped or evicted replica does not count. */
    private static long connected(List<Part> replicas, TopologyMoment moment) {
        List<Part> running = replicas.stream()
                .filter(each -> !List.of("down", "still", TopologyMoment.ABSENT)
                        .contains(moment.nodes().getOrDefault(each.name(), "")))
                .filter(each -> !moment.evicted().contains(each.region()))
                .toList();
        return running.stream()
                .mapToLong(each -> running.stream()
                        .filter(other -> !isCut(each, other, moment) && !isCut(other, each, moment))
                        .count())
                .max()
                .orElse(0);
    }

    private static boolean isCut(Part from, Part to, TopologyMoment moment) {
        return moment.cuts().contains(from.region() + "|" + to.region())
                || moment.cuts().contains(from.zone() + "|" + to.zone());
    }

    // ---- the end of the run

    private void pending() {
        Map<String, PendingChange> steps = new LinkedHashMap<>();
        RecoverySteps.of(result).pending().forEach(each -> steps.putIfAbsent(each.text(), each));
        result.faults()
                .forEach(fault ->
                        fault.findings().questions().pending().forEach(each -> steps.putIfAbsent(each.text(), each)));
        steps.values().stream()
                .sorted(Comparator.comparingDouble(each -> each.due() == null ? end : each.due()))
                .forEach(each -> entries.add(new TimelineEntry(
                        end,
                        "pending",
                        "pending when the run ends: " + each.text()
                                + (each.due() == null
                                        ? ""
                                        : " (due by about " + Figures.instant(Math.ceil(each.due())) + ")"),
                        Tone.UNSURE,
                        RecoverySteps.of(result).timer(each.setting()).isPresent()
                                ? List.of(each.setting())
                                : List.of(),
                        0)));
        if (steps.isEmpty()
                && WorstOutage.explained(FigureOverRuns.first(result))
                        .filter(WorstOutage::waitsForRepair)
                        .isPresent()) {
            add(end, "pending", "no recovery step is pending when the run ends", Tone.UNSURE);
        }
    }

    /** Says which of DSQL's reactions to a fault did not happen. */
    private void unchanged(List<TimelineEntry> recorded) {
        if (!result.run().architecture().startsWith("dsql") || result.faults().isEmpty()) {
            return;
        }
        List<String> kinds = recorded.stream().map(TimelineEntry::kind).toList();
        List<String> clauses = new ArrayList<>();
        if (!kinds.contains(EventTypes.EVICTION_DECIDED)
                && !result.run().architecture().equals("dsql-single-region")) {
            clauses.add("no region was evicted");
        }
        if (!kinds.contains(EventTypes.LEADER_ELECTED)) {
            clauses.add("no leader changed");
            if (!kinds.contains(EventTypes.PART_DRAINED) && !kinds.contains(EventTypes.EVICTION_DECIDED)) {
                clauses.add("nothing was drained");
            }
        }
        if (!clauses.isEmpty()) {
            add(end, "unchanged", "the run ends; " + Story.listed(clauses), Tone.PLAIN);
        }
    }
}
