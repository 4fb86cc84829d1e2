package dsqlsim.report.internal.summary;

import dsqlsim.report.ComposedReport;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Figures;
import dsqlsim.report.ReportTable;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.report.TerminalReport;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadInterval.IntervalService;
import dsqlsim.report.WorkloadPeriod;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.report.internal.RunAccount.SteadyState;
import dsqlsim.report.internal.Summary.WorkloadStates;
import dsqlsim.report.internal.TableOf;
import dsqlsim.report.internal.facts.FigureOverRuns;
import dsqlsim.report.internal.facts.MistakeStory;
import dsqlsim.report.internal.facts.PeriodTitle;
import dsqlsim.report.internal.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** The table that covers a run: the requests of each workload by their start. If it is too wide, its latencies are a second table. */
public final class IntervalTable {
    private static final int COLUMNS = 100;
    private static final int INDENT = 2;

    /** A blank line of the terminal. */
    private static final ReportText GAP = new ReportText("").only(ComposedReport.Importance.BRIEF);

    /** Results before 0.9.0 have one latency for reads and writes. */
    private static final String TRANSACTION = "transaction";

    /** A row without an interval names the workload of the rows below it. */
    private record IntervalRow(String title, String state, WorkloadInterval interval) {}

    private record ConnectionNeed(long count, String state) {}

    private final RunResult result;
    private final List<IntervalRow> rows = new ArrayList<>();

    /** True if each workload has one row, which then has its name. */
    private final boolean whole;

    /** The workloads whose abort rate is left out. */
    private final List<WorkloadResult> readers;

