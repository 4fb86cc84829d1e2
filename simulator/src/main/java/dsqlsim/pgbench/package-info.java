/**
 * Translates a PostgreSQL schema and pgbench scripts into a scenario. {@link dsqlsim.pgbench.PgbenchImport} is the entry point.
 *
 * <ol>
 *   <li>{@code SourceSplitter} cuts the files into items, each of which gets a fate.
 *   <li>{@code SchemaReader} applies the DDL to a {@code SqlSchema}. That catalog knows nothing of the workload.
 *   <li>{@code ScriptTranslator} follows a script's meta-commands and transactions.
 *   <li>{@code StatementTranslator} finds the rows of one statement, as expressions of variables. It needs a {@code ScriptSession} and the
 *       {@code ScriptVariables}, but no script. {@code WorkloadTables} records the tables and keys that all statements use.
 *   <li>{@code TableLayout} derives the key range of each table, with {@code KeyNumbers} for text keys.
 *   <li>{@code ImportedWorkload} builds the tables and transactions, and {@code ImportedScenario} puts them into a scenario.
 * </ol>
 */
package dsqlsim.pgbench;
