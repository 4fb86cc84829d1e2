package dsqlsim.explore.generator;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Topology;
import dsqlsim.explore.generator.OtherArchitectureGenerator.LwwGenerator;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.random.Randomness;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import dsqlsim.world.Geography.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Generates a whole scenario from a seed and a run number: its topology, load, settings and faults. */
public final class ScenarioGenerator {
    private final Request request;

    public ScenarioGenerator(Request request) {
        this.request = request;
    }

    public Draft draw(int number) {
        KeyedRandom random = new KeyedRandom(Randomness.key(Randomness.key(request.seed(), "exploration"), number));
        Draft draft = request.base() != null
                ? VariationGenerator.vary(request, random)
                : request.bug() == PlantedBug.VECTOR_CLOCK_TOTAL_ORDER
                        ? LwwGenerator.draw(random, number)
                        : request.dsql() && request.design().canHave(request.bug())
                                ? anything(random, number)
                                : new OtherArchitectureGenerator(request, random).draw(number);
        if (request.base() == null
                && request.bug() == PlantedBug.NONE
                && random.chance("clients", ClientGenerator.SHARE)) {
            ClientGenerator.addTo(draft, random.of("clients"));
        }
        // A repeated recovery keeps its single fault, because further ones would end the check of each round.
        boolean addsFaults = request.base() == null && request.bug() == PlantedBug.NONE && !repeats(number);
        if (addsFaults && random.chance("restores", RestoreGenerator.SHARE)) {
            RestoreGenerator.addTo(draft, random.of("restores"));
        }
        if (addsFaults) {
            RecoveryGenerator.addTo(draft, random.of("recoveries"), request.budget());
            if (random.chance("remote clients", ClientGenerator.REMOTE_SHARE)) {
                ClientGenerator.moveAway(draft, random.of("remote clients"));
            }
            ServiceGenerator.addTo(draft, random.of("service"));
        }
        if (request.bug() != PlantedBug.NONE) {
            draft.block("settings").put("faults.planted-bug", request.bug().label());
        } else {
            int given = request.base() == null ? 0 : request.base().faults().size();
            ClockBoundGenerator.addTo(draft, given, random.of("held bounds"));
        }
        return draft;
    }

    private boolean repeats(int number) {
        return request.dsql() && request.bug() == PlantedBug.NONE && RepeatedRecovery.isDue(number);
    }

    private Draft anything(KeyedRandom random, int number) {
        boolean repeats = repeats(number);
        Bias drawn = repeats ? Bias.REPEATS : Bias.drawn(random, request.bug());
        Topology topology = topology(random.of("topology"), drawn);
        Bias bias = drawn.fits(topology.multiRegion()) ? drawn : Bias.NONE;
        RepeatedRecovery recovery = new RepeatedRecovery(random.of("repeated"), topology);
        RunLength span = repeats ? recovery.length() : RunLength.drawn(random, topology.multiRegion(), bias);
        Draft draft = new Draft()
                .put("dsqlsim", "1")
                .put("name", "explored-" + number)
                .put("duration", span.seconds() + "s")
                .put("warmup", "1s")
                .put("seed", String.valueOf(random.bits("seed") >>> 44))
                .put("topology", written(topology));
        if (random.chance("serializable", 0.15)) {
            draft.put("isolation", "serializable");
        }
        if (bias == Bias.CLOCKS) {
            draft.put("clocks", EdgeClocks.draw(random.of("clocks"), topology));
        }
        draft.put("workload", WorkloadGenerator.draw(random.of("workload"), topology, bias));
        FaultScope scope = new FaultScope(topology, List.of(WorkloadGenerator.FIRST));
        draft.put(
                "faults",
                repeats
                        ? recovery.faults()
                        : new FaultGenerator(random.of("faults"), scope, request.budget(), span.healedMs(), bias)
                                .draw());
        draft.put("settings", SettingsGenerator.draw(random.of("settings"), topology, bias));
        if (request.bug() == PlantedBug.NONE) {
            honest(draft);
            addClockGrowth(draft, random.of("growth"));
            if (random.chance("steps", StepsGenerator.SHARE)) {
                StepsGenerator.addTo(draft, random.of("steps"));
            }
            addLongRead(draft, random.of("long read"));
            SplitGenerator splits = new SplitGenerator(draft, topology, request.budget(), span.healedMs());
            boolean repeatsSplits = repeats && recovery.addSplits(splits);
            if (!repeatsSplits && random.chance("splits", SplitGenerator.SHARE)) {
                splits.add(random.of("splits"), bias);
            }
        }
        return draft;
    }

