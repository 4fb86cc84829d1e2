package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.Points;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.summary.SharedLines;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.PassStatus;
import dsqlsim.report.ReviewResult;
import dsqlsim.report.SummaryLine;
import dsqlsim.report.Verdict;
import dsqlsim.vocabulary.Warning;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Composes a design review, in the order of reading. Its designs are several files, or one file on several architectures. */
public final class ReviewSections {
    /** A folded section has room for every line of a fix. */
    private static final int FOLDED_ROOM = 1_000;

    private static final List<Map.Entry<String, String>> TERMS = List.of(
            Map.entry("p99", "99 % of the successful transactions take at most this long, including their retries."),
            Map.entry("Aborts", "The share of attempts that the database aborts, usually for a write conflict."),
            Map.entry("Witness", "A region that stores DSQL's journal and votes on commits, but serves no clients."),
            Map.entry("Database, below a downtime", "The downtime of the database alone, without the application."),
            Map.entry(
                    "Screened",
                    "The target met its objective in one run. The runs ended, because another target failed."),
            Map.entry("Commits in doubt", "Their clients never learn whether they took effect."),
            Map.entry(
                    "Can commit twice",
                    "Clients retry commits in doubt, so a transaction can take effect twice. Duplicates counts those that did."),
            Map.entry(
                    "CHECK",
                    "A verdict rests on a value that the file does not state. Find the real value, and state it."),
            Map.entry(
                    "Health probe",
                    "A deep probe also queries the database. A shallow one tests only the application."),
            Map.entry("uniform(A, B)", "Each run takes a random time between A and B."));

    private final List<ReviewColumn> columns;
    private final ReviewAnswer answer;

    ReviewSections(List<ReviewColumn> columns) {
        this.columns = columns;
        this.answer = new ReviewAnswer(columns);
    }

    /** Returns the review of several files for a page, or else for Markdown. */
    public static ComposedReport document(ReviewResult review, List<Warning> warnings, boolean page) {
        ReviewSections all = new ReviewSections(ReviewColumn.of(review));
        List<Section> folded = List.of(
                all.advice(FOLDED_ROOM),
                new Section(
                        "assumptions",
                        "Assumptions and method",
                        List.of(
                                new ReportText(FirstPage.rule(all.columns.get(0).result())),
                                all.sentences(AssessmentResult::assumptions))),
                new Section("not-tested", "Not tested", List.of(all.sentences(AssessmentResult::notTested))),
                new Section("again", "Reproduce", List.of(new CommandToRepeat(review.reproduce()))));
        return all.document(warnings, page, List.of(), folded);
    }

    /** Returns the review of several files for a terminal. */
    public static ComposedReport summary(ReviewResult review) {
        ReviewSections all = new ReviewSections(ReviewColumn.of(review));
        return all.summary(List.of(all.advice(AssessmentSections.ROOM)), review.reproduce());
    }

    ComposedReport document(List<Warning> warnings, boolean page, List<Section> advice, List<Section> folded) {
        List<Section> sections = new ArrayList<>();
        sections.add(new Section(
                "warnings",
                "",
                warnings.stream()
                        .map(each -> new ReportText(Tone.STRONG, each.sentence()))
                        .toList()));
        sections.addAll(List.of(conditions(), comparison(!page), new StateRows(columns, !page).section()));
        sections.addAll(List.of(page ? new Section("pictures", "", PhasePictures.of(columns)) : phases(true), terms()));
        sections.add(FirstPage.titleBlock(
                columns.stream()
                        .filter(ReviewColumn::isOwn)
                        .map(ReviewColumn::result)
                        .toList(),
                List.of()));
        sections.addAll(List.of(differences(!page), designs()));
        sections.addAll(advice);
        Section evidence = new CellEvidence(columns).section();
        // The table links to the evidence, and a link cannot open a folded section in every browser.
        sections.addAll(List.of(page ? evidence : evidence.collapsed(), inputs().collapsed()));
        folded.forEach(each -> sections.add(each.collapsed()));
        return new ComposedReport(answer.head(), sections);
    }

    ComposedReport summary(List<Section> advice, String reproduce) {
        Section differences = differences(false);
        List<Section> sections = new ArrayList<>(
                List.of(conditions(), comparison(false), new StateRows(columns, false).section(), phases(false)));
        sections.add(differences.blocks().get(0).isEmpty() ? inputs() : differences);
        sections.add(designs());
        sections.addAll(advice);
        sections.add(new Section("again", "", List.of(new CommandToRepeat(reproduce))));
        return new ComposedReport(answer.head(), sections);
    }

    private Section conditions() {
        List<ReportText> all = answer.conditions().stream().map(ReportText::new).toList();
        return new Section("conditions", "Conditions", "", List.of(new Points(all, Integer.MAX_VALUE)));
    }

    private Section comparison(boolean oneLine) {
        List<String> notes = new ArrayList<>(List.of(
                "Each cell has the downtime (RTO) and the data loss (RPO) of one target. A PASS shows the worst run that met the"
                        + " objective. A FAIL can rest on two runs, so it may also miss its other limit.",
                "Each count is the highest of any failure. The commit latency is that of normal operation.",
                prices() + "Costs omit the application, its standby and the migration."));
        if (columns.stream().anyMatch(each -> MatrixLines.isScaled(each.cells()))) {
            notes.add("Some figures come from a scale model with a smaller load; --full simulates the real one.");
        }
        if (!answer.omitted().isEmpty()) {
            notes.add("This review is partial: it leaves out "
                    + Words.listed(answer.omitted().stream()
                            .map(each -> "'" + each + "'")
                            .toList()) + ".");
        }
        List<ReportBlock> blocks = new ArrayList<>(List.of(ReviewTable.of(columns, oneLine)));
        blocks.add(new ReportText(Tone.SOFT, String.join(" ", notes)));
        blocks.addAll(
                shared(each -> AnnualDowntime.rates(each.system()).stream().toList()));
        return new Section("comparison", "", blocks);
    }

