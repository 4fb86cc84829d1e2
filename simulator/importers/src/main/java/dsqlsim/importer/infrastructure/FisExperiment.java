package dsqlsim.importer.infrastructure;

import dsqlsim.importer.infrastructure.ResourceInventory.ResourceFate;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedFault;
import dsqlsim.scenario.OpenFinding;
import dsqlsim.yaml.Quantity;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Translates the actions of an AWS FIS experiment template into faults. An action on other resources is left out. If the files do not
 * show the effect of an action on the database, the user decides with the attribute {@code applies}.
 */
final class FisExperiment {

    private static final Pattern ACTION_ID = Pattern.compile("aws:[a-z0-9-]{1,40}:[a-z0-9-]{1,80}");

    private static final String FAILOVER = "aws:rds:failover-db-cluster";
    private static final String REBOOT = "aws:rds:reboot-db-instances";
    private static final String WAIT = "aws:fis:wait";

    /** The actions that can affect a database or the path to it, whatever their target is. */
    private static final Pattern FAR_REACHING =
            Pattern.compile("aws:(rds|dsql|network|arc|directconnect|ssm):.*|.*-network-.*|aws:eks:inject-.*");

    private static final long SECONDS_MAX = 86_400;

    private final SystemSketch sketch;
    private final CloudResource experiment;
    private final String region;
    private final Map<String, ResourceAttribute> actions = new LinkedHashMap<>();
    private final Map<String, Long> starts = new LinkedHashMap<>();
    private final List<String> omissions = new ArrayList<>();

    FisExperiment(SystemSketch sketch, CloudResource experiment) {
        this.sketch = sketch;
        this.experiment = experiment;
        region = experiment.region();
        experiment
                .get("action")
                .blocks()
                .forEach(each -> actions.put(each.get("name").text("NAME"), each));
    }

    /** {@code attempt} runs one step and collects its question, so that the user sees those of all actions together. */
    void translate(Consumer<Runnable> attempt) {
        if (!sketch.endpoints().contains(region)) {
            sketch.inventory.mark(experiment, ResourceFate.IRRELEVANT, "the database has no cluster in " + region);
            return;
        }
        actions.forEach((name, action) -> attempt.accept(() -> translate(name, action)));
        sketch.faults.sort(Comparator.comparingLong(SketchedFault::startSeconds));
        if (sketch.faults.isEmpty() && !omissions.isEmpty()) {
            sketch.inventory.mark(experiment, ResourceFate.UNSUPPORTED, String.join("; ", omissions));
        }
    }

    private void translate(String name, ResourceAttribute action) {
        String id = action.get("action_id").matching(ACTION_ID, "an action such as aws:fis:wait", "ID");
        if (action.get("applies").isPresent() && !action.get("applies").isOn()) {
            leaveOut(name, "--value excludes it");
            return;
        }
        switch (id) {
            case WAIT -> duration(action); // The duration counts as used even if no action follows.
            case "aws:dsql:cluster-connection-failure" -> {
                if (hitsCluster(name, ResourceKind.DSQL_CLUSTER)) {
                    String share = action.get("parameter").get("percentage").whole(1, 100, 100) + "%";
                    add(
                            name,
                            seconds(action),
                            "connection-failure",
                            flow("target", region).put("share", share));
                }
            }
            case FAILOVER -> {
                if (hitsCluster(name, ResourceKind.AURORA_CLUSTER)) {
                    if (!region.equals(sketch.regions.get(0))) {
                        throw unmodelled(name, "a failover within a secondary region is not modelled");
                    }
                    add(name, 0, "failover", flow("to", region).put("decision-time", "0s"));
                }
            }
            case REBOOT -> reboot(name, action);
            case "aws:network:disrupt-connectivity" -> disruptSubnets(name, action);
            case "aws:network:disrupt-vpc-endpoint" -> {
                confirm(name, "cuts all clients off from the database in " + region);
                cutClients(name, action, "isolate", List.of(region));
            }
            case "aws:network:route-table-disrupt-cross-region-connectivity",
                    "aws:network:transit-gateway-disrupt-cross-region-connectivity" -> {
                String other = action.get("parameter").get("region").region();
                if (sketch.regions.contains(other) && !other.equals(region)) {
                    confirm(name, "cuts the clients in " + region + " and " + other + " off from the other region");
                    cutClients(name, action, "between", List.of(List.of(region), List.of(other)));
                } else {
                    leaveOut(name, other + " is not another region of the database");
                }
            }
            default -> {
                if (FAR_REACHING.matcher(id).matches()) {
                    throw unmodelled(name, id + " is not modelled");
                }
                leaveOut(name, id + " is not modelled");
                sketch.report(
                        FindingKind.UNVERIFIED_EXPERIMENT,
                        experiment,
                        "check that the action " + name + " does not affect the application ("
                                + action.get("applies").flag("false") + " states it)");
            }
        }
    }

