/**
 * Randomized testing of the protocol, and the search for failures that miss a user's objectives. {@code Exploration} runs a
 * {@code Request} of either kind. In class names, "dice" means a generator, and "twin" a control run.
 *
 * <ol>
 *   <li><b>Generate.</b> {@code ScenarioGenerator} (DSQL) and {@code OtherArchitectureGenerator} (other architectures) write a {@code Draft}, with one
 *       generator for each feature. {@code Budget} limits the faults, and {@code Bias} places rare events close together.
 *       {@code FailureGenerator} instead adds failures to a user's system.
 *   <li><b>Check.</b> {@code CheckedRun} is one run with its {@code Violation}s. {@code LivenessWatch} and {@code HangDetector} look
 *       for stalls, which {@code ExtendedControlRun}, {@code PartialServiceCheck} and {@code PromptClients} confirm. {@code ObjectiveSearch}
 *       judges objectives.
 *   <li><b>Shrink.</b> {@code Shrinker} applies {@code Reductions} while the violation remains. {@code ViolationFile} writes the
 *       result.
 *   <li><b>Report.</b> {@code Totals} and {@code Coverage} sum the runs, {@code StateFile} stores them for a resume, and
 *       {@code ExploreReport} prints them. {@code KillTable} lists the check that detects each planted bug.
 * </ol>
 */
package dsqlsim.explore;
