package dsqlsim.run.play;

import dsqlsim.architecture.Architecture;
import dsqlsim.ledger.RegionLatency;
import dsqlsim.ledger.Settings;
import dsqlsim.random.Distribution;
import dsqlsim.random.DistributionParser;
import dsqlsim.scenario.Scenario.LinkDelay;
import dsqlsim.scenario.Scenario.LinkDelay.DelayKind;
import dsqlsim.world.Geography;
import dsqlsim.world.NetworkLatency;
import dsqlsim.world.Node;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.commons.math3.util.FastMath;

/** One-way delays: what the scenario says of a pair, else the ledger, else the table of regions. */
final class LinkLatency implements NetworkLatency {
    private static final String CLIENT = "client";
    private static final double Z99 = 2.3263478740408408;

    private final Geography geography;
    private final List<LinkDelay> own;
    private final Distribution local;
    private final Distribution zone;
    private final Distribution[][] regions;
    private final double clientsAway;
    /** The part of {@link #clientsAway} that the measured connect times do not include. */
    private final long clientsBeyondRegionNanos;

    private final int connectRoundTrips;

    /** True if the scenario has measured a round trip that is shorter than a hop between zones. */
    private final boolean clientsNear;

    private final Distribution tail;
    private final long connectionTimeout;
    private final boolean heartbeatsApart;

    LinkLatency(Geography geography, Settings settings, List<LinkDelay> own, Architecture architecture) {
        this.geography = geography;
        this.own = own;
        this.local = own(each -> each.kind() == DelayKind.LOCAL).orElse(settings.distribution("network.local"));
        this.zone = own(each -> each.kind() == DelayKind.ZONE).orElse(settings.distribution("network.zone"));
        this.clientsAway = (double) settings.nanos("network.client-delay") + unexplainedDelay(settings, architecture);
        this.clientsBeyondRegionNanos =
                clientsAway == 0 ? 0 : Math.max(0, (long) clientsAway - settings.nanos("network.nearby-clients"));
        this.connectRoundTrips = (int) settings.number("network.connect-round-trips");
        long measured = settings.nanos("network.clients");
        this.clientsNear = measured > 0 && measured < zone.median();
        this.tail = settings.distribution("network.tail");
        this.connectionTimeout = settings.nanos("network.connection-timeout");
        this.heartbeatsApart = settings.text("network.heartbeats").equals("apart");
        int n = geography.regions().size();
        this.regions = new Distribution[n][n];
        for (int a = 0; a < n; a++) {
            for (int b = a; b < n; b++) {
                regions[a][b] = a == b ? zone : between(geography.regionName(a), geography.regionName(b), settings);
                regions[b][a] = regions[a][b];
            }
        }
    }

    /**
     * The one-way delay that makes a trivial query take twice {@code network.clients}; 0 if the model alone takes longer. Without that
     * measurement, it is the delay of DSQL's own path.
     */
    private double unexplainedDelay(Settings settings, Architecture architecture) {
        double measured = (double) settings.nanos("network.clients");
        if (measured == 0) {
            return architecture.family() == Architecture.Family.DSQL ? (double) settings.nanos("router.path-delay") : 0;
        }
        return Math.max(0, measured - local.mean() - architecture.trivialQueryNanos(settings) / 2);
    }

    private Optional<Distribution> own(Predicate<LinkDelay> which) {
        return own.stream().filter(which).map(LinkDelay::delay).findFirst();
    }

    private Distribution between(String a, String b, Settings settings) {
        Optional<Distribution> stated = own(each -> each.kind() == DelayKind.REGIONS && each.joins(a, b));
        if (stated.isPresent()) {
            return stated.get();
        }
        if (!settings.text("network.region").equals("table")) {
            return settings.distribution("network.region");
        }
        RegionLatency pair = RegionLatency.between(a, b, settings)
                .orElseThrow(() -> new IllegalArgumentException("no round trip is known between " + a + " and " + b));
        double spread = FastMath.exp(Z99 * settings.number("network.region-spread"));
        double p50 = pair.p50Nanos() / 2e6;
        double p99 = pair.p99Nanos() > 0 ? pair.p99Nanos() / 2e6 : p50 * spread;
        return DistributionParser.parse(String.format(Locale.ROOT, "lognormal(p50 %.6fms, p99 %.6fms)", p50, p99));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Another kind of link can have an equal delay.
    public Distribution oneWay(Node from, Node to) {
        boolean client = from.role.equals(CLIENT) != to.role.equals(CLIENT);
        Distribution delay = between(from, to);
        if (!client) {
            return delay;
        }
        return (clientsNear && from.region == to.region && delay == zone ? local : delay).plus(clientsAway);
    }

    private Distribution between(Node from, Node to) {
        for (LinkDelay each : own) {
            if (each.kind() == DelayKind.ROLES && (joins(each, from, to) || joins(each, to, from))) {
                return each.delay();
            }
        }
        if (from.region != to.region) {
            return regions[from.region][to.region];
        }
        return from.zone == to.zone || from.zone < 0 || to.zone < 0 ? local : betweenZones(from, to);
    }

    private Distribution betweenZones(Node from, Node to) {
        for (LinkDelay each : own) {
            if (each.kind() == DelayKind.ZONES
                    && each.joins(geography.zoneName(from.region, from.zone), geography.zoneName(to.region, to.zone))) {
                return each.delay();
            }
        }
        return zone;
    }

    /** A storage replica hears of commits through journal and crossbar: a delay from adjudicator to storage is the last hop's. */
    private static boolean joins(LinkDelay delay, Node from, Node to) {
        boolean direct = delay.a().equals(from.role) && delay.b().equals(to.role);
        boolean lastHop = delay.a().equals("adjudicator")
                && delay.b().equals("storage")
                && from.role.equals("crossbar")
                && to.role.equals("storage");
        return direct || lastHop;
    }

    @Override
    public void swapRegions(int one, int other) {
        for (int third = 0; third < regions.length; third++) {
            if (third != one && third != other) {
                Collections.swap(Arrays.asList(regions[third]), one, other);
                regions[one][third] = regions[third][one];
                regions[other][third] = regions[third][other];
            }
        }
    }

    @Override
    public Distribution tail() {
        return tail;
    }

    @Override
    public long connectionTimeout() {
        return connectionTimeout;
    }

    @Override
    public boolean heartbeatsApart() {
        return heartbeatsApart;
    }

    @Override
    public int connectRoundTrips() {
        return connectRoundTrips;
    }

    @Override
    public long distanceNanos(Node client, Node server) {
        return client.region == server.region
                ? clientsBeyondRegionNanos
                : oneWay(client, server).median();
    }
}
