package dsqlsim.explore.internal.generator;

import java.util.List;
import java.util.Map;

/** Gives the workloads of a generated scenario the behaviour of real clients: library presets, retry rules, pool policies and autocommit. */
final class ClientGenerator {
    /** Fraction of the generated scenarios that have such clients. */
    static final double SHARE = 0.25;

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
            "dsql-sqlx");

    private ClientGenerator() {}

    /** Changes a scenario whose workloads are complete. */
    static void addTo(Draft draft, KeyedRandom dice) {
        List<Map<String, Object>> workloads = draft.list("workload");
        for (int i = 0; i < workloads.size(); i++) {
            Map<String, Object> workload = workloads.get(i);
            KeyedRandom own = dice.of("workload", i);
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

    /** Makes write skew likely in a serializable scenario: slow transactions read and write a few shared rows. */
    static void contend(Draft draft, KeyedRandom dice) {
        int rows = dice.between("rows", 10, 20);
        String work = "exponential(" + dice.spread("work", 20, 100) + "ms)";
        for (Map<String, Object> workload : draft.list("workload")) {
            workload.put("keys", Draft.entries("space", rows));
            Draft.maps(workload.get("transactions"))
                    .set(0, Draft.entries("name", "t1", "reads", 3, "writes", 1, "statements", 3, "work", work));
        }
    }

    private static void preset(Map<String, Object> workload, KeyedRandom dice) {
        String connector = dice.pick("connector", CONNECTORS);
        workload.put(
                "client", dice.pick("libraries", List.of(connector, POOL_LIBRARY, List.of(connector, POOL_LIBRARY))));
        workload.remove("retry");
        if (dice.chance("own pool size", 0.5)) {
            Draft.map(workload.get("connections")).remove("pool");
        }
    }

    private static void retry(Map<String, Object> retry, KeyedRandom dice) {
        perhaps(retry, dice, "errors", "conflicts");
        if (dice.chance("additive", 0.4)) {
            retry.put("jitter", "additive");
            perhaps(retry, dice, "jitter-share", "0%", "100%");
        }
    }

    private static void pool(Map<String, Object> connections, KeyedRandom dice) {
        perhaps(connections, dice, "fill", "full");
        perhaps(connections, dice, "on-read-only", "keep");
        perhaps(connections, dice, "dead-after", "200ms", "2s", "20s", "tcp");
        perhaps(connections, dice, "validation-timeout", "5ms", "250ms", "5s");
        perhaps(connections, dice, "max-age", "1s", "4s");
        perhaps(connections, dice, "idle-timeout", "300ms", "2s");
        perhaps(connections, dice, "reuse", "lifo");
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

    private static void perhaps(Map<String, Object> block, KeyedRandom dice, String key, String... values) {
        if (dice.chance("set " + key, 0.35)) {
            block.put(key, dice.pick(key, values));
        }
    }
}
