package dsqlsim.render.assessment;

import dsqlsim.render.assessment.ReviewTable.DesignRow;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.PassStatus;
import dsqlsim.report.PooledState;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.words.FailureNames;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of each workload's latency and aborts, in normal operation and after each loss. */
record StateRows(List<ReviewColumn> columns, boolean oneLine) {
    /** Fewer requests than this have no 99th percentile. */
    private static final int FEW_REQUESTS = 100;

    Section section() {
        List<DesignRow> rows = new ArrayList<>();
        add(rows, "Normal operation", StateRows::normal, _ -> Optional.empty(), _ -> Figures.NONE);
        for (ReviewRow row : losses(columns)) {
            add(
                    rows,
                    row.title(),
                    column -> after(row, column),
                    column -> row.cell(column).flatMap(each -> row.target(column, each)),
                    column -> row.cell(column).isEmpty() ? row.absence(column) : Figures.NONE);
        }
        List<ReportBlock> table = List.of(ReviewTable.sideBySide("Latency and aborts", "", columns, rows));
        return new Section("settled", "Latency and aborts, once service has settled", "", table);
    }

    /** Returns the rows of a lost zone or region, and those whose states an objective judges. */
    static List<ReviewRow> losses(List<ReviewColumn> columns) {
        return ReviewRow.of(columns).stream()
                .filter(row -> row.cells(columns).stream()
                        .anyMatch(cell -> FailureNames.is(cell.failure(), "zone")
                                || FailureNames.is(cell.failure(), "region")
                                || states(cell).anyMatch(each -> !each.normal() && each.verdict() != null)))
                .toList();
    }

    /** All targets of a design share their seeds, so the one with the most evidence stands for its normal operation. */
    static List<PooledState> normal(ReviewColumn column) {
        return column.system().cases().stream()
                .map(cell -> states(cell).filter(PooledState::normal).toList())
                .filter(each -> !each.isEmpty())
                .max(Comparator.comparing((List<PooledState> all) ->
                                all.stream().anyMatch(each -> each.verdict() == Verdict.MISSED))
                        .thenComparingLong(all -> all.getFirst().requests()))
                .orElse(List.of());
    }

    static List<PooledState> after(ReviewRow row, ReviewColumn column) {
        return row.cell(column).stream()
                .flatMap(StateRows::states)
                .filter(each -> !each.normal())
                .toList();
    }

    private static Stream<PooledState> states(MatrixCell cell) {
        return cell.effect() == null ? Stream.of() : cell.effect().detail().states().stream();
    }

    /** Adds a row for each workload. Workloads are matched by name, unless each design has only one. */
    private void add(
            List<DesignRow> rows,
            String title,
            Function<ReviewColumn, List<PooledState>> states,
            Function<ReviewColumn, Optional<String>> target,
            Function<ReviewColumn, String> absence) {
        boolean named =
                columns.stream().anyMatch(each -> each.system().clients().size() > 1);
        columns.stream()
                .flatMap(column -> states.apply(column).stream())
                .map(each -> named ? List.of(each.workload()) : List.<String>of())
                .distinct()
                .forEach(workload -> rows.add(new DesignRow(
                        ReviewTable.lines(
                                new ReportText(Tone.STRONG, title),
                                workload.stream()
                                        .map(each -> "workload '" + each + "'")
                                        .toList(),
                                oneLine),
                        column -> states.apply(column).stream()
                                .filter(each -> !named || workload.contains(each.workload()))
                                .findFirst()
                                .map(each -> cell(each, target.apply(column)))
                                .orElse(new ReportText(Tone.SOFT, absence.apply(column))))));
    }

    private ReportText cell(PooledState state, Optional<String> target) {
        List<String> further = new ArrayList<>();
        further.add(figure("p99", Figures.duration(state.latency()), state.latencyVerdict()));
        // A rate beside its limit has the digits of the sentences that name it.
        boolean abortsDecide =
                state.abortsVerdict() == state.verdict() && state.verdict() != null && state.verdict() != Verdict.MET;
        String aborts = state.aborts() == null || abortsDecide
                ? Figures.value(state.aborts(), "share")
                : Figures.coarseShare(state.aborts());
        further.add(abortsDecide ? 0 : 1, figure("aborts", aborts, state.abortsVerdict()));
        if (state.requests() == 0) {
            further = new ArrayList<>(List.of("no steady state"));
        } else if (state.requests() < FEW_REQUESTS) {
            further.add("only " + Figures.counted(state.requests(), "request"));
        }
        target.ifPresent(further::add);
        String figures = further.removeFirst();
        PassStatus status = PassStatus.of(state.verdict());
        boolean marked = state.verdict() != null && state.verdict() != Verdict.MET;
        return ReviewTable.lines(
                marked
                        ? new ReportText(status.tone(), status.text()).then(Tone.PLAIN, figures)
                        : new ReportText(figures),
                further,
                oneLine);
    }

    private static String figure(String name, String value, Verdict verdict) {
        return name + " " + value + (verdict == Verdict.MISSED ? " > limit" : "");
    }
}
