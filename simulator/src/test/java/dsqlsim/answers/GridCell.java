package dsqlsim.answers;

import dsqlsim.architecture.Architecture;
import dsqlsim.fault.Roles;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One plain fault on one plain system with default clients. The fault begins at 20 s, and the RTO objective is 30 s. */
record GridCell(GridSystem system, String fault) {
    private static final String PEERS = "regions: [eu-west-1, eu-west-2]";
    private static final String ONE = "regions: [eu-west-1]";

    /** The faults that name no role. */
    private static final List<String> COMMON = List.of(
            "zone-outage: eu-west-1a",
            "region-outage: eu-west-1",
            "region-outage: eu-west-2",
            "region-outage: eu-west-3",
            "partition: {isolate: [eu-west-1a]}",
            "partition: {isolate: [eu-west-1]}",
            "partition: {isolate: [eu-west-2]}",
            "partition: {between: [[eu-west-1a], [eu-west-1b]]}",
            "partition: {between: [[eu-west-1], [eu-west-2]]}",
            "partition: {isolate: [eu-west-1], clients: true}",
            "impair: {between: [eu-west-1a, eu-west-1b], loss: 3%}",
            "impair: {between: [eu-west-1, eu-west-2], delay: 100ms}",
            "connection-failure: {target: eu-west-1, share: 100%}",
            "connection-failure: {target: eu-west-1, share: 100%, mode: refuse}",
            "connection-failure: {target: eu-west-1, share: 30%, mode: refuse}",
            "dns: {what: empty, target: eu-west-1}",
            "load: {factor: x3}",
            "hot-keys: {share: 50%, keys: 1}",
            "conflict: {share: 5%}",
            "conflict: {share: 100%}",
            "schema-change: {share: 100%}",
            "bad-write: {table: main}",
            "drop-table: {table: main}",
            "clock: {region: eu-west-1, lose-sync: true}",
            "clock: {zone: eu-west-1a, lose-sync: true}",
            "clock: {region: eu-west-1, drift: 10ppm}",
            "clock: {region: eu-west-1, disrupt: true}",
            "pause: {zone: eu-west-1a}",
            "pause: {region: eu-west-1}",
            "slow: {region: eu-west-1, factor: x5}");

    /** Each architecture, and the variants that have a slow timer. */
    enum GridSystem {
        GLOBAL_WITH_LAG_LIMIT("aurora-global", PEERS, "aurora-global.db-rpo: 90s"),
        GLOBAL("aurora-global", PEERS, ""),
        AURORA("aurora-multi-az", ONE, ""),
        RDS("aurora-multi-az", ONE, "rds.multi-az-instance: on, aurora.readers: 1"),
        SELF_MANAGED("self-managed", ONE, ""),
        PATRONI("self-managed", ONE, "self-managed.standby: async, self-managed.failover: automatic"),
        LWW("active-active-lww", PEERS, ""),
        DSQL("dsql-single-region", ONE, ""),
        DSQL_PEERS("dsql-multi-region", PEERS + ", witness: eu-west-3", "");

        private final String architecture;
        private final String places;
        private final String settings;

        GridSystem(String architecture, String places, String settings) {
            this.architecture = architecture;
            this.places = places;
            this.settings = settings;
        }

        boolean hasPeer() {
            return !places.equals(ONE);
        }
    }

    /** Returns all cells, or those that the regular expression in {@code dsqlsim.grid} finds. */
    static List<GridCell> all() {
        List<GridCell> cells = new ArrayList<>();
        for (GridSystem system : GridSystem.values()) {
            Architecture architecture = Architectures.all().stream()
                    .filter(each -> each.name().equals(system.architecture))
                    .findFirst()
                    .orElseThrow();
            List<String> faults = new ArrayList<>(COMMON);
            Roles.known(architecture).stream()
                    .filter(role -> !Roles.AROUND.contains(role))
                    .forEach(role -> faults.add("crash: {role: " + role + ", region: eu-west-1}"));
            if (architecture.roles().contains("router")) {
                faults.add("partition: {isolate: [{role: router, region: eu-west-1}], clients: true}");
            }
            for (String where : List.of("zone: eu-west-1a", "region: eu-west-1")) {
                faults.add("disk: {role: " + architecture.roleWithDisk() + ", " + where + ", stall: true}");
            }
            faults.stream()
                    .filter(fault -> Stream.of("eu-west-2", "eu-west-3")
                            .noneMatch(region -> fault.contains(region) && !system.places.contains(region)))
                    .forEach(fault -> cells.add(new GridCell(system, fault)));
        }
        return cells.stream()
                .filter(each -> each.toString().matches(".*(" + System.getProperty("dsqlsim.grid", "") + ").*"))
                .toList();
    }

    /** Returns the cell that stands for a generated system, so that mutants can be searched for in the grid. */
    static GridCell of(UserSystem system) {
        List<GridCell> cells = all();
        return cells.get(Math.floorMod(system.seed, cells.size()));
    }

    /** Returns every {@code step}-th cell. The seed of the campaign selects the first. */
    static Stream<GridCell> every(int step) {
        List<GridCell> cells = all();
        return IntStream.range(0, cells.size())
                .filter(each -> each % step == Campaign.firstSeed() % step)
                .peek(each ->
                        Campaign.input("cell-" + each + ".yaml", cells.get(each).text()))
                .mapToObj(cells::get);
    }

    String text() {
        return """
                dsqlsim: 1
                duration: 60s
                topology: {architecture: %s, %s}
                settings: {%s}
                workload: [{name: app, region: eu-west-1, arrivals: 5/s, transactions: {reads: 1, writes: 1}}]
                faults: [{id: first, at: 20s, %s}]
                """.formatted(system.architecture, system.places, system.settings, fault)
                + UserSystem.objectives("rto: 30s");
    }

    RunResult run(String... overrides) throws InvalidScenario {
        return new LoggedRun(text(), overrides).result;
    }

    @Override
    public String toString() {
        return system + " " + fault;
    }
}
