package dsqlsim.explore;

import static dsqlsim.explore.shrink.FaultReductions.plus;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.FailureCell;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.explore.GeneratedFailure.SystemFailures;
import dsqlsim.explore.generator.Draft;
import dsqlsim.explore.generator.KeyedRandom;
import dsqlsim.explore.shrink.FaultReductions;
import dsqlsim.explore.shrink.Reductions;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.Target;
import dsqlsim.random.Randomness;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Generates the failures of one system that its objectives cover. Each stays within one failure domain. The kinds take turns at
 * first, so that a few tries reach every kind. No target repeats before all have been tried.
 */
final class FailureGenerator implements SystemFailures {
    private static final List<String> KINDS = List.of(
            "slow-link",
            "lossy-link",
            "cut-link",
            "one-way",
            "flapping",
            "pause",
            "disk",
            "clock",
            "during-surge",
            "second-fault");

    /** The rows of an assessment that also occur during a surge and during a recovery. */
    private static final List<String> COMBINED = List.of("instance", "zone", "partition", "region");

    /** The seed shuffles the targets after this many turns of the kinds, so that searches with different seeds reach different ones. */
    private static final int FIXED_TURNS = 2;

    private final Scenario system;
    private final Geography places;
    private final TryScreen screen;
    private final List<FailureCell> standard;
    private final Set<String> known = new LinkedHashSet<>();
    private final List<TargetedKind> sources = new ArrayList<>();
    private final List<String> targets = new ArrayList<>();

    /** One kind at one target. Within a kind, targets with a lower rank are tried first. */
    record TargetedKind(String kind, String target, int rank, Function<KeyedRandom, VariedFailure> generator) {
        String label() {
            return kind + ": " + target;
        }
    }

    /** Takes the kinds as {@code Request.failureKinds}, and throws an {@link IllegalArgumentException} if nothing can be generated. */
    FailureGenerator(Scenario system, List<String> kinds) {
        this.system = system;
        screen = new TryScreen(system.isEstimate());
        places = system.topology().places();
        standard = FailureCell.standard(system);
        for (FailureCell cell : standard) {
            known.add(cell.kind());
            if (cell.isJudged()) {
                int rank = COMBINED.contains(cell.kind()) ? rank(cell.fault()) : 0;
                sources.add(new TargetedKind(cell.kind(), cell.label(), rank, dice -> VariedFailure.of(cell)));
            }
            if (cell.isJudged() && COMBINED.contains(cell.kind())) {
                List<TargetedKind> combined = combinations(cell);
                if (kinds.contains("-" + cell.kind())) {
                    combined.forEach(each -> targets.add(each.label()));
                } else {
                    sources.addAll(combined);
                }
            }
            if (cell.kind().equals("instance")) {
                addServer(cell);
            }
        }
        addLinks(
                Stream.concat(places.database().regionNames().stream(), system.serviceRegions().stream())
                        .distinct()
                        .toList(),
                "partition");
        system.serviceRegions().forEach(each -> addLinks(places.zoneNames(each), "zone"));
        known.addAll(KINDS);
        sources.forEach(each -> targets.add(each.label()));
        for (String each : kinds) {
            String name = each.replaceFirst("^-", "");
            require(known.contains(name), "unknown kind '" + name + "'; expected one of " + String.join(", ", known));
            require(
                    !omitted().contains(each),
                    "no objective covers the kind '" + each + "', or it cannot affect this system");
        }
        boolean all = kinds.stream().allMatch(each -> each.startsWith("-"));
        sources.removeIf(each -> kinds.contains("-" + each.kind) || !(all || kinds.contains(each.kind)));
        require(!sources.isEmpty(), "no kind of failure is left that an objective covers");
    }

