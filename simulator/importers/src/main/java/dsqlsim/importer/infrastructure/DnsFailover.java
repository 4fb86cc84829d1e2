package dsqlsim.importer.infrastructure;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dsqlsim.importer.infrastructure.HealthSignal.ProbeTimers;
import dsqlsim.importer.infrastructure.HealthSignal.SignalResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Decides whether the records of one name fail over. Each active record needs a signal that its outage changes, and each record that
 * takes over must stay healthy. A region that lacks either keeps its traffic when it fails.
 */
final class DnsFailover {
    private final SystemSketch sketch;
    private final Map<CloudResource, String> records;
    private final Map<String, Integer> weights;

    /** The regions of the workloads. */
    private final List<String> homes;

    /** The check and the target health of each record. The record is unhealthy as soon as either is. */
    private final Map<CloudResource, List<HealthSignal>> signals = new LinkedHashMap<>();

    /** The signals that keep a failed endpoint in DNS, by the region of that endpoint. */
    private final ListMultimap<String, HealthSignal> obstacles = LinkedListMultimap.create();

    /** The signals that make a record unhealthy when it must take over. */
    private final Map<CloudResource, HealthSignal> unhealthyStandbys = new LinkedHashMap<>();

    /** The signal that gives the timers of each record. */
    private final Map<CloudResource, HealthSignal> deciding = new LinkedHashMap<>();

    /** {@code records} have the region to which each leads, and {@code weights} the weight of each region. */
    DnsFailover(
            SystemSketch sketch, Map<CloudResource, String> records, Map<String, Integer> weights, List<String> homes) {
        this.homes = homes;
        this.sketch = sketch;
        this.records = records;
        this.weights = weights;
    }

    /** Sets the {@code route53} parameters. Returns the regions from which DNS fails over once an operator acts, and no sooner. */
    Set<String> translate(HealthCheckRules checks) {
        for (CloudResource record : records.keySet()) {
            List<HealthSignal> own = new ArrayList<>();
            checks.signalOf(record).ifPresent(own::add);
            targetHealth(record).ifPresent(own::add);
            own.sort(HealthSignal.BEST_FIRST);
            signals.put(record, own);
        }
        records.keySet().stream().filter(this::isActive).forEach(this::requireDetection);
        // No operator turns a standby on if a region fails over automatically.
        boolean operated = activeRegions().stream().allMatch(each -> obstacles.containsKey(each) && isOperated(each));
        records.keySet().stream()
                .filter(each -> !each.get("failover").is("PRIMARY") && weights.size() > 1)
                .filter(each -> records.keySet().stream()
                        .anyMatch(
                                other -> isActive(other) && !records.get(other).equals(records.get(each))))
                .forEach(each -> requireHealthyStandby(each, operated));
        weights.keySet().stream().filter(activeRegions()::contains).forEach(this::requireSuccessor);
        if (obstacles.isEmpty()) {
            setTimers();
            return Set.of();
        }
        CloudResource source = obstacles.values().iterator().next().source();
        Set<String> operatedRegions =
                obstacles.keySet().stream().filter(this::isOperated).collect(Collectors.toSet());
        boolean allOperated = operatedRegions.containsAll(activeRegions());
        if (allOperated || (operatedRegions.isEmpty() && obstacles.keySet().containsAll(activeRegions()))) {
            sketch.set("route53.checkers", 0, source);
        } else {
            setTimers();
            sketch.set("route53.unchecked", String.join(" ", obstacles.keySet()), source);
        }
        return allOperated ? weights.keySet() : operatedRegions;
    }

    private boolean isOperated(String region) {
        return obstacles.get(region).stream().allMatch(each -> each.response() == SignalResponse.OPERATED);
    }

