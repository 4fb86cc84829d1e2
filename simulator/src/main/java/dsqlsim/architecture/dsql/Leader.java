package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.Acknowledgements.Pending;
import dsqlsim.architecture.dsql.CommitMessages.Certify;
import dsqlsim.architecture.dsql.ElectionMessages.Adopt;
import dsqlsim.architecture.dsql.EntryPage.Entries;
import dsqlsim.architecture.dsql.JournalMessages.KeepAlive;
import dsqlsim.architecture.dsql.JournalMessages.KeepAliveDone;
import dsqlsim.event.EventTypes;
import dsqlsim.kernel.Randomness;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.world.Timer;
import dsqlsim.world.World;
import java.util.Arrays;

/**
 * One term of a shard's leader: replication to the journal's replicas, the lease on what it may promise, promises, and the
 * acknowledgement of what is durable and surely past.
 */
final class Leader {
    private static final long ADOPT_AGAIN = 250_000_000L;

    private final Adjudicator self;
    private final World world;
    private final Config config;
    private final Journal[] members;
    private final Certifier certifier;
    private final ClockLead lead;
    private long epoch;
    private final Log log;
    private final long firstFloor;
    private long floor;
    private boolean serving;
    private boolean served;

    private final Followers followers;
    private final Acknowledgements acknowledgements;
    private final Promising promising;
    private final HandingOver handingOver;
    private long durable;
    private final Lease lease;
    private long highestHeardLease;
    /** Up to when earlier leaders may have promised: whoever takes its log over must know that, too. */
    private final long earlierLease;

    private long adoptions;
    private long highestTauMax;

    /** The highest epoch for which a replica refused this leader. */
    private long fencedBy;

    private final Timer keepAliveTimer;
    private final long keepAliveEvery;

    Leader(Adjudicator self, long epoch, Log log, long floor, long heardLease) {
        this.self = self;
        this.world = self.world();
        this.config = self.config();
        this.members = self.members();
        this.epoch = epoch;
        this.log = log;
        this.floor = floor;
        this.firstFloor = floor;
        this.highestHeardLease = heardLease;
        this.earlierLease = heardLease;
        self.atLeast(floor, log.lastTimestamp(), "first-floor-above-the-log");
        self.atLeast(floor, heardLease, "first-floor-above-earlier-leases");
        self.atLeast(
                floor, self.layout().evidence.promisedBefore(self.shard, epoch), "first-floor-above-every-promise");
        self.rule(log.last() < log.first() || log.at(log.last()).epoch < epoch, "log-of-earlier-epochs");
        followers = new Followers(self, members, self.election.took());
        acknowledgements = new Acknowledgements(self, this);
        promising = new Promising(self, this, followers);
        certifier = new Certifier(self, this);
        lead = new ClockLead(self, followers, new ReservationTime(self).usual());
        lease = new Lease(self, followers);
        handingOver = new HandingOver(self, this, followers);
        keepAliveTimer = Timer.routine(self, Kinds.TIMER, this::keepAlive);
        // Grants are asked for with keep-alives: where those are rarer than the lease allows, renewals set the pace.
        keepAliveEvery = lead.outlasts(config.keepaliveInterval)
                ? config.keepaliveInterval
                : Math.min(config.keepaliveInterval, config.leaseRenewal);
    }

    Certifier certifier() {
        return certifier;
    }

    long epoch() {
        return epoch;
    }

    Log log() {
        return log;
    }

    long floor() {
        return floor;
    }

    void raiseFloor(long to) {
        self.rule(to <= Math.max(lease(), firstFloor), "floor-within-the-lease");
        floor = Math.max(floor, to);
    }

    long lease() {
        return config.leaseOnPromises ? lease.held() : Long.MAX_VALUE;
    }

    long firstFloor() {
        return firstFloor;
    }

    long durable() {
        return durable;
    }

    /** The commit timestamp up to which a quorum holds its log, or held what has been dropped since; or -1. */
    long decidedThrough() {
        return log.holds(durable) ? log.timestamp(durable) : log.droppedThrough();
    }

    boolean serving() {
        return serving;
    }

    /** Whether it decides now: not while it hands over or waits for its next epoch. */
    boolean deciding() {
        return serving && !handingOver.underWay();
    }

    boolean hasQuorum() {
        return serving && followers.quorumAnswers();
    }

    Followers followers() {
        return followers;
    }

    Acknowledgements acknowledgements() {
        return acknowledgements;
    }

