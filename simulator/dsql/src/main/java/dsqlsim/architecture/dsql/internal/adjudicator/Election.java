package dsqlsim.architecture.dsql.internal.adjudicator;

import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.Candidacy;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.Grant;
import dsqlsim.architecture.dsql.internal.cluster.Config;
import dsqlsim.architecture.dsql.internal.cluster.Kinds;
import dsqlsim.architecture.dsql.internal.cluster.LocalKnowledge;
import dsqlsim.architecture.dsql.internal.journal.Journal;
import dsqlsim.architecture.dsql.internal.journal.Log;
import dsqlsim.architecture.dsql.internal.journal.LossCounts;
import dsqlsim.event.EventTypes;
import dsqlsim.kernel.Randomness;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.world.Timer;

/**
 * Elects a standby that has not heard its leader for a timeout. After a {@link PreVote}, it asks its own replica for the next epoch, and then
 * the others. With a quorum of grants, it adopts the newest log among them. If its own replica lost its disk, it asks only the others.
 */
public final class Election {
    /** So often a standby stands again at the usual intervals; then each is twice the last, up to 8 times the usual. */
    private static final int VAIN_AT_ONCE = 4;

    private static final int PATIENCE_MAX = 3;

    private final Adjudicator self;
    private final Config config;
    private final LocalKnowledge known;
    private final Succession succession;
    private final PreVote preVote;
    private final Timer timer;
    private final LeaderStart leaderStart;

    private long knownEpoch = 1;
    private Adjudicator knownLeader;
    private long knownLease;
    private long heardAt;
    private long hearings;
    private long deadline;
    private long dueAt;

    private long epoch;
    /** The highest epoch that a replica said it had granted. */
    private long refusedFor;

    private boolean standing;
    private long stoodAt;
    /** A leader that a replica refused for a higher epoch: it stands above that until it has won or makes way. */
    private boolean succeedsItself;
    /** Candidacies since it last served, or heard a leader that holds a lease. */
    private int vain;

    /** The epoch that a quorum granted, until it is led; else 0. */
    private long won;

    private long handedOverFrom;
    private boolean[] granted;
    /** By member: how often it had lost its grants when it gave this one. */
    private int[] grantedAfter;

    private LossCounts losses = LossCounts.NONE;
    private Log bestLog;
    private long bestLogEpoch;
    private long newestLogEpoch;
    private long newestLogLast;
    private long highestLease;

    Election(Adjudicator self) {
        this.self = self;
        this.config = self.config();
        this.known = self.layout().known;
        this.succession = new Succession(self);
        this.preVote = new PreVote(self);
        this.timer = Timer.routine(self, Kinds.TIMER, this::onTimer);
        this.leaderStart = new LeaderStart(self, this::onElected);
    }

    /** Starts to listen for a leader that is known from the start. */
    public void begin(Adjudicator first, long lease) {
        knownLeader = first;
        knownLease = lease;
        hearAfresh();
    }

    public long knownEpoch() {
        return knownEpoch;
    }

    public Adjudicator knownLeader() {
        return knownLeader;
    }

    public LossCounts losses() {
        return losses;
    }

    /** A replica says that it has lost its grants so often. */
    void knowLoss(int member, int count) {
        losses = losses.with(member, count);
    }

    void knowOwn(long own) {
        knownEpoch = Math.max(knownEpoch, own);
        knownLeader = self;
    }

    /** Listens anew, as after a restart. */
    void hearAfresh() {
        heardAt = self.world().now();
        if (config.electOnLease) {
            long phase = Randomness.below(self.drawBits(11, 0), Math.max(1, config.pollInterval));
            timer.set(phase);
        } else {
            postpone();
            listen();
        }
    }

    void heard(Adjudicator leader, long leaderEpoch, long lease) {
        if (leaderEpoch < knownEpoch) {
            return;
        }
        if (leaderEpoch != preVote.replacedEpoch()) {
            preVote.close();
        }
        knownEpoch = leaderEpoch;
        knownLeader = leader;
        knownLease = lease;
        heardAt = self.world().now();
        if (lease > 0) {
            vain = 0;
        }
        if (standing && leaderEpoch >= epoch) {
            abandon();
            self.become("heard from a leader");
        }
        if (!config.electOnLease) {
            postpone();
        }
    }

