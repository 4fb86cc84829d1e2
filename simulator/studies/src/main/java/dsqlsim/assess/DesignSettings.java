package dsqlsim.assess;

import dsqlsim.scenario.Architectures;
import java.util.Set;

/** Lists the settings in which the designs of a review may differ. Every other setting is a term of the test, and must be equal. */
final class DesignSettings {
    /** The groups that no single architecture owns: prices, scaling, backups, clocks, clients and their routing, and operators. */
    private static final Set<String> GROUPS = Set.of(
            "application backup bulk cache catalog clock compare connections cost lifecycle monitoring operator route53 routing scaling"
                    .split(" ", -1));

    /** The settings of a design in other groups. Those of the network describe the clients' connections to one database. */
    private static final Set<String> OTHERS = Set.of(
            "assess.migration-lock-timeout",
            "network.clients",
            "network.connect-round-trips",
            "network.connection-timeout",
            "network.heartbeats",
            "network.nearby-clients");

    /** The only term of the test in those groups. */
    private static final String BILLING_PERIOD = "cost.month";

    private DesignSettings() {}

    static boolean mayDiffer(String id) {
        String group = id.substring(0, id.indexOf('.'));
        boolean ofDesign = GROUPS.contains(group)
                || Architectures.all().stream().anyMatch(each -> each.settings().contains(group));
        return OTHERS.contains(id) || (ofDesign && !id.equals(BILLING_PERIOD));
    }
}
