package dsqlsim.dsql.adjudicator;

import dsqlsim.dsql.cluster.Config;
import dsqlsim.dsql.crossbar.JournalFeed;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import java.util.List;

/**
 * The lead of a leader's closed timestamps and commit timestamps over its clock, so that reads do not wait for them.
 *
 * <p>A start timestamp takes the upper edge of a clock, and a commit timestamp the lower edge. The lead includes both error bounds.
 * Otherwise worse clocks would shorten the conflict window at no cost. This rule is inferred.
 */
public final class ClockLead {
    private final Adjudicator self;
    private final Config config;
    private final LeadEstimate estimate;
    private final long usual;
    /** What the lease leaves for the lead, but for the way to the replicas and back. */
    private long room;

    private final long farthestRoundTrip;

    /** The widest clock error bound of a recent commit's query processor. */
    private long hostBound;

    private long hostBoundExpiresAt;

    ClockLead(Adjudicator self, Followers followers) {
        this.self = self;
        this.config = self.config();
        long nominal = followers.nominalQuorum();
        this.estimate = new LeadEstimate(nominal);
        this.usual = config.autoLead ? nominal + config.leadMargin : config.lead;
        this.farthestRoundTrip = followers.farthestRoundTrip();
    }

    /** Sets the usual length of a reservation, which must also fit into the lease. */
    void leaveRoomFor(long usualPromise) {
        room = room(usualPromise);
    }

    private long room(long usualPromise) {
        if (config.lease == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        long promise = config.autoPromiseTimeout ? usualPromise : Math.min(config.promiseTimeout, config.lease / 2);
        return config.lease - config.leaseRenewal - promise - 2 * Math.min(self.clock.bound(), config.coveredBound);
    }

    /** Whether the lease covers grants that are asked for so far apart, in nanoseconds, when nothing is wrong. */
    boolean outlasts(long apart) {
        return room == Long.MAX_VALUE
                || apart - config.leaseRenewal <= room - farthestRoundTrip - usual - uncertainty();
    }

    /** Something took so long from being sent to being held by a quorum. */
    void sample(long nanos) {
        estimate.sample(nanos, self.world().now());
    }

    /** By how much leases are longer, since the way to a quorum and back takes so much longer than usual; in nanoseconds. */
    long longerLease() {
        long slower = Math.max(0, estimate.nanos(self.world().now()) - usual);
        return Math.min(slower, config.longestLease - config.lease);
    }

    /** Notes the clock error bound of a commit's query processor. Returns false if a fixed lead or the lease leaves it uncovered. */
    boolean onCommit(long bound) {
        long now = self.world().now();
        if (bound >= hostBound || now >= hostBoundExpiresAt) {
            hostBound = bound;
            hostBoundExpiresAt = now + LeadEstimate.SPAN;
        }
        boolean covered = uncertainty() == 0 || (config.autoLead && nanos() == needed());
        self.layout().leadCoverage.count(covered);
        return covered;
    }

    /** Returns the lead in nanoseconds. */
    long nanos() {
        if (!config.autoLead) {
            return config.lead;
        }
        if (room == Long.MAX_VALUE) {
            return needed();
        }
        // A slow way to the replicas takes its share of each grant, too: a lead that the lease never reaches stops all
        // commits.
        long measured = estimate.nanos(self.world().now());
        long cap = Math.max(0, room + longerLease() - Math.max(farthestRoundTrip, measured));
        return Math.min(cap, needed());
    }

    private long needed() {
        return estimate.nanos(self.world().now()) + config.leadMargin + uncertainty();
    }

    /** Returns the clock error that the margin does not cover. Readers do not report their bounds, so the leader's is the minimum. */
    private long uncertainty() {
        long own = Math.max(0, self.clock.bound() - config.coveredBound);
        long host = self.world().now() < hostBoundExpiresAt ? hostBound - config.coveredBound : 0;
        return own + Math.max(own, host);
    }

    /** Counts the commits of all leaders whose lead did not cover the clock error. */
    public static final class LeadCoverage {
        /** A smaller share of the commits hardly changes an abort rate. */
        private static final double NOTABLE_SHARE = 0.01;

        private long commits;
        private long uncovered;

        void count(boolean covered) {
            commits++;
            if (!covered) {
                uncovered++;
            }
        }

        public List<Doubt> doubts(Config config) {
            if (uncovered <= NOTABLE_SHARE * commits) {
                return List.of();
            }
            return List.of(Doubt.of(
                            WarningKind.UNCOVERED_CLOCK_ERROR,
                            "the abort rate and the commit latency can be too low: "
                                    + "the lead of commit timestamps did not cover the clock error bound",
                            config.autoLead ? "increase adjudicator.lease" : "set 'adjudicator.lead: auto'")
                    .about(MetricKind.ABORTS, MetricKind.LATENCY));
        }
    }

    /**
     * A leader's own measure of its append-to-quorum time: the 99th percentile of the last second. It sets how far promises and commit
     * timestamps lead the clock (facts 2.19).
     */
    static final class LeadEstimate {
        private static final int KEPT = 1024;
        private static final long SPAN = 1_000_000_000L;
        private static final long REFRESH = 100_000_000L;

        private final long[] times = new long[KEPT];
        private final long[] values = new long[KEPT];
        private final long[] scratch = new long[KEPT];
        private int next;
        private int count;
        private long estimate;
        /** In which tenth of a second it was estimated last. */
        private long refreshedIn = -1;

        /** {@code nominal} is what is taken without any sample, in nanoseconds. */
        LeadEstimate(long nominal) {
            estimate = nominal;
        }

        void sample(long value, long now) {
            times[next] = now;
            values[next] = value;
            next = (next + 1) & (KEPT - 1);
            count = Math.min(count + 1, KEPT);
        }

        /** The estimate in nanoseconds, at most 100 ms old. */
        long nanos(long now) {
            if (now / REFRESH != refreshedIn) {
                refresh(now);
            }
            return estimate;
        }

        private void refresh(long now) {
            refreshedIn = now / REFRESH;
            int n = 0;
            for (int i = 0; i < count; i++) {
                int at = (next - 1 - i) & (KEPT - 1);
                if (now - times[at] > SPAN) {
                    break;
                }
                scratch[n++] = values[at];
            }
            if (n > 0) {
                estimate = JournalFeed.kthLargest(scratch, n, n - n * 99 / 100, 0);
            }
        }
    }
}
