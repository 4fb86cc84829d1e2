package dsqlsim.dsql.adjudicator;

import dsqlsim.collect.LongObjectMap;
import dsqlsim.dsql.adjudicator.CommitMessages.Certify;
import dsqlsim.dsql.adjudicator.CommitMessages.GoAhead;
import dsqlsim.dsql.adjudicator.CommitMessages.ReleaseReservation;
import dsqlsim.dsql.adjudicator.CommitMessages.Vote;
import dsqlsim.dsql.cluster.Config;
import dsqlsim.dsql.cluster.Evidence;
import dsqlsim.dsql.journal.Entry;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The coordinator's part in transactions of several shards: it collects votes, and commits into its own journal or abandons the try. */
final class Coordination {
    private static final long REMEMBER_AT_MOST = 60_000_000_000L;
    private static final long BALLOT_GRACE = 1_000_000_000L;

    private final Adjudicator self;
    private final Leader leader;
    private final Certifier certifier;
    private final Reservations reservations;
    private final World world;
    private final Config config;
    private final int shard;
    private final LongObjectMap<Ballot> ballots = new LongObjectMap<>();
    private final ArrayDeque<Ballot> openBallots = new ArrayDeque<>();
    private final long ballotsKept;

    Coordination(Adjudicator self, Leader leader, Certifier certifier, Reservations reservations) {
        this.self = self;
        this.leader = leader;
        this.certifier = certifier;
        this.reservations = reservations;
        this.world = self.world();
        this.config = self.config();
        this.shard = self.shard;
        ballotsKept = Math.min(config.commitRetryFor, REMEMBER_AT_MOST) + BALLOT_GRACE;
    }

    /** The leader's vote on what it coordinates itself. */
    void onOwnVote(Certify m, Vote vote) {
        Ballot ballot = ballot(m.attempt(), m.tryNumber);
        if (ballot != null && ballot.closed) {
            certifier.abandoned(m);
        } else if (ballot != null) {
            ballot.certify = m;
            ballot.count(vote);
            decide(ballot);
        }
    }

    void onVote(Vote vote) {
        if (!leader.serving()) {
            return;
        }
        if (!self.clock.usable()) {
            self.stepDown(Adjudicator.CLOCK_GONE);
            return;
        }
        Entry entry = certifier.committed(vote.attempt);
        if (entry != null && (entry.shards >>> vote.shard & 1) == 0) {
            // A split has changed the voters between this try and the one that committed.
            release(vote.voter(), vote.attempt, vote.tryNumber, -1);
            return;
        }
        if (entry != null) {
            goAhead(vote.voter(), vote.attempt, vote.tryNumber, entry.timestamp);
            return;
        }
        Ballot ballot = ballot(vote.attempt, vote.tryNumber);
        if (ballot == null || ballot.closed) {
            release(vote.voter(), vote.attempt, vote.tryNumber, -1);
        } else {
            self.rule(vote.tryNumber == ballot.tryNumber, "counts-votes-on-this-try");
            ballot.count(vote);
            decide(ballot);
        }
    }

    /** The ballot of a try, opened when needed; null when a later try is under way. */
    private Ballot ballot(long attempt, int tryNumber) {
        Ballot ballot = ballots.get(attempt);
        if (ballot != null && ballot.tryNumber > tryNumber) {
            return null;
        }
        if (ballot == null || ballot.tryNumber < tryNumber) {
            ballot = new Ballot(attempt, tryNumber, world.now());
            ballots.put(attempt, ballot);
            openBallots.add(ballot);
        }
        return ballot;
    }

    private void decide(Ballot ballot) {
        if (ballot.certify == null) {
            return;
        }
        if (ballot.no != null) {
            giveUp(ballot);
        } else if (ballot.complete()) {
            commit(ballot);
        }
    }