    Promising promising() {
        return promising;
    }

    void noteTauMax(long tauMax) {
        highestTauMax = Math.max(highestTauMax, tauMax);
        self.layout().evidence.promised(self.shard, epoch, tauMax);
    }

    /** The highest time of which this leader said anything: that it commits nothing up to there, or something. */
    long spokenFor() {
        return Math.max(Math.max(floor, firstFloor), Math.max(promising.floor(), highestTauMax));
    }

    /** How far promises and commit timestamps lead this leader's clock, in nanoseconds. */
    long lead() {
        return lead.nanos();
    }

    // ---- beginning and end of a term

    /** The journal was founded with this leader: nothing to take over. */
    void foundedWith(long firstLease) {
        Arrays.fill(followers.adopted, true);
        self.election.knowOwn(epoch);
        lease.foundedWith(firstLease, epoch);
        serve();
        keepAliveTimer.set(Randomness.below(self.drawBits(15, epoch), Math.max(1, keepAliveEvery)));
    }

    /** Hands the adopted log to every replica; serves when a quorum has taken it over. */
    void takeOver() {
        self.election.knowOwn(epoch);
        begins();
        certifier.remember(log);
        tellInherited();
        for (Journal each : members) {
            adopt(each);
        }
        keepAliveTimer.set(keepAliveEvery);
        self.tellStandbys(epoch, lease.held());
    }

    /** Goes on under a new epoch, its own without a gap: floor, promises and log stay. */
    void continueUnder(long next) {
        self.atLeast(next, epoch + 1, "epochs-rise");
        epoch = next;
        serving = false;
        self.become("a quorum granted it the next epoch");
        followers.beginAnew(self.election.took());
        self.election.knowOwn(epoch);
        begins();
        tellInherited();
        for (Journal each : members) {
            adopt(each);
        }
        self.tellStandbys(epoch, lease.held());
    }

    private void begins() {
        self.rule(self.layout().evidence.hasAllDecided(self.shard, epoch, log), "leads-with-all-that-was-decided");
        self.layout().evidence.began(self.shard, epoch, log);
    }

    private void tellInherited() {
        for (long sequence = log.first(); sequence <= log.last(); sequence++) {
            Entry entry = log.at(sequence);
            world.observer()
                    .inherited(self.shard, epoch, sequence, entry.timestamp, entry.attempt, entry.rows, world.now());
        }
    }

    private void serveIfFollowed() {
        if (!serving && followers.adoptions() >= config.quorum) {
            serve();
        }
    }

    private void serve() {
        self.atLeast(followers.adoptions(), config.quorum, "serves-with-a-quorum");
        self.atLeast(self.layout().evidence.followers(self.shard, epoch), config.quorum, "serves-who-follow-it");
        self.rule(self.membership().counts(self.region) || !config.eviction, "serves-as-a-member");
        serving = true;
        served = true;
        self.election.succeeded();
        world.observer().leads(self.shard, self.id, epoch, world.now());
        world.observer().happened(EventTypes.LEADER_ELECTED, self.id, self.shard, epoch, world.now());
        self.become("a quorum has taken its log over");
        acknowledgements.begin();
        keepAlive();
        promising.begin();
    }

    void stop() {
        serving = false;
        keepAliveTimer.cancel();
        promising.stop();
        acknowledgements.stop();
        handingOver.stop();
    }

    private void adopt(Journal member) {
        if (self.membership().silentTowards(member.region) && config.eviction) {
            return;
        }
        int confirms = followers.confirmedWithout(member.member) ? followers.learning[member.member] : 0;
        followers.adoptSentAt[member.member] = world.now();
        long leases = Math.max(highestHeardLease, lease.asked());
        self.atLeast(leases, Math.max(earlierLease, lease.asked()), "tells-every-lease");
        world.send(self, member, new Adopt(self, epoch, log.copy(), durable, leases, confirms, adoptions++));
    }

    void onAdopted(int member, long under, long last, long heard) {
        if (under != epoch) {
            return;
        }
        self.rule(under == epoch, "counts-who-follows-its-epoch");
        self.atLeast(heard, earlierLease, "followers-know-earlier-leases");
        self.rule(self.layout().evidence.agrees(members[member], epoch, log, last), "followers-have-its-log");
        followers.heard(member);
        followers.learning[member] = 0;
        boolean again = followers.adopted[member];
        long counted = followers.acknowledged[member]; // An answer that comes late or twice may say less.
        boolean has = again || last >= counted || self.layout().evidence.has(members[member], epoch, counted);
        self.rule(has, "counts-what-it-has-under-this-epoch");
        followers.adopted[member] = true;
        followers.acknowledged[member] = Math.max(followers.acknowledged[member], Math.min(last, log.last()));
        highestHeardLease = Math.max(highestHeardLease, heard);
        if (last < log.last()) {
            followers.resend(this, members[member], last);
        }
        serveIfFollowed();
        advance();
        certifier.retry();
    }

