package dsqlsim.assess.matrix;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.compare.Objectives;
import dsqlsim.fault.Action;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.MaintenanceAction;
import dsqlsim.fault.Partition;
import dsqlsim.fault.Roles;
import dsqlsim.refit.FileFault;
import dsqlsim.report.StatedObjective;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the rows of the matrix for one system: the standard failures, and then each fault of its file. */
public final class StandardFailures {
    public static final String MISTAKE = "mistake";
    static final String MAINTENANCE = "maintenance";

    private static final String STANDARD = "-standard";
    private static final long SECOND = 1_000_000_000L;

    /** The roles that order the writes of an architecture. The first one that it has is crashed. */
    private static final List<String> WRITER_ROLES = List.of("adjudicator-leader", "writer", "database", "replica");

    /** The other roles of single servers. Routers, control planes, backup stores and the journal of a multi-region peer are regional services. */
    private static final List<String> OTHER_SERVERS =
            List.of("reader", "standby", "replica", "query-processor", "journal", "crossbar", "storage");

    /** In a rolling restart, each node is down for this long, and the next follows after the same time. */
    private static final long RESTART_SECONDS = 2;

    /** The number of shards whose leaders are crashed. */
    private static final int MAX_SHARDS = 8;

    private final SystemFile system;
    private final Geography places;
    private final String home;
    private final long atNanos;
    private final TargetWriter writer;
    private final List<FailureRow> rows = new ArrayList<>();

    /** Tells whether a fault can affect the system. The real test builds a simulation for each place. */
    private final Predicate<Fault> canAffect;

    static List<FailureRow> of(SystemFile system) {
        return new StandardFailures(
                        system, fault -> !ShortRun.cannotAffect(fault, system.scenario(), system.architecture()))
                .all();
    }

    /** Returns the names of the rows. They do not depend on the effect of their targets, so no simulation is built. */
    static List<String> names(SystemFile system) {
        return new StandardFailures(system, fault -> true)
                .all().stream().map(FailureRow::name).toList();
    }

    private StandardFailures(SystemFile system, Predicate<Fault> canAffect) {
        this.canAffect = canAffect;
        this.system = system;
        this.places = system.scenario().topology().places();
        this.home = system.regions().get(0);
        this.writer = new TargetWriter(system);
        this.atNanos = writer.atNanos;
    }

    private List<FailureRow> all() {
        EverydayFailures everyday = new EverydayFailures(system, writer, writerRole());
        addInstance();
        addEveryday(EverydayFailures.RESTART, Disruption.INFRASTRUCTURE, everyday.restarts());
        addEveryday(EverydayFailures.SLOW, Disruption.INFRASTRUCTURE, everyday.slowdowns());
        addZones();
        addPartitions();
        addRegions();
        addEveryday(EverydayFailures.FAILBACK, Disruption.REGION, everyday.failbacks());
        addEndpoints();
        addApplications();
        addEveryday(EverydayFailures.SURGE, Disruption.APPLICATION, List.of(everyday.surge()));
        addEveryday(EverydayFailures.MIGRATION, Disruption.APPLICATION, List.of(everyday.migration()));
        addMistake();
        addMaintenance();
        FileFault.of(system.scenario()).stream()
                .filter(each -> !each.needsSplit(system.scenario().topology()))
                .forEach(this::addFileFault);
        return List.copyOf(rows);
    }

    /** Returns the objectives of the types, and then those of the rows that differ from them. */
    public static List<StatedObjective> objectives(SystemFile system) {
        List<StatedObjective> all = new ArrayList<>(Objectives.stated(system.scenario()));
        system.allFailures().stream()
                .filter(row -> row.hasOwnObjective(system))
                .forEach(row -> all.add(Objectives.stated(row.objective(), row.name())));
        return all;
    }

