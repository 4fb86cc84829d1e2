package dsqlsim.render.summary;

import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.Headline;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.drawing.Svg;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.MistakeStory;
import dsqlsim.render.summary.CaseWorkloads.WorkloadChange;
import dsqlsim.render.summary.CaseWorkloads.WorkloadState;
import dsqlsim.report.FaultResult;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.RunResult;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadResult;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.TimeStatistic;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import dsqlsim.yaml.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lays out the workloads of a case. */
final class WorkloadTable {
    /** The factor by which two figures can differ before the legend gives the reason. */
    private static final double NOTICEABLE = 1.05;

    private final CaseWorkloads workloads;
    private final RunResult run;
    private final @Nullable FaultResult fault;
    private final @Nullable MetricKey limited;
    private final List<WorkloadChange> changes;
    private final boolean exceedsNormalLatency;

    WorkloadTable(DecidingCase chosen) {
        this.workloads = chosen.workloads();
        this.run = chosen.run();
        this.fault = chosen.fault();
        this.limited = chosen.deciding() == null ? null : chosen.deciding().metric();
        this.changes = workloads.changes();
        this.exceedsNormalLatency = chosen.limits().stream()
                .filter(each -> each.is(MetricKind.LATENCY) && !each.isAboutFaults() && each.value() != null)
                .filter(each -> each.limit() != null && each.limit().objective())
                .anyMatch(each -> workloads.before(each.metric()).orElse(0.0) > NOTICEABLE * each.value());
    }

    /** Returns the table. If it is too wide for a terminal, its two halves follow for that format. */
    List<ReportTable> tables() {
        if (changes.isEmpty()) {
            return List.of();
        }
        ReportTable all = states(counts(names())).table("Workloads");
        return IntervalTable.fits(all)
                ? List.of(all)
                : List.of(
                        all.only(Importance.DETAIL),
                        counts(names()).table("Requests").only(Importance.BRIEF),
                        states(names()).table("States").only(Importance.BRIEF));
    }

    private TableOf<WorkloadChange> names() {
        return new TableOf<>(changes).name("Workload", each -> each.workload().name());
    }

    private TableOf<WorkloadChange> counts(TableOf<WorkloadChange> table) {
        if (fault != null && fault.noEffect() == null && !fault.workloadRto().isEmpty()) {
            table.figure("Downtime", each -> WorkloadFigures.downtime(each.workload(), ObservedOutages.of(fault)));
        }
        table.figure(
                "Failed",
                each -> Figures.count(each.workload().transactions().gaveUp()) + " of "
                        + Figures.count(each.workload().transactions().offered()));
        if (run.faults().stream().noneMatch(MistakeStory::servesWrongData)
                && changes.stream().anyMatch(each -> late(each) > 0)) {
            table.count("Late", WorkloadTable::late);
        }
        if (RunFigures.hasBacklog(run)) {
            table.count("Unfinished", each -> each.workload().transactions().open());
        }
        return table;
    }

    private static long late(WorkloadChange of) {
        return Objects.requireNonNullElse(of.workload().transactions().late(), 0L);
    }

    private TableOf<WorkloadChange> states(TableOf<WorkloadChange> table) {
        if (fault == null
                || fault.kind().equals("load")
                || changes.stream()
                        .anyMatch(each -> each.after() != null && each.after().degraded())
                || (limited != null && limited.name() == MetricName.THROUGHPUT)) {
            addChange(table, "Served", state -> Figures.rate(state.served()));
        }
        addChange(table, "Abort rate", WorkloadTable::abortRate);
        String operation = operation();
        addChange(
                table,
                Words.capitalized(operation + "mean"),
                state -> Figures.duration(state.whole().mean()));
        boolean commits = limited != null && limited.name() == MetricName.LATENCY_COMMIT;
        TimeStatistic statistic = commits
                        || (limited != null
                                && limited.name() == MetricName.LATENCY_TRANSACTION
                                && limited.statistic() != TimeStatistic.MEAN)
                ? limited.statistic()
                : TimeStatistic.P99;
        String title = commits ? "commit " : operation;
        addChange(
                table,
                title.isEmpty() ? statistic.label() : Words.capitalized(title + statistic.label()),
                state -> Figures.duration(CaseWorkloads.of(commits ? state.commit() : state.whole(), statistic)));
        return laterNames().size() > 1
                ? table.name(
                        "Later state",
                        each -> each.after() == null
                                ? "no service"
                                : each.after().name())
                : table;
    }

    private void addChange(TableOf<WorkloadChange> table, String title, Function<WorkloadState, String> figure) {
        table.column(CellKind.FIGURE, title, each -> {
            String text = arrow(each, figure);
            return ReportText.drawn(text, Svg.escaped(text.replace("->", "\u2192")));
        });
    }