    private void commit(Ballot ballot) {
        Certify m = ballot.certify;
        leader.closedTimestamps().keepUp();
        long above = config.bug(PlantedBug.NO_FLOOR_IN_VOTE) ? 0 : leader.floor() + 1;
        long timestamp = Math.max(ballot.candidate, above);
        boolean expired = timestamp > ballot.tauMax && !config.bug(PlantedBug.NO_TAU_MAX);
        boolean late = self.clock.earliest() > m.request.validUntil();
        boolean overtaken =
                !config.bug(PlantedBug.NO_RECHECK) && !certifier.rules().isNewest(m.request);
        boolean pastLease = timestamp > leader.lease() && !config.bug(PlantedBug.VOTE_PAST_LEASE);
        overtaken |= m.request.hasStaleCatalog(); // The schema changed after the votes; the next try is refused.
        if (expired) {
            world.observer().happened(EventTypes.PROMISE_EXPIRED, self.id, shard, leader.epoch(), world.now());
        }
        if (expired || late || overtaken || pastLease || !leader.deciding()) {
            ballot.missed = expired ? timestamp : -1;
            giveUp(ballot);
            return;
        }
        self.rule(timestamp >= ballot.candidate && timestamp <= ballot.tauMax, "commits-within-the-votes");
        self.rule(ballot.yes == m.request.shards(), "commits-with-every-vote");
        Evidence evidence = self.layout().evidence;
        boolean superseded = evidence.superseded(shard, leader.epoch()); // Then no quorum takes what it appends.
        for (Adjudicator voter : ballot.voters) {
            self.rule(superseded || evidence.reserves(voter, m, timestamp), "commits-what-every-voter-reserves");
        }
        Reservation own = reservations.of(m.attempt());
        if (own != null) {
            reservations.remove(own);
        }
        ballots.remove(m.attempt());
        Entry entry = leader.append(m, timestamp);
        certifier.noteCommitted(entry);
        self.layout().contendedCommits.onCommit(m.request.claims(), timestamp);
        for (Adjudicator voter : ballot.voters) {
            goAhead(voter, m.attempt(), m.tryNumber, timestamp);
        }
        ballot.dropVotes();
    }

    private void giveUp(Ballot ballot) {
        Certify m = ballot.certify;
        ballot.closed = true;
        Reservation own = reservations.of(m.attempt());
        if (own != null && own.tryNumber == m.tryNumber && own.committedAt < 0) {
            reservations.remove(own);
        }
        for (Adjudicator voter : ballot.voters) {
            release(voter, m.attempt(), m.tryNumber, ballot.missed);
        }
        certifier.reach(ballot.missed);
        if (ballot.no != null && ballot.no.refusal != null) {
            certifier.noteRefused(ballot.no);
            certifier.answer(m, ballot.no.refusal);
        } else {
            certifier.abandoned(m);
        }
        ballot.dropVotes();
        certifier.retry();
    }

    private void goAhead(Adjudicator voter, long attempt, int tryNumber, long timestamp) {
        world.send(self, voter, new GoAhead(attempt, tryNumber, timestamp, leader.epoch()));
    }

    private void release(Adjudicator voter, long attempt, int tryNumber, long missed) {
        world.send(self, voter, new ReleaseReservation(attempt, tryNumber, leader.epoch(), missed));
    }

    /** Forgets ballots of which nothing can come any more: until then a try that was abandoned stays abandoned. */
    void sweep() {
        long before = world.now() - ballotsKept;
        while (!openBallots.isEmpty() && openBallots.peek().openedAt < before) {
            Ballot stale = openBallots.poll();
            if (ballots.get(stale.attempt) == stale) {
                ballots.remove(stale.attempt);
            }
        }
    }

    /** The votes that a coordinator has heard on one try of a transaction over several shards. */
    static final class Ballot {
        final long attempt;
        final int tryNumber;
        /** The request at the coordinator itself; null while only votes have come. */
        Certify certify;

        /** Which shards said yes, one bit each. */
        long yes;

        /** A vote that was not yes, or null. */
        Vote no;

        /** The leaders of other shards that hold a reservation for this try. */
        List<Adjudicator> voters = new ArrayList<>(2);

        /** Abandoned or refused: late votes are released, a re-sent request is told again. */
        boolean closed;

        /** The commit timestamp that this try needed and a vote did not reach to, or -1. */
        long missed = -1;

        long candidate = Long.MIN_VALUE;
        long tauMax = Long.MAX_VALUE;
        final long openedAt;

        Ballot(long attempt, int tryNumber, long now) {
            this.attempt = attempt;
            this.tryNumber = tryNumber;
            this.openedAt = now;
        }

        void count(Vote vote) {
            if (vote.yes()) {
                yes |= 1L << vote.shard;
                if (vote.voter() != null && !voters.contains(vote.voter())) {
                    voters.add(vote.voter());
                }
                candidate = Math.max(candidate, vote.candidate);
                tauMax = Math.min(tauMax, vote.tauMax);
            } else {
                no = vote;
            }
        }

        /** A decided ballot is remembered for up to a minute. Dropping its messages spares the garbage collector copying them. */
        void dropVotes() {
            certify = null;
            no = null;
            voters = List.of();
        }

        boolean complete() {
            return certify != null && yes == certify.request.shards();
        }
    }
}
