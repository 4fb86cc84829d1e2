/**
 * Translates a PostgreSQL schema and pgbench scripts into a scenario. {@link dsqlsim.pgbench.PgbenchImport} is the entry point.
 *
 * <p>{@code SourceSplitter} cuts the files into items. {@code SchemaReader} collects keys and foreign keys. {@code ScriptTranslator} turns
 * each script into transactions, with {@code StatementTranslator} for its SQL. {@code TableLayout} then derives the key range of each table
 * from all scripts, and {@code ScenarioWriter} writes the YAML.
 */
package dsqlsim.pgbench;
