package dsqlsim.importer.infrastructure;

import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import java.util.List;
import java.util.Optional;

/**
 * Reads {@code max_connections} from parameter groups. A value that the files leave open is an open finding, and never
 * stops an import.
 */
record StatedConnections(SystemSketch sketch) {
    private static final String PARAMETER = "max_connections";

    /** Sets the writer's limit if the files state it. The model has one limit for the instances of all regions. */
    void translate(CloudResource primary, CloudResource writer) {
        Optional<CloudResource> group = groupOf(writer, primary);
        Optional<Integer> limit = group.flatMap(this::limit);
        for (CloudResource cluster : sketch.database.clusters()) {
            sharedGroup(cluster); // Its limit counts as read, even if no instance uses it.
            for (CloudResource each : AuroraSettings.instancesOf(cluster, sketch.inventory)) {
                Optional<CloudResource> ownGroup = groupOf(each, cluster);
                Optional<Integer> own = ownGroup.flatMap(this::limit);
                if (!own.equals(limit) || ownGroup.isPresent() != group.isPresent()) {
                    sketch.approximate(
                            each,
                            "the instances differ in max_connections, and all have that of " + writer.address(),
                            own.orElse(0) > limit.orElse(Integer.MAX_VALUE),
                            cluster == primary ? FindingKind.SMALL_STANDBY : FindingKind.SMALL_SECONDARY,
                            "that its own limit is enough");
                }
            }
        }
        if (limit.isPresent()) {
            sketch.set("engine.max-connections", limit.get(), group.orElseThrow());
        } else if (group.isPresent()) {
            sketch.report(
                    FindingKind.UNVERIFIED_PARAMETER,
                    writer,
                    "the files do not give max_connections as a number, so its default is simulated ("
                            + parameter(group.get()).flag("N") + " states it)");
        }
    }

    private Optional<CloudResource> sharedGroup(CloudResource cluster) {
        return group(
                cluster,
                cluster.get("db_cluster_parameter_group_name"),
                ResourceKind.PARAMETER_GROUP,
                cluster.region());
    }

    /** An instance's own group takes precedence over its cluster's. */
    private Optional<CloudResource> groupOf(CloudResource instance, CloudResource cluster) {
        ResourceAttribute ofRds = instance.get("parameter_group_name");
        ResourceAttribute name = ofRds.isPresent() ? ofRds : instance.get("db_parameter_group_name");
        return group(instance, name, ResourceKind.INSTANCE_PARAMETER_GROUP, cluster.region())
                .or(() -> sharedGroup(cluster));
    }

    /** Returns the group that a name refers to, if it sets the parameter. */
    private Optional<CloudResource> group(
            CloudResource owner, ResourceAttribute name, ResourceKind kind, String region) {
        List<CloudResource> groups =
                ResourceLinks.unambiguous(name, ResourceLinks.in(region, sketch.inventory.all(kind)));
        if (groups.size() == 1 && sketch.inventory.isReadable(groups.get(0))) {
            sketch.exact(groups.get(0), "the parameters of " + owner.address());
            return Optional.of(groups.get(0)).filter(each -> parameter(each).isPresent());
        }
        if (kind == ResourceKind.INSTANCE_PARAMETER_GROUP
                && name.isPresent()
                && !name.comparable().orElse("").startsWith("default.")) {
            reportGroup(sketch, owner, name);
        }
        return Optional.empty();
    }

    /** Reports a parameter group that the import cannot read. It can limit the connections, or block commits. */
    static void reportGroup(SystemSketch sketch, CloudResource owner, ResourceAttribute name) {
        sketch.report(
                FindingKind.UNVERIFIED_PARAMETER,
                owner,
                "the files do not identify its parameter group, so parameters such as max_connections were not"
                        + " checked. Add its file, or state " + name.flag("ADDRESS|none"));
    }

    private static ResourceAttribute parameter(CloudResource group) {
        return group.get("parameter").get(PARAMETER);
    }

    private Optional<Integer> limit(CloudResource group) {
        return parameter(group).value() instanceof TextValue value
                        && !value.sensitive()
                        && value.text().matches("[1-9]\\d{0,6}")
                ? Optional.of(Integer.parseInt(value.text()))
                : Optional.empty();
    }
}
