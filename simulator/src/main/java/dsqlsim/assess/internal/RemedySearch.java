package dsqlsim.assess.internal;

import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tests each light change alone on the findings of one system. A change runs on the finding's worst target, and then on its others. */
final class RemedySearch {
    private final Trials trials;
    private final Trials screening;
    private final SystemFile system;
    private final List<Symptom> symptoms;

    RemedySearch(Trials trials, SystemFile system, List<Symptom> symptoms) {
        this.trials = trials;
        this.screening = trials.screening(symptoms);
        this.system = system;
        this.symptoms = symptoms;
    }

    /**
     * Returns the changes that were tried on each finding. Conflicts would decide the test of an application's standby, so a standby is
     * tested together with the changes that remove them.
     */
    List<List<RemedyTrial>> singles(List<SymptomGroup> findings) {
        List<List<RemedyTrial>> tried = new ArrayList<>(
                trials.each(findings, each -> isPlacement(each) ? List.of() : singles(each, List.of())));
        List<SystemChange> base = new ArrayList<>();
        for (int i = 0; i < findings.size(); i++) {
            if (findings.get(i).worst().isContention()) {
                tried.get(i).stream()
                        .filter(RemedyTrial::fixes)
                        .findFirst()
                        .ifPresent(each -> base.addAll(each.changes()));
            }
        }
        for (int i = 0; i < findings.size(); i++) {
            if (isPlacement(findings.get(i))) {
                tried.set(i, singles(findings.get(i), base));
            }
        }
        return tried;
    }

    private static boolean isPlacement(SymptomGroup finding) {
        return finding.worst().part() == ObjectivePart.PLACEMENT;
    }

    /** Returns the changes that were tried on a finding, the best first. Every strategy for the application is shown. */
    private List<RemedyTrial> singles(SymptomGroup finding, List<SystemChange> base) {
        List<RemedyTrial> tried = new ArrayList<>();
        trials.each(Remedies.of(finding.worst()), remedy -> steps(finding, remedy, base))
                .forEach(tried::addAll);
        tried.sort(RemedyTrial.BEST_FIRST);
        return tried;
    }

    /** Does the same for an alternative architecture. It adds all changes together if none is enough, and settles the verdict of the best. */
    List<RemedyTrial> brief(SymptomGroup finding) {
        List<RemedyTrial> tried = singles(finding, List.of());
        if (tried.size() > 1 && tried.stream().noneMatch(RemedyTrial::fixes) && !isPlacement(finding)) {
            test(finding, tried.stream().map(each -> each.changes().get(0)).toList(), false)
                    .ifPresent(tried::add);
            tried.sort(RemedyTrial.BEST_FIRST);
        }
        if (!tried.isEmpty() && tried.get(0).isPromising()) {
            tried.set(0, test(finding, tried.get(0).changes(), true).orElseThrow());
        }
        return tried;
    }

    /** Returns the mildest step of a remedy that fixes the finding, or else the strongest. For a placement, it returns each. */
    private List<RemedyTrial> steps(SymptomGroup finding, Remedy remedy, List<SystemChange> base) {
        boolean all = isPlacement(finding);
        List<SystemChange> changes = finding.symptoms().stream()
                .map(remedy::propose)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(List.of());
        List<RemedyTrial> tried = new ArrayList<>();
        for (SystemChange change : changes) {
            test(finding, Stream.concat(base.stream(), Stream.of(change)).toList(), false)
                    .ifPresent(tried::add);
            if (!all && tried.stream().anyMatch(RemedyTrial::fixes)) {
                break;
            }
        }
        return all || tried.isEmpty() ? tried : tried.subList(tried.size() - 1, tried.size());
    }

    /**
     * Returns the result of some changes; empty if they change nothing, do not fit the system, or remove the finding's failure from it. The
     * other failures are only screened, unless {@code inFull}.
     */
    Optional<RemedyTrial> test(SymptomGroup finding, List<SystemChange> changes, boolean inFull) {
        return SystemChange.apply(system, changes)
                .filter(changed -> !changed.text().equals(system.text()))
                .flatMap(changed -> {
                    Retest quick = new Retest(screening, changed);
                    Retest settled = new Retest(trials, changed);
                    return quick.of(finding.worst()).map(first -> {
                        Optional<TargetTrial> remaining =
                                inFull ? Optional.empty() : quick.firstRemaining(finding.symptoms());
                        remaining = remaining.or(() -> settled.firstRemaining(finding.symptoms()));
                        if (remaining.isPresent()) {
                            return new RemedyTrial(changes, changed, remaining.get(), false, remaining.get(), true);
                        }
                        TargetTrial worst = settled.of(finding.worst()).orElseThrow();
                        TargetTrial deciding = (inFull ? settled : quick)
                                .firstSymptom(symptoms, Set.of())
                                .map(Symptom::trial)
                                .orElse(worst);
                        return new RemedyTrial(changes, changed, worst, true, deciding, inFull);
                    });
                });
    }
}
