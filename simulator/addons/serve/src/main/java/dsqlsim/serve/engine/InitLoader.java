package dsqlsim.serve.engine;

import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.sql.ScriptReader;
import dsqlsim.sql.ScriptReader.ScriptPiece;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Loads the initial scripts, each in a session of its own, and compares the result with DSQL's rules. */
public final class InitLoader {
    private static final String FILLED_TABLES = "select oid, dsqlsim.qualified(oid) from pg_class"
            + " where oid in (select dsqlsim.client_tables()) and pg_relation_size(oid) > 0"
            + " and has_table_privilege(oid, 'select') and has_schema_privilege(relnamespace, 'usage') order by 2";
    private static final String SIZE = "dsqlsim_size";

    /** The number of a table's longest rows whose sizes are checked. Each costs several queries. */
    private static final int MEASURED_ROWS_MAX = 20;

    private static final String ANALYZE =
            "do $$ declare t regclass; begin for t in select oid from pg_class where oid >= 16384"
                    + " and relkind = 'r' and pg_relation_size(oid) > 0 and pg_has_role(relowner, 'usage')"
                    + " loop execute 'analyze ' || t; end loop; end $$";

    private final SqlBackend.BackendSource database;
    private final SqlRules rules;
    private final BooleanSupplier stopping;
    private final InitFindings findings = new InitFindings();

    /** Loading ends early once {@code stopping} is true. */
    public InitLoader(SqlBackend.BackendSource database, SqlRules rules, BooleanSupplier stopping) {
        this.database = database;
        this.rules = rules;
        this.stopping = stopping;
    }

    /**
     * Runs scripts in order. The first error throws an {@link IllegalArgumentException} that names the file and line.
     *
     * @param scripts the texts by the names of their files
     * @param warnings receives one line for each group of findings, also before an error
     */
    public void load(Map<?, String> scripts, Consumer<String> warnings) {
        if (scripts.isEmpty()) {
            return;
        }
        try (SqlBackend inspector = database.open(Map.of())) {
            CatalogWatch catalog = new CatalogWatch(inspector, rules, findings);
            String file = "";
            for (Map.Entry<?, String> script : scripts.entrySet()) {
                file = script.getKey().toString();
                run(file, script.getValue(), catalog);
                if (stopping.getAsBoolean()) {
                    return;
                }
                catalog.checkEndOfFile(inspector, file);
            }
            checkSizes(inspector, scripts.size() == 1 ? file : "--init");
            inspector.script(ANALYZE);
        } finally {
            findings.lines().forEach(warnings);
        }
    }

    private void run(String file, String text, CatalogWatch catalog) {
        String location = file;
        try (SqlBackend backend = database.open(Map.of())) {
            ScriptRunner runner = new ScriptRunner(backend, rules, findings, catalog, file, text);
            ScriptReader reader = new ScriptReader(text);
            for (ScriptPiece piece = reader.next(); piece != null && !stopping.getAsBoolean(); piece = reader.next()) {
                location = file + ":" + piece.line();
                runner.run(piece.asSent(), location);
            }
            location = file;
            runner.finish();
        } catch (SqlError e) {
            throw new IllegalArgumentException(location + ": " + e.getMessage() + " (SQLSTATE " + e.state() + ")", e);
        }
    }

    /** Counts each table in which a long row breaks a limit on sizes. */
    private void checkSizes(SqlBackend backend, String location) {
        for (List<String> table : backend.query(FILLED_TABLES)) {
            String rows = "select t.ctid from only " + table.get(1) + " t, octet_length(concat(t.*)) as " + SIZE
                    + " where " + SIZE + " >= " + StorageLayout.MEASURED_CHARACTERS_MIN
                    + " order by " + SIZE + " desc, 1 limit " + MEASURED_ROWS_MAX;
            backend.query(rows).stream()
                    .flatMap(row -> brokenByRow(backend, table.get(0), table.get(1), row.get(0)).stream())
                    .filter(rules::isEnforced)
                    .findFirst()
                    .ifPresent(rule -> findings.refused(
                            location, rule, rule.message() + ", in a row of " + table.get(1), "table", 1));
        }
    }

    private List<SqlRule> brokenByRow(SqlBackend backend, String oid, String table, String place) {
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
}