    void onLearned(int member, long under, int loss) {
        if (under == epoch) {
            self.election.knowLoss(member, loss);
            followers.learns(member, loss);
        }
    }

    /** A replica has granted a higher epoch: a leader that has served stands at once above it, one that has not makes way. */
    void onSuperseded(long grantedEpoch) {
        if (grantedEpoch > fencedBy) {
            fencedBy = grantedEpoch;
            world.observer().happened(EventTypes.FENCED, self.id, self.shard, epoch, world.now());
        }
        if (handingOver.underWay() || !served || self.layout().known.learns(self)) {
            self.stepDown("a replica has granted a higher epoch");
            return;
        }
        self.election.standAbove(grantedEpoch);
    }

    void onMembership() {
        if (!self.membership().counts(self.region) && config.eviction && !config.bug(PlantedBug.TWO_WRITERS)) {
            self.stepDown("its region was voted out");
            return;
        }
        serveIfFollowed(); // A replica that took its log over while it was out counts now.
        advance();
        advanceLease();
        for (Journal each : members) {
            followers.adopted[each.member] &= self.counts(each.member);
            if (!followers.adopted[each.member]) {
                adopt(each);
            }
        }
    }

    /** Whether a replica in a region has answered what it was asked since a time. */
    boolean hears(int region, long since) {
        for (Journal each : members) {
            if (each.region == region && followers.hears(each, since)) {
                return true;
            }
        }
        return false;
    }

    // ---- replication

    /** Appends a decided transaction; durable once a quorum of replicas holds it. */
    Entry append(Certify request, long timestamp) {
        Entries entries = self.layout().entries;
        Entry entry = entries.create(
                self.shard,
                epoch,
                log.last() + 1,
                timestamp,
                request.attempt,
                request.rows,
                request.locks,
                request.shards);
        self.rule(deciding(), "appends-while-it-serves");
        self.rule(self.clock.usable(), "appends-by-a-usable-clock");
        self.atLeast(timestamp, floor + 1, "appends-above-its-floor");
        self.atLeast(timestamp, log.lastTimestamp() + 1, "appends-above-its-log");
        self.atLeast(timestamp, request.start + 1, "commits-after-the-start");
        self.atLeast(lease(), timestamp, "commits-within-the-lease");
        self.rule(certifier.committed(request.attempt) == null, "commits-once");
        self.rule(!certifier.hasRefused(request.attempt), "commits-nothing-refused");
        self.rule(certifier.conflicts().isNewest(request), "commits-over-nothing-newer");
        self.atLeast(request.validUntil, self.clock.earliest(), "commits-while-valid");
        floor = timestamp;
        log.append(entry, world.now());
        log.dropUpTo(self.layout().known.droppable(timestamp, self.membership()), durable);
        world.observer().appended(self.shard, epoch, entry.sequence, timestamp, entry.attempt, entry.rows, world.now());
        self.record(entry);
        Pending pending = new Pending(entry, world.now(), request);
        acknowledgements.undecided().add(pending);
        followers.replicate(this, entry);
        if (config.bug(PlantedBug.ACK_BEFORE_QUORUM)) {
            acknowledgements.answer(pending);
            pending.request = null;
        }
        return entry;
    }

    void onAppended(int member, long under, long through) {
        if (under != epoch || !followers.adopted[member]) {
            return;
        }
        self.rule(under == epoch, "counts-acknowledgements-of-its-epoch");
        self.rule(followers.adopted[member], "counts-acknowledgements-of-followers");
        self.rule(self.layout().evidence.agrees(members[member], epoch, log, through), "followers-have-its-log");
        followers.heard(member);
        if (through > followers.acknowledged[member]) {
            followers.acknowledged[member] = through;
            advance();
        }
    }

