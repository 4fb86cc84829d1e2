package dsqlsim.dsql.controlplane;

import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.cluster.ShardMap;
import dsqlsim.dsql.controlplane.HealthMessages.HealthProbe;
import dsqlsim.dsql.controlplane.Observations.Path;
import dsqlsim.dsql.controlplane.Observations.ProbeFailure;
import dsqlsim.dsql.controlplane.Observations.ProbeResult;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.random.Randomness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends a control plane's probes, and keeps their results for one window. A round probes a bounded sample of the nodes and paths, so
 * its cost does not grow with the cluster. A path that was bad or had a complaint is probed again in the following rounds. A node of
 * this region that has failed within the window is probed in every round, until it has an outage.
 */
final class Survey {
    private static final int NODES_PER_ZONE = 3;
    private static final int LEADERS_PER_ROUND = 2;
    private static final int REPEATED_PER_ROUND = 10;
    private static final int COMPLAINTS_MAX = 20;

    /** A link gets few probes, so a small loss rate needs this many windows to show on every link. */
    private static final int NOISE_WINDOWS = 6;

    private record OpenProbe(long id, Path path, long sentAt, long dueAt) {}

    private final ControlPlane self;
    private final Layout layout;
    private final HealthRules rules;
    private final List<OpenProbe> pending = new ArrayList<>();
    private final List<ProbeResult> samples = new ArrayList<>();

    /** The paths of recent complaints, each with the time of the complaint. */
    private final List<ProbeResult> complaints = new ArrayList<>();

    /** By shard: the last adjudicator that a probe found leading, or null. */
    private final Adjudicator[] leaders = new Adjudicator[ShardMap.MAX_SHARDS];

    /** By zone: the time until which a bad path within this region is remembered that does not touch that zone. */
    private final long[] badElsewhereUntil;

    /** The time at which a node of this region last failed a round, or -1. */
    private long failedAt = -1;

    private long probes;
    private int rounds;

    Survey(ControlPlane self) {
        this.self = self;
        this.layout = self.layout();
        this.rules = self.config().health;
        this.badElsewhereUntil = new long[layout.geography.zones(self.region)];
    }

    void discardResults() {
        pending.clear();
        samples.clear();
        failedAt = -1;
    }

    /** The path of a complaint, and the node that it accuses, are probed for the next window. */
    void onComplaint(Path path) {
        for (Path accused : List.of(path, new Path(self, path.far()))) {
            complaints.removeIf(each -> each.path().equals(accused));
            complaints.add(ProbeResult.request(accused, now()));
        }
        while (complaints.size() > COMPLAINTS_MAX) {
            complaints.remove(0);
        }
    }

    void onReturn(HealthProbe probe, @Nullable ProbeFailure seen) {
        if (probe.leader != null) {
            leaders[probe.leader.shard] = probe.leader;
        }
        for (int i = 0; i < pending.size(); i++) {
            if (pending.get(i).id() == probe.id) {
                OpenProbe sent = pending.remove(i);
                ProbeFailure symptom = seen == null && now() > sent.dueAt() ? ProbeFailure.LATE : seen;
                add(sent, symptom, probe.busy);
                return;
            }
        }
    }

    private void add(OpenProbe probe, @Nullable ProbeFailure symptom, boolean busy) {
        Path path = probe.path();
        boolean failed = symptom != null && !symptom.stillServes();
        int failedRounds = failed && path.isDirect() && path.far().region == self.region ? failedRounds(probe) : 0;
        samples.add(new ProbeResult(path, probe.sentAt(), symptom, busy, failedRounds));
        if (failedRounds > 0) {
            failedAt = now();
        }
        if (symptom != null && !path.isDirect() && path.far().region == self.region) {
            for (int zone = 0; zone < badElsewhereUntil.length; zone++) {
                if (path.near().zone != zone && path.far().zone != zone) {
                    badElsewhereUntil[zone] = now() + NOISE_WINDOWS * rules.window();
                }
            }
        }
    }

