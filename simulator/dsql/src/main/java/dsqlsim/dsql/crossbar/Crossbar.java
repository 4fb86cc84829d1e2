package dsqlsim.dsql.crossbar;

import dsqlsim.dsql.adjudicator.CommitMessages.LeaderNews;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Kinds;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.crossbar.StreamMessages.Fetch;
import dsqlsim.dsql.crossbar.StreamMessages.Fetched;
import dsqlsim.dsql.crossbar.StreamMessages.PromiseReport;
import dsqlsim.dsql.crossbar.StreamMessages.Release;
import dsqlsim.dsql.crossbar.StreamMessages.Replay;
import dsqlsim.dsql.crossbar.StreamMessages.Report;
import dsqlsim.dsql.crossbar.StreamMessages.Resync;
import dsqlsim.dsql.crossbar.StreamMessages.SingleRelease;
import dsqlsim.dsql.journal.Entry;
import dsqlsim.dsql.journal.EntryQueue;
import dsqlsim.dsql.journal.Journal;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.dsql.storage.StorageReplica;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.random.Randomness;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.Timer;
import dsqlsim.world.World;
import java.util.Arrays;

/**
 * Merges all journals by commit timestamp and feeds its zone's storage and adjudicators. It may release time t once every journal has
 * passed t, so one stalled journal stalls every reader, and no commit.
 */
public final class Crossbar extends DsqlNode {
    private static final Entry[] NONE = {};
    private static final long FETCH_AGAIN = 50_000_000L;
    /** A stream that has released nothing for this many nanoseconds is stalled. */
    public static final long STALL = 250_000_000L;

    private static final long SWEEP_EVERY = 1_000_000_000L;
    private static final long TELL_EVERY = 1_000_000_000L;

    private final JournalFeeds feeds;
    private final int place;
    private DsqlNode[] subscribers = {};
    private StorageReplica[] replicas = {};

    /** Entries released lately, in merged order, for subscribers that missed some. */
    private EntryQueue history = new EntryQueue();

    private long historyFrom = -1;
    private long released;
    /** The journal that held up the last merge, or null. */
    private JournalFeed awaited;

    private long movedAt;
    /** Whether it has released anything yet. */
    private boolean merged;

    private long lastArrival;
    private long fetches;
    private Entry[] batch = new Entry[64];
    private final Timer flushTimer = Timer.routine(this, Kinds.TIMER, this::merge);
    private final Timer fetchTimer = new Timer(this, Kinds.TIMER, this::fetchMissing);

    public Crossbar(World world, Layout layout, String name, int region, int zone, int place) {
        super(world, layout, "crossbar", name, region, zone, -1);
        this.place = place;
        feeds = new JournalFeeds(this);
    }

    /** Those who read this zone's merged stream. */
    public void subscribe(StorageReplica[] storage, DsqlNode[] all) {
        replicas = storage;
        subscribers = all;
    }

    /** Adds a node that was created during the run to the readers. */
    public void addSubscriber(DsqlNode reader) {
        subscribers = Arrays.copyOf(subscribers, subscribers.length + 1);
        subscribers[subscribers.length - 1] = reader;
    }

    /** Adds a new storage replica, which is also replaced when this crossbar skips part of a journal. */
    public void addReplica(StorageReplica replica) {
        replicas = Arrays.copyOf(replicas, replicas.length + 1);
        replicas[replicas.length - 1] = replica;
        addSubscriber(replica);
    }

    public long released() {
        return released;
    }

    /** Whether it has released anything lately. */
    public boolean moves() {
        return world.now() - movedAt <= STALL;
    }

    /** The shard whose journal has passed least: what the merge waits for. */
    public int slowest() {
        return feeds.slowest();
    }

    // ---- journals report

