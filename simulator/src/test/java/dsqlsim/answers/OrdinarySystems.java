package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.HOME;
import static dsqlsim.answers.UserSystem.OTHER;

import dsqlsim.answers.OrdinarySystem.Fault;
import dsqlsim.answers.OrdinarySystem.Load;
import dsqlsim.answers.OrdinarySystem.Scope;
import dsqlsim.testing.Campaign;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Generates ordinary systems: default timers, common clients, open and closed loops, one or two faults, and mostly DSQL. */
final class OrdinarySystems {
    private final FeatureChoices choices;
    /** The system without workloads and faults. */
    private final OrdinarySystem database;

    private OrdinarySystems(long seed) {
        choices = new FeatureChoices(seed, Map.of());
        String architecture = oneIn(4)
                ? choices.any(
                        "aurora-multi-az", "aurora-multi-az", "aurora-global", "self-managed", "active-active-lww")
                : choices.any("dsql-single-region", "dsql-multi-region");
        database = new OrdinarySystem(seed, architecture, choices.between(1, 2), 0, List.of(), List.of());
    }

    /** Returns the systems of consecutive seeds, from the first seed of the campaign. */
    static List<OrdinarySystem> sequence(int count) {
        long first = Campaign.firstSeed();
        return LongStream.range(first, first + count)
                .mapToObj(OrdinarySystems::generate)
                .toList();
    }

    static OrdinarySystem generate(long seed) {
        return new OrdinarySystems(seed).system();
    }

    /** Returns the system of a seed with a single fault that slows or fails only some requests, or slows all of them. */
    static OrdinarySystem withGrayFailure(long seed) {
        OrdinarySystems generator = new OrdinarySystems(seed);
        OrdinarySystem system = generator.system();
        return system.withFaults(
                List.of(generator.grayFailure(system.faults().get(0).atSeconds())));
    }

    private Fault grayFailure(int atSeconds) {
        String server = database.isDsql()
                ? "query-processor"
                : switch (database.architecture()) {
                    case "self-managed" -> "database";
                    case "active-active-lww" -> "replica";
                    default -> "writer";
                };
        String action = choices.any(
                "impair: {between: [us-east-1a, us-east-1b], delay: " + choices.any("600ms", "900ms") + "}",
                "impair: {between: [us-east-1, us-east-1], loss: " + choices.any("9%", "12%") + "}",
                "slow: {role: " + server + ", factor: " + choices.any("x1500", "x3000") + "}",
                "conflict: {share: " + choices.any("40%", "60%") + (database.isDsql() ? ", code: OC000}" : "}"),
                "partition: {isolate: [us-east-1" + choices.any("a", "b", "c") + "]}");
        return new Fault(Scope.REGION, atSeconds, choices.between(6, 18), action);
    }

    private OrdinarySystem system() {
        List<Load> workloads = new ArrayList<>(List.of(workload("app", HOME, OTHER)));
        if (database.hasTwoRegions() && oneIn(3)) {
            workloads.add(workload("remote", OTHER, HOME));
        }
        int atSeconds = choices.between(5, 9);
        List<Fault> faults = new ArrayList<>(List.of(fault(atSeconds)));
        if (oneIn(4)) {
            atSeconds += choices.between(1, 15);
            faults.add(fault(atSeconds));
        }
        if (database.hasTwoRegions() && !database.architecture().startsWith("aurora") && oneIn(3)) {
            // Clients of the other region meet the faults: from the start, or after they have failed over.
            Load moved = workloads.get(0).with("region", OTHER);
            if (oneIn(2)) {
                workloads.set(0, moved.with("routing", "{home: " + HOME + "}"));
            } else {
                workloads.set(
                        0, moved.with("routing", "{failover: [" + HOME + "]}").with("timeout", "3s"));
                Fault loss = new Fault(Scope.REGION, faults.get(0).atSeconds(), 0, "region-outage: " + OTHER);
                atSeconds = loss.atSeconds() + choices.between(10, 15);
                faults = List.of(loss, fault(atSeconds));
            }
        }
        if (oneIn(6)) {
            // The first region is DSQL's witness, and no topology has the second.
            Load far = workloads.getLast().with("region", choices.any("us-west-2", "ca-central-1"));
            workloads.set(
                    workloads.size() - 1,
                    far.has("routing") && far.get("routing").contains("failover")
                            ? far.with("routing", "{failover: [" + HOME + ", " + OTHER + "]}")
                            : far);
        }
        return database.withWorkloads(workloads)
                .withFaults(faults)
                .withDuration(atSeconds + (database.isDsql() ? 30 : 90));
    }

