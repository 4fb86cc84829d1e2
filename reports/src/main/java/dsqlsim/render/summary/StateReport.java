package dsqlsim.render.summary;

import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.HarmText;
import dsqlsim.report.AbortSample;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.report.SettledState.StateChange;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.report.StateRank;
import dsqlsim.report.WorstCase;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The state before and after faults, as a table and as single figures. */
public final class StateReport {
    public static final String NO_CHANGE = "no measurable change";

    static final String QUEUE_GROWS = "queue grows";

    /** A narrower interval is usable, however few aborts it rests on. */
    private static final double USABLE_WIDTH = 0.001;

    /** This many independent aborts give a rate to within about a quarter. */
    private static final int ABORTS_WANTED = 70;

    private record DesignState(String subject, String state, StateFigures figures, Integer pool) {}

    private StateReport() {}

    /** The section of a run: its table, and advice on the size of its sample. */
    public static Section of(RunResult result) {
        List<ReportBlock> blocks = new ArrayList<>(IntervalTable.blocks(result));
        if (result.run().measured() == null) {
            advice(worst(result), result.replications().count()).ifPresent(blocks::add);
        }
        return new Section("states", "Workloads by period", blocks);
    }

    private static String period(double from, double to) {
        return Figures.instant(Math.rint(from)) + " to " + Figures.instant(Math.rint(to));
    }

    /** Returns the state around a fault, with the abort rates of all runs; null if it has none. */
    static SettledState pooled(RunResult result, FaultResult fault) {
        return result.replications()
                .settled()
                .getOrDefault(fault.id(), fault.findings().settled());
    }

    /** Names the number of runs that would narrow an interval which is wider than its rate. A workload without aborts needs none. */
    private static Optional<ReportText> advice(SettledState state, int runs) {
        return rated(state)
                .filter(each -> state.status().isSteady() && hasAborts(each))
                .flatMap(each -> {
                    boolean before = shortfall(each.before()) >= shortfall(each.after());
                    double needed = runs * shortfall(before ? each.before() : each.after());
                    String text = "The abort rate of " + each.workload()
                            + (before ? " before the fault" : " once service has settled")
                            + " rests on few aborts. To narrow its interval, use --repeat "
                            + 5 * (long) Math.ceil(needed / 5) + ".";
                    return Optional.of(new ReportText(Tone.SOFT, text)).filter(_ -> needed > runs);
                });
    }

    /** Returns the factor by which the sample of a state must grow; 0 if its interval is usable. */
    private static double shortfall(StateFigures state) {
        double width = state.interval().get(1) - state.interval().get(0);
        double aborts = state.abortRate() * AbortSample.of(state).effectiveAttempts();
        return width > Math.max(state.abortRate(), USABLE_WIDTH) ? ABORTS_WANTED / Math.max(1, aborts) : 0;
    }

    public static boolean hasAborts(StateChange change) {
        return change.before().abortRate() > 0 || change.after().abortRate() > 0;
    }

    /** The section of a comparison: the worst workload of each architecture. */
    public static Section of(List<WorstCase> designs) {
        List<ReportBlock> blocks = new ArrayList<>();
        for (WorstCase design : designs) {
            SettledState state = design.findingsOrNone().settled();
            if (state != null
                    && StateRank.worst(state).isPresent()
                    && !state.status().isSteady()) {
                blocks.add(explanation(DatabaseName.of(design), state).only(Importance.DETAIL));
            }
        }
        List<String> unchanged = designs.stream()
                .filter(each -> rated(each.findingsOrNone().settled())
                        .filter(change -> hasAborts(change) && change.abortTrend() == 0)
                        .isPresent())
                .map(DatabaseName::of)
                .toList();
        if (!unchanged.isEmpty()) {
            blocks.add(
                    0,
                    new ReportText(
                            Tone.SOFT, "The abort rate shows " + NO_CHANGE + " on " + Words.listed(unchanged) + "."));
        }
        blocks.add(0, table("architecture", states(designs)));
        return new Section(
                "states", "Before and after (worst workload of one sample run; abort rates pool the runs)", "", blocks);
    }

    /** Returns the connections that the worst workload of each architecture needs before and after the fault. */
    public static Section connectionsOf(List<WorstCase> designs) {
        ReportTable table = new TableOf<>(states(designs))
                .name("Architecture", DesignState::subject)
                .name("State", DesignState::state)
                .column(CellKind.FIGURE, "Connections needed", each -> connections(each.figures, each.pool))
                .table("Connections needed");
        return new Section(
                "states", "Connections needed (worst workload of one run)", "", List.of(table.only(Importance.DETAIL)));
    }

