package dsqlsim.architecture.dsql.internal.journal;

import dsqlsim.architecture.dsql.internal.adjudicator.Adjudicator;
import dsqlsim.architecture.dsql.internal.adjudicator.CommitMessages.CommitVerdict;
import dsqlsim.architecture.dsql.internal.adjudicator.CommitMessages.PeerConfirmation;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.Adopt;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.Adopted;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.Candidacy;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.Grant;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.Learned;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.PreVoteReply;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.PreVoteRequest;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.Refusal;
import dsqlsim.architecture.dsql.internal.adjudicator.ElectionMessages.WinnerKeepAlive;
import dsqlsim.architecture.dsql.internal.cluster.DsqlNode;
import dsqlsim.architecture.dsql.internal.cluster.Layout;
import dsqlsim.architecture.dsql.internal.controlplane.MembershipMessages.Membership;
import dsqlsim.architecture.dsql.internal.controlplane.MembershipMessages.MembershipNews;
import dsqlsim.architecture.dsql.internal.journal.JournalMessages.Append;
import dsqlsim.architecture.dsql.internal.journal.JournalMessages.Appended;
import dsqlsim.architecture.dsql.internal.journal.JournalMessages.AppendedAtHead;
import dsqlsim.architecture.dsql.internal.journal.JournalMessages.KeepAlive;
import dsqlsim.architecture.dsql.internal.journal.JournalMessages.KeepAliveDone;
import dsqlsim.architecture.dsql.internal.journal.JournalMessages.Promise;
import dsqlsim.kernel.Randomness;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.world.Clock;
import dsqlsim.world.World;
import dsqlsim.world.internal.QuorumReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * One replica of a shard's journal. It persists in sequence, acknowledges cumulatively, and fences: it follows the leader of the
 * highest epoch it granted or was told of, and no other.
 *
 * <p>Durable are the log with its log epoch (the epoch of the leader whose log it holds), the epochs and leases granted, and the
 * membership. Words are persisted before they are answered.
 */
public final class Journal extends DsqlNode implements QuorumReplica {
    private static final int DRAINED_TIMEOUTS = 4;

    /** Index of this replica among its shard's members. */
    public final int member;

    // ---- durable
    private Log log = new Log();
    private long logEpoch = 1;
    private long grantedEpoch = 1;
    private int grantedTo = -1;
    private int grantedIncarnation;
    private long grantedLease;
    private boolean learner;
    /** Its own among them: what a leader says of an earlier loss does not end the next. */
    private LossCounts losses = LossCounts.NONE;
    /** The highest epoch that it granted and can't take back: to a candidate elsewhere, or to one beside it who won. */
    private long bindingEpoch = 1;

    /** When the present log was on disk as a whole, and what stood there before as long as that is ahead: a crash brings it back. */
    private long adoptedAt;

    private final List<Image> earlier = new ArrayList<>();

    private record Image(Log log, long epoch, long onDiskAt, boolean learner) {}

    private final JournalReports reports = new JournalReports(this);
    private final ReplayReport replay = new ReplayReport(this);

    /** When the newest grant of an epoch and of a lease are on disk: nobody may be told before. */
    private long grantOnDiskAt;

    private long leaseOnDiskAt;
    private long lossesOnDiskAt;
    /** The highest lease before that one: its grant may still be on its way when it has been lowered, and is granted again. */
    private long earlierLease;

    // ---- volatile
    /** Entries that arrived before their predecessors, by sequence number. */
    private final TreeMap<Long, Entry> early = new TreeMap<>();
    /** The log epoch under which those came. */
    private long earlyUnder;

    private long diskFreeAt;
    private long heardAt = Long.MIN_VALUE / 2;
    private int heardFrom = -1;
    /** When it heard last that a leader hears it, too, and in which region that is. */
    private long heardBackAt = Long.MIN_VALUE / 2;

    private int heardBackFrom = -1;
    private long settled;