    /** Asks whether an action has an effect, unless the user has stated that it does. */
    private void confirm(String name, String effect) {
        ResourceAttribute applies = actions.get(name).get("applies");
        if (!applies.isOn()) {
            throw applies.ask("the files do not show whether the action " + name + " " + effect, "true|false");
        }
        sketch.approximate(experiment, "as --value states, the FIS action " + name + " " + effect);
        findTarget(actions.get(name)).ifPresent(FisTarget::dismiss);
    }

    private MissingInput unmodelled(String name, String reason) {
        return actions.get(name)
                .get("applies")
                .ask(
                        "the action " + name + " can affect the database, but " + reason + "; write its fault yourself",
                        "false");
    }

    private boolean hitsCluster(String name, ResourceKind kind) {
        Optional<CloudResource> cluster = sketch.database.clusterIn(region).filter(each -> each.kind() == kind);
        if (cluster.isEmpty() || !target(name).finds(cluster.get())) {
            leaveOut(name, "it does not target the database");
            return false;
        }
        FisTarget target = target(name);
        // The other clusters matter only if FIS selects among them.
        if (target.mayExclude(List.of(cluster.get()))
                || !(target.selectsAll(List.of()) || target.selectsAll(target.found(kind)))) {
            confirm(name, "selects the database");
        }
        return true;
    }

    private Optional<FisTarget> findTarget(ResourceAttribute action) {
        ResourceAttribute names = action.get("target");
        return experiment.get("target").blocks().stream()
                .filter(each -> names.keys().stream()
                        .anyMatch(key -> each.get("name")
                                .comparable()
                                .filter(names.get(key)::is)
                                .isPresent()))
                .findFirst()
                .map(each -> new FisTarget(each, sketch.inventory, region));
    }

    private FisTarget target(String name) {
        return findTarget(actions.get(name))
                .orElseThrow(() -> new MissingInput(experiment
                        .declaration()
                        .problem(actions.get(name).path()
                                + " names no target of the experiment; correct the file, or add"
                                + " --experiment none")));
    }

    private List<CloudResource> instances() {
        return sketch.database
                .clusterIn(region)
                .filter(each -> !sketch.database.isDsql())
                .map(each -> AuroraSettings.instancesOf(each, sketch.inventory))
                .orElse(List.of());
    }

    /** Returns the zones by which a confirmed action selects the writer; empty without such an action. */
    private List<String> selectedWriterZones() {
        Optional<CloudResource> cluster = sketch.database.clusterIn(region);
        List<CloudResource> instances = instances();
        for (ResourceAttribute action : actions.values()) {
            Optional<CloudResource> subject = Optional.empty();
            if (action.get("action_id").is(FAILOVER)) {
                subject = cluster.filter(each -> each.kind() == ResourceKind.AURORA_CLUSTER);
            } else if (action.get("action_id").is(REBOOT) && instances.size() == 1) {
                subject = Optional.of(instances.get(0));
            }
            Optional<FisTarget> target = findTarget(action);
            if (subject.isPresent()
                    && target.isPresent()
                    && action.get("applies").is("true")
                    && target.get().finds(subject.get())
                    && !target.get().instanceZones().isEmpty()) {
                return target.get().instanceZones();
            }
        }
        return List.of();
    }

