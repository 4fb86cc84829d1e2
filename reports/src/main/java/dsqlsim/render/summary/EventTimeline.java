package dsqlsim.render.summary;

import dsqlsim.diagnosis.AssumedWaits;
import dsqlsim.diagnosis.EventPhrases;
import dsqlsim.diagnosis.FailedElections;
import dsqlsim.diagnosis.FaultCategory;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.document.TimelineLine;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.PeriodTitle;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RecoverySteps;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.FailoverGap;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The timeline of a summary: the recorded events and the measurements of a run in order, with like ones folded into one line. */
public final class EventTimeline {
    /** Like events within this time count as one. */
    static final double BURST_SECONDS = 1;

    /** More lines with the same text become one. */
    private static final int SAME_MAX = 3;

    /** The last of so many lines of one kind stands for all further ones. */
    private static final int SIMILAR_MAX = 6;

    private final RunResult result;
    /** The faults that are no responses, by their ids. */
    private final Map<String, FaultResult> faults = new LinkedHashMap<>();

    private EventTimeline(RunResult result) {
        this.result = result;
        result.faults().stream()
                .filter(each -> !FaultWords.isResponse(each))
                .forEach(each -> faults.putIfAbsent(each.id(), each));
    }

    /** Returns the lines of a result. With replications, they are those of the first run. */
    static List<TimelineLine> of(RunResult result) {
        EventTimeline timeline = new EventTimeline(result);
        List<TimelineEntry> entries = timeline.recorded();
        entries.addAll(new MeasuredEvents(result).all(entries));
        for (FailedElections each : FailedElections.in(result.events(), 0, Double.POSITIVE_INFINITY)) {
            String text = each.clause() + (each.count() == 1 ? "" : ", until " + clock(each.toSeconds()));
            entries.add(TimelineEntry.measured(each.fromSeconds(), EventTypes.CANDIDACY, text, Tone.PLAIN));
        }
        entries.addAll(SafetyWords.entries(result));
        entries.sort(Comparator.comparingDouble(TimelineEntry::at));
        return timeline.lines(entries);
    }

    /** Returns the lines as a section of a report. */
    public static Section section(RunResult result, List<TimelineLine> lines) {
        TableOf<TimelineLine> table = new TableOf<>(lines).figure("Time", each -> clock(each.at()));
        if (lines.stream().anyMatch(each -> each.since() != null)) {
            table.figure("Elapsed", each -> each.since() == null ? "" : "+" + Figures.duration(each.since()));
        }
        String title = "What happened" + FigureOverRuns.firstRun(result);
        return new Section(
                TerminalReport.TIMELINE_SECTION,
                title,
                "",
                List.of(table.prose("Event", TimelineLine::text, TimelineLine::tone)
                        .table(title)));
    }

    /** Returns a time of the run, to a tenth of a second. */
    static String clock(double seconds) {
        return Figures.instant(Math.round(seconds * 10) / 10.0);
    }

    private List<TimelineEntry> recorded() {
        List<TimelineEntry> entries = new ArrayList<>();
        List<SystemEvent> elections = new ArrayList<>();
        for (SystemEvent event : result.events()) {
            if (!EventPhrases.isShown(event)) {
                continue;
            }
            if (!elections.isEmpty() && event.at() - elections.get(0).at() >= BURST_SECONDS) {
                addElections(entries, elections);
            }
            if (event.type().equals(EventTypes.LEADER_ELECTED)) {
                elections.add(event);
            } else if (event.fault() != null) {
                fault(event).ifPresent(entries::add);
            } else {
                // Each order of an operator is an input of the scenario, so only equal ones are folded.
                String kind = event.type() + (event.type().equals(EventTypes.OPERATOR_DECIDED) ? event.subject() : "");
                entries.add(new TimelineEntry(event.at(), kind, EventPhrases.of(event), Tone.PLAIN, event.timers(), 1));
            }
        }
        addElections(entries, elections);
        return entries;
    }

    /** Returns the entry for the beginning or end of a fault. The response to a fault has none, because the operator's order follows. */
    private Optional<TimelineEntry> fault(SystemEvent event) {
        boolean begins = event.type().equals(EventTypes.FAULT_INJECTED);
        return Optional.ofNullable(faults.get(event.fault()))
                .map(fault -> new TimelineEntry(
                        event.at(),
                        event.type() + fault.id(),
                        (FaultWords.isOperation(fault) || FaultCategory.isMaintenance(fault) ? "action " : "fault ")
                                + EventPhrases.of(event) + ": " + name(fault, event.detail(), begins)
                                + (begins && fault.noEffect() != null ? ", without effect" : ""),
                        begins && fault.noEffect() == null ? Tone.BAD : Tone.STRONG,
                        List.of(),
                        1));
    }

    /** Names a fault with its target. An end repeats the target only to tell a few injections apart. */
    private String name(FaultResult fault, String target, boolean begins) {
        if (target != null) {
            return fault.id() + (begins || fault.windows().size() <= SAME_MAX ? " (" + target + ")" : "");
        }
        boolean unique = result.faults().stream()
                        .filter(each -> each.kind().equals(fault.kind()))
                        .count()
                == 1;
        return !begins && unique ? PeriodTitle.noun(fault) : PeriodTitle.described(fault);
    }

