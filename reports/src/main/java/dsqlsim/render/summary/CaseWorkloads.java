package dsqlsim.render.summary;

import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.Headline;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.drawing.Svg;
import dsqlsim.render.narrative.Chronology;
import dsqlsim.render.narrative.FaultClause;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.MistakeStory;
import dsqlsim.report.Extent;
import dsqlsim.report.FaultResult;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.RunResult;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import dsqlsim.yaml.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Each workload of a case, before its fault and in one later state. Those figures are rows of the {@link IntervalTable}. */
final class CaseWorkloads {
    /** Fewer attempts say little about a state. */
    private static final int ATTEMPTS_MIN = 5;

    /** An abort rate has risen notably if it has doubled, and has gained this much beyond chance. */
    private static final double ABORT_RISE = 0.02;

    private static final double MEAN_RISE = 1.5;

    private static final double MEDIAN_RISE = 1.2;
    private static final double MEDIAN_SMALL_RISE = 1.03;

    /** Without an outage, a smaller rise is the main effect of a fault. */
    private static final double ONLY_RISE = 1.1;

    /** The mean of fewer transactions can rise that much by chance. */
    private static final int TRANSACTIONS_MIN = 200;

    /**
     * The figures of one workload in one period.
     *
     * @param whole the latency of whole transactions: those that write, unless the workload only reads
     * @param served the transactions that succeeded per second
     */
    record WorkloadState(
            String name,
            double from,
            double to,
            @Nullable Double abortRate,
            List<Double> abortInterval,
            long attempts,
            LatencyStats whole,
            LatencyStats commit,
            double served,
            boolean degraded) {}

    /** A workload with its two states. Without a fault, it has only the first. */
    record WorkloadChange(
            WorkloadResult workload,
            @Nullable WorkloadState before,
            @Nullable WorkloadState after) {
        boolean hasMoreAborts() {
            return before != null
                    && after != null
                    && before.abortRate != null
                    && after.abortRate != null
                    && after.abortRate >= Math.max(2 * before.abortRate, before.abortRate + ABORT_RISE)
                    && !before.abortInterval.isEmpty()
                    && !after.abortInterval.isEmpty()
                    && after.abortInterval.getFirst() > before.abortInterval.getLast();
        }

        /** Returns the factor by which the mean latency rose. One late request can double a mean, so it is 0 unless the median rose too. */
        double slowdown() {
            if (before == null || after == null || before.whole.mean() == null || after.whole.mean() == null) {
                return 0;
            }
            double factor = after.whole.mean() / before.whole.mean();
            return after.whole.p50() >= (factor < MEAN_RISE ? MEDIAN_SMALL_RISE : MEDIAN_RISE) * before.whole.p50()
                            && factor > 1
                    ? factor
                    : 0;
        }

        /** Returns the later state, or else the only one. */
        @Nullable
        WorkloadState last() {
            return after == null ? before : after;
        }
    }

    private final RunResult run;
    private final @Nullable FaultResult fault;
    private final @Nullable MetricKey limited;
    private final List<WorkloadChange> changes;

    CaseWorkloads(RunResult run, @Nullable FaultResult fault, @Nullable LimitRow deciding) {
        this.run = run;
        this.fault = fault;
        this.limited = deciding == null ? null : deciding.metric();
        Chronology chronology = new Chronology(run);
        this.changes =
                run.workloads().stream().map(each -> change(chronology, each)).toList();
    }

    List<WorkloadChange> changes() {
        return changes;
    }

    Optional<WorkloadChange> mostAborts() {
        return changes.stream()
                .filter(WorkloadChange::hasMoreAborts)
                .max(Comparator.comparingDouble(each -> each.after.abortRate - each.before.abortRate));
    }

    Optional<WorkloadChange> mostSlowed() {
        return changes.stream().filter(this::isSlowed).max(Comparator.comparingDouble(WorkloadChange::slowdown));
    }

    /** A load that fails by itself becomes slower without any fault. */
    boolean isSlowed(WorkloadChange of) {
        if (of.workload.outageWithoutFault() != null) {
            return false;
        }
        return of.slowdown() >= MEAN_RISE
                || (of.slowdown() >= ONLY_RISE
                        && !hasOutage()
                        && Math.min(of.before.whole.count(), of.after.whole.count()) >= TRANSACTIONS_MIN);
    }