    /** The epoch of the latest winner that sent a keepalive before it led; 0 if there was none. */
    private long winnerEpoch;

    private int winnerId;
    private long winnerHeardAt;

    public Journal(World world, Layout layout, String name, int region, int zone, int shard, int member) {
        super(world, layout, "journal", name, region, zone, shard);
        this.member = member;
    }

    /** How the shard starts: with an empty log under epoch 1, granted to its first leader. */
    public void found(Adjudicator leader, long lease) {
        grantedTo = leader.id;
        grantedLease = lease;
        heardFrom = leader.id;
        heardAt = 0;
        layout.evidence.answers(this, logEpoch);
    }

    public Log log() {
        return log;
    }

    /** The highest epoch that it granted. */
    public long grantedEpoch() {
        return grantedEpoch;
    }

    /** Up to when it granted a lease, in nanoseconds. */
    public long grantedLease() {
        return grantedLease;
    }

    public long logEpoch() {
        return logEpoch;
    }

    /** Whether a candidate would prefer its log to another's. */
    public boolean isNewerThan(Journal other) {
        return logEpoch > other.logEpoch || logEpoch == other.logEpoch && log.last() > other.log.last();
    }

    public LossCounts losses() {
        return losses;
    }

    public boolean learner() {
        return learner;
    }

    /** Whether a log that it takes over is not on disk yet: a crash would bring back what stood there before. */
    public boolean adopting() {
        return world.now() < adoptedAt;
    }

    /** Whether it follows a leader that it hears, and holds all that is settled. */
    public boolean caughtUp() {
        return up()
                && !paused()
                && !adopting()
                && !learner
                && world.now() - heardAt < config.detect
                && log.last() >= settled;
    }

    // ---- appends

    void onAppend(Append m) {
        if (!follows(m.leader, m.epoch)) {
            return;
        }
        settled = Math.max(settled, m.settled);
        long last = log.last();
        if (m.head == this) {
            spread(m);
        }
        if (m.more == null) {
            accept(m.entry);
        } else {
            for (Entry entry : m.more) {
                accept(entry);
            }
        }
        if (log.last() == last) {
            if (adopting()) {
                return; // It says so when it has the new log on disk.
            }
            acknowledge(m, log.persistedThrough(world.now()), world.now());
        } else {
            long at = diskFreeAt;
            acknowledge(m, log.last(), at);
            if (log.last() == last + 1) {
                reports.report(log.at(log.last()), null, at);
            } else {
                reports.report(null, log.slice(last + 1, log.last()), at);
            }
        }
    }

    /** Passes an acknowledgement on once its entry is on this disk. If the entry is missing, the query processor asks again. */
    public void onPeerConfirmation(PeerConfirmation m) {
        long sequence = m.outcome.sequence();
        if (m.epoch == logEpoch && sequence <= log.last() && !adopting()) {
            long storedAt = log.persistedThrough(world.now()) >= sequence ? world.now() : diskFreeAt;
            atLeast(log.persistedThrough(storedAt), sequence, "confirms-what-the-peer-has-on-disk");
            send(m.request.request.host(), new CommitVerdict(m.request, shard, m.epoch, m.outcome), storedAt);
        }
    }

    /** As the journal's head it hands on what the leader sent it. */
    private void spread(Append m) {
        for (Journal each : layout.journals[shard]) {
            if (each != this && !(membership.silentTowards(each.region) && config.eviction)) {
                send(each, m.copy());
            }
        }
    }

    private void accept(Entry entry) {
        rule(early.isEmpty() || earlyUnder == logEpoch, "keeps-nothing-of-another-log");
        if (entry.sequence == log.last() + 1) {
            store(entry);
            drainEarly();
        } else if (entry.sequence > log.last()) {
            early.putIfAbsent(entry.sequence, entry);
            earlyUnder = logEpoch;
        }
    }

