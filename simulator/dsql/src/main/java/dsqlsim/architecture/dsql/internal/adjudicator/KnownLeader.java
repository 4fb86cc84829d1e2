package dsqlsim.architecture.dsql.internal.adjudicator;

/** The newest leader that an adjudicator has heard of. It can be the adjudicator itself, and it may no longer lead. */
final class KnownLeader {
    private final Adjudicator self;

    private Adjudicator node;
    private long epoch = 1;

    /** The end of the lease that the leader last announced. */
    private long leaseEnd;

    /** The time since which this adjudicator has waited for a keepalive. */
    private long heardAt;

    KnownLeader(Adjudicator self) {
        this.self = self;
    }

    void onKeepAlive(Adjudicator leader, long leaderEpoch, long lease) {
        node = leader;
        epoch = leaderEpoch;
        leaseEnd = lease;
        restartSilence();
    }

    /** Records that this adjudicator leads an epoch. */
    void onLeading(long ownEpoch) {
        node = self;
        epoch = Math.max(epoch, ownEpoch);
    }

    void restartSilence() {
        heardAt = self.world().now();
    }

    Adjudicator node() {
        return node;
    }

    long epoch() {
        return epoch;
    }

    int region() {
        return node.region;
    }

    long leaseEnd() {
        return leaseEnd;
    }

    long heardAt() {
        return heardAt;
    }

    /** Returns true if the leader has been silent for the longest election timeout. */
    boolean isMissed() {
        return self.world().now() - heardAt > self.config().electionMax;
    }

    /** Returns the number of standbys of this adjudicator's region that come between the leader and this adjudicator. */
    int standbysBefore() {
        Adjudicator[] all = self.layout().adjudicators[self.shard];
        int at = 0;
        while (all[at] != self) {
            at++;
        }
        int count = 0;
        for (int i = 1; i < all.length; i++) {
            Adjudicator before = all[(at - i + all.length) % all.length];
            if (before == node) {
                break;
            }
            if (before.region == self.region) {
                count++;
            }
        }
        return count;
    }
}
