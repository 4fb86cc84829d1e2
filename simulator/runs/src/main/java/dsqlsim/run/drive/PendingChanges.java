package dsqlsim.run.drive;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Outlook;
import dsqlsim.fault.Dns;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultSchedule.Occurrence;
import dsqlsim.fault.Operate;
import dsqlsim.fault.SchemaChange;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.MonitorSpec;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.txn.Deadline.DeadlineSource;
import dsqlsim.txn.Deadline.Threat;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.Clients;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The list of what is pending in a run. It decides whether the run may end early, whether a longer one is needed, and whether a PASS has
 * evidence. The report of an open outage also takes its next step from here.
 */
public final class PendingChanges {
    /** A recovery step of the clients or the application has reached all users after this time. */
    private static final long STEP_NANOS = 60_000_000_000L;

    /** An expired timer stays pending for this long, because clients notice its effect later. */
    private static final long NOTICE_NANOS = 2_000_000_000L;

    private static final List<String> RECOVERY_STEPS =
            List.of(EventTypes.TRAFFIC_SWITCHED, EventTypes.SCALED_UP, EventTypes.ZONE_REMOVED, EventTypes.REROUTED);

    private final DeployedSystem system;
    private final Clients clients;
    private final FaultTimeline faults;

    /** The scenario as it was given. Reading its parameters does not add them to the run's assumptions. */
    private final Scenario scenario;

    /** The deadlines that follow from the scenario and the last fault change; null until they are needed. */
    private List<Deadline> ofScenario;

    /** Null until the first fault begins. */
    private OrphanThreats orphans;

    private long changedAtNanos;

    public PendingChanges(Scenario scenario, DeployedSystem system, Clients clients, FaultTimeline faults) {
        this.scenario = scenario;
        this.system = system;
        this.clients = clients;
        this.faults = faults;
    }

    public void faultsChanged() {
        changedAtNanos = system.world().now();
        ofScenario = null;
        orphans = new OrphanThreats(scenario, system.world(), clients);
    }

    /** Returns true if the database may not have noticed the last fault change yet. */
    public boolean changedRecently() {
        return system.world().now() - changedAtNanos < 3 * NOTICE_NANOS;
    }

    /** Returns the actions that can stop service, and that an operator, the runbook or an alarm will still order. */
    public List<String> plannedActions(boolean inOutage) {
        ServiceThreats threats = new ServiceThreats(scenario, system, clients, faults, changedAtNanos);
        List<String> actions = new ArrayList<>();
        threats.plannedOrders(inOutage).stream()
                .filter(threats::canStopService)
                .forEach(each -> actions.add(each.action()));
        threats.undecidedOrders().forEach(each -> actions.add(each.action()));
        return actions;
    }

    /** Returns true if a restore is under way, or will still be ordered. */
    public boolean awaitsRestore(boolean inOutage) {
        return (system.restores() != null && system.restores().deadlineNanos() != Outlook.NONE)
                || plannedActions(inOutage).contains("restore");
    }

    /** Returns the steps of the database, the application and the operators. A run does not end early while one is pending. */
    public List<Deadline> steps(Outlook database) {
        List<Deadline> all = new ArrayList<>();
        step(all, DeadlineKind.RECOVERY, database.deadlineNanos());
        step(all, DeadlineKind.APPLICATION, system.surroundings().application.deadlineNanos());
        step(all, DeadlineKind.OPERATION, system.surroundings().runbook.deadlineNanos());
        step(
                all,
                DeadlineKind.RESTORE,
                system.restores() == null ? Outlook.NONE : system.restores().deadlineNanos());
        if (ofScenario == null) {
            ofScenario = scheduled();
        }
        for (Deadline each : ofScenario) {
            if (each.dueNanos() > system.world().now()) {
                all.add(each);
            }
        }
        return all;
    }

    private List<Deadline> scheduled() {
        List<Deadline> all = new ArrayList<>();
        scenario.around().operations().forEach(each -> step(all, DeadlineKind.OPERATION, each.atNanos()));
        for (Fault each : scenario.faults()) {
            long last = each.atNanos() + (each.count() - 1L) * each.everyNanos();
            if (each.action() instanceof SchemaChange change
                    && change.locking() != null
                    && change.locking().retryNanos() != Long.MAX_VALUE) {
                step(
                        all,
                        DeadlineKind.OPERATION,
                        last + Math.max(0, each.forNanos()) + change.locking().retryNanos());
            } else if (each.action() instanceof Operate order) {
                step(all, DeadlineKind.OPERATION, each.atNanos() + order.decisionNanos());
                step(all, DeadlineKind.OPERATION, last + order.decisionNanos());
            }
        }
        for (MonitorSpec each : scenario.around().monitors()) {
            if (each.order() != null) {
                timer(all, DeadlineKind.ALARM, each.name(), changedAtNanos, ScenarioTimers.alarmNanos(each));
                timer(all, DeadlineKind.ALARM_ACTION, each.name(), changedAtNanos, ScenarioTimers.actionNanos(each));
            }
        }
        for (WorkloadSpec each : scenario.workloads()) {
            if (each.routing().by() == RoutingSpec.By.DNS) {
                timer(
                        all,
                        DeadlineKind.DNS,
                        each.name(),
                        changedAtNanos,
                        ScenarioTimers.dnsNanos(scenario.settings(), each));
            }
        }
        return all;
    }