    void onReport(Report m) {
        onMembership(m.membership);
        JournalFeed feed = feeds.of(m.journal.shard);
        feed.reported(m.journal.member, m.epoch, m.last);
        if (m.entry != null) {
            boolean had = m.epoch != feed.epoch() && feed.holds(m.entry);
            feed.offer(m.entry, m.epoch);
            rule(m.epoch == feed.epoch() || had == feed.holds(m.entry), "takes-entries-of-the-newest-log");
        } else if (m.more != null) {
            for (Entry entry : m.more) {
                feed.offer(entry, m.epoch);
            }
        }
        progress(feed);
    }

    void onPromise(PromiseReport m) {
        onMembership(m.membership);
        JournalFeed feed = feeds.of(m.journal.shard);
        if (m.epoch > feed.leaderEpoch || feed.leader == null) {
            feed.leader = m.leader;
            feed.leaderEpoch = m.epoch;
            tellHosts(feed, false);
        } else if (feed.leaderEpoch > 1 && world.now() / TELL_EVERY > feed.toldAt / TELL_EVERY) {
            tellHosts(feed, true); // A host may have been down or cut off, or its own crossbar is.
        }
        feed.reported(m.journal.member, m.epoch, m.through);
        feed.promised(m.epoch, m.afterSequence, m.floor);
        progress(feed);
    }

    private void tellHosts(JournalFeed feed, boolean again) {
        feed.toldAt = world.now();
        for (QueryProcessor[] hosts : layout.hosts[region]) {
            for (QueryProcessor host : hosts) {
                if (again || host.zone == zone) {
                    send(host, new LeaderNews(feed.leader, feed.leaderEpoch, again));
                }
            }
        }
    }

    private void progress(JournalFeed feed) {
        long before = feed.passed();
        boolean moved = feed.advance();
        rule(!feed.takeLate(), "nothing-comes-below-a-promise");
        long passedOver = feed.takePassedOver();
        if (passedOver >= 0) {
            world.observer().restored(place, feed.shard, passedOver, world.now());
        }
        if (moved) {
            if (feed.nextTimestamp() == JournalFeed.NOTHING) {
                world.observer().promised(place, feed.shard, feed.passed(), world.now());
            }
            if (before <= released) {
                mergeSoon();
            }
        }
        if (feed.hungry()) {
            fetchTimer.ensure(feed.lost() ? 0 : FETCH_AGAIN / 10);
        }
    }

    // ---- merge

    /** Merges now, or together with what else comes within the flush interval of the last release. */
    private void mergeSoon() {
        long wait = movedAt + config.flush - world.now();
        if (wait <= 0 || !merged) {
            merge();
        } else {
            flushTimer.ensure(wait);
        }
    }

    private void merge() {
        if (awaited != null && awaited.passed() <= released) {
            return;
        }
        int owners = feeds.owners();
        long upTo = Long.MAX_VALUE;
        for (int shard = owners - 1; shard >= 0; shard--) { // The last promises last.
            JournalFeed feed = feeds.of(shard);
            if (config.bug(PlantedBug.CROSSBAR_SKIPS_JOURNAL) && feed.shard == owners - 1 && owners > 1) {
                continue;
            }
            upTo = Math.min(upTo, feed.passed());
            if (upTo <= released) {
                awaited = feed;
                return;
            }
        }
        long due = feeds.due(upTo);
        int count = 0;
        boolean stoppedAtSplit = false;
        for (Entry next = feeds.poll(due, upTo); next != null; next = feeds.poll(due, upTo)) {
            if (count == batch.length) {
                batch = Arrays.copyOf(batch, count * 2);
            }
            atLeast(next.timestamp, count == 0 ? released + 1 : batch[count - 1].timestamp, "merges-in-order");
            rule(layout.evidence.stands(next), "merges-what-journals-hold");
            feeds.of(next.shard).merges(next, historyFrom, this);
            layout.evidence.merged(next, world.now());
            rule(layout.evidence.hasVotesOfOwners(next), "commits-with-the-owner-of-each-row");
            if (next.isSplit()) {
                layout.shardSplits.onMerged(next);
                mergeJournals(next.newShard() + 1);
                upTo = next.timestamp; // Later commits may be in the new journal.
                stoppedAtSplit = true;
            }
            batch[count++] = next;
            history.add(next);
            world.observer()
                    .delivered(place, next.shard, next.sequence, next.timestamp, next.attempt, next.rows, world.now());
        }
        rule(!layout.evidence.hasSplitOff(owners, upTo - 1), "merges-the-journal-of-every-owner");
        Entry[] entries = count == 0 ? NONE : count == 1 ? batch[0].alone : Arrays.copyOf(batch, count);
        long after = config.bug(PlantedBug.RELEASES_OVER_A_GAP) ? released : Math.max(released, historyFrom);
        release(Math.min(upTo, after), upTo, entries);
        boolean sweeps = upTo / SWEEP_EVERY > released / SWEEP_EVERY;
        released = upTo;
        world.observer().released(place, upTo, world.now());
        if (!moves()) {
            world.observer().happened(EventTypes.WATERMARK_RESUMED, id, -1, -1, world.now());
        }
        movedAt = world.now();
        merged = true;
        if (sweeps) {
            forget();
        }
        if (stoppedAtSplit) {
            mergeSoon();
        }
    }

