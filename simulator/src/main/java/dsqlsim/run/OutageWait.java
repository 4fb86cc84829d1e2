package dsqlsim.run;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.event.EventTypes;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.txn.internal.Deadline;
import dsqlsim.txn.internal.Deadline.DeadlineKind;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what one outage waited for. Its phases list what happened in order, but some of them ran at the same time. */
final class OutageWait {
    private final Experiment run;
    private final RecoveryTime time;
    private final OutageEvidence evidence;
    private final WorkloadSpec workload;

    /** The events up to the end of the outage. */
    private final List<SystemEvent> events;

    private final List<Deadline> pending;

    private OutageWait(Experiment run, RecoveryTime time, List<SystemEvent> all, List<Deadline> pending) {
        this.run = run;
        this.time = time;
        this.evidence = time.downtime().evidence();
        this.workload = run.scenario.workloads().stream()
                .filter(each -> time.workload() == null
                        ? each.region().equals(time.region())
                        : each.name().equals(time.workload()))
                .findFirst()
                .orElse(run.scenario.workloads().get(0));
        this.events = all.stream()
                .filter(each -> time.seconds() == null || each.at() <= time.from() + time.seconds())
                .toList();
        this.pending = time.seconds() == null ? pending : List.of();
    }

    /** Returns a fault in which each outage of a client region names its wait. */
    static FaultResult addTo(
            FaultResult fault, Experiment run, PoolFindings pools, List<SystemEvent> events, List<Deadline> pending) {
        return fault.with(fault.rto().stream()
                .map(each -> each.downtime() == null
                        ? each
                        : each.explainedBy(new OutageWait(run, each, events, pending).explain(pools)))
                .toList());
    }

    private OutageEvidence explain(PoolFindings pools) {
        RecoveryPhase phase = mainPhase();
        Map<String, Double> soFar = new LinkedHashMap<>(evidence.soFar());
        String timer = time.downtime().timers().get(phase.id());
        boolean blocked = phase == RecoveryPhase.FAULT
                || phase == RecoveryPhase.UNEXPLAINED
                || (phase == RecoveryPhase.SLOW && time.downtime().total() < 1);
        boolean damaged = phase == RecoveryPhase.MISSING_TABLE || phase == RecoveryPhase.WRONG_DATA;
        Optional<Deadline> next =
                blocked || damaged || phase == RecoveryPhase.SATURATION ? nextStep() : Optional.empty();
        if (phase == RecoveryPhase.SATURATION) {
            // Giving up dead connections does not end the outage of a pool that is too small.
            next = next.filter(step -> step.kind() != DeadlineKind.DEAD_CONNECTION || !pools.isTooSmall(workload));
        }
        if (next.isPresent()) {
            timer = next.get().setting();
            phase = phaseOf(next.get());
            // The time since the last step or repair belongs to the step that is under way.
            Double rest = soFar.remove(
                    (RecoveryPhase.UNEXPLAINED.isIn(soFar) ? RecoveryPhase.UNEXPLAINED : RecoveryPhase.FAULT).id());
            if (rest != null) {
                soFar.merge(phase.id(), rest, Double::sum);
            }
            double expected = phase.secondsIn(soFar) + (next.get().dueNanos() - run.simulation.now()) / 1e9;
            if (RecoveryPhase.DECIDE.secondsIn(soFar) > 2 * expected) {
                phase = RecoveryPhase.DECIDE;
                timer = time.downtime().timers().get(phase.id());
            }
        }
        String condition = phase == RecoveryPhase.READMIT || phase == RecoveryPhase.TRAFFIC_SWITCH
                ? eviction().orElse(null)
                : null;
        if (blocked && next.isEmpty() && waitsOnFormerWriter()) {
            phase = RecoveryPhase.DEAD_CONNECTION;
            timer = "timeout";
        } else if (blocked && next.isEmpty()) {
            condition = eviction().or(this::obstacle).or(this::recurrence).orElse(null);
            phase = condition == null ? phase : RecoveryPhase.FAULT;
        }
        DecidingWait wait = new WaitSettings(run.stated(), run.stated().workloads().get(run.scenario.workloads().indexOf(workload)), time, events).of(phase, condition, timer);
        return new OutageEvidence(
                evidence.subjects(), evidence.remedies(), evidence.without(), evidence.cause(), soFar, wait);
    }

