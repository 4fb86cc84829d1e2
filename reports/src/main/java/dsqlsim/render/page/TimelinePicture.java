package dsqlsim.render.page;

import dsqlsim.render.document.ComposedReport.Picture;
import dsqlsim.render.document.ComposedReport.Stretches;
import dsqlsim.render.drawing.Plot.LegendEntry;
import dsqlsim.render.drawing.Scale;
import dsqlsim.render.drawing.Svg;
import dsqlsim.render.narrative.Availability;
import dsqlsim.render.narrative.CoarseTimeline;
import dsqlsim.render.narrative.StateLane.Windows;
import dsqlsim.render.narrative.TimeAway;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.FaultWindow;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.RunResult;
import dsqlsim.report.Timeline;
import dsqlsim.report.Timeline.Series;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.Optional;

/** The run over time as one still picture, for print and for readers without scripts. Colours come from the page's style. */
public final class TimelinePicture {
    private static final int WIDTH = 960;
    private static final int LEFT = 64;
    private static final int RIGHT = 24;
    private static final int TOP = 48;
    private static final int PANEL = 112;
    private static final int GAP = 52;
    private static final int SAMPLE = 22;
    private static final int COLUMNS = 300;

    private final Timeline timeline;
    private final CoarseTimeline coarse;
    private final Svg svg = new Svg();
    private int panels;
    private double legendX;

    private TimelinePicture(Timeline timeline) {
        this.timeline = timeline;
        this.coarse = CoarseTimeline.atMost(timeline, COLUMNS);
    }

    /** An SVG element; empty when the result has no timeline. */
    public static String draw(RunResult result) {
        return result.timeline().series().isEmpty() ? "" : new TimelinePicture(result.timeline()).drawRun(result);
    }

    /** An SVG element for a served cluster, without the panels that have no data. The periods are shares of the timeline. */
    public static String draw(Timeline timeline, List<Stretches> faults, List<double[]> outages) {
        return new TimelinePicture(timeline).drawEndpoints(faults, outages);
    }

    private String drawRun(RunResult result) {
        List<PageChart> charts =
                ChartData.charts(result).stream().filter(PageChart::main).toList();
        windows(result, TOP + 12 + charts.size() * (PANEL + GAP) - GAP);
        for (PageChart chart : charts) {
            switch (chart.id()) {
                case "throughput" -> throughput(chart.title(), ChartData.failures(result));
                case "abort-rate" -> abortRate();
                case "availability" -> availability();
                case "latency" -> latency(chart.title());
                case "bound" -> clocks(chart.title());
                default -> throw new IllegalStateException("no still picture of the chart " + chart.id());
            }
        }
        return finish();
    }

    private String drawEndpoints(List<Stretches> faults, List<double[]> outages) {
        boolean hasAvailability = hasSamples(Series.AVAILABILITY_TIME);
        boolean hasLatency = hasSamples(Series.LATENCY_P50);
        int count = 2 + (hasAvailability ? 1 : 0) + (hasLatency ? 1 : 0);
        int bottom = TOP + 12 + count * PANEL + (count - 1) * GAP;
        double free = 0;
        for (Stretches fault : faults) {
            for (double[] ends : fault.ends()) {
                double from = x(ends[0] * coarse.end());
                band("fault", from, x(ends[1] * coarse.end()), bottom);
                if (from >= free) {
                    text(
                            Math.min(from + 3, WIDTH - length(fault.name())),
                            15,
                            "start",
                            "fault-label",
                            clipped(fault.name()));
                    free = from + length(fault.name());
                }
            }
        }
        outages.forEach(ends -> band("outage", x(ends[0] * coarse.end()), x(ends[1] * coarse.end()), bottom));
        List<String> outcomes = List.of(Series.COMMITTED, Series.ABORTED, Series.FAILED);
        Scale scale = Scale.linear(
                Math.max(1, highest(outcomes.stream().map(coarse::sum).toList())));
        frame("Throughput of all endpoints", scale, "1/s");
        outcomes.forEach(each -> name(each, each));
        for (int i = outcomes.size() - 1; i >= 0; i--) {
            line(coarse.sum(outcomes.get(i)), scale, outcomes.get(i));
        }
        panels++;
        if (hasAvailability) {
            availability();
        }
        if (hasLatency) {
            latency("Commit" + ChartData.LATENCY);
        }
        abortRate();
        return finish();
    }

