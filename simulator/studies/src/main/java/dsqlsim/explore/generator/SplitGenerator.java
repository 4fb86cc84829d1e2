package dsqlsim.explore.generator;

import dsqlsim.architecture.Topology;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Adds shard splits, partition splits and new replicas to a generated DSQL scenario. Each is timed so that one of its steps coincides
 * with the start or the end of a fault. The faults are either those of the scenario, or those of {@link SplitFaults}.
 */
public final class SplitGenerator {
    /** The share of DSQL scenarios that grow. */
    static final double SHARE = 0.35;

    /** The share of those in which the controller splits at the slightest load. */
    private static final double EAGER_SHARE = 0.25;

    public static final List<String> ACTIONS = List.of("split", "add-replica");

    private static final int FIRST_MS = 1_500;
    private static final int OPERATIONS_MAX = 5;

    /** The interval at which a control plane asks new replicas for their progress. A map is published just after such a request. */
    private static final int POLL_MS = 100;

    private final Draft draft;
    private final Topology topology;
    private final Budget budget;
    private final int lastMs;
    private int restoreMs;
    private int catchUpMs;

    /** One split or new replica. {@code created} is the shard or partition that gets new nodes. */
    record Growth(GrowthKind kind, int source, int created, String zone) {}

    enum GrowthKind {
        SHARD,
        PARTITION,
        REPLICA
    }

    /** All faults that heal have healed at {@code lastMs}. */
    SplitGenerator(Draft draft, Topology topology, Budget budget, int lastMs) {
        this.draft = draft;
        this.topology = topology;
        this.budget = budget;
        this.lastMs = lastMs;
    }

    void add(KeyedRandom random, Bias bias) {
        timings(random.of("timings"));
        boolean eager = random.chance("eager", EAGER_SHARE);
        if (eager) {
            eagerController(random.of("controller"));
            if (random.chance("no orders", 0.6)) {
                return;
            }
        }
        List<Growth> growths = growths(random.of("growths"), eager ? 1 : topology.partitions());
        // These biases are about one long fault, or about faults of minutes.
        boolean aimed = bias != Bias.MINUTES && !bias.outlastsFailover() && random.chance("aimed", 0.5);
        if (aimed && budget == Budget.SURVIVABLE) {
            draft.list("faults").clear(); // Together with the aimed faults they would exceed the budget.
        }
        List<Long> timesUs = aimed ? withOwnFaults(random, growths) : atExistingFaults(random, growths);
        long previousUs = 0;
        for (int i = 0; i < growths.size(); i++) {
            previousUs = Math.max(previousUs, timesUs.get(i)); // An operation may name what an earlier one creates.
            draft.list("operations").add(operation(growths.get(i), previousUs));
        }
    }

    /** Orders splits at an interval. Each splits one of the first shards or partitions, or one that an earlier order created. */
    void repeat(KeyedRandom random, GrowthKind kind, int firstMs, int everyMs, int count) {
        timings(random.of("timings"));
        int initial = kind == GrowthKind.SHARD ? topology.shards() : topology.partitions();
        for (int i = 0; i < count; i++) {
            Growth growth =
                    new Growth(kind, random.of("order", i).between("source", 0, initial + i - 1), initial + i, "");
            draft.list("operations").add(operation(growth, 1_000L * (firstMs + (long) i * everyMs)));
        }
    }

