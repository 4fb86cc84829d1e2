package dsqlsim.dsql.controlplane;

import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.dsql.storage.StorageReplica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node, a zone or a region: the units that a control plane can suspect.
 *
 * @param zone -1 for a region or a regional node
 * @param node null for a zone or a region
 */
record ClusterPart(int region, int zone, @Nullable DsqlNode node) {

    static ClusterPart of(DsqlNode node) {
        return new ClusterPart(node.region, node.zone, node);
    }

    static ClusterPart ofZone(int region, int zone) {
        return new ClusterPart(region, zone, null);
    }

    static ClusterPart ofRegion(int region) {
        return new ClusterPart(region, -1, null);
    }

    boolean isZone() {
        return node == null && zone >= 0;
    }

    boolean isRegion() {
        return node == null && zone < 0;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean contains(DsqlNode other) {
        if (node != null) {
            return other == node;
        }
        return other.region == region && (zone < 0 || other.zone == zone);
    }

    static boolean anyContains(List<ClusterPart> parts, DsqlNode node) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).contains(node)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if other parts can take over this part's work. A journal replica has none to give up, because quorums bypass it. */
    boolean isDrainable() {
        return isZone()
                || node instanceof Adjudicator
                || node instanceof QueryProcessor
                || node instanceof StorageReplica;
    }

    String name(Layout layout) {
        if (node != null) {
            return node.name;
        }
        return isZone() ? layout.geography.zoneName(region, zone) : layout.geography.regionName(region);
    }
}
