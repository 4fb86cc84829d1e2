package dsqlsim.assess.advice;

import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.ArchitectureMoves;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.assess.remedy.MoveToAurora;
import dsqlsim.assess.remedy.NearerWitness;
import dsqlsim.assess.remedy.RealSetting;
import dsqlsim.assess.remedy.Remedies;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.assess.remedy.ThirdPeer;
import dsqlsim.ledger.Ledger;
import dsqlsim.run.conclude.MeasuredOutage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Groups symptoms into findings by experiment. Rows share a finding if one change removes their symptoms, and their runs waited for the
 * same setting. A symptom that needs several changes gives a finding for each change that a run's record supports.
 */
public final class CauseSearch {
    private final Trials screening;
    private final List<Symptom> symptoms;
    private final Map<FindingCause, SymptomGroup> findings = new LinkedHashMap<>();

    /** For each single change that works: its experiments on the symptoms that it removes, the worst first. */
    private final Map<String, List<CauseExperiment>> singles = new LinkedHashMap<>();

    /** By the key of a symptom: the parts of the first bundle that removes it. */
    private final Map<String, List<SystemChange>> bundles = new LinkedHashMap<>();

    /** The keys of the symptoms that have a finding. */
    private final Set<String> explained = new LinkedHashSet<>();

    private CauseSearch(Trials trials, List<Symptom> symptoms) {
        this.screening = trials.screening(symptoms);
        this.symptoms = symptoms.stream().sorted(SymptomGroup.WORST_FIRST).toList();
    }

    /** Returns the findings of some symptoms, the most harmful first. */
    public static List<SymptomGroup> findings(Trials trials, List<Symptom> symptoms) {
        return new CauseSearch(trials, symptoms).run();
    }

    private List<SymptomGroup> run() {
        for (Symptom each : symptoms) {
            if (each.awaitsUser()) {
                add(FindingCause.measured(each), each, List.of());
            } else if (removals(each).noneMatch(found -> found.isDirect() && found.agreesWithRecord())) {
                trySingles(each, each);
            }
        }
        for (Symptom each : symptoms) {
            if (!explained.contains(each.key())
                    && !bundles.containsKey(each.key())
                    && removals(each).findAny().isEmpty()) {
                trySingles(each, each.undiagnosed());
            }
        }
        for (List<CauseExperiment> best = bestSingle(); !best.isEmpty(); best = bestSingle()) {
            Map<String, FindingCause> byRow = new LinkedHashMap<>();
            for (CauseExperiment each : best) {
                FindingCause cause =
                        byRow.computeIfAbsent(each.symptom().trial().row().name(), row -> each.cause());
                add(cause, each.symptom(), each.cause().equals(cause) ? List.of(each) : List.of());
            }
        }
        for (Symptom each : symptoms) {
            if (!explained.contains(each.key())) {
                trySeveral(each);
            }
        }
        return merged();
    }

