package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.render.summary.StateReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.CommitMeans;
import dsqlsim.report.ServiceRecovery;
import dsqlsim.report.SettledState;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.report.SettledState.StateChange;
import dsqlsim.report.StateRank;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.Optional;

/** Describes the settled state of a cell of an assessment. */
final class CellStates {
    private CellStates() {}

    /** Returns the line with the interval of a row of an assessment; empty unless its abort rate changed. */
    static Optional<String> note(MatrixCell cell) {
        return rated(cell)
                .filter(each -> each.abortTrend() != 0)
                .map(each -> "aborts: interval (95 %) " + StateReport.interval(each.after()));
    }

    /** Returns a sentence on the abort rate in normal operation, which all rows of an architecture share; empty without aborts. */
    static Optional<String> normalAborts(List<MatrixCell> column) {
        return column.stream()
                .flatMap(each -> rated(each).stream())
                .filter(each -> each.before().abortRate() > 0)
                .findFirst()
                .map(each -> "In normal operation, " + StateReport.abortRate(each.before()) + " of the attempts of '"
                        + each.workload() + "' abort (95 % interval: " + StateReport.interval(each.before()) + ").");
    }

    /** Returns the abort rates of a row of an assessment. */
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
        StateChange change = StateRank.worst(state).orElseThrow();
        String rest =
                (StateReport.hasAborts(change) ? "interval (95 %) " + StateReport.interval(change.after()) + "; " : "")
                        + StateReport.label(state)
                        + (change.commitMean() == null ? ": commit p50 " : ": commit mean ")
                        + Figures.duration(CommitMeans.orMedians(change).before()) + " -> "
                        + Figures.duration(CommitMeans.orMedians(change).after()) + ", needs "
                        + StateReport.needed(change.after().connections(), change.pool()) + " connections";
        return ReportText.drawn(
                rates + " (" + rest + ")",
                (rates + "<span class=\"about\">" + rest + "</span>").replace(" -> ", " \u2192 "));
    }

    /** Returns a sentence with the commit latency and the abort rate after a failure; empty if no write commits then. */
    static Optional<String> sentence(MatrixCell cell, String start, AssessmentResult result) {
        return stateOf(cell)
                .flatMap(state -> StateReport.rated(state)
                        .filter(each -> each.before().commitP50() != null
                                && each.after().commitP50() != null)
                        .map(each -> start + " '" + FailureTitles.of(result, cell.failure())
                                + (state.status() == SettledStatus.SETTLED
                                        ? "', "
                                        : "' (" + StateReport.label(state) + "), ")
                                + database(cell) + "a commit"
                                + (state.workloads().size() > 1 ? " of '" + each.workload() + "'" : "")
                                + " takes "
                                + Figures.duration(CommitMeans.orMedians(each).after()) + " (before: "
                                + Figures.duration(CommitMeans.orMedians(each).before()) + "). The abort rate is "
                                + StateReport.abortRate(each.after()) + " (before: "
                                + StateReport.abortRate(each.before())
                                + (StateReport.hasAborts(each) && each.abortTrend() == 0
                                        ? "; " + StateReport.NO_CHANGE
                                        : "")
                                + ")."));
    }

    /** Returns a clause with the database's own downtime, if the application makes that of the service much longer. */
    private static String database(MatrixCell cell) {
        ServiceRecovery both = cell.effect().detail().application();
        return both == null
                        || both.database() == null
                        || both.database() == 0
                        || (both.service() != null && 2 * both.database() > both.service())
                ? ""
                : "the database alone is back in " + AssessmentWords.time(both.database()) + ", and ";
    }

    /** Returns the worst workload of a row before and after the failure; empty without both abort rates. */
    static Optional<StateChange> rated(MatrixCell cell) {
        return stateOf(cell).flatMap(StateReport::rated);
    }

    private static Optional<SettledState> stateOf(MatrixCell cell) {
        return Optional.ofNullable(cell.effect())
                .map(each -> each.detail().settled())
                .filter(each -> each.status() != SettledStatus.TOO_SHORT);
    }
}
