package dsqlsim.report;

import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.ComposedReport.Importance;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.ReportTable.TableOf;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.report.SettledState.StateChange;
import dsqlsim.report.SettledState.StateFigures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The state before and after faults, as a table and as single figures. */
final class StateReport {
    private static final int ROWS_SHOWN = 8;

    private record StateRow(String subject, String state, StateFigures figures, Integer pool) {}

    private StateReport() {}

    /** The section of a run: for each workload, the state before the faults and after each of them. */
    static Section of(RunResult result) {
        List<FaultResult> faults = result.faults().stream()
                .filter(each -> each.findings().settled() != null)
                .toList();
        List<StateRow> rows = new ArrayList<>();
        for (WorkloadResult workload : result.workloads()) {
            int first = rows.size();
            for (FaultResult fault : faults) {
                SettledState state = fault.findings().settled();
                state.of(workload.name()).ifPresent(change -> {
                    if (rows.size() == first) {
                        rows.add(new StateRow(workload.name(), "before", change.before(), change.pool()));
                    }
                    String name = label(state) + (faults.size() > 1 ? " (" + fault.id() + ")" : "");
                    rows.add(new StateRow(workload.name(), name, change.after(), change.pool()));
                });
            }
        }
        List<ReportBlock> blocks =
                new ArrayList<>(List.of(table("workload", rows).atMost(ROWS_SHOWN)));
        for (int i = 0; i < faults.size(); i++) {
            SettledState state = faults.get(i).findings().settled();
            ReportText text = explanation(faults.get(i).id(), state);
            blocks.add(state.status().isSteady() || i >= RunReport.FAULTS_SHOWN ? text.only(Importance.DETAIL) : text);
        }
        return new Section("states", "Before and after" + FigureOverRuns.firstRun(result), "", blocks);
    }

    /** The section of a comparison: the worst workload of each architecture. */
    static Section of(List<WorstCase> designs) {
        List<StateRow> rows = new ArrayList<>();
        List<ReportBlock> blocks = new ArrayList<>();
        for (WorstCase design : designs) {
            SettledState state = design.findingsOrNone().settled();
            Optional.ofNullable(state).flatMap(StateReport::worst).ifPresent(change -> {
                rows.add(new StateRow(design.architecture(), "before", change.before(), change.pool()));
                rows.add(new StateRow(design.architecture(), label(state), change.after(), change.pool()));
                if (!state.status().isSteady()) {
                    blocks.add(explanation(design.architecture(), state).only(Importance.DETAIL));
                }
            });
        }
        blocks.add(0, table("architecture", rows));
        return new Section("states", "Before and after (worst run and workload)", "", blocks);
    }

    private static ReportTable table(String subject, List<StateRow> rows) {
        return new TableOf<>(rows)
                .name(subject, StateRow::subject)
                .name("state", StateRow::state)
                .figure("abort rate", each -> abortRate(each.figures))
                .duration("commit p50", each -> each.figures.commitP50())
                .duration("p99", each -> each.figures.commitP99())
                .only(Importance.DETAIL)
                .figure("served", each -> Figures.share(each.figures.served(), each.figures.attempts()))
                .figure(
                        "connections needed",
                        StateReport::connections,
                        each -> lacksConnections(each) ? Tone.BAD : Tone.PLAIN)
                .table("Before and after");
    }

    private static boolean lacksConnections(StateRow row) {
        return row.pool != null && row.figures.connections() != null && row.figures.connections() > row.pool;
    }

    private static String connections(StateRow row) {
        Double needed = row.figures.connections();
        return needed == null
                ? Figures.NONE
                : Figures.count((long) Math.ceil(needed)) + (row.pool == null ? "" : " of " + Figures.count(row.pool));
    }

    private static ReportText explanation(String subject, SettledState state) {
        String period = Figures.instant(Math.rint(state.from())) + " to " + Figures.instant(Math.rint(state.to()));
        if (state.status() == SettledStatus.SETTLED) {
            return new ReportText(Tone.SOFT, "The phase 'settled " + subject + "' lasts from " + period + ".");
        }
        return new ReportText(
                Tone.SOFT,
                subject + " has no settled state: " + state.status().reason() + "."
                        + (state.to() > state.from() ? " Its figures cover " + period + "." : ""));
    }

