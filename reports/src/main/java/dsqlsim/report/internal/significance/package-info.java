/**
 * Tests whether two results differ. Start at {@code Significance}. The other tests are {@code BatchMeans}, {@code OutageDrift},
 * {@code PoolBacklog} and {@code SteadyChanges}.
 */
package dsqlsim.report.internal.significance;
