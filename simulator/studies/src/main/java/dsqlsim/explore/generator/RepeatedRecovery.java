package dsqlsim.explore.generator;

import dsqlsim.architecture.Topology;
import dsqlsim.explore.generator.SplitGenerator.GrowthKind;
import dsqlsim.fault.Roles;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One recovery mechanism that runs two or three times, and has time to complete in between. A defect can leave state behind that only
 * the next recovery meets. The rounds are repetitions of a single survivable fault, so liveness is checked in each with any budget.
 */
final class RepeatedRecovery {
    private static final int FIRST_MS = 1_500;

    /** A fault outlasts the time for its failover by this much, in which clients must be served. */
    private static final int SERVED_MS = 1_500;

    /** A region that was down for a whole round needs about this much longer to catch up and to be readmitted. */
    private static final int READMISSION_MS = 4_500;

    private static final int DISK_LOSS_MS = 10;

    private enum Mechanism {
        ELECTION,
        /** The loss of a whole failure domain. A region is evicted and readmitted, and the storage of a zone is rebuilt. */
        DOMAIN_LOSS,
        REBUILD,
        SPLIT
    }

    private final KeyedRandom random;
    private final Topology topology;
    private final Mechanism mechanism;
    private final int rounds;
    private final int lastsMs;
    private final int readmissionMs;
    private final int everyMs;

    RepeatedRecovery(KeyedRandom random, Topology topology) {
        this.random = random;
        this.topology = topology;
        mechanism = topology.multiRegion() && random.chance("eviction", 0.35)
                ? Mechanism.DOMAIN_LOSS
                : random.pick("mechanism", List.of(Mechanism.values()));
        rounds = random.chance("third round", 0.2) ? 3 : 2;
        int comeBackMs = RunLength.comeBackMs(topology.multiRegion(), false);
        lastsMs = switch (mechanism) {
            case ELECTION, DOMAIN_LOSS -> comeBackMs + SERVED_MS;
            case REBUILD -> DISK_LOSS_MS;
            case SPLIT -> 0;
        };
        readmissionMs = mechanism == Mechanism.DOMAIN_LOSS && topology.multiRegion() ? READMISSION_MS : 0;
        everyMs = lastsMs + comeBackMs + readmissionMs + random.between("pause", 0, 1_000);
    }

    /** Returns true for every tenth scenario. The first ones, which short searches rely on, have other biases. */
    static boolean isDue(int number) {
        return number % 10 == 8;
    }

    RunLength length() {
        return RunLength.after(FIRST_MS + (rounds - 1) * everyMs + lastsMs + readmissionMs, topology.multiRegion());
    }

    List<Map<String, Object>> faults() {
        Geography places = topology.places();
        String region = random.pick("region", places.fullRegionNames());
        String zone = random.pick("zone", places.zoneNames(region));
        List<Map<String, Object>> faults = new ArrayList<>();
        switch (mechanism) {
            case ELECTION -> {
                int shard = random.between("shard", -1, topology.shards() - 1);
                Object leaders = Draft.nodes(places, Roles.ADJUDICATOR_LEADER, null, shard);
                faults.add(repeated(random.pick("how", "crash", "pause"), leaders));
            }
            case DOMAIN_LOSS -> {
                String domain = topology.multiRegion() ? region : zone;
                faults.add(
                        random.chance("isolated", 0.5)
                                ? repeated("partition", Draft.entries("isolate", List.of(domain)))
                                : repeated(topology.multiRegion() ? "region-outage" : "zone-outage", domain));
            }
            case REBUILD -> {
                String role = random.pick("role", "storage", "journal");
                boolean perRegion = role.equals("journal") && topology.multiRegion();
                Map<String, Object> disks = Draft.nodes(places, role, perRegion ? region : zone, -1);
                disks.put("lose", "true");
                faults.add(repeated("disk", disks));
            }
            case SPLIT -> {}
        }
        return faults;
    }

    /** Adds the orders of repeated splits. Returns false if another mechanism repeats. */
    boolean addSplits(SplitGenerator splits) {
        if (mechanism != Mechanism.SPLIT) {
            return false;
        }
        GrowthKind kind = random.pick("kind", List.of(GrowthKind.SHARD, GrowthKind.PARTITION));
        splits.repeat(random.of("splits"), kind, FIRST_MS, everyMs, rounds);
        return true;
    }

    private Map<String, Object> repeated(String kind, Object what) {
        Map<String, Object> fault = Draft.entries("id", "f1", "at", FIRST_MS + "ms", "for", lastsMs + "ms");
        fault.putAll(Draft.entries("every", everyMs + "ms", "count", String.valueOf(rounds), kind, what));
        return fault;
    }
}
