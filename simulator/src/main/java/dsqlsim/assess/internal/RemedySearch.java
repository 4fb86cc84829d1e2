package dsqlsim.assess.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tests the remedies for the findings of one system. Each change runs on the finding's worst target, then on its other targets, and then
 * on the whole column. It stops at the first run that fails.
 */
final class RemedySearch {
    private final Trials trials;
    private final SystemFile system;
    private final List<SymptomGroup> findings;
    private final List<Symptom> symptoms = new ArrayList<>();

    /**
     * The outcome of a search.
     *
     * @param remedies for each finding, the changes that were tried, the best first
     * @param recommended empty if no change fixes a finding without causing another
     */
    record RemedyOutcome(List<List<RemedyTrial>> remedies, List<SystemChange> recommended) {}

    RemedySearch(Trials trials, SystemFile system, List<SymptomGroup> findings) {
        this.trials = trials;
        this.system = system;
        this.findings = findings;
        findings.forEach(each -> symptoms.addAll(each.symptoms()));
    }

    /** Searches the file's own architecture. If no single change passes, changes are combined, and the topology may change. */
    RemedyOutcome thorough() {
        List<List<RemedyTrial>> remedies = trials.each(findings, finding -> singles(finding, true));
        Optional<RemedyTrial> best = bestPassing(remedies);
        if (findings.isEmpty() || best.isPresent()) {
            return outcome(remedies, best.map(RemedyTrial::changes).orElse(List.of()));
        }

        List<SystemChange> combined = new RemedyCombination(trials, system, symptoms).search();
        Optional<RemedyTrial> together = combined.isEmpty()
                ? Optional.empty()
                : test(findings.get(0), combined).filter(RemedyTrial::passes);
        if (together.isPresent() && together.get().effort().isLight()) {
            return outcome(remedies, combined);
        }

        for (int i = 0; i < findings.size(); i++) {
            if (remedies.get(i).stream().noneMatch(RemedyTrial::fixes)) {
                remedies.get(i).addAll(singles(findings.get(i), false));
            }
        }
        best = bestPassing(remedies)
                .filter(each -> together.isEmpty() || RemedyTrial.BEST_FIRST.compare(each, together.get()) <= 0);
        return outcome(remedies, best.map(RemedyTrial::changes).orElse(combined));
    }

    private static Optional<RemedyTrial> bestPassing(List<List<RemedyTrial>> remedies) {
        return remedies.stream()
                .flatMap(List::stream)
                .filter(RemedyTrial::passes)
                .min(RemedyTrial.BEST_FIRST);
    }

    /** Searches an alternative architecture. It tries each light change alone, and all of them together if none is enough. */
    RemedyOutcome brief() {
        List<List<RemedyTrial>> remedies = trials.each(findings, finding -> {
            List<RemedyTrial> tried = singles(finding, true);
            if (tried.size() > 1 && tried.stream().noneMatch(RemedyTrial::fixes)) {
                test(finding, tried.stream().map(each -> each.changes().get(0)).toList())
                        .ifPresent(tried::add);
            }
            return tried;
        });
        return outcome(remedies, List.of());
    }

    /** Adds the recommended changes to every finding that they fix, and ranks the remedies. */
    private RemedyOutcome outcome(List<List<RemedyTrial>> remedies, List<SystemChange> recommended) {
        boolean fixesAny = false;
        for (int i = 0; i < findings.size(); i++) {
            List<RemedyTrial> tried = remedies.get(i);
            Optional<RemedyTrial> own = recommended.isEmpty() ? Optional.empty() : test(findings.get(i), recommended);
            tried.sort(RemedyTrial.BEST_FIRST);
            if (own.isPresent() && own.get().fixes()) {
                fixesAny = true;
                tried.removeIf(each -> each.text().equals(own.get().text()));
                tried.add(0, own.get());
            }
        }
        return new RemedyOutcome(remedies, fixesAny ? recommended : List.of());
    }

    private List<RemedyTrial> singles(SymptomGroup finding, boolean light) {
        List<RemedyTrial> tried = new ArrayList<>();
        trials.each(Remedies.ALL, remedy -> mildest(finding, remedy, light))
                .forEach(each -> each.ifPresent(tried::add));
        return tried;
    }

    /** Returns the mildest change of a remedy that fixes the finding, or else the strongest. */
    private Optional<RemedyTrial> mildest(SymptomGroup finding, Remedy remedy, boolean light) {
        List<SystemChange> changes = finding.symptoms().stream()
                .map(remedy::propose)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(List.of());
        Optional<RemedyTrial> last = Optional.empty();
        for (SystemChange change : changes) {
            Optional<RemedyTrial> trial =
                    change.effort().isLight() == light ? test(finding, List.of(change)) : Optional.empty();
            if (trial.isPresent()) {
                last = trial;
                if (trial.get().fixes()) {
                    break;
                }
            }
        }
        return last;
    }

    /** Returns the result of some changes; empty if they do not fit the system, or remove the finding's failure from it. */
    private Optional<RemedyTrial> test(SymptomGroup finding, List<SystemChange> changes) {
        return SystemChange.apply(system, changes).flatMap(changed -> {
            Retest retest = new Retest(trials, changed);
            return retest.of(finding.worst()).map(worst -> {
                Optional<TargetTrial> remaining = retest.firstRemaining(finding.symptoms());
                if (remaining.isPresent()) {
                    return new RemedyTrial(changes, changed, remaining.get(), false, remaining.get());
                }
                TargetTrial deciding = retest.firstSymptom(symptoms, Set.of())
                        .map(Symptom::trial)
                        .orElse(worst);
                return new RemedyTrial(changes, changed, worst, true, deciding);
            });
        });
    }
}
