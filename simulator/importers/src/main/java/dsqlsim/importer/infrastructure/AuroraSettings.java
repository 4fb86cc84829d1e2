package dsqlsim.importer.infrastructure;

import dsqlsim.scenario.OpenFinding.AffectedRuns;
import dsqlsim.vocabulary.RdsDeployment;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the instances, parameters and proxy of an Aurora or RDS database. */
final class AuroraSettings {
    private static final int READERS_MAX = 15;
    private static final Pattern VERSION = Pattern.compile("(\\d\\d)\\.(\\d{1,3})");

    private final SystemSketch sketch;
    private final ResourceInventory inventory;
    private final CloudResource primary;
    private final List<CloudResource> secondaries;

    AuroraSettings(SystemSketch sketch) {
        this.sketch = sketch;
        inventory = sketch.inventory;
        primary = sketch.firstCluster();
        secondaries = sketch.database.clusters().stream()
                .filter(each -> each != primary)
                .toList();
    }

    /** Returns the instances of a cluster. An RDS instance stands for its own cluster. */
    static List<CloudResource> instancesOf(CloudResource cluster, ResourceInventory inventory) {
        if (cluster.kind() == ResourceKind.AURORA_INSTANCE) {
            return List.of(cluster);
        }
        return inventory.all(ResourceKind.AURORA_INSTANCE).stream()
                .filter(each -> refersTo(each, each.get("cluster_identifier"), cluster, inventory))
                .toList();
    }

    private static boolean refersTo(
            CloudResource owner, ResourceAttribute link, CloudResource target, ResourceInventory inventory) {
        if (!owner.mayBeIn(target.region())) {
            return false;
        }
        List<CloudResource> all = inventory.all(target.kind());
        List<CloudResource> near = ResourceLinks.in(target.region(), all);
        // Without a region, the owner can belong to a cluster anywhere.
        return ResourceLinks.one(link, owner.get("region").comparable().isPresent() ? near : all)
                .filter(target::equals)
                .isPresent();
    }

    void translate(DatabaseLinks links) {
        sketch.cleared.addAll(List.of(RdsDeployment.SETTING, RdsDeployment.MULTI_AZ_SETTING));
        if (RdsDatabases.isRds(primary)) {
            int standbys = RdsDatabases.standbys(primary);
            new InstanceSizes(sketch).translate(List.of(primary), standbys, 1 + standbys);
        } else {
            instances();
            versions();
        }
        if (!secondaries.isEmpty()) {
            replication();
        }
        sketch.database.clusters().forEach(this::parameterGroup);
        if (links.bypassesProxy(primary.region())) {
            for (CloudResource each : proxyTargets(primary)) {
                each.get(AttributeRule.ORIGINAL).dismiss();
                sketch.approximate(
                        each, "the application names the database itself, so its RDS Proxy is not simulated");
            }
        } else {
            proxy();
            if (!proxyTargets(primary).isEmpty()) {
                links.checkProxy(primary.region());
            }
        }
    }

    private void instances() {
        List<CloudResource> instances = instancesOf(primary, inventory);
        readers(instances);
        if (!instances.isEmpty()) {
            int count = instanceCount(primary);
            boolean headless = secondaries.stream().allMatch(each -> instanceCount(each) == 0);
            int simulated = Math.min(count, READERS_MAX + 1) + (headless ? 0 : secondaries.size());
            new InstanceSizes(sketch).translate(instances, count - instances.size(), simulated);
        } else {
            new StatedConnections(sketch).translate(primary, primary);
        }
    }

