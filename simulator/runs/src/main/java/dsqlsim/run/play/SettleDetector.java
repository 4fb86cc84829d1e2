package dsqlsim.run.play;

import dsqlsim.architecture.Deployment.Waiting;
import dsqlsim.architecture.Outlook;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.IdleTimers;
import dsqlsim.world.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Decides once per simulated second whether a run can end, or continue at reduced load. The decision combines what clients see
 * ({@link ClientWatch}) with the {@code PendingChanges} of the run.
 */
public final class SettleDetector implements Experiment.EarlyEnd {
    /** A run has settled after this long without a disturbance. */
    public static final long QUIET_NANOS = 15_000_000_000L;

    /** The quiet period of a second try, if the first was too short to measure the recovery. */
    public static final long LONG_QUIET_NANOS = 300_000_000_000L;

    private static final long SECOND = 1_000_000_000L;

    /** The database must be down for this long before the load is reduced. Failures within this time count as current. */
    private static final long DOWN_NANOS = 10 * SECOND;

    /** In a settled run, full load returns this long before a repair. */
    private static final long REPAIR_LEAD_NANOS = 10 * SECOND;

    /** An open-ended run gives up after this long without a pending deadline. */
    private static final long STUCK_NANOS = 300 * SECOND;

    /** An open-ended run gives up after this long at full load since the last fault change. */
    private static final long MAX_FULL_LOAD_NANOS = 7_200 * SECOND;

    private static final long IN_FLIGHT_NANOS = 3 * SECOND;

    private static final double FULL_RATE = Double.POSITIVE_INFINITY;

    /** Arrivals per second and workload while the database is down. */
    private static final double DOWN_RATE = 0.5;

    /** The same while the next step of a recovery is more than {@link #FAR_NANOS} away. */
    private static final double FAR_RATE = 0.02;

    private static final long FAR_NANOS = 900 * SECOND;

    /** Arrivals per second and workload while a settled run waits for a repair. */
    private static final double SETTLED_RATE = 10;

    /** In a wait of at least this length, the database's timers are slowed, and a settled run has {@link #IDLE_RATE}. */
    public static final long IDLE_NANOS = 120 * SECOND;

    private static final double IDLE_RATE = 1;

    /** A connection that was used within this time stays open while the load is reduced. */
    private static final long WARM_NANOS = 5 * SECOND;

    private final Experiment run;
    private final ClientWatch clients;
    private final SteadyConditions conditions;
    private final Shortening shortening;
    private final long quietNanos;
    private final long endNanos;
    public final OutageBacklog backlog;
    private final List<Long> interrupted = new ArrayList<>();

    /** Null unless the run is sampled. */
    private final SamplePlanner sampler;

    private long unsteadyNanos;

    private double maxRate = FULL_RATE;

    private boolean idling;
    private boolean cutOff;
    private boolean awaitsRepair;
    private long nextCheckNanos;
    private long seenFaultChangeNanos = -1;
    private long downSinceNanos = -1;
    private long lastDeadlineNanos;
    private long lastDeadlineSeenNanos;

    /** The last check at which a recovery step was pending. Cached DNS answers and timeouts delay its effect on clients. */
    private long lastStepNanos;

    private long fullLoadNanos;
    private double rate = FULL_RATE;
    private long firstReducedNanos = -1;
    private boolean down;
    private boolean recovering;

    /** True if clients fail while users follow a traffic switch. A shortened run does not wait for long-lived connections. */
    private boolean awaitsUsers;

    private boolean settled;

    /** A run has settled after {@code quietNanos} without a disturbance. */
    public SettleDetector(Experiment run, ClientWatch clients, Scenario given, Shortening shortening, long quietNanos) {
        this.run = run;
        this.clients = clients;
        this.conditions = new SteadyConditions(given);
        this.shortening = shortening;
        this.quietNanos = quietNanos;
        if (shortening == Shortening.SAMPLED) {
            run.startSampling();
        }

        this.endNanos = run.scenario.durationNanos();
        this.backlog = new OutageBacklog(conditions, LoadEstimate.rate(given), run.isSampled());
        this.sampler = run.isSampled() ? new SamplePlanner(run, clients, conditions, backlog) : null;
    }