    /** Makes every later merge wait for the journals of so many shards. */
    private void mergeJournals(int shards) {
        if (feeds.raiseOwners(shards)) {
            fetchTimer.ensure(0);
        }
    }

    /** What no snapshot has storage can get from nobody else, however long all of it was away. */
    private void forget() {
        long before = Math.min(released - config.journalRetention, layout.archives[region].complete());
        while (history.size() > 0 && history.firstTimestamp() <= before) {
            long forgotten = history.dropFirst();
            atLeast(layout.archives[region].complete(), forgotten, "forgets-what-its-snapshot-has");
            // What it skipped when it read a journal again may lie after what it forgets now.
            historyFrom = Math.max(historyFrom, forgotten);
        }
    }

    private void release(long after, long upTo, Entry[] entries) {
        long draw = draw(2, upTo);
        long delay = slowed(config.hop.sample(draw)) + layout.storageHop.sample(Randomness.mix(draw + 1));
        if (entries.length > 0) {
            delay += config.applyTime.sample(Randomness.mix(draw + 2));
        }
        lastArrival = Math.max(lastArrival, world.now() + delay);
        world.simulation().at(lastArrival, new Release(this, after, upTo, entries));
    }

    void arrive(Release m) {
        rule(m.after <= m.upTo, "releases-forwards");
        for (DsqlNode each : subscribers) {
            if (!layout.known.hears(each, this)) {
                continue;
            }
            if (!world.impaired(this, each)) {
                deliver(m, each);
            } else if (world.connects(
                    this, each)) { // A subscriber resynchronizes after a total loss, as after a partition.
                send(each, new SingleRelease(m));
            }
        }
    }

    void deliver(Release m, DsqlNode each) {
        each.onMembership(m.membership);
        atLeast(each.membership().epoch(), m.membership.epoch(), "tells-the-members-with-the-stream");
        ((Subscriber) each).onRelease(this, m.after, m.upTo, m.entries);
    }

    /** A subscriber missed something: it gets all that this crossbar remembers after a time. */
    void onResync(Resync m) {
        if (m.isOfAnEarlierLife()) {
            return; // Its connection ended with it: the answer would look like a gap to who is there now.
        }
        long since = Math.max(m.since, historyFrom);
        long known = history.last();
        while (known >= history.first() && history.timestamp(known) > since) {
            known--;
        }
        send(m.asker, new Replay(this, since, released, history.slice(known + 1, history.last())));
    }

    // ---- what is missing

    private void fetchMissing() {
        for (JournalFeed feed : feeds.all()) {
            if (!feed.hungry()) {
                continue;
            }
            Journal[] members = layout.journals[feed.shard];
            if (feed.lost()) {
                for (Journal each : members) {
                    send(each, new Fetch(this, 0, feed.passed(), fetches++));
                }
            } else {
                int holder = feed.nextHolder();
                rule(feed.isCurrent(holder), "fetches-from-the-newest-log");
                send(members[holder], new Fetch(this, feed.certain() + 1, feed.passed(), fetches++));
            }
            fetchTimer.ensure(FETCH_AGAIN);
        }
    }

