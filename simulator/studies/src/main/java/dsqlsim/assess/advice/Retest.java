package dsqlsim.assess.advice;

import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.SystemTarget;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.evidence.CaseEvidence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Looks for symptoms on a changed system. Every run has the seed that it had on the original system. */
public record Retest(Trials trials, SystemFile system) {

    /** Runs the target of a symptom after some changes; empty if they do not fit, or change nothing. */
    static Optional<TargetTrial> after(Trials trials, Symptom symptom, List<SystemChange> changes) {
        return SystemChange.changed(symptom.system(), changes).flatMap(each -> new Retest(trials, each).of(symptom));
    }

    /** Runs the target of a symptom again. If the system has no such target, it runs the whole row; empty without that row. */
    public Optional<TargetTrial> of(Symptom symptom) {
        for (FailureRow row : system.failures()) {
            if (row.name().equals(symptom.trial().row().name())) {
                List<FailureTarget> same = row.targets().stream()
                        .filter(each ->
                                each.label().equals(symptom.trial().target().label()))
                        .toList();
                List<FailureTarget> targets = same.isEmpty() ? row.targets() : same;
                TargetTrial worst =
                        CaseEvidence.worst(trials.each(targets, each -> trials.candidate(system, row, each)));
                // A loss that still grew when its run ended would look like an improvement. It can also end in an
                // outage.
                CellMeasurement measured = worst.measured();
                boolean growing = measured.isCutShort()
                        && (symptom.losesData() ? !symptom.isGoneIn(measured) : symptom.isGoneIn(measured));
                return Optional.of(growing ? trials.followed(worst) : worst);
            }
        }
        return Optional.empty();
    }

    /** Returns the first target in which one of the symptoms remains. Later ones are not simulated. */
    Optional<TargetTrial> firstRemaining(Collection<Symptom> symptoms) {
        for (Symptom symptom : symptoms) {
            Optional<TargetTrial> remaining = of(symptom).filter(each -> !symptom.isGoneIn(each.measured()));
            if (remaining.isPresent()) {
                return remaining;
            }
        }
        return Optional.empty();
    }

    /** Returns the first symptom of the system that is not ignored. The targets of the suspects are tried before the whole column. */
    Optional<Symptom> firstSymptom(Collection<Symptom> suspects, Set<String> ignoredKeys) {
        for (Symptom suspect : suspects) {
            if (!ignoredKeys.contains(suspect.rowKey())) {
                Optional<Symptom> found = first(of(suspect).stream().toList(), ignoredKeys);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return firstOfColumn(ignoredKeys);
    }

    private static Optional<Symptom> first(List<TargetTrial> trials, Set<String> ignoredKeys) {
        return trials.stream()
                .flatMap(each -> Symptom.of(each).stream())
                .filter(each -> !ignoredKeys.contains(each.rowKey()))
                .findFirst();
    }

    /** Runs every target that an objective judges. Targets whose first run misses are settled first, because one miss ends the search. */
    private Optional<Symptom> firstOfColumn(Set<String> ignoredKeys) {
        List<SystemTarget> others = new ArrayList<>();
        for (FailureRow row : system.judgedFailures()) {
            if (ignoredKeys.contains(row.name() + "/" + ObjectivePart.RTO)
                    && Double.isInfinite(row.rpoSeconds())
                    && !row.objective().settled().isStated()
                    && !system.hasUnplacedClients()) {
                continue; // The row has no other limit.
            }
            for (TargetTrial first :
                    trials.each(row.targets(), each -> trials.screened(new SystemTarget(system, row, each)))) {
                Optional<Symptom> found = first(List.of(first), ignoredKeys)
                        .flatMap(each -> first(List.of(trials.candidate(system, row, first.target())), ignoredKeys));
                if (found.isPresent()) {
                    return found;
                }
                others.add(first.place());
            }
        }
        return first(trials.each(others, each -> trials.candidate(system, each.row(), each.target())), ignoredKeys);
    }
}
