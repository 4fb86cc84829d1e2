package dsqlsim.diagnosis;

import dsqlsim.report.FaultResult;
import java.util.List;
import java.util.Objects;

/** Tells planned maintenance from the other faults of a result. */
public final class FaultCategory {
    /** Kinds of planned maintenance. They end by themselves. */
    private static final List<String> MAINTENANCE = List.of("upgrade", "blue-green");

    private FaultCategory() {}

    /** True for an upgrade or a blue/green switchover. */
    public static boolean isMaintenance(FaultResult fault) {
        return MAINTENANCE.contains(fault.kind());
    }

    /** Returns true for maintenance that did not start. */
    public static boolean wasRejected(FaultResult fault) {
        return isMaintenance(fault) && fault.rtoUnknown() != null && Objects.equals(fault.healed(), fault.at());
    }
}
