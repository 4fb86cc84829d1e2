package dsqlsim.dsql;

import dsqlsim.architecture.Deployment.Waiting;
import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.adjudicator.Leader;
import dsqlsim.dsql.cluster.Config;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.controlplane.ControlPlane;
import dsqlsim.dsql.crossbar.Crossbar;
import dsqlsim.dsql.journal.Journal;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.dsql.storage.PartitionMap;
import dsqlsim.dsql.storage.StorageChange;
import dsqlsim.dsql.storage.StorageReplica;
import dsqlsim.dsql.storage.StorageRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Explains a stalled run. It lists what each node is waiting for, and decides whether the available quorums allow progress. */
final class StallDiagnosis {
    private static final long BEHIND = 1_000_000_000L;

    private final Layout layout;
    private final long now;
    private final List<Supplier<String>> sentences = new ArrayList<>();
    private final List<String> lagging = new ArrayList<>();
    private boolean possible = true;

    private StallDiagnosis(Layout layout, long now) {
        this.layout = layout;
        this.now = now;
    }

    static Waiting tell(Layout layout, long now) {
        StallDiagnosis diagnosis = examine(layout, now);
        return new Waiting(
                diagnosis.sentences.stream().map(Supplier::get).toList(),
                diagnosis.lagging,
                diagnosis.possible,
                diagnosis.stalled());
    }

    /** Returns the names of the parts that are behind. This is cheaper than {@link #tell}, because it writes no sentence. */
    static List<String> lagging(Layout layout, long now) {
        return examine(layout, now).lagging;
    }

    private static StallDiagnosis examine(Layout layout, long now) {
        StallDiagnosis diagnosis = new StallDiagnosis(layout, now);
        diagnosis.members();
        for (int shard = 0; shard < layout.shards; shard++) {
            diagnosis.shard(shard);
        }
        diagnosis.split();
        diagnosis.parts();
        diagnosis.hosts();
        diagnosis.streams();
        diagnosis.storage();
        diagnosis.snapshots();
        return diagnosis;
    }

