package dsqlsim.measure.downtime;

import static dsqlsim.measure.counts.OutageMarks.NONE;
import static dsqlsim.measure.counts.OutageRules.RULES;
import static dsqlsim.vocabulary.RecoveryPhase.CATCH_UP;
import static dsqlsim.vocabulary.RecoveryPhase.CONTENTION;
import static dsqlsim.vocabulary.RecoveryPhase.DEAD_CONNECTION;
import static dsqlsim.vocabulary.RecoveryPhase.DECIDE;
import static dsqlsim.vocabulary.RecoveryPhase.DETECT;
import static dsqlsim.vocabulary.RecoveryPhase.DNS;
import static dsqlsim.vocabulary.RecoveryPhase.DNS_FAILURE;
import static dsqlsim.vocabulary.RecoveryPhase.ELECT;
import static dsqlsim.vocabulary.RecoveryPhase.EVICT;
import static dsqlsim.vocabulary.RecoveryPhase.FAULT;
import static dsqlsim.vocabulary.RecoveryPhase.IDLE;
import static dsqlsim.vocabulary.RecoveryPhase.READMIT;
import static dsqlsim.vocabulary.RecoveryPhase.READ_ONLY_CONNECTION;
import static dsqlsim.vocabulary.RecoveryPhase.REBUILD;
import static dsqlsim.vocabulary.RecoveryPhase.REPOINT;
import static dsqlsim.vocabulary.RecoveryPhase.REROUTE;
import static dsqlsim.vocabulary.RecoveryPhase.RESTORE;
import static dsqlsim.vocabulary.RecoveryPhase.RETRY;
import static dsqlsim.vocabulary.RecoveryPhase.SATURATION;
import static dsqlsim.vocabulary.RecoveryPhase.SCALE;
import static dsqlsim.vocabulary.RecoveryPhase.UNEXPLAINED;

import dsqlsim.collect.TimedList;
import dsqlsim.measure.counts.MaintenancePhases;
import dsqlsim.measure.counts.NotedEvents.Mark;
import dsqlsim.measure.counts.OutageMarks;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.outage.WaitEvidence;
import dsqlsim.measure.outage.WaitEvidence.WaitSlice;
import dsqlsim.measure.outage.WaitLog.WaitState;
import dsqlsim.measure.plan.BlockerLog.BlockedPeriod;
import dsqlsim.measure.plan.ScenarioTraits;
import dsqlsim.vocabulary.EventSubjects;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides an outage into phases that add up to it. A step of the recovery, such as an election, names the time for which requests waited
 * for it. All other time is named by what the unserved requests waited for or failed with.
 */
final class RecoveryParts {
    /** The end of a fault explains a wait if the step after it took at most this fraction of the time. */
    private static final int FAULT_BLAME_RATIO = 4;
    /** A shorter phase belongs to the next one, or at the end to the one before. */
    static final long BRIEF_NANOS = 1_000_000L;

    static final long SOON_NANOS = 1_000_000_000L;
    private static final long SLICE_NANOS = 250_000_000L;
    /** The most slices of a period that is named by its evidence, and of a search for a change of the evidence. */
    private static final int NAMED_SLICES = 20;

    private static final int SEARCHED_SLICES = 400;

    /** The situation in which requests were unserved. */
    private enum Stage {
        /** Nothing has restored service yet. */
        IMPAIRED,
        /** A step or the end of the fault has restored service. */
        RECOVERED
    }

    private final TimedList<BlockedPeriod> blocked;
    private final WaitEvidence waits;
    private final ScenarioTraits traits;
    private final OutageMarks all;
    private final long from;
    /** True if the clients stay with an evicted region. No election or queue of the remaining regions holds them up. */
    private final boolean stranded;

    private final Map<String, Double> parts = new LinkedHashMap<>();
    private final Map<String, String> subjects = new LinkedHashMap<>();
    private final Map<String, Double> sinceStep = new LinkedHashMap<>();
    private final Map<RecoveryPhase, Period> spans = new LinkedHashMap<>();
    /** The time for which each queue held the requests. */
    private final Map<String, Long> queueNanos = new LinkedHashMap<>();

