package dsqlsim.measure;

import java.util.List;
import java.util.SplittableRandom;

/** A short, light scenario with a fault {@code first}, and a second fault that is later or harmless. */
final class GeneratedOutage {
    static final int FIRST_AT = 15;

    private static final List<String> ARCHITECTURES = List.of(
            "dsql-single-region",
            "dsql-multi-region",
            "aurora-multi-az",
            "aurora-global",
            "self-managed",
            "active-active-lww");

    /** True if the objectives state a latency limit, as the oracle's definition does. */
    final boolean strict;

    private final SplittableRandom random;
    private final String architecture;
    private final boolean twoRegions;
    private final String withoutFaults;
    private final String first;
    private final String second;

    GeneratedOutage(int seed) {
        random = new SplittableRandom(seed);
        architecture = ARCHITECTURES.get(seed % ARCHITECTURES.size());
        twoRegions = List.of("dsql-multi-region", "aurora-global", "active-active-lww")
                .contains(architecture);
        strict = random.nextInt(4) > 0;
        String objective = "{rto: " + pick("5s", "15s", "30s") + ", rpo: 0s" + (strict ? ", within: 1s}" : "}");
        withoutFaults = """
                dsqlsim: 1
                duration: 75s
                warmup: 1s
                seed: %d
                topology: {architecture: %s, regions: [%s], shards: 1, partitions: %s}
                settings: {adjudicator.promise-interval: 200ms, membership.stable-time: 10s, aurora-global.failover-time: 10s}
                workload:
                  - %s
                objectives: {application: %s, infrastructure: %<s, zone: %<s, region: %<s}
                faults:
                """.formatted(
                        seed,
                        architecture,
                        twoRegions ? "us-east-1, us-east-2" : "us-east-1",
                        pick("1", "2"),
                        workload(),
                        objective);
        first = fault("first", FIRST_AT * 1000);
        second = random.nextInt(4) == 0
                ? "  - {id: second, at: %ds, for: %ds, load: {workload: orders, factor: x1}}\n"
                        .formatted(FIRST_AT + random.nextInt(20), 1 + random.nextInt(30))
                : fault("second", FIRST_AT * 1000 + 200 + random.nextInt(30_000));
    }

    String withFirstFault() {
        return withoutFaults + first;
    }

    String withBothFaults() {
        return withoutFaults + first + second;
    }

    private String workload() {
        return "{name: orders, arrivals: %d/s, transactions: {reads: 1, writes: 1}%s%s%s%s}"
                .formatted(
                        4 + random.nextInt(6),
                        pick("", ", timeout: 2s", ", timeout: 2s"),
                        pick("", ", retry: none", ", retry: none", ", client: hikaricp"),
                        pick("", "", "", ", keys: {space: 3}"),
                        twoRegions ? pick("", ", routing: {failover: [us-east-2]}") : "");
    }

    private String fault(String id, int atMillis) {
        String role = architecture.startsWith("dsql")
                ? pick("adjudicator-leader", "storage", "query-processor, zone: us-east-1a")
                : architecture.startsWith("aurora") ? "writer" : twoRegions ? "replica, region: us-east-1" : "database";
        if (architecture.startsWith("dsql") && random.nextInt(4) == 0) {
            return "  - {id: %s, at: %dms, for: %ds, conflict: {share: %d%%}}\n"
                    .formatted(id, atMillis, 15 + random.nextInt(30), 10 + random.nextInt(75));
        }
        String action = pick(
                "zone-outage: us-east-1" + pick("a", "b"),
                "region-outage: " + (twoRegions ? pick("us-east-1", "us-east-2") : "us-east-1"),
                "partition: {isolate: [us-east-1], clients: true}",
                "crash: {role: " + role + "}",
                "pause: {role: " + role + "}",
                "connection-failure: {target: us-east-1, share: " + pick("50%", "100%") + ", mode: drop}");
        boolean failsOver = architecture.equals("aurora-global") && action.equals("region-outage: us-east-1");
        String length = failsOver || random.nextInt(6) == 0 ? "" : "for: " + (2 + random.nextInt(25)) + "s, ";
        String fault = "  - {id: %s, at: %dms, %s%s}\n".formatted(id, atMillis, length, action);
        return failsOver
                ? fault
                        + "  - {id: %s-failover, at: %dms, failover: {to: us-east-2, decision-time: 3s}}\n"
                                .formatted(id, atMillis)
                : fault;
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
