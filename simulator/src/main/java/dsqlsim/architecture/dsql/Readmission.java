package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.MembershipMessages.Heartbeat;

/**
 * The judgement of the remaining region on when an evicted one may be a member again: once it has been heard without a break for the stable time, and
 * has caught up. Where a shard has had no leader for as long it can't catch up, and is needed to elect one.
 */
final class Readmission {
    private final ControlPlane self;
    private final Config config;

    private long stableSince = -1;
    private long allLedAt;
    private boolean caughtUp;
    private long voting;

    Readmission(ControlPlane self) {
        this.self = self;
        this.config = self.config();
    }

    /** Nothing that was heard until now counts. */
    void beginAnew() {
        stableSince = -1;
        caughtUp = false;
        voting = 0;
    }

    void learn(Heartbeat ofTheEvicted) {
        caughtUp = ofTheEvicted.caughtUp;
        voting = ofTheEvicted.voting;
    }

    /** Asked with every heartbeat while a region is out, which was last heard at a time. */
    boolean isDue(long heardAt) {
        long now = self.world().now();
        if (now - heardAt >= 3 * config.heartbeat || !self.membership().confirmed()) {
            stableSince = -1;
            return false;
        }
        long leaderless = self.layout().known.leaderless(self.region);
        if (stableSince < 0 || leaderless == 0) {
            allLedAt = now;
        }
        if (stableSince < 0) {
            stableSince = now;
        }
        boolean needed = (leaderless & ~voting) == 0
                && now - allLedAt >= Math.max(config.stableTime, config.detect + config.electionMax);
        return needed || caughtUp && now - stableSince >= config.stableTime;
    }
}