    private boolean hasSamples(String series) {
        return coarse.sum(series).stream().anyMatch(value -> value != null);
    }

    private String finish() {
        timeAxis();
        String label = "Throughput, latency, abort rate and availability over time, with the faults shaded";
        return svg.picture("timeline", WIDTH, top() - GAP + 26, label);
    }

    private void windows(RunResult result, int bottom) {
        double free = 0;
        for (FaultResult fault : ObservedOutages.of(result.faults())) {
            for (FaultWindow window : Windows.shaded(fault)) {
                band("fault", x(window.at()), x(window.healed() == null ? coarse.end() : window.healed()), bottom);
            }
            TimeAway.degraded(fault).ifPresent(period -> band("degraded", x(period.from()), x(period.to()), 28));
            TimeAway.of(fault, coarse.end())
                    .ifPresent(outage -> band("outage", x(outage.from()), x(outage.to()), bottom));
            if (fault.healed() != null && fault.healed() > fault.at()) {
                svg.line("repair", x(fault.healed()), 20, x(fault.healed()), bottom);
            }
            if (x(fault.at()) >= free) { // Else it would run into the one before.
                text(x(fault.at()) + 3, 15, "start", "fault-label", clipped(fault.id()));
                free = x(fault.at()) + length(fault.id());
            }
        }
    }

    private void band(String style, double from, double to, int bottom) {
        svg.rect(style, from, 20, Math.max(1.5, to - from), bottom - 20);
    }

    private void throughput(String title, Optional<String> failures) {
        double peak = highest(List.of(coarse.sum(Series.OFFERED), coarse.sum(Series.COMMITTED)));
        Scale scale = Scale.linear(Math.min(peak, coarse.throughputLimit()));
        String clipped = peak > scale.ticks().get(2)
                ? " (peaks up to " + Figures.rate(ChartData.finestPeak(timeline)) + " are clipped)"
                : "";
        frame(title + clipped, scale, "1/s");
        List.of("offered", "committed").forEach(each -> name(each, each));
        failures.ifPresent(each -> name(ChartData.label(each), "failed"));
        line(coarse.sum(Series.OFFERED), scale, "offered");
        failures.ifPresent(each -> line(coarse.sum(each), scale, "failed"));
        line(coarse.sum(Series.COMMITTED), scale, "committed");
        panels++;
    }

    private void latency(String title) {
        List<List<Double>> all = coarse.workloads().stream()
                .map(workload -> coarse.values(Series.LATENCY_P99, workload))
                .toList();
        List<List<Double>> medians = coarse.workloads().stream()
                .map(workload -> coarse.values(Series.LATENCY_P50, workload))
                .toList();
        Scale scale = Scale.logarithmic(lowest(medians), highest(all));
        frame(title, scale, "s");
        workloadNames();
        int colour = 0;
        for (String workload : coarse.workloads()) {
            line(coarse.values(Series.LATENCY_P50, workload), scale, "w" + colour % 6);
            line(coarse.values(Series.LATENCY_P99, workload), scale, "w" + colour++ % 6 + " tail");
        }
        panels++;
    }

    private void abortRate() {
        CoarseTimeline wider = CoarseTimeline.atMost(timeline, ChartData.SHARE_COLUMNS);
        List<List<Double>> all =
                wider.workloads().stream().map(wider::abortRate).toList();
        Scale scale = Scale.linear(Math.max(0.01, highest(all)));
        frame("Abort rate", scale, "share");
        workloadNames();
        int colour = 0;
        for (List<Double> rate : all) {
            line(wider, rate, scale, "w" + colour++ % 6);
        }
        panels++;
    }

    private void availability() {
        Scale scale = Scale.linear(1);
        frame(Availability.chartTitle(timeline), scale, "share");
        workloadNames();
        int colour = 0;
        for (String workload : coarse.workloads()) {
            line(coarse.values(Availability.series(timeline), workload), scale, "w" + colour++ % 6);
        }
        panels++;
    }

