package dsqlsim.report;

import dsqlsim.report.ComposedReport.CommandToRepeat;
import dsqlsim.report.ComposedReport.Importance;
import dsqlsim.report.ComposedReport.Picture;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportHead;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Replications.Interval;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.ReportTable.TableOf;
import dsqlsim.report.SweepResult.PairedDifference;
import dsqlsim.report.SweepResult.PathEffect;
import dsqlsim.report.SweepResult.Point;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The composition of a parameter study's report, and its figures as CSV. */
public final class SweepReport {
    /** The metrics that are shown unless others are asked for. */
    public static final List<String> USUAL = List.of(
            "rto",
            "lost",
            "availability-time",
            "availability",
            "abort-rate",
            "throughput",
            "latency.commit.p50",
            "latency.commit.p99",
            "latency.transaction.p99",
            "cost");
    /** A smaller change of a mean is not worth a picture. */
    private static final double FLAT = 0.02;

    /** Points that a page shows, so that it can be sent by mail; files have all. */
    private static final int POINTS_SHOWN = 500;
    /** Drawn points that a first screen shows. */
    private static final int DRAWN_SHOWN = 10;

    private final SweepResult sweep;
    private final Map<String, String> units;
    private final List<String> metrics;
    private final SweepPicture pictures;

    private SweepReport(SweepResult sweep, Map<String, String> units, List<String> metrics) {
        this.sweep = sweep;
        this.units = units;
        this.metrics = metrics.isEmpty() ? usual(sweep) : metrics;
        this.pictures = new SweepPicture(sweep);
    }

    /**
     * The report of a study.
     *
     * @param units by metric
     * @param metrics by name; empty for the usual ones
     */
    public static ComposedReport of(SweepResult sweep, Map<String, String> units, List<String> metrics) {
        SweepReport report = new SweepReport(sweep, units, metrics);
        String runs = sweep.repeat() + (sweep.repeat() == 1 ? " run each" : " replications each");
        if (!sweep.precision().isEmpty() && !sweep.points().isEmpty()) {
            IntSummaryStatistics each =
                    sweep.points().stream().mapToInt(Point::runs).summaryStatistics();
            runs = each.getMin() + (each.getMin() == each.getMax() ? "" : " to " + each.getMax())
                    + " replications each, until the requested precision";
        }
        return new ComposedReport(
                new ReportHead(
                        report.answer(),
                        Tone.PLAIN,
                        "",
                        sweep.scenario().name() + " on " + sweep.architecture() + ", "
                                + sweep.points().size() + " points, " + runs,
                        sweep.scenario().question(),
                        ""),
                List.of(
                        report.effects(),
                        report.pictures(),
                        report.table(),
                        report.differences(),
                        report.warnings(),
                        report.again()));
    }

    /** Those of the usual metrics that have a value somewhere. */
    private static List<String> usual(SweepResult sweep) {
        return USUAL.stream()
                .filter(name -> sweep.points().stream()
                        .map(point -> point.scalar(name))
                        .anyMatch(scalar -> scalar != null && scalar.count() > 0))
                .toList();
    }

    /** The change of the first metric that moves from the first value to the last, the rest at its first value. */
    private String answer() {
        if (sweep.points().isEmpty()) {
            return "The study has too many points to list. See the files in the study folder.";
        }
        if (sweep.design() != null) {
            return sweep.effects().stream()
                    .findFirst()
                    .map(each -> each.metric() + " is most sensitive to " + each.path() + ", which explains "
                            + Figures.share(each.total()) + " of its variance.")
                    .orElse(sweep.points().size() + " points were sampled from the ranges of "
                            + sweep.vary().size() + " parameters.");
        }
        String path = sweep.vary().keySet().iterator().next();
        List<String> values = sweep.vary().get(path);
        List<Point> line = pictures.lines().values().iterator().next();
        String ends = path + " goes from " + values.get(0) + " to " + values.get(values.size() - 1);
        return metrics.stream()
                .filter(each -> !isFlat(each) && mean(line.get(0), each) != null)
                .findFirst()
                .map(each -> "As " + ends + ", " + each + " goes from " + mean(line.get(0), each) + " to "
                        + shown(line.get(line.size() - 1), each) + ".")
                .orElse("No metric changes as " + ends + ".");
    }

    private String mean(Point point, String metric) {
        Scalar scalar = point.scalar(metric);
        return scalar == null || scalar.mean() == null
                ? null
                : (point.isLowerBound(metric) ? "at least " : "") + Figures.value(scalar.mean(), unit(metric));
    }

    /** True if a run ended before the downtime or data loss that a metric measures was final. */
    private boolean isCutShort(String metric) {
        return sweep.points().stream().anyMatch(each -> each.isLowerBound(metric));
    }

