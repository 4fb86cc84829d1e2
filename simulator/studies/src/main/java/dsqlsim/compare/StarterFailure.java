package dsqlsim.compare;

import dsqlsim.yaml.YamlMap;
import java.util.List;
import java.util.Locale;

/** The failures that a starter scenario can have. A place that fails is in the region of the clients. */
public enum StarterFailure {
    ZONE("it loses a zone, but the application survives"),
    REGION("it loses a region, but the application survives"),
    PARTITION("its network is partitioned, but the application's is not"),
    LEADER("a leader crashes"),
    CLOCK("clocks lose synchronization"),
    HOT_ROW("one row becomes hot");

    /** The failure as a clause of the scenario's question. */
    final String clause;

    StarterFailure(String clause) {
        this.clause = clause;
    }

    /** Returns the name by which the web UI's form selects this failure. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the entry of {@code faults}, with a comment. */
    YamlMap fault(List<String> regions) {
        String region = regions.getFirst();
        String zone = region + "a";
        YamlMap fault = new YamlMap().flow().put("at", "20s");
        switch (this) {
            case ZONE -> fault.put("zone-outage", zone).note("permanent; 'for: 30s' would end it");
            case REGION ->
                fault.put("region-outage", region).note("permanent; a lost zone is 'zone-outage: " + zone + "'");
            case PARTITION -> {
                fault.map("partition").put("isolate", List.of(regions.size() == 1 ? zone : region));
                fault.note("permanent; its nodes run, but reach no others");
            }
            case LEADER -> {
                fault.map("crash").put("role", "adjudicator-leader").put("shard", 0);
                fault.note("a standby must take over");
            }
            case CLOCK -> {
                fault.put("for", "20s").map("clock").put("zone", zone).put("lose-sync", true);
                fault.note("their error bounds grow");
            }
            case HOT_ROW -> {
                fault.put("for", "20s").map("hot-keys").put("share", "50%").put("keys", 1);
                fault.note("half of all accesses go to one row");
            }
        }
        return fault;
    }

    /** Returns the types of disruption that get an objective: zone, region, and that of this failure. */
    List<String> objectives() {
        return switch (this) {
            case ZONE, REGION, PARTITION -> List.of("zone", "region");
            case LEADER, CLOCK -> List.of("infrastructure", "zone", "region");
            case HOT_ROW -> List.of("application", "zone", "region");
        };
    }
}
