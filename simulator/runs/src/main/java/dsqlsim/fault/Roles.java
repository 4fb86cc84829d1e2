package dsqlsim.fault;

import dsqlsim.architecture.Architecture;
import java.util.ArrayList;
import java.util.List;

/** The names by which faults and clocks select nodes. */
public final class Roles {
    public static final String QUERY_PROCESSOR = "query-processor";
    public static final String ADJUDICATOR = "adjudicator";
    public static final String ADJUDICATOR_LEADER = "adjudicator-leader";
    public static final String JOURNAL = "journal";
    public static final String CROSSBAR = "crossbar";
    public static final String STORAGE = "storage";

    /** The instances of the workloads that have the key {@code application}. */
    public static final String APPLICATION = "application";

    /** The roles of nodes around every design, where a scenario has them. */
    public static final List<String> AROUND =
            List.of("health-checker", "health-page", "control-api", "monitor", "cache", APPLICATION);

    private Roles() {}

    /** All roles that a target can name, the design's own first. */
    public static List<String> known(Architecture design) {
        List<String> known = new ArrayList<>(design.roles());
        if (design.family() == Architecture.Family.SELF_MANAGED) {
            known.add("lease-store"); // It exists only with automatic failover, so no random fault selects it.
        }
        known.addAll(AROUND);
        return List.copyOf(known);
    }
}
