/**
 * Compares architectures, and recommends one. Start at {@code DesignComparison}.
 *
 * <ol>
 *   <li>{@code DecisionFile} and {@code OwnWorkload} write the scenario of {@code decide}. {@code Port} moves a scenario to each architecture.
 *   <li>{@code DesignComparison} runs a comparison. {@code StruckScenario} fails each region in turn, and {@code RunPlanner} chooses the runs.
 *       {@code ComparisonSchedule} makes them in parallel, and {@code ComparisonProgress} reports each finished row.
 *       A {@code DesignRun} is one outcome of the engine in {@code dsqlsim.evidence}, reduced to its harm and its {@code StrikeDetail}.
 *       {@code ComparedRun} gives the run that a row shows.
 *   <li>{@code StrikeCase} adds runs until a verdict is settled, and {@code ComparedExpectations} judges the expectations on them.
 *       {@code Composition} builds the result, with {@code ComparisonTable} and {@code PromiseFindings}.
 * </ol>
 */
package dsqlsim.compare;