    /** Returns the error for an objective that names no row of a system, such as a failback in one region. */
    public static Optional<String> unusedObjective(SystemFile system) {
        List<String> names = names(system);
        return system.scenario().failureObjectives().stream()
                .filter(each -> !names.contains(each.failure()) && !names.contains(each.failure() + STANDARD))
                .findFirst()
                .map(each -> "objectives.failures." + each.failure() + ": this system has no such row; expected one of "
                        + String.join(", ", names));
    }

    /** Returns the objective of a row, whose disruption type can differ from that of its fault. */
    private Optional<Objective> objective(String id, Disruption disruption, Action action) {
        return system.scenario()
                .objectiveOf(new Fault(id, id, atNanos, Fault.LASTS, 0, 1, disruption, action, 0))
                .filter(Objective::hasLimits);
    }

    private void add(String name, Disruption disruption, List<FailureTarget> effective, FailureTarget otherwise) {
        // The standard maintenance can be an upgrade of the file. It then has that fault's objective, or its own.
        boolean named = system.scenario().failureObjectives().stream()
                .anyMatch(each -> each.failure().equals(name));
        String id = named ? name : otherwise.fault().id();
        rows.add(new FailureRow(
                name,
                disruption,
                objective(id, disruption, otherwise.fault().action()).orElse(null),
                !effective.isEmpty(),
                effective.isEmpty() ? List.of(otherwise) : effective));
    }

    private void add(String name, Disruption disruption, FailureTarget only) {
        add(name, disruption, List.of(only), only);
    }

    /** Adds a row that is newer than some files. A fault of the file with its name keeps that name. A row without targets is left out. */
    private void addEveryday(String name, Disruption disruption, List<FailureTarget> targets) {
        boolean taken =
                system.scenario().faults().stream().anyMatch(each -> each.id().equals(name));
        if (!targets.isEmpty()) {
            add(taken ? name + STANDARD : name, disruption, targets, targets.get(0));
        }
    }

    /** Adds a row of failed places. A place in which the architecture has no node is not simulated. */
    private void addPlaces(String name, Disruption disruption, Map<String, YamlMap> faults) {
        List<FailureTarget> all = new ArrayList<>();
        List<FailureTarget> effective = new ArrayList<>();
        faults.forEach((label, fault) -> {
            Fault parsed = writer.parsed(fault);
            FailureTarget target = writer.target(label, fault);
            all.add(target);
            if (canAffect.test(parsed)) {
                effective.add(target);
            }
        });
        boolean unanswerable = all.get(0).fault().action() instanceof Partition && ignoresIsolation(system);
        add(name, disruption, unanswerable ? List.of() : effective, all.get(0));
    }

    /** Returns true if only an operator could end an isolation. The operator of a self-managed database replaces only a failed machine. */
    public static boolean ignoresIsolation(SystemFile system) {
        return system.architecture().selfOperated()
                && system.scenario().workloads().stream()
                        .anyMatch(each -> each.hosted() && each.application().standby() != null);
    }

    private String writerRole() {
        List<String> roles = system.architecture().roles();
        return WRITER_ROLES.stream().filter(roles::contains).findFirst().orElse(roles.get(0));
    }

    /** Crashes one server of each kind. The writer comes first, and is shown if the others do no more harm. */
    private void addInstance() {
        List<FailureTarget> targets = new ArrayList<>(
                system.is(Family.DSQL)
                        ? shardLeaders(writerRole())
                        : List.of(crash(
                                writerRole(),
                                new YamlMap()
                                        .put("role", writerRole())
                                        .put("zone", places.zoneNames(home).get(0)))));
        for (String role : OTHER_SERVERS) {

            for (String region : system.servingRegions()) {
                if (hasServer(role, region)) {
                    targets.add(crash(
                            role.replace('-', ' ') + (region.equals(home) ? "" : " in " + region),
                            new YamlMap()
                                    .put("role", role)
                                    .put("region", region)
                                    .put("pick", 0)));
                }
            }
        }
        add("instance", Disruption.INFRASTRUCTURE, targets, targets.get(0));
    }

