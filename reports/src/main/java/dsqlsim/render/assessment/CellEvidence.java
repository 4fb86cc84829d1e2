package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.drawing.Svg;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.MissedLimit;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.words.PhaseClause;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The evidence behind each cell of a review: its target, its runs, its cause and the command that repeats it. */
record CellEvidence(List<ReviewColumn> columns) {
    /** The options that follow those of the system in the command of an assessment. */
    private static final List<String> SCOPE_OPTIONS = List.of(" --only ", " --until ", " --measured ", " --risk");

    Section section() {
        return new Section(
                "evidence",
                "Evidence for each cell",
                columns.stream().map(this::design).toList());
    }

    /** Returns markup in which a text of the table links to the evidence of its case. */
    String link(ReviewRow row, ReviewColumn column, String text) {
        String key = key(row, column);
        return "<a id=\"cell-" + key + "\" href=\"#evidence-" + key + "\">" + Svg.escaped(text) + "</a> ";
    }

    /** An anchor has only numbers, because the user chooses the names of designs and faults. */
    private String key(ReviewRow row, ReviewColumn column) {
        return (columns.indexOf(column) + 1) + "-" + (ReviewRow.of(columns).indexOf(row) + 1);
    }

    private Section design(ReviewColumn column) {
        List<ReportBlock> blocks = new ArrayList<>();
        for (ReviewRow row : ReviewRow.of(columns)) {
            row.cell(column).filter(each -> each.effect() != null).ifPresent(cell -> {
                String title = column.name() + ", " + row.title() + ": " + AssessmentWords.status(cell) + ", "
                        + AssessmentWords.effect(AssessmentWords.shown(cell)) + ".";
                String key = key(row, column);
                String heading = "<b id=\"evidence-" + key + "\">" + Svg.escaped(title)
                        + "</b> <a class=\"back\" href=\"#cell-" + key + "\">Back to the table</a> ";
                blocks.add(ReportText.drawn(title, heading)
                        .then(Tone.PLAIN, AssessmentWords.units(String.join(" ", sentences(column, cell))))
                        .then(Tone.SOFT, AssessmentWords.units(String.join(" ", inputs(column, cell))))
                        .only(Importance.DETAIL));
                blocks.add(new CommandToRepeat(command(column, cell)));
            });
        }
        return new Section("design", column.name(), blocks);
    }

    private static List<String> sentences(ReviewColumn column, MatrixCell cell) {
        List<String> sentences = new ArrayList<>(List.of("Target: " + AssessmentWords.details(cell) + "."));
        AssessmentWords.objective(column.result().objectives(), cell)
                .ifPresent(each -> sentences.add("Objective: " + each + "."));
        if (!AssessmentWords.misses(cell).isEmpty()) {
            sentences.add(Words.capitalized(AssessmentWords.misses(cell)) + ".");
        }
        List<AssessmentFinding> findings = column.findings(cell).stream()
                .filter(each -> AssessmentWords.isUnmet(cell) && concerns(each, cell))
                .toList();
        findings.forEach(each -> sentences.add("Finding " + each.number() + ": " + each.title() + "."));
        Map<String, Double> parts = cell.effect().parts();
        if (!parts.isEmpty()
                && findings.stream().noneMatch(each -> each.objective().equals("rto"))) {
            sentences.add("Cause of the downtime: " + PhaseClause.of(RecoveryPhase.longest(parts), null) + ".");
        }
        List<String> phases =
                DowntimePhase.of(cell).stream().map(DowntimePhase::text).toList();
        if (!phases.isEmpty()) {
            sentences.add("Phases: " + String.join(" + ", phases)
                    + DowntimePhase.shorterRun(cell)
                            .map(each -> " (" + each + ")")
                            .orElse("") + ".");
        }
        DecidingWait wait = cell.effect().detail().waitedFor();
        if (wait != null && wait.setting() != null) {
            sentences.add("Setting of the longest wait: " + wait.setting()
                    + (wait.value() == null ? "" : " = " + wait.value()) + ".");
        }
        return sentences;
    }

    /** A finding names failures, but it need not concern each of their targets. */
    private static boolean concerns(AssessmentFinding finding, MatrixCell cell) {
        List<MissedLimit> missed = cell.effect().detail().missed();
        return missed.isEmpty()
                || missed.stream().anyMatch(each -> each.limit().objective())
                || !List.of("aborts", "latency").contains(finding.objective());
    }

    private static List<String> inputs(ReviewColumn column, MatrixCell cell) {
        List<String> sentences = new ArrayList<>();
        Map<Boolean, List<String>> values = column.facts(cell).stream()
                .collect(Collectors.partitioningBy(
                        DecidingFact::stated, Collectors.mapping(AssessmentWords::fact, Collectors.toList())));
        for (boolean stated : List.of(true, false)) {
            if (!values.get(stated).isEmpty()) {
                sentences.add((stated ? "Stated" : "Unstated") + " values: " + Words.listed(values.get(stated)) + ".");
            }
        }
        if (column.folder() != null) {
            sentences.add("The scenario of the run is " + column.folder() + "/" + cell.scenario() + ".");
        }
        return sentences;
    }

    /** Returns the command of the design's assessment, limited to the row of a cell. */
    private static String command(ReviewColumn column, MatrixCell cell) {
        String command = column.result().reproduce();
        for (String option : SCOPE_OPTIONS) {
            int start = command.indexOf(option, Math.max(0, command.lastIndexOf(" --seed ")));
            if (start >= 0) {
                command = command.substring(0, start);
            }
        }
        String row = cell.failure();
        return command + " --only " + (row.matches("[\\w.-]+") ? row : "'" + row.replace("'", "'\\''") + "'")
                + " --until matrix";
    }
}
