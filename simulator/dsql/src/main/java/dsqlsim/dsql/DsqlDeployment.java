package dsqlsim.dsql;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.ClientMessages.ClientRequest;
import dsqlsim.architecture.ClientSites.ClientSite;
import dsqlsim.architecture.Connection;
import dsqlsim.architecture.DeadConnection;
import dsqlsim.architecture.Deployment;
import dsqlsim.architecture.Deployment.Belief;
import dsqlsim.architecture.Deployment.Footprint;
import dsqlsim.architecture.Deployment.Waiting;
import dsqlsim.architecture.Gateway;
import dsqlsim.architecture.Injections;
import dsqlsim.architecture.Outlook;
import dsqlsim.architecture.SessionGateway;
import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.adjudicator.Leader;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.crossbar.Crossbar;
import dsqlsim.dsql.journal.Journal;
import dsqlsim.dsql.journal.Log;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.dsql.queryprocessor.Session;
import dsqlsim.dsql.queryprocessor.SessionMessages.Ask;
import dsqlsim.dsql.queryprocessor.SessionRouter;
import dsqlsim.dsql.scaling.Resizer;
import dsqlsim.dsql.scaling.Scaling;
import dsqlsim.dsql.scaling.ScalingController;
import dsqlsim.dsql.storage.StorageReplica;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineSource;
import dsqlsim.txn.IdleTimers;
import dsqlsim.txn.OpenWaits;
import dsqlsim.txn.OpenWaits.WaitSource;
import dsqlsim.txn.Plan;
import dsqlsim.txn.Survivors;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A deployment at work. */
final class DsqlDeployment implements Deployment, WaitSource, Survivors, DeadlineSource, IdleTimers {
    private final World world;
    private final Layout layout;
    private final Gateway gateway;
    private final Scaling scaling;

    DsqlDeployment(World world, Layout layout, Architecture.Setup setup) {
        this.world = world;
        this.layout = layout;
        this.gateway = new DsqlGateway(world, layout);

        Resizer shardSplits = layout.shardSplits;

        Resizer storageSplits = layout.storage;

        this.scaling = new Scaling(world, layout, shardSplits, storageSplits);
        layout.heat = new ScalingController(world, layout, scaling, setup);
    }

    @Override
    public Gateway gateway() {
        return gateway;
    }

    @Override
    public Survivors survivors() {
        return this;
    }

    @Override
    public Waiting waiting() {
        return StallDiagnosis.tell(layout, world.now());
    }

    @Override
    public Outlook outlook(long lastFaultChangeNanos) {
        return new DsqlOutlook(world, layout).after(lastFaultChangeNanos);
    }

    @Override
    public void onRestoredElsewhere() {
        layout.storage.replicas(0).forEach(StorageReplica::skipRebuild);
    }

    @Override
    public void pace(boolean slow) {
        layout.config.pace(slow);
    }

    @Override
    public void thinHeartbeats(boolean thin) {
        layout.config.thinHeartbeats(thin);
    }

    @Override
    public void addDeadlines(List<Deadline> all) {
        new DsqlOutlook(world, layout).addDeadlines(all);
    }

    @Override
    public List<String> stoppedForGood() {
        return StallDiagnosis.forGood(layout);
    }

    @Override
    public List<Doubt> doubts() {
        return layout.leadCoverage.doubts(layout.config);
    }

    @Override
    public List<Belief> beliefs() {
        return PlaceBeliefs.of(layout, world.now());
    }

    @Override
    public Optional<String> waitsUntil(Node node, Attempt attempt) {
        return Optional.ofNullable(HeldAttempt.until(layout, node, attempt, world.now()));
    }

    @Override
    public Footprint footprint() {
        return new Footprint(Footprint.Compute.REQUESTS, 0, layout.fullRegions, layout.fullRegions, 0);
    }

    @Override
    public Optional<String> operate(String action, Map<String, String> parameters) {
        return scaling.operate(action, parameters);
    }

    // ---- audit

    @Override
    public void audit() {
        for (Node each : world.nodes()) {
            if (each instanceof DsqlNode part && part.up() && !part.paused()) {
                part.audit();
            }
            if (each instanceof StorageReplica replica) {
                replica.replacement.audit();
            }
        }
        for (int shard = 0; shard < layout.shards; shard++) {
            QuorumRules.audit(layout.journals[shard], layout);
        }
    }