    /** The events since the last step. */
    private OutageMarks marks;
    /** The end of the period that is being divided. */
    private long end;

    private RecoveryPhase latest;
    private long reached;
    private long repairedNanos;
    /** True if the run ended during the outage, so that its last step need not have restored service. */
    private boolean open;
    /** True once a step or the end of a fault explains a return of service. */
    private boolean explained;

    /** Divides an interval. {@code ended} is false if the run ended first; the interval then has no recovery. */
    RecoveryParts(
            OutageMarks marks,
            TimedList<BlockedPeriod> blocked,
            WaitEvidence waits,
            ScenarioTraits traits,
            Period period,
            boolean ended) {
        this.blocked = blocked;
        this.waits = waits;
        this.traits = traits;
        this.all = marks;
        this.from = period.from();
        this.stranded = !traits.clients().isEmpty()
                && marks.isStranded(load -> traits.clients().get(load).home());
        this.reached = from;
        this.repairedNanos = from;
        divide(period.to(), ended);
    }

    /** No step of a recovery ends the outage of users who have returned to a read-only region. */
    private void divide(long to, boolean withSteps) {
        long returned = all.returnedToSecondary(traits.clients());
        if (returned == NONE || returned >= to) {
            bySteps(to, withSteps);
            return;
        }
        if (returned > from) {
            bySteps(returned, withSteps);
        }
        end = to;
        sinceStep.clear();
        add(RecoveryPhase.READ_ONLY_RETURN, to);
        explained = true;
    }

    private void bySteps(long to, boolean withSteps) {
        List<WaitSlice> slices = waits.slices(from, to, SEARCHED_SLICES, SLICE_NANOS);
        end = withSteps ? contendedFrom(slices) : from;
        if (end > from) {
            marks = all.until(end);
            recovery(slices);
        }
        end = to;
        byEvidence(end, Stage.IMPAIRED);
    }

    /**
     * Replaces the phases if clients only hung while the database could serve. They then waited for none of its steps, but for their own
     * timer or for a repair. A client's timeout is no recovery of the database, so {@link #isExplained} does not change.
     */
    void attributeToDeadConnections() {
        long healed = all.healedAbout(end);
        long nearEnd = Math.max(from, end - SOON_NANOS);
        boolean timedOut = waits.hasTimeout(nearEnd, end + SOON_NANOS);
        boolean repaired = healed != NONE && healed < end;
        boolean released = repaired ? end - healed <= SOON_NANOS : timedOut;
        if (released && waits.onlyHung(from, end)) {
            parts.clear();
            spans.clear();
            reached = from;
            repairedNanos = from;
            // The first timeouts of an outage would have ended it without the repair too.
            boolean byTimer = timedOut && !waits.hasTimeout(from, nearEnd);
            part(FAULT, repaired && !byTimer ? healed : from);
            add(DEAD_CONNECTION, end);
        }
    }

    /** Gives the time that no step explains to a dead client's locks. Their release is the step that ends such an outage. */
    void attributeToOrphanedLocks() {
        for (RecoveryPhase each : List.of(FAULT, RecoveryPhase.UNEXPLAINED, DEAD_CONNECTION)) {
            if (each.isIn(parts) && (each != DEAD_CONNECTION || !explained)) {
                parts.merge(RecoveryPhase.ORPHANED_LOCK.id(), parts.remove(each.id()), Double::sum);
                spans.put(RecoveryPhase.ORPHANED_LOCK, spans.remove(each));
                repairedNanos = from;
            }
        }
        explained = true;
    }

    /** The phases in seconds, in the order of their first appearance. */
    Map<String, Double> parts() {
        return parts;
    }

    /** Divides an open outage again, with the steps that were complete when the run ended. */
    RecoveryParts soFar() {
        RecoveryParts stepped = new RecoveryParts(all, blocked, waits, traits, new Period(from, from), false);
        stepped.open = true;
        stepped.divide(end, true);
        return stepped;
    }

    boolean isOpen() {
        return open;
    }

    /** The longest phase since the last step or repair. */
    RecoveryPhase current() {
        return sinceStep.isEmpty() && latest != null ? latest : RecoveryPhase.longest(sinceStep);
    }

