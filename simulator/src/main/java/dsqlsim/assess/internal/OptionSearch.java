package dsqlsim.assess.internal;

import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import dsqlsim.assess.internal.RemedyCombination.ChangeSet;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import dsqlsim.fault.Disruption;
import dsqlsim.report.AssessmentAdvice.OptionMerit;
import dsqlsim.report.Figures;
import dsqlsim.report.internal.ArchitectureNames;
import dsqlsim.report.internal.FailureNames;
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
import java.util.function.Predicate;

/**
 * Finds up to three options for a system that misses: the least change, the lowest cost and the best recovery. Candidates start from the
 * system itself and from every other architecture. They are screened with one run of each target. Only the winners get a verdict, and one
 * that loses its lead by that makes room for the next.
 */
final class OptionSearch {
    /** Costs within this share or one dollar are equal. */
    private static final double SAME_COST = 0.02;

    /** A recovery is better if its downtime and data at risk, summed over the objectives, are this much lower, and by more than a few seconds. */
    private static final double BETTER_RECOVERY = 0.75;

    private static final double NOTICEABLE_SECONDS = 5;

    /** The least change is recommended unless it adds this many dollars a month, and costs this many times as much as the cheapest option. */
    private static final double NOTICEABLE_COST = 100;

    private static final double COST_RATIO = 2;

    /** A rewrite of the application is recommended for its cost only if it saves this many dollars a month. */
    private static final double REWRITE_SAVING = 5_000;

    private static final Comparator<OptionCandidate> LEAST_CHANGE = Comparator.comparing(
                    (OptionCandidate each) -> SystemChange.effort(each.set.changes()))
            .thenComparingInt(each -> each.set.changes().size());

    /**
     * Some changes with the figures by which they are ranked.
     *
     * @param recovery the worst downtime and data at risk under each objective, summed, in seconds
     * @param settled true if the changed system has a verdict
     */
    record OptionCandidate(ChangeSet set, double cost, double recovery, boolean settled) {}

    /**
     * The end of a search.
     *
     * @param options each with the criteria that it wins, the recommended one first
     * @param reason the reason for the recommendation, in a sentence
     * @param considered a sentence on each architecture that is no option
     */
    record OptionChoice(Map<OptionCandidate, List<OptionMerit>> options, String reason, List<String> considered) {}

    private final Trials trials;
    private final Trials screening;
    private final SystemFile system;
    private final List<Symptom> symptoms;
    private final List<OptionCandidate> candidates = new ArrayList<>();

    /** By architecture: the row key of a miss that no change removed. */
    private final Map<String, String> obstacles = new LinkedHashMap<>();

    OptionSearch(Trials trials, SystemFile system, List<Symptom> symptoms) {
        this.trials = trials;
        this.screening = trials.screening(symptoms);
        this.system = system;
        this.symptoms = symptoms;
    }

    /** Searches. {@code singles} are changes that fix a finding and missed nothing else. */
    OptionChoice search(List<List<SystemChange>> singles) {
        Set<String> missed = new LinkedHashSet<>();
        symptoms.forEach(each -> missed.add(each.rowKey()));
        // An application that gets a place can have new misses. They are no harm, because its verdict was unknown
        // before.
        boolean unplaced = system.scenario().workloads().stream().anyMatch(each -> each.application() == null);
        ChangeSet own = new RemedyCombination(screening, system, symptoms, List.of()).search(key -> true);
        Predicate<String> tolerated = key -> own.remaining().contains(key) && (unplaced || missed.contains(key));
        List<List<SystemChange>> starts = new ArrayList<>(singles);
        Map<String, SystemChange> moves = symptoms.stream().allMatch(each -> each.part() == ObjectivePart.PLACEMENT)
                        && own.remaining().isEmpty()
                ? Map.of()
                : ArchitectureMoves.of(system);
        moves.values().forEach(each -> starts.add(List.of(each)));
        for (Remedy remedy : List.of(new NearerWitness(), new ThirdPeer())) {
            symptoms.stream()
                    .map(remedy::propose)
                    .filter(each -> !each.isEmpty())
                    .limit(1)
                    .forEach(starts::add);
        }
        starts.removeIf(each -> SystemChange.apply(system, each).isEmpty());
        add(own, tolerated, false);
        trials.each(starts, each -> new RemedyCombination(screening, system, symptoms, each).search(tolerated))
                .forEach(each -> add(each, tolerated, false));

        Map<OptionCandidate, List<OptionMerit>> winners = winners(missed);
        for (Optional<OptionCandidate> open = unsettled(winners); open.isPresent(); open = unsettled(winners)) {
            candidates.remove(open.get());
            add(
                    new RemedyCombination(
                                    trials, system, symptoms, open.get().set.changes())
                            .search(tolerated),
                    tolerated,
                    true);
            winners = winners(missed);
        }
        return choice(winners, moves.keySet());
    }

