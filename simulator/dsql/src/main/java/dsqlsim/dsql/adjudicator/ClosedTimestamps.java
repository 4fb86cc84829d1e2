package dsqlsim.dsql.adjudicator;

import dsqlsim.collect.LongMap;
import dsqlsim.dsql.cluster.Config;
import dsqlsim.dsql.cluster.Kinds;
import dsqlsim.dsql.journal.Journal;
import dsqlsim.dsql.journal.JournalMessages.Promise;
import dsqlsim.world.Timer;
import dsqlsim.world.World;

/**
 * Publishes a leader's closed timestamps at intervals. Each {@code Promise} message guarantees that the leader commits nothing at or
 * below a floor, which runs ahead of its clock.
 */
public final class ClosedTimestamps {
    private static final long CONTINUOUS_TICK = 5_000_000L;
    /** While nobody asks, continuous promises may be rare: who does ask is promised at once. */
    private static final long IDLE_TICK = 250_000_000L;

    private static final long IDLE_AFTER = 50_000_000L;

    /** While nobody will wait for a promise, they come so far apart: often enough that no stream seems to stand still. */
    private static final long QUIET_TICK = 128_000_000L;
    /** For so long before the quiet ends all are made again, until nothing tells that some were left out. */
    private static final long QUIET_ENDS_BEFORE = 2_000_000_000L;

    private final Adjudicator self;
    private final Leader leader;
    private final Followers followers;
    private final World world;
    private final Config config;
    private final Timer timer;
    /** The times of scheduled on-demand promises. Waiting commits repeat their request at every release, and one timer serves them all. */
    private final LongMap promisesDue = new LongMap();

    private long floor = -1;
    private long promises;
    private long stirredAt = Long.MIN_VALUE / 2;

    ClosedTimestamps(Adjudicator self, Leader leader, Followers followers) {
        this.self = self;
        this.leader = leader;
        this.followers = followers;
        this.world = self.world();
        this.config = self.config();
        this.timer = Timer.routine(self, Kinds.TIMER, this::tick);
    }

    /** The highest floor that it promised, or -1. */
    long floor() {
        return floor;
    }

    void begin() {
        timer.set(0);
    }

    void stop() {
        timer.cancel();
    }

    private void tick() {
        promise();
        if (!leader.serving()) {
            return;
        }
        if (config.continuousPromises()) {
            timer.set(world.now() - stirredAt > IDLE_AFTER ? IDLE_TICK : CONTINUOUS_TICK);
        } else {
            timer.set(untilNext());
        }
    }

    /** All leaders promise at the same instants, so that promises travel together; and seldom while nobody could notice. */
    private long untilNext() {
        long rare = QUIET_TICK - QUIET_TICK % config.promiseInterval;
        boolean quiet = rare > 0
                && world.now() % rare == 0
                && self.layout().known.idleUntil(self) - QUIET_ENDS_BEFORE > world.now() + rare;
        return quiet ? rare : config.promiseInterval - world.now() % config.promiseInterval;
    }

    /** Something has come that others may wait for: continuous promises are frequent again. */
    private void stir() {
        if (config.continuousPromises()) {
            boolean idle = world.now() - stirredAt > IDLE_AFTER;
            stirredAt = world.now();
            if (idle && leader.serving()) {
                timer.set(CONTINUOUS_TICK);
            }
        }
    }

    /** Closes a timestamp as soon as the clock allows. A scale model does so at the instant of the real heartbeat. */
    public void reaching(long start) {
        stir();
        if (!leader.serving() || floor >= start) {
            return;
        }
        long wait = start - (self.clock.earliest() + leader.lead());
        if (config.sparseHeartbeats && config.realInterval > 0) {
            wait = Math.max(1, wait);
            wait += Math.floorMod(-(world.now() + wait), config.realInterval);
        }
        if (wait <= 0) {
            promise();
        } else if (!promisesDue.contains(world.now() + wait)) {
            long due = world.now() + wait;
            promisesDue.put(due, start);
            new Timer(self, Kinds.TIMER, () -> {
                        promisesDue.remove(due);
                        promise();
                    })
                    .set(wait);
        }
    }

    /** Raises the floor as the heartbeats that a scale model leaves out would have done. A commit across shards takes its timestamp from it. */
    void keepUp() {
        if (config.sparseHeartbeats && leader.deciding() && self.clock.usable()) {
            leader.raiseFloor(Math.min(self.clock.earliest() + leader.lead(), leader.lease()));
        }
    }

    private void promise() {
        if (!leader.deciding() || !self.clock.usable()) {
            if (!self.clock.usable() && leader.serving()) {
                self.stepDown(Adjudicator.CLOCK_GONE);
            }
            return;
        }
        leader.raiseFloor(Math.min(self.clock.earliest() + leader.lead(), leader.lease()));
        if (leader.floor() > floor) {
            floor = leader.floor();
            self.layout().evidence.promised(self.shard, leader.epoch(), floor);
            self.rule(self.clock.usable(), "promises-by-a-usable-clock");
            self.rule(self.membership().counts(self.region) || !config.eviction, "promises-as-a-member");
            self.atLeast(Math.max(leader.lease(), leader.firstFloor()), floor, "promises-within-the-lease");
            self.atLeast(floor, leader.log().lastTimestamp(), "promises-above-its-log");
            long index = config.continuousPromises() ? promises++ : world.now() / config.promiseInterval;
            for (Journal each : self.members()) {
                if (followers.reaches(each)) {
                    Promise promise = new Promise(
                            self, leader.epoch(), leader.durable(), leader.log().last(), floor, index);
                    world.sendTogether(self, each, promise, self.layout().path(self, each.region, each.zone));
                }
            }
        }
    }

    void audit() {
        self.rule(!leader.serving() || timer.isSet(), "promises-while-it-serves");
    }
}
