package dsqlsim.render.summary;

import dsqlsim.collect.TimedList;
import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.Chronology;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.PeriodTitle;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.SteadyState;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.report.StateRank;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadInterval.IntervalService;
import dsqlsim.report.WorkloadPeriod;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.report.WorkloadStates;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table that covers a run: the requests of each workload by their start. If it is too wide, it is split by columns. */
public final class IntervalTable {
    private static final int COLUMNS = 100;
    private static final int INDENT = 2;

    /** A blank line of the terminal. */
    static final ReportText GAP = new ReportText("").only(ComposedReport.Importance.BRIEF);

    /** Results before 0.9.0 have one latency for reads and writes. */
    private static final String TRANSACTION = "transaction";

    /** The keys of the columns that are no latencies. */
    private static final String COUNTS = "counts";

    private static final String ABORTS = "aborts";

    /** The ways to split the groups of columns, the best first. Each number is the end of a table. */
    private static final List<List<Integer>> LAYOUTS =
            List.of(List.of(6), List.of(2, 6), List.of(3, 6), List.of(2, 3, 6), List.of(1, 3, 6), List.of(1, 2, 3, 6));

    /** A row without an interval names the workload of the rows below it. */
    private record IntervalRow(String workload, String title, String state, WorkloadInterval interval) {}

    private record ConnectionNeed(long count, String state) {}

    private final RunResult result;
    private final Chronology run;
    private final List<IntervalRow> rows = new ArrayList<>();

    /** True if each workload has one row, which then has its name. */
    private final boolean whole;

    /** The workloads whose abort rate is left out. */
    private final List<WorkloadResult> readers;

    private final Set<WorkloadInterval> ofReaders = new HashSet<>(); // Looked up, never iterated.

    private IntervalTable(RunResult result, boolean brief) {
        this.result = result;
        run = new Chronology(result);
        readers = result.workloads().stream()
                .filter(each -> brief && WorkloadFigures.onlyReads(each))
                .toList();
        readers.forEach(each -> ofReaders.addAll(each.intervals()));
        whole = result.workloads().stream().allMatch(each -> each.intervals().size() <= 1);
        for (WorkloadResult workload : result.workloads()) {
            List<StateRow> own = StateRow.of(run, workload);
            if (own.isEmpty() && whole) {
                rows.add(new IntervalRow(workload.name(), workload.name(), "", wholeRun(workload)));
            } else if (!whole && result.workloads().size() > 1) {
                rows.add(new IntervalRow(workload.name(), workload.name(), "", null));
            }
            for (StateRow each : own) {
                String span =
                        StateRow.span(each.interval().from(), each.interval().to());
                rows.add(new IntervalRow(
                        workload.name(), whole ? workload.name() : span, each.state(), each.interval()));
            }
        }
    }

    /** Returns the table with its titles, and the lines on connections and pooled abort rates. */
    static List<ReportBlock> blocks(RunResult result) {
        return result.workloads().isEmpty() ? List.of() : new IntervalTable(result, false).blocks();
    }

    /** Returns the same without the abort rates of workloads that only read. */
    static List<ReportBlock> brief(RunResult result) {
        return result.workloads().isEmpty() ? List.of() : new IntervalTable(result, true).blocks();
    }

    /** Returns the same as plain text, without a final line feed. */
    static String text(RunResult result) {
        Section section = new Section(TerminalReport.SUMMARY_SECTIONS.get(0), "", brief(result));
        return TerminalReport.render(new ComposedReport(null, List.of(section)), false, COLUMNS)
                .strip();
    }

