/**
 * Randomized testing of the protocol, and the search for failures that miss a user's objectives. {@code Exploration} runs a {@code Request}
 * of either kind.
 *
 * <ol>
 *   <li>{@link dsqlsim.explore.generator generator} writes random scenarios, within a {@code Budget} of faults.
 *   <li>{@link dsqlsim.explore.check check} runs a scenario, and finds its violations.
 *   <li>{@link dsqlsim.explore.shrink shrink} reduces a scenario while its violation remains.
 * </ol>
 *
 * <p>For a user's system, {@code FailureGenerator} adds the failures, and {@code ObjectiveSearch} judges the objectives.
 * {@code TryScreen} saves the exact run of a clear pass, and {@code MissFiles} keeps each finding on disk while it shrinks.
 * {@code KeptCounterexamples} finds the user's counterexamples.
 * {@code KeptFailure} runs one against today's system.
 *
 * <p>{@code Totals} sums the runs, {@code StateFile} stores them for a resume, and {@code ExploreReport} prints them. {@code ViolationFile}
 * writes a shrunk scenario. {@code KillTable} lists the check that detects each planted bug.
 */
package dsqlsim.explore;
