package dsqlsim.cli;

import dsqlsim.architecture.Architectures;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A short scenario with a light load, random faults and random objectives. Consecutive seeds cycle through the architectures. Recovery
 * procedures take seconds, so that they complete within the run.
 */
final class GeneratedVerdictScenario {
    static final List<String> ARCHITECTURES = List.of(
            "dsql-single-region",
            "dsql-multi-region",
            "aurora-multi-az",
            "aurora-global",
            "self-managed",
            "active-active-lww");

    private static final String TEXT = """
            dsqlsim: 1
            duration: 50s
            warmup: 1s
            seed: %d
            topology: {architecture: %s, regions: [%s], shards: 1, partitions: 1}
            settings:
              adjudicator.promise-interval: 200ms
              aurora.instance-creation: 1s
              aurora.failover-detect: 2s
              aurora.promotion-time: 2s
              aurora.blue-green-time: 2s
              aurora-global.blue-green-time: 2s
              aurora-global.failover-time: 3s
              aurora-global.switchover-time: 2s
              aurora-global.rebuild-time: 1s
              backup.duration: 1s
              backup.restore-time: 2s
              backup.repoint: 1s
              backup.copy-time: 0s
              backup.data-size: 0B
              lifecycle.peer-time: 0s
              compare.decision-time: 1h
              self-managed.standby: %s
              self-managed.backup-phase: 0s
              self-managed.backup-duration: 1s
              self-managed.backup-failure: 0%%
              self-managed.check-every: 1s
              self-managed.detect: 1s
              self-managed.decide: 1s
              self-managed.provision: 1s
              self-managed.promote-time: 1s
              self-managed.data-size: 1MB
              self-managed.validate: 1s
              self-managed.repoint: 1s
              active-active-lww.write-quorum: %d
            workload:
            """;

    final String architecture;
    private final int seed;
    private final Random random;
    private final boolean twoRegions;
    private final String head;
    private final List<String> homes = new ArrayList<>(List.of("us-east-1"));

    GeneratedVerdictScenario(int seed) {
        this.seed = seed;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        architecture = ARCHITECTURES.get(seed % ARCHITECTURES.size());
        twoRegions = List.of("dsql-multi-region", "aurora-global", "active-active-lww")
                .contains(architecture);
        head = TEXT.formatted(
                seed,
                architecture,
                twoRegions ? "us-east-1, us-east-2" : "us-east-1",
                any("none", "async", "sync"),
                1 + random.nextInt(2));
        if (twoRegions && random.nextBoolean()) {
            homes.add("us-east-2");
        }
    }

    String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns the text with a rate per workload, the entries of {@code faults}, and further top-level keys. */
    String text(double perSecond, String faults, String rest) {
        StringBuilder text = new StringBuilder(head);
        for (String home : homes) {
            String other = home.equals("us-east-1") ? "us-east-2" : "us-east-1";
            text.append(
                    "  - {name: from-" + home + ", region: " + home + ", arrivals: " + perSecond + "/s, timeout: 2s,"
                            + " transactions: {reads: 1, writes: 1}, keys: {table: orders, space: 2000}"
                            + (twoRegions ? ", routing: {failover: [" + other + "]}" : "") + "}\n");
        }
        return text + "faults: [" + faults + "]\n" + rest;
    }

    /** Returns a failure of infrastructure at a time, with the operator's response if the architecture has one. */
    String failure(int at) {
        String region = twoRegions ? any("us-east-1", "us-east-1", "us-east-2") : "us-east-1";
        String timing = "at: " + at + "." + random.nextInt(10) + "s" + any("", "", ", for: 3s", ", for: 12s");
        String kind = any("zone", "zone", "region", "region", "partition", "crash", "disk");
        String action = switch (kind) {
            case "zone" -> "zone-outage: " + region + any("a", "b");
            case "region" -> "region-outage: " + region;
            case "partition" -> "partition: {isolate: [" + region + (twoRegions ? "" : "a") + "]}";
            case "crash" -> "crash: {role: " + role() + ", zone: " + region + "a}";
            default -> "disk: {role: " + roleWithDisk() + ", zone: " + region + "a, lose: true}";
        };
        boolean failsOver = architecture.equals("aurora-global") && random.nextBoolean();
        return "{" + timing + ", " + action + "}"
                + (failsOver ? ", {at: " + (at + 1) + "s, failover: {to: us-east-2, decision-time: 1s}}" : "");
    }

    /** Returns a failure, a mistake with or without its restore, or a planned operation that may be rejected or rolled back. */
    String event(int at) {
        String time = "{at: " + at + "s, ";
        return switch (any("failure", "failure", "failure", "mistake", "planned")) {
            case "failure" -> failure(at);
            case "mistake" -> time + "drop-table: orders}" + any("", ", {at: " + (at + 2) + "s, restore: backup}");
            default ->
                !architecture.startsWith("aurora")
                        ? time + "for: 5s, conflict: {share: 50%}}"
                        : time
                                + any(
                                        "blue-green: {timeout: 30s}}",
                                        "for: 40s, blue-green: {timeout: 30s}}",
                                        twoRegions
                                                ? "switchover: {to: " + any("us-east-1", "us-east-2") + "}}"
                                                : "schema-change: {share: 100%}}");
        };
    }

    /** Returns objectives for some types of disruption, some expectations, and sometimes replications. */
    String questions() {
        List<String> objectives = new ArrayList<>();
        for (String type : List.of("application", "infrastructure", "zone", "region")) {
            if (seed % 11 != 0 && random.nextInt(5) > 0) {
                objectives.add(type + ": {"
                        + any("rto: 2s, rpo: 0s", "rto: 20s, rpo: 0s", "rto: 1h, rpo: 48h", "rto: 25s", "rpo: 5s")
                        + "}");
            }
        }
        return (objectives.isEmpty() ? "" : "objectives: {" + String.join(", ", objectives) + "}\n")
                + any("", "", "", "expect: [rto < 15s]\n", "expect: [lost == 0]\n", "expect: [availability > 90%]\n")
                + any("", "", "", "", "repeat: 2\n");
    }

    private String role() {
        return switch (architecture) {
            case "aurora-multi-az", "aurora-global" -> "writer";
            case "dsql-single-region", "dsql-multi-region" -> "adjudicator";
            default -> roleWithDisk();
        };
    }

    private String roleWithDisk() {
        return Architectures.find(architecture).orElseThrow().roleWithDisk();
    }
}
