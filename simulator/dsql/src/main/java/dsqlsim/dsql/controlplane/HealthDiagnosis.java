package dsqlsim.dsql.controlplane;

import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.controlplane.Observations.Path;
import dsqlsim.dsql.controlplane.Observations.ProbeFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Finds the smallest parts that explain the bad probes of one window. Direct probes expose a bad node, zone or region. The paths between
 * the remaining nodes then expose a bad link, which is blamed on one of its ends.
 */
final class HealthDiagnosis {
    /** A node or a path has few samples, so it needs this many bad ones, and this share. Fewer occur by chance in a noisy network. */
    private static final int NODE_BAD_MIN = 4;

    static final double NODE_SHARE_MIN = 0.25;

    /** A zone or region is suspected only if this many of its nodes, of several roles, have bad probes. */
    private static final int PLACE_NODES_MIN = 3;

    /** A part explains a bad link if it is on this share of the bad paths. The rest may be noise. */
    private static final double EXPLAINED_SHARE = 0.9;

    /** A link that still serves needs this many times {@code health.bad-share}, because one lost packet delays every probe behind it. */
    private static final double LOSSY_LINK_FACTOR = 3;

    /** A zone that still serves needs this many times that share, because some window reaches the share itself by chance. */
    private static final double LOSSY_ZONE_FACTOR = 1.5;

    /** A suspected part, with all the samples by which it was judged. */
    record Suspect(ClusterPart part, Observations samples) {
        boolean isEndOfLink() {
            return !samples.all().get(0).path().isDirect();
        }

        /** Returns true if light packet loss can explain this zone or end of a link. A slow or cut link fails nearly all probes of a path. */
        boolean hasOnlyLightLoss(HealthRules rules) {
            double factor = isEndOfLink() ? LOSSY_LINK_FACTOR : LOSSY_ZONE_FACTOR;
            // A round can end before a lost probe is sent again, so loss also makes some probes silent.
            boolean lossy = samples.symptom().stillServes()
                    || (samples.symptom() == ProbeFailure.SILENT
                            && samples.failedFor(rules.outageRounds()).isEmpty()
                            && samples.all().stream().anyMatch(each -> each.symptom() == ProbeFailure.LOSS));
            return (isEndOfLink() || part.isZone())
                    && lossy
                    && samples.badShare() < factor * rules.badShare()
                    && samples.bad().paths().stream()
                            .map(path -> samples.where(path::equals))
                            .noneMatch(
                                    own -> own.bad().size() >= 2 * NODE_BAD_MIN && own.badShare() >= EXPLAINED_SHARE);
        }

        /** Returns true if this is a node with an outage in the window. Chance causes none, however small its share of the probes is. */
        boolean hadOutage(HealthRules rules) {
            return part.node() != null
                    && !samples.failedFor(rules.outageRounds()).isEmpty();
        }
    }

    final Observations all;
    final Observations direct;
    final List<Suspect> findings = new ArrayList<>();

    private final Layout layout;
    private final int home;
    private final double badShare;

    /**
     * @param home the region of the control plane
     * @param known the parts that were suspected before. They win over others, so that the blame for a link stays at one end.
     * @param leaders the number of shards that a part leads
     * @param localFault tests whether the trouble at a node is known not to be that of its region
     */
    HealthDiagnosis(
            Layout layout,
            int home,
            Observations samples,
            List<ClusterPart> known,
            ToIntFunction<ClusterPart> leaders,
            Predicate<DsqlNode> localFault) {
        this.layout = layout;
        this.home = home;
        this.badShare = layout.config.health.badShare();
        this.all = samples;
        this.direct = samples.where(Path::isDirect);
        if (samples.bad().size() == 0) {
            return;
        }
        for (int region = 0; region < layout.controlPlanes.length; region++) {
            examine(region, localFault);
        }
        // Unexplained failures in another region may be the first signs of its bad network, so its paths say nothing
        // about their near ends.
        boolean[] noisy = new boolean[layout.controlPlanes.length];
        direct.bad().paths().forEach(path -> noisy[path.far().region] |= !isSuspected(path.far()));
        noisy[home] = false;
        Predicate<Path> telling = path ->
                !path.isDirect() && !isSuspected(path.near()) && !isSuspected(path.far()) && !noisy[path.far().region];
        if (samples.bad().where(telling).size() >= NODE_BAD_MIN) {
            examineLinks(samples.where(telling), known, leaders);
        }
    }