    /** Returns the number of consecutive failed rounds that ends with a failed probe. A round can probe a node twice. */
    private int failedRounds(OpenProbe failed) {
        for (int i = samples.size() - 1; i >= 0; i--) {
            ProbeResult last = samples.get(i);
            if (last.path().equals(failed.path())) {
                return last.failedRounds() + (last.sentAt() < failed.sentAt() ? 1 : 0);
            }
        }
        return 1;
    }

    /** Returns true for a stable time after a node of this region has failed. A complaint would come too late for its next short outage. */
    boolean expectsRelapse() {
        return failedAt >= 0 && now() - failedAt <= self.config().stableTime;
    }

    boolean noZoneExplainsBadLinks() {
        return Arrays.stream(badElsewhereUntil).allMatch(until -> now() < until);
    }

    /** Counts the overdue probes as failed, and returns the results of the last window. */
    Observations results() {
        for (OpenProbe each : pending) {
            if (now() > each.dueAt() && !isRefused(each.path())) {
                add(each, ProbeFailure.SILENT, false);
            }
        }
        pending.removeIf(each -> now() > each.dueAt());
        samples.removeIf(each ->
                now() - each.sentAt() > rules.window() && now() - each.sentAt() - limit(each.path()) > rules.window());
        complaints.removeIf(each -> now() - each.sentAt() > rules.window());
        return new Observations(samples);
    }

    /** Returns the adjudicator that leads a shard, as far as the probes have shown. */
    Adjudicator leaderOf(int shard) {
        return leaders[shard] != null ? leaders[shard] : layout.preferred(shard);
    }

    int leadersIn(ClusterPart part) {
        int count = 0;
        for (int shard = 0; shard < layout.shards; shard++) {
            if (part.contains(leaderOf(shard))) {
                count++;
            }
        }
        return count;
    }

    /** Starts a round: probes the given paths, and those that were bad or had a complaint. If there are many, they take turns. */
    void repeat(List<Path> watched) {
        rounds++;
        List<ProbeResult> suspicious = new ArrayList<>(complaints);
        Observations window = new Observations(samples);
        suspicious.addAll(window.bad().all());
        watched.forEach(each -> suspicious.add(ProbeResult.request(each, now())));
        List<Path> paths = new ArrayList<>(new Observations(suspicious).paths());
        paths.removeIf(each -> !joinsMembers(each));
        // A short outage could fall between a node's turns, so these nodes do not wait for theirs.
        List<Path> failing = new ArrayList<>(window.failedFor(1));
        failing.removeAll(window.failedFor(rules.outageRounds()));
        for (int i = 0; i < Math.min(paths.size(), REPEATED_PER_ROUND); i++) {
            Path path = paths.get((int) (((long) rounds * REPEATED_PER_ROUND + i) % paths.size()));
            failing.remove(path);
            probe(path);
        }
        failing.forEach(this::probe);
    }

    /** Probes some nodes of each zone of a region, and some of its regional nodes. */
    void probeNodes(int region) {
        List<DsqlNode> all = nodesOf(region);
        int zones = region < layout.fullRegions ? layout.geography.zones(region) : 0;
        for (int zone = -1; zone < zones; zone++) {
            List<DsqlNode> nodes = new ArrayList<>();
            for (DsqlNode each : all) {
                if (each.zone == zone && each != self) {
                    nodes.add(each);
                }
            }
            int count = Math.min(NODES_PER_ZONE, nodes.size());
            for (int i = 0; i < count; i++) {
                probe(new Path(self, nodes.get((rounds + i * nodes.size() / count) % nodes.size())));
            }
        }
    }

