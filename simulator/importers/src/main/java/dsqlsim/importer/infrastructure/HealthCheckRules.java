package dsqlsim.importer.infrastructure;

import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.HealthSignal.ProbeTimers;
import dsqlsim.importer.infrastructure.HealthSignal.SignalResponse;
import dsqlsim.importer.infrastructure.ResourceInventory.ResourceFate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides how the health check of a DNS record responds to an outage. */
final class HealthCheckRules {
    private final SystemSketch sketch;
    private final ResourceInventory inventory;
    private final EndpointHosts hosts;

    /** The region to which each record of the name leads. */
    private final Map<CloudResource, String> records;

    /** The regions that get traffic in normal operation. */
    private final Set<String> active;

    HealthCheckRules(SystemSketch sketch, Map<CloudResource, String> records, Set<String> active) {
        this.active = active;
        this.sketch = sketch;
        this.records = records;
        inventory = sketch.inventory;
        hosts = new EndpointHosts(inventory);
    }

    /** Returns the check of a record, if it is in the files. */
    Optional<CloudResource> checkOf(CloudResource record) {
        List<CloudResource> checks = new ArrayList<>(inventory.all(ResourceKind.HEALTH_CHECK));
        if (ResourceLinks.mentioned(record.get("health_check_id"), checks).isEmpty()) {
            // An unknown identifier is not assumed to mean the check of another record.
            records.keySet()
                    .forEach(each -> checks.removeAll(ResourceLinks.mentioned(each.get("health_check_id"), checks)));
        }
        return ResourceLinks.one(record.get("health_check_id"), checks);
    }

    /** Returns the signal of a record's check, or nothing if the record has no active one. */
    Optional<HealthSignal> signalOf(CloudResource record) {
        ResourceAttribute id = record.get("health_check_id");
        if (!id.isPresent()) {
            return Optional.empty();
        }
        String region = records.get(record);
        Optional<CloudResource> check = checkOf(record);
        if (check.isEmpty()) {
            return Optional.of(outside(record, id));
        }
        if (check.get().get("disabled").isOn()
                && !check.get().get("invert_healthcheck").isOn()) {
            return Optional.empty();
        }
        HealthSignal signal = signalOf(check.get(), region);
        boolean isShared =
                othersThan(region).flatMap(each -> checkOf(each).stream()).anyMatch(check.get()::equals);
        // Of two records with one check, only that of the probed region has a signal of its own.
        return Optional.of(
                isShared && !hosts.regionOf(check.get().get("fqdn")).equals(Optional.of(region))
                        ? shared(check.get())
                        : signal);
    }

    private Stream<CloudResource> recordsOf(String region) {
        return records.keySet().stream().filter(each -> records.get(each).equals(region));
    }

    private Stream<CloudResource> othersThan(String region) {
        return records.keySet().stream().filter(each -> !records.get(each).equals(region));
    }

    private static HealthSignal shared(CloudResource source) {
        return HealthSignal.of(
                source, SignalResponse.FOLLOWS_OTHER, "the records of two regions have the same health check");
    }

    private HealthSignal outside(CloudResource record, ResourceAttribute id) {
        if (othersThan(records.get(record))
                .anyMatch(each ->
                        id.comparable().filter(each.get("health_check_id")::is).isPresent())) {
            return shared(record);
        }
        if (!inventory.all(ResourceKind.REGION_SWITCH).isEmpty()) {
            sketch.report(
                    FindingKind.UNVERIFIED_HEALTH_CHECK,
                    record,
                    "its health check is assumed to belong to the Region switch plan, which an operator starts."
                            + " Check that the plan sets it");
            return HealthSignal.of(record, SignalResponse.OPERATED, "a Region switch plan sets its health check");
        }
        return HealthSignal.of(record, SignalResponse.UNVERIFIED, "its health check is not in the files");
    }

