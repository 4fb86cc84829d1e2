package dsqlsim.txn;

/** The error codes that a client receives for each outcome. */
public final class SqlStates {
    /** The cause and the SQLSTATE of a write that was sent to a read-only instance. */
    public static final String READ_ONLY_CAUSE = "read-only";

    public static final String READ_ONLY = "25006";

    private SqlStates() {}

    /** Returns the SQLSTATE of Aurora DSQL or of PostgreSQL, or null for a commit or a client timeout. */
    public static String of(Outcome outcome, boolean dsql) {
        return switch (outcome) {
            case ABORTED_OCC_DATA, ABORTED_OCC_CATALOG -> "40001";
            case ABORTED_DEADLOCK -> "40P01";
            case ABORTED_LIMIT, ABORTED_SNAPSHOT_TOO_OLD -> "54000";
            case FAILED_UNAVAILABLE -> dsql ? "XX000" : "57P03";
            case FAILED_CONNECTION -> "08006";
            case FAILED_UNDEFINED_TABLE -> "42P01";
            case UNKNOWN -> "08007";
            default -> null;
        };
    }

    /** Returns the additional code in Aurora DSQL's error message, or null. */
    public static String dsqlCode(Outcome outcome) {
        return switch (outcome) {
            case ABORTED_OCC_DATA -> "OC000";
            case ABORTED_OCC_CATALOG -> "OC001";
            default -> null;
        };
    }

    /** Returns the cause with its codes for an attempt that has ended or is about to end with an outcome. */
    public static String describe(Attempt attempt, Outcome outcome, boolean dsql) {
        if (attempt.refusedBy != null) {
            return attempt.refusedBy.cause + ", SQLSTATE " + attempt.refusedBy.sqlState;
        }
        return attempt.isReadOnlyError(outcome) ? READ_ONLY_CAUSE + ", SQLSTATE " + READ_ONLY : describe(outcome, dsql);
    }

    /** Returns the cause with its codes, such as {@code occ-data, SQLSTATE 40001 (OC000)}. */
    public static String describe(Outcome outcome, boolean dsql) {
        String sqlstate = of(outcome, dsql);
        String code = dsql ? dsqlCode(outcome) : null;
        return outcome.label()
                + (sqlstate == null ? "" : ", SQLSTATE " + sqlstate)
                + (code == null ? "" : " (" + code + ")");
    }
}
