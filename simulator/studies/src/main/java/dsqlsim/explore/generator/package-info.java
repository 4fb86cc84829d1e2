/**
 * Generates random scenarios. Start at {@code ScenarioGenerator} for DSQL, or {@code OtherArchitectureGenerator}.
 *
 * <ul>
 *   <li>Both write a {@code Draft}, with one generator for each feature, such as {@code WorkloadGenerator} and {@code FaultGenerator}.
 *   <li>All random values come from a {@code KeyedRandom}, so one decision does not change the others.
 *   <li>A {@code Bias} places rare events close together, with a {@code Combination} or a {@code FaultSequence}.
 *   <li>A {@code RepeatedRecovery} runs one mechanism again after it has completed.
 * </ul>
 */
package dsqlsim.explore.generator;
