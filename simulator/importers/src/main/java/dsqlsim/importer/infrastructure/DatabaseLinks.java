package dsqlsim.importer.infrastructure;

import static dsqlsim.importer.infrastructure.DatabaseHosts.GLOBAL;
import static dsqlsim.importer.infrastructure.ScenarioMerge.SOURCE_NOTE;

import dsqlsim.importer.infrastructure.DatabaseHosts.EndpointForm;
import dsqlsim.importer.infrastructure.DatabaseHosts.NamedEndpoint;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedSetting;
import dsqlsim.scenario.OpenFinding.AffectedRuns;
import dsqlsim.yaml.YamlMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides through which endpoint the application of each region writes. A link that the model cannot express is an open finding. */
final class DatabaseLinks {
    private static final String SETTING = "aurora-global.endpoint";
    private static final String FORWARDING = "aurora-global.write-forwarding";

    private final SystemSketch sketch;
    private final RegionNetwork network;

    /** The tasks and functions that serve each region's users. */
    private final Map<String, List<CloudResource>> users = new LinkedHashMap<>();

    /** The endpoints that they write to. A region's list is empty if the files hide them. */
    private final Map<String, List<NamedEndpoint>> links = new LinkedHashMap<>();

    /** The tasks and functions that can also be tools, because the files do not show that they serve users. */
    private final Set<CloudResource> unproven = new LinkedHashSet<>();

    /** The users whose configuration names no endpoint. */
    private final Set<CloudResource> hidden = new LinkedHashSet<>();

    DatabaseLinks(SystemSketch sketch) {
        this.sketch = sketch;
        network = new RegionNetwork(sketch);
    }

