package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import java.util.List;
import java.util.Optional;

/** Copies the backups of a single-region database to another region, in which an operator can restore them. */
final class BackupCopy implements Remedy {
    private static final String COPY_TO = "backup.copy-to";

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        SystemFile system = symptom.system();
        boolean selfManaged = system.is(Family.SELF_MANAGED);
        boolean hasCopy = selfManaged
                ? system.regions().size() > 1
                        && system.settings().text("self-managed.backup-place").equals("other-region")
                : !system.settings().text(COPY_TO).equals("none");
        Optional<List<String>> regions = NearbyRegions.withSecond(system);
        if (!symptom.lostOnlyRegion() || hasCopy || regions.isEmpty()) {
            return List.of();
        }
        String other = regions.get().get(1);
        String id = selfManaged ? "self-managed.backup-place" : COPY_TO;
        String value = selfManaged ? "other-region" : other;
        SystemChange change = SystemChange.ofFile(
                "Copy the backups to " + other + " (" + id + ": " + value + ")",
                ChangeEffort.CONFIGURATION,
                (file, changed) -> {
                    if (changed.regions().size() == 1) {
                        SystemFile.section(file, "topology")
                                .put("architecture", changed.architecture().name())
                                .put("regions", regions.get());
                    }
                    file.map("settings").put(id, value);
                });
        return List.of(change.withCaveat("An operator must restore the database in " + other + " after a region loss."
                + (selfManaged ? "" : " The cost covers full copies, and falls with a shorter retention.")));
    }
}
