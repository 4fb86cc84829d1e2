package dsqlsim.world;

import dsqlsim.kernel.Event;
import dsqlsim.kernel.Station;
import dsqlsim.random.Distribution;
import dsqlsim.random.Randomness;
import dsqlsim.txn.OrphanedLocks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One process on one computer. It sees messages, timers, its clock and its disk, and nothing else.
 *
 * <p>Faults hold a node down or still; holds are counted, so that overlapping faults heal in any order. A crash loses volatile
 * state and timers; a restart is a new incarnation that ignores what was meant for the old one. A pause keeps everything and
 * resumes late.
 */
public abstract class Node {
    public final int id;
    /** Such as {@code adjudicator-1.us-east-1b}. */
    public final String name;

    /** The field's word for what it is, such as {@code adjudicator}; what fault targets name. */
    public final String role;

    public final int region;
    /** Index of the zone in its region, or -1: a regional service, up while two zones are. */
    public final int zone;

    /** The shard or partition it belongs to, or -1. */
    public final int shard;

    protected final World world;
    public final Clock clock;
    /** The key of this node's own random draws. */
    protected final long randomKey;

    int incarnation;
    /** How often it has dropped what it was about to send. */
    int drops;
    /** And when. */
    private long[] droppedAt = new long[2];

    private int downHolds;

    /** The part of {@link #downHolds} that a move to another host would end. */
    int hostHolds;

    /** The number of moves to another host. */
    int moves;

    private int pauseHolds;
    private long pausedAt = -1;
    private int diskHolds;
    private boolean lostPower;
    final List<Slowdown> slowdowns = new ArrayList<>();

    private final List<Event> backlog = new ArrayList<>();
    private final List<Event> diskBacklog = new ArrayList<>();
    Link[] links = new Link[0];

    protected Node(World world, String role, String name, int region, int zone, int shard) {
        this.world = world;
        this.id = world.add(this);
        this.role = role;
        this.name = name;
        this.region = region;
        this.zone = zone;
        this.shard = shard;
        this.randomKey = Randomness.key(world.seed(), name);
        this.clock = world.clockFor(this, Randomness.key(randomKey, "clock"));
    }

    /** Loses everything that a power cut loses. */
    protected abstract void onCrash();

    /** Starts anew from what is durable. */
    protected abstract void onRestart();

    public final boolean up() {
        return downHolds == 0;
    }

    /** Returns true if the node is down only because its own host failed, so that it could run on another host of its zone. */
    public final boolean isReplaceable() {
        return downHolds > 0 && downHolds == hostHolds;
    }

    /** Called when the host loses power. The node is down by then, perhaps since an earlier crash. */
    protected void onPowerLoss() {}

    /** Called when a fault has begun or ceased to hold this node down. */
    protected void onHoldsChanged() {}

    public final boolean paused() {
        return pauseHolds > 0;
    }

    /** Keeps an event of this node for when it resumes, if it is paused. Returns whether it did. */
    public final boolean deferred(Event event) {
        if (pauseHolds == 0) {
            return false;
        }
        backlog.add(event);
        return true;
    }

    /** Keeps an event of this node for when its disk answers again, if the disk is stalled. Returns whether it did. */
    public final boolean deferredByDisk(Event event) {
        if (diskHolds == 0) {
            return false;
        }
        diskBacklog.add(event);
        return true;
    }

    /** True if the last crash was a loss of power: nobody is left to reset connections. */
    public final boolean lostPower() {
        return lostPower;
    }

    /** True if packets to this node get no answer, not even a reset. */
    public boolean isSilent() {
        return !up() && lostPower;
    }

    /** Outside the system: no fault of a place crashes it or cuts it off, unless the fault says so. */
    public boolean outside() {
        return false;
    }

    /** True if the faults of its place apply to it. They spare what is {@linkplain #outside outside}, except application instances. */
    public boolean failsWithPlace() {
        return !outside();
    }

    /** Returns true if a workload or its standby has instances on this node. */
    public boolean runsApplication() {
        return false;
    }

    /** True for an instance that a recovery can create, but that does not exist yet. */
    public boolean isSpare() {
        return false;
    }

    public final int incarnation() {
        return incarnation;
    }

    /** Returns the row locks that dead or unreachable clients hold on this node. */
    public List<OrphanedLocks> orphanedLocks() {
        return List.of();
    }

    /** Returns true if such a client holds row locks, and a timer will release them. */
    public final boolean awaitsDeadClient() {
        return orphanedLocks().stream().anyMatch(each -> each.timeoutNanos() != Long.MAX_VALUE);
    }

