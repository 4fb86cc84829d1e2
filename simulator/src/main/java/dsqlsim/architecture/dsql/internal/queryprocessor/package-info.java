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
 * <h2>Messages</h2>
 *
 * <ul>
 *   <li>Clients: receives {@code Connect} and {@code Ask}. Sends {@code Connected} and {@code Reply}.
 *   <li>Storage: sends {@code Read}. Receives {@code ReadDone}, or {@code RowMoved} after a split.
 *   <li>Adjudicators: sends {@code Certify}. Receives {@code CommitVerdict}, which a journal replica can also forward, or
 *       {@code ShardMapNews} after a split.
 *   <li>Crossbars: receives {@code LeaderNews}.
 *   <li>Control plane: receives {@code ServeNews}, {@code DrainNews} and {@code MapNews}. Sends {@code MapLearned}, and a {@code Complaint}
 *       about a late answer.
 * </ul>
 *
 * <p>This package declares {@code SessionMessages}.
 */
package dsqlsim.architecture.dsql.internal.queryprocessor;