    private void clocks(String title) {
        List<Series> regions = coarse.all().series().stream()
                .filter(each -> each.name().equals(Series.CLOCK_BOUND) && each.region() != null)
                .toList();
        Scale scale = Scale.linear(highest(regions.stream().map(Series::values).toList()));
        frame(title, scale, "s");
        for (int i = 0; i < regions.size(); i++) {
            name(regions.get(i).region(), "w" + i % 6);
            line(regions.get(i).values(), scale, "w" + i % 6);
        }
        panels++;
    }

    private void timeAxis() {
        for (int tick = 0; tick <= 6; tick++) {
            double seconds = timeline.from() + (coarse.end() - timeline.from()) * tick / 6;
            text(x(seconds), top() - GAP + 16, "middle", "axis", Figures.duration(seconds));
        }
    }

    private void workloadNames() {
        int colour = 0;
        for (String workload : coarse.workloads()) {
            name(workload, "w" + colour++ % 6);
        }
    }

    /** Adds a line sample and its name to the legend of the current panel, if there is room. */
    private void name(String name, String style) {
        if (legendX + SAMPLE + length(name) <= WIDTH) {
            svg.path(style, "M" + number(legendX) + " " + (top() - 11) + "h18");
            text(legendX + SAMPLE, top() - 7, "start", "legend", clipped(name));
            legendX += SAMPLE + length(name);
        }
    }

    /** About how long a name is in the picture, with a gap behind it. */
    private static double length(String name) {
        return 18 + 7.2 * clipped(name).length();
    }

    private static String clipped(String name) {
        return name.length() <= 32
                ? name
                : name.substring(0, name.offsetByCodePoints(0, Math.min(28, name.codePointCount(0, name.length()))))
                        + "...";
    }

    private void frame(String title, Scale scale, String unit) {
        text(LEFT, top() - 23, "start", "title", title);
        legendX = LEFT;
        for (double value : scale.ticks()) {
            double y = y(value, scale);
            svg.line("grid", LEFT, y, WIDTH - RIGHT, y);
            text(LEFT - 6, y + 4, "end", "axis", Figures.value(value, unit));
        }
    }

    private void line(List<Double> values, Scale scale, String style) {
        line(coarse, values, scale, style);
    }

    private void line(CoarseTimeline buckets, List<Double> values, Scale scale, String style) {
        StringBuilder path = new StringBuilder();
        boolean drawing = false;
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) != null) {
                path.append(drawing ? 'L' : 'M')
                        .append(number(x(buckets.start(i))))
                        .append(' ');
                path.append(number(y(values.get(i), scale))).append(drawing ? "" : "h0.5");
            }
            drawing = values.get(i) != null;
        }
        svg.path(style, path.toString());
    }

    private void text(double x, double y, String anchor, String style, String text) {
        svg.text(style, anchor, x, y, text);
    }

    private static double highest(List<List<Double>> series) {
        return series.stream()
                .flatMap(List::stream)
                .filter(value -> value != null)
                .mapToDouble(Double::doubleValue)
                .max()
                .orElse(1);
    }

    private static double lowest(List<List<Double>> series) {
        return series.stream()
                .flatMap(List::stream)
                .filter(value -> value != null && value > 0)
                .mapToDouble(Double::doubleValue)
                .min()
                .orElse(0.001);
    }

    private int top() {
        return TOP + 12 + panels * (PANEL + GAP);
    }

    private int bottom() {
        return top() + PANEL;
    }

    private double x(double seconds) {
        double from = timeline.from();
        double share = (seconds - from) / (coarse.end() - from);
        return LEFT + (WIDTH - LEFT - RIGHT) * Math.max(0, Math.min(1, share));
    }

    private double y(double value, Scale scale) {
        return bottom() - PANEL * scale.place(value);
    }

    private static String number(double value) {
        return Svg.tenths(value);
    }

    /**
     * The charts of a run's timeline for a served cluster, whose series name an endpoint as their workload.
     *
     * @param outages pairs of shares of the timeline, as in {@link Stretches}
     */
    public static Picture ofEndpoints(
            String caption, Timeline timeline, List<Stretches> faults, List<double[]> outages) {
        List<LegendEntry> legend = faults.isEmpty()
                ? List.of()
                : List.of(new LegendEntry("fault", "Fault active"), new LegendEntry("outage", "Outage"));
        return new Picture(
                caption, legend, () -> "<div class=\"over-time\">" + draw(timeline, faults, outages) + "</div>");
    }
}