    final void holdDown(boolean power) {
        if (downHolds++ == 0) {
            lostPower = power;
            incarnation++;
            dropUnsent();
            backlog.clear();
            diskBacklog.clear();
            onCrash();
        }
        if (power) {
            onPowerLoss();
        }
        onHoldsChanged();
    }

    final void releaseDown() {
        if (--downHolds == 0) {
            onRestart();
        }
        onHoldsChanged();
    }

    /** What was to leave later never does: the work that it waited for is lost. */
    protected final void dropUnsent() {
        if (drops == droppedAt.length) {
            droppedAt = Arrays.copyOf(droppedAt, drops * 2);
        }
        droppedAt[drops++] = world.now();
    }

    /** Whether a message was dropped that was handed over after so many drops, to leave at a time. */
    final boolean dropped(int before, long departAt) {
        return drops != before && droppedAt[before] < departAt;
    }

    final void holdStill() {
        if (pauseHolds++ == 0) {
            pausedAt = world.now();
        }
    }

    final void releaseStill() {
        if (--pauseHolds == 0) {
            replay(backlog);
        }
    }

    final void holdDisk() {
        diskHolds++;
    }

    final void releaseDisk() {
        if (--diskHolds == 0) {
            replay(diskBacklog);
        }
    }

    /** A service time on this node: longer while a fault slows it. */
    protected final long slowed(long nanos) {
        return slowdowns.isEmpty() ? nanos : takes(nanos, false, world.now());
    }

    /** The same for a write to its disk. */
    public final long slowedOnDisk(long nanos) {
        return slowdowns.isEmpty() ? nanos : takes(nanos, true, world.now());
    }

    /** Returns the name under which observers see the work that queues at this node. */
    protected String queueName() {
        return role;
    }

    /** When a piece of work is done that queues for servers, and usually takes so long. */
    protected final long doneAt(Station servers, long nanos) {
        long now = world.now();
        long waits = servers.backlog(now);
        if (waits > 0) {
            world.observer().queued(queueName(), waits, now);
        }
        long left = Math.max(0, Distribution.MAX_NANOS - waits); // No queue reaches the end of time.
        return servers.admit(now, Math.min(left, slowdowns.isEmpty() ? nanos : takes(nanos, false, now + waits)));
    }

    /** Does the same for the work of an attempt. In a scale model, the servers also get the work of the attempts that it stands for. */
    protected final long doneAt(Station servers, long nanos, long attempt) {
        world.quotas().noteBacklog(world.now(), servers.wholeBacklogNanos(world.now()));
        if (!world.isScaled()) {
            return doneAt(servers, nanos);
        }
        long begins = world.now() + servers.backlog(world.now());
        long done = doneAt(servers, nanos);
        servers.charge(world.now(), done - begins, world.weight(attempt));
        long waits = servers.omittedWaitNanos(
                Randomness.uniform(Randomness.key(Randomness.key(randomKey, attempt), world.now())));
        if (waits > 0) {
            world.observer().queued(queueName(), waits, world.now());
        }
        return done + waits;
    }

    /** How long work takes that begins at a time: at one pace until the next fault heals, and what is left at the next. */
    private long takes(long usual, boolean disk, long begins) {
        double factor = 1;
        long lasts = Long.MAX_VALUE;
        for (Slowdown each : slowdowns) {
            if (each.endsAt() > begins && (disk || !each.diskOnly())) {
                factor *= each.factor();
                lasts = Math.min(lasts, each.endsAt() - begins);
            }
        }
        long whole = (long) Math.min(usual * factor, (double) Distribution.MAX_NANOS);
        return whole <= lasts ? whole : lasts + takes(usual - (long) (lasts / factor), disk, begins + lasts);
    }

    public final boolean diskStalled() {
        return diskHolds > 0;
    }

    /** True if something that was to leave this node at {@code departAt} is held because it was paused before. */
    final boolean heldSince(long departAt) {
        return pauseHolds > 0 && pausedAt < departAt;
    }

    final void defer(Event event) {
        backlog.add(event);
    }

    final void deferToDisk(Event event) {
        diskBacklog.add(event);
    }

    private void replay(List<Event> held) {
        List<Event> due = List.copyOf(held);
        held.clear();
        for (Event event : due) {
            // A duplicated datagram is held twice, and comes once.
            if (!event.pending()) {
                world.simulation().after(0, event);
            }
        }
    }

    @Override
    public final String toString() {
        return name;
    }
}
