package dsqlsim.report.internal.summary;

import dsqlsim.event.EventTypes;
import dsqlsim.report.Extent;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Figures;
import dsqlsim.report.OpenQuestions;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.RunInputs;
import dsqlsim.report.RunResult;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.internal.facts.FaultWords;
import dsqlsim.report.internal.facts.FigureOverRuns;
import dsqlsim.report.internal.facts.ServiceScope;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The sentences of a headline that say what one run of this length cannot show. Each begins with a space. */
public final class RunCaveats {
    private RunCaveats() {}

    public static String of(RunResult result) {
        return (unjudged(result).isEmpty() ? "" : " " + unjudged(result))
                + threat(result)
                + race(result)
                + (ServiceScope.crossesRegions(result)
                        ? " The result assumes that clients can still cross between the regions."
                        : "");
    }

    /** Returns a sentence for each figure that exceeds a general limit which its type's entry leaves out, without a leading space. */
    static String unjudged(RunResult result) {
        Set<String> sentences = new LinkedHashSet<>();
        RunInputs inputs = result.scenario().inputs();
        for (FaultResult fault : result.faults()) {
            if (inputs != null && !FaultWords.isResponse(fault)) {
                StatedObjective.covering(inputs.replaced(), fault.disruption(), fault.id())
                        .ifPresent(general -> {
                            FaultResult.ObjectiveResult own = fault.objective();
                            if (own == null || own.rto() == null) {
                                excess(result, fault, "rto", fault.downtime(), general.rto())
                                        .ifPresent(sentences::add);
                            }
                            if (own == null || own.rpo() == null) {
                                excess(result, fault, "rpo", fault.dataLoss(), general.rpo())
                                        .ifPresent(sentences::add);
                            }
                        });
            }
        }
        return String.join(" ", sentences);
    }

    private static Optional<String> excess(
            RunResult result, FaultResult fault, String key, Extent first, Double limit) {
        String metric = FigureOverRuns.during(result, fault, key);
        double worst = Math.max(first.seconds(), FigureOverRuns.highest(result, metric, 0.0));
        boolean open = !first.is(Extent.ExtentKind.MEASURED)
                || FigureOverRuns.find(result, metric)
                        .filter(each -> each.never() > 0)
                        .isPresent();
        if (limit == null || (worst <= limit && !open)) {
            return Optional.empty();
        }
        return Optional.of("The " + key.toUpperCase(Locale.ROOT) + (worst > limit ? " exceeds" : " may exceed")
                + " the general limit of " + Figures.duration(limit) + ", but was not judged: objectives."
                + fault.disruption() + " has no '" + key + "'.");
    }

    private static String threat(RunResult result) {
        List<PendingChange> all = new ArrayList<>();
        result.faults().forEach(each -> all.addAll(each.findings().questions().pending()));
        return OpenQuestions.NONE
                .awaiting(all)
                .threat()
                .map(each -> " Service can still stop after this run: " + each.clause()
                        + ". To test that, set 'duration: " + each.duration() + "s'.")
                .orElse("");
    }

    private static String race(RunResult result) {
        return result.events().stream()
                .filter(each -> each.type().equals(EventTypes.EVICTION_RACE))
                .findFirst()
                .map(each -> " The peers raced to evict each other, and " + each.subject() + " was evicted"
                        + FigureOverRuns.firstRun(result) + "."
                        + (FigureOverRuns.isRepeated(result)
                                ? ""
                                : " Chance decides that: to test both outcomes, add --repeat 20."))
                .orElse("");
    }
}
