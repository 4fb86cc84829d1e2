package dsqlsim.dsql.storage;

import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Kinds;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.cluster.ShardMap;
import dsqlsim.dsql.crossbar.Crossbar;
import dsqlsim.dsql.crossbar.Crossbar.Subscriber;
import dsqlsim.dsql.crossbar.StreamMessages.Resync;
import dsqlsim.dsql.journal.Entry;
import dsqlsim.dsql.queryprocessor.SessionMessages.ReadDone;
import dsqlsim.dsql.storage.ParkedReads.ParkedRead;
import dsqlsim.dsql.storage.PartitionMessages.MapHolder;
import dsqlsim.dsql.storage.PartitionMessages.Read;
import dsqlsim.dsql.storage.PartitionMessages.RestoreProgress;
import dsqlsim.dsql.storage.PartitionMessages.RestoreRows;
import dsqlsim.kernel.Station;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.txn.Survivors;
import dsqlsim.txn.Version;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.ReplicaLag;
import dsqlsim.world.ReplicaLag.LaggingReplica;
import dsqlsim.world.Timer;
import dsqlsim.world.World;
import java.util.Arrays;

/**
 * One replica of a storage partition: applies the merged stream and answers reads as of a start timestamp, once it is complete up to
 * it. Never stale: right now, right later, or not at all.
 */
public final class StorageReplica extends DsqlNode implements Subscriber, MapHolder, Survivors.Copy, LaggingReplica {
    private static final long RESYNC_AGAIN = 20_000_000L;
    private static final Entry[] NONE = {};
    private static final long LOAD_AGAIN = 100_000_000L;

    private final int partition;
    /** The version history that it shares with all replicas whose rows come from the same initial partition. */
    private final int history;

    private final OwnedRows ownedRows;
    public final long createdAt;
    private final Station station;
    private PartitionHistory.ReplicaPosition rows;
    private long watermark = -1;
    /** By shard: the last entry that came since it started from its snapshot, or 0. */
    private final long[] lastSequence;

    private boolean serving;
    /** True from its creation during a run until it begins its first restore. */
    private boolean empty = true;
    /** False until a replica that was created during a run has caught up for the first time. */
    private boolean hasServed;

    /** True while it loads the rows of a restored cluster. The restore has already spent the time for that. */
    private boolean restored;

    /** The time that the current rebuild needs after its restore. */
    private long catchUpNanos;

    private long servesFrom;

    /** True if its rebuild has taken its time, and it waits only for the next release of its feed. */
    private boolean awaitsFeed;

    /** The time of the latest release that reached it. A replay does not count, because a stalled crossbar also sends one. */
    private long releaseHeardAt = -Crossbar.STALL - 1;

    private Crossbar feed;
    private final ParkedReads parked = new ParkedReads();
    private final ReplicaLag lag = new ReplicaLag();

    /** Null unless the run is a scale model with sparse heartbeats. */
    private final SparseWatermark sparse;

    private final Timer resyncTimer = new Timer(this, Kinds.TIMER, this::resync);
    private final Timer rebuildTimer = new Timer(this, Kinds.TIMER, this::load);
    private final Timer caughtUpTimer = new Timer(this, Kinds.TIMER, this::onCatchUpEnd);
    public final StorageReplacement replacement = new StorageReplacement(this);

    /** Creates an empty replica. */
    public StorageReplica(
            World world, Layout layout, String name, int region, int zone, int partition, RowRange range) {
        super(world, layout, "storage", name, region, zone, partition);
        this.partition = partition;
        this.createdAt = world.now();
        this.history = range.history();
        this.ownedRows = new OwnedRows(this, range);
        this.station = new Station(config.storageCapacity);
        this.sparse = config.sparseInterval > 0 ? new SparseWatermark(config.sparseInterval) : null;
        this.lastSequence = new long[ShardMap.MAX_SHARDS];
    }

    /** Makes this one of the replicas with which the cluster starts. */
    public void serveFromStart() {
        rows = layout.histories[history].begin();
        watermark = 0;
        empty = false;
        serving = true;
        hasServed = true;
    }