    private boolean hasOutage() {
        return run.faults().stream().anyMatch(each -> !each.downtime().equals(Extent.of(0, true)));
    }

    private WorkloadChange change(Chronology chronology, WorkloadResult workload) {
        List<StateRow> rows = StateRow.of(chronology, workload);
        if (fault == null || rows.isEmpty()) {
            Map<String, LatencyStats> latency =
                    rows.size() == 1 ? rows.getFirst().interval().latency() : workload.latency();
            long attempts = workload.attempts().committed()
                    + workload.attempts().aborted().total();
            Double aborts = rows.size() == 1 ? rows.getFirst().interval().abortRate() : workload.abortRate();
            return new WorkloadChange(
                    workload,
                    new WorkloadState(
                            "",
                            run.run().warmup(),
                            run.run().simulated(),
                            aborts,
                            List.of(),
                            attempts,
                            whole(latency),
                            stats(latency, WorkloadInterval.COMMIT),
                            Objects.requireNonNullElse(workload.throughput(), 0.0),
                            false),
                    null);
        }
        double first = run.faults().stream().mapToDouble(FaultResult::at).min().orElseThrow();
        return new WorkloadChange(
                workload,
                longest(rows, each -> each.interval().to() <= first)
                        .map(CaseWorkloads::state)
                        .orElse(null),
                later(rows).map(CaseWorkloads::state).orElse(null));
    }

    /** Returns the longest period with service under the fault, or else after it. A limit on the time after the fault reverses that order. */
    private Optional<StateRow> later(List<StateRow> all) {
        List<StateRow> rows = all.stream()
                .filter(each -> each.interval().service() != WorkloadInterval.IntervalService.OUTAGE
                        && each.interval().attempts() >= ATTEMPTS_MIN)
                .filter(each -> middle(each) > fault.at())
                .toList();
        double next = run.faults().stream()
                .filter(each -> !FaultWords.isResponse(each) && each.at() > fault.at())
                .mapToDouble(FaultResult::at)
                .min()
                .orElse(Double.POSITIVE_INFINITY);
        double end = fault.healed() == null || !FaultClause.lasts(fault) ? next : Math.min(next, fault.healed());
        boolean afterFirst = limited != null
                && (limited.period().is(PeriodType.AFTER) || limited.period().is(PeriodType.RECOVERY));
        return longest(
                        rows,
                        each -> !afterFirst
                                && middle(each) < end
                                && (each.isServed() || each.isDegraded() || 2 * each.seconds() > end - fault.at()))
                .or(() -> longest(rows, each -> middle(each) < next))
                .or(() -> longest(rows, _ -> true));
    }

    private static double middle(StateRow row) {
        return (row.interval().from() + row.interval().to()) / 2;
    }

    private static Optional<StateRow> longest(List<StateRow> rows, Predicate<StateRow> wanted) {
        return rows.stream().filter(wanted).max(Comparator.comparingDouble(StateRow::seconds));
    }

    private static WorkloadState state(StateRow row) {
        WorkloadInterval of = row.interval();
        long succeeded = row.latency(WorkloadInterval.READ).count()
                + row.latency(WorkloadInterval.WRITE).count();
        return new WorkloadState(
                row.state(),
                of.from(),
                of.to(),
                of.abortRate(),
                of.abortRateInterval(),
                of.attempts(),
                whole(of.latency()),
                row.latency(WorkloadInterval.COMMIT),
                succeeded / row.seconds(),
                row.isDegraded());
    }

    private static LatencyStats whole(Map<String, LatencyStats> latency) {
        return Stream.of(WorkloadInterval.WRITE, WorkloadInterval.READ, "transaction")
                .map(key -> stats(latency, key))
                .filter(each -> each.mean() != null)
                .findFirst()
                .orElse(LatencyStats.NONE);
    }

    private static LatencyStats stats(Map<String, LatencyStats> latency, String key) {
        return latency.getOrDefault(key, LatencyStats.NONE);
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
        return new TableOf<>(changes).name("Workload", each -> each.workload.name());
    }

