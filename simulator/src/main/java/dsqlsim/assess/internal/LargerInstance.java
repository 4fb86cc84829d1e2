package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.List;

/** Doubles the processors of a saturated instance. */
final class LargerInstance implements Remedy {
    private static final int MAX_PROCESSORS = 128;

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        SystemFile system = symptom.system();
        double processors = 2 * system.settings().number("engine.capacity");
        boolean applies = isSaturated(symptom) && processors <= MAX_PROCESSORS;
        return applies
                ? List.of(SystemChange.ofSetting(
                                "Use larger instances",
                                ChangeEffort.CONFIGURATION,
                                "engine.capacity",
                                Long.toString((long) processors))
                        .withCaveat("The cost estimate does not depend on the instance size."))
                : List.of();
    }

    /** Returns true if the processors of a PostgreSQL instance are saturated. */
    static boolean isSaturated(Symptom symptom) {
        return (symptom.system().is(Family.AURORA) || symptom.system().is(Family.SELF_MANAGED))
                && symptom.spentOn(RecoveryPhase.SATURATION)
                && !OutageEvidence.POOL.equals(symptom.evidence().subject());
    }
}