    /** The period from the first start of a phase to its last end; null if the outage lacks it. */
    Period span(RecoveryPhase phase) {
        return phase.isIn(parts) ? spans.get(phase) : null;
    }

    /** Returns the end of the last wait for a repair, or the outage's start without one. Faster steps before it would change nothing. */
    long repairedNanos() {
        return repairedNanos;
    }

    /** By phase, the contended row or the resource that requests queued for. */
    Map<String, String> subjects() {
        return subjects;
    }

    /** True if a step or the end of a fault explains the return of service. */
    boolean isExplained() {
        return explained;
    }

    /** The longest phase. */
    String longest() {
        return RecoveryPhase.longest(parts).id();
    }

    /** The time from which requests were answered, but lost to each other. Events after it are no steps that they waited for. */
    private static long contendedFrom(List<WaitSlice> slices) {
        long found = slices.get(slices.size() - 1).to();
        int sum = 0;
        int best = 0;
        for (int i = slices.size() - 1; i >= 0; i--) {
            WaitSlice slice = slices.get(i);
            if (slice.state() != null) {
                sum += slice.state() == WaitState.CONFLICT || slice.state() == WaitState.SCHEMA_CHANGE ? 1 : -1;
            }
            if (sum > best) {
                best = sum;
                found = slice.from();
            }
        }
        return found;
    }

    /** The last time at which the database failed or held up new attempts. {@code orStalled} includes waits for an empty pool. */
    private long lastFailure(List<WaitSlice> slices, boolean orStalled) {
        long last = from;
        for (WaitSlice each : slices) {
            boolean failing = each.state() == WaitState.FAILED
                    || each.state() == WaitState.RETRIED
                    || each.state() == WaitState.UNANSWERED
                    || each.state() == WaitState.SLOW
                    || (orStalled && each.state() == WaitState.POOL && !each.moving());
            if (failing && each.from() < end) {
                last = each.to();
            }
        }
        return last;
    }

    private void recovery(List<WaitSlice> slices) {
        restores(slices);
        maintenance();
        beforeLastDecision(REBUILD, EventTypes.INSTANCE_CREATED);
        beforeLastDecision(ELECT, EventTypes.FAILOVER_DONE);
        OutageMarks whole = marks;
        long before;
        do {
            before = reached;
            steps();
            marks = whole.since(reached);
        } while (reached > before && reached + SOON_NANOS < lastFailure(slices, true));
        if (!open && !explained && marks.healedAbout(end) == NONE) {
            marks = marks.withLateSteps();
            steps();
        }
        untilHealed(marks.healedAbout(end), open ? reached : end);
        sinceStep.clear();
        // A step did not restore service if new attempts go on failing for long.
        boolean helped =
                explained && lastFailure(slices, false) - reached <= Math.max(RULES.lastingNanos(), reached - from);
        if (open) {
            boolean reconnecting = (helped && (latest == DNS || latest == REPOINT))
                    || (latest == DNS && traits.timers().waitsForStaleAnswer());
            byEvidence(end, reconnecting ? Stage.RECOVERED : Stage.IMPAIRED);
            return;
        }
        // Connections fail after a DNS update for as long as clients cache the old answer.
        if (!helped && latest == DNS && all.struck(end)) {
            boolean refused = slices.stream()
                    .filter(each -> each.from() >= reached && each.to() < end - RULES.lastingNanos())
                    .map(WaitSlice::state)
                    .allMatch(each -> each == null || each == WaitState.FAILED || each == WaitState.RETRIED);
            // Requests also fail at the pool while its connections wait for an instance to grow.
            long growingNanos = slices.stream()
                    .filter(each -> EventSubjects.GROWING_INSTANCE.equals(each.queue())
                            || EventSubjects.NEW_CONNECTIONS.equals(each.queue()))
                    .mapToLong(each -> each.to() - each.from())
                    .sum();
            part(DNS, refused && 2 * growingNanos <= end - reached ? lastFailure(slices, false) : reached);
            helped = refused;
        }
        byEvidence(end, helped || (explained && !all.struck(end)) ? Stage.RECOVERED : Stage.IMPAIRED);
    }

    // ---- steps

