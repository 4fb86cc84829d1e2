package dsqlsim.importer.infrastructure;

import dsqlsim.importer.infrastructure.DatabaseHosts.EndpointForm;
import dsqlsim.importer.infrastructure.DatabaseHosts.NamedEndpoint;
import dsqlsim.scenario.OpenFinding.AffectedRuns;
import java.util.List;

/**
 * Reports an application that needs a network link to another region's private instances. The import reads no such
 * link.
 */
record RegionNetwork(SystemSketch sketch) {
    /** Returns true if no link is needed, or if the user has stated it. */
    boolean isLinked() {
        return sketch.database.isDsql()
                || sketch.endpoints().size() == 1
                || sketch.firstCluster().get("linked").isOn();
    }

    /**
     * Checks an application that can write to another region.
     *
     * @param named the endpoints that it is known to use
     * @param hasStandby true if it also runs in another region
     */
    void check(List<NamedEndpoint> named, boolean hasStandby) {
        if (isLinked() || (isPublic() && named.stream().noneMatch(each -> each.form() == EndpointForm.PROXY))) {
            return;
        }
        // With one secondary, a standby application is beside the new primary after the loss of the first region.
        boolean staysBeside = hasStandby && sketch.endpoints().size() == 2;
        sketch.report(
                FindingKind.UNVERIFIED_NETWORK,
                staysBeside ? AffectedRuns.CROSS_REGION : AffectedRuns.OTHER_REGION,
                sketch.firstCluster(),
                "the application can write to private instances in another region, and the import does not read"
                        + " the network. Check that VPC peering or a transit gateway links the regions ("
                        + sketch.firstCluster().get("linked").flag("true") + " states it)");
    }

    private boolean isPublic() {
        return sketch.database.clusters().stream()
                .map(each -> AuroraSettings.instancesOf(each, sketch.inventory))
                .allMatch(instances -> !instances.isEmpty()
                        && instances.stream()
                                .allMatch(
                                        each -> each.get("publicly_accessible").is("true")));
    }
}
