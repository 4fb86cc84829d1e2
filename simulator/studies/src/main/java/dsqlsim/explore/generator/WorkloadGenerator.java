package dsqlsim.explore.generator;

import dsqlsim.architecture.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Generates workloads with a low rate on few rows, so that their transactions conflict. */
final class WorkloadGenerator {
    private static final int RATE = 50;

    private WorkloadGenerator() {}

    /** The name of the workload that every drawn scenario has. */
    static final String FIRST = "w1";

    static List<Map<String, Object>> draw(KeyedRandom random, Topology topology, Bias bias) {
        int regions = topology.places().fullRegions();
        int count = topology.multiRegion()
                ? random.between("count", bias.outlastsFailover() ? 2 : 1, regions)
                : random.chance("second", 0.3) ? 2 : 1;
        Object keys = keys(random.of("keys"), topology, bias);
        List<Map<String, Object>> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String region = topology.places().regionName((i + random.between("first", 0, regions - 1)) % regions);
            all.add(one(
                    random.of("workload", i),
                    topology,
                    bias,
                    i == 0 ? FIRST : "w" + (i + 1),
                    region,
                    Math.max(1, rate(random, bias) / count),
                    keys));
        }
        return all;
    }

    /** A second; of those that are to leave journals alone for a while, few. */
    private static int rate(KeyedRandom random, Bias bias) {
        return switch (bias) {
            case RETENTION -> random.spread("rate", 8, RATE);
            case MINUTES -> 2;
            default -> RATE;
        };
    }

    private static Map<String, Object> one(
            KeyedRandom random, Topology topology, Bias bias, String name, String region, int rate, Object keys) {
        Map<String, Object> one = Draft.entries("name", name, "region", region);
        if (random.chance("closed", 0.2)) {
            one.put(
                    "clients",
                    Draft.entries(
                            "count", random.between("clients", 2, 6), "think", bias == Bias.MINUTES ? "4s" : "80ms"));
        } else {
            one.put("arrivals", rate + "/s");
        }
        List<Map<String, Object>> mix = new ArrayList<>();
        int kinds = random.between("kinds", 1, 3);
        for (int i = 0; i < kinds; i++) {
            mix.add(transaction(random.of("transaction", i), topology, bias, "t" + (i + 1)));
        }
        one.put("transactions", mix);
        one.put("keys", keys);
        one.put("retry", retry(random.of("retry")));
        one.put(
                "timeout",
                random.chance("patient", bias == Bias.OVERTAKING || bias == Bias.RESENDS ? 0.8 : 0.3)
                        ? null
                        : random.spread(
                                        "timeout",
                                        bias == Bias.MINUTES ? 2_000 : bias.outlastsFailover() ? 500 : 100,
                                        5_000)
                                + "ms");
        one.values().removeIf(each -> each == null);
        one.put("connections", Draft.entries("pool", random.spread("pool", 5, 60)));
        // Only clients that stay in their region notice a missing readmission.
        if (topology.multiRegion() && random.chance("failover", bias == Bias.REPEATS ? 0.2 : 0.5)) {
            List<String> others = new ArrayList<>(topology.places().fullRegionNames());
            others.remove(region);
            Collections.rotate(others, random.between("fails over first", 0, others.size() - 1));
            one.put("routing", Draft.entries("home", region, "failover", others));
        }
        return one;
    }

    /** Few rows, enough that each shard has some; where requests overtake each other, many, since most would conflict else. */
    private static Object keys(KeyedRandom random, Topology topology, Bias bias) {
        int most = bias == Bias.OVERTAKING ? 10_000 : bias == Bias.CLOCKS ? 40 : bias == Bias.VOTES ? 60 : 200;
        if (bias == Bias.RETENTION
                && random.chance("quiet", 0.5)) { // All rows but the first, and their shards, are seldom touched.
            return Draft.entries("space", 40, "distribution", "hotspot", "hot-share", "95%", "hot-keys", "1");
        }
        int space = random.spread("space", topology.shards() == 1 ? 10 : bias == Bias.VOTES ? 24 : 40, most);
        return random.chance("skewed", 0.3)
                ? Draft.entries("space", space, "distribution", "zipf", "skew", "0.9")
                : Draft.entries("space", space);
    }

    private static Map<String, Object> transaction(KeyedRandom random, Topology topology, Bias bias, String name) {
        int reads = random.between("reads", 0, bias == Bias.OVERTAKING ? 1 : 3);
        int writes = random.chance("read-only", 0.15) ? 0 : random.between("writes", 1, 3);
        writes = writes == 1 && bias.spreads() ? random.between("more", 1, 2) : writes;
        reads = Math.max(reads, writes == 0 ? 1 : 0);
        boolean spread = writes > 1 && topology.shards() > 1 && random.chance("spread", bias.spreads() ? 0.8 : 0.6);
        Map<String, Object> one = new LinkedHashMap<>(Draft.entries(
                "name",
                name,
                "reads",
                reads,
                "writes",
                writes,
                "statements",
                random.between("statements", 1, Math.min(3, reads + writes)),
                "blind",
                writes > 0 && random.chance("blind", 0.2) ? "true" : null,
                "for-update",
                reads > 0 && random.chance("for-update", 0.2) ? random.between("locked", 1, reads) : null,
                "work",
                random.chance("works", bias == Bias.RETENTION ? 0.6 : 0.3)
                        ? "exponential(" + random.spread("work", 1, bias == Bias.RETENTION ? 3_000 : 50) + "ms)"
                        : null,
                "shards",
                spread ? Math.min(writes, topology.shards()) : null));
        return one;
    }

    private static Object retry(KeyedRandom random) {
        if (random.chance("none", 0.2)) {
            return "none";
        }
        return Draft.entries(
                "attempts",
                random.between("attempts", 2, 8),
                "base",
                random.spread("base", 1, 50) + "ms",
                "cap",
                "1s",
                "jitter",
                random.pick("jitter", "none", "full", "equal", "decorrelated"),
                "unknown",
                random.chance("unknown", 0.3) ? "retry" : null);
    }
}