    private void store(Entry entry) {
        rule(log.last() < log.first() || entry.sequence == log.last() + 1, "log-without-a-gap");
        atLeast(entry.timestamp, log.lastTimestamp() + 1, "log-rises-in-time");
        rule(log.last() < log.first() || log.at(log.last()).epoch <= entry.epoch, "log-rises-in-epochs");
        rule(entry.epoch <= logEpoch, "entries-of-the-epoch-it-follows");
        log.append(entry, persist(entry.attempt));
        long droppedBefore = log.droppedThrough();
        long onDisk =
                log.persistedThrough(world.now()); // A crash leaves the newest of those, and so where the log ends.
        log.dropUpTo(layout.known.droppable(entry.timestamp, membership), Math.min(settled, onDisk - 1));
        if (log.droppedThrough() > droppedBefore) { // A region that has just returned may have an older snapshot still.
            atLeast(layout.known.archived(membership), log.droppedThrough(), "drops-what-every-snapshot-has");
        }
    }

    private void drainEarly() {
        while (!early.isEmpty() && early.firstKey() <= log.last() + 1) {
            Entry entry = early.remove(early.firstKey());
            if (entry.sequence > log.last()) {
                store(entry);
            }
        }
    }

    /** When what is written now will be on disk: writes complete in order. */
    private long persist(long identity) {
        diskFreeAt = Math.max(diskFreeAt, world.now() + diskTime(identity));
        grantOnDiskAt = Math.min(grantOnDiskAt, diskFreeAt);
        return diskFreeAt;
    }

    /** How long one write takes: leases are words beside the log, and entries do not wait for them. */
    private long diskTime(long identity) {
        return slowedOnDisk(config.persist.sample(draw(1, identity)));
    }

    private void acknowledge(Append m, long through, long at) {
        if (learner) {
            return;
        }
        rule(!learner, "learners-acknowledge-nothing");
        atLeast(log.last(), through, "acknowledges-what-it-has");
        atLeast(log.persistedThrough(at), through, "acknowledges-what-is-on-disk");
        rule(membership.counts(m.leader.region) || !config.eviction, "follows-members");
        long under = config.fencing ? logEpoch : m.epoch;
        if (m.head == null || m.head == this) {
            send(m.leader, new Appended(member, under, through), at);
        } else {
            send(m.head, new AppendedAtHead(m.leader, member, under, through), at);
        }
    }

    /** Whether this replica follows a leader that sends under an epoch; one that was superseded is told so. */
    private boolean follows(Adjudicator leader, long epoch) {
        if (!membership.counts(leader.region) && config.eviction && !config.bug(PlantedBug.TWO_WRITERS)) {
            return false;
        }

        if (!config.fencing && epoch < logEpoch) {
            return true; // Planted: a superseded leader is followed as if nobody had come after it.
        }
        if (epoch < grantedEpoch && config.fencing) {
            send(leader, new Refusal(this, epoch, grantedEpoch, false));
            return false;
        }
        return epoch == logEpoch;
    }

    /** Keep-alives count, which reach standbys too: a replica must not hold a leader for alive that its standby misses. */
    private void heard(Adjudicator leader) {
        heardAt = world.now();
        heardFrom = leader.id;
    }

    /** Whether it and a leader in a region have heard each other since a time. */
    public boolean hears(int from, long since) {
        return up() && heardBackAt >= since && heardBackFrom == from;
    }

    // ---- leases and keep-alives

    void onKeepAlive(KeepAlive m) {
        boolean follow = follows(m.leader, m.epoch);
        if (!follow && (m.epoch < grantedEpoch && config.fencing || !membership.counts(m.leader.region))) {
            return;
        }
        if (follow) {
            if (m.epoch == logEpoch && (membership.counts(m.leader.region) || !config.eviction)) {
                heard(m.leader);
            }
            if (m.mutual) {
                heardBackAt = world.now();
                heardBackFrom = m.leader.region;
            }
            learn(m.losses);
            settled = Math.max(settled, m.settled);
            layout.evidence.answers(this, m.epoch);
        }
        long granted = -1;
        long at = lossesOnDiskAt;
        if (follow && m.lease > 0 && !learner && (m.lowers || isPlausible(m.lease))) {
            at = Math.max(at, grantLease(m));
            granted = grantedLease;
        }
        KeepAliveDone done = new KeepAliveDone(this, m, granted);
        if (at > world.now()) {
            send(m.leader, done, at);
        } else {
            world.sendAlongside(this, m.leader, done);
        }
    }

