package dsqlsim.render.study;

import static dsqlsim.render.document.ComposedReport.Importance.BRIEF;
import static dsqlsim.render.document.ComposedReport.Importance.DETAIL;
import static dsqlsim.render.document.ComposedReport.Importance.FULL;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.Picture;
import dsqlsim.render.document.ComposedReport.Points;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.drawing.Svg;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.ErrorTable;
import dsqlsim.render.study.ComparisonColumns.ColumnKind;
import dsqlsim.render.summary.Rulings;
import dsqlsim.render.summary.StateReport;
import dsqlsim.report.Comparison;
import dsqlsim.report.Comparison.ComparedDesign;
import dsqlsim.report.Comparison.ComparisonRow;
import dsqlsim.report.Comparison.PromiseResult;
import dsqlsim.report.Comparison.PromiseVerdict;
import dsqlsim.report.DecidingFigures;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.MetricDifference;
import dsqlsim.report.PassStatus;
import dsqlsim.report.Ruling;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.SteadyState;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunSummary;
import dsqlsim.report.StateRank;
import dsqlsim.report.WorkloadResult.ErrorCount;
import dsqlsim.report.WorstCase;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The composition of a comparison's report: a method for each section, in the order of reading. */
public final class ComparisonReport {
    /** The terminal shows this many notes. */
    private static final int NOTES_SHOWN = 6;

    private final Comparison comparison;
    private final List<String> designs;
    private final boolean repeated;
    private final ComparisonSummary summary;
    private final ComparisonColumns columns;
    private final RunRows rows;

    private ComparisonReport(Comparison comparison) {
        this.comparison = comparison;
        this.designs =
                comparison.designs().stream().map(ComparedDesign::architecture).toList();
        this.repeated = comparison.repeat() > 1;
        this.summary = new ComparisonSummary(comparison, false);
        this.columns = new ComparisonColumns(comparison);
        Map<String, RunAccount> accounts = new LinkedHashMap<>();
        ranked().forEach(each -> accounts.put(name(each), runOf(each)));
        this.rows = new RunRows("Architecture", accounts);
    }

    /** The report of a comparison. */
    public static ComposedReport of(Comparison comparison) {
        ComparisonReport report = new ComparisonReport(comparison);
        return new ComposedReport(
                report.head(),
                List.of(
                        report.summary(),
                        report.rto(),
                        report.uncertainty(),
                        DowntimeByFault.of(comparison),
                        report.rows.workloads(),
                        new MissCauses(comparison).section(),
                        report.rows.inputs(),
                        report.rows.states(),
                        report.furtherStates(),
                        report.details(),
                        report.errors().collapsed(),
                        report.rows.assumed(),
                        report.overTime(),
                        report.figures().collapsed(),
                        report.promises().collapsed(),
                        report.reasons().collapsed(),
                        report.differences().collapsed(),
                        report.notes(),
                        new Section("commands", "The run of each row", report.rows.commands()).collapsed(),
                        report.again()));
    }

    /** The first screen alone. */
    public static ComposedReport headline(Comparison comparison) {
        ComparisonReport report = new ComparisonReport(comparison);
        return new ComposedReport(report.head(), List.of(report.summary()));
    }

    /** Returns the report for a terminal. If the whole report is {@code written} to a file, it omits the advice on how to get one. */
    public static ComposedReport brief(Comparison comparison, boolean written) {
        ComparisonReport report = new ComparisonReport(comparison);

        List<Section> sections = new ArrayList<>(List.of(report.summary()));
        sections.addAll(report.belowTable(written));
        return new ComposedReport(report.head(), sections);
    }

