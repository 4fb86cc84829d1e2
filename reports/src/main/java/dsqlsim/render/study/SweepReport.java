package dsqlsim.render.study;

import static dsqlsim.report.StudySummary.POINTS_SHOWN;

import dsqlsim.render.document.CommandLabel;
import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.Picture;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.TableOf;
import dsqlsim.report.AbortSample;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.ConfirmationText;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Extent;
import dsqlsim.report.JudgedLimit;
import dsqlsim.report.LimitResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.Replications.Interval;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.SteadyState;
import dsqlsim.report.RunStatus;
import dsqlsim.report.SampledRuns;
import dsqlsim.report.StateRank;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.StudySummary;
import dsqlsim.report.SummaryLine;
import dsqlsim.report.SweepResult;
import dsqlsim.report.SweepResult.PairedDifference;
import dsqlsim.report.SweepResult.PathEffect;
import dsqlsim.report.SweepResult.Point;
import dsqlsim.report.Verdict;
import dsqlsim.significance.Significance;
import dsqlsim.text.Csv;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The composition of a parameter study's report, and its figures as CSV. */
public final class SweepReport {
    /** The metrics that are shown unless others are asked for. */
    public static final List<String> USUAL = List.of(
            "rto",
            "data-at-risk",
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

    /** A smaller change of a metric that nobody asked for is not worth the headline. */
    private static final double NOTABLE = 0.1;

    /** The mean latency of one short period varies more by chance, so it needs this difference. */
    private static final double NOTABLE_LATENCY = 0.25;

    /** The points or lines that a sentence names. */
    private static final int NAMED = 3;

    /** Drawn points that a first screen shows. */
    private static final int DRAWN_SHOWN = 10;

    private final SweepResult sweep;
    private final Map<String, String> units;
    private final List<String> metrics;
    private final List<String> asked;
    private final SweepPicture pictures;
    private final boolean hasFaults;
    private final RunRows rows;

    /** The metrics that a terminal has room for. */
    private final List<String> brief;

    private SweepReport(SweepResult sweep, Map<String, String> units, List<String> metrics) {
        this.sweep = sweep;
        this.units = units;

        this.pictures = new SweepPicture(sweep);
        this.hasFaults = sweep.points().stream().anyMatch(each -> each.summary().downtime() != null);
        this.metrics = metrics.isEmpty()
                ? usual(sweep).stream().filter(each -> !mixesPeriods(each)).toList()
                : new ArrayList<>(metrics);
        this.brief = new ArrayList<>(this.metrics);
        if (metrics.isEmpty()) {
            brief.retainAll(hasFaults ? List.of() : List.of("abort-rate", "latency.commit.p99"));
        }
        Map<String, RunAccount> accounts = new LinkedHashMap<>();
        Map<List<SummaryLine>, List<Double>> prices = new HashMap<>(); // Looked up, never iterated.
        for (Point point : sweep.points()) {
            prices.computeIfAbsent(unpricedSystem(point.summary().worst()), absent -> new ArrayList<>())
                    .addAll(Arrays.asList(
                            point.summary().details().leastCost(),
                            point.summary().cost()));
        }
        for (Point point : first(sweep.points())) {
            RunAccount worst = point.summary().worst();
            String range =
                    RunRows.range(prices.get(unpricedSystem(worst)).stream(), each -> Figures.value(each, "USD"));
            accounts.put(label(point), worst == null || point.summary().cost() == null ? worst : worst.priced(range));
        }
        this.rows = new RunRows(titles(), accounts);
        this.asked = metrics;
        if (metrics.contains("rpo") && !metrics.contains(StudySummary.DATA_AT_RISK)) {
            this.metrics.add(metrics.indexOf("rpo"), StudySummary.DATA_AT_RISK); // The RPO objective judges it.
        }
        quoted().filter(each -> !brief.contains(each)).ifPresent(brief::add);
    }

    /** Points with the same system share one range of prices, because the table has the price of each. The run can be null. */
    private static List<SummaryLine> unpricedSystem(RunAccount run) {
        return run == null
                ? List.of()
                : run.priced("").inputs().stream()
                        .filter(each -> each.label().equals("System"))
                        .toList();
    }

    /**
     * The report of a study.
     *
     * @param units by metric
     * @param metrics by name; empty for the usual ones
     */
    public static ComposedReport of(SweepResult sweep, Map<String, String> units, List<String> metrics) {
        SweepReport report = new SweepReport(sweep, units, metrics);
        String runs = sweep.repeat() + (sweep.repeat() == 1 ? " run each" : " runs each");
        if (!sweep.precision().isEmpty() && !sweep.points().isEmpty()) {
            IntSummaryStatistics each =
                    sweep.points().stream().mapToInt(Point::runs).summaryStatistics();
            runs = each.getMin() + (each.getMin() == each.getMax() ? "" : " to " + each.getMax())
                    + " replications each, " + (report.imprecise().isEmpty() ? "until" : "short of")
                    + " the requested precision";
        }
        return new ComposedReport(
                new ReportHead(
                        report.answer() + report.duplicates(),
                        Tone.PLAIN,
                        "",
                        sweep.scenario().name() + " on " + report.rows.databases(sweep.architecture())
                                + (sweep.isEstimate() ? " (estimate), " : ", ")
                                + sweep.points().size() + " points, " + runs,
                        sweep.scenario().question(),
                        ""),
                List.of(
                        report.effects(),
                        report.table(),
                        report.limitPictures(),
                        report.seeds(),
                        report.metrics(),
                        report.differences(),
                        report.ofGrid(report.rows.workloads()),
                        report.pictures(),
                        report.rows.causes(each -> each.effect().status() != RunStatus.PASS),
                        report.rows.inputs(),
                        report.ofGrid(report.rows.states()),
                        report.pooledStates(),
                        report.rows.assumed(),
                        report.warnings(),
                        report.commands(),
                        report.again()));
    }

    /** Those of the usual metrics that have a value somewhere. */
    private static List<String> usual(SweepResult sweep) {
        return USUAL.stream()
                .filter(name -> sweep.points().stream()
                        .map(point -> point.series().shown(name))
                        .anyMatch(scalar -> scalar != null && scalar.count() + scalar.never() > 0))
                .toList();
    }

    private boolean mixesPeriods(String metric) {
        return hasFaults && RunRows.dependsOnLength(metric);
    }

    private static List<ExpectationResult> expectations(Point point) {
        return point.summary().details().expectations();
    }

    /** Returns true if an expectation limits the metric. */
    private boolean isExpected(String metric) {
        return RunRows.texts(first(sweep.points()), SweepReport::expectations).stream()
                .anyMatch(each -> each.replaceFirst("\\s*[<>=!].*", "").equals(metric));
    }

    /** Sampled points are too many for a table of their periods. */
    private Section ofGrid(Section section) {
        return sweep.design() == null ? section : new Section(section.id(), "", List.of());
    }

    private String answer() {
        if (sweep.points().isEmpty()) {
            return "The study has too many points to list. See the files in the study folder.";
        }
        if (sweep.design() != null) {
            return sweep.effects().stream()
                    .filter(each -> !mixesPeriods(each.metric()))
                    .findFirst()
                    .map(each -> each.metric() + " is most sensitive to " + each.path() + ", which explains "
                            + share(each.total(), each.totalInterval()) + " of its variance.")
                    .orElse(sweep.points().size() + " points were sampled from the ranges of "
                            + sweep.vary().size() + " parameters.");
        }
        String path = sweep.vary().keySet().iterator().next();
        List<Point> line = pictures.lines().values().iterator().next();
        String results = verdicts(path, line) + (hasFaults ? largerDifference() + downtimes() + " " : "");
        return (results + trend(path, line, results.isEmpty())).strip();
    }

    private String duplicates() {
        Map<String, Long> byPoint = new LinkedHashMap<>();
        sweep.points().forEach(each -> byPoint.put(label(each), each.summary().duplicates()));
        return DuplicateCommits.sentence("at", byPoint);
    }

    /** Returns the metrics that the headline may quote, in order of preference. */
    private List<String> quotable() {
        return hasFaults && asked.isEmpty()
                ? List.of()
                : metrics.stream()
                        .filter(each -> !mixesPeriods(each))
                        .sorted(Comparator.comparing(each -> asked.isEmpty() && !isExpected(each)))
                        .toList();
    }

    /** Returns the first metric that changes along the first line of a grid. The headline quotes it, so the terminal lists it. */
    private Optional<String> quoted() {
        if (sweep.points().isEmpty() || sweep.design() != null) {
            return Optional.empty();
        }
        List<Point> line = pictures.lines().values().iterator().next();
        List<String> changing = quotable().stream()
                .filter(metric -> line.stream().anyMatch(each -> differs(line.get(0), each, metric)))
                .toList();
        // Throughput and cost follow the load, so they come last although they can change most.
        return changing.stream()
                .filter(each -> asked.isEmpty() && !isExpected(changing.getFirst()))
                // A sweep without summaries shows its RTO only here.
                .filter(each -> !changing.getFirst().startsWith("rto"))
                .filter(each -> !List.of("throughput", "cost").contains(each))
                .max(Comparator.comparingDouble(
                        metric -> spread(line.stream().map(each -> each.series().mean(metric)))))
                .or(() -> changing.stream().findFirst());
    }

    /** Returns the range of some values as a share of the largest; 0 if none is positive. */
    private static double spread(Stream<Double> values) {
        DoubleSummaryStatistics all =
                values.filter(Double::isFinite).mapToDouble(each -> each).summaryStatistics();
        return all.getMax() > 0 ? 1 - all.getMin() / all.getMax() : 0;
    }

    /** Returns a sentence on the commit latency that differs most between the points, if it differs more than their RTO. */
    private String largerDifference() {
        double least = Math.max(
                NOTABLE_LATENCY,
                spread(sweep.points().stream()
                        .map(each -> each.summary().downtime())
                        .filter(each -> each != null)
                        .map(each -> each.is(Extent.ExtentKind.UNTIL_REPAIR) ? Double.MAX_VALUE : each.seconds())));
        Map<String, Map<Point, Double>> latencies = new LinkedHashMap<>();
        for (Point point : first(sweep.points())) {
            RunAccount run = point.summary().worst();
            for (SteadyState each : run == null ? List.<SteadyState>of() : run.states()) {
                if (each.commitMean() != null) {
                    latencies
                            .computeIfAbsent(each.workload() + " (" + each.state() + ")", _ -> new LinkedHashMap<>())
                            .put(point, each.commitMean());
                }
            }
        }
        return latencies.entrySet().stream()
                .max(Comparator.comparingDouble(each -> spread(each.getValue().values().stream())))
                .filter(each -> asked.isEmpty() && spread(each.getValue().values().stream()) > least)
                .map(each -> {
                    List<String> ends = each.getValue().entrySet().stream()
                            .sorted(Map.Entry.comparingByValue())
                            .map(end -> Figures.duration(end.getValue()) + " (at " + label(end.getKey()) + ")")
                            .toList();
                    return "Mean commit latency of " + each.getKey() + ": " + ends.getFirst() + " to " + ends.getLast()
                            + ". ";
                })
                .orElse("");
    }

    /** Quotes two cells of a metric. If none changes, it does so only for a requested metric, or if the headline has no other sentence. */
    private String trend(String path, List<Point> line, boolean alone) {
        Point first = line.get(0);
        Point last = line.get(line.size() - 1);
        String others = pictures.lines().keySet().iterator().next();
        String with = others.isEmpty() ? "" : " with " + others;
        String mean = sweep.repeat() > 1 ? "the mean " : "";
        Optional<String> changed = quoted();
        if (changed.isPresent()) {
            String metric = changed.get();
            // A metric that returns to its first value is described by a point in between.
            Point other = line.stream()
                    .filter(each -> differs(first, each, metric))
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
            return "As " + path + " goes from " + first.values().get(path) + " to "
                    + last.values().get(path) + with + ", " + mean + metric + " goes from " + shown(first, metric)
                    + " to " + shown(other, metric)
                    + (other.equals(last) ? "" : " (at " + other.values().get(path) + ")") + ".";
        }
        if (!alone && (asked.isEmpty() || quotable().size() < metrics.size())) {
            return "";
        }
        if (metrics.stream().anyMatch(this::isCutShort)) {
            return "The effect of " + path + " is unknown, because some figures are lower bounds.";
        }
        return brief.stream()
                .filter(each -> !isMissing(each))
                .findFirst()
                .map(metric -> "At " + path + " " + first.values().get(path) + with + ", " + mean + metric + " is "
                        + shown(first, metric) + "."
                        + (line.size() == 1
                                ? ""
                                : " At " + last.values().get(path) + ", it is " + shown(last, metric) + "."))
                .orElse("No run has the requested metrics.");
    }

    /** Returns sentences on the shortest and the longest RTO of the rows, and on the most data at risk. */
    private String downtimes() {
        List<Point> sorted = sweep.points().stream()
                .filter(each -> each.summary().downtime() != null)
                .sorted(Comparator.comparing(
                                (Point each) -> each.summary().downtime().is(Extent.ExtentKind.UNTIL_REPAIR))
                        .thenComparingDouble(each -> each.summary().downtime().seconds()))
                .toList();
        if (sorted.isEmpty()) {
            return "No run has a result.";
        }
        Point best = sorted.get(0);
        Point worst = sorted.get(sorted.size() - 1);
        String shortest = best.summary().downtime().text();
        String longest = worst.summary().downtime().text();
        boolean alike = sweep.points().stream()
                .allMatch(each -> PeriodTable.text(each.summary().downtime()).equals(shortest));
        String loss = sorted.stream()
                .flatMap(each -> Stream.ofNullable(each.summary().dataAtRisk()))
                .reduce(Extent::max)
                .filter(each -> each.seconds() > 0)
                .map(each -> " Most data at risk: " + each.text() + ".")
                .orElse("");
        // Up to 0.14.0, a point has only the figures of its stated runs.
        boolean reversed = sweep.points().stream()
                .anyMatch(each -> hasWorstSeed(each) && each.summary().limits().isEmpty());
        return (alike
                        ? "RTO at every point: " + shortest + "."
                        : "Shortest RTO: " + shortest + " (at " + label(best) + "). Longest: " + longest + " (at "
                                + label(worst) + ").")
                + loss
                + (reversed ? " These figures omit the further seeds that did not pass." : "");
    }

    /** Says where the verdict changes. Neighbours with the same verdict form one range. */
    private String verdicts(String path, List<Point> line) {
        String first = status(line.get(0));
        if (sweep.points().stream().allMatch(each -> status(each).equals(first))) {
            return first.equals(PassStatus.NO_OBJECTIVES.text()) ? "" : first + " at every point. ";
        }
        List<String> sentences = new ArrayList<>();
        pictures.lines().forEach((others, points) -> {
            List<String> ranges = new ArrayList<>();
            for (int from = 0, to = 0; to < points.size(); to++) {
                if (to + 1 == points.size() || !status(points.get(to + 1)).equals(status(points.get(to)))) {
                    String start =
                            from == to ? "" : points.get(from).values().get(path) + (to - from > 1 ? " to " : " or ");
                    ranges.add(status(points.get(to)) + " with " + (from == 0 ? path + " " : "") + start
                            + points.get(to).values().get(path));
                    from = to + 1;
                }
            }
            sentences.add(String.join("; ", ranges) + (others.isEmpty() ? ". " : " (" + others + "). "));
        });
        String others = Stream.of(PassStatus.FAIL, PassStatus.UNKNOWN)
                .filter(each -> count(each) > 0)
                .map(each -> ", " + each.text() + " at " + count(each))
                .collect(Collectors.joining());
        return sentences.size() > NAMED
                ? "PASS at " + count(PassStatus.PASS) + " of " + sweep.points().size() + " points" + others + ". "
                : String.join("", sentences);
    }

    private long count(PassStatus status) {
        return sweep.points().stream()
                .filter(each -> each.failed() == 0 && each.summary().badge() == status)
                .count();
    }

    private static String status(Point point) {
        return point.failed() > 0 ? "ERROR" : point.summary().badge().text() + (isClose(point) ? RunRows.CLOSE : "");
    }

    private static boolean isClose(Point point) {
        return point.summary().passesClosely()
                && (point.confirmation() == null || point.confirmation().endedEarly());
    }

    /** An older folder has no sample sizes, so only the size of a change counts there. */
    private boolean differs(Point a, Point b, String metric) {
        double before = a.series().mean(metric);
        boolean large = Math.abs(b.series().mean(metric) - before)
                > (asked.isEmpty() && !isExpected(metric) ? NOTABLE : FLAT) * before;
        boolean measurable = a.summary().attempts() == 0 || new Significance(a.series(), b.series()).trend(metric) != 0;
        return (large && measurable) || (a.isLowerBound(metric) != b.isLowerBound(metric) && !isMissing(metric));
    }

    private boolean isMissing(String metric) {
        return sweep.points().stream().allMatch(each -> each.series().shown(metric) == null);
    }

    /** True if a run ended before the downtime or data loss that a metric measures was final. */
    private boolean isCutShort(String metric) {
        return sweep.points().stream().anyMatch(each -> each.isLowerBound(metric));
    }

    /** The mean, or the reason why there is none. */
    private String shown(Point point, String metric) {
        SampledRuns runs = point.series();
        return runs.shown(metric) == null || runs.isOpen(metric)
                ? runs.text(metric)
                : (point.isLowerBound(metric) ? "at least " : "") + Figures.value(runs.mean(metric), unit(metric));
    }

    private String unit(String metric) {
        return units.getOrDefault(metric, "");
    }

    /** True if all points have about the same mean. */
    private boolean isFlat(String metric) {
        DoubleSummaryStatistics means = sweep.points().stream()
                .map(each -> each.series().shown(metric))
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
        ReportTable table = new TableOf<>(sweep.effects().stream()
                        .filter(each -> !asked.isEmpty() || !mixesPeriods(each.metric()))
                        .toList())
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
    private boolean hasPictures() {
        return sweep.design() == null && sweep.points().size() <= POINTS_SHOWN;
    }

    /** Returns each limit of any point once. */
    private List<LimitResult> limits(Predicate<JudgedLimit> wanted) {
        Map<StatedLimit, LimitResult> all = new LinkedHashMap<>();
        first(sweep.points()).stream()
                .flatMap(point -> point.summary().limits().stream())
                .filter(wanted)
                .forEach(each -> all.putIfAbsent(each.id(), each.limit()));
        return List.copyOf(all.values());
    }

    /** An objective whose figure is zero at every point needs no chart. */
    private Section limitPictures() {
        List<Picture> charts = limits(
                        each -> hasPictures() && !Extent.of(0, true).equals(each.extent()))
                .stream()
                .flatMap(each -> pictures.ofLimit(each).stream())
                .toList();
        return new Section("verdicts", "The figure that decided each verdict", charts);
    }

    private Section pictures() {
        if (!hasPictures()) {
            return new Section("metrics", "", List.of());
        }
        List<ReportBlock> blocks = new ArrayList<>();
        List<String> limited = limits(each -> !Extent.of(0, true).equals(each.extent())).stream()
                .filter(each -> each.limit().kind() != LimitForm.EXPECTATION
                        || (each.scope().isEmpty() && each.period().equals("whole")))
                .map(LimitResult::metric)
                .toList();
        boolean costsVary = sweep.points().stream()
                .anyMatch(each -> each.summary().details().leastCost() != null);
        for (String metric : metrics) {
            String note = switch (metric) {
                case "availability" -> " (success after retries)";
                case "cost" -> costsVary ? " (each bar reaches from the cheapest size to the simulated one)" : "";
                default -> isCutShort(metric) ? " (\u2265 marks a lower bound)" : "";
            };
            if (!isFlat(metric) && (asked.contains(metric) || !limited.contains(metric))) {
                pictures.ofMeans(metric + note, metric, unit(metric)).ifPresent(blocks::add);
            }
        }
        List<String> flat = metrics.stream()
                .filter(each -> isFlat(each) && !limited.contains(each))
                .toList();
        if (!flat.isEmpty()) {
            blocks.add(new ReportText("Unchanged: " + String.join(", ", flat) + ".").only(Importance.FULL));
        }
        String bars = sweep.repeat() == 1 ? "" : " (mean with 95 % confidence interval)";
        return new Section("metrics", (asked.isEmpty() ? "Metrics of the whole run" : "Metrics") + bars, blocks);
    }

    /** Begins a table with a column for each path. Long paths are shortened to their last parts, if those differ. */
    private TableOf<Point> byPoint(List<Point> points) {
        TableOf<Point> table = new TableOf<>(first(points));
        sweep.vary()
                .keySet()
                .forEach(path -> table.name(title(path), point -> point.values().get(path)));
        return table;
    }

    private String title(String path) {
        String end = path.substring(path.lastIndexOf('.') + 1);
        boolean unique = sweep.vary().keySet().stream()
                        .filter(each -> each.endsWith(end))
                        .count()
                == 1;
        return unique && String.join("", sweep.vary().keySet()).length() > 20 ? end : path;
    }

    private static String label(Point point) {
        return String.join(", ", point.values().values());
    }

    private int rowsShown() {
        return sweep.design() == null ? POINTS_SHOWN : DRAWN_SHOWN;
    }

    private Section table() {
        List<ReportBlock> blocks = new ArrayList<>(rows.results(
                "Results",
                () -> byPoint(sweep.points()),
                this::addVerdicts,
                RunRows.expectations(first(sweep.points()), SweepReport::expectations, each -> true),
                each -> each.summary().worst(),
                rowsShown()));
        if (sweep.points().stream().anyMatch(each -> each.runs() > 1)) {
            boolean expects = first(sweep.points()).stream()
                    .anyMatch(each -> !expectations(each).isEmpty());
            blocks.addAll(rows.basis(expects ? "the worst of all runs" : null));
        }
        if (sweep.points().stream()
                .anyMatch(each -> hasWorstSeed(each) && !each.summary().limits().isEmpty())) {
            blocks.add(new ReportText(Tone.SOFT, "A row that further seeds decided shows the worst of them."));
        }
        grouped(point -> Stream.ofNullable(point.summary().reason())
                        .map(each -> status(point) + ", because " + each + otherRun(point)))
                .forEach(each -> blocks.add(new ReportText(each + ".")));
        grouped(point -> RunRows.remarks(expectations(point)).stream())
                .forEach(each -> blocks.add(new ReportText(each + ".")));
        if (sweep.points().stream().anyMatch(SweepReport::isClose)) {
            blocks.add(RunRows.closeNote());
        }
        if (isCutShort("rto") || brief.stream().anyMatch(this::isCutShort)) {
            blocks.add(new ReportText(
                    Tone.SOFT, "Some runs ended before the recovery, so their figures are lower bounds."));
        }
        int left = sweep.points().size() - POINTS_SHOWN;
        if (left > 0) {
            blocks.add(new ReportText(Figures.count(left) + " more points are in the study folder."));
        }
        return new Section("figures", "Results", blocks);
    }

    private static boolean hasWorstSeed(Point point) {
        return point.confirmation() != null && point.confirmation().worst() != null;
    }

    /** Names the run behind a verdict, if the run with the longest outage has a better one. */
    private static String otherRun(Point point) {
        StudySummary all = point.summary();
        return !hasWorstSeed(point)
                        && (all.worst() == null || all.worst().effect().status() == all.status())
                ? ""
                : " (with --seed " + all.seed() + ")";
    }

    /** Returns the range of each confirmed limit at each point. */
    private Section seeds() {
        record SeedRow(Point point, ConfirmedLimit limit) {}
        List<SeedRow> all = first(sweep.points()).stream()
                .filter(point -> point.confirmation() != null)
                .flatMap(point -> point.confirmation().limits().stream().map(limit -> new SeedRow(point, limit)))
                .toList();
        ReportTable table = new TableOf<>(all)
                .name(titles(), each -> label(each.point))
                .name("Limit", each -> ConfirmationText.name(each.limit.limit()))
                .figure(
                        "Seeds that miss",
                        each -> each.limit.missed() + " of " + each.limit.runs()
                                + (each.limit.unknown() == 0 ? "" : ", " + each.limit.unknown() + " unknown"))
                .prose("Range", each -> ConfirmationText.range(each.limit))
                .table("Further seeds")
                .asRecords()
                .atMost(2 * DRAWN_SHOWN);
        return new Section("seeds", "Further seeds", all.isEmpty() ? List.of() : List.of(table));
    }

    private void addVerdicts(TableOf<Point> table) {
        if (sweep.points().stream().anyMatch(each -> !status(each).equals(PassStatus.NO_OBJECTIVES.text()))) {
            table.name(
                    "Result",
                    SweepReport::verdict,
                    point -> isClose(point)
                            ? Tone.UNSURE
                            : point.summary().badge().tone());
            if (sweep.repeat() > 1) {
                table.figure("Runs met", SweepReport::runsMet);
            }
        }
        if (hasFaults) {
            table.figure("RTO", point -> PeriodTable.text(point.summary().downtime()))
                    .figure("Data loss", SweepReport::loss);
            limits(this::isHidden)
                    .forEach(limit -> table.figure(
                            limit.limit().kind() + " of " + limit.limit().subject(),
                            point -> point.summary()
                                    .limit(limit.limit())
                                    .map(each -> PeriodTable.text(each.extent()))
                                    .orElse(Figures.NONE)));
        }
        Function<Point, String> cost = point -> point.summary().costRange().text();
        boolean priced = sweep.points().stream().anyMatch(each -> each.summary().cost() != null);
        if (priced
                && (rows.isEmpty()
                        || sweep.points().stream().map(cost).distinct().count() > 1)) {
            table.figure("Monthly cost", cost);
        }
    }

    /** Returns true for the miss of an objective whose figure is not that of its column, because another fault has a worse one. */
    private boolean isHidden(JudgedLimit limit) {
        return limit.extent() != null
                && limit.limit().verdict() == Verdict.MISSED
                && sweep.points().stream()
                        .map(Point::summary)
                        .filter(each -> each.limits().contains(limit))
                        .anyMatch(each -> !limit.extent()
                                .equals(limit.id().kind() == LimitForm.RTO ? each.downtime() : each.dataAtRisk()));
    }

    /** Counts the runs that decided the verdict. */
    private static String runsMet(Point point) {
        return !hasWorstSeed(point)
                ? point.met() + " of " + point.runs()
                : point.confirmation()
                        .deciding()
                        .map(each -> (each.runs() - each.missed() - each.unknown()) + " of " + each.runs())
                        .orElseThrow();
    }

    /** Each figure is the worst of all runs. */
    private static String loss(Point point) {
        Extent risk = point.summary().dataAtRisk();
        if (risk == null) {
            return Figures.NONE;
        }
        List<String> parts = new ArrayList<>();
        for (String name : List.of("lost", "unavailable", "overwritten")) {
            Scalar count = point.scalar(name);
            if (count != null && StateRank.orZero(count.max()) > 0) {
                parts.add(Figures.count(Math.round(count.max())) + " " + name);
            }
        }
        if (risk.is(Extent.ExtentKind.UNTIL_REPAIR)) {
            parts.add("at risk " + risk.text());
        } else if (!risk.equals(Extent.of(0, true))) {
            parts.add(risk.text() + (risk.seconds() > 0 ? " at risk" : ""));
        }
        return parts.isEmpty() ? "none" : String.join("; ", parts);
    }

    private Section metrics() {
        List<ReportBlock> blocks = new ArrayList<>();
        if (!brief.isEmpty()) {
            TableOf<Point> means = byPoint(sweep.points());
            brief.forEach(
                    metric -> means.figure((sweep.repeat() > 1 ? "mean " : "") + metric, point -> cell(point, metric)));
            blocks.add(means.table("Means").asRecords().atMost(rowsShown()));
            grouped(point -> Stream.ofNullable(point.summary().worst())
                            .filter(run -> run.workloads().stream().anyMatch(each -> each.unfinished() != null))
                            .map(run ->
                                    "Latencies and waits omit the requests that were unfinished when the run ended"))
                    .forEach(each -> blocks.add(new ReportText(Tone.SOFT, each + ".")));
        }
        if (asked.isEmpty()) {
            TableOf<Point> all = byPoint(sweep.points());
            metrics.forEach(metric -> all.figure(metric, point -> cell(point, metric)));
            blocks.add(all.table("Metrics of the whole run").only(Importance.FULL));
        }
        return new Section("means", "Means", blocks);
    }

    private static List<Point> first(List<Point> points) {
        return points.subList(0, Math.min(points.size(), POINTS_SHOWN));
    }

    private Section differences() {
        List<Point> others = sweep.points().stream().skip(1).toList();
        if (others.isEmpty() || asked.isEmpty() || sweep.repeat() == 1 || sweep.design() != null) {
            return new Section("differences", "", List.of());
        }
        TableOf<Point> table = byPoint(others);
        brief.forEach(metric -> table.figure(metric, point -> difference(point, metric)));
        String base = sweep.points().get(0).values().entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
        String title = "Paired differences from " + base;
        return new Section("differences", title, "", List.of(table.table(title).asRecords()));
    }

    private String difference(Point point, String metric) {
        Point first = sweep.points().get(0);
        int trend = new Significance(first.series(), point.series()).trend(metric);
        if (point.isLowerBound(metric) || first.isLowerBound(metric)) {
            return trend == 0 ? "unknown" : trend > 0 ? "higher" : "lower";
        }
        for (PairedDifference each : point.differences()) {
            if (each.name().equals(metric)) {
                String mean = (each.mean() > 0 ? "+" : "") + Figures.value(each.mean(), each.unit());
                return trend == 0 ? "not measurable" : mean + margin(each.interval(), each.unit());
            }
        }
        return Figures.NONE;
    }

    static String margin(Interval of, String unit) {
        return of.low() == null || of.low().equals(of.high())
                ? ""
                : " +- " + Figures.value((of.high() - of.low()) / 2, unit);
    }

    private String cell(Point point, String metric) {
        Scalar scalar = point.series().shown(metric);
        if (scalar == null || point.isLowerBound(metric)) {
            return shown(point, metric);
        }
        Interval ends = scalar.interval();
        boolean aborts = metric.startsWith("abort-rate") && ends.low() != null;
        return shown(point, metric)
                + (aborts
                        ? " (" + AbortSample.text(List.of(ends.low(), ends.high())) + ")"
                        : margin(ends, unit(metric)))
                + (scalar.count() < point.runs() ? " (" + scalar.count() + " of " + point.runs() + ")" : "");
    }

    private static String verdict(Point point) {
        return point.failed() > 0 ? "ERROR (" + point.failed() + " of " + point.runs() + ")" : status(point);
    }

    /** Returns the figures that the steady periods of an earlier release's folder lack: all of them, or the pooled abort rates. */
    private Section pooledStates() {
        boolean shown = sweep.repeat() > 1 ? hasFaults && !rows.arePooled() : rows.isEmpty();
        return ofGrid(PeriodTable.of(
                titles(), shown ? summaries() : Map.of(), rows.isEmpty() ? Importance.FIRST : Importance.DETAIL));
    }

    private Map<String, StudySummary> summaries() {
        Map<String, StudySummary> summaries = new LinkedHashMap<>();
        first(sweep.points()).forEach(each -> summaries.put(label(each), each.summary()));
        return summaries;
    }

    private String titles() {
        return sweep.vary().keySet().stream().map(this::title).collect(Collectors.joining(", "));
    }

    /** Returns each statement of the points once, with the points that make it. Of those that differ only in figures, a few suffice. */
    private List<String> grouped(Function<Point, Stream<String>> statements) {
        Map<String, List<String>> places = new LinkedHashMap<>();
        for (Point point : sweep.points()) {
            statements
                    .apply(point)
                    .forEach(each -> places.computeIfAbsent(each, none -> new ArrayList<>())
                            .add(label(point)));
        }
        Map<String, Integer> alike = new LinkedHashMap<>();
        List<String> lines = new ArrayList<>();
        places.forEach((text, at) -> {
            String named = String.join(sweep.vary().size() > 1 ? "; " : ", ", at.subList(0, Math.min(NAMED, at.size())))
                    + (at.size() > NAMED ? " and " + (at.size() - NAMED) + " more" : "");
            if (alike.merge(text.replaceAll("[\\d.,]+", ""), 1, Integer::sum) <= NAMED) {
                lines.add((at.size() == sweep.points().size() ? "" : "At " + named + ": ")
                        + text.replaceFirst("\\.$", ""));
            }
        });
        return lines;
    }

    private List<String> imprecise() {
        return grouped(point -> sweep.precision().keySet().stream()
                .filter(metric -> {
                    Interval ends = point.series().interval(metric);
                    double allowed = 2
                            * sweep.precision().get(metric)
                            * Math.abs(point.series().mean(metric));
                    return ends.low() == null || ends.high() - ends.low() > allowed;
                })
                .map(metric -> metric + " did not reach the precision of "
                        + Figures.share(sweep.precision().get(metric))));
    }

    private Section warnings() {
        Set<String> all = new LinkedHashSet<>();
        for (String metric : asked) {
            if (isMissing(metric) && !sweep.points().isEmpty()) {
                all.add(
                        "no run has the metric '" + metric
                                + "'. Check its argument and phase. A folder has only the phases that its first command asked for");
            }
        }
        all.addAll(imprecise());
        sweep.warnings().forEach(each -> all.add(each.replaceFirst("\\.$", "")));
        all.addAll(
                grouped(point -> point.summary().details().warnings().stream().filter(each -> !rows.assumes(each))));
        List<ReportBlock> blocks = new ArrayList<>();
        for (String warning : all) {
            String[] parts = warning.split("; again: ", 2); // An internal error comes with the command of its run.
            blocks.add(new ReportText("Warning: " + parts[0] + "."));
            if (parts.length > 1) {
                blocks.addAll(new CommandLabel("that run", true).blocks(parts[1]));
            }
        }
        return new Section("warnings", "Warnings", blocks);
    }

    private Section commands() {
        List<ReportBlock> blocks = new ArrayList<>(rows.commands());
        blocks.addAll(RunRows.exactCommands(summaries()));
        return new Section("commands", "The run of each row", blocks).collapsed();
    }

    private Section again() {
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new ReportText("seed " + sweep.seed() + ", " + Words.program(sweep.version(), sweep.model())));
        blocks.add(new CommandToRepeat(sweep.reproduce()));
        return new Section("again", "Reproduce", blocks);
    }

    // ---- CSV

    /** A row per point and metric, for spreadsheets and notebooks; a cell is empty where there was no sample. */
    public static String csv(SweepResult sweep) {
        StringBuilder text = new StringBuilder();
        List<String> header = new ArrayList<>(sweep.vary().keySet());
        header.addAll(
                List.of("metric", "count", "mean", "sd", "min", "max", "p50", "p90", "p95", "p99", "low", "high"));
        boolean bounds = sweep.points().stream()
                .anyMatch(point -> point.openLosses() > 0
                        || point.scalars().stream().anyMatch(each -> point.isLowerBound(each.name())));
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
        text.append(String.join(
                        ",", cells.stream().map(Words::safe).map(Csv::cell).toList()))
                .append('\n');
    }
}
