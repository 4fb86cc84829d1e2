package dsqlsim.report;

import dsqlsim.report.ComposedReport.CommandToRepeat;
import dsqlsim.report.ComposedReport.Importance;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportHead;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Impact.Bar;
import dsqlsim.report.ReportTable.CellKind;
import dsqlsim.report.ReportTable.TableOf;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The composition of a report on the assumptions that an answer hinges on: a tornado for each metric, its widest bar on top. */
public final class ImpactReport {
    private static final int SHOWN = 12;

    private final Impact impact;

    private ImpactReport(Impact impact) {
        this.impact = impact;
    }

    /** The report of an impact. */
    public static ComposedReport of(Impact impact) {
        ImpactReport report = new ImpactReport(impact);
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new ReportText("Legend: | baseline, - change at the low value, = change at the high value.")
                .only(Importance.BRIEF));
        impact.metrics().forEach(each -> blocks.add(report.tornado(each)));
        List<ReportText> skipped = impact.refused().stream()
                .map(each ->
                        new ReportText("Skipped " + each.id() + " = " + each.setting() + ": " + each.reason() + "."))
                .toList();
        List<ReportBlock> again = new ArrayList<>();
        again.add(new ReportText("seed " + impact.seed() + ", " + Story.program(impact.version(), impact.model())));
        again.add(new CommandToRepeat(impact.reproduce()));
        return new ComposedReport(
                new ReportHead(
                        "",
                        Tone.PLAIN,
                        "",
                        "Sensitivity of " + impact.scenario().name() + " on " + impact.architecture() + ", "
                                + impact.runs() + " runs with common random numbers",
                        "Each model parameter is set to both ends of its plausible range, one parameter at a time.",
                        ""),
                List.of(
                        new Section("metrics", "", blocks),
                        new Section("skipped", "Skipped values", skipped),
                        new Section("again", "Reproduce", again)));
    }

    private Section tornado(Impact.Tornado tornado) {
        List<Bar> moving = tornado.entries().stream()
                .filter(each -> each.swing() == null || each.swing() > 0)
                .toList();
        String unit = tornado.unit();
        Double base = impact.base().get(tornado.metric());
        BarScale scale = BarScale.of(moving.stream().limit(SHOWN).toList(), base);
        ReportTable table = new TableOf<>(moving)
                .name("", Bar::id)
                .figure("at the low value", each -> figure(each.low(), unit))
                .prose("", scale::text, each -> Tone.UNSURE)
                .only(Importance.BRIEF)
                .column(CellKind.NAME, "at the high value", each -> new ReportText(figure(each.high(), unit)))
                .prose(
                        "range and confidence",
                        each -> each.low().setting() + " .. " + each.high().setting() + ", " + each.confidence(),
                        each -> Tone.SOFT)
                .figure("baseline", Bar::value)
                .only(Importance.DETAIL)
                .figure("swing", each -> each.swing() == null ? "unbounded" : Figures.value(each.swing(), unit))
                .only(Importance.DETAIL)
                .table("Parameters that affect " + tornado.metric())
                .atMost(SHOWN);
        return new Section(
                tornado.metric(),
                tornado.metric() + ", baseline " + (base == null ? "not measured" : Figures.value(base, unit)),
                moving.isEmpty()
                        ? "not sensitive to any parameter"
                        : "sensitive to " + moving.size() + " of "
                                + tornado.entries().size() + " parameters",
                List.of(table));
    }

    private static String figure(Impact.End end, String unit) {
        return end.value() == null ? "no value" : Figures.value(end.value(), unit);
    }

    /** The scale on which the bars of a tornado are drawn in letters; {@code base} is null where the metric has no value. */
    private record BarScale(Double base, double least, double most) {
        private static final int WIDTH = 32;

        static BarScale of(List<Bar> bars, Double base) {
            DoubleSummaryStatistics all = bars.stream()
                    .flatMap(each -> Stream.of(each.low().value(), each.high().value(), base))
                    .filter(Objects::nonNull)
                    .mapToDouble(Double::doubleValue)
                    .summaryStatistics();
            return all.getCount() == 0 ? new BarScale(base, 0, 1) : new BarScale(base, all.getMin(), all.getMax());
        }

        /** From the low end's value to the base and on to the high end's. */
        String text(Bar bar) {
            char[] cells = " ".repeat(WIDTH).toCharArray();
            int middle = cell(base);
            fill(cells, middle, cell(bar.low().value()), '-');
            fill(cells, middle, cell(bar.high().value()), '=');
            cells[middle] = '|';
            return new String(cells);
        }

        private static void fill(char[] cells, int from, int to, char with) {
            for (int i = Math.min(from, to); i <= Math.max(from, to); i++) {
                cells[i] = with;
            }
        }

        /** The edge, for an end without a value. */
        private int cell(Double value) {
            if (value == null) {
                return WIDTH - 1;
            }
            double share = most <= least ? 0 : (value - least) / (most - least);
            return (int) Math.round(Math.max(0, Math.min(1, share)) * (WIDTH - 1));
        }
    }
}
