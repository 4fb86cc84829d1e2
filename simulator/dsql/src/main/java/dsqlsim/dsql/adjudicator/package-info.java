/**
 * Adjudicators decide commits by optimistic concurrency control, and assign commit timestamps. Each shard has one leader and several
 * standbys. Start at {@code Adjudicator} for the node, {@code Certifier} for a commit, or {@code Election} for a failover.
 * No class here holds durable state: epochs, leases and the log are in the journal replicas. A restarted adjudicator knows only the
 * membership and its new incarnation number.
 *
 * <ul>
 *   <li><b>The node.</b> {@code Adjudicator} changes its role, and passes messages to its parts. {@code StreamFollower} follows the merged
 *       stream, and {@code CheckQueue} holds the requests that wait for a processor. A crash replaces both and the {@code Election}, and
 *       discards the {@code Leader}.
 *   <li><b>Election.</b> {@code Leadership} is the state machine. A standby's {@code Election} begins when the {@code KnownLeader}
 *       is silent until the {@code ElectionTimer} expires. It holds a {@code PreVote}, collects grants in a {@code CandidateState}, and
 *       ends with the {@code LeaderStart}.
 *       {@code Succession} orders the regions that may replace a failed one, and {@code LeaderReplacement} replaces a drained leader.
 *   <li><b>One term.</b> {@code Leader} replicates its log through {@code Followers}, with one {@code FollowerProgress} for each replica.
 *       {@code DetourReplies} shows whether a replica is reachable only through a standby.
 *       {@code Lease}, {@code ClosedTimestamps} and {@code ClockLead} bound its timestamps. {@code Acknowledgements} implements commit
 *       wait. {@code LeadershipTransfer} and {@code TransferTarget} move the shard to a standby.
 *   <li><b>Conflicts.</b> {@code Certifier} answers each {@code CommitRequest} with a {@code CommitOutcome}. {@code ConflictCheck} compares
 *       the request with the leader's {@code TermTables}. Their {@code CommittedClaims} are stored in {@code ConflictTable}s, and their
 *       {@code RecentClaims} name the winner. {@code ConflictRules} holds the invariants. {@code GivenVerdicts} answers resent requests.
 *   <li><b>Commits across shards.</b> {@code Coordination} collects the votes. Each voter keeps a {@code Reservation} in its
 *       {@code Reservations}, for the {@code ReservationTime}. {@code ContendedCommits} keeps that time right in a scale model.
 *   <li><b>Shard splits.</b> {@code ChildSplit} is the new shard's side, and {@code ParentSplit} the parent's. {@code Ownership} restricts
 *       a leader to its own rows.
 * </ul>
 *
 * <h2>Receives</h2>
 *
 * <ul>
 *   <li>From query processors: {@code Certify}.
 *   <li>From journal replicas, during a term: {@code Appended}, {@code KeepAliveDone} and {@code Detour}. A {@code Refusal} fences a
 *       superseded leader.
 *   <li>From journal replicas, during an election: {@code PreVoteReply}, {@code Grant}, {@code Refusal}, {@code Adopted}, {@code Learned}
 *       and {@code MembershipNews}.
 *   <li>From other adjudicators: {@code Vote}, {@code GoAhead}, {@code ReleaseReservation}, {@code LeaderHeard}, {@code HandOver} and
 *       {@code SplitRequest}.
 *   <li>From crossbars: {@code Release}, {@code SingleRelease} over an impaired link, and {@code Replay} after a gap.
 *   <li>From the control plane: {@code MembershipNews}, {@code HandOver}, {@code DrainNews} and {@code HealthProbe}.
 * </ul>
 *
 * <h2>Sends</h2>
 *
 * <ul>
 *   <li>To query processors: {@code CommitVerdict} and {@code ShardMapNews}.
 *   <li>To journal replicas, during a term: {@code Append}, {@code KeepAlive}, {@code Promise} and {@code PeerConfirmation}. A
 *       {@code Detour} tests an indirect path to a replica.
 *   <li>To journal replicas, during an election: {@code PreVoteRequest}, {@code Candidacy}, {@code WinnerKeepAlive} and {@code Adopt}.
 *   <li>To other adjudicators: {@code Vote}, {@code GoAhead}, {@code ReleaseReservation}, {@code LeaderHeard}, {@code HandOver} and
 *       {@code SplitRequest}.
 *   <li>To crossbars: {@code Resync} after a gap.
 *   <li>To the control plane: a {@code Complaint} about a late replica.
 *   <li>To the next node of its route: {@code HealthProbe}.
 * </ul>
 *
 * <p>This package declares {@code CommitMessages}, {@code ElectionMessages} and {@code SplitMessages}.
 */
package dsqlsim.dsql.adjudicator;