    /** Returns true if a region has a further server of a role, and requests can depend on it. */
    private boolean hasServer(String role, String region) {
        return system.architecture().roles().contains(role)
                && switch (role) {
                    case "standby" ->
                        !system.settings().text("self-managed.standby").equals("none");
                    case "reader" ->
                        region.equals(home)
                                ? system.settings().number("aurora.readers") > 0
                                : system.settings()
                                        .text("aurora-global.headless")
                                        .equals("off");
                    case "replica" -> !region.equals(home);
                    case "journal" -> system.servingRegions().size() == 1;
                    default ->
                        system.scenario().workloads().stream().anyMatch(each -> usesInNormalOperation(each, region));
                };
    }

    private FailureTarget crash(String server, YamlMap selector) {
        YamlMap crash = writer.fault("instance", "crash", selector);
        return writer.target(server + " crashed", crash);
    }

    /** Shards differ in their load, so a judged row crashes the leader of each. */
    private List<FailureTarget> shardLeaders(String role) {
        int shards = objective("instance", Disruption.INFRASTRUCTURE, null).isPresent()
                ? Math.min(MAX_SHARDS, system.scenario().topology().shards())
                : 1;
        List<FailureTarget> targets = new ArrayList<>();
        for (int shard = 0; shard < shards; shard++) {

            String leader = shards == 1 ? "shard leader" : "leader of shard " + shard;
            targets.add(crash(leader, new YamlMap().put("role", role).put("shard", shard)));
        }
        return targets;
    }

    /**
     * The first zone of a region holds its leader or writer, and the second holds the first reader or standby. Other zones hold less,
     * unless a workload runs only there.
     */
    private void addZones() {
        List<String> zones = new ArrayList<>();
        for (String region : occupiedRegions()) {
            boolean hasStandby = region.equals(home) && (system.is(Family.AURORA) || system.is(Family.SELF_MANAGED));
            places.zoneNames(region).stream().limit(hasStandby ? 2 : 1).forEach(zones::add);
        }
        system.scenario().workloads().stream()
                .filter(each -> each.zone() != null)
                .forEach(each -> zones.add(each.zone()));
        Map<String, YamlMap> faults = new LinkedHashMap<>();
        zones.forEach(zone -> faults.put(zone + " lost", writer.fault("zone", "zone-outage", zone)));
        addPlaces("zone", Disruption.ZONE, faults);
    }

    /** Returns the regions in which the database serves or an application runs. */
    private List<String> occupiedRegions() {
        Set<String> regions = new LinkedHashSet<>(system.servingRegions());
        system.scenario().workloads().stream().filter(WorkloadSpec::hosted).forEach(each -> regions.add(each.region()));
        return List.copyOf(regions);
    }

    private void addPartitions() {
        Map<String, YamlMap> faults = new LinkedHashMap<>();
        for (String region : occupiedRegions()) {
            faults.put(
                    region + " isolated", writer.fault("partition", "partition", Map.of("isolate", List.of(region))));
        }
        addPlaces("partition", Disruption.REGION, faults);
    }

    private void addRegions() {
        List<String> regions = new ArrayList<>(occupiedRegions());
        if (system.witness() != null) {
            regions.add(system.witness());
        }
        Map<String, YamlMap> faults = new LinkedHashMap<>();
        regions.forEach(region -> faults.put(region + " lost", writer.fault("region", "region-outage", region)));
        addPlaces("region", Disruption.REGION, faults);
    }

    private void addEndpoints() {
        List<FailureTarget> targets = new ArrayList<>();
        for (String region : system.servingRegions()) {
            if (system.scenario().workloads().stream().anyMatch(each -> usesInNormalOperation(each, region))) {
                YamlMap blocked =
                        new YamlMap().put("target", region).put("share", "100%").put("mode", "drop");
                YamlMap fault =
                        writer.fault("endpoint", "connection-failure", blocked).put("disruption", "region");
                targets.add(writer.target(region + " unreachable", fault));
            }
        }
        // The operator of a self-managed database replaces only a failed machine, so no design could pass this row.
        add("endpoint", Disruption.REGION, system.architecture().selfOperated() ? List.of() : targets, targets.get(0));
    }