    /** Draws a new timeout from now; longer after candidacies in vain, as of one whom a cut keeps from a leader that all others hear. */
    void postpone() {
        long bits = self.drawBits(12, hearings++);
        long timeout = config.electionMin + Randomness.below(bits, config.electionMax - config.electionMin + 1);
        int patience = Math.min(PATIENCE_MAX, Math.max(0, vain - VAIN_AT_ONCE));
        deadline = self.world().now() + (timeout << patience);
        if (deadline < dueAt && timer.pending() && !config.electOnLease) {
            listen();
        }
    }

    /** The alarm may ring before the deadline, and is then set anew, but never after it. */
    private void listen() {
        dueAt = deadline;
        timer.set(deadline - self.world().now());
    }

    /** How long ago it stood: when it has just been elected, for how long it waited for a quorum. */
    long took() {
        return underWay() ? self.world().now() - stoodAt : 0;
    }

    /** Whether it stands or has won, and does not lead under that epoch yet. */
    boolean underWay() {
        return standing || won > 0;
    }

    /** Returns true if the known leader has been silent for the longest election timeout. */
    boolean missesLeader() {
        return self.world().now() - heardAt > config.electionMax;
    }

    /** Returns true while a leader that a replica has refused tries to win a higher epoch. */
    boolean renews() {
        return succeedsItself;
    }

    /** A candidate has this standby's replica on its side, and gets a timeout in which to win. */
    void onOwnReplicaGranted() {
        if (!succeedsItself) {
            preVote.close();
        }
        postpone();
    }

    void abandon() {
        preVote.close();
        standing = false;
        succeedsItself = false;
        won = 0;
        leaderStart.cancel();
    }

    /** The grants of its own replica are void: one that is still on its way must not count for a later candidacy. */
    void withdraw() {
        refusedFor = Math.max(refusedFor, epoch);
        abandon();
    }

    /** Grants of a region that was voted out are void, also when it is back: what was won with them is not won. */
    void recount() {
        if (!underWay()) {
            return;
        }
        for (int i = 0; i < granted.length; i++) {
            granted[i] &= self.counts(i);
        }
        if (!self.counts(self.journal.member)) {
            abandon();
            self.become("its region was evicted");
        } else if (won > 0 && grants() < config.quorum) {
            abandon();
            self.become("its voters were evicted");
        }
    }

    /** The leader's region was voted out: whoever waited for it stands soon, one a little after the other. */
    void onMembership() {
        succession.onMembership();
        if (self.membership().evicted() >= 0
                && knownLeader.region == self.membership().evicted()) {
            long stagger = Randomness.below(
                    self.drawBits(14, self.membership().epoch()), Math.max(1, config.electionMax - config.electionMin));
            deadline =
                    Math.max(self.world().now(), Math.min(deadline, self.world().now() + stagger));
            listen();
        }
    }

    private void onTimer() {
        if (self.leader() != null) {
            if (succeedsItself && won == 0) {
                if (self.world().now() >= deadline) {
                    standAgain();
                } else {
                    listen();
                }
            }
            return;
        }
        if (won > 0) {
            postpone(); // It takes over: to stand again would give up what was won.
            listen();
            return;
        }
        if (config.electOnLease) {
            poll();
            return;
        }
        long now = self.world().now();
        if (now >= deadline) {
            if (mayStand()) {
                campaign(0);
            }
            postpone();
        }
        listen();
    }

    /**
     * Looks whether the lease is over. The standbys take turns, lest they split the votes: each gives those before it one more interval, and
     * whom its own replica voted for a timeout.
     */
    private void poll() {
        long turn = config.pollInterval > 0 ? config.pollInterval : config.electionMin;
        long over = Math.max(knownLease, known.grantedLease(self)) + turn * standbysBefore();
        boolean answersDue = underWay() && self.world().now() - stoodAt < config.electionMax
                || preVote.wasAskedWithin(config.electionMax);
        boolean patient = self.world().now() < deadline;
        boolean due = self.clock.earliest() > over && !answersDue && !patient;
        if (due && mayStand()) {
            campaign(0);
            if (vain > VAIN_AT_ONCE) {
                postpone();
            }
        }
        long next = due || answersDue || patient ? turn : self.clock.untilEarliestExceeds(over);
        timer.set(config.pollInterval > 0 ? config.pollInterval : next);
    }

