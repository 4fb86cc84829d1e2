/**
 * Aurora DSQL's commit architecture, modelled message by message. Only {@link dsqlsim.architecture.dsql.Dsql} is public.
 *
 * <p>A commit travels from a session to the adjudicators, into a journal, through the crossbars and into storage. The components share
 * one package because messages call their receivers directly. Messages are immutable, and each {@code ...Messages} file lists them in
 * the order in which they are sent.
 *
 * <h2>Session: runs transactions</h2>
 *
 * <ul>
 *   <li>{@code SessionRouter} assigns a connection to a {@code QueryProcessor}, which hosts one {@code Session} per connection.
 *   <li>{@code Commit} sends a {@code CommitRequest} until it receives a final {@code CommitOutcome}.
 *   <li>Messages: {@code SessionMessages}, {@code CommitMessages}.
 * </ul>
 *
 * <h2>Adjudicator: decides commits for one shard</h2>
 *
 * <ul>
 *   <li>{@code Adjudicator} is the node, {@code Leadership} its state machine and {@code Election} its candidacy, which begins with a {@code PreVote}.
 *       {@code Succession} orders the regions that may replace a failed one.
 *   <li>{@code Leader} is one term. It uses {@code Followers} and {@code FollowerProgress} for replication, {@code Lease},
 *       {@code ClosedTimestamps} and {@code ClockLead} for closed timestamps, {@code Acknowledgements} for commit wait, and
 *       {@code TransferTarget} and {@code LeadershipTransfer} for leadership transfer.
 *   <li>{@code Certifier} decides each request. {@code ConflictCheck} compares its {@code RowClaims} with {@code CommittedClaims}, which
 *       are {@code ConflictTable}s, and finds the winner in {@code RecentClaims}. {@code ConflictRules} holds the invariants, and
 *       {@code GivenVerdicts} answers resent requests.
 *   <li>{@code Coordination}, {@code Reservations}, {@code Reservation} and {@code ReservationTime} commit across shards.
 *   <li>Messages: {@code CommitMessages}, {@code ElectionMessages}.
 * </ul>
 *
 * <h2>Shard splits: move half of a shard's rows to a new shard</h2>
 *
 * <ul>
 *   <li>{@code ShardMap} is one version of the assignment of rows to shards. {@code ShardOrigin} holds a shard's first rows.
 *       {@code Halving} chooses the rows that a split moves.
 *   <li>{@code ShardSplits} creates the new shard. {@code ChildSplit} is that shard's side of the split, and {@code ParentSplit} the
 *       parent's side.
 *   <li>{@code Ownership} keeps a leader to its own rows, and redirects query processors.
 *   <li>Messages: {@code SplitMessages}.
 * </ul>
 *
 * <h2>Journal: makes commits durable</h2>
 *
 * <ul>
 *   <li>{@code Journal} is one replica. It persists a {@code Log}, grants epochs and leases, and tracks disk losses in
 *       {@code LossCounts}. {@code JournalReports} informs the crossbars.
 *   <li>{@code Entry}, {@code EntryPage} and {@code EntryQueue} store entries compactly.
 *   <li>Messages: {@code JournalMessages}.
 * </ul>
 *
 * <h2>Crossbar: merges the journals into one stream</h2>
 *
 * <ul>
 *   <li>{@code Crossbar} merges one {@code JournalFeed} per shard by timestamp, for storage and adjudicators.
 *       {@code JournalFeeds} adds the feeds of new shards.
 *   <li>Messages: {@code StreamMessages}.
 * </ul>
 *
 * <h2>Storage: serves snapshot reads</h2>
 *
 * <ul>
 *   <li>{@code StorageReplica} applies the stream, and holds {@code ParkedReads} until it is complete up to their start.
 *   <li>{@code StorageReplacement} builds a dead replica again on a new host.
 *   <li>{@code PartitionHistory} and {@code StoredRows} hold versions. {@code Archive} is the snapshot for replacements.
 * </ul>
 *
 * <h2>Storage splits: add partitions and replicas during a run</h2>
 *
 * <ul>
 *   <li>{@code StorageCatalog} accepts each {@code StorageChange}, and holds the published {@code PartitionMap} of each region. A map
 *       gives each partition its {@code RowRange} and its replicas.
 *   <li>{@code StorageCoordinator}, a part of the control plane, has new replicas restored, publishes the map and narrows the old owners.
 *   <li>{@code OwnedRows} is a replica's view of the map, and redirects reads of moved rows. {@code ReadRouting} is a query processor's
 *       view, and chooses the replica for each read. {@code ResendBudget} limits resent reads.
 *   <li>{@code StorageRules} holds the invariants that span nodes.
 *   <li>Messages: {@code PartitionMessages}.
 * </ul>
 *
 * <h2>Scaling: decides when to grow</h2>
 *
 * <ul>
 *   <li>{@code ScalingController} watches one {@code LoadMeter} per resource, and finds hot rows in a {@code RowSample}.
 *   <li>{@code Scaling} passes each {@code Resize} of the controller or of an operator to its {@code Resizer}.
 * </ul>
 *
 * <h2>Membership: evicts and readmits regions</h2>
 *
 * <ul>
 *   <li>{@code ControlPlane} detects failures and runs each {@code MembershipVote}. {@code Peers} is its view of the
 *       other regions, and {@code OpenProposal} keeps three peers from evicting two. {@code Readmission} brings a region back, and
 *       {@code LeaderFailback} returns leadership to it. {@code MembershipReports} informs observers.
 *   <li>Messages: {@code MembershipMessages}.
 * </ul>
 *
 * <h2>Health: drains a part that half works</h2>
 *
 * <ul>
 *   <li>{@code HealthMonitor}, a part of the control plane, wakes when a node complains. Its {@code Survey} collects
 *       {@code Observations}, and a {@code HealthDiagnosis} names each suspected {@code ClusterPart}. {@code HealthRules} holds the parameters.
 *   <li>{@code ServiceMeter} counts unserved transactions, without which a bad network evicts no region.
 *   <li>A {@code Suspicion} adds up the evidence, {@code TakeoverCheck} checks that the other parts can take over, and {@code Probation}
 *       delays the return.
 *   <li>{@code Drains} lists the drained parts for endpoints, hosts and journals. {@code LeaderReplacement} replaces a drained leader.
 *   <li>Messages: {@code HealthMessages}.
 * </ul>
 *
 * <h2>Shared</h2>
 *
 * <ul>
 *   <li>Set-up: {@code Dsql}, {@code DsqlBuilder}, {@code DsqlDeployment}, {@code Config}, {@code Layout}, {@code DsqlNode},
 *       {@code Kinds}.
 *   <li>{@code LocalKnowledge} lists everything that a node may know without a message.
 *   <li>Invariants that need a global view: {@code Evidence}, {@code QuorumRules}. The protocol never decides by them.
 *   <li>Diagnostics: {@code StallDiagnosis}, {@code HeldAttempt}, {@code PlaceBeliefs}.
 * </ul>
 */
package dsqlsim.architecture.dsql;
