package dsqlsim.scenario;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Topology;
import dsqlsim.fault.Action;
import dsqlsim.fault.Fault;
import dsqlsim.fault.HeldClockBound;
import dsqlsim.ledger.AwsRegion;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.RegionLatency;
import dsqlsim.ledger.RegionSet;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario.ClockSpec;
import dsqlsim.scenario.Scenario.LinkDelay;
import dsqlsim.text.Durations;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.yaml.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Rules between the parts of a scenario, most of them for Aurora DSQL. */
public final class Rules {
    /** A shorter window has too few probes to name a suspect, and a longer one makes each round expensive. */
    private static final int PROBE_ROUNDS_MIN = 8;

    private static final String LEASE = "adjudicator.lease";

    private static final int PROBE_ROUNDS_MAX = 600;

    private final Scenario scenario;
    private final Topology topology;
    private final List<BrokenRule> broken = new ArrayList<>();

    /** The sections of a scenario at which a broken rule can be reported. */
    public enum RuleSection {
        TOPOLOGY,
        SETTINGS,
        CLOCKS,
        FAULTS,
        RISK
    }

    private record BrokenRule(RuleSection section, String message) {}

    public Rules(Scenario scenario) {
        this.scenario = scenario;
        Topology whole = scenario.topology();
        boolean dsql = whole.design().family() == Family.DSQL;
        topology = dsql && !whole.design().span().several()
                ? whole.home()
                : whole.in(whole.places().database());
        new RegionRule(scenario)
                .unknownPair()
                .ifPresent(pair -> broken.add(new BrokenRule(
                        RuleSection.TOPOLOGY,
                        "no latency is known for '" + pair
                                + "', because one of them is not an AWS region; set the one-way delay under 'network'"
                                + regionCode())));
        boolean steps = scenario.workloads().stream()
                .flatMap(workload -> workload.transactions().stream())
                .anyMatch(transaction -> transaction.script() != null);
        if (steps && !whole.design().runsSteps()) {
            broken.add(new BrokenRule(
                    RuleSection.TOPOLOGY,
                    whole.design().name()
                            + " cannot run transactions with 'steps'; describe them with 'reads' and 'writes'"));
        }
        if (whole.design().name().equals(RdsDeployment.SHORT_FORM)
                && RdsInstance.of(scenario) == RdsDeployment.CLUSTER) {
            broken.add(new BrokenRule(
                    RuleSection.SETTINGS,
                    RdsDeployment.SHORT_FORM
                            + " is an RDS instance, but rds.deployment is cluster; a cluster needs the architecture "
                            + RdsDeployment.ARCHITECTURE));
        }
        if (dsql) {
            journals(scenario.settings());
            lease(scenario.settings());
            health(scenario.settings());
        }
    }

    /** Reports each broken rule at its section, or at the topology if the file lacks that section. */
    public void check(Map<RuleSection, Cursor> sections) {
        for (BrokenRule each : broken) {
            Cursor at = sections.get(each.section());
            (at.present() ? at : sections.get(RuleSection.TOPOLOGY)).reject(each.message());
        }
    }

    /** The broken rules, in words. */
    List<String> messages() {
        return broken.stream().map(BrokenRule::message).toList();
    }

    /** Suggests the code of a region that was given by its location. */
    private String regionCode() {
        return topology.places().regionNames().stream()
                .flatMap(name -> AwsRegion.at(name).stream())
                .map(region -> ", or did you mean '" + region.name() + "'?")
                .findFirst()
                .orElse("");
    }

    /** Blames the first section with which the lease is too short, and asks for a lease that covers all sections. */
    private void lease(Settings settings) {
        List<ClockSpec> withFaults =
                withHeldBounds(scenario.clocks(), scenario.faults().stream().map(Fault::action));
        List<ClockSpec> all =
                withHeldBounds(withFaults, scenario.risk().stream().map(FailureRate::action));
        long lease = settings.nanos("adjudicator.lease");
        if (lease >= shortestLeaseNanos(all) || canOutgrowLease(withFaults, all)) {
            return;
        }
        RuleSection section = RuleSection.RISK;
        if (lease < shortestLeaseNanos(List.of())) {
            section = RuleSection.SETTINGS;
        } else if (lease < shortestLeaseNanos(scenario.clocks())) {
            section = RuleSection.CLOCKS;
        } else if (lease < shortestLeaseNanos(withFaults)) {
            section = RuleSection.FAULTS;
        }
        String subject = section == RuleSection.SETTINGS
                ? "this topology"
                : "a clock error bound of "
                        + Durations.format((double) leaseRule(all).bound());
        broken.add(
                new BrokenRule(
                        section,
                        "the lease of " + settings.text("adjudicator.lease") + " is too short for " + subject
                                + ": expected at least " + (shortestLeaseNanos(all) + 999_999) / 1_000_000
                                + "ms to cover the timestamp lead, the round trip to the farthest replica, the lease renewal, the promise timeout and the clock error bounds; raise adjudicator.lease"));
    }

