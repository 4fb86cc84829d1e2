package dsqlsim.run.drive;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.ClientSites.ClientSite;
import dsqlsim.fault.Roles;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Reads from the nodes and links of a run why the endpoint of a region cannot serve. */
public final class Obstacles {
    private static final int KEPT_MAX = 200;

    /** The obstacle of each region just before a repair. */
    private record ObstacleState(double seconds, List<Optional<String>> byRegion) {}

    private final DeployedSystem system;
    private final List<ObstacleState> states = new ArrayList<>();

    public Obstacles(DeployedSystem system) {
        this.system = system;
    }

    public void record() {
        if (states.size() < KEPT_MAX) {
            states.add(new ObstacleState(
                    system.world().now() / 1e9,
                    IntStream.range(0, system.world().geography().fullRegions())
                            .mapToObj(this::now)
                            .toList()));
        }
    }

    /** Returns the obstacle at the end of an open outage, or else the last one that a repair removed during the outage. */
    public Optional<String> during(RecoveryTime outage, int region) {
        Optional<String> found = outage.seconds() == null ? now(region) : Optional.empty();
        for (int i = states.size() - 1; i >= 0 && found.isEmpty() && states.get(i).seconds > outage.from(); i--) {
            if (outage.seconds() == null || states.get(i).seconds <= outage.from() + outage.seconds() + 1) {
                found = states.get(i).byRegion.get(region);
            }
        }
        return found;
    }

    Optional<String> now(int region) {
        World world = system.world();
        String name = world.geography().regionName(region);
        List<String> roles = Roles.known(system.architecture()).stream()
                .filter(each -> !Roles.AROUND.contains(each))
                .toList();
        List<Node> own = world.nodes().stream()
                .filter(node -> node.region == region
                        && !node.isSpare()
                        && roles.stream().anyMatch(role -> system.deployment().plays(node, role)))
                .toList();
        Optional<String> all = defect(own).map(each -> "every database node in " + name + each);
        if (all.isPresent()) {
            return all;
        }
        if (system.deployment().injections().rejectsCommits()) {
            return Optional.of("the fault rejects commits as conflicts");
        }
        if (system.deployment().injections().refusedShare(region) > 0) {
            return Optional.of("the endpoint in " + name + " refuses connections");
        }
        if (world.nodes().stream()
                .anyMatch(site -> site instanceof ClientSite
                        && site.up()
                        && site.region == region
                        && own.stream().noneMatch(each -> world.connects(site, each)))) {
            return Optional.of("clients cannot reach the database in " + name);
        }
        for (String role : roles) {
            List<Node> players = own.stream()
                    .filter(each -> system.deployment().plays(each, role))
                    .toList();
            for (Node one : players) {
                List<Node> group =
                        players.stream().filter(each -> each.shard == one.shard).toList();
                Optional<String> defect = defect(group);
                if (defect.isPresent()) {
                    return Optional.of((group.size() == 1 ? "the " : "every ") + role + " node"
                            + (defect(players).isPresent() ? "" : " of a shard") + " in " + name + defect.get());
                }
            }
        }
        return system.architecture().family() == Family.DSQL ? Optional.empty() : singleNode(own);
    }

    /** Only DSQL has a detector for nodes that half work. Elsewhere, one such node can hold clients. */
    private Optional<String> singleNode(List<Node> own) {
        List<Node> servers = own.stream()
                .filter(each -> each.up() && !each.role.equals(Roles.STORAGE))
                .toList();
        for (Node each : servers) {
            Optional<String> defect = defect(List.of(each));
            if (defect.isPresent()) {
                return Optional.of(each.name + defect.get());
            }
        }
        return servers.stream()
                .filter(from -> system.world().nodes().stream()
                        .anyMatch(to -> system.world().hasLinkFault(from, to)
                                || system.world().hasLinkFault(to, from)))
                .findFirst()
                .map(each -> "links of " + each.name + " are cut or impaired");
    }

    /** Returns the state of some nodes if none of them works. */
    private Optional<String> defect(List<Node> nodes) {
        Set<String> states = new TreeSet<>();
        for (Node each : nodes) {
            if (!each.up() || each.paused()) {
                states.add(each.up() ? " is paused" : " is down");
            } else if (List.of("router", Roles.QUERY_PROCESSOR).contains(each.role)
                    && isCutFromClients(system.world(), each)) {
                states.add(" is cut off from clients");
            } else if (each.diskStalled()) {
                states.add(" has a stalled disk");
            } else if (system.architecture().family() == Family.DSQL && !each.clock.usable()) {
                states.add(" has a clock without an error bound");
            } else {
                return Optional.empty();
            }
        }
        return states.isEmpty() ? Optional.empty() : Optional.of(String.join(" or", states));
    }

    static boolean isCutFromClients(World world, Node server) {
        return world.nodes().stream()
                .filter(site -> site instanceof ClientSite && site.region == server.region)
                .map(site -> world.connects(site, server))
                .reduce((one, other) -> one || other)
                .equals(Optional.of(false));
    }
}
