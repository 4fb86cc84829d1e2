package dsqlsim.assess.advice;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.advice.RemedyCombination.ChangeSet;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.ArchitectureMoves;
import dsqlsim.assess.remedy.MoveToAurora;
import dsqlsim.assess.remedy.NearerWitness;
import dsqlsim.assess.remedy.RealSetting;
import dsqlsim.assess.remedy.Remedy;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.assess.remedy.ThirdPeer;
import dsqlsim.report.AssessmentAdvice.OptionMerit;
import dsqlsim.report.CostRange;
import dsqlsim.words.ArchitectureNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Finds up to three options for a system that misses: the changes that confirmed the causes, and those with the least change, the
 * lowest cost and the best recovery. Candidates start from the
 * system itself and from every other architecture. They are screened with one run of each target. Only the recommended one gets a verdict.
 * If it loses its lead by that, the next one takes its place.
 */
public final class OptionSearch {
    /** A recovery is better if its downtime and data at risk, summed over the objectives, are this much lower, and by more than a few seconds. */
    private static final double BETTER_RECOVERY = 0.75;

    private static final double NOTICEABLE_SECONDS = 5;

    private static final int MAX_OPTIONS = 3;

    /** The largest {@link #distance} from the present database. */
    private static final int OTHER_DATABASE = 2;

    /** An option is excessive if it costs this many times as much as an ordinary one, and the dollars below on top. */
    private static final double COST_RATIO = 2;

    private static final double EXCESS_COST = 5_000;

    /**
     * Some changes with the figures by which they are ranked.
     *
     * @param harms the worst downtime and the worst data at risk under each objective, in seconds
     * @param settled true if the changed system has a verdict
     */
    public record OptionCandidate(ChangeSet set, double cost, Map<String, Double> harms, boolean settled) {
        double recovery() {
            return harms.values().stream().reduce(0.0, Double::sum);
        }

        boolean isWorseThan(OptionCandidate other) {
            return harms.keySet().stream()
                    .anyMatch(key -> isLonger(harms.get(key), other.harms.getOrDefault(key, 0.0)));
        }

        public boolean isProved() {
            return settled && set.remaining().isEmpty();
        }
    }

    /**
     * The end of a search.
     *
     * @param options each with the criteria that it wins, the recommended one first
     * @param reason the reason for the recommendation, in a sentence
     * @param considered a sentence on each architecture that is no option
     */
    public record OptionChoice(
            Map<OptionCandidate, List<OptionMerit>> options, String reason, List<String> considered) {
        public boolean hasPassingOption() {
            return options.keySet().stream()
                    .anyMatch(each -> each.set.remaining().isEmpty());
        }
    }

    private final Trials trials;
    private final Trials screening;
    private final SystemFile system;
    private final List<Symptom> symptoms;
    private final List<SystemChange> confirmed;
    private final List<OptionCandidate> candidates = new ArrayList<>();

    /** By architecture: the end of the sentence that says why it is no option. */
    private final Map<String, String> obstacles = new LinkedHashMap<>();

    /** The starts that have not been searched. */
    private final List<List<SystemChange>> starts = new ArrayList<>();

    private final Set<String> architectures = new LinkedHashSet<>();
    /** The row keys of the symptoms. */
    private final Set<String> missed = new LinkedHashSet<>();
    /** The row keys of the misses that an option may leave. */
    private final Set<String> tolerated = new LinkedHashSet<>();
    /** The texts of the systems that passed their screening, but not their verdict. */
    private final Set<String> refuted = new LinkedHashSet<>();

