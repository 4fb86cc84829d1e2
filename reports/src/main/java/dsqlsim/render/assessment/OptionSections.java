package dsqlsim.render.assessment;

import dsqlsim.diagnosis.BilledInstances;
import dsqlsim.render.document.ComposedReport.FileLines;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.report.AssessmentAdvice.AttainableObjective;
import dsqlsim.report.AssessmentAdvice.RemedyOption;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.PassStatus;
import dsqlsim.text.Figures;
import dsqlsim.words.FailureNames;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The sections of an assessment on its first option, which is the fix. */
public final class OptionSections {

    /** The size of another database is assumed, so a saving below this share is not claimed. */
    private static final double UNCERTAIN_SAVING = 0.1;

    private final AssessmentResult result;
    private final List<RemedyOption> options;

    /** An older result has only a recommendation, which is shown as one option. */
    public OptionSections(AssessmentResult result) {
        this.result = result;
        RecommendedChanges only = result.recommendation();
        options = result.advice() != null
                ? result.advice().options()
                : only == null
                        ? List.of()
                        : List.of(new RemedyOption(
                                List.of(), only.changes(), List.of(), List.of(), only, false, null, null, null));
    }

    public String title(RemedyOption option) {
        List<String> merits = option.merits().stream()
                .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .toList();
        return "Option " + (options.indexOf(option) + 1)
                + (options.size() == 1
                        ? ""
                        : ": " + (merits.isEmpty() ? "keeps the database" : String.join(", ", merits)));
    }

    /** Returns the rows of the system with the fix; none without one. */
    List<MatrixCell> cells() {
        return options.isEmpty() ? List.of() : options.get(0).changed().cells();
    }

    Section fix(int room) {
        List<ReportBlock> blocks = new ArrayList<>();
        if (!options.isEmpty()) {
            RemedyOption option = options.get(0);
            boolean whole = AssessmentWords.recommendation(result) != null;
            String reason = whole && result.advice() != null && changesDatabase(option)
                    ? " " + result.advice().reason()
                    : "";
            blocks.add(new ReportText(
                            Tone.STRONG,
                            whole || AssessmentWords.lacksOnlyApplication(cells()) ? "Fix:" : "Incomplete fix:")
                    .then(Tone.PLAIN, String.join(". ", option.summary()) + "." + reason));
            blocks.add(
                    fits(option, room)
                            ? edits(option)
                            : new ReportText(Tone.SOFT, "The document lists the lines to change."));
            if (!option.settings().isEmpty()) {
                blocks.add(labelled("Where:", String.join(". ", option.settings()) + "."));
            }
            List<String> worse = worse(option);
            String first = sentences(worse.subList(0, Math.min(2, worse.size())))
                    + (worse.size() > 2 ? " The document also lists " + (worse.size() - 2) + " more." : "");
            blocks.add(labelled("Database cost:", (cost(option) + ". " + assumedSizes(option)).strip())
                    .then(Tone.STRONG, "Side effects:")
                    .then(Tone.PLAIN, first));
            Stream<String> state = cells().stream()
                    .filter(each -> changesDatabase(option) && FailureNames.is(each.failure(), "region"))
                    .flatMap(each -> CellStates.sentence(each, "With the fix, after", result).stream())
                    .map(each -> each.replaceAll(" \\(before: [^)]*\\)", ""));
            Stream.concat(state, caveats(option, room))
                    .reduce((one, other) -> one + " " + other)
                    .ifPresent(each -> blocks.add(new ReportText(each)));
        }
        if (!hasSmallFix()) {
            blocks.addAll(attainable());
        }
        return new Section("options", "What to change", blocks);
    }

    /** Returns the fix with its effect on the rows that miss, for a review; empty without advice. */
    List<ReportBlock> fixAndEffect(int room) {
        List<ReportBlock> blocks = new ArrayList<>(fix(room).blocks());
        blocks.addAll(MatrixSections.withFix(result, cells()).blocks());
        if (!blocks.isEmpty()) {
            blocks.add(0, new ReportText(AssessmentWords.verdict(result)));
        }
        return blocks;
    }

    private static ReportText labelled(String label, String text) {
        return new ReportText(Tone.STRONG, label).then(Tone.PLAIN, text);
    }

    /** An older result has no patch, so its changed values are listed. */
    private static FileLines edits(RemedyOption option) {
        List<String> patch =
                option.patch().stream().flatMap(each -> each.printed().stream()).toList();
        return new FileLines(patch.isEmpty() ? option.edits() : patch);
    }

    /** A patch is shown whole or not at all, because a part of it fixes nothing. */
    private static boolean fits(RemedyOption option, int room) {
        return edits(option).lines().size() <= 4 * room;
    }

    /** The shortest summary refers to the document for the lines to change, which include the edits of a move to another architecture. */
    private static Stream<String> caveats(RemedyOption option, int room) {
        List<String> edits = room > 1 || fits(option, room)
                ? List.of()
                : option.changed().system().changes();
        return option.caveats().stream().filter(each -> edits.stream().noneMatch(each::contains));
    }

