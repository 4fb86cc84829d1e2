package dsqlsim.serve.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.serve.engine.internal.StorageLayout;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.AllowedSettings;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.serve.sql.SqlScript;
import dsqlsim.serve.sql.SqlStatement;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Loads the initial schema and data before the simulation starts. DSQL's limits on transactions do not apply. */
public final class InitScript {
    private static final String FILLED_TABLES = "select oid, dsqlsim.qualified(oid) from pg_class"
            + " where oid in (select dsqlsim.client_tables()) and pg_relation_size(oid) > 0"
            + " and has_table_privilege(oid, 'select') and has_schema_privilege(relnamespace, 'usage') order by 2";
    private static final String SIZE = "dsqlsim_size";

    /** The number of a table's longest rows whose sizes are checked. Each costs several queries. */
    private static final int MEASURED_ROWS_MAX = 20;

    private InitScript() {}

    /**
     * Runs a script. The first error throws an {@link IllegalArgumentException} that names the file and line.
     *
     * @param warnings receives each statement that runs although DSQL would refuse it
     */
    public static void run(
            SqlBackend.BackendSource database, String file, String text, SqlRules rules, Consumer<String> warnings) {
        try (SqlBackend backend = database.open(Map.of())) {
            List<String> before = census(backend, rules);
            SqlScript script = new SqlScript(text);
            for (SqlStatement statement : script.statements()) {
                List<SqlRule> broken = rules.brokenBy(statement);
                try {
                    run(backend, rules.adapt(statement), script.dataOf(statement), broken);
                } catch (SqlError e) {
                    throw new IllegalArgumentException(
                            file + ":" + statement.line() + ": " + e.getMessage() + " (SQLSTATE " + e.state() + ")", e);
                }
                broken.stream()
                        .filter(rules::isEnforced)
                        .limit(1)
                        .forEach(rule -> warnings.accept(file + ":" + statement.line()
                                + ": DSQL would refuse this statement: " + rule.messageFor(statement)));
            }
            for (SqlRule rule : rules.brokenBy(null, before, census(backend, rules))) {
                if (rule.fixed()) {
                    throw new IllegalArgumentException(file + ": " + rule.message());
                }
                if (rules.isEnforced(rule)) {
                    warnings.accept(file + ": DSQL would refuse this schema: " + rule.message());
                }
            }
            checkSizes(backend, rules, warning -> warnings.accept(file + ": " + warning));
            // An unfinished transaction is committed. Only the client's tables are analyzed.
            backend.script(
                    "commit; do $$ declare t regclass; begin for t in select oid from pg_class where oid >= 16384"
                            + " and relkind = 'r' and pg_relation_size(oid) > 0 and pg_has_role(relowner, 'usage')"
                            + " loop execute 'analyze ' || t; end loop; end $$");
        }
    }

    /** Warns once for each table in which a long row breaks a limit on sizes. */
    private static void checkSizes(SqlBackend backend, SqlRules rules, Consumer<String> warnings) {
        for (List<String> table : backend.query(FILLED_TABLES)) {
            String rows = "select t.ctid from only " + table.get(1) + " t, octet_length(concat(t.*)) as " + SIZE
                    + " where " + SIZE + " >= " + StorageLayout.MEASURED_CHARACTERS_MIN
                    + " order by " + SIZE + " desc, 1 limit " + MEASURED_ROWS_MAX;
            backend.query(rows).stream()
                    .flatMap(row -> brokenByRow(backend, rules, table.get(0), table.get(1), row.get(0)).stream())
                    .filter(rules::isEnforced)
                    .findFirst()
                    .ifPresent(rule ->
                            warnings.accept("DSQL would refuse a row of " + table.get(1) + ": " + rule.message()));
        }
    }

    private static List<SqlRule> brokenByRow(
            SqlBackend backend, SqlRules rules, String oid, String table, String place) {
        String image = backend.query("select concat(t.*) from only " + table + " t where t.ctid = $1", place)
                .get(0)
                .get(0);
        return new StorageLayout(backend, Long.parseLong(oid))
                .brokenBy(
                        image,
                        rules,
                        () -> backend.query(StorageLayout.KEY_BYTES, oid, image)
                                .get(0)
                                .get(0));
    }

    private static List<String> census(SqlBackend backend, SqlRules rules) {
        return backend.query(rules.census()).get(0);
    }

    private static void run(SqlBackend backend, SqlStatement statement, String data, List<SqlRule> broken) {
        for (SqlRule rule : broken) {
            if (rule.fixed()) {
                throw rule.refusal(statement);
            }
        }
        if (statement.word(0).equals("\\")) {
            throw new SqlError("42601", "commands of psql are not supported here");
        }
        if (statement.kind() == SqlKind.CONTROL) {
            throw new SqlError("0A000", "the functions in the schema dsqlsim need a running cluster");
        }
        if (statement.kind() == SqlKind.COPY_IN) {
            copy(backend, statement, data);
        } else if (!AllowedSettings.isIgnored(statement)
                && !statement.blockFreeCommand().equals("ALTER SYSTEM")) {
            AllowedSettings.requireForRole(statement);
            backend.script(statement.executable());
        }
    }

    private static void copy(SqlBackend backend, SqlStatement statement, String data) {
        if (data == null) {
            throw new SqlError("42601", "COPY FROM STDIN needs a semicolon, and its data in the lines after it");
        }
        List<PgMessage> messages = List.of(
                PgMessage.of('Q', statement.executable()),
                PgMessage.of('d', (Object) data.getBytes(UTF_8)),
                PgMessage.of('c'));
        for (PgMessage reply : backend.exchange(messages)) {
            if (reply.type() == 'E') {
                String row = reply.field('W').isEmpty() ? "" : ", in " + reply.field('W');
                throw new SqlError(reply.field('C'), reply.field('M') + row);
            }
        }
    }
}
