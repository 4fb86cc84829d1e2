/**
 * Aurora DSQL's commit architecture, modelled message by message. {@link dsqlsim.architecture.dsql.Dsql} is the only type for users. Each
 * component has a package below {@code internal}. docs/contributors/SAFETY.md argues why a commit is safe, and names the method behind
 * each step.
 *
 * <h2>One commit through the components</h2>
 *
 * <ol>
 *   <li>{@link dsqlsim.architecture.dsql.internal.queryprocessor queryprocessor}: {@code Session.begin} takes the start timestamp from its
 *       host's {@link dsqlsim.world.Clock}. The session buffers all writes.
 *   <li>{@link dsqlsim.architecture.dsql.internal.storage storage}: {@code StorageReplica.onRead} answers each {@code Read} once the
 *       replica has all commits up to that timestamp.
 *   <li>{@link dsqlsim.architecture.dsql.internal.queryprocessor queryprocessor}: at COMMIT, {@code Commit.begin} sends {@code Certify} to
 *       the leader of each shard involved.
 *   <li>{@link dsqlsim.architecture.dsql.internal.adjudicator adjudicator}: {@code Certifier.certify} aborts the transaction on a conflict,
 *       or assigns its commit timestamp. {@code Leader.append} then sends {@code Append} to the journal replicas.
 *   <li>{@link dsqlsim.architecture.dsql.internal.journal journal}: {@code Journal.onAppend} persists the entry. The replica sends
 *       {@code Appended} to the leader, and {@code Report} to the crossbars.
 *   <li>{@link dsqlsim.architecture.dsql.internal.adjudicator adjudicator}: {@code Acknowledgements.settle} sends {@code CommitVerdict}
 *       once a quorum has the entry and the clock shows that its timestamp has passed. A leader that is close to the witness instead lets
 *       the other peer's journal replica send the verdict, with {@code PeerConfirmation}.
 *   <li>{@link dsqlsim.architecture.dsql.internal.crossbar crossbar}: {@code Crossbar.merge} orders the entries of all journals by
 *       timestamp, and sends them in a {@code Release}.
 *   <li>{@link dsqlsim.architecture.dsql.internal.storage storage}: {@code StorageReplica.onRelease} makes the writes visible.
 * </ol>
 *
 * <h2>Beside the commit path</h2>
 *
 * <ul>
 *   <li>{@link dsqlsim.world.Clock} gives each node an interval that contains true time, as ClockBound does. All architectures share it.
 *   <li>{@link dsqlsim.architecture.dsql.internal.controlplane controlplane} evicts and readmits regions, and drains degraded nodes and
 *       zones.
 *   <li>{@link dsqlsim.architecture.dsql.internal.scaling scaling} decides when to split a shard or a partition, and when to add a replica.
 *   <li>{@link dsqlsim.architecture.dsql.internal.cluster cluster} holds the layout, the parameters and the other types that all components
 *       use.
 * </ul>
 *
 * <p>The components depend on each other in a cycle, because a message calls its receiver. A node still learns of another node only by
 * message, apart from the exceptions in {@code LocalKnowledge}. Messages are immutable, and each {@code ...Messages} file lists them in the
 * order in which they are sent.
 *
 * <h2>This package</h2>
 *
 * <ul>
 *   <li>{@code Dsql} describes the architecture. {@code DsqlDeployment} is one running cluster, and {@code DsqlOutlook} lists its pending
 *       deadlines.
 *   <li>{@code QuorumRules} holds the invariants on all replicas of a journal together. The protocol never decides by them.
 *   <li>{@code StallDiagnosis}, {@code HeldAttempt} and {@code PlaceBeliefs} explain the cluster's state to users.
 * </ul>
 */
package dsqlsim.architecture.dsql;