    private static Optional<OptionCandidate> unsettled(Map<OptionCandidate, List<OptionMerit>> winners) {
        return winners.keySet().stream().filter(each -> !each.settled).findFirst();
    }

    private void add(ChangeSet set, Predicate<String> tolerated, boolean settled) {
        set.remaining().stream()
                .findFirst()
                .ifPresent(
                        key -> obstacles.putIfAbsent(set.system().architecture().name(), key));
        boolean known = candidates.stream()
                .anyMatch(each -> each.set.system().text().equals(set.system().text()));
        if (set.changes().isEmpty() || known || !set.remaining().stream().allMatch(tolerated)) {
            return;
        }
        // The same single runs rank settled and screened candidates, because the worst of many runs is longer.
        Map<Disruption, Double> worst = new TreeMap<>();
        for (FailureRow row : set.system().judgedFailures()) {
            for (TargetTrial each : screening.row(set.system(), row)) {
                double harm = 0;
                for (ObjectivePart part : List.of(ObjectivePart.RTO, ObjectivePart.RPO)) {
                    // A miss that remains would outweigh every difference between the candidates.
                    harm += set.remaining().contains(row.name() + "/" + part)
                            ? 0
                            : each.measured().harm(part);
                }
                worst.merge(row.disruption(), harm, Math::max);
            }
        }
        double recovery = 0;
        for (double each : worst.values()) {
            recovery += each;
        }
        Double cost = trials.normal(set.system()).cost();
        candidates.add(new OptionCandidate(set, cost == null ? Double.POSITIVE_INFINITY : cost, recovery, settled));
    }

    /** Returns the best candidate by each criterion, among those that leave the fewest misses. The other criteria break a tie. */
    private Map<OptionCandidate, List<OptionMerit>> winners(Set<String> missed) {
        int fewest = candidates.stream()
                .mapToInt(each -> each.set.remaining().size())
                .min()
                .orElse(0);
        List<OptionCandidate> best = candidates.stream()
                .filter(each -> each.set.remaining().size() == fewest
                        && !each.set.remaining().containsAll(missed))
                .toList();
        Map<OptionCandidate, List<OptionMerit>> winners = new LinkedHashMap<>();
        if (!best.isEmpty()) {
            Map<OptionMerit, List<OptionCandidate>> ranked = new LinkedHashMap<>();
            ranked.put(OptionMerit.LEAST_CHANGE, quickest(cheapest(least(best))));
            ranked.put(OptionMerit.LOWEST_COST, quickest(least(cheapest(best))));
            ranked.put(OptionMerit.BEST_RECOVERY, cheapest(least(quickest(best))));
            ranked.forEach((merit, tied) -> winners.computeIfAbsent(tied.get(0), each -> new ArrayList<>())
                    .add(merit));
        }
        return winners;
    }

