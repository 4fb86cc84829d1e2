package dsqlsim.report;

import dsqlsim.report.AssessmentAdvice.RemedyOption;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.ComposedReport.Points;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.ReportTable.CellKind;
import dsqlsim.report.ReportTable.TableOf;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The sections of an assessment on its options. */
final class OptionSections {
    private final AssessmentResult result;
    private final List<RemedyOption> options;

    /** An older result has only a recommendation, which is shown as one option. */
    OptionSections(AssessmentResult result) {
        this.result = result;
        RecommendedChanges only = result.recommendation();
        options = result.advice() != null
                ? result.advice().options()
                : only == null
                        ? List.of()
                        : List.of(new RemedyOption(List.of(), only.changes(), List.of(), List.of(), only));
    }

    String title(RemedyOption option) {
        List<String> merits = option.merits().stream()
                .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .toList();
        return "Option " + (options.indexOf(option) + 1)
                + (options.size() == 1
                        ? ""
                        : ": " + (merits.isEmpty() ? "keeps the database" : String.join(", ", merits)));
    }

    /** Returns the options side by side, for the first page. */
    Section overview() {
        if (options.isEmpty()) {
            return new Section("options", "", List.of());
        }
        TableOf<String> table = new TableOf<>(List.copyOf(facts(options.get(0)).keySet()))
                .column(CellKind.NAME, "", each -> new ReportText(Tone.STRONG, each));
        options.forEach(option ->
                table.column(CellKind.NAME, title(option), row -> facts(option).get(row)));
        String reason = rank().isEmpty() || result.advice() == null
                ? ""
                : result.advice().reason();
        String choice =
                rank().isEmpty() ? "No option meets every objective." : Story.capitalized(rank()) + ": option 1.";
        choice = (drillFirst() + " " + choice).strip();
        ReportText advice = new ReportText(Tone.STRONG, choice).then(Tone.PLAIN, reason);
        return new Section(
                "options", "What to change", List.of(table.table("Options").sideBySide(), advice));
    }

    /** Returns the advice to measure before any change, if the simulated misses may not be real; otherwise empty. */
    private String drillFirst() {
        List<String> failures = AssessmentWords.assumedMisses(result).stream()
                .map(MatrixCell::failure)
                .toList();
        return failures.isEmpty()
                ? ""
                : "Measure first: " + FailureTitles.quoted(result, failures) + " may need no change.";
    }

    /** Returns the standing of the first option; empty if it still fails. */
    private String rank() {
        return AssessmentWords.recommendation(result) == null
                ? ""
                : options.get(0).screened() ? "best so far" : "recommended";
    }

    /** Returns a sentence on the options that meet the objectives of some rows; empty without options. */
    String meeting(List<String> failures) {
        List<String> names = options.stream()
                .filter(each -> unmet(each.changed().cells()).stream().noneMatch(failures::contains))
                .map(each -> "option " + (options.indexOf(each) + 1) + (each.screened() ? " (in a first test)" : ""))
                .toList();
        if (names.isEmpty()) {
            return options.isEmpty() ? "" : "No option meets the objectives of all affected failures.";
        }
        return Story.capitalized(Story.listed(names)) + (names.size() == 1 ? " fixes it." : " fix it.");
    }

    private static List<String> unmet(List<MatrixCell> cells) {
        return cells.stream()
                .filter(AssessmentWords::isUnmet)
                .map(MatrixCell::failure)
                .toList();
    }

    /** Returns an option's column of the overview, by the titles of the rows. */
    Map<String, ReportText> facts(RemedyOption option) {
        Map<String, ReportText> rows = new LinkedHashMap<>();
        rows.put("Changes", new ReportText(String.join(". ", option.summary()) + "."));
        if (options.stream().anyMatch(each -> !each.settings().isEmpty())) {
            rows.put(
                    "Where",
                    new ReportText(
                            option.settings().isEmpty() ? Figures.NONE : String.join(". ", option.settings()) + "."));
        }
        rows.put("Objectives", verdict(option));
        rows.put("Database cost", new ReportText(cost(option)));
        rows.put("Gets worse", new ReportText(Story.capitalized(worse(option))));
        if (options.stream().anyMatch(each -> !each.caveats().isEmpty())) {
            rows.put(
                    "Also consider",
                    new ReportText(option.caveats().isEmpty() ? Figures.NONE : String.join(" ", option.caveats())));
        }
        return rows;
    }

    private ReportText verdict(RemedyOption option) {
        String status = AssessmentReport.status(option);
        if (status.equals(AssessmentWords.SCREENED)
                && unmet(option.changed().cells()).isEmpty()) {
            // One run cannot be set against the worst of many, so the option gets no figure.
            return new ReportText(Tone.STRONG, "Met in a first test.").then(Tone.PLAIN, "A verdict needs more runs.");
        }
        PassStatus verdict = PassStatus.of(option.changed().verdict());
        List<String> left = unmet(option.changed().cells());
        List<String> fixed = new ArrayList<>(unmet(result.column(result.own().name())));
        fixed.removeAll(left);
        String text = left.isEmpty()
                ? figures(option)
                : (fixed.isEmpty() ? "" : "It fixes " + FailureTitles.quoted(result, fixed) + ". ")
                        + "It does not meet the objective for " + FailureTitles.quoted(result, left) + ".";
        return new ReportText(verdict.tone(), verdict.label()).then(Tone.PLAIN, text);
    }

