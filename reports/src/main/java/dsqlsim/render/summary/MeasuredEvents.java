package dsqlsim.render.summary;

import dsqlsim.diagnosis.OutageCause;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.ServiceScope;
import dsqlsim.render.narrative.StateLane;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.ClientRoute;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Frozen;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.OutageSpan;
import dsqlsim.report.Outages;
import dsqlsim.report.RecoverySteps;
import dsqlsim.report.RunResult;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.WorkloadResult;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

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

    /** A shorter return to a region is no move while another region goes on serving. */
    private static final double STRAGGLER_SECONDS = 10;

    private final RunResult result;
    private final double end;
    private final List<TimelineEntry> entries = new ArrayList<>();
    /** By workload, the outages that have an entry. */
    private final Map<String, NavigableMap<Double, Double>> listed = new LinkedHashMap<>();

    /** The times of the plain entries among the recorded ones, and among the first {@code examined} of {@link #entries}. */
    private final NavigableSet<Double> plainTimes = new TreeSet<>();

    private int examined;

    MeasuredEvents(RunResult result) {
        this.result = result;
        this.end = result.run().simulated();
    }

    /** Returns the entries that complete some recorded ones. Those with equal times are in the order of reading. */
    List<TimelineEntry> all(List<TimelineEntry> recorded) {
        boolean simulated = result.run().measured() == null;
        if (result.timeline().topology() != null && simulated) {
            entries.addAll(ReplicaEvents.of(result));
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
        notePlain(recorded);
        // A shared outage is listed once, with the fault that has the most downtime.
        ObservedOutages.of(result.faults()).stream()
                .sorted(Comparator.comparingDouble(each -> -each.downtime().seconds()))
                .forEach(each -> outages(each));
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
        return ObservedOutages.of(result.faults()).stream()
                .flatMap(each -> each.rto().stream())
                .filter(each -> each.from() != null)
                .flatMap(each -> spans(each, result).stream())
                .anyMatch(each -> each.from() <= at && at < each.to());
    }

    /** Returns the outages of a recovery time. Results up to 0.9.0 have only the longest. */
    private static List<OutageSpan> spans(RecoveryTime time, RunResult result) {
        return time.downtime() == null || time.downtime().outages().isEmpty()
                ? List.of(new OutageSpan(time.from(), endOf(time, result) - time.from(), time.seconds() == null))
                : time.downtime().outages();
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

    /** Adds the outages of each workload, by the operation that recovered last. New connections get a line only if they recover clearly later. */
    private void outages(FaultResult fault) {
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
        latest.forEach((subject, time) -> {
            spans(time, result).forEach(each -> outage(subject, time, each, fault));
            otherOperation(time, fault)
                    .ifPresent(
                            other -> other.downtime().outages().forEach(each -> outage(subject, other, each, fault)));
        });
    }

    /** Returns the recorded outages of a workload's reads for those of its writes, and the reverse. */
    private static Optional<RecoveryTime> otherOperation(RecoveryTime time, FaultResult fault) {
        return fault.workloadRto().stream()
                .filter(each ->
                        each.downtime() != null && !each.downtime().outages().isEmpty())
                .filter(each -> Objects.equals(each.workload(), time.workload())
                        && !each.operation().equals(time.operation()))
                .filter(each ->
                        !each.operation().equals("connect") && !time.operation().equals("connect"))
                .findFirst();
    }

    private static boolean isOutage(RecoveryTime time) {
        return time.from() != null && (time.seconds() == null ? time.downtime() != null : time.seconds() > 0);
    }

    private void notePlain(List<TimelineEntry> some) {
        some.stream().filter(each -> each.tone() == Tone.PLAIN).forEach(each -> plainTimes.add(each.at()));
    }

    private static boolean isOnlyDegraded(RecoveryTime time) {
        return Objects.equals(ServiceReturn.of(time).after(), 0.0);
    }

    private void outage(String subject, RecoveryTime time, OutageSpan span, FaultResult fault) {
        NavigableMap<Double, Double> earlier = listed.computeIfAbsent(subject, none -> new TreeMap<>());
        Map.Entry<Double, Double> previous = earlier.lowerEntry(span.to());
        // A result up to 0.10.0 can hold only the outage of a control run.
        if (!Outages.evidence(time).without().isEmpty() || (previous != null && span.from() < previous.getValue())) {
            return;
        }
        earlier.merge(span.from(), span.to(), Math::max);
        boolean longest = span.from() == time.from();
        // The longest outage of a fault and an open one are never folded into others.
        String kind = subject + (longest || span.open() ? " " + fault.id() + span.from() : "");
        if (StateLane.Windows.of(fault).stream()
                .allMatch(each -> Math.abs(span.from() - each.at()) > EventTimeline.BURST_SECONDS)) {
            add(
                    span.from(),
                    "outage " + kind,
                    (isOnlyDegraded(time) ? "a degradation of " : "an outage of ") + subject + " begins",
                    Tone.UNSURE);
        }
        boolean endless = (longest && time.seconds() == null) || (span.open() && span.to() > end - 1e-6);
        double at = endless ? end : span.to();
        String length = Figures.duration(span.seconds());
        boolean recovered = !Outages.isOpen(fault, time, span);
        String text;
        if (recovered) {
            text = " recovers after " + length + (isOnlyDegraded(time) ? " of degraded service" : " of downtime");
        } else if (!endless) {
            text = " has no confirmed recovery after " + length;
        } else {
            text = (Story.isStillDegraded(time) ? " is still degraded after " : " is still down after ") + length;
        }
        Set<String> timers = new LinkedHashSet<>();
        List<String> notes = longest ? notes(time, fault, timers) : List.of();
        // An outage ends when a served request starts, which can be just before the event that lets the request finish.
        notePlain(entries.subList(examined, entries.size()));
        examined = entries.size();
        double shown = Math.max(at, Objects.requireNonNullElse(plainTimes.lower(at + EventTimeline.BURST_SECONDS), at));
        entries.add(new TimelineEntry(
                shown,
                "recovery " + kind,
                subject + text + (notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")"),
                recovered ? Tone.GOOD : Tone.UNSURE,
                List.copyOf(timers),
                0));
    }

    /** Returns the notes on the longest outage of a recovery time, and adds the settings behind them to {@code timers}. */
    private List<String> notes(RecoveryTime time, FaultResult fault, Set<String> timers) {
        List<String> notes = new ArrayList<>();

        Outages.parts(time).forEach((id, seconds) -> {
            if (SILENT.stream().anyMatch(each -> each.is(id))
                    && seconds >= SHARE_MIN * (endOf(time, result) - time.from())) {
                notes.add(RecoveryPhase.labelOf(id) + " " + Figures.duration(seconds));
                // The setting behind a queue is a capacity.
                if (!RecoveryPhase.CATCH_UP.is(id) && !RecoveryPhase.SATURATION.is(id)) {
                    timers.addAll(timersOf(id, time, fault));
                }
            }
        });
        if (time.downtime() != null && time.downtime().count() > 1) {
            notes.add(
                    time.downtime().outages().isEmpty()
                            ? "one of " + time.downtime().count() + " outages"
                            : Figures.duration(time.downtime().total()) + " in all "
                                    + time.downtime().count() + " outages");
        }
        otherOperation(time, fault)
                .filter(each ->
                        Math.abs(each.downtime().total() / time.downtime().total() - 1) > SHARE_MIN)
                .ifPresent(each -> notes.add(each.operation() + "s: " + (Outages.isOpen(fault, each) ? "at least " : "")
                        + Figures.duration(each.downtime().total())));
        return notes;
    }

    /** Returns the settings behind a phase. Only the outage of a region's worst workload records them. */
    private List<String> timersOf(String phase, RecoveryTime time, FaultResult fault) {
        List<String> settings = new ArrayList<>();
        for (RecoveryTime each : fault.rto()) {
            OutageEvidence.DecidingWait wait = OutageCause.waitOf(each);
            if (wait != null && each.parts().equals(time.parts()) && time.from().equals(each.from())) {
                boolean known = wait.setting() == null
                        || RecoverySteps.of(result).timer(wait.setting()).isPresent();
                if (phase.equals(wait.phase()) && known) {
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

    // ---- routes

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
            // The last users of a gradual switch reach the old region now and then.
            boolean straggler = until != null
                    && route.to() < latest - RECENT_SECONDS
                    && route.to() - route.from() < STRAGGLER_SECONDS;
            if (moved && !straggler && route.from() > Math.max(firstFault, RECENT_SECONDS)) {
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
            add(end, "unchanged", "the run ends; " + Words.listed(clauses), Tone.PLAIN);
        }
    }
}
