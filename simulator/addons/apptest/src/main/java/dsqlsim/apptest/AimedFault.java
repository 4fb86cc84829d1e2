package dsqlsim.apptest;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * A fault that strikes one commit or statement of a run.
 *
 * @param target the number of the commit among those that write, or of the statement, counted from 1 over all actors
 * @param millis the length of a delay, a pause or a downtime, or the time from the COMMIT to the loss of a zone or region
 */
public record AimedFault(FaultType type, int target, int millis) {
    public AimedFault {
        checkArgument(target >= 1, "a fault's target counts from 1, but it is %s", target);
        checkArgument(millis >= 0, "a fault's delay must not be negative, but it is %s", millis);
    }

    /** Returns the form that {@link FaultPlan#parse} reads, such as {@code delay-commit@2+300ms}. */
    @Override
    public String toString() {
        return type.label() + "@" + target + (millis == 0 ? "" : "+" + millis + "ms");
    }
}
