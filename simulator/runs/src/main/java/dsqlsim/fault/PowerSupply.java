package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.world.Geography;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;

/** The power of places: a region's services stay up while two of its zones have any. */
final class PowerSupply {
    private final World world;
    private final Geography geography;
    private final int[][] zonesDown;

    PowerSupply(World world) {
        this.world = world;
        this.geography = world.geography();
        this.zonesDown = new int[geography.regions().size()][];
        for (int region = 0; region < zonesDown.length; region++) {
            zonesDown[region] = new int[geography.zones(region)];
        }
        world.onAdmission(node -> {
            if (isService(node) && !servicesUp(node.region)) {
                world.cutPower(node);
            }
        });
    }

    /** Cuts the power of a region or zone, for its present nodes and for those that are created during the outage. */
    Healing cut(Target place, List<Node> within) {
        List<Node> down = new ArrayList<>(within);
        down.forEach(world::cutPower);
        count(place, 1);
        Runnable stopAdmitting = world.onAdmission(node -> {
            if (place.contains(node, geography)) {
                world.cutPower(node);
                down.add(node);
            }
        });
        return () -> {
            stopAdmitting.run();
            count(place, -1);
            down.forEach(world::restart);
        };
    }

    private void count(Target place, int change) {
        if (place.zone() == null) {
            return;
        }
        int region = geography.regionIndex(place.region());
        boolean before = servicesUp(region);
        zonesDown[region][geography.regions().get(region).zones().indexOf(place.zone())] += change;
        boolean after = servicesUp(region);
        for (Node node : world.nodes()) {
            if (node.region == region && isService(node) && before != after) {
                if (after) {
                    world.restart(node);
                } else {
                    world.cutPower(node);
                }
            }
        }
    }

    /** Operators, DNS and other outside nodes have no zone either, but no outage stops them. */
    private static boolean isService(Node node) {
        return node.zone < 0 && node.failsWithPlace();
    }

    private boolean servicesUp(int region) {
        int up = 0;
        for (int down : zonesDown[region]) {
            if (down == 0) {
                up++;
            }
        }
        return up >= Math.min(2, zonesDown[region].length);
    }
}
