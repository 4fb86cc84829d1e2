package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.collect.TimedList;
import dsqlsim.diagnosis.FailedElections;
import dsqlsim.fault.Target;
import dsqlsim.kernel.TimerLog;
import dsqlsim.kernel.TimerLog.StartedTimer;
import dsqlsim.kernel.TimerLog.StepWait;
import dsqlsim.ledger.DnsCache;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Outages;
import dsqlsim.report.ParameterWait;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.txn.OrphanedLocks;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.FiredTimers;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what one outage waited for. Its phases list what happened in order, but some of them ran at the same time. */
final class OutageWait {
    /** The waits that end soon after the last step of a recovery, without a further one. */
    private static final List<RecoveryPhase> PASSING = List.of(
            RecoveryPhase.DNS,
            RecoveryPhase.RESUME,
            RecoveryPhase.CATCH_UP,
            RecoveryPhase.CONNECT,
            RecoveryPhase.RETRY,
            RecoveryPhase.IDLE,
            RecoveryPhase.UNEXPLAINED);

    /** Clients notice an expired DNS answer with their next connection, which can follow the outage by this long. */
    private static final double NEXT_LOOKUP_SECONDS = 3;

    /** A wait spans an outage if their ends differ by at most this time in total. It allows for a new connection and a retry. */
    private static final double NEAR_SECONDS = 1;

    private final FinishedRun run;
    private final RecoveryTime time;

    /** True if the outage is a lower bound, even if it has an end. */
    private final boolean open;

    /** True if the outage is over although no fault has ended since it began. */
    private final boolean endedWithoutRepair;
    /** The phase of such an outage, which cannot have waited for the end of its fault. */
    private final RecoveryPhase withoutRepair;

    private final OutageEvidence evidence;
    private final WorkloadSpec workload;

    /** True if the fault hit only the region of this application, in which the database has no endpoint. */
    private final boolean lostOnlyApplication;

    private final TimedList<SystemEvent> all;
    /** The events from a second before the outage to its end. */
    private final List<SystemEvent> events;

    private final List<Deadline> pending;
    private final Optional<SystemEvent> cacheExpiry;

    private OutageWait(
            FinishedRun run, FaultResult fault, RecoveryTime time, TimedList<SystemEvent> all, List<Deadline> pending) {
        this.run = run;
        this.time = time;
        this.open = Outages.isOpen(time);
        this.endedWithoutRepair = !open && endsBeforeAnyRepair(fault, time, all);
        this.evidence = time.downtime().evidence();
        this.workload = run.scenario().workloads().stream()
                .filter(each -> time.workload() == null
                        ? each.region().equals(time.region())
                        : each.name().equals(time.workload()))
                .findFirst()
                .orElse(run.scenario().workloads().get(0));
        this.lostOnlyApplication = workload.hosted()
                && run.system().geography().clientRegions().contains(workload.region())
                && run.scenario().faults().stream()
                        .filter(each -> each.id().equals(fault.id()))
                        .anyMatch(each -> each.action().targets().equals(List.of(Target.region(workload.region()))));
        this.all = all;
        this.events = between(all, time.from() - 1, end(time));
        this.pending = pending;
        this.cacheExpiry = cacheExpiry(time, all);
        if (List.of("impair", "slow").contains(fault.kind())) {
            this.withoutRepair = RecoveryPhase.SLOW;
        } else {
            this.withoutRepair =
                    endedWithoutRepair && endsWithConnectTimeout() ? RecoveryPhase.CONNECT : RecoveryPhase.UNEXPLAINED;
        }
    }

    /** Returns some events as the other methods need them. */
    static TimedList<SystemEvent> timed(List<SystemEvent> events) {
        return new TimedList<>(events, each -> TimedList.nanos(each.at()));
    }

    private static List<SystemEvent> between(TimedList<SystemEvent> events, double from, double to) {
        return events.touching(TimedList.nanos(from), TimedList.nanos(to)).stream()
                .filter(each -> each.at() >= from && each.at() <= to)
                .toList();
    }

    private static double end(RecoveryTime time) {
        return time.seconds() == null ? Double.POSITIVE_INFINITY : time.from() + time.seconds();
    }

    /** Returns the last event up to the end of the outage that passes a test. */
    private Optional<SystemEvent> last(Predicate<SystemEvent> test) {
        return all.last(Long.MIN_VALUE, TimedList.nanos(end(time)), each -> each.at() <= end(time) && test.test(each));
    }

