package dsqlsim.application;

import dsqlsim.architecture.ClientSites.ClientSite;
import dsqlsim.world.Geography;
import dsqlsim.world.World;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** One application host in each zone, which all workloads share, and the users of each region. */
final class InstanceGrid {
    /** Users enter through a regional load balancer. In a partition, they are on the side that has most of the region's zones. */
    private static final int NO_ZONE = -1;

    final World world;
    private final ClientSite[][] hosts;
    private final ClientSite[] users;

    /** The nodes of the load balancers, by region and zone. They fail only with their place. Null unless the run simulates their loss. */
    private final ClientSite[][] balancers;

    /** By region of the scenario, the region whose nodes stand for it. A restore into another region exchanges two entries. */
    private final int[] simulated;

    /** The time from which a host serves after a power loss; the maximum during one. Looked up, never iterated. */
    private final Map<ClientSite, Long> readyAtNanos = new HashMap<>(); // Looked up, never iterated.

    InstanceGrid(World world, boolean withBalancers) {
        this.world = world;
        Geography places = world.geography();
        hosts = new ClientSite[places.hostRegions()][];
        users = new ClientSite[hosts.length];
        balancers = withBalancers ? new ClientSite[hosts.length][] : null;
        simulated = new int[hosts.length];
        for (int region = 0; region < hosts.length; region++) {
            simulated[region] = region;
            users[region] = new ClientSite(world, "users." + places.regionName(region), region, NO_ZONE);
            hosts[region] = inEachZone("application.", region);
            if (withBalancers) {
                balancers[region] = inEachZone("balancer.", region);
            }
        }
    }

    private ClientSite[] inEachZone(String prefix, int region) {
        Geography places = world.geography();
        return IntStream.range(0, places.zones(region))
                .mapToObj(zone -> new ClientSite(world, prefix + places.zoneName(region, zone), region, zone, true))
                .toArray(ClientSite[]::new);
    }

    /** Returns true if users cannot reach the load balancer's node in a zone, but can reach another one of its region. */
    boolean hasLostBalancerNode(int region, int zone, int userRegion) {
        ClientSite[] nodes = balancers[simulated[region]];
        Predicate<ClientSite> answers = each -> each.up() && world.connects(users(userRegion), each);
        return !answers.test(nodes[zone % nodes.length]) && Arrays.stream(nodes).anyMatch(answers);
    }

    ClientSite host(int region, int zone) {
        ClientSite[] ofRegion = hosts[simulated[region]];
        return ofRegion[zone % ofRegion.length];
    }

    ClientSite users(int region) {
        return users[simulated[region]];
    }

    /** Notes the hosts without power, and starts those whose power has returned. Returns true if it started any. */
    boolean startPoweredHosts(long startNanos) {
        boolean started = false;
        for (ClientSite host : Arrays.stream(hosts).flatMap(Arrays::stream).toList()) {
            if (!host.up() && host.lostPower()) {
                readyAtNanos.put(host, Long.MAX_VALUE);
            } else if (host.up()) {
                started |= readyAtNanos.replace(host, Long.MAX_VALUE, world.now() + startNanos);
            }
        }
        return started;
    }

    /** True if the host of a zone runs and has started, and no partition separates it from the users of a region. */
    boolean isReachable(int region, int zone, int userRegion) {
        ClientSite host = host(region, zone);
        ClientSite user = users(userRegion);
        return host.up() && readyAtNanos.getOrDefault(host, 0L) <= world.now() && world.connects(user, host);
    }

    /** True if a zone has more cut or impaired links to the other zones of its region than some other zone has. */
    boolean isDegraded(int region, int zone) {
        long own = faultyLinks(region, zone);
        return own > 0
                && IntStream.range(0, hosts[simulated[region]].length)
                        .anyMatch(other -> faultyLinks(region, other) < own);
    }

    private long faultyLinks(int region, int zone) {
        ClientSite host = host(region, zone);
        return Arrays.stream(hosts[simulated[region]])
                .filter(other -> other != host && (!world.connects(host, other) || world.impaired(host, other)))
                .count();
    }

    void swap(int region, int other) {
        int former = simulated[region];
        simulated[region] = simulated[other];
        simulated[other] = former;
    }
}
