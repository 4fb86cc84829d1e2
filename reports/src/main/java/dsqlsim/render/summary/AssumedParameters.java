package dsqlsim.render.summary;

import dsqlsim.diagnosis.AssumedWaits;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.render.document.TimelineLine;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.PeriodTitle;
import dsqlsim.render.narrative.RunAsWritten;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.ParameterWait;
import dsqlsim.report.RecoverySteps;
import dsqlsim.report.RunResult;
import dsqlsim.report.StateRank;
import dsqlsim.report.WaitMargin;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names the unpublished parameters that a run waited for, with their plausible ranges. */
final class AssumedParameters {
    /** A wait with a smaller share of the figure is not mentioned. */
    private static final double MINOR_SHARE = 0.05;

    /** Beside the longest wait, another one is mentioned from this share on. */
    private static final double FURTHER_SHARE = 0.15;

    private AssumedParameters() {}

    /** Returns the statement on the assumed parameters of the explained outage and of the timeline; none without any. */
    static List<String> lines(RunResult result, List<TimelineLine> timeline) {
        Set<String> settings = new LinkedHashSet<>();
        mentioned(ofHeadline(result)).forEach(each -> settings.add(each.setting()));
        timeline.forEach(each -> settings.addAll(each.timers()));
        settings.removeIf(each -> !AssumedWaits.isAssumed(result, each));
        List<String> sentences = new ArrayList<>();
        if (!settings.isEmpty()) {
            sentences.add("Not published: " + listed(result, settings) + ".");
        }
        margin(result).ifPresent(sentences::add);
        return sentences.isEmpty() ? List.of() : List.of(String.join(" ", sentences));
    }

    /** Returns the margin of the explained fault, or else of the first fault that has one; empty if an RTO is missed. */
    private static Optional<String> margin(RunResult result) {
        List<FaultResult> faults = new ArrayList<>(result.faults());
        WorstOutage.explained(result).ifPresent(each -> faults.add(0, RunAsWritten.sameFault(result, each.fault())));
        if (faults.stream().anyMatch(WorstOutage::missesRto)) {
            return Optional.empty();
        }
        return faults.stream()
                .filter(AssumedParameters::hasRtoObjective)
                .flatMap(each -> measuredLimit(result, each).or(() -> beyondObjective(result, each)).stream())
                .findFirst();
    }

    /** Returns the sentence on the range of the outage that the summary explains; empty without {@code --ranges}. */
    static Optional<String> range(RunResult result) {
        return WorstOutage.explained(result)
                .flatMap(worst -> FaultWords.range(result, RunAsWritten.sameFault(result, worst.fault())))
                // The full report also lists every parameter that the range varies.
                .map(range -> Words.split(range).get(0));
    }

    /** Lists parameters with their values and their plausible ranges. */
    static String listed(RunResult result, Set<String> settings) {
        return Words.listed(settings.stream()
                .map(each -> value(result, each) + plausible(result, each))
                .toList());
    }

    /** Returns a parameter's plausible range and its coupled timer, or the effect of a placement, in parentheses after a space. */
    private static String plausible(RunResult result, String setting) {
        String coupled = RecoverySteps.of(result)
                .timer(setting)
                .filter(each -> each.plausible() != null && each.coupled() != null)
                .map(each -> "; coupled with " + each.coupled())
                .orElse("");
        return range(result, setting)
                .map(each -> "plausible: " + each + coupled)
                .or(() -> waitsFor(result, setting)
                        .filter(AssumedParameters::isPlacement)
                        .map(ParameterWait::step)
                        .findFirst())
                .map(each -> " (" + each + ")")
                .orElse("");
    }

    /** Returns the plausible range of a parameter; empty if the result records none. */
    static Optional<String> range(RunResult result, String setting) {
        return RecoverySteps.of(result)
                .timer(setting)
                .map(each -> each.plausible())
                .or(() -> waitsFor(result, setting)
                        .map(ParameterWait::plausible)
                        .filter(Objects::nonNull)
                        .findFirst());
    }

    private static Stream<ParameterWait> waitsFor(RunResult result, String setting) {
        return ofHeadline(result).waits().stream().filter(each -> each.setting().equals(setting));
    }

    /** Returns the waits of the outage that the summary explains, or else of the pause in its headline. */
    public static AssumedWaits ofHeadline(RunResult result) {
        return WorstOutage.explained(result)
                .filter(each -> each.seconds() > 0)
                .map(each -> AssumedWaits.of(result, each.time()))
                .orElseGet(() -> AssumedWaits.ofPause(result, result.failoverGaps()));
    }

