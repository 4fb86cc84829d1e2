/**
 * Connects protocol sessions to the simulated cluster. It has no threads, sockets or wall clock. {@code ServedCluster} holds the
 * shared state, and {@code Login} admits a connection. One statement takes this path:
 *
 * <ol>
 *   <li>{@code WireSession} decodes the message, and {@code QueryPipeline} holds prepared statements. {@code StatementRunner}
 *       checks the text against the rules, and rewrites it for PostgreSQL.
 *   <li>{@code ClusterLink} waits for one simulated read. The first read fixes the transaction's snapshot.
 *   <li>{@code ReachGraph} finds the tables that the statement can reach. {@code RowMover} deletes and restores rows until those
 *       tables show the snapshot with the transaction's own writes.
 *   <li>{@code StatementExchange} runs the statement as one PostgreSQL transaction. Triggers report the changed rows, and
 *       {@code LockSearch} finds the locked ones. Only one statement runs at a time, so none waits for a lock.
 *   <li>{@code RowStatements} adds the writes and locks to the {@code SqlTransaction}, and checks sizes and deferrable keys.
 *   <li>At COMMIT, deferred triggers fire from the events that {@code triggers.sql} has reported. {@code Committer} then sends
 *       the writes and locks to the simulated adjudicators. {@code CommitLog} keeps the row versions that older snapshots need.
 * </ol>
 *
 * <p>DDL runs in a {@code DdlDraft}, a PostgreSQL transaction that is always rolled back. The commit replays it.
 * {@code UnchangedDdl} skips both if {@code probes.sql} finds no change, and remembers that until the catalog changes.
 *
 * <p>{@code ControlFunctions} injects faults, and {@code ClusterSnapshots} carries out a reset, which rolls back open
 * transactions. {@code RowStore} remembers the rows that commits have replaced, and {@code RowMover} puts them back. After DDL,
 * the database is restored from its image, and {@code ReopeningBackend} carries each connection's state to a new PostgreSQL
 * session. A simulated cluster that has had a fault is replaced, and {@code FaultHistory} replays the saved faults.
 */
package dsqlsim.serve.session;