    /** Screens the light changes. {@code singles} fix a finding and missed nothing else. {@code confirmed} are those that showed the causes. */
    public OptionSearch(
            Trials trials,
            SystemFile system,
            List<Symptom> symptoms,
            List<List<SystemChange>> singles,
            List<SystemChange> confirmed) {
        this.trials = trials;
        this.screening = trials.screening(symptoms);
        this.system = system;
        this.symptoms = symptoms;
        this.confirmed = confirmed;
        if (symptoms.stream().allMatch(Symptom::awaitsImportCheck)) {
            return;
        }
        symptoms.forEach(each -> missed.add(each.rowKey()));
        ChangeSet own = new RemedyCombination(screening, system, symptoms, List.of()).search(key -> true);
        // An application that gets a place can have new misses, because its verdict was unknown before.
        own.remaining().stream()
                .filter(key -> missed.contains(key)
                        || (system.hasUnplacedClients() && !own.system().hasUnplacedClients()))
                .forEach(tolerated::add);
        add(own, false);

        starts.addAll(singles);
        if (!confirmed.isEmpty()) {
            starts.add(confirmed);
        }
        if (!own.remaining().isEmpty() && awaitsImportCheck(own.remaining())) {
            return; // Another architecture would pass only because it avoids the open finding.
        }
        if (!own.remaining().isEmpty()
                || symptoms.stream()
                        .anyMatch(each -> each.part() == ObjectivePart.RTO
                                || each.losesData()
                                || each.part().isOfState())) {
            ArchitectureMoves.of(system).forEach((name, move) -> {
                architectures.add(name);
                SystemChange.apply(system, List.of(move))
                        .flatMap(this::unjudgedMiss)
                        .ifPresentOrElse(
                                key -> obstacles.put(
                                        name, " cannot be tested against " + Symptom.objectiveOf(key) + "."),
                                () -> starts.add(List.of(move)));
            });
        }
        for (Remedy remedy : List.of(new NearerWitness(), new ThirdPeer(), new MoveToAurora())) {
            symptoms.stream()
                    .map(remedy::propose)
                    .filter(each -> !each.isEmpty())
                    .limit(1)
                    .forEach(starts::add);
        }
        starts.removeIf(each -> SystemChange.apply(system, each).isEmpty());
    }

    private boolean awaitsImportCheck(Set<String> rowKeys) {
        return rowKeys.stream()
                .allMatch(key -> missed.contains(key)
                        && symptoms.stream()
                                .filter(each -> each.rowKey().equals(key))
                                .allMatch(Symptom::awaitsImportCheck));
    }

    /** Returns the row key of a miss that a moved system would hide, because its row is not judged there. */
    private Optional<String> unjudgedMiss(SystemFile moved) {
        return symptoms.stream()
                .filter(each -> moved.failures().stream()
                        .anyMatch(row -> !row.applies()
                                && row.name().equals(each.trial().row().name())))
                .map(Symptom::rowKey)
                .findFirst();
    }

    /** Returns the options of a stage. The first one changes only the workloads that need it. */
    public OptionChoice choose(boolean verdict) {
        OptionChoice choice = verdict ? settled() : screened();
        Map<OptionCandidate, List<OptionMerit>> options = new LinkedHashMap<>();
        if (!choice.hasPassingOption()) {
            lackingOnlyApplication().ifPresent(each -> options.put(narrowed(each), List.of()));
        }
        choice.options.forEach((option, merits) -> {
            if (options.size() < (verdict ? MAX_OPTIONS : 1)) {
                options.put(options.isEmpty() && !option.settled ? narrowed(option) : option, merits);
            }
        });
        return new OptionChoice(options, choice.reason, choice.considered);
    }

    private OptionCandidate narrowed(OptionCandidate option) {
        ChangeSet narrow = RemedyCombination.narrowed(screening, system, symptoms, option.set);
        return narrow.equals(option.set) || (narrow.remaining().isEmpty() && passedByLuck(narrow.system()))
                ? option
                : new OptionCandidate(narrow, option.cost, option.harms, false);
    }

    /** Returns the confirmed changes, if only the missing key {@code application} keeps them from passing. */
    private Optional<OptionCandidate> lackingOnlyApplication() {
        Set<String> unknown = new LinkedHashSet<>();
        system.judgedFailures().forEach(row -> unknown.add(row.name() + "/" + ObjectivePart.PLACEMENT));
        return SystemChange.changed(system, confirmed)
                .filter(each -> each.hasUnplacedClients() && !wasRefuted(each))
                .filter(each -> new Retest(screening, each)
                        .firstSymptom(symptoms, unknown)
                        .isEmpty())
                .filter(each -> !passedByLuck(each))
                .map(each -> new OptionCandidate(new ChangeSet(confirmed, each, unknown), cost(each), Map.of(), false));
    }

