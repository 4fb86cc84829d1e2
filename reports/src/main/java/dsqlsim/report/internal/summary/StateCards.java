package dsqlsim.report.internal.summary;

import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Figures;
import dsqlsim.report.Headline;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState.StateChange;
import dsqlsim.report.WorkloadPeriod;
import dsqlsim.report.WorkloadPeriod.PeriodKind;
import dsqlsim.report.internal.Summary.WorkloadStates;
import dsqlsim.report.internal.facts.FigureOverRuns;
import dsqlsim.report.internal.facts.PeriodTitle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The cards that quote two periods of one workload from the {@link StateTable}. Without a fault, both periods are the same. */
public record StateCards(RunResult result, WorkloadStates states, WorkloadPeriod before, WorkloadPeriod after) {
    /** Chooses the workload and the period with the worst abort rate; empty if none has a sample. */
    public static Optional<StateCards> of(RunResult result) {
        List<StateCards> all = new ArrayList<>();
        for (WorkloadStates states : StateTable.states(result)) {
            states.periods().stream()
                    .filter(each -> each.figures().abortRate() != null)
                    .forEach(each -> all.add(
                            new StateCards(result, states, states.periods().get(0), each)));
        }
        if (!all.stream().allMatch(StateCards::onlyReads)) {
            all.removeIf(StateCards::onlyReads);
        }
        if (all.stream().anyMatch(StateCards::followsFault)) {
            all.removeIf(each -> !each.followsFault());
        }
        // A small sample is like every other, so only rates within the highest interval are candidates.
        double least = all.stream()
                .mapToDouble(each -> each.after.figures().interval().get(0))
                .max()
                .orElse(0);
        return all.stream()
                .filter(each -> each.after.figures().abortRate() >= least)
                .reduce((a, b) -> b.isWorse(a) ? b : a);
    }

    boolean onlyReads() {
        return result.workloads().stream()
                .anyMatch(each -> each.name().equals(states.workload()) && WorkloadFigures.onlyReads(each));
    }

    private boolean followsFault() {
        return after.kind() != PeriodKind.BEFORE;
    }

    private boolean isWorse(StateCards other) {
        if (!followsFault()) {
            return after.figures().abortRate() > other.after.figures().abortRate();
        }
        return rank() != other.rank() ? rank() > other.rank() : StateReport.isWorse(change(), other.change());
    }

    /** Among like abort rates, a steady state under the fault tells most. */
    private int rank() {
        return !after.status().isSteady() ? 0 : after.kind() == PeriodKind.WITH_FAULT ? 2 : 1;
    }

    private StateChange change() {
        return new StateChange(states.workload(), states.pool(), before.figures(), after.figures());
    }

    Headline aborts() {
        boolean changed = change().abortTrend() != 0;
        String first = changed ? abortRate(before).replace(" %", " -> ") : "";
        boolean unchanged = !changed
                && followsFault()
                && before.figures().abortRate() != null
                && after.figures().abortRate() > 0;
        String runs = isPooled(result, after) ? " (runs pooled)" : FigureOverRuns.firstRun(result);
        String note = periods(changed) + runs + (unchanged ? "; no measurable change" : "");
        return new Headline("Abort rate", "abort-rate", first + abortRate(after), note + wholeRun(), Tone.PLAIN);
    }

    /** Quotes the steady row of the table that contains a period, so that one state has one figure. */
    private String abortRate(WorkloadPeriod period) {
        return result.workloads().stream()
                .filter(each -> each.name().equals(states.workload()) && !isPooled(result, period))
                .flatMap(each -> each.intervals().stream())
                .filter(row -> row.connections() != null && row.from() <= period.from() && period.to() <= row.to())
                .findFirst()
                .map(row -> Figures.share(row.abortRate(), row.attempts()))
                .orElseGet(() -> StateReport.abortRate(period.figures()));
    }

    /** True if the table replaced the abort rate of the first run by that of all runs. */
    public static boolean isPooled(RunResult result, WorkloadPeriod cell) {
        return !result.replications().settled().isEmpty()
                && result.workloads().stream()
                        .flatMap(each -> each.periods().stream())
                        .noneMatch(each -> each.figures().equals(cell.figures()));
    }

    /** Names the rate of the whole run where it matters: an expectation judges it, or another run may be worse. */
    private String wholeRun() {
        boolean repeated = FigureOverRuns.isRepeated(result);
        boolean judged =
                result.expectations().stream().anyMatch(each -> each.text().startsWith("abort-rate"));
        String label = repeated ? "; worst whole run " : "; whole run ";
        return result.workloads().stream()
                .filter(each -> each.name().equals(states.workload()))
                .filter(each -> repeated || (judged && states.periods().size() > 1))
                .findFirst()
                .map(each -> label
                        + Figures.share(
                                FigureOverRuns.highest(
                                        result, RunFigures.scalar(result, "abort-rate", each), each.abortRate()),
                                each.attempts().total()))
                .orElse("");
    }

    /** Returns the median before the faults. Callers of {@link Headline#of} find this card by its label. */
    public Optional<Headline> median() {
        return new StateCards(result, states, before, before).commit(false);
    }

    /** Quotes the period of the abort rate, unless commits were clearly slower in another steady one. */
    Optional<Headline> commit() {
        WorkloadPeriod slowest = states.periods().stream()
                .skip(1)
                .filter(each -> each.status().isSteady() && each.commitMean() != null)
                .filter(each -> each.commitMean() > StateReport.LATENCY_RATIO * StateReport.orZero(before.commitMean()))
                .reduce(
                        after,
                        (a, b) -> b.commitMean() > StateReport.LATENCY_RATIO * StateReport.orZero(a.commitMean())
                                ? b
                                : a);
        return new StateCards(result, states, before, slowest).commit(slowest.commitMean() != null);
    }

    private Optional<Headline> commit(boolean mean) {
        Double usual = mean ? before.commitMean() : before.figures().commitP50();
        boolean both = followsFault() && usual != null;
        return Optional.ofNullable(mean ? after.commitMean() : after.figures().commitP50())
                .map(seconds -> new Headline(
                        mean ? "Commit mean" : "Commit latency p50",
                        "latency",
                        (both ? Figures.duration(usual) + " -> " : "") + Figures.duration(seconds),
                        periods(both) + FigureOverRuns.firstRun(result),
                        Tone.PLAIN));
    }

    private String periods(boolean both) {
        String title = states.periods().size() == 1 ? "Whole run" : PeriodTitle.of(result, after);
        return (result.workloads().size() > 1 ? states.workload() + ": " : "")
                + (both ? "before -> " : "")
                + Character.toLowerCase(title.charAt(0))
                + title.substring(1)
                + (states.periods().size() > 1 && !followsFault() ? " the fault" : "")
                + (after.status().isSteady() ? "" : " (" + StateTable.status(after) + ")");
    }
}
