package dsqlsim.fault;

import dsqlsim.architecture.Topology;
import dsqlsim.ledger.AwsRegion;
import dsqlsim.text.Keywords;
import dsqlsim.text.Suggestion;
import dsqlsim.world.Geography;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.List;
import java.util.Optional;

/** Reads what a fault hits, and refuses what the topology does not have. */
public final class Targets {
    private Targets() {}

    /** A place, one selection of nodes, or a list of either. */
    public static List<Target> parse(Cursor yaml, FaultScope scope) {
        return yaml.byForm(
                "a region, a zone or a node selector",
                each -> List.of(place(each, scope)),
                each -> notEmpty(each, each.<Target>list(element -> one(element, scope))),
                each -> selections(each, scope));
    }

    /** A region, or a list of them: where an endpoint is. */
    static List<Target> regions(Cursor yaml, FaultScope scope) {
        return yaml.byForm(
                "a region",
                each -> List.of(region(each, scope)),
                each -> notEmpty(each, each.<Target>list(element -> region(element, scope))),
                null);
    }

    /** A place or nodes inside a record that has other fields, too: under {@code target}, or its fields right here. */
    static List<Target> among(Cursor fields, FaultScope scope) {
        Cursor target = fields.optional(
                "target",
                "A region, a zone, a node selector or a list of them. The fields of one selector can also be given directly.");
        List<Target> here = List.of(selection(fields, scope, target.present()));
        if (target.present()) {
            here.get(0).keys().forEach(key -> scope.notes().ignored(key, "beside 'target'. Move it into the target."));
        }
        return target.or(here, each -> parse(each, scope));
    }

    /** One place or one selection of nodes. */
    static Target one(Cursor yaml, FaultScope scope) {
        return yaml.byForm(
                "a region, a zone or a node selector",
                each -> place(each, scope),
                null,
                each -> each.<Target>record(fields -> selection(fields, scope)));
    }

    /** The name of a region or a zone. */
    public static Target place(Cursor yaml, FaultScope scope) {
        String given = yaml.value(Shape.TEXT);
        List<String> known = scope.topology().places().placeNames();
        String name = Keywords.match(given, known).orElse(given);
        Optional<Target> found = find(name, scope.topology().places());
        if (found.isEmpty()) {
            String meant = AwsRegion.at(name)
                    .map(AwsRegion::name)
                    .filter(known::contains)
                    .orElse(name);
            yaml.refuseReference("unknown region or zone '" + name + "'" + Suggestion.of(meant, known)
                    + known(known, scope.topology().places()));
        }
        return found.orElse(Target.region(name));
    }

    private static List<Target> selections(Cursor yaml, FaultScope scope) {
        Target selection = yaml.record(fields -> selection(fields, scope));
        return List.of(selection);
    }

    private static Target selection(Cursor fields, FaultScope scope) {
        return selection(fields, scope, false);
    }

    private static Target selection(Cursor fields, FaultScope scope, boolean elsewhere) {
        Cursor zoneField = fields.optional("zone", "Selects the nodes of this zone.");
        Cursor regionField = fields.optional("region", "Selects the nodes of this region.");
        Cursor roleField = fields.optional("role", "Selects the nodes of this role.");
        Target region = regionField.or(new Target(null, null, null, -1, -1, 1), each -> region(each, scope));
        Target in = zoneField.or(region, each -> zone(each, scope));
        if (zoneField.present() && region.region() != null && !region.region().equals(in.region())) {
            scope.notes().ignored("region", "beside a zone of another region. Remove one of the two.");
        }
        String role =
                roleField.or(null, Shape.known(Roles.known(scope.topology().design())));
        if (!elsewhere && !zoneField.present() && !regionField.present() && !roleField.present()) {
            fields.reject("expected a role, a region or a zone");
        }
        Cursor shardField = fields.optional("shard", "Selects the nodes of this shard, numbered from 0.");
        int shard = shardField.or(-1L, Shape.integer(0, 1_000)).intValue();
        if (shard >= scope.topology().shards()) {
            shardField.reject("there is no shard " + shard + "; shards are numbered from 0 to "
                    + (scope.topology().shards() - 1));
        }
        Cursor partitionField = fields.optional(
                "partition", "Selects the storage replicas of this partition, numbered from 0. Needs 'role: storage'.");
        int partition = partitionField.or(-1L, Shape.integer(0, 1_000)).intValue();
        if (partition >= scope.topology().partitions()) {
            partitionField.reject("there is no partition " + partition + "; partitions are numbered from 0 to "
                    + (scope.topology().partitions() - 1));
        } else if (partition >= 0 && (shard >= 0 || !Roles.STORAGE.equals(role))) {
            partitionField.reject("'partition' needs 'role: storage', and excludes 'shard'");
        }
        int pick = fields.optional("pick", "Selects one of the matching nodes by its index, from 0.")
                .or(-1L, Shape.integer(0, 1_000_000))
                .intValue();
        double share = fields.optional("share", "Share of the matching nodes to select. Default: 100%.")
                .or(1.0, Shape.SHARE);
        if (pick >= 0 && share > 0 && share < 1) {
            scope.notes().ignored("share", "beside 'pick', which selects one node. Remove one of the two.");
        }
        return new Target(in.region(), in.zone(), role, Math.max(shard, partition), pick, share);
    }

