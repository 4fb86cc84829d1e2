package dsqlsim.assess;

import dsqlsim.assess.advice.RemedyCombination.ChangeSet;
import dsqlsim.assess.advice.RemedyTrial;
import dsqlsim.assess.advice.SideEffects;
import dsqlsim.assess.advice.SymptomGroup;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellMeasurement.NormalOperation;
import dsqlsim.assess.matrix.ImportedFacts;
import dsqlsim.assess.matrix.MarginSearch.FoundMargin;
import dsqlsim.assess.matrix.RowTrial;
import dsqlsim.assess.matrix.StandardFailures;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.FileEdits;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.assess.remedy.RealSetting;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.assess.remedy.UnknownCommits;
import dsqlsim.report.AssessmentAdvice;
import dsqlsim.report.AssessmentAdvice.OptionMerit;
import dsqlsim.report.AssessmentAdvice.RemedyOption;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.ParameterMargin;
import dsqlsim.report.AssessmentResult.PartialAssessment;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.AssessmentResult.TestedRemedy;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.report.Verdict;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.run.conclude.ProgramVersion;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.UnusedSettings;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects the result records of an assessment, and gives a path to each scenario that they refer to. */
final class AssessmentDraft {
    private final AssessmentRequest request;
    private final Trials trials;
    private final Map<String, String> scenarios = new TreeMap<>();
    private final List<AssessedArchitecture> architectures = new ArrayList<>();
    private final List<MatrixCell> cells = new ArrayList<>();
    private final List<AssessmentFinding> findings = new ArrayList<>();
    private final List<ParameterMargin> margins = new ArrayList<>();
    private final List<RemedyOption> options = new ArrayList<>();

    private final List<String> optionBills = new ArrayList<>();
    private final Set<String> caveats = new TreeSet<>();
    private RecommendedChanges recommendation;
    private String recommendedText;

    AssessmentDraft(AssessmentRequest request, Trials trials) {
        this.request = request;
        this.trials = trials;
    }

