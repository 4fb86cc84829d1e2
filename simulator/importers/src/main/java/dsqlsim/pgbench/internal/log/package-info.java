/**
 * Derives a workload from the statements of a log. Start at {@code LogTraffic}. The log streams through the first three steps, and the
 * others use only samples.
 *
 * <ol>
 *   <li>{@code LogTraffic} passes each entry to its {@code LoggedSession}.
 *   <li>{@code LoggedSql} and {@code StatementPattern} separate the values from a statement. {@code StatementTemplates} translates each
 *       distinct text once, with the {@code StatementTranslator}. Only the codes of key values are kept after this step.
 *   <li>{@code AttemptShapes} counts and samples the attempts. {@code LoggedLoad}, {@code LoggedIsolation} and {@code LogGaps} watch them.
 *   <li>{@code ObservedType} assigns unfinished attempts. {@code TypeStatement} and {@code KeyVariables} find the rows and shared keys.
 *   <li>{@code LoggedTables} and {@code KeyRanks} replace key values by ranks, and {@code TypeSteps} writes the steps.
 *   <li>In the parent package, {@code RefusedSql} checks each statement against DSQL's rules, and {@code CommitReplay} applies DSQL's
 *       commit rule to the {@code LoggedClaims} of each attempt. {@code CollisionFit} fits the keys to that result, and
 *       {@code MigrationFindings} reports it.
 * </ol>
 */
package dsqlsim.pgbench.internal.log;