    private Stream<CauseExperiment> removals(Symptom symptom) {
        return singles.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.symptom().key().equals(symptom.key()));
    }

    /** Finds the mildest step of each remedy that removes a symptom, and tries it on the other symptoms. */
    private void trySingles(Symptom symptom, Symptom diagnosis) {
        List<Optional<SystemChange>> working = screening.each(
                Remedies.of(symptom),
                remedy -> remedy.propose(diagnosis).stream()
                        .filter(change -> removal(symptom, change).isPresent())
                        .findFirst());
        for (SystemChange change : working.stream().flatMap(Optional::stream).toList()) {
            if (change.parts().size() > 1) {
                bundles.putIfAbsent(symptom.key(), change.parts());
            }
            for (SystemChange part : change.parts()) {
                if (removal(symptom, part).isPresent()) {
                    singles.put(
                            part.text(),
                            screening.each(symptoms, each -> removal(each, part)).stream()
                                    .flatMap(Optional::stream)
                                    .toList());
                }
            }
        }
    }

    private Optional<CauseExperiment> removal(Symptom symptom, SystemChange change) {
        return symptom.awaitsUser()
                ? Optional.empty()
                : CauseExperiment.of(screening, symptom, List.of(change), change)
                        .filter(CauseExperiment::removesSymptom);
    }

    /** Returns the experiments of the change that best explains the remaining symptoms; none if no change removes one. */
    private List<CauseExperiment> bestSingle() {
        return singles.values().stream()
                .map(all -> all.stream()
                        .filter(each -> !explained.contains(each.symptom().key()))
                        .toList())
                .filter(open -> !open.isEmpty())
                .min(Comparator.comparing(
                                (List<CauseExperiment> open) -> !open.get(0).agreesWithRecord())
                        .thenComparing(open -> !open.get(0).isDirect())
                        .thenComparingInt(open -> -open.size())
                        .thenComparingInt(open -> open.get(0).setting() == null
                                ? Integer.MAX_VALUE
                                : RealSetting.ALL.indexOf(open.get(0).setting())))
                .orElse(List.of());
    }

    /** Tries changes together, then shorter timers, and then other architectures. Changes that only halve the harm confirm a cause too. */
    private void trySeveral(Symptom symptom) {
        List<SystemChange> known = new ArrayList<>(SymptomGroup.lightChanges(findings.values()));
        known.addAll(bundles.getOrDefault(symptom.key(), List.of()));
        List<SystemChange> needed = RemedyCombination.against(screening, symptom, known);
        List<CauseExperiment> confirmed = needed.stream()
                .flatMap(each -> CauseExperiment.of(screening, symptom, needed, each).stream())
                .filter(each -> each.setting() != null)
                .toList();
        if (confirmed.isEmpty()) {
            // The smallest move comes first, so that a mechanism names another database only if nothing else works.
            List<SystemChange> moves = new ArrayList<>(new MoveToAurora().propose(symptom));
            if (symptom.part().isOfState()) {
                moves.addAll(new NearerWitness().propose(symptom));
                moves.addAll(new ThirdPeer().propose(symptom));
            }
            moves.addAll(fasterService(symptom));
            ArchitectureMoves.of(symptom.system()).values().stream()
                    .sorted(Comparator.comparing(SystemChange::effort))
                    .forEach(moves::add);
            confirmed = firstRemoval(symptom, moves);
        }
        if (confirmed.isEmpty()) {
            add(FindingCause.measured(symptom), symptom, List.of());
            return;
        }
        if (confirmed.stream().anyMatch(CauseExperiment::agreesWithRecord)) {
            confirmed =
                    confirmed.stream().filter(CauseExperiment::agreesWithRecord).toList();
        }
        // A known finding does not get a symptom that its own change cannot remove, if another finding can take it.
        Map<FindingCause, CauseExperiment> owners = new LinkedHashMap<>();
        for (CauseExperiment each : confirmed) {
            SymptomGroup group = findings.get(each.cause());
            if (group == null
                    || !group.awaitedSetting().equals(each.remaining().awaitedSetting())
                    || group.experiments().stream()
                            .anyMatch(other -> other.changes().size() > 1)) {
                owners.putIfAbsent(each.cause(), each);
            } else {
                findings.put(
                        each.cause(),
                        group.with(new SymptomGroup(each.cause(), List.of(), List.of(), List.of(symptom))));
            }
        }
        (owners.isEmpty() ? confirmed.subList(0, 1) : owners.values())
                .forEach(each -> add(each.cause(), symptom, List.of(each)));
    }

    /** Returns a shorter time for each timer of the outage. Users cannot order that, so it confirms a cause and is no remedy. */
    private static List<SystemChange> fasterService(Symptom symptom) {
        if (symptom.losesData()
                || symptom.part().isOfState()
                || FindingCause.observed(symptom).isEmpty()) {
            return List.of();
        }
        MeasuredOutage outage = symptom.trial().measured().outage();
        return outage.timers().stream()
                .filter(id -> outage.phaseOf(id).is(symptom.evidence().cause()))
                .flatMap(id -> Ledger.find(id).stream())
                .filter(each -> each.low() != null)
                .map(each -> SystemChange.ofSetting(
                        "Assume the shortest plausible time for "
                                + outage.phaseOf(each.id()).label(),
                        SystemChange.ChangeEffort.REWRITE,
                        each.id(),
                        each.low()))
                .toList();
    }

    private List<CauseExperiment> firstRemoval(Symptom symptom, Collection<SystemChange> moves) {
        for (SystemChange move : moves) {
            Optional<CauseExperiment> found = CauseExperiment.of(screening, symptom, List.of(move), move)
                    .filter(each -> each.after().row().applies()
                            && each.removesSymptom()
                            && !symptom.isWorseIn(each.after().measured()));
            if (found.isPresent()) {
                return List.of(found.get());
            }
        }
        return List.of();
    }

    private void add(FindingCause cause, Symptom symptom, List<CauseExperiment> experiments) {
        explained.add(symptom.key());
        findings.merge(cause, new SymptomGroup(cause, List.of(symptom), experiments), SymptomGroup::with);
    }

    /** Adds a group that one change removes. If another finding needs that change anyway, it takes the group's symptoms. */
    private static void join(List<SymptomGroup> all, SymptomGroup group, List<CauseExperiment> single) {
        CauseExperiment first = single.get(0);
        for (int i = 0; i < all.size(); i++) {
            SymptomGroup owner = all.get(i);
            if (first.isDirect()
                    && owner.cause().equals(first.cause())
                    && owner.awaitedSetting().equals(group.awaitedSetting())) {
                List<CauseExperiment> own = single.stream()
                        .filter(each -> group.symptoms().contains(each.symptom()))
                        .toList();
                all.set(i, owner.with(new SymptomGroup(owner.cause(), group.symptoms(), own)));
                return;
            }
        }
        all.add(group);
    }

    /** Joins the findings that have one awaited setting, and whose symptoms one change removes. */
    private List<SymptomGroup> merged() {
        List<SymptomGroup> all = new ArrayList<>(
                findings.values().stream().flatMap(SymptomGroup::byWait).toList());
        Comparator<SymptomGroup> worstFirst = Comparator.comparing(SymptomGroup::worst, SymptomGroup.WORST_FIRST);
        all.sort(worstFirst);
        for (List<CauseExperiment> single : singles.values()) {
            List<String> removed = single.stream()
                    .filter(each -> !each.symptom().isWorseIn(each.after().measured()))
                    .map(each -> each.symptom().key())
                    .toList();
            Predicate<SymptomGroup> covered =
                    group -> group.symptoms().stream().allMatch(each -> removed.contains(each.key()));
            Map<String, SymptomGroup> joined = new LinkedHashMap<>();
            all.stream().filter(covered).forEach(each -> joined.merge(each.awaitedSetting(), each, SymptomGroup::with));
            all.removeIf(covered);
            joined.values().forEach(group -> join(all, group, single));
            all.sort(worstFirst);
        }
        return all;
    }
}