    /** Returns true if each change confirmed a cause, or gives the application the place that a pass needs. */
    private boolean followsFromFindings(OptionCandidate option) {
        List<String> others = new ArrayList<>(
                option.set.changes().stream().map(SystemChange::text).toList());
        boolean places = system.hasUnplacedClients() && !option.set.system().hasUnplacedClients();
        return others.removeAll(confirmed.stream().map(SystemChange::text).toList())
                && others.size() <= (places ? 1 : 0);
    }

    /** Returns one option. Other regions and databases are searched only if the confirmed changes fail, or cost too much. */
    private OptionChoice screened() {
        search(0, ChangeEffort.SCHEMA);
        boolean found = candidates.stream()
                .anyMatch(each -> each.set.remaining().isEmpty()
                        && followsFromFindings(each)
                        && each.cost <= cost(system) + EXCESS_COST
                        && sideEffects(each).broken() == null);
        for (int distance = 0; distance <= OTHER_DATABASE && !found; distance++) {
            search(distance, ChangeEffort.REWRITE);
            if (candidates.stream().anyMatch(each -> each.set.remaining().isEmpty())) {
                break;
            }
        }
        OptionChoice choice = choice(winners(1));
        Optional<OptionCandidate> lucky = choice.options.keySet().stream()
                .filter(each -> choice.hasPassingOption() && !each.settled && passedByLuck(each.set.system()))
                .findFirst();
        lucky.ifPresent(this::settle);
        return lucky.isEmpty() ? choice : screened();
    }

    /** Gives the runs of a verdict to each fixed target that still needs half of its RTO. Returns true if one then misses. */
    private boolean passedByLuck(SystemFile changed) {
        return symptoms.stream()
                .flatMap(each -> new Retest(screening, changed).of(each).stream())
                .anyMatch(each -> 2 * each.measured().outage().seconds()
                                > each.row().rtoSeconds()
                        && !trials.candidate(changed, each.row(), each.target()).databasePasses());
    }

    /** Searches from every start within a distance that can still lead, the smallest change first. */
    private void search(int distance, ChangeEffort most) {
        for (ChangeEffort effort : List.of(ChangeEffort.values()).subList(0, most.ordinal() + 1)) {
            List<List<SystemChange>> wanted = starts.stream()
                    .filter(each -> SystemChange.effort(each) == effort
                            && distance(each, SystemChange.apply(system, each).orElseThrow()) <= distance
                            && !isDominated(each))
                    .toList();
            starts.removeAll(wanted);
            trials.each(
                            wanted,
                            each -> new RemedyCombination(screening, system, symptoms, each)
                                    .search(tolerated::contains))
                    .forEach(each -> add(each, false));
        }
    }

    /** Returns 0 if some changes keep the database, and 1 for a migration within its family, such as from RDS to Aurora. */
    private int distance(List<SystemChange> changes, SystemFile changed) {
        if (!changed.is(system.architecture().family())
                || changed.servingRegions().size() < system.servingRegions().size()) {
            return OTHER_DATABASE;
        }
        return SystemChange.effort(changes).compareTo(ChangeEffort.MIGRATION) < 0 ? 0 : 1;
    }

    /** Adds the further options, and gives the leading option its verdict, unless it has failed its screening. */
    OptionChoice settled() {
        while (true) {
            screened();
            search(OTHER_DATABASE, ChangeEffort.REWRITE);
            OptionChoice choice = choice(winners(MAX_OPTIONS));
            OptionCandidate leader =
                    choice.options.keySet().stream().findFirst().orElse(null);
            if (!choice.hasPassingOption() || leader.settled) {
                return choice;
            }
            settle(leader);
        }
    }

