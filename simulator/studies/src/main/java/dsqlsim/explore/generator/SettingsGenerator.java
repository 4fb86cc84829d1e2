package dsqlsim.explore.generator;

import dsqlsim.architecture.Topology;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Generates values of model parameters. Eviction and readmission are made fast enough for a short run. Every other parameter usually
 * keeps its default.
 */
final class SettingsGenerator {
    private static final String SLOW_DISK = "uniform(1ms, 15ms)";
    private static final String[] LIMITS = {"1s", "1500ms", "2s", "3s"};

    private final KeyedRandom random;
    private final Topology topology;
    private final Map<String, Object> settings = new LinkedHashMap<>();

    private SettingsGenerator(KeyedRandom random, Topology topology) {
        this.random = random;
        this.topology = topology;
    }

    static Map<String, Object> draw(KeyedRandom random, Topology topology, Bias bias) {
        return new SettingsGenerator(random, topology).draw(bias);
    }

    private Map<String, Object> draw(Bias bias) {
        cheap();
        leading();
        promising();
        answering();
        storing();
        bulk();
        if (topology.multiRegion()) {
            membership();
        }
        health();
        clocks();
        connecting();
        if (bias == Bias.RETENTION
                || bias == Bias.RESENDS
                || bias != Bias.MINUTES && random.chance("short limits", 0.15)) {
            limits();
        }
        bias(bias);
        if (random.chance("slow start", 0.08)) {
            settings.put("adjudicator.election-time", random.pick("start", "500ms", "500ms", "uniform(1ms, 500ms)"));
        }
        network(bias);
        if (RegionChoice.extraRoundTripNanos(topology.places()) > 0) {
            distance(bias);
        }
        return settings;
    }

    /** Timers that suit one continent would expire between two in normal operation. */
    private void distance(Bias bias) {
        settings.remove("adjudicator.promise-timeout");
        if (bias == Bias.MINUTES) {
            return; // Its other timers are long already.
        }
        if (random.chance("default timers", 0.5)) {
            settings.remove("adjudicator.lease");
            settings.remove("adjudicator.election-timeout");
        } else {
            settings.put("adjudicator.lease", random.pick("far lease", "1500ms", "2s"));
            settings.put("adjudicator.election-timeout", random.pick("far election", "300ms..600ms", "400ms..900ms"));
        }
        settings.put("membership.detect", random.pick("far detect", "1s", "1500ms"));
    }

    /** Idle traffic costs time to simulate, and hides nothing. */
    private void cheap() {
        settings.put(
                "adjudicator.promise-interval",
                topology.multiRegion()
                        ? random.pick("promise-interval", "10ms", "20ms", "50ms", "50ms")
                        : random.pick("promise-interval", "5ms", "10ms", "20ms"));
        settings.put("adjudicator.keepalive-interval", topology.multiRegion() ? "50ms" : "10ms");
        seldom("adjudicator.promise-interval", "0ms");
    }

    private void leading() {
        if (topology.multiRegion()) {
            perhaps("adjudicator.election-timeout", "100ms..200ms", "200ms..300ms", "500ms..900ms");
            perhaps("adjudicator.lease", "400ms", "800ms", "1500ms", "3s");
            perhaps("adjudicator.lease-renewal", "20ms", "80ms");
            perhaps(
                    "adjudicator.leader-placement",
                    topology.places().fullRegionNames().toArray(String[]::new));
            perhaps("adjudicator.takeover-timeout", "1s", "2s", "never");
        } else {
            settings.put("adjudicator.lease-renewal", random.pick("renewal", "10ms", "20ms"));
            perhaps("adjudicator.election-timeout", "20ms..30ms", "50ms..90ms", "100ms..200ms");
            perhaps("adjudicator.lease", "80ms", "150ms", "500ms");
        }
        perhaps("adjudicator.election-time", "1ms", "20ms");
        seldom("adjudicator.election-trigger", "lease");
        seldom("adjudicator.poll-interval", "0ms", "5ms", "50ms");
    }

