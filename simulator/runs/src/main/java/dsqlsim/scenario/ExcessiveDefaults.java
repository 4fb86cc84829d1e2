package dsqlsim.scenario;

import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.MaintenanceAction;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the default times that can exceed an objective on their own, without a run. A default counts if it takes effect in the system,
 * and if a failure that the objective covers waits for it.
 */
public final class ExcessiveDefaults {
    /** The quantile of a random time that it can reach. */
    private static final double QUANTILE = 0.99;

    /**
     * Each line has some settings, the standard failures whose downtime includes each of them, and the terms that this needs beyond those
     * of {@code conditions.yaml}. A time can be a product, or a size divided by a bandwidth.
     */
    private static final String DOWNTIME = """
            application.health-check | zone |
            application.health-check application.accelerator-delay | region | accelerator
            application.keep-alive | endpoint | architecture=dsql-multi-region|active-active-lww !endpoints
            routing.dns-ttl route53.interval*route53.failure-threshold | region |
            network.connection-timeout | zone region | unlimited-waits aurora.driver=dns
            monitoring.reaction | region | operated-switch, monitors orders
            adjudicator.lease | instance zone |
            membership.detect | region | architecture=dsql-multi-region
            aurora.failover-detect | instance zone | !aurora.readers=0
            aurora.promotion-time | instance zone | !aurora.readers=0 !rds-instance
            aurora.dns-update | instance zone | !aurora.readers=0 !rds-instance aurora.driver=dns
            aurora.dns-ttl aurora.driver-detect | instance zone | !aurora.readers=0
            rds.promotion-time rds.dns-update | instance zone | !aurora.readers=0
            aurora.recreation-time | instance | aurora.readers=0
            aurora.instance-creation | zone | aurora.readers=0 aurora.recreation-zone=same
            aurora.instance-creation | region | architecture=aurora-global aurora-global.headless=on, !backup.copy-to=none !rds architecture=aurora-multi-az
            aurora.instance-creation | mistake | !rds
            aurora.major-upgrade-time | maintenance |
            aurora-global.failover-time aurora-global.dns-update aurora-global.repoint | region |
            operator.decision-time | region | !orders !compare.decision-time architecture=aurora-global, !orders !compare.decision-time !backup.copy-to=none architecture=aurora-multi-az|dsql-single-region
            backup.repoint | mistake |
            backup.repoint | region | !backup.copy-to=none architecture=aurora-multi-az|dsql-single-region
            backup.restore-time | mistake | !architecture=dsql.*
            backup.restore-time | region | !backup.copy-to=none architecture=aurora-multi-az
            backup.dsql-restore-time | mistake | !backup.restore-time
            backup.dsql-restore-time | region | !backup.restore-time !backup.copy-to=none architecture=dsql-single-region
            self-managed.failover-after self-managed.proxy-interval | zone |
            self-managed.detect self-managed.decide | instance zone | !agents !orders !compare.decision-time !operator.decision-time
            self-managed.promote-time self-managed.repoint | instance zone | !agents
            self-managed.provision | zone | agents self-managed.standby=sync self-managed.sync-strict=on self-managed.standbys=1
            self-managed.provision self-managed.validate | instance zone | self-managed.standby=none
            self-managed.detect self-managed.decide | region | further-regions !orders !compare.decision-time !operator.decision-time
            self-managed.provision self-managed.validate self-managed.repoint | region | further-regions
            self-managed.data-size/self-managed.restore-bandwidth | instance zone | architecture=self-managed !backup.assumed-size self-managed.standby=none
            self-managed.data-size/self-managed.restore-bandwidth | zone | architecture=self-managed !backup.assumed-size agents self-managed.standby=sync self-managed.sync-strict=on self-managed.standbys=1
            self-managed.data-size/self-managed.restore-bandwidth | region | architecture=self-managed !backup.assumed-size further-regions
            self-managed.provision self-managed.validate self-managed.repoint | mistake |""";

    /** The same for the span of the lost commits. */
    private static final String DATA_LOSS = """
            backup.every | mistake | architecture=dsql.*|active-active-lww backup.point-in-time=off
            backup.every | region | !backup.copy-to=none !replicated-log architecture=aurora-multi-az|dsql-single-region
            self-managed.backup-every | instance zone | self-managed.log-every=never self-managed.standby=none
            self-managed.backup-every | region | self-managed.log-every=never further-regions
            self-managed.backup-every | mistake | self-managed.log-every=never""";

    /** The standard failures that wait for a default. A fault of the file waits as the failure with its kind does. */
    private enum StandardFailure {
        INSTANCE(Disruption.INFRASTRUCTURE, "crash"),
        ZONE(Disruption.ZONE, "zone-outage"),
        REGION(Disruption.REGION, "region-outage"),
        ENDPOINT(Disruption.REGION, "connection-failure"),
        MISTAKE(Disruption.APPLICATION, "bad-write"),
        /** An upgrade of the file replaces this one, and can have other waits. */
        MAINTENANCE(Disruption.APPLICATION, "");

