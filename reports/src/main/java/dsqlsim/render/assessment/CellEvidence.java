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

    /** Returns markup in which a text links to the evidence of a cell. */
    String link(ReviewColumn column, MatrixCell cell, String text) {
        return "<a href=\"#" + anchor(column, cell) + "\">" + Svg.escaped(text) + "</a> ";
    }

    /** An anchor has only numbers, because the user chooses the names of designs and faults. */
    private String anchor(ReviewColumn column, MatrixCell cell) {
        return "evidence-" + (columns.indexOf(column) + 1) + "-"
                + (column.cells().indexOf(cell) + 1);
    }

    private Section design(ReviewColumn column) {
        List<ReportBlock> blocks = new ArrayList<>();
        for (MatrixCell cell : column.cells()) {
            if (cell.effect() != null) {
                String title = column.title(cell) + ": " + AssessmentWords.status(cell) + ", "
                        + AssessmentWords.downtimePhrase(AssessmentWords.shown(cell)) + ".";
                String heading = "<b id=\"" + anchor(column, cell) + "\">" + Svg.escaped(title) + "</b> ";
                blocks.add(ReportText.drawn(title, heading)
                        .then(Tone.PLAIN, AssessmentWords.units(String.join(" ", sentences(column, cell))))
                        .then(Tone.SOFT, AssessmentWords.units(String.join(" ", inputs(column, cell))))
                        .only(Importance.DETAIL));
                blocks.add(new CommandToRepeat(command(column, cell)));
            }
        }
        return new Section("design", column.name(), blocks);
    }

    private static List<String> sentences(ReviewColumn column, MatrixCell cell) {
        List<String> sentences = new ArrayList<>(List.of("Worst target: " + AssessmentWords.details(cell) + "."));
        if (!AssessmentWords.misses(cell).isEmpty()) {
            sentences.add(Words.capitalized(AssessmentWords.misses(cell)) + ".");
        }
        List<AssessmentFinding> findings = column.findings(cell);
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
        return sentences;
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