    /**
     * Returns true if only the bounds of faults exceed a default lease, and the same bounds under {@code clocks} would have lengthened it.
     * A fault changes no timer, so such a run keeps its lease, and gets a {@linkplain #shortLeaseWarning warning}.
     */
    private boolean canOutgrowLease(List<ClockSpec> withFaults, List<ClockSpec> all) {
        Settings settings = scenario.settings();
        Settings fitted = DistantTimers.fit(
                settings.under(scenario.preset(), topology.multiRegion()), topology, scenario.network(), withFaults);
        return settings.nanos(LEASE) >= shortestLeaseNanos(scenario.clocks())
                && fitted.nanos(LEASE) >= shortestLeaseNanos(all);
    }

    /** Returns a warning if a fault gives clocks a wider error bound than the lease covers. */
    static Optional<String> shortLeaseWarning(Scenario scenario) {
        List<ClockSpec> held =
                withHeldBounds(List.of(), scenario.faults().stream().map(Fault::action));
        if (held.isEmpty()
                || scenario.topology().design().family() != Family.DSQL
                || !scenario.topology().design().span().several()) {
            return Optional.empty();
        }
        LeaseRule rule = new LeaseRule(scenario.topology(), scenario.settings(), scenario.network(), held);
        return Optional.of(
                        "the lease of " + scenario.settings().text(LEASE) + " does not cover the clock error bound of "
                                + Durations.format((double) rule.bound())
                                + " that a fault sets, so shards can stall while it lasts."
                                + " To cover it, raise adjudicator.lease to at least "
                                + (rule.shortestNanos() + 999_999) / 1_000_000 + "ms.")
                .filter(any -> scenario.settings().nanos(LEASE) < rule.shortestNanos());
    }

    private long shortestLeaseNanos(List<ClockSpec> clocks) {
        return leaseRule(clocks).shortestNanos();
    }

    private LeaseRule leaseRule(List<ClockSpec> clocks) {
        return new LeaseRule(topology, scenario.settings(), scenario.network(), clocks);
    }

    /** Adds the bounds that faults hold to some clocks, because a lease must cover both. */
    private static List<ClockSpec> withHeldBounds(List<ClockSpec> clocks, Stream<Action> actions) {
        List<ClockSpec> all = new ArrayList<>(clocks);
        for (Action action : actions.toList()) {
            if (action instanceof HeldClockBound held) {
                ClockSpec.SawtoothBound bound = new ClockSpec.SawtoothBound(held.boundNanos(), 0, 0);
                held.targets().forEach(target -> all.add(new ClockSpec(target, null, bound, null)));
            }
        }
        return all;
    }

    private void health(Settings settings) {
        long rounds = settings.nanos("health.window") / settings.nanos("health.interval");
        if (rounds < PROBE_ROUNDS_MIN || rounds > PROBE_ROUNDS_MAX) {
            broken.add(new BrokenRule(
                    RuleSection.SETTINGS,
                    "health.window must be " + PROBE_ROUNDS_MIN + " to " + PROBE_ROUNDS_MAX
                            + " times health.interval, not " + settings.text("health.window") + " with "
                            + settings.text("health.interval")));
        }
        if (settings.nanos("health.false-suspicions-until") > 0 && !settings.on("health.detector")) {
            broken.add(new BrokenRule(
                    RuleSection.SETTINGS,
                    "health.false-suspicions-until needs the detector; set health.detector to 'on'"));
        }
    }