    private void settle(OptionCandidate leader) {
        candidates.remove(leader);
        List<SystemChange> changes =
                RemedyCombination.narrowed(trials, system, symptoms, leader.set).changes();
        ChangeSet tested = new RemedyCombination(trials, system, symptoms, changes).search(missed::contains);
        tested.remaining().stream().filter(missed::contains).forEach(tolerated::add);
        if (!tested.remaining().isEmpty() || !tested.changes().equals(changes)) {
            refuted.add(leader.set.system().text());
        }
        candidates.removeIf(
                each -> each.set.system().text().equals(tested.system().text()));
        add(tested, true);
    }

    public boolean wasRefuted(SystemFile changed) {
        return refuted.contains(changed.text());
    }

    /** Returns true if a candidate without a miss is a smaller change than a move, and costs no more. */
    private boolean isDominated(List<SystemChange> start) {
        ChangeEffort effort = SystemChange.effort(start);
        return !effort.isLight()
                && candidates.stream()
                        .filter(each -> each.set.remaining().isEmpty()
                                && SystemChange.effort(each.set.changes()).compareTo(effort) < 0)
                        .anyMatch(each -> costsAtMost(
                                each, cost(SystemChange.apply(system, start).orElseThrow())));
    }

    private double cost(SystemFile changed) {
        Double cost = trials.normal(changed).cost();
        return cost == null ? Double.POSITIVE_INFINITY : cost;
    }

    private static boolean costsAtMost(OptionCandidate candidate, double cost) {
        return !SideEffects.costsMore(cost, candidate.cost);
    }

    private void add(ChangeSet set, boolean settled) {
        set.remaining().stream()
                .findFirst()
                .ifPresent(key -> obstacles.putIfAbsent(
                        set.system().architecture().name(),
                        " misses " + Symptom.objectiveOf(key) + " with every tested change."));
        boolean known = candidates.stream()
                .anyMatch(each -> each.set.system().text().equals(set.system().text()));
        if (set.changes().isEmpty()
                || known
                || !tolerated.containsAll(set.remaining())
                || set.system().judgedFailures().isEmpty()) {
            return;
        }
        // The same single runs rank settled and screened candidates, because the worst of many runs is longer.
        Map<String, Double> worst = new TreeMap<>();
        for (FailureRow row : set.system().judgedFailures()) {
            for (TargetTrial each : screening.row(set.system(), row)) {

                for (ObjectivePart part : List.of(ObjectivePart.RTO, ObjectivePart.RPO)) {
                    // A miss that remains would outweigh every difference between the candidates.
                    double harm = set.remaining().contains(row.name() + "/" + part)
                            ? 0
                            : each.measured().harm(part);
                    worst.merge(row.disruption() + "/" + part, harm, Math::max);
                }
            }
        }
        candidates.add(new OptionCandidate(set, cost(set.system()), worst, settled));
    }

    /** Returns the recommended candidate, and the best one by each criterion among those that leave the fewest misses. The other criteria break a tie. */
    private Map<OptionCandidate, List<OptionMerit>> winners(int most) {
        List<OptionCandidate> best = fewestMisses(candidates);
        Map<OptionCandidate, List<OptionMerit>> winners = new LinkedHashMap<>();
        if (!best.isEmpty()) {
            List<OptionCandidate> nearest =
                    affordable(lowest(best, each -> distance(each.set.changes(), each.set.system())));
            List<OptionCandidate> all = best;
            best = affordable(best);
            Map<OptionMerit, List<OptionCandidate>> ranked = new LinkedHashMap<>();
            ranked.put(OptionMerit.LEAST_CHANGE, quickest(cheapest(least(best))));
            if (isRankedByCost(best.stream().map(this::price).toList())) {
                ranked.put(OptionMerit.LOWEST_COST, quickest(least(cheapest(best))));
            }
            List<OptionCandidate> unbeaten = best.stream()
                    .filter(each -> all.stream().noneMatch(each::isWorseThan))
                    .toList();
            if (!unbeaten.isEmpty()) {
                ranked.put(OptionMerit.BEST_RECOVERY, cheapest(least(unbeaten)));
            }
            winners.put(
                    keeping(nearest).orElse(quickest(cheapest(least(nearest))).get(0)), new ArrayList<>());
            if (most > 1 && keeping(nearest).isEmpty()) {
                keeping(fewestMisses(
                                candidates.stream().filter(this::keepsDatabase).toList()))
                        .ifPresent(each -> winners.put(each, new ArrayList<>()));
            }
            ranked.forEach((merit, tied) -> {
                OptionCandidate winner =
                        tied.stream().filter(winners::containsKey).findFirst().orElse(tied.get(0));
                if (winners.size() < most || winners.containsKey(winner)) {
                    winners.computeIfAbsent(winner, each -> new ArrayList<>()).add(merit);
                }
            });
        }
        return winners;
    }