    static String label(SettledState state) {
        return switch (state.status()) {
            case SETTLED -> "settled";
            case REPAIRED -> "after the repair";
            case NOT_RECOVERED -> isPartlyServed(state) ? "still degraded" : "not recovered";
            case QUEUE_GROWS -> "queue grows";
            case TOO_SHORT -> "not yet settled";
        };
    }

    /** True if every workload still completes transactions, and some workload commits writes. */
    private static boolean isPartlyServed(SettledState state) {
        return state.workloads().stream().allMatch(each -> orLowest(each.after().served()) > 0)
                && state.workloads().stream().anyMatch(each -> each.after().commitP50() != null);
    }

    /** Returns the workload with the highest abort rate after the fault, and among equals the slowest commits. */
    static Optional<StateChange> worst(SettledState state) {
        return state.workloads().stream()
                .max(Comparator.comparingDouble(
                                (StateChange each) -> orLowest(each.after().abortRate()))
                        .thenComparingDouble(each -> orLowest(each.after().commitP50())));
    }

    /** Returns the worse of two states. A period that was merely too short hides no other finding. */
    static SettledState worse(SettledState a, SettledState b) {
        Comparator<SettledState> order = Comparator.comparingInt(StateReport::severity)
                .thenComparingDouble(each -> after(each, StateFigures::abortRate))
                .thenComparingDouble(each -> after(each, StateFigures::commitP50));
        return order.compare(b, a) > 0 ? b : a;
    }

    private static int severity(SettledState state) {
        return switch (state.status()) {
            case TOO_SHORT -> 0;
            case SETTLED, REPAIRED -> 1;
            case NOT_RECOVERED, QUEUE_GROWS -> 2;
        };
    }

    private static double after(SettledState state, Function<StateFigures, Double> figure) {
        return worst(state).map(StateChange::after).map(figure).orElse(-1.0);
    }

    private static double orLowest(Double value) {
        return value == null ? -1 : value;
    }

    /** Returns both abort rates of a row of an assessment. */
    static String abortRates(MatrixCell cell) {
        return stateOf(cell).flatMap(StateReport::abortRates).orElse(Figures.NONE);
    }

    /** Returns the same, with the other figures of the two states. */
    static ReportText summary(MatrixCell cell) {
        String rates = abortRates(cell);
        if (rates.equals(Figures.NONE)) {
            String during = AssessmentWords.abortRate(cell);
            return new ReportText(during.equals(Figures.NONE) ? rates : during + " during the failure");
        }
        SettledState state = stateOf(cell).orElseThrow();
        StateChange change = worst(state).orElseThrow();
        String rest = label(state) + ": commit p50 "
                + Figures.duration(change.before().commitP50()) + " -> "
                + Figures.duration(change.after().commitP50()) + ", needs "
                + connections(new StateRow("", "", change.after(), change.pool())) + " connections";
        return ReportText.drawn(
                rates + " (" + rest + ")",
                (rates + "<span class=\"about\">" + rest + "</span>").replace(" -> ", " \u2192 "));
    }

    private static Optional<SettledState> stateOf(MatrixCell cell) {
        return Optional.ofNullable(cell.effect())
                .map(each -> each.detail().settled())
                .filter(each -> each.status() != SettledStatus.TOO_SHORT);
    }

    static String abortRate(StateFigures figures) {
        return Figures.share(figures.abortRate(), figures.attempts());
    }

    /** Returns both abort rates of the worst workload, such as {@code 0.8 -> 2.9 %}; empty if the state is null or lacks one. */
    static Optional<String> abortRates(SettledState state) {
        return Optional.ofNullable(state)
                .flatMap(StateReport::worst)
                .filter(each ->
                        each.before().abortRate() != null && each.after().abortRate() != null)
                .map(each -> abortRate(each.before()).replace(" %", " -> ") + abortRate(each.after()));
    }
}