    /** Returns the longest phase. The steps in the shadow of a client's wait count towards that wait. */
    private RecoveryPhase mainPhase() {
        ServiceReturn service = ServiceReturn.of(time);
        Map<String, Double> weights = new LinkedHashMap<>();
        time.parts().forEach((id, seconds) -> {
            boolean shadowed = RecoveryPhase.of(id).orElseThrow().isShadowed(time.parts());
            weights.merge(
                    shadowed
                            ? RecoveryPhase.parallelWait(time.parts())
                                    .orElse(RecoveryPhase.RETRY)
                                    .id()
                            : id,
                    seconds,
                    Double::sum);
        });
        String id = service.degradation() != null
                        && service.after() != null
                        && !service.degradation().ended()
                ? service.degradation().cause().kind()
                : weights.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(evidence.cause());
        if (RecoveryPhase.UNEXPLAINED.is(id)
                && !evidence.soFar().isEmpty()
                && !RecoveryPhase.UNEXPLAINED.isIn(evidence.soFar())) {
            id = Collections.max(evidence.soFar().entrySet(), Map.Entry.comparingByValue())
                    .getKey();
        } else if (RecoveryPhase.FAULT.is(id)
                && workload.hosted()
                && workload.application().capacity() < 1
                && time.downtime().partial()
                && saw(EventTypes.TRAFFIC_SWITCHED)
                && !saw(EventTypes.SCALED_UP)) {
            return RecoveryPhase.SCALE_UP;
        } else if (time.seconds() != null
                && workload.retry().backoff() instanceof RetrySpec.Delay fixed
                && Math.abs(fixed.delay().median() / 1e9 - time.seconds()) < time.seconds() / 2) {
            return RecoveryPhase.RETRY;
        }
        boolean heldBack = time.seconds() != null
                && (RecoveryPhase.FAULT.is(id) || RecoveryPhase.READMIT.is(id))
                && usersWereMoving();
        return heldBack ? RecoveryPhase.TRAFFIC_SWITCH : RecoveryPhase.of(id).orElse(RecoveryPhase.UNEXPLAINED);
    }

    /** Returns true if a switch to the standby began early in the outage, and some users never followed it. */
    private boolean usersWereMoving() {
        List<SystemEvent> own = events.stream()
                .filter(each -> workload.name().equals(each.subject()) && each.at() >= time.from())
                .toList();
        return own.stream()
                        .anyMatch(each -> each.type().equals(EventTypes.TRAFFIC_SWITCH_STARTED)
                                && each.at() < time.from() + time.seconds() / 2)
                && own.stream().noneMatch(each -> each.type().equals(EventTypes.TRAFFIC_SWITCHED));
    }

    /** Returns true if a failover is complete, but requests still wait on older connections without a time limit. */
    private boolean waitsOnFormerWriter() {
        return RecoveryPhase.ELECT.isIn(evidence.soFar())
                && run.architecture.family() != Family.DSQL
                && workload.timeoutNanos() == WorkloadSpec.NONE
                && !run.deployment.outlook(0).down()
                && run.clients.openConnections(workload.name()).stream()
                        .anyMatch(each -> each.attempt != null && each.openedAt / 1e9 < time.from());
    }

    /** Returns the pending step that an open outage waits for. The database must work before users can move or reconnect. */
    private Optional<Deadline> nextStep() {
        if (workload.hosted() && workload.application().standby() == null && run.surroundings.application.isDown()) {
            return Optional.empty(); // No step of the database brings this application back.
        }
        for (DeadlineKind kind : List.of(
                DeadlineKind.RECOVERY_STEP,
                DeadlineKind.RESTORE,
                DeadlineKind.TRAFFIC_SWITCH,
                DeadlineKind.READMISSION,
                DeadlineKind.OPERATION,
                DeadlineKind.ALARM_ACTION,
                DeadlineKind.APPLICATION,
                DeadlineKind.DNS,
                DeadlineKind.DEAD_CONNECTION)) {
            for (Deadline each : pending) {
                if (each.kind() == kind && concerns(each)) {
                    return Optional.of(each);
                }
            }
        }
        return Optional.empty();
    }

