package dsqlsim.scenario.parse;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Topology;
import dsqlsim.fault.FaultKind;
import dsqlsim.fault.Faults;
import dsqlsim.fault.Restore;
import dsqlsim.ledger.Shapes;
import dsqlsim.scenario.Architectures;
import dsqlsim.service.Clusters;
import dsqlsim.service.Clusters.ClusterState;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.text.Suggestion;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Reads what an operator is to do: exactly one action, with the region it is about. */
final class OrderParser {
    private static final List<String> STATES =
            Arrays.stream(ClusterState.values()).map(ClusterState::label).toList();

    private final Topology topology;
    private final List<String> regions;
    private final ResizeParser resizes;

    OrderParser(Topology topology) {
        this.topology = topology;
        this.regions = topology.places().fullRegionNames();
        this.resizes = new ResizeParser(topology);
    }

    /** The actions, by name, for a record that must have exactly one of them. */
    Map<String, Cursor.Alternative<Order>> alternatives() {
        Map<String, Cursor.Alternative<Order>> all = new LinkedHashMap<>();
        add(
                all,
                "create",
                "Creates the cluster of a region. Without any `create`, all clusters exist from the start.",
                this::create);
        add(
                all,
                "peer",
                "Peers the clusters of two regions that are in state PENDING_SETUP. Three peers need two such actions.",
                this::peer);
        region(all, "update", "Updates a cluster, which is temporarily in state UPDATING.");
        region(all, "protect", "Enables deletion protection.");
        region(all, "unprotect", "Disables deletion protection.");
        region(all, "delete", "Deletes a cluster. A peered cluster stays in PENDING_DELETE until its peer is deleted.");
        to(all, "failover", "Promotes a secondary region. Unreplicated commits are lost.");
        to(all, "switchover", "Swaps the primary and a secondary region without data loss.");
        to(all, "promote-reader", "Aurora: promotes a reader in the region to writer.");
        to(all, "add-instance", "Aurora: adds an instance to a region that has only storage.");
        add(
                all,
                "restore",
                "Undoes a bad write or dropped table by a restore into a new cluster. Without one, "
                        + Architectures.of(Family.SELF_MANAGED, false).name()
                        + " replaces a failed primary.",
                this::restore);
        inDns(all, "take-out", "Removes the region's endpoint from DNS.");
        inDns(all, "put-back", "Returns the region's endpoint to DNS once it is healthy.");
        region(all, "promote-cache", "Makes the region's cache the primary.");
        add(all, Order.SPLIT, "DSQL: splits a shard or a storage partition in two.", resizes::split);
        add(all, ResizeParser.ADD_REPLICA, "DSQL: adds a replica to a storage partition.", resizes::addReplica);
        return all;
    }

    private void add(
            Map<String, Cursor.Alternative<Order>> all, String action, String meaning, Function<Cursor, Order> parser) {
        all.put(action, new Cursor.Alternative<>(meaning, parser));
    }

    private void region(Map<String, Cursor.Alternative<Order>> all, String action, String meaning) {
        add(all, action, meaning, yaml -> new Order(action, Map.of(Order.REGION, region(yaml))));
    }

    /** The application of a region without the database can have a DNS record too. */
    private void inDns(Map<String, Cursor.Alternative<Order>> all, String action, String meaning) {
        Shape<String> region = Shapes.region(topology.places().hostRegionNames());
        add(all, action, meaning, yaml -> new Order(action, Map.of(Order.REGION, yaml.value(region))));
    }

    private void to(Map<String, Cursor.Alternative<Order>> all, String action, String meaning) {
        add(
                all,
                action,
                meaning,
                yaml -> yaml.record(fields ->
                        new Order(action, Map.of("to", region(fields.field("to", "Target region."))))));
    }

    private Order restore(Cursor yaml) {
        return new Order(Restore.NAME, Restore.parseOperation(yaml, topology));
    }

    private Order create(Cursor yaml) {
        return yaml.byForm(
                "a region, or region and deletion-protection",
                each -> new Order("create", Map.of(Order.REGION, region(each))),
                null,
                each -> each.record(fields -> {
                    Map<String, String> parameters = new LinkedHashMap<>();
                    parameters.put(Order.REGION, region(fields.field("region", "Region of the cluster.")));
                    boolean on = fields.optional("deletion-protection", "Enables deletion protection. Default: false.")
                            .or(false, Shape.SWITCH);
                    parameters.put("deletion-protection", Boolean.toString(on));
                    return new Order("create", parameters);
                }));
    }

