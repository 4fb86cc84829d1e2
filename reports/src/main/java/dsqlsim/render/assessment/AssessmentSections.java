package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.Picture;
import dsqlsim.render.document.ComposedReport.Points;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.render.summary.WorkloadReport;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.ClientGroup;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.DesignPart;
import dsqlsim.report.AssessmentResult.ParameterMargin;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.PassStatus;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Warning;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Composes the sections of an assessment, in the order of reading. */
public final class AssessmentSections {

    /** The most assumptions that a first page lists. */
    public static final int ROOM = 6;

    private static final int SUMMARY_LINES = 39;
    private static final String RECOMMENDED = "with the fix";

    private final AssessmentResult result;
    private final RecommendedChanges recommendation;

    public AssessmentSections(AssessmentResult result) {
        this.result = result;
        this.recommendation = AssessmentWords.recommendation(result);
    }

    /**
     * Returns the document. Several architectures make it a review, which their advice follows. Otherwise, a page has the inputs above its
     * picture of the results. Without that picture, the table of results comes first.
     */
    public ComposedReport document(List<Warning> warnings, boolean page) {
        FirstPage first = new FirstPage(result);
        OptionSections options = new OptionSections(result);
        List<Section> folded = List.of(
                MatrixSections.details(result),
                system(),
                FindingSections.all(result),
                options.details(),
                options.considered(),
                facts(),
                margins(),
                DrillSections.planned(result),
                assumptions(),
                reproduction(),
                notTested());
        if (isReview(result)) {
            return new ReviewSections(ReviewColumn.of(result)).document(warnings, page, advice(ROOM), folded);
        }
        Section matrix = MatrixSections.nowAndFixed(result, options.cells());
        List<Section> sections = new ArrayList<>(List.of(
                FirstPage.titleBlock(List.of(result), warnings),
                page ? first.inputs() : matrix,
                first.changes(),
                DrillSections.measured(result),
                first.problems(),
                first.picture(),
                options.fix(ROOM),
                page ? matrix : first.inputs(),
                states(!page),
                omitted(true),
                first.assumed(ROOM),
                AnnualDowntime.section(result.own())));
        folded.forEach(each -> sections.add(each.collapsed()));
        return new ComposedReport(head(DatabaseName.inFull(result)), sections);
    }

    /** Returns the table of latency and aborts; an empty section unless an objective limits them. */
    private Section states(boolean oneLine) {
        return result.objectives().stream().anyMatch(each -> each.aborts() != null || each.latency() != null)
                ? new StateRows(ReviewColumn.of(result), oneLine).section()
                : new Section("settled", "", List.of());
    }

    /** Returns true if an assessment is shown as a review of its architectures. */
    public static boolean isReview(AssessmentResult result) {
        return result.architectures().size() > 1;
    }

    /** Returns the sections on the file's own architecture that follow a review. */
    private List<Section> advice(int room) {
        List<ReportBlock> fix = new OptionSections(result).fixAndEffect(room);
        return List.of(
                new FirstPage(result).changes(),
                DrillSections.measured(result),
                new Section("options", "Advice for '" + DatabaseName.of(result.own()) + "'", "", fix));
    }

    /** Returns the summary for a terminal. Its lists are shortened until it fits, apart from the input lines. */
    public ComposedReport summary(int room) {
        if (isReview(result)) {
            return new ReviewSections(ReviewColumn.of(result)).summary(advice(room), result.reproduce());
        }
        FirstPage first = new FirstPage(result);
        OptionSections options = new OptionSections(result);
        List<ReportBlock> end = new ArrayList<>(first.assumed(room).blocks());
        end.addAll(AnnualDowntime.section(result.own()).blocks());
        CellStates.normalAborts(result.column(result.own().name())).ifPresent(each -> end.add(0, new ReportText(each)));
        end.add(new CommandToRepeat(result.reproduce()));
        ComposedReport report = new ComposedReport(
                head(DatabaseName.of(result.own())),
                List.of(
                        first.changes(),
                        DrillSections.measured(result),
                        first.problems(),
                        first.picture(),
                        options.fix(room),
                        MatrixSections.withFix(result, options.cells()),
                        states(false),
                        omitted(room > 1),
                        first.inputs(),
                        new Section("again", "", end)));
        boolean fits = lines(report) - lines(new ComposedReport(null, List.of(first.inputs()))) <= SUMMARY_LINES;
        return fits || room == 1 || result.findingsOf(result.own().name()).size() > 2 ? report : summary(room - 1);
    }

