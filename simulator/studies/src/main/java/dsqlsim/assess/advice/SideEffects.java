package dsqlsim.assess.advice;

import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.CellMeasurement.NormalOperation;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.SystemTarget;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.fault.Disruption;
import dsqlsim.report.AbortSample;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.text.Figures;
import dsqlsim.words.FailureNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a change makes worse. Every target runs on both systems with the same seed, with or without an objective.
 *
 * @param sentences without their full stops
 * @param cost the sentence on a higher cost, which is not among the others; null if the cost does not rise
 * @param broken a limit that only the changed system misses, or an outage that only it never ends; null if there is none
 */
public record SideEffects(
        List<String> sentences,
        @Nullable String cost,
        @Nullable Symptom broken) {
    /** A figure is worse if it grows by this factor, and by one of the amounts below. Equal seeds leave smaller differences. */
    private static final double FACTOR = 1.25;

    private static final double DOWNTIME_SECONDS = 10;
    private static final double LOSS_SECONDS = 2;
    private static final double LATENCY_SECONDS = 0.001;
    private static final double TAIL_SECONDS = 0.02;
    private static final double SHARE = 0.02;

    /** Costs within this share or one dollar are equal. */
    private static final double SAME_COST = 0.02;

    /** A target of the changed system, and the runs of the original that stand for it. A new target has none. */
    private record RunPair(List<CellMeasurement> before, TargetTrial after) {
        double was(ToDoubleFunction<CellMeasurement> figure) {
            return before.stream().mapToDouble(figure).max().orElse(0);
        }

        /** Returns the highest abort rate of the original; null if one of its runs has none. */
        @Nullable
        AbortSample abortsBefore() {
            return before.stream().anyMatch(each -> aborts(each) == null)
                    ? null
                    : before.stream()
                            .map(SideEffects::aborts)
                            .max(Comparator.comparingDouble(AbortSample::rate))
                            .orElse(null);
        }
    }

    static SideEffects of(Trials trials, List<Symptom> symptoms, SystemFile original, SystemFile changed) {
        List<String> sentences = new ArrayList<>();
        Symptom broken = null;
        boolean abortsNamed = false;
        // The original file did not test the downtime of an application that has no place.
        boolean placed = original.hasUnplacedClients() && !changed.hasUnplacedClients();
        for (List<RunPair> row :
                trials.each(changed.failures(), each -> pairs(trials, symptoms, original, changed, each))) {
            Map<String, String> ofRow = new LinkedHashMap<>();
            for (RunPair pair : row) {
                TargetTrial after = pair.after;
                String place = "In '" + FailureNames.of(after.row().name()) + "'"
                        + (row.size() > 1 ? " (" + after.target().label() + "), " : ", ");
                for (ObjectivePart part :
                        placed ? List.of(ObjectivePart.RPO) : List.of(ObjectivePart.RTO, ObjectivePart.RPO)) {
                    String name = part == ObjectivePart.RTO ? "the downtime" : "the data loss";
                    double was = pair.was(each -> seconds(extent(each, part), Double.NaN));
                    Extent extent = extent(after.measured(), part);
                    double is = seconds(extent, extent.seconds());
                    if (rises(was, is, part == ObjectivePart.RTO ? DOWNTIME_SECONDS : was == 0 ? 0 : LOSS_SECONDS)) {
                        ofRow.putIfAbsent(
                                name,
                                place
                                        + name
                                        + (Double.isInfinite(is) ? " lasts " : " is ")
                                        + extent.text()
                                        + (Double.isInfinite(is) && was == 0 ? "" : " instead of " + time(was)));
                    }
                    boolean endless = Double.isFinite(was) && Double.isInfinite(is);
                    if (broken == null
                            && (endless
                                    || (pair.before.stream().allMatch(each -> each.passes(part))
                                            && !after.measured().passes(part)))) {
                        broken = new Symptom(after, part);
                    }
                }
                // A higher abort rate in normal operation would repeat in every row.
                if (!abortsNamed) {
                    Optional<String> rise =
                            abortRise(place + "the abort rate", pair.abortsBefore(), aborts(after.measured()));
                    rise.ifPresent(each -> ofRow.put("aborts", each));
                    abortsNamed = rise.isPresent();
                }
            }
            sentences.addAll(ofRow.values());
        }
        sentences.addAll(inNormalOperation(trials.normal(original), trials.normal(changed)));
        if (placed) {
            sentences.add("Downtime now includes the application's");
        }
        String cost = null;
        if (costsMore(trials, original, changed)) {
            double more = Math.rint(trials.normal(changed).cost())
                    - Math.rint(trials.normal(original).cost());
            double assumed = trials.normal(changed).assumedCost()
                    - trials.normal(original).assumedCost();
            cost = "The database costs " + (trials.normal(changed).leastCost() == null ? "" : "up to ")
                    + Figures.value(more, "USD") + " a month more"
                    + (2 * assumed > more ? ", mostly for backups" + CostEstimate.ASSUMED : "");
        }
        return new SideEffects(sentences, cost, broken);
    }

    /** Returns all side effects, with the cost as the last. */
    List<String> withCost() {
        return cost == null
                ? sentences
                : Stream.concat(sentences.stream(), Stream.of(cost)).toList();
    }

    /** Returns the runs of a row, the worst first. If the change replaces the targets, each is compared with the whole row. */
    private static List<RunPair> pairs(
            Trials trials, List<Symptom> symptoms, SystemFile original, SystemFile changed, FailureRow row) {
        FailureRow old = original.failures().stream()
                .filter(each -> each.name().equals(row.name()))
                .findFirst()
                .orElse(null);
        if (old == null || !old.applies() || !row.applies()) {
            return List.of();
        }
        Trials runs = row.isJudged() ? trials.screening(symptoms) : trials;
        List<TargetTrial> before = trials.each(
                old.targets(),
                target -> symptoms.stream()
                        .map(Symptom::trial)
                        .filter(each -> each.place().key().equals(new SystemTarget(original, old, target).key()))
                        .findFirst()
                        .orElseGet(() -> trials.followed(runs.target(original, old, target))));
        List<RunPair> pairs = new ArrayList<>();
        List<String> labels = row.targets().stream().map(FailureTarget::label).toList();
        boolean sameTargets = before.stream()
                        .allMatch(each -> labels.contains(each.target().label()))
                && (original.architecture().equals(changed.architecture()) || row.disruption() == Disruption.REGION);
        for (TargetTrial after : runs.row(changed, row)) {
            int number = after.shown().number();
            List<CellMeasurement> same = before.stream()
                    .filter(each -> !sameTargets
                            || each.target().label().equals(after.target().label()))
                    .map(each -> number == each.shown().number() || !each.passes()
                            ? each.measured()
                            : trials.run(
                                            each.place(),
                                            each.shown().run().request().numbered(number))
                                    .measured())
                    .toList();
            boolean ended = same.stream()
                    .allMatch(each -> extent(each, ObjectivePart.RTO).is(ExtentKind.MEASURED));
            pairs.add(new RunPair(same, ended && after.measured().isCutShort() ? trials.followed(after) : after));
        }
        pairs.sort(Comparator.comparing(each -> each.after, CaseEvidence.BY_VERDICT.reversed()));
        return pairs;
    }

    static List<String> inNormalOperation(NormalOperation before, NormalOperation after) {
        List<String> sentences = new ArrayList<>();
        if (rises(before.commitMean(), after.commitMean(), LATENCY_SECONDS)) {
            sentences.add("A commit takes " + time(after.commitMean()) + " instead of " + time(before.commitMean()));
        }
        for (TransactionType was : before.types()) {
            for (TransactionType is : after.types()) {
                if (is.workload().equals(was.workload()) && is.name().equals(was.name())) {
                    String name = before.types().size() == 1 ? "" : " of '" + is.name() + "'";
                    if (rises(was.p99(), is.p99(), TAIL_SECONDS)) {
                        sentences.add(
                                "The p99 latency" + name + " is " + time(is.p99()) + " instead of " + time(was.p99()));
                    }
                    share("The usual failure rate" + name, was.failed(), is.failed())
                            .ifPresent(sentences::add);
                    abortRise("The usual abort rate" + name, before.abortsOf(was), after.abortsOf(is))
                            .ifPresent(sentences::add);
                }
            }
        }
        return sentences;
    }

    public static boolean costsMore(Trials trials, SystemFile original, SystemFile changed) {
        Double was = trials.normal(original).cost();
        Double is = trials.normal(changed).cost();
        return was != null && is != null && costsMore(was, is);
    }

    static boolean costsMore(double before, double after) {
        return after > before + Math.max(1, SAME_COST * before);
    }

    private static Extent extent(CellMeasurement run, ObjectivePart part) {
        if (run.effect() == null) {
            return Extent.of(0, true);
        }
        return part == ObjectivePart.RPO
                ? run.effect().dataLoss()
                : run.effect().downtime();
    }

    /** Returns infinity for an extent that lasts until the repair, and {@code unknown} for a lower bound. */
    private static double seconds(Extent extent, double unknown) {
        return extent.is(ExtentKind.UNTIL_REPAIR)
                ? Double.POSITIVE_INFINITY
                : extent.is(ExtentKind.AT_LEAST) ? unknown : extent.seconds();
    }

    private static @Nullable AbortSample aborts(CellMeasurement run) {
        return run.evidence() == null ? null : run.evidence().failed().aborts();
    }

    private static Optional<String> abortRise(
            String subject, @Nullable AbortSample before, @Nullable AbortSample after) {
        return before != null && after != null && after.exceeds(before)
                ? share(subject, before.rate(), after.rate())
                : Optional.empty();
    }

    private static Optional<String> share(String subject, Double before, Double after) {
        return rises(before, after, before != null && before == 0 ? SHARE / 4 : SHARE)
                ? Optional.of(subject + " is " + Figures.share(after) + " instead of " + Figures.share(before))
                : Optional.empty();
    }

    private static boolean rises(Double before, Double after, double least) {
        return before != null && after != null && after > FACTOR * before && after > before + least;
    }

    private static String time(double seconds) {
        return seconds == 0 ? "none" : Figures.duration(seconds);
    }
}
