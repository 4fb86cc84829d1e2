package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.summary.StateReport;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.EffectDetail.TransactionToll;
import dsqlsim.report.PassStatus;
import dsqlsim.report.SettledState.StateChange;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The one table of a review. It has a column for each design, a row for each failure, and then the figures of the whole design. */
final class ReviewTable {
    /** A row of a table that has a column for each design. */
    record DesignRow(ReportText title, Function<ReviewColumn, ReportText> cell) {}

    private final List<ReviewColumn> columns;
    private final boolean oneLine;
    private final List<DesignRow> rows = new ArrayList<>();

    private ReviewTable(List<ReviewColumn> columns, boolean oneLine) {
        this.columns = columns;
        this.oneLine = oneLine;
    }

    /** With {@code oneLine}, the further lines of a cell follow in brackets, as Markdown needs. */
    static ReportTable of(List<ReviewColumn> columns, boolean oneLine) {
        ReviewTable table = new ReviewTable(columns, oneLine);
        Function<ReviewColumn, String> product = each -> DesignDifferences.product(each.system());
        // The name of a file need not say which database it has.
        if (columns.stream().allMatch(ReviewColumn::isOwn)
                && columns.stream().map(product).distinct().count() > 1) {
            table.add("Database", product);
        }
        ReviewColumn.rows(columns).forEach(table::addFailure);
        table.addFigures();
        return sideBySide("Designs side by side", "", columns, table.rows);
    }

    static ReportTable sideBySide(String title, String corner, List<ReviewColumn> columns, List<DesignRow> rows) {
        TableOf<DesignRow> table = new TableOf<>(rows).column(CellKind.NAME, corner, DesignRow::title);
        columns.forEach(column ->
                table.column(CellKind.PROSE, column.name(), row -> row.cell().apply(column)));
        return table.table(title).sideBySide();
    }

    private ReportText lines(ReportText first, List<String> further) {
        if (oneLine && !further.isEmpty()) {
            return first.then(Tone.SOFT, "(" + String.join("; ", further) + ")");
        }
        ReportText all = first;
        for (String each : further) {
            all = all.then(Tone.SOFT, each);
        }
        return all;
    }

    private void addFailure(String title) {
        Optional<String> objective = columns.stream()
                .flatMap(
                        column -> column
                                .cell(title)
                                .flatMap(each -> AssessmentWords.objective(
                                        column.result().objectives(), each))
                                .stream())
                .findFirst();
        boolean targetsDiffer = ReviewColumn.differ(columns, title);
        rows.add(new DesignRow(
                lines(new ReportText(Tone.STRONG, title), List.of(objective.orElse("no objective"))),
                column -> column.cell(title)
                        .map(each -> failure(column, each, objective.isPresent(), targetsDiffer))
                        .orElse(new ReportText(Tone.SOFT, "not tested"))));
    }

    private ReportText failure(ReviewColumn column, MatrixCell cell, boolean hasObjective, boolean withTarget) {
        if (cell.effect() == null) {
            return new ReportText(Tone.SOFT, "no effect");
        }
        FailureEffect effect = AssessmentWords.shown(cell);
        String downtime = AssessmentWords.downtimePhrase(effect);
        String loss = AssessmentWords.atRisk(effect, true).orElse("no loss");
        List<String> further = new ArrayList<>(List.of(exceedsRpo(column, cell) ? loss + " > RPO" : loss));
        if (withTarget) {
            further.add(cell.target());
        }
        further.addAll(MatrixLines.notes(cell, false));
        DrillSections.figures(column.result(), cell).ifPresent(further::add);
        if (cell.verdict() == null && hasObjective) {
            further.add("not judged");
        }
        PassStatus status = PassStatus.of(cell.verdict());
        return lines(
                cell.verdict() == null
                        ? new ReportText(downtime)
                        : new ReportText(status.tone(), status.text()).then(Tone.PLAIN, downtime),
                further);
    }

    /** The downtime beside a FAIL can be within its limit, so the cell marks a loss that is not. */
    private static boolean exceedsRpo(ReviewColumn column, MatrixCell cell) {
        Double loss = AssessmentWords.mostAtRisk(cell.effect());
        return cell.verdict() == Verdict.MISSED
                && loss != null
                && AssessmentWords.stated(column.result(), cell)
                        .map(StatedObjective::rpo)
                        .filter(limit -> loss > limit)
                        .isPresent();
    }