    /** Stores a scenario and returns its path. Names are reduced to characters that every file system keeps apart. */
    private String store(String folder, String name, TargetTrial trial) {
        String stem = folder + "/" + name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]", "_");
        String path = stem + ".yaml";
        for (int number = 2; scenarios.containsKey(path); number++) {
            path = stem + "-" + number + ".yaml";
        }
        scenarios.put(path, trial.scenarioText());
        return path;
    }

    String scenario(String path) {
        return scenarios.get(path);
    }

    MatrixCell addCell(RowTrial row) {
        MatrixCell cell = cell(row, row.worst().system().architecture().name());
        cells.add(cell);
        if (row.worst().measured().evidence() != null) {
            row.worst()
                    .measured()
                    .evidence()
                    .failed()
                    .caveats()
                    .forEach(each -> caveats.add("On " + cell.architecture() + ", " + each + "."));
        }
        return cell;
    }

    private MatrixCell cell(RowTrial row, String prefix) {
        String name = prefix + "-" + row.worst().row().name();
        return new ColumnRecords(trials)
                .cell(row, trial -> store("cells", trial.equals(row.worst()) ? name : name + "-rare-miss", trial));
    }

    /** Adds an architecture whose cells are complete. */
    void addArchitecture(SystemFile own, SystemFile system, List<RowTrial> rows) {
        String name = system.architecture().name();
        if (system != own) {
            YamlMap file = system.file()
                    .putBefore("topology", "name", own.scenario().name())
                    .quoteLostComments(
                            Document.editable(request.scenario().source().text()))
                    .footer("Moved from " + own.architecture().name() + " by dsqlsim assess:");
            editsOf(system).forEach(each -> file.footer("- " + each));
            scenarios.put("designs/" + name + ".yaml", file.toString());
        }
        architectures.add(new ColumnRecords(trials)
                .architecture(
                        system,
                        rows,
                        system.portEdits(),
                        cells.stream()
                                .filter(each -> each.architecture().equals(name))
                                .toList(),
                        rows.stream().flatMap(this::cases).toList()));
    }

    /** Returns a cell for each target of a row. A target that had one run because another had failed is only screened. */
    private Stream<MatrixCell> cases(RowTrial row) {
        String architecture = row.worst().system().architecture().name();
        MatrixCell whole = cells.stream()
                .filter(each -> each.architecture().equals(architecture)
                        && each.failure().equals(row.worst().row().name()))
                .findFirst()
                .orElseThrow();
        return row.cases(trials).stream().map(each -> {
            String label = each.worst().target().label();
            String name = architecture + "-" + whole.failure() + "-" + label.replace(' ', '-');
            MatrixCell cell = new ColumnRecords(trials)
                    .cell(
                            each,
                            trial -> !trial.equals(each.worst())
                                    ? store("cells/targets", name + "-rare-miss", trial)
                                    : label.equals(whole.target())
                                            ? whole.scenario()
                                            : store("cells/targets", name, trial));
            boolean screened = whole.verdict() == Verdict.MISSED
                    && cell.runs() == 1
                    && cell.share() != null
                    && !cell.share().allowsOneRun();
            return screened ? withoutPass(cell) : cell;
        });
    }

    private static List<String> editsOf(SystemFile system) {
        return system.portEdits().stream()
                .map(each -> system.architecture().name() + " " + each + ".")
                .toList();
    }

    /** Adds findings with their tested remedies. The options must have been added. */
    void addFindings(List<SymptomGroup> groups, List<List<RemedyTrial>> tried) {
        for (int i = 0; i < groups.size(); i++) {
            SymptomGroup group = groups.get(i);
            SystemFile system = group.worst().system();
            int number = findings.size() + 1;
            List<TestedRemedy> remedies = new ArrayList<>();
            for (RemedyTrial each : tried.get(i)) {
                String path =
                        store("remedies", "finding-" + number + "-remedy-" + (remedies.size() + 1), each.deciding());
                remedies.add(remedy(
                        system,
                        each,
                        path,
                        each.fixes()
                                && each.system().text().equals(recommendedText)
                                && system.architecture()
                                        .name()
                                        .equals(architectures.get(0).name())));
            }
            findings.add(new AssessmentFinding(
                    number,
                    system.architecture().name(),
                    group.failures(),
                    group.worst().part().key(),
                    group.cause().kind(),
                    group.title(),
                    FindingCause.explain(group.cause().kind(), group.title(), group.worst()),
                    group.worst().trial().target().label(),
                    group.worst().effect(),
                    remedies,
                    group.mechanism(tried.get(i)),
                    group.experiments().isEmpty()
                            ? null
                            : group.experiments().get(0).evidence().strip(),
                    group.waitedFor(tried.get(i)).orElse(null)));
        }
    }

    private TestedRemedy remedy(SystemFile before, RemedyTrial trial, String path, boolean recommended) {
        NormalOperation was = trials.normal(before);
        NormalOperation is = trial.fixes()
                ? trials.normal(trial.system())
                : new NormalOperation(null, null, List.of(), 0, List.of(), List.of(), null, null, null, null);
        return new TestedRemedy(
                trial.text(),
                trial.verdict(),
                path,
                recommended,
                trial.fixes(),
                trial.deciding().passes() ? null : trial.deciding().target().label(),
                trial.shown().measured().effect(),
                difference(is.cost(), was.cost()),
                difference(is.commitP50(), was.commitP50()),
                caveats(before, trial.changes(), trial.system()),
                trial.breaks(),
                RealSetting.names(before, trial.changes()),
                trial.worse());
    }

    private List<String> caveats(SystemFile before, List<SystemChange> changes, SystemFile after) {
        Set<String> caveats = new LinkedHashSet<>();
        changes.stream().map(SystemChange::caveat).filter(Objects::nonNull).forEach(caveats::add);
        UnknownCommits.caveat(after).ifPresent(caveats::add);
        if (!after.architecture().equals(before.architecture())) {
            caveats.addAll(editsOf(after));
        }
        if (after.architecture().selfOperated()
                && !before.architecture().selfOperated()
                && !after.settings().text("self-managed.log-every").equals("never")) {
            caveats.add("The result needs continuous archiving of the write-ahead log.");
        }
        List<String> added = new ArrayList<>(after.billed().regions());
        if (after.witness() != null) {
            added.add(after.witness());
        }
        added.removeIf(each -> before.regions().contains(each) || each.equals(before.witness()));
        if (!added.isEmpty()) {
            caveats.add("Check that your data may be stored in " + String.join(" and ", added)
                    + (added.contains(after.witness()) ? ", the new witness" : "")
                    + ". New regions were chosen by latency alone.");
        }
        return List.copyOf(caveats);
    }

    private static Double difference(Double after, Double before) {
        return after == null || before == null ? null : (Double) (after - before);
    }

    void addMargins(List<FoundMargin> found) {
        margins.addAll(written(found, ""));
    }

    private List<ParameterMargin> written(List<FoundMargin> found, String prefix) {
        List<ParameterMargin> all = new ArrayList<>();
        for (FoundMargin each : found) {
            TargetTrial atLimit = each.atLimit();
            String name = prefix + atLimit.system().architecture().name() + "-"
                    + atLimit.row().name();
            all.add(each.written(store("margins", name, atLimit)));
        }
        return all;
    }

    /** Adds an option with every row of its system. The first one is the recommendation, unless it still fails. */
    void addOption(
            SystemFile own,
            ChangeSet set,
            List<OptionMerit> merits,
            List<RowTrial> column,
            List<FoundMargin> found,
            boolean screened,
            List<String> worse) {

        if (options.isEmpty()
                && (!set.system().architecture().equals(own.architecture())
                        || SideEffects.costsMore(trials, own, set.system()))) {
            CostItems.sentence("the fix", trials.normal(set.system())).ifPresent(optionBills::add);
        }
        boolean first = options.isEmpty();
        boolean fails = !Symptom.ofColumn(column).isEmpty();
        String name = first ? "remedied" : "option-" + (options.size() + 1);
        List<MatrixCell> after = column.stream()
                .map(row -> cell(row, name))
                .map(each -> screened ? withoutPass(each) : each)
                .toList();
        YamlMap file = set.system().file().footer("Changed by dsqlsim assess:");
        set.changes().forEach(each -> file.footer("- " + each.text() + "."));
        editsOf(set.system()).forEach(each -> file.footer("- " + each));
        for (String id : new UnusedSettings(set.system().scenario()).ids()) {
            if (set.system().edited(each -> each.map("settings").remove(id)).isEmpty()) {
                continue; // The topology needs it, as a second region needs backup.copy-to.
            }
            file.footer("Left out, because this system does not use it: " + id + ": "
                    + set.system().settings().written(id));
            file.map("settings").remove(id);
        }
        List<String> consequences = new ArrayList<>(caveats(own, set.changes(), set.system()));
        if (fails
                && Symptom.ofColumn(column).stream()
                        .allMatch(each -> each.trial().databasePasses())) {
            consequences.add(0, FailureCell.applicationRequest(set.system().scenario()) + ".");
            file.footer(consequences.get(0));
        } else if (fails || screened) {
            file.footer(
                    fails
                            ? "This system still misses an objective."
                            : "These changes were only screened. Assess this file for a verdict.");
        }
        file.quoteLostComments(Document.editable(request.scenario().source().text()));
        String path = first ? AssessmentFiles.REMEDIED : "remedies/" + name + ".yaml";
        scenarios.put(path, file.toString());
        RecommendedChanges changes = new RecommendedChanges(
                set.changes().stream().map(SystemChange::text).toList(),
                ColumnRecords.worst(after) == null ? Verdict.MET : ColumnRecords.worst(after),
                path,
                new ColumnRecords(trials)
                        .architecture(set.system(), column, set.system().portEdits(), after, List.of()),
                after,
                written(found, name + "-"));
        options.add(new RemedyOption(
                merits,
                set.changes().stream().map(SystemChange::words).toList(),
                FileEdits.between(own.file(), set.system().file()),
                consequences,
                changes,
                screened,
                RealSetting.names(own, set.changes()),
                worse,
                LineEdits.of(
                        request.scenario().source().text(),
                        own.file(),
                        set.system().file())));
        if (first && !fails) {
            recommendation = changes;
            recommendedText = set.system().text();
        }
    }

    private static MatrixCell withoutPass(MatrixCell cell) {
        return cell.verdict() != Verdict.MET
                ? cell
                : new MatrixCell(
                        cell.failure(),
                        cell.architecture(),
                        cell.disruption(),
                        Verdict.UNKNOWN,
                        cell.scenario(),
                        cell.target(),
                        cell.targets(),
                        cell.effect(),
                        cell.runs(),
                        cell.runsMet(),
                        null,
                        null,
                        List.of());
    }

    List<RemedyOption> options() {
        return options;
    }

    /** Returns the result of a stage for these systems, of which the first is the file's own. */
    AssessmentFiles finish(List<SystemFile> systems, AssessmentAdvice advice, AssessmentStage stage) {
        List<String> omitted = request.omitted();
        Scenario given = request.scenario();
        Verdict own = architectures.get(0).verdict();
        List<String> qualifications = new ArrayList<>(ImportedFacts.qualifications(systems));

        List<String> assumptions = new ArrayList<>(AssessmentScope.assumptions(systems));
        CostItems.sentence("the unchanged system", trials.normal(systems.get(0)))
                .ifPresent(assumptions::add);
        assumptions.addAll(optionBills);
        // The qualifications of an unknown verdict are its reasons.
        (own == Verdict.UNKNOWN ? assumptions : qualifications).addAll(caveats);
        List<String> notTested = new ArrayList<>();
        List<Scenario> variants = systems.stream().map(SystemFile::scenario).toList();
        List<String> unused = new UnusedSettings(given).alsoIn(variants).warnings();
        Warning.all(WarningKind.UNUSED_INPUT, unused).forEach(each -> notTested.add(each.sentence()));
        notTested.addAll(AssessmentScope.notTested(systems.get(0)));
        AssessmentResult result = new AssessmentResult(
                AssessmentResult.FORMAT,
                new ScenarioSource(
                        given.name(), given.question(), given.source().sha256(), Reproduction.path(given)),
                request.seed(),
                ProgramVersion.NUMBER,
                ModelId.current(),
                own == null || own == Verdict.MET ? Verdict.MET : Verdict.MISSED,
                StandardFailures.objectives(systems.get(0)),
                architectures,
                cells,
                findings,
                recommendation,
                margins,
                assumptions,
                notTested,
                trials.runs(),
                request.command(stage),
                qualifications,
                List.of(),
                advice,
                null,
                null,
                stage == AssessmentStage.END && omitted.isEmpty() ? null : new PartialAssessment(stage, omitted));
        return new AssessmentFiles(result, scenarios);
    }
}