    /** Returns the candidates that leave the fewest misses, and remove at least one. */
    private List<OptionCandidate> fewestMisses(List<OptionCandidate> some) {
        return lowest(some, each -> each.set.remaining().size()).stream()
                .filter(each -> !each.set.remaining().containsAll(missed))
                .toList();
    }

    private static List<OptionCandidate> lowest(List<OptionCandidate> some, ToIntFunction<OptionCandidate> figure) {
        int lowest = some.stream().mapToInt(figure).min().orElse(0);
        return some.stream().filter(each -> figure.applyAsInt(each) == lowest).toList();
    }

    private boolean keepsDatabase(OptionCandidate option) {
        return distance(option.set.changes(), option.set.system()) == 0;
    }

    private SideEffects sideEffects(OptionCandidate option) {
        return SideEffects.of(trials, symptoms, system, option.set.system());
    }

    /** Returns a candidate that keeps the database and breaks nothing: one that follows from the findings, or else the cheapest. */
    private Optional<OptionCandidate> keeping(List<OptionCandidate> some) {
        List<OptionCandidate> own = lowest(
                some.stream().filter(this::keepsDatabase).toList(),
                each -> sideEffects(each).broken() == null ? 0 : 1);
        if (own.isEmpty()) {
            return Optional.empty();
        }
        // A new schema changes the meaning of the data, so any lighter change that passes comes first.
        if (own.stream()
                .anyMatch(each -> SystemChange.effort(each.set.changes()).compareTo(ChangeEffort.SCHEMA) < 0)) {
            own = lowest(own, each -> SystemChange.effort(each.set.changes()) == ChangeEffort.SCHEMA ? 1 : 0);
        }
        own = lowest(own, each -> followsFromFindings(each) ? 0 : 1);
        List<OptionCandidate> tied =
                least(lowest(cheapest(own), each -> sideEffects(each).withCost().size()));
        return Optional.of(quickest(lowest(tied, each -> workarounds(each.set))).get(0));
    }

    private int workarounds(ChangeSet set) {
        return (int) RealSetting.changedBy(system, set.changes()).stream()
                .filter(RealSetting::workaround)
                .count();
    }

    /** An excessive least change must not lead to a rewrite while an ordinary change is affordable. */
    private List<OptionCandidate> affordable(List<OptionCandidate> some) {
        double ordinary = some.stream()
                .filter(each -> !hasUnpricedWork(each))
                .mapToDouble(OptionCandidate::cost)
                .min()
                .orElse(Double.POSITIVE_INFINITY);
        double limit = Math.max(cost(system), COST_RATIO * ordinary) + EXCESS_COST;
        return some.stream().filter(each -> each.cost <= limit).toList();
    }

    private List<OptionCandidate> least(List<OptionCandidate> some) {
        ChangeEffort lightest = Collections.min(some.stream()
                .map(each -> SystemChange.effort(each.set.changes()))
                .toList());
        return lowest(
                some.stream()
                        .filter(each -> SystemChange.effort(each.set.changes()) == lightest)
                        .toList(),
                each -> size(each.set));
    }

