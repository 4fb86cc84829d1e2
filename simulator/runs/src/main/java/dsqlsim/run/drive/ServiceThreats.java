package dsqlsim.run.drive;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Outlook;
import dsqlsim.fault.Action;
import dsqlsim.fault.ConnectionFailure;
import dsqlsim.fault.FaultSchedule.Occurrence;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.Operate;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.Monitor;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.txn.Deadline.DeadlineSource;
import dsqlsim.txn.Deadline.Threat;
import dsqlsim.workload.Clients;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/** Finds the deadlines outside the database that can stop service, and the faults that answer for each such deadline. */
public record ServiceThreats(
        Scenario scenario, DeployedSystem system, Clients clients, FaultTimeline faults, long changedAtNanos)
        implements DeadlineSource {
    /** A run must continue for this long after a deadline to show its effect. */
    static final long EFFECT_NANOS = 10_000_000_000L;

    /** A pool soon replaces its connections if a smaller share of the new ones is refused. */
    private static final double BLOCKING_SHARE = 0.5;

    /** An order under {@code faults} whose decision time has not ended. */
    record UndecidedOrder(String action, long dueNanos) {}

    @Override
    public void addDeadlines(List<Deadline> all) {
        for (UndecidedOrder each : undecidedOrders()) {
            all.add(Deadline.at(DeadlineKind.OPERATION, "", "decision-time", each.dueNanos)
                    .threatening(Threat.DESPITE_REPAIR));
        }
        // The move to a restored cluster discards every commit since the restore point.
        long restoreStep =
                system.restores() == null ? Outlook.NONE : system.restores().deadlineNanos();
        if (restoreStep != Outlook.NONE) {
            all.add(Deadline.at(DeadlineKind.RESTORE, "", null, restoreStep).threatening(Threat.DESPITE_REPAIR));
        }
        for (int i = 0; i < scenario.around().monitors().size(); i++) {
            addAlarm(
                    all,
                    scenario.around().monitors().get(i),
                    system.surroundings().monitors.get(i));
        }
        scenario.workloads().forEach(each -> addLifetime(all, each));
        if (system.surroundings().runbook.waiting().anyMatch(this::canStopService)) {
            long next = Math.min(
                    system.surroundings().runbook.deadlineNanos(),
                    system.deployment().outlook(changedAtNanos).deadlineNanos());
            if (next != Outlook.NONE) {
                all.add(Deadline.at(DeadlineKind.OPERATION, "", null, next).threatening(Threat.DESPITE_REPAIR));
            }
        }
    }

    List<UndecidedOrder> undecidedOrders() {
        List<UndecidedOrder> orders = new ArrayList<>();
        for (Occurrence each : faults.active()) {
            if (each.action instanceof Operate order
                    && each.at + order.decisionNanos() >= system.world().now()) {
                orders.add(new UndecidedOrder(order.what(), each.at + order.decisionNanos()));
            }
        }
        return orders;
    }

    private void addAlarm(List<Deadline> all, MonitorSpec spec, Monitor monitor) {
        if (spec.order() == null) {
            return;
        }
        boolean harmful = ordersOf(spec).anyMatch(this::canStopService);
        String path = "monitoring." + scenario.around().monitors().indexOf(spec);
        if (monitor.actsAtNanos() >= system.world().now()) {
            all.add(Deadline.at(DeadlineKind.ALARM_ACTION, spec.name(), path + ".reaction", monitor.actsAtNanos())
                    .threatening(harmful ? Threat.DESPITE_REPAIR : Threat.NONE));
        } else if (approachesAlarm(spec, monitor)) {
            long earliest = changedAtNanos
                    + (spec.alarm().breaching() - 1) * spec.alarm().periodNanos();
            all.add(new Deadline(
                    DeadlineKind.ALARM_ACTION,
                    spec.name(),
                    path + ".alarm.period",
                    earliest,
                    (long) (changedAtNanos + ScenarioTimers.actionNanos(spec)),
                    harmful ? Threat.UNTIL_REPAIR : Threat.NONE));
        }
    }

    private boolean approachesAlarm(MonitorSpec spec, Monitor monitor) {
        return isBeforeAlarm(spec) && monitor.approachesAlarm(refuses(spec.watches()));
    }

    /** The first probe of an outage can be still to come, and the outage can have begun long after its fault. */
    private boolean canNoticeOutage(MonitorSpec spec, Monitor monitor) {
        return (monitor.up() && isBeforeAlarm(spec) && monitor.actsAtNanos() < changedAtNanos)
                || monitor.approachesAlarm(refuses(spec.watches()));
    }

    /** Returns true until an alarm has had the time to notice the last fault change. */
    private boolean isBeforeAlarm(MonitorSpec spec) {
        return changedAtNanos + ScenarioTimers.alarmNanos(spec) > system.world().now();
    }

    /** Returns the orders that an alarm leads to. Only a restore has an effect if the alarm has already ordered it. */
    private Stream<Order> ordersOf(MonitorSpec spec) {
        return system.surroundings()
                .runbook
                .chain(spec.name(), spec.order())
                .filter(each ->
                        each.action().equals("restore") || !system.operators().hasGiven(each));
    }

    /**
     * Returns the orders that the runbook or an alarm will still give.
     *
     * @param inOutage true if an outage is open, so that an alarm can follow although no probe has failed yet
     */
    List<Order> plannedOrders(boolean inOutage) {
        List<Order> orders =
                new ArrayList<>(system.surroundings().runbook.waiting().toList());
        for (int i = 0; i < scenario.around().monitors().size(); i++) {
            MonitorSpec spec = scenario.around().monitors().get(i);
            Monitor monitor = system.surroundings().monitors.get(i);
            if (spec.order() != null
                    && (monitor.actsAtNanos() >= system.world().now()
                            || (inOutage ? canNoticeOutage(spec, monitor) : approachesAlarm(spec, monitor)))) {
                ordersOf(spec).forEach(orders::add);
            }
        }
        return orders;
    }

    /** Returns false for an order that the architecture lacks, or that moves only clients of the database. */
    boolean canStopService(Order order) {
        Family family = system.architecture().family();
        return switch (order.action()) {
            case "take-out" ->
                system.surroundings().application.hasStandby()
                        && ActiveRegionalFaults.hasPower(faults, system.world().geography(), order.region());
            case "restore", "delete" -> true;
            default ->
                MeasuredOperations.canInterrupt(order) && (family == Family.AURORA || family == Family.SELF_MANAGED);
        };
    }

    /** Open connections hide an endpoint that accepts no new ones, until they expire. */
    private void addLifetime(List<Deadline> all, WorkloadSpec workload) {
        List<String> regions = system.world().geography().fullRegionNames();
        List<String> refusing = regions.stream().filter(this::refuses).toList();
        LongSummaryStatistics opened = clients.openConnections(workload.name()).stream()
                .filter(each -> refusing.contains(regions.get(each.endpoint))
                        && each.openedAt <= changedAtNanos
                        && !each.silent)
                .mapToLong(each -> each.openedAt)
                .summaryStatistics();
        if (opened.getCount() == 0) {
            return;
        }
        for (Occurrence each : faults.active()) {
            if (each.action instanceof ConnectionFailure failure
                    && failure.isDrill()
                    && failure.share() == 1
                    && each.at + failure.onsetNanos() > system.world().now() - EFFECT_NANOS) {
                all.add(Deadline.at(
                                DeadlineKind.CONNECTION_LIFETIME,
                                workload.name(),
                                "faults.connection-failure-onset",
                                each.at + failure.onsetNanos())
                        .threatening(Threat.UNTIL_REPAIR));
                return;
            }
        }
        if (workload.hosted()
                && workload.application().standby() != null
                && workload.application().capacity() < 1
                && workload.application().deepProbe()) {
            // Health checks open new connections, so they move users from the working region to a standby that is too
            // small.
            double due = changedAtNanos
                    + ScenarioTimers.dnsNanos(scenario.settings(), workload)
                    + workload.application().decision().quantile(ScenarioTimers.BOUND)
                    + scenario.settings().nanos("application.keep-alive");
            all.add(new Deadline(
                    DeadlineKind.TRAFFIC_SWITCH,
                    workload.name(),
                    "application.keep-alive",
                    changedAtNanos + scenario.settings().nanos("route53.interval"),
                    (long) Math.min(due, (double) ScenarioTimers.MAX_RECOVERY_NANOS),
                    Threat.UNTIL_REPAIR));
        }
        long own = workload.connections().maxAgeNanos();
        long age = system.architecture().family() == Family.DSQL
                ? Math.min(own, scenario.settings().nanos("router.connection-max-age"))
                : own;
        if (age < ScenarioTimers.MAX_RECOVERY_NANOS) {
            long shortest =
                    Math.min(age, (long) (own * (1 - workload.connections().maxAgeJitter())));
            all.add(new Deadline(
                    DeadlineKind.CONNECTION_LIFETIME,
                    workload.name(),
                    age == own ? "connections.max-age" : "router.connection-max-age",
                    opened.getMin() + shortest,
                    opened.getMax() + age,
                    Threat.UNTIL_REPAIR));
        }
    }

    private boolean refuses(String region) {
        int endpoint = system.world().geography().regionIndex(region);
        return system.deployment().injections().refusedShare(endpoint) >= BLOCKING_SHARE
                || system.world().nodes().stream()
                        .anyMatch(each -> each.region == endpoint
                                && each.role.equals("router")
                                && (!each.up() || each.paused() || Obstacles.isCutFromClients(system.world(), each)));
    }

    /** Returns true if an active injection can have started a deadline, and is not repaired before it. */
    public static boolean answersFor(Occurrence injection, Deadline deadline) {
        Action action = injection.action;
        return injection.until > deadline.earliestNanos()
                && switch (deadline.kind()) {
                    case CLOCKS -> FaultTrait.AFFECTS_CLOCKS.holdsFor(action);
                    case OPERATION -> action instanceof Operate;
                    case RESTORE -> FaultTrait.DATA_RECOVERY.holdsFor(action);
                    case CONNECTION_LIFETIME ->
                        FaultTrait.BLOCKS_CONNECTING.holdsFor(action)
                                || action.targets().stream().anyMatch(each -> "router".equals(each.role()));
                    default -> true;
                };
    }
}