    @Override
    public boolean isReached(long now, Supplier<Waiting> waiting) {
        if (now < nextCheckNanos) {
            return false;
        }
        nextCheckNanos = now + SECOND;
        clients.endSecond(now);
        long lastChange = clients.lastFaultChangeNanos();
        if ((lastChange < 0 && !run.isSampled()) || now >= endNanos) {
            return false;
        }
        if (lastChange != seenFaultChangeNanos) {
            seenFaultChangeNanos = lastChange;
            fullLoadNanos = 0;
            if (recovering || awaitsUsers) {
                interrupted.add(lastChange);
            }
        }
        Outlook database = run.deployment.outlook(Math.max(0, lastChange));
        Outlook outlook = new Outlook(
                database.down() || run.surroundings.application.isDown(), database.busy(), database.deadlineNanos());
        long deadline = nextDeadline(now, outlook);
        down = outlook.down();
        recovering = deadline != Outlook.NONE
                && (outlook.down() || isUnreachable(now) || clients.failedSince(now - DOWN_NANOS));
        awaitsUsers = run.surroundings.application.movesUsers()
                && (clients.failedSince(now - DOWN_NANOS) || !clients.allServed());
        return shortening != Shortening.NONE && shorten(now, outlook, deadline);
    }

    /** A deadline that has just passed counts as pending, because messages may be in flight before the next timer is set. */
    private long nextDeadline(long now, Outlook outlook) {
        long deadline = Outlook.NONE;
        for (Deadline each : run.pending.steps(outlook)) {
            deadline = Math.min(deadline, Math.max(now, each.earliestNanos()));
        }
        if (deadline <= Math.max(ScenarioTimers.MAX_RECOVERY_NANOS, endNanos)) {
            lastStepNanos = now;
        }
        boolean locked = !outlook.down()
                && clients.failedSince(now - DOWN_NANOS)
                && run.world.nodes().stream().anyMatch(Node::awaitsDeadClient);
        if (locked || run.clients.holdStaleConnections()) {
            deadline = now;
        }
        if (deadline > Math.max(ScenarioTimers.MAX_RECOVERY_NANOS, endNanos)) {
            return now - lastDeadlineNanos <= IN_FLIGHT_NANOS && now >= lastDeadlineNanos ? now : Outlook.NONE;
        }
        lastDeadlineNanos = deadline;
        return deadline;
    }

    /** Sets the load for the next second. Returns true to end the run. */
    private boolean shorten(long now, Outlook outlook, long deadline) {
        long faultChange = run.faults.nextChangeNanos();
        fullLoadNanos += rate == FULL_RATE ? SECOND : 0;
        boolean idle = outlook.down() || (deadline != Outlook.NONE && isUnreachable(now));
        downSinceNanos = !idle ? -1 : downSinceNanos < 0 ? now : downSinceNanos;
        lastDeadlineSeenNanos = deadline == Outlook.NONE ? lastDeadlineSeenNanos : now;
        boolean quiet = !outlook.down() && now - clients.quietSinceNanos() >= quietNanos && clients.allServed();
        if (run.isSampled()) {
            if (run.deployment instanceof IdleTimers timers) {
                // With sparse heartbeats, reads stall too late, so too many transactions reach a commit that stays in
                // doubt.
                long since = seenFaultChangeNanos < 0 ? Long.MAX_VALUE : now - seenFaultChangeNanos;
                timers.thinHeartbeats(Math.min(faultChange - now, since) > IdleTimers.RESUME_NANOS);
            }
            unsteadyNanos = !clients.failedSince(now - quietNanos)
                            || idle
                            || isCutOff(now, DOWN_NANOS)
                            || deadline != Outlook.NONE
                    ? 0
                    : unsteadyNanos + SECOND;
            boolean wasCutOff = cutOff;
            cutOff = !idle && deadline == Outlook.NONE && isCutOff(now, backlog.buildsNanos);
            if (wasCutOff && !cutOff && sampler.sampling) {
                run.noteSkippedChange(now);
            }
            boolean staysDown = cutOff || (idle && now - downSinceNanos >= backlog.buildsNanos);
            long skipped = sampler.skippedNanos(now, quiet, staysDown, outlook, deadline);
            skip(now, quiet ? skipped : 0);
            setRate(now, skipped > 0 ? sampler.watchRate() : maxRate);
            return false;
        }

        if (shortening == Shortening.UNTIL_RECOVERED && faultChange >= endNanos) {
            settled = quiet && deadline == Outlook.NONE;
            long patience = Math.max(backlog.drainNanos(), Math.max(STUCK_NANOS, 2 * quietNanos));
            boolean stuck = now - Math.max(lastDeadlineSeenNanos, seenFaultChangeNanos) > patience;
            boolean willEnd = (run.restores != null && run.restores.deadlineNanos() < endNanos)
                    || run.surroundings.application.scalesUp();
            if (fullLoadNanos > MAX_FULL_LOAD_NANOS && willEnd) {
                setRate(now, DOWN_RATE); // The restore or scale-up will end, so the run follows it at reduced load.
                backlog.countSecond(true, clients.openRequests());
                return false;
            }
            if (settled || stuck || fullLoadNanos > MAX_FULL_LOAD_NANOS) {
                return true;
            }
        }
        boolean mayThin = shortening != Shortening.SETTLED
                && faultChange - now > REPAIR_LEAD_NANOS
                && !conditions.faultBeginsAfter(now);
        boolean steady = quiet
                && shortening != Shortening.WHILE_DOWN
                && deadline == Outlook.NONE
                && !outlook.busy()
                && (faultChange >= endNanos || mayThin)
                && (awaitsRepair && faultChange < endNanos || isSteady(now, Math.min(faultChange, endNanos)));
        if (steady && faultChange >= endNanos) {
            settled = true;
            return true;
        }
        long next = Math.min(deadline, faultChange);
        double whileDown = next < endNanos && next - now > FAR_NANOS ? FAR_RATE : DOWN_RATE;
        awaitsRepair = steady;
        skip(now, steady ? faultChange - now - REPAIR_LEAD_NANOS : 0);
        setRate(now, steady ? (idling ? IDLE_RATE : SETTLED_RATE) : staysDown(now, next) ? whileDown : FULL_RATE);
        if (idle && next < endNanos) {
            backlog.countSecond(rate != FULL_RATE, clients.openRequests());
        } else if (!idle) {
            backlog.endOutage();
        }
        return false;
    }

