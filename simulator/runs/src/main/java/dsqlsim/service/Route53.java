package dsqlsim.service;

import dsqlsim.ledger.Settings;
import dsqlsim.random.Distribution;
import dsqlsim.random.Randomness;
import dsqlsim.service.Inquiry.Respondent;
import dsqlsim.service.MonitorSpec.Probe;
import dsqlsim.service.NameServers.RoutingKinds;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.Node;
import dsqlsim.world.Timer;
import dsqlsim.world.World;
import java.util.Arrays;
import java.util.List;

/**
 * Names for regional endpoints that follow their health. Checkers stand in all regions of the scenario, in turn; name servers count
 * what they say. A record is a list of endpoints in the order of preference: the answer is the first that is healthy, and when
 * none is, all are taken to be.
 *
 * <p>The real checkers run in eight regions, and a scenario has fewer. Most checkers of a region are therefore guests: if all checkers of
 * that region stop, the guests probe from another one. A partition cuts their probes like those of any other node.
 */
public final class Route53 {
    /** Probes in a row that a checker may miss before name servers stop counting on it. */
    private static final int MISSED_MAX = 3;

    /** Receives each change of an endpoint's health when the name servers publish it. */
    public interface HealthListener {
        void published(int endpoint, boolean healthy);
    }

    final String prefix;

    /** Null for the database's endpoints. */
    final HealthListener listener;

    private final World world;
    private final Respondent[] pages;
    private final boolean[] checked;

    /** The regions whose records always count as healthy. */
    private final List<String> unchecked;

    private final long interval;
    private final int threshold;
    private final double healthyShare;
    private final Probe probe;
    private final Inquiry.Patience patience;
    private final Distribution propagation;
    private final long propagationKey;
    private final NameServers servers;
    private final HealthChecker[] checkers;
    private final int[] suspended;
    private final int[] stale;
    private final boolean[] takenOut;

    /**
     * Adds checkers and name servers to a world.
     *
     * @param pages by index of region, what the checkers ask
     * @param checked the regions that some record names
     */
    public Route53(World world, Settings settings, Respondent[] pages, boolean[] checked) {
        this(world, settings, pages, checked, unchecked(settings), "", null);
    }

    /**
     * The same for the health checks of an application. The listener gets their results, and no events are noted.
     *
     * @param unchecked the regions whose records always count as healthy
     * @param prefix distinguishes the names of the nodes from those of other health checks
     */
    public Route53(
            World world,
            Settings settings,
            Respondent[] pages,
            boolean[] checked,
            List<String> unchecked,
            String prefix,
            HealthListener listener) {
        this.prefix = prefix;
        this.listener = listener;
        this.world = world;
        this.pages = pages.clone();
        this.checked = checked.clone();
        this.unchecked = unchecked;
        this.interval = settings.nanos("route53.interval");
        this.threshold = (int) settings.number("route53.failure-threshold");
        this.healthyShare = settings.number("route53.healthy-share");
        this.probe = Probe.of(settings.text("route53.probe"));
        this.patience = new Inquiry.Patience(
                settings.nanos("route53.connect-timeout"), settings.nanos("route53.response-timeout"));
        this.propagation = settings.distribution("route53.propagation");
        this.propagationKey = Randomness.key(world.seed(), "route53.propagation");
        this.suspended = new int[pages.length];
        this.stale = new int[pages.length];
        this.takenOut = new boolean[pages.length];
        int count = (int) settings.number("route53.checkers");
        int regions = world.geography().regions().size();
        int residents = count / (int) settings.number("route53.checker-regions");
        this.servers = new NameServers(world, this, regions - 1, count);
        this.checkers = new HealthChecker[count];
        for (int i = 0; i < count; i++) {
            checkers[i] = new HealthChecker(world, this, i, i % regions, i / regions >= residents);
        }
    }

    /** Returns the regions whose records have no working health check. */
    public static List<String> unchecked(Settings settings) {
        String text = settings.overridden("route53.unchecked") ? settings.text("route53.unchecked") : "none";
        return text.equals("none") ? List.of() : List.of(text.split(" +", -1));
    }

