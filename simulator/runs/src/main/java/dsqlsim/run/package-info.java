/**
 * Runs one scenario on one architecture. This is the only package that knows all components.
 *
 * <ol>
 *   <li><b>Build.</b> {@code ExperimentSteps} creates the world, the deployment and the clients of an {@code Experiment}.
 *       {@code FaultTimeline} schedules the faults, and {@code SurroundingServices} adds DNS, monitors and operators.
 *   <li><b>Observe.</b> {@code Listeners} attaches the recorder, the checks and the {@code Fingerprint}. {@code Blockers} tells the
 *       recorder what keeps the database from committing. {@code ScenarioControls} makes the control runs that attribute an outage.
 *   <li><b>Collect.</b> {@code ResultOfRun} builds the {@code Trial}, with the cost from {@code Bill}. {@code Repetition} merges
 *       replications, which {@code Parallel} runs on threads.
 *   <li><b>Other ways to run.</b> {@code ShortRun} skips time in which no verdict can change, as {@code SettleDetector} decides.
 *       {@code Estimator} makes the runs of an estimate.
 *       {@code SteppedRun} stops at an event, {@code LiveRun} follows a caller's clock, and {@code Verification} compares two executions.
 *   <li><b>Uncertainty.</b> {@code internal.Variation} changes model parameters, and {@code internal.RangeStudy} turns such runs into the
 *       range of an RTO.
 * </ol>
 */
package dsqlsim.run;
