package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.ElectionMessages.Detour;
import dsqlsim.architecture.dsql.JournalMessages.Append;
import dsqlsim.architecture.dsql.JournalMessages.KeepAliveDone;
import dsqlsim.world.World;
import java.util.Arrays;

/** A leader's knowledge of its journal's replicas, by member, and the answers of quorums of them. */
final class Followers {
    private final Adjudicator self;
    private final World world;
    private final Config config;
    private final Journal[] members;

    /** Whether it has taken the leader's log over, and holds it still. */
    final boolean[] adopted;

    /** The number of the loss after which it learns, once it has been handed the log; else 0. */
    final int[] learning;

    /** When the leader heard of that loss: only what others answer to later questions is surely said after it. */
    private final long[] heardOfLossAt;

    /** How far it has the log on disk. */
    final long[] acknowledged;

    /** Up to when it lets the leader promise. */
    final long[] granted;

    private final long[] answeredAt;
    /** The same as one who may vote, and not as a learner. */
    private final long[] reachedAt;
    /** When a detour first reached it after that. */
    private final long[] detourSince;
    /** And when last. */
    private final long[] detourAt;
    /** When the keep-alive was sent that was answered last. */
    final long[] answeredTo;
    /** The same of those that it answered as one who counts. */
    private final long[] confirmedAt;

    final long[] adoptSentAt;
    final long[] lastSeen;
    /** The membership epoch that it knew when it answered last. */
    private final long[] knows;

    /** The membership epoch under which all who count followed this leader at one time; -1 before. */
    private long followedTogether = -1;

    private final long[] scratch;

    /** {@code answerIn}: how long its election took, and so the first answers may take. */
    Followers(Adjudicator self, Journal[] members, long answerIn) {
        this.self = self;
        this.world = self.world();
        this.config = self.config();
        this.members = members;
        int n = members.length;
        adopted = new boolean[n];
        learning = new int[n];
        heardOfLossAt = new long[n];
        acknowledged = new long[n];
        granted = new long[n];
        answeredAt = new long[n];
        reachedAt = new long[n];
        detourSince = new long[n];
        detourAt = new long[n];
        answeredTo = new long[n];
        confirmedAt = new long[n];
        adoptSentAt = new long[n];
        lastSeen = new long[n];
        knows = new long[n];
        scratch = new long[n];
        Arrays.fill(answeredAt, world.now() + answerIn);
        Arrays.fill(reachedAt, world.now() + answerIn);
        Arrays.fill(answeredTo, Long.MIN_VALUE / 2);
        Arrays.fill(adoptSentAt, Long.MIN_VALUE / 2);
    }

    /** What a quorum of those that adopted the log has reached, of acknowledgements or grants; 0 without one. */
    long heldByQuorum(long[] values) {
        int count = 0;
        for (int i = 0; i < members.length; i++) {
            if (adopted[i] && self.counts(i)) {
                scratch[count++] = values[i];
            }
        }
        return JournalFeed.kthLargest(scratch, count, config.quorum, 0);
    }

    /** How many members that adopted the log have it on disk up to a sequence number. */
    int holding(long sequence) {
        int count = 0;
        for (Journal each : members) {
            boolean holds = adopted[each.member] && acknowledged[each.member] >= sequence;
            count += holds && (self.membership().counts(each.region) || !config.eviction) ? 1 : 0;
        }
        return count;
    }

    /** How many members grant the leader a lease up to a time. */
    int granting(long until) {
        int count = 0;
        for (Journal each : members) {
            count += adopted[each.member] && granted[each.member] >= until ? 1 : 0;
        }
        return count;
    }

    int adoptions() {
        int count = 0;
        for (int i = 0; i < members.length; i++) {
            if (adopted[i] && self.counts(i)) {
                count++;
            }
        }
        return count;
    }

    /** A replica says after which loss it learns. */
    void learns(int member, int loss) {
        if (learning[member] != loss) {
            learning[member] = loss;
            heardOfLossAt[member] = world.now();
        }
    }

    /** Whether a replica has answered, since a time, what it was asked since. */
    boolean hears(Journal member, long since) {
        return answeredTo[member.member] >= since;
    }