    private HealthSignal signalOf(CloudResource check, String region) {
        boolean isControl = check.get("type").is("RECOVERY_CONTROL");
        if (isControl || check.get("invert_healthcheck").isOn()) {
            ResourceLinks.unambiguous(check.get("cloudwatch_alarm_name"), alarmsOf(check))
                    .forEach(each -> isSupported(check, each));
            String kind = isControl ? "a routing control" : "an inverted health check";
            sketch.approximate(check, kind + " is assumed to detect no outage; switch it with the operation take-out");
            return HealthSignal.of(
                            check, isControl ? SignalResponse.OPERATED : SignalResponse.STAYS_HEALTHY, "it is " + kind)
                    .asUnsteady("it is " + kind);
        }
        inventory.mark(check, ResourceFate.EXACT, "a health check for " + region);
        if (check.get("type").is("CALCULATED")) {
            return calculated(check, region);
        }
        return check.get("type").is("CLOUDWATCH_METRIC") ? followsAlarm(check, region) : probe(check, region);
    }

    private HealthSignal probe(CloudResource check, String region) {
        ResourceAttribute host = EndpointHosts.probedBy(check);
        if (hosts.isPrivate(host)) {
            return HealthSignal.of(
                    check,
                    SignalResponse.ALWAYS_UNHEALTHY,
                    "Route 53 checks from outside the VPC, and the files do not make the probed address public");
        }
        if (records.keySet().stream().anyMatch(each -> EndpointHosts.names(hosts.resolved(host), each))) {
            return HealthSignal.of(
                    check, SignalResponse.FOLLOWS_OTHER, "it probes the name that it steers, and no single endpoint");
        }
        Optional<String> probed = hosts.regionProbedBy(check).filter(sketch.endpoints()::contains);
        if (probed.isPresent() && !probed.get().equals(region)) {
            return HealthSignal.of(
                    check,
                    SignalResponse.FOLLOWS_OTHER,
                    "it probes " + probed.get() + ", but its record leads to " + region);
        }
        boolean connectsOnly = check.get("type").is("TCP");
        sketch.approximate(
                check,
                connectsOnly
                        ? "a TCP check is simulated as a connection to the database. One to a load balancer or an API"
                                + " stays healthy while only the database is down"
                        : "the files do not show whether the health check page reads from the database; route53.probe decides that");
        ProbeTimers timers = new ProbeTimers(
                check.get("request_interval").whole(10, 30, 30),
                check.get("failure_threshold").whole(1, 10, 3),
                connectsOnly);
        if (probed.isEmpty()) {
            Optional<HealthSignal> unplaced = unplaced(check, host, region);
            if (unplaced.isPresent()) {
                return unplaced.get().with(timers);
            }
        }
        HealthSignal signal = connectsOnly && hosts.acceptsForTargets(host)
                ? HealthSignal.of(
                        check,
                        SignalResponse.SHALLOW,
                        "a load balancer or an API accepts a TCP check also while its application is down")
                : detecting(check, region, hosts.isDataStore(host));
        return signal.asSteady().with(timers);
    }

    /** Returns the signal of a check that an outage of its region changes. */
    private HealthSignal detecting(CloudResource check, String region, boolean ignoresApplication) {
        return ignoresApplication && recordsOf(region).anyMatch(hosts::leadsToApplication)
                ? HealthSignal.of(
                                check,
                                SignalResponse.SHALLOW,
                                "it watches a database or a bucket, and stays healthy while only the application is down")
                        .asSteady()
                : HealthSignal.of(check, SignalResponse.DETECTS, "");
    }