    /** The phases of a restore into a new cluster. Repointing includes the time in which clients reconnect. */
    private void restores(List<WaitSlice> slices) {
        List<Mark> steps = marks.restoreSteps(open);
        for (Mark step : steps) {
            RecoveryPhase phase = switch (step.type()) {
                case EventTypes.MISTAKE_NOTICED -> DETECT;
                case EventTypes.RESTORE_ORDERED -> DECIDE;
                case EventTypes.CLUSTER_RESTORED -> RESTORE;
                default -> REPOINT;
            };
            part(phase, step.at());
            if (phase == DECIDE) {
                traits.timers().waitsIn(step.at(), step.at() + 1).stream()
                        .filter(each -> each.fromNanos() == step.at())
                        .forEach(each -> part(RecoveryPhase.RESTORE_POINT, each.toNanos()));
            }
        }
        if (!steps.isEmpty()) {
            explained = true;
            if (!open && end - reached <= RULES.lastingNanos()) {
                long lastUnserved = slices.stream()
                        .filter(each -> each.state() != null)
                        .mapToLong(WaitSlice::to)
                        .reduce(reached, Math::max);
                part(REPOINT, end - lastUnserved > SOON_NANOS ? lastUnserved : end);
            }
            marks = marks.since(reached);
        }
    }

    /** While maintenance keeps the database offline, only an operator's failover can end the outage earlier. */
    private void maintenance() {
        for (MaintenancePhases.MaintenancePhase phase : marks.maintenance()) {
            long decided = marks.lastUpTo(phase.toNanos(), EventTypes.OPERATOR_DECIDED);
            boolean interrupted = phase.fromNanos() < from - SOON_NANOS && decided != NONE;
            if (interrupted && marks.first(EventTypes.FAILOVER_ORDERED) >= decided) {
                return;
            }
            if (phase.fromNanos() - reached > SOON_NANOS) {
                OutageMarks whole = marks;
                marks = whole.until(phase.fromNanos());
                steps(); // The recovery from an earlier fault, which the maintenance interrupted.
                marks = whole;
                if (explained && marks.renamed() > reached) {
                    part(DNS, phase.fromNanos());
                }
                byEvidence(phase.fromNanos(), explained ? Stage.RECOVERED : Stage.IMPAIRED);
            }
            part(phase.name(), phase.toNanos());
            spans.put(phase.name(), new Period(all.maintenance().get(0).fromNanos(), phase.toNanos()));
            explained = true;
            marks = marks.since(reached);
        }
    }

    /** A runbook has several decisions. The work that the provider does between them is no part of them. */
    private void beforeLastDecision(RecoveryPhase name, String type) {
        long done = marks.first(type);
        if (done != NONE && done <= marks.lastUpTo(end, EventTypes.OPERATOR_DECIDED)) {
            decided(done - 1);
            step(name, done);
        }
    }

    private void steps() {
        long readmitted = marks.lastInRegion(EventTypes.READMITTED);
        long chosen = marks.rerouted(true);
        long away = marks.first(EventTypes.ENDPOINT_UNHEALTHY, EventTypes.ENDPOINT_TAKEN_OUT);
        if (readmitted > reached && isQueueing(readmitted)) {
            marks = marks.until(Math.max(reached, marks.healedUpTo(readmitted) - 1));
            steps();
            byEvidence(readmitted, Stage.IMPAIRED);
            explained = true;
        } else if (readmitted != NONE) {
            part(FAULT, marks.healedUpTo(readmitted));
            part(READMIT, readmitted);
            explained = true;
            application();
        } else if ((chosen != NONE || (open && stranded && marks.followsDns())) && away > marks.elected()) {
            decided(away);
            outsideStep(DETECT, away);
            if (all.lostSeveralEndpoints()) {
                step(DNS, chosen);
            } else {
                outsideStep(DNS, chosen);
            }
            application();
        } else {
            tableLock();
            surgeBeforeFailure();
            database();
            long rebuilt = marks.lastInRegion(EventTypes.REBUILT);
            // Clients are redirected while the former primary is rebuilt, so they waited for the later of the two.
            boolean awaited = !open && end - rebuilt <= RULES.lastingNanos() && redirected() < rebuilt;
            step(REBUILD, awaited ? rebuilt : NONE);
            step(SCALE, marks.grewUnderLoad(end));
            step(RecoveryPhase.PROXY, marks.lastUpTo(end, EventTypes.PROXY_MARKED_UP));
            step(REPOINT, marks.lastUpTo(end, EventTypes.CLIENTS_RECONFIGURED));
            step(DNS, Math.max(marks.renamed(), chosen));
            step(DNS, marks.cacheExpired());
            application();
            stale(DEAD_CONNECTION, marks.closedStale(EventTypes.DEAD_CONNECTION_CLOSED));
            stale(READ_ONLY_CONNECTION, marks.closedStale(EventTypes.READ_ONLY_CONNECTION_CLOSED));
            stale(READ_ONLY_CONNECTION, marks.closedStale(EventTypes.READ_ONLY_CONNECTION_BYPASSED));
            long rerouted = marks.rerouted(false);
            // Rerouting is not the reason if other clients had no second endpoint, and waited for the end of the fault.
            if (!marks.healedAtItsEnd() || end - rerouted <= SOON_NANOS) {
                step(REROUTE, rerouted);
            }
            if (!open && !explained && marks.unhealthyDuringFault() != NONE) {
                step(DETECT, marks.unhealthyDuringFault());
                step(DNS, end);
            }
        }
    }