    Optional<Headline> highestAbortRate() {
        return changes.stream()
                .filter(each -> each.last() != null && each.last().abortRate() != null)
                .max(Comparator.comparingDouble(each -> each.last().abortRate()))
                .map(each -> new Headline(
                        "Abort rate",
                        "abort-rate",
                        arrow(each, WorkloadTable::abortRate),
                        LimitRows.joined(
                                changes.size() > 1 ? each.workload().name() : "",
                                each.after() == null
                                        ? ""
                                        : "before -> " + each.after().name()),
                        Tone.PLAIN));
    }

    static String abortRate(WorkloadState state) {
        return state.abortRate() == null ? Figures.NONE : Figures.share(state.abortRate(), state.attempts());
    }

    /** Returns the operation of all latencies, with a space; empty if the workloads differ in it. */
    private String operation() {
        if (workloads.followsPhase() || workloads.coversWholeRun()) {
            return "";
        }
        List<String> all = run.workloads().stream()
                .map(WorkloadTable::operation)
                .distinct()
                .toList();
        return all.size() == 1 && !all.getFirst().isEmpty() ? all.getFirst() + " " : "";
    }

    static String operation(WorkloadResult workload) {
        Predicate<String> has = key ->
                workload.intervals().stream().anyMatch(each -> each.latency().containsKey(key));
        return has.test(WorkloadInterval.WRITE) ? "write" : has.test(WorkloadInterval.READ) ? "read" : "";
    }

    private List<String> laterNames() {
        return changes.stream()
                .map(each -> each.after() == null ? "" : each.after().name())
                .distinct()
                .toList();
    }

    private boolean hasLaterState() {
        return changes.stream().anyMatch(each -> each.after() != null);
    }

    /** Two figures in one unit name it once. */
    private String arrow(WorkloadChange of, Function<WorkloadState, String> figure) {
        String before = of.before() == null ? Figures.NONE : figure.apply(of.before());
        String after = of.after() == null ? Figures.NONE : figure.apply(of.after());
        if (!hasLaterState() || before.equals(after)) {
            return before;
        }
        String unit = after.replaceFirst("^[0-9.,]+", "");
        boolean sameUnit =
                !after.equals(unit) && before.replaceFirst("^[0-9.,]+", "").equals(unit);
        return (sameUnit ? before.substring(0, before.length() - unit.length()) : before) + " -> " + after;
    }

    private String margin() {
        return Optional.ofNullable(fault)
                .map(FaultResult::objective)
                .map(each -> each.within())
                .or(() -> run.assumptions().stream()
                        .filter(each -> each.id().equals("measure.served-within"))
                        .flatMap(
                                each -> Quantity.duration(each.value()).stream().mapToObj(nanos -> nanos / 1e9))
                        .findFirst())
                .map(each -> "over " + Figures.duration(each))
                .orElse("much");
    }

    String legend() {
        List<String> sentences = new ArrayList<>();
        long faults = FaultWords.count(run);
        String before = faults > 1 ? "before the faults" : "before the fault";
        if (hasLaterState()) {
            sentences.add("Arrows: " + before + " -> "
                    + (laterNames().size() > 1
                            ? "the later state"
                            : laterNames().getFirst()) + ".");
        } else if (workloads.coversWholeRun()) {
            sentences.add("The figures cover the whole run.");
        } else if (fault != null
                && fault.noEffect() == null
                && changes.stream()
                        .anyMatch(each -> !each.workload().intervals().isEmpty())) {
            sentences.add("Aborts and latency are those " + before + ", because no steady service followed.");
        }
        if (faults > 1 && fault != null) {
            sentences.add("The downtime is that of '" + fault.id() + "'.");
        }
        if (!changes.isEmpty()) {
            sentences.add("Latency covers whole transactions that succeeded, with retries"
                    + (operation().isEmpty()
                                    && !workloads.followsPhase()
                                    && !workloads.coversWholeRun()
                                    && run.workloads().size() > 1
                            ? ": writes, unless a workload only reads."
                            : "."));
        }
        if (exceedsNormalLatency) {
            sentences.add(
                    "Unlike the objective, it includes the waits for the first growth of a pool and for the start of the run.");
        }
        if (changes.stream().anyMatch(each -> late(each) > 0)
                && run.faults().stream().noneMatch(MistakeStory::servesWrongData)) {
            sentences.add("A late request took " + margin() + " longer than usual"
                    + RunFigures.slowest(run)
                            .filter(_ -> workloads.hasOutage())
                            .map(each -> "; " + each)
                            .orElse("") + ".");
        }
        return String.join(" ", sentences);
    }
}