    private boolean changesDatabase(RemedyOption option) {
        return !DatabaseName.of(option.changed().system()).equals(DatabaseName.of(result.own()));
    }

    private boolean hasSmallFix() {
        return AssessmentWords.recommendation(result) != null && !changesDatabase(options.get(0));
    }

    /** Returns a sentence with the looser objectives that the unchanged system meets, if there are any. */
    private List<ReportText> attainable() {
        List<String> limits = (result.advice() == null
                        ? Stream.<AttainableObjective>empty()
                        : result.advice().attainable().stream())
                .filter(each -> each.impossible().isEmpty())
                .map(each -> AssessmentWords.limits(each.rto(), each.rpo()) + " in "
                        + FailureTitles.ofObjective(each.disruption()))
                .toList();
        return limits.isEmpty()
                ? List.of()
                : List.of(new ReportText("The unchanged system meets " + String.join("; ", limits) + "."));
    }

    private static List<String> unmet(List<MatrixCell> cells) {
        return cells.stream()
                .filter(AssessmentWords::isUnmet)
                .map(MatrixCell::failure)
                .toList();
    }

    /** Returns the facts of an option by their titles. */
    public Map<String, ReportText> facts(RemedyOption option) {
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
        rows.put("Gets worse", new ReportText(Words.capitalized(sentences(worse(option)))));
        if (options.stream().anyMatch(each -> !each.caveats().isEmpty())) {
            rows.put(
                    "Also consider",
                    new ReportText(option.caveats().isEmpty() ? Figures.NONE : String.join(" ", option.caveats())));
        }
        return rows;
    }

    private ReportText verdict(RemedyOption option) {
        String status = AssessmentWords.status(option);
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
                ? "It meets every objective."
                : (fixed.isEmpty() ? "" : "It fixes " + FailureTitles.quoted(result, fixed) + ". ")
                        + "It does not meet the objective for " + FailureTitles.quoted(result, left) + ".";
        return new ReportText(verdict.tone(), verdict.text()).then(Tone.PLAIN, text);
    }

    /** The default size of instances matters only if the option changes the cost. */
    private String assumedSizes(RemedyOption option) {
        Double now = result.own().cost();
        Double then = option.changed().system().cost();
        if (now == null || then == null || AssessmentWords.isSameCost(then - now, now)) {
            return "";
        }
        Map<String, Integer> sizes = new LinkedHashMap<>();
        sizes.put("the present system", result.own().assumedProcessors());
        sizes.put("the fix", option.changed().system().assumedProcessors());
        return BilledInstances.assumption(sizes);
    }

    private String cost(RemedyOption option) {
        Double now = result.own().cost();
        Double then = option.changed().system().cost();
        if (now == null || then == null) {
            return "not estimated";
        }
        String change = AssessmentWords.costChange(then - now, now);
        boolean same =
                change.equals("same") || (changesDatabase(option) && then < now && now - then < UNCERTAIN_SAVING * now);
        AssessedArchitecture changed = option.changed().system();
        if (changed.leastCost() != null || result.own().leastCost() != null) {
            return change.equals("same")
                    ? "about the same"
                    : changed.costRange().text() + " a month instead of "
                            + result.own().costRange().text();
        }
        return same ? "about the same" : Figures.value(then, "USD") + " a month (" + change + ")";
    }

    /** An older result has no paired runs, so its cells are compared. */
    private List<String> worse(RemedyOption option) {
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
        return clauses;
    }

    private static String sentences(List<String> clauses) {
        return AssessmentWords.units(clauses.isEmpty() ? "none measured" : String.join(". ", clauses)) + ".";
    }

    /** Returns what the first page has no room for. Further options are only in the result's files. */
    Section details() {
        List<ReportBlock> blocks = new ArrayList<>();
        if (!options.isEmpty()) {
            RemedyOption option = options.get(0);
            if (!fits(option, AssessmentSections.ROOM)) {
                blocks.add(edits(option));
            }
            if (worse(option).size() > 2) {
                blocks.add(labelled("All side effects:", sentences(worse(option))));
            }
            cells().stream()
                    .filter(each -> each.range() != null || !each.assumed().isEmpty())
                    .forEach(each -> blocks.add(labelled(
                            FailureTitles.of(result, each.failure()) + ", with the fix:", AssessmentWords.cell(each))));
        }
        if (hasSmallFix()) {
            blocks.addAll(attainable());
        }
        if (options.size() > 1 && !blocks.isEmpty()) {
            blocks.add(new ReportText(
                    "Further options are in the folder 'remedies', and in the JSON file under advice.options."));
        }
        return new Section("option-details", "The options in detail", blocks);
    }

    /** Returns the architectures that are no option, if nothing is recommended. */
    Section considered() {
        boolean wanted = result.advice() != null && AssessmentWords.recommendation(result) == null;
        List<String> sentences = wanted ? result.advice().considered() : List.of();
        return new Section("considered", "Other architectures", "", List.of(AssessmentSections.points(sentences)));
    }
}
