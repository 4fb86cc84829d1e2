package dsqlsim.render.page;

import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import dsqlsim.render.narrative.Availability;
import dsqlsim.render.narrative.CoarseTimeline;
import dsqlsim.render.narrative.StateLane;
import dsqlsim.render.narrative.StateLane.Windows;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.narrative.TimeAway;
import dsqlsim.render.narrative.TopologyMoment;
import dsqlsim.render.summary.ClockFigure;
import dsqlsim.render.summary.QuotedState;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.FaultWindow;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.RunResult;
import dsqlsim.report.Timeline;
import dsqlsim.report.Timeline.Heatmap;
import dsqlsim.report.Timeline.Series;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.EventTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The data of the page's charts: the timeline, the faults and the events, as JSON that is safe inside a page. */
public final class ChartData {
    /** So that a page stays below 2 MB, most of which is the chart library. */
    private static final int POINTS_MAX = 60_000;

    private static final List<String> DRAWN = List.of(
            Series.OFFERED,
            Series.COMMITTED,
            Series.ABORTED,
            Series.FAILED,
            Series.GAVE_UP,
            Series.AVAILABILITY,
            Series.AVAILABILITY_TIME,
            Series.LATENCY_P50,
            Series.LATENCY_P90,
            Series.LATENCY_P99,
            Series.WATERMARK_LAG,
            Series.REPLICA_LAG,
            Series.CLOCK_BOUND);
    /** Events that come often, and tell little by themselves. */
    public static final Set<String> FREQUENT = Set.of(
            EventTypes.CANDIDACY,
            EventTypes.ELECTED,
            EventTypes.PROMISE_EXPIRED,
            EventTypes.FENCED,
            EventTypes.SPLIT_STEP,
            EventTypes.REPLICA_STEP,
            EventTypes.STEPPED_DOWN); // Looked up, never iterated.

    private static final int MARKS_MAX = 60;
    /** An abort rate is too low to see if its mean and its peaks stay below these shares. */
    private static final double MEAN_ABORTS_MIN = 0.001;

    private static final double PEAK_ABORTS_MIN = 0.01;
    /** A share needs more attempts for each point than a rate. */
    static final int SHARE_COLUMNS = 60;

    static final String LATENCY = " latency: mean p50 solid, highest p99 dashed (log scale)";

    private ChartData() {}

    /** Returns the charts of a run. The clocks come first if they matter to it, and a chart with nothing to see is folded. */
    public static List<PageChart> charts(RunResult result) {
        Timeline timeline = result.timeline();
        boolean unavailable = samples(timeline, Availability.series(timeline)).anyMatch(each -> each < 1);
        boolean timed = samples(timeline, Series.LATENCY_P50).findAny().isPresent();
        List<PageChart> charts = new ArrayList<>(List.of(
                new PageChart("throughput", "Requests per second", "transaction", true),
                new PageChart("abort-rate", "Abort rate", "abort-rate", hasAborts(timeline)),
                new PageChart("availability", Availability.chartTitle(timeline), "availability", unavailable),
                new PageChart("latency", "Transaction" + LATENCY, "latency", timed),
                new PageChart("heat", "Latency distribution: a stronger colour means more", "latency", false),
                new PageChart("lanes", "Shard leaders by region", "gap", false),
                new PageChart(
                        "lag",
                        "Storage watermark lag, slowest zone of each region; dashed: slowest replica",
                        "watermark",
                        false)));
        boolean clocks = ClockFigure.of(result).isPresent();
        charts.add(
                clocks ? 0 : charts.size(),
                new PageChart("bound", "Clock error bound, largest in each region", "clock-bound", clocks));
        return charts;
    }

    private static Stream<Double> samples(Timeline timeline, String name) {
        return timeline.series().stream()
                .filter(each -> each.name().equals(name))
                .flatMap(each -> each.values().stream())
                .filter(Objects::nonNull);
    }