    /** The shards with too few voters left to elect a leader, or to confirm a learner; and a region that is left without all data. */
    static List<String> forGood(Layout layout) {
        List<String> stopped = new ArrayList<>();
        for (int shard = 0; shard < layout.shards; shard++) {
            long learners = Arrays.stream(layout.journals[shard])
                    .filter(Journal::learner)
                    .count();
            long voters = layout.members() - learners;
            boolean taught = Arrays.stream(layout.adjudicators[shard])
                    .anyMatch(each -> each.leader() != null && voters >= layout.inEveryQuorum(each.membership()));
            if (!taught && voters < layout.config.quorum) {
                stopped.add(
                        "shard " + shard + " is permanently unavailable: " + learners + " of its " + layout.members()
                                + " journal replicas have lost their log, and the others cannot form a quorum");
            }
        }
        for (int region = 0; region < layout.fullRegions; region++) {
            ControlPlane plane = layout.controlPlanes[region];
            boolean alone = IntStream.range(0, layout.fullRegions)
                            .filter(each -> layout.controlPlanes[each].up())
                            .count()
                    == 1;
            if (alone && !layout.threePeers() && plane.up() && layout.known.hasGap(region)) {
                stopped.add(
                        layout.geography.regionName(region)
                                + " cannot continue alone: the journals discarded commits while it was unavailable, and only the other region has them");
            }
        }
        return stopped;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void say(String format, Object... arguments) {
        sentences.add(() -> String.format(Locale.ROOT, format, arguments));
    }

    // ---- membership

    private void members() {
        for (ControlPlane each : layout.controlPlanes) {
            if (each != null && each.membership.evicted() >= 0) {
                say(
                        "%s (%s) considers %s evicted since membership epoch %d%s",
                        each.name,
                        state(each),
                        layout.geography.regionName(each.membership.evicted()),
                        each.membership.epoch(),
                        each.membership.confirmed() ? "" : " and waits for its confirmation");
            }
        }
    }

    /** Parts that have not heard for a second what their region's control plane knows of the members. */
    private void parts() {
        for (int region = 0; region < layout.controlPlanes.length; region++) {
            ControlPlane plane = layout.controlPlanes[region];
            for (DsqlNode each : layout.partsOf(region)) {
                boolean old = each.membership().epoch() < plane.membership().epoch();
                if (old && runs(each) && plane.knowsSince() < now - BEHIND) {
                    lagging.add(each.name);
                    say(
                            "%s has not received membership epoch %d",
                            each.name, plane.membership().epoch());
                }
            }
        }
    }

    /** Query processors that turn clients away a second after their region was voted in. */
    private void hosts() {
        for (int region = 0; region < layout.hosts.length; region++) {
            ControlPlane plane = layout.controlPlanes[region];
            for (QueryProcessor each :
                    Stream.of(layout.hosts[region]).flatMap(Stream::of).toList()) {
                if (runs(each) && each.refusing() && !plane.refuses() && plane.knowsSince() < now - BEHIND) {
                    lagging.add(each.name);
                    say("%s rejects clients although its region accepts them", each.name);
                }
            }
        }
    }

    // ---- while something stays away

    private boolean stalled() {
        return IntStream.range(0, layout.fullRegions).noneMatch(this::isUpToDate)
                && IntStream.range(0, layout.fullRegions).anyMatch(this::isWhole)
                && Stream.of(layout.journals).allMatch(this::hasQuorum);
    }

    private boolean isUpToDate(int region) {
        PartitionMap map = layout.storage.map(region);
        return map.partitions().stream()
                .allMatch(partition -> map.replicasOf(partition).stream()
                        .anyMatch(each -> each.serves() && each.watermark() > now - BEHIND));
    }

    /** Whether a region is a member that has all data, and all of whose parts run in some zone. */
    private boolean isWhole(int region) {
        return isMember(region)
                && !layout.known.hasGap(region)
                && Stream.of(layout.crossbars[region])
                        .anyMatch(crossbar -> runs(crossbar)
                                && layout.partsOf(region).stream()
                                        .filter(each -> each.zone == crossbar.zone)
                                        .allMatch(StallDiagnosis::runs));
    }

    private boolean isMember(int region) {
        return Stream.of(layout.controlPlanes)
                .allMatch(each -> each.membership().counts(region));
    }

    /** An evicted region is readmitted when it is needed. Readmission takes all control planes, or two of three peers. */
    private boolean hasQuorum(Journal[] replicas) {
        long running =
                Stream.of(layout.controlPlanes).filter(StallDiagnosis::runs).count();
        boolean evictedRuns = Stream.of(layout.controlPlanes).allMatch(each -> runs(each) || isMember(each.region));
        boolean readmits = running == layout.controlPlanes.length || layout.threePeers() && running == 2 && evictedRuns;
        return Stream.of(replicas)
                        .filter(each -> runs(each) && !each.learner() && (readmits || isMember(each.region)))
                        .count()
                >= layout.config.quorum;
    }

    private static boolean runs(DsqlNode node) {
        return node.up() && !node.paused();
    }

    // ---- shards

    private void shard(int shard) {
        Adjudicator leader = null;
        for (Adjudicator each : layout.adjudicators[shard]) {
            boolean later = each.leader() != null
                    && (leader == null
                            || each.leader().epoch() > leader.leader().epoch());
            leader = later ? each : leader;
        }
        if (leader == null) {
            say("shard %d has no leader: %s", shard, quorum(shard, layout.adjudicators[shard][0]));
            return;
        }
        if (leader.leader().serving()) {
            replicas(shard, leader.leader());
        }
        long waiting = leader.leader().acknowledgements().undecided().size();
        if (!leader.leader().serving()) {
            say(
                    "shard %d: %s (%s) won epoch %d and waits until a quorum has adopted its log: %s",
                    shard, leader.name, state(leader), leader.leader().epoch(), quorum(shard, leader));
        } else if (waiting > 0 || !leader.up() || leader.paused()) {
            say(
                    "shard %d: %d commits wait at %s (%s), which leads epoch %d: %s",
                    shard, waiting, leader.name, state(leader), leader.leader().epoch(), quorum(shard, leader));
        } else if (able(shard, leader) < layout.config.quorum) {
            say("shard %d is led by %s and cannot commit: %s", shard, leader.name, quorum(shard, leader));
        }
    }

    /** A replica that every commit has passed by for a second, or that still learns, is a copy that nobody can count on. */
    private void replicas(int shard, Leader leader) {
        for (Journal each : layout.journals[shard]) {
            long next = each.log().last() + 1;
            boolean behind = next <= leader.durable()
                    && (next < leader.log().first() || leader.log().at(next).timestamp < now - BEHIND);
            if (runs(each) && (each.learner() || behind)) {
                lagging.add(each.name);
                say("%s %s", each.name, each.learner() ? "has not recovered its log" : "is missing log entries");
            }
        }
    }

    private int able(int shard, Adjudicator asker) {
        int able = 0;
        for (Journal each : layout.journals[shard]) {
            able += hindrance(each, asker) == null ? 1 : 0;
        }
        return able;
    }

    /** How many replicas could answer, of those that are needed, and what keeps the others. */
    private String quorum(int shard, Adjudicator asker) {
        int able = able(shard, asker);
        List<String> others = new ArrayList<>();
        for (Journal each : layout.journals[shard]) {
            String hindrance = hindrance(each, asker);
            if (hindrance != null) {
                others.add(each.name + " " + hindrance);
            } else if (asker.leader() != null
                    && each.grantedEpoch() > asker.leader().epoch()) {
                others.add(each.name + " has granted epoch " + each.grantedEpoch());
            }
        }
        int needed = layout.config.quorum;
        // An evicted region is readmitted when it is needed.
        long voters = Arrays.stream(layout.journals[shard])
                .filter(each -> runs(each) && !each.learner())
                .count();
        possible &= voters >= needed;
        return able + " of " + layout.journals[shard].length + " replicas can answer and " + needed
                + " are needed, so " + (able >= needed ? "a quorum is available" : "no quorum is available")
                + (others.isEmpty() ? "" : "; " + String.join(", ", others));
    }

    /** What keeps a replica from answering; a higher epoch does not, for a leader can stand above it. */
    private String hindrance(Journal replica, Adjudicator asker) {
        if (!replica.up() || replica.paused()) {
            return "is " + state(replica);
        }
        if (!asker.membership().counts(replica.region)) {
            return "is in an evicted region";
        }
        return replica.learner() ? "is recovering from disk loss" : null;
    }

    private void split() {
        if (layout.shardSplits.startedBefore(now - BEHIND)) {
            String name = "the split that creates shard " + (layout.shards - 1);
            lagging.add(name);
            say("%s has not finished", name);
        }
    }

    // ---- merged streams

    private void streams() {
        for (Crossbar[] region : layout.crossbars) {
            for (Crossbar each : region) {
                double behind = (now - each.released()) / 1e9;
                if (behind > 1 && each.up()) {
                    lagging.add(each.name);
                }
                if (behind > 1 || !each.up()) {
                    say(
                            "%s (%s) lags by %.1f s and waits for the journal of shard %d",
                            each.name, state(each), behind, each.slowest());
                }
            }
        }
    }

    // ---- storage

    private void storage() {
        for (int region = 0; region < layout.fullRegions; region++) {
            layout.storage.replicas(region).forEach(this::replica);
            storageChanges(region);
        }
    }

    private void replica(StorageReplica each) {
        double behind = (now - each.watermark()) / 1e9;
        boolean onSchedule = !each.hasServed() && !isOverdue(each.createdAt);
        if (each.up() && (behind > 1 || !each.serving()) && !onSchedule) {
            lagging.add(each.name);
        }
        if (each.up() && each.serving() && behind > 1) {
            say("%s (%s) lags by %.1f s", each.name, state(each), behind);
        } else if (each.up() && !each.hasServed()) {
            say("%s is new and does not serve yet", each.name);
        } else if (each.up() && !each.serving() && each.servesFrom() < now) {
            say("%s is being replaced and waits for its crossbar", each.name);
        } else if (each.up() && !each.serving()) {
            say("%s is being replaced and serves again at %.1f s", each.name, each.servesFrom() / 1e9);
        }
    }

    /** Returns true if a storage change that began at a time has taken a second longer than it would without faults. */
    private boolean isOverdue(long beganAt) {
        Config config = layout.config;
        double usual = config.splitRestoreTime.length().mean() + config.splitSnapshotAge / config.catchUpRate;
        return now - beganAt > usual + BEHIND;
    }

    /** Splits that have not ended, and running nodes that still act on an older partition map. */
    private void storageChanges(int region) {
        String regionName = layout.geography.regionName(region);
        for (StorageChange each : layout.storage.unfinishedIn(region)) {
            if (isOverdue(each.acceptedAt)) {
                lagging.add(each.describe());
            }
            say("%s has not ended in %s", each.describe(), regionName);
        }
        PartitionMap map = layout.storage.map(region);
        List<DsqlNode> stale = new ArrayList<>();
        layout.storage.replicas(region).stream()
                .filter(each -> StorageRules.mustNarrow(each, map))
                .forEach(stale::add);
        Stream.of(layout.hosts[region])
                .flatMap(Stream::of)
                .filter(each -> each.routing.map() != map)
                .forEach(stale::add);
        for (DsqlNode each : stale) {
            if (runs(each)) {
                lagging.add(each.name);
                say("%s has not received version %d of the partition map", each.name, map.version);
            }
        }
    }

    private void snapshots() {
        for (int region = 0; region < layout.archives.length; region++) {
            long behind = now - layout.archives[region].complete();
            if (behind > BEHIND) {
                String name = "the snapshot of " + layout.geography.regionName(region);
                lagging.add(name);
                say("%s lags by %.1f s", name, behind / 1e9);
            }
        }
    }

    private static String state(DsqlNode node) {
        return !node.up() ? "down" : node.paused() ? "paused" : "up";
    }
}
