package dsqlsim.application.internal;

import dsqlsim.architecture.Connection;
import dsqlsim.event.EventTypes;
import dsqlsim.kernel.Distribution;
import dsqlsim.kernel.Randomness;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.internal.Hosting;
import dsqlsim.world.Geography;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;

/** The instances of one workload in one region, and their load balancer. */
final class RegionalFleet implements Hosting.Fleet {
    /** The instances of one zone, as the load balancer sees them. */
    private static final class ZoneTarget {
        final int zone;
        boolean serving = true;

        /** Counts the changes of {@link #serving}, so that the health check of an earlier failure does nothing. */
        int changes;

        boolean removed;

        ZoneTarget(int zone) {
            this.zone = zone;
        }
    }

    final int region;
    private final World world;
    private final InstanceGrid grid;
    private final PendingSteps steps;
    private final WorkloadSpec spec;
    private final int userRegion;
    private final Distribution healthCheck;
    private final long key;
    private final List<ZoneTarget> targets = new ArrayList<>();
    private List<ZoneTarget> balanced;

    /** The zones that open new connections: those that serve users, or else those with power. */
    private List<ZoneTarget> running;

    /** The time since which some instance has always served; {@code Long.MAX_VALUE} while none does. */
    private long servingSinceNanos = Long.MIN_VALUE;

    private Runnable onChange = () -> {};

    RegionalFleet(InstanceGrid grid, PendingSteps steps, WorkloadSpec spec, int userRegion, Distribution healthCheck) {
        this.world = grid.world;
        this.grid = grid;
        this.steps = steps;
        this.spec = spec;
        this.userRegion = userRegion;
        this.healthCheck = healthCheck;
        Geography places = world.geography();
        region = places.regionIndex(spec.region());
        key = Randomness.key(Randomness.key(Randomness.key(world.seed(), "load-balancer"), spec.name()), spec.region());
        for (int zone = 0; zone < places.zones(region); zone++) {
            if (spec.zone() == null || spec.zone().equals(places.zoneName(region, zone))) {
                targets.add(new ZoneTarget(zone));
                grid.host(region, zone).deployApplication();
            }
        }
        balanced = targets;
        running = targets;
    }

    /** Reads the state of the instances after a fault has begun or ended. Returns true if a zone has stopped or resumed serving. */
    boolean refresh() {
        boolean changed = false;
        for (ZoneTarget target : targets) {
            grid.host(region, target.zone).deployApplication(); // A restore into another region changes the host.
            if (target.serving != grid.serves(region, target.zone, userRegion)) {
                changed = true;
                target.serving = !target.serving;
                target.removed = false;
                int change = ++target.changes;
                if (!target.serving) {
                    steps.after(
                            healthCheck.sample(Randomness.key(Randomness.key(key, target.zone), change)),
                            () -> remove(target, change));
                }
            }
        }
        rebalance();
        boolean anyServes = isServing();
        servingSinceNanos = anyServes ? Math.min(servingSinceNanos, world.now()) : Long.MAX_VALUE;
        running = targets.stream()
                .filter(each ->
                        anyServes ? each.serving : grid.host(region, each.zone).up())
                .toList();
        onChange.run();
        return changed;
    }

    private void remove(ZoneTarget target, int change) {
        if (target.changes != change) {
            return;
        }
        target.removed = true;
        rebalance();
        if (isServing()) {
            world.observer()
                    .noted(
                            EventTypes.ZONE_REMOVED,
                            spec.name(),
                            world.geography().zoneName(region, target.zone),
                            world.now());
        }
    }

    private void rebalance() {
        balanced = targets.stream().filter(each -> !each.removed).toList();
    }

    /** True if the load balancer sends a request to an instance that answers. */
    boolean takes(long requestKey) {
        return !balanced.isEmpty() && balanced.get((int) Randomness.below(requestKey, balanced.size())).serving;
    }

    long servingSinceNanos() {
        return servingSinceNanos;
    }

    /** Samples the time that the load balancer needs to find all its instances unhealthy. */
    long detectionNanos() {
        return healthCheck.sample(Randomness.key(key, world.now()));
    }

    boolean isServing() {
        return targets.stream().anyMatch(each -> each.serving);
    }

    @Override
    public WorkloadSpec spec() {
        return spec;
    }

    @Override
    public boolean isAlive() {
        return !running.isEmpty();
    }

    @Override
    public boolean isAlive(Connection connection) {
        return connection.instance.up();
    }

    @Override
    public boolean canReset(Connection connection) {
        return connection.instance.up() || !connection.instance.lostPower();
    }

    @Override
    public int zoneOf(int slot) {
        return running.get(slot % running.size()).zone;
    }

    @Override
    public void attach(Connection connection) {
        connection.instance = grid.host(region, connection.clientZone);
        connection.siteRegion = connection.instance.region;
    }

    @Override
    public void onChange(Runnable action) {
        onChange = action;
    }
}