    private List<Section> belowTable(boolean written) {
        List<Section> sections = new ArrayList<>();
        List<ReportText> ranges = ranked().stream()
                .filter(each -> each.range() != null
                        && (each.range().high() == null || each.range().high() > 0))
                .map(each -> new ReportText(summary.briefRange(each)))
                .toList();
        sections.add(
                new Section("certainty", "Range of the RTO over seeds and plausible parameter values", "", ranges));
        if (summary.stated().isEmpty()) {
            sections.add(DowntimeByFault.brief(comparison));
        }
        Section causes = new MissCauses(comparison).section();
        sections.addAll(
                comparison.isDecision()
                        ? List.of(latencies(), causes, rows.inputs())
                        : List.of(rows.workloads(), causes, rows.inputs(), rows.states()));
        sections.add(rows.assumed());
        sections.add(
                new Section("notes", "", caveats().stream().map(ReportText::new).toList()).atMost(NOTES_SHOWN));
        sections.add(new Section("commands", "", rows.commands()));
        ReportText more = new ReportText(
                "For all metrics, guarantees and notes, add --html FILE, --markdown FILE or --json FILE.");
        CommandToRepeat again = new CommandToRepeat(comparison.reproduce());
        sections.add(new Section("again", "", written ? List.of(again) : List.of(more, again)));
        return sections;
    }

    /** {@code decide} has a workload for each region. Its terminal shows their range in place of a table for each. */
    private Section latencies() {
        TableOf<WorstCase> table = new TableOf<>(rows.isEmpty() ? List.<WorstCase>of() : ranked())
                .name("Architecture", this::name)
                .figure("Commit mean", each -> RunRows.firstLatency(runOf(each), SteadyState::commitMean))
                .figure("Write mean", each -> RunRows.firstLatency(runOf(each), SteadyState::writeMean));
        if (ranked().stream().anyMatch(each -> each.ran() && StateRank.orZero(columns.abortRate(each)) > 0)) {
            table.figure("Abort rate", each -> each.ran() ? columns.abortRates(each) : Figures.NONE);
        }
        return new Section(
                "steady",
                "Latency before the fault (range over the workloads; Write is a whole transaction)",
                "",
                List.of(table.table("Latency").asRecords()));
    }

    /** Returns the figures that the steady periods lack. Those of an earlier release lack more than the connections needed. */
    private Section furtherStates() {
        Section states = rows.arePooled() ? StateReport.connectionsOf(ranked()) : StateReport.of(ranked());
        return rows.isEmpty() ? states : states.collapsed();
    }

    private String name(WorstCase design) {
        return name(design.architecture());
    }

    private String name(String architecture) {
        return DatabaseName.of(comparison, architecture);
    }

    private static RunAccount runOf(WorstCase design) {
        return design.findingsOrNone().run();
    }

    /** The recommendation can depend on what the comparison added to the scenario, such as a restore. Every RTO includes its operator's time. */
    private List<String> caveats() {
        List<String> caveats = ComparisonNotes.caveats(comparison, false, rows::assumes);
        List<String> best =
                comparison.contenders().stream().map(WorstCase::architecture).toList();
        int position = 0;
        for (ComparedDesign design : comparison.designs()) {
            boolean isBest = best.contains(design.architecture());
            List<String> added = isBest ? design.adaptations() : design.operator();
            if (!added.isEmpty()) {
                caveats.add(
                        isBest ? 0 : position, name(design.architecture()) + " " + String.join(". It ", added) + ".");
                position++;
            }
        }
        return caveats;
    }

    // ---- the worst result of each architecture

    private ReportHead head() {
        Ruling ruling = Rulings.of(comparison);
        PassStatus status = ruling.status();
        return new ReportHead(
                summary.headline(),
                status.tone(),
                status.text(),
                comparison.scenario().name() + " on "
                        + Figures.counted(comparison.worst().size(), "architecture") + " (simulated)",
                "", // The scenario's question names one failed region, but a comparison fails each in turn.
                (columns.assumedSizes() + " " + summary.objectives()).strip() + subject(ruling),
                ruling.reasons());
    }

