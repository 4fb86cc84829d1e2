package dsqlsim.render.summary;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.SummaryLine;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.List;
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
        FirstScreen screen = summary.screen();
        List<SummaryLine> caveats = new ArrayList<>(limitsAsWritten(result, summary));
        caveats.addAll(summary.assumptions());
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
                        reasons(result, summary)),
                List.of(
                        part(List.of(screen.limitTable())),
                        part(screen.workloadBlocks()),
                        part(blocks(summary.explanation())),
                        part(blocks(
                                summary.inputs().stream().map(Clauses::capped).toList())),
                        part(replications.blocks().stream()
                                .map(each -> each instanceof ReportTable table ? table.atMost(REPLICATED_SHOWN) : each)
                                .toList()),
                        part(otherSeed(screen)),
                        EventTimeline.section(result, summary.timeline()),
                        part(IntervalTable.brief(result)),
                        part(strip),
                        part(blocks(caveats)),
                        part(footer.blocks())));
    }

    private static Section part(List<? extends ReportBlock> blocks) {
        return new Section("run-summary", "", blocks);
    }

    /** Returns the label of the details if they belong to another seed than the first screen. */
    public static List<ReportText> otherSeed(FirstScreen screen) {
        return screen.otherSeed().isEmpty() ? List.of() : List.of(new ReportText(Tone.UNSURE, screen.otherSeed()));
    }

    /** Returns the reasons for a verdict that neither the title nor the table of limits states. */
    public static List<String> reasons(RunResult result, Summary summary) {
        List<String> own = VerdictReasons.besideLimits(result);
        List<String> ofRuns = VerdictReasons.of(result);
        // The others are requirements of the command line.
        return Stream.concat(own.stream(), summary.reasons().stream().filter(each -> !ofRuns.contains(each)))
                .distinct()
                .toList();
    }

    /** Returns the other reasons, which quote each limit as the scenario writes it. */
    public static List<SummaryLine> limitsAsWritten(RunResult result, Summary summary) {
        List<String> above = reasons(result, summary);
        return summary.reasons().stream()
                .filter(each -> !above.contains(each))
                .map(each -> new SummaryLine("Verdict", each))
                .toList();
    }
}