    /** Returns true if a connection request to a dead server lasted for most of the outage, and timed out at its end. */
    private boolean endsWithConnectTimeout() {
        long from = (long) (time.from() * 1e9);
        long to = from + (long) (time.seconds() * 1e9);
        return run.clients().firedTimers(workload.name()).waitsForDeadServers(from, to).stream()
                .anyMatch(each -> each.setting().equals(FiredTimers.CONNECT_TIMEOUT)
                        && 2 * (each.toNanos() - each.fromNanos()) > to - from
                        && Math.abs(each.toNanos() - to) <= NEAR_SECONDS * 1e9);
    }

    /** The last failure of a partial outage can precede its repair by chance, so the gap must be long beside the outage. */
    private static boolean endsBeforeAnyRepair(FaultResult fault, RecoveryTime time, TimedList<SystemEvent> events) {
        double first = time.downtime().first();
        double end = time.downtime().outages().stream()
                .mapToDouble(each -> each.to())
                .reduce(time.from() + time.seconds(), Math::max);
        double until = end + Math.max(time.goodWithin(), (end - first) / 2);
        return (fault.healed() == null || fault.healed() > until)
                && between(events, first, until).stream()
                        .noneMatch(each -> each.type().equals(EventTypes.FAULT_HEALED));
    }

    /** Returns a fault whose open outages include the step under way, and in which each outage of a client region names its wait. */
    static FaultResult addTo(
            FaultResult fault, FinishedRun run, TimedList<SystemEvent> events, List<Deadline> pending) {
        FaultResult own = explained(fault, run, events, pending);
        return fault.findings().observed() == null
                ? own
                : ObservedOutages.addTo(own, explained(ObservedOutages.of(fault), run, events, pending));
    }

    private static FaultResult explained(
            FaultResult fault, FinishedRun run, TimedList<SystemEvent> events, List<Deadline> pending) {
        BiFunction<List<RecoveryTime>, Boolean, List<RecoveryTime>> explain = (times, named) -> times.stream()
                .map(each -> each.downtime() == null
                        ? each
                        : new OutageWait(run, fault, each, events, pending).explain(named))
                .toList();
        return fault.toBuilder()
                .rto(explain.apply(fault.rto(), true))
                .workloadRto(explain.apply(fault.workloadRto(), false))
                .endpointRto(explain.apply(fault.endpointRto(), false))
                .build();
    }

