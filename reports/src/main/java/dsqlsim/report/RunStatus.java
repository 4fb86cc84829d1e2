package dsqlsim.report;

import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.RunResult.RunVerdict;
import java.util.ArrayList;
import java.util.List;

/** The word that leads a report. It refines {@link RunVerdict}, which determines the exit status. */
public enum RunStatus {
    /** At least one expectation or objective was judged, and all of them are met. */
    PASS,
    /** An expectation or objective is missed, no objective covers an outage, or a safety check is violated. */
    FAIL,
    /** Nothing is missed, but the run gives no evidence for an expectation or objective. The verdict is {@code missed}. */
    UNKNOWN,
    /** The scenario has no expectation, and no objective applied. The verdict is {@code met}. */
    NOTHING_EXPECTED;

    /** The status of a run, or of all its replications. */
    public static RunStatus of(RunResult result) {
        List<Verdict> verdicts = new ArrayList<>();
        result.expectations().forEach(each -> verdicts.add(each.verdict()));
        for (FaultResult fault : result.faults()) {
            ObjectiveResult objective = fault.objective();
            if (objective != null && (objective.rto() != null || objective.rpo() != null)) {
                verdicts.add(objective.verdict());
            } else if (fault.unjudged() != null) {
                verdicts.add(Verdict.MISSED);
            }
        }
        OutageWithoutFault.failure(result).ifPresent(reason -> verdicts.add(Verdict.MISSED));
        if (result.verdict() == RunVerdict.MET) {
            return verdicts.isEmpty() ? NOTHING_EXPECTED : PASS;
        }
        boolean unknown = result.verdict() == RunVerdict.MISSED && Verdict.worst(verdicts.stream()) == Verdict.UNKNOWN;
        return unknown ? UNKNOWN : FAIL;
    }
}
