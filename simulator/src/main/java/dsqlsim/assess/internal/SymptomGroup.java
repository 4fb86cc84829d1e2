package dsqlsim.assess.internal;

import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import dsqlsim.report.Figures;
import dsqlsim.report.Verdict;
import dsqlsim.report.internal.FailureNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The symptoms of one system that have one cause.
 *
 * @param symptoms the worst first
 * @param experiments those that confirm the cause; empty if none has
 */
record SymptomGroup(FindingCause cause, List<Symptom> symptoms, List<CauseExperiment> experiments) {
    /** Data loss comes first, because it cannot be undone. Misses come before objectives that were not verified. */
    static final Comparator<Symptom> WORST_FIRST = Comparator.comparing(
                    (Symptom each) -> each.trial().measured().verdict() == Verdict.UNKNOWN)
            .thenComparing(each -> !each.losesData() || each.effect().rpo() == null)
            .thenComparing(each -> each.losesData() && each.effect().rpo() == null)
            .thenComparingDouble(each -> -each.harm());

    /** Groups symptoms without an experiment. */
    static List<SymptomGroup> by(Function<Symptom, FindingCause> naming, List<Symptom> symptoms) {
        Map<FindingCause, SymptomGroup> groups = new LinkedHashMap<>();
        for (Symptom each : symptoms.stream().sorted(WORST_FIRST).toList()) {
            groups.computeIfAbsent(naming.apply(each), cause -> new SymptomGroup(cause, new ArrayList<>(), List.of()))
                    .symptoms
                    .add(each);
        }
        return List.copyOf(groups.values());
    }

    /** Returns the light changes that confirmed some findings, each once. */
    static List<SystemChange> lightChanges(Collection<SymptomGroup> findings) {
        Map<String, SystemChange> known = new LinkedHashMap<>();
        findings.stream()
                .flatMap(each -> each.experiments().stream())
                .flatMap(each -> each.changes().stream())
                .filter(each -> each.effort().isLight())
                .forEach(each -> known.put(each.text(), each));
        return List.copyOf(known.values());
    }

    SymptomGroup named(FindingCause other) {
        return new SymptomGroup(other, symptoms, experiments);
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
                        .toList());
    }

    /**
     * Returns the mechanism of each cause, for downtime and for data loss; null without an experiment.
     *
     * @param tested the remedies of this finding. One with an experiment's changes gives the figure, so that a change has only one.
     */
    String mechanism(List<RemedyTrial> tested, BiFunction<RemedyTrial, ObjectivePart, CellMeasurement> outcomes) {
        Set<String> described = new TreeSet<>();
        List<String> sentences = new ArrayList<>();
        String named = worst().trial().row().name();
        for (CauseExperiment each : experiments) {
            if (!described.add(each.cause().title() + each.symptom().part())) {
                continue;
            }
            String row = each.symptom().trial().row().name();
            Optional<RemedyTrial> same = tested.stream()
                    .filter(remedy -> remedy.texts()
                            .equals(each.changes().stream()
                                    .map(SystemChange::text)
                                    .sorted()
                                    .toList()))
                    .findFirst();
            String text = same.filter(remedy -> remedy.fixes()
                                    && row.equals(worst().trial().row().name()))
                            .map(remedy -> each.mechanism(
                                    outcomes.apply(remedy, each.symptom().part())))
                            .orElseGet(() -> each.mechanism(each.after().measured()) + otherCases(each))
                    + same.map(RemedyTrial::breaks)
                            .map(broken -> " That alone is no remedy, because another case then misses " + broken + ".")
                            .orElse("");
            String condition = each.condition();
            if (!row.equals(named)) {
                text = "In '" + FailureNames.of(row) + "', " + Character.toLowerCase(text.charAt(0))
                        + text.substring(1);
            } else if (text.startsWith(condition)
                    && sentences.stream().anyMatch(earlier -> earlier.contains(condition))) {
                text = "Also, " + text.substring(condition.length());
            }
            sentences.add(text);
            named = row;
        }
        return sentences.isEmpty() ? null : String.join(" ", sentences);
    }

    /** The worst case before a change need not be the worst one after it. */
    private String otherCases(CauseExperiment shown) {
        double longest = experiments.stream()
                .filter(each ->
                        each.cause().equals(shown.cause()) && !each.symptom().losesData())
                .mapToDouble(each -> each.after().measured().outage().seconds())
                .max()
                .orElse(0);
        return !shown.symptom().losesData()
                        && Double.isFinite(longest)
                        && longest > 1.25 * shown.after().measured().outage().seconds()
                ? " The other cases then take up to " + Figures.duration(longest) + "."
                : "";
    }

    /** Returns the cause in a few words. Contention names the tables of all symptoms. */
    String title() {
        Set<String> tables = new TreeSet<>();
        symptoms.forEach(each -> tables.addAll(each.evidence().hotTables()));
        String named = " of the table" + (tables.size() > 1 ? "s " : " ") + String.join(", ", tables);
        return cause.title().replace("hot rows", "hot rows" + named);
    }

    /** Returns the names of its rows, in the order of the matrix. */
    List<String> failures() {
        return worst().system().failures().stream()
                .map(FailureRow::name)
                .filter(name -> symptoms.stream()
                        .anyMatch(each -> each.trial().row().name().equals(name)))
                .toList();
    }

    Symptom worst() {
        return symptoms.get(0);
    }
}