    /** Returns the served rows, except those that are still settling after a fault. */
    static List<SteadyState> steady(RunResult result) {
        IntervalTable table = new IntervalTable(result, true);
        List<SteadyState> states = new ArrayList<>();
        for (WorkloadResult workload : result.workloads()) {
            TimedList<StateRow> own = StateRow.of(table.run, workload);
            TimedList<WorkloadPeriod> periods = new TimedList<>(
                    workload.periods(), each -> TimedList.nanos(each.from()), each -> TimedList.nanos(each.to()));
            for (StateRow each : own) {
                List<WorkloadPeriod> near = periods.touching(
                        TimedList.nanos(each.interval().from()),
                        TimedList.nanos(each.interval().to()));
                if (each.isServed() && table.isSteady(near, each.interval())) {
                    states.add(new SteadyState(
                            workload.name(),
                            each.name(),
                            table.abortRate(each.interval()),
                            each.latency(WorkloadInterval.COMMIT).mean(),
                            each.latency(WorkloadInterval.READ).p99(),
                            each.latency(WorkloadInterval.WRITE).p99(),
                            each.latency(WorkloadInterval.WRITE).mean(),
                            near.stream()
                                    .filter(period -> period.status().isSteady()
                                            && QuotedState.rowOf(period, own).equals(Optional.of(each))
                                            && each.hasStateOf(table.run, period))
                                    .map(period -> RunAccount.periodKey(period.kind(), period.fault()))
                                    .findFirst()
                                    .orElse(null),
                            null));
                }
            }
        }
        return states;
    }

    /** Results up to 0.9.0 mark only their periods as steady. */
    private boolean isSteady(List<WorkloadPeriod> periods, WorkloadInterval row) {
        return row.connections() != null
                || result.faults().stream().allMatch(each -> row.to() <= each.at())
                || periods.stream()
                        .anyMatch(each -> each.status().isSteady() && each.from() < row.to() && row.to() <= each.to());
    }

    private List<ReportBlock> blocks() {
        String title = (whole
                        ? "Requests from "
                                + StateRow.span(
                                        result.run().warmup(), result.run().simulated())
                        : "Requests"
                                + (result.workloads().size() == 1
                                        ? " of " + result.workloads().get(0).name()
                                        : "") + " by their start")
                + FigureOverRuns.firstRun(result)
                + (intervals().anyMatch(each -> each.service() != IntervalService.SERVED)
                        ? "; the period of an outage is rounded up"
                        : "");
        List<ReportBlock> blocks = new ArrayList<>();
        for (List<String> part : parts()) {
            if (rowsWithFigures(part).isEmpty()) {
                continue;
            }
            if (!blocks.isEmpty()) {
                blocks.add(GAP);
            }
            String heading = blocks.isEmpty() ? title : part.contains(ABORTS) ? abortsTitle(part) : latencyTitle(part);
            blocks.add(new ReportText(Tone.SOFT, heading));
            blocks.add(table(part).table(heading));
        }
        List<ReportBlock> notes = new ArrayList<>();
        List<WorkloadStates> states = StateTable.states(result);
        List<List<QuotedState>> quoted = QuotedState.of(result);
        for (int i = 0; i < states.size(); i++) {
            connections(states.get(i)).ifPresent(notes::add);
            pooledAborts(states.get(i).workload(), quoted.get(i)).ifPresent(notes::add);
        }
        if (!notes.isEmpty()) {
            blocks.add(GAP);
            blocks.addAll(notes);
        }
        return blocks;
    }

    /** Returns the groups of columns in each table, for the first layout that fits. */
    private List<List<String>> parts() {
        List<String> all = new ArrayList<>(List.of(COUNTS, ABORTS));
        Stream.of(WorkloadInterval.COMMIT, WorkloadInterval.READ, WorkloadInterval.WRITE, TRANSACTION)
                .filter(key -> intervals().anyMatch(each -> stats(each, key).mean() != null))
                .forEach(all::add);
        for (List<Integer> ends : LAYOUTS) {
            List<List<String>> parts = new ArrayList<>();
            int from = 0;
            for (int end : ends) {
                if (from < all.size()) {
                    parts.add(all.subList(from, Math.min(end, all.size())));
                }
                from = end;
            }
            if (parts.stream().allMatch(each -> fits(table(each).table("")))) {
                return parts;
            }
        }
        return all.stream().map(List::of).toList();
    }

    private static String abortsTitle(List<String> part) {
        return part.size() == 1 ? "Aborted attempts" : "Aborted attempts, and latency";
    }

