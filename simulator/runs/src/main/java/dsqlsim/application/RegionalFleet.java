package dsqlsim.application;

import dsqlsim.architecture.Connection;
import dsqlsim.kernel.Occurrences;
import dsqlsim.kernel.TimerSetting;
import dsqlsim.random.Randomness;
import dsqlsim.txn.Attempt;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.Hosting;
import dsqlsim.workload.Hosting.ZoneInstances;
import dsqlsim.workload.PoolDivision;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The instances of one workload in one region, and their load balancer. */
final class RegionalFleet implements Hosting.Fleet {
    /** The instances of one zone, as the load balancer sees them. */
    private final class ZoneTarget implements ZoneInstances {
        final int zone;
        boolean serving = true;
        boolean reachable = true;
        int connections;

        /** Counts the changes of {@link #serving}, so that the health check of an earlier failure does nothing. */
        int changes;

        boolean removed;
        /** The time since which it answers its health checks despite faulty links to other zones; -1 while it does not. */
        long degradedSinceNanos = -1;

        /** The requests since it became degraded. */
        long requests;

        /** The successful ones among those requests. */
        long successes;

        /** The total latency of those successes. */
        long latencyNanos;

        ZoneTarget(int zone) {
            this.zone = zone;
        }

        @Override
        public int index() {
            return zone;
        }

        @Override
        public int connections() {
            return connections;
        }

        @Override
        public boolean isReachable() {
            return reachable;
        }

        @Override
        public void attach(Connection connection) {
            connection.instance = grid.host(region, zone);
            connection.siteRegion = connection.instance.region;
        }

        @Override
        public void checkPath(Attempt succeeded) {
            PathInvariant.check(world, grid.users(userRegion), grid.host(region, zone), succeeded);
            if (degradedSinceNanos >= 0 && succeeded.offeredAt >= degradedSinceNanos) {
                successes++;
                latencyNanos += world.now() - succeeded.offeredAt;
            }
        }

        /** Returns the unserved share of its requests in whole tenths, so that those in flight do not count. */
        long unservedTenths() {
            return 10 * Math.max(0, requests - successes) / Math.max(1, requests);
        }
    }

    final int region;
    private final Occurrences occurrences = new Occurrences();
    /** The names of the zones that were degraded at some time. */
    final Set<String> degradedZones = new TreeSet<>();

    private final World world;
    private final InstanceGrid grid;
    private final PendingSteps steps;
    private final WorkloadSpec spec;
    private final int userRegion;
    private final TimerSetting healthCheck;
    private final long zonalShiftNanos;

    /** The time for which users stay with the load balancer's node in a lost zone; 0 if that is not simulated. */
    private final long lostNodeNanos;

    private final long key;
    private final List<ZoneTarget> targets = new ArrayList<>();
    private List<ZoneTarget> balanced;

    /** The position of the load balancer's round robin, in which each connection of the pool gives its zone one turn. */
    private int turn;

    /** The time since which some instance has always served; {@code Long.MAX_VALUE} while none does. */
    private long servingSinceNanos = Long.MIN_VALUE;

    private Runnable onChange = () -> {};

    RegionalFleet(
            InstanceGrid grid,
            PendingSteps steps,
            WorkloadSpec spec,
            int userRegion,
            TimerSetting healthCheck,
            long zonalShiftNanos,
            long lostNodeNanos) {
        this.world = grid.world;
        this.grid = grid;
        this.steps = steps;
        this.spec = spec;
        this.userRegion = userRegion;
        this.healthCheck = healthCheck;
        this.zonalShiftNanos = zonalShiftNanos;
        this.lostNodeNanos = lostNodeNanos;
        Geography places = world.geography();
        region = places.regionIndex(spec.region());
        key = Randomness.key(Randomness.key(Randomness.key(world.seed(), "load-balancer"), spec.name()), spec.region());
        for (int zone = 0; zone < places.zones(region); zone++) {
            if (spec.zone() == null || spec.zone().equals(places.zoneName(region, zone))) {
                targets.add(new ZoneTarget(zone));
                grid.host(region, zone).deployApplication();
            }
        }
        turn = (int) Randomness.below(key, spec.connections().pool());
        rebalance();
    }

