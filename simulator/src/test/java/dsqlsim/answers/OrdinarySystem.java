package dsqlsim.answers;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A scenario in parts that a test can rewrite. {@link OrdinarySystems} generates it. */
record OrdinarySystem(
        long seed, String architecture, int shards, int durationSeconds, List<Load> workloads, List<Fault> faults) {
    /** A workload: its keys, with their values in YAML. */
    record Load(Map<String, String> keys) {
        Load with(String key, Object value) {
            Map<String, String> changed = new TreeMap<>(keys);
            changed.put(key, value.toString());
            return new Load(changed);
        }

        boolean has(String key) {
            return keys.containsKey(key);
        }

        String get(String key) {
            return keys.get(key);
        }

        String text() {
            return new TreeMap<>(keys)
                    .entrySet().stream()
                            .map(each -> each.getKey() + ": " + each.getValue())
                            .collect(joining(", ", "  - {", "}\n"));
        }
    }

    /** The part of the system that fails. */
    enum Scope {
        LINK,
        /** All links of a zone are impaired. An application in that zone must still cross them after a drain. */
        ZONE_LINKS,
        ROLE,
        /** A zone is lost, paused or isolated. */
        ZONE,
        REGION
    }

    /** A fault. It is permanent if {@code forSeconds} is 0. {@code action} is its kind with the arguments, in YAML. */
    record Fault(Scope scope, int atSeconds, int forSeconds, String action) {
        Fault later(int seconds) {
            return new Fault(scope, atSeconds + seconds, forSeconds, action);
        }

        String text() {
            return "  - {at: %ds, %s%s}\n"
                    .formatted(atSeconds, forSeconds == 0 ? "" : "for: " + forSeconds + "s, ", action);
        }
    }

    boolean isDsql() {
        return architecture.startsWith("dsql");
    }

    boolean hasTwoRegions() {
        return List.of("dsql-multi-region", "aurora-global", "active-active-lww")
                .contains(architecture);
    }

    OrdinarySystem withWorkloads(List<Load> changed) {
        return new OrdinarySystem(seed, architecture, shards, durationSeconds, changed, faults);
    }

    OrdinarySystem withFaults(List<Fault> changed) {
        return new OrdinarySystem(seed, architecture, shards, durationSeconds, workloads, changed);
    }

    OrdinarySystem withDuration(int seconds) {
        return new OrdinarySystem(seed, architecture, shards, seconds, workloads, faults);
    }

    /** Returns a scenario with limits, and with a change after which no run can prove them. The seed selects the change. */
    String textWithPlantedDoubt() {
        String limits = "objectives: {rto: 3s}\nexpect: [throughput > 0/s]\n";
        if (seed % 3 == 0) {
            String types = "[{name: often, weight: 1000000, reads: 1}, {name: rare, writes: 1}]";
            return withWorkloads(List.of(workloads.getFirst().with("transactions", types)))
                            .text()
                    + limits;
        }
        if (seed % 3 == 1 && isDsql()) {
            return text() + limits + "isolation: serializable\n";
        }
        return withFaults(List.of(new Fault(Scope.ZONE, 0, 0, "zone-outage: us-east-1b")))
                        .text()
                + limits;
    }

    /** Returns the scenario file. It has no objectives, so a test can append them. */
    String text() {
        return """
                dsqlsim: 1
                seed: %d
                duration: %ds
                topology: {architecture: %s, regions: [us-east-1%s], shards: %d}
                workload:
                %sfaults:
                %s""".formatted(
                        seed,
                        durationSeconds,
                        architecture,
                        hasTwoRegions() ? ", us-east-2" : "",
                        shards,
                        workloads.stream().map(Load::text).collect(joining()),
                        faults.stream().map(Fault::text).collect(joining()));
    }
}