    private Load workload(String name, String region, String otherRegion) {
        Load load = new Load(Map.of("name", name, "region", region))
                .with("keys", choices.any("{space: 100000}", "{space: 100000}", "{space: 100}"))
                .with(
                        "transactions",
                        choices.any(
                                "{reads: 1, writes: 1}",
                                "{reads: 1, writes: 2, work: 20ms}",
                                "[{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]"));
        load = oneIn(3)
                ? load.with("clients", "{count: " + choices.any("6", "12", "18") + ", think: exponential(500ms)}")
                : load.with("arrivals", choices.any("18/s", "24/s", "30/s"));
        if (oneIn(3)) {
            load = load.with(
                    "client",
                    database.isDsql()
                            ? choices.any("[dsql-jdbc, hikaricp]", "dsql-pgx", "dsql-node-postgres", "dsql-python")
                            : "hikaricp");
        }
        if (oneIn(3)) {
            load = load.with("connections", "{pool: " + choices.any("12", "30") + "}");
        }
        if (oneIn(2)) {
            load = load.with("timeout", choices.any("2s", "3s", "5s"));
        }
        return database.hasTwoRegions() && oneIn(3) ? load.with("routing", "{failover: [" + otherRegion + "]}") : load;
    }

    private Fault fault(int atSeconds) {
        int index = choices.between(0, 2);
        String zone = HOME + "abc".charAt(index);
        String link = "between: [" + zone + ", " + HOME + "abc".charAt((index + 1) % 3) + "]";
        String impairment = choices.any("delay: 2ms", "delay: 100ms", "loss: 2%", "loss: 30%");
        Scope scope =
                Scope.valueOf(choices.any("LINK", "LINK", "LINK", "ZONE_LINKS", "ROLE", "ROLE", "ZONE", "REGION"));
        String action = switch (scope) {
            case LINK ->
                choices.any(
                        "partition: {" + link + choices.sometimes("clients: true") + "}",
                        "impair: {" + link + ", " + impairment + "}");
            case ZONE_LINKS -> "impair: {isolate: [" + zone + "], " + impairment + "}";
            case ROLE -> roleFault(zone);
            case ZONE ->
                choices.any(
                        "zone-outage: " + zone, "partition: {isolate: [" + zone + "]}", "pause: {zone: " + zone + "}");
            case REGION ->
                database.hasTwoRegions()
                        ? choices.any("region-outage: %s", "partition: {isolate: [%s]}")
                                .replace("%s", choices.any(HOME, OTHER))
                        : "region-outage: " + HOME;
        };
        return new Fault(
                scope, atSeconds, oneIn(2) || action.startsWith("failover") ? 0 : choices.between(4, 16), action);
    }

    private String roleFault(String zone) {
        if (database.isDsql()) {
            String target = "role: " + choices.any("query-processor", "query-processor", "storage", "crossbar")
                    + ", zone: " + zone;
            // With several regions, a journal replica belongs to no zone.
            String journal = database.hasTwoRegions() ? "region: " + HOME : "zone: " + zone;
            return choices.any(
                    choices.any("crash", "pause") + ": {role: adjudicator-leader, shard: 0}",
                    "crash: {" + target + "}",
                    "slow: {" + target + ", factor: " + choices.any("x10", "x1000", "x10000") + "}",
                    "clock: {role: query-processor, zone: " + zone + ", "
                            + choices.any("bound: 10ms", "lose-sync: true", "disrupt: true", "lie: 50ms") + "}",
                    "disk: {role: journal, " + journal + ", " + diskTrouble() + "}");
        }
        return switch (database.architecture()) {
            case "self-managed" -> "crash: {role: database}";
            case "active-active-lww" ->
                choices.any(
                        "crash: {role: replica, zone: " + zone + "}",
                        "disk: {role: replica, zone: " + zone + ", " + diskTrouble() + "}");
            default -> choices.any("crash: {role: writer}", "failover: {to: " + HOME + ", decision-time: 0s}");
        };
    }

    private String diskTrouble() {
        return choices.any("stall: true", "slow: x50", "slow: x2000");
    }

    private boolean oneIn(int cases) {
        return choices.between(1, cases) == 1;
    }
}