    /** Aims faults at the splits and new replicas that a user's scenario orders at fixed times. Returns false if it has none. */
    boolean aimAtOrdersOf(Scenario base, KeyedRandom random) {
        Settings settings = base.settings();
        restoreMs = (int) (settings.distribution("storage.split-restore-time").median() / 1_000_000);
        long snapshotAgeMs = settings.nanos("storage.split-snapshot-age") / 1_000_000;
        SplitFaults faults = new SplitFaults(random.of("faults"), draft, topology, budget, lastMs);
        int shards = topology.shards();
        int partitions = topology.partitions();
        int aimed = 0;
        for (ScheduledOrder each : base.around().operations()) {
            Map<String, String> parameters = each.order().parameters();
            if (!isGrowth(each)) {
                continue;
            }
            int source = Integer.parseInt(parameters.getOrDefault("shard", parameters.get("partition")));
            Growth growth = parameters.containsKey("shard")
                    ? new Growth(GrowthKind.SHARD, source, shards++, "")
                    : parameters.containsKey("zone")
                            ? new Growth(GrowthKind.REPLICA, source, source, parameters.get("zone"))
                            : new Growth(GrowthKind.PARTITION, source, partitions++, "");
            long atMs = each.atNanos() / 1_000_000;
            if (each.after() == null && atMs < lastMs && aimed < OPERATIONS_MAX) {
                catchUpMs = (int) (Math.min(snapshotAgeMs, atMs) / settings.number("journal.catch-up-rate"));
                KeyedRandom one = random.of("order", aimed++);
                faults.aim(one, growth, (int) (atMs + stepUs(one, growth) / 1_000));
            }
        }
        return aimed > 0;
    }

    /** Returns true if an operation splits a shard or a partition, or adds a replica. */
    public static boolean isGrowth(ScheduledOrder operation) {
        return ACTIONS.contains(operation.order().action());
    }

    /** Makes a storage split short enough to end within the run. */
    private void timings(KeyedRandom random) {
        Map<String, Object> settings = draft.block("settings");
        restoreMs = random.pick("restore", List.of(0, 50, 250, 600));
        int snapshotAgeMs = random.pick("snapshot", List.of(0, 200, 1_000));
        settings.put("storage.split-restore-time", restoreMs + "ms");
        settings.put("storage.split-snapshot-age", snapshotAgeMs + "ms");
        String rate = (String) settings.getOrDefault("journal.catch-up-rate", "x5");
        catchUpMs = rate.startsWith("x") ? (int) (snapshotAgeMs / Double.parseDouble(rate.substring(1))) : 0;
    }

    /**
     * Makes the cluster a new one that grows to a few partitions under the generated load. Its shards grow too if it has only one,
     * because the workloads and faults of other scenarios name further shards.
     */
    private void eagerController(KeyedRandom random) {
        Map<String, Object> settings = draft.block("settings");
        draft.block("topology").put("cluster", "new");
        draft.block("topology").put("partitions", "auto");
        settings.put("storage.capacity", "1");
        settings.remove("storage.read-time");
        if (topology.shards() == 1) {
            draft.block("topology").put("shards", "auto");
            settings.put("adjudicator.capacity", "1");
            settings.put("adjudicator.check-time", "1ms");
        }
        settings.put("scaling.threshold", random.pick("threshold", "0.7%", "1.1%"));
        settings.put("scaling.interval", random.pick("interval", "200ms", "400ms"));
        settings.put("scaling.sustain", random.pick("sustain", "400ms", "800ms", "1500ms"));
        settings.put("scaling.hot-share", random.pick("hot share", "30%", "80%"));
    }

    private List<Growth> growths(KeyedRandom random, int initialPartitions) {
        List<GrowthKind> kinds = random.pick(
                "kinds",
                List.of(
                        List.of(GrowthKind.SHARD),
                        List.of(GrowthKind.PARTITION, GrowthKind.PARTITION, GrowthKind.REPLICA),
                        List.of(GrowthKind.SHARD, GrowthKind.SHARD, GrowthKind.PARTITION, GrowthKind.REPLICA)));
        Geography places = topology.places();
        int shards = topology.shards();
        int partitions = initialPartitions;
        List<Growth> growths = new ArrayList<>();
        for (int i = random.spread("count", 1, OPERATIONS_MAX); i > 0; i--) {
            KeyedRandom one = random.of("growth", i);
            GrowthKind kind = one.pick("kind", kinds);
            int source = one.between("source", 0, (kind == GrowthKind.SHARD ? shards : partitions) - 1);
            int created = switch (kind) {
                case SHARD -> shards++;
                case PARTITION -> partitions++;
                case REPLICA -> source;
            };
            String zone = one.pick("zone", places.zoneNames(one.pick("region", places.fullRegionNames())));
            growths.add(new Growth(kind, source, created, zone));
        }
        return growths;
    }