    /** Reads the state of the instances after a fault has begun or ended. Returns true if a zone has stopped or resumed serving. */
    boolean refresh() {
        boolean changed = false;
        for (ZoneTarget target : targets) {
            grid.host(region, target.zone).deployApplication(); // A restore into another region changes the host.
            target.reachable = grid.isReachable(region, target.zone, userRegion);
            boolean serving =
                    target.reachable && !grid.host(region, target.zone).paused();
            if (target.serving != serving) {
                changed = true;
                target.serving = serving;
                target.removed = false;
                int change = ++target.changes;
                if (!target.serving) {
                    steps.after(removalNanos(target), () -> remove(target, change));
                }
            }
            checkLinks(target);
        }
        shiftWorstZone();
        servingSinceNanos = isServing() ? Math.min(servingSinceNanos, world.now()) : Long.MAX_VALUE;
        rebalance();
        return changed;
    }

    /** Starts the timers of a failed zone. It gets its share of the requests until the later of them has expired. */
    private long removalNanos(ZoneTarget target) {
        long checked =
                world.timers().start(healthCheck, Randomness.key(Randomness.key(key, target.zone), target.changes));
        return lostNodeNanos > checked && grid.hasLostBalancerNode(region, target.zone, userRegion)
                ? world.timers().start(ApplicationTier.LOST_NODE_TIME, lostNodeNanos)
                : checked;
    }

    /** Health checks do not find a degraded zone. Only a zonal shift removes it, until its links are repaired. */
    private void checkLinks(ZoneTarget target) {
        if (!target.serving || targets.size() == 1 || !grid.isDegraded(region, target.zone)) {
            target.degradedSinceNanos = -1;
            target.removed &= !target.serving;
        } else if (target.degradedSinceNanos < 0) {
            target.degradedSinceNanos = world.now();
            target.requests = 0;
            target.successes = 0;
            target.latencyNanos = 0;
            degradedZones.add(world.geography().zoneName(region, target.zone));
            if (zonalShiftNanos != Long.MAX_VALUE) {
                steps.after(zonalShiftNanos, this::shiftWorstZone);
            }
        }
    }

    /** AWS shifts one zone of a load balancer at a time. The user's alarm is assumed to choose it by errors, and then by latency. */
    private void shiftWorstZone() {
        if (targets.stream().anyMatch(each -> each.serving && each.removed)) {
            return;
        }
        targets.stream()
                .filter(each ->
                        each.degradedSinceNanos >= 0 && world.now() - each.degradedSinceNanos >= zonalShiftNanos)
                .max(Comparator.comparingLong(ZoneTarget::unservedTenths)
                        .thenComparingLong(each -> each.latencyNanos / Math.max(1, each.successes)))
                .ifPresent(target -> {
                    note(EventTypes.ZONAL_SHIFT, target);
                    remove(target, target.changes);
                });
    }

    boolean keepsDegradedZone() {
        return zonalShiftNanos == Long.MAX_VALUE && !degradedZones.isEmpty();
    }

    private void remove(ZoneTarget target, int change) {
        if (target.changes != change) {
            return;
        }
        target.removed = true;
        rebalance();
        if (isServing()) {
            note(EventTypes.ZONE_REMOVED, target);
        }
    }

    private void note(String type, ZoneTarget target) {
        world.observer().noted(type, spec.name(), world.geography().zoneName(region, target.zone), world.now());
    }

    /** Divides the pool among the zones that the load balancer uses. Without a healthy zone, it uses all. */
    private void rebalance() {
        boolean anyHealthy = targets.stream().anyMatch(each -> each.serving && !each.removed);
        balanced = anyHealthy ? targets.stream().filter(each -> !each.removed).toList() : targets;
        for (ZoneTarget target : targets) {
            int position = balanced.indexOf(target);
            target.connections = position < 0 ? 0 : PoolDivision.share(spec, position, balanced.size());
        }
        onChange.run();
    }

    /** Returns the zone to which the load balancer sends the next request, or null if that zone does not answer. */
    ZoneInstances next() {
        turn = (turn + 1) % spec.connections().pool();
        ZoneTarget target = balanced.get(turn % balanced.size());
        target.requests++;
        return target.serving ? target : null;
    }

    /** Returns the zone that answers a health probe. Some zone must be serving. */
    ZoneInstances probed(long number) {
        List<ZoneTarget> serving = targets.stream().filter(each -> each.serving).toList();
        return serving.get((int) (number % serving.size()));
    }

    long servingSinceNanos() {
        return servingSinceNanos;
    }

    /** Samples the time that the load balancer needs to find all its instances unhealthy. */
    long detectionNanos() {
        return world.timers().start(healthCheck, occurrences.next(Randomness.key(key, "detection")));
    }

    boolean isServing() {
        return targets.stream().anyMatch(each -> each.serving);
    }

    @Override
    public WorkloadSpec spec() {
        return spec;
    }

    @Override
    public List<? extends ZoneInstances> zones() {
        return targets;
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
    public void onChange(Runnable action) {
        onChange = action;
    }
}