    /** A host without a known region counts as its record's only if the record leads to it, and no other region's check probes it. */
    private Optional<HealthSignal> unplaced(CloudResource check, ResourceAttribute host, String region) {
        if (hosts.regionProbedBy(check).isPresent()) {
            return Optional.of(HealthSignal.of(
                    check, SignalResponse.UNVERIFIED, "it probes a region in which the database has no endpoint"));
        }
        List<CloudResource> others =
                othersThan(region).flatMap(each -> checkOf(each).stream()).toList();
        boolean isSameRequest = others.stream()
                .anyMatch(each -> each != check
                        && EndpointHosts.areSame(host, EndpointHosts.probedBy(each))
                        && Stream.of("port", "resource_path")
                                .allMatch(name -> each.get(name)
                                        .value()
                                        .equals(check.get(name).value())));
        if (isSameRequest) {
            return Optional.of(HealthSignal.of(
                    check, SignalResponse.FOLLOWS_OTHER, "the checks of two regions probe the same address"));
        }
        boolean isSameHost = others.stream()
                .flatMap(each -> Stream.concat(Stream.of(each), childrenOf(each)))
                .anyMatch(each -> each == check || EndpointHosts.areSame(host, EndpointHosts.probedBy(each)));
        if (isSameHost) {
            return Optional.of(
                    HealthSignal.of(check, SignalResponse.UNVERIFIED, "the checks of two regions probe the same host"));
        }
        if (recordsOf(region).anyMatch(each -> hosts.leadsTo(each, host))) {
            return Optional.empty();
        }
        return Optional.of(
                othersThan(region).anyMatch(each -> hosts.leadsTo(each, host))
                        ? HealthSignal.of(
                                check, SignalResponse.FOLLOWS_OTHER, "it probes the target of another region's record")
                        : HealthSignal.of(
                                check,
                                SignalResponse.UNVERIFIED,
                                "the files do not show that the probed host is in " + region + " ("
                                        + check.get("watches").flag(region) + " states it)"));
    }

    private Stream<CloudResource> childrenOf(CloudResource check) {
        return check.get("child_healthchecks").elements().stream()
                .flatMap(each -> ResourceLinks.mentioned(each, inventory.all(ResourceKind.HEALTH_CHECK)).stream());
    }

    /** A calculated check stays healthy while the threshold's number of children do. */
    private HealthSignal calculated(CloudResource check, String region) {
        List<HealthSignal> children = children(check, region);
        sketch.approximate(check, "a calculated health check is simulated as its slowest child in the files");
        int threshold = check.get("child_health_threshold").whole(0, 256, children.size());
        Predicate<Predicate<HealthSignal>> failsWith = failing -> children.stream()
                        .filter(failing.negate())
                        .filter(each -> each.response() != SignalResponse.ALWAYS_UNHEALTHY)
                        .count()
                < threshold;
        if (failsWith.test(each -> false)) {
            return HealthSignal.of(
                    check,
                    SignalResponse.ALWAYS_UNHEALTHY,
                    "too few of its children can be healthy to meet its threshold");
        }
        Optional<String> risk = children.stream()
                .flatMap(each -> each.standbyRisk().map(text -> inherited(check, each, text)).stream())
                .findFirst()
                .filter(text -> failsWith.test(each -> each.standbyRisk().isPresent()));
        // The check fails with the best response that enough children have.
        for (SignalResponse response : List.of(
                SignalResponse.DETECTS, SignalResponse.SHALLOW, SignalResponse.UNVERIFIED, SignalResponse.OPERATED)) {
            Predicate<HealthSignal> responds = each -> each.response().compareTo(response) <= 0;
            if (failsWith.test(responds)
                    && !failsWith.test(each -> each.response().failsAsStandby())) {
                List<HealthSignal> failing = children.stream().filter(responds).toList();
                HealthSignal slowest = Collections.max(failing, Comparator.comparingInt(HealthSignal::seconds));
                String reason = children.stream()
                        .filter(each -> each.response() == response)
                        .map(each -> inherited(check, each, each.reason()))
                        .findFirst()
                        .orElse("");
                return new HealthSignal(check, response, reason, slowest.probe(), risk);
            }
        }
        if (failsWith.test(each -> each.response().failsAsStandby())) {
            return HealthSignal.of(check, SignalResponse.FOLLOWS_OTHER, "its children fail with another region");
        }
        HealthSignal blind = HealthSignal.of(
                check,
                SignalResponse.STAYS_HEALTHY,
                "enough of its children stay healthy in an outage to meet its threshold");
        return risk.map(blind::asUnsteady).orElse(blind);
    }

    private static String inherited(CloudResource check, HealthSignal child, String clause) {
        return child.source() == check
                ? clause
                : "it depends on " + child.source().address() + ", and " + clause;
    }

