package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import dsqlsim.fault.Disruption;
import java.util.List;

/** Adds a reader that Aurora can promote when the writer fails. */
final class AuroraReader implements Remedy {
    static boolean isMissing(Symptom symptom) {
        Disruption disruption = symptom.trial().row().disruption();
        return !symptom.losesData()
                && (disruption == Disruption.INFRASTRUCTURE || disruption == Disruption.ZONE)
                && symptom.system().is(Family.AURORA)
                && symptom.system().settings().number("aurora.readers") == 0;
    }

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        return isMissing(symptom)
                ? List.of(SystemChange.ofSetting(
                        "Add a reader in another zone", ChangeEffort.CONFIGURATION, "aurora.readers", "1"))
                : List.of();
    }
}