    RowRange range() {
        return ownedRows.range();
    }

    public boolean hasServed() {
        return hasServed;
    }

    @Override
    public long watermark() {
        return watermark;
    }

    @Override
    public ReplicaLag lag() {
        return lag;
    }

    /** Whether it answers reads: not while it is being replaced. */
    public boolean serving() {
        return serving;
    }

    /** Returns the earliest time at which its rebuild can end. */
    public long servesFrom() {
        return servesFrom;
    }

    // ---- as an audit reads it

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean serves() {
        return up() && serving && !rows.leftBehind();
    }

    @Override
    public boolean has(int row) {
        return ownedRows.owns(row);
    }

    @Override
    public Version asOf(int row, long timestamp) {
        return rows.asOf(row, timestamp);
    }

    @Override
    public Survivors.CopyTable table() {
        return rows == null ? null : rows.history();
    }

    // ---- the stream

    @Override
    public void onRelease(Crossbar crossbar, long after, long upTo, Entry[] entries) {
        releaseHeardAt = world.now();
        apply(crossbar, after, upTo, entries);
        if (awaitsFeed) {
            serve();
        }
    }

    private void apply(Crossbar crossbar, long after, long upTo, Entry[] entries) {
        feed = crossbar;
        rule(!serving || !parked.anyReady(watermark), "answers-as-soon-as-it-can");
        if (rows == null || leftBehind()) {
            return;
        }
        if (after > watermark) {
            resyncTimer.ensure(0);
            return;
        }
        if (upTo <= watermark) {
            return;
        }
        layout.archives[region].take(this, world.now(), after, upTo, entries);
        for (Entry entry : entries) {
            noteSequence(entry);
            if (entry.timestamp > watermark && (entry.partitions >>> (history & 63) & 1) != 0) {
                rows.apply(entry, world.now());
            }
        }
        atLeast(watermark, after, "applies-without-a-gap");
        rows.completeTo(upTo);
        if (leftBehind()) {
            return;
        }
        watermark = upTo;
        if (sparse != null) {
            sparse.released(upTo, world.now());
        }
        if (serving) {
            wake();
        }
    }

    /** Each journal's entries come one after the other, from the first after its snapshot on. */
    private void noteSequence(Entry entry) {
        if (entry.timestamp > watermark) {
            long before = lastSequence[entry.shard];
            rule(before == 0 || entry.sequence == before + 1, "applies-every-entry");
            lastSequence[entry.shard] = entry.sequence;
        }
    }

    /** Whether it was still or cut off for so long that it can't catch up; then its replacement starts. */
    private boolean leftBehind() {
        boolean behind = rows.leftBehind();
        if (behind && !config.bug(PlantedBug.LAGGARD_NOT_REPLACED)) {
            rebuild();
        }
        rule(!behind || rows == null, "replaces-what-is-left-behind");
        return behind;
    }

    @Override
    public void onReplay(Crossbar crossbar, long after, long upTo, Entry[] entries) {
        if (rows != null && after > watermark) {
            rebuild();
        } else {
            apply(crossbar, after, upTo, config.bug(PlantedBug.STORAGE_SKIPS_REPLAYS) ? NONE : entries);
        }
    }

    private void resync() {
        if (feed != null && rows != null) {
            send(feed, new Resync(this, watermark));
            resyncTimer.set(RESYNC_AGAIN);
            if (layout.known.released(feed) <= watermark) {
                resyncTimer.cancel();
            }
        }
    }

    // ---- reads

    void onRead(Read m) {
        if (ownedRows.redirects(m)) {
            return;
        }
        if (!serving || leftBehind()) {
            answer(m, null, true);
        } else if (tooOld(m)) {
            answer(m, null, false);
        } else if (m.start <= readable() || config.bug(PlantedBug.SERVE_BELOW_WATERMARK)) {
            answer(m, read(m), false);
        } else {
            parked.add(m);
            m.session.readWaits.onParked(m, world.now());
        }
    }

