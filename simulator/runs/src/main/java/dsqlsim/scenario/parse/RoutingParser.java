package dsqlsim.scenario.parse;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Topology;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.Shapes;
import dsqlsim.scenario.NearestEndpoint;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.RoutingSpec.By;
import dsqlsim.workload.RoutingSpec.Policy;
import dsqlsim.workload.RoutingSpec.Reads;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads {@code routing} of a workload. */
final class RoutingParser {
    private static final int CHECKERS_MAX = 1_000;

    /** Route 53's limit. */
    private static final int WEIGHT_MAX = 255;

    private final Settings settings;

    /** The regions that have an endpoint. */
    private final List<String> endpoints;

    private final NearestEndpoint nearest;

    /** The regions that have clients but no endpoint. */
    private final List<String> clientRegions;

    RoutingParser(Topology topology, Settings settings, NearestEndpoint nearest) {
        this.settings = settings;
        this.nearest = nearest;
        clientRegions = topology.places().clientRegions();
        List<String> regions = topology.places().fullRegionNames();
        boolean oneCluster = topology.design().family() == Family.DSQL
                && !topology.design().span().several();
        endpoints = oneCluster ? regions.subList(0, 1) : regions;
    }

    /** Returns the routing of a workload that states none. */
    ParsedRouting usual(String region, boolean readOnly) {
        String home = nearest(region, Reads.WRITER, readOnly);
        return new ParsedRouting(routing(home, List.of(), By.CLIENT, Reads.WRITER, Policy.FAILOVER, List.of()), false);
    }

    /** Returns the default endpoint of the clients in a region. */
    String nearest(String region, Reads reads, boolean readOnly) {
        return endpoints.contains(region) ? region : nearest.from(region, reads, readOnly);
    }

    /** A routing, and whether the file names its home endpoint. */
    record ParsedRouting(RoutingSpec spec, boolean statesHome) {}

    ParsedRouting parse(Cursor yaml, String region, boolean readOnly) {
        return yaml.record(fields -> fields(fields, region, readOnly));
    }

    private ParsedRouting fields(Cursor fields, String region, boolean readOnly) {
        BorrowedNames.inRouting(fields);
        Cursor policyField = fields.optional(
                "policy",
                "For DNS: the first healthy endpoint (failover), the nearest (latency), or by 'weights' (weighted). Default: failover.");
        Cursor homeField = fields.optional(
                "home",
                "The endpoint used in normal operation. Default: the clients' region, or else the nearest endpoint that can serve them.");
        Cursor failoverField = fields.optional("failover", "The endpoints to fail over to, in order.");
        By by = By.valueOf(word(
                fields.optional("by", "Failover by the clients themselves or by DNS. Default: client."),
                "client",
                "dns"));
        Reads reads = Reads.valueOf(word(
                fields.optional(
                        "reads",
                        "The target of read-only transactions, if the architecture has readers. Default: writer."),
                "writer",
                "reader"));
        String home = homeField.or(nearest(region, reads, readOnly), this::region);
        List<String> failover = new ArrayList<>(failoverField.or(List.of(), each -> each.list(this::region)));
        // The file does not show which endpoint is the nearest, so its list may name all of them.
        if (clientRegions.contains(region)
                && !homeField.present()
                && failover.removeIf(home::equals)
                && failover.isEmpty()) {
            failoverField.reject(home + " is the default endpoint of clients in " + region
                    + "; list another endpoint, or state 'home'");
        }
        Policy policy = Policy.valueOf(word(policyField, "failover", "latency", "weighted"));
        Cursor weightsField =
                fields.optional("weights", "For weighted DNS: the endpoints, each with a weight from 0 to 255.");
        Map<String, Integer> weights = weightsField.or(Map.of(), this::weights);
        if (by == By.DNS && settings.number("route53.checkers") > CHECKERS_MAX) {
            fields.reject("expected at most " + CHECKERS_MAX + " route53.checkers");
        }
        if (policyField.present() && by == By.CLIENT) {
            policyField.reject("applies only with 'by: dns'");
        }
        if (policy != Policy.WEIGHTED) {
            if (weightsField.present()) {
                weightsField.reject("applies only with 'policy: weighted'");
            }
            return new ParsedRouting(routing(home, failover, by, reads, policy, List.of()), homeField.present());
        }
        if (homeField.present() || failoverField.present()) {
            (homeField.present() ? homeField : failoverField)
                    .reject("cannot be combined with 'policy: weighted', whose 'weights' name the endpoints");
        }
        if (weights.values().stream().noneMatch(each -> each > 0)) {
            (weightsField.present() ? weightsField : fields)
                    .reject("'weights' needs an endpoint with a weight above 0");
            return usual(region, readOnly);
        }
        return new ParsedRouting(weighted(weights, by, reads), true);
    }

    /** The heaviest endpoint comes first, and counts as the home. */
    private RoutingSpec weighted(Map<String, Integer> weights, By by, Reads reads) {
        List<String> order = new ArrayList<>(weights.keySet());
        order.sort((one, other) -> Integer.compare(weights.get(other), weights.get(one)));
        return routing(
                order.get(0),
                order.subList(1, order.size()),
                by,
                reads,
                Policy.WEIGHTED,
                order.stream().map(weights::get).toList());
    }

    private Map<String, Integer> weights(Cursor yaml) {
        Map<String, Integer> weights = new LinkedHashMap<>();
        yaml.entries((name, value) -> {
            int weight = value.value(Shape.integer(0, WEIGHT_MAX)).intValue();
            weights.put(region(name), weight);
            return weight;
        });
        return weights;
    }

    /** Reads one of some words, the first by default, as the name of an enum constant. */
    private static String word(Cursor yaml, String... words) {
        return yaml.or(words[0], Shape.word(List.of(words))).toUpperCase(Locale.ROOT);
    }

    private RoutingSpec routing(
            String home, List<String> failover, By by, Reads reads, Policy policy, List<Integer> weights) {
        return new RoutingSpec(
                home,
                failover,
                by,
                reads,
                (int) Math.max(1, settings.number("routing.failures")),
                Math.max(1, settings.nanos("routing.retry-home-after")),
                policy,
                settings.nanos("routing.dns-ttl"),
                weights);
    }

    private String region(Cursor yaml) {
        return yaml.value(Shapes.region(endpoints));
    }
}
