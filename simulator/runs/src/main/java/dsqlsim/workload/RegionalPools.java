package dsqlsim.workload;

import dsqlsim.vocabulary.Doubt;
import dsqlsim.workload.Hosting.ZoneInstances;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The pools of a workload in one region: one for each zone of an application, or those of external clients. */
final class RegionalPools {
    private static final long START_NANOS = 1_000_000_000L;

    /** Connections with a shorter {@code max-age} are opened all the time, so all of them count towards the connection rate. */
    private static final long LONG_LIVED_NANOS = 60 * START_NANOS;

    final PoolSlots slots;
    final ConnectionDemand demand;
    final StaleConnections stale;
    /** Null for an application. */
    final ExternalPools external;
    /** True if a connection timed out mostly because of the round trips of its handshake. */
    boolean handshakeTimedOut;

    /** False if the latest request went to the application in the other region. */
    boolean hasUsers = true;

    private final ClientSide at;
    private final Router router;
    final List<Pool> pools = new ArrayList<>();

    /** The number of closed-loop clients whose first transaction is still to come. It is 0 on a standby, and once a connection has failed. */
    private int newClients;
    /** The connections that the first fill of a full pool still lacks. It is 0 on a standby, and once a connection has failed. */
    private int unfilled;
    /** The end of the pools' initial growth, which only the start of the run causes. */
    private long initialUntilNanos;

    /** The number of connections that a fitted pool may still open as if it had them before the run. */
    private long established;

    private long establishedUntilNanos;

    /** The most changes of the endpoint that one zone has made. */
    private int reroutes;

    private int reroutedTo = -1;

    RegionalPools(ClientSide at, Function<ClientSide, Router> routers, ConnectionDemand demand) {
        this.demand = demand;
        this.at = at;
        slots = new PoolSlots(at.workload(), at.clientRegion() != at.region());
        stale = new StaleConnections(at, slots);
        router = routers.apply(at);
        external = at.fleet() == null ? new ExternalPools(at, this, router.home()) : null;
        if (external != null) {
            pools.add(new Pool(at, this, null, router));
            return;
        }
        // The zones share the region's DNS cache, but each counts its own failures.
        boolean byDns = at.spec().routing().by() == RoutingSpec.By.DNS;
        for (ZoneInstances zone : at.fleet().zones()) {
            pools.add(new Pool(at, this, zone, byDns ? router : routers.apply(at)));
        }
        at.fleet().onChange(() -> pools.forEach(Pool::instancesChanged));
    }

    void start() {
        newClients = at.spec().arrivals().clients();
        initialUntilNanos = at.now() + START_NANOS;
        unfilled = at.spec().connections().policy().keptFull()
                ? at.spec().connections().pool()
                : 0;
        allowEstablished();
        pools.forEach(Pool::start);
    }

    /** A system in service already has the connections of its usual load. An open loop reaches that number after its longest transaction. */
    private void allowEstablished() {
        PoolOrigin origin = at.spec().client().poolOrigin();
        if (!origin.isFitted() || !hasLongLivedConnections()) {
            return;
        }
        if (newClients > 0) {
            established = newClients;
            establishedUntilNanos = Long.MAX_VALUE;
            return;
        }
        // A scale model has a smaller pool than its origin.
        established = (long) origin.needed() * at.spec().connections().pool() / origin.size();
        for (WorkloadSpec.TransactionSpec each : at.spec().transactions()) {
            establishedUntilNanos = Math.max(
                    establishedUntilNanos, initialUntilNanos + each.work().quantile(0.99));
        }
    }

    /** Returns true if the next connection stands for one from before the run. */
    boolean takeEstablished() {
        return at.now() < establishedUntilNanos && established-- > 0;
    }

    /** Returns the pool of an application's zone. */
    Pool of(ZoneInstances zone) {
        return pools.get(pools.size() == 1 ? 0 : zone.index());
    }

    boolean awaitsBackoff() {
        return pools.stream().anyMatch(Pool::awaitsBackoff);
    }

    void connectionRequested() {
        if (newClients > 0) {
            newClients--;
            initialUntilNanos = at.now() + START_NANOS;
        }
    }

    /** The first fill belongs to the initial growth, however long it takes. */
    void connectionOpening() {
        if (unfilled > 0) {
            unfilled--;
            initialUntilNanos = at.now() + START_NANOS;
        }
    }

    boolean hasLongLivedConnections() {
        return at.spec().connections().maxAgeNanos() >= LONG_LIVED_NANOS;
    }

    void connectionFailed() {
        unfilled = 0;
        newClients = 0;
        established = 0;
    }

    long initialUntilNanos() {
        return initialUntilNanos;
    }

    /** Reports a zone's change of the endpoint, unless it only follows another zone. {@code count} numbers the zone's changes. */
    void rerouted(int to, int count) {
        if (to != reroutedTo || count > reroutes) {
            at.rerouted(to);
        }
        reroutedTo = to;
        reroutes = Math.max(reroutes, count);
    }

    void scale(double connections) {
        pools.forEach(each -> each.scale(connections));
        stale.scale = connections;
    }

    List<Doubt> dnsDoubts() {
        return router instanceof WeightedName weighted
                ? weighted.doubts(at.spec().name())
                : List.of();
    }
}
