package dsqlsim.render.assessment;

import dsqlsim.render.document.ComposedReport.Picture;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.render.summary.SharedLines;
import dsqlsim.report.AssessmentAdvice.UnjudgedRisk;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.AssessmentCover;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.ParameterMargin;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.BaselineChanges;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.report.RunShare;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.UnjudgedExpectations;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Warning;
import dsqlsim.words.FailureNames;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The first page of an assessment. It must be clear without the folded sections. */
final class FirstPage {

    /** The share of failed transactions from which normal operation gets a warning. */
    private static final double OFTEN = 0.01;

    private final AssessmentResult result;
    private final AssessedArchitecture system;
    private final List<MatrixCell> column;

    /** The advice and the warnings of a result belong to the file's own architecture. */
    private final boolean own;

    FirstPage(AssessmentResult result) {
        this(result, result.own());
    }

    FirstPage(AssessmentResult result, AssessedArchitecture system) {
        this.result = result;
        this.system = system;
        this.column = result.column(system.name());
        this.own = system.name().equals(result.own().name());
    }

    /** Returns the title block of the assessments in one document, which share their cover. */
    static Section titleBlock(List<AssessmentResult> results, List<Warning> warnings) {
        AssessmentResult result = results.get(0);
        List<String> entries = new ArrayList<>();
        entries.add(
                "Input: " + Words.listed(results.stream().map(FirstPage::input).toList()));
        entries.add("dsqlsim " + result.version());
        AssessmentCover cover = result.cover();
        if (cover != null && cover.owner() != null) {
            entries.add("Owner: " + cover.owner());
        }
        if (cover != null && cover.date() != null) {
            entries.add("Date: " + cover.date());
        }
        boolean measured = result.drills().stream().anyMatch(each -> each.measured() != null);
        entries.add(
                measured ? "Figures are simulated, unless they are marked as measured" : "All figures are simulated");
        List<ReportBlock> blocks = new ArrayList<>();
        warnings.forEach(each -> blocks.add(new ReportText(Tone.STRONG, each.sentence())));
        blocks.add(new ReportText(Tone.SOFT, String.join(". ", entries) + "."));
        return new Section("title-block", "", blocks);
    }

    private static String input(AssessmentResult result) {
        ScenarioSource source = result.scenario();
        return (source.path() == null ? source.name() : source.path()) + " (SHA-256 "
                + source.sha256().substring(0, Math.min(8, source.sha256().length())) + ")";
    }

    Section inputs() {
        return SharedLines.section("inputs", "System and load", Map.of(system.name(), system.inputs()));
    }

    Section changes() {
        BaselineChanges changes = result.baseline();
        List<ReportBlock> blocks = new ArrayList<>();
        if (changes != null) {
            changes.regressions().forEach(each -> blocks.add(new ReportText(Tone.BAD, "WORSE").then(Tone.PLAIN, each)));
            if (!changes.others().isEmpty() || blocks.isEmpty()) {
                blocks.add(new ReportText(
                        (blocks.isEmpty() ? "Nothing became worse. " : "") + String.join(" ", changes.others())));
            }
        }
        return new Section("changes", "Changes since the baseline", "", blocks);
    }

    Section problems() {
        List<ReportText> findings = result.findingsOf(system.name()).stream()
                .map(each -> new ReportText(Tone.STRONG, each.number() + ". " + each.title() + ".")
                        .then(Tone.PLAIN, evidence(each) + unverifiedRemedy(each)))
                .toList();
        if (!findings.isEmpty()) {
            return new Section("problems", "What fails, and why", findings);
        }
        List<String> risky = (result.advice() == null || !own
                        ? Stream.<UnjudgedRisk>empty()
                        : result.advice().risks().stream())
                .flatMap(each -> each.failures().stream())
                .distinct()
                .toList();
        return new Section(
                "problems",
                "Risks",
                risky.isEmpty()
                        ? List.of()
                        : List.of(new ReportText("No objective covers the long downtime or data loss in "
                                + FailureTitles.quoted(result, risky) + ".")));
    }

    /** Returns the rows of a finding and the measurements that explain it. The table has the downtime and the limit. */
    private String evidence(AssessmentFinding finding) {
        String rows = "It affects " + FailureTitles.quoted(result, finding.failures());
        if (finding.mechanism() == null) {
            return rows + "." + (repeatsItsRows(finding) ? "" : " " + FindingSections.explanation(result, finding));
        }
        FailureEffect effect = finding.effect();
        String part = AssessmentWords.workloadsDown(effect, false)
                .filter(_ -> finding.objective().equals("rto") && !sharesARow(finding))
                .map(each -> " in the " + each)
                .orElse("");
        String some = AssessmentWords.isOpen(effect) && effect.back() != null ? ": " + effect.degradation() : "";
        // An older result has its measurements only at the start of its mechanism.
        String measured = finding.evidence() != null
                ? finding.evidence()
                : finding.mechanism().split("(In '[^']*', i|I)f you ", 2)[0];
        return (rows + part + some + "." + FindingSections.longestWait(finding) + " " + AssessmentWords.units(measured))
                .strip();
    }