    private void promising() {
        perhaps("adjudicator.lead", "0ms", "2ms", topology.multiRegion() ? "40ms" : "8ms");
        perhaps("adjudicator.lead-margin", "0ms", "5ms");
        seldom("adjudicator.covered-bound", "0ms", "10ms");
        perhaps(
                "adjudicator.promise-timeout",
                topology.multiRegion() ? "60ms" : "15ms",
                topology.multiRegion() ? "90ms" : "25ms");
        perhaps("adjudicator.vote-time", "1ms", "exponential(5ms)");
        perhaps("adjudicator.check-time", "500us", "exponential(1ms)");
        seldom("adjudicator.promise-relay", "1", "16");
        seldom("adjudicator.capacity", "4", "unlimited");
    }

    private void answering() {
        perhaps("query-processor.commit-timeout", "20ms", "50ms", "150ms", "1s");
        perhaps("query-processor.commit-retry-for", "500ms", "2s", "5s");
        perhaps("query-processor.busy-wait", "500us", "5ms");
        perhaps("query-processor.read-timeout", topology.multiRegion() ? "50ms" : "10ms", "200ms");
        perhaps("query-processor.read-give-up", "1s");
        perhaps("query-processor.binding", "transaction");
        seldom("query-processor.hosts", "1", "2");
        seldom("query-processor.statement-time", "0.1ms", "exponential(2ms)");
        seldom("query-processor.write-time", "0ms", "exponential(2ms)");
        seldom("query-processor.capacity", "4");
    }

    private void storing() {
        int zones = topology.places().zones(0);
        if (zones > 3) {
            settings.put("journal.replicas", zones);
            settings.put("journal.quorum", zones / 2 + 1);
        }
        perhaps("journal.persist", "0.3ms", "exponential(2ms)", "lognormal(p50 1.5ms, p99 20ms)", SLOW_DISK);
        perhaps("journal.catch-up-rate", "x1.5", "x20");
        seldom("journal.head", "remote");
        seldom("journal.peer-confirmation", "off");
        perhaps("crossbar.hop", "exponential(1ms)", "lognormal(p50 0.3ms, p99 15ms)");
        seldom("crossbar.flush", "0ms", "5ms");
        perhaps("storage.apply-time", "0.2ms");
        seldom("storage.read-time", "0.1ms", "exponential(2ms)");
        seldom("storage.capacity", "1", "4");
        perhaps("storage.replace-after", "50ms", "500ms");
        seldom("storage.snapshot-age", "0ms", "1s");
        settings.put("storage.replacement-time", random.pick("replacement", "100ms", "500ms", "2s"));
    }

    /** Generated transactions are small, so a low threshold stands in for large ones. */
    private void bulk() {
        if (random.chance("bulk", 0.15)) {
            settings.put("bulk.threshold", random.pick("bulk.threshold", "1", "2"));
            perhaps("query-processor.row-time", "500us");
            perhaps("query-processor.commit-row-time", "0ms", "2ms");
            perhaps("storage.write-rate", "5000/s", "unlimited");
        }
    }

    private void membership() {
        settings.put("membership.heartbeat", random.pick("heartbeat", "50ms", "100ms", "200ms"));
        settings.put("membership.detect", random.pick("detect", "500ms", "700ms", "1s"));
        settings.put("membership.vote-time", random.pick("vote-time", "10ms", "50ms", "200ms"));
        settings.put("membership.stable-time", random.pick("stable", "500ms", "1s", "2s"));
        perhaps("control-plane.refuse-after", "1s", "2s");
    }