    private static boolean hasAborts(Timeline timeline) {
        CoarseTimeline coarse = CoarseTimeline.atMost(timeline, SHARE_COLUMNS);
        return coarse.workloads().stream()
                .map(workload -> coarse.abortRate(workload).stream()
                        .filter(Objects::nonNull)
                        .collect(Collectors.summarizingDouble(Double::doubleValue)))
                .anyMatch(rates -> rates.getAverage() >= MEAN_ABORTS_MIN || rates.getMax() >= PEAK_ABORTS_MIN);
    }

    /** Returns the series that plots failures; empty if no request failed. */
    static Optional<String> failures(RunResult result) {
        return samples(result.timeline(), Series.GAVE_UP).findAny().isPresent()
                ? Optional.of(Series.GAVE_UP)
                : Optional.empty();
    }

    /** Returns the name of a series of rates in legends and tables. */
    public static String label(String series) {
        return switch (series) {
            case Series.GAVE_UP -> "failed requests";
            case Series.FAILED, Series.ABORTED -> series + " attempts";
            default -> series;
        };
    }

    /** The timeline as the page shows it: joined into longer buckets when there are too many. */
    public static CoarseTimeline shown(Timeline timeline) {
        Timeline drawn = drawn(timeline);
        int series = Math.max(1, drawn.series().size());
        return CoarseTimeline.atMost(drawn, Math.max(100, POINTS_MAX / series));
    }

    private static Timeline drawn(Timeline timeline) {
        List<Series> series = timeline.series().stream()
                .filter(one -> DRAWN.contains(one.name()))
                .toList();
        return new Timeline(timeline.bucket(), timeline.from(), series);
    }

    public static String json(RunResult result) {
        CoarseTimeline coarse = shown(result.timeline());
        JsonObject data = new JsonObject();
        data.put("bucket", coarse.bucket());
        data.put("from", result.timeline().from());
        data.put("warmup", result.run().warmup());
        data.put("availability", Availability.series(result.timeline()));
        failures(result)
                .ifPresent(each -> data.object("failures").with("series", each).with("label", label(each)));
        data.put("series", series(coarse.all()));
        data.put("workloads", workloads(result));
        data.put("heatmaps", heatmaps(result.timeline()));
        data.put("peak", Figures.rate(finestPeak(result.timeline())));
        JsonArray regions = data.array("regions");
        StateLane.regions(result).forEach(regions::add);
        data.put("lanes", lanes(result, coarse.end()));
        data.put("faults", faults(result, coarse.end()));
        data.put("levels", levels(result));
        data.put("events", events(result));
        return embedded(data.toString());
    }

    /** Returns the highest throughput of any bucket. Charts average the buckets differently, so they all name this peak. */
    static double finestPeak(Timeline timeline) {
        CoarseTimeline finest = new CoarseTimeline(timeline, 1);
        return Stream.of(Series.OFFERED, Series.COMMITTED)
                .flatMap(each -> finest.sum(each).stream())
                .filter(Objects::nonNull)
                .reduce(0.0, Math::max);
    }

    /** Returns the steady abort rates of the table of periods: start, end, rate and workload. */
    private static JsonArray levels(RunResult result) {
        JsonArray levels = new JsonArray();
        for (List<QuotedState> states : QuotedState.of(result)) {
            for (QuotedState each : states) {
                Double rate = each.aborts().abortRate();
                if (each.isSteady() && rate != null) {
                    levels.add(JsonArray.of(each.period().from(), each.period().to(), rate, each.workload()));
                }
            }
        }
        return levels;
    }

    private static JsonArray series(Timeline timeline) {
        JsonArray all = new JsonArray();
        for (Series series : timeline.series()) {
            JsonArray values = new JsonArray();
            series.values().forEach(value -> values.add(value == null ? null : rounded(value)));
            JsonObject one = all.addObject();
            one.with("name", series.name()).with("workload", series.workload()).with("region", series.region());
            one.put("values", values);
        }
        return all;
    }

