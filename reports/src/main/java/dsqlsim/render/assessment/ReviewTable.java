package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.EffectDetail.TransactionToll;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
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

/** The main table of a review. It has a column for each design, a row for each case, and then the figures of the whole design. */
final class ReviewTable {
    /** A row of a table that has a column for each design. */
    record DesignRow(ReportText title, Function<ReviewColumn, ReportText> cell) {}

    /** A cell also shows the database's own downtime up to this share of the service's. */
    private static final double DATABASE_SHARE = 0.75;

    private final List<ReviewColumn> columns;
    private final boolean oneLine;
    private final List<DesignRow> rows = new ArrayList<>();

    /** The failures whose objective stands in their first row. */
    private final Set<String> withObjective = new HashSet<>(); // Looked up, never iterated.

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
        ReviewRow.of(columns).forEach(table::addFailure);
        table.addFigures();
        return sideBySide("Designs side by side", "", columns, table.rows);
    }

    /** Returns the phases of each downtime, for the formats that have no pictures. */
    static ReportTable phases(List<ReviewColumn> columns, boolean oneLine) {
        List<DesignRow> rows = ReviewRow.of(columns).stream()
                .filter(row -> row.cells(columns).stream()
                        .anyMatch(each -> !DowntimePhase.of(each).isEmpty()))
                .map(row -> new DesignRow(new ReportText(row.title()), column -> {
                    List<String> phases = new ArrayList<>();
                    row.cell(column).ifPresent(cell -> {
                        DowntimePhase.of(cell)
                                .forEach(each -> phases.add(AssessmentWords.time(each.seconds()) + " " + each.label()));
                        DowntimePhase.shorterRun(cell).ifPresent(each -> phases.add("(" + each + ")"));
                    });
                    return entries(phases.isEmpty() ? List.of(Figures.NONE) : phases, oneLine);
                }))
                .toList();
        return sideBySide("Phases", "", columns, rows);
    }

    /** Returns a cell with at least one entry. Each entry has its own line, unless they must share one. */
    static ReportText entries(List<String> entries, boolean oneLine) {
        if (oneLine) {
            return new ReportText(String.join("; ", entries));
        }
        ReportText lines = new ReportText(entries.get(0));
        for (String each : entries.subList(1, entries.size())) {
            lines = lines.then(Tone.SOFT, each);
        }
        return lines;
    }

    static ReportTable sideBySide(String title, String corner, List<ReviewColumn> columns, List<DesignRow> rows) {
        TableOf<DesignRow> table = new TableOf<>(rows).column(CellKind.NAME, corner, DesignRow::title);
        columns.forEach(column ->
                table.column(CellKind.PROSE, column.name(), row -> row.cell().apply(column)));
        return table.table(title).sideBySide();
    }

    private ReportText lines(ReportText first, List<String> further) {
        return lines(first, further, oneLine);
    }

    static ReportText lines(ReportText first, List<String> further, boolean oneLine) {
        if (oneLine && !further.isEmpty()) {
            return first.then(Tone.SOFT, "(" + String.join("; ", further) + ")");
        }
        ReportText all = first;
        for (String each : further) {
            all = all.then(Tone.SOFT, each);
        }
        return all;
    }

    private void addFailure(ReviewRow row) {
        String title = row.failure();
        Optional<String> objective = columns.stream()
                .flatMap(
                        column -> column
                                .cell(title)
                                .flatMap(each -> AssessmentWords.objective(
                                        column.result().objectives(), each))
                                .stream())
                .findFirst();
        rows.add(new DesignRow(
                lines(
                        new ReportText(Tone.STRONG, row.title()),
                        withObjective.add(title) ? List.of(objective.orElse("no objective")) : List.of()),
                column -> row.cell(column)
                        .map(each -> failure(row, column, each, objective.isPresent()))
                        .orElse(new ReportText(Tone.SOFT, row.absence(column)))));
    }

    private ReportText failure(ReviewRow row, ReviewColumn column, MatrixCell cell, boolean hasObjective) {
        if (cell.effect() == null) {
            return new ReportText(Tone.SOFT, "no effect");
        }
        FailureEffect effect = AssessmentWords.shown(cell);
        String downtime = AssessmentWords.downtimePhrase(effect);
        String loss = AssessmentWords.atRisk(effect, true).orElse("no loss");
        List<String> further = new ArrayList<>(List.of(exceedsRpo(column, cell) ? loss + " > RPO" : loss));
        row.target(column, cell).ifPresent(further::add);
        Extent worst = AssessmentWords.worst(effect);
        AssessmentWords.databaseDowntime(cell)
                .filter(each -> worst.is(ExtentKind.UNTIL_REPAIR) || each < DATABASE_SHARE * worst.seconds())
                .map(each -> "database: " + (each == 0 ? "no downtime" : AssessmentWords.time(each)))
                .ifPresent(further::add);
        further.addAll(MatrixLines.notes(cell, false));
        if (cell.verdict() == Verdict.MISSED) {
            // A FAIL ends after a few misses, so its share of passing runs cannot be compared with another design's.
            further.replaceAll(each -> each.equals(AssessmentWords.runs(cell)) ? "met in some runs" : each);
            List<String> facts =
                    column.decidingFacts(cell).stream().map(DecidingFact::name).toList();
            if (!facts.isEmpty()) {
                further.add("rests on the unstated " + Words.listed(facts));
            }
        }
        if (column.cell(row.failure()).orElseThrow().target().equals(cell.target())) {
            DrillSections.figures(column.result(), cell).ifPresent(further::add);
        }
        if (row.place() == null) {
            further.addAll(worseTargets(column.cases(row.failure()), cell));
        }
        if (cell.verdict() == null && hasObjective) {
            further.add("not judged");
        }
        // A downtime within its limit must not stand beside a FAIL as if it were the reason.
        String lead = downtime;
        if (!AssessmentWords.leadsWithDowntime(effect)) {
            List<String> others = AssessmentWords.otherMisses(effect);
            lead = others.isEmpty() ? further.getFirst() : others.getFirst();
            further.remove(lead);
            further.addFirst(worst.seconds() == 0 ? downtime : "downtime " + downtime);
        }
        ReportText figure = ReportText.drawn(lead, new CellEvidence(columns).link(row, column, lead));
        return lines(
                cell.verdict() == null
                        ? figure
                        : new ReportText(AssessmentWords.tone(cell), AssessmentWords.status(cell)).then(figure),
                further);
    }

    /** The target that decides a verdict need not have the longest downtime, the most data at risk, or the rare miss. */
    private static List<String> worseTargets(List<MatrixCell> cases, MatrixCell shown) {
        List<String> lines = new ArrayList<>();
        Extent downtime = AssessmentWords.worst(AssessmentWords.shown(shown));
        Double loss = AssessmentWords.mostAtRisk(AssessmentWords.shown(shown));
        for (MatrixCell each : cases) {
            FailureEffect other = AssessmentWords.shown(each);
            if (other != null && !each.target().equals(shown.target())) {
                Double its = AssessmentWords.mostAtRisk(other);
                boolean rare = AssessmentWords.hasRareMiss(each);
                if (rare
                        || !downtime.max(AssessmentWords.worst(other)).equals(downtime)
                        || (loss != null && (its == null || its > loss))) {
                    lines.add(each.target() + ": " + AssessmentWords.downtimePhrase(other) + ", "
                            + AssessmentWords.atRisk(other, true).orElse("no loss")
                            + (rare ? ", " + AssessmentWords.rareMiss(each) : ""));
                }
            }
        }
        return lines;
    }

    /** The downtime beside a FAIL can be within its limit, so the cell marks a loss that is not. */
    static boolean exceedsRpo(ReviewColumn column, MatrixCell cell) {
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
        // An older result has no table of states.
        if (columns.stream().anyMatch(each -> StateRows.normal(each).isEmpty())) {
            add("Abort rate", each -> AssessmentWords.abortRate(each.system().transactions()));
            add("Transaction p99", each -> Figures.duration(slowest(each.system())));
        }
        add("Commits in doubt", each -> most(each, TransactionToll::inDoubt) + (isDoubtOpen(each) ? " or more" : ""));
        add("Duplicates", each -> most(each, TransactionToll::duplicates));
        rows.add(new DesignRow(new ReportText("Can commit twice"), each -> commitsTwice(each.system())));
        if (columns.stream().anyMatch(each -> each.system().overwritesUpdates())) {
            rows.add(new DesignRow(
                    new ReportText("Can overwrite updates"),
                    each -> hazard(each.system().overwritesUpdates())));
        }
        add("Commit latency p50", each -> Figures.duration(each.system().commitP50()));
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
            further.add((system.leastCost() == null ? "" : "upper end: ") + system.billedInstances());
        }
        if (system.cost() != null
                && columns.stream()
                        .anyMatch(each -> !Objects.equals(each.system().priceRegion(), system.priceRegion()))) {
            further.add(system.priceRegion() == null ? "stated price" : system.priceRegion() + " prices");
        }
        return lines(new ReportText(system.costRange().text()), further);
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
