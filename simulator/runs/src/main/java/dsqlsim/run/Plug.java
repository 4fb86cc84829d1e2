package dsqlsim.run;

import dsqlsim.architecture.Topology;
import dsqlsim.scenario.Scenario;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.List;

/**
 * A fault that one can cause by hand while a run stands still.
 *
 * @param what the kind of thing that it hits: {@code Region}, {@code Link}, {@code Leader} or {@code Zone}
 * @param label what happens, in words
 * @param fault the same as a field of a scenario's fault
 */
public record Plug(String what, String label, String fault) {
    /** All of a scenario. */
    public static List<Plug> of(Scenario scenario) {
        List<Plug> all = new ArrayList<>();
        Geography places = scenario.topology().places();
        List<String> regions = places.regionNames();
        for (String region : regions) {
            all.add(new Plug("Region", region + " loses power", "region-outage: " + region));
            if (regions.size() > 1) {
                all.add(new Plug(
                        "Region",
                        region + " is partitioned from all regions",
                        "partition: {isolate: [" + region + "]}"));
            }
        }
        for (int i = 0; i < regions.size(); i++) {
            for (String other : regions.subList(i + 1, regions.size())) {
                all.add(new Plug(
                        "Link",
                        regions.get(i) + " is partitioned from " + other,
                        "partition: {between: [[" + regions.get(i) + "], [" + other + "]]}"));
            }
        }
        leaders(scenario.topology(), all);
        for (String region : places.hostRegionNames()) {
            for (String zone : places.zoneNames(region)) {
                all.add(new Plug("Zone", zone + " loses power", "zone-outage: " + zone));
            }
        }
        return all;
    }

    /** Roles that one node has for all, or one for each shard. */
    private static void leaders(Topology topology, List<Plug> all) {
        for (String role : topology.design().roles()) {
            for (int shard = 0; role.endsWith("leader") && shard < topology.shards(); shard++) {
                String fault = "crash: {role: " + role + ", shard: " + shard + "}";
                all.add(new Plug("Leader", "the leader of shard " + shard + " crashes", fault));
            }
            if (role.equals("writer") || role.equals("database")) {
                all.add(new Plug("Leader", "the " + role + " crashes", "crash: {role: " + role + "}"));
            }
        }
    }
}
