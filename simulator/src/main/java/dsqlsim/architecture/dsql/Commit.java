package dsqlsim.architecture.dsql;

import dsqlsim.architecture.dsql.CommitMessages.Certify;
import dsqlsim.architecture.dsql.CommitMessages.CommitVerdict;
import dsqlsim.kernel.Event;
import dsqlsim.kernel.Randomness;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import dsqlsim.world.World;
import java.util.Arrays;

/**
 * A query processor's commit of one transaction: sent to the leader of every shard involved, again and again under the same id until
 * there is a definite answer or the time for it is over. Then the outcome is unknown.
 */
final class Commit {
    private static final int[] NONE = {};
    private static final int TRIES_AT_ONCE = 10;

    private final Session session;
    private final World world;
    private final Config config;
    private final Resend resend = new Resend(this);
    private final Again again = new Again(this);

    private boolean running;
    private long begunFor = -1;
    private int[] rows;
    private int[] locks;
    private int[] reads;
    private long shards;
    private int coordinator;
    private int tryNumber;
    private int round;
    private long validUntil;
    private long highestEpoch;
    private int asked;

    Commit(Session session) {
        this.session = session;
        this.world = session.host.world();
        this.config = session.host.config();
    }

    void begin() {
        Plan plan = session.plan();
        rows = Arrays.copyOfRange(plan.rows, plan.reads, plan.rows.length);
        locks = plan.forUpdate == 0 ? NONE : Arrays.copyOf(plan.rows, plan.forUpdate);
        reads = config.serializable ? Arrays.copyOfRange(plan.rows, plan.forUpdate, plan.reads) : NONE;
        long written = shardsOf(rows);
        shards = written | shardsOf(locks) | shardsOf(reads);
        coordinator = Long.numberOfTrailingZeros(written == 0 ? shards : written);
        tryNumber = 1;
        round = 0;
        asked = 0;
        highestEpoch = 0;
        long now = session.host.clock.earliest();
        validUntil =
                now > 0 && config.commitRetryFor > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + config.commitRetryFor;
        running = true;
        begunFor = session.attempt().id;
        send();
    }

    private long shardsOf(int[] some) {
        long bits = 0;
        for (int row : some) {
            bits |= 1L << session.host.layout().shardOf(row);
        }
        return bits;
    }

    boolean running() {
        return running;
    }

    boolean wasBegunFor(Attempt attempt) {
        return begunFor == attempt.id;
    }

    void stop() {
        running = false;
        world.simulation().cancel(resend);
        world.simulation().cancel(again);
    }

    private void send() {
        round++;
        Adjudicator leader = session.host.leaderOf(coordinator);
        long epoch = session.host.leaderEpoch(coordinator);
        highestEpoch = Math.max(highestEpoch, epoch);
        session.host.atLeast(highestEpoch, epoch, "remembers-whom-it-asked");
        for (int shard = Long.numberOfTrailingZeros(shards); shard < 64 - Long.numberOfLeadingZeros(shards); shard++) {
            if ((shards >>> shard & 1) != 0) {
                Adjudicator to = target(shard);
                world.send(
                        session.host,
                        to,
                        new Certify(
                                session,
                                session.serial(),
                                session.attempt().id,
                                tryNumber,
                                round,
                                session.start(),
                                rows,
                                locks,
                                reads,
                                shards,
                                coordinator,
                                leader,
                                epoch,
                                validUntil));
            }
        }
        world.simulation().cancel(resend);
        session.host.commitLane.start(resend);
    }

    /** The leader that the partition map names; after a silence each standby in turn, for it may know or be the new one. */
    private Adjudicator target(int shard) {
        if (asked == 0) {
            return session.host.leaderOf(shard);
        }
        Adjudicator[] all = session.host.layout().adjudicators[shard];
        return asked % 2 == 0 ? session.host.leaderOf(shard) : all[asked / 2 % all.length];
    }

    void onNewLeader(int shard) {
        if (running && (shards >>> shard & 1) != 0) {
            asked = 0;
            send();
        }
    }

    void onVerdict(CommitVerdict m) {
        if (!running) {
            return;
        }
        if (m.commit >= 0 || m.refusal != null) {
            if (m.epoch < highestEpoch && !config.bug(PlantedBug.BELIEVE_OLD_ABORT)) {
                return;
            }
            running = false;
            session.host.rule(m.attempt == session.attempt().id, "takes-answers-to-its-own-questions");
            session.host.atLeast(m.epoch, highestEpoch, "believes-the-newest-leader");
            session.host.rule(m.shard == coordinator, "only-the-coordinator-answers");
            session.host.rule(m.commit < 0 || m.commit > session.start(), "is-committed-after-its-start");
            if (m.commit >= 0) {
                session.committed(m);
            } else if (m.refusal == Outcome.UNKNOWN) {
                session.unknown();
            } else {
                session.reject(m.refusal);
            }
        } else if (m.abandoned) {
            if (m.tryNumber == tryNumber && m.epoch >= highestEpoch) {
                tryNumber++;
                world.observer().abandoned(session.attempt().id, session.plan().workload, world.now());
                world.simulation().cancel(again);
                world.simulation().after(pause(), again);
            }
        } else if (m.leader != null) {
            session.host.onLeaderNews(m.leader, m.epoch);
        }
    }

    /** The busy wait; it doubles when try after try is abandoned: then something stands in the way that takes longer. */
    private long pause() {
        long bits = Randomness.key(Randomness.key(world.seed(), session.attempt().id), tryNumber);
        long wait = config.busyWait.sample(bits);
        for (int i = TRIES_AT_ONCE; i < tryNumber && wait < config.commitTimeout; i++) {
            wait = Math.min(2 * wait, config.commitTimeout);
        }
        return wait;
    }

    private void onSilence() {
        if (!running) {
            return;
        }
        if (session.host.clock.earliest() > validUntil) {
            session.waitedInVain();
            session.unknown();
            return;
        }
        asked++;
        send();
    }

    void audit() {
        session.host.rule(!running || resend.pending(), "sends-until-it-is-answered");
    }

    /** No answer within the commit timeout. */
    private static final class Resend extends Event {
        private final Commit commit;

        Resend(Commit commit) {
            this.commit = commit;
        }

        @Override
        protected void fire() {
            if (!commit.session.host.deferred(this)) {
                commit.onSilence();
            }
        }

        @Override
        protected int kind() {
            return Kinds.TIMER;
        }

        @Override
        protected int node() {
            return commit.session.host.id;
        }
    }

    /** The busy wait is over: the next try. */
    private static final class Again extends Event {
        private final Commit commit;

        Again(Commit commit) {
            this.commit = commit;
        }

        @Override
        protected void fire() {
            if (!commit.session.host.deferred(this) && commit.running) {
                commit.send();
            }
        }

        @Override
        protected int kind() {
            return Kinds.TIMER;
        }

        @Override
        protected int node() {
            return commit.session.host.id;
        }
    }
}