    /**
     * Returns false for a lease that only a clock far ahead would request. Every successor would have to wait for its end. The leader
     * stalls without the lease, so the rule needs the detector to replace it.
     */
    private boolean isPlausible(long leaseEnd) {
        if (!config.health.on() || !clock.usable() || config.longestLease == Long.MAX_VALUE) {
            return true;
        }
        return leaseEnd - clock.latest()
                <= Math.max(config.longestLease, config.lease + Clock.APART_NANOS) + config.idleSlack;
    }

    @Override
    public boolean worksSlowly(double factor) {
        return slowedOnDisk(SAMPLE_WORK_NANOS) >= factor * SAMPLE_WORK_NANOS;
    }

    /** Its answers help to confirm a learner, so they wait until it has that one's loss on disk. */
    private void learn(LossCounts told) {
        LossCounts all = losses.with(told);
        if (all != losses) {
            losses = all;
            lossesOnDiskAt = world.now() + diskTime(world.now());
        }
    }

    private long grantLease(KeepAlive m) {
        rule(!learner, "learners-grant-nothing");
        rule(m.lowers || isPlausible(m.lease), "grants-no-lease-far-ahead");
        rule(m.epoch >= grantedEpoch, "leases-for-the-newest-leader");
        if (m.lease == grantedLease || m.lease < grantedLease && !m.lowers) {
            return Math.max(world.now(), leaseOnDiskAt);
        }
        rule(m.lowers || m.lease > grantedLease, "keeps-the-leases-it-granted");
        earlierLease = Math.max(earlierLease, grantedLease);
        grantedLease = m.lease;
        leaseOnDiskAt = world.now() + diskTime(Randomness.key(m.epoch, m.sentAt));
        return leaseOnDiskAt;
    }

    // ---- promises

    void onPromise(Promise m) {
        if (m.epoch != logEpoch || adopting() || !membership.counts(m.leader.region) && config.eviction) {
            return;
        }
        settled = Math.max(settled, m.settled);
        boolean relay = m.index % config.promiseRelay == 0;
        long through = log.persistedThrough(world.now());
        reports.passOn(m, through, relay);
    }

    /** Somebody has this replica's word that it has the log of an epoch on disk up to a sequence number: so it must be, if it has not moved on. */
    public void tellStored(long epoch, long through) {
        rule(!up() || learner || keeps(epoch, through), "has-on-disk-what-it-said");
        world.observer().stored(shard, member, epoch, through, world.now());
    }

    /** Somebody has this replica's word that it granted an epoch, or a lease up to a time. */
    public void tellGranted(long epoch) {
        rule(!up() || epoch != grantedEpoch || grantOnDiskAt <= world.now(), "has-on-disk-what-it-granted");
    }

    void tellLease(long until) {
        rule(
                !up() || until != grantedLease || until <= earlierLease || leaseOnDiskAt <= world.now(),
                "has-on-disk-what-it-leased");
    }

    /** Whether a crash now would leave it with the log of an epoch up to a sequence number, or with that of a later one. */
    private boolean keeps(long epoch, long through) {
        Log onDisk = log;
        long under = logEpoch;
        long since = adoptedAt;
        for (int i = earlier.size() - 1; i >= 0 && since > world.now(); i--) {
            onDisk = earlier.get(i).log;
            under = earlier.get(i).epoch;
            since = earlier.get(i).onDiskAt;
        }
        return under > epoch || under == epoch && onDisk.isPersisted(through, world.now());
    }

    public JournalReports reports() {
        return reports;
    }

    // ---- election

