package dsqlsim.assess.internal;

import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Tests the suspected causes of a symptom. A cause is rejected if its remedies change nothing. */
record CauseExperiment(Trials screening, Symptom symptom) {
    /** Groups symptoms by their confirmed causes. */
    static List<SymptomGroup> findings(Trials trials, List<Symptom> symptoms) {
        Trials screening = trials.screening(symptoms);
        return SymptomGroup.byCause(
                symptoms, trials.each(symptoms, each -> new CauseExperiment(screening, each).cause()));
    }

    /**
     * Returns an unusual setting that explains half of the outage, or else the first suspect whose remedy has an effect.
     * A cause without a remedy rests on the measurement alone.
     */
    FindingCause cause() {
        for (UsualSetting each : UsualSetting.ALL) {
            if (symptom.part() == ObjectivePart.RTO
                    && each.propose(symptom).stream().anyMatch(this::halvesOutage)) {
                return new FindingCause(each.id(), each.cause(), List.of(each));
            }
        }
        for (FindingCause suspect : FindingCause.suspects(symptom)) {
            List<SystemChange> changes = changesOf(suspect);
            if (changes.isEmpty() || anyMatters(List.of(), changes) || anyMatters(otherChanges(changes), changes)) {
                return suspect;
            }
        }
        return FindingCause.unconfirmed(symptom);
    }

    private List<SystemChange> changesOf(FindingCause suspect) {
        return suspect.remedies().stream()
                .flatMap(each -> each.propose(symptom.undiagnosed()).stream())
                .filter(each ->
                        SystemChange.changed(symptom.system(), List.of(each)).isPresent())
                .toList();
    }

    private boolean halvesOutage(SystemChange change) {
        return measure(List.of(change))
                .filter(after -> 2 * after.outage().seconds() < symptom.harm())
                .isPresent();
    }

    /** A second cause can hide the effect of a remedy. These changes remove the other causes. */
    private List<SystemChange> otherChanges(List<SystemChange> own) {
        return Remedies.of(symptom).stream()
                .map(each -> each.propose(symptom))
                .filter(steps -> !steps.isEmpty())
                .map(steps -> steps.get(steps.size() - 1))
                .filter(each -> own.stream().noneMatch(one -> one.text().equals(each.text())))
                .toList();
    }

    private boolean anyMatters(List<SystemChange> base, List<SystemChange> changes) {
        Optional<CellMeasurement> before = base.isEmpty()
                ? Optional.of(symptom.trial().measured())
                : measure(base).filter(each -> !symptom.isReducedIn(each));
        return before.isPresent()
                && changes.stream().anyMatch(change -> {
                    List<SystemChange> all = new ArrayList<>(base);
                    all.add(change);
                    return measure(all)
                            .filter(after -> symptom.isReducedIn(after) || hasAnotherCause(before.get(), after))
                            .isPresent();
                });
    }

    /** A remedy can end one phase of an outage, and expose a longer one. */
    private boolean hasAnotherCause(CellMeasurement before, CellMeasurement after) {
        return !symptom.losesData()
                && !Objects.equals(before.evidence().cause(), after.evidence().cause())
                && after.harm(symptom.part()) > 2 * before.harm(symptom.part());
    }

    private Optional<CellMeasurement> measure(List<SystemChange> changes) {
        return SystemChange.apply(symptom.system(), changes)
                .flatMap(changed -> new Retest(screening, changed).of(symptom))
                .map(TargetTrial::measured);
    }
}
