package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.Picture;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.drawing.BarChart;
import dsqlsim.render.drawing.Svg;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.StatedObjective;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.words.PhaseClause;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Draws the downtime of one failure in a review, with a bar for each design. It reads only the cells of the table. */
final class PhasePictures {
    /** The colours of named phases in the page's style. The next one is grey. */
    private static final int COLOURS = 7;

    /** The share of the track that the longest time takes. A bar without an end continues beyond it. */
    private static final double FILLED_SHARE = 0.88;

    /** An objective above this multiple of the longest downtime would make every bar unreadable, so it is not to scale. */
    private static final double OBJECTIVE_RATIO = 10;

    private final List<ReviewColumn> columns;
    private final ReviewRow row;
    private final Map<String, Integer> colours = new LinkedHashMap<>();
    private final Optional<Double> objectiveSeconds;
    private final double scaleSeconds;

    /** A phase has the colour of its place in {@code pagePhases}, unless another phase of this picture has taken it. */
    private PhasePictures(List<ReviewColumn> columns, ReviewRow row, List<String> pagePhases) {
        this.columns = columns;
        this.row = row;
        for (String id : phaseIds(columns, List.of(row))) {
            int colour = pagePhases.indexOf(id) % COLOURS;
            while (colours.size() < COLOURS && colours.containsValue(colour)) {
                colour = (colour + 1) % COLOURS;
            }
            colours.put(id, colour);
        }
        objectiveSeconds = columns.stream()
                .flatMap(column ->
                        row.cell(column).flatMap(each -> AssessmentWords.stated(column.result(), each)).stream())
                .map(StatedObjective::rto)
                .filter(Objects::nonNull)
                .findFirst();
        double longest = row.cells(columns).stream()
                .mapToDouble(each -> Math.max(
                        downtime(each).is(ExtentKind.UNTIL_REPAIR)
                                ? 0
                                : downtime(each).seconds(),
                        AssessmentWords.databaseDowntime(each).orElse(0.0)))
                .reduce(0, Math::max);
        double limit = objectiveSeconds.orElse(0.0);
        scaleSeconds = longest > 0 && limit > OBJECTIVE_RATIO * longest ? 1.5 * longest : Math.max(longest, limit);
    }

    /** Returns a picture of each failure in which some design has downtime, and their explanation. */
    static List<ReportBlock> of(List<ReviewColumn> columns) {
        List<ReviewRow> rows = ReviewRow.of(columns).stream()
                .filter(row -> row.cells(columns).stream().anyMatch(PhasePictures::hasDowntime))
                .toList();
        List<String> phases = phaseIds(columns, rows);
        List<ReportBlock> blocks = new ArrayList<>();
        for (ReviewRow row : rows) {
            blocks.add(new Picture(
                    "Downtime by phase. " + row.title(),
                    List.of(),
                    () -> new PhasePictures(columns, row, phases).draw()));
        }
        if (!rows.isEmpty()) {
            String meanings = phases.stream()
                    .flatMap(id -> RecoveryPhase.of(id).stream())
                    .filter(each -> !PhaseClause.of(each, null).endsWith(each.label()))
                    .map(each -> " " + Words.capitalized(each.label()) + ": " + PhaseClause.of(each, null) + ".")
                    .collect(Collectors.joining());
            blocks.add(new ReportText(
                            Tone.SOFT,
                            "Each picture has its own linear scale. A phase that overlaps earlier ones shows only the time that it adds."
                                    + meanings)
                    .only(Importance.FULL));
        }
        return blocks;
    }