    /** Names the architecture that the badge judges, unless the answer or the list of failures already does. */
    private String subject(Ruling ruling) {
        boolean other = comparison.primary() != null
                && ruling.status() != PassStatus.NO_OBJECTIVES
                && !ruling.violated()
                && comparison.contenders().stream()
                        .anyMatch(each -> !each.architecture().equals(comparison.primary()));
        return other
                ? " " + ruling.status().text() + " refers to the scenario's own architecture, "
                        + name(comparison.primary()) + "."
                : "";
    }

    private void addVerdicts(TableOf<WorstCase> table) {
        for (ComparisonColumns.SummaryColumn column : columns.main()) {
            if (!rows.isEmpty()
                    && (column.kind() == ColumnKind.FAILED
                            || (columns.hasFaults() && column.kind() == ColumnKind.AVAILABILITY))) {
                continue; // The row has the failed and late requests of its own run.
            }
            if (column.kind() == ColumnKind.RESULT) {
                table.name(column.title(), column::text, column::tone);
            } else {
                table.figure(column.title(), column::text, column::tone);
            }
            if (column.kind() == ColumnKind.DEGRADATION || (column.kind() == ColumnKind.LATENCY && !rows.isEmpty())) {
                table.only(DETAIL); // The terminal has the causes and the steady periods.
            }
        }
        if (rows.isEmpty() && !comparison.failedRegions().isEmpty()) {
            table.figure("Failed region", each -> each.struck() == null ? Figures.NONE : each.struck())
                    .only(DETAIL);
        }
    }

    /** Only the runs with the faults as written have expectations. */
    private List<ExpectationResult> expectations(WorstCase design) {
        return comparison.runsOf(design).stream()
                .flatMap(each -> DecidingFigures.in(each).stream())
                .toList();
    }

    /** Names the runs behind the value of each expectation. Their number can differ between architectures. */
    private String runsOfExpectations() {
        List<ExpectationResult> counted = ranked().stream()
                .flatMap(each -> expectations(each).stream())
                .filter(each -> each.runs() != null)
                .toList();
        if (counted.stream().allMatch(each -> each.runs().judged() == comparison.repeat())) {
            return (repeated ? "the worst of " : "") + comparison.firstRuns();
        }
        List<String> clauses = new ArrayList<>();
        for (String text : RunRows.texts(ranked(), this::expectations)) {
            String runs = RunRows.range(
                    counted.stream().filter(each -> each.text().equals(text)).map(each ->
                            (double) each.runs().judged()),
                    each -> Figures.count(each.longValue()));
            clauses.add(runs + (runs.equals("1") ? " run" : " runs") + " for '" + text + "'");
        }
        return "the worst of the runs that can decide them: " + String.join("; ", clauses);
    }

    private Section summary() {
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new ReportText(summary.title() + "."));
        blocks.addAll(rows.results(
                "Worst result of each architecture",
                () -> new TableOf<>(ranked()).drawn("Architecture", this::name, this::described),
                this::addVerdicts,
                RunRows.expectations(
                        ranked(),
                        this::expectations,
                        each -> each.architecture().equals(comparison.primary())),
                ComparisonReport::runOf,
                Integer.MAX_VALUE));
        boolean expects = !RunRows.texts(ranked(), this::expectations).isEmpty();
        if ((repeated && !rows.isEmpty()) || !columns.shares().isEmpty()) {
            blocks.addAll(rows.basis(expects ? runsOfExpectations() : null));
        }
        ranked().forEach(row -> RunRows.remarks(expectations(row))
                .forEach(each -> blocks.add(new ReportText(name(row) + ": " + each + "."))));
        if (comparison.failedRegions().size() > 1 && expects) {
            blocks.add(
                    new ReportText(Tone.SOFT, "Expectations refer to the faults in the region that the file names."));
        }
        if (ranked().stream().anyMatch(columns::isClose)) {
            blocks.add(RunRows.closeNote());
        }
        blocks.add(new ReportText(Tone.SOFT, String.join(" ", columns.legend(rows.isEmpty()))).only(BRIEF));
        blocks.add(new ReportText(Tone.SOFT, String.join(" ", columns.footnotes())).only(DETAIL));
        if (rows.isEmpty() && !columns.billedSizes().isEmpty()) {
            blocks.add(new ReportText(Tone.SOFT, String.join(" ", columns.billedSizes())));
        }
        summary.tradeOff().ifPresent(each -> blocks.add(new ReportText(each).only(DETAIL)));