    /** The main phase is the longest one. The wait under way counts up to its end, and is the longest if no end is in sight. */
    private RecoveryTime explain(boolean named) {
        Map<String, Double> parts = new LinkedHashMap<>(Outages.parts(time));
        Map<String, String> timers = new LinkedHashMap<>(time.downtime().timers());
        RecoveryPhase current =
                RecoveryPhase.of(evidence.cause()).or(this::pausedPhase).orElse(null);
        Optional<Deadline> next = current == null ? Optional.empty() : nextStep(current);
        RecoveryPhase phase;
        if (next.isPresent()) {
            Deadline step = next.get();
            Double waited = parts.remove(current.id());
            current = current == RecoveryPhase.LAG_LIMIT ? current : phaseOf(step);
            parts.merge(current.id(), waited == null ? 0 : waited, Double::sum);
            Optional<StartedTimer> timer = timerOf(step, current);
            timers.put(
                    current.id(),
                    timer.map(each -> each.setting().id())
                            .orElse(step.kind() == DeadlineKind.ALARM_ACTION ? "monitoring.period" : step.setting()));
            // A step that began before the repair did not wait for it. Neither does a DNS failover.
            double ran = timer.map(each -> (run.endNanos() - each.dueNanos() + each.nanos()) / 1e9)
                    .orElse(0.0);
            if (RecoveryPhase.FAULT.isIn(parts)
                    && (step.kind() == DeadlineKind.DNS
                            || 2 * (ran - current.secondsIn(parts)) > RecoveryPhase.FAULT.secondsIn(parts))) {
                parts.merge(current.id(), parts.remove(RecoveryPhase.FAULT.id()), Double::sum);
            }
            double remaining = (step.dueNanos() - run.endNanos()) / 1e9;
            Map<String, Double> expected = new LinkedHashMap<>(parts);
            expected.merge(current.id(), remaining, Double::sum);
            phase = remaining > 0 ? RecoveryPhase.longest(expected) : current;
        } else if (current != null && !PASSING.contains(current)) {
            phase = isBlocked(current) ? Outages.phase(time) : current;
        } else {
            phase = current == null ? gradualStep().orElse(Outages.phase(time)) : RecoveryPhase.longest(parts);
        }
        Optional<String> orphanTimeout = next.isEmpty() && isBlocked(phase) ? orphanTimeout() : Optional.empty();
        orphanTimeout
                .or(() -> expiredOrphanTimeout(parts))
                .ifPresent(each -> timers.put(RecoveryPhase.ORPHANED_LOCK.id(), each));
        RecoveryPhase main = orphanTimeout.isPresent() ? RecoveryPhase.ORPHANED_LOCK : clientWait(phase);
        if ((phase == RecoveryPhase.FAULT || main == RecoveryPhase.ORPHANED_LOCK)
                && main != phase
                && phase.isIn(parts)) {
            parts.merge(main.id(), parts.remove(phase.id()), Double::sum);
        }
        // A traffic switch cannot end an outage while the database waits for its repair.
        if (main == RecoveryPhase.FAULT
                && time.seconds() == null
                && RecoveryPhase.TRAFFIC_SWITCH.isIn(parts)
                && run.system().isDatabaseDown()) {
            parts.merge(main.id(), parts.remove(RecoveryPhase.TRAFFIC_SWITCH.id()), Double::sum);
        }
        if (endedWithoutRepair && RecoveryPhase.FAULT.isIn(parts)) {
            parts.merge(withoutRepair.id(), parts.remove(RecoveryPhase.FAULT.id()), Double::sum);
        }
        boolean ended = time.seconds() != null;
        OutageEvidence found = new OutageEvidence(
                evidence.subjects(),
                lostOnlyApplication ? List.of() : evidence.remedies(),
                evidence.without(),
                ended ? null : RecoveryPhase.longest(parts).id(),
                ended ? Map.of() : parts,
                named
                        ? wrongSwitch(main).or(() -> spanningWait(main, parts)).orElseGet(() -> describe(main, timers))
                        : null,
                named ? evidence.spread() : List.of(),
                named ? waits(parts, timers, next.isPresent() ? current : null) : null);
        return new RecoveryTime(
                        time.region(),
                        time.operation(),
                        time.from(),
                        time.seconds(),
                        time.recovered(),
                        ended ? parts : time.parts(),
                        time.slower(),
                        time.range(),
                        time.goodWithin(),
                        time.workload(),
                        time.downtime())
                .explainedBy(found);
    }

    /** Returns the timeout with which clients left their healthy region during a stall, if they then waited for the lost one. */
    private Optional<DecidingWait> wrongSwitch(RecoveryPhase main) {
        String home = workload.routing().home();
        boolean ofClients =
                main == RecoveryPhase.CONNECT || main == RecoveryPhase.REROUTE || main == RecoveryPhase.DEAD_CONNECTION;
        if (!ofClients || open || eviction().isPresent()) {
            return Optional.empty();
        }
        return run.clients()
                .endpointSwitches(workload.name())
                .firstBetween(time.from(), end(time))
                .filter(move -> !move.region().equals(home)
                        && workload.timeoutNanos() / 1e9 <= move.atSeconds() - time.from() + NEAR_SECONDS)
                .filter(move -> events.stream()
                        .anyMatch(each -> each.type().equals(EventTypes.EVICTION_DECIDED)
                                && each.at() > move.atSeconds()
                                && each.node() != null
                                && each.node().endsWith("." + move.region())))
                .map(move -> settings()
                        .named(
                                main,
                                "clients of " + workload.name() + " switched from " + home + " to the lost region "
                                        + move.region() + ", because their timeout is shorter than the stall",
                                FiredTimers.TIMEOUT));
    }

