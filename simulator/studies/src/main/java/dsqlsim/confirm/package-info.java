/**
 * Confirms the pass of a run with further seeds. Start at {@code ConfirmedRun}.
 *
 * <p>The runs that a user states must all pass. {@code ClearLimits}, in {@code run.conclude}, lists the passes that need no other seed.
 * For any other limit on harm, {@code SeedTest} adds runs within a budget, and {@code LimitTest} judges them as a share.
 */
package dsqlsim.confirm;