    private void add(String title, Function<ReviewColumn, String> figure) {
        rows.add(new DesignRow(new ReportText(title), each -> new ReportText(figure.apply(each))));
    }

    private void addFigures() {
        rows.add(new DesignRow(new ReportText("Abort rate before/after"), this::aborts));
        add("Commits in doubt", each -> most(each, TransactionToll::inDoubt) + (isDoubtOpen(each) ? " or more" : ""));
        add("Duplicates", each -> most(each, TransactionToll::duplicates));
        rows.add(new DesignRow(new ReportText("Can commit twice"), each -> commitsTwice(each.system())));
        if (columns.stream().anyMatch(each -> each.system().overwritesUpdates())) {
            rows.add(new DesignRow(
                    new ReportText("Can overwrite updates"),
                    each -> hazard(each.system().overwritesUpdates())));
        }
        add("Commit latency p50", each -> Figures.duration(each.system().commitP50()));
        add("Transaction p99", each -> Figures.duration(slowest(each.system())));
        if (columns.stream().anyMatch(each -> each.system().annualDowntime() != null)) {
            rows.add(new DesignRow(new ReportText("Annual downtime"), each -> annualDowntime(each.system())));
        }
        rows.add(new DesignRow(new ReportText("Database cost a month"), this::cost));
    }

    /** The cost ranks the designs, so it comes with the instances that it bills, and with the region of its prices if another design's differ. */
    private ReportText cost(ReviewColumn column) {
        AssessedArchitecture system = column.system();
        List<String> further = new ArrayList<>();
        if (system.billedInstances() != null) {
            further.add(system.billedInstances());
        }
        if (system.cost() != null
                && columns.stream()
                        .anyMatch(each -> !Objects.equals(each.system().priceRegion(), system.priceRegion()))) {
            further.add(system.priceRegion() == null ? "stated price" : system.priceRegion() + " prices");
        }
        return lines(new ReportText(Figures.value(system.cost(), "USD")), further);
    }

    /** Returns the abort rates of the workload that has the highest one after a failure. */
    private ReportText aborts(ReviewColumn column) {
        Optional<StateChange> worst = column.cells().stream()
                .flatMap(each -> CellStates.rated(each).stream())
                .max(Comparator.comparing(each -> each.after().abortRate()));
        if (worst.isEmpty()) {
            return new ReportText(AssessmentWords.abortRate(column.system().transactions()) + " / not measured");
        }
        StateChange change = worst.get();
        List<String> further = new ArrayList<>();
        if (StateReport.hasAborts(change) && column.system().clients().size() > 1) {
            further.add("workload '" + change.workload() + "'");
        }
        if (StateReport.hasAborts(change) && change.abortTrend() == 0) {
            further.add(StateReport.NO_CHANGE);
        }
        return lines(
                new ReportText(StateReport.abortRate(change.before()) + " / " + StateReport.abortRate(change.after())),
                further);
    }

    private static boolean isDoubtOpen(ReviewColumn column) {
        return column.cells().stream()
                .map(MatrixSections::toll)
                .anyMatch(each -> each != null && MatrixSections.isDoubtOpen(each));
    }

    /** Returns the largest count of any failure. A result that lacks the count has none. */
    private static String most(ReviewColumn column, Function<TransactionToll, Long> count) {
        return column.cells().stream()
                .map(MatrixSections::toll)
                .filter(Objects::nonNull)
                .map(count)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .map(Figures::count)
                .orElse(Figures.NONE);
    }

    /** The answer follows the clients' settings, because a count of zero proves little. An older result lacks them. */
    private static ReportText commitsTwice(AssessedArchitecture system) {
        return system.clients().stream().anyMatch(each -> each.retries() == null && each.attempts() > 1)
                ? new ReportText("not recorded")
                : hazard(system.canCommitTwice());
    }

    private static ReportText hazard(boolean present) {
        return present ? new ReportText(Tone.UNSURE, "yes") : new ReportText("no");
    }

    private static Double slowest(AssessedArchitecture system) {
        return system.transactions().stream()
                .map(TransactionType::p99)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    private ReportText annualDowntime(AssessedArchitecture system) {
        return system.annualDowntime() == null
                ? new ReportText(Figures.NONE)
                : lines(new ReportText(AnnualDowntime.mean(system)), List.of(AnnualDowntime.bounds(system)));
    }
}