    /** How many standbys of this region come between the leader and this one. */
    private int standbysBefore() {
        Adjudicator[] all = self.layout().adjudicators[self.shard];
        int at = 0;
        while (all[at] != self) {
            at++;
        }
        int count = 0;
        for (int i = 1; i < all.length; i++) {
            Adjudicator before = all[(at - i + all.length) % all.length];
            if (before == knownLeader) {
                return count;
            }
            count += before.region == self.region ? 1 : 0;
        }
        return count;
    }

    /**
     * Standbys of other regions wait until the leader's region is evicted, or for much longer. Who has no usable clock can't lead, and
     * must not keep others from it.
     */
    private boolean mayStand() {
        if (!self.membership().counts(self.region) && config.eviction || !self.clock.usable()) {
            return false;
        }
        return knownLeader.region == self.region || succession.mayTakeOver(knownLeader.region, heardAt);
    }

    /** The leader of an epoch asks it to take over; the word may come twice, or when its region has been voted out again. */
    void onHandOver(long from) {
        if (self.leader() == null && from >= knownEpoch && self.counts(self.journal.member)) {
            vain++;
            stand(from);
        }
    }

    /** Starts an election against the known leader, which is drained and has not transferred its shard. */
    void replaceLeader() {
        if (self.counts(self.journal.member) && self.clock.usable()) {
            campaign(knownEpoch);
        }
    }

    private void campaign(long replacedEpoch) {
        succession.onCampaign();
        vain++;
        if (config.preVote) {
            preVote.ask(replacedEpoch);
        } else {
            stand(replacedEpoch);
        }
    }

    void onPreVote(int member, long askedAt, boolean agrees) {
        if (!preVote.onAnswer(member, askedAt, agrees) || won > 0) {
            return;
        }
        self.atLeast(preVote.agreements(), config.quorum, "stands-after-a-quorum-agreed");
        boolean leads = self.leader() != null;
        long replaced = preVote.replacedEpoch();
        boolean wanted = leads ? succeedsItself : replaced > 0 ? self.counts(self.journal.member) : mayStand();
        if (wanted) {
            deadline +=
                    Math.min(self.world().now() - askedAt, config.electionMax); // The candidacy gets a whole timeout.
            stand(replaced);
            succeedsItself = leads;
        }
    }

    /** Stands for the next epoch; {@code from} is the epoch of a leader that hands over, or 0. */
    private void stand(long from) {
        abandon();
        epoch = Math.max(Math.max(knownEpoch, refusedFor), known.grantedEpoch(self)) + 1;
        standing = true;
        stoodAt = self.world().now();
        self.rule(epoch > knownEpoch && epoch > known.grantedEpoch(self), "stands-for-a-new-epoch");
        boolean takesOver = from == 0 && self.leader() == null;
        self.rule(!takesOver || succession.hasWaited(knownLeader.region, heardAt), "successor-region-stands-first");
        handedOverFrom = from;
        newestLogEpoch = -1;
        granted = new boolean[self.members().length];
        grantedAfter = new int[granted.length];
        bestLog = null;
        bestLogEpoch = -1;
        highestLease = 0;
        self.world()
                .observer()
                .happened(
                        EventTypes.CANDIDACY,
                        self.id,
                        self.shard,
                        epoch,
                        self.world().now());
        if (known.learns(self)) {
            askOthers(); // It can't grant: else nobody of this region would stand until somebody leads again.
        } else {
            ask(self.journal);
        }
        self.become(self.leader() != null ? "was refused" : from > 0 ? "was asked to lead" : "election timeout");
    }

    /** A leader that was refused for a higher epoch stands at once above it. */
    void standAbove(long grantedEpoch) {
        if (grantedEpoch > epoch && !(succeedsItself && grantedEpoch <= refusedFor && !underWay())) {
            refusedFor = Math.max(refusedFor, grantedEpoch);
            standAgain();
        }
    }

    private void standAgain() {
        campaign(0);
        succeedsItself = true;
        postpone();
        listen();
    }

    private void ask(Journal replica) {
        self.world().send(self, replica, new Candidacy(self, epoch, handedOverFrom));
    }

    private void askOthers() {
        for (Journal each : self.members()) {
            if (each != self.journal && self.counts(each.member)) {
                ask(each);
            }
        }
    }

