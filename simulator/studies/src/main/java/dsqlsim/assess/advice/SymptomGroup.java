package dsqlsim.assess.advice;

import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.remedy.FileEdits;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.ReplayedOutage;
import dsqlsim.report.Verdict;
import dsqlsim.sensitivity.CauseReplay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The symptoms of one system that have one cause.
 *
 * @param symptoms the worst first
 * @param experiments those that confirm the cause; empty if none has
 * @param shared the symptoms of other findings that also need the change of this one
 */
public record SymptomGroup(
        FindingCause cause, List<Symptom> symptoms, List<CauseExperiment> experiments, List<Symptom> shared) {
    SymptomGroup(FindingCause cause, List<Symptom> symptoms, List<CauseExperiment> experiments) {
        this(cause, symptoms, experiments, List.of());
    }

    /** Data loss comes first, because it cannot be undone. Misses come before objectives that were not verified. */
    public static final Comparator<Symptom> WORST_FIRST = Comparator.comparing(
                    (Symptom each) -> each.trial().measured().verdict() == Verdict.UNKNOWN)
            .thenComparing(each -> !each.losesData() || each.effect().rpo() == null)
            .thenComparing(each -> each.losesData() && each.effect().rpo() == null)
            .thenComparingDouble(each -> -each.harm());

    /** Groups symptoms without an experiment. */
    public static List<SymptomGroup> by(Function<Symptom, FindingCause> naming, List<Symptom> symptoms) {
        Map<FindingCause, SymptomGroup> groups = new LinkedHashMap<>();
        for (Symptom each : symptoms.stream().sorted(WORST_FIRST).toList()) {
            groups.computeIfAbsent(naming.apply(each), cause -> new SymptomGroup(cause, new ArrayList<>(), List.of()))
                    .symptoms
                    .add(each);
        }
        return groups.values().stream().flatMap(SymptomGroup::byWait).toList();
    }

    /** Splits this group, so that rows stay together only if their longest outages waited for the same setting. */
    Stream<SymptomGroup> byWait() {
        Map<String, String> byRow = new LinkedHashMap<>();
        Stream.concat(symptoms.stream(), shared.stream())
                .filter(each -> !each.losesData())
                .forEach(each -> byRow.putIfAbsent(each.trial().row().name(), each.awaitedSetting()));
        Function<Symptom, String> awaited =
                each -> byRow.getOrDefault(each.trial().row().name(), "");
        return symptoms.stream()
                .map(awaited)
                .distinct()
                .map(setting -> only(each -> awaited.apply(each).equals(setting)));
    }

    private SymptomGroup only(Predicate<Symptom> kept) {
        return new SymptomGroup(
                cause,
                symptoms.stream().filter(kept).toList(),
                experiments.stream().filter(each -> kept.test(each.symptom())).toList(),
                shared.stream().filter(kept).toList());
    }

    /** Returns the wait of the longest outage, with the experiments and remedies that confirm its setting; empty if no downtime is too long. */
    public Optional<DecidingWait> waitedFor(List<RemedyTrial> tested) {
        Stream<TargetTrial> changed = Stream.concat(
                experiments.stream().map(CauseExperiment::after),
                tested.stream().map(RemedyTrial::shown));
        return firstDowntime()
                .flatMap(symptom -> symptom.waitedFor()
                        .map(wait -> wait.testedBy(changed.flatMap(each -> confirmation(symptom, each).stream())
                                .limit(1)
                                .toList())));
    }

    /** Returns the outage of a trial that changes only the awaited setting of a symptom; empty unless the RTO falls. */
    private static Optional<ReplayedOutage> confirmation(Symptom symptom, TargetTrial trial) {
        Map<String, FileEdits.ValueChange> values = FileEdits.values(symptom.system(), trial.system());
        FailureEffect after = trial.measured().effect();
        if (!values.keySet().equals(Set.of(symptom.awaitedKey()))
                || !trial.target().label().equals(symptom.trial().target().label())
                || after == null
                || after.rto() == null
                || after.downtime().is(ExtentKind.AT_LEAST)) {
            return Optional.empty();
        }
        Double before = symptom.effect().rto();
        return before == null || after.rto() <= (1 - CauseReplay.EFFECT_SHARE) * before
                ? Optional.of(new ReplayedOutage(
                        Map.of(
                                symptom.awaitedSetting(),
                                values.get(symptom.awaitedKey()).is()),
                        after.rto(),
                        false))
                : Optional.empty();
    }

    String awaitedSetting() {
        return firstDowntime().map(Symptom::awaitedSetting).orElse("");
    }

    private Optional<Symptom> firstDowntime() {
        return symptoms.stream().filter(each -> !each.losesData()).findFirst();
    }

    /** Returns the light changes that confirmed some findings, each once. */
    public static List<SystemChange> lightChanges(Collection<SymptomGroup> findings) {
        Map<String, SystemChange> known = new LinkedHashMap<>();
        findings.stream()
                .flatMap(each -> each.experiments().stream())
                .flatMap(each -> each.changes().stream())
                .filter(each -> each.effort().isLight())
                .forEach(each -> known.put(each.text(), each));
        return List.copyOf(known.values());
    }

    /** Returns the symptoms and experiments of both groups. The title names both causes if they differ. */
    SymptomGroup with(SymptomGroup other) {
        boolean same = cause.equals(other.cause);
        return new SymptomGroup(
                same ? cause : new FindingCause(cause.kind(), cause.title() + ". " + other.cause.title()),
                Stream.concat(symptoms.stream(), other.symptoms.stream())
                        .sorted(WORST_FIRST)
                        .toList(),
                Stream.concat(experiments.stream(), other.experiments.stream())
                        .sorted(Comparator.comparing(CauseExperiment::symptom, WORST_FIRST))
                        .toList(),
                Stream.concat(shared.stream(), other.shared.stream()).toList());
    }

    /** Returns the mechanism of each cause, for downtime and for data loss; null without an experiment. {@code tested} are the remedies. */
    public String mechanism(List<RemedyTrial> tested) {
        Set<String> described = new TreeSet<>();
        List<String> sentences = new ArrayList<>();
        for (CauseExperiment each : experiments) {
            if (described.add(each.cause().title() + each.symptom().part())) {
                List<String> changes =
                        each.changes().stream().map(SystemChange::text).sorted().toList();
                sentences.add(each.mechanism());
                tested.stream()
                        .filter(remedy -> remedy.texts().equals(changes) && remedy.breaks() != null)
                        .limit(1)
                        .forEach(remedy -> sentences.add(
                                "That alone is no remedy, because another case then misses " + remedy.breaks() + "."));
            }
        }
        return sentences.isEmpty() ? null : String.join(" ", sentences);
    }

    /** Returns the cause in a few words. Contention names the tables of all symptoms. */
    public String title() {
        Set<String> tables = new TreeSet<>();
        symptoms.forEach(each -> tables.addAll(each.evidence().hotTables()));
        String named = " of the table" + (tables.size() > 1 ? "s " : " ") + String.join(", ", tables);
        return cause.title().replace("hot rows", "hot rows" + named);
    }

    /** Returns the names of its rows, in the order of the matrix. */
    public List<String> failures() {
        return worst().system().failures().stream()
                .map(FailureRow::name)
                .filter(name -> Stream.concat(symptoms.stream(), shared.stream())
                        .anyMatch(each -> each.trial().row().name().equals(name)))
                .toList();
    }

    public Symptom worst() {
        return symptoms.get(0);
    }
}