    private static List<String> phaseIds(List<ReviewColumn> columns, List<ReviewRow> rows) {
        return rows.stream()
                .flatMap(row -> row.cells(columns).stream())
                .flatMap(cell -> DowntimePhase.of(cell).stream())
                .map(DowntimePhase::id)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private static Extent downtime(MatrixCell cell) {
        FailureEffect effect = AssessmentWords.shown(cell);
        return effect == null ? Extent.of(0, true) : AssessmentWords.worst(effect);
    }

    private static boolean hasDowntime(MatrixCell cell) {
        return downtime(cell).seconds() > 0 || downtime(cell).is(ExtentKind.UNTIL_REPAIR);
    }

    private double place(double seconds) {
        return scaleSeconds == 0 ? 0 : FILLED_SHARE * Math.min(1, seconds / scaleSeconds);
    }

    private String draw() {
        StringBuilder html = new StringBuilder("<div class=\"bars phases\">\n");
        // The label moves by its own share of the track, so that it never leaves the track.
        objectiveSeconds.ifPresent(limit -> html.append(String.format(
                Locale.ROOT,
                "<span class=\"ticks\"><span style=\"left:%.1f%%;transform:translateX(-%.1f%%)\">RTO objective %s%s</span></span>\n",
                100 * place(limit),
                100 * place(limit),
                AssessmentWords.time(limit),
                limit > scaleSeconds ? " (not to scale)" : "")));
        for (ReviewColumn column : columns) {
            Optional<MatrixCell> cell = row.cell(column);
            Optional<MatrixCell> hit = cell.filter(each -> each.effect() != null);
            String value = hit.map(each -> AssessmentWords.downtimePhrase(AssessmentWords.shown(each)))
                    .orElse(cell.isPresent() ? "no effect" : row.absence(column));
            html.append("<span class=\"design\">" + Svg.escaped(column.name()) + "</span>")
                    .append("<span class=\"track\" aria-hidden=\"true\">")
                    .append(hit.map(this::bar).orElse(""))
                    .append(objectiveSeconds
                            .map(limit -> BarChart.mark("limit", place(limit)))
                            .orElse(""))
                    .append("</span><span class=\"value\">"
                            + hit.map(PhasePictures::tag).orElse(""))
                    .append(Svg.escaped(value) + "</span><span class=\"parts\">")
                    .append(hit.filter(PhasePictures::hasDowntime)
                            .map(each -> key(column, each))
                            .orElse(""))
                    .append("</span>\n");
        }
        return html + "</div>";
    }

    private static String tag(MatrixCell cell) {
        return cell.verdict() == null
                ? ""
                : "<span class=\"tag " + AssessmentWords.tone(cell).style() + "\">" + AssessmentWords.status(cell)
                        + "</span> ";
    }

    private String style(DowntimePhase phase) {
        return "part p" + (phase.id() == null ? COLOURS : colours.get(phase.id()));
    }

    private String bar(MatrixCell cell) {
        StringBuilder marks = new StringBuilder();
        Extent downtime = downtime(cell);
        double seconds = 0;
        for (DowntimePhase phase : DowntimePhase.of(cell)) {
            marks.append(BarChart.span(style(phase), place(seconds), place(seconds + phase.seconds())));
            seconds += phase.seconds();
        }
        if (seconds == 0 && downtime.seconds() > 0 && !downtime.is(ExtentKind.UNTIL_REPAIR)) {
            seconds = downtime.seconds();
            marks.append(BarChart.span("part p" + COLOURS, 0, place(seconds)));
        }
        if (DowntimePhase.shorterRun(cell).isPresent()) {
            marks.append(BarChart.span("whisker", place(seconds), place(downtime.seconds())));
            seconds = downtime.seconds();
        }
        if (hasDowntime(cell) && !downtime.is(ExtentKind.MEASURED)) {
            marks.append(BarChart.span("open", place(seconds), 1));
        }
        AssessmentWords.databaseDowntime(cell)
                .filter(_ -> hasDowntime(cell))
                .ifPresent(each -> marks.append(BarChart.mark("database", place(each))));
        return marks.toString();
    }

    /** The key names the phases in the order of the bar, so that a print without colours is readable. */
    private String key(ReviewColumn column, MatrixCell cell) {
        List<DowntimePhase> phases = DowntimePhase.of(cell);
        StringBuilder key = new StringBuilder();
        phases.forEach(each -> key.append(entry(style(each), each.text())));
        DowntimePhase.shorterRun(cell).ifPresent(each -> key.append(entry("whisker", "the longest run; " + each)));
        if (phases.isEmpty()) {
            String cause = column.findings(cell).stream()
                    .filter(each -> each.objective().equals("rto"))
                    .map(each -> each.title())
                    .findFirst()
                    .orElse("This downtime has no recorded phases");
            key.append(entry(
                    downtime(cell).is(ExtentKind.MEASURED) ? "part p" + COLOURS : "open", cause + lacks(column, cell)));
        } else if (!downtime(cell).is(ExtentKind.MEASURED)) {
            key.append(entry("open", "a run ended before its outage"));
        }
        AssessmentWords.databaseDowntime(cell)
                .ifPresent(each -> key.append(entry("database", "database " + AssessmentWords.back(each))));
        if (ReviewTable.exceedsRpo(column, cell)) {
            key.append("<span class=\"strong\">data loss above the RPO</span>");
        }
        AssessmentWords.otherMisses(cell.effect())
                .forEach(each -> key.append("<span class=\"strong\">" + Svg.escaped(each) + "</span> "));
        return key.toString();
    }

    /** Returns a clause on the second region that a design lacks in a regional failure; empty in other rows, or if it lacks none. */
    private static String lacks(ReviewColumn column, MatrixCell cell) {
        List<String> parts = new ArrayList<>();
        if (column.system().regions().size() == 1) {
            parts.add("the database has no second region");
        }
        if (cell.effect().detail().application() != null && !DesignDifferences.hasStandby(column.system())) {
            parts.add("the application has no standby");
        }
        return ReviewRow.isRegional(cell) && !parts.isEmpty() ? ": " + String.join(", and ", parts) : "";
    }

    private static String entry(String style, String text) {
        return "<span><i class=\"" + style + "\"></i>" + Svg.escaped(text) + "</span> ";
    }
}
