package dsqlsim.scenario;

import dsqlsim.fault.Fault;
import dsqlsim.fault.MaintenanceAction;
import dsqlsim.scenario.Scenario.Objective;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a single failure. An omitted limit, such as a time of -1, is taken from the objective of its disruption type.
 *
 * @param failure the id of a fault, or the name of a standard row of {@code assess}
 * @param recover null if the repair does not affect the RTO
 */
public record FailureObjective(
        String failure,
        long rtoNanos,
        long rpoNanos,
        @Nullable Recover recover,
        StateBounds settled) {
    /** The relation of a recovery to the repair of its fault. */
    public enum Recover {
        /** The RTO counts from the repair. */
        AFTER_REPAIR,
        /** Service must return without the repair. Otherwise the run does not show the recovery time. */
        BEFORE_REPAIR;

        /** Returns the name in scenarios. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns true if a fault has exactly one repair. */
        public static boolean appliesTo(Fault fault) {
            return !fault.lasts() && fault.everyNanos() == 0;
        }
    }

    boolean hasLimits() {
        return rtoNanos >= 0 || rpoNanos >= 0 || settled.isStated();
    }

    FailureObjective withoutState() {
        return new FailureObjective(failure, rtoNanos, rpoNanos, recover, StateBounds.NONE);
    }

    /** Returns true if it names a fault. The row {@code maintenance} stands for every upgrade. */
    public boolean covers(Fault fault) {
        return failure.equals(fault.id())
                || (failure.equals("maintenance") && fault.action() instanceof MaintenanceAction);
    }

    Objective over(Objective type) {
        return new Objective(
                        type.disruption(),
                        rtoNanos < 0 ? type.rtoNanos() : rtoNanos,
                        rpoNanos < 0 ? type.rpoNanos() : rpoNanos,
                        type.withinNanos(),
                        type.servedShare())
                .withStates(settled.or(type.settled()), type.normal());
    }
}
