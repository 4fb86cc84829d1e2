package dsqlsim.dsql.controlplane;

import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.controlplane.HealthDiagnosis.Suspect;
import dsqlsim.dsql.controlplane.Observations.Path;
import dsqlsim.dsql.controlplane.Observations.ProbeResult;
import dsqlsim.dsql.journal.Journal;
import java.util.ArrayList;
import java.util.List;

/** Checks, for one round of probes, whether the rest of the cluster can do a suspect's work and is healthier than the suspect. */
final class TakeoverCheck {
    /** A zone or region stands out if its share of bad probes is this many times that of the others. */
    private static final int CONTRAST = 4;

    /** A suspect stands out if it has this many bad probes for each unexplained one elsewhere in the region. */
    private static final int NOISE_CONTRAST = 10;

    /** Chance does not fail this share of a part's probes. */
    private static final double CERTAIN_SHARE = 0.5;

    private final ControlPlane self;
    private final Layout layout;
    private final HealthDiagnosis diagnosis;

    /** The parts that are suspected or drained. */
    private final List<ClusterPart> unfit = new ArrayList<>();

    /** The parts that are drained or certainly bad. */
    private final List<ClusterPart> explained = new ArrayList<>();

    TakeoverCheck(ControlPlane self, HealthDiagnosis diagnosis) {
        this.self = self;
        this.layout = self.layout();
        this.diagnosis = diagnosis;
        for (Suspect each : diagnosis.findings) {
            unfit.add(each.part());
            if (each.samples().badShare() >= CERTAIN_SHARE || each.hadOutage(self.config().health)) {
                explained.add(each.part());
            }
        }
    }

    void exclude(ClusterPart drained) {
        unfit.add(drained);
        explained.add(drained);
    }

    /**
     * Returns true if a node or zone is suspected only because the whole region's network is noisy. Some part is always the worst there by
     * chance. Slow work, wrong clocks and the outage of a node are never chance.
     */
    boolean isChance(Suspect suspect) {
        if (suspect.part().isRegion() || suspect.hadOutage(self.config().health)) {
            return false;
        }
        long noise = diagnosis.all.bad().all().stream()
                .filter(each -> each.symptom().isOfNetwork())
                .map(ProbeResult::path)
                .filter(path -> path.far().region == self.region && !path.touches(suspect.part()))
                .filter(path -> explained.stream().noneMatch(path::touches))
                .count();
        return NOISE_CONTRAST * noise > suspect.samples().bad().size();
    }

    /** Returns true if links are bad between all zones, and a suspect is only the end of some that do not stand out. */
    boolean isUniform(Suspect suspect) {
        return suspect.isEndOfLink()
                && self.health.survey.noZoneExplainsBadLinks()
                && (suspect.samples().badShare() < HealthDiagnosis.NODE_SHARE_MIN
                        || diagnosis.findings.stream()
                                        .filter(Suspect::isEndOfLink)
                                        .count()
                                > 1);
    }

    /** Returns true if a node runs, and is neither suspected nor drained. */
    boolean isFit(DsqlNode node) {
        return (node.region == self.region || self.membership().counts(node.region))
                && !layout.known.refusesConnections(node)
                && !ClusterPart.anyContains(unfit, node);
    }

    /** Returns true if the other parts are a quorum, and can do all the work of a node or zone of this region. */
    boolean canReplace(ClusterPart part) {
        int zones = layout.geography.zones(self.region);
        int fitZones = 0;
        for (int zone = 0; zone < zones; zone++) {
            ClusterPart each = ClusterPart.ofZone(self.region, zone);
            if (!each.equals(part) && !unfit.contains(each)) {
                fitZones++;
            }
        }
        if (2 * fitZones <= zones) {
            return false;
        }
        for (DsqlNode each : self.health.survey.nodesOf(self.region)) {
            int needed = each instanceof Journal ? self.config().quorum : 1;
            if (part.contains(each) && substitutes(each, part).size() < needed) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if a suspect is clearly worse than the parts that would replace it. Uniform trouble is no reason to move work. */
    boolean isHealthierThan(Suspect suspect) {
        ClusterPart part = suspect.part();
        if (part.node() != null) {
            return substitutes(part.node(), part).stream()
                    .map(each -> diagnosis.direct.on(ClusterPart.of(each)))
                    .anyMatch(each -> each.size() > 0 && each.badShare() == 0);
        }
        int places = part.isZone() ? layout.geography.zones(self.region) : layout.controlPlanes.length;
        int healthier = 0;
        for (int i = 0; i < places; i++) {
            ClusterPart other = part.isZone() ? ClusterPart.ofZone(self.region, i) : ClusterPart.ofRegion(i);
            // A bad node or zone has its own finding. Every journal of another region is needed for the quorum.
            Observations samples = diagnosis
                    .direct
                    .on(other)
                    .where(path ->
                            part.isRegion() ? !hasZonalCause(path) : !unfit.contains(ClusterPart.of(path.far())));
            if (!other.equals(part)
                    && samples.size() > 0
                    && CONTRAST * samples.badShare() <= suspect.samples().badShare()) {
                healthier++;
            }
        }
        return 2 * healthier > places;
    }

    /** Returns true if a path leads to a zone, or a node in one, that is drained or certainly bad. It says nothing about its region. */
    boolean hasZonalCause(Path path) {
        return explained.stream().anyMatch(each -> each.zone() >= 0 && path.touches(each));
    }

    /** Returns true if work queues at the nodes that replace a part. */
    boolean isOverloadedWithout(ClusterPart part) {
        return diagnosis.direct.all().stream()
                .filter(each -> each.busy() && each.path().far().region == self.region)
                .map(each -> each.path().far())
                .anyMatch(busy -> !part.contains(busy) && (part.isZone() || isSameService(busy, part.node())));
    }

    /** Returns the fit nodes outside a part that can do a node's work. Only adjudicators and journal replicas may be in other regions. */
    List<DsqlNode> substitutes(DsqlNode node, ClusterPart part) {
        List<DsqlNode> all = new ArrayList<>();
        if (node instanceof Adjudicator) {
            all.addAll(List.of(layout.adjudicators[node.shard]));
        } else if (node instanceof Journal) {
            all.addAll(List.of(layout.journals[node.shard]));
        } else {
            all.addAll(self.health.survey.nodesOf(self.region));
        }
        all.removeIf(each -> !isSameService(each, node) || part.contains(each) || !isFit(each));
        return all;
    }

    static boolean isSameService(DsqlNode one, DsqlNode other) {
        return one.shard == other.shard && one.role.equals(other.role);
    }
}