    private void journals(Settings settings) {
        double replicas = settings.number("journal.replicas");
        double quorum = settings.number("journal.quorum");
        if (2 * quorum <= replicas || quorum > replicas) {
            broken.add(new BrokenRule(
                    RuleSection.SETTINGS,
                    "journal.quorum must be a majority of journal.replicas, not " + settings.text("journal.quorum")
                            + " of " + settings.text("journal.replicas")));
        }
        boolean multi = topology.multiRegion();
        int places =
                multi ? topology.places().regions().size() : topology.places().zones(0);
        if (replicas > places) {
            broken.add(new BrokenRule(
                    RuleSection.SETTINGS,
                    settings.text("journal.replicas") + " journal replicas need as many "
                            + (multi ? "regions" : "zones") + ", and the topology has " + places));
        }
    }

    /**
     * A leader's lease must cover its lead, a round trip to the farthest member of its quorum, a renewal, a promise to
     * coordinators, and the clocks' bounds: else it would stop promising though nothing is wrong. Quorums may shrink to any two
     * members, so the farthest member counts.
     */
    static final class LeaseRule {
        private static final long PROMISE_MARGIN_NANOS = 20_000_000;

        private final Topology topology;
        private final Settings settings;
        private final List<LinkDelay> network;
        private final List<ClockSpec> clocks;

        LeaseRule(Topology topology, Settings settings, List<LinkDelay> network, List<ClockSpec> clocks) {
            this.topology = topology;
            this.settings = settings;
            this.network = network;
            this.clocks = clocks;
        }

        /** The shortest lease that the topology allows, in nanoseconds. */
        long shortestNanos() {
            long farthest = 2 * farthestOneWay();
            boolean remote = settings.text("journal.head").equals("remote");
            long lead = settings.text("adjudicator.lead").equals("auto")
                    ? (remote ? 2 : 1) * farthest
                            + settings.distribution("journal.persist").median()
                            + settings.nanos("adjudicator.lead-margin")
                    : settings.nanos("adjudicator.lead");
            return lead + farthest + settings.nanos("adjudicator.lease-renewal") + promise() + 2 * bound();
        }

        /** An unlimited promise is bounded by the lease itself. */
        private long promise() {
            return switch (settings.text("adjudicator.promise-timeout")) {
                case "unlimited" -> 0;
                case "auto" -> topology.shards() == 1 ? 0 : PROMISE_MARGIN_NANOS + 4 * amongLeaders();
                default -> topology.shards() == 1 ? 0 : settings.nanos("adjudicator.promise-timeout");
            };
        }

        private long amongLeaders() {
            List<String> regions = topology.places().fullRegionNames();
            long farthest = withinRegion();
            for (String each : regions) {
                for (String other : regions) {
                    farthest = Math.max(farthest, oneWay(other, each));
                }
            }
            return farthest;
        }

        /** True if the topology has a witness that is nearer to a peer than the other peer is. */
        boolean hasNearWitness() {
            List<String> all = topology.places().database().regionNames();
            return all.size() == 3
                    && topology.places().fullRegionNames().size() == 2
                    && Math.min(oneWay(all.get(0), all.get(2)), oneWay(all.get(1), all.get(2)))
                            < oneWay(all.get(0), all.get(1));
        }

        long farthestOneWay() {
            List<String> all = topology.places().database().regionNames();
            long farthest = withinRegion();
            for (int i = 0; i < all.size(); i++) {
                for (int j = 0; j < i; j++) {
                    farthest = Math.max(farthest, oneWay(all.get(i), all.get(j)));
                }
            }
            return farthest;
        }

        long withinRegion() {
            return network.stream()
                    .filter(each -> each.kind() == LinkDelay.DelayKind.ZONE || each.kind() == LinkDelay.DelayKind.ZONES)
                    .mapToLong(each -> each.delay().median())
                    .max()
                    .orElse(settings.distribution("network.zone").median());
        }

        long oneWay(String a, String b) {
            if (a.equals(b)) {
                return withinRegion();
            }
            OptionalLong stated = stated(a, b);
            if (stated.isPresent()) {
                return stated.getAsLong();
            }
            return settings.text("network.region").equals("table")
                    ? RegionLatency.between(a, b, settings)
                            .map(each -> each.p50Nanos() / 2)
                            .orElse(0L)
                    : settings.distribution("network.region").median();
        }