    /** Returns true if this replica answers a candidate. A candidate with an old membership is sent the new one instead. */
    private boolean answers(Adjudicator candidate, Membership known) {
        onMembership(known);
        if (learner || !membership.counts(candidate.region) && config.eviction) {
            return false;
        }
        if (known.epoch() < membership.epoch()) {
            send(candidate, new MembershipNews(membership)); // Its own control plane may be down.
            return false;
        }
        return true;
    }

    /** A drained candidate gets no support until the others have had several election timeouts to win. */
    public void onPreVote(PreVoteRequest m) {
        if (answers(m.candidate, m.membership)) {
            boolean vacant = !hears(m.candidate) || (m.replacedEpoch > 0 && m.replacedEpoch == logEpoch);
            boolean waits =
                    drains().covers(m.candidate) && (world.now() - heardAt) / DRAINED_TIMEOUTS < config.electionMax;
            boolean agrees = vacant && !waits && !awaitsWinner(m.candidate);
            rule(
                    !agrees || !drains().covers(m.candidate) || world.now() - heardAt >= config.electionMax,
                    "drained-candidate-comes-last");
            send(m.candidate, new PreVoteReply(member, m.sentAt, agrees));
        }
    }

    public void onCandidacy(Candidacy m) {
        if (!answers(m.candidate, m.membership)) {
            return;
        }
        boolean mine = m.epoch == grantedEpoch && m.candidate.id == grantedTo && m.incarnation == grantedIncarnation;
        boolean twice = config.bug(PlantedBug.EPOCH_GRANTED_TWICE) && m.epoch == grantedEpoch;
        if (m.epoch < grantedEpoch || m.epoch == grantedEpoch && !mine && !twice) {
            send(m.candidate, new Refusal(this, m.epoch, grantedEpoch, false));
            return;
        }
        boolean handedOver = m.handedOverFrom > 0 && m.handedOverFrom == logEpoch;
        if (!mine && (awaitsWinner(m.candidate) || (hears(m.candidate) && !handedOver))) {
            send(m.candidate, new Refusal(this, m.epoch, grantedEpoch, true));
            return;
        }
        layout.known.granted(this);
        rule(!learner, "learners-do-not-vote");
        atLeast(m.membership.epoch(), membership.epoch(), "votes-for-who-knows-the-members");
        rule(mine || handedOver || !hears(m.candidate), "deposes-no-living-leader");
        rule(mine || !awaitsWinner(m.candidate), "deposes-no-starting-winner");
        rule(m.epoch > grantedEpoch || mine, "an-epoch-for-one-candidate");
        atLeast(m.epoch, logEpoch, "grants-no-epoch-below-its-log");
        rule(layout.evidence.grants(this, m.epoch, m.candidate.id + ((long) m.incarnation << 32)), "keeps-its-grants");
        rule(layout.evidence.hasInherited(this), "holds-what-its-epoch-began-with");
        grantedEpoch = m.epoch;
        grantedTo = m.candidate.id;
        bindingEpoch = m.candidate.journal == this ? bindingEpoch : m.epoch;
        grantedIncarnation = m.incarnation;
        grantOnDiskAt = mine ? grantOnDiskAt : Long.MAX_VALUE; // One who asks again was granted it before.
        long at = persist(Randomness.key(m.epoch, m.candidate.id));
        send(m.candidate, new Grant(this, m.epoch, logEpoch, log.copy(), grantedLease), at);
    }

    /** Whether it hears another leader than a candidate. */
    private boolean hears(Adjudicator candidate) {
        return heardFrom != candidate.id && world.now() - heardAt < config.electionMin;
    }

    /** Restarts the election timeouts of the local standbys, unless the winner has been superseded or evicted. */
    public void onWinnerKeepAlive(WinnerKeepAlive m) {
        if (m.epoch >= grantedEpoch && (membership.counts(m.winner.region) || !config.eviction)) {
            winnerEpoch = m.epoch;
            winnerId = m.winner.id;
            winnerHeardAt = world.now();
            layout.known.granted(this);
        }
    }

