package dsqlsim.measure;

import dsqlsim.report.WorkloadResult.ErrorCount;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.SqlStates;
import java.util.ArrayList;
import java.util.List;

/** The errors of a workload by cause, with the codes that a client would receive. */
final class ErrorCounts {
    private ErrorCounts() {}

    /** The causes that occurred. {@code dsql} selects Aurora DSQL's codes instead of PostgreSQL's. */
    static List<ErrorCount> of(Tally tally, boolean dsql) {
        List<ErrorCount> all = new ArrayList<>();
        long withoutAttempt = tally.gaveUp;
        for (Outcome outcome : Outcome.values()) {
            long transactions = tally.gaveUpAfter(outcome);
            if (outcome != Outcome.COMMITTED && tally.count(outcome) + transactions > 0) {
                String code = dsql ? SqlStates.dsqlCode(outcome) : null;
                all.add(new ErrorCount(
                        outcome.label(), SqlStates.of(outcome, dsql), code, tally.count(outcome), transactions));
                withoutAttempt -= transactions;
            }
        }
        if (withoutAttempt > 0) {
            all.add(new ErrorCount("no-attempt", null, null, 0, withoutAttempt));
        }
        return all;
    }
}
