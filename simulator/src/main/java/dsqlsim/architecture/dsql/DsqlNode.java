package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.MembershipMessages.Membership;
import dsqlsim.kernel.Randomness;
import dsqlsim.world.Message;
import dsqlsim.world.Node;
import dsqlsim.world.World;

/** A part of DSQL: a node that hears from its region's control plane who is a member. */
abstract class DsqlNode extends Node {
    protected final Layout layout;
    protected final Config config;
    /** What this node knows of the membership; survives a crash (it is read back from the register). */
    protected Membership membership = Membership.WHOLE;

    DsqlNode(World world, Layout layout, String role, String name, int region, int zone, int shard) {
        super(world, role, name, region, zone, shard);
        this.layout = layout;
        this.config = layout.config;
    }

    final World world() {
        return world;
    }

    final Layout layout() {
        return layout;
    }

    final Config config() {
        return config;
    }

    final Membership membership() {
        return membership;
    }

    /** Learns a decision on membership, or that the evicted region has confirmed it. */
    void onMembership(Membership news) {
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

    protected final <N extends Node> void send(N to, Message<N> message) {
        world.send(this, to, message);
    }

    protected final <N extends Node> void send(N to, Message<N> message, long departAt) {
        world.send(this, to, message, departAt);
    }

    /** Tells that this part went from one state to another, and why. */
    final void became(String from, String to, String why) {
        world.observer().became(role, from, to, why, id, world.now());
    }

    /** Asserts a rule of the protocol where it is relied on: one that is broken is told by its name, and the run goes on. */
    final void rule(boolean holds, String name) {
        if (!holds) {
            world.observer().broke(name, this.name, -1, -1, world.now());
        }
    }

    /** The same for a number that has to be at least another. */
    final void atLeast(long found, long limit, String name) {
        if (found < limit) {
            world.observer().broke(name, this.name, found, limit, world.now());
        }
    }

    /** Asserts what holds between any two events while this part runs; above all, that an alarm is set for whatever it waits for. */
    void audit() {}

    /** The bits of one of this node's own draws. */
    protected final long draw(long purpose, long identity) {
        return Randomness.key(Randomness.key(randomKey, purpose), identity);
    }
}