    /**
     * Returns the time limit for which one request waited from the start of an outage to its end. It ran beside all phases. A client's limit
     * counts if its server was dead, and a limit of the database if no step explains the outage. A repair would have ended either wait.
     */
    private Optional<DecidingWait> spanningWait(RecoveryPhase main, Map<String, Double> parts) {
        if (open || time.downtime().longest() != null || saw(EventTypes.FAULT_HEALED)) {
            return Optional.empty();
        }
        double seconds = time.seconds() - RecoveryPhase.CATCH_UP.secondsIn(parts);
        long from = (long) (time.from() * 1e9);
        long to = from + (long) (seconds * 1e9);
        long nearNanos = (long) (Math.min(NEAR_SECONDS, seconds / 3) * 1e9);
        Predicate<StepWait> spans = each -> each.shard() == TimerLog.REQUEST
                && Math.abs(each.fromNanos() - from) + Math.abs(each.toNanos() - to) <= nearNanos;
        RecoveryPhase ofClient =
                RecoveryPhase.REROUTE.isIn(parts) ? RecoveryPhase.REROUTE : RecoveryPhase.DEAD_CONNECTION;
        return Stream.concat(
                        run.clients().firedTimers(workload.name()).waitsForDeadServers(from, to).stream()
                                .filter(spans)
                                .map(each -> settings().named(ofClient, null, each.setting())),
                        run.system().timers().waitsIn(from, to).stream()
                                .filter(each -> isBlocked(main) && spans.test(each))
                                .map(each -> settings().named(RecoveryPhase.RESUME, null, each.setting())))
                .findFirst();
    }

    /** Returns the timeout of a dead client's session that kept its locks until the end of the outage, while the database could serve. */
    private Optional<String> orphanTimeout() {
        if (lostOnlyApplication && !hasStandby()) {
            return Optional.empty(); // No request of these users reaches a lock.
        }
        if (open) {
            return run.system()
                    .orphanTimeout()
                    .filter(each -> obstacle().isEmpty() || time.downtime().partial());
        }
        double seconds = time.downtime().longest() == null
                ? time.seconds()
                : time.downtime().longest();
        double end = time.from() + seconds;
        // Few requests may need the locked row, so the last of them can fail some time before its release.
        return OrphanedLocks.TIMEOUTS.stream()
                .filter(setting -> endedWithoutRepair
                        && run.system().timers().waitsFor(setting).stream()
                                .anyMatch(each -> each.fromNanos() / 1e9 < end
                                        && Math.abs(each.toNanos() / 1e9 - end) <= seconds / 4))
                .findFirst();
    }

    /** Returns the timeout that released a dead client's locks, if the phases already show a wait for them. */
    private Optional<String> expiredOrphanTimeout(Map<String, Double> parts) {
        return OrphanedLocks.TIMEOUTS.stream()
                .filter(each -> RecoveryPhase.ORPHANED_LOCK.isIn(parts)
                        && !run.system().timers().waitsFor(each).isEmpty())
                .findFirst();
    }

    /** Returns the wait for the fault if the outage only paused in it, and a step is still pending. */
    private Optional<RecoveryPhase> pausedPhase() {
        return Optional.of(RecoveryPhase.FAULT)
                .filter(each -> open
                        && each.isIn(time.parts())
                        && !saw(EventTypes.FAULT_HEALED)
                        && nextStep(each).isPresent());
    }

    /** Completes the measured waits with the settings of clients, and with the step that is {@code underWay}, which may be null. */
    private List<ParameterWait> waits(Map<String, Double> parts, Map<String, String> timers, RecoveryPhase underWay) {
        List<ParameterWait> waits = new ArrayList<>(evidence.waits());
        waits.removeIf(each -> !parts.containsKey(each.phase()));
        if (underWay != null) {
            waits.removeIf(each -> underWay.is(each.phase()) || underWay == RecoveryPhase.READMIT);
            waits.add(new ParameterWait(
                    underWay.id(), underWay.label(), timers.get(underWay.id()), underWay.secondsIn(parts), 0));
        }
        waits.replaceAll(settings()::named);
        return WaitRanges.of(waits.stream().flatMap(this::withDnsCache).toList(), run.stated());
    }

    /** Returns the last expiry of a stale DNS answer during an outage. */
    static Optional<SystemEvent> cacheExpiry(RecoveryTime time, TimedList<SystemEvent> events) {
        if (time.downtime() == null) {
            return Optional.empty();
        }
        return between(events, time.from(), end(time) + NEXT_LOOKUP_SECONDS).stream()
                .filter(each -> each.type().equals(EventTypes.DNS_CACHE_EXPIRED))
                .filter(each -> each.at() > time.from())
                .reduce((earlier, later) -> later);
    }