    /** With the default timers, most runs would end before a part is drained. Safety must not depend on the pre-vote or the budget. */
    private void health() {
        if (random.chance("quick detector", 0.4)) {
            settings.put("health.interval", random.pick("health.interval", "50ms", "100ms"));
            settings.put("health.window", "800ms");
            settings.put("health.sustain", random.pick("health.sustain", "200ms", "1s"));
            settings.put("health.harm-share", random.pick("health.harm-share", "0%", "0%", "0.5%"));
        }
        seldom("health.harm-latency", "100ms", "5s");
        seldom("health.detector", "off");
        seldom("health.late", "5ms", "100ms");
        seldom("health.region-late", "100ms", "2s");
        seldom("health.bad-share", "2%", "25%");
        seldom("health.slow-factor", "x3", "x100");
        seldom("health.region-slow-factor", "x10", "x1000");
        seldom("query-processor.resend-share", "1%", "20%");
        perhaps("adjudicator.pre-vote", "off");
        seldom("query-processor.resend-reserve", "20", "unlimited");
    }

    /** True time stays inside every bound. */
    private void clocks() {
        perhaps("clock.bound", "7us", "500us", "2ms");
        perhaps("clock.drift", "10ppm", "40ppm");
        seldom("clock.offset", "-6us", "6us");
        seldom("clock.drift-bound", "100ppm");
        seldom("clock.sync-interval", "200ms", "4s");
        seldom("clock.free-running-after", "500ms");
        seldom("clock.void-after", "500ms", "2s");
        seldom("clock.disruption", "5ms", "2s");
    }

    private void connecting() {
        seldom("router.connect-time", "5ms", "exponential(50ms)");
        seldom("router.connect-rate", "50/s");
        seldom("router.connect-burst", "100");
        seldom("router.path-delay", "0.29ms");
        seldom("router.max-connections", "40");
        seldom("router.connection-max-age", "500ms", "3s");
        seldom("connections.wait", "300ms", "2s");
        seldom("network.clients", "1ms", "10ms");
        seldom("network.client-delay", "1ms");
        seldom("network.connect-round-trips", "1", "7");
        seldom("network.nearby-clients", "0ms");
        seldom("limits.rows", "2", "3");
        seldom("limits.row-size", "100B", "2KiB");
        seldom("limits.bytes", "4KiB");
    }

    /**
     * Draws limits: things that are kept for minutes are kept for moments, so that a short run outlives it.
     */
    private void limits() {
        for (String each : new String[] {
            "journal.retention", "storage.retention", "adjudicator.conflict-window", "limits.transaction-age"
        }) {
            if (random.chance("short " + each, 0.8)) {
                settings.put(each, random.pick(each, LIMITS));
            }
        }
        settings.put("query-processor.commit-retry-for", random.pick("retry for", "500ms", "900ms", "5s"));
    }