    /** Keeps a working system ready for the full load, which returns after some time. Cold pools would then cause a connection storm. */
    private void skip(long now, long nanos) {
        idling = nanos > (idling ? IdleTimers.WAKE_NANOS : IDLE_NANOS);
        if (run.deployment instanceof IdleTimers timers) {
            timers.pace(idling);
        }
        if (nanos > 0) {
            run.clients.keepWarm(now - WARM_NANOS);
        }
    }

    /** True if the database runs, but a fault keeps every client from connecting. */
    private boolean isUnreachable(long now) {
        return now - clients.lastConnectedNanos() >= DOWN_NANOS
                && clients.failedSince(clients.lastConnectedNanos())
                && conditions.blocksEndpoint(now);
    }

    /** Returns true if constant faults have kept every client from connecting for some time after the last step of a recovery. */
    private boolean isCutOff(long now, long nanos) {
        long changedAt = Math.max(seenFaultChangeNanos, lastStepNanos);
        return now - Math.max(changedAt, clients.lastConnectedNanos()) >= nanos
                && clients.failedSince(clients.lastConnectedNanos())
                && !run.faults.active().isEmpty()
                && conditions.whyUnsteady(now) == null;
    }

    /** True if nothing indicates that a quiet period could end before {@code untilNanos}. */
    private boolean isSteady(long now, long untilNanos) {
        return conditions.canSettle()
                && conditions.activeFaultsAreConstant(now)
                && conditions.clientsTriedHome(now, seenFaultChangeNanos)
                && clients.isStable(now, untilNanos - now);
    }

    /** True if the database is down and the next change is too far away for the current load to affect any figure. */
    private boolean staysDown(long now, long nextChangeNanos) {
        if (downSinceNanos < 0 || now - downSinceNanos < DOWN_NANOS) {
            return false;
        }
        return nextChangeNanos >= endNanos
                || (shortening != Shortening.SETTLED
                        && (nextChangeNanos - now > backlog.leadNanos
                                || (down
                                        && backlog.staysReduced(now - downSinceNanos)
                                        && run.faults.nextChangeNanos() - now > backlog.leadNanos)));
    }

    private void setRate(long now, double perSecond) {
        if (perSecond != rate) {
            rate = perSecond;
            firstReducedNanos = firstReducedNanos < 0 ? now : firstReducedNanos;
            run.throttle(perSecond);
            if (!run.isSampled()) {
                run.listeners.recorder.loadChanged(perSecond != FULL_RATE, now);
            }
        }
    }

    /** Limits the arrivals per second of each workload in a sampled run. Only a pilot run does so. */
    public void limitRate(double perSecond) {
        maxRate = perSecond;
    }

    /** Returns the time for which a sampled run has had failures without a pending recovery. */
    public long unsteadyNanos() {
        return unsteadyNanos;
    }

    /** Returns true while samples stand for the load. */
    public boolean skips() {
        return sampler.sampling;
    }

    /** True if the run ended early because all clients were served. */
    public boolean settled() {
        return settled;
    }

    /** Returns the time at which the load was first reduced, or -1 if it never was. */
    public long firstReducedNanos() {
        return firstReducedNanos;
    }

    /** True if the database was down when the run ended. */
    public boolean down() {
        return down;
    }

    /** True if clients were failing and a recovery was in progress when the run ended. */
    public boolean recovering() {
        return recovering;
    }

    /** Returns the times at which a fault began or ended while a recovery was in progress. */
    public List<Long> interrupted() {
        return interrupted;
    }
}