    private void reboot(String name, ResourceAttribute action) {
        List<CloudResource> instances = instances();
        List<CloudResource> hit =
                instances.stream().filter(each -> target(name).finds(each)).toList();
        if (hit.isEmpty()) {
            leaveOut(name, "it does not target the database");
            return;
        }
        FisTarget target = target(name);
        boolean isCertain = !target.mayExclude(hit)
                && (target.selectsAll(List.of()) || target.selectsAll(target.found(ResourceKind.AURORA_INSTANCE)));
        boolean isPrimary = region.equals(sketch.regions.get(0));
        boolean isRds = RdsDatabases.isRds(hit.get(0));
        if (!isCertain && (!isPrimary || instances.size() == 1)) {
            confirm(name, "selects the database");
        }
        if (action.get("parameter").get("forceFailover").isOn()) {
            if (!isRds || RdsDatabases.standbys(hit.get(0)) == 0) {
                throw unmodelled(name, "forceFailover needs a Multi-AZ instance of RDS");
            }
            add(name, 0, "failover", flow("to", region).put("decision-time", "0s"));
            return;
        }
        YamlMap writer = flow("role", "writer").put("region", region);
        if (!isPrimary) {
            add(name, 0, "reboot", flow("role", "reader").put("region", region));
        } else if (instances.size() == 1) {
            add(name, 0, "reboot", writer);
        } else if (isCertain && hit.size() == instances.size()) {
            add(name, 0, "reboot", writer);
            add(name, 0, "reboot", flow("role", "reader").put("region", region));
        } else {
            int readers = 0;
            for (String role : roles(name, isCertain ? hit : List.of())) {
                add(
                        name,
                        0,
                        "reboot",
                        role.equals("writer")
                                ? writer
                                : flow("role", role).put("region", region).put("pick", readers++));
            }
        }
    }

    /** Returns the role of each rebooted instance. {@code selected} is empty if the files do not show the instances. */
    private List<String> roles(String name, List<CloudResource> selected) {
        ResourceAttribute stated = actions.get(name).get("role");
        if (stated.isPresent()) {
            target(name).dismiss();
            return stated.elements().stream()
                    .map(each -> each.word("writer", "reader"))
                    .sorted()
                    .toList();
        }
        if (selected.isEmpty()
                || !selected.stream().allMatch(each -> each.get("writer").isPresent())) {
            throw stated.ask(
                    "the files do not show the role of each instance that " + name
                            + " reboots (separate several by commas)",
                    "writer|reader");
        }
        return selected.stream()
                .map(each -> each.get("writer").isOn() ? "writer" : "reader")
                .toList();
    }

    private void disruptSubnets(String name, ResourceAttribute action) {
        ResourceAttribute stated = action.get("parameter").get("scope");
        String scope = stated.isPresent()
                ? stated.word("all", "availability-zone", "vpc", "prefix-list", "s3", "s3express", "dynamodb")
                : "all";
        if (scope.matches("s3|s3express|dynamodb")) {
            leaveOut(name, "its scope is not the database");
            return;
        }
        if (!scope.equals("all")) {
            confirm(name, "cuts all clients off from the database in its zones, although its scope is " + scope);
        }
        ResourceAttribute zone = action.get("zone");
        Set<String> places = new TreeSet<>();
        if (zone.isPresent()) {
            zone.elements().forEach(each -> places.add(each.comparable().orElse("")));
            target(name).dismiss();
        } else {
            places.addAll(zonesOf(target(name)));
        }
        ZonePlacement placement = new ZonePlacement(region, instances(), selectedWriterZones());
        if (zone.isPresent()
                && placement.isWriterBeyondModel()
                && places.stream().allMatch(each -> each.matches(".*[a-c]"))) {
            placement =
                    new ZonePlacement(region, List.of(), List.of()); // The answer names a simulated zone as a stand-in.
        }
        if (places.isEmpty()
                || !places.stream().filter(each -> !each.equals("all")).allMatch(placement::knows)) {
            throw zone.ask(
                    "the files do not show in which of the zones a, b and c the action " + name
                            + " cuts clients off from the database ("
                            + action.get("applies").flag("false") + " leaves it out)",
                    region + "a|all");
        }
        if (!sketch.database.isDsql() && !places.contains("all")) {
            List<String> real = List.copyOf(places);
            sketch.approximate(
                    experiment,
                    placement.caveat(real, region.equals(sketch.regions.get(0)) ? "writer" : "first instance"),
                    !placement.mayMissWriter(real),
                    FindingKind.UNVERIFIED_EXPERIMENT,
                    "its zone");
            places.clear();
            real.stream().map(placement::simulated).forEach(places::add);
        }
        if (places.contains("all")) {
            places.clear();
            places.add(region);
            if (sketch.regions.size() > 1) { // Only a zone cuts its application instances off from the other regions.
                List.of("a", "b", "c").forEach(each -> places.add(region + each));
            }
        }
        cutClients(name, action, "isolate", List.copyOf(places));
    }

