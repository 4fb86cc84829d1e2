package dsqlsim.importer.infrastructure;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.ResourceInventory.ResourceFate;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedRouting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates Route 53 records that have a routing policy, and their health checks. */
final class DnsRecords {
    private static final int WEIGHT_MAX = 255;

    /** The TTL of a load balancer, which is also the default of routing.dns-ttl. */
    private static final int ALIAS_TTL_SECONDS = 60;

    private final SystemSketch sketch;
    private final ResourceInventory inventory;
    private final EndpointHosts hosts;

    /** The region whose endpoint each health check of the chosen records probes. */
    private final Map<CloudResource, String> probed = new LinkedHashMap<>();

    DnsRecords(SystemSketch sketch) {
        this.sketch = sketch;
        inventory = sketch.inventory;
        hosts = new EndpointHosts(inventory);
    }

    /** Returns the region that a health check probes, if the files show it. */
    Optional<String> regionProbedBy(CloudResource check) {
        return hosts.regionProbedBy(check).or(() -> Optional.ofNullable(probed.get(check)));
    }

    /** {@code homes} are the regions of the workloads. */
    void translate(Optional<String> chosen, List<String> homes) {
        ListMultimap<String, CloudResource> byName = LinkedListMultimap.create();
        for (CloudResource each : inventory.all(ResourceKind.DNS_RECORD)) {
            if (policyOf(each).isEmpty()) {
                if (each.get("set_identifier").isPresent()) {
                    inventory.mark(
                            each, ResourceFate.UNSUPPORTED, "only failover, latency and weighted routing are modelled");
                }
            } else if (sketch.endpoints().size() == 1) {
                inventory.mark(each, ResourceFate.IRRELEVANT, "the database has one endpoint");
            } else {
                byName.put(EndpointHosts.nameOf(each.get("name")), each);
            }
        }
        List<List<CloudResource>> names = Multimaps.asMap(byName).values().stream()
                .flatMap(each -> byZone(each).stream())
                .toList();
        ResourceChoice.among(
                        names, records -> records, records -> records.get(0).address(), "--dns", chosen, inventory)
                .ifPresent(records -> route(ofOneType(records), homes));
    }

    /** Records of one name in different hosted zones are separate. A record whose zone is unknown can be in any of them. */
    private static List<List<CloudResource>> byZone(List<CloudResource> records) {
        if (records.stream().allMatch(each -> each.get("zone_name").comparable().isPresent())) {
            return List.copyOf(
                    Multimaps.asMap(Multimaps.index(records, each -> EndpointHosts.nameOf(each.get("zone_name"))))
                            .values());
        }
        ListMultimap<String, CloudResource> zones = LinkedListMultimap.create();
        for (CloudResource each : records) {
            ResourceAttribute zone = each.get("zone_id");
            zones.put(
                    zone.value() instanceof UnknownValue unknown
                            ? String.join(",", unknown.targets())
                            : zone.comparable().orElse(""),
                    each);
        }
        // One stack can create a zone whose identifier another stack receives as a parameter.
        boolean isComparable = records.stream()
                        .map(each -> each.get("zone_id").comparable().isPresent())
                        .distinct()
                        .count()
                == 1;
        return zones.containsKey("") || !isComparable
                ? List.of(records)
                : List.copyOf(Multimaps.asMap(zones).values());
    }

    /** Route 53 answers from the records of one type, so the weights of A and AAAA records do not add up. */
    private List<CloudResource> ofOneType(List<CloudResource> records) {
        for (String type : List.of("A", "CNAME", "AAAA")) {
            Map<Boolean, List<CloudResource>> parts = records.stream()
                    .collect(Collectors.partitioningBy(each -> each.get("type").is(type)
                            || each.get("type").comparable().isEmpty()));
            if (records.stream().anyMatch(each -> each.get("type").is(type))) {
                parts.get(false)
                        .forEach(each -> inventory.mark(
                                each,
                                ResourceFate.UNSUPPORTED,
                                "only the " + type + " records of this name are simulated"));
                return parts.get(true);
            }
        }
        return records;
    }

    /** Returns the routing policy of a record, or the empty text if it has none that is modelled. */
    static String policyOf(CloudResource record) {
        if (record.get("failover").isPresent()) {
            return "failover";
        }
        if (record.get("latency_region").isPresent()) {
            return "latency";
        }
        return record.get("weight").isPresent() ? "weighted" : "";
    }