    /** Returns the time of each order, in microseconds, and adds faults that begin or end at one of its steps. */
    private List<Long> withOwnFaults(KeyedRandom random, List<Growth> growths) {
        SplitFaults faults = new SplitFaults(random.of("faults"), draft, topology, budget, lastMs);
        List<Integer> moments = new ArrayList<>();
        for (int i = 0; i < growths.size(); i++) {
            moments.add(random.of("moment", i).between("at", FIRST_MS + 200, Math.max(FIRST_MS + 200, lastMs - 300)));
        }
        moments.sort(Comparator.naturalOrder());
        List<Long> timesUs = new ArrayList<>();
        for (int i = 0; i < growths.size(); i++) {
            KeyedRandom one = random.of("order", i);
            long orderUs = moments.get(i) * 1_000L - stepUs(one, growths.get(i));
            timesUs.add(orderUs);
            if (growths.get(i).kind == GrowthKind.PARTITION && one.chance("stale maps", 0.5)) {
                faults.delayMaps(one.of("stale maps"), (int) (orderUs / 1_000) + publishMs());
            }
            faults.aim(one, growths.get(i), moments.get(i));
        }
        return timesUs;
    }

    /** Returns the time of each order, in microseconds. A step meets a fault's start or end, or the election or eviction after it. */
    private List<Long> atExistingFaults(KeyedRandom random, List<Growth> growths) {
        List<Long> changes = new ArrayList<>();
        for (Map<String, Object> fault : draft.list("faults")) {
            long at = Draft.millis((String) fault.get("at"));
            changes.add(at);
            if (fault.get("for") instanceof String lasts) {
                changes.add(at + Draft.millis(lasts));
            }
        }
        List<Long> moments = new ArrayList<>();
        for (int i = 0; i < growths.size(); i++) {
            KeyedRandom one = random.of("moment", i);
            long moment = changes.isEmpty() ? one.between("at", FIRST_MS, lastMs) : one.pick("change", changes);
            if (one.chance("aftermath", 0.4)) {
                moment += one.spread("later", 10, topology.multiRegion() ? 2_500 : 400);
            }
            moments.add(Math.min(lastMs, Math.max(FIRST_MS, moment)));
        }
        moments.sort(Comparator.naturalOrder());
        List<Long> timesUs = new ArrayList<>();
        for (int i = 0; i < growths.size(); i++) {
            timesUs.add(moments.get(i) * 1_000 - stepUs(random.of("order", i), growths.get(i)));
        }
        return timesUs;
    }

    /** The time from an order to a random one of its steps, in microseconds. */
    private long stepUs(KeyedRandom random, Growth growth) {
        if (growth.kind == GrowthKind.SHARD) {
            int wholeUs = topology.multiRegion() ? 400_000 : 40_000;
            return random.chance("early", 0.3) ? random.spread("step", 1, wholeUs) : random.between("step", 0, wholeUs);
        }
        int publishMs = publishMs();
        return switch (random.pick("step", "order", "restore", "catch-up", "publish", "publish")) {
            case "order" -> random.spread("within", 1, 1_000);
            case "restore" -> 1_000L * random.between("within", 0, restoreMs);
            case "catch-up" -> 1_000L * random.between("within", restoreMs, publishMs);
            default -> 1_000L * publishMs + random.spread("within", 50, 3_000);
        };
    }

    /** The time from the order of a storage change to its publication, if no fault delays it. */
    private int publishMs() {
        return ((restoreMs + catchUpMs) / POLL_MS + 1) * POLL_MS;
    }

    private static Map<String, Object> operation(Growth growth, long atUs) {
        String at = atUs + "us";
        return switch (growth.kind) {
            case SHARD -> Draft.entries("at", at, "split", Draft.entries("shard", growth.source));
            case PARTITION -> Draft.entries("at", at, "split", Draft.entries("partition", growth.source));
            case REPLICA ->
                Draft.entries("at", at, "add-replica", Draft.entries("partition", growth.source, "zone", growth.zone));
        };
    }
}