    private void versions() {
        ResourceAttribute stated = primary.get("engine_version");
        Matcher version = VERSION.matcher(stated.comparable().orElse(""));
        if (version.matches()) {
            Stream.of("all", "secondary-regions")
                    .filter(each -> each.equals("all") || !secondaries.isEmpty())
                    .filter(each -> restartsReaders(
                            each, Integer.parseInt(version.group(1)), Integer.parseInt(version.group(2))))
                    .findFirst()
                    .ifPresent(each -> sketch.set("aurora.reader-restart", each, primary));
        } else if (stated.isPresent() && stated.comparable().isEmpty() && !sketch.isMysql()) {
            sketch.report(
                    FindingKind.UNVERIFIED_PARAMETER,
                    AffectedRuns.FAILOVER,
                    primary,
                    "the files do not give the version of PostgreSQL, and an old one restarts its readers in a"
                            + " failover (" + stated.flag("VERSION") + " states it)");
        } else if (stated.isPresent() && !sketch.isMysql()) {
            sketch.approximate(
                    primary, "the files show no minor version of PostgreSQL; an old one needs aurora.reader-restart");
        }
        for (CloudResource each : secondaries) {
            String own = each.get("engine_version").comparable().orElse("");
            if (differ(stated.comparable().orElse(""), own)) {
                sketch.report(
                        FindingKind.VERSION_MISMATCH,
                        each,
                        "its engine version differs from the primary's, so AWS refuses the managed failover and switchover"
                                + " that the model allows");
            }
        }
    }

    /** A version without its minor number, such as 16, can be any version that starts with it. */
    private static boolean differ(String one, String other) {
        return !one.isEmpty()
                && !other.isEmpty()
                && !(one + ".").startsWith(other + ".")
                && !(other + ".").startsWith(one + ".");
    }

    private static boolean restartsReaders(String scope, int major, int minor) {
        String firstWithout = RdsFacts.text("reader-restart", scope).orElseThrow();
        return VERSION.matcher(firstWithout)
                .results()
                .filter(each -> Integer.parseInt(each.group(1)) >= major)
                .findFirst()
                .filter(each -> Integer.parseInt(each.group(1)) > major || Integer.parseInt(each.group(2)) > minor)
                .isPresent();
    }

    /** Counts the cluster's parameter group as simulated, so that its other parameters are reported. */
    private void parameterGroup(CloudResource cluster) {
        ResourceAttribute name = cluster.get("db_cluster_parameter_group_name");
        List<CloudResource> groups = ResourceLinks.certain(
                name, ResourceLinks.in(cluster.region(), inventory.all(ResourceKind.PARAMETER_GROUP)));
        groups.forEach(each -> sketch.exact(each, "the parameters of " + cluster.address()));
        if (groups.isEmpty()
                && name.isPresent()
                && !name.comparable().orElse("").startsWith("default.")) {
            StatedConnections.reportGroup(sketch, cluster, name);
        }
    }

    private int instanceCount(CloudResource cluster) {
        List<CloudResource> instances = instancesOf(cluster, inventory);
        instances.forEach(each -> sketch.exact(each, "an instance in " + cluster.region()));
        int count = instances.size();
        for (CloudResource each : inventory.all(ResourceKind.SCALING_TARGET)) {
            ResourceAttribute id = each.get("resource_id");
            if (each.get("scalable_dimension").is("rds:cluster:ReadReplicaCount")
                    && refersTo(each, withoutPrefix(id), cluster, inventory)) {
                count = Math.max(count, 1 + each.get("min_capacity").whole(0, READERS_MAX));
                sketch.approximate(each, "readers scale automatically, and their minimum number is simulated");
            }
        }
        return count;
    }

    private static ResourceAttribute withoutPrefix(ResourceAttribute id) {
        return id.comparable()
                .map(text -> id.withValue(AttributeValue.of(text.replaceFirst("^cluster:", ""))))
                .orElse(id);
    }

