package dsqlsim.assess.internal;

import dsqlsim.report.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The symptoms of one system that have one cause.
 *
 * @param symptoms the worst first
 */
record SymptomGroup(FindingCause cause, List<Symptom> symptoms) {
    /** Data loss comes first, because it cannot be undone. Misses come before objectives that were not verified. */
    private static final Comparator<Symptom> WORST_FIRST = Comparator.comparing(
                    (Symptom each) -> each.trial().measured().verdict() == Verdict.UNKNOWN)
            .thenComparing(each -> !each.losesData() || each.effect().rpo() == null)
            .thenComparing(each -> each.losesData() && each.effect().rpo() == null)
            .thenComparingDouble(each -> -each.harm());

    /** Groups symptoms by their most likely causes, without an experiment. */
    static List<SymptomGroup> suspected(List<Symptom> symptoms) {
        return byCause(
                symptoms,
                symptoms.stream()
                        .map(each -> FindingCause.suspects(each).get(0))
                        .toList());
    }

    /** Groups symptoms by the kind of their cause, so that ten hot rows give one group. The most harmful group comes first. */
    static List<SymptomGroup> byCause(List<Symptom> symptoms, List<FindingCause> causes) {
        Map<String, SymptomGroup> byKind = new LinkedHashMap<>();
        IntStream.range(0, symptoms.size())
                .boxed()
                .sorted(Comparator.comparing(symptoms::get, WORST_FIRST))
                .forEach(i -> byKind.computeIfAbsent(
                                causes.get(i).kind(), kind -> new SymptomGroup(causes.get(i), new ArrayList<>()))
                        .symptoms
                        .add(symptoms.get(i)));
        return List.copyOf(byKind.values());
    }

    /** Returns the cause in a few words. Contention names the tables of all symptoms. */
    String title() {
        if (!cause.kind().equals(FindingCause.CONTENTION)) {
            return cause.title();
        }
        Set<String> tables = new TreeSet<>();
        symptoms.forEach(each -> tables.addAll(each.evidence().hotTables()));
        return "Transactions conflict on hot rows of the table" + (tables.size() > 1 ? "s " : " ")
                + String.join(", ", tables);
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
