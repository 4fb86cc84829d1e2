/**
 * Annual downtime and data loss. {@link dsqlsim.risk.RiskStudy} is the entry point.
 *
 * <ol>
 *   <li>{@code Episodes} computes how often each single failure and each overlap occurs. An {@code EpisodeKind} is one stratum of them.
 *   <li>{@code DesignRisk} allots runs to the strata. {@code SimulatedSystem} makes each run with the engine in
 *       {@code dsqlsim.evidence}, and returns an {@code EpisodeOutcome}. {@code Observed} completes interrupted recoveries.
 *       {@code DesignRisk} makes no run twice, and has the cause of a lasting outage tested.
 *   <li>{@code StratifiedSums} turns the outcomes into annual figures with bounds. {@code RiskFindings} judges the objectives,
 *       and adds the further runs that this takes to the strata.
 *   <li>{@code EpisodeCases} hands the runs to a {@code CaseStore}, which keeps them in a {@code RiskFolder} or sends them to workers.
 * </ol>
 */
package dsqlsim.risk;