    /** Moves the durable mark to where a quorum stands, and what it decides with it. */
    private void advance() {
        if (!serving) {
            return;
        }
        long through = followers.heldByQuorum(followers.acknowledged);
        if (through <= durable) {
            return;
        }
        self.atLeast(log.last(), through, "durable-is-in-the-log");
        self.atLeast(followers.holding(through), config.quorum, "durable-where-a-quorum-adopted");
        durable = through;
        self.layout().evidence.decided(self.shard, epoch, log.at(through));
        acknowledgements.settle(lead);
        certifier.retry();
    }

    // ---- keep-alive and lease

    private void keepAlive() {
        long now = world.now();
        if (now - followers.enoughAnsweredAt() > config.electionMax) {
            self.stepDown("too few answer it");
            return;
        }
        self.atLeast(followers.enoughAnsweredAt(), now - config.electionMax, "goes-on-while-nobody-else-can-lead");
        long ask = handingOver.underWay() ? 0 : lease.ask(serving, lead);
        for (Journal each : members) {
            if (followers.silent(each)) {
                continue;
            }
            world.sendAlongside(
                    self,
                    each,
                    KeepAlive.of(
                            self, epoch, durable, now, ask, false, followers.hears(each, now - config.detect / 2)));
            if (!followers.adopted[each.member] && now - followers.adoptSentAt[each.member] > ADOPT_AGAIN) {
                adopt(each);
            }
        }
        self.tellStandbys(epoch, lease.held());
        followers.tryDetours();
        certifier.coordination().sweep();
        if (certifier.awaitsStream()) {
            self.followElsewhere();
        }
        keepAliveTimer.set(keepAliveEvery);
    }

    void onKeepAliveDone(KeepAliveDone m) {
        if (m.epoch != epoch) {
            return;
        }
        int i = m.member;

        if (m.logEpoch != epoch) {
            followers.adopted[i] = false;
            followers.learning[i] = 0;
            if (world.now() - followers.adoptSentAt[i] > ADOPT_AGAIN) {
                adopt(members[i]);
            }
            return;
        }
        followers.answered(m);
        followers.adopted[i] &= !m.learner;
        if (followers.learning[i] > 0 && followers.confirmedWithout(i)) {
            adopt(members[i]);
        }
        if (followers.adopted[i] && m.last + 1 < log.first()) {
            followers.adopted[i] = false;
            adopt(members[i]);
            return;
        }
        if (m.granted >= 0 && followers.adopted[i]) {
            self.rule(!m.lowered || handingOver.underWay(), "grants-fall-only-in-a-hand-over");
            followers.granted[i] = m.lowered ? m.granted : Math.max(followers.granted[i], m.granted);
            advanceLease();
        }
        if (followers.adopted[i] && m.last == followers.lastSeen[i]) {
            repair(m);
        }
        followers.lastSeen[i] = m.last;
    }

    /** A replica's log has not grown since its last answer: an append may have been lost, or the acknowledgement of the last. */
    private void repair(KeepAliveDone m) {
        if (m.last < log.last() && acknowledgements.appendedBefore(m.last + 1, m.sentAt)) {
            followers.resend(this, members[m.member], m.last);
        } else if (followers.acknowledged[m.member] < m.last
                && durable < m.last
                && acknowledgements.appendedBefore(m.last, m.sentAt - config.electionMin)) {
            followers.resend(this, members[m.member], m.last - 1);
        }
    }

    private void advanceLease() {
        if (handingOver.underWay()) {
            handingOver.onGrant(lease.granted());
        } else if (lease.advance(lead)) {
            certifier.retry();
        }
    }

    void onStream() {
        certifier.onStream();
    }

    void audit() {
        self.rule(keepAliveTimer.isSet(), "sends-keep-alives");
        self.rule(self.membership().counts(self.region) || !config.eviction, "serves-as-a-member");
        self.rule(serving || followers.adoptions() < config.quorum, "serves-once-a-quorum-follows");
        followers.audit(epoch);
        acknowledgements.audit();
        promising.audit();
        handingOver.audit();
        certifier.audit();
    }

    // ---- hand-over

    /**
     * Gives the shard to a standby: first the grants are lowered to what was promised, then it may stand. Not while it stands for another
     * epoch itself; it is asked again.
     */
    void handOver(Adjudicator target) {
        int at = target.journal.member;
        boolean able = deciding()
                && !self.election.underWay()
                && followers.adopted[at]
                && followers.learning[at] == 0
                && self.counts(at);
        if (able && followers.acknowledged[at] >= durable) {
            handingOver.begin(target, spokenFor());
        }
    }
}