    /** A new term begins: nobody follows it yet. */
    void beginAnew(long answerIn) {
        for (int i = 0; i < answeredAt.length; i++) {
            answeredAt[i] = Math.max(answeredAt[i], world.now() + answerIn);
        }
        Arrays.fill(adopted, false);
        Arrays.fill(acknowledged, 0);
        followedTogether = -1;
    }

    /** A replica that follows this leader answers a keep-alive, and says which membership it knows. */
    void answered(KeepAliveDone m) {
        answeredAt[m.member] = world.now();
        if (!m.learner) {
            reachedAt[m.member] = world.now();
            confirmedAt[m.member] = Math.max(confirmedAt[m.member], m.sentAt);
        }
        answeredTo[m.member] = Math.max(answeredTo[m.member], m.sentAt);
        knows[m.member] = m.membershipEpoch;
        if (followedTogether != self.membership().epoch() && followTogether()) {
            boolean all = self.layout().evidence.followTogether(self.shard, m.epoch, self.membership());
            self.rule(all, "followed-by-all-who-count");
            followedTogether = self.membership().epoch();
        }
    }

    private boolean followTogether() {
        for (int i = 0; i < members.length; i++) {
            if (self.counts(i) && (!adopted[i] || knows[i] < self.membership().epoch())) {
                return false;
            }
        }
        return true;
    }

    /**
     * How many must answer so that the others are no quorum, and nobody else can have been elected or have committed without one of these. With
     * a region voted out that holds once all who are left have followed this leader: before, one of them may have sided with the region.
     */
    private int enough() {
        boolean settled = self.membership().evicted() < 0
                || followedTogether == self.membership().epoch();
        return settled ? self.layout().inEveryQuorum(self.membership()) : config.quorum;
    }

    /** Whether enough others have answered under this epoch since one member lost its grants, and was handed the log. */
    boolean confirmedWithout(int member) {
        int all = 0;
        int counting = 0;
        for (int i = 0; i < members.length; i++) {
            if (i != member && adopted[i] && confirmedAt[i] > heardOfLossAt[member]) {
                all++;
                counting += self.counts(i) ? 1 : 0;
            }
        }
        // With one that was voted out they are in every quorum of every membership.
        return counting >= enough() || all > members.length - config.quorum;
    }

    /** When enough of them have answered last. */
    long enoughAnsweredAt() {
        return answeredBy(enough());
    }

    private long answeredBy(int many) {
        int count = 0;
        for (int i = 0; i < members.length; i++) {
            if (self.counts(i)) {
                scratch[count++] = answeredAt[i];
            }
        }
        return JournalFeed.kthLargest(scratch, count, many, Long.MIN_VALUE / 2);
    }

    /** A replica answers as one who may vote. */
    void heard(int member) {
        answeredAt[member] = world.now();
        reachedAt[member] = world.now();
    }

    /** How many more voters would have to answer for a quorum. */
    private int missing() {
        int missing = config.quorum;
        for (int i = 0; i < members.length; i++) {
            missing -= self.counts(i) && !isAway(i) ? 1 : 0;
        }
        return missing;
    }

    private boolean isAway(int member) {
        return isLongAgo(reachedAt[member]);
    }

    private boolean isLongAgo(long time) {
        return (world.now() - time) / 2 > config.electionMax;
    }

    /** Whether a quorum answers, or will be one when its learners have been taught. */
    boolean quorumAnswers() {
        return !isLongAgo(answeredBy(config.quorum));
    }

    /**
     * Those who answer may be too few to commit, and enough to keep all others from leading. The leader must stay if it is the only one who can teach a
     * learner, and make way if a standby has a way to the voters that are missing: it finds out by asking through each.
     */
    void tryDetours() {
        if (missing() <= 0 || missing() == config.quorum) {
            return;
        }
        Journal near = null;
        for (Journal each : members) {
            near = self.counts(each.member) && !isAway(each.member) ? each : near;
        }
        for (Journal replica : members) {
            for (Adjudicator standby : self.layout().adjudicators[self.shard]) {
                if (standby != self
                        && self.counts(standby.journal.member)
                        && self.counts(replica.member)
                        && isAway(replica.member)) {
                    DsqlNode[] route = {near, standby, replica, standby, near, self};
                    self.send(near, new Detour(route, 0, world.now()));
                }
            }
        }
    }

