package dsqlsim.dsql.cluster;

import dsqlsim.architecture.ClientSites.ClientSite;
import dsqlsim.architecture.Connection;
import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.adjudicator.Leader;
import dsqlsim.dsql.controlplane.ControlPlane;
import dsqlsim.dsql.controlplane.Drains;
import dsqlsim.dsql.controlplane.MembershipMessages.Membership;
import dsqlsim.dsql.controlplane.ServiceMeter;
import dsqlsim.dsql.crossbar.Crossbar;
import dsqlsim.dsql.journal.Entry;
import dsqlsim.dsql.journal.Journal;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.dsql.queryprocessor.Session;
import dsqlsim.dsql.storage.Archive;
import dsqlsim.dsql.storage.PartitionMap;
import dsqlsim.dsql.storage.RowRange;
import dsqlsim.dsql.storage.StorageChange;
import dsqlsim.dsql.storage.StorageReplica;
import dsqlsim.kernel.Event;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.world.World;

/**
 * The short cuts of the model: what parts of DSQL know of each other without a message, with the reason why each may. All else that a node
 * knows came to it by message, timer, clock or disk.
 */
public final class LocalKnowledge {
    private final Layout layout;

    LocalKnowledge(Layout layout) {
        this.layout = layout;
    }

    // ---- an adjudicator and the journal replica on its host: what one writes to their disk the other reads there

    /** The highest epoch that the replica beside an adjudicator granted. */
    public long grantedEpoch(Adjudicator beside) {
        return beside.journal.grantedEpoch();
    }

    /** The region of the last candidate that the replica beside an adjudicator supported; the preferred region if it has forgotten that. */
    public int grantedRegion(Adjudicator beside) {
        return beside.journal.voter.grantedRegion(layout.preferred(beside.shard).region);
    }

    /** Up to when the replica beside an adjudicator granted a lease, in nanoseconds. */
    public long grantedLease(Adjudicator beside) {
        return beside.journal.grantedLease();
    }

    /** Whether the replica beside an adjudicator lost its disk and counts for nothing yet. */
    public boolean learns(Adjudicator beside) {
        return beside.journal.learner();
    }

    /** A replica has granted an epoch, or has heard its winner. The local standbys restart their election timeouts. */
    public void granted(Journal replica) {
        for (Adjudicator each : layout.adjudicators[replica.shard]) {
            if (each.journal == replica) {
                each.onOwnReplicaGranted();
            }
        }
    }

    /** A candidate has won with the grant of the replica beside it. */
    public void won(Adjudicator beside, long epoch) {
        beside.journal.voter.bind(epoch);
    }

    /** A replica's grants are void: who stands beside it counts on them no longer. */
    public void lostGrants(Journal replica) {
        for (Adjudicator each : layout.adjudicators[replica.shard]) {
            if (each.journal == replica) {
                each.onOwnReplicaLost();
            }
        }
    }

    // ---- a region's control plane and the telemetry of its own region