    /** Adds a rare read-only transaction that often outlasts a short age limit. */
    private static void addLongRead(Draft draft, KeyedRandom random) {
        if (draft.block("settings").containsKey("limits.transaction-age") && random.chance("added", 0.2)) {
            Draft.maps(draft.list("workload").get(0).get("transactions"))
                    .add(Draft.entries(
                            "name",
                            "export",
                            "weight",
                            "0.05",
                            "reads",
                            1,
                            "writes",
                            0,
                            "work",
                            "exponential(1500ms)"));
        }
    }

    /** States a growing error bound in half of the scenarios that lose synchronization. */
    private static void addClockGrowth(Draft draft, KeyedRandom random) {
        if (hasClockFault(draft, "lose-sync") && !draft.has("clocks") && random.chance("stated", 0.5)) {
            String growth = random.pick("rate", "200ppm", "2000ppm");
            Object bound = Draft.entries("base", "40us", "growth", growth, "every", "100ms");
            draft.list("clocks").add(Draft.entries("bound", bound));
        }
    }

    private static boolean hasClockFault(Draft draft, String kind) {
        return draft.list("faults").stream()
                .anyMatch(each -> each.containsKey("clock")
                        && Draft.map(each.get("clock")).containsKey(kind));
    }

    /** Two drifts together could pass the bound of drift, and then clocks lie, which is another budget. */
    private static void honest(Draft draft) {
        if (hasClockFault(draft, "drift")) {
            draft.block("settings").remove("clock.drift");
        }
    }

    private Topology topology(KeyedRandom random, Bias bias) {
        int shards = random.between("shards", bias.spreads() ? 2 : 1, bias.elects() ? 2 : 4);
        boolean multi = request.architecture() == null
                ? !bias.fits(false) || random.chance("multi", bias.elects() ? 0.3 : 0.6)
                : request.design().span().several();
        Topology usual = usual(Architectures.of(Family.DSQL, multi), shards, random.between("partitions", 1, 2));
        if (multi && request.bug() == PlantedBug.NONE) {
            return new Topology(usual.design(), RegionChoice.draw(random.of("regions")), shards, usual.partitions());
        }
        if (multi || !random.chance("five zones", bias == Bias.LEARNERS ? 0.4 : 0.08)) {
            return usual;
        }
        Geography five = Geography.of(List.of(Region.of(usual.places().regionName(0), 5)), null);
        return new Topology(usual.design(), five, Math.min(2, shards), usual.partitions());
    }

    /** A design in one region, or in two with a witness if it has use for one. */
    static Topology usual(Architecture design, int shards, int partitions) {
        List<String> regions = design.span().several() ? List.of("us-east-1", "us-east-2") : List.of("us-east-1");
        List<Region> full = regions.stream().map(name -> Region.of(name, 3)).toList();
        Geography places = Geography.of(full, design.span().witness() ? "us-west-2" : null);
        return new Topology(design, places, shards, partitions);
    }

    /** The block of a scenario that says it. */
    static Object written(Topology topology) {
        int zones = topology.places().zones(0);
        return Draft.entries(
                "architecture", topology.design().name(),
                "regions",
                        zones == 3
                                ? topology.places().fullRegionNames()
                                : Draft.entries(topology.places().regionName(0), Draft.entries("zones", zones)),
                "witness", topology.places().witnessName(),
                "shards", topology.shards(),
                "partitions", topology.partitions());
    }