        private OptionalLong stated(String a, String b) {
            return network.stream()
                    .filter(each -> each.kind() == LinkDelay.DelayKind.REGIONS)
                    .filter(each -> each.joins(a, b))
                    .mapToLong(each -> each.delay().median())
                    .findFirst();
        }

        long bound() {
            long widest = settings.nanos("clock.bound");
            for (ClockSpec each : clocks) {
                if (each.bound() != null) {
                    double grown =
                            each.bound().growthPpm() * 1e-6 * each.bound().everyNanos();
                    widest = Math.max(widest, each.bound().baseNanos() + (long) grown);
                }
            }
            return widest;
        }
    }

    /** The rules for the regions of a scenario, and the assumptions where nobody has published anything. */
    static final class RegionRule {
        private final Scenario scenario;
        private final Settings settings;
        private final List<String> regions;
        /** Pairs of regions whose latency is neither stated by the scenario nor the same for all. */
        private final List<List<String>> pairs = new ArrayList<>();

        RegionRule(Scenario scenario) {
            this.scenario = scenario;
            settings = scenario.settings();
            regions = scenario.topology().places().regionNames();
            if (!settings.text("network.region").equals("table")) {
                return;
            }
            for (int i = 0; i < regions.size(); i++) {
                for (int j = 0; j < i; j++) {
                    String a = regions.get(j);
                    String b = regions.get(i);
                    if (!a.equals(b) && scenario.network().stream().noneMatch(each -> each.joins(a, b))) {
                        pairs.add(List.of(a, b));
                    }
                }
            }
        }

        /** A pair of regions between which no latency is known and none can be assumed, if there is one. */
        Optional<String> unknownPair() {
            return pairs.stream()
                    .filter(each -> latency(each).isEmpty())
                    .map(each -> String.join(" - ", each))
                    .findFirst();
        }

        /** The assumptions, a sentence each that names the assumption. */
        List<String> assumptions() {
            List<String> all = new ArrayList<>();
            if (scenario.topology().design().family() == Family.DSQL && scenario.preset() == Preset.AWS) {
                undocumented().ifPresent(all::add);
            }
            List<String> guessed = pairs.stream()
                    .flatMap(each -> latency(each).stream())
                    .filter(RegionLatency::isAssumed)
                    .map(each -> each.from() + " - " + each.to() + " " + Durations.format(tenths(each.p50Nanos())))
                    .toList();
            if (!guessed.isEmpty()) {
                all.add("round-trip times assumed from the distance (" + RegionLatency.DETOUR + " "
                        + settings.text(RegionLatency.DETOUR)
                        + "), because no measurement is published: " + String.join(", ", guessed)
                        + "; set your own one-way delays under 'network'");
            }
            return all;
        }

        private List<String> dsqlRegions() {
            Topology topology = scenario.topology();
            return topology.design().span().witness()
                    ? topology.places().database().regionNames()
                    : regions.subList(0, 1);
        }

        /** Returns a clause if AWS offers no such DSQL cluster in one of these regions. */
        Optional<String> unavailable() {
            boolean peered = scenario.topology().design().span().witness();
            for (String each : dsqlRegions()) {
                if (AwsRegion.find(each).isPresent() && !RegionSet.hasDsql(each)) {
                    return Optional.of("Aurora DSQL is not available in " + each);
                }
                if (peered && RegionSet.hasDsql(each) && !RegionSet.canPeer(each)) {
                    return Optional.of("AWS lists no multi-region DSQL clusters in " + each);
                }
            }
            return Optional.empty();
        }

        /** Returns a warning if AWS offers DSQL in all these regions, but does not document a cluster that spans them. */
        private Optional<String> undocumented() {
            List<String> used = dsqlRegions();
            if (!scenario.topology().design().span().witness()
                    || unavailable().isPresent()
                    || RegionSet.isDocumented(used)) {
                return Optional.empty();
            }

            return Optional.of("assumed: a DSQL cluster can span " + String.join(", ", used)
                    + "; AWS has not published this combination ('dsqlsim regions' lists the regions)");
        }

        /** Rounded to tenths of a millisecond: it is a guess. */
        private static double tenths(long nanos) {
            return Math.rint(nanos / 1e5) * 1e5;
        }

        private Optional<RegionLatency> latency(List<String> pair) {
            return RegionLatency.between(pair.get(0), pair.get(1), settings);
        }
    }
}