    /** Returns true if another adjudicator has won an election, and is still starting. */
    private boolean awaitsWinner(Adjudicator candidate) {
        return winnerEpoch > logEpoch && winnerId != candidate.id && world.now() - winnerHeardAt < config.electionMin;
    }

    public void onAdopt(Adopt m) {
        onMembership(m.membership);

        if (!membership.counts(m.leader.region) && config.eviction || m.epoch < grantedEpoch && config.fencing) {
            return;
        }
        if (m.epoch < logEpoch) {
            return;
        }
        heard(m.leader);
        learn(m.losses);
        // Under a later membership others may lead by now.
        boolean confirmed = m.confirms == losses.of(member) && m.membership.epoch() >= membership.epoch();
        long at = needs(m, confirmed) ? takeOver(m) : Math.max(world.now(), Math.max(adoptedAt, diskFreeAt));
        if (learner && !confirmed && !config.bug(PlantedBug.LEARNER_VOTES)) {
            send(m.leader, new Learned(member, m.epoch, losses.of(member)), at);
            return;
        }
        if (learner) {
            at = countAgain(m);
        }
        layout.evidence.answers(this, m.epoch);
        send(m.leader, new Adopted(member, m.epoch, log.last(), grantedLease), at);
        reports.report(null, tail(), at);
    }

    /** Whether it takes a leader's log as a whole, where appends would not do. */
    private boolean needs(Adopt m, boolean confirmed) {
        if (logEpoch != m.epoch || m.log.first() > log.last() + 1) {
            return true;
        }
        if (learner) { // Its log may be from before its loss, and lack what it acknowledged.
            return confirmed && m.log.last() > log.persistedThrough(Math.max(world.now(), adoptedAt));
        }
        return !membership.counts(region) && !adopting() && m.log.last() > log.last();
    }

    /** A learner is confirmed: answers when that is on disk. */
    private long countAgain(Adopt m) {
        rule(m.confirms == layout.evidence.losses(this), "is-confirmed-after-its-last-loss");
        atLeast(m.membership.epoch(), membership.epoch(), "is-confirmed-by-present-members");
        int enough = layout.inEveryQuorum(membership);
        atLeast(layout.evidence.others(this, m.epoch), enough, "counts-again-when-others-confirm");
        layout.evidence.confirmed(this, m.epoch, m.log);
        grantedLease = Math.max(grantedLease, m.lease);
        learner = false;
        rule(layout.evidence.keepsItsConfirmation(this), "counts-with-the-log-of-its-confirmation");
        became("learner", "member", "received the log from a serving leader");
        return persist(m.epoch);
    }

    /** Takes a leader's log over in one durable step, cutting what is not in it. */
    private long takeOver(Adopt m) {
        atLeast(m.epoch, grantedEpoch, "adopts-the-newest-epoch");
        long kept = Math.min(log.last(), settled);
        rule(m.log.last() >= kept && (!log.holds(kept) || m.log.has(log.at(kept))), "adoption-keeps-what-is-settled");
        settled = Math.max(settled, m.settled);

        if (config.entrywiseAdoption) {
            mergeEntrywise(m.log);
            grantedEpoch = Math.max(grantedEpoch, m.epoch);
            logEpoch = m.epoch;
            adoptedAt = persist(m.epoch);
            return adoptedAt;
        }
        if (adoptedAt <= world.now()) {
            earlier.clear();
        }
        earlier.add(new Image(log, logEpoch, adoptedAt, learner));
        // What came while a learner waited to be confirmed was on its way meanwhile.
        long transfer = learner && logEpoch == m.epoch ? 0 : (long) (m.log.spanAfter(log.last()) / config.catchUpRate);
        if (m.epoch > grantedEpoch) {
            grantedEpoch = m.epoch;
            grantedTo = m.leader.id;
            grantedIncarnation = m.leader.incarnation();
        }
        bind(m.epoch);
        grantedLease = Math.max(grantedLease, m.lease);
        logEpoch = m.epoch;
        diskFreeAt = Math.max(diskFreeAt, world.now() + transfer);
        replay.begin(transfer);
        adoptedAt = persist(m.epoch);
        log = m.log.copyPersisted(adoptedAt);
        atLeast(grantedEpoch, logEpoch, "grants-nothing-below-what-it-adopted");
        atLeast(grantedLease, m.lease, "keeps-the-leases-it-is-told");
        early.clear();
        return adoptedAt;
    }