    /** Returns the zones in which a target selects the database's subnets, or none if the files do not show them. */
    private List<String> zonesOf(FisTarget target) {
        // DSQL has no subnet, so the effect depends on the subnets of its clients.
        if (sketch.database.isDsql() || target.hasOpenFilter() || !target.namesOnly(ResourceKind.SUBNET)) {
            return List.of();
        }
        List<CloudResource> found = target.found(ResourceKind.SUBNET);
        found.forEach(sketch.inventory::requireReadable);
        List<CloudResource> own = new ArrayList<>(found);
        sketch.database.clusterIn(region).stream()
                .flatMap(each -> ResourceLinks.certain(
                        each.get("db_subnet_group_name"),
                        ResourceLinks.in(region, sketch.inventory.all(ResourceKind.SUBNET_GROUP)))
                        .stream())
                .forEach(group -> own.retainAll(group.get("subnet_ids").elements().stream()
                        .flatMap(each -> ResourceLinks.listed(each, sketch.inventory.all(ResourceKind.SUBNET)).stream())
                        .toList()));
        if (!target.selectsAll(found) || target.mayExclude(found)) {
            return List.of();
        }
        if (found.isEmpty()) {
            return target.zones().orElse(List.of());
        }
        Function<List<CloudResource>, List<String>> zones = subnets -> subnets.stream()
                .map(each -> each.get("availability_zone").comparable().orElse(""))
                .distinct()
                .toList();
        return zones.apply(own).containsAll(zones.apply(found)) ? zones.apply(own) : List.of();
    }

    private void cutClients(String name, ResourceAttribute action, String form, List<?> sides) {
        add(name, seconds(action), "partition", flow(form, sides).put("clients", "only"));
        sketch.approximate(
                experiment,
                "FIS network actions cut all clients off from the endpoints in the targeted zones or regions, and leave replication working;"
                        + " they also cut off the instances of an 'application' in a targeted zone");
    }

    private void add(String name, long seconds, String kind, YamlMap arguments) {
        List<String> taken = sketch.faults.stream().map(SketchedFault::id).toList();
        sketch.faults.add(new SketchedFault(
                SystemSketch.name(OpenFinding.EXPERIMENT_PREFIX + name, taken),
                start(name, new LinkedHashSet<>()),
                seconds,
                kind,
                arguments));
        sketch.exact(experiment, "faults");
    }

    private void leaveOut(String name, String reason) {
        String omission = "the FIS action " + name + " is left out: " + reason;
        omissions.add(omission);
        sketch.approximate(experiment, omission);
        actions.get(name).dismiss();
        findTarget(actions.get(name)).ifPresent(FisTarget::dismiss);
    }

    /** Returns the time at which all of an action's predecessors have ended. {@code waiting} are its successors on this path. */
    private long start(String name, Set<String> waiting) {
        if (starts.containsKey(name)) {
            return starts.get(name);
        }
        ResourceAttribute after = actions.get(name).get("start_after");
        waiting.add(name);
        long start = 0;
        for (ResourceAttribute each : after.elements()) {
            String earlier = each.text("ACTION");
            if (!actions.containsKey(earlier) || waiting.contains(earlier)) {
                throw after.invalid("other actions of the experiment, without a cycle", "ACTION|none");
            }
            start = Math.max(start, start(earlier, waiting) + length(earlier));
        }
        waiting.remove(name);
        starts.put(name, start);
        return start;
    }

    /** Returns the seconds for which an action delays its successors. */
    private long length(String name) {
        ResourceAttribute action = actions.get(name);
        if (duration(action).isPresent() || action.get("action_id").is(WAIT)) {
            return seconds(action);
        }
        sketch.approximate(
                experiment,
                "the FIS action " + name + " has no duration, so the next action starts at once ("
                        + duration(action).flag("PT1M") + " delays it)");
        return 0;
    }

    private static ResourceAttribute duration(ResourceAttribute action) {
        ResourceAttribute restart = action.get("parameter").get("startInstancesAfterDuration");
        return restart.isPresent() ? restart : action.get("parameter").get("duration");
    }

    private static long seconds(ResourceAttribute action) {
        ResourceAttribute duration = duration(action);
        long seconds = Quantity.duration(duration.text("PT1M")).orElse(0) / 1_000_000_000L;
        if (seconds < 1 || seconds > SECONDS_MAX) {
            throw duration.invalid("a duration from one second to one day, such as PT5M", "PT1M");
        }
        return seconds;
    }

    private static YamlMap flow(String key, Object value) {
        return new YamlMap().flow().put(key, value);
    }
}