    /** If a row has several causes, the workload with the longest downtime can belong to another one. */
    private boolean sharesARow(AssessmentFinding finding) {
        return result.findingsOf(system.name()).stream()
                .filter(each ->
                        each.number() != finding.number() && each.objective().equals(finding.objective()))
                .anyMatch(each -> each.failures().stream().anyMatch(finding.failures()::contains));
    }

    /** Returns true if a finding has only the reasons for an UNKNOWN, and the table gives them for each of its rows. */
    private boolean repeatsItsRows(AssessmentFinding finding) {
        String reasons = finding.effect() == null ? null : finding.effect().unknown();
        return finding.kind().equals("not-verified")
                && reasons != null
                && column.stream()
                        .filter(each -> finding.failures().contains(each.failure()))
                        .allMatch(each -> MatrixLines.notes(each, true).contains(AssessmentWords.units(reasons)));
    }

    /** Returns a sentence on a remedy that lacks only the key {@code application}, after a space; empty if the fix says the same. */
    private String unverifiedRemedy(AssessmentFinding finding) {
        boolean shown = own && AssessmentWords.lacksOnlyApplication(new OptionSections(result).cells());
        return finding.remedies().stream()
                .filter(each -> !shown && each.fixes() && AssessmentWords.isUnplaced(each.effect()))
                .findFirst()
                .map(each -> " With 'application: external', this removes it: " + each.change() + ".")
                .orElse("");
    }

    /** Returns the cost of the unchanged system in a sentence that begins with {@code start}; empty without an estimate. */
    String cost(String start) {
        Double cost = result.own().cost();
        double assumed = result.advice() == null ? 0 : result.advice().assumedCost();
        String backups = assumed < 1
                ? ""
                : ", of which " + Figures.value(assumed, "USD") + " is for backup storage" + CostEstimate.ASSUMED;
        String instances = result.advice() == null ? null : result.advice().billedInstances();
        boolean noPlan = result.own().design().stream().anyMatch(AssessmentResult.DesignPart::unbilled);
        return cost == null
                ? ""
                : start + " about " + result.own().costRange().text() + " a month"
                        + (noPlan ? " without a backup plan" : "") + backups + "."
                        + (instances == null
                                ? ""
                                : (result.own().leastCost() == null ? " That is for " : " The upper end is for ")
                                        + instances + ".");
    }

    static boolean countsApplication(List<MatrixCell> column) {
        return column.stream()
                .anyMatch(
                        each -> each.effect() != null && each.effect().detail().application() != null);
    }

    Section picture() {
        String line = column.stream().anyMatch(each -> each.range() != null) ? " the line its plausible range," : "";
        Picture picture = new Picture(
                "Downtime of each failure. The bar is the worst run," + line + " and the diamond the objective."
                        + (column.stream().anyMatch(AssessmentWords::hasRareMiss)
                                ? " A cross is a rare miss of a pass."
                                : ""),
                List.of(),
                () -> DowntimePicture.of(result));
        // A lost zone changes the state noticeably only if a hot row already causes failures.
        String state = column.stream()
                .filter(each -> FailureNames.is(each.failure(), "region")
                        || (FailureNames.is(each.failure(), "zone")
                                && normalFailures().isPresent()))
                .flatMap(each -> CellStates.sentence(each, "After", result).stream())
                .reduce((one, other) -> one + " " + other)
                .orElse("The abort rate in normal operation is "
                        + AssessmentWords.abortRate(result.own().transactions()) + ".");
        return new Section(
                "downtime",
                "",
                List.of(picture, new ReportText(state), new ReportText(cost("The database now costs"))));
    }

    /** Returns the rules behind the verdicts; fewer for an older result. */
    static String rule(AssessmentResult result) {
        String share = result.cells().stream()
                .map(MatrixCell::share)
                .filter(Objects::nonNull)
                .findFirst()
                .map(RunShare::rule)
                .orElse("");
        return ((result.advice() == null ? "" : result.advice().rule()) + " " + share).strip();
    }

    /** Returns a warning if a transaction type often fails without any fault. */
    private Optional<ReportText> normalFailures() {
        return system.transactions().stream()
                .filter(each -> each.failed() != null && each.failed() > OFTEN)
                .max(Comparator.comparing(TransactionType::failed))
                .map(each -> new ReportText(Tone.UNSURE, "CHECK")
                        .then(
                                Tone.PLAIN,
                                Figures.share(each.failed()) + " of the '" + each.name()
                                        + "' transactions fail even in normal operation."));
    }

