/**
 * The scenario language. {@code ScenarioReader} turns text into a complete {@code Scenario}, or throws {@code InvalidScenario}
 * with every error. {@code Library} finds bundled scenarios.
 *
 * <ol>
 *   <li><b>Parse.</b> {@code ScenarioParser} reads the top level. Each section has a parser, such as {@code TopologyParser},
 *       {@code WorkloadParser} or {@code FaultParser}. {@code OrderParser} reads an operator's action.
 *   <li><b>Derive defaults.</b> {@code ClientPreset} has those of client libraries. {@code InitialSize} chooses automatic sizes
 *       from the {@code WorkloadDemand}, and {@code DistantTimers} lengthens the timers of distant regions.
 *   <li><b>Validate.</b> {@code Rules} and {@code WorkloadRules} relate the sections to each other. {@code ScenarioLimits} bounds
 *       the work of a run, and {@code ServiceWarnings} names what the real service lacks.
 *   <li><b>Copy.</b> {@code ScenarioBuilder} makes a changed scenario.
 * </ol>
 */
package dsqlsim.scenario;