    @Override
    public int quorum() {
        return config.quorum;
    }

    @Override
    public boolean votes() {
        return !learner;
    }

    @Override
    public boolean isReplaying() {
        return replay.isUnderWay();
    }

    /** The planted way: entries are taken one at a time, and what is in the way stays. */
    private void mergeEntrywise(Log theirs) {
        for (long sequence = Math.max(log.last() + 1, theirs.first()); sequence <= theirs.last(); sequence++) {
            log.append(theirs.at(sequence), persist(sequence));
        }
    }

    /** What crossbars may not have yet. */
    private Entry[] tail() {
        return log.slice(Math.max(log.first(), settled + 1), log.last());
    }

    // ---- crash and loss

    @Override
    protected void onCrash() {
        became(learner ? "learner" : "member", "down", "crashed");
        while (world.now() < adoptedAt && !earlier.isEmpty()) {
            Image image = earlier.remove(earlier.size() - 1);
            log = image.log;
            logEpoch = image.epoch;
            adoptedAt = image.onDiskAt;
            learner = image.learner;
        }
        earlier.clear();
        atLeast(world.now(), adoptedAt, "keeps-what-was-on-disk");
        log.cutAfter(log.persistedThrough(world.now()));
        rule(log.last() == 0 || log.holds(log.last()), "keeps-the-end-of-its-log");
        early.clear();
        settled = 0;
        heardAt = Long.MIN_VALUE / 2;
        winnerEpoch = 0;
        heardFrom = -1;
        diskFreeAt = 0;
        if (config.bug(PlantedBug.VOLATILE_GRANTS)) {
            grantedEpoch = logEpoch;
            grantedTo = -1;
            grantedLease = 0;
        }
    }

    @Override
    protected void onRestart() {
        diskFreeAt = world.now();
        rule(layout.evidence.hasInherited(this), "holds-what-its-epoch-began-with");
        rule(layout.evidence.keepsItsConfirmation(this), "counts-with-the-log-of-its-confirmation");
        became("down", learner ? "learner" : "member", "restarted");
    }

    /** Somebody has won an epoch that it granted. */
    public void bind(long epoch) {
        bindingEpoch = Math.max(bindingEpoch, epoch);
    }

    /**
     * Standbys of a region that was cut off have stood in vain, again and again. When it is voted out they give those grants back, which would else
     * depose healthy leaders on its return.
     */
    @Override
    protected void membershipChanged() {
        long binding = Math.max(bindingEpoch, logEpoch);
        if (membership.evicted() == region && grantedEpoch > binding) {
            layout.known.lostGrants(this);
            layout.evidence.tookBack(this);
            grantedEpoch = binding;
            grantedTo = -1;
        }
    }

    /** The disk is gone: from now a learner, until a serving leader has handed it everything. */
    public void loseDisk() {
        dropUnsent();
        diskFreeAt = world.now();
        log = new Log();
        earlier.clear();
        adoptedAt = world.now();
        grantedLease = 0;
        bindingEpoch = 0;
        logEpoch = 0;
        grantedEpoch = 0;
        grantedTo = -1;
        settled = 0; // It may be handed the log of a leader that others superseded, which knows less.
        early.clear();
        became(learner ? "learner" : "member", "learner", "its votes are void");
        learner = true;
        losses = LossCounts.NONE.with(member, losses.of(member) + 1);
        layout.known.lostGrants(this);
        layout.evidence.lostGrants(this);
    }
}