    /** Returns true if the database answered just before a time, and requests waited only for their pool. */
    private boolean isQueueing(long at) {
        WaitSlice slice =
                waits.slices(at - RULES.lastingNanos(), at - SOON_NANOS, 1, 1).get(0);
        return slice.from() >= reached && slice.state() == WaitState.POOL && slice.moving();
    }

    /** An outage that began behind a schema change lasts until that leaves the lock queue, whenever its fault ends. */
    private void tableLock() {
        long left = marks.first(EventTypes.TABLE_LOCK_RELEASED, EventTypes.TABLE_LOCK_TIMED_OUT);
        if (left > reached && marks.first(EventTypes.TABLE_LOCK_REQUESTED) <= reached + SOON_NANOS) {
            part(
                    RecoveryPhase.TABLE_LOCK,
                    marks.lastUpTo(end, EventTypes.TABLE_LOCK_RELEASED, EventTypes.TABLE_LOCK_TIMED_OUT));
            explained = true;
        }
    }

    /** The steps of the application tier. They overlap those of the database, and get only the time that remains after them. */
    private void application() {
        traits.timers()
                .dueIn(end - RULES.lastingNanos(), end + SOON_NANOS, "application.start-time"::equals)
                .forEach(each -> step(REBUILD, Math.min(end, each.dueNanos())));
        long switched = marks.trafficSwitched();
        step(RecoveryPhase.TRAFFIC_SWITCH, open && switched == end ? NONE : switched);
        step(RecoveryPhase.SCALE_UP, marks.applicationStep(EventTypes.SCALED_UP));
    }

    /** If a leader failed during an overload, the time until then is no failure detection. */
    private void surgeBeforeFailure() {
        long lost = marks.first(EventTypes.LEADER_LOST);
        if (lost > reached + SOON_NANOS && "load".equals(all.lastingKind(reached + BRIEF_NANOS))) {
            byEvidence(lost, Stage.IMPAIRED);
        }
    }

    /** Stale connections are the cause if the outage ended soon after the clients closed them. */
    private void stale(RecoveryPhase name, long closed) {
        if (!open && closed > reached && FAULT_BLAME_RATIO * (end - closed) <= closed - reached) {
            if (!explained) {
                untilHealed(marks.healedUpTo(closed), closed);
            }
            part(name, closed);
            explained = true;
        }
    }