    /** Splits the wait for a DNS update into the update itself and the time for which clients kept the old address. */
    private Stream<ParameterWait> withDnsCache(ParameterWait wait) {
        if (cacheExpiry.isEmpty() || !RecoveryPhase.DNS.is(wait.phase()) || wait.setting() == null) {
            return Stream.of(wait);
        }
        double cached = events.stream()
                .filter(each ->
                        each.type().equals(EventTypes.REROUTED) && each.node() != null && each.at() > time.from())
                .mapToDouble(each -> Math.min(wait.seconds(), cacheExpiry.get().at() - each.at()))
                .reduce(0, (earlier, later) -> later);
        return cached <= 0 || !wait.setting().endsWith("dns-update")
                ? Stream.of(wait)
                : Stream.of(
                        new ParameterWait(
                                wait.phase(), wait.step(), wait.setting(), wait.seconds() - cached, wait.slack()),
                        new ParameterWait(wait.phase(), "DNS cache", DnsCache.SETTING, cached, wait.slack()));
    }

    private WaitSettings settings() {
        WorkloadSpec stated =
                run.stated().workloads().get(run.scenario().workloads().indexOf(workload));
        return new WaitSettings(
                run.stated(),
                stated,
                time,
                events,
                this::wasRaised,
                run.clients().firedTimers(workload.name()));
    }

    private boolean wasRaised(String alarm) {
        return last(each -> each.type().equals(EventTypes.ALARM_RAISED) && alarm.equals(each.subject()))
                .isPresent();
    }

    /** Returns true for a phase that says only that requests were not served. */
    private boolean isBlocked(RecoveryPhase phase) {
        return phase == RecoveryPhase.FAULT
                || phase == RecoveryPhase.UNEXPLAINED
                || (phase == RecoveryPhase.SLOW && time.downtime().total() < 1);
    }

    private DecidingWait describe(RecoveryPhase phase, Map<String, String> timers) {
        WaitSettings settings = settings();
        if (endedWithoutRepair && phase == RecoveryPhase.FAULT) {
            String condition = withoutRepair == RecoveryPhase.CONNECT
                    ? null
                    : "requests went unserved for a while, and service returned without a repair";
            return settings.of(withoutRepair, condition, null);
        }
        if (isBlocked(phase) && !endedWithoutRepair) {
            String condition = eviction()
                    .or(this::obstacle)
                    .or(this::recurrence)
                    .or(this::failedElections)
                    .orElse(null);
            return settings.of(condition == null ? phase : RecoveryPhase.FAULT, condition, null);
        }
        boolean away = phase == RecoveryPhase.READMIT || phase == RecoveryPhase.TRAFFIC_SWITCH;
        boolean leaderless = phase == RecoveryPhase.DETECT || phase == RecoveryPhase.ELECT;
        Optional<String> condition = away ? eviction() : failedElections().filter(_ -> leaderless);
        DecidingWait wait = settings.of(phase, condition.orElse(null), timers.get(phase.id()));
        // If no limit of the clients fired, only the repaired host can have ended their wait.
        return phase == RecoveryPhase.DEAD_CONNECTION && wait.setting() == null && !open && saw(EventTypes.FAULT_HEALED)
                ? settings.of(
                        RecoveryPhase.FAULT,
                        "clients wait on dead connections until their first retransmission after the repair",
                        null)
                : wait;
    }

    /** Returns the wait of clients or users that a phase hides, or else that phase. */
    private RecoveryPhase clientWait(RecoveryPhase phase) {
        if (time.seconds() != null
                && workload.retry().backoff() instanceof RetrySpec.Delay fixed
                && Math.abs(fixed.delay().median() / 1e9 - time.seconds()) < time.seconds() / 2) {
            return RecoveryPhase.RETRY;
        }
        boolean heldBack = time.seconds() != null
                && (phase == RecoveryPhase.FAULT || phase == RecoveryPhase.READMIT)
                && usersWereMoving();
        return heldBack
                ? RecoveryPhase.TRAFFIC_SWITCH
                : phase == RecoveryPhase.FAULT && isScalingUp() ? RecoveryPhase.SCALE_UP : phase;
    }

    private boolean isScalingUp() {
        return workload.hosted()
                && workload.application().capacity() < 1
                && saw(EventTypes.TRAFFIC_SWITCHED)
                && !saw(EventTypes.SCALED_UP);
    }