    /** The children of a calculated check cannot be calculated checks. */
    private List<HealthSignal> children(CloudResource check, String region) {
        List<HealthSignal> children = new ArrayList<>();
        for (ResourceAttribute child : check.get("child_healthchecks").elements()) {
            List<CloudResource> named = ResourceLinks.listed(child, inventory.all(ResourceKind.HEALTH_CHECK));
            if (named.isEmpty() && child.value() instanceof UnknownValue) {
                throw child.missing("ADDRESS,...|none");
            } else if (named.isEmpty()) {
                children.add(HealthSignal.of(check, SignalResponse.UNVERIFIED, "a child is not in the files"));
            }
            for (CloudResource each : named) {
                children.add(
                        each.get("type").is("CALCULATED")
                                        || each.get("disabled").isOn()
                                ? HealthSignal.of(each, SignalResponse.STAYS_HEALTHY, "it is not active")
                                : signalOf(each, region));
            }
        }
        return children;
    }

    /** Alarms in different regions can have the same name. */
    private List<CloudResource> alarmsOf(CloudResource check) {
        List<CloudResource> alarms = inventory.all(ResourceKind.ALARM);
        return ResourceLinks.regionIn(check.get("cloudwatch_alarm_region"))
                .map(each -> ResourceLinks.in(each, alarms))
                .orElse(alarms);
    }

    private HealthSignal followsAlarm(CloudResource check, String region) {
        ResourceAttribute name = check.get("cloudwatch_alarm_name");
        if (!name.isPresent()) {
            return HealthSignal.of(check, SignalResponse.STAYS_HEALTHY, "it follows no alarm");
        }
        CloudResource alarm = ResourceLinks.one(name, alarmsOf(check))
                .orElseThrow(() -> name.ask(
                        "its alarm is not in the files; give that file too, or, to simulate no failover", "none"));
        HealthSignal signal = signalOfAlarm(check, alarm, region);
        if (!isSupported(check, alarm) || !signal.response().movesTraffic()) {
            return signal;
        }
        int periods = alarm.get("evaluation_periods").whole(1, 999);
        if (alarm.get("wall_clock_window").isPresent()) {
            sketch.report(FindingKind.UNVERIFIED_HEALTH_CHECK, alarm, OutageAlarms.WALL_CLOCK);
        }
        String assumption =
                "a health check that follows an alarm is simulated as a probe of the database with the alarm's period and datapoints";
        sketch.approximate(check, assumption);
        sketch.approximate(alarm, assumption);
        return signal.with(new ProbeTimers(alarm.get("period").whole(1, 604_800), periods, false));
    }

    /** Refuses each feature of an alarm that Route 53's API reference and developer guide exclude. */
    private boolean isSupported(CloudResource check, CloudResource alarm) {
        Map<String, String> defects = new LinkedHashMap<>();
        for (String each : List.of("metric_query", "evaluation_criteria")) {
            if (alarm.get(each).isPresent()) {
                defects.put(alarm.get(each).flag("none"), "evaluates a query, and no single metric");
            }
        }
        if (alarm.get("extended_statistic").isPresent()) {
            defects.put(alarm.get("extended_statistic").flag("none"), "has an extended statistic");
        }
        if (alarm.get("period").comparable().isPresent() && alarm.get("period").whole(0, 604_800) % 60 != 0) {
            defects.put(alarm.get("period").flag("60"), "has the period of a high-resolution metric");
        }
        if (alarm.get("datapoints_to_alarm").isPresent()) {
            int datapoints = OutageAlarms.datapointsToAlarm(alarm);
            int periods = alarm.get("evaluation_periods").whole(1, 999);
            if (datapoints < periods) {
                defects.put(
                        alarm.get("datapoints_to_alarm").flag(String.valueOf(periods)),
                        "needs only " + datapoints + " of " + periods + " datapoints");
            }
        }
        defects.forEach((flag, defect) -> inventory.refuse(
                FindingKind.UNSUPPORTED_ALARM,
                check,
                "Route 53 cannot follow " + alarm.address() + ", which " + defect,
                flag));
        return defects.isEmpty();
    }