    /** Clocks that are honest and no more: true time lies just inside the bound, ahead of some and behind others. */
    static final class EdgeClocks {
        private static final int PERCENT = 95;

        private EdgeClocks() {}

        /** Draws the clocks of a scenario: by place, and of one role differently. */
        static List<Map<String, Object>> draw(KeyedRandom random, Topology topology) {
            int boundUs = random.spread("bound", 1_000, 15_000);
            List<Map<String, Object>> clocks = new ArrayList<>();
            for (String place : topology.places().failureDomains()) {
                clocks.add(
                        clock(random.of(place), boundUs, topology.places().isZone(place) ? "zone" : "region", place));
            }
            if (random.chance("role", 0.7)) {
                String role = random.pick("which", "adjudicator", "query-processor", "storage", "crossbar");
                clocks.add(clock(random.of(role), boundUs, "role", role));
            }
            return clocks;
        }

        private static Map<String, Object> clock(KeyedRandom random, int boundUs, String what, String name) {
            int offset = boundUs * PERCENT / 100;
            return Draft.entries(
                    what,
                    name,
                    "offset",
                    (random.chance("behind", 0.5) ? -offset : offset) + "us",
                    "bound",
                    boundUs + "us");
        }
    }

    /**
     * Varies a scenario that a user gave: its topology, load and settings stay, its own faults stay, others are added, and the seed
     * changes. Expectations go: what is explored is whether anything breaks that must never break.
     */
    static final class VariationGenerator {
        /** A shorter scenario is lengthened, so that it has room for a fault and a recovery. */
        private static final long SHORTEST_NANOS = 5_000_000_000L;

        private VariationGenerator() {}

        static Draft vary(Request request, KeyedRandom random) {
            Scenario base = request.base();
            Draft draft = Draft.of(base.source().text());
            base.source().overrides().forEach(draft::set);
            for (String key : new String[] {"expect", "objectives", "sweep", "repeat", "precision"}) {
                draft.remove(key);
            }
            draft.put("seed", String.valueOf(random.bits("seed") >>> 44));
            if (base.durationNanos() < SHORTEST_NANOS || (base.stopAttempts() == 0 && !draft.has("duration"))) {
                draft.put("duration", Math.max(SHORTEST_NANOS, base.durationNanos()) / 1_000_000 + "ms");
            }
            int lastMs = (int) (Math.max(SHORTEST_NANOS, base.durationNanos()) * 11 / 20 / 1_000_000);
            Topology topology = base.topology().in(base.topology().places().database());
            boolean dsql = topology.design().family() == Family.DSQL;
            if (!dsql) { // No other design has anything in a witness.
                topology = new Topology(
                        topology.design(),
                        topology.places().withWitness(null),
                        topology.shards(),
                        topology.partitions());
            }
            if (request.budget() == Budget.SURVIVABLE
                    && !topology.design().span().several()) {
                topology = topology.home(); // The other regions hold no replica, so the failure domains are zones.
            }
            FaultScope scope = new FaultScope(
                    topology, base.workloads().stream().map(WorkloadSpec::name).toList());
            Bias drawn = dsql ? Bias.drawn(random, request.bug()) : Bias.NONE;
            Bias bias = drawn.fits(topology.multiRegion()) && drawn != Bias.MINUTES ? drawn : Bias.NONE;
            int durationMs = (int) (base.durationNanos() / 1_000_000);
            boolean aimed = dsql
                    && random.chance("aimed at splits", 0.5)
                    && new SplitGenerator(draft, topology, request.budget(), durationMs)
                            .aimAtOrdersOf(base, random.of("splits"));
            if (aimed) {
                return draft;
            }
            List<Map<String, Object>> more =
                    new FaultGenerator(random.of("faults"), scope, request.budget(), lastMs, bias).draw();
            more.forEach(each -> each.put("id", "drawn-" + each.get("id")));
            draft.list("faults").addAll(more);
            return draft;
        }
    }
}