    /** Returns the longest timer of the phase that a step belongs to. Users follow a traffic switch after its timers. */
    private Optional<StartedTimer> timerOf(Deadline step, RecoveryPhase phase) {
        return run.system().timers().dueIn((long) (time.from() * 1e9), step.dueNanos(), phase::isTimedBy).stream()
                .filter(each -> step.kind() != DeadlineKind.TRAFFIC_SWITCH)
                .findFirst();
    }

    /** Returns the phase of a gradual step that is still under way, if the outage only paused in it just before the run ended. */
    private Optional<RecoveryPhase> gradualStep() {
        long now = run.endNanos();
        return pending.stream()
                .filter(each -> each.kind() == DeadlineKind.RECOVERY_STEP && each.dueNanos() == now)
                .map(this::phaseOf)
                .filter(each -> each.secondsIn(time.parts()) > now / 1e9 - time.from() - time.seconds())
                .findFirst();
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
                && run.architecture().family() != Family.DSQL
                && workload.timeoutNanos() == WorkloadSpec.NONE
                && !run.system().isDatabaseDown()
                && run.clients().openConnections(workload.name()).stream()
                        .anyMatch(each -> each.attempt != null && each.openedAt / 1e9 < time.from());
    }

    /** Returns the pending step that an open outage waits for. The database must work before users can move or reconnect. */
    private Optional<Deadline> nextStep(RecoveryPhase current) {
        if (workload.hosted()
                && !hasStandby()
                && (lostOnlyApplication || run.system().application().isDown())) {
            return Optional.empty(); // No step of the database brings this application back.
        }
        Optional<Deadline> kept = keptConnections(current);
        if (kept.isPresent()) {
            return kept;
        }
        for (DeadlineKind kind : List.of(
                DeadlineKind.RECOVERY_STEP,
                DeadlineKind.RESTORE,
                DeadlineKind.REBUILD,
                DeadlineKind.TRAFFIC_SWITCH,
                DeadlineKind.READMISSION,
                DeadlineKind.OPERATION,
                DeadlineKind.ALARM_ACTION,
                DeadlineKind.APPLICATION,
                DeadlineKind.DNS,
                DeadlineKind.DEAD_CONNECTION)) {
            for (Deadline each : pending) {
                if (each.kind() == kind && canEnd(each, current) && concerns(each, current)) {
                    return Optional.of(each);
                }
            }
        }
        return Optional.of(Deadline.at(DeadlineKind.DEAD_CONNECTION, "", "timeout", run.endNanos()))
                .filter(each -> canEnd(each, current) && waitsOnFormerWriter());
    }

    /** Returns the end of the connections that keep users with an application, after its database and its traffic have left. */
    private Optional<Deadline> keptConnections(RecoveryPhase seen) {
        boolean left = (seen == RecoveryPhase.DNS || seen == RecoveryPhase.REBUILD || isBlocked(seen))
                && saw(EventTypes.FAILOVER_DONE)
                && !run.system().isDatabaseDown();
        return pending.stream()
                .filter(each -> left && each.kind() == DeadlineKind.TRAFFIC_SWITCH && concerns(each, seen))
                .filter(each -> "application.keep-alive".equals(each.setting()))
                .findFirst();
    }

    /** Returns true if a step can remove what the requests were last seen to wait for. */
    private boolean canEnd(Deadline step, RecoveryPhase seen) {
        return switch (seen) {
            case NO_QUORUM -> "aurora.segment-repair".equals(step.setting());
            case READMIT -> step.kind() == DeadlineKind.READMISSION;
            case LAG_LIMIT -> step.kind() == DeadlineKind.REBUILD;
            case MISSING_TABLE, WRONG_DATA, SATURATION, CONNECTION_STORM -> step.kind() != DeadlineKind.DEAD_CONNECTION;
            case DEAD_CONNECTION -> step.kind() == DeadlineKind.DEAD_CONNECTION;
            default -> isBlocked(seen);
        };
    }

    private boolean saw(String type) {
        return events.stream().anyMatch(each -> each.type().equals(type) && each.at() >= time.from());
    }

