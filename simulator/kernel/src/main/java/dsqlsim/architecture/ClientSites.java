package dsqlsim.architecture;

import dsqlsim.world.Geography;
import dsqlsim.world.Node;
import dsqlsim.world.World;

/** The places of clients: a site in every zone. */
public final class ClientSites {
    private final World world;
    private final ClientSite[][] byRegion;

    /** None yet. */
    public ClientSites(World world) {
        this.world = world;
        this.byRegion = new ClientSite[world.geography().regions().size()][];
    }

    /** Adds those of every region. */
    public static ClientSites everywhere(World world) {
        ClientSites sites = new ClientSites(world);
        for (int region = 0; region < sites.byRegion.length; region++) {
            for (int zone = 0; zone < world.geography().zones(region); zone++) {
                sites.add(region, zone);
            }
        }
        return sites;
    }

    /** Adds one to the world, for a design that has an order of its own. */
    public void add(int region, int zone) {
        Geography places = world.geography();
        if (byRegion[region] == null) {
            byRegion[region] = new ClientSite[places.zones(region)];
        }
        byRegion[region][zone] = new ClientSite(world, "clients." + places.zoneName(region, zone), region, zone);
    }

    /** The place of a connection's client. */
    public ClientSite of(Connection connection) {
        if (connection.instance != null) {
            return connection.instance;
        }
        ClientSite[] sites = byRegion[connection.siteRegion];
        return sites[connection.clientZone < sites.length ? connection.clientZone : 0];
    }

    /** The place of a zone's clients. No fault of a place affects it, unless it is an application instance. */
    public static final class ClientSite extends Node {
        private final boolean instance;
        private boolean runsApplication;

        public ClientSite(World world, String name, int region, int zone) {
            this(world, name, region, zone, false);
        }

        /** With {@code instance}, it fails with its zone or region. */
        public ClientSite(World world, String name, int region, int zone, boolean instance) {
            super(world, "client", name, region, zone, -1);
            this.instance = instance;
        }

        @Override
        public boolean failsWithPlace() {
            return instance;
        }

        /** Places a workload's instances on this host. */
        public void deployApplication() {
            runsApplication = true;
        }

        @Override
        public boolean runsApplication() {
            return runsApplication;
        }

        /** Begins the handshake of a connection that a server accepts, and returns the nanoseconds that its further round trips add. */
        public long handshake(Connection connection, Node server) {
            connection.handshakeNanos = connection.ofProxy ? 0 : world.handshakeNanos(this, server, connection.id);
            return connection.handshakeNanos;
        }

        /** True if this is the place of a connection's client. */
        public boolean hosts(Connection connection) {
            if (instance || connection.instance != null) {
                return this == connection.instance;
            }
            return region == connection.siteRegion
                    && zone == (connection.clientZone < world.geography().zones(region) ? connection.clientZone : 0);
        }

        @Override
        public boolean outside() {
            return true;
        }

        @Override
        protected void onCrash() {}

        @Override
        protected void onRestart() {}
    }
}