    @Override
    public Found find(long attempt, int journal, long sequence, long commit) {
        Journal best = null;
        for (Journal each : layout.journals[journal]) {
            if (each.up() && !each.learner() && better(each, best)) {
                best = each;
            }
        }
        if (best != null && holds(best, attempt, sequence)) {
            return isWithinReach(journal, attempt, sequence, commit) ? Found.PRESENT : Found.UNAVAILABLE;
        }
        boolean mayBeCut = voters(journal) >= layout.config.quorum;
        for (Journal each : layout.journals[journal]) {
            boolean newest = !each.up() && better(each, best);
            if ((newest || !mayBeCut) && holds(each, attempt, sequence)) {
                return Found.UNAVAILABLE;
            }
        }
        return Found.LOST;
    }

    /** A copy consists of the snapshot of a region that has power, and a journal with the later commits. The witness has no snapshot. */
    @Override
    public Optional<Boolean> hasWorkingCopy() {
        boolean snapshot = Arrays.stream(layout.crossbars)
                .flatMap(Arrays::stream)
                .anyMatch(each -> each.up() || !each.lostPower());
        boolean journal =
                Arrays.stream(layout.journals).flatMap(Arrays::stream).anyMatch(each -> each.up() && !each.learner());
        return Optional.of(snapshot && journal);
    }

    /** Whether a commit is still in a log that is up, or in the snapshot of a region that has power. */
    private boolean isWithinReach(int journal, long attempt, long sequence, long commit) {
        for (Journal each : layout.journals[journal]) {
            if (each.up() && each.log().holds(sequence) && holds(each, attempt, sequence)) {
                return true;
            }
        }
        for (int region = 0; region < layout.archives.length; region++) {
            for (Crossbar each : layout.crossbars[region]) {
                if ((each.up() || !each.lostPower()) && layout.archives[region].complete() >= commit) {
                    return true;
                }
            }
        }
        return false;
    }

    /** How many replicas may elect a leader: with fewer than a quorum nobody can replace what any of them holds. */
    private int voters(int journal) {
        int count = 0;
        for (Journal each : layout.journals[journal]) {
            count += !each.learner() && each.membership().counts(each.region) ? 1 : 0;
        }
        return count;
    }

    private static boolean better(Journal one, Journal other) {
        return other == null || one.isNewerThan(other);
    }

    private static boolean holds(Journal journal, long attempt, long sequence) {
        Log log = journal.log();
        return sequence < log.first() || log.holds(sequence) && log.attempt(sequence) == attempt;
    }

    @Override
    public boolean retains(int journal, long sequence) {
        long first = 1;
        for (Journal each : layout.journals[journal]) {
            if (each.up() && each.membership().evicted() >= 0) {
                return true; // What journals drop now is in one region only, which may yet be lost.
            }
            if (each.up()) {
                first = Math.max(first, each.log().first());
            }
        }
        return first == 1 || sequence >= first + RETAIN_MARGIN;
    }

    private static final long RETAIN_MARGIN = 64;

    @Override
    public List<Copy> copies() {
        List<Copy> copies = new ArrayList<>();
        for (int region = 0; region < layout.fullRegions; region++) {
            copies.addAll(layout.storage.replicas(region));
        }
        for (int region = 0; region < layout.archives.length; region++) {
            for (int partition = 0; partition < layout.histories.length; partition++) {
                copies.add(layout.archives[region].copy(partition, region));
            }
        }
        return copies;
    }

    // ---- faults

    @Override
    public boolean plays(Node node, String role) {
        if (node instanceof Adjudicator adjudicator) {
            return switch (role) {
                case "adjudicator" -> true;
                case "adjudicator-leader" -> adjudicator.leader() != null;
                case "adjudicator-standby" -> adjudicator.isStandby();
                default -> false;
            };
        }
        return node.role.equals(role);
    }

    @Override
    public Optional<String> leaderRegion(int row) {
        return Arrays.stream(layout.adjudicators[layout.shardOf(row)])
                .filter(each -> each.up() && each.leader() != null)
                .max(Comparator.comparingLong(each -> each.leader().epoch()))
                .map(each -> world.geography().regionName(each.region));
    }

