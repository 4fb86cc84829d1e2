package dsqlsim.scenario;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Topology;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Rules.LeaseRule;
import dsqlsim.scenario.Scenario.LinkDelay;
import dsqlsim.workload.RoutingSpec.Reads;
import java.util.Comparator;
import java.util.List;

/** Chooses the default endpoint of clients whose region has none: the nearest one that can serve them. */
public record NearestEndpoint(Topology topology, Settings settings, List<LinkDelay> network, boolean serializable) {

    /** Returns the region of the endpoint. Of two that are equally near, it is the first in the topology. */
    public String from(String region, Reads reads, boolean readOnly) {
        List<String> regions = topology.places().fullRegionNames();
        if (!furtherRegionsServe(reads, readOnly)) {
            return regions.getFirst();
        }
        LeaseRule delays = new LeaseRule(topology, settings, network, List.of());
        return regions.stream()
                .min(Comparator.comparingLong(each -> delays.oneWay(region, each)))
                .orElseThrow();
    }

    private boolean furtherRegionsServe(Reads reads, boolean readOnly) {
        if (!topology.design().span().several()) {
            return false;
        }
        return topology.design().family() != Family.AURORA || secondariesServe(reads, readOnly);
    }

    /** Without forwarding, a secondary's own endpoint rejects writes, and the global one leaves it only the reads from readers. */
    private boolean secondariesServe(Reads reads, boolean readOnly) {
        if (settings.on("aurora-global.headless")) {
            return false;
        }
        if (!settings.text("aurora-global.write-forwarding").equals("off")) {
            return !serializable; // Forwarding rejects serializable transactions.
        }
        return settings.text("aurora-global.endpoint").equals("regional") ? readOnly : reads == Reads.READER;
    }
}
