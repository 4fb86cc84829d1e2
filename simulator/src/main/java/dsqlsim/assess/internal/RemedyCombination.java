package dsqlsim.assess.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Combines changes until a system passes every failure. Each step takes the first remaining symptom, diagnoses it on the system as
 * changed so far, and adds what helps. Changes that turn out to be unnecessary are then removed.
 */
final class RemedyCombination {
    private static final int MAX_STEPS = 16;

    /** A change helps if it reduces the outage or the loss to this share. */
    private static final double IMPROVEMENT = 0.9;

    private final Trials trials;
    private final SystemFile original;
    private final Set<String> originalKeys = new LinkedHashSet<>();

    /** Every symptom that has been seen, by its key. */
    private final Map<String, Symptom> seen = new LinkedHashMap<>();

    /** The keys of the symptoms for which no change helps. */
    private final Set<String> hopeless = new LinkedHashSet<>();

    private final List<SystemChange> chosen = new ArrayList<>();

    /** Some changes, and the target of a symptom after them. */
    private record ChangeProbe(List<SystemChange> changes, CellMeasurement measured) {}

    RemedyCombination(Trials trials, SystemFile original, List<Symptom> symptoms) {
        this.trials = trials;
        this.original = original;
        symptoms.forEach(each -> seen.put(each.key(), each));
        originalKeys.addAll(seen.keySet());
    }

    /** Returns the changes that remove as many symptoms as possible; none if they would cause a new one. */
    List<SystemChange> search() {
        SystemFile system = original;
        for (int step = 0; step < MAX_STEPS; step++) {
            Optional<Symptom> next = new Retest(trials, system).firstSymptom(List.copyOf(seen.values()), hopeless);
            if (next.isEmpty()) {
                break;
            }
            seen.putIfAbsent(next.get().key(), next.get());
            List<SystemChange> helpful = helpful(next.get());
            if (helpful.isEmpty()) {
                hopeless.add(next.get().key());
            }
            chosen.addAll(helpful);
            system = SystemChange.apply(system, helpful).orElseThrow();
        }

        Retest whole = new Retest(trials, system);
        List<Symptom> fixed = seen.values().stream()
                .filter(each -> whole.firstRemaining(List.of(each)).isEmpty())
                .toList();
        Set<String> remaining = new LinkedHashSet<>(originalKeys);
        fixed.forEach(each -> remaining.remove(each.key()));
        for (List<SystemChange> changes : List.of(necessary(fixed), chosen)) {
            SystemFile changed = SystemChange.apply(original, changes).orElseThrow();
            if (new Retest(trials, changed).firstSymptom(fixed, remaining).isEmpty()) {
                return List.copyOf(changes);
            }
        }
        return List.of();
    }

    /** Returns the lightest changes that remove or reduce a symptom; none if nothing does. */
    private List<SystemChange> helpful(Symptom symptom) {
        for (boolean light : List.of(true, false)) {
            List<ChangeProbe> probes = new ArrayList<>();
            trials.each(Remedies.ALL, remedy -> mildest(symptom, remedy, light))
                    .forEach(each -> each.ifPresent(probes::add));
            Optional<ChangeProbe> passing = probes.stream()
                    .filter(each -> each.measured.passes(symptom.part()))
                    .min(Comparator.comparing(each -> each.changes.get(0).effort()));
            if (passing.isPresent()) {
                return passing.get().changes;
            }
            if (light && probes.size() > 1) {
                // Two changes can be useless alone, such as a failover endpoint and the timeout that triggers it.
                probe(symptom, probes.stream().map(each -> each.changes.get(0)).toList())
                        .ifPresent(probes::add);
            }
            Optional<ChangeProbe> best = probes.stream()
                    .filter(each -> each.measured.passes(symptom.part())
                            || each.measured.harm(symptom.part()) <= IMPROVEMENT * symptom.harm() && symptom.harm() > 0)
                    .min(Comparator.comparingDouble(each -> each.measured.harm(symptom.part())));
            if (best.isPresent()) {
                return best.get().changes;
            }
        }
        return List.of();
    }

    private Optional<ChangeProbe> mildest(Symptom symptom, Remedy remedy, boolean light) {
        Optional<ChangeProbe> last = Optional.empty();
        for (SystemChange change : remedy.propose(symptom)) {
            boolean repeated = chosen.stream().anyMatch(each -> each.text().equals(change.text()));
            Optional<ChangeProbe> probe = change.effort().isLight() == light && !repeated
                    ? probe(symptom, List.of(change))
                    : Optional.empty();
            if (probe.isPresent()) {
                last = probe;
                if (probe.get().measured.passes(symptom.part())) {
                    break;
                }
            }
        }
        return last;
    }

    private Optional<ChangeProbe> probe(Symptom symptom, List<SystemChange> changes) {
        return SystemChange.apply(symptom.system(), changes)
                .flatMap(changed -> new Retest(trials, changed).of(symptom))
                .map(trial -> new ChangeProbe(changes, trial.measured()));
    }

    /** Removes each change without which the fixed symptoms stay away. The most disruptive change is considered first. */
    private List<SystemChange> necessary(List<Symptom> fixed) {
        List<SystemChange> kept = new ArrayList<>(chosen);
        List<SystemChange> candidates = new ArrayList<>(chosen);
        Collections.reverse(candidates);
        candidates.sort(Comparator.comparing(SystemChange::effort, Comparator.reverseOrder()));
        for (SystemChange candidate : candidates) {
            List<SystemChange> others = new ArrayList<>(kept);
            others.remove(candidate);
            Optional<SystemFile> without = SystemChange.apply(original, others);
            if (without.isPresent()
                    && new Retest(trials, without.get()).firstRemaining(fixed).isEmpty()) {
                kept = others;
            }
        }
        return kept;
    }
}
