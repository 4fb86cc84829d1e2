package dsqlsim.render.study;

import dsqlsim.render.drawing.Plot.LegendEntry;
import dsqlsim.render.drawing.Scale;
import dsqlsim.render.drawing.Svg;
import dsqlsim.render.narrative.Availability;
import dsqlsim.render.narrative.CoarseTimeline;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.StateLane.Windows;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.narrative.TimeAway;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.FaultWindow;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunSummary;
import dsqlsim.report.Timeline.Series;
import dsqlsim.report.WorkloadResult;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.DoubleStream;

/** Throughput, availability and latency over time: one panel for each architecture, all on equal axes. */
public final class SmallMultiples {
    private static final double LEFT = 56;
    private static final double RIGHT = 482;
    private static final double WIDTH = 486;
    private static final double TOP = 24;
    private static final double HEIGHT = 88;
    private static final double ROW = HEIGHT + 34;
    private static final int COLUMNS = 200;
    private static final int COLOURS = 6;

    private final List<RunResult> results;
    private final List<CoarseTimeline> runs;
    private final double end;
    private final Scale throughput;
    private final Scale latency;

    private SmallMultiples(List<RunResult> results) {
        this.results = results;
        runs = results.stream()
                .map(each -> CoarseTimeline.atMost(each.timeline(), COLUMNS))
                .toList();
        end = runs.stream().mapToDouble(CoarseTimeline::end).max().orElse(1);
        throughput = Scale.linear(runs.stream()
                .mapToDouble(run -> Math.min(peak(run), run.throughputLimit()))
                .max()
                .orElse(1));
        latency = Scale.logarithmic(
                samples(Series.LATENCY_P50).min().orElse(0.001),
                samples(Series.LATENCY_P99).max().orElse(1));
    }

    /** The markup of all panels; empty when there is nothing to draw. */
    public static String draw(List<RunResult> results) {
        boolean drawable =
                results.stream().anyMatch(each -> !each.timeline().series().isEmpty());
        return drawable ? new SmallMultiples(results).draw() : "";
    }

    /** The meaning of the colours and shaded areas. */
    public static List<LegendEntry> legend(List<RunResult> results) {
        List<LegendEntry> legend = new ArrayList<>();
        legend.add(new LegendEntry("fault", "fault active"));
        legend.add(new LegendEntry("outage", "longest outage"));
        if (results.stream().anyMatch(TimeAway::hasDegradation)) {
            legend.add(new LegendEntry("degraded", "degraded service"));
        }
        legend.add(new LegendEntry("line committed", "all workloads"));
        List<WorkloadResult> workloads =
                results.isEmpty() ? List.of() : results.get(0).workloads();
        for (int i = 0; i < workloads.size(); i++) {
            legend.add(new LegendEntry("line w" + i % COLOURS, workloads.get(i).name()));
        }
        return legend;
    }

    private String draw() {
        StringBuilder panels = new StringBuilder("<div class=\"panels\">");
        for (int i = 0; i < results.size(); i++) {
            RunSummary run = results.get(i).run();
            String failed = "<span>" + (run.struck() == null ? "" : "Fault in " + Svg.escaped(run.struck()) + "; ")
                    + Figures.duration(run.simulated()) + " simulated</span>";
            panels.append("<figure><figcaption>" + Svg.escaped(DatabaseName.of(results.get(i))) + failed
                            + "</figcaption>")
                    .append(panel(results.get(i), runs.get(i)))
                    .append("</figure>");
        }
        return panels.append("</div>").toString();
    }

