package dsqlsim.explore.generator;

import java.util.ArrayList;
import java.util.List;

/**
 * Generates a DSQL cluster with default timers, clients in every zone, and one steady or repeating fault of one part or link. The fault
 * outlasts its {@link JudgedPeriod}, and the run then continues for as long as {@code explore} allows for a recovery.
 */
public final class LastingFault {
    private static final long MILLISECOND = 1_000_000L;
    private static final int FAULT_MILLIS = 5_000;
    private static final int CLIENT_TIMEOUT_MILLIS = 2_000;

    /** The period in which the clients of {@link #withMildFaults} are judged. */
    public static final JudgedPeriod STEADY_PERIOD = JudgedPeriod.of(FAULT_MILLIS * MILLISECOND, 0, 0);

    private static final List<List<String>> REGIONS = List.of(
            List.of("us-east-1", "us-east-2", "us-west-2"),
            List.of("us-west-2", "us-east-1", "us-east-2"),
            List.of("eu-west-1", "eu-west-2", "eu-west-3"),
            List.of("ap-northeast-1", "ap-northeast-2", "ap-northeast-3"));

    /** The clients of one of these regions may go unserved: a faulty region, or either end of a link between regions. */
    public final List<String> excusable = new ArrayList<>();

    public final String text;

    private final long seed;
    private final KeyedRandom random;
    private final List<String> regions;
    private final int peers;
    private final int shards;

    public LastingFault(long seed) {
        this.seed = seed;
        random = new KeyedRandom(seed).of("lasting fault");
        regions = random.pick("regions", REGIONS);
        peers = 1 + (int) (seed % 3);
        shards = random.between("shards", 1, 4);
        if (random.chance("crash loop", 0.2)) {
            String action = random.chance("one role", 0.7) ? stopRole() : stop();
            text = repeating(random.spread("every", 1_000, 20_000), action);
        } else if (random.chance("repeats", 0.3)) {
            // A fault that repeats after more than one stable time would be a new fault.
            text = repeating(random.spread("every", 1_000, 60_000), action());
        } else {
            long endMillis = lastTimeoutMillis(STEADY_PERIOD);
            text = withRecovery(endMillis, "for: %dms, %s".formatted(endMillis - FAULT_MILLIS, action()));
        }
    }

    private String repeating(int everyMillis, String action) {
        // An episode just below the timeout makes requests late, but does not make their clients leave.
        int forMillis = everyMillis > 2_500 && everyMillis <= 20_000 && random.chance("below the timeout", 0.3)
                ? random.between("for", 1_500, CLIENT_TIMEOUT_MILLIS)
                : everyMillis * random.between("duty", 5, 90) / 100;
        JudgedPeriod period =
                JudgedPeriod.of(FAULT_MILLIS * MILLISECOND, forMillis * MILLISECOND, everyMillis * MILLISECOND);
        long repeats = (lastTimeoutMillis(period) - FAULT_MILLIS) / everyMillis;
        return withRecovery(
                Math.max(lastTimeoutMillis(period), FAULT_MILLIS + repeats * everyMillis + forMillis),
                "for: %dms, every: %dms, count: %d, %s".formatted(forMillis, everyMillis, 1 + repeats, action));
    }

    /** Returns the time at which the last request of a period times out. */
    private static long lastTimeoutMillis(JudgedPeriod period) {
        return period.toNanos() / MILLISECOND + CLIENT_TIMEOUT_MILLIS;
    }

    private String withRecovery(long endMillis, String fault) {
        int recoveryMillis = RunLength.comeBackMs(peers > 1, false) + RunLength.servedMs(peers > 1, false);
        return scenario(endMillis + recoveryMillis, List.of(fault));
    }

    private String scenario(long durationMillis, List<String> faults) {
        StringBuilder scenario = new StringBuilder("""
                dsqlsim: 1
                seed: %d
                duration: %dms
                topology: {architecture: dsql-%s-region, regions: %s%s, shards: %d, partitions: %d}
                workload:
                %sfaults:
                """.formatted(
                        seed,
                        durationMillis,
                        peers == 1 ? "single" : "multi",
                        regions.subList(0, peers),
                        peers == 2 ? ", witness: " + regions.get(2) : "",
                        shards,
                        random.between("partitions", 1, 2),
                        workloads()));
        faults.forEach(each -> scenario.append("  - {at: %dms, %s}\n".formatted(FAULT_MILLIS, each)));
        return scenario.toString();
    }