    private static Section terms() {
        return new Section(
                "terms",
                "Terms",
                "",
                List.of(new Points(
                        TERMS.stream()
                                .map(each -> new ReportText(Tone.STRONG, each.getKey() + ":")
                                        .then(Tone.PLAIN, each.getValue()))
                                .toList(),
                        Integer.MAX_VALUE)));
    }

    /** Returns a sentence for each source of prices, each followed by a space. */
    private String prices() {
        Map<String, List<String>> bySource = new LinkedHashMap<>();
        columns.forEach(column -> column.priceSource()
                .ifPresent(source ->
                        bySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(column.quoted())));
        StringBuilder text = new StringBuilder();
        bySource.forEach((source, names) -> text.append(
                "The largest cost item of " + (names.size() == columns.size() ? "each design" : Words.listed(names))
                        + " rests on " + source + ". "));
        return text.toString();
    }

    private Section phases(boolean oneLine) {
        return new Section("phases", "Downtime by phase", "", List.of(ReviewTable.phases(columns, oneLine)));
    }

    private Section differences(boolean oneLine) {
        ReportTable table = DesignDifferences.of(columns, oneLine);
        return new Section("differences", "What differs", "", List.of(table));
    }

    private Section inputs() {
        Map<String, List<SummaryLine>> lines = new LinkedHashMap<>();
        columns.forEach(each -> lines.put(each.name(), each.system().inputs()));
        return SharedLines.section("inputs", "System and load", lines);
    }

    private Section designs() {
        return new Section(
                "designs", "Each design", columns.stream().map(this::design).toList());
    }

    private Section design(ReviewColumn column) {
        FirstPage page = new FirstPage(column.result(), column.system());
        List<ReportBlock> blocks = new ArrayList<>();
        if (!column.isOwn()) {
            blocks.add(new ReportText("It was ported from " + columns.get(0).quoted()
                    + ", and --out saves it as designs/"
                    + column.system().name() + ".yaml."
                    + (column.system().changes().isEmpty() ? "" : " It has these edits:")));
            blocks.add(new Points(
                    column.system().changes().stream()
                            .map(each -> new ReportText("It " + each + "."))
                            .toList(),
                    Integer.MAX_VALUE));
        }
        blocks.addAll(page.problems().blocks());
        List<MatrixCell> cells =
                column.cells().stream().filter(each -> each.effect() != null).toList();
        cells.stream()
                .filter(AssessmentWords::hasRareMiss)
                .forEach(each -> blocks.add(
                        new ReportText("'" + column.title(each) + "': " + AssessmentWords.misses(each) + ".")));
        TableOf<MatrixCell> table = new TableOf<>(cells).name("Failure", column::title);
        MatrixSections.addCounts(table, cells);
        blocks.add(table.table("Transactions of " + column.name()).asRecords().only(Importance.DETAIL));
        blocks.addAll(page.assumed(AssessmentSections.ROOM).blocks());
        if (column.isOwn()) {
            column.result().qualifications().forEach(each -> blocks.add(new ReportText(each)));
            blocks.add(new ReportText(page.cost("The database costs")).only(Importance.DETAIL));
        }
        if (column.folder() != null) {
            blocks.add(new ReportText(Tone.SOFT, "Its whole assessment is in the folder '" + column.folder() + "'.")
                    .only(Importance.DETAIL));
        }
        return new Section("design", column.name(), verdict(column), blocks);
    }

    private static String verdict(ReviewColumn column) {
        Verdict verdict = column.system().verdict();
        long judged =
                column.cells().stream().filter(each -> each.verdict() != null).count();
        long alike = column.cells().stream()
                .filter(each -> each.verdict() == verdict)
                .count();
        return DesignDifferences.product(column.system()) + ". "
                + (verdict == null
                        ? "No objective applies."
                        : PassStatus.of(verdict).text() + " in " + alike + " of " + judged + " judged failure"
                                + (judged == 1 ? "." : "s."));
    }

    /** Returns the fix of each file, which only the later stages search for. */
    private Section advice(int room) {
        List<Section> fixes = columns.stream()
                .map(each -> new Section(
                        "fix", "Advice for " + each.quoted(), "", new OptionSections(each.result()).fixAndEffect(room)))
                .toList();
        return new Section("advice", "What to change", fixes);
    }

    private Points sentences(Function<AssessmentResult, List<String>> of) {
        return new Points(shared(each -> of.apply(each.result())), Integer.MAX_VALUE);
    }

    /** Returns each sentence once, after the names of its designs unless all have it. */
    private List<ReportText> shared(Function<ReviewColumn, List<String>> of) {
        List<ReportText> texts = new ArrayList<>();
        for (String sentence : columns.stream()
                .flatMap(each -> of.apply(each).stream())
                .distinct()
                .toList()) {
            List<ReviewColumn> owners = columns.stream()
                    .filter(each -> of.apply(each).contains(sentence))
                    .toList();
            String names = owners.stream().map(ReviewColumn::name).collect(Collectors.joining(", ", "", ":"));
            String text = AssessmentWords.units(sentence);
            texts.add(
                    owners.size() == columns.size()
                            ? new ReportText(text)
                            : new ReportText(Tone.STRONG, names).then(Tone.PLAIN, text));
        }
        return texts;
    }
}