    private boolean saw(String type) {
        return events.stream().anyMatch(each -> each.type().equals(type) && each.at() >= time.from());
    }

    private boolean concerns(Deadline step) {
        return switch (step.kind()) {
            case TRAFFIC_SWITCH, DNS -> step.subject().equals(workload.name()) && !step.threatens();
            case ALARM_ACTION -> step.setting() != null;
            case DEAD_CONNECTION ->
                step.subject().equals(workload.name())
                        && (!workload.routing().failover().isEmpty()
                                || obstacle().isEmpty());
            case READMISSION -> step.subject().equals(workload.routing().home());
            case APPLICATION -> workload.hosted();
            default -> true;
        };
    }

    private RecoveryPhase phaseOf(Deadline step) {
        return switch (step.kind()) {
            case RESTORE -> RecoveryPhase.RESTORE;
            case TRAFFIC_SWITCH, APPLICATION -> RecoveryPhase.TRAFFIC_SWITCH;
            case OPERATION -> RecoveryPhase.DECIDE;
            case ALARM_ACTION -> saw(EventTypes.ALARM_RAISED) ? RecoveryPhase.DECIDE : RecoveryPhase.DETECT;
            case DNS -> saw(EventTypes.ENDPOINT_UNHEALTHY) ? RecoveryPhase.DNS : RecoveryPhase.DETECT;
            case DEAD_CONNECTION -> RecoveryPhase.DEAD_CONNECTION;
            default ->
                step.setting().equals("journal.catch-up-rate")
                        ? RecoveryPhase.REBUILD
                        : Stream.of(RecoveryPhase.values())
                                .filter(each -> each.parameters().contains(step.setting()))
                                .findFirst()
                                .orElseThrow();
        };
    }

    /** Returns a clause if the region of the clients' endpoint was evicted during the outage, or before it. */
    private Optional<String> eviction() {
        String home = workload.routing().home();
        boolean evicted = false;
        for (SystemEvent each : events) {
            if (each.node() != null && each.node().endsWith("." + home)) {
                evicted = each.type().equals(EventTypes.EVICTION_DECIDED)
                        || (evicted && !(each.type().equals(EventTypes.READMITTED) && each.at() < time.from()));
            }
        }
        Geography places = run.world.geography();
        List<String> serving = places.fullRegionNames().stream()
                .filter(each -> !each.equals(home)
                        && run.obstacles.during(time, places.regionIndex(each)).isEmpty())
                .toList();
        if (!evicted || serving.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(home + " was evicted, and " + serving.get(0) + " still serves"
                + (workload.routing().failover().isEmpty()
                        ? ", but clients are not routed there (routing.failover)"
                        : ""));
    }

    private Optional<String> recurrence() {
        long injections = events.stream()
                .filter(each -> each.type().equals(EventTypes.FAULT_INJECTED) && each.at() > time.from() + 1)
                .count();
        return injections > 0 && saw(EventTypes.FAULT_HEALED)
                ? Optional.of("faults recur before service is stable, so their outages count as one")
                : Optional.empty();
    }

    private Optional<String> obstacle() {
        int endpoint = run.architecture.span().several()
                ? run.world.geography().regionIndex(workload.routing().home())
                : 0;
        String consequence = evidence.remedies().contains(OutageEvidence.FAILOVER_ROUTING)
                ? ", and clients are not routed to another region (routing.failover)"
                : ", and service waits for the repair";
        Optional<String> found = run.obstacles.during(time, endpoint).map(each -> each + consequence);
        for (int region = 0;
                found.isEmpty()
                        && run.architecture.span().several()
                        && region < run.world.geography().fullRegions();
                region++) {
            found = run.obstacles.during(time, region);
        }
        return found;
    }
}
