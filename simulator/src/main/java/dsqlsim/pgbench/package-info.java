/**
 * Translates a PostgreSQL schema and pgbench scripts or a statement log into a scenario. {@link dsqlsim.pgbench.PgbenchImport} is the
 * entry point for scripts. Despite its name, this package holds every import of SQL. {@code dsqlsim.infrastructure} imports Terraform
 * and CloudFormation.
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
 *
 * <p>{@link dsqlsim.pgbench.LogImport} is the entry point for logs. It streams a log through the first three steps below, and derives
 * the scenario from the samples.
 *
 * <ol>
 *   <li>{@code internal.LogReader} turns each format into entries. {@code LogTraffic} passes them to one {@code LoggedSession} each.
 *   <li>{@code LoggedSql} and {@code StatementPattern} separate the values from a statement. {@code StatementTemplates} translates each
 *       distinct text once, with the {@code StatementTranslator} and {@code JoinConditions}. Only the codes of key values are kept after this step.
 *   <li>{@code AttemptShapes} counts and samples the attempts. {@code LoggedLoad}, {@code LoggedIsolation} and {@code LogGaps} watch them.
 *   <li>{@code ObservedType} assigns unfinished attempts. {@code TypeStatement} and {@code KeyVariables} find the rows and shared keys.
 *   <li>{@code LoggedTables} and {@code KeyRanks} replace key values by ranks, and {@code TypeSteps} writes the steps.
 *   <li>{@code internal.RefusedSql} checks each statement against DSQL's rules, and {@code internal.CommitReplay} applies its commit rule
 *       to the {@code LoggedClaims} of each attempt. {@code CollisionFit} fits the keys to that result, and {@code MigrationFindings} reports it.
 * </ol>
 */
package dsqlsim.pgbench;