    void onFetched(Fetched m) {
        if (m.incarnation != incarnation()) {
            return; // It asked before its crash, and about another place in the journal.
        }
        onMembership(m.membership);
        JournalFeed feed = feeds.of(m.journal.shard);
        feed.reported(m.journal.member, m.epoch, m.through);
        boolean trusting = config.bug(PlantedBug.CROSSBAR_TRUSTS_ONE_REPLICA);
        if (m.epoch < feed.epoch() && !trusting) {
            return; // It follows a leader that has been superseded: what it holds beyond others no quorum holds.
        }
        if (feed.lost()) {
            Fetched start = trusting ? m : feed.startAfter(m);
            if (start == null) {
                return;
            }
            long first = layout.evidence.firstAfter(feed.shard, feed.passed());
            rule(start.goneThrough >= 0 || first == 0 || start.from <= first, "goes-on-where-it-stopped");
            atLeast(feed.following(), config.quorum, "goes-on-where-a-quorum-says");
            goOnFrom(feed, start);
        } else if (m.goneThrough >= 0 && m.from > feed.certain() + 1) {
            goOnFrom(feed, m);
        }
        for (Entry entry : m.entries) {
            feed.offer(entry, m.epoch);
        }
        progress(feed);
    }

    private void goOnFrom(JournalFeed feed, Fetched start) {
        became("reads-again", "merges", "found its position in a journal");
        feed.startAt(start.from);
        world.observer().restored(place, feed.shard, start.from - 1, world.now());
        if (start.goneThrough >= 0) {
            skipTo(start.goneThrough);
        }
    }

    /**
     * What lies before a time is only in the snapshot: this zone's storage has to be made anew from it, and whoever else follows must not
     * take the next release for all that was committed since the last.
     */
    private void skipTo(long time) {
        historyFrom = Math.max(historyFrom, time);
        mergeJournals(layout.known.shardMapAt(time).shards());
        layout.known.replaceBehind(replicas, time);
    }

    @Override
    public void audit() {
        for (JournalFeed feed : feeds.all()) {
            rule(!feed.hungry() || fetchTimer.isSet(), "fetches-what-it-lacks");
        }
    }

    // ---- crash

    @Override
    protected void onCrash() {
        became("merges", "down", "crashed");
        history = new EntryQueue();
        for (JournalFeed feed : feeds.all()) {
            feed.restart(0);
        }
    }

    /** Reads the journals again, from as far back as they keep entries or the snapshot lacks any: subscribers may have missed them. */
    @Override
    protected void onRestart() {
        long archived = config.bug(PlantedBug.CROSSBAR_RESTARTS_BY_THE_CLOCK)
                ? Long.MAX_VALUE
                : layout.archives[region].complete();
        long newest = Math.min(clock.earliest(), archived);
        released = Math.max(0, newest - config.journalRetention);
        historyFrom = released;
        mergeJournals(layout.known.shardMapAt(released).shards());
        atLeast(layout.archives[region].complete(), released, "reads-again-what-no-snapshot-has");
        for (JournalFeed feed : feeds.all()) {
            feed.restart(released);
        }
        fetchTimer.set(0);
        became("down", "reads-again", "restarted");
    }

    // ---- messages

    public boolean hears(Journal journal) {
        return up() && !paused() && world.reachable(journal, this);
    }

    /** A reader of a zone's merged stream. */
    public interface Subscriber {
        /** Everything committed after one timestamp up to another, in order; an empty run moves time on. */
        void onRelease(Crossbar crossbar, long after, long upTo, Entry[] entries);

        /** The same in answer to a {@link Resync}: what was committed up to {@code after} and is missing can't be had any more. */
        void onReplay(Crossbar crossbar, long after, long upTo, Entry[] entries);
    }
}