    /** Returns the sentence on the longest assumed wait. */
    public static Optional<String> first(RunResult result, AssumedWaits figure) {
        return mentioned(figure).stream()
                .findFirst()
                .map(each ->
                        value(result, each.setting()) + " is assumed, not published (" + effect(figure, each) + ").");
    }

    /** Returns true if the summary marks as assumed the setting that an outage waited for. */
    static boolean namesWait(RunResult result, RecoveryTime time) {
        OutageEvidence.DecidingWait wait = OutageCause.waitOf(time);
        return wait != null
                && mentioned(AssumedWaits.of(result, time)).stream()
                        .anyMatch(each -> each.setting().equals(wait.setting()));
    }

    /** A placement has no length, and is mentioned beside the waits that it caused. */
    private static List<ParameterWait> mentioned(AssumedWaits figure) {
        List<ParameterWait> found = new ArrayList<>();
        for (ParameterWait each : figure.waits()) {
            boolean notable =
                    each.seconds() - each.slack() > (found.isEmpty() ? MINOR_SHARE : FURTHER_SHARE) * figure.seconds();
            if (notable || (isPlacement(each) && !found.isEmpty())) {
                found.add(each);
            }
        }
        return found;
    }

    private static boolean isPlacement(ParameterWait wait) {
        return wait.seconds() == 0 && wait.plausible() == null;
    }

    private static String effect(AssumedWaits figure, ParameterWait wait) {
        long percent = Math.min(100, Math.round(100 * wait.seconds() / figure.seconds()));
        return isPlacement(wait) ? wait.step() : wait.step() + " is " + percent + " % of " + figure.subject();
    }

    static String value(RunResult result, String setting) {
        return setting + " = "
                + result.assumptions().stream()
                        .filter(each -> each.id().equals(setting))
                        .findFirst()
                        .orElseThrow()
                        .value();
    }

    /** Returns the statement on a fault that waited for a timer whose plausible range exceeds the objective. */
    private static Optional<String> beyondObjective(RunResult result, FaultResult fault) {
        AssumedWaits figure = WorstOutage.of(result, List.of(fault))
                .filter(each -> each.seconds() > 0)
                .map(each -> AssumedWaits.of(result, each.time()))
                .orElseGet(() -> AssumedWaits.of(result, fault));
        String excess = " exceeds the RTO objective" + of(result, fault) + " ("
                + Figures.duration(fault.objective().rto()) + ")."
                + (!WorstOutage.missesRto(fault) && fault.rto().stream().allMatch(each -> each.range() == null)
                        ? " To measure its effect, use --ranges."
                        : "");
        return figure.waits().stream()
                .filter(each -> exceedsObjective(result, fault, each))
                .findFirst()
                .map(each -> "The plausible range of " + each.setting() + excess);
    }

    /** A pause within the latency margin is no outage, however small the objective is. */
    private static boolean exceedsObjective(RunResult result, FaultResult fault, ParameterWait timer) {
        return hasRtoObjective(fault)
                && slowEndSeconds(result, timer)
                        > Math.max(
                                fault.objective().rto(),
                                Objects.requireNonNullElse(fault.objective().within(), 0.0));
    }

    private static boolean hasRtoObjective(FaultResult fault) {
        return fault.objective() != null && fault.objective().rto() != null;
    }

    /** Results before 0.9.0 have a timer's range only in its waits. */
    private static double slowEndSeconds(RunResult result, ParameterWait wait) {
        boolean older =
                result.workloads().stream().allMatch(each -> each.intervals().isEmpty());
        return StateRank.orZero(RecoverySteps.of(result)
                .timer(wait.setting())
                .map(each -> each.high())
                .orElse(older ? wait.longest() : null));
    }

    static Optional<String> measuredLimit(RunResult result, FaultResult fault) {
        return fault.rto().stream()
                .filter(each -> each.range() != null && each.range().margin() != null)
                .map(each -> "The RTO" + of(result, fault) + limit(each.range().margin()) + ".")
                .findFirst();
    }

    private static String limit(WaitMargin margin) {
        if (margin.limit() == 0) {
            return " has no margin: with the assumed values, some seeds already miss the objective";
        }
        List<String> values = new ArrayList<>();
        margin.settings().forEach((id, value) -> values.add(id + " = " + value));
        return (margin.reversed()
                        ? " passes while " + margin.step() + " takes at most "
                        : " still passes if " + margin.step() + " takes ")
                + Figures.duration(margin.limit()) + " (" + String.join(", ", values) + ")";
    }

    private static String of(RunResult result, FaultResult fault) {
        return result.faults().stream().filter(each -> each.objective() != null).count() > 1
                ? " of the " + PeriodTitle.described(fault)
                : "";
    }
}