    /** The mean, or the reason why there is none. */
    private String shown(Point point, String metric) {
        String mean = mean(point, metric);
        Scalar scalar = point.scalar(metric);
        return mean != null ? mean : scalar != null && scalar.never() > 0 ? "not recovered" : "no value";
    }

    private String unit(String metric) {
        return units.getOrDefault(metric, "");
    }

    /** True if all points have about the same mean. */
    private boolean isFlat(String metric) {
        DoubleSummaryStatistics means = sweep.points().stream()
                .map(each -> each.scalar(metric))
                .filter(each -> each != null && each.mean() != null)
                .mapToDouble(Scalar::mean)
                .summaryStatistics();
        return means.getCount() > 0
                && !isCutShort(metric)
                && means.getMax() - means.getMin()
                        <= FLAT * Math.max(Math.abs(means.getMin()), Math.abs(means.getMax()));
    }

    // ---- sections

    private Section effects() {
        ReportTable table = new TableOf<>(sweep.effects())
                .name("metric", PathEffect::metric)
                .name("parameter", PathEffect::path)
                .figure("first-order effect", each -> share(each.alone(), each.aloneInterval()))
                .figure("total effect", each -> share(each.total(), each.totalInterval()))
                .table("Sobol indices");
        String hint =
                "Effects are shares of the variance over all points. A parameter with a total effect near zero does not affect the metric.";
        return new Section(
                "effects", "Sensitivity", table.isEmpty() ? List.of() : List.of(table, new ReportText(hint)));
    }

    private static String share(double share, Interval interval) {
        return percent(share) + " (" + percent(interval.low()) + " .. " + percent(interval.high()) + ")";
    }

    /** Whole percent: the intervals are wider than that. */
    private static String percent(double share) {
        return Math.round(share * 100) + " %";
    }

    /** There is no line from one drawn point to the next, and nobody tells a hundred lines apart. */
    private Section pictures() {
        if (sweep.design() != null || sweep.points().size() > POINTS_SHOWN) {
            return new Section("metrics", "", List.of());
        }
        List<ReportBlock> blocks = new ArrayList<>();
        for (String metric : metrics) {
            boolean known = sweep.points().stream().anyMatch(each -> mean(each, metric) != null);
            if (known && !isFlat(metric)) {
                blocks.add(new Picture(
                        metric.equals("availability")
                                ? "availability (success after retries)"
                                : metric + (isCutShort(metric) ? " (\u2265 marks a lower bound)" : ""),
                        pictures.legend(),
                        () -> pictures.draw(metric, unit(metric))));
            }
        }
        List<String> flat = metrics.stream().filter(this::isFlat).toList();
        if (!flat.isEmpty()) {
            blocks.add(new ReportText("Unchanged: " + String.join(", ", flat) + ".").only(Importance.FULL));
        }
        String bars = sweep.repeat() == 1 ? "" : " (mean with 95 % confidence interval)";
        return new Section("metrics", "Metrics" + bars, blocks);
    }

    private Section table() {
        TableOf<Point> table = new TableOf<>(first(sweep.points()));
        sweep.vary()
                .keySet()
                .forEach(path -> table.name(path, point -> point.values().get(path)));
        metrics.forEach(metric -> table.figure(metric, point -> cell(point, metric)));
        table.name("result", SweepReport::verdict);
        ReportTable all = table.table("Results");
        List<ReportBlock> blocks = new ArrayList<>(List.of(sweep.design() == null ? all : all.atMost(DRAWN_SHOWN)));
        if (metrics.contains("availability")) {
            blocks.add(new ReportText(
                    Tone.SOFT, "availability is success after retries; availability-time is availability by time."));
        }
        if (metrics.stream().anyMatch(this::isCutShort)) {
            blocks.add(
                    new ReportText(
                            "Some runs ended before the recovery, so their figures are lower bounds. A mean leaves out runs without a value. Raise 'duration' to measure them."));
        }
        int left = sweep.points().size() - POINTS_SHOWN;
        if (left > 0) {
            blocks.add(new ReportText(Figures.count(left) + " more points are in the study folder."));
        }
        return new Section("figures", "Results", blocks);
    }

    private static List<Point> first(List<Point> points) {
        return points.subList(0, Math.min(points.size(), POINTS_SHOWN));
    }

    private Section differences() {
        List<Point> others = sweep.points().stream()
                .filter(each -> !each.differences().isEmpty())
                .toList();
        if (others.isEmpty() || sweep.repeat() == 1) {
            return new Section("differences", "", List.of());
        }
        TableOf<Point> table = new TableOf<>(first(others));
        sweep.vary()
                .keySet()
                .forEach(path -> table.name(path, point -> point.values().get(path)));
        metrics.forEach(metric -> table.figure(metric, point -> difference(point, metric)));
        String base = sweep.points().get(0).values().entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
        String title = "Paired differences from " + base;
        return new Section("differences", title, List.of(new ReportText(title + ":"), table.table(title)));
    }