    private boolean concerns(Deadline step, RecoveryPhase seen) {
        return switch (step.kind()) {
            case TRAFFIC_SWITCH, DNS ->
                step.subject().equals(workload.name())
                        && !step.threatens()
                        && (step.kind() == DeadlineKind.DNS || !run.system().isDatabaseDown());
            case ALARM_ACTION -> step.setting() != null;
            case DEAD_CONNECTION ->
                step.subject().equals(workload.name())
                        && (!workload.routing().failover().isEmpty()
                                || saw(EventTypes.FAILOVER_DONE)
                                || obstacle().isEmpty());
            case READMISSION ->
                step.subject().equals(workload.routing().home())
                        && seen != RecoveryPhase.SATURATION
                        && !movesByDnsBefore(step, seen);
            case REBUILD -> step.subject().equals(time.region()) || seen == RecoveryPhase.LAG_LIMIT;
            case APPLICATION -> workload.hosted();
            default -> true;
        };
    }

    /** Returns true if a DNS failover of the clients is under way, or is due before a step. */
    private boolean movesByDnsBefore(Deadline step, RecoveryPhase seen) {
        return pending.stream()
                .anyMatch(each -> each.kind() == DeadlineKind.DNS
                        && concerns(each, seen)
                        && (each.dueNanos() < step.dueNanos() || saw(EventTypes.ENDPOINT_UNHEALTHY)));
    }

    private RecoveryPhase phaseOf(Deadline step) {
        return switch (step.kind()) {
            case RESTORE ->
                saw(EventTypes.CLUSTER_RESTORED)
                        ? RecoveryPhase.REPOINT
                        : saw(EventTypes.RESTORE_ORDERED) ? RecoveryPhase.RESTORE : RecoveryPhase.DECIDE;
            case TRAFFIC_SWITCH, APPLICATION -> isScalingUp() ? RecoveryPhase.SCALE_UP : RecoveryPhase.TRAFFIC_SWITCH;
            case OPERATION -> RecoveryPhase.DECIDE;
            case ALARM_ACTION -> saw(EventTypes.ALARM_RAISED) ? RecoveryPhase.DECIDE : RecoveryPhase.DETECT;
            case DNS -> saw(EventTypes.ENDPOINT_UNHEALTHY) ? RecoveryPhase.DNS : RecoveryPhase.DETECT;
            case DEAD_CONNECTION -> RecoveryPhase.DEAD_CONNECTION;
            default ->
                Stream.of(RecoveryPhase.values())
                        .filter(each -> each.isTimedBy(step.setting()))
                        .findFirst()
                        .orElseThrow();
        };
    }

    /** Returns a clause if the region of the clients' endpoint was evicted during the outage, or before it. */
    private Optional<String> eviction() {
        String home = workload.routing().home();
        boolean evicted = run.recorder().marks.has(EventTypes.EVICTION_DECIDED)
                && last(each -> each.node() != null
                                && each.node().endsWith("." + home)
                                && (each.type().equals(EventTypes.EVICTION_DECIDED)
                                        || (each.type().equals(EventTypes.READMITTED) && each.at() < time.from())))
                        .filter(each -> each.type().equals(EventTypes.EVICTION_DECIDED))
                        .isPresent();
        Geography places = run.system().geography();
        List<String> serving = places.fullRegionNames().stream()
                .filter(each -> !each.equals(home)
                        && run.system()
                                .obstacles()
                                .during(time, places.regionIndex(each))
                                .isEmpty())
                .toList();
        if (!evicted || serving.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(home + " was evicted, and " + serving.get(0) + " still serves"
                + (workload.routing().failover().isEmpty() && !hasStandby()
                        ? ", but clients are not routed there"
                        : ""));
    }

    private boolean hasStandby() {
        return workload.hosted() && workload.application().standby() != null;
    }

    private Optional<String> failedElections() {
        return FailedElections.causeOf(events, time.from(), Math.min(end(time), run.endNanos() / 1e9));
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
        int endpoint = run.architecture().span().several()
                ? run.system().geography().regionIndex(workload.routing().home())
                : 0;
        String consequence = evidence.remedies().contains(OutageEvidence.FAILOVER_ROUTING) && !hasStandby()
                ? ", and clients are not routed to another region"
                : saw(EventTypes.FAILOVER_DONE)
                        ? ", and the failover has not restored service for these clients"
                        : ", and service waits for the repair";
        Optional<String> found = run.system().obstacles().during(time, endpoint).map(each -> each + consequence);
        for (int region = 0;
                found.isEmpty()
                        && run.architecture().span().several()
                        && region < run.system().geography().fullRegions();
                region++) {
            found = run.system().obstacles().during(time, region);
        }
        return found;
    }
}