    private void readers(List<CloudResource> instances) {
        int count = instanceCount(primary);
        sketch.set("aurora.readers", Math.max(0, Math.min(READERS_MAX, count - 1)), primary);
        if (count == 0) {
            sketch.report(
                    FindingKind.NO_INSTANCE,
                    primary,
                    "the cluster has no instance in the files; one writer is simulated");
        }
        if (count <= 1) {
            sketch.report(
                    FindingKind.NO_READER, primary, "the cluster has no reader, so a failed writer must be recreated");
        } else if (count > READERS_MAX + 1) {
            sketch.approximate(primary, "a cluster has at most " + READERS_MAX + " readers, and no more are simulated");
        } else if (count == instances.size()
                && instances.get(0).get("availability_zone").comparable().stream()
                        .anyMatch(zone -> instances.stream()
                                .allMatch(each -> each.get("availability_zone").is(zone)))) {
            sketch.report(
                    FindingKind.ONE_ZONE,
                    primary,
                    "all instances are in one zone, but the model spreads them over zones");
        }
        if (secondaries.isEmpty()) {
            return;
        }
        boolean headless = secondaries.stream().allMatch(each -> instanceCount(each) == 0);
        sketch.set("aurora-global.headless", headless ? "on" : "off", secondaries.get(0));
        for (CloudResource each : secondaries) {
            int own = instanceCount(each);
            if (!headless && own == 0) {
                sketch.report(
                        FindingKind.SMALL_SECONDARY,
                        each,
                        "the cluster has no instance, but one is simulated. Check that no failover goes there");
            } else if (own > 1) {
                sketch.approximate(
                        each,
                        "the number of instances in " + each.region() + " is " + own
                                + ", but the model simulates one in each secondary region");
            }
        }
    }

    private void replication() {
        sketch.cleared.add("aurora-global.write-forwarding");
        Optional<ResourceAttribute> rpo = parameter(primary, "rds.global_db_rpo");
        if (rpo.isPresent() && !rpo.get().is("-1")) {
            sketch.set("aurora-global.db-rpo", rpo.get().whole(20, Integer.MAX_VALUE) + "s", primary);
            boolean everywhere = secondaries.stream()
                    .flatMap(each -> parameter(each, "rds.global_db_rpo").stream())
                    .anyMatch(each -> !each.is("-1"));
            sketch.set("aurora-global.db-rpo-in", everywhere ? "all-regions" : "first-region", primary);
        }
        for (CloudResource each : secondaries) {
            if (each.get("enable_global_write_forwarding").isOn()) {
                Optional<ResourceAttribute> mode = parameter(each, "apg_write_forward.consistency_mode");
                sketch.set(
                        "aurora-global.write-forwarding",
                        mode.map(level -> level.word("eventual", "session", "global", "off"))
                                .orElse("session"),
                        each);
                if (mode.isEmpty()) {
                    sketch.approximate(
                            each,
                            sketch.isMysql()
                                    ? "write forwarding is assumed to use session consistency"
                                    : "write forwarding uses session consistency, the default of Aurora PostgreSQL");
                }
            } else if (secondaries.stream()
                    .anyMatch(
                            other -> other.get("enable_global_write_forwarding").isOn())) {
                sketch.report(
                        FindingKind.NO_FORWARDING,
                        each,
                        each.region() + " forwards no writes, but all simulated secondaries do."
                                + " Check that it gets none");
            }
        }
    }

    /** Returns a parameter of the cluster's parameter group. */
    private Optional<ResourceAttribute> parameter(CloudResource cluster, String name) {
        List<CloudResource> groups = ResourceLinks.in(cluster.region(), inventory.all(ResourceKind.PARAMETER_GROUP));
        if (groups.stream().noneMatch(each -> each.get("parameter").get(name).isPresent())) {
            return Optional.empty();
        }
        Optional<CloudResource> group = ResourceLinks.one(cluster.get("db_cluster_parameter_group_name"), groups)
                .filter(each -> each.get("parameter").get(name).isPresent());
        group.ifPresent(each -> sketch.exact(each, name));
        return group.map(each -> each.get("parameter").get(name));
    }

