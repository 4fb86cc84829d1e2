package dsqlsim.assess.internal;

import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import dsqlsim.report.AssessmentAdvice.UnjudgedRisk;
import dsqlsim.report.AssessmentResult.FailureEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds long outages and large losses that no objective covers, and the first light change that removes each. */
final class UnjudgedRisks {
    /** Downtime or data at risk from this length on is reported. */
    private static final double LARGE_SECONDS = 3_600;

    private UnjudgedRisks() {}

    static List<UnjudgedRisk> of(Trials trials, List<RowTrial> column) {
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
        return trials.each(SymptomGroup.byCause(large), group -> risk(trials.screening(large), group));
    }

    private static boolean isLarge(CellMeasurement measured, ObjectivePart part) {
        return measured.harm(part) >= LARGE_SECONDS && (part == ObjectivePart.RPO || !isUnmeasured(measured.effect()));
    }

    /** Returns true if service returned, but the run could not tell how long the outage was. */
    static boolean isUnmeasured(FailureEffect effect) {
        return effect != null && effect.rto() == null && effect.back() != null && effect.degradation() == null;
    }

    private static UnjudgedRisk risk(Trials screening, SymptomGroup group) {
        Symptom worst = group.worst();
        Optional<TargetTrial> after = Optional.empty();
        String remedy = null;
        for (SystemChange change : Remedies.of(worst).stream()
                .flatMap(each -> each.propose(worst).stream())
                .toList()) {
            after = change.edit()
                    .apply(worst.system())
                    .flatMap(changed -> new Retest(screening, changed).of(worst))
                    .filter(each -> each.measured().effect() != null
                            && each.measured().harm(worst.part()) < Math.min(worst.harm() / 2, 2 * LARGE_SECONDS));
            if (after.isPresent()) {
                remedy = change.text();
                break;
            }
        }
        return new UnjudgedRisk(
                group.failures(),
                worst.losesData() ? "rpo" : "rto",
                group.cause().kind(),
                group.title(),
                worst.effect(),
                remedy,
                after.map(each -> each.measured().effect()).orElse(null));
    }
}