    /** Reads the links of all regions. */
    void read() {
        DatabaseHosts hosts = new DatabaseHosts(sketch);
        for (String region : sketch.endpoints()) {
            users.put(region, usersIn(region));
            List<NamedEndpoint> named = users.get(region).stream()
                    .flatMap(each -> ownPeer(hosts.usedBy(each), region).stream())
                    .toList();
            users.get(region).stream()
                    .filter(each -> hosts.usedBy(each).isEmpty())
                    .filter(each -> named.isEmpty() || !unproven.contains(each) || reachesInstances(each))
                    .forEach(hidden::add);
            // A service that only reads does not show where the others write.
            List<NamedEndpoint> writers = named.stream()
                    .filter(each -> each.form() != EndpointForm.READER)
                    .toList();
            links.put(region, writers.isEmpty() ? named : writers);
            links.get(region)
                    .forEach(each -> sketch.exact(each.user(), "the endpoint of the application in " + region));
        }
        network.isLinked(); // The merge reads the statement too late for --value.
        links.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.form() == EndpointForm.INSTANCE && hasReader())
                .forEach(each -> report(
                        FindingKind.INSTANCE_ENDPOINT,
                        each,
                        "it names one instance, which takes no writes after another has become the writer"));
    }

    private boolean hasReader() {
        return !sketch.database.isDsql()
                && AuroraSettings.instancesOf(sketch.firstCluster(), sketch.inventory)
                                .size()
                        > 1;
    }

    /** Every peer of DSQL takes writes, so a task that knows several can use that of its region. */
    private List<NamedEndpoint> ownPeer(List<NamedEndpoint> named, String region) {
        List<NamedEndpoint> own =
                named.stream().filter(each -> each.region().equals(region)).toList();
        return sketch.database.isDsql() && !own.isEmpty() ? own : named;
    }

    /** Leaves out the tasks and functions that the files show to be tools, such as a migration or a failover script. */
    private List<CloudResource> usersIn(String region) {
        List<CloudResource> services = in(region, ResourceKind.CONTAINER_SERVICE);
        List<CloudResource> groups = in(region, ResourceKind.SCALING_GROUP);
        List<CloudResource> tasks = services.stream()
                .flatMap(service -> {
                    List<CloudResource> all = in(region, ResourceKind.TASK);
                    List<CloudResource> own = named(service.get("task_definition"), all);
                    return (own.isEmpty() ? all.isEmpty() ? List.of(service) : all : own).stream();
                })
                .toList();
        List<CloudResource> functions = in(region, ResourceKind.FUNCTION);
        List<CloudResource> served = Stream.concat(
                        calledBy("(apigateway|elasticloadbalancing)\\..*|\\*", region),
                        functions.stream().filter(DatabaseLinks::hasApiEvent))
                .toList();
        List<CloudResource> serving =
                Stream.concat(tasks.stream(), served.stream()).distinct().toList();
        List<CloudResource> near = ResourceLinks.in(region, sketch.inventory.all());
        // Machines hold the containers of a service. Beside functions, they serve users only behind a load balancer.
        boolean machinesServe = services.isEmpty()
                && (served.isEmpty() || !in(region, ResourceKind.LOAD_BALANCER).isEmpty());
        Stream<CloudResource> machines = (groups.isEmpty()
                        ? near.stream().filter(ApplicationResources::isMachine)
                        : groups.stream())
                .filter(_ -> machinesServe);
        if (!serving.isEmpty() || !groups.isEmpty()) {
            return Stream.concat(serving.stream(), machines).toList();
        }
        List<CloudResource> rotations = calledBy("secretsmanager\\..*", region).toList();
        List<CloudResource> all = Stream.concat(in(region, ResourceKind.TASK).stream(), functions.stream())
                .filter(each -> each.get("endpoint").isPresent() || !rotations.contains(each))
                .toList();
        all.stream().filter(each -> !each.get("endpoint").isPresent()).forEach(unproven::add);
        List<CloudResource> possible = Stream.concat(all.stream(), machines).toList();
        return possible.isEmpty()
                ? near.stream().filter(ApplicationResources::isHost).limit(1).toList()
                : possible;
    }

    /** Returns the functions that a service may invoke. {@code principal} is a pattern for its name. */
    private Stream<CloudResource> calledBy(String principal, String region) {
        List<CloudResource> functions = in(region, ResourceKind.FUNCTION);
        return in(region, ResourceKind.FUNCTION_PERMISSION).stream()
                .filter(each -> each.get("principal").comparable().orElse("").matches(principal))
                .flatMap(each -> named(each.get("function_name"), functions).stream());
    }

    private static boolean hasApiEvent(CloudResource function) {
        ResourceAttribute events = function.get("events");
        return events.keys().stream()
                .map(each -> events.get(each).get("Type"))
                .anyMatch(each -> each.is("Api") || each.is("HttpApi"));
    }

    /** A deployed resource is named by its ARN, or by its name and a revision. */
    private static List<CloudResource> named(ResourceAttribute name, List<CloudResource> candidates) {
        return ResourceLinks.mentioned(
                name.comparable()
                        .map(text -> text.replaceFirst("^arn:.*?:(task-definition/|function:)", ""))
                        .map(text -> name.withValue(AttributeValue.of(text.replaceFirst(":\\d+$", ""))))
                        .orElse(name),
                candidates);
    }

    private List<CloudResource> in(String region, ResourceKind kind) {
        return sketch.inventory.all(kind).stream()
                .filter(each -> each.get("region").is(region))
                .toList();
    }

    /** Returns true if the application of a region names the database itself, and no proxy. */
    boolean bypassesProxy(String region) {
        return !linkOf(region).isEmpty()
                && linkOf(region).stream().allMatch(this::isFixed)
                && linkOf(region).stream()
                        .allMatch(each -> each.form() == EndpointForm.WRITER || each.form() == EndpointForm.INSTANCE);
    }

    /** Reports an application that is simulated behind RDS Proxy, although it is not known to use one. */
    void checkProxy(String region) {
        if (linkOf(region).stream().noneMatch(each -> each.form() == EndpointForm.PROXY)) {
            users.getOrDefault(region, List.of()).stream()
                    .limit(1)
                    .forEach(each -> sketch.report(
                            FindingKind.UNVERIFIED_PROXY,
                            each,
                            "RDS Proxy is simulated, but the import does not read whether the application uses it ("
                                    + each.get("endpoint").flag("proxy|" + region) + " states its endpoint)"));
        }
    }

    /**
     * A secondary forwards writes only from its reader endpoint. If no application can name one, nothing is forwarded.
     */
    void checkForwarding() {
        if (!forwards()) {
            return;
        }
        List<String> secondaries = sketch.endpoints().stream().skip(1).toList();
        Stream<NamedEndpoint> routed = sketch.routing.stream()
                .flatMap(each -> each.records().stream())
                .flatMap(new DatabaseHosts(sketch)::behind);
        String message = "it does not name the reader endpoint, but a secondary forwards writes only from that one."
                + " Check that it writes only after its region has become the primary";
        Stream.concat(secondaries.stream().flatMap(each -> linkOf(each).stream()), routed)
                .filter(each -> each.form() != EndpointForm.READER && secondaries.contains(each.region()))
                .forEach(each -> sketch.report(FindingKind.NO_FORWARDING, each.user(), message));
        if (secondaries.stream().noneMatch(this::mayUseReader)) {
            sketch.settings.remove(FORWARDING);
            sketch.caveats.add("write forwarding is not simulated, because no application writes to a reader endpoint");
        }
    }

    private boolean mayUseReader(String region) {
        return linkOf(region).isEmpty()
                || users.get(region).stream().anyMatch(hidden::contains)
                || linkOf(region).stream()
                        .anyMatch(each -> each.form() == EndpointForm.READER || each.form() == EndpointForm.CLUSTER);
    }

    /** Returns true if requests are known to depend on an endpoint until the next deployment. Only then can it fail a run. */
    private boolean isFixed(NamedEndpoint link) {
        return !link.isUncertain() && !unproven.contains(link.user());
    }

    private List<NamedEndpoint> linkOf(String region) {
        return links.getOrDefault(region, List.of());
    }

    /**
     * Translates the links of a workload.
     *
     * @param routing its routing, without a home from an earlier import
     * @param stated the value that the user's scenario gives to {@code aurora-global.endpoint}
     * @return the endpoint whose region the routing must state as its home
     */
    Optional<NamedEndpoint> translate(String home, YamlMap workload, YamlMap routing, Optional<String> stated) {
        boolean byDns = "dns".equals(routing.text("by"));
        users.getOrDefault(home, List.of()).stream()
                .filter(each -> each.kind() == ResourceKind.FUNCTION && !isTool(each))
                .forEach(new ApplicationZones(sketch, home)::checkSubnets);
        if (stated.isEmpty() && hasReader()) {
            reportPossibleInstance(byDns);
        }
        if (sketch.endpoints().size() == 1) {
            return Optional.empty();
        }
        boolean movesClients = Stream.of("failover", "weights").anyMatch(routing::has);
        boolean canMove = byDns || movesClients || workload.get("application") instanceof YamlMap;
        // External clients stand for the applications of all regions.
        List<String> regions = sketch.endpoints().stream()
                .filter(each -> each.equals(home)
                        || (workload.get("application") instanceof YamlMap own
                                ? each.equals(own.text("standby"))
                                : !users.get(each).isEmpty()))
                .toList();
        List<String> known =
                regions.stream().filter(each -> !linkOf(each).isEmpty()).toList();
        List<NamedEndpoint> named =
                known.stream().flatMap(each -> linkOf(each).stream()).toList();
        boolean isImported = workload.get("application") instanceof YamlMap own && own.hasNote(SOURCE_NOTE);
        boolean hasApplication = isImported || regions.stream().anyMatch(this::hasUsers) || runsElsewhere();
        // The value 'regional' does not say whether the application names the reader endpoint.
        if (sketch.database.isDsql()
                || stated.filter(each -> each.equals(GLOBAL) || !forwards()).isEmpty()) {
            reportHidden(regions, hasApplication, byDns);
        }
        boolean leavesRegion = known.stream().anyMatch(each -> !usesOwnCluster(each))
                || (named.isEmpty() && (byDns || stated.orElse(GLOBAL).equals(GLOBAL)));
        if (hasApplication && leavesRegion) {
            boolean isEverywhere = sketch.endpoints().stream().allMatch(this::hasUsers);
            network.check(named, isImported ? regions.size() > 1 : isEverywhere);
        }
        if (named.isEmpty()) {
            return Optional.empty();
        }
        if (forwards() && home.equals(sketch.endpoints().getFirst())) {
            linkOf(home).stream()
                    .filter(each -> each.form() == EndpointForm.READER)
                    .forEach(each -> report(
                            FindingKind.UNVERIFIED_ENDPOINT,
                            each,
                            "it names only a reader endpoint, which takes no writes in the primary region"));
        }
        NamedEndpoint first = named.getFirst();
        boolean isGuess = known.size() < regions.size();
        boolean isShared = named.stream().allMatch(each -> each.region().equals(first.region()));
        boolean onlyReads = named.stream().allMatch(each -> each.form() == EndpointForm.READER);
        if (isShared && first.region().equals(GLOBAL)) {
            // The global writer endpoint would hide the defects of the records.
            if (!byDns) {
                setEndpoint(GLOBAL, first, isGuess);
            }
        } else if (sketch.database.isDsql() && !byDns && known.stream().allMatch(this::usesOwnCluster)) {
            return Optional.empty(); // The model's clients use the peer of their own region too.
        } else if (onlyReads && !forwards()) {
            reportAll(known, home);
        } else if (regions.size() > 1 && canMove && known.stream().allMatch(this::usesOwnCluster)) {
            setEndpoint("regional", first, isGuess);
            known.stream().filter(each -> !each.equals(home)).forEach(this::checkStandby);
        } else if (isShared
                && !(isGuess && first.region().equals(known.getFirst()))
                && !byDns
                && named.stream().allMatch(this::isFixed)
                && !movesClients
                && (!routing.has("home") || first.region().equals(routing.text("home")))) {
            setEndpoint("regional", first, isGuess);
            return Optional.of(first)
                    .filter(each -> !routing.has("home")
                            && (regions.size() > 1 || !each.region().equals(home)));
        } else {
            reportAll(known, home);
        }
        return Optional.empty();
    }

    private boolean usesOwnCluster(String region) {
        return linkOf(region).stream().allMatch(each -> each.region().equals(region));
    }

    private boolean forwards() {
        SketchedSetting mode = sketch.settings.get(FORWARDING);
        return mode != null && !mode.value().equals("off");
    }

    /** Returns true if the files have a part of an application in a region without a database. */
    private boolean runsElsewhere() {
        return sketch.inventory.all().stream()
                .filter(each -> ApplicationResources.isHost(each)
                        || ApplicationResources.isMachine(each)
                        || each.kind() == ResourceKind.FUNCTION)
                .anyMatch(each -> sketch.endpoints().stream().noneMatch(each::mayBeIn));
    }

    private boolean hasUsers(String region) {
        return !users.get(region).isEmpty();
    }

    /** Returns the users of a region that name neither an endpoint nor a record that routes the database's clients. */
    private List<CloudResource> hiddenIn(String region, boolean byDns) {
        List<CloudResource> records =
                byDns && sketch.routing.isPresent() ? sketch.routing.get().records() : List.of();
        return users.get(region).stream()
                .filter(hidden::contains)
                .filter(each -> records.stream().noneMatch(record -> DatabaseHosts.uses(each, record)))
                .toList();
    }

    /** A function without any other part of an application is a tool if it cannot reach the database's instances. */
    private boolean isTool(CloudResource user) {
        return user.kind() == ResourceKind.FUNCTION
                && unproven.contains(user)
                && !reachesInstances(user)
                && sketch.inventory.all().stream().noneMatch(ApplicationResources::isHost);
    }

    private boolean reachesInstances(CloudResource user) {
        return user.get("subnets").isPresent()
                || sketch.inventory.all().stream()
                        .anyMatch(each -> each.get("publicly_accessible").mayBe("true"));
    }

    /** An unknown endpoint can be that of one instance. */
    private void reportPossibleInstance(boolean byDns) {
        List<CloudResource> unknown = hiddenIn(sketch.endpoints().getFirst(), byDns).stream()
                .filter(each -> !isTool(each))
                .toList();
        if (!unknown.isEmpty()) {
            sketch.report(
                    FindingKind.UNVERIFIED_ENDPOINT,
                    AffectedRuns.FAILOVER,
                    unknown.getFirst(),
                    "the import does not read the database endpoint of the application, and that of one instance takes"
                            + " no writes after a failover. State it with "
                            + unknown.stream().map(this::flag).collect(Collectors.joining(" ")));
        }
    }

    /** Reports each application whose endpoint is unknown. Files that have only a database get a caveat. */
    private void reportHidden(List<String> regions, boolean hasApplication, boolean byDns) {
        String subject = "the import does not read the database endpoint of the application";
        for (String region : regions) {
            List<CloudResource> unknown = hiddenIn(region, byDns);
            if (!unknown.isEmpty()) {
                sketch.report(
                        FindingKind.UNVERIFIED_ENDPOINT,
                        unknown.getFirst(),
                        subject + " in " + region + ", such as one in user data. State it with "
                                + unknown.stream().map(this::flag).collect(Collectors.joining(" ")));
            }
        }
        if (regions.stream().anyMatch(this::hasUsers)) {
            return;
        }
        if (hasApplication) {
            String step = sketch.database.isDsql()
                    ? "Check that it uses its own region's"
                    : "State the setting " + SETTING + " in the scenario of --into";
            sketch.report(FindingKind.UNVERIFIED_ENDPOINT, sketch.firstCluster(), subject + ". " + step);
        } else if (!byDns && !sketch.database.isDsql()) {
            sketch.caveats.add(subject + ", so it is assumed to use the global writer endpoint, unless " + SETTING
                    + " says otherwise. Private instances then need a network link between the regions");
        }
    }

    /** A promoted cluster takes writes at its writer endpoint. An application that forwards through the reader endpoint must change it. */
    private void checkStandby(String region) {
        NamedEndpoint link = linkOf(region).getFirst();
        if (link.form() == EndpointForm.READER && !forwards()) {
            report(
                    FindingKind.UNVERIFIED_STANDBY,
                    link,
                    "it names only a reader endpoint. Check that it can write after a failover to " + region);
        } else if (link.form() == EndpointForm.CLUSTER && forwards()) {
            // A cluster's ARN stays valid after a promotion.
            sketch.fallbacks.put(
                    "aurora-global.repoint",
                    new SketchedSetting("0s", link.user().address()));
        }
    }

    private void setEndpoint(String value, NamedEndpoint source, boolean isGuess) {
        if (sketch.database.isDsql()) {
            return;
        }
        SketchedSetting earlier = sketch.settings.get(SETTING);
        if (earlier != null && !earlier.value().endsWith(value)) {
            sketch.assume(SETTING, GLOBAL, source.user());
            report(
                    FindingKind.FIXED_ENDPOINT,
                    source,
                    "only some workloads use the global writer endpoint, but all simulated ones do");
        } else if (isGuess || source.form() == EndpointForm.CLUSTER) {
            sketch.assume(SETTING, value, source.user());
        } else {
            sketch.set(SETTING, value, source.user());
        }
    }

    /** Reports each endpoint that can stop taking the application's writes while the simulated one takes them. */
    private void reportAll(List<String> regions, String home) {
        for (String region : regions) {
            for (NamedEndpoint each : linkOf(region)) {
                String named = each.form() == EndpointForm.READER ? "only a reader endpoint" : "an endpoint";
                String subject = "the files give it " + named + " in " + each.region()
                        + ", which is not simulated. Check that it can write after ";
                if (each.region().equals(GLOBAL)) {
                    continue;
                }
                boolean isAway = !each.region().equals(home);
                boolean isReadOnly = !sketch.database.isDsql()
                        && !each.region().equals(sketch.endpoints().getFirst());
                if (isReadOnly && !isAway && !forwards()) {
                    report(
                            FindingKind.UNVERIFIED_ENDPOINT,
                            each,
                            "it names a read-only secondary, but its simulated writes succeed");
                }
                if (!sketch.database.isDsql() && (!isAway || !each.region().equals(region))) {
                    report(FindingKind.FIXED_ENDPOINT, each, subject + "a change of the primary region");
                }
                if (sketch.database.isDsql() || isAway) {
                    report(FindingKind.UNVERIFIED_STANDBY, each, subject + "traffic has moved");
                }
            }
        }
    }

    private void report(FindingKind kind, NamedEndpoint link, String message) {
        sketch.report(kind, link.user(), message + " (" + flag(link.user()) + " states its endpoint)");
    }

    private String flag(CloudResource user) {
        boolean isGlobal = !sketch.database.isDsql() && sketch.endpoints().size() > 1;
        return user.get("endpoint").flag(isGlobal ? GLOBAL + "|REGION" + (forwards() ? "|reader" : "") : "REGION");
    }
}