    /** Returns the same cluster with mild faults instead: short drops, a little loss, added delay, or several crashes. */
    public String withMildFaults() {
        KeyedRandom mild = random.of("mild");
        List<String> actions = switch (mild.pick("kind", "drops", "loss", "delay", "crashes")) {
            case "drops" -> List.of(drops(mild));
            case "loss" -> List.of("impair: {%s, loss: %d%%}".formatted(mildLinks(mild), mild.between("loss", 1, 5)));
            case "delay" ->
                List.of("impair: {%s, delay: %dms}".formatted(mildLinks(mild), mild.spread("delay", 5, 250)));
            default -> crashes(mild);
        };
        return scenario(lastTimeoutMillis(STEADY_PERIOD), actions);
    }

    private String drops(KeyedRandom mild) {
        int everySeconds = mild.spread("every", 3, 60);
        return "for: %dms, every: %ds, count: %d, partition: {%s, direction: %s}"
                .formatted(
                        mild.between("for", 100, 1_500),
                        everySeconds,
                        1 + (STEADY_PERIOD.toNanos() / MILLISECOND - FAULT_MILLIS) / (everySeconds * 1_000L),
                        mildLinks(mild),
                        mild.pick("way", "both", "inbound", "outbound"));
    }

    /** Favours the links of a region, because an eviction does the most harm. */
    private String mildLinks(KeyedRandom mild) {
        if (peers > 1 && mild.chance("regional", 0.6)) {
            return mild.pick("links", "isolate: [%s]", "between: [[%s], [%s]]")
                    .formatted(peer(mild), otherRegion(peer(mild)));
        }
        return mild.chance("uniform", 0.3) ? "between: [%1$s, %1$s]".formatted(regions.subList(0, peers)) : links();
    }

    private List<String> crashes(KeyedRandom mild) {
        List<String> actions = new ArrayList<>();
        if (mild.chance("zone outage", 0.4)) {
            actions.add("zone-outage: " + zone(mild));
        }
        for (int i = mild.between("crashes", 2, 6); i > 0; i--) {
            KeyedRandom crash = mild.of("crash", i);
            actions.add("crash: {role: %s, zone: %s, pick: 0}"
                    .formatted(
                            crash.pick(
                                    "role", "query-processor", "query-processor", "adjudicator", "storage", "crossbar"),
                            peer(mild) + crash.pick("zone", "a", "b", "c")));
        }
        return actions;
    }

    private String workloads() {
        String clients = "arrivals: 6/s, timeout: %dms, transactions: %s"
                .formatted(CLIENT_TIMEOUT_MILLIS, "[{name: order, reads: 2, writes: 2}, {name: lookup, reads: 2}]");
        StringBuilder workloads = new StringBuilder();
        for (String region : regions.subList(0, peers)) {
            for (String zone : List.of(region + "a", region + "b", region + "c")) {
                workloads.append("  - {name: %s, region: %s, zone: %s, %s}\n".formatted(zone, region, zone, clients));
            }
        }
        return workloads.toString();
    }

    private String action() {
        String kind = random.pick("kind", "stop", "cut", "cut", "loss", "loss", "delay", "delay", "slow", "clock");
        return switch (kind) {
            case "stop" -> stop();
            case "cut" ->
                "partition: {%s, direction: %s}".formatted(links(), random.pick("way", "both", "inbound", "outbound"));
            case "loss" -> "impair: {%s, loss: %d%%%s}".formatted(links(), random.spread("loss", 1, 90), flows());
            case "delay" -> "impair: {%s, delay: %dms%s}".formatted(links(), random.spread("delay", 2, 3_000), flows());
            case "slow" ->
                random.chance("disk", 0.2)
                        ? "disk: {%s, %s}"
                                .formatted(node(random, "journal"), random.pick("how", "stall: true", "slow: x500"))
                        : "slow: {%s, factor: x%d}".formatted(nodes(), random.spread("factor", 2, 100_000));
            default -> "clock: {%s, %s}".formatted(nodes(), clock());
        };
    }

    private String stop() {
        return switch (scope("node", "node", "zone", "region")) {
            case "node" -> "%s: {%s}".formatted(random.pick("stop", "crash", "pause"), node(random));
            case "zone" ->
                random.pick("stop", "zone-outage: %s", "pause: {zone: %s}", "crash: {zone: %s}")
                        .formatted(zone(random));
            default ->
                random.pick(
                                "stop",
                                "region-outage: %s",
                                "pause: {region: %s}",
                                "crash: {region: %s}",
                                "crash: {role: adjudicator, region: %s}")
                        .formatted(faultyRegion(random));
        };
    }

