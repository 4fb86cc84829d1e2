package dsqlsim.serve.engine;

import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.serve.sql.SqlStatement;
import java.util.Map;
import java.util.function.Consumer;

/** Loads the initial schema and data before the simulation starts. DSQL's limits on transactions do not apply. */
public final class InitScript {
    private InitScript() {}

    /**
     * Runs a script. The first error throws an {@link IllegalArgumentException} that names the file and line.
     *
     * @param warnings receives each statement that runs although DSQL would refuse it
     */
    public static void run(
            SqlBackend.BackendSource database, String file, String text, SqlRules rules, Consumer<String> warnings) {
        try (SqlBackend backend = database.open(Map.of())) {
            for (SqlStatement statement : SqlStatement.split(text)) {
                SqlRule rule = rules.refusing(statement);
                try {
                    run(backend, statement, rule);
                } catch (SqlError e) {
                    throw new IllegalArgumentException(
                            file + ":" + statement.line() + ": " + e.getMessage() + " (SQLSTATE " + e.state() + ")", e);
                }
                if (rule != null) {
                    warnings.accept(
                            file + ":" + statement.line() + ": DSQL would refuse this statement: " + rule.message());
                }
            }
            // An unfinished transaction is committed. Only the client's tables are analyzed.
            backend.script(
                    "commit; do $$ declare t regclass; begin for t in select oid from pg_class where oid >= 16384"
                            + " and relkind = 'r' and pg_relation_size(oid) > 0 and pg_has_role(relowner, 'usage')"
                            + " loop execute 'analyze ' || t; end loop; end $$");
        }
    }

    private static void run(SqlBackend backend, SqlStatement statement, SqlRule rule) {
        if (rule != null && rule.fixed()) {
            throw rule.refusal();
        }
        if (statement.kind() == SqlKind.COPY_IN) {
            throw new SqlError("0A000", "COPY FROM STDIN needs a client; use INSERT here, or load the data with psql");
        }
        if (statement.kind() == SqlKind.CONTROL) {
            throw new SqlError("0A000", "the functions in the schema dsqlsim need a running cluster");
        }
        backend.script(statement.executable());
    }
}