    void onRefusal(long grantedEpoch, boolean leaderAlive) {
        if (!leaderAlive) {
            refusedFor = Math.max(refusedFor, grantedEpoch);
        }
        if (!leaderAlive && grantedEpoch > epoch) {
            standing = false;
            self.become("a replica has granted a higher epoch");
        }
    }

    void onGrant(Grant m) {
        if (!standing || m.epoch != epoch || granted[m.member]) {
            return;
        }
        granted[m.member] = true;
        grantedAfter[m.member] = m.losses.of(m.member);
        losses = losses.with(m.losses);
        dropVoidGrants();
        self.rule(m.epoch == epoch, "counts-grants-of-its-candidacy");
        newestLogLast = m.logEpoch > newestLogEpoch ? -1 : newestLogLast;
        newestLogEpoch = Math.max(newestLogEpoch, m.logEpoch);
        newestLogLast = m.logEpoch == newestLogEpoch ? Math.max(newestLogLast, m.log.last()) : newestLogLast;
        boolean longer = bestLog == null || m.log.last() > bestLog.last();
        boolean newer = m.logEpoch > bestLogEpoch || m.logEpoch == bestLogEpoch && longer;
        if (config.bug(PlantedBug.ADOPTS_THE_LONGEST_LOG) ? longer : newer) {
            bestLogEpoch = m.logEpoch;
            bestLog = m.log;
        }
        highestLease = Math.max(highestLease, m.lease);
        if (self.members()[m.member] == self.journal) {
            askOthers();
        }
        if (grants() >= config.quorum) {
            standing = false;
            self.atLeast(bestLogEpoch, newestLogEpoch, "adopts-the-log-of-the-newest-epoch");
            self.atLeast(bestLog.last(), newestLogLast, "adopts-the-longest-log-of-an-epoch");
            self.rule(self.layout().evidence.fence(self.shard, granted, epoch), "wins-with-grants-that-fence");
            preVote.close();
            won = epoch;
            long startNanos = config.electionTime.sample(self.drawBits(13, epoch));
            leaderStart.begin(epoch, startNanos);
            if (handedOverFrom == 0 && self.leader() == null) {
                succession.logWaits(knownLeader.region, heardAt, startNanos, highestLease);
            }
        }
    }

    private void dropVoidGrants() {
        for (int i = 0; i < granted.length && !config.bug(PlantedBug.COUNTS_VOID_GRANTS); i++) {
            granted[i] &= grantedAfter[i] >= losses.of(i);
        }
    }

    private int grants() {
        int count = 0;
        for (int i = 0; i < granted.length; i++) {
            if (granted[i] && self.counts(i)) {
                count++;
            }
        }
        return count;
    }

    /** Counted anew, for the rule that a quorum of members granted what it won. */
    private int grantsOfMembers() {
        int count = 0;
        for (Journal each : self.members()) {
            boolean member = self.membership().counts(each.region) || !config.eviction;
            count += granted[each.member] && member ? 1 : 0;
        }
        return count;
    }

    /** It leads, and serves: what it stood for was not in vain. */
    void succeeded() {
        vain = 0;
    }

    private void onElected() {
        long grantedEpoch = won; // A refusal may have raised the epoch to stand above since.
        succeedsItself = false;
        if (grantedEpoch > knownEpoch) {
            self.atLeast(grantsOfMembers(), config.quorum, "wins-with-a-quorum");
            self.rule(
                    !granted[self.journal.member] || self.layout().evidence.standsBy(self.journal),
                    "wins-with-grants-that-stand");
            self.rule(
                    highestLease >= known.grantedLease(self) || known.grantedEpoch(self) != grantedEpoch,
                    "starts-above-every-lease-granted");
            if (granted[self.journal.member]) {
                known.won(self, grantedEpoch);
            }
            long now = self.world().now();
            self.world().observer().happened(EventTypes.ELECTED, self.id, self.shard, grantedEpoch, now);
            self.elected(grantedEpoch, bestLog, bestLogEpoch, highestLease);
        }
        won = 0;
        bestLog = null;
        self.become("its election ended");
    }

    void audit() {
        self.rule(timer.isSet() || self.leader() != null && !standing, "stands-when-nobody-answers");
        self.rule(won == 0 || leaderStart.underWay(), "leads-what-it-won");
    }
}
