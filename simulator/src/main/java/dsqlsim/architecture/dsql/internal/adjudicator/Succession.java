package dsqlsim.architecture.dsql.internal.adjudicator;

import dsqlsim.architecture.dsql.internal.cluster.Config;
import dsqlsim.architecture.dsql.internal.controlplane.MembershipMessages.Membership;

/**
 * Decides when a standby may replace a leader in another region. The shard's successor region goes first, because two regions that start
 * elections together would split the two remaining votes.
 */
final class Succession {
    private final Adjudicator self;
    private final Config config;

    /** Time at which this standby learned of the latest eviction. */
    private long evictionAt;

    /** Membership epoch of the latest eviction. */
    private long evictionEpoch;

    Succession(Adjudicator self) {
        this.self = self;
        this.config = self.config();
    }

    void onMembership() {
        Membership membership = self.membership();
        if (membership.evicted() >= 0 && membership.epoch() > evictionEpoch) {
            evictionEpoch = membership.epoch();
            evictionAt = self.world().now();
        }
    }

    /** Returns true if the leader's region was evicted or the takeover timeout expired, and the successor's head start has passed since. */
    boolean mayTakeOver(int leaderRegion, long leaderHeardAt) {
        long since = self.world().now() - headStart(leaderRegion);
        return !self.membership().counts(leaderRegion) && since >= evictionAt
                || since - leaderHeardAt >= config.takeoverTimeout;
    }

    /** Returns true if this standby has left the successor region its head start. Only the invariant uses this. */
    boolean hasWaited(int leaderRegion, long leaderHeardAt) {
        long waitingSince = Math.min(leaderHeardAt, evictionAt);
        return leaderRegion == self.region || self.world().now() - waitingSince >= headStart(leaderRegion);
    }

    private long headStart(int leaderRegion) {
        int successor = self.layout().successor(self.shard, leaderRegion);
        return successor == self.region || !self.membership().counts(successor) ? 0 : 2 * config.electionMax;
    }
}
