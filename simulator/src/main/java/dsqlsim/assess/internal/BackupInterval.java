package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import java.util.List;

/** Takes backups more often. */
final class BackupInterval implements Remedy {
    private static final long HOUR = 3_600_000_000_000L;

    /** Backup plans run at most hourly. */
    private static final List<Integer> HOURS = List.of(12, 4, 1);

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        SystemFile system = symptom.system();
        boolean selfManaged = system.is(Family.SELF_MANAGED);
        boolean hasLog = system.is(Family.AURORA) || system.settings().on("backup.point-in-time");
        boolean fromBackup = symptom.lostOnlyRegion()
                ? symptom.effect().rpo() != null
                : selfManaged || symptom.followsMistake() && !hasLog;
        if (!(symptom.losesData() || symptom.lacksBackup()) || !fromBackup) {
            return List.of();
        }
        String id = selfManaged ? "self-managed.backup-every" : "backup.every";
        double objective = symptom.trial().row().rpoSeconds();
        return HOURS.stream()
                .filter(hours ->
                        hours * HOUR < system.settings().nanos(id) && (hours == 1 || hours * 3_600 < objective))
                .map(hours -> SystemChange.ofSetting(
                        hours == 1 ? "Back up every hour" : "Back up every " + hours + " hours",
                        ChangeEffort.CONFIGURATION,
                        id,
                        hours + "h"))
                .toList();
    }
}
