package dsqlsim.fault;

import dsqlsim.architecture.Maintenance;
import java.util.Optional;

/** Planned maintenance. Unlike other faults it ends by itself, and {@code for} sets the duration of its work. */
public interface MaintenanceAction extends Action {
    /** Returns the reason if the maintenance is rejected. {@code workNanos} may be {@link Maintenance#DEFAULT_NANOS}. */
    Optional<String> start(Maintenance maintenance, long workNanos, Maintenance.Listener listener);

    /** Returns how long before {@link #start} the call of {@link #prepare} is due. */
    default long leadNanos() {
        return 0;
    }

    /** Does the preparation, which clients do not notice. */
    default void prepare(Maintenance maintenance) {}

    /** Prepares and starts the maintenance at once, for callers that do not follow its end. */
    @Override
    default Healing begin(RunningSystem system) {
        system.deployment().maintenance().ifPresent(maintenance -> {
            prepare(maintenance);
            start(maintenance, Maintenance.DEFAULT_NANOS, rollback -> {});
        });
        return Healing.NOTHING;
    }

    /** The same type as a rolling restart, so that one objective judges all planned maintenance. */
    @Override
    default Disruption disruption() {
        return Disruption.APPLICATION;
    }

    @Override
    default FaultEffect effect() {
        return FaultEffect.CONSTANT;
    }
}