    /** A standby has a way to a voter. One that has just come back is given time to answer directly. */
    void onDetour(int member) {
        detourAt[member] = world.now();
        if (detourSince[member] <= reachedAt[member]) {
            detourSince[member] = world.now();
        }
        int reached = 0;
        for (int i = 0; i < members.length; i++) {
            reached += detourSince[i] > reachedAt[i] && isLongAgo(detourSince[i]) && !isLongAgo(detourAt[i]) ? 1 : 0;
        }
        if (missing() > 0 && reached >= missing()) {
            self.stepDown("a standby has a way to a quorum");
        }
    }

    boolean loweredTo(long limit) {
        int count = 0;
        for (int i = 0; i < members.length; i++) {
            if (self.counts(i) && granted[i] <= limit) {
                count++;
            }
        }
        return count >= config.quorum;
    }

    /** The nearest replica of another place, that has answered lately; null when there is none, and the leader replicates by itself. */
    Journal head(boolean answering) {
        Journal head = null;
        for (Journal each : members) {
            if (elsewhere(each)
                    && self.counts(each.member)
                    && (!answering || answers(each))
                    && (head == null || world.nominalDelay(self, each) < world.nominalDelay(self, head))) {
                head = each;
            }
        }
        return head;
    }

    private boolean answers(Journal member) {
        long within = config.electionMin + 2 * world.nominalDelay(self, member);
        return adopted[member.member] && world.now() - answeredAt[member.member] < within;
    }

    private boolean elsewhere(Journal member) {
        return config.multiRegion ? member.region != self.region : member.zone != self.zone;
    }

    /** The append-to-quorum time without jitter: to the nearest replicas that make a quorum, and their disks. */
    long nominalQuorum() {
        Journal head = config.remoteHead ? head(false) : null;
        long[] times = new long[members.length];
        for (int i = 0; i < members.length; i++) {
            long way = head == null || head == members[i]
                    ? world.nominalDelay(self, members[i])
                    : world.nominalDelay(self, head) + world.nominalDelay(head, members[i]);
            times[i] = -2 * way - config.persist.median();
        }
        return -JournalFeed.kthLargest(times, times.length, config.quorum, 0);
    }

    long farthestRoundTrip() {
        long farthest = 0;
        for (Journal each : members) {
            farthest = Math.max(farthest, 2 * world.nominalDelay(self, each));
        }
        return farthest;
    }

    /** Sends an entry to every replica, or to the journal's head that does. */
    void replicate(Leader leader, Entry entry) {
        Journal head = config.remoteHead ? head(true) : null;
        if (head != null) {
            world.send(self, head, Append.of(self, leader.epoch(), leader.durable(), entry, null, head));
            return;
        }
        for (Journal each : members) {
            if (reaches(each)) {
                world.send(self, each, Append.of(self, leader.epoch(), leader.durable(), entry, null, null));
            }
        }
    }

    /** Sends a replica what it lacks after a sequence number. */
    void resend(Leader leader, Journal member, long after) {
        long from = Math.max(after + 1, leader.log().first());
        if (from <= leader.log().last() && !silent(member)) {
            world.send(
                    self,
                    member,
                    Append.of(
                            self,
                            leader.epoch(),
                            leader.durable(),
                            null,
                            leader.log().slice(from, leader.log().last()),
                            null));
        }
    }

    /** Whether a replica holds this leader's log, and may be spoken to. */
    boolean reaches(Journal member) {
        return adopted[member.member] && !silent(member);
    }

    boolean silent(Journal member) {
        return self.membership().silentTowards(member.region) && config.eviction;
    }

    void audit(long epoch) {
        for (int i = 0; i < members.length; i++) {
            self.atLeast(Math.max(0, answeredTo[i]), confirmedAt[i], "dates-answers-by-their-questions");
        }
        boolean few = enough() < Math.min(config.quorum, members.length - config.quorum + 1);
        self.rule(
                !few || self.layout().evidence.followTogether(self.shard, epoch, self.membership()),
                "followed-by-all-who-count");
    }
}