    private void bias(Bias bias) {
        if (bias.elects()) {
            settings.put("adjudicator.election-timeout", topology.multiRegion() ? "150ms..900ms" : "30ms..400ms");
            settings.put("adjudicator.election-time", random.pick("takes", "1ms", "50ms", "150ms"));
        }
        if (bias == Bias.OVERTAKING) {
            settings.put(
                    "query-processor.commit-timeout",
                    random.pick("again", topology.multiRegion() ? "150ms" : "20ms", "1s"));
        }
        if (bias == Bias.VOTES) {
            settings.put("adjudicator.vote-time", random.pick("votes", "1ms", "exponential(5ms)", "exponential(20ms)"));
            settings.put("adjudicator.election-timeout", topology.multiRegion() ? "150ms..900ms" : "30ms..400ms");
            if (random.chance("short lease", 0.7)) {
                settings.put("adjudicator.lease", topology.multiRegion() ? "500ms" : "100ms");
            }
        }
        if (bias == Bias.TURNS
                || bias == Bias.LEARNERS) { // Leaders without a quorum go on for long beside their successors.
            settings.put("adjudicator.election-timeout", topology.multiRegion() ? "150ms..900ms" : "30ms..400ms");
            if (random.chance("long lease", 0.4)) {
                settings.put("adjudicator.lease", topology.multiRegion() ? "2s" : "600ms");
            }
        }
        if (bias == Bias.CLOCKS && random.chance("no lead", 0.4)) {
            settings.put("adjudicator.lead", "0ms");
        }
        if (bias == Bias.RESENDS) {
            settings.put("query-processor.commit-retry-for", "5s");
            settings.put("query-processor.binding", random.pick("bound to", "connection", "transaction"));
            settings.put("network.clients", random.pick("clients", "0ms", "10ms"));
            settings.put("network.connection-timeout", "1s");
        }
        if (bias == Bias.LOSS && topology.multiRegion()) {
            settings.put("adjudicator.takeover-timeout", "1s");
        }
        if (bias == Bias.LEARNERS && random.chance("learns at once", 0.5)) {
            settings.put("journal.catch-up-rate", "unlimited");
        }
        if (bias == Bias.RETURNS || bias == Bias.EVICTIONS) {
            settings.put("membership.heartbeat", "50ms");
            settings.put("membership.detect", "500ms");
            settings.put("membership.stable-time", "500ms");
        }
        if (bias == Bias.REPEATS) { // Each rebuild and readmission ends before the next round.
            settings.put("journal.catch-up-rate", "x20");
            settings.put("storage.replacement-time", random.pick("quick replacement", "100ms", "500ms"));
            settings.put("storage.snapshot-age", random.pick("recent snapshot", "0ms", "1s"));
        }
        if (bias == Bias.REPEATS && topology.multiRegion()) { // A takeover would hide a missing eviction.
            settings.put("adjudicator.takeover-timeout", random.pick("repeated takeover", "1s", "never", "never"));
        }
        if (bias == Bias.MINUTES) {
            minutes();
        }
    }

    /** Timers that tick seldom: what lasts for minutes must not cost them. */
    private void minutes() {
        settings.put("adjudicator.promise-interval", random.pick("slow promises", "0ms", "200ms"));
        settings.put("adjudicator.keepalive-interval", "250ms");
        settings.put("adjudicator.lease-renewal", "250ms");
        settings.put("adjudicator.election-timeout", "1s..2s");
        settings.put("adjudicator.lease", random.pick("long lease", "2s", "5s"));
        settings.put("journal.catch-up-rate", random.pick("catches up", "x5", "x20"));
        settings.remove("query-processor.read-timeout");
        settings.remove("adjudicator.election-trigger");
        if (topology.multiRegion()) {
            settings.put("membership.heartbeat", "500ms");
            settings.put("membership.detect", "3s");
            settings.put("membership.stable-time", random.pick("long stable", "5s", "60s"));
        }
    }

    /** Longer ways ask for longer leases. */
    private void network(Bias bias) {
        seldom("network.local", "0.05ms", "exponential(0.5ms)");
        seldom("network.region-spread", "0.006", "0.3");
        seldom("network.tail", "mix(99.9% 0ms, 0.1% uniform(50ms, 500ms))");
        seldom("network.connection-timeout", "1s", "3s");
        seldom("network.heartbeats", "apart");
        boolean farther = seldom("network.zone", "0.15ms", "1.5ms");
        farther |= topology.multiRegion() && seldom("network.region", "5ms", "lognormal(p50 40ms, p99 90ms)");
        farther |= settings.containsKey("journal.head")
                || bias == Bias.CLOCKS
                || SLOW_DISK.equals(settings.get("journal.persist"));
        if (farther && bias != Bias.MINUTES) {
            settings.put("adjudicator.lease", topology.multiRegion() ? "2s" : "150ms");
        }
    }

    private void perhaps(String id, String... values) {
        if (random.chance("set " + id, 0.3)) {
            settings.put(id, random.pick(id, values));
        }
    }

    private boolean seldom(String id, String... values) {
        boolean set = random.chance("seldom " + id, 0.06);
        if (set) {
            settings.put(id, random.pick(id, values));
        }
        return set;
    }
}
