package dsqlsim.workload;

import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.PoolSlots.Slot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Divides the pool of external clients among their zones while a zone is degraded, and joins it afterwards.
 *
 * <p>In one pool, requests would avoid a degraded zone, because its connections stay busy. A permanent division would add queues that
 * the stated pool does not have.
 */
final class ExternalPools {
    /** A transaction that is this many times larger than a request would delay it without any fault. */
    private static final long LARGE_FACTOR = 10;

    /** A transaction that gets no answer for the default latency margin is held up by the fault, whatever its size. */
    private static final long STALL_NANOS = 1_000_000_000L;

    private final ClientSide at;
    private final RegionalPools region;
    private List<Integer> lostZones = List.of();

    /** The state of the zones behind each region's endpoint. It is empty while all are healthy. */
    private List<ZoneHealth> byEndpoint = List.of();

    /** A bit for each endpoint that the pool uses. It stays while the pool has no connection. */
    private long endpoints;

    /** True if the pool is still divided after a repair. The zone stays degraded until TCP retransmits. */
    private boolean repaired;

    private long repairedAtNanos;

    /** The indexes of the degraded zones for which the divided pool had no connection. */
    private final Set<Integer> missedZones = new TreeSet<>();

    ExternalPools(ClientSide at, RegionalPools region, int home) {
        this.at = at;
        this.region = region;
        endpoints = 1L << home;
    }

    /** Returns the pool for an attempt. */
    Pool of(Transaction request) {
        if (!byEndpoint.isEmpty() && updateEndpoints()) {
            adapt();
        }
        if (repaired && !hasDelayedAttempt()) {
            regroup(1);
        }
        return choose(request);
    }

    /** Each connection of the whole pool gives its zone one client. */
    private Pool choose(Transaction request) {
        List<Pool> pools = region.pools;
        if (pools.size() == 1) {
            return pools.get(0);
        }
        int own = (int) (request.client % at.spec().connections().pool()) % pools.size();
        for (int i = 0; i < pools.size(); i++) {
            int zone = (own + i) % pools.size();
            Pool pool = pools.get(zone);
            // Long transactions and a lost zone must cause no queue that an undivided pool would lack.
            if (!pool.isExhausted() || !(lostZones.contains(zone) || isHeldByWork(pool, request))) {
                return pool;
            }
        }
        return pools.get(own);
    }

    /** Returns true if all connections of a pool would also be busy in a healthy zone. */
    private boolean isHeldByWork(Pool pool, Transaction request) {
        for (int i = 0; i < region.slots.count(); i++) {
            Slot slot = region.slots.get(i);
            if (pool.holds(slot) && (slot.transaction == null || !isLongByItself(slot.transaction, request))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLongByItself(Transaction holder, Transaction request) {
        return holder.doesClientWork()
                || (holder.size() > LARGE_FACTOR * request.size() && holder.unansweredNanos() < STALL_NANOS);
    }

    /** Must be called whenever a fault has begun or ended. */
    void adaptTo(List<ZoneHealth> health) {
        byEndpoint = health.stream().allMatch(ZoneHealth.HEALTHY::equals) ? List.of() : health;
        updateEndpoints();
        adapt();
    }

    /** Returns true if the pool uses other endpoints than before. */
    private boolean updateEndpoints() {
        long used = 0;
        for (int i = 0; i < region.slots.count(); i++) {
            Slot slot = region.slots.get(i);
            if (slot.connection != null && slot.pool.uses(slot)) {
                used |= 1L << slot.connection.endpoint;
            }
        }
        if (used == 0 || used == endpoints) {
            return false;
        }
        endpoints = used;
        return true;
    }

    /** Returns the worst state among the endpoints in use. */
    private ZoneHealth health() {
        ZoneHealth worst = ZoneHealth.HEALTHY;
        for (int endpoint = 0; endpoint < byEndpoint.size() && !worst.uneven(); endpoint++) {
            if ((endpoints >> endpoint & 1) != 0 && !byEndpoint.get(endpoint).equals(ZoneHealth.HEALTHY)) {
                worst = byEndpoint.get(endpoint);
            }
        }
        return worst;
    }

    private void adapt() {
        ZoneHealth health = health();
        lostZones = health.lost();
        if (health.uneven()) {
            int parts = Math.min(at.zones(), at.spec().connections().pool());
            health.degraded().stream()
                    .filter(zone -> zone >= parts && zone < at.zones())
                    .forEach(missedZones::add);
            regroup(parts);
        } else if (!lostZones.isEmpty()) {
            regroup(1);
        } else if (region.pools.size() > 1 && !repaired) {
            repaired = true;
            repairedAtNanos = at.now();
        }
    }

    /** Returns a doubt for each degraded zone that no request used, because the pool has fewer connections than zones. */
    List<Doubt> doubts() {
        List<String> zones = at.places().zoneNames(at.spec().region());
        return missedZones.stream()
                .map(zone -> Doubt.of(
                                WarningKind.UNUSED_ZONE,
                                at.spec().name() + ": the pool has no connection in the degraded zone "
                                        + zones.get(zone) + ", so no request met the fault there",
                                "set the workload's 'zone'")
                        .about(MetricKind.DOWNTIME, MetricKind.AVAILABILITY, MetricKind.LATENCY))
                .toList();
    }

    /** Returns true if an attempt stalls, or has had no answer since the repair. */
    private boolean hasDelayedAttempt() {
        long limitNanos = Math.min(STALL_NANOS, at.now() - repairedAtNanos);
        for (int i = 0; i < region.slots.count(); i++) {
            Transaction each = region.slots.get(i).transaction;
            if (each != null && !each.doesClientWork() && each.unansweredNanos() >= limitNanos) {
                return true;
            }
        }
        return false;
    }

    /** Divides or joins the pool. Connections stay open, and waiting requests keep their order. */
    private void regroup(int parts) {
        repaired = false;
        List<Pool> pools = region.pools;
        if (parts == pools.size()) {
            return;
        }
        List<Pool> former = List.copyOf(pools);
        pools.clear();
        for (int zone = 0; zone < parts; zone++) {
            pools.add(former.get(0)
                    .successor(parts == 1 ? Pool.ALL_ZONES : zone, PoolDivision.share(at.spec(), zone, parts)));
        }
        for (int i = 0; i < region.slots.count(); i++) {
            Slot slot = region.slots.get(i);
            if (slot.connection != null) {
                pools.get(slot.connection.clientZone % parts).adopt(slot);
            }
        }
        List<Transaction> waiting = new ArrayList<>();
        former.forEach(each -> waiting.addAll(each.retire()));
        waiting.sort(Comparator.comparingLong(Transaction::waitsSinceNanos).reversed());
        for (Transaction each : waiting) {
            each.pool = choose(each);
            each.pool.requeue(each);
        }
        pools.forEach(Pool::serve);
    }
}