    /** Throws an {@link IllegalArgumentException} if a search of this system could prove nothing. */
    static void requireSearchable(Scenario system) {
        require(
                Draft.of(system.source().text()).has("objectives")
                        || !system.objectives().isEmpty(),
                "the scenario has no objectives to search against. Add some, such as 'objectives: {zone: {rto: 60s, rpo: 0s}}'");
        require(!system.imported().isPartial(), "the scenario models too little of its log to confirm an objective");
        AssessmentRequest request = AssessmentRequest.of(system);
        Optional<String> refusal = request.refusal().or(request::errorWithoutFault);
        require(refusal.isEmpty(), refusal.orElse("").replaceFirst("^assess", "the search"));
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    List<TargetedKind> sources() {
        return sources;
    }

    List<FailureCell> standard() {
        return standard;
    }

    /** Returns a cell for each target of a kind. */
    Stream<FailureCell> cellsOf(String kind) {
        return sources.stream()
                .filter(each -> each.kind.equals(kind))
                .map(each -> each.generator.apply(new KeyedRandom(0)).cell());
    }

    /** Returns the kinds that are not generated. */
    List<String> omitted() {
        return known.stream()
                .filter(kind -> sources.stream().noneMatch(each -> each.kind.equals(kind)))
                .toList();
    }

    /** Returns the bounds of the generated faults, which a pass must state. */
    String limits() {
        String links = "No link was slow or lossy.";
        if (!omitted().containsAll(List.of("slow-link", "lossy-link"))) {
            links = isDsql()
                    ? "The links of a zone or region " + bounds("gain at most 1 s", "lose at most 50 %") + "."
                    : "A region's links " + bounds("gain at most 300 ms", "lose at most 15 %") + "; a zone's, "
                            + bounds("50 ms", "5 %") + ".";
        }
        return links
                + switch (system.topology().design().family()) {
                    case AURORA ->
                        " An inbound partition of the writer's zone is not tested: the model never detects it.";
                    case ACTIVE_ACTIVE ->
                        " A lasting partition of a whole zone is not tested: the model never detects it.";
                    default -> "";
                };
    }

    /** Returns the bounds of those kinds of impaired links that are generated. */
    private String bounds(String delay, String loss) {
        if (omitted().contains("slow-link")) {
            return loss;
        }
        return omitted().contains("lossy-link") ? delay : delay + " or " + loss;
    }

    private boolean isDsql() {
        return system.topology().design().family() == Family.DSQL;
    }

    @Override
    public List<String> targets() {
        return targets;
    }

    private static KeyedRandom randomOf(long seed) {
        return new KeyedRandom(Randomness.key(seed, "objectives"));
    }

    /** Returns the targets in the order of one pass over all of them. */
    List<TargetedKind> order(long seed, int passNumber) {
        KeyedRandom pass = randomOf(seed).of("pass", passNumber);
        List<TargetedKind> order = new ArrayList<>(sources);
        order.sort(Comparator.comparingInt(TargetedKind::rank)
                .thenComparingLong(each -> pass.of(each.kind).bits(each.target)));
        Map<String, Integer> taken = new TreeMap<>();
        Map<TargetedKind, Integer> turns = new LinkedHashMap<>();
        order.forEach(each -> turns.put(each, taken.merge(each.kind, 1, Integer::sum)));
        // The first two turns are one group, so that a kind reaches both regions before the next priority begins.
        List<TargetedKind> rest = new ArrayList<>(order);
        rest.removeIf(each -> turns.get(each) <= FIXED_TURNS);
        order.removeIf(each -> turns.get(each) > FIXED_TURNS);
        order.sort(Comparator.comparingInt((TargetedKind each) -> priority(each.kind))
                .thenComparing(turns::get));
        rest.sort(Comparator.comparingLong(each -> pass.of("rest").bits(each.label())));
        order.addAll(rest);
        return order;
    }

    @Override
    public VariedFailure generate(long seed, int number) {
        TargetedKind source = order(seed, number / sources.size()).get(number % sources.size());
        KeyedRandom own = randomOf(seed).of("try", number);
        VariedFailure failure = source.generator.apply(own);
        return new VariedFailure(
                source.kind,
                failure.cell(),
                failure.draft().put("seed", String.valueOf(own.bits("seed") >>> 44)),
                screen,
                Set.of());
    }

    /** A property stops at its first miss. Wide, plain outages explain a miss best, and {@code assess} already reports its other rows. */
    private static int priority(String kind) {
        return COMBINED.contains(kind) ? -COMBINED.indexOf(kind) : KINDS.contains(kind) ? 1 : 2;
    }

    /** Ranks the regions of the database and the applications first, then the zone and servers of the first writer, and then the rest. */
    private int rank(Fault fault) {
        List<Target> targets = fault.action().targets();
        Target first = targets.get(0);
        if (targets.size() == 1
                && first.isPlace()
                && first.zone() == null
                && system.serviceRegions().contains(first.region())) {
            return 0;
        }
        boolean writer = first.isPlace() ? places.zoneName(0, 0).equals(first.zone()) : first.pick() < 0;
        return targets.size() == 1 && writer ? 1 : 2;
    }

    /** Adds a fault if it is judged. With {@code sameResponse}, the operator acts as after {@code like}. */
    private void add(
            String kind,
            String target,
            FailureCell like,
            boolean sameResponse,
            Function<KeyedRandom, Map<String, Object>> fault) {
        Function<KeyedRandom, FailureCell> cell = dice -> like.with(kind, target, fault.apply(dice), sameResponse);
        FailureCell sample = cell.apply(new KeyedRandom(0));
        if (sample.isJudged()) {
            sources.add(new TargetedKind(kind, target, rank(sample.fault()), cell.andThen(VariedFailure::of)));
        }
    }

    private void addServer(FailureCell crash) {
        Map<String, Object> node = Draft.map(written(crash).get("crash"));
        String name = crash.label().replace(" crashed", "");
        Architecture design = system.topology().design();
        add("pause", name, crash, false, dice -> Map.of("pause", node));
        // DSQL's storage has a disk too, but its speed is not modelled.
        if (design.roleWithDisk().equals(node.get("role"))) {
            add("disk", name, crash, false, dice -> Map.of("disk", plus(node, "slow", severe(dice, "slow", 0, 3))));
        }
        if (design.family() == Family.DSQL) {
            add("clock", name, crash, false, dice -> Map.of("clock", plus(node, "lose-sync", "true")));
        }
    }

    /** Adds all links of each place, and those between each two, as variants of a row. */
    private void addLinks(List<String> peers, String row) {
        FailureCell like = standard.stream()
                .filter(each -> each.kind().equals(row))
                .findFirst()
                .orElse(standard.get(0));
        for (int i = 0; i < peers.size(); i++) {
            String place = peers.get(i);
            addLinks(like, place, Map.of("isolate", List.of(place)));
            for (int k = i + 1; k < peers.size() && peers.size() > 2; k++) {
                addLinks(like, place + " to " + peers.get(k), Map.of("between", List.of(place, peers.get(k))));
            }
        }
    }

    private void addLinks(FailureCell like, String name, Map<String, Object> sides) {
        FailureCell cut = like.with("link", name, Map.of("partition", sides), false);
        if (!cut.isJudged()) {
            return;
        }
        boolean zonal = cut.fault().disruption() == Disruption.ZONE;
        // Only DSQL's model can remove a degraded part, so only its range extends to the highest levels.
        int milder = zonal ? 6 : 3;
        int spared = isDsql() ? 0 : milder;
        int choices = 3 + milder - spared;
        add(
                "slow-link",
                name,
                cut,
                false,
                dice -> Map.of("impair", plus(sides, "delay", severe(dice, "delay", spared, choices))));
        add(
                "lossy-link",
                name,
                cut,
                false,
                dice -> Map.of("impair", plus(sides, "loss", severe(dice, "loss", spared, choices))));
        add("flapping", name, cut, false, dice -> {
            int down = briefSeconds(dice, cut);
            // Outages less than 10 s apart can be measured as one if too few requests separate them.
            int every = down + dice.between("up", 15, 30);
            String count = String.valueOf(Math.max(3, 150 / every));
            return Draft.entries("for", down + "s", "every", every + "s", "count", count, "partition", sides);
        });
        // The operator responds as to the complete isolation of a region, or to the loss of a zone.
        FailureCell complete = standard.stream()
                .filter(each -> List.of("partition", "zone").contains(each.kind()))
                .filter(each -> each.fault()
                        .action()
                        .targets()
                        .equals(cut.fault().action().targets()))
                .findFirst()
                .orElse(cut);
        // The operator of a self-managed database replaces only a failed machine.
        if (!system.topology().design().selfOperated() && zonal && sides.containsKey("between")) {
            add("cut-link", name, cut, false, dice -> Map.of("partition", sides));
        }
        for (String direction : List.of("outbound", "inbound")) {
            Map<String, Object> fault = Map.of("partition", plus(sides, "direction", direction));
            add("one-way", name + ", " + direction, complete, true, dice -> fault);
        }
    }

    /** The added fault has the disruption type of the main one, because both are one incident. */
    private List<TargetedKind> combinations(FailureCell cell) {
        Map<String, Object> main = Reductions.without(written(cell), "id");
        if (!cell.with(cell.kind(), cell.label(), main, true).isJudged()) {
            return List.of();
        }
        main.put("disruption", cell.fault().disruption().label());
        TargetedKind duringSurge = new TargetedKind("during-surge", cell.label(), rank(cell.fault()), dice -> {
            double factor = Math.min(system.settings().number("assess.surge-factor"), dice.between("factor", 2, 3));
            Map<String, Object> surge = Reductions.without(main, cell.fault().kind());
            surge.put("load", Map.of("factor", "x" + Figures.digits(factor)));
            return VariedFailure.of(cell).after(VariedFailure.SURGE, surge, 60, dice.between("lead", 5, 20));
        });
        TargetedKind second = new TargetedKind("second-fault", cell.label(), rank(cell.fault()), dice -> {
            Map<String, Object> first = new LinkedHashMap<>(main);
            if (main.get("region-outage") instanceof String region
                    && system.serviceRegions().contains(region)
                    && dice.chance("spreads", 0.5)) {
                first.remove("region-outage");
                first.put("zone-outage", places.zoneNames(region).get(0));
            }
            int lasts = briefSeconds(dice, cell);
            return VariedFailure.of(cell).after("first-fault", first, lasts, lasts + dice.spread("gap", 1, 20));
        });
        return List.of(duringSurge, second);
    }

    /** Returns the length of a temporary fault. It is too short to use up the RTO by itself. */
    private static int briefSeconds(KeyedRandom dice, FailureCell cell) {
        return dice.between("for", 1, (int) Math.max(1, Math.min(40, cell.rtoSeconds() / 4)));
    }

    /** Returns one of the {@code choices} levels below the {@code spared} highest. Shrinking finds the lower ones. */
    private static String severe(KeyedRandom dice, String field, int spared, int choices) {
        List<String> levels = FaultReductions.LEVELS.get(field);
        return levels.get(levels.size() - spared - dice.spread(field, 1, choices));
    }

    private static Map<String, Object> written(FailureCell cell) {
        return Draft.of(cell.text()).list("faults").get(0);
    }
}
