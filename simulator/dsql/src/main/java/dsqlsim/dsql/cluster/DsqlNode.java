package dsqlsim.dsql.cluster;

import dsqlsim.dsql.controlplane.ControlPlane;
import dsqlsim.dsql.controlplane.Drains;
import dsqlsim.dsql.controlplane.HealthMessages.Complaint;
import dsqlsim.dsql.controlplane.MembershipMessages.Membership;
import dsqlsim.dsql.controlplane.Observations.Path;
import dsqlsim.random.Randomness;
import dsqlsim.world.Message;
import dsqlsim.world.Node;
import dsqlsim.world.World;

/** A part of DSQL: a node that hears from its region's control plane who is a member. */
public abstract class DsqlNode extends Node {
    /** The nominal length of the work by which a node measures its own speed. */
    public static final long SAMPLE_WORK_NANOS = 1_000_000;

    public final Layout layout;
    public final Config config;
    /** What this node knows of the membership; survives a crash (it is read back from the register). */
    public Membership membership = Membership.WHOLE;

    private Drains drains = Drains.NONE;
    private long complainedAt = Long.MIN_VALUE / 2;

    public DsqlNode(World world, Layout layout, String role, String name, int region, int zone, int shard) {
        super(world, role, name, region, zone, shard);
        this.layout = layout;
        this.config = layout.config;
    }

    public final World world() {
        return world;
    }

    public final Layout layout() {
        return layout;
    }

    public final Config config() {
        return config;
    }

    public final Membership membership() {
        return membership;
    }

    /** Learns a decision on membership, or that the evicted region has confirmed it. */
    public void onMembership(Membership news) {
        if (news.epoch() > membership.epoch()
                || news.epoch() == membership.epoch() && news.confirmed() && !membership.confirmed()) {
            rule(layout.evidence.isDecided(news), "knows-memberships-that-two-voted-for");
            membership = news;
            rule(layout.evidence.learns(this, news), "keeps-the-membership");
            membershipChanged();
        }
    }

    /** Adjusts to the membership. */
    protected void membershipChanged() {}

    /** Returns the drained parts that this node's control plane last announced, or none if that announcement has lapsed. */
    public final Drains drains() {
        return world.now() < drains.lapsesAt() ? drains : Drains.NONE;
    }

    public void onDrains(Drains news) {
        if (news.lapsesAt() >= drains.lapsesAt()) {
            drains = news;
        }
    }

    /** Forgets the announced drains and this node's latest complaint, as a crash does. */
    protected final void forgetHealth() {
        drains = Drains.NONE;
        complainedAt = Long.MIN_VALUE / 2;
    }

    /** Tells the control plane that another node's answer was late or missing. A node complains about itself if its work is slow. */
    @SuppressWarnings("ReferenceEquality")
    public final void complain(DsqlNode other) {
        if (mayComplain(other)) {
            complainedAt = world.now();
            ControlPlane controlPlane = layout.controlPlanes[region];
            send(controlPlane, new Complaint(new Path(other == this ? controlPlane : this, other), world.now()));
        }
    }

    private boolean mayComplain(DsqlNode other) {
        boolean matters =
                other.region < layout.fullRegions && membership.counts(other.region) && !drains().covers(other);
        return config.health.on() && matters && world.now() - complainedAt >= 2 * config.health.interval();
    }

    /**
     * Records the use of a clock that is outside its bound. Such a clock may delay no other node, so a large error causes a complaint of
     * its own. That stands for AWS's monitoring of skew (DSQL paper, 5.6). The probes then decide whether to drain the node.
     */
    public final void noteClockError() {
        long error = clock.error();
        if (error > 0) {
            world.observer().clockLied(id, error, world.now());
        }
        if (error > config.health.late()) {
            complain(this);
            rule(!mayComplain(this), "reports-a-wrong-clock");
        }
    }

    /** Returns true if this node's work takes some factor longer than usual. Time in a queue does not count, because overload is no defect. */
    public boolean worksSlowly(double factor) {
        return slowed(SAMPLE_WORK_NANOS) >= factor * SAMPLE_WORK_NANOS;
    }

    /** Returns the time for which new work would queue at this node, if other nodes could share that work. */
    public long backlogNanos() {
        return 0;
    }

    public final <N extends Node> void send(N to, Message<N> message) {
        world.send(this, to, message);
    }

    public final <N extends Node> void send(N to, Message<N> message, long departAt) {
        world.send(this, to, message, departAt);
    }

    /** Tells that this part went from one state to another, and why. */
    public final void became(String from, String to, String why) {
        world.observer().became(role, from, to, why, id, world.now());
    }

    /** Asserts a rule of the protocol where it is relied on: one that is broken is told by its name, and the run goes on. */
    public final void rule(boolean holds, String name) {
        if (!holds) {
            world.observer().broke(name, this.name, -1, -1, world.now());
        }
    }

    /** The same for a number that has to be at least another. */
    public final void atLeast(long found, long limit, String name) {
        if (found < limit) {
            world.observer().broke(name, this.name, found, limit, world.now());
        }
    }

    /** Asserts what holds between any two events while this part runs; above all, that an alarm is set for whatever it waits for. */
    public void audit() {}

    /** The bits of one of this node's own draws. */
    public final long draw(long purpose, long identity) {
        return Randomness.key(Randomness.key(randomKey, purpose), identity);
    }
}
