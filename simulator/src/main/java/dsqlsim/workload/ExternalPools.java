package dsqlsim.workload;

import dsqlsim.workload.PoolSlots.Slot;
import dsqlsim.workload.internal.PoolDivision;
import dsqlsim.workload.internal.ZoneHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Divides the pool of external clients among their zones while a zone is degraded, and joins it afterwards.
 *
 * <p>In one pool, requests would avoid a degraded zone, because its connections stay busy. A permanent division would add queues that
 * the stated pool does not have.
 */
final class ExternalPools {
    private final ClientSide at;
    private final RegionalPools region;
    private List<Integer> lostZones = List.of();

    ExternalPools(ClientSide at, RegionalPools region) {
        this.at = at;
        this.region = region;
    }

    /** Returns the pool for an attempt of a client. Each connection of the whole pool gives its zone one client. */
    Pool of(long client) {
        List<Pool> pools = region.pools;
        if (pools.size() == 1) {
            return pools.get(0);
        }
        int own = (int) (client % at.spec().connections().pool()) % pools.size();
        for (int i = 0; i < pools.size(); i++) {
            int zone = (own + i) % pools.size();
            Pool pool = pools.get(zone);
            // Client work and a lost zone must cause no queue that an undivided pool would lack.
            if (!pool.isExhausted() || !(lostZones.contains(zone) || isHeldByWork(pool))) {
                return pool;
            }
        }
        return pools.get(own);
    }

    /** Returns true if no connection of a pool waits for the database. */
    private boolean isHeldByWork(Pool pool) {
        for (int i = 0; i < region.slots.count(); i++) {
            Slot slot = region.slots.get(i);
            if (pool.holds(slot) && (slot.transaction == null || !slot.transaction.doesClientWork())) {
                return false;
            }
        }
        return true;
    }

    /** Divides or joins the pool. Connections stay open, and waiting requests keep their order. */
    void adaptTo(ZoneHealth health) {
        lostZones = health.lost();
        List<Pool> pools = region.pools;
        int parts = health.uneven() ? Math.min(at.zones(), at.spec().connections().pool()) : 1;
        if (parts == pools.size()) {
            return;
        }
        List<Pool> former = List.copyOf(pools);
        pools.clear();
        for (int zone = 0; zone < parts; zone++) {
            pools.add(former.get(0).successor(parts == 1 ? Pool.ALL_ZONES : zone, PoolDivision.share(at.spec(), zone, parts)));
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
            each.pool = of(each.client);
            each.pool.requeue(each);
        }
        pools.forEach(Pool::serve);
    }
}
