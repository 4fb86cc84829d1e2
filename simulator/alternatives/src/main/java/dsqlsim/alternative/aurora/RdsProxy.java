package dsqlsim.alternative.aurora;

import dsqlsim.architecture.ClientSites.ClientSite;
import dsqlsim.architecture.Connection;
import dsqlsim.architecture.Gateway;
import dsqlsim.architecture.Injections;
import dsqlsim.kernel.Event;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * RDS Proxy in front of a cluster. It keeps client connections open when the writer changes, and holds a new transaction until a writer
 * accepts it. The proxy has no nodes of its own: it works while a zone of its region has power and the client reaches that zone.
 */
final class RdsProxy implements Gateway {
    final World world;
    final AuroraConfig config;
    final Gateway database;

    private final Endpoints endpoints;
    private final Injections injections;
    private final Map<Connection, ProxySession> sessions = new LinkedHashMap<>();

    RdsProxy(World world, AuroraConfig config, Endpoints endpoints, Injections injections, Gateway database) {
        this.world = world;
        this.config = config;
        this.endpoints = endpoints;
        this.injections = injections;
        this.database = database;
    }

    @Override
    public void connect(Connection connection) {
        ClientSite site = site(connection);
        Node host = host(site, connection);
        if (host == null) {
            int region = endpoints.proxyRegion(site, connection);
            connection.reachesHost =
                    () -> endpoints.proxyRegion(site, connection) == region && host(site, connection) != null;
            return; // The client's connect timeout ends the attempt.
        }
        connection.servingRegion = host.region;
        ProxySession session = new ProxySession(this, connection, site);
        sessions.put(connection, session);
        after(2 * world.nominalDelay(site, host) + site.handshake(connection, host) + config.proxyDelay, () -> {
            if (sessions.get(connection) != session) {
                return;
            }
            if (injections.refuses(connection.id, connection.servingRegion)) {
                sessions.remove(connection);
                connection.client.refused(connection);
            } else {
                connection.client.connected(connection);
            }
        });
    }

    private ClientSite site(Connection connection) {
        for (Node each : world.nodes()) {
            if (each instanceof ClientSite site && site.hosts(connection)) {
                return site;
            }
        }
        throw new IllegalStateException("no client site in region " + connection.clientRegion);
    }

    /** Returns a node in a zone through which a site reaches its proxy; null if there is none. */
    Node host(ClientSite site, Connection connection) {
        int region = endpoints.proxyRegion(site, connection);
        for (Node each : world.nodes()) {
            if (each instanceof DbInstance
                    && each.region == region
                    && (each.up() || !each.lostPower())
                    && world.connects(site, each)) {
                return each;
            }
        }
        return null;
    }

    /** The instance that a site's proxy takes for the writer. */
    Node writer(ClientSite site, Connection connection) {
        return endpoints.writer(site, connection);
    }

    /** Returns the time for which a transaction waits for an instance. */
    long waitNanos(boolean forReader) {
        return forReader && endpoints.lacksReaders() ? 0 : config.proxyWait;
    }

    /** Closes one idle database connection, so that another client can use its place. Without one, the client waits for the limit. */
    void reclaimIdleConnection() {
        for (ProxySession each : sessions.values()) {
            if (each.releaseIfIdle()) {
                return;
            }
        }
        world.observer().turnedAway(world.now());
    }

    /** Ends all client connections, as the end of a blue/green switchover does. */
    void disconnectClients() {
        List.copyOf(sessions.values()).forEach(ProxySession::disconnectClient);
    }

    /** Forgets a client connection that the proxy has ended. */
    void forget(Connection connection) {
        sessions.remove(connection);
    }

    void after(long nanos, Runnable action) {
        world.simulation().after(nanos, new Event.Deferred(AuroraKinds.TIMER, action));
    }

    @Override
    public void begin(Connection connection) {
        ProxySession session = sessions.get(connection);
        if (session != null) {
            session.begin();
        }
    }

    @Override
    public void statement(Connection connection, int statement) {
        Connection backend = backend(connection);
        if (backend != null) {
            database.statement(backend, statement);
        }
    }

    @Override
    public void commit(Connection connection) {
        Connection backend = backend(connection);
        if (backend != null) {
            database.commit(backend);
        }
    }

    private Connection backend(Connection connection) {
        ProxySession session = sessions.get(connection);
        return session == null ? null : session.backend();
    }

    @Override
    public void rollback(Connection connection) {
        ProxySession session = sessions.get(connection);
        if (session != null) {
            session.rollback();
        }
    }

    @Override
    public void close(Connection connection) {
        ProxySession session = sessions.remove(connection);
        if (session != null) {
            session.close();
        }
    }
}