    /**
     * Returns true if a region's running journal replicas hold all settled entries, and each partition is complete up to a time in most
     * zones. A stopped replica does not count, because a member region serves without it too.
     */
    public boolean isComplete(int region, long least) {
        for (Journal[] shard : layout.journals) {
            for (Journal each : shard) {
                if (each.region == region && each.up() && !each.paused() && !each.caughtUp()) {
                    each.rule(each.up(), "readmission-awaits-no-stopped-replica");
                    return false;
                }
            }
        }
        PartitionMap map = layout.storage.map(region);
        for (int partition : map.partitions()) {
            int complete = 0;
            for (StorageReplica[] inZone : map.replicasByZone(partition)) {
                complete += isAnyComplete(inZone, least) ? 1 : 0;
            }
            if (2 * complete <= layout.geography.zones(region)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAnyComplete(StorageReplica[] replicas, long least) {
        for (StorageReplica each : replicas) {
            if (each.up() && each.serving() && each.watermark() >= least) {
                return true;
            }
        }
        return false;
    }

    /** By how much the foremost merged stream of a region is behind the clock of its control plane; 0 in a witness. */
    public long lag(ControlPlane asker) {
        if (asker.region >= layout.fullRegions) {
            return 0;
        }
        long released = layout.archives[asker.region].complete(); // Crossbars that restart go back further.

        for (Crossbar each : layout.crossbars[asker.region]) {
            released = Math.max(released, each.released());
        }
        return Math.max(0, asker.clock.earliest() - released);
    }

    /** Whether a region could do its work without the others: its journals are up and have their logs, and each partition is fed and served in some zone. */
    public boolean couldServe(int region) {
        for (Journal[] shard : layout.journals) {
            for (Journal each : shard) {
                if (each.region == region && (!each.up() || each.adopting())) {
                    return false;
                }
            }
        }
        PartitionMap map = layout.storage.map(region);
        for (int partition : map.partitions()) {
            boolean served = false;
            for (StorageReplica each : map.replicasOf(partition)) {
                served |= each.serves() && layout.crossbars[region][each.zone].up();
            }
            if (!served) {
                return false;
            }
        }
        return true;
    }

    /** Whether a journal or leader of a region and one of another have heard each other since a time. */
    public boolean hears(int region, int other, long since) {
        for (int shard = 0; shard < layout.shards; shard++) {
            for (Journal each : layout.journals[shard]) {
                if (each.region == region && each.hears(other, since)) {
                    return true;
                }
            }
            for (Adjudicator each : layout.adjudicators[shard]) {
                if (each.region == region && each.hears(other, since)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The peers whose journals or leaders exchange messages with those of a control plane's region, one bit each. */
    public int replicatesTo(ControlPlane asker) {
        long since = asker.world().now() - layout.config.detect / 2;
        int regions = 0;
        for (int other = 0; other < layout.fullRegions; other++) {
            regions |= other != asker.region && hears(asker.region, other, since) ? 1 << other : 0;
        }
        return regions;
    }

    /** Whether each of a region's journal replicas counts for quorums: none has lost its disk and learns anew. */
    public boolean journalsCount(int region) {
        for (Journal[] shard : layout.journals) {
            for (Journal each : shard) {
                if (each.region == region && each.learner()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The shards whose journal replica in a region could vote now, one bit each. */
    public long voting(int region) {
        long shards = 0;
        for (Journal[] shard : layout.journals) {
            for (Journal each : shard) {
                if (each.region == region && each.up() && !each.paused() && !each.adopting() && !each.learner()) {
                    shards |= 1L << each.shard;
                }
            }
        }
        return shards;
    }

    /** The shards without a leader in a region that a quorum follows, one bit each. */
    public long leaderless(int region) {
        long shards = -1L >>> Long.SIZE - layout.shards;
        for (Adjudicator[] shard : layout.adjudicators) {
            for (Adjudicator each : shard) {
                if (each.region == region
                        && !each.paused()
                        && each.leader() != null
                        && each.leader().hasQuorum()) {
                    shards &= ~(1L << each.shard);
                }
            }
        }
        return shards;
    }

    /** By shard: who of a region should lead it now, the preferred adjudicator or another that is up; null where another region should. */
    public Adjudicator[] heirs(int region) {
        Adjudicator[] heirs = new Adjudicator[layout.shards];
        for (int shard = 0; shard < heirs.length; shard++) {
            Adjudicator preferred = layout.preferred(shard);
            heirs[shard] = preferred.region == region ? heir(preferred) : null;
        }
        return heirs;
    }

    private Adjudicator heir(Adjudicator preferred) {
        if (mayLead(preferred)) {
            return preferred;
        }
        for (Adjudicator each : layout.adjudicators[preferred.shard]) {
            if (each.region == preferred.region && mayLead(each)) {
                return each;
            }
        }
        return null;
    }

    private boolean mayLead(Adjudicator each) {
        boolean drained = layout.controlPlanes[each.region].drains().covers(each);
        return each.up() && !each.paused() && each.clock.usable() && !drained;
    }

    /** The epoch under which an adjudicator leads, or 0. */
    public long epochOf(Adjudicator each) {
        return each.up() && each.leader() != null ? each.leader().epoch() : 0;
    }

    /** The endpoint is part of the control plane's own service. */
    public void refuseConnections(int region, long until) {
        layout.routers[region].refuse(until);
    }

    // ---- a region's endpoint and its hosts, whose load its balancer sees

    /** How many connections a region's hosts serve. */
    public int connections(int region) {
        int count = 0;
        for (QueryProcessor[] zone : layout.hosts[region]) {
            for (QueryProcessor host : zone) {
                count += host.sessions();
            }
        }
        return count;
    }

    /**
     * The host with the fewest sessions in a zone, or in the next one that has a host that may begin; null when there is none. One that has
     * crashed asks by the proxies before it, and gets another than itself. A drained host is the last resort.
     */
    public QueryProcessor leastBurdened(DsqlNode asker, int firstZone) {
        QueryProcessor host = leastBurdened(asker, firstZone, asker.drains());
        return host != null ? host : leastBurdened(asker, firstZone, Drains.NONE);
    }

    private QueryProcessor leastBurdened(DsqlNode asker, int firstZone, Drains avoided) {
        QueryProcessor[][] zones = layout.hosts[asker.region];
        for (int i = 0; i < zones.length; i++) {
            QueryProcessor best = null;
            for (QueryProcessor each : zones[(firstZone + i) % zones.length]) {
                boolean reached = (!asker.up() || answers(each, asker)) && !avoided.covers(each);
                if (each != asker && each.begins() && reached && (best == null || each.sessions() < best.sessions())) {
                    best = each;
                }
            }
            if (best != null) {
                return best;
            }
        }
        return null;
    }

    /** Whether its endpoint has a way to a host: one that is cut off misses its health checks. */
    public boolean isInService(QueryProcessor host) {
        return answers(host, layout.routers[host.region]);
    }

    private static boolean answers(QueryProcessor host, DsqlNode asker) {
        return asker.world().reachable(asker, host) && !asker.world().isCut(host, asker);
    }

    /** The endpoint's proxies carry every connection, so they can close those of a host that they cannot reach. */
    public void closeSessions(QueryProcessor host) {
        host.closeSessions();
    }

    /** Returns true if its endpoint drains a host. The endpoint's proxies act on that, so the host need not have heard of it. */
    public boolean isDrained(QueryProcessor host) {
        return layout.routers[host.region].drains().covers(host);
    }

    /** Returns true if no packet passes between a host and a leader. Missing TCP acknowledgements distinguish that from a slow leader. */
    public boolean isCutOff(QueryProcessor host, Adjudicator leader) {
        return !host.world().connects(host, leader);
    }

    /** Reports a paused host. The endpoint forwards each request to its host, so it notices a pause. */
    public void forwardsTo(QueryProcessor host) {
        DsqlNode router = layout.routers[host.region];
        if (host.paused() && router.up() && !router.paused()) {
            router.complain(host);
        }
    }

    /** Returns true if a node's process has crashed on a running host. The reset of a connection shows that at once. */
    public boolean refusesConnections(DsqlNode node) {
        return !node.up() && !node.lostPower();
    }

    /** Returns a session's link to its region's telemetry. The telemetry only prevents evictions, so no guarantee depends on it. */
    public ServiceMeter.WaitClock waitClock(QueryProcessor host) {
        return layout.controlPlanes[host.region].health.service.new WaitClock();
    }

    /** A host lends a query processor to a connection; the time that this takes is the endpoint's. */
    public Session lend(QueryProcessor host, Connection to, ClientSite site) {
        return host.lend(to, site);
    }

    // ---- storage splits: the catalog and the fleet of machines are services of the control plane

    /** Passes an accepted change to a region. The order only starts the protocol, so no guarantee depends on when it arrives. */
    public void order(int region, StorageChange change) {
        layout.controlPlanes[region].storage.accept(change);
    }

    /** Creates an empty replica and subscribes it to its zone's stream. The replica is down if its zone is. */
    public StorageReplica provision(ControlPlane asker, int zone, int partition, RowRange range) {
        int region = asker.region;
        long earlier = layout.storage.replicas(region).stream()
                .filter(each -> each.shard == partition && each.zone == zone)
                .count();
        String name = "storage-" + partition + (earlier == 0 ? "" : "-r" + (earlier + 1)) + "."
                + layout.geography.zoneName(region, zone);
        StorageReplica replica = new StorageReplica(asker.world(), layout, name, region, zone, partition, range);
        layout.storage.register(replica);
        layout.crossbars[region][zone].addReplica(replica);
        asker.world().admit(replica);
        return replica;
    }

    // ---- backpressure from storage on large commits

    /**
     * Lets a query processor start on the rows of a queued commit. The cluster-wide queues stand for backpressure,
     * whose messages are not modelled. They only delay commits, so no guarantee depends on them.
     */
    public void admit(QueryProcessor host, long workNanos, Event done) {
        host.world().simulation().after(host.worksFor(workNanos), done);
    }

    /** Keeps the queue of a key range waiting while storage writes the rows of a query processor's commit. */
    public void occupyRange(QueryProcessor host, long storageNanos, Event free) {
        host.world().simulation().after(storageNanos, free);
    }

    // ---- the stream within a zone

    /** Whether a subscriber gets what its crossbar releases: one event stands for the messages to all of them. */
    public boolean hears(DsqlNode subscriber, Crossbar feed) {
        return subscriber.up() && !subscriber.paused() && feed.world().reachable(feed, subscriber);
    }

    /** How far a crossbar has released: what its subscribers would hear with its next release. */
    public long released(Crossbar feed) {
        return feed.released();
    }

    /**
     * The shard map of a node that has the merged stream up to a timestamp. Each split record up to that time was in the stream, or in
     * the snapshot from which the node started. All nodes share the versions, so that none builds its own copy.
     */
    public ShardMap shardMapAt(long complete) {
        return layout.shardSplits.map().asOf(complete);
    }

    /** The crossbar that a regional journal replica talks to: it is a service in every zone, and reaches all through one that is up. */
    public Crossbar listener(Journal asker, int region) {
        for (Crossbar each : layout.crossbars[region]) {
            if (each.hears(asker)) {
                return each;
            }
        }
        return null;
    }

    /** What lies before a time is only in the snapshot: storage that a crossbar feeds, and that has not come so far, is made anew. */
    public void replaceBehind(StorageReplica[] fed, long time) {
        for (StorageReplica each : fed) {
            if (each.up() && each.watermark() < time) {
                each.rebuild();
            }
        }
    }

    /**
     * With continuous promises leaders promise a start timestamp as soon as somebody takes it: the model's stand-in for promises that
     * never pause, which would cost an event each. A scale model asks in the same way for a heartbeat that it would omit.
     */
    public void promiseReaching(long start) {
        for (Adjudicator[] shard : layout.adjudicators) {
            for (Adjudicator each : shard) {
                if (each.leader() != null && each.up() && !each.paused()) {
                    each.leader().closedTimestamps().reaching(start);
                }
            }
        }
    }

    // ---- the future: what is left out because nobody would notice changes nothing for anybody

    /**
     * Until when nobody will wait for a promise, as far as can be foreseen, or 0: no transaction runs, every shard is led by somebody who
     * waits for nothing, no stream stands still, and nothing but routine is due.
     */
    public long idleUntil(Adjudicator asker) {
        if (layout.storage.underWay()) {
            return 0; // A new replica catches up only while the stream moves.
        }
        if (layout.shardSplits.underWay()) {
            return 0;
        }
        for (Crossbar[] region : layout.crossbars) {
            for (Crossbar each : region) {
                if (!each.moves()) {
                    return 0;
                }
            }
        }
        for (Adjudicator[] shard : layout.adjudicators) {
            if (!isLedInPeace(shard)) {
                return 0;
            }
        }
        for (QueryProcessor[][] region : layout.hosts) {
            for (QueryProcessor[] zone : region) {
                for (QueryProcessor each : zone) {
                    if (each.busy()) {
                        return 0;
                    }
                }
            }
        }
        return asker.world().idleUntil();
    }

    private static boolean isLedInPeace(Adjudicator[] shard) {
        for (Adjudicator each : shard) {
            Leader leader = each.leader();
            if (leader != null && leader.deciding()) {
                return !leader.certifier().awaitsStream();
            }
        }
        return false;
    }

    // ---- snapshots in object storage, which says how far each goes

    /** The snapshot that reaches furthest of those that a node can reach: a region takes a peer's after a long outage. */
    public Archive newestArchive(DsqlNode asker) {
        Archive newest = layout.archives[asker.region];
        for (int region = 0; region < layout.archives.length; region++) {
            Archive other = layout.archives[region];
            boolean newer = other.complete() > newest.complete() || !newest.usable();
            if (region != asker.region && newer && other.usable() && reaches(asker, region)) {
                asker.rule(
                        !asker.world().isCut(layout.controlPlanes[region], asker), "reads-snapshots-that-it-reaches");
                newest = other;
            }
        }
        return newest;
    }

    /** Whether journals have dropped what a region's snapshot lacks, as they may while it is voted out. */
    public boolean hasGap(int region) {
        for (Journal[] shard : layout.journals) {
            for (Journal each : shard) {
                if (each.log().droppedThrough() > layout.archives[region].complete()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a node could read from another region now, whose control plane stands for it. */
    private boolean reaches(DsqlNode asker, int region) {
        World world = asker.world();
        ControlPlane other = layout.controlPlanes[region];
        boolean reachable = world.reachable(asker, other) && world.reachable(other, asker);
        return !other.membership().silentTowards(asker.region) && reachable
                || layout.config.bug(PlantedBug.SNAPSHOT_THROUGH_A_CUT);
    }

    /**
     * Up to which commit timestamp journals may drop entries when the newest is of {@code newest}: they keep them for their retention,
     * and until every member region has them in its snapshot.
     */
    public long droppable(long newest, Membership membership) {
        return Math.min(newest - layout.config.journalRetention, archived(membership));
    }

    /** Whether no replica of its journal has dropped an entry: who lacks it can read it there. */
    public boolean isInJournals(Entry entry) {
        for (Journal each : layout.journals[entry.shard]) {
            if (entry.sequence < each.log().first()) {
                return false;
            }
        }
        return layout.journals[entry.shard].length > 0;
    }

    /** Up to which commit timestamp the snapshot of every member region reaches. */
    public long archived(Membership membership) {
        long archived = Long.MAX_VALUE;
        for (int region = 0; region < layout.archives.length; region++) {
            archived = membership.counts(region) ? Math.min(archived, layout.archives[region].complete()) : archived;
        }
        return archived;
    }

    /** Returns the usual one-way delay between two nodes. It is part of the cluster's configuration. */
    public long nominalDelay(DsqlNode from, DsqlNode to) {
        return from.world().nominalDelay(from, to);
    }
}
