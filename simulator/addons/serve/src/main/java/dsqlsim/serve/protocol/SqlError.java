package dsqlsim.serve.protocol;

/** An error for the client. It ends the statement, or the connection if it is fatal. */
public final class SqlError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient PgMessage response;

    public SqlError(String state, String text) {
        this(PgMessage.report("ERROR", state, text));
    }

    /** Wraps an ErrorResponse. */
    public SqlError(PgMessage response) {
        super(response.field('M'), null, false, false);
        this.response = response;
    }

    public static SqlError fatal(String state, String text) {
        return new SqlError(PgMessage.report("FATAL", state, text));
    }

    public SqlError withHint(String hint) {
        return new SqlError(response.withField('H', hint));
    }

    public PgMessage response() {
        return response;
    }

    /** The SQLSTATE. */
    public String state() {
        return response.field('C');
    }

    public boolean isFatal() {
        String severity = response.field('V');
        return severity.equals("FATAL") || severity.equals("PANIC");
    }
}