    private static List<DesignState> states(List<WorstCase> designs) {
        List<DesignState> rows = new ArrayList<>();
        for (WorstCase design : designs) {
            SettledState state = design.findingsOrNone().settled();
            Optional.ofNullable(state).flatMap(StateRank::worst).ifPresent(change -> {
                rows.add(new DesignState(DatabaseName.of(design), "before", change.before(), change.pool()));
                rows.add(new DesignState(DatabaseName.of(design), label(state), change.after(), change.pool()));
            });
        }
        return rows;
    }

    private static ReportTable table(String subject, List<DesignState> rows) {
        return new TableOf<>(rows)
                .name(subject, DesignState::subject)
                .name("state", DesignState::state)
                .figure("abort rate", each -> abortRate(each.figures))
                .figure("95 % CI", each -> interval(each.figures))
                .duration("commit p50", each -> each.figures.commitP50())
                .duration("p99", each -> each.figures.commitP99())
                .only(Importance.DETAIL)
                .figure("served", each -> Figures.share(each.figures.served(), each.figures.attempts()))
                .column(CellKind.FIGURE, "connections needed", each -> connections(each.figures, each.pool))
                .table("Before and after");
    }

    static ReportText connections(StateFigures figures, Integer pool) {
        boolean lacking = pool != null && StateRank.orZero(figures.connections()) > pool;
        return new ReportText(lacking ? Tone.BAD : Tone.PLAIN, needed(figures.connections(), pool));
    }

    public static String needed(Double connections, Integer pool) {
        return connections == null
                ? Figures.NONE
                : Figures.count((long) Math.ceil(connections)) + (pool == null ? "" : " of " + Figures.count(pool));
    }

    private static ReportText explanation(String subject, SettledState state) {
        return new ReportText(
                Tone.SOFT,
                subject + " has no settled state: " + state.status().reason() + "."
                        + (state.to() > state.from()
                                ? " Its figures cover " + period(state.from(), state.to()) + "."
                                : ""));
    }

    public static String label(SettledState state) {
        return label(state.status(), isPartlyServed(state));
    }

    static String label(SettledStatus status, boolean partlyServed) {
        return switch (status) {
            case SETTLED -> "settled";
            case REPAIRED -> "after the repair";
            case NOT_RECOVERED -> HarmText.unrecovered(partlyServed);
            case QUEUE_GROWS -> QUEUE_GROWS;
            case TOO_SHORT -> "not yet settled";
        };
    }

    /** True if every workload still completes transactions, and some workload commits writes. */
    private static boolean isPartlyServed(SettledState state) {
        return state.workloads().stream()
                        .allMatch(each -> StateRank.orZero(each.after().served()) > 0)
                && state.workloads().stream().anyMatch(each -> each.after().commitP50() != null);
    }

    /** Returns the worst pooled state after a fault of a run; null without one. */
    static SettledState worst(RunResult result) {
        return result.faults().stream()
                .map(each -> pooled(result, each))
                .filter(Objects::nonNull)
                .reduce(StateRank::worse)
                .orElse(null);
    }

    public static String abortRate(StateFigures figures) {
        return Figures.share(figures.abortRate(), figures.attempts());
    }

    static String withInterval(StateFigures figures) {
        return abortRate(figures) + " (" + interval(figures) + ")";
    }

    public static String interval(StateFigures figures) {
        return figures.abortRate() == null ? Figures.NONE : AbortSample.text(figures.interval());
    }

    /** Returns the worst workload; empty if the state is null or that workload lacks an abort rate. */
    public static Optional<StateChange> rated(SettledState state) {
        return Optional.ofNullable(state)
                .flatMap(StateRank::worst)
                .filter(each ->
                        each.before().abortRate() != null && each.after().abortRate() != null);
    }

    /** Returns both abort rates of the worst workload, or only the later one if no change is measurable. */
    public static Optional<String> abortRates(SettledState state) {
        return rated(state)
                .map(each -> each.abortTrend() == 0
                        ? abortRate(each.after())
                        : abortRate(each.before()).replace(" %", " -> ") + abortRate(each.after()));
    }
}