    /** Adds one entry for the elections of a burst, at the time of the last, and empties their list. */
    private void addElections(List<TimelineEntry> entries, List<SystemEvent> elections) {
        if (elections.isEmpty()) {
            return;
        }
        SystemEvent last = elections.get(elections.size() - 1);
        Set<Integer> shards = new LinkedHashSet<>();
        Set<String> timers = new LinkedHashSet<>();
        double pause = 0;
        for (SystemEvent each : elections) {
            shards.add(each.shard());
            timers.addAll(each.timers());
            pause = Math.max(pause, pause(each));
        }
        String text = shards.size() == 1 ? EventPhrases.of(last) : shards.size() + " shards elect leaders";
        if (pause > 0) {
            text += "; commits resume after a pause of " + (shards.size() == 1 ? "" : "up to ")
                    + Figures.duration(pause);
        }
        entries.add(new TimelineEntry(last.at(), last.type(), text, Tone.PLAIN, List.copyOf(timers), elections.size()));
        elections.clear();
    }

    /** Returns the pause that an election ended; 0 if it is not known, or if it is part of an outage, which has its own figure. */
    private double pause(SystemEvent election) {
        return result.failoverGaps().stream()
                .filter(each ->
                        Objects.equals(each.shard(), election.shard()) && each.pause() != null && each.gap() != null)
                .filter(each -> each.at() <= election.at() && election.at() <= each.at() + each.gap())
                .filter(each -> !MeasuredEvents.isInOutage(result, each.at() + each.pause() / 2))
                .mapToDouble(FailoverGap::pause)
                .max()
                .orElse(0);
    }

    private List<TimelineLine> lines(List<TimelineEntry> entries) {
        List<List<TimelineEntry>> same =
                folded(bursts(entries).stream().map(List::of).toList(), TimelineEntry::text, SAME_MAX, 0);
        List<TimelineLine> lines = new ArrayList<>();
        Set<String> named = new LinkedHashSet<>();
        int next = 0;
        Double origin = null;
        for (List<TimelineEntry> like : folded(same, TimelineEntry::kind, SIMILAR_MAX, SIMILAR_MAX - 1)) {
            TimelineEntry each = joined(like, count(like));
            for (; next < entries.size() && entries.get(next).at() <= each.at(); next++) {
                origin = entries.get(next).tone() == Tone.BAD
                        ? (Double) entries.get(next).at()
                        : origin;
            }
            List<String> timers = each.timers().stream().filter(named::add).toList();
            boolean elapsed = origin != null
                    && origin < each.at()
                    && each.at() < result.run().simulated();
            lines.add(new TimelineLine(
                    each.at(),
                    elapsed ? (Double) (each.at() - origin) : null,
                    each.text()
                            + (timers.isEmpty()
                                    ? ""
                                    : " ["
                                            + String.join(
                                                    "; ",
                                                    timers.stream()
                                                            .map(this::timer)
                                                            .toList()) + "]"),
                    each.tone(),
                    timers,
                    each.events()));
        }
        return lines;
    }

    private String timer(String setting) {
        return setting
                + RecoverySteps.of(result)
                        .timer(setting)
                        .map(RecoverySteps.AwaitedTimer::value)
                        .map(each -> " = " + each)
                        .orElse("")
                + RecoverySteps.of(result)
                        .timer(setting)
                        .map(RecoverySteps.AwaitedTimer::percentile)
                        .map(each -> ", drawn at p" + each)
                        .orElse("")
                + (AssumedWaits.isAssumed(result, setting) ? ", assumed" : "");
    }

    /** Joins the entries with one text that follow its first within a second. Each injection of a fault stays. */
    private static List<TimelineEntry> bursts(List<TimelineEntry> entries) {
        List<TimelineEntry> all = new ArrayList<>();
        Map<String, Integer> latest = new HashMap<>(); // Looked up, never iterated.
        for (TimelineEntry each : entries) {
            Integer index = latest.get(each.text());
            if (index != null
                    && each.at() - all.get(index).at() < BURST_SECONDS
                    && !each.kind().startsWith("fault-")) {
                all.set(index, joined(List.of(all.get(index), each), ""));
            } else {
                latest.put(each.text(), all.size());
                all.add(each);
            }
        }
        return all;
    }

    /** Folds lines, each of which is a list of entries. Of more than {@code most} with one key, one replaces all but the first {@code kept}. */
    private static List<List<TimelineEntry>> folded(
            List<List<TimelineEntry>> lines, Function<TimelineEntry, String> key, int most, int kept) {
        Map<String, List<List<TimelineEntry>>> groups = new HashMap<>(); // Looked up, never iterated.
        lines.forEach(each -> groups.computeIfAbsent(key.apply(each.get(0)), any -> new ArrayList<>())
                .add(each));
        Map<String, Integer> seen = new HashMap<>(); // Looked up, never iterated.
        List<List<TimelineEntry>> all = new ArrayList<>();
        for (List<TimelineEntry> line : lines) {
            List<List<TimelineEntry>> group = groups.get(key.apply(line.get(0)));
            int index = seen.merge(key.apply(line.get(0)), 1, Integer::sum) - 1;
            if (group.size() <= most || index < kept) {
                all.add(line);
            } else if (index == kept) {
                all.add(group.stream().skip(kept).flatMap(List::stream).toList());
            }
        }
        return all;
    }

    /** Returns the words that count the entries of a line; empty for a single one. */
    private static String count(List<TimelineEntry> like) {
        boolean same =
                like.stream().allMatch(each -> each.text().equals(like.get(0).text()));
        String count = same
                ? ", " + Figures.count(like.size()) + " times"
                : "; " + Figures.count(like.size() - 1) + " more like it";
        return like.size() == 1
                ? ""
                : count + " until "
                        + clock(like.stream()
                                .mapToDouble(TimelineEntry::at)
                                .max()
                                .orElseThrow());
    }

    private static TimelineEntry joined(List<TimelineEntry> like, String suffix) {
        TimelineEntry first = like.get(0);
        int events = like.stream().mapToInt(TimelineEntry::events).sum();
        return new TimelineEntry(first.at(), first.kind(), first.text() + suffix, first.tone(), first.timers(), events);
    }
}
