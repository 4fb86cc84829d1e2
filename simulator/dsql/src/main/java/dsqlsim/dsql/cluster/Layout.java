package dsqlsim.dsql.cluster;

import dsqlsim.architecture.ClientSites;
import dsqlsim.architecture.Injections;
import dsqlsim.collect.Divisor;
import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.adjudicator.ClockLead;
import dsqlsim.dsql.adjudicator.ContendedCommits;
import dsqlsim.dsql.controlplane.ControlPlane;
import dsqlsim.dsql.controlplane.MembershipMessages.Membership;
import dsqlsim.dsql.crossbar.Crossbar;
import dsqlsim.dsql.journal.EntryPage.Entries;
import dsqlsim.dsql.journal.Journal;
import dsqlsim.dsql.queryprocessor.BulkCommits;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.dsql.queryprocessor.SessionRouter;
import dsqlsim.dsql.scaling.ScalingController;
import dsqlsim.dsql.scaling.ShardSplits;
import dsqlsim.dsql.storage.Archive;
import dsqlsim.dsql.storage.PartitionHistory;
import dsqlsim.dsql.storage.StorageCatalog;
import dsqlsim.random.Distribution;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The layout of a deployment: its nodes by their parts, and its rows by shard and partition. Rows are dealt out to shards one by one
 * and to partitions in blocks.
 */
public final class Layout {
    private static final int BLOCK = 64;

    /** The places of the cluster. Clients can be in further regions. */
    public final Geography geography;
    /** The number of shards that have nodes. The last one owns no rows until its split is decided. */
    public int shards;

    /** The number of partitions, including those that an accepted split is still creating. */
    public int partitions;

    public final Config config;

    private final Divisor byPartitions;
    /** How many regions have endpoints and storage: all full ones, or only the first in the design for one region. */
    public final int fullRegions;

    /** The full regions in the order in which they lead shards. */
    private final List<Integer> leadingOrder = new ArrayList<>();

    /** By shard, then by member: zones of the region (single region) or regions, witness last. */
    public Journal[][] journals;
    /** By shard: every adjudicator that may lead it. */
    public Adjudicator[][] adjudicators;
    /** By full region, zone. */
    public final Crossbar[][] crossbars;
    /** The storage replicas and the partition maps. */
    public final StorageCatalog storage;
    /** By full region, zone: query processor hosts. */
    public final QueryProcessor[][][] hosts;
    /** By region; only in the multi-region design. */
    public final ControlPlane[] controlPlanes;

    public final SessionRouter[] routers;
    /** By initial partition: the row versions, which all replicas that applied the same entries share. */
    public final PartitionHistory[] histories;

    /** By full region: the continuous snapshot. */
    public final Archive[] archives;
    /** From the crossbar to the replicas of its zone, beside the crossbar's own hop. */
    public Distribution storageHop = Distribution.ZERO;

    /** Where clients are. */
    public ClientSites sites;

    public final LocalKnowledge known = new LocalKnowledge(this);
    public final ShardSplits shardSplits;
    public final Evidence evidence = new Evidence(this);

    public final Entries entries = new Entries(this);
    public final ClockLead.LeadCoverage leadCoverage = new ClockLead.LeadCoverage();
    public final ContendedCommits contendedCommits = new ContendedCommits(this);
    public final BulkCommits bulkCommits = new BulkCommits(this);
    /** Receives the work of leaders and storage, as the control plane does. */
    public ScalingController heat;

    public final Injections injections = new Injections();
    /** How long a client holds a silent connection for alive, in nanoseconds. */
    public long connectionTimeout;

    public Layout(Geography geography, Config config, int shards, int partitions) {
        this.geography = geography.database();
        this.config = config;
        this.shards = shards;
        this.partitions = partitions;
        shardSplits = new ShardSplits(this);
        byPartitions = new Divisor(partitions);
        fullRegions = config.multiRegion ? geography.fullRegions() : 1;
        int full = fullRegions;
        for (int region = 0; region < full; region++) {
            leadingOrder.add(region);
        }
        journals = new Journal[shards][0];
        adjudicators = new Adjudicator[shards][];
        crossbars = new Crossbar[full][];
        storage = new StorageCatalog(this);
        hosts = new QueryProcessor[full][][];
        controlPlanes =
                new ControlPlane[config.multiRegion ? this.geography.regions().size() : 1];
        routers = new SessionRouter[full];
        histories = new PartitionHistory[partitions];
        for (int i = 0; i < partitions; i++) {
            histories[i] = new PartitionHistory(this, i);
        }
        archives = new Archive[full];
        for (int i = 0; i < full; i++) {
            archives[i] = new Archive(this, histories);
        }
    }

