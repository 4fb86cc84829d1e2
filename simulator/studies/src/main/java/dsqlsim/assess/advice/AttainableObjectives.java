package dsqlsim.assess.advice;

import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.SystemTarget;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.fault.Disruption;
import dsqlsim.report.AssessmentAdvice.AttainableObjective;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.text.Durations;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds, for each objective that a system misses, a round one that it meets as it is. That claim is tested like any other pass. */
public final class AttainableObjectives {
    private static final List<Integer> ROUND_SECONDS = List.of(
            1, 2, 5, 10, 15, 30, 60, 120, 180, 300, 600, 900, 1_200, 1_800, 2_700, 3_600, 5_400, 7_200, 14_400, 28_800,
            43_200, 86_400, 108_000, 172_800, 604_800);

    /** Further seeds can be slower than the few that showed the miss. */
    private static final double HEADROOM = 1.15;

    private static final int MAX_TRIES = 4;

    private AttainableObjectives() {}

    public static List<AttainableObjective> of(Trials trials, List<Symptom> symptoms) {
        Map<Disruption, List<Symptom>> byObjective = new LinkedHashMap<>();
        symptoms.stream()
                .filter(each -> !each.awaitsUser())
                .forEach(each -> byObjective
                        .computeIfAbsent(each.trial().row().disruption(), key -> new ArrayList<>())
                        .add(each));
        // A looser objective for the type would not help a row that has its own.
        byObjective
                .values()
                .removeIf(missed ->
                        missed.stream().anyMatch(each -> each.trial().row().hasOwnObjective(each.system())));
        List<AttainableObjective> all = new ArrayList<>();
        trials.each(List.copyOf(byObjective.values()), each -> search(trials, each))
                .forEach(each -> each.ifPresent(all::add));
        return all;
    }

    private static Optional<AttainableObjective> search(Trials trials, List<Symptom> symptoms) {
        FailureRow row = symptoms.get(0).trial().row();
        Map<ObjectivePart, Double> limits = new TreeMap<>();
        Map<String, Symptom> oneByRow = new LinkedHashMap<>();
        symptoms.forEach(each -> oneByRow.putIfAbsent(each.trial().row().name(), each));
        List<Symptom> missing = symptoms;
        for (int round = 0; round < MAX_TRIES; round++) {
            if (missing.stream().anyMatch(AttainableObjectives::isUnmeasured)) {
                return Optional.empty();
            }
            for (Symptom each : missing) {
                double limit = Math.max(each.losesData() ? row.rpoSeconds() : row.rtoSeconds(), HEADROOM * each.harm());
                limits.merge(
                        each.part(),
                        ROUND_SECONDS.stream()
                                .filter(seconds -> seconds > limit)
                                .findFirst()
                                .map(Integer::doubleValue)
                                .orElse(Double.POSITIVE_INFINITY),
                        Math::max);
            }
            AttainableObjective found = found(row, limits);
            if (found.rto() == null && found.rpo() == null) {
                return Optional.of(found);
            }
            missing = new ArrayList<>();
            // A miss ends the runs of its whole row early, so every target and both limits are still unverified.
            for (Symptom each : oneByRow.values()) {
                Optional<SystemTarget> relaxed = each.trial()
                        .place()
                        .edited(file -> write(
                                SystemFile.section(
                                        file.map("objectives"), row.disruption().label()),
                                limits));
                if (relaxed.isEmpty()) {
                    return Optional.empty();
                }
                trials.row(relaxed.get().system(), relaxed.get().row()).stream()
                        .flatMap(trial -> Symptom.of(trials.followed(trial)).stream())
                        .filter(other -> other.part() != ObjectivePart.PLACEMENT)
                        .forEach(missing::add);
            }
            if (missing.isEmpty()) {
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    /** Returns true if the run gives only a lower bound, or misses another kind of limit. That does not show that no limit is met. */
    private static boolean isUnmeasured(Symptom symptom) {
        return symptom.part() == ObjectivePart.DUPLICATES
                || symptom.part().isOfState()
                || (symptom.losesData()
                                ? symptom.effect().dataLoss()
                                : symptom.effect().downtime())
                        .is(ExtentKind.AT_LEAST);
    }

    private static void write(YamlMap objective, Map<ObjectivePart, Double> limits) {
        limits.forEach((part, seconds) ->
                objective.put(key(part), seconds.isInfinite() ? null : Durations.format(seconds * 1e9)));
    }

    /** If no limit can be met on downtime, or wherever the system missed, the other limit is left out, because it is not worth a test. */
    private static AttainableObjective found(FailureRow row, Map<ObjectivePart, Double> limits) {
        List<String> impossible = limits.keySet().stream()
                .filter(each -> limits.get(each).isInfinite())
                .map(AttainableObjectives::key)
                .toList();
        boolean tested = impossible.size() < limits.size() && !impossible.contains(key(ObjectivePart.RTO));
        double rto = limits.getOrDefault(ObjectivePart.RTO, row.rtoSeconds());
        double rpo = limits.getOrDefault(ObjectivePart.RPO, row.rpoSeconds());
        return new AttainableObjective(
                row.disruption().label(),
                tested && Double.isFinite(rto) ? (Double) rto : null,
                tested && Double.isFinite(rpo) ? (Double) rpo : null,
                impossible);
    }

    private static String key(ObjectivePart part) {
        return part == ObjectivePart.RPO ? "rpo" : "rto";
    }
}