    private static long lines(ComposedReport report) {
        return TerminalReport.render(report, false, 100)
                .chars()
                .filter(each -> each == '\n')
                .count();
    }

    /** Names the omitted failures that the head only counts. It is empty without {@code fits}. */
    private Section omitted(boolean fits) {
        List<String> rows = AssessmentWords.omitted(result);
        List<ReportBlock> blocks = fits && rows.size() > 1
                ? List.of(new ReportText(Tone.SOFT, "Not assessed: " + FailureTitles.quoted(result, rows) + "."))
                : List.of();
        return new Section("omitted", "", blocks);
    }

    private ReportHead head(String architecture) {
        PassStatus status = PassStatus.of(result.own().verdict());
        return new ReportHead(
                DrillSections.verdict(result).orElseGet(() -> AssessmentWords.verdict(result))
                        + DuplicateCommits.sentence(result),
                status.tone(),
                status.text(),
                (result.stage() != AssessmentStage.MATRIX
                                        && AssessmentWords.omitted(result).isEmpty()
                                ? "Assessment of "
                                : "Partial assessment of ")
                        + result.scenario().name() + " on " + architecture + " (simulated)",
                "",
                (AssessmentWords.missing(result, false) + " " + DrillSections.contradictions(result)).strip());
    }

    private record FactOfSystem(String system, DecidingFact fact) {}

    private Section facts() {
        List<FactOfSystem> all = new ArrayList<>();
        result.architectures()
                .forEach(system -> system.facts().forEach(each -> all.add(new FactOfSystem(system.name(), each))));
        TableOf<FactOfSystem> table = new TableOf<>(all);
        if (result.architectures().size() > 1) {
            table.name("Architecture", FactOfSystem::system);
        }
        table.name("Fact", each -> each.fact.name())
                .name(
                        "Source",
                        each -> each.fact.imported()
                                ? "imported"
                                : each.fact.stated() ? "stated" : each.fact.published() ? "default" : "assumed",
                        each -> each.fact.stated() ? Tone.PLAIN : Tone.UNSURE)
                .prose("Value", each -> AssessmentWords.units(each.fact.value()))
                .prose("Failures", each -> FailureTitles.listed(result, each.fact.failures()));
        return new Section(
                "facts",
                "Stated or assumed",
                "",
                all.isEmpty() ? List.of() : List.of(table.table("Facts").asRecords()));
    }