    /** Assigns shards to regions by their names, so that the order in which a scenario lists its peers has no effect. */
    public void leadByName() {
        leadingOrder.sort(Comparator.comparing(geography::regionName));
    }

    /** Returns true if the cluster has three full regions and no witness. */
    public boolean threePeers() {
        return fullRegions == 3;
    }

    /** The remaining region of a multi-region cluster, which always has three. */
    public static int third(int one, int other) {
        return 3 - one - other;
    }

    /** The region whose standbys are first to replace a shard's leader in a failed region. Three peers share the shards. */
    public int successor(int shard, int failedRegion) {
        int step = threePeers() ? 1 + shard / fullRegions % 2 : 1;
        return leadingOrder.get((leadingOrder.indexOf(failedRegion) + step) % fullRegions);
    }

    /** Makes room for the nodes of one more shard, and returns its number. */
    int addShard() {
        journals = Arrays.copyOf(journals, shards + 1);
        adjudicators = Arrays.copyOf(adjudicators, shards + 1);
        return shards++;
    }

    /** The owner of a row after all decided splits. The protocol uses the map of a request or a node instead. */
    public int shardOf(int row) {
        return shardSplits.map().shardOf(row);
    }

    /** The partition that owned a row at the start of the run. */
    public int historyOf(int row) {
        return byPartitions.remainder(row / BLOCK);
    }

    /** The position of a row among the rows of its initial partition. */
    public int indexInHistory(int row) {
        return byPartitions.quotient(row / BLOCK) * BLOCK + row % BLOCK;
    }

    /** Names the way between two places for messages that travel together: regions where journals are regional, else zones. */
    public int path(DsqlNode from, int toRegion, int toZone) {
        int zones = config.multiRegion ? 1 : geography.zones(0);
        int start = config.multiRegion ? from.region : from.zone;
        int end = config.multiRegion ? toRegion : toZone;
        return start * Math.max(zones, geography.regions().size()) + end;
    }

    /** How many journal replicas a shard has. */
    public int members() {
        return journals[0].length;
    }

    /** So many of a shard's replicas that one of them is in every quorum of a membership. */
    public int inEveryQuorum(Membership membership) {
        int counting = members() - (membership.evicted() >= 0 && config.eviction ? 1 : 0);
        return counting - config.quorum + 1;
    }

    /** The adjudicator that leads a shard when nothing is wrong: spread over regions and zones, or all in one place. */
    public Adjudicator preferred(int shard) {
        Adjudicator[] all = adjudicators[shard];
        if (config.placement.equals("spread")) {
            int regions = fullRegions;
            int besideWitness = peerBesideWitness();
            int region = besideWitness >= 0 ? besideWitness : leadingOrder.get(shard % regions);
            int zone = (config.multiRegion && besideWitness < 0 ? shard / regions : shard) % geography.zones(region);
            return first(all, region, zone);
        }
        for (Adjudicator each : all) {
            boolean inZone = geography.zoneName(each.region, each.zone).equals(config.placement);
            boolean inRegion = geography.regionName(each.region).equals(config.placement)
                    && each.zone == shard % geography.zones(each.region);
            if (inZone || inRegion) {
                return each;
            }
        }
        return all[0];
    }

    /** Returns the peer nearest to the witness if their quorum is faster than that of the two peers, and otherwise -1. */
    public int peerBesideWitness() {
        if (!config.peerConfirmation || threePeers()) {
            return -1;
        }
        int first = leadingOrder.get(0);
        int witness = third(0, 1);
        int nearer = delay(first, witness) <= delay(1 - first, witness) ? first : 1 - first;
        return delay(nearer, witness) < delay(0, 1) ? nearer : -1;
    }

    private long delay(int fromRegion, int toRegion) {
        return known.nominalDelay(journals[0][fromRegion], journals[0][toRegion]);
    }

    private static Adjudicator first(Adjudicator[] all, int region, int zone) {
        Adjudicator fallback = all[0];
        for (Adjudicator each : all) {
            if (each.region == region) {
                if (each.zone == zone) {
                    return each;
                }
                fallback = fallback.region == region ? fallback : each;
            }
        }
        return fallback;
    }

    /** Every part that hears its region's control plane. */
    public List<DsqlNode> partsOf(int region) {
        List<DsqlNode> parts = new ArrayList<>();
        for (int shard = 0; shard < shards; shard++) {
            for (Journal each : journals[shard]) {
                if (each.region == region) {
                    parts.add(each);
                }
            }
            for (Adjudicator each : adjudicators[shard]) {
                if (each.region == region) {
                    parts.add(each);
                }
            }
        }
        parts.addAll(storage.replicas(region));
        return parts;
    }
}
