package dsqlsim.assess.advice;

import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.RowTrial;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.assess.remedy.Remedies;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.report.AssessmentAdvice.UnjudgedRisk;
import dsqlsim.report.AssessmentResult.FailureEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds long outages and large losses that no objective covers, and the first light change that removes each. */
public final class UnjudgedRisks {
    /** Downtime or data at risk from this length on is reported. */
    private static final double LARGE_SECONDS = 3_600;

    private UnjudgedRisks() {}

    /** Returns the risks without further runs. */
    public static List<UnjudgedRisk> of(List<RowTrial> column) {
        return SymptomGroup.by(FindingCause::ofRun, large(column)).stream()
                .map(group -> risk(group, null, null))
                .toList();
    }

    public static List<UnjudgedRisk> withRemedies(Trials trials, List<RowTrial> column, RemedySearch judged) {
        List<Symptom> large = large(column);
        return trials.each(
                SymptomGroup.by(FindingCause::ofRun, large),
                group -> withRemedy(trials.screening(large), group, judged));
    }

    private static List<Symptom> large(List<RowTrial> column) {
        List<Symptom> large = new ArrayList<>();
        for (RowTrial row : column) {
            for (TargetTrial trial : row.targets()) {
                if (trial.row().applies() && trial.measured().effect() != null) {
                    Stream.of(ObjectivePart.RTO, ObjectivePart.RPO)
                            .filter(part -> Double.isInfinite(
                                            part == ObjectivePart.RTO
                                                    ? trial.row().rtoSeconds()
                                                    : trial.row().rpoSeconds())
                                    && isLarge(trial.measured(), part))
                            .forEach(part -> large.add(new Symptom(trial, part)));
                }
            }
        }
        return large;
    }

    private static boolean isLarge(CellMeasurement measured, ObjectivePart part) {
        return measured.harm(part) >= LARGE_SECONDS && (part == ObjectivePart.RPO || !isUnmeasured(measured.effect()));
    }

    /** Returns true if service returned, but the run could not tell how long the outage was. */
    static boolean isUnmeasured(FailureEffect effect) {
        return effect != null && effect.rto() == null && effect.back() != null && effect.degradation() == null;
    }

    private static UnjudgedRisk withRemedy(Trials screening, SymptomGroup group, RemedySearch judged) {
        Symptom worst = group.worst();
        // A long restore discards writes even with point-in-time recovery.
        double limit = 2 * LARGE_SECONDS
                + (worst.followsMistake() && worst.effect().rto() != null
                        ? worst.effect().rto()
                        : 0);
        for (SystemChange change : Remedies.of(worst).stream()
                .flatMap(each -> each.propose(worst).stream())
                .toList()) {
            Optional<CauseExperiment> experiment = CauseExperiment.of(screening, worst, List.of(change), change);
            Optional<TargetTrial> after = experiment
                    .map(CauseExperiment::after)
                    .filter(each -> each.measured().effect() != null
                            && each.measured().possibleHarm(worst.part()) < Math.min(worst.harm() / 2, limit));
            // The remedies for a mistake change only backups and restores, so no other row needs a run.
            if (after.isPresent()
                    && (worst.followsMistake()
                            ? !worst.isWorseIn(after.get().measured())
                            : judged.sideEffects(after.get().system()).broken() == null)) {
                return risk(
                        new SymptomGroup(experiment.get().cause(), group.symptoms(), List.of()),
                        change.text(),
                        after.get().measured().effect());
            }
        }
        return risk(group, null, null);
    }

    private static UnjudgedRisk risk(SymptomGroup group, String remedy, FailureEffect remedied) {
        Symptom worst = group.worst();
        return new UnjudgedRisk(
                group.failures(),
                worst.part().key(),
                group.cause().kind(),
                group.title(),
                worst.effect(),
                remedy,
                remedied);
    }
}
