/**
 * The engine behind {@code assess}, {@code compare}, {@code decide} and {@code risk}. It answers one question: what happens when a system
 * suffers a failure? Each command adds only its choice of failures and its statistics.
 * Start at {@code CaseRunner}. {@code dsqlsim.refit} prepares the scenario.
 *
 * <ol>
 *   <li>{@code CaseRunner} makes each run once. {@code CaseStore} finds a {@code FailureCase} in a folder, or sends it to a worker.
 *   <li>{@code FidelityLadder} takes a command's purpose, and chooses each {@code RunRequest} until it has a verdict.
 *       {@code dsqlsim.run.estimate.CopyDoubt} decides whether a smaller copy can be trusted.
 *   <li>{@code FailureRun} simulates one request until its {@code FailureOutcome} is known. The run's deadlines and
 *       {@code TypeEvidence} tell it when a passing run has not shown enough.
 *   <li>{@code ShareTest} decides whether the share of runs that meet the objective gives a verdict.
 *   <li>{@code CaseEvidence} combines the verdicts of several targets, and chooses the worst run by {@code FailureHarm.ORDER}.
 *   <li>{@code FolderPlan} decides whether a {@code RunFolder} holds a command's work.
 * </ol>
 *
 * <p>Only {@code CaseStore} and {@code RunFolder} use files or Jackson, which the browser build lacks.
 */
package dsqlsim.evidence;
