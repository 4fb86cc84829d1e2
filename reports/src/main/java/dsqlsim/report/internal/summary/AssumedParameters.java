package dsqlsim.report.internal.summary;

import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Figures;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.ParameterWait;
import dsqlsim.report.RunResult;
import dsqlsim.report.WaitMargin;
import dsqlsim.report.internal.AssumedWaits;
import dsqlsim.report.internal.OutageCause;
import dsqlsim.report.internal.RecoverySteps;
import dsqlsim.report.internal.TimelineLine;
import dsqlsim.report.internal.facts.FaultWords;
import dsqlsim.report.internal.facts.PeriodTitle;
import dsqlsim.report.internal.facts.RunAsWritten;
import dsqlsim.report.internal.facts.WorstOutage;
import dsqlsim.report.internal.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Names the unpublished parameters that a run waited for, with their plausible ranges. */
public final class AssumedParameters {
    /** A wait with a smaller share of the figure is not mentioned. */
    private static final double MINOR_SHARE = 0.05;

    /** Beside the longest wait, another one is mentioned from this share on. */
    private static final double FURTHER_SHARE = 0.15;

    private AssumedParameters() {}

    /** Returns the summary's statement on the assumed timers of its headline and its timeline; none if the run waited for none. */
    static List<String> lines(RunResult result, List<TimelineLine> timeline) {
        Set<String> settings = new LinkedHashSet<>();
        mentioned(ofHeadline(result)).forEach(each -> settings.add(each.setting()));
        timeline.forEach(each -> settings.addAll(each.timers()));
        settings.removeIf(each -> !AssumedWaits.isAssumed(result, each));
        List<String> sentences = new ArrayList<>();
        if (!settings.isEmpty()) {
            sentences.add("Not published: "
                    + Words.listed(
                            settings.stream().map(each -> ranged(result, each)).toList()) + ".");
        }
        List<FaultResult> faults = new ArrayList<>(result.faults());
        WorstOutage.explained(result).ifPresent(each -> faults.add(0, RunAsWritten.sameFault(result, each.fault())));
        if (faults.stream().noneMatch(WorstOutage::missesRto)) {
            faults.stream()
                    .filter(AssumedWaits::passesRto)
                    .map(each -> measuredLimit(result, each)
                            .or(() -> beyondObjective(result, each))
                            .orElse(""))
                    .filter(each -> !each.isEmpty())
                    .findFirst()
                    .ifPresent(sentences::add);
        }
        return sentences.isEmpty() ? List.of() : List.of(String.join(" ", sentences));
    }

    /** Returns the sentence on the range of the outage that the summary explains; empty without {@code --ranges}. */
    static Optional<String> range(RunResult result) {
        return WorstOutage.explained(result)
                .flatMap(worst -> FaultWords.range(result, RunAsWritten.sameFault(result, worst.fault())))
                // The full report also lists every parameter that the range varies.
                .map(range -> Words.split(range).get(0));
    }

    /** Returns a parameter with its value, its plausible range, and the timer that is coupled with it. */
    private static String ranged(RunResult result, String setting) {
        return value(result, setting)
                + RecoverySteps.of(result)
                        .timer(setting)
                        .filter(each -> each.plausible() != null)
                        .map(each -> " (plausible: " + each.plausible()
                                + (each.coupled() == null ? "" : "; coupled with " + each.coupled()) + ")")
                        .or(() -> ofHeadline(result).waits().stream()
                                .filter(each -> each.setting().equals(setting)
                                        && (isPlacement(each) || each.plausible() != null))
                                .map(each -> " (" + (isPlacement(each) ? each.step() : "plausible: " + each.plausible())
                                        + ")")
                                .findFirst())
                        .orElse("");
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

    /** Returns true if the summary's assumptions name the setting that an outage waited for. */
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

    private static String value(RunResult result, String setting) {
        return setting + " = "
                + result.assumptions().stream()
                        .filter(each -> each.id().equals(setting))
                        .findFirst()
                        .orElseThrow()
                        .value();
    }

    /** Returns the sentences on a PASS that waited for a timer whose plausible range exceeds the objective. */
    private static Optional<String> beyondObjective(RunResult result, FaultResult fault) {
        AssumedWaits figure = WorstOutage.of(result, List.of(fault))
                .filter(each -> each.seconds() > 0)
                .map(each -> AssumedWaits.of(result, each.time()))
                .orElseGet(() -> AssumedWaits.of(result, fault));
        double objective = fault.objective().rto();
        // A pause within the latency margin is no outage, however small the objective is.
        double limit =
                Math.max(objective, Objects.requireNonNullElse(fault.objective().within(), 0.0));
        return figure.waits().stream()
                .filter(each -> slowEndSeconds(result, each) > limit)
                .findFirst()
                .map(timer ->
                        "The plausible range of " + timer.setting() + " exceeds the RTO objective" + of(result, fault)
                                + " (" + Figures.duration(objective) + ")."
                                + (fault.rto().stream().allMatch(each -> each.range() == null)
                                        ? " To measure its effect, use --ranges."
                                        : ""));
    }

    /** Results before 0.9.0 have a timer's range only in its waits. */
    private static double slowEndSeconds(RunResult result, ParameterWait wait) {
        boolean older =
                result.workloads().stream().allMatch(each -> each.intervals().isEmpty());
        return StateReport.orZero(RecoverySteps.of(result)
                .timer(wait.setting())
                .map(each -> each.high())
                .orElse(older ? wait.longest() : null));
    }

    private static Optional<String> measuredLimit(RunResult result, FaultResult fault) {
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
