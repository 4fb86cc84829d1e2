package dsqlsim.application;

import dsqlsim.architecture.Gateway;
import dsqlsim.kernel.TimerSetting;
import dsqlsim.ledger.Settings;
import dsqlsim.service.Order;
import dsqlsim.txn.Deadline;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.Hosting;
import dsqlsim.workload.PoolDivision;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The applications of a run. Without a hosted workload, it adds no node and reads no parameter. */
public final class ApplicationTier {
    /** The setting with the time for which users stay with the load balancer's node in a lost zone. */
    public static final String LOST_NODE_TIME = "application.lost-node-time";

    public static final String START_TIME = "application.start-time";

    private final World world;
    private final PendingSteps steps;

    /** By workload; null for external clients. */
    private final List<HostedWorkload> workloads = new ArrayList<>();

    private final List<TrafficSwitch> switches = new ArrayList<>();

    /** The names of the workloads without the key {@code application}. */
    private final List<String> unstated;

    /** Null without a hosted workload. */
    private final InstanceGrid grid;

    /** The time that an instance needs to serve after its power has returned; 0 if that is not simulated. */
    private final long startNanos;

    /**
     * Adds the instances and their health checks to a world.
     *
     * @param database the gateway that deep probes use
     * @param regionalEndpoints true if the database has an endpoint in each region
     * @param orders the actions of the scenario's operations and monitors
     */
    public ApplicationTier(
            World world,
            Settings settings,
            List<WorkloadSpec> specs,
            Gateway database,
            boolean regionalEndpoints,
            List<Order> orders) {
        this.world = world;
        steps = new PendingSteps(world.simulation());
        unstated = specs.stream()
                .filter(each -> each.application() == null)
                .map(WorkloadSpec::name)
                .toList();
        long lostNode = specs.stream().anyMatch(WorkloadSpec::usesBalancerNodes) && settings.overridden(LOST_NODE_TIME)
                ? settings.nanos(LOST_NODE_TIME)
                : 0;
        grid = specs.stream().anyMatch(WorkloadSpec::hosted) ? new InstanceGrid(world, lostNode > 0) : null;
        startNanos = grid != null && settings.overridden(START_TIME) ? settings.nanos(START_TIME) : 0;
        for (WorkloadSpec spec : specs) {
            if (!spec.hosted()) {
                workloads.add(null);
                continue;
            }
            int users = world.geography().regionIndex(spec.region());
            TimerSetting healthCheck = settings.timer("application.health-check");
            long zonalShift = settings.nanos("application.zonal-shift");
            long ownLostNode = spec.usesBalancerNodes() ? lostNode : 0;
            List<RegionalFleet> fleets = new ArrayList<>();
            fleets.add(new RegionalFleet(grid, steps, spec, users, healthCheck, zonalShift, ownLostNode));
            TrafficSwitch traffic = null;
            if (spec.application().standby() != null) {
                fleets.add(new RegionalFleet(
                        grid, steps, spec.atStandby(regionalEndpoints), users, healthCheck, zonalShift, ownLostNode));
                boolean hasOwnOrder = orders.stream()
                        .anyMatch(each -> each.action().equals("take-out")
                                && each.region().equals(spec.region()));
                traffic = new TrafficSwitch(
                        world,
                        steps,
                        fleets,
                        settings.nanos("application.keep-alive"),
                        new HealthChecks(world, steps, settings, database, workloads.size(), fleets),
                        hasOwnOrder);
                switches.add(traffic);
            }
            // An error must take time, or a closed loop without think time would stop the clock.
            long errorNanos = Math.max(1_000_000, settings.nanos("application.error-time"));
            workloads.add(new HostedWorkload(world, steps, fleets, traffic, errorNanos));
        }
    }

    private Stream<HostedWorkload> hosted() {
        return workloads.stream().filter(Objects::nonNull);
    }

    /** The application of the workload with an index; null for external clients. */
    public Hosting hosting(int workload) {
        return workloads.get(workload);
    }

    /** True if any workload has a standby. */
    public boolean hasStandby() {
        return !switches.isEmpty();
    }

    /** Starts the health checks. */
    public void begin() {
        switches.forEach(TrafficSwitch::begin);
    }

    /** Must be called whenever a fault has begun or ended. */
    public void faultsChanged() {
        if (startNanos > 0 && grid.startPoweredHosts(startNanos)) {
            steps.after(world.timers().start(START_TIME, startNanos), this::faultsChanged);
        }
        hosted().forEach(HostedWorkload::refresh);
    }

    /** Follows a restore into another region, after which the nodes of two regions stand for each other. */
    public void swap(int region, int other) {
        if (grid != null) {
            grid.swap(region, other);
            faultsChanged();
        }
    }