    private void route(List<CloudResource> records, List<String> homes) {
        String policy = policyOf(records.get(0));
        if (records.stream().anyMatch(each -> !policyOf(each).equals(policy))) {
            throw new MissingInput(records.get(0)
                    .declaration()
                    .problem("the records of this name have different routing policies; correct the files, or add"
                            + " --dns none"));
        }
        List<CloudResource> ordered = new ArrayList<>(records);
        if (policy.equals("failover")) {
            ordered.sort(Comparator.comparing(each -> each.get("failover").word("PRIMARY", "SECONDARY")));
            refuseRepeated(
                    ordered,
                    "failover",
                    "one primary and one secondary record",
                    ordered.get(0).get("failover").is("PRIMARY") ? "SECONDARY" : "PRIMARY");
        }
        refuseRepeated(ordered, "set_identifier", "one record for each set identifier", "NAME");
        Map<String, Integer> endpoints = new LinkedHashMap<>();
        Map<CloudResource, String> used = new LinkedHashMap<>();
        for (CloudResource each : ordered) {
            String region = regionOf(each, records);
            if (sketch.endpoints().contains(region)) {
                endpoints.merge(region, each.get("weight").whole(0, WEIGHT_MAX, 1), Integer::sum);
                used.put(each, region);
            } else {
                inventory.mark(each, ResourceFate.UNSUPPORTED, "the database has no endpoint in " + region);
                sketch.report(
                        FindingKind.UNVERIFIED_ROUTING,
                        each,
                        "the DNS record for " + region + " is left out, because the database has no endpoint there."
                                + " Check that the users whom it gets are served");
            }
        }
        if (endpoints.isEmpty()) {
            return;
        }
        if (endpoints.values().stream().allMatch(each -> each == 0)) {
            // Route 53 treats such records as equal.
            endpoints.replaceAll((region, weight) -> Collections.frequency(used.values(), region));
        }
        int heaviest = Collections.max(endpoints.values());
        if (heaviest > WEIGHT_MAX) {
            endpoints.replaceAll((region, weight) -> (int) Math.ceil((double) weight * WEIGHT_MAX / heaviest));
            used.keySet()
                    .forEach(each ->
                            sketch.approximate(each, "the sums of the weights are scaled to at most " + WEIGHT_MAX));
        }
        if (records.getFirst().get("name").value() instanceof UnknownValue first) {
            used.keySet()
                    .forEach(each -> sketch.approximate(
                            each,
                            "records whose name is unknown are assumed to share one name",
                            each.get("name").value() instanceof UnknownValue own
                                    && own.parts().equals(first.parts()),
                            FindingKind.UNVERIFIED_ROUTING,
                            "that they do"));
        }
        used.forEach((record, region) -> sketch.exact(record, policy + " routing to " + region));
        timeToLive(used.keySet());
        DnsFailover failover = new DnsFailover(sketch, used, endpoints, homes);
        HealthCheckRules checks = new HealthCheckRules(sketch, used, failover.activeRegions());
        used.forEach((record, region) -> checks.checkOf(record).ifPresent(each -> probed.putIfAbsent(each, region)));
        Set<String> operated = failover.translate(checks);
        sketch.routing = Optional.of(new SketchedRouting(policy, endpoints, List.copyOf(used.keySet()), operated));
    }

    /** Refuses each record that has the same value of an attribute as an earlier one. */
    private void refuseRepeated(List<CloudResource> records, String attribute, String rule, String answer) {
        Map<String, CloudResource> firsts = new LinkedHashMap<>();
        for (CloudResource each : records) {
            each.get(attribute)
                    .comparable()
                    .map(value -> firsts.putIfAbsent(value, each))
                    .ifPresent(first -> inventory.refuse(
                            FindingKind.INVALID_RECORDS,
                            each,
                            "Route 53 allows " + rule + ", and " + first.address() + " is another",
                            each.get(attribute).flag(answer)));
        }
    }

    private String regionOf(CloudResource record, List<CloudResource> records) {
        ResourceAttribute stated = record.get("endpoint_region");
        if (stated.isPresent()) {
            return stated.region();
        }
        List<ResourceAttribute> clues = new ArrayList<>(record.get("records").elements());
        clues.add(record.get("alias"));
        if (record.get("latency_region").isPresent()) {
            return clues.stream()
                    .flatMap(each -> hosts.regionOf(each).stream())
                    .findFirst()
                    .orElse(record.get("latency_region").region());
        }
        ResourceLinks.certain(record.get("health_check_id"), inventory.all(ResourceKind.HEALTH_CHECK))
                .forEach(each -> clues.add(each.get("fqdn")));
        clues.add(record.get("set_identifier"));
        // If each region's stack declares its own record, the record leads to that region.
        if (records.stream()
                        .map(each -> each.get("region").comparable())
                        .distinct()
                        .count()
                > 1) {
            clues.add(record.get("region"));
        }
        return clues.stream()
                .flatMap(each -> hosts.regionOf(each).stream())
                .findFirst()
                .orElseThrow(() -> stated.ask(
                        "the files do not show the region that this record leads to (--dns none ignores it)",
                        "REGION"));
    }

    private void timeToLive(Set<CloudResource> records) {
        CloudResource longest = Collections.max(records, Comparator.comparingInt(DnsRecords::ttl));
        if (!longest.get("alias").isPresent()) {
            sketch.set("routing.dns-ttl", ttl(longest) + "s", longest);
        }
        for (CloudResource each : records) {
            if (each.get("alias").isPresent()) {
                sketch.approximate(
                        each,
                        "an alias record has the TTL of its target, which the files do not show",
                        hosts.leadsToApplication(each),
                        FindingKind.UNVERIFIED_ROUTING,
                        "routing.dns-ttl");
            } else if (ttl(each) != ttl(longest)) {
                sketch.approximate(each, "the TTLs differ, and the longest is simulated");
            }
        }
    }

    private static int ttl(CloudResource record) {
        return record.get("alias").isPresent()
                ? ALIAS_TTL_SECONDS
                : record.get("ttl").whole(0, Integer.MAX_VALUE);
    }
}