    /** The steps by which the database or its operators replaced what had failed. */
    private void database() {
        long evicted = marks.evicted();
        long removed = marks.removedAsDegraded();
        boolean unstable = removed == NONE && evicted == NONE && all.electsRepeatedly(traits.slowingFaults());
        long elected = unstable ? NONE : marks.elected();
        long rebuilt = marks.lastUpTo(end, EventTypes.RESTORED, EventTypes.REPLICA_REPLACED);
        decided(end);
        step(RecoveryPhase.SWITCHOVER, marks.first(EventTypes.PRIMARY_STOPPED));
        if (removed != NONE) {
            step(RecoveryPhase.SUSPECT, removed);
            step(EVICT, marks.first(EventTypes.EVICTION_DECIDED));
        } else if (evicted != NONE) {
            step(DETECT, marks.first(EventTypes.EVICTION_PROPOSED));
            step(EVICT, evicted);
        } else if (elected != NONE || rebuilt != NONE || (open && marks.first(EventTypes.FAILURE_DETECTED) != NONE)) {
            long lost = marks.first(EventTypes.LEADER_LOST);
            if (!explained && lost > reached) {
                part(marks.struck(from) ? DETECT : UNEXPLAINED, lost);
            }
            step(DETECT, marks.isAbandoned(marks.detected()) ? NONE : marks.detected());
        }
        step(REBUILD, marks.first(EventTypes.INSTANCE_CREATED));
        long restarted = marks.lastUpTo(end, EventTypes.RESTARTED);
        // A writer that restarts in place leads again without a failover.
        step(
                ELECT,
                Math.max(elected == restarted || stranded ? NONE : elected, marks.first(EventTypes.STANDBY_PROMOTED)));
        step(REBUILD, rebuilt);
        if (restarted > reached) {
            part(FAULT, marks.healedUpTo(restarted)); // A machine cannot restart before the fault is over.
            part(DETECT, marks.lastUpTo(restarted, EventTypes.RESTART_BEGUN));
            part(REBUILD, restarted);
            explained = true;
        }
        long readerRestarted = marks.lastUpTo(end, EventTypes.READER_RESTARTED);
        if (!explained || (redirected() == NONE && end - readerRestarted <= SOON_NANOS)) {
            step(REBUILD, readerRestarted);
        }
        step(DETECT, marks.first(EventTypes.READER_MISSED));
    }

    /** Returns the last time at which DNS or an operator sent the clients to a new writer. */
    private long redirected() {
        return Math.max(marks.renamed(), marks.lastUpTo(end, EventTypes.CLIENTS_RECONFIGURED));
    }

    /** An operator acted by a time. Detection lasts until the alarm, and the decision takes the rest. */
    private void decided(long until) {
        long decided = marks.lastUpTo(until, EventTypes.OPERATOR_DECIDED);
        if (decided != NONE && !marks.isAbandoned(decided)) {
            outsideStep(DETECT, marks.lastUpTo(decided, EventTypes.ALARM_RAISED, EventTypes.FAILURE_DETECTED));
            outsideStep(DECIDE, decided);
        }
    }

    /** Requests waited for a health check, a cached answer or an operator. These need no working database, so they wait for no repair. */
    private void outsideStep(RecoveryPhase name, long at) {
        if (at > reached) {
            part(name, at);
            explained = true;
        }
    }

    /** Requests waited for a step that ended at a time, or first for the end of a fault that was in its way. */
    private void step(RecoveryPhase name, long at) {
        if (at > reached) {
            // A step whose own timers fill most of its time did not wait for a repair.
            long timed = traits.timers().dueIn(reached, at, name::isTimedBy).stream()
                    .mapToLong(each -> each.nanos())
                    .sum();
            if (name == RecoveryPhase.SUSPECT) {
                // The detector starts no timer, but logs its wait.
                timed = traits.timers().waitsIn(reached, at).stream()
                        .filter(each -> name.isTimedBy(each.setting()) && each.toNanos() <= at + SLICE_NANOS)
                        .mapToLong(each -> each.toNanos() - each.fromNanos())
                        .reduce(0, Math::max);
            }
            untilHealed(2 * timed > at - reached ? NONE : marks.healedUpTo(at), at);
            part(name, at);
            explained = true;
        }
    }

    private void untilHealed(long healed, long next) {
        if (healed > reached && (!explained || FAULT_BLAME_RATIO * (next - healed) <= healed - reached)) {
            byEvidence(healed, Stage.IMPAIRED);
            explained = true;
        }
    }

    // ---- evidence