    /** Returns the assumptions that can change a verdict. */
    Section assumed(int room) {
        List<String> notTested = own ? result.notTested() : List.of();
        List<ReportText> warnings = notTested.stream()
                .filter(Warning::isSentence)
                .map(ReportText::new)
                .toList();
        List<ReportBlock> blocks =
                new ArrayList<>(AssessmentSections.firstOf(warnings, room, "settings without an effect"));
        notTested.stream()
                .filter(UnjudgedExpectations::isIn)
                .forEach(each -> blocks.add(new ReportText("Warning: " + each)));
        normalFailures().ifPresent(blocks::add);
        Map<String, Set<String>> needs = new LinkedHashMap<>();
        addNeeds(needs, AssessmentWords.assumedMisses(column), List.of(), "");
        addNeeds(needs, column, result.margins(), "");
        RecommendedChanges fix = fix();
        if (fix != null) {
            addNeeds(needs, fix.cells(), fix.margins(), " with the fix");
        }
        List<ReportText> checks = new ArrayList<>();
        needs.forEach((need, rows) -> checks.add(new ReportText(Tone.UNSURE, "CHECK")
                .then(
                        Tone.PLAIN,
                        "The verdict on "
                                + (rows.size() > 2
                                        ? rows.iterator().next() + " and " + (rows.size() - 1) + " more"
                                        : String.join(" and ", rows))
                                + " rests on the " + (isPublished(need) ? "default " : "assumed ") + plain(need)
                                + ".")));
        blocks.addAll(AssessmentSections.firstOf(checks, room, "assumptions that can change a verdict"));
        Stream<DecidingFact> ofFix = fix == null || fix.verdict() == Verdict.MET
                ? Stream.empty()
                : fix.system().facts().stream().filter(each -> each.parameter() == null);
        Set<String> others = new LinkedHashSet<>();
        Set<String> defaults = new LinkedHashSet<>();
        Stream.concat(system.facts().stream(), ofFix)
                .filter(fact -> !fact.stated()
                        && needs.keySet().stream().noneMatch(each -> each.startsWith(fact.name()))
                        && isUntested(fact))
                .forEach(fact ->
                        (fact.published() ? defaults : others).add(plain(fact.name() + " (" + fact.value() + ")")));
        blocks.add(
                new ReportText(
                        (checks.isEmpty() ? "Assumed: " : "Also assumed: ")
                                + Words.listed(
                                        Stream.concat(others.stream(), Stream.of("the database's unpublished timers"))
                                                .toList())
                                + "."
                                + (defaults.isEmpty()
                                        ? ""
                                        : " Published defaults: " + Words.listed(List.copyOf(defaults)) + ".")
                                + (countsApplication(column)
                                        ? ""
                                        : " The application is assumed to keep running, so the present figures cover only the database.")));
        return new Section("assumed", "What was assumed", blocks);
    }

    /** Returns the recommended changes to this system; null without any. */
    private RecommendedChanges fix() {
        return own ? AssessmentWords.recommendation(result) : null;
    }

    private boolean isPublished(String need) {
        RecommendedChanges fix = fix();
        return Stream.concat(system.facts().stream(), fix == null ? Stream.empty() : fix.system().facts().stream())
                .anyMatch(each -> each.published() && need.startsWith(each.name() + " (" + each.value()));
    }

    /** Returns true for a fact of a miss, and for a timer of a close pass that has no margin yet. The other facts of a pass have been varied. */
    private boolean isUntested(DecidingFact fact) {
        if (fact.parameter() == null) {
            return result.findingsOf(system.name()).stream()
                    .anyMatch(each -> !Collections.disjoint(each.failures(), fact.failures())
                            && (each.objective().equals("rto") || fact.affectsRpo()));
        }
        return result.stage() != AssessmentStage.END
                && column.stream()
                        .filter(each ->
                                each.verdict() == Verdict.MET && fact.failures().contains(each.failure()))
                        .anyMatch(each -> AssessmentWords.stated(result, each)
                                .map(StatedObjective::rto)
                                .filter(rto -> 2
                                                * AssessmentWords.worst(AssessmentWords.shown(each))
                                                        .seconds()
                                        > rto)
                                .isPresent());
    }

    /** Adds the rows whose verdicts a plausible value reverses, by the clause that says so. */
    private void addNeeds(
            Map<String, Set<String>> needs, List<MatrixCell> cells, List<ParameterMargin> margins, String when) {
        for (MatrixCell cell : cells) {
            List<String> clauses = !cell.assumed().isEmpty()
                    ? cell.assumed()
                    : margins.stream()
                            .filter(each -> each.insidePlausibleRange()
                                    && each.failure().equals(cell.failure())
                                    && each.architecture().equals(cell.architecture()))
                            .map(each -> each.parameter() + " (" + AssessmentWords.time(each.assumed())
                                    + "): passes up to " + AssessmentWords.limit(each))
                            .toList();
            String row = "'" + FailureTitles.of(result, cell.failure()) + "'";
            for (String clause : clauses) {
                Set<String> rows = needs.computeIfAbsent(clause, key -> new LinkedHashSet<>());
                rows.add(rows.contains(row) ? row : row + when);
            }
        }
    }

    /** Spells out the short names that facts have in the tables. */
    private static String plain(String fact) {
        return AssessmentWords.units(fact)
                .replaceFirst(", [a-z-]+\\.[a-z-]+\\)", ")")
                .replace("passes a screening at", "passes a first test at")
                .replace("operator's time", "time until a person acts")
                .replace("only the rows of the file's tables", "only the rows that the file lists")
                .replace("): missed in", "). It missed in")
                .replaceFirst("\\): (passes|has|does)", "). It $1");
    }
}
