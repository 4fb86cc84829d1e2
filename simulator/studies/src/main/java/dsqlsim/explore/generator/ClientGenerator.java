package dsqlsim.explore.generator;

import java.util.List;
import java.util.Map;

/** Gives the workloads of a generated scenario the behaviour of real clients: library presets, retry rules, pool policies and autocommit. */
final class ClientGenerator {
    /** Fraction of the generated scenarios that have such clients. */
    static final double SHARE = 0.25;

    /** Fraction of the generated scenarios that have clients in a region without an endpoint. */
    static final double REMOTE_SHARE = 0.1;

    /** No generated cluster has a peer in these regions. */
    private static final List<String> REMOTE_REGIONS = List.of("ca-central-1", "eu-central-1");

    private static final String POOL_LIBRARY = "hikaricp";
    private static final List<String> CONNECTORS = List.of(
            "dsql-jdbc",
            "dsql-jdbc@1.5.0",
            "dsql-pgx",
            "dsql-npgsql",
            "dsql-ruby-pg",
            "dsql-php-pdo",
            "dsql-python",
            "dsql-node-postgres",
            "dsql-postgres-js",
            "dsql-sqlx",
            "pgx");

    private ClientGenerator() {}

    /** Changes a scenario whose workloads are complete. */
    static void addTo(Draft draft, KeyedRandom random) {
        List<Map<String, Object>> workloads = draft.list("workload");
        for (int i = 0; i < workloads.size(); i++) {
            Map<String, Object> workload = workloads.get(i);
            KeyedRandom own = random.of("workload", i);
            if (own.chance("preset", 0.4)) {
                preset(workload, own.of("preset"));
            } else if (workload.get("retry") instanceof Map<?, ?> retry) {
                retry(Draft.map(retry), own.of("retry"));
            }
            pool(Draft.map(workload.get("connections")), own.of("pool"));
            if (own.chance("autocommit", 0.4)) {
                autocommit(workload);
            }
            if (own.chance("no timeout", 0.3)) { // A timeout would end most waits before the pool's own limits do.
                workload.remove("timeout");
            }
        }
    }

    /** Moves the last workload to the witness, or to a region that the topology lacks. */
    static void moveAway(Draft draft, KeyedRandom random) {
        Object witness = draft.block("topology").get("witness");
        boolean inWitness = witness != null && random.chance("witness", 0.5);
        draft.list("workload").getLast().put("region", inWitness ? witness : random.pick("region", REMOTE_REGIONS));
    }

    /** Makes write skew likely in a serializable scenario: slow transactions read and write a few shared rows. */
    static void contend(Draft draft, KeyedRandom random) {
        int rows = random.between("rows", 10, 20);
        String work = "exponential(" + random.spread("work", 20, 100) + "ms)";
        for (Map<String, Object> workload : draft.list("workload")) {
            workload.put("keys", Draft.entries("space", rows));
            Draft.maps(workload.get("transactions"))
                    .set(0, Draft.entries("name", "t1", "reads", 3, "writes", 1, "statements", 3, "work", work));
        }
    }

    private static void preset(Map<String, Object> workload, KeyedRandom random) {
        String connector = random.pick("connector", CONNECTORS);
        workload.put(
                "client", random.pick("libraries", List.of(connector, POOL_LIBRARY, List.of(connector, POOL_LIBRARY))));
        workload.remove("retry");
        if (random.chance("own pool size", 0.5)) {
            Draft.map(workload.get("connections")).remove("pool");
        }
    }

    private static void retry(Map<String, Object> retry, KeyedRandom random) {
        perhaps(retry, random, "errors", "conflicts");
        if (random.chance("additive", 0.4)) {
            retry.put("jitter", "additive");
            perhaps(retry, random, "jitter-share", "0%", "100%");
        }
    }

    private static void pool(Map<String, Object> connections, KeyedRandom random) {
        perhaps(connections, random, "fill", "full");
        perhaps(connections, random, "on-read-only", "keep");
        perhaps(connections, random, "dead-after", "200ms", "2s", "20s", "tcp");
        perhaps(connections, random, "validation-timeout", "5ms", "250ms", "5s");
        perhaps(connections, random, "validate-after", "0s", "1s");
        perhaps(connections, random, "on-broken", "fail-once", "keep");
        perhaps(connections, random, "connect-backoff", "short", "long");
        perhaps(connections, random, "max-age", "1s", "4s");
        perhaps(connections, random, "idle-timeout", "300ms", "2s");
        perhaps(connections, random, "reuse", "lifo");
    }

    /** Autocommit applies only to a single statement without client work, so the first transaction becomes one. */
    private static void autocommit(Map<String, Object> workload) {
        workload.put("autocommit", "true");
        Map<String, Object> first = Draft.maps(workload.get("transactions")).get(0);
        if (!first.containsKey("steps")) {
            first.put("statements", 1);
            first.remove("work");
        }
    }

    private static void perhaps(Map<String, Object> block, KeyedRandom random, String key, String... values) {
        if (random.chance("set " + key, 0.35)) {
            block.put(key, random.pick(key, values));
        }
    }
}
