package dsqlsim.fault;

import dsqlsim.world.LinkRule;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The active partitions, taken together. A regional service needs two zones of its region. So a node that is cut off from two zones is
 * also cut off from the service, whichever faults cut those links.
 */
final class JointCuts implements LinkRule {
    private static final int NEEDED_ZONES = 2;

    private final World world;
    private final List<FaultyLinks> cuts = new ArrayList<>();

    JointCuts(World world) {
        this.world = world;
    }

    /** Adds a partition before it is installed. A single one places the regional services itself. */
    void add(FaultyLinks cut) {
        cuts.add(cut);
        if (cuts.size() == 2) {
            world.install(this);
        }
    }

    /** Removes a partition before it is healed. */
    void remove(FaultyLinks cut) {
        cuts.remove(cut);
        if (cuts.size() == 1) {
            world.remove(this);
        }
    }

    @Override
    public boolean matches(Node from, Node to) {
        // Two services of one region run in the same zones.
        if ((from.zone >= 0 && to.zone >= 0) || (from.zone < 0 && to.zone < 0 && from.region == to.region)) {
            return false;
        }
        return holdsForZonesOf(
                from,
                fromZone -> holdsForZonesOf(
                        to, toZone -> cuts.stream().anyMatch(each -> each.matches(from, fromZone, to, toZone))));
    }

    /** Tests the zone of a zonal node, and the needed number of zones of a regional service. */
    private boolean holdsForZonesOf(Node node, IntPredicate isCut) {
        if (node.zone >= 0) {
            return isCut.test(node.zone);
        }
        return IntStream.range(0, world.geography().zones(node.region))
                        .filter(isCut)
                        .count()
                >= NEEDED_ZONES;
    }

    @Override
    public boolean cuts() {
        return true;
    }
}