    private Order peer(Cursor yaml) {
        return yaml.record(fields -> {
            Map<String, String> parameters = new LinkedHashMap<>();
            Cursor with = fields.field("with", "Region of the peer cluster.");
            parameters.put(
                    Order.REGION, region(fields.field("region", "Region of the cluster that receives the request.")));
            parameters.put("with", region(with));
            if (parameters.get("with").equals(parameters.get(Order.REGION))) {
                with.reject("expected another region");
            }
            String wanted = fields.optional(
                            "wait-for",
                            "Polls until the cluster is in this state before peering. Default: do not wait.")
                    .or(null, Shape.word(STATES));
            if (wanted != null) {
                parameters.put("wait-for", wanted);
            }
            return new Order("peer", parameters);
        });
    }

    private String region(Cursor yaml) {
        return yaml.value(Shapes.region(regions));
    }

    /** Reads {@code operations}: what operators do, and when. What the file alone shows to be out of order is a mistake of the file. */
    static final class OperationsParser {
        private final OrderParser orders;
        private final long durationNanos;
        private final Map<String, ScheduledOrder> latest = new HashMap<>(); // Looked up, never iterated.
        private long reached;

        /** The steps and monitors so far that a step can wait for, by id. */
        private final Map<String, ScheduledOrder> named = new LinkedHashMap<>();

        OperationsParser(Topology topology, long durationNanos, List<MonitorSpec> monitors) {
            for (MonitorSpec each : monitors) {
                if (each != null && each.order() != null) {
                    named.put(each.name(), new ScheduledOrder(0, each.order(), 0));
                }
            }
            this.orders = new OrderParser(topology);
            this.durationNanos = durationNanos;
        }

        List<ScheduledOrder> parse(Cursor yaml) {
            return yaml.list(each -> each.record(this::step));
        }

        private ScheduledOrder step(Cursor fields) {
            Cursor atField = fields.optional("at", "Time of the operation. Required unless 'after' is given.");
            Cursor idField = fields.optional("id", "Name by which a later operation can wait for this one.");
            Cursor afterField = fields.optional(
                    "after", "Id of an earlier operation, or name of a monitor, whose action must complete first.");
            Cursor delayField = fields.optional("delay", "Time from that completion to this operation. Default: 0s.");
            String id = idField.or(null, Shape.NAME);
            String after = afterField.or(null, this::predecessor);
            long delay = delayField.or(0L, Shape.DURATION);
            long at = atField.or(0L, this::time);
            if (atField.present() == afterField.present()) {
                fields.reject(atField.present() ? "expected either 'at' or 'after', not both" : "'at' is missing");
            }
            if (delayField.present() && !afterField.present()) {
                delayField.reject("applies only with 'after'");
            }
            if (named.containsKey(after)) {
                at = Math.min(durationNanos, named.get(after).atNanos() + delay);
            }
            fields.adviseOn(Faults.all().stream().map(FaultKind::name).toList(), "list it under 'faults'");
            ScheduledOrder step = new ScheduledOrder(
                    at, fields.exactlyOne("operation", orders.alternatives()), fields.line(), id, after, delay);
            if (Clusters.ACTIONS.contains(step.order().action())) {
                inOrder(fields, step);
            }
            if (id != null && named.put(id, step) != null) {
                idField.reject("another operation or monitor is already named '" + id + "'");
            }
            return step;
        }

        private long time(Cursor yaml) {
            long at = yaml.value(Shape.DURATION);
            if (at >= durationNanos) {
                yaml.reject("the operation begins after the end of the run");
            } else if (at < reached) {
                yaml.reject("expected the operations in chronological order");
            } else {
                reached = at;
            }
            return at;
        }

        private String predecessor(Cursor yaml) {
            String id = yaml.value(Shape.NAME);
            ScheduledOrder step = named.get(id);
            if (step == null && !yaml.refused()) {
                yaml.reject("no earlier operation has the id '" + id + "', and no monitor with an action has that name"
                        + Suggestion.of(id, named.keySet()));
            } else if (step != null && Clusters.ACTIONS.contains(step.order().action())) {
                yaml.reject("an operation cannot wait for '" + step.order().action()
                        + "'; use 'at', or 'wait-for' in 'peer'");
            }
            return id;
        }

        private void inOrder(Cursor fields, ScheduledOrder step) {
            Order order = step.order();
            ScheduledOrder before = latest.put(order.region(), step);
            if (!order.action().equals("create")
                    || before == null
                    || before.order().action().equals("delete")) {
                return;
            }
            fields.reject("'" + order + "' must come before '" + before.order() + "' in line " + before.line());
        }
    }
}