    /** An operator takes a region out of service, or puts it back. */
    public void takeOut(String region, boolean out) {
        switches.forEach(each -> each.takeOut(region, out));
    }

    /** Returns true if an operator has taken the home region of the workload with an index out of service. It must have a standby. */
    public boolean isHomeTakenOut(int workload) {
        return workloads.get(workload).traffic.isHomeTakenOut();
    }

    /** Returns true if an instance serves in the home region of the hosted workload with an index. */
    public boolean servesAtHome(int workload) {
        return workloads.get(workload).fleets().getFirst().isServing();
    }

    /** Begins a fault of DNS in some regions, and returns the action that ends it. */
    public Runnable dnsFault(boolean staleAnswers, boolean[] regions) {
        List<Runnable> ends = new ArrayList<>();
        for (HostedWorkload each : hosted().filter(one -> one.traffic != null).toList()) {
            ends.add(
                    staleAnswers
                            ? each.traffic.keepAnswers(regions)
                            : each.traffic.checks.route53.suspendChecks(regions));
        }
        return () -> ends.forEach(Runnable::run);
    }

    /** The earliest time at which a health check, a switch or a scale-up can affect users; {@code Long.MAX_VALUE} if none is pending. */
    public long deadlineNanos() {
        long deadline = steps.nextNanos();
        for (TrafficSwitch each : switches) {
            deadline = Math.min(deadline, each.checks.deadlineNanos());
        }
        return deadline;
    }

    /** Adds the traffic switches that some users have not followed yet. */
    public void addDeadlines(List<Deadline> all) {
        switches.forEach(each -> each.addDeadline(all));
    }

    /** True while some users have not followed a traffic switch. */
    public boolean movesUsers() {
        return switches.stream().anyMatch(TrafficSwitch::isMoving);
    }

    /** True while a standby is scaling up. */
    public boolean scalesUp() {
        return hosted().anyMatch(HostedWorkload::scalesUp);
    }

    /** True if no request of any workload reaches an instance. */
    public boolean isDown() {
        return grid != null && workloads.stream().allMatch(each -> each != null && each.isDown());
    }

    /** True if an instance has failed or users have moved at some time. */
    public boolean wasDisturbed() {
        return hosted().anyMatch(HostedWorkload::wasDisturbed);
    }

    /** True if instances have served users at some time although their zone had faulty links to other zones. */
    public boolean hadDegradedZone() {
        return hosted().flatMap(each -> each.fleets().stream()).anyMatch(each -> !each.degradedZones.isEmpty());
    }

    /** True if the workload with an index has a standby, and its home region failed or its users moved at some time. */
    public boolean neededStandby(int workload) {
        return workloads.get(workload) != null && workloads.get(workload).neededStandby();
    }

    /** One sentence for each standby that rejects requests for good, for each unfinished switch, for each pool that can hide a fault, and for each workload that a fault spared by default. */
    public List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>();
        hosted().filter(HostedWorkload::lacksCapacity)
                .forEach(
                        each -> warnings.add(
                                new Warning(
                                        WarningKind.SATURATION,
                                        each.spec.name()
                                                + ": the standby rejects the requests beyond its capacity, and never scales up. Set application.scale-up.")));
        hosted().filter(each -> each.traffic != null && each.traffic.isDraining())
                .forEach(
                        each -> warnings.add(
                                new Warning(
                                        WarningKind.NO_RECOVERY,
                                        each.spec.name()
                                                + ": open connections still keep some users in the region that the traffic has left. Set application.keep-alive under 'settings'.")));
        if (wasDisturbed()) {
            unstated.forEach(
                    each -> warnings.add(
                            new Warning(
                                    WarningKind.SCOPE,
                                    each
                                            + ": no fault stops its clients, so its figures cover only the database. Set 'application', or state 'application: external'.")));
        }
        for (HostedWorkload each : hosted().toList()) {
            RegionalFleet home = each.fleets().get(0);
            if (home.keepsDegradedZone()) {
                warnings.add(new Warning(
                        WarningKind.ASSUMED_INPUT,
                        each.spec.name() + ": the load balancer kept the application in "
                                + String.join(" and ", home.degradedZones)
                                + ", whose links to other zones were cut or impaired. If you move traffic away from such a zone,"
                                + " set application.zonal-shift under 'settings'."));
            }
            if (PoolDivision.byZone(each.spec, world.geography()).containsValue(0)) {
                warnings.add(
                        new Warning(
                                WarningKind.SUSPECT_INPUT,
                                each.spec.name() + ": connections.pool is smaller than the number of zones. A zone"
                                        + " without a connection gets requests only after the load balancer has removed another."));
            }
        }
        return warnings;
    }
}