    private HealthSignal signalOfAlarm(CloudResource check, CloudResource alarm, String region) {
        String subject = "its alarm " + alarm.address();
        AlarmResponse response = AlarmResponse.of(alarm);
        // A lost region publishes no metric, so the status without data decides.
        ResourceAttribute withoutData = check.get("insufficient_data_health_status");
        boolean failsWithoutData = withoutData.is("Unhealthy") || AlarmResponse.breachesWithoutData(alarm);
        if (response == AlarmResponse.ALWAYS_RAISED
                || (response == AlarmResponse.NO_DATA && withoutData.is("Unhealthy"))) {
            return HealthSignal.of(check, SignalResponse.ALWAYS_UNHEALTHY, subject + " is not OK in normal operation");
        }
        if (!withoutData.mayBe("Unhealthy") && response == AlarmResponse.MISSES_OUTAGE) {
            return asStandby(
                    HealthSignal.of(
                            check,
                            SignalResponse.STAYS_HEALTHY,
                            "an outage does not raise " + subject + ", and missing data does not make it unhealthy"),
                    alarm,
                    region);
        }
        if (!withoutData.mayBe("Unhealthy") && response == AlarmResponse.NO_DATA) {
            return HealthSignal.of(check, SignalResponse.STAYS_HEALTHY, subject + " never gets data");
        }
        ResourceAttribute watches = alarm.get("watches");
        if (response == AlarmResponse.RAISED && (watches.isPresent() || !AlarmResponse.watchesHealthCheck(alarm))) {
            String watched = watches.isPresent() ? watches.region() : alarm.mayBeIn(region) ? region : alarm.region();
            if (!watched.equals(region)) {
                return HealthSignal.of(
                        check,
                        SignalResponse.FOLLOWS_OTHER,
                        subject + " watches " + watched + ", but its record leads to " + region);
            }
            if (!watches.isPresent() && OutageAlarms.watchesAnotherDatabase(alarm, sketch)) {
                return HealthSignal.of(
                        check, SignalResponse.UNVERIFIED, "the dimensions of " + subject + " do not name the database");
            }
            if (AlarmResponse.countsHosts(alarm)
                    && hostsIn(region)
                            .filter(each -> AlarmResponse.breachesAt(alarm, each))
                            .isPresent()) {
                return HealthSignal.of(
                        check, SignalResponse.ALWAYS_UNHEALTHY, subject + " needs more hosts than " + region + " has");
            }
            boolean ignoresApplication =
                    !watches.isPresent() && AlarmResponse.watchesDatabase(alarm) && !AlarmResponse.needsLoad(alarm);
            HealthSignal signal = watches.isPresent() || failsWithoutData
                    ? detecting(check, region, ignoresApplication)
                    : HealthSignal.of(
                                    check,
                                    SignalResponse.UNVERIFIED,
                                    subject
                                            + " gets no data from a lost region, and missing data does not make the check unhealthy")
                            .asSteady();
            return asStandby(signal, alarm, region);
        }
        return HealthSignal.of(
                check,
                SignalResponse.UNVERIFIED,
                response == AlarmResponse.MISSES_OUTAGE
                        ? subject + " shows an outage only if its data stops, as in a lost region"
                        : "the files do not show whether an outage raises " + subject + " (" + watches.flag(region)
                                + " states it)");
    }

    /** Marks the signal of an alarm that can be raised while its own region works. */
    private HealthSignal asStandby(HealthSignal signal, CloudResource alarm, String region) {
        String subject = "its alarm " + alarm.address();
        if (AlarmResponse.needsLoad(alarm) && AlarmResponse.breachesAt(alarm, 0) && !active.contains(region)) {
            return signal.asUnsteady("an idle standby can raise " + subject);
        }
        if (AlarmResponse.watchesLag(alarm)) {
            return signal.asUnsteady("the loss of the primary can raise " + subject + ", which watches replication");
        }
        return AlarmResponse.countsHosts(alarm) && hostsIn(region).isEmpty() && AlarmResponse.breachesAt(alarm, 1)
                ? signal.asUnsteady("the files do not show that enough hosts run for " + subject)
                : signal;
    }

    private Optional<Integer> hostsIn(String region) {
        return new ApplicationResources(sketch).instances(region);
    }
}
