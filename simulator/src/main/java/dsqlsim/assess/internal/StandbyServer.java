package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import dsqlsim.ledger.Settings;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;

/** Adds a standby to a self-managed database, or changes the way in which it replicates. */
final class StandbyServer implements Remedy {
    private static final String ID = "self-managed.standby";

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        if (!symptom.system().is(Family.SELF_MANAGED) || symptom.isRegional() || symptom.followsMistake()) {
            return List.of();
        }
        SystemChange async = SystemChange.ofSetting(
                "Run an asynchronous standby in another zone", ChangeEffort.CONFIGURATION, ID, "async");
        SystemChange sync = SystemChange.ofSetting(
                        "Run a synchronous standby in another zone", ChangeEffort.CONFIGURATION, ID, "sync")
                .withCaveat("With self-managed.sync-strict, commits wait while no standby is left.");
        return switch (symptom.system().settings().text(ID)) {
            case "none" -> List.of(async, sync);
            case "async" -> symptom.losesData() ? List.of(sync) : List.of();
            default ->
                !symptom.losesData() && (symptom.effect().rto() == null || symptom.spentOn(RecoveryPhase.SYNC_STANDBY))
                        ? againstWaitingCommits(symptom.system().settings(), async)
                        : List.of();
        };
    }

    /** Returns the changes that let commits continue after the loss of a server, the safest first. */
    private static List<SystemChange> againstWaitingCommits(Settings settings, SystemChange async) {
        List<SystemChange> changes = new ArrayList<>();
        if (settings.number("self-managed.standbys") == 1) {
            changes.add(SystemChange.ofSetting(
                    "Run a second standby in a third zone", ChangeEffort.CONFIGURATION, "self-managed.standbys", "2"));
        }
        if (settings.on("self-managed.sync-strict")
                && settings.text("self-managed.failover").equals("automatic")) {
            changes.add(SystemChange.ofSetting(
                            "Let commits continue without a standby",
                            ChangeEffort.CONFIGURATION,
                            "self-managed.sync-strict",
                            "off")
                    .withCaveat(
                            "Until a standby is back, commits have one copy, and no automatic failover is possible."));
        }
        changes.add(async);
        return changes;
    }
}