    private List<CloudResource> proxyTargets(CloudResource cluster) {
        String link =
                cluster.kind() == ResourceKind.AURORA_INSTANCE ? "db_instance_identifier" : "db_cluster_identifier";
        return Stream.of(ResourceKind.PROXY_TARGET, ResourceKind.PROXY_TARGET_GROUP)
                .flatMap(kind -> inventory.all(kind).stream())
                .filter(target -> target.get(link).elements().stream()
                        .anyMatch(each -> refersTo(target, each, cluster, inventory)))
                .toList();
    }

    private void proxyEndpoint(CloudResource endpoint, ResourceAttribute proxyName) {
        ResourceAttribute role = endpoint.get("target_role");
        if (!role.isPresent() || role.word("READ_WRITE", "READ_ONLY").equals("READ_WRITE")) {
            return;
        }
        ResourceAttribute name = endpoint.get("db_proxy_name");
        List<CloudResource> proxies = ResourceLinks.in(primary.region(), inventory.all(ResourceKind.PROXY));
        boolean same = name.comparable().isPresent() && proxyName.comparable().isPresent()
                ? proxyName.is(name.compared())
                : ResourceLinks.one(name, proxies).equals(ResourceLinks.one(proxyName, proxies));
        if (!same) {
            return;
        }
        int readers = RdsDatabases.isRds(primary) ? RdsDatabases.standbys(primary) : instanceCount(primary) - 1;
        if (readers < 1 || primary.kind() == ResourceKind.AURORA_INSTANCE) {
            sketch.report(
                    FindingKind.PROXY_WITHOUT_READER,
                    endpoint,
                    "the read-only endpoint has no reader and fails every request, so clients are assumed not to use it");
            return;
        }
        sketch.readsFromReaders = true;
        sketch.approximate(
                endpoint,
                "read-only transactions are assumed to use the read-only endpoint of RDS Proxy, unless routing.reads says otherwise");
        if (readers == 1) {
            sketch.report(
                    FindingKind.PROXY_READERS,
                    endpoint,
                    "the read-only endpoint has one reader and never uses the writer, so the loss of either instance stops its reads");
        }
    }

    private void proxy() {
        List<CloudResource> groups = ResourceLinks.in(primary.region(), inventory.all(ResourceKind.PROXY_TARGET_GROUP));
        List<CloudResource> targets = proxyTargets(primary);
        for (CloudResource each : secondaries) {
            if (!targets.isEmpty() && proxyTargets(each).isEmpty()) {
                sketch.report(
                        FindingKind.NO_STANDBY_PROXY,
                        each,
                        "the cluster has no RDS Proxy in the files, but simulated clients find one there after a failover");
            }
        }
        for (CloudResource target : targets) {
            sketch.assume("aurora.driver", "proxy", target);
            sketch.approximate(target, "all clients are assumed to connect through RDS Proxy");
            List<CloudResource> proxies = ResourceLinks.certain(
                    target.get("db_proxy_name"), ResourceLinks.in(primary.region(), inventory.all(ResourceKind.PROXY)));
            proxies.forEach(each -> sketch.exact(each, "aurora.driver"));
            for (CloudResource each : ResourceLinks.in(primary.region(), inventory.all(ResourceKind.PROXY_ENDPOINT))) {
                proxyEndpoint(each, target.get("db_proxy_name"));
            }
            for (CloudResource group : groups) {
                ResourceAttribute name = group.get("db_proxy_name");
                boolean same = group == target
                        || !Collections.disjoint(proxies, ResourceLinks.certain(name, proxies))
                        || name.comparable()
                                .filter(target.get("db_proxy_name")::is)
                                .isPresent();
                if (same) {
                    sketch.exact(group, "aurora.proxy-wait");
                }
                if (same && group.get("connection_borrow_timeout").isPresent()) {
                    sketch.set(
                            "aurora.proxy-wait",
                            group.get("connection_borrow_timeout").whole(0, 3600) + "s",
                            group);
                }
            }
        }
    }
}