    /** Names the time up to {@code until} by the state of the unserved requests. A slice without any belongs to the next. */
    private void byEvidence(long until, Stage stage) {
        long start = reached;
        if (until <= start) {
            return;
        }
        long answered = stage == Stage.RECOVERED ? waits.firstSuccess(start, until) : start;
        List<WaitSlice> slices = waits.slices(start, until, NAMED_SLICES, SLICE_NANOS);
        SlicePhases names = new SlicePhases(all, waits, traits, stranded, open, explained, stage == Stage.RECOVERED);
        for (WaitSlice slice : slices) {
            if (slice.state() != null) {
                String subject = names.queue(slice, slices);
                RecoveryPhase name = names.name(slice, subject, latest, DNS.isIn(parts), slice.from() - start);
                if (name == CATCH_UP && answered > slice.from()) {
                    // No backlog is worked off before the first success.
                    boolean ofClients = latest == RETRY || latest == REROUTE || latest == DEAD_CONNECTION;
                    part(ofClients ? latest : RecoveryPhase.RESUME, Math.min(answered, slice.to()));
                }
                part(name, slice.to());
                note(name, subject, slice.to() - slice.from());
            }
        }
        boolean continues = reached > start && (stage == Stage.IMPAIRED || until - reached < SOON_NANOS);
        part(continues ? latest : stage == Stage.RECOVERED ? IDLE : names.impaired(start), until);
    }

    private void note(RecoveryPhase name, String queue, long nanos) {
        if (name == CONTENTION) {
            subjects.computeIfAbsent(name.id(), id -> waits.hotRows().get());
        } else if (queue != null && (name == SATURATION || name == CATCH_UP || name == SCALE)) {
            String named = subjects.computeIfAbsent(name.id(), id -> queue);
            if (queueNanos.merge(queue, nanos, Long::sum) > queueNanos.getOrDefault(named, 0L)) {
                subjects.put(name.id(), queue);
            }
        }
    }

    /** Adds a phase from the end of the last one to a time. The time in which something blocked it is named after that. */
    private void part(RecoveryPhase name, long at) {
        for (BlockedPeriod each : blocked.touching(reached, at)) {
            if (each.fromNanos() < at && each.toNanos() > reached && blocks(each, name, at)) {
                add(name, each.fromNanos());
                add(each.phase(), Math.min(at, each.toNanos()));
            }
        }
        add(name, at);
    }

    /** A step that finished while a condition lasted did not wait for it. */
    private boolean blocks(BlockedPeriod period, RecoveryPhase name, long at) {
        boolean step = !name.parameters().isEmpty() && name != DEAD_CONNECTION;
        boolean waited = step && period.toNanos() - SOON_NANOS <= at;
        return switch (period.phase()) {
            case DNS_FAILURE ->
                name == DNS
                        || (name == FAULT
                                && all.first(EventTypes.ENDPOINT_UNHEALTHY, EventTypes.WRITER_PROMOTED) != NONE);
            case CONTROL_PLANE -> name == FAULT || (waited && name != DNS && name != DECIDE);
            // A rebuilt copy restores the quorum, and does not wait for it.
            case NO_QUORUM ->
                !step
                        || name == RecoveryPhase.SUSPECT
                        || (waited && period.toNanos() != all.lastUpTo(period.toNanos(), EventTypes.REPLICA_REPLACED));
            default -> !step || waited;
        };
    }

    /** Adds a phase up to a time, unless it would be empty. */
    private void add(RecoveryPhase name, long at) {
        long until = Math.min(at, end);
        boolean brief = until - reached < BRIEF_NANOS;
        if (!brief || (until > reached && until == end)) {
            latest = brief && latest != null ? latest : name;
            parts.merge(latest.id(), (until - reached) / 1e9, Double::sum);
            sinceStep.merge(latest.id(), (until - reached) / 1e9, Double::sum);
            spans.merge(latest, new Period(reached, until), (first, last) -> new Period(first.from(), last.to()));
            if (latest == RecoveryPhase.NO_QUORUM || latest == RecoveryPhase.CONTROL_PLANE) {
                repairedNanos = until;
            } else if (RecoveryPhase.lastsWithFault(latest.id()) || latest == CONTENTION) {
                repairedNanos = Math.max(repairedNanos, all.healedAbout(until));
            }
            reached = until;
        }
    }
}