    /** Returns the highest start timestamp at which a read is answered. */
    private long readable() {
        return config.sparseHeartbeats ? sparse.reach(watermark) : watermark;
    }

    /** Its clock says when, unless that is behind: then what it has let go does. */
    private boolean tooOld(Read m) {
        return m.start < clock.earliest() - config.retention || !rows.keeps(m.start);
    }

    /** No further than this replica has applied, whatever others that share its history have. */
    private Version read(Read m) {
        rule(serving && up(), "reads-where-it-serves");
        atLeast(readable(), m.start, "reads-below-the-watermark");
        boolean owned = ownedRows.owns(m.row);
        rule(owned, "reads-rows-that-it-owns");
        return owned ? rows.asOf(m.row, Math.min(m.start, watermark)) : null;
    }

    private void wake() {
        while (parked.anyReady(readable())) {
            ParkedRead next = parked.removeFirst();
            if (!ownedRows.redirects(next.read)) {
                answer(next.read, read(next.read), false);
            }
        }
    }

    private void answer(Read m, Version version, boolean elsewhere) {
        if (config.eviction && !membership.counts(m.session.host.region) && !config.bug(PlantedBug.TWO_WRITERS)) {
            return; // A region that was voted out reads nothing, even if its query processors have not heard of that
            // yet.
        }
        long now = world.now();
        long waits = elsewhere || m.start <= watermark || sparse == null ? 0 : sparse.waitNanos(m.start, now);
        long waited = elsewhere ? -1 : m.session.readWaits.onAnswer(m, now);
        if (waited >= 0) {
            world.observer().readWaited(region, waited + waits, now);
        }
        rule(membership.counts(m.session.host.region) || !config.eviction, "answers-members");
        boolean tooOld = !elsewhere && tooOld(m);
        rule(elsewhere || tooOld || rows.keeps(m.start), "answers-from-what-it-keeps");
        rule(
                !tooOld
                        || m.start
                                < Math.max(clock.earliest(), layout.evidence.mergedThrough() - config.ahead)
                                        - config.retention,
                "keeps-versions-for-the-retention");
        long service = config.readTime.sample(draw(7, m.identity()));
        // Reads are repeated because a fault slows this replica, or because it is overloaded. Only the latter are load.
        if (!elsewhere && (m.round == 0 || slowed(service) == service)) {
            layout.heat.read(this, m.row, m.round > 0, service * world.weight(m.attempt));
        }
        long departure = elsewhere || service == 0 ? now : doneAt(station, service, m.attempt);
        send(
                m.session.host,
                new ReadDone(m, version, elsewhere, tooOld, layout.injections.catalogVersion()),
                departure + waits);
    }

    @Override
    public long backlogNanos() {
        return station.backlog(world.now());
    }

    // ---- splits

    void onRestore(RestoreRows m) {
        if (empty) {
            rebuild();
        } else if (rows != null) {
            boolean caughtUp = serving && watermark >= m.upTo;
            rule(!caughtUp || watermark >= m.upTo, "reports-its-lag");
            send(m.coordinator, new RestoreProgress(this, caughtUp, m.sentAt));
        }
    }

    /** A replica that missed every request to restore was published with the others, and begins now. */
    @Override
    public void learn(PartitionMap map) {
        ownedRows.learn(map);
        if (empty) {
            rebuild();
        }
        rule(!empty, "published-replicas-restore");
    }

    // ---- loss and replacement

    @Override
    protected void onCrash() {
        became(state(), "down", "crashed");
        parked.clear();
        station.clear(world.now());
    }

    /** Storage does not sync its writes to disk (the DSQL paper, section 5), so its rows do not survive a power loss. */
    @Override
    protected void onPowerLoss() {
        restored = false;
        drop();
    }

    /** A replica whose process has crashed resumes from the rows on its host, which is inferred. Without them, it is rebuilt. */
    @Override
    protected void onRestart() {
        rule(!lostPower() || !serving, "rebuilds-after-a-power-loss");
        became("down", state(), "restarted");
        if (!serving && !empty) {
            rebuild();
        } else if (serving && feed != null) {
            resyncTimer.set(0);
        }
    }