    private String figures(RemedyOption option) {
        List<MatrixCell> judged = option.changed().cells().stream()
                .filter(each -> each.verdict() != null && each.effect() != null)
                .toList();
        String downtime = worst(judged, AssessmentWords::longest)
                .map(each ->
                        each == 0 ? "there is no downtime" : "the longest downtime is " + AssessmentWords.time(each))
                .orElse("one outage did not end");
        String loss = worst(judged, AssessmentWords::mostAtRisk)
                .map(each -> (each == 0 ? "no" : AssessmentWords.time(each) + " of") + " data is at risk")
                .orElse("all data can be unavailable");
        return ("In the failures that have an objective, " + downtime + ", and " + loss + ". "
                        + FirstPage.misses(result, judged))
                .strip();
    }

    /** Returns the largest figure of some cells; empty if one has no bound. */
    private static Optional<Double> worst(List<MatrixCell> cells, Function<FailureEffect, Double> figure) {
        double worst = 0;
        for (MatrixCell cell : cells) {
            Double each = figure.apply(cell.effect());
            if (each == null) {
                return Optional.empty();
            }
            worst = Math.max(worst, each);
        }
        return Optional.of(worst);
    }

    private String cost(RemedyOption option) {
        Double now = result.own().cost();
        Double then = option.changed().system().cost();
        if (now == null || then == null) {
            return "not estimated";
        }
        return AssessmentWords.costChange(then - now, now).equals("same")
                ? Figures.value(now, "USD") + " a month, as now"
                : Figures.value(then, "USD") + " a month; now " + Figures.value(now, "USD");
    }

    /** An older result has no paired runs, so its cells are compared. */
    private String worse(RemedyOption option) {
        List<String> clauses = new ArrayList<>();
        if (option.worse() != null) {
            clauses.addAll(option.worse());
        } else {
            for (MatrixCell before : result.column(result.own().name())) {
                CellChange.same(before, option.changed().cells()).stream()
                        .flatMap(after -> CellChange.worse(before, after).stream())
                        .forEach(each -> clauses.add(FailureTitles.of(result, before.failure()) + ": " + each));
            }
            clauses.add("Latency and aborts were not compared");
        }
        return AssessmentWords.units(clauses.isEmpty() ? "nothing that was measured" : String.join(". ", clauses))
                + ".";
    }

    /** Returns a sentence with the real settings of a change; empty without any. */
    static String settings(List<String> names) {
        return names.isEmpty() ? "" : "Where to change it: " + String.join(". ", names) + ".";
    }

    /** Returns every row and every edit of each option. */
    Section details() {
        List<ReportBlock> blocks = new ArrayList<>();
        if (!options.isEmpty()) {
            Map<String, List<MatrixCell>> columns = new LinkedHashMap<>();
            columns.put("As it is", result.column(result.own().name()));
            options.forEach(each -> columns.put(title(each), each.changed().cells()));
            blocks.add(MatrixSections.sideBySide(result, columns));
            if (options.stream().anyMatch(RemedyOption::screened)) {
                blocks.add(new ReportText(Tone.SOFT, "'Screened' means that a first test met the objective."));
            }
        }
        for (RemedyOption option : options) {
            List<ReportBlock> parts = new ArrayList<>();
            parts.add(new ReportText(
                    String.join(". ", option.changed().changes()) + ". " + String.join(" ", option.caveats())));
            parts.add(new Points(
                    option.edits().stream()
                            .map(each -> new ReportText(Tone.SOFT, each))
                            .toList(),
                    Integer.MAX_VALUE));
            blocks.add(new Section(
                    "option",
                    title(option),
                    "With --out, the changed scenario is " + option.changed().scenario() + ".",
                    parts));
        }
        return new Section("option-details", "The options in detail", blocks);
    }

    /** Returns the architectures that are no option, or that were not searched. */
    Section considered() {
        List<String> sentences =
                result.advice() == null ? List.of() : result.advice().considered();
        return new Section("considered", "Other architectures", "", List.of(AssessmentSections.points(sentences)));
    }

    /** Returns the options for a terminal. */
    List<Section> brief() {
        List<Section> sections = new ArrayList<>();
        if (!options.isEmpty() && !drillFirst().isEmpty()) {
            sections.add(new Section("drill-first", "", List.of(new ReportText(Tone.STRONG, drillFirst()))));
        }
        for (RemedyOption option : options) {
            boolean first = options.indexOf(option) == 0;
            List<ReportText> lines = new ArrayList<>(option.changed().changes().stream()
                    .map(each -> new ReportText(each + "."))
                    .toList());
            if (!option.settings().isEmpty()) {
                lines.add(new ReportText(settings(option.settings())));
            }
            List<ReportBlock> blocks = new ArrayList<>(List.of(
                    new Points(lines, Integer.MAX_VALUE),
                    verdict(option),
                    new ReportText("Database cost: " + cost(option) + ". Gets worse: " + worse(option))));
            if (!option.caveats().isEmpty()) {
                blocks.add(new ReportText(Tone.SOFT, String.join(" ", option.caveats())));
            }
            if (first && !rank().isEmpty() && result.advice() != null) {
                blocks.add(new ReportText(result.advice().reason()));
            }
            sections.add(new Section("option", title(option), first ? rank() : "", blocks));
        }
        sections.add(considered());
        if (result.advice() != null) {
            sections.add(new Section(
                    "attainable",
                    "",
                    FirstPage.attainable(result).stream().map(ReportText::new).toList()));
        }
        return sections;
    }
}