    private String panel(RunResult result, CoarseTimeline run) {
        Svg svg = new Svg();
        boolean clipped = peak(run) > throughput.ticks().get(2);
        frame(svg, result, 0, "Commits per second" + (clipped ? " (peak clipped)" : ""), throughput, "1/s");
        svg.path("committed", path(run, 0, throughput, run.sum(Series.COMMITTED)));
        Scale share = Scale.linear(1);
        frame(svg, result, 1, Availability.title(result.timeline()), share, "share");
        frame(svg, result, 2, "Latency: mean p50 solid, highest p99 dashed", latency, "s");
        int index = 0;
        for (String workload : run.workloads()) {
            String colour = "w" + index++ % COLOURS;
            svg.path(colour, path(run, 1, share, run.values(Availability.series(result.timeline()), workload)));
            svg.path(colour, path(run, 2, latency, run.values(Series.LATENCY_P50, workload)));
            svg.path(colour + " tail", path(run, 2, latency, run.values(Series.LATENCY_P99, workload)));
        }
        double bottom = top(2) + HEIGHT;
        svg.text("axis", "start", LEFT, bottom + 17, "0 s");
        svg.text("axis", "middle", x(end / 2), bottom + 17, Figures.digits(end / 2) + " s");
        svg.text("axis", "end", RIGHT, bottom + 17, Figures.digits(end) + " s");
        return svg.picture("multiples", WIDTH, bottom + 22, DatabaseName.of(result) + " over time");
    }

    private void frame(Svg svg, RunResult result, int row, String title, Scale scale, String unit) {
        double stop = result.run().simulated();
        for (FaultResult fault : ObservedOutages.of(result.faults())) {
            svg.open("class=\"window\"").title(Story.what(fault));
            for (FaultWindow window : Windows.shaded(fault)) {
                band(svg, "fault", row, window.at(), window.healed() == null ? stop : window.healed());
            }
            TimeAway.degraded(fault)
                    .ifPresent(period -> svg.rect(
                            "degraded",
                            x(period.from()),
                            top(row) - 4,
                            Math.max(1.5, x(period.to()) - x(period.from())),
                            4));
            TimeAway.of(fault, stop).ifPresent(outage -> band(svg, "outage", row, outage.from(), outage.to()));
            svg.close();
        }
        svg.text("title", "start", LEFT, top(row) - 8, title);
        List<Double> ticks = scale.ticks();
        int step = (ticks.size() + 3) / 4;
        for (int i = 0; i < ticks.size(); i += step) {
            double y = top(row) + HEIGHT * (1 - scale.place(ticks.get(i)));
            String label = unit.equals("s") && ticks.get(i) >= 1
                    ? Figures.digits(ticks.get(i)) + " s"
                    : Figures.value(ticks.get(i), unit);
            svg.text("axis", "end", LEFT - 5, y + 4, label);
            svg.line("grid", LEFT, y, RIGHT, y);
        }
    }

    private void band(Svg svg, String style, int row, double from, double to) {
        svg.rect(style, x(from), top(row), Math.max(1.5, x(to) - x(from)), HEIGHT);
    }

    private String path(CoarseTimeline run, int row, Scale scale, List<Double> values) {
        StringBuilder path = new StringBuilder();
        boolean drawing = false;
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) != null) {
                double y = top(row) + HEIGHT * (1 - scale.place(values.get(i)));
                path.append(String.format(Locale.ROOT, "%s%.1f %.1f", drawing ? "L" : "M", x(run.start(i)), y));
            }
            drawing = values.get(i) != null;
        }
        return path.toString();
    }

    private static double peak(CoarseTimeline run) {
        return run.sum(Series.COMMITTED).stream()
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .max()
                .orElse(1);
    }

    /** The positive values of a series, over all architectures and workloads. */
    private DoubleStream samples(String series) {
        List<Double> all = new ArrayList<>();
        runs.forEach(run -> run.workloads().forEach(workload -> all.addAll(run.values(series, workload))));
        return all.stream().filter(value -> value != null && value > 0).mapToDouble(Double::doubleValue);
    }

    private double x(double seconds) {
        return LEFT + (RIGHT - LEFT) * Math.max(0, Math.min(1, seconds / end));
    }

    private static double top(int row) {
        return TOP + row * ROW;
    }
}