    /** A failed region keeps its traffic if no other record is healthy then. */
    private void requireSuccessor(String region) {
        List<CloudResource> others = records.keySet().stream()
                .filter(each -> !records.get(each).equals(region))
                .toList();
        List<CloudResource> unhealthy =
                others.stream().filter(unhealthyStandbys::containsKey).toList();
        for (CloudResource each : unhealthy) {
            if (unhealthy.size() == others.size()) {
                obstacles.put(region, unhealthyStandbys.get(each));
            } else if (!obstacles.containsKey(region)) {
                sketch.report(
                        FindingKind.UNVERIFIED_STANDBY,
                        each,
                        "the simulated record stays healthy when " + region
                                + " fails. Check that the other regions can take over without " + records.get(each));
            }
        }
    }

    /** Returns the regions that get traffic in normal operation. */
    Set<String> activeRegions() {
        return records.keySet().stream()
                .filter(this::isActive)
                .map(records::get)
                .collect(Collectors.toSet());
    }

    private boolean isActive(CloudResource record) {
        return !record.get("failover").is("SECONDARY") && weights.get(records.get(record)) > 0;
    }

    private Optional<HealthSignal> targetHealth(CloudResource record) {
        if (!record.get("evaluate_target_health").isOn()) {
            return Optional.empty();
        }
        EndpointHosts hosts = new EndpointHosts(sketch.inventory);
        ResourceAttribute target = record.get("alias");
        if (hosts.isLoadBalancer(target)) {
            return Optional.of(LoadBalancerTimers.targetHealth(sketch, record, records.get(record)));
        }
        HealthSignal signal = hosts.hidesApplication(target)
                ? HealthSignal.of(
                        record,
                        SignalResponse.STAYS_HEALTHY,
                        "the health of its target does not depend on the application")
                : HealthSignal.of(
                        record,
                        SignalResponse.UNVERIFIED,
                        "the files do not show what decides the health of its target");
        return Optional.of(signal.asSteady());
    }

    private Optional<HealthSignal> alwaysUnhealthy(CloudResource record) {
        return signals.get(record).stream()
                .filter(each -> each.response() == SignalResponse.ALWAYS_UNHEALTHY)
                .findFirst();
    }

    private void requireDetection(CloudResource record) {
        String region = records.get(record);
        if (signals.get(record).isEmpty()) {
            obstacles.put(region, HealthSignal.of(record, SignalResponse.STAYS_HEALTHY, ""));
            sketch.report(
                    FindingKind.NO_HEALTH_CHECK,
                    record,
                    "the record has no active health check, so DNS keeps returning " + region + " when it fails");
            return;
        }
        HealthSignal best = alwaysUnhealthy(record).orElse(signals.get(record).get(0));
        if (best.response() == SignalResponse.ALWAYS_UNHEALTHY
                && !records.keySet().stream()
                        .allMatch(each -> alwaysUnhealthy(each).isPresent())) {
            sketch.report(
                    FindingKind.UNREACHABLE_HEALTH_CHECK,
                    best.source(),
                    best.reason() + ". The check is always unhealthy, so DNS avoids " + region
                            + " also in normal operation");
            return;
        }
        if (best.response().movesTraffic()) {
            deciding.put(record, best);
        } else {
            obstacles.put(region, best);
        }
        switch (best.response()) {
            case DETECTS, OPERATED -> {}
            case SHALLOW -> sketch.report(FindingKind.SHALLOW_HEALTH_CHECK, best.source(), best.reason());
            case UNVERIFIED ->
                sketch.report(
                        FindingKind.UNVERIFIED_HEALTH_CHECK,
                        best.source(),
                        best.reason() + ". Check that an outage of " + region + " makes the record unhealthy");
            case STAYS_HEALTHY, FOLLOWS_OTHER, ALWAYS_UNHEALTHY ->
                sketch.report(
                        FindingKind.BLIND_HEALTH_CHECK, best.source(), best.reason() + ", so DNS does not fail over");
        }
    }