    boolean isSuspected(DsqlNode node) {
        for (Suspect each : findings) {
            if (each.part().contains(node)) {
                return true;
            }
        }
        return false;
    }

    private void examine(int region, Predicate<DsqlNode> localFault) {
        Observations bad = direct.bad().on(ClusterPart.ofRegion(region));
        if (bad.size() == 0) {
            return;
        }
        Observations samples = direct.on(ClusterPart.ofRegion(region));
        int zones = region < layout.fullRegions ? layout.geography.zones(region) : 0;
        if (region != home && spansZones(bad, zones)) {
            Observations regional = samples.where(path -> !localFault.test(path.far()));
            if (isWidespread(regional) && spansZones(regional.bad(), zones)) {
                findings.add(new Suspect(ClusterPart.ofRegion(region), regional));
                return;
            }
        }
        for (int zone = 0; zone < zones; zone++) {
            ClusterPart part = ClusterPart.ofZone(region, zone);
            Observations own = samples.on(part);
            if (isWidespread(own)) {
                findings.add(new Suspect(part, own));
            }
        }
        for (Path each : bad.paths()) {
            if (!isSuspected(each.far())) {
                ClusterPart part = ClusterPart.of(each.far());
                Suspect node = new Suspect(part, samples.on(part));
                if (isPersistent(node.samples()) || node.hadOutage(layout.config.health)) {
                    findings.add(node);
                }
            }
        }
    }

    private boolean isWidespread(Observations ofPlace) {
        List<Path> bad = ofPlace.bad().paths();
        return ofPlace.badShare() >= badShare
                && bad.size() >= PLACE_NODES_MIN
                && bad.stream()
                        .anyMatch(each -> !each.far().role.equals(bad.get(0).far().role));
    }

    /** Returns true if the failures of a region are not those of one zone, or of its regional nodes, and one further node. */
    private static boolean spansZones(Observations bad, int zones) {
        List<Path> paths = bad.paths();
        for (int zone = -1; zone < zones; zone++) {
            int inside = zone;
            if (paths.stream().filter(each -> each.far().zone != inside).count() < 2) {
                return false;
            }
        }
        return true;
    }

    private boolean isPersistent(Observations ofNode) {
        return ofNode.bad().size() >= NODE_BAD_MIN && ofNode.badShare() >= Math.max(badShare, NODE_SHARE_MIN);
    }

    private void examineLinks(Observations samples, List<ClusterPart> known, ToIntFunction<ClusterPart> leaders) {
        Observations bad = samples.bad();
        // A control plane drains only its own parts, so both blame their own end of a link between zones. Of two
        // adjudicators, both
        // blame the same one, because leaders that swap their regions would meet the same link again.
        Comparator<ClusterPart> cheapest = Comparator.comparing((ClusterPart each) -> !known.contains(each))
                .thenComparing(ClusterPart::isZone)
                .thenComparing(each -> each.isZone() && each.region() != home)
                .thenComparingInt(each -> each.node() instanceof Adjudicator ? layout.fullRegions - each.region() : 0)
                .thenComparing(each -> each.region() != home)
                .thenComparingInt(leaders);
        List<ClusterPart> candidates = new ArrayList<>();
        for (Path path : bad.paths()) {
            for (DsqlNode end : List.of(path.near(), path.far())) {
                addOnce(candidates, ClusterPart.of(end));
                if (end.zone >= 0) {
                    addOnce(candidates, ClusterPart.ofZone(end.region, end.zone));
                }
            }
        }
        candidates.sort(cheapest);
        for (ClusterPart each : candidates) {
            Observations own = samples.on(each);
            if (bad.on(each).size() >= EXPLAINED_SHARE * bad.size() && own.badShare() >= badShare) {
                findings.add(new Suspect(each, own));
                return;
            }
        }
        for (Path path : bad.paths()) {
            Observations own = samples.where(path::equals);
            if (isPersistent(own) && !isSuspected(path.near()) && !isSuspected(path.far())) {
                ClusterPart near = ClusterPart.of(path.near());
                ClusterPart far = ClusterPart.of(path.far());
                findings.add(new Suspect(cheapest.compare(near, far) <= 0 ? near : far, own));
            }
        }
    }

    private static void addOnce(List<ClusterPart> parts, ClusterPart part) {
        if (!parts.contains(part)) {
            parts.add(part);
        }
    }
}
