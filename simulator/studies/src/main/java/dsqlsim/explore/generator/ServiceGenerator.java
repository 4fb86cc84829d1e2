package dsqlsim.explore.generator;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.scenario.Architectures;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds an application tier and table locks to a generated scenario. */
final class ServiceGenerator {
    private ServiceGenerator() {}

    static void addTo(Draft draft, KeyedRandom random) {
        Map<String, Object> topology = draft.block("topology");
        Architecture design =
                Architectures.find((String) topology.get("architecture")).orElseThrow();
        if (!(topology.get("regions") instanceof List<?> regions)) {
            return;
        }
        // A permanent fault of the application is a correct outage, which the liveness check would report.
        boolean heals =
                draft.list("faults").stream().allMatch(each -> each.containsKey("for") || each.containsKey("restore"));
        if (heals && random.chance("application", design.family() == Family.DSQL ? 0.05 : 0.3)) {
            addApplications(draft, regions.stream().map(String::valueOf).toList(), random.of("application"));
        }
        if ((design.family() == Family.AURORA || design.family() == Family.SELF_MANAGED)
                && random.chance("lock", 0.2)) {
            addTableLock(draft, "migration", random.of("lock"));
            if (random.chance("second lock", 0.3)) {
                addTableLock(draft, "second-migration", random.of("second lock"));
            }
        }
    }

    private static void addApplications(Draft draft, List<String> regions, KeyedRandom random) {
        List<Map<String, Object>> workloads = draft.list("workload");
        for (int i = 0; i < workloads.size(); i++) {
            KeyedRandom own = random.of("workload", i);
            Object home = workloads.get(i).getOrDefault("region", regions.get(0));
            List<String> others =
                    regions.stream().filter(each -> !each.equals(home)).toList();
            workloads
                    .get(i)
                    .put(
                            "application",
                            others.isEmpty() || own.chance("alone", 0.2)
                                    ? Draft.entries("standby", "none")
                                    : standby(own.pick("standby", others), own));
        }
        if (random.chance("fault", 0.4)) {
            String kind = random.pick("kind", "crash", "pause", "partition");
            Set<Object> hosts = new LinkedHashSet<>(regions);
            workloads.forEach(each -> hosts.add(each.getOrDefault("region", regions.get(0))));
            Map<String, Object> nodes =
                    Draft.entries("role", "application", "region", random.pick("region", List.copyOf(hosts)));
            draft.list("faults")
                    .add(Draft.entries(
                            "id",
                            "app-outage",
                            "at",
                            random.between("at", 1_000, 1_500) + "ms",
                            "for",
                            random.spread("for", 100, 1_500) + "ms",
                            kind,
                            kind.equals("partition") ? Draft.entries("isolate", List.of(nodes)) : nodes));
        }
        Map<String, Object> settings = draft.block("settings");
        settings.put("application.health-check", random.pick("zone check", "0ms", "uniform(100ms, 600ms)"));
        settings.put("application.zonal-shift", random.pick("zonal-shift", "never", "500ms"));
        settings.put("application.lost-node-time", random.pick("lost node", "0ms", "400ms"));
        settings.put("application.keep-alive", random.pick("keep-alive", "0ms", "500ms"));
        settings.putIfAbsent("routing.dns-ttl", random.pick("ttl", "100ms", "500ms"));
        settings.putIfAbsent("route53.interval", "300ms");
        settings.put("application.accelerator-delay", "900ms");
        settings.putIfAbsent("route53.checkers", "3");
        settings.putIfAbsent("route53.failure-threshold", random.pick("threshold", "1", "2"));
        settings.putIfAbsent("route53.response-timeout", "500ms");
    }

    private static Map<String, Object> standby(String region, KeyedRandom random) {
        String kind = random.pick("switch", "dns", "accelerator", "operator");
        return Draft.entries(
                "standby",
                region,
                "capacity",
                random.pick("capacity", "0%", "25%", "100%"),
                "scale-up",
                random.pick("scale-up", "0ms", "400ms"),
                "scale-first",
                random.pick("scale-first", "false", "false", "true"),
                "switch",
                kind,
                "probe",
                random.pick("probe", "deep", "shallow"),
                "decision-time",
                kind.equals("operator") ? "200ms" : null);
    }

    private static void addTableLock(Draft draft, String id, KeyedRandom random) {
        draft.list("faults")
                .add(Draft.entries(
                        "id",
                        id,
                        "at",
                        random.between("at", 1_000, 2_000) + "ms",
                        "for",
                        random.spread("for", 20, 800) + "ms",
                        "schema-change",
                        Draft.entries(
                                "holds",
                                random.pick("holds", "0ms", "10ms", "200ms"),
                                "lock-timeout",
                                random.pick("timeout", "never", "never", "100ms"),
                                "retry-after",
                                random.pick("retry", "200ms", "never"))));
    }
}