    /** If all records are unhealthy, Route 53 returns the primary, or treats all as healthy. */
    private void requireHealthyStandby(CloudResource record, boolean operated) {
        String region = records.get(record);
        for (HealthSignal each : signals.get(record)) {
            if (each.response().failsAsStandby()) {
                unhealthyStandbys.putIfAbsent(record, each);
                sketch.report(
                        FindingKind.UNHEALTHY_STANDBY,
                        each.source(),
                        each.reason() + ", so " + region + " is unhealthy when it must take over");
            } else if (each.standbyRisk().isPresent() && !(operated && each.response() == SignalResponse.OPERATED)) {
                sketch.report(
                        FindingKind.UNVERIFIED_STANDBY,
                        each.source(),
                        each.standbyRisk().get() + ". Check that " + region
                                + " stays healthy while another region fails");
            }
        }
        if (leadsToBalancer(record, true)
                && records.keySet().stream().anyMatch(each -> isActive(each) && leadsToBalancer(each, false))) {
            sketch.report(
                    FindingKind.UNVERIFIED_STANDBY,
                    record,
                    "its load balancer is internal, and that of another record is public. Check that users can reach "
                            + region);
        }
        if (signals.get(record).isEmpty() && !isActive(record)) {
            sketch.exact(record, "a standby that always counts as healthy");
        } else if (!isActive(record) && record.get("health_check_id").isPresent()) {
            // A standby that fails with the database must pass its check again before it takes over.
            signals.get(record).stream()
                    .limit(1)
                    .filter(each ->
                            each.response().movesTraffic() && each.probe().isPresent())
                    .forEach(each -> deciding.put(record, each));
        }
    }

    private boolean leadsToBalancer(CloudResource record, boolean internal) {
        EndpointHosts hosts = new EndpointHosts(sketch.inventory);
        return EndpointHosts.targetsOf(record)
                .anyMatch(each -> hosts.isLoadBalancer(each) && hosts.isPrivate(each) == internal);
    }

    /**
     * The model has one set of timers. It takes those of the fastest region that has users, so that no other region's check fails a run.
     * A slower check is an open finding.
     */
    private void setTimers() {
        List<CloudResource> active =
                deciding.keySet().stream().filter(this::isActive).toList();
        List<CloudResource> used = active.stream()
                .filter(each -> !each.get("latency_region").isPresent() || homes.contains(records.get(each)))
                .toList();
        List<CloudResource> serving = used.isEmpty() ? active : used;
        serving.stream()
                .map(deciding::get)
                .filter(each -> each.timers().connectsOnly())
                .forEach(each -> sketch.set("route53.probe", "connect", each.source()));
        if (serving.isEmpty()
                || deciding.values().stream().allMatch(each -> each.probe().isEmpty())) {
            return;
        }
        // A region stays in DNS until its last record is unhealthy.
        Comparator<HealthSignal> byTime = Comparator.comparingInt(HealthSignal::seconds);
        Map<String, HealthSignal> slowest = serving.stream()
                .collect(Collectors.toMap(
                        records::get, deciding::get, BinaryOperator.maxBy(byTime), LinkedHashMap::new));
        HealthSignal simulated = Collections.min(slowest.values(), byTime);
        ProbeTimers timers = simulated.timers();
        // The timers of a target's health are an estimate, and those of a check are stated.
        if (simulated.source().kind() == ResourceKind.HEALTH_CHECK
                && simulated.probe().isPresent()) {
            sketch.set("route53.interval", timers.intervalSeconds() + "s", simulated.source());
            sketch.set("route53.failure-threshold", timers.failures(), simulated.source());
        } else {
            sketch.assume("route53.interval", timers.intervalSeconds() + "s", simulated.source());
            sketch.assume("route53.failure-threshold", timers.failures(), simulated.source());
        }
        deciding.forEach((record, signal) -> {
            if (signal.seconds() > simulated.seconds()) {
                sketch.report(
                        serving.contains(record) ? FindingKind.UNVERIFIED_HEALTH_CHECK : FindingKind.SLOW_STANDBY_CHECK,
                        signal.source(),
                        "the check of " + records.get(record) + " takes " + signal.seconds()
                                + " s to change, but every simulated check takes " + simulated.seconds() + " s");
            } else if (signal.seconds() < simulated.seconds()) {
                sketch.approximate(
                        signal.source(),
                        "the check of " + records.get(record) + " is simulated with the slower timers of "
                                + simulated.source().address());
            }
        });
    }
}