    /** Adds the usual regional drill: an application with a standby stops, and the database keeps running. */
    private void addApplications() {
        List<FailureTarget> targets = new ArrayList<>();
        for (String region : occupiedRegions()) {
            if (system.scenario().workloads().stream()
                    .anyMatch(each -> each.hosted()
                            && each.region().equals(region)
                            && each.application().standby() != null)) {
                YamlMap fault = writer.fault(
                        "app-outage",
                        "crash",
                        new YamlMap().put("role", Roles.APPLICATION).put("region", region));
                targets.add(writer.target("application in " + region + " stopped", fault));
            }
        }
        addEveryday("app-outage", Disruption.REGION, targets);
    }

    private boolean usesInNormalOperation(WorkloadSpec workload, String region) {
        RoutingSpec routing = workload.routing();
        return system.servingRegions().size() == 1
                || routing.home().equals(region)
                || routing.policy() != RoutingSpec.Policy.FAILOVER
                        && routing.failover().contains(region);
    }

    private void addMistake() {
        long at = system.scenario().warmupNanos() + CellScenario.LIGHT_BASELINE_NANOS;
        List<YamlMap> faults = List.of(
                writer.fault(MISTAKE, "bad-write", Map.of()).put("at", TargetWriter.time(at)), writer.restoreAfter(at));
        add(
                MISTAKE,
                Disruption.APPLICATION,
                new FailureTarget(
                        "bad write, then restore",
                        RunStyle.RESTORE,
                        at,
                        writer.restoreNanos(at),
                        writer.parsed(faults.get(0)),
                        faults,
                        List.of()));
    }

    private void addMaintenance() {
        add(MAINTENANCE, Disruption.APPLICATION, system.is(Family.AURORA) ? upgrade() : rollingRestart());
    }

    /** The file's own upgrade is the planned one, if it has any. */
    private FailureTarget upgrade() {
        for (FileFault each : FileFault.of(system.scenario())) {
            if (each.fault().action() instanceof MaintenanceAction) {
                return new FileTargets(system, writer).alone(each);
            }
        }
        return writer.unattended(
                "major upgrade in place", RunStyle.MAINTENANCE, writer.fault(MAINTENANCE, "upgrade", "major"));
    }

    /** Restarts one node in each zone of the first region. Further shards and regions only repeat these steps. */
    private FailureTarget rollingRestart() {
        List<String> roles = system.architecture().roles();
        String role = Stream.of("adjudicator", "database", "replica")
                .filter(roles::contains)
                .findFirst()
                .orElse(roles.get(0));
        YamlMap restart = new YamlMap()
                .put("role", role)
                .put("region", home)
                .put("nodes", 1)
                .put("down", RESTART_SECONDS + "s")
                .put("gap", RESTART_SECONDS + "s");
        long end =
                atNanos + 2 * RESTART_SECONDS * SECOND * places.zoneNames(home).size();
        List<YamlMap> faults = List.of(writer.fault(MAINTENANCE, "rolling-restart", restart));
        return new FailureTarget(
                "rolling restart", RunStyle.MAINTENANCE, atNanos, end, writer.parsed(faults.get(0)), faults, List.of());
    }

    private void addFileFault(FileFault own) {
        String name = own.fault().id();
        for (FailureRow each : rows) {
            if (each.name().equals(name)) {
                name += "-in-file";
            }
        }
        FailureTarget target = new FileTargets(system, writer).alone(own);
        boolean idle = !canAffect.test(own.fault());
        add(name, own.fault().disruption(), idle ? List.of() : List.of(target), target);
    }
}
