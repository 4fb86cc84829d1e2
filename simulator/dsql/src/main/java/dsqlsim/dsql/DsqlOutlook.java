package dsqlsim.dsql;

import dsqlsim.architecture.Outlook;
import dsqlsim.dsql.cluster.Config;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.controlplane.ControlPlane;
import dsqlsim.dsql.controlplane.ServiceMeter;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.dsql.storage.StorageReplica;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.txn.Deadline.Threat;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.Arrays;
import java.util.List;

/** The pending deadlines of a DSQL deployment. */
final class DsqlOutlook {
    /** The quantile of a random duration that counts as its upper bound. */
    private static final double BOUND = 0.9999;

    private final World world;
    private final Layout layout;

    DsqlOutlook(World world, Layout layout) {
        this.world = world;
        this.layout = layout;
    }

    Outlook after(long lastFaultChangeNanos) {
        if (!anyQueryProcessorUp()) {
            return new Outlook(true, false, Outlook.NONE);
        }
        Config config = layout.config;
        long eviction = sum(config.detect, config.membershipVoteTime.quantile(BOUND));
        long election = config.electionMax + config.electionTime.quantile(BOUND);
        long deadline = Outlook.whileRunning(
                world.now(),
                lastFaultChangeNanos,
                sum(eviction, election),
                sum(config.takeoverTimeout, election),
                sum(config.lease, election),
                config.replacementTime.length().quantile(BOUND),
                anyDetectorIsAlert() ? sum(detection(config), sum(eviction, election)) : 0,
                keepsSuspectedPeer() ? sum(detection(config), ServiceMeter.PERIOD_NANOS) : 0,
                readmissionPending() ? sum(config.stableTime, eviction) : 0);
        for (int region = 0; region < layout.fullRegions; region++) {
            deadline = Math.min(deadline, layout.routers[region].recoversAtNanos());
        }
        return new Outlook(false, readmissionPending() || anyNodeLags(), replacesStorage() ? world.now() : deadline);
    }

    private boolean replacesStorage() {
        return world.nodes().stream()
                .anyMatch(each -> each instanceof StorageReplica replica && replica.replacement.pending());
    }

    /** A suspected peer that is kept can still be evicted when the harm to clients has added up. */
    private boolean keepsSuspectedPeer() {
        return Arrays.stream(layout.controlPlanes).anyMatch(each -> each != null && each.health.keepsSuspectedPeer());
    }

    void addDeadlines(List<Deadline> all) {
        for (Node each : world.nodes()) {
            if (each instanceof StorageReplica replica && replica.replacement.pending()) {
                replica.replacement.addDeadline(all);
            }
        }
        for (int region = 0; region < layout.fullRegions; region++) {
            String name = layout.geography.regionName(region);
            long voidAt = lastClockExpiry(
                    region,
                    world.nodes().stream()
                            .filter(QueryProcessor.class::isInstance)
                            .toList());
            for (int shard = 0; shard < layout.shards; shard++) {
                voidAt = Math.min(voidAt, lastClockExpiry(region, List.of(layout.adjudicators[shard])));
            }
            if (voidAt != Outlook.NONE) {
                all.add(Deadline.at(DeadlineKind.CLOCKS, name, "clock.void-after", voidAt)
                        .threatening(Threat.UNTIL_REPAIR));
            }
            layout.routers[region]
                    .allowanceRunsOutAtNanos()
                    .ifPresent(
                            due -> all.add(Deadline.at(DeadlineKind.CONNECTION_BURST, name, "router.connect-rate", due)
                                    .threatening(Threat.UNTIL_REPAIR)));
            ControlPlane plane = layout.controlPlanes[region];
            if (plane != null) {
                Deadline.addStep(
                        all, name + " detects the failure of its peer", "membership.detect", plane.detectionDueNanos());
            }
            if (plane != null && plane.up()) {
                plane.health.addDrainEnds(all);
            }
            if (plane != null && plane.up() && plane.readmissionDueNanos() != Outlook.NONE) {
                all.add(Deadline.at(
                        DeadlineKind.READMISSION,
                        layout.geography.regionName(plane.membership().evicted()),
                        "membership.stable-time",
                        plane.readmissionDueNanos()));
            }
        }
    }

    /** Returns the time at which the last of a region's running nodes loses its error bound. The nodes must be able to replace each other. */
    private long lastClockExpiry(int region, List<? extends Node> nodes) {
        return nodes.stream()
                .filter(each -> each.region == region && each.up() && !each.paused() && !isCutOff(each))
                .filter(each -> each.clock.usable() || each.clock.voidAtNanos() != Outlook.NONE)
                .mapToLong(each -> each.clock.voidAtNanos())
                .max()
                .orElse(Outlook.NONE);
    }

    /** Returns the time by which a suspect is removed, if it ever is. Its evidence may begin late, or once start again. */
    private static long detection(Config config) {
        long once = sum(config.health.sustain(), config.health.window());
        return sum(once, once);
    }

    private boolean anyDetectorIsAlert() {
        for (ControlPlane each : layout.controlPlanes) {
            if (each != null && each.up() && each.health.isAlert() && !isCutOff(each)) {
                return true;
            }
        }
        return false;
    }

    /** True if a running node is behind. The snapshot of a region that is down always lags, and does not count. */
    private boolean anyNodeLags() {
        List<String> lagging = StallDiagnosis.lagging(layout, world.now());
        return !lagging.isEmpty()
                && world.nodes().stream().anyMatch(each -> lagging.contains(each.name) && !isCutOff(each));
    }

    /** An evicted region that is still cut off serves no client, so its lag cannot affect one. */
    private boolean isCutOff(Node node) {
        for (ControlPlane each : layout.controlPlanes) {
            if (each != null
                    && each.up()
                    && each.region != node.region
                    && each.membership().evicted() == node.region) {
                return !world.reachable(layout.controlPlanes[node.region], each);
            }
        }
        return false;
    }

    private boolean anyQueryProcessorUp() {
        for (Node each : world.nodes()) {
            if (each instanceof QueryProcessor && each.up()) {
                return true;
            }
        }
        return false;
    }

    /** True if an evicted region is reachable again. Its readmission moves leaders and clients. */
    private boolean readmissionPending() {
        for (ControlPlane each : layout.controlPlanes) {
            int evicted = each == null || !each.up() ? -1 : each.membership().evicted();
            if (evicted >= 0 && evicted != each.region) {
                ControlPlane other = layout.controlPlanes[evicted];
                if (other.up() && world.reachable(other, each)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Adds two durations, either of which may be "never". */
    private static long sum(long one, long other) {
        return one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
    }
}