    /** Starts the checkers. */
    public void begin() {
        for (HealthChecker each : checkers) {
            each.begin();
        }
    }

    // ---- what is answered

    /** The order of a record that prefers some endpoint and falls back to others, in that order. */
    public static int[] failover(int home, int[] others) {
        int[] order = new int[others.length + 1];
        order[0] = home;
        System.arraycopy(others, 0, order, 1, others.length);
        return order;
    }

    /** The same endpoints by latency from a region, as the table of measured pairs has it and whatever it is now. */
    public int[] byLatency(int from, int[] endpoints) {
        return Arrays.stream(endpoints)
                .boxed()
                .sorted((a, b) -> Long.compare(distance(from, a), distance(from, b)))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private long distance(int from, int to) {
        // A region without an endpoint has no page, but it has the sites of its clients.
        Node origin = from < pages.length
                ? pages[from]
                : world.nodes().stream()
                        .filter(each -> each.region == from)
                        .findFirst()
                        .orElseThrow();
        return from == to ? 0 : 1 + world.nominalDelay(origin, pages[to]);
    }

    /** The answer to a record's name now. */
    public int answer(int[] record) {
        for (int endpoint : record) {
            if (isOffered(endpoint)) {
                return endpoint;
            }
        }
        return record[0];
    }

    /**
     * The answer of weighted records, for a random number from 0 to 1. Endpoints of weight 0 are returned only if no other is healthy.
     * If none is healthy, all count as healthy.
     */
    public int weightedAnswer(int[] record, List<Integer> weights, double random) {
        double[] usable = new double[record.length];
        boolean anyHealthy = false;
        boolean anyWeight = false;
        for (int i = 0; i < record.length; i++) {
            anyHealthy |= isOffered(record[i]);
            anyWeight |= isOffered(record[i]) && weights.get(i) > 0;
        }
        double sum = 0;
        for (int i = 0; i < record.length; i++) {
            if (isOffered(record[i]) || !anyHealthy) {
                usable[i] = anyHealthy && !anyWeight ? 1 : weights.get(i);
            }
            sum += usable[i];
        }
        double left = random * sum;
        for (int i = 0; i < record.length; i++) {
            left -= usable[i];
            if (left < 0) {
                return record[i];
            }
        }
        return answer(record);
    }

    private boolean isOffered(int endpoint) {
        return servers.answers(endpoint) && !takenOut[endpoint];
    }

    /** An operator takes an endpoint out of all records, healthy or not, or puts it back. */
    public void takeOut(int endpoint, boolean out) {
        takenOut[endpoint] = out;
        note(out ? EventTypes.ENDPOINT_TAKEN_OUT : EventTypes.ENDPOINT_PUT_BACK, endpoint);
    }

    public boolean isTakenOut(int endpoint) {
        return takenOut[endpoint];
    }

    // ---- faults

    /** Answers about some endpoints stay as they are, until what is returned is run. */
    public Runnable keepAnswers(boolean[] endpoints) {
        add(stale, endpoints, 1);
        return () -> {
            add(stale, endpoints, -1);
            for (int endpoint = 0; endpoint < stale.length; endpoint++) {
                if (endpoints[endpoint]) {
                    servers.publish(endpoint);
                }
            }
        };
    }

    /** Nobody checks some endpoints, until what is returned is run. */
    public Runnable suspendChecks(boolean[] endpoints) {
        add(suspended, endpoints, 1);
        return () -> add(suspended, endpoints, -1);
    }

    private static void add(int[] counts, boolean[] endpoints, int change) {
        for (int endpoint = 0; endpoint < counts.length; endpoint++) {
            counts[endpoint] += endpoints[endpoint] ? change : 0;
        }
    }

    // ---- what checkers and name servers need

    int endpoints() {
        return pages.length;
    }

    boolean checks(int endpoint) {
        return checked[endpoint];
    }

    boolean suspended(int endpoint) {
        return suspended[endpoint] > 0;
    }

    boolean stale(int endpoint) {
        return stale[endpoint] > 0;
    }

    Respondent page(int endpoint) {
        return pages[endpoint];
    }

    NameServers nameServers() {
        return servers;
    }

    long intervalNanos() {
        return interval;
    }

    int threshold() {
        return threshold;
    }

    double healthyShare() {
        return healthyShare;
    }

    Probe probe() {
        return probe;
    }

    Inquiry.Patience patience() {
        return patience;
    }

    long reportsAreGoodFor() {
        return MISSED_MAX * interval;
    }

    long propagation(long index) {
        return propagation.sample(Randomness.key(propagationKey, index));
    }

    /** Returns the node from which a checker probes now; null if the checker is silent. */
    private HealthChecker hostOf(HealthChecker checker) {
        if (checker.runs()) {
            return checker;
        }
        if (Arrays.stream(checkers).anyMatch(each -> each.region == checker.region && each.runs())) {
            return null;
        }
        for (int i = 1; i < checkers.length; i++) {
            HealthChecker other = checkers[(checker.number + i) % checkers.length];
            if (other.runs()) {
                return other;
            }
        }
        return null;
    }

    void note(String type, int endpoint) {
        if (listener != null) {
            return;
        }
        world.observer().noted(type, world.geography().regionName(endpoint), null, world.now());
    }

    /**
     * One of the checkers that probe every endpoint, each at its own instants: nobody coordinates them. It changes its mind about an
     * endpoint after so many probes in a row that say otherwise, and reports what it thinks after each.
     */
    static final class HealthChecker extends Node {
        static final String ROLE = "health-checker";

        private final Route53 service;
        private final int number;
        /** True if it outlives its region. Its timers then belong to the name servers, which no fault stops. */
        private final boolean guest;

        private final Opinion[] opinions;

        HealthChecker(World world, Route53 service, int number, int region, boolean guest) {
            super(
                    world,
                    ROLE,
                    service.prefix + ROLE + "-" + number + "."
                            + world.geography().regionName(region),
                    region,
                    -1,
                    -1);
            this.service = service;
            this.number = number;
            this.guest = guest;
            this.opinions = new Opinion[service.endpoints()];
            for (int endpoint = 0; endpoint < opinions.length; endpoint++) {
                opinions[endpoint] = new Opinion(endpoint);
            }
        }

        void begin() {
            for (Opinion each : opinions) {
                if (service.checks(each.endpoint)
                        && !service.unchecked.contains(world.geography().regionName(each.endpoint))) {
                    each.begin();
                }
            }
        }

        private boolean runs() {
            return up() && !paused();
        }

        @Override
        protected void onCrash() {
            for (Opinion each : opinions) {
                each.known &= guest;
            }
        }

        @Override
        protected void onRestart() {
            if (!guest) {
                begin();
            }
        }

        /** Its opinion of an endpoint. */
        private final class Opinion {
            private final int endpoint;
            private final Timer due =
                    new Timer(guest ? service.nameServers() : HealthChecker.this, RoutingKinds.PROBE_DUE, this::probe);
            private boolean healthy = true;
            /** After a restart the first probe decides. */
            private boolean known = true;

            private int otherwise;
            private long probes;

            Opinion(int endpoint) {
                this.endpoint = endpoint;
            }

            void begin() {
                long key = Randomness.key(Randomness.key(randomKey, endpoint), incarnation());
                due.set((long) (Randomness.uniform(key) * service.intervalNanos()));
            }

            private void probe() {
                due.set(service.intervalNanos());
                HealthChecker host = service.hostOf(HealthChecker.this);
                if (host == null) {
                    known &= up();
                } else if (!service.suspended(endpoint)) {
                    Inquiry.ask(
                            world,
                            host,
                            service.page(endpoint),
                            service.probe(),
                            probes++ * opinions.length + endpoint,
                            service.patience(),
                            found -> probed(host, found));
                }
            }

            private void probed(HealthChecker host, boolean found) {
                otherwise = found == healthy ? 0 : otherwise + 1;
                if (!known || otherwise >= service.threshold()) {
                    known = true;
                    healthy = found;
                    otherwise = 0;
                }
                world.send(
                        host, service.nameServers(), new NameServers.HealthReport(number, endpoint, healthy, probes));
            }
        }
    }
}