    private Section system() {
        AssessedArchitecture own = result.own();
        ReportTable clients = new TableOf<>(own.clients())
                .name("Workload", ClientGroup::name)
                .name("Region", ClientGroup::region)
                .name("Endpoints", each -> String.join(", then ", each.endpoints()))
                .name("Libraries", each -> each.libraries().isEmpty() ? "default" : String.join(", ", each.libraries()))
                .figure("Timeout", each -> each.timeout() == null ? "none" : AssessmentWords.time(each.timeout()))
                .count("Attempts", ClientGroup::attempts)
                .figure(
                        "Pool",
                        each -> Figures.count(each.pool())
                                + (each.poolByZone().isEmpty()
                                        ? ""
                                        : " (" + WorkloadReport.byZone(each.poolByZone()) + ")"))
                .table("Clients")
                .asRecords();
        ReportTable transactions = new TableOf<>(own.transactions())
                .name("Transaction", each -> each.workload() + "/" + each.name())
                .rate("Rate", TransactionType::rate)
                .share("Attempts aborted", TransactionType::aborted)
                .share("Failed", TransactionType::failed)
                .duration("Latency p50", TransactionType::p50)
                .duration("p99", TransactionType::p99)
                .table("Transactions")
                .asRecords();
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new Picture(
                "The system by region. Dashed lines are the paths after a failover.",
                List.of(),
                () -> AssessmentPictures.regions(own)));
        Map<String, Set<String>> design = new LinkedHashMap<>();
        for (DesignPart each : own.design()) {
            design.computeIfAbsent(AssessmentPictures.title(each), key -> new LinkedHashSet<>())
                    .add(AssessmentWords.units(each.text()));
        }
        design.forEach((title, texts) ->
                blocks.add(new ReportText(Tone.STRONG, title + ".").then(Tone.PLAIN, String.join(" ", texts))));
        blocks.addAll(List.of(
                clients, new ReportText("In normal operation, with retries included in the latency:"), transactions));
        return new Section("system", design.isEmpty() ? "The system" : "The system and its recovery design", blocks);
    }

    private Section margins() {
        List<ParameterMargin> all = new ArrayList<>(recommendation == null ? List.of() : recommendation.margins());
        all.addAll(result.margins());
        if (all.isEmpty()) {
            ReportText none = new ReportText("No pass rests on a timer that the provider has not published.");
            return new Section("margins", "Margins", result.stage() == AssessmentStage.END ? List.of(none) : List.of());
        }
        ReportTable table = new TableOf<>(all)
                .column(
                        CellKind.NAME,
                        "Failure",
                        each -> new ReportText(FailureTitles.of(result, each.failure()))
                                .then(
                                        Tone.SOFT,
                                        "("
                                                + (result.margins().contains(each)
                                                        ? DatabaseName.of(result, each.architecture())
                                                        : RECOMMENDED)
                                                + ")"))
                .column(
                        CellKind.PROSE,
                        "Parameter",
                        each -> new ReportText(each.description())
                                .then(
                                        Tone.SOFT,
                                        each.parameter()
                                                + (each.coupled().isEmpty()
                                                        ? ""
                                                        : ", with " + String.join(" and ", each.coupled()))))
                .figure("Assumed", each -> AssessmentWords.time(each.assumed()))
                .figure("Plausible up to", each -> AssessmentWords.time(each.plausible()))
                .figure(
                        "Passes up to",
                        each -> (each.reversed() ? "" : "at least ") + AssessmentWords.limit(each),
                        each -> each.insidePlausibleRange() ? Tone.UNSURE : Tone.PLAIN)
                .table("Margins")
                .asRecords();
        return new Section(
                "margins",
                "Margins",
                List.of(
                        new ReportText(
                                "These passes rest on values that the provider has not published, or that the file does not state. Each value was raised until the"
                                        + " objective was missed. New seeds confirmed each limit that is not marked as an estimate. A highlighted limit lies inside the plausible range."),
                        table));
    }

    private Section assumptions() {
        return new Section(
                "assumptions",
                "Assumptions and method",
                List.of(new ReportText(FirstPage.rule(result)), points(result.assumptions())));
    }

    private Section notTested() {
        return new Section("not-tested", "Not tested", List.of(points(result.notTested())));
    }

    static Points points(List<String> sentences) {
        return new Points(
                sentences.stream()
                        .map(each -> new ReportText(AssessmentWords.units(each)))
                        .toList(),
                Integer.MAX_VALUE);
    }

    /** Returns at most so many lines. The last of them counts those that are left out. */
    static List<ReportText> firstOf(List<ReportText> lines, int most, String nouns) {
        String rest = "The document also lists " + (lines.size() - most + 1) + " " + nouns + ".";
        return lines.size() <= most
                ? lines
                : Stream.concat(lines.stream().limit(most - 1L), Stream.of(new ReportText(Tone.SOFT, rest)))
                        .toList();
    }

    private Section reproduction() {
        return new Section(
                "again",
                "Reproduce",
                List.of(
                        new CommandToRepeat(result.reproduce()),
                        new ReportText(Figures.counted(result.runs(), "simulated run") + " with seed " + result.seed()
                                + ", dsqlsim "
                                + result.version() + " and model " + result.model()
                                + ".")));
    }
}
