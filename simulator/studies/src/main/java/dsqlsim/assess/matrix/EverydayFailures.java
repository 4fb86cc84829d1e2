package dsqlsim.assess.matrix;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.fault.Disruption;
import dsqlsim.ledger.Settings;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.service.Order;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.text.Figures;
import dsqlsim.workload.ApplicationSpec;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Writes the targets of the failures with which most real incidents begin. Their sizes are the parameters {@code assess.*}. */
public final class EverydayFailures {
    static final String RESTART = "restart";
    static final String SLOW = "slow";
    static final String FAILBACK = "failback";
    static final String SURGE = "surge";
    static final String MIGRATION = "migration";
    public static final String LOCK_TIMEOUT = "assess.migration-lock-timeout";

    /** In a failback, a returned region of a global database is rebuilt in this time. Service does not depend on it. */
    static final long REBUILD_NANOS = 30 * TargetWriter.SECOND;

    /** An operator moves the service back this long after the region has returned. DSQL has readmitted the region by then. */
    private static final long MOVE_BACK_NANOS = 120 * TargetWriter.SECOND;

    private final SystemFile system;
    private final Settings settings;
    private final TargetWriter writer;
    private final String role;
    private final String home;
    private final String zone;

    /** {@code role} is that of the node which orders the writes. */
    EverydayFailures(SystemFile system, TargetWriter writer, String role) {
        this.system = system;
        this.settings = system.settings();
        this.writer = writer;
        this.role = role;
        home = system.regions().get(0);
        zone = system.scenario().topology().places().zoneNames(home).get(0);
    }

    private YamlMap writerNode() {
        YamlMap node = new YamlMap().put("role", role);
        return system.is(Family.DSQL) ? node.put("shard", 0) : node.put("zone", zone);
    }

    private String writerName() {
        return system.is(Family.DSQL) ? "shard leader" : role;
    }

    List<FailureTarget> restarts() {
        List<FailureTarget> targets = new ArrayList<>();
        YamlMap crash = writer.fault(RESTART, "crash", writerNode()).put("for", settings.text("assess.restart-after"));
        targets.add(writer.unattended(writerName() + " restarted", RunStyle.AUTOMATIC, crash));
        if (canFailOver(system)) {
            YamlMap failover = writer.fault(
                            RESTART, "failover", new YamlMap().put("to", home).put("decision-time", "0s"))
                    .put("disruption", Disruption.INFRASTRUCTURE.label());
            targets.add(writer.unattended("planned failover", RunStyle.AUTOMATIC, failover));
        }
        return targets;
    }

    /** Returns true if an order can move the writer to a standby in its region. */
    public static boolean canFailOver(SystemFile system) {
        Settings settings = system.settings();
        return system.is(Family.AURORA)
                ? settings.number("aurora.readers") > 0
                : system.is(Family.SELF_MANAGED)
                        && settings.text("self-managed.failover").equals("automatic")
                        && !settings.text("self-managed.standby").equals("none");
    }

    /** The first zone holds the writer of the other architectures, so only DSQL has a second target. */
    List<FailureTarget> slowdowns() {
        List<FailureTarget> targets = new ArrayList<>(List.of(slow(writerName(), writerNode())));
        if (system.is(Family.DSQL)) {
            targets.add(slow(zone, new YamlMap().put("zone", zone)));
        }
        return targets;
    }

    private FailureTarget slow(String name, YamlMap nodes) {
        YamlMap fault = writer.fault(SLOW, "slow", nodes.put("factor", settings.text("assess.slow-factor")));
        return writer.unattended(
                name + " slow", RunStyle.AUTOMATIC, fault.put("disruption", Disruption.INFRASTRUCTURE.label()));
    }

