package dsqlsim.assess.internal;

import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.yaml.internal.YamlMap;
import java.util.List;

/** Lets a schema change stop waiting for its table lock, so that no queue forms behind it. */
final class MigrationLockTimeout implements Remedy {
    private static final String TIMEOUT = "200ms";

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        if (!symptom.spentOn(RecoveryPhase.TABLE_LOCK)) {
            return List.of();
        }
        SystemChange change = SystemChange.ofFile(
                "Give schema changes a lock timeout, and retry them (" + EverydayFailures.LOCK_TIMEOUT + ": " + TIMEOUT
                        + ")",
                ChangeEffort.PROCESS,
                (file, system) -> {
                    file.map("settings").put(EverydayFailures.LOCK_TIMEOUT, TIMEOUT);
                    for (YamlMap fault : SystemFile.maps(file, "faults")) {
                        if (fault.has("schema-change")) {
                            SystemFile.section(fault, "schema-change").put("lock-timeout", TIMEOUT);
                        }
                    }
                });
        return List.of(change.withCaveat("A schema change then waits until no long transaction uses its table."));
    }
}
