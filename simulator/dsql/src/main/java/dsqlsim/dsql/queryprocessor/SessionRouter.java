package dsqlsim.dsql.queryprocessor;

import dsqlsim.architecture.ClientMessages.Connected;
import dsqlsim.architecture.ClientMessages.Opening;
import dsqlsim.architecture.ClientSites.ClientSite;
import dsqlsim.architecture.Connection;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Kinds;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.controlplane.Drains;
import dsqlsim.world.World;
import java.util.LinkedHashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntToDoubleFunction;

/** A region's endpoint: lends a query processor of the client's zone to each new connection, within the documented limits. */
public final class SessionRouter extends DsqlNode {
    private final BurstAllowance connects;
    private final Set<IntToDoubleFunction> offeredRates = new LinkedHashSet<>();
    private long refusesUntil;

    public SessionRouter(World world, Layout layout, String name, int region) {
        super(world, layout, "router", name, region, -1, -1);
        connects = new BurstAllowance(config.connectBurst, config.connectRate, config.connectRecoveryNanos);
    }

    public void refuse(long until) {
        refusesUntil = until;
    }

    public OptionalLong allowanceRunsOutAtNanos() {
        double offered = offeredRates.stream()
                .mapToDouble(each -> each.applyAsDouble(region))
                .reduce(0, Double::sum);
        return connects.runsOutAtNanos(world.now(), up() ? offered : Double.NaN);
    }

    /** Returns the end of the recovery from a storm; {@code Long.MAX_VALUE} if none is under way. */
    public long recoversAtNanos() {
        return connects.recoversAtNanos(world.now());
    }

    private void onConnect(Connection connection, ClientSite site) {
        boolean known = connection.offeredRate != null;
        if (known) {
            offeredRates.add(connection.offeredRate);
        }
        boolean serves = world.now() >= refusesUntil && !layout.injections.refuses(connection.id, region);
        boolean full = serves && layout.known.connections(region) >= config.maxConnections;
        if (serves) {
            world.quotas().noteConnections(layout.known.connections(region) + 1.0, config.maxConnections);
            world.quotas().noteBurst(world.now(), connects.available(world.now()), config.connectBurst);
        }
        if (full || (serves && !connection.established && !admits(known))) {
            connection.exceededRate = !full;
            send(site, Connected.full(connection, Kinds.CONNECTED), world.now());
            return;
        }
        int zone = drains().zoneFor(connection.clientZone, layout.hosts[region].length, connection.id);
        QueryProcessor host = serves ? layout.known.leastBurdened(this, zone) : null;
        Session session = host == null ? null : layout.known.lend(host, connection, site);
        long delay = session == null
                ? 0
                : config.connectTime.sample(draw(6, connection.id)) + site.handshake(connection, this);
        send(site, new Connected(connection, session, Kinds.CONNECTED), world.now() + delay);
    }

    private boolean admits(boolean known) {
        boolean admitted = connects.take(world.now(), known);
        if (world.quotas().storms().isFilling(world.now())) {
            connects.forgetStorm();
        } else {
            world.quotas().storms().note(region, world.now(), !admitted);
        }
        return admitted;
    }

    /** Moves the clients of drained hosts, if another host can take them. */
    @Override
    public void onDrains(Drains news) {
        super.onDrains(news);
        QueryProcessor other = layout.known.leastBurdened(this, 0);
        for (QueryProcessor[] zone : layout.hosts[region]) {
            for (QueryProcessor host : zone) {
                if (other != null && !drains().covers(other) && drains().covers(host)) {
                    layout.known.closeSessions(host);
                }
            }
        }
    }

    @Override
    protected void onCrash() {}

    @Override
    protected void onRestart() {
        connects.skipTo(world.now());
    }

    /** A client wants a connection. */
    public static final class Connect extends Opening<SessionRouter> {
        private final ClientSite site;

        public Connect(Connection connection, ClientSite site) {
            super(connection, Kinds.CONNECT);
            this.site = site;
        }

        @Override
        protected void deliver() {
            to.onConnect(connection, site);
        }
    }
}