        private final Disruption type;
        private final String faultKind;

        StandardFailure(Disruption type, String faultKind) {
            this.type = type;
            this.faultKind = faultKind;
        }
    }

    /**
     * A default that can exceed a limit.
     *
     * @param value the setting with its value, and with that of its factor or bandwidth
     * @param failure the name of a standard failure, or the id of a fault
     * @param dataLoss true if the limit is the RPO, and false for the RTO
     */
    public record Excess(String setting, String value, String failure, boolean dataLoss, long limitNanos) {
        /** Returns it as a sentence without a full stop. */
        public String text() {
            return value + " can exceed the " + (dataLoss ? "RPO" : "RTO") + " of " + Figures.duration(limitNanos / 1e9)
                    + " for '" + failure + "' on its own";
        }
    }

    private final Scenario scenario;

    /** A copy, so that no setting counts as used. */
    private final Settings settings;

    private ExcessiveDefaults(Scenario scenario) {
        this.scenario = scenario;
        settings = scenario.settings().remembering();
    }

    /** Returns each such default once, with the lowest limit that it can exceed. */
    public static List<Excess> of(Scenario scenario) {
        ExcessiveDefaults defaults = new ExcessiveDefaults(scenario);
        Map<String, Excess> lowest = new LinkedHashMap<>();
        Stream.concat(
                        DOWNTIME.lines().flatMap(line -> defaults.inLine(line, false)),
                        DATA_LOSS.lines().flatMap(line -> defaults.inLine(line, true)))
                .sorted(Comparator.comparingLong(Excess::limitNanos))
                .forEach(each -> lowest.putIfAbsent(each.setting, each));
        return List.copyOf(lowest.values());
    }

    private Stream<Excess> inLine(String line, boolean dataLoss) {
        String[] fields = line.split(" \\|( |$)", -1);
        if (!fields[2].isEmpty() && !SettingCondition.holds(fields[2], scenario, settings)) {
            return Stream.empty();
        }
        Map<String, Objective> objectives = new LinkedHashMap<>();
        for (String name : fields[1].split(" ", -1)) {
            objectives.putAll(objectivesOf(name));
        }
        List<Excess> found = new ArrayList<>();
        for (String time : fields[0].split(" ", -1)) {
            List<String> ids = List.of(time.split("[*/]", -1));
            if (!isDefault(ids.getFirst())) {
                continue;
            }
            boolean copies = time.contains("/");
            double second = ids.size() > 1 ? settings.number(ids.getLast()) : 1;
            double nanos = copies
                    ? 1e9 * settings.number(ids.getFirst()) / second
                    : settings.distribution(ids.getFirst()).quantile(QUANTILE) * second;
            String value = ids.stream()
                    .map(id -> id + " = " + settings.text(id))
                    .collect(Collectors.joining(copies ? " at " : " times "));
            objectives.forEach((failure, objective) -> {
                long limit = dataLoss ? objective.rpoNanos() : objective.rtoNanos();
                if (limit >= 0 && nanos > limit) {
                    found.add(new Excess(ids.getFirst(), value, failure, dataLoss, limit));
                }
            });
        }
        return found.stream();
    }

    /** Returns true if the system uses a setting, and the scenario leaves its value to the model. */
    private boolean isDefault(String id) {
        return !settings.overridden(id)
                && scenario.follows(id)
                && SettingCondition.firstUnmet(id, scenario, settings).isEmpty();
    }

    /** Returns the objectives of a standard failure and of the file's faults of the same kind, by their names. */
    private Map<String, Objective> objectivesOf(String name) {
        StandardFailure failure = StandardFailure.valueOf(name.toUpperCase(Locale.ROOT));
        Map<String, Objective> objectives = new LinkedHashMap<>();
        if (failure == StandardFailure.MAINTENANCE
                && scenario.faults().stream().anyMatch(each -> each.action() instanceof MaintenanceAction)) {
            return objectives;
        }
        Objective ofType = OrderTypes.objective(scenario.objectives(), failure.type, false)
                .orElse(new Objective(failure.type, -1, -1, -1));
        Optional<FailureObjective> own = scenario.failureObjectives().stream()
                .filter(each -> each.failure().equals(name))
                .findFirst();
        objectives.put(name, own.map(each -> each.over(ofType)).orElse(ofType));
        for (Fault each : scenario.faults()) {
            if (each.kind().equals(failure.faultKind) && each.disruption() == failure.type) {
                scenario.objectiveOf(each).ifPresent(objective -> objectives.put(each.id(), objective));
            }
        }
        return objectives;
    }
}