    private TableOf<WorkloadChange> counts(TableOf<WorkloadChange> table) {
        if (fault != null && fault.noEffect() == null && !fault.workloadRto().isEmpty()) {
            table.figure(
                    "Downtime", each -> WorkloadFigures.downtime(each.workload, List.of(ObservedOutages.of(fault))));
        }
        table.figure(
                "Failed",
                each -> Figures.count(each.workload.transactions().gaveUp()) + " of "
                        + Figures.count(each.workload.transactions().offered()));
        if (run.faults().stream().noneMatch(MistakeStory::servesWrongData)
                && changes.stream().anyMatch(each -> late(each) > 0)) {
            table.count("Late", CaseWorkloads::late);
        }
        if (RunFigures.hasBacklog(run)) {
            table.count("Unfinished", each -> each.workload.transactions().open());
        }
        return table;
    }

    private static long late(WorkloadChange of) {
        return Objects.requireNonNullElse(of.workload.transactions().late(), 0L);
    }

    private TableOf<WorkloadChange> states(TableOf<WorkloadChange> table) {
        if (fault == null
                || fault.kind().equals("load")
                || changes.stream().anyMatch(each -> each.after != null && each.after.degraded)
                || (limited != null && limited.name() == MetricName.THROUGHPUT)) {
            addChange(table, "Served", state -> Figures.rate(state.served));
        }
        addChange(table, "Abort rate", CaseWorkloads::abortRate);
        String operation = operation();
        addChange(table, Words.capitalized(operation + "mean"), state -> Figures.duration(state.whole.mean()));
        if (limited != null && limited.name() == MetricName.LATENCY_COMMIT) {
            addChange(table, "Commit p99", state -> Figures.duration(state.commit.p99()));
        } else {
            addChange(
                    table,
                    operation.isEmpty() ? "p99" : Words.capitalized(operation + "p99"),
                    state -> Figures.duration(state.whole.p99()));
        }
        return laterNames().size() > 1
                ? table.name("Later state", each -> each.after == null ? "no service" : each.after.name)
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
                .filter(each -> each.last() != null && each.last().abortRate != null)
                .max(Comparator.comparingDouble(each -> each.last().abortRate))
                .map(each -> new Headline(
                        "Abort rate",
                        "abort-rate",
                        arrow(each, CaseWorkloads::abortRate),
                        LimitRows.joined(
                                changes.size() > 1 ? each.workload.name() : "",
                                each.after == null ? "" : "before -> " + each.after.name),
                        Tone.PLAIN));
    }

    static String abortRate(WorkloadState state) {
        return state.abortRate == null ? Figures.NONE : Figures.share(state.abortRate, state.attempts);
    }

    /** Returns the operation of all latencies, with a space; empty if the workloads differ in it. */
    private String operation() {
        List<String> all = run.workloads().stream()
                .map(CaseWorkloads::operation)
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
                .map(each -> each.after == null ? "" : each.after.name)
                .distinct()
                .toList();
    }

    private boolean hasLaterState() {
        return changes.stream().anyMatch(each -> each.after != null);
    }

    /** Two figures in one unit name it once. */
    private String arrow(WorkloadChange of, Function<WorkloadState, String> figure) {
        String before = of.before == null ? Figures.NONE : figure.apply(of.before);
        String after = of.after == null ? Figures.NONE : figure.apply(of.after);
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
        long faults = run.faults().stream()
                .filter(each -> !FaultWords.isResponse(each))
                .count();
        String before = faults > 1 ? "before the faults" : "before the fault";
        if (hasLaterState()) {
            sentences.add("Arrows: " + before + " -> "
                    + (laterNames().size() > 1
                            ? "the later state"
                            : laterNames().getFirst()) + ".");
        } else if (fault != null
                && changes.stream().anyMatch(each -> !each.workload.intervals().isEmpty())) {
            sentences.add("Aborts and latency are those " + before + ", because no steady service followed.");
        }
        if (faults > 1 && fault != null) {
            sentences.add("The downtime is that of '" + fault.id() + "'.");
        }
        if (!changes.isEmpty()) {
            sentences.add("Latency covers whole transactions that succeeded, with retries"
                    + (operation().isEmpty() && run.workloads().size() > 1
                            ? ": writes, unless a workload only reads."
                            : "."));
        }
        if (changes.stream().anyMatch(each -> late(each) > 0)
                && run.faults().stream().noneMatch(MistakeStory::servesWrongData)) {
            sentences.add("A late request took " + margin() + " longer than usual"
                    + RunFigures.slowest(run)
                            .filter(_ -> hasOutage())
                            .map(each -> "; " + each)
                            .orElse("") + ".");
        }
        return String.join(" ", sentences);
    }
}