    /** The states of the picture of the places, with their times. */
    public static String places(TopologyPicture picture, List<TopologyMoment> moments, int first, double end) {
        JsonObject data = new JsonObject();
        data.with("first", first).with("end", end);
        JsonArray all = data.array("moments");
        for (TopologyMoment moment : moments) {
            JsonObject one = all.addObject().with("at", moment.at()).with("text", moment.text());
            JsonObject marks = one.object("marks");
            picture.markings(moment).forEach((key, each) -> {
                if (!each.style().equals("up")) {
                    marks.put(key, JsonArray.of(each.style(), each.label()));
                }
            });
        }
        return embedded(data.toString());
    }

    private static JsonArray workloads(RunResult result) {
        JsonArray all = new JsonArray();
        result.workloads()
                .forEach(each -> all.addObject().with("name", each.name()).with("region", each.region()));
        return all;
    }

    /** Only what is not empty: column, row, count. */
    private static JsonArray heatmaps(Timeline timeline) {
        JsonArray all = new JsonArray();
        for (Heatmap map : timeline.heatmaps()) {
            JsonObject one = all.addObject();
            one.with("workload", map.workload()).with("bucket", map.bucket());
            JsonArray bounds = one.array("bounds");
            map.bounds().forEach(bound -> bounds.add(rounded(bound)));
            JsonArray cells = one.array("cells");
            for (int column = 0; column < map.counts().size(); column++) {
                for (int row = 0; row < map.counts().get(column).size(); row++) {
                    if (map.counts().get(column).get(row) > 0) {
                        cells.add(JsonArray.of(
                                column, row, map.counts().get(column).get(row)));
                    }
                }
            }
        }
        return all;
    }

    private static JsonArray lanes(RunResult result, double end) {
        JsonArray all = new JsonArray();
        for (StateLane lane : StateLane.of(result, end)) {
            JsonObject one = all.addObject();
            one.put("name", lane.name());
            JsonArray stretches = one.array("stretches");
            lane.stretches()
                    .forEach(each -> stretches
                            .addObject()
                            .with("from", each.from())
                            .with("to", each.to())
                            .with("what", each.what())
                            .with("region", each.region()));
        }
        return all;
    }

    private static BigDecimal rounded(double value) {
        BigDecimal rounded = Figures.rounded(BigDecimal.valueOf(value), 4).stripTrailingZeros();
        return rounded.scale() < 0 ? rounded.setScale(0) : rounded;
    }

    private static JsonArray faults(RunResult result, double end) {
        JsonArray faults = new JsonArray();
        for (FaultResult fault : ObservedOutages.of(result.faults())) {
            JsonObject one = faults.addObject();
            one.put("id", fault.id());
            one.put("what", Story.what(fault));
            JsonArray windows = one.array("windows");
            for (FaultWindow window : Windows.shaded(fault)) {
                windows.add(JsonArray.of(window.at(), window.healed() == null ? end : window.healed()));
            }
            TimeAway.of(fault, end).ifPresent(outage -> {
                one.put("outage", JsonArray.of(outage.from(), outage.to()));
                one.put("label", outage.label());
            });
            TimeAway.degraded(fault)
                    .ifPresent(period -> one.object("degraded")
                            .with("from", period.from())
                            .with("to", period.to())
                            .with("label", period.label()));
        }
        return faults;
    }

    private static JsonArray events(RunResult result) {
        JsonArray events = new JsonArray();
        result.events().stream()
                .filter(event -> event.fault() == null && !FREQUENT.contains(event.type()))
                .limit(MARKS_MAX)
                .forEach(event -> events.addObject().with("at", event.at()).with("what", Story.happened(event)));
        return events;
    }

    /** Nothing in it can end the script element it stands in, or a line of JavaScript. */
    private static String embedded(String json) {
        return json.replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }
}