    private String latencyTitle(List<String> part) {
        String transactions = "of whole transactions that succeeded";
        return !part.contains(WorkloadInterval.COMMIT)
                ? "Latency " + transactions
                : part.size() == 1
                        ? "Latency of commits"
                        : "Latency of commits, and " + transactions + (whole ? "" : ", each by its own start");
    }

    private TableOf<IntervalRow> table(List<String> part) {
        TableOf<IntervalRow> table = names(rowsWithFigures(part));
        for (String key : part) {
            if (key.equals(COUNTS)) {
                addCounts(table);
            } else if (key.equals(ABORTS)) {
                column(table, "Abort rate (95 % CI)", this::abortRate);
            } else {
                String name = Words.capitalized(key.replace("-" + TRANSACTION, ""));
                column(
                        table,
                        name + " mean",
                        each -> Figures.duration(stats(each, key).mean()));
                column(
                        table,
                        name + " p99",
                        each -> Figures.duration(stats(each, key).p99()));
            }
        }
        return table;
    }

    private static LatencyStats stats(WorkloadInterval interval, String key) {
        return interval.latency().getOrDefault(key, LatencyStats.NONE);
    }

    private Stream<WorkloadInterval> intervals() {
        return rows.stream().map(IntervalRow::interval).filter(Objects::nonNull);
    }

    /** Leaves out each workload that would have only dashes in some groups of columns. */
    private List<IntervalRow> rowsWithFigures(List<String> keys) {
        Set<String> measured = rows.stream()
                .filter(row -> row.interval != null && keys.stream().anyMatch(key -> hasFigure(row.interval, key)))
                .map(IntervalRow::workload)
                .collect(Collectors.toSet());
        return rows.stream().filter(row -> measured.contains(row.workload)).toList();
    }

    private boolean hasFigure(WorkloadInterval interval, String key) {
        return switch (key) {
            case COUNTS -> true;
            case ABORTS -> !abortRate(interval).equals(Figures.NONE);
            default -> stats(interval, key).mean() != null;
        };
    }

    private TableOf<IntervalRow> names(List<IntervalRow> shown) {
        TableOf<IntervalRow> table = new TableOf<>(shown)
                .name(
                        whole ? "Workload" : "Period",
                        IntervalRow::title,
                        each -> each.interval == null ? Tone.STRONG : Tone.PLAIN);
        return rows.stream().anyMatch(each -> !each.state.isEmpty())
                ? table.name(
                        "State",
                        IntervalRow::state,
                        each -> each.interval == null || each.interval.service() == IntervalService.SERVED
                                ? Tone.PLAIN
                                : Tone.UNSURE)
                : table;
    }

    /** The first block has the totals of failed and late requests, so a column of zeros is left out. */
    private void addCounts(TableOf<IntervalRow> table) {
        column(table, "Requests", each -> Figures.count(each.requests()));
        if (intervals().anyMatch(each -> each.failed() > 0)) {
            column(table, "Failed", each -> Figures.count(each.failed()));
        }
        if (intervals().anyMatch(each -> each.late() != null && each.late() > 0)) {
            column(table, "Late", each -> Figures.count(each.late()));
        }
        if (intervals().anyMatch(each -> each.service() == IntervalService.DEGRADED)) {
            column(table, "Succeeded", IntervalTable::successRate);
        }
    }

    private static String successRate(WorkloadInterval interval) {
        long succeeded = stats(interval, WorkloadInterval.READ).count()
                + stats(interval, WorkloadInterval.WRITE).count();
        return Figures.rate(succeeded / (interval.to() - interval.from()));
    }

    /** Adds a column, unless no row has a figure for it. */
    private void column(TableOf<IntervalRow> table, String title, Function<WorkloadInterval, String> cell) {
        if (intervals().anyMatch(each -> !cell.apply(each).equals(Figures.NONE))) {
            table.figure(title, each -> each.interval == null ? "" : cell.apply(each.interval));
        }
    }