    /** Stops all nodes of one role in a zone or a region, as a bad deployment does. */
    private String stopRole() {
        String role = random.chance("adjudicators", 0.5)
                ? "adjudicator"
                : random.pick("role", "query-processor", "journal", "crossbar", "storage");
        boolean zonal = peers == 1 || (!role.equals("journal") && random.chance("zonal", 0.25));
        if (!zonal) {
            excusable.add(peer(random));
        }
        return "%s: {role: %s, %s}"
                .formatted(
                        random.pick("stop", "crash", "crash", "pause"),
                        role,
                        zonal ? "zone: " + zone(random) : "region: " + peer(random));
    }

    private String flows() {
        return random.chance("some flows", 0.15) ? ", share: " + random.between("flows", 20, 90) + "%" : "";
    }

    private String clock() {
        String sign = random.pick("sign", "-", "");
        return random.chance("honest", 0.25)
                ? random.pick("state", "lose-sync: true", "disrupt: true")
                : "lie: " + sign + random.spread("lie", 5, 600_000) + "ms";
    }

    private String links() {
        KeyedRandom other = random.of("other end");
        return switch (scope("node", "zone", "zones", "nodes", "region", "regions", "zone and region")) {
            case "node" -> "isolate: [{%s}]".formatted(node(random));
            case "zone" -> "isolate: [%s]".formatted(zone(random));
            case "zones" ->
                "between: [[%s], [%s]]".formatted(zone(random), zone(random, 1 + other.between("step", 0, 1)));
            case "nodes" ->
                "between: [[{%s}], [{%s}]]"
                        .formatted(
                                node(random, "adjudicator"),
                                node(other, other.pick("role", "query-processor", "journal")));
            case "region" -> "isolate: [%s]".formatted(faultyRegion(random));
            case "regions" ->
                "between: [[%s], [%s]]".formatted(faultyRegion(random), otherRegion(faultyRegion(random)));
            default -> "between: [[%s], [%s]]".formatted(zone(random), otherRegion(peer(random)));
        };
    }

    private String nodes() {
        return switch (scope("node", "node", "zone", "region")) {
            case "node" -> node(random);
            case "zone" -> "zone: " + zone(random);
            default -> random.pick("role", "", "role: adjudicator, ") + "region: " + faultyRegion(random);
        };
    }

    private String scope(String... scopes) {
        return random.pick(
                "scope",
                List.of(scopes).stream()
                        .filter(each -> peers > 1 || !each.contains("region"))
                        .toList());
    }

    private String node(KeyedRandom of) {
        return node(
                of,
                of.pick(
                        "role",
                        "adjudicator",
                        "adjudicator",
                        "adjudicator",
                        "query-processor",
                        "journal",
                        "crossbar",
                        "storage",
                        "control-plane"));
    }

    private String node(KeyedRandom of, String role) {
        boolean regional = role.equals("control-plane") || (role.equals("journal") && peers > 1);
        String which = switch (role) {
            case "adjudicator", "journal" -> ", shard: " + of.between("shard", 0, shards - 1) / 2;
            case "query-processor", "storage" -> ", pick: 0";
            default -> "";
        };
        return "role: " + role + which + (regional ? ", region: " + peer(of) : ", zone: " + zone(of));
    }

    private String peer(KeyedRandom of) {
        return regions.get(of.between("peer", 0, peers - 1));
    }

    private String faultyRegion(KeyedRandom of) {
        String region = of.pick("region", regions);
        excusable.add(region);
        return region;
    }

    private String otherRegion(String region) {
        String other = regions.get((regions.indexOf(region) + random.between("other region", 1, 2)) % regions.size());
        if (!excusable.isEmpty()) {
            excusable.add(other);
        }
        if (peers == 2 && excusable.contains(regions.get(2))) {
            excusable.clear(); // A link to the witness excuses neither peer.
        }
        return other;
    }

    private String zone(KeyedRandom of) {
        return zone(of, 0);
    }

    /** The first zone has a leader most often, so half of the faults go there. */
    private String zone(KeyedRandom of, int step) {
        return peer(of) + "abc".charAt((Math.max(0, of.between("zone", -1, 2)) + step) % 3);
    }
}
