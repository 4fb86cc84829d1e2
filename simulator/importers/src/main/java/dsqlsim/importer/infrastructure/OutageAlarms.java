package dsqlsim.importer.infrastructure;

import com.google.common.collect.Iterables;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.ResourceInventory.ResourceFate;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the CloudWatch alarms that an outage of the database raises into monitors. */
final class OutageAlarms {
    static final String WALL_CLOCK = "the alarm evaluates only complete periods of the clock, so it can be raised"
            + " up to one period later than the simulated one";

    private static final Pattern HEALTH_WORDS =
            Pattern.compile("(?i)health|availab|status|success|heartbeat|connect|reachable|alive|active");
    /** The abbreviations count only as words, because "Feedback" and "Cards" contain them. */
    private static final Pattern DATABASE_WORDS =
            Pattern.compile("(?i:dsql|aurora|postgres|database)|(?<![A-Za-z])(?i:db|rds)(?![a-z])");

    private final SystemSketch sketch;
    private final DnsRecords dns;

    OutageAlarms(SystemSketch sketch, DnsRecords dns) {
        this.sketch = sketch;
        this.dns = dns;
    }

    /** Returns the clusters and instances of the database. */
    private static List<CloudResource> watchable(SystemSketch sketch) {
        List<CloudResource> watchable = new ArrayList<>();
        for (CloudResource each : sketch.database.clusters()) {
            watchable.add(each);
            if (!sketch.database.isDsql()) {
                watchable.addAll(AuroraSettings.instancesOf(each, sketch.inventory));
            }
        }
        return watchable;
    }

    /** Returns true if an alarm selects a cluster or an instance that the files do not show to be the database's. */
    static boolean watchesAnotherDatabase(CloudResource alarm, SystemSketch sketch) {
        return AlarmResponse.watchesDatabase(alarm)
                && alarm.get("dimensions").keys().stream()
                        .anyMatch(each -> each.matches("(?i)(DB)?(Cluster|Instance)Id.*"))
                && ResourceLinks.in(alarm.region(), dimensionTargets(alarm, watchable(sketch)))
                        .isEmpty();
    }

    void translate(CloudResource alarm) {
        String namespace = alarm.get("namespace").comparable().orElse("");
        String metric = alarm.get("metric_name").comparable().orElse("");
        boolean falls = AlarmResponse.falls(alarm);
        AlarmResponse response = AlarmResponse.of(alarm);
        List<CloudResource> named = dimensionTargets(alarm, watchable(sketch));
        sketch.alarmNames.add(SystemSketch.name(
                "alarm-" + alarm.address().replace("aws_cloudwatch_metric_alarm.", ""), sketch.alarmNames));
        ResourceAttribute watches = alarm.get("watches");
        if (response == AlarmResponse.NO_DATA) {
            sketch.inventory.mark(alarm, ResourceFate.IRRELEVANT, "it gets no data");
            sketch.report(
                    FindingKind.ALARM_WITHOUT_DATA,
                    alarm,
                    "Route 53's metrics exist only in " + AlarmResponse.ROUTE53_REGION + ", so this alarm in "
                            + alarm.region() + " never gets data, and detects no outage");
        } else if (watches.isPresent()) {
            monitor(alarm, watches.region(), "");
        } else if (AlarmResponse.watchesHealthCheck(alarm)) {
            onHealthCheck(alarm, response);
        } else if (AlarmResponse.watchesDatabase(alarm)) {
            if (response != AlarmResponse.RAISED) {
                sketch.inventory.mark(alarm, ResourceFate.IRRELEVANT, "an outage does not raise it");
            } else if (ResourceLinks.in(alarm.region(), named).isEmpty()) {
                skip(alarm, "its dimensions do not name the database");
            } else {
                monitor(alarm, alarm.region(), "connect");
            }
        } else if (namespace.isEmpty()) {
            skip(alarm, "it uses metric math, or its metric is unknown");
        } else if (response == AlarmResponse.UNKNOWN
                && !namespace.startsWith("AWS/")
                && HEALTH_WORDS.matcher(metric).find()) {
            custom(
                    alarm,
                    falls,
                    named,
                    DATABASE_WORDS.matcher(namespace + "/" + metric).find());
        }
    }

    private void onHealthCheck(CloudResource alarm, AlarmResponse response) {
        List<CloudResource> checks = dimensionTargets(alarm, sketch.inventory.all(ResourceKind.HEALTH_CHECK));
        Optional<String> region = checks.stream()
                .flatMap(each -> dns.regionProbedBy(each).stream())
                .findFirst();
        if (response == AlarmResponse.MISSES_OUTAGE || response == AlarmResponse.ALWAYS_RAISED) {
            blind(alarm, "an outage does not take its metric across its threshold");
        } else if (response != AlarmResponse.RAISED || region.isEmpty()) {
            skip(alarm, "the files do not show what it watches");
        } else if (checks.stream().anyMatch(this::neverFails)) {
            blind(alarm, "its health check is disabled, inverted or cannot reach its address");
        } else {
            monitor(alarm, region.get(), "read");
        }
    }

    private boolean neverFails(CloudResource check) {
        return check.get("disabled").isOn()
                || check.get("invert_healthcheck").isOn()
                || new EndpointHosts(sketch.inventory).isPrivate(EndpointHosts.probedBy(check));
    }

