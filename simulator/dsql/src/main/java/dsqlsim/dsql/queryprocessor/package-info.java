/**
 * Query processors run transactions. They read from storage at a snapshot, and buffer writes until COMMIT. Start at {@code Session}.
 *
 * <ul>
 *   <li>{@code SessionRouter} is a region's endpoint. It assigns each connection to a {@code QueryProcessor} host, within the
 *       {@code BurstAllowance}.
 *   <li>{@code Session} serves one connection. {@code SessionCatalog} is its cached catalog version.
 *   <li>{@code ReadRouting} chooses the storage replica for each read, and {@code ResendBudget} limits resent reads.
 *   <li>{@code Commit} resends a commit until it has a final outcome. {@code BulkCommits} and {@code BulkCosts} pace large transactions.
 * </ul>
 *
 * <h2>Receives</h2>
 *
 * <ul>
 *   <li>From clients: {@code Connect} and {@code Ask}.
 *   <li>From storage: {@code ReadDone}, or {@code RowMoved} after a split.
 *   <li>From adjudicators: {@code CommitVerdict}, or {@code ShardMapNews} after a split. A journal replica can also forward the verdict.
 *   <li>From crossbars: {@code LeaderNews}.
 *   <li>From the control plane: {@code ServeNews}, {@code DrainNews}, {@code MapNews} and {@code HealthProbe}.
 * </ul>
 *
 * <h2>Sends</h2>
 *
 * <ul>
 *   <li>To clients: {@code Connected} and {@code Reply}.
 *   <li>To storage: {@code Read}.
 *   <li>To adjudicators: {@code Certify}.
 *   <li>To the control plane: {@code MapLearned}, and a {@code Complaint} about a late answer or a paused host.
 *   <li>To the next node of its route: {@code HealthProbe}.
 * </ul>
 *
 * <p>This package declares {@code SessionMessages}.
 */
package dsqlsim.dsql.queryprocessor;