    @Override
    public void loseDisk(Node node) {
        if (node instanceof Journal journal) {
            journal.loseDisk();
        } else if (node instanceof StorageReplica replica) {
            replica.loseDisk();
        }
    }

    @Override
    public void noteLostLeaders() {
        for (Adjudicator[] shard : layout.adjudicators) {
            for (Adjudicator each : shard) {
                if (each.up() && each.leader() != null && (each.paused() || cutOff(each))) {
                    world.observer()
                            .happened(
                                    EventTypes.LEADER_LOST,
                                    each.id,
                                    each.shard,
                                    each.leader().epoch(),
                                    world.now());
                }
            }
        }
    }

    /** Whether too few replicas can be reached for a quorum. */
    private boolean cutOff(Adjudicator leader) {
        int reached = 0;
        for (Journal each : leader.members()) {
            boolean both = world.reachable(leader, each) && world.reachable(each, leader);
            reached += both && !each.paused() && leader.counts(each.member) ? 1 : 0;
        }
        return reached < layout.config.quorum;
    }

    @Override
    public void reportWaits(OpenWaits waits) {
        for (Node node : world.nodes()) {
            if (node instanceof QueryProcessor host) {
                host.reportWaits(waits);
            }
        }
        for (int shard = 0; shard < layout.adjudicators.length; shard++) {
            Arrays.stream(layout.adjudicators[shard])
                    .flatMap(each -> each.lastTerm().stream())
                    .max(Comparator.comparingLong(each -> each.epoch()))
                    .ifPresent(each -> each.acknowledgements().reportWaits(waits));
        }
    }

    @Override
    public boolean hasLeader(int shard) {
        return Arrays.stream(layout.adjudicators[shard])
                .anyMatch(each -> each.up() && each.leader() != null && !each.paused() && !cutOff(each));
    }

    @Override
    public Injections injections() {
        return layout.injections;
    }

    @Override
    public void dropConnections(boolean[] endpoints, double share, long key) {
        for (int region = 0; region < layout.hosts.length; region++) {
            if (endpoints[region]) {
                for (QueryProcessor[] zone : layout.hosts[region]) {
                    for (QueryProcessor host : zone) {
                        host.drop(share, key);
                    }
                }
            }
        }
    }

    /** The clients' side: a router of the endpoint's region lends a session, which is asked from then on. */
    static final class DsqlGateway extends SessionGateway {
        private final Layout layout;

        /** Keeps the compiler from leaving out {@link #prefetch}. */
        long prefetched;

        DsqlGateway(World world, Layout layout) {
            super(world, layout.sites);
            this.layout = layout;
        }

        @Override
        public void connect(Connection connection) {
            ClientSite site = site(connection);
            connection.serverMaxAgeNanos = layout.config.connectionMaxAge;
            connection.reachesHost = () -> DeadConnection.answers(world, site, layout.routers[connection.endpoint]);
            world.send(site, layout.routers[connection.endpoint], new SessionRouter.Connect(connection, site));
        }

        @Override
        protected void ask(Connection connection, ClientRequest what, int statement) {
            Session session = (Session) connection.server;
            if (session != null) {
                if (what == ClientRequest.BEGIN) {
                    prefetch(connection.attempt.plan, session.host);
                }
                layout.known.forwardsTo(session.host);
                world.send(site(connection), session.host, new Ask(session, connection.attempt, what, statement));
            }
        }

        /** Brings what will be looked up of rows into the processor's cache: asked for together, they take the time of one. */
        private void prefetch(Plan plan, QueryProcessor host) {
            long sum = 0;
            for (int row : plan.rows) {
                sum += layout.histories[layout.historyOf(row)].lastCommitOf(row);
            }
            for (int i = plan.reads; i < plan.rows.length; i++) {
                int row = plan.rows[i];
                Leader leader = host.leaderOf(host.shardMap().shardOf(row)).leader();
                sum += layout.evidence.commits.writes.last(row) + (leader == null ? 0 : leader.lastWriteOf(row));
            }
            prefetched = sum;
        }
    }
}