        return new Section("summary", "", blocks);
    }

    /** The passing architectures in order of preference, then the others in their order. */
    private List<WorstCase> ranked() {
        List<WorstCase> ranked = new ArrayList<>(comparison.passing());
        comparison.worst().stream()
                .filter(each -> !ranked.contains(each))
                .toList()
                .forEach(ranked::add);
        return ranked;
    }

    private String described(WorstCase design) {
        String about = comparison.designs().stream()
                .filter(each -> each.architecture().equals(design.architecture()) && each.description() != null)
                .filter(each -> !each.description().equals(name(design)))
                .map(each -> "<span class=\"about\">" + Svg.escaped(each.description()) + "</span>")
                .collect(Collectors.joining());
        return "<span class=\"strong\">" + Svg.escaped(name(design)) + "</span>" + about;
    }

    private Section rto() {
        List<WorstCase> ran = ranked().stream().filter(WorstCase::ran).toList();
        return new Section(
                "rto",
                "RTO by architecture",
                columns.isAboutRecovery() ? List.of(new RtoBars(comparison, ran).picture()) : List.of());
    }

    private Section details() {
        TableOf<WorstCase> table = new TableOf<>(ranked()).name("Architecture", this::name);
        columns.secondary().forEach(column -> table.figure(column.title(), column::text));
        return new Section(
                "details",
                "Details (" + columns.statistic() + ")",
                "",
                columns.secondary().isEmpty()
                        ? List.of()
                        : List.of(table.table("Details").asRecords()));
    }

    private Section uncertainty() {
        return new Section(
                "certainty",
                "Uncertainty of the RTO",
                "",
                summary.guesses().stream().map(ReportText::new).toList());
    }

    private Section overTime() {
        List<RunResult> results = ranked().stream()
                .filter(WorstCase::ran)
                .map(comparison::hardest)
                .toList();
        return new Section(
                "time",
                "Timeline" + first(),
                List.of(new Picture("", SmallMultiples.legend(results), () -> SmallMultiples.draw(results))));
    }

    private record DesignError(RunSummary run, ErrorCount error) {}

    /** Runs can end at different times, so each count stands beside the length of its run. */
    private Section errors() {
        List<ReportBlock> blocks = new ArrayList<>();
        List<DesignError> errors = new ArrayList<>();
        for (WorstCase design : ranked().stream().filter(WorstCase::ran).toList()) {
            RunResult result = comparison.hardest(design);
            List<ErrorCount> own = ErrorTable.errors(result);
            Double reducedAt = design.detail() == null ? null : design.detail().loadReducedAt();
            if (reducedAt != null && columns.row("gave-up").isEmpty()) {
                boolean restoring = result.faults().stream().anyMatch(each -> each.mistake() != null);
                blocks.add(new ReportText(name(design)
                        + ": not counted, because the load was reduced after " + Figures.duration(reducedAt)
                        + (restoring ? " of a long recovery" : " while the database stayed down (see --full)")));
                continue;
            }
            own.forEach(each -> errors.add(new DesignError(result.run(), each)));
        }
        blocks.add(new TableOf<>(errors)
                .name("architecture", each -> name(each.run.architecture()))
                .name("error", each -> ErrorTable.label(each.error))
                .name("SQLSTATE", each -> ErrorTable.sqlState(each.error))
                .count("attempts", each -> each.error.attempts())
                .count("failed transactions", each -> each.error.transactions())
                .name("failed region", each -> each.run.struck() == null ? Figures.NONE : each.run.struck())
                .duration("run length", each -> each.run.simulated())
                .table("Errors by cause"));
        return new Section(
                "errors", "Failed transactions by cause" + first(), "", errors.isEmpty() ? List.of() : blocks);
    }

    // ---- all figures

    private Section figures() {
        Map<String, List<ComparisonRow>> byBasis = new LinkedHashMap<>();
        for (ComparisonRow row : metrics(false)) {
            String basis = row.basis() == null
                    ? "From the runs of the summary"
                            + (comparison.failedRegions().size() > 1
                                    ? ", with the failed region that is worst for each architecture"
                                    : "")
                    : "From " + row.basis() + (columns.hasFaults() ? ", including the time of the fault" : "");
            byBasis.computeIfAbsent(basis, absent -> new ArrayList<>()).add(row);
        }
        List<ReportBlock> blocks = new ArrayList<>();
        byBasis.forEach((basis, some) -> blocks.addAll(List.of(new ReportText(basis + ":"), figures(basis, some))));
        blocks.add(figures("Latency and availability of whole runs, which depend on their length", metrics(true))
                .only(FULL));
        blocks.add(new ReportText(Tone.SOFT, "The best value of each row is marked."));
        return new Section("figures", "All metrics", "", blocks);
    }

    private List<ComparisonRow> metrics(boolean dependOnLength) {
        return comparison.table().stream()
                .filter(each -> dependOnLength == (columns.hasFaults() && RunRows.dependsOnLength(each.name())))
                .toList();
    }

    private ReportTable figures(String title, List<ComparisonRow> rows) {
        TableOf<ComparisonRow> table = new TableOf<>(rows).name("", ComparisonRow::title);
        for (int i = 0; i < designs.size(); i++) {
            int column = i;
            table.figure(
                    name(designs.get(i)),
                    row -> row.cells().get(column).text(),
                    row -> row.cells().get(column).best() ? Tone.STRONG : Tone.PLAIN);
        }
        return table.table(title).sideBySide();
    }

    // ---- guarantees

    private Section promises() {
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new ReportText(
                Tone.SOFT,
                "These are each architecture's own claims, not your objectives. Data loss and RTO come from the runs of the summary, and any other count from "
                        + comparison.firstRuns() + "."));
        for (String design : designs) {
            blocks.add(new ReportText(Tone.STRONG, name(design)));
            blocks.add(new Points(promises(design), Integer.MAX_VALUE));
        }
        blocks.add(new TableOf<>(comparison.promises())
                .name("guarantee", PromiseResult::promise)
                .name("architecture", each -> name(each.architecture()))
                .name("result", each -> each.verdict().label(), each -> tone(each.verdict()))
                .prose("observed", PromiseResult::found)
                .figure("limit", each -> Figures.duration(each.bound()))
                .prose("source", PromiseResult::source)
                .table("All guarantees with their sources")
                .only(FULL));
        return new Section("promises", "Guarantees", "", blocks);
    }

    private String first() {
        return repeated || !columns.shares().isEmpty() ? " (run 1)" : "";
    }

    private static Tone tone(PromiseVerdict verdict) {
        return switch (verdict) {
            case HOLDS -> Tone.GOOD;
            case VIOLATED -> Tone.BAD;
            case UNKNOWN, NOT_PROMISED -> Tone.UNSURE;
        };
    }

    /** In a few lines: those that hold and those that nobody found broken need none of their own. */
    private List<ReportText> promises(String design) {
        List<PromiseResult> holds = new ArrayList<>();
        List<PromiseResult> unseen = new ArrayList<>();
        List<ReportText> lines = new ArrayList<>();
        for (PromiseResult each : comparison.promises()) {
            if (!each.architecture().equals(design)) {
                continue;
            }
            if (each.verdict() == PromiseVerdict.HOLDS) {
                holds.add(each);
            } else if (each.verdict() == PromiseVerdict.NOT_PROMISED && each.noViolation()) {
                unseen.add(each);
            } else {
                lines.add(line(each.verdict(), title(each) + ": " + each.found()));
            }
        }
        if (!holds.isEmpty()) {
            lines.add(0, line(PromiseVerdict.HOLDS, names(holds)));
        }
        if (!unseen.isEmpty()) {
            lines.add(line(PromiseVerdict.NOT_PROMISED, "no violation observed: " + names(unseen)));
        }
        return lines;
    }

    private static String title(PromiseResult promise) {
        return promise.promise()
                + (promise.bound() == null ? "" : " (limit " + Figures.duration(promise.bound()) + ")");
    }

    private static String names(List<PromiseResult> promises) {
        return promises.stream().map(ComparisonReport::title).collect(Collectors.joining(", "));
    }

    private static ReportText line(PromiseVerdict verdict, String text) {
        return new ReportText(tone(verdict), String.format(Locale.ROOT, "%-14s", verdict.label()))
                .then(Tone.PLAIN, text);
    }

    // ---- reasons and differences

    private Section reasons() {
        Map<String, String> titles = new LinkedHashMap<>();
        metrics(false)
                .forEach(row -> titles.merge(
                        row.why() + (row.basis() == null ? "" : first()), row.title(), (a, b) -> a + ", " + b));
        List<ReportText> reasons = new ArrayList<>();
        String id = RdsDeployment.ARCHITECTURE; // A stored explanation has this id for RDS too.
        titles.forEach((why, of) ->
                reasons.add(new ReportText(Tone.SOFT, of + ":").then(Tone.PLAIN, why.replace(id, name(id)))));
        return new Section("why", "Explanation", "", reasons);
    }

    private Section differences() {
        Map<String, String> titles =
                metrics(false).stream().collect(Collectors.toMap(ComparisonRow::name, ComparisonRow::title));
        List<MetricDifference> real =
                comparison.differences().stream().filter(MetricDifference::real).toList();
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new TableOf<>(real.stream()
                        .filter(each -> each.interval().low() != null && titles.containsKey(each.name()))
                        .toList())
                .name("architecture", each -> name(each.architecture()))
                .name("metric", each -> titles.get(each.name()))
                .figure("difference", each -> Figures.value(each.difference(), each.unit()))
                .figure("95 % confidence", each -> each.interval().text(each.unit()))
                .table("Differences"));
        designs.stream().skip(1).forEach(design -> blocks.add(differences(design, real)));
        return new Section(
                "differences",
                (repeated ? "Mean paired differences from " : "Differences from ")
                        + name(designs.get(0))
                        + " in " + comparison.firstRuns() + ", within the scenario's duration"
                        + (repeated ? " (significant at 95 % confidence)" : ""),
                "",
                blocks);
    }

    private ReportTable differences(String design, List<MetricDifference> real) {
        return new TableOf<>(real.stream()
                        .filter(each -> design.equals(each.architecture()))
                        .toList())
                .name("metric", MetricDifference::name)
                .figure(name(designs.get(0)), each -> Figures.value(each.a(), each.unit()))
                .figure(name(design), each -> Figures.value(each.b(), each.unit()))
                .figure("difference", each -> Figures.value(each.difference(), each.unit()))
                .figure("95 % confidence", each -> each.interval().text(each.unit()))
                .table("All differences of " + name(design))
                .only(FULL);
    }

    // ---- notes

    private Section notes() {
        return new Section(
                "notes",
                "Notes",
                "",
                ComparisonNotes.all(comparison).stream().map(ReportText::new).toList());
    }

    private Section again() {
        String asked = comparison.workloadFingerprint() == null
                ? ""
                : ", workload fingerprint " + comparison.workloadFingerprint();
        String fingerprints = comparison.results().stream()
                .map(each -> DatabaseName.of(each) + " " + each.run().fingerprint())
                .collect(Collectors.joining(", ", "fingerprints: ", ""));
        return new Section(
                "again",
                "Reproduce",
                List.of(
                        new ReportText("seed " + comparison.seed() + asked + ", "
                                + Words.program(
                                        comparison.version(),
                                        comparison.results().get(0).run().model())),
                        new ReportText(Tone.SOFT, fingerprints).only(DETAIL),
                        new CommandToRepeat(comparison.reproduce())));
    }
}
