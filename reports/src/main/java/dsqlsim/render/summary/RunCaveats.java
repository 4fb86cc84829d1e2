package dsqlsim.render.summary;

import dsqlsim.diagnosis.FaultCategory;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.ServiceScope;
import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.FaultEvidence;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult;
import dsqlsim.report.OpenQuestions;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The sentences of a headline that say what one run of this length cannot show. Each begins with a space. */
final class RunCaveats {
    private static final List<ExpectationDoubt> ENDED_IN_OUTAGE =
            List.of(ExpectationDoubt.TOO_SHORT, ExpectationDoubt.NO_RECOVERY);
    private static final List<ExpectationDoubt> ENDED_IN_TROUBLE =
            List.of(ExpectationDoubt.OPEN_REQUESTS, ExpectationDoubt.OPEN_WAITS, ExpectationDoubt.RECURRING);

    /** The kinds of fault whose work neither {@code for} nor {@code count} ends. */
    private static final List<String> FINITE = List.of("rolling-restart", "schema-change", "bad-write", "drop-table");

    private RunCaveats() {}

    static String of(RunResult result, boolean hasOtherRuns) {
        return doubt(result)
                + threat(result)
                + race(result, hasOtherRuns)
                + (ServiceScope.crossesRegions(result)
                        ? " The result assumes that clients can still cross between the regions."
                        : "");
    }

    /** Returns the doubts that the headline names: each that keeps a limit from passing, unless the run fails anyway. */
    static List<RunDoubt> namedDoubts(RunResult result) {
        return VerdictRules.verdict(result) != Verdict.UNKNOWN
                ? List.of()
                : result.doubts().stream().filter(RunDoubt::blocksPass).toList();
    }

    private static String doubt(RunResult result) {
        List<String> texts = namedDoubts(result).stream().map(RunDoubt::text).toList();
        return texts.isEmpty() ? "" : " This is no PASS: " + String.join(" Also, ", texts);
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

    /** Returns the remedy for a verdict that is unknown because a fault ended too early or too late, or the run ended during an outage; else empty. */
    static String remedy(RunResult result) {
        for (FaultResult fault : result.faults()) {
            FaultEvidence evidence = fault.findings().evidence();
            if (hasUnknownRto(fault) && evidence != null && evidence.has(EvidenceGap.WAITED_FOR_REPAIR)) {
                return " The run does not show whether service returns by itself. For a verdict, let the fault "
                        + fault.id() + " outlast the limit with 'for'.";
            }
        }
        List<ExpectationDoubt> reasons = whyUnknown(result);
        boolean down = reasons.stream().anyMatch(ENDED_IN_OUTAGE::contains);
        boolean troubled = reasons.stream().anyMatch(ENDED_IN_TROUBLE::contains);
        if (!(down || troubled)
                || result.run().measured() != null
                || !threat(result).isEmpty()) {
            return "";
        }
        down |= result.faults().stream()
                .map(FaultResult::findings)
                .anyMatch(each ->
                        each.questions().doubt() == OpenQuestions.RtoDoubt.TOO_SHORT || each.plannedEnd() != null);
        for (FaultResult fault : result.faults()) {
            boolean endless = !FaultCategory.isMaintenance(fault)
                    && !FaultWords.isOperation(fault)
                    && !FINITE.contains(fault.kind())
                    && fault.noEffect() == null;
            boolean recurs = recursAtEnd(result, fault);
            // An earlier end of a single fault would cut its open outage short, and so change the question.
            if (endless && (recurs || (fault.healed() == null && !down))) {
                return " For a verdict, end the fault " + fault.id() + " with "
                        + (recurs && !fault.kind().equals("random") ? "'count'" : "'for'")
                        + ", and leave time to recover in 'duration'.";
            }
        }
        return down ? " For a verdict, raise 'duration'." : "";
    }

    /** Returns the recorded reasons for unknown verdicts, of the first run and of the first unknown one. */
    private static List<ExpectationDoubt> whyUnknown(RunResult result) {
        List<ExpectationDoubt> reasons = new ArrayList<>();
        result.expectations().stream()
                .filter(each -> each.verdict() == Verdict.UNKNOWN)
                .forEach(each -> reasons.add(each.doubt()));
        result.faults().stream()
                .filter(RunCaveats::hasUnknownRto)
                .forEach(each -> reasons.add(each.findings().questions().expectationDoubt()));
        if (result.replications().summary() != null) {
            reasons.add(result.replications().summary().doubt());
        }
        reasons.removeIf(Objects::isNull);
        return reasons;
    }

    private static boolean hasUnknownRto(FaultResult fault) {
        return VerdictRules.worst(List.of(fault), VerdictRules::rtoVerdict) == Verdict.UNKNOWN;
    }

    /** Returns true for a repeating fault whose RTO is unknown, or whose next occurrence could be due after the run. */
    private static boolean recursAtEnd(RunResult result, FaultResult fault) {
        List<FaultResult.FaultWindow> windows = fault.windows();
        double gap = 0;
        for (int i = 1; i < windows.size(); i++) {
            gap = Math.max(gap, windows.get(i).at() - windows.get(i - 1).at());
        }
        return gap > 0
                && (hasUnknownRto(fault)
                        || windows.get(windows.size() - 1).at() + gap
                                >= result.run().simulated());
    }

    private static String race(RunResult result, boolean hasOtherRuns) {
        return result.events().stream()
                .filter(each -> each.type().equals(EventTypes.EVICTION_RACE))
                .findFirst()
                .map(each -> " The peers raced to evict each other, and " + each.subject() + " was evicted"
                        + FigureOverRuns.firstRun(result) + "."
                        + (hasOtherRuns || !namedDoubts(result).isEmpty()
                                ? ""
                                : " Chance decides that: to test both outcomes, add --repeat 20."))
                .orElse("");
    }
}
