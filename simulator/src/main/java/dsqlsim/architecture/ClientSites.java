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
        ClientSite[] sites = byRegion[connection.siteRegion];
        return sites[connection.clientZone < sites.length ? connection.clientZone : 0];
    }

    /** The place of a zone's clients. They stand outside: no fault of a place crashes them. */
    public static final class ClientSite extends Node {
        public ClientSite(World world, String name, int region, int zone) {
            super(world, "client", name, region, zone, -1);
        }

        /** True if this is the place of a connection's client. */
        public boolean hosts(Connection connection) {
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
