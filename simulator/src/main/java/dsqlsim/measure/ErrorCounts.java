package dsqlsim.measure;

import dsqlsim.report.WorkloadResult.ErrorCount;
import dsqlsim.txn.Outcome;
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
                String code = dsql ? dsqlCode(outcome) : null;
                all.add(new ErrorCount(
                        outcome.label(), sqlstate(outcome, dsql), code, tally.count(outcome), transactions));
                withoutAttempt -= transactions;
            }
        }
        if (withoutAttempt > 0) {
            all.add(new ErrorCount("no-attempt", null, null, 0, withoutAttempt));
        }
        return all;
    }

    /** Null for a client timeout, for which the database sends no error. */
    private static String sqlstate(Outcome outcome, boolean dsql) {
        return switch (outcome) {
            case ABORTED_OCC_DATA, ABORTED_OCC_CATALOG -> "40001";
            case ABORTED_DEADLOCK -> "40P01";
            case ABORTED_LIMIT, ABORTED_SNAPSHOT_TOO_OLD -> "54000";
            case FAILED_UNAVAILABLE -> dsql ? "XX000" : "57P03";
            case FAILED_CONNECTION -> "08006";
            case UNKNOWN -> "08007";
            default -> null;
        };
    }

    private static String dsqlCode(Outcome outcome) {
        return switch (outcome) {
            case ABORTED_OCC_DATA -> "OC000";
            case ABORTED_OCC_CATALOG -> "OC001";
            default -> null;
        };
    }
}