    /** Returns everything that is pending at the end of the run, the earliest first. */
    public List<Deadline> all(List<SystemEvent> events) {
        List<Deadline> all = steps(system.deployment().outlook(changedAtNanos));
        if (system.deployment() instanceof DeadlineSource database) {
            database.addDeadlines(all);
            all.removeIf(each -> each.kind() == DeadlineKind.DRAIN);
        }
        if (all.stream()
                .anyMatch(
                        each -> each.kind() == DeadlineKind.RECOVERY_STEP || each.kind() == DeadlineKind.READMISSION)) {
            all.removeIf(each -> each.kind() == DeadlineKind.RECOVERY);
        }
        system.surroundings().application.addDeadlines(all);
        new ServiceThreats(scenario, system, clients, faults, changedAtNanos).addDeadlines(all);
        new ReadOnlyReturns(scenario, system, faults, changedAtNanos, events).addDeadlines(all);
        if (orphans != null) {
            orphans.addDeadlines(all);
        }
        for (Occurrence each : faults.active()) {
            if (each.until != Occurrence.NEVER) {
                all.add(Deadline.at(
                        DeadlineKind.REPAIR, scenario.faults().get(each.fault).id(), null, each.until));
            } else if (each.action instanceof Dns dns && !dns.what().equals("empty")) {
                all.removeIf(other -> other.kind() == DeadlineKind.DNS);
            }
        }
        addClientTimers(all, events);
        all.removeIf(each -> each.dueNanos()
                < system.world().now() - (each.threatens() ? ServiceThreats.EFFECT_NANOS : NOTICE_NANOS));
        all.sort(Comparator.comparingLong(Deadline::dueNanos));
        return all;
    }

    /** Returns the pending ends of drains. A drain ends at once if service needs its part, so no run or verdict waits for these. */
    public List<Deadline> drainEnds() {
        List<Deadline> all = new ArrayList<>();
        if (system.deployment() instanceof DeadlineSource database) {
            database.addDeadlines(all);
        }
        all.removeIf(each -> each.kind() != DeadlineKind.DRAIN);
        return all;
    }

    private void addClientTimers(List<Deadline> all, List<SystemEvent> events) {
        long ttl = system.architecture().family() == Family.AURORA
                ? scenario.settings().nanos("aurora.dns-ttl")
                : 0;
        long stepAt = events.stream()
                .filter(each -> RECOVERY_STEPS.contains(each.type()))
                .mapToLong(each -> (long) (each.at() * 1e9) + (ttl < ScenarioTimers.MAX_RECOVERY_NANOS ? ttl : 0))
                .reduce(-1, Math::max);
        if (stepAt >= 0) {
            timer(all, DeadlineKind.ROUTING, "", stepAt, STEP_NANOS);
        }
        long silence = scenario.settings().nanos("network.connection-timeout");
        for (WorkloadSpec each : scenario.workloads()) {
            for (long nanos : List.of(
                    silence,
                    each.timeoutNanos(),
                    each.deadlineNanos(),
                    each.connections().connectTimeoutNanos())) {
                timer(all, DeadlineKind.CLIENT_TIMEOUT, each.name(), changedAtNanos, 2.0 * nanos);
            }
            timer(
                    all,
                    DeadlineKind.CONNECTION_LIFETIME,
                    each.name(),
                    Math.max(changedAtNanos, stepAt),
                    each.connections().maxAgeNanos() + 2.0 * STEP_NANOS);
            long now = system.world().now();
            long brokenUntil = Math.min(clients.brokenUntilNanos(each.name()), now + ScenarioTimers.MAX_RECOVERY_NANOS);
            if (brokenUntil > 0) {
                all.add(new Deadline(
                        DeadlineKind.BROKEN_CONNECTION,
                        each.name(),
                        "connections.on-broken",
                        now,
                        brokenUntil,
                        Threat.DESPITE_REPAIR));
            }
            if (clients.hangs(each.name())) {
                all.add(Deadline.at(
                        DeadlineKind.DEAD_CONNECTION,
                        each.name(),
                        "connections.dead-after",
                        system.world().now()));
            }
        }
    }

    private static void step(List<Deadline> all, DeadlineKind kind, long nanos) {
        if (nanos != Outlook.NONE) {
            all.add(Deadline.at(kind, "", null, nanos));
        }
    }

    /** Adds a change that can happen at any time within a period, unless that outlasts every run. */
    private static void timer(List<Deadline> all, DeadlineKind kind, String subject, long sinceNanos, double nanos) {
        if (nanos < ScenarioTimers.MAX_RECOVERY_NANOS) {
            all.add(new Deadline(
                    kind, subject, null, sinceNanos, sinceNanos + (long) nanos + NOTICE_NANOS, Threat.NONE));
        }
    }
}
