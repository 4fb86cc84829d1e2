package dsqlsim.render.summary;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.KeyFigures;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.Headline;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.SummaryLine;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out a summary for the terminal. It leaves out only the end of a long list of stated keys. */
public final class SummaryScreen {
    private static final int REPLICATED_SHOWN = 3;

    private final RunResult result;
    private final Summary summary;

    public SummaryScreen(RunResult result, Summary summary) {
        this.result = result;
        this.summary = summary;
    }

    public static List<ReportText> blocks(List<SummaryLine> lines) {
        return lines.stream()
                .map(each -> new ReportText(
                                each.label().equals(TerminalReport.WARNING) ? Tone.UNSURE : Tone.STRONG, each.label())
                        .then(Tone.PLAIN, each.text()))
                .toList();
    }

    public ComposedReport compose(List<ReportBlock> strip, Section replications, Section footer) {
        List<String> reasons = new ArrayList<>(summary.reasons());
        if (summary.measures().stream().noneMatch(each -> each.status() == PassStatus.UNKNOWN)) {
            // The table of measures has the objectives.
            reasons.removeAll(new RunFigures(result).failedObjectives(true));
            reasons.removeAll(new RunFigures(result).failedObjectives(false));
        }
        List<SummaryLine> caveats = new ArrayList<>(summary.assumptions());
        summary.warnings().forEach(each -> caveats.add(new SummaryLine(TerminalReport.WARNING, each)));
        PassStatus status = summary.status();
        return new ComposedReport(
                new ReportHead(
                        summary.headline(),
                        status.tone(),
                        status.text(),
                        summary.subject(),
                        result.scenario().question(),
                        "",
                        reasons),
                List.of(
                        part(List.of(new KeyFigures(measures(), FigureOverRuns.statistic(result)).table())),
                        part(List.of(ExpectationTable.of(result))),
                        part(List.of(WorkloadFigures.table(result))),
                        part(replications.blocks().stream()
                                .map(each -> each instanceof ReportTable table ? table.atMost(REPLICATED_SHOWN) : each)
                                .toList()),
                        part(blocks(summary.explanation())),
                        part(blocks(
                                summary.inputs().stream().map(Clauses::capped).toList())),
                        EventTimeline.section(result, summary.timeline()),
                        part(IntervalTable.brief(result)),
                        part(strip),
                        part(blocks(caveats)),
                        part(footer.blocks())));
    }

    private static Section part(List<? extends ReportBlock> blocks) {
        return new Section("run-summary", "", blocks);
    }

    /** The headline already names the requests behind the only RTO. */
    private List<Headline> measures() {
        boolean named = result.faults().size() == 1
                && !FigureOverRuns.isRepeated(result)
                && summary.downtime() != null
                && (summary.downtime().seconds() > 0
                        || WorstOutage.isUnknown(result.faults().get(0)));
        String range = Stream.of(
                        new ConfirmationReport(result).range(LimitForm.RTO, result.faults()),
                        new RunFigures(result).range(result.faults()).orElse(""))
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining("; "));
        return summary.measures().stream()
                .map(each -> named && each.definition().equals("rto")
                        ? new Headline(
                                each.label(), "rto", each.value(), range, each.tone(), each.objective(), each.status())
                        : each)
                .toList();
    }
}