    /** Returns the loss and return of the first region with the writer, an application or clients. There is none if the service cannot leave that region. */
    List<FailureTarget> failbacks() {
        List<WorkloadSpec> workloads = system.scenario().workloads();
        String region = system.is(Family.AURORA)
                ? home
                : firstRegionOf(WorkloadSpec::hosted)
                        .or(() -> firstRegionOf(each -> true))
                        .orElse(home);
        List<ApplicationSpec> moved = workloads.stream()
                .filter(each -> each.hosted() && each.region().equals(region))
                .map(WorkloadSpec::application)
                .toList();
        if (system.servingRegions().size() == 1 || moved.stream().anyMatch(each -> each.standby() == null)) {
            return List.of();
        }
        YamlMap fault = writer.fault(FAILBACK, "region-outage", region);
        FailureTarget loss = writer.target(region, fault);
        long recovered = loss.operations().isEmpty()
                ? 0
                : OperatorPolicy.outcomeNanos(OperatorPolicy.withoutFaults(system.scenario()), system.architecture());
        if (system.is(Family.AURORA) && settings.on("aurora-global.headless")) {
            recovered += (long) Math.ceil(
                            settings.distribution("aurora.instance-creation").quantile(0.99) / 1e9)
                    * TargetWriter.SECOND;
        }
        long databaseBack = Math.max(recovered, ScenarioTimers.reactionNanos(system.scenario()));
        recovered = databaseBack;
        for (ApplicationSpec each : moved) {
            // A deep probe holds an automatic switch back until the database has recovered.
            boolean waits = each.deepProbe() && each.switchKind() != SwitchKind.OPERATOR;
            recovered = Math.max(recovered, (waits ? databaseBack : 0) + switchNanos(each));
        }
        if (workloads.stream().anyMatch(each -> each.routing().by() == RoutingSpec.By.DNS)) {
            recovered = Math.max(recovered, wholeSeconds(healthCheckNanos() + settings.nanos("routing.dns-ttl")));
        }
        long lasts = recovered + settings.nanos("assess.failback-after");
        long back = writer.atNanos + lasts + MOVE_BACK_NANOS;
        List<ScheduledOrder> steps = new ArrayList<>();
        if (system.is(Family.AURORA)) {
            steps.add(new ScheduledOrder(back, new Order("switchover", Map.of("to", region)), 0));
        }
        if (moved.stream().anyMatch(each -> each.switchKind() == SwitchKind.OPERATOR)) {
            steps.add(new ScheduledOrder(back, new Order("put-back", Map.of(Order.REGION, region)), 0));
        }
        List<YamlMap> operations = new ArrayList<>(loss.operations());
        operations.addAll(TargetWriter.written(steps));
        fault.put("for", TargetWriter.time(lasts));
        return List.of(new FailureTarget(
                region + " lost, then back",
                RunStyle.FAILBACK,
                writer.atNanos,
                steps.isEmpty() ? writer.atNanos + lasts : back,
                writer.parsed(fault),
                List.of(fault),
                operations));
    }

    private Optional<String> firstRegionOf(Predicate<WorkloadSpec> wanted) {
        return system.scenario().serviceRegions().stream()
                .filter(region -> system.scenario().workloads().stream()
                        .anyMatch(each -> wanted.test(each) && regionOf(each).equals(region)))
                .findFirst();
    }

    /** External clients in a region without an endpoint depend only on the region of their home endpoint. */
    private String regionOf(WorkloadSpec workload) {
        return workload.hosted() || system.regions().contains(workload.region())
                ? workload.region()
                : workload.routing().home();
    }

    /** Returns the usual time until all users have moved, in whole seconds. */
    private long switchNanos(ApplicationSpec application) {
        double nanos = (application.switchKind() == SwitchKind.OPERATOR
                        ? application.decision().quantile(0.99)
                        : 0)
                + (application.switchKind() == SwitchKind.ACCELERATOR
                        ? settings.distribution("application.health-check").quantile(0.99)
                                + 4.0 / 3 * settings.nanos("application.accelerator-delay")
                        : healthCheckNanos())
                + (application.scaleFirst() ? settings.nanos("routing.dns-ttl") : 0)
                + Math.max(
                        application.switchKind() == SwitchKind.ACCELERATOR ? 0 : settings.nanos("routing.dns-ttl"),
                        application.scaleUpNanos() == WorkloadSpec.NONE ? 0 : application.scaleUpNanos());
        return wholeSeconds(nanos);
    }

    /** Returns the longest time until Route 53 finds an endpoint unhealthy. */
    private double healthCheckNanos() {
        return (settings.number("route53.failure-threshold") + 1) * settings.nanos("route53.interval");
    }

    private static long wholeSeconds(double nanos) {
        return (long) Math.ceil(nanos / 1e9) * TargetWriter.SECOND;
    }

    FailureTarget surge() {
        YamlMap fault = writer.fault(SURGE, "load", Map.of("factor", settings.text("assess.surge-factor")));
        return writer.unattended(
                "load " + settings.text("assess.surge-factor"),
                RunStyle.SURGE,
                fault.put("for", settings.text("assess.surge-for")));
    }

    FailureTarget migration() {
        YamlMap change = new YamlMap().put("table", LoadEstimate.busiestTable(system.scenario()));
        if (settings.overridden(LOCK_TIMEOUT)) {
            // As in PostgreSQL, 0 turns the timeout off.
            change.put("lock-timeout", settings.nanos(LOCK_TIMEOUT) == 0 ? "never" : settings.text(LOCK_TIMEOUT));
        }
        YamlMap fault = writer.fault(MIGRATION, "schema-change", change);
        if (settings.nanos("assess.long-transaction") > 0) {
            fault.put("for", settings.text("assess.long-transaction"));
        }
        return writer.unattended("schema change of the busiest table", RunStyle.AUTOMATIC, fault);
    }

    /** Returns the sizes of these failures in one sentence. */
    public static String sizes(Settings settings) {
        return "A restart takes " + Figures.duration(settings.nanos("assess.restart-after") / 1e9)
                + ". A slow server or zone takes " + Figures.digits(settings.number("assess.slow-factor"))
                + " times as long. A surge is "
                + Figures.digits(settings.number("assess.surge-factor")) + " times the load for "
                + Figures.duration(settings.nanos("assess.surge-for") / 1e9)
                + ". A schema change meets a transaction of "
                + Figures.duration(settings.nanos("assess.long-transaction") / 1e9) + " (assess.*).";
    }
}
