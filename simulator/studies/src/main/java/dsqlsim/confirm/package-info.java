/**
 * Confirms the pass of a run with further seeds. Start at {@code ConfirmedRun}.
 *
 * <p>The runs that a user states must all pass. {@code CertainLimits}, in {@code run.conclude}, lists the passes that need no other seed.
 * For any other limit on harm, {@code SeedTest} adds runs within a budget, and {@code LimitTest} judges them as a share.
 * {@code FurtherForm} lists the copies that make those runs cheap.
 */
package dsqlsim.confirm;