    private static Target region(Cursor yaml, FaultScope scope) {
        Target place = place(yaml, scope);
        if (place.zone() != null) {
            yaml.reject("expected a region, not the zone '" + place.zone() + "'");
        }
        return place;
    }

    private static Target zone(Cursor yaml, FaultScope scope) {
        Target place = place(yaml, scope);
        if (place.zone() == null && exists(place, scope)) {
            yaml.reject("expected a zone, not the region '" + place.region() + "'" + exampleZone(place, scope));
        }
        return place;
    }

    /** Returns the end of an error message that names a valid zone, in the target's region if that has clients. */
    static String exampleZone(Target target, FaultScope scope) {
        Geography places = scope.topology().places();
        boolean inRegion = target.region() != null && places.hostsClients(target.region());
        String region = inRegion ? target.region() : places.regionName(0);
        return "; a valid zone is " + places.zoneNames(region).getFirst();
    }

    /** True if a place is in the topology: if not, that has been said. */
    static boolean exists(Target place, FaultScope scope) {
        String name = place.zone() == null ? place.region() : place.zone();
        return name != null && find(name, scope.topology().places()).isPresent();
    }

    static Optional<Target> find(String name, Geography places) {
        return places.regionOf(name)
                .map(region -> region.equals(name) ? Target.region(name) : Target.zone(region, name));
    }

    private static String known(List<String> names, Geography places) {
        return names.size() > 12
                ? " (known: " + places.regionName(0) + ", " + places.zoneName(0, 0) + " and others)"
                : " (known: " + String.join(", ", names) + ")";
    }

    private static <T> List<T> notEmpty(Cursor yaml, List<T> list) {
        if (list.isEmpty()) {
            yaml.reject("expected at least one region, zone or node selector");
        }
        return list;
    }

    /**
     * The subjects of a scenario's faults: its places, and its workloads and tables by name.
     *
     * @param notes receives the keys that have no effect.
     * @param operatorNanos the decision time of a failover or restore that states none
     */
    public record FaultScope(
            Topology topology,
            List<String> workloads,
            List<String> tables,
            FaultNotes.Collector notes,
            long operatorNanos) {
        public FaultScope {
            workloads = List.copyOf(workloads);
            tables = List.copyOf(tables);
        }

        /** A scope with its own notes. */
        public FaultScope(Topology topology, List<String> workloads, List<String> tables, long operatorNanos) {
            this(topology, workloads, tables, new FaultNotes.Collector(), operatorNanos);
        }

        /** A scope in which the names of tables are not checked, and orders take effect at once. */
        public FaultScope(Topology topology, List<String> workloads) {
            this(topology, workloads, List.of(), 0);
        }
    }

    /** Reads which workload a fault is about. */
    static final class Workloads {
        private Workloads() {}

        /** Its name; null, when the field is left out, is all of them. */
        static String parse(Cursor fields, FaultScope scope) {
            return fields.optional("workload", "Name of the affected workload. Default: all workloads.")
                    .or(null, Shape.known(scope.workloads()));
        }
    }

    /** The name of a disruption, by the nodes that it costs. */
    static final class Nodes {
        private Nodes() {}

        /** The type of disruption that a loss of these places or nodes is. */
        static Disruption disruption(List<Target> targets) {
            Disruption widest = Disruption.INFRASTRUCTURE;
            for (Target target : targets) {
                boolean wholeApplication = Roles.APPLICATION.equals(target.role()) && target.selectsAll();
                Disruption own = !target.isPlace() && !wholeApplication
                        ? Disruption.INFRASTRUCTURE
                        : target.zone() == null ? Disruption.REGION : Disruption.ZONE;
                widest = own.compareTo(widest) > 0 ? own : widest;
            }
            return widest;
        }
    }
}