    private void blind(CloudResource alarm, String reason) {
        sketch.exact(alarm, "it reports no outage");
        sketch.report(FindingKind.BLIND_ALARM, alarm, reason + ", so it becomes no monitor");
    }

    /** Translates an alarm on a metric that the user's own probe publishes. */
    private void custom(CloudResource alarm, boolean falls, List<CloudResource> named, boolean namesDatabase) {
        Set<String> regions = new TreeSet<>();
        ResourceAttribute dimensions = alarm.get("dimensions");
        dimensions
                .keys()
                .forEach(each -> ResourceLinks.regionIn(dimensions.get(each)).ifPresent(regions::add));
        if (regions.isEmpty()) {
            named.forEach(each -> regions.add(each.region()));
        }
        if (regions.isEmpty() && sketch.endpoints().size() == 1) {
            regions.addAll(sketch.endpoints());
        }
        if (falls && regions.size() == 1 && (namesDatabase || !named.isEmpty())) {
            String region = regions.iterator().next();
            if (!AlarmResponse.breachesAt(alarm, 0) && !AlarmResponse.breachesWithoutData(alarm)) {
                blind(alarm, "a value of 0 does not breach its threshold");
                return;
            }
            if (sketch.endpoints().contains(region)) {
                sketch.report(
                        FindingKind.UNVERIFIED_ALARM,
                        alarm,
                        "a custom metric is assumed to show the database's health, because of its name ("
                                + alarm.get("watches").flag(region) + " states it)");
            }
            monitor(alarm, region, "");
        } else {
            skip(alarm, "the files do not show which endpoint its metric describes");
        }
    }

    private static List<CloudResource> dimensionTargets(CloudResource alarm, List<CloudResource> candidates) {
        ResourceAttribute dimensions = alarm.get("dimensions");
        Stream<ResourceAttribute> values = dimensions.value() instanceof UnknownValue
                ? Stream.of(dimensions)
                : dimensions.keys().stream().map(dimensions::get);
        return values.flatMap(each -> ResourceLinks.unambiguous(each, candidates).stream())
                .toList();
    }

    private void skip(CloudResource alarm, String reason) {
        sketch.inventory.mark(
                alarm,
                ResourceFate.UNSUPPORTED,
                reason + "; if it detects a database outage, add "
                        + alarm.get("watches").flag("REGION"));
    }

    /** Adds a monitor. {@code probe} is empty if the files do not show the kind of probe. */
    private void monitor(CloudResource alarm, String watches, String probe) {
        if (!sketch.endpoints().contains(watches)) {
            sketch.inventory.mark(alarm, ResourceFate.IRRELEVANT, "the database has no endpoint in " + watches);
            return;
        }
        if (alarm.get("actions_enabled").is("false")) {
            blind(alarm, "its actions are disabled");
            return;
        }
        if (alarm.get("wall_clock_window").isPresent()) {
            sketch.report(FindingKind.UNVERIFIED_ALARM, alarm, WALL_CLOCK);
        }
        String host = alarm.region();
        if (!sketch.regions.contains(host)) {
            host = sketch.regions.stream()
                    .filter(each -> !each.equals(watches))
                    .findFirst()
                    .orElse(watches);
            sketch.approximate(alarm, "an alarm in " + alarm.region() + " is simulated in " + host);
        }
        String name = Iterables.getLast(sketch.alarmNames);
        YamlMap monitor = new YamlMap().put("name", name).put("region", host).put("watches", watches);
        if (probe.isEmpty()) {
            sketch.approximate(alarm, "the files do not show the probe behind " + name + "; set 'probe' and 'every'");
        } else {
            monitor.put("probe", probe).put("every", "1m");
        }
        sketch.monitors.add(monitor.put("alarm", condition(alarm)));
        sketch.approximate(alarm, "the files do not show the response to an alarm; set the monitor's 'action'");
    }

    static int datapointsToAlarm(CloudResource alarm) {
        int periods = alarm.get("evaluation_periods").whole(1, 999);
        int stated = alarm.get("datapoints_to_alarm").whole(0, periods, 0); // A Terraform state has 0 for "not set".
        return stated == 0 ? periods : stated;
    }

    private static YamlMap condition(CloudResource alarm) {
        int periods = alarm.get("evaluation_periods").whole(1, 999);
        ResourceAttribute missing = alarm.get("treat_missing_data");
        YamlMap condition = new YamlMap()
                .flow()
                .put("period", alarm.get("period").whole(1, 604_800) + "s")
                .put("breaching", datapointsToAlarm(alarm) + " of " + periods)
                .put(
                        "missing",
                        !missing.isPresent()
                                ? "missing"
                                : missing.word("missing", "ignore", "breaching", "notBreaching")
                                        .replace("notB", "not-b"));
        // A sum is low only if every datapoint is low, like the maximum.
        String statistic = alarm.get("statistic").is("Sum") ? "maximum" : "average";
        for (String each : List.of("minimum", "maximum")) {
            if (alarm.get("statistic").is(each)) {
                statistic = each;
            }
        }
        return condition.put("statistic", statistic);
    }
}
