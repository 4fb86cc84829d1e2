package dsqlsim.importer.infrastructure;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.ResourceInventory.ResourceFate;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedSetting;
import dsqlsim.ledger.AssumedValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Groups Aurora clusters into databases, and finds the primary region of a global one. */
final class AuroraClusters {
    private final List<CloudResource> clusters = new ArrayList<>();

    /** The global cluster of each cluster that has one in the files. */
    private final Map<CloudResource, CloudResource> globals = new LinkedHashMap<>();

    /** The clusters that a global cluster names as its source or its current writer. */
    private final Set<CloudResource> sources = new LinkedHashSet<>();

    private final Set<CloudResource> writers = new LinkedHashSet<>();

    AuroraClusters(ResourceInventory inventory) {
        for (CloudResource each : inventory.all(ResourceKind.AURORA_CLUSTER)) {
            if (RdsDatabases.isRds(each)) {
                continue;
            }
            if (each.get("engine_mode").is("serverless")) {
                inventory.mark(each, ResourceFate.UNSUPPORTED, "Aurora Serverless v1 is not modelled");
            } else if (isLimitless(each, inventory)) {
                inventory.mark(
                        each,
                        ResourceFate.UNSUPPORTED,
                        "Aurora Limitless has shards and routers, which are not modelled");
            } else {
                clusters.add(each);
            }
        }
        List<CloudResource> all = inventory.all(ResourceKind.GLOBAL_CLUSTER);
        all.forEach(this::findMembers);
        for (CloudResource each : clusters) {
            ResourceAttribute name = each.get("global_cluster_identifier");
            if (globals.containsKey(each)) {
                continue;
            }
            if (name.value() instanceof UnknownValue unknown) {
                // The attribute is optional, so a hidden reference can also be null. That is assumed if nothing could
                // be joined.
                boolean isAlone = all.isEmpty()
                        && clusters.stream()
                                .allMatch(other -> other.get("region")
                                        .value()
                                        .equals(each.get("region").value()));
                if (ResourceLinks.certain(name, all).isEmpty() && !(unknown.hidden() && isAlone)) {
                    throw name.missing(all.isEmpty() ? "NAME|none" : "ADDRESS|none");
                }
            }
            ResourceLinks.one(name, all).ifPresent(global -> globals.put(each, global));
        }
    }

    private static boolean isLimitless(CloudResource cluster, ResourceInventory inventory) {
        return cluster.get("cluster_scalability_type").is("limitless")
                || cluster.get("engine_version").comparable().orElse("").endsWith("-limitless")
                || inventory.all(ResourceKind.SHARD_GROUP).stream()
                        .anyMatch(each -> !ResourceLinks.mentioned(each.get("db_cluster_identifier"), List.of(cluster))
                                .isEmpty());
    }

    private void findMembers(CloudResource global) {
        for (ResourceAttribute member : global.get("global_cluster_members").blocks()) {
            for (CloudResource each : ResourceLinks.certain(member.get("db_cluster_arn"), clusters)) {
                globals.put(each, global);
                if (member.get("is_writer").is("true")) {
                    writers.add(each);
                }
            }
        }
        ResourceAttribute source = global.get("source_db_cluster_identifier");
        if (source.isPresent()) {
            List<CloudResource> near =
                    ResourceLinks.regionIn(source).isPresent() ? clusters : ResourceLinks.in(global.region(), clusters);
            ResourceLinks.one(source, near).ifPresent(each -> {
                globals.put(each, global);
                sources.add(each);
            });
        }
    }

    List<ImportedDatabase> databases() {
        ListMultimap<Object, CloudResource> groups = LinkedListMultimap.create();
        for (CloudResource each : clusters) {
            Optional<String> name = each.get("global_cluster_identifier").comparable();
            groups.put(globals.containsKey(each) ? globals.get(each) : name.isPresent() ? name.get() : each, each);
        }
        List<ImportedDatabase> databases = new ArrayList<>();
        for (Object key : groups.keySet()) {
            List<CloudResource> members = List.copyOf(groups.get(key));
            List<String> regions =
                    members.stream().map(CloudResource::region).distinct().toList();
            databases.add(new ImportedDatabase(false, members, regions));
        }
        return databases;
    }

    /** Puts the primary region first, unless the user has chosen it, and records the fates of the clusters. */
    void translate(SystemSketch sketch, boolean isPrimaryChosen) {
        List<CloudResource> members = sketch.database.clusters();
        if (members.size() > sketch.regions.size()) {
            throw new MissingInput(members.get(0)
                    .declaration()
                    .problem("a global database has one cluster per region; correct the regions of "
                            + ResourceLinks.addresses(members)));
        }
        if (members.size() > 1 && !isPrimaryChosen) {
            sketch.moveFirst(primary(members).region());
        }
        CloudResource primary = sketch.firstCluster();
        for (CloudResource each : members) {
            sketch.exact(each, (each == primary ? "primary region " : "secondary region ") + each.region());
            if (globals.containsKey(each)) {
                sketch.exact(globals.get(each), sketch.database.architecture());
            }
        }
        boolean isGlobal = globals.containsKey(primary)
                || primary.get("global_cluster_identifier").comparable().isPresent();
        if (members.size() == 1 && isGlobal) {
            sketch.report(
                    FindingKind.NO_SECONDARY,
                    primary,
                    "the files hold no other cluster of its global database, so one region is simulated");
        } else if (members.size() == 1
                && primary.get("replication_source_identifier").isPresent()) {
            sketch.report(
                    FindingKind.READ_REPLICA,
                    primary,
                    "the cluster is a read replica, but is simulated with a writer. Check that it has been promoted");
        }
        if (!primary.get("engine")
                .word("aurora-postgresql", "aurora-mysql", "aurora")
                .equals("aurora-postgresql")) {
            sketch.approximate(
                    primary,
                    "the cluster runs Aurora MySQL, but only InnoDB's lock timers are modelled, and not its gap locks or repeatable read");
            // A parameter group or a session can change these, so a value in the user's scenario is kept.
            for (String each : RdsFacts.fields("innodb")) {
                String value = AssumedValue.of(RdsFacts.text("innodb", each).orElseThrow());
                sketch.fallbacks.put("engine." + each, new SketchedSetting(value, primary.address()));
            }
        }
    }

    /** Applies the evidence in order of strength. Only a primary is created with credentials or from a snapshot. */
    private CloudResource primary(List<CloudResource> members) {
        List<Predicate<CloudResource>> evidence = List.of(
                writers::contains,
                sources::contains,
                each -> each.get("master_username").is("true")
                        || each.get("snapshot_identifier").is("true"),
                each -> !each.get("source_region").isPresent()
                        && !each.get("replication_source_identifier").isPresent(),
                each -> each.get("master_username").isPresent());
        for (Predicate<CloudResource> test : evidence) {
            List<CloudResource> found = members.stream().filter(test).toList();
            if (found.size() == 1) {
                return found.get(0);
            }
        }
        throw new MissingInput(members.get(0)
                .declaration()
                .problem("the files do not show the primary region of the global database; add --primary with one of "
                        + members.stream().map(CloudResource::region).collect(Collectors.joining(", "))));
    }
}
