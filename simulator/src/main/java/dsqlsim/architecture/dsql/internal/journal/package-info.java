/**
 * Journals make commits durable. Each shard has one journal, whose replicas are in different zones or regions. A commit is durable once a
 * quorum has persisted it. The replicas also elect and fence the shard's leader. Start at {@code Journal}.
 *
 * <ul>
 *   <li>{@code Journal} is one replica. It persists a {@code Log}, and grants epochs and leases. {@code LossCounts} tracks the disk losses
 *       of the replicas.
 *   <li>{@code JournalReports} passes persisted entries and closed timestamps to the crossbars.
 *   <li>{@code Entry}, {@code EntryPage} and {@code EntryQueue} store entries compactly.
 * </ul>
 *
 * <h2>Messages</h2>
 *
 * <ul>
 *   <li>The leader: receives {@code Append}, {@code KeepAlive} and {@code Promise}. Sends {@code Appended} and {@code KeepAliveDone}, and
 *       forwards a {@code Detour}.
 *   <li>Candidates and new leaders: receives {@code PreVoteRequest}, {@code Candidacy} and {@code Adopt}. Sends {@code PreVoteReply},
 *       {@code Grant}, {@code Refusal}, {@code Adopted} and {@code Learned}. A candidate with an old membership is sent
 *       {@code MembershipNews}.
 *   <li>Other replicas: a journal with a head replica relays {@code Append} through it, and the acknowledgement as {@code AppendedAtHead}.
 *   <li>Query processors: on a leader's {@code PeerConfirmation}, sends {@code CommitVerdict} once the entry is on its disk.
 *   <li>Crossbars: sends {@code Report} and {@code PromiseReport}. Answers {@code Fetch} with {@code Fetched}.
 *   <li>Control plane: receives {@code DrainNews}.
 * </ul>
 *
 * <p>This package declares {@code JournalMessages}.
 */
package dsqlsim.architecture.dsql.internal.journal;
