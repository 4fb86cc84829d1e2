package dsqlsim.dsql.adjudicator;

import dsqlsim.dsql.cluster.Config;
import dsqlsim.dsql.cluster.Kinds;
import dsqlsim.random.Randomness;
import dsqlsim.world.Timer;

/**
 * The randomized election timeout and its backoff. Each keepalive moves the deadline without rescheduling the timer. The timer can
 * therefore fire before the deadline, and its owner then calls {@link #schedule}.
 */
final class ElectionTimer {
    /** After this many campaigns without success, each further campaign doubles the timeout. */
    private static final int CAMPAIGNS_BEFORE_BACKOFF = 4;

    private static final int MAX_DOUBLINGS = 3;

    private final Adjudicator self;
    private final Config config;
    private final Timer timer;

    private long deadline;

    /** The deadline for which the timer was last scheduled. */
    private long scheduledAt;

    /** Identifies the next random timeout. Each incarnation has its own range. */
    private long samples;

    /** Campaigns since this node last served, or heard a leader that holds a lease. */
    private int campaigns;

    ElectionTimer(Adjudicator self, Runnable onTimer) {
        this.self = self;
        this.config = self.config();
        this.samples = (long) self.incarnation() << 32;
        this.timer = Timer.routine(self, Kinds.TIMER, onTimer);
    }

    /** Starts the first timeout. If elections wait for the lease instead, starts to poll at a random phase. */
    void start() {
        if (config.electOnLease) {
            timer.set(Randomness.below(self.drawBits(11, 0), Math.max(1, config.pollInterval)));
        } else {
            resetDeadline();
            schedule();
        }
    }

    /** Moves the deadline to one random timeout from now. After a campaign, a narrow range of timeouts is extended downwards. */
    void resetDeadline() {
        long bits = self.drawBits(12, samples++);
        long shortest = campaigns == 0 ? config.electionMin : config.electionMax - config.retrySpreadNanos;
        self.rule(
                campaigns == 0 || config.electionMax - shortest >= config.retrySpreadNanos, "retries-at-a-random-time");
        long timeout = shortest + Randomness.below(bits, config.electionMax - shortest + 1);
        int doublings = Math.min(MAX_DOUBLINGS, Math.max(0, campaigns - CAMPAIGNS_BEFORE_BACKOFF));
        deadline = self.world().now() + (timeout << doublings);
        if (deadline < scheduledAt && timer.pending() && !config.electOnLease) {
            schedule();
        }
    }

    void extendDeadline(long nanos) {
        deadline += nanos;
    }

    /** Limits the remaining timeout to a random stagger, so that the standbys react to an eviction one after the other. */
    void expireSoon(long membershipEpoch) {
        long now = self.world().now();
        long stagger = Randomness.below(self.drawBits(14, membershipEpoch), config.retrySpreadNanos);
        deadline = Math.max(now, Math.min(deadline, now + stagger));
        schedule();
    }

    /** Sets the timer to the deadline. */
    void schedule() {
        scheduledAt = deadline;
        timer.set(deadline - self.world().now());
    }

    /** Sets the timer to the next poll of the lease. A configured poll interval overrides the delay. */
    void schedulePoll(long delayNanos) {
        timer.set(config.pollInterval > 0 ? config.pollInterval : delayNanos);
    }

    boolean hasExpired() {
        return self.world().now() >= deadline;
    }

    boolean isSet() {
        return timer.isSet();
    }

    void countCampaign() {
        campaigns++;
    }

    boolean backsOff() {
        return campaigns > CAMPAIGNS_BEFORE_BACKOFF;
    }

    void resetBackoff() {
        campaigns = 0;
    }
}
