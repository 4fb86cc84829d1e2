package dsqlsim.serve.sql;

/** The classes of statements that a session treats differently. */
public enum SqlKind {
    BEGIN,
    COMMIT,
    ROLLBACK,
    SAVEPOINT,
    RELEASE,
    ROLLBACK_TO,
    /** SET CONSTRAINTS. */
    CONSTRAINTS,
    /** LISTEN, UNLISTEN or NOTIFY. */
    CHANNEL,
    /** A statement that is acknowledged but has no effect here, such as {@code AWS IAM GRANT}. */
    IGNORED,
    /** SET or RESET of a setting. */
    SET,
    /** A statement that touches no table rows, such as SHOW or the empty statement. */
    SESSION,
    /** A query that calls a function in the schema {@code dsqlsim}. */
    CONTROL,
    DDL,
    /** A statement that may read or write rows. */
    DML,
    COPY_IN;

    /** Returns true if the session answers it without executing it in PostgreSQL. */
    public boolean isLocal() {
        return compareTo(IGNORED) <= 0;
    }

    /** Returns true if it is allowed in a failed transaction. */
    public boolean endsFailure() {
        return this == COMMIT || this == ROLLBACK || this == ROLLBACK_TO;
    }
}