    private String difference(Point point, String metric) {
        if (point.isLowerBound(metric) || sweep.points().get(0).isLowerBound(metric)) {
            return "unknown";
        }
        return point.differences().stream()
                .filter(each -> each.name().equals(metric))
                .findFirst()
                .map(SweepReport::text)
                .orElse(Figures.NONE);
    }

    private static String text(PairedDifference each) {
        Interval interval = each.interval();
        if (each.mean() == 0 && (interval.low() == null || interval.low().equals(interval.high()))) {
            return "no change";
        }
        String mean = (each.mean() > 0 ? "+" : "") + Figures.value(each.mean(), each.unit());
        return interval.low() == null
                ? mean
                : mean + " +- " + Figures.value((interval.high() - interval.low()) / 2, each.unit());
    }

    private String cell(Point point, String metric) {
        String mean = mean(point, metric);
        if (mean == null) {
            return shown(point, metric);
        }
        Scalar scalar = point.scalar(metric);
        int runs = point.runs();
        String of = scalar.count() < runs ? " (" + scalar.count() + " of " + runs + ")" : "";
        Interval interval = scalar.interval();
        return interval.low() == null || point.isLowerBound(metric)
                ? mean + of
                : mean + " +- " + Figures.value((interval.high() - interval.low()) / 2, unit(metric)) + of;
    }

    private static String verdict(Point point) {
        if (point.failed() > 0) {
            return "ERROR (" + point.failed() + " of " + point.runs() + ")";
        }
        if (point.violated() > 0) {
            return "FAIL (safety violated in " + point.violated() + " of " + point.runs() + ")";
        }
        return point.missed() > 0 ? "FAIL (" + point.missed() + " of " + point.runs() + ")" : "ok";
    }

    private Section warnings() {
        return new Section(
                "warnings",
                "Warnings",
                sweep.warnings().stream()
                        .map(each -> new ReportText("Warning: " + each + "."))
                        .toList());
    }

    private Section again() {
        return new Section(
                "again",
                "Reproduce",
                List.of(
                        new ReportText("seed " + sweep.seed() + ", " + Story.program(sweep.version(), sweep.model())),
                        new CommandToRepeat(sweep.reproduce())));
    }

    // ---- CSV

    /** A row per point and metric, for spreadsheets and notebooks; a cell is empty where there was no sample. */
    public static String csv(SweepResult sweep) {
        StringBuilder text = new StringBuilder();
        List<String> header = new ArrayList<>(sweep.vary().keySet());
        header.addAll(
                List.of("metric", "count", "mean", "sd", "min", "max", "p50", "p90", "p95", "p99", "low", "high"));
        boolean bounds = sweep.points().stream()
                .anyMatch(point ->
                        point.openLosses() > 0 || point.scalars().stream().anyMatch(each -> each.never() > 0));
        if (bounds) {
            header.add("kind");
        }
        row(text, header);
        for (Point point : sweep.points()) {
            for (Scalar each : point.scalars()) {
                List<String> cells = new ArrayList<>();
                sweep.vary().keySet().forEach(path -> cells.add(point.values().get(path)));
                cells.add(each.name());
                cells.add(Integer.toString(each.count()));
                for (Double value : new Double[] {
                    each.mean(),
                    each.sd(),
                    each.min(),
                    each.max(),
                    each.p50(),
                    each.p90(),
                    each.p95(),
                    each.p99(),
                    each.interval().low(),
                    each.interval().high()
                }) {
                    cells.add(value == null ? "" : ResultJson.number(value));
                }
                if (bounds) {
                    cells.add(point.isLowerBound(each.name()) ? "at-least" : "measured");
                }
                row(text, cells);
            }
        }
        return text.toString();
    }

    private static void row(StringBuilder text, List<String> cells) {
        text.append(String.join(",", cells.stream().map(SweepReport::quoted).toList()))
                .append('\n');
    }

    /** Spreadsheets run text that starts like a formula, so such text gets an apostrophe. Signed quantities stay as they are. */
    private static String quoted(String text) {
        boolean formula = !text.isEmpty()
                && "=+-@\t\r".indexOf(text.charAt(0)) >= 0
                && !text.matches("[+-][0-9.]+([eE][+-]?[0-9]+)?[a-zA-Z%/]*");
        String cell = (formula ? "'" : "") + Ink.safe(text);
        return cell.matches("[^\",\r\n]*") ? cell : "\"" + cell.replace("\"", "\"\"") + "\"";
    }
}