    public static boolean fits(ReportTable table) {
        int width = -2;
        for (int i = 0; i < table.columns().size(); i++) {
            int widest = table.columns().get(i).title().length();
            for (List<ReportText> row : table.rows()) {
                widest = Math.max(widest, row.get(i).phrases().get(0).text().length());
            }
            width += widest + 2;
        }
        return width <= COLUMNS - INDENT;
    }

    private String abortRate(WorkloadInterval interval) {
        List<Double> ends = interval.abortRateInterval();
        if (interval.abortRate() == null || (!readers.isEmpty() && ofReaders.contains(interval))) {
            return Figures.NONE;
        }
        // An older estimate has only weighted counts, which are not the size of its sample.
        return ends.isEmpty() && result.run().estimate() != null
                ? Figures.share(interval.abortRate())
                : StateReport.withInterval(new StateFigures(
                        interval.attempts(), interval.abortRate(), null, null, null, null, ends, null));
    }

    /** A result before 0.9.0 has only the totals of a workload. */
    private WorkloadInterval wholeRun(WorkloadResult workload) {
        WorkloadResult.Transactions counts = workload.transactions();
        return new WorkloadInterval(
                result.run().warmup(),
                result.run().simulated(),
                IntervalService.SERVED,
                counts.offered(),
                counts.gaveUp(),
                counts.late(),
                workload.attempts().committed() + workload.attempts().aborted().total(),
                workload.abortRate(),
                List.of(),
                workload.latency(),
                null);
    }

    private Optional<ReportText> connections(WorkloadStates states) {
        List<ConnectionNeed> needs = needs(states);
        ConnectionNeed before = needs.get(0);
        ConnectionNeed most = needs.stream()
                .max(Comparator.comparingLong(ConnectionNeed::count))
                .orElseThrow();
        String text =
                "Connections needed" + (result.workloads().size() > 1 ? " by " + states.workload() : "") + ": about "
                        + Figures.count(most.count)
                        + (states.pool() == null ? "" : " of " + Figures.count(states.pool())) + " in a steady state";
        if (most.count > before.count && before.count > 0) {
            text += " (" + most.state + "); " + Figures.count(before.count) + " " + before.state;
        }
        Tone tone = states.pool() != null && most.count > states.pool() ? Tone.BAD : Tone.PLAIN;
        return most.count > 0 ? Optional.of(new ReportText(tone, text + ".")) : Optional.empty();
    }

    /** The runs pool only one state after each fault, so the line also names the others. */
    private Optional<ReportText> pooledAborts(String workload, List<QuotedState> states) {
        if (states.stream().allMatch(each -> each.pooled() == null)
                || readers.stream().anyMatch(each -> each.name().equals(workload))) {
            return Optional.empty();
        }
        List<String> rates = states.stream()
                .filter(each -> each.aborts().abortRate() != null)
                .map(each -> each.name() + " " + StateReport.withInterval(each.aborts())
                        + (each.pooled() == null ? " in run 1 only" : ""))
                .distinct()
                .toList();
        return Optional.of(new ReportText("Abort rate" + (result.workloads().size() > 1 ? " of " + workload : "")
                + ", runs pooled (95 % CI): " + String.join("; ", rates) + "."));
    }

    /** Returns the need of each steady row. Results up to 0.9.0 have it only for their periods. */
    private List<ConnectionNeed> needs(WorkloadStates states) {
        List<ConnectionNeed> needs = result.workloads().stream()
                .filter(each -> each.name().equals(states.workload()))
                .flatMap(each -> each.intervals().stream())
                .filter(each -> each.connections() != null)
                .map(each -> need(each.connections(), each.from(), each.to()))
                .toList();
        return !needs.isEmpty()
                ? needs
                : states.periods().stream()
                        .map(each -> need(each.figures().connections(), each.from(), each.to()))
                        .toList();
    }

    private ConnectionNeed need(Double connections, double from, double to) {
        return new ConnectionNeed(
                (long) Math.ceil(StateRank.orZero(connections)),
                PeriodTitle.isIntermittent(run, from, to)
                        ? "within " + StateRow.span(from, to)
                        : PeriodTitle.between(run, from, to));
    }
}