    /** Returns the number of things to change. A workaround counts with every setting that it needs. */
    private int size(ChangeSet set) {
        return Math.max(
                set.changes().size(),
                workarounds(set) == 0
                        ? 0
                        : RealSetting.names(system, set.changes()).size());
    }

    /** Returns false if an unstated size decides which database is the cheapest. Options on one database share that size. */
    static boolean isRankedByCost(List<OptionPrice> prices) {
        return CostRange.contenders(prices, OptionPrice::range).stream()
                        .map(OptionPrice::family)
                        .distinct()
                        .count()
                <= 1;
    }

    /** The database of an option, and its monthly cost. */
    record OptionPrice(Family family, CostRange range) {
        /** Returns true if this option is clearly cheaper than another, at every size that the file leaves possible. */
        boolean undercuts(OptionPrice other) {
            double others = family == other.family ? other.range.most() : other.range.least();
            return SideEffects.costsMore(range.most(), others);
        }
    }

    private OptionPrice price(OptionCandidate option) {
        SystemFile changed = option.set.system();
        return new OptionPrice(
                changed.architecture().family(),
                CostRange.of(trials.normal(changed).leastCost(), option.cost));
    }

    /** Returns the options that no other one undercuts. Those with the lowest simulated cost come first. */
    private List<OptionCandidate> cheapest(List<OptionCandidate> some) {
        double lowest = some.stream().mapToDouble(OptionCandidate::cost).min().orElseThrow();
        List<OptionPrice> prices = some.stream().map(this::price).toList();
        return some.stream()
                .filter(each -> prices.stream().noneMatch(other -> other.undercuts(price(each))))
                .sorted(Comparator.comparing(each -> !costsAtMost(each, lowest)))
                .toList();
    }

    private static List<OptionCandidate> quickest(List<OptionCandidate> some) {
        double lowest =
                some.stream().mapToDouble(OptionCandidate::recovery).min().orElseThrow();
        return some.stream().filter(each -> !isLonger(each.recovery(), lowest)).toList();
    }

    private static boolean isLonger(double seconds, double others) {
        return BETTER_RECOVERY * seconds > others && seconds > others + NOTICEABLE_SECONDS;
    }

    private OptionChoice choice(Map<OptionCandidate, List<OptionMerit>> winners) {
        List<String> considered = new ArrayList<>();
        Set<String> searched = new LinkedHashSet<>(architectures);
        for (List<SystemChange> start : starts) {
            searched.remove(SystemChange.apply(system, start)
                    .orElseThrow()
                    .architecture()
                    .name());
            considered.add("'" + start.get(0).words() + "' was not searched, because a smaller change passes.");
        }
        for (String name : searched) {
            if (winners.keySet().stream()
                    .noneMatch(each -> each.set.system().architecture().name().equals(name))) {
                considered.add(ArchitectureNames.capitalized(name) + whyNot(name));
            }
        }
        if (winners.isEmpty()) {
            return new OptionChoice(winners, "", considered);
        }
        OptionCandidate first = winners.keySet().iterator().next();
        String reason = keepsDatabase(first)
                ? "It keeps the database, and no other tested way to do so costs less."
                : "No tested change of the present database meets every objective.";
        if (followsFromFindings(first)) {
            reason = "It keeps the database, and removes the confirmed causes.";
        }
        return new OptionChoice(winners, first.set.remaining().isEmpty() ? reason : "", considered);
    }

    private boolean hasUnpricedWork(OptionCandidate option) {
        return SystemChange.effort(option.set.changes()) == ChangeEffort.REWRITE
                || (option.set.system().architecture().selfOperated()
                        && !system.architecture().selfOperated());
    }

    private String whyNot(String architecture) {
        Optional<OptionCandidate> passing = fewestMisses(candidates).stream()
                .filter(each -> each.set.system().architecture().name().equals(architecture))
                .findFirst();
        if (passing.isPresent()) {
            return " did as well in a first test, at "
                    + price(passing.get()).range.text() + " a month.";
        }
        return obstacles.getOrDefault(architecture, " cannot run this file.");
    }
}
