package dsqlsim.render.summary;

import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.KeyFigures;
import dsqlsim.render.document.ComposedReport.Phrase;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.Headline;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.drawing.Svg;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.FaultResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.Requirement;
import dsqlsim.report.RunResult;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.SummaryLine;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The answer to the user's limits, from one case: one seed and one fault. Every output of a run formats this record.
 *
 * @param run the run of the case
 * @param deciding the limit that decided the verdict; null if nothing is judged
 * @param fault the fault of the case; null without a fault
 * @param outage the outage that the cause explains; null without one
 * @param title the deciding limit with its fault and figure, then the other harm, and then the doubts
 * @param statistic the label of the figures if they are the worst of several runs, as in a result up to 0.14.0; otherwise empty
 * @param workloads the tables with each workload of the case
 * @param abortRate the cell of these tables with the highest abort rate; null without attempts
 * @param legend the run and the periods that these tables cover
 * @param cause the explanation of the title; empty if there was no harm
 * @param condition what a pass depends on; empty if nothing is known to break it
 * @param otherSeed the sentence that labels the details if they belong to another seed; otherwise empty
 */
public record FirstScreen(
        RunResult run,
        @Nullable LimitRow deciding,
        @Nullable FaultResult fault,
        @Nullable WorstOutage outage,
        String title,
        List<LimitRow> limits,
        String statistic,
        List<ReportTable> workloads,
        @Nullable Headline abortRate,
        String legend,
        String cause,
        String condition,
        String otherSeed) {

    public static FirstScreen of(RunResult result, List<Requirement> requirements) {
        return of(DecidingCase.of(result, requirements));
    }

    static FirstScreen of(DecidingCase chosen) {
        RunResult result = chosen.result();
        WorkloadTable workloads = new WorkloadTable(chosen);
        return new FirstScreen(
                chosen.run(),
                chosen.deciding(),
                chosen.fault(),
                new ConfirmationReport(result).worstInWords().isPresent()
                        ? null
                        : chosen.outage().orElse(null),
                Gist.of(chosen),
                chosen.limits(),
                FigureOverRuns.statistic(chosen.run()),
                workloads.tables(),
                workloads.highestAbortRate().orElse(null),
                (whichRun(result) + workloads.legend()).strip(),
                new CaseCause(chosen).text(),
                new PassCondition(chosen).text(),
                chosen.run().run().seed() == result.run().seed()
                        ? ""
                        : "The details below are from another run, with seed "
                                + result.run().seed() + ".");
    }

    private static String whichRun(RunResult result) {
        if (result.decidingRun() == null) {
            return FigureOverRuns.isRepeated(result) ? "The workloads are those of run 1. " : "";
        }
        int runs = result.confirmation() == null || result.confirmation().worst() == null
                ? result.replications().count()
                : result.confirmation().runs();
        return "All figures above are from one of " + Figures.counted(runs, "run") + ". ";
    }

    /** Returns the title for the miss that decided, and the row of another miss; empty for a limit without such a row. */
    public Optional<String> missOf(StatedLimit limit) {
        return limits.stream()
                .filter(each -> limit.equals(each.id()) && each.isMissed())
                .findFirst()
                .map(each -> each.equals(deciding)
                        ? title
                        : LimitRows.joined(
                                each.figure().label() + ": " + each.figure().value() + each.against(),
                                each.figure().note()));
    }

    /** Returns the figure of each limit. */
    public List<Headline> figures() {
        return limits.stream().map(LimitRow::figure).toList();
    }

    /** Returns the downtime, the data loss, the abort rate and the other limits, for an output without tables. */
    public List<Headline> keyFigures() {
        List<Headline> all = new ArrayList<>(figures());
        if (abortRate != null
                && all.stream().noneMatch(each -> each.definition().equals(abortRate.definition()))) {
            all.add(2, abortRate);
        }
        all.sort(Comparator.comparing(each ->
                !List.of("rto", "rpo", "abort-rate").contains(each.definition()) && each.status() == PassStatus.PASS));
        return all;
    }

    public ReportTable limitTable() {
        return new KeyFigures(figures(), statistic).table();
    }

    /** Returns the tables of the workloads with their legend. */
    public List<ReportBlock> workloadBlocks() {
        List<ReportBlock> blocks = new ArrayList<>();
        for (ReportTable each : workloads) {
            if (blocks.size() > 1) {
                blocks.add(IntervalTable.GAP);
            }
            blocks.add(each.asRecords());
        }
        if (!legend.isEmpty()) {
            blocks.add(new ReportText(
                    Importance.FIRST,
                    List.of(new Phrase(
                            legend,
                            Tone.SOFT,
                            "<span class=\"soft\">" + Svg.escaped(legend.replace("->", "\u2192")) + "</span>"))));
        }
        return blocks;
    }

    /** Returns the cause and the condition under their labels. */
    public List<SummaryLine> explanation() {
        return List.of(new SummaryLine("Cause", cause), new SummaryLine("Condition", condition)).stream()
                .filter(each -> !each.text().isEmpty())
                .toList();
    }
}