    private static List<OptionCandidate> least(List<OptionCandidate> some) {
        OptionCandidate first = Collections.min(some, LEAST_CHANGE);
        return some.stream()
                .filter(each -> LEAST_CHANGE.compare(each, first) == 0)
                .toList();
    }

    private static List<OptionCandidate> cheapest(List<OptionCandidate> some) {
        double lowest = some.stream().mapToDouble(OptionCandidate::cost).min().orElseThrow();
        return some.stream()
                .filter(each -> each.cost <= lowest + Math.max(1, SAME_COST * lowest))
                .toList();
    }

    private static List<OptionCandidate> quickest(List<OptionCandidate> some) {
        double lowest =
                some.stream().mapToDouble(OptionCandidate::recovery).min().orElseThrow();
        return some.stream()
                .filter(each ->
                        BETTER_RECOVERY * each.recovery <= lowest || each.recovery <= lowest + NOTICEABLE_SECONDS)
                .toList();
    }

    private OptionChoice choice(Map<OptionCandidate, List<OptionMerit>> winners, Set<String> architectures) {
        List<String> considered = new ArrayList<>();
        for (String name : architectures) {
            if (winners.keySet().stream()
                    .noneMatch(each -> each.set.system().architecture().name().equals(name))) {
                considered.add(ArchitectureNames.capitalized(name) + whyNot(name));
            }
        }
        if (winners.isEmpty()) {
            return new OptionChoice(winners, "", considered);
        }
        OptionCandidate least = winner(winners, OptionMerit.LEAST_CHANGE);
        OptionCandidate cheapest = winner(winners, OptionMerit.LOWEST_COST);
        Double now = trials.normal(system).cost();
        boolean expensive = now != null
                && least.cost > now + NOTICEABLE_COST
                && least.cost > COST_RATIO * cheapest.cost
                && (SystemChange.effort(cheapest.set.changes()) != ChangeEffort.REWRITE
                        || least.cost > cheapest.cost + REWRITE_SAVING);
        OptionCandidate recommended = expensive ? cheapest : least;
        Map<OptionCandidate, List<OptionMerit>> ordered =
                new LinkedHashMap<>(Map.of(recommended, winners.get(recommended)));
        ordered.putAll(winners);
        String reason = winners.size() == 1
                ? "No tested alternative needs less change, costs less or recovers clearly better."
                : expensive
                        ? "It has the lowest cost. The least change would cost "
                                + Figures.value(least.cost - cheapest.cost, "USD") + " a month more."
                        : least.equals(cheapest)
                                ? "It needs the least change, and has the lowest cost."
                                : "It needs the least change. The cheapest option saves "
                                        + Figures.value(least.cost - cheapest.cost, "USD")
                                        + " a month, but is a larger project.";
        return new OptionChoice(ordered, reason, considered);
    }

    private String whyNot(String architecture) {
        int fewest = candidates.stream()
                .mapToInt(each -> each.set.remaining().size())
                .min()
                .orElse(0);
        Optional<OptionCandidate> passing = candidates.stream()
                .filter(each -> each.set.system().architecture().name().equals(architecture)
                        && each.set.remaining().size() == fewest)
                .findFirst();
        if (passing.isPresent()) {
            return " did as well in a first test, at " + Figures.value(passing.get().cost, "USD")
                    + " a month, but leads by no criterion.";
        }
        String key = obstacles.get(architecture);
        if (key == null) {
            return " cannot run this file.";
        }
        int split = key.lastIndexOf('/');
        return " misses the " + (key.endsWith(ObjectivePart.RPO.name()) ? "data loss" : "downtime") + " objective for '"
                + FailureNames.of(key.substring(0, split)) + "' with every tested change.";
    }

    private static OptionCandidate winner(Map<OptionCandidate, List<OptionMerit>> winners, OptionMerit merit) {
        return winners.entrySet().stream()
                .filter(each -> each.getValue().contains(merit))
                .findFirst()
                .orElseThrow()
                .getKey();
    }
}