    /** Returns the nodes of a region that probes test. Storage replicas stand for their crossbars, and the control plane for its endpoint. */
    List<DsqlNode> nodesOf(int region) {
        List<DsqlNode> nodes = layout.partsOf(region);
        nodes.add(layout.controlPlanes[region]);
        if (region < layout.fullRegions) {
            for (QueryProcessor[] zone : layout.hosts[region]) {
                nodes.addAll(List.of(zone));
            }
        }
        return nodes;
    }

    /** Probes paths that commits take, or would take after an election: between zones, and from this region's leaders. */
    void probePaths() {
        QueryProcessor[][] hosts = layout.hosts[self.region];
        for (int zone = 0; zone < hosts.length; zone++) {
            for (int region = 0; region < layout.fullRegions; region++) {
                List<Adjudicator> targets = new ArrayList<>(List.of(any(layout.adjudicators)));
                int from = zone;
                int to = region;
                targets.removeIf(each -> each.region != to || (to == self.region && each.zone == from));
                if (!targets.isEmpty()) {
                    probeIfMembers(any(hosts[zone]), any(targets.toArray(new Adjudicator[0])));
                }
            }
        }
        for (int i = 0; i < Math.min(layout.shards, LEADERS_PER_ROUND); i++) {
            Adjudicator leader = leaderOf((int) (((long) rounds * LEADERS_PER_ROUND + i) % layout.shards));
            if (leader.region == self.region) {
                probeIfMembers(leader, any(layout.journals[leader.shard]));
                probeIfMembers(leader, leaderOf(any(layout.adjudicators)[0].shard));
                probeIfMembers(leader, any(any(any(layout.hosts))));
            }
        }
    }

    private <T> T any(T[] choices) {
        return choices[(int) Randomness.below(self.draw(16, probes++), choices.length)];
    }

    @SuppressWarnings("ReferenceEquality")
    private void probeIfMembers(DsqlNode near, DsqlNode far) {
        Path path = new Path(near, far);
        if (near != far && far.region < layout.fullRegions && joinsMembers(path)) {
            probe(path);
        }
    }

    private boolean joinsMembers(Path path) {
        int region = path.far().region;
        return region == self.region
                || (self.membership().counts(region) && self.membership().counts(self.region));
    }

    private void probe(Path path) {
        if (isRefused(path)) {
            return;
        }
        self.rule(
                !layout.known.refusesConnections(path.far()) || !hasSubstitute(path.far()),
                "probes-no-replaced-process");
        DsqlNode[] route = path.isDirect()
                ? new DsqlNode[] {self, path.far(), self}
                : new DsqlNode[] {self, path.near(), path.far(), path.near(), self};
        pending.add(new OpenProbe(probes, path, now(), now() + limit(path)));
        self.send(route[1], new HealthProbe(probes++, route));
    }

    private boolean isRefused(Path path) {
        return hasCrashedHarmlessly(path.near()) || hasCrashedHarmlessly(path.far());
    }

    /**
     * A crashed process is not degraded: its host refuses connections, so its region replaces it at once. If the region has no substitute
     * left, the crash of an adjudicator or of another region's node counts as a failed probe.
     */
    private boolean hasCrashedHarmlessly(DsqlNode node) {
        if (!layout.known.refusesConnections(node)) {
            return false;
        }
        return (node.region == self.region && !(node instanceof Adjudicator)) || hasSubstitute(node);
    }

    private boolean hasSubstitute(DsqlNode node) {
        return nodesOf(node.region).stream()
                .anyMatch(each -> TakeoverCheck.isSameService(each, node) && !layout.known.refusesConnections(each));
    }

    /** Returns the longest healthy round trip of a probe. */
    long limit(Path path) {
        long oneWay = layout.known.nominalDelay(path.near(), path.far());
        if (!path.isDirect()) {
            oneWay += layout.known.nominalDelay(self, path.near());
        }
        return 2 * oneWay + rules.tolerance(self, path.far()) + (path.isDirect() ? 0 : rules.late());
    }

    private long now() {
        return self.world().now();
    }
}