    @Override
    protected void onHoldsChanged() {
        replacement.reconsider();
    }

    /** Continues on a new host, which has already spent the time to restore the snapshot and to catch up. */
    void moveToNewHost() {
        drop();
        world.replaceHost(this);
        rebuild(0, 0);
    }

    private String state() {
        return serving ? "serves" : empty ? "empty" : "rebuilds";
    }

    /** Its rows are gone: a replacement starts, now or when its host is back. */
    public void loseDisk() {
        if (up()) {
            rebuild();
        } else {
            drop();
        }
    }

    private void drop() {
        if (rows != null) {
            rows.close();
        }
        rows = null;
        Arrays.fill(lastSequence, 0);
        watermark = -1;
        serving = false;
        awaitsFeed = false;
    }

    /** Starts to restore its rows from the snapshot. Reads go to other replicas until it has caught up. */
    public void rebuild() {
        if (restored) {
            rebuild(0, 0);
        } else {
            rebuild(restoreNanos(), world.timers().start("journal.catch-up-rate", catchUpNanos(world.now())));
        }
    }

    /** Lets a replica that has lost its rows serve as soon as it runs, because it now stands for one of a restored cluster. */
    public void skipRebuild() {
        restored = !serving && !empty;
        if (restored && up()) {
            rebuild();
        }
    }

    private void rebuild(long restoreNanos, long catchUpNanos) {
        if (serving) {
            became("serves", "rebuilds", "its rows are lost or too old");
        } else if (empty) {
            became("empty", "rebuilds", "it begins to restore its rows");
        }
        empty = false;
        drop();
        caughtUpTimer.cancel();
        this.catchUpNanos = catchUpNanos;
        servesFrom = world.now() + restoreNanos + catchUpNanos;
        rebuildTimer.set(restoreNanos);
    }

    long restoreNanos() {
        return world.timers()
                .start(hasServed ? config.replacementTime : config.splitRestoreTime, draw(4, incarnation()));
    }

    /** Returns the time to replay the journals since the snapshot. The two ages differ only if a scenario sets both. */
    long catchUpNanos(long since) {
        long age = hasServed ? config.snapshotAge : config.splitSnapshotAge;
        return (long) ((hasServed && config.statesSnapshotAge ? age : Math.min(age, since)) / config.catchUpRate);
    }

    private void load() {
        Archive archive = layout.known.newestArchive(this);
        if (!archive.usable()) {
            rebuildTimer.set(LOAD_AGAIN);
            return;
        }
        rows = archive.restore(history);
        watermark = config.bug(PlantedBug.READMIT_WATERMARK_NOW) ? clock.earliest() : archive.complete();
        atLeast(archive.complete(), watermark, "starts-where-its-snapshot-ends");
        caughtUpTimer.set(config.bug(PlantedBug.READMIT_WATERMARK_NOW) ? 0 : catchUpNanos);
        if (feed != null) {
            resyncTimer.set(0);
        }
    }

    /** A replica cannot catch up with a silent feed, such as that of a zone which is cut off. */
    private void onCatchUpEnd() {
        awaitsFeed = true;
        if (world.now() - releaseHeardAt <= Crossbar.STALL) {
            serve();
        }
    }

    private void serve() {
        if (leftBehind()) {
            return; // What it lacks came before it had caught up, and is not kept any more.
        }
        atLeast(releaseHeardAt, world.now() - Crossbar.STALL, "is-ready-only-with-a-live-feed");
        awaitsFeed = false;
        serving = true;
        became("rebuilds", "serves", "caught up");
        if (hasServed && !restored) {
            world.observer().happened(EventTypes.REPLICA_REPLACED, id, partition, -1, world.now());
        }
        restored = false;
        hasServed = true;
        wake();
    }

    @Override
    public void audit() {
        boolean pending = rebuildTimer.isSet() || caughtUpTimer.isSet() || awaitsFeed;
        rule(serving || empty || pending, "replacement-has-an-end");
    }
}