    private IntervalTable(RunResult result, boolean brief) {
        this.result = result;
        readers = result.workloads().stream()
                .filter(each -> brief && WorkloadFigures.onlyReads(each))
                .toList();
        whole = result.workloads().stream().allMatch(each -> each.intervals().size() <= 1);
        for (WorkloadResult workload : result.workloads()) {
            List<WorkloadInterval> intervals = workload.intervals();
            if (whole) {
                rows.add(new IntervalRow(
                        workload.name(), "", intervals.isEmpty() ? wholeRun(workload) : intervals.get(0)));
                continue;
            }
            if (result.workloads().size() > 1) {
                rows.add(new IntervalRow(workload.name(), "", null));
            }
            for (int i = 0; i < intervals.size(); i++) {
                WorkloadInterval each = intervals.get(i);
                boolean settles = i + 1 < intervals.size()
                        && state(intervals.get(i + 1)).equals(state(each))
                        && workload.periods().stream()
                                .anyMatch(period -> period.from() == each.to()
                                        && period.status().isSteady());
                rows.add(new IntervalRow(span(each.from(), each.to()), settles ? "settling" : state(each), each));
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
        Section section = new Section(SummaryScreen.SECTIONS.get(0), "", brief(result));
        return TerminalReport.render(new ComposedReport(null, List.of(section)), false, COLUMNS)
                .strip();
    }

    /** Returns the served rows, except those that are still settling after a fault. */
    static List<SteadyState> steady(RunResult result) {
        IntervalTable table = new IntervalTable(result, true);
        List<SteadyState> states = new ArrayList<>();
        for (WorkloadResult workload : result.workloads()) {
            List<String> seen = new ArrayList<>();
            for (WorkloadInterval each : workload.intervals()) {
                if (each.service() == IntervalService.SERVED && table.isSteady(workload, each)) {
                    Function<String, LatencyStats> latency =
                            key -> each.latency().getOrDefault(key, LatencyStats.NONE);
                    String state = result.faults().isEmpty() ? span(each.from(), each.to()) : table.state(each);
                    String since = seen.contains(state) ? ", from " + time(each.from(), 1) : "";
                    seen.add(state);
                    states.add(new SteadyState(
                            workload.name(),
                            state + since,
                            table.abortRate(each),
                            latency.apply(WorkloadInterval.COMMIT).mean(),
                            latency.apply(WorkloadInterval.READ).p99(),
                            latency.apply(WorkloadInterval.WRITE).p99()));
                }
            }
        }
        return states;
    }

    /** Results up to 0.9.0 mark only their periods as steady. */
    private boolean isSteady(WorkloadResult workload, WorkloadInterval row) {
        return row.connections() != null
                || result.faults().stream().allMatch(each -> row.to() <= each.at())
                || workload.periods().stream()
                        .anyMatch(each -> each.status().isSteady() && each.from() < row.to() && row.to() <= each.to());
    }

    private List<ReportBlock> blocks() {
        String title = (whole
                        ? "Requests from "
                                + span(result.run().warmup(), result.run().simulated())
                        : "Requests"
                                + (result.workloads().size() == 1
                                        ? " of " + result.workloads().get(0).name()
                                        : "") + " by their start")
                + FigureOverRuns.firstRun(result)
                + (rows.stream()
                                .anyMatch(each ->
                                        each.interval != null && each.interval.service() != IntervalService.SERVED)
                        ? "; the period of an outage is rounded up"
                        : "");
        String latency = "Latency of commits, and of whole transactions that succeeded"
                + (whole ? "" : ", each by its own start");
        List<ReportBlock> blocks = new ArrayList<>(List.of(new ReportText(Tone.SOFT, title)));
        ReportTable single = latencies(counts(names(true))).table(title);
        if (fits(single)) {
            blocks.add(single);
        } else {
            ReportTable second = latencies(names(true)).table(latency);
            blocks.add(counts(names(true)).table(title));
            blocks.addAll(List.of(GAP, new ReportText(Tone.SOFT, latency)));
            blocks.add(fits(second) ? second : latencies(names(false)).table(latency));
        }
        List<ReportBlock> notes = new ArrayList<>();
        StateTable.states(result).forEach(each -> notes.addAll(notes(each)));
        if (!notes.isEmpty()) {
            blocks.add(GAP);
            blocks.addAll(notes);
        }
        return blocks;
    }

    private TableOf<IntervalRow> names(boolean withState) {
        TableOf<IntervalRow> table = new TableOf<>(rows)
                .name(
                        whole ? "Workload" : "Period",
                        IntervalRow::title,
                        each -> each.interval == null ? Tone.STRONG : Tone.PLAIN);
        return withState && rows.stream().anyMatch(each -> !each.state.isEmpty())
                ? table.name(
                        "State",
                        IntervalRow::state,
                        each -> each.interval == null || each.interval.service() == IntervalService.SERVED
                                ? Tone.PLAIN
                                : Tone.UNSURE)
                : table;
    }

    private TableOf<IntervalRow> counts(TableOf<IntervalRow> table) {
        column(table, "Requests", each -> Figures.count(each.requests()));
        column(table, "Failed", each -> Figures.count(each.failed()));
        column(table, "Late", each -> each.late() == null ? Figures.NONE : Figures.count(each.late()));
        column(table, "Abort rate (95 % CI)", this::abortRate);
        return table;
    }

    private TableOf<IntervalRow> latencies(TableOf<IntervalRow> table) {
        for (String key :
                List.of(WorkloadInterval.COMMIT, WorkloadInterval.READ, WorkloadInterval.WRITE, TRANSACTION)) {
            String name = Words.capitalized(key.replace("-" + TRANSACTION, ""));
            Function<WorkloadInterval, LatencyStats> stats =
                    each -> each.latency().getOrDefault(key, LatencyStats.NONE);
            column(
                    table,
                    name + " mean",
                    each -> Figures.duration(stats.apply(each).mean()));
            column(
                    table,
                    name + " p99",
                    each -> Figures.duration(stats.apply(each).p99()));
        }
        return table;
    }

    /** Adds a column, unless no row has a figure for it. */
    private void column(TableOf<IntervalRow> table, String title, Function<WorkloadInterval, String> cell) {
        if (rows.stream()
                .anyMatch(each ->
                        each.interval != null && !cell.apply(each.interval).equals(Figures.NONE))) {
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

    static String span(double from, double to) {
        return time(from, to - from) + " to " + time(to, to - from);
    }

    /** Rounds a bound to tenths, or to seconds from ten minutes on. The two bounds of a short interval still differ. */
    private static String time(double seconds, double length) {
        double scale = length < 0.1 ? 1000 : seconds < 600 || length < 1 ? 10 : 1;
        return Figures.instant(Math.round(seconds * scale) / scale);
    }

    private String state(WorkloadInterval interval) {
        return switch (interval.service()) {
            case OUTAGE -> servesWrongData(interval) ? "wrong data" : "outage";
            case DEGRADED -> "degraded";
            case INTERMITTENT -> "repeated outages";
            case SERVED -> result.faults().isEmpty() ? "" : PeriodTitle.between(result, interval.from(), interval.to());
        };
    }

    private boolean servesWrongData(WorkloadInterval interval) {
        return result.faults().stream()
                .anyMatch(each -> MistakeStory.servesWrongData(each) && each.at() == interval.from());
    }

    private String abortRate(WorkloadInterval interval) {
        List<Double> ends = interval.abortRateInterval();
        if (interval.abortRate() == null
                || readers.stream().anyMatch(each -> each.intervals().contains(interval))) {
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
                workload.latency());
    }

    /** These figures are those of the settled states, without any outage or backlog. */
    private List<ReportBlock> notes(WorkloadStates states) {
        List<ReportBlock> notes = new ArrayList<>();
        String name = result.workloads().size() > 1 ? " by " + states.workload() : "";
        List<ConnectionNeed> needs = needs(states);
        ConnectionNeed before = needs.get(0);
        ConnectionNeed most = needs.stream()
                .max(Comparator.comparingLong(ConnectionNeed::count))
                .orElseThrow();
        List<String> pooled = new ArrayList<>();
        for (WorkloadPeriod each : states.periods()) {

            if (StateCards.isPooled(result, each) && each.figures().abortRate() != null) {
                pooled.add(label(each) + " " + StateTable.abortRate(each));
            }
        }
        if (most.count > 0) {
            String text = "Connections needed" + name + ": " + Figures.count(most.count)
                    + (states.pool() == null ? "" : " of " + Figures.count(states.pool())) + " in a steady state";
            if (most.count > before.count && before.count > 0) {
                text += " (" + most.state + "); " + Figures.count(before.count) + " " + before.state;
            }
            notes.add(new ReportText(
                    states.pool() != null && most.count > states.pool() ? Tone.BAD : Tone.PLAIN, text + "."));
        }
        if (!pooled.isEmpty() && readers.stream().noneMatch(each -> each.name().equals(states.workload()))) {
            notes.add(new ReportText("Abort rate" + name.replace(" by ", " of ") + ", runs pooled (95 % CI): "
                    + String.join("; ", pooled) + "."));
        }
        return notes;
    }

    private String label(WorkloadPeriod period) {
        return PeriodTitle.between(result, period.from(), period.to());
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
        String state = PeriodTitle.between(result, from, to);
        return new ConnectionNeed(
                (long) Math.ceil(StateReport.orZero(connections)),
                state.endsWith(" at times") ? "within " + span(from, to) : state);
    }
}
