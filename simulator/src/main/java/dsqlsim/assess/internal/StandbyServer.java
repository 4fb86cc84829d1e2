package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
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
                .withCaveat("Commits wait while the standby is down.");
        return switch (symptom.system().settings().text(ID)) {
            case "none" -> List.of(async, sync);
            case "async" -> symptom.losesData() ? List.of(sync) : List.of();
            default -> symptom.effect().rto() == null && !symptom.losesData() ? List.of(async) : List.of();
        };
    }
}
