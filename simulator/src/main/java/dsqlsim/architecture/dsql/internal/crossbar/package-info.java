/**
 * Crossbars merge the journals of all shards into one stream, in the order of commit timestamps. Each crossbar feeds the storage replicas
 * and adjudicators of its zone. Start at {@code Crossbar.merge}.
 *
 * <ul>
 *   <li>{@code JournalFeed} holds the entries of one journal until a quorum has reported them.
 *   <li>{@code JournalFeeds} has one feed for each shard, and adds the feeds of new shards.
 * </ul>
 *
 * <h2>Messages</h2>
 *
 * <ul>
 *   <li>Journal replicas: receives {@code Report} and {@code PromiseReport}. For missing entries, sends {@code Fetch} and receives
 *       {@code Fetched}.
 *   <li>Storage and adjudicators: sends {@code Release}. Answers {@code Resync} with {@code Replay}.
 *   <li>Query processors: sends {@code LeaderNews}.
 * </ul>
 *
 * <p>This package declares {@code StreamMessages}.
 */
package dsqlsim.architecture.dsql.internal.crossbar;
