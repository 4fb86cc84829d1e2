package dsqlsim.assess.internal;

import dsqlsim.report.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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

    /** Groups the misses of some trials, and returns the most harmful group first. */
    static List<SymptomGroup> of(List<TargetTrial> trials) {
        Map<FindingCause, List<Symptom>> byCause = new LinkedHashMap<>();
        trials.stream()
                .flatMap(each -> Symptom.of(each).stream())
                .sorted(WORST_FIRST)
                .forEach(each -> byCause.computeIfAbsent(FindingCause.of(each), cause -> new ArrayList<>())
                        .add(each));
        List<SymptomGroup> groups = new ArrayList<>();
        byCause.forEach((cause, symptoms) -> groups.add(new SymptomGroup(cause, List.copyOf(symptoms))));
        return groups;
    }

    Symptom worst() {
        return symptoms.get(0);
    }
}
