/**
 * Compares two runs. Start at {@code RunDiff}. {@code Regressions} judges a run against its baseline, and {@code PairedSeeds} makes the
 * further runs that two different scenarios need.
 */
package dsqlsim.diff;
