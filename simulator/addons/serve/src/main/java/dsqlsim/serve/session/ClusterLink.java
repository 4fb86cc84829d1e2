package dsqlsim.serve.session;

import dsqlsim.architecture.Client;
import dsqlsim.architecture.Connection;
import dsqlsim.architecture.Gateway;
import dsqlsim.kernel.Event;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.summary.RequestOrigin;
import dsqlsim.serve.summary.UnknownCommit.TrueOutcome;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import java.util.function.Consumer;

/** A session's connection to the simulated cluster. It carries one request at a time and resumes the session with each answer. */
final class ClusterLink implements Client {
    /** Every statement reads row 0, which nobody writes. The real rows are known only at COMMIT. */
    private static final Plan PROBE = new Plan(0, 0, new int[] {0}, 1, 0, false, 1, 0);

    private final ServedCluster cluster;
    private final WireSession session;

    private Gateway gateway;
    private Connection connection;
    /** The work that follows the answer to a connection request, or null if none is pending. */
    private Runnable afterConnect;
    /** The wait for a snapshot or a reset, or null. */
    private ParkedWait parked;
    /** True while a connection that a reset has opened for an idle session is unanswered. */
    private boolean reopening;

    private SqlTransaction transaction;
    /** Receives the next answer, with COMMITTED standing for any success. It is null unless the session waits. */
    private Consumer<Outcome> waiting;
    /** The pending time-out or sleep, or null. */
    private Event timer;
    /** The time of the request that the cluster has not answered yet, or -1. */
    private long askedAt = -1;
    /** A rejection of the transaction that came between two requests, or null. */
    private Outcome rejected;

    /** True while the session waits for the timestamp of a commit in its snapshot to pass. */
    private boolean awaitsTimestamp;
    /** Ends the connection at its age limit with {@link FastMode}. It is null otherwise. */
    private Event expiry;

    private boolean tooOld;
    private boolean connected;
    private boolean closed;

    ClusterLink(ServedCluster cluster, WireSession session, int clientRegion, int endpoint) {
        this.cluster = cluster;
        this.session = session;
        gateway = cluster.run.gateway();
        int zone = session.id() % cluster.run.world().geography().zones(clientRegion);
        connection = new Connection(session.id(), 0, clientRegion, zone, endpoint, this);
    }

    /** The open transaction, or null. */
    SqlTransaction transaction() {
        return transaction;
    }

    boolean isWaiting() {
        return waiting != null;
    }

    boolean awaitsCluster() {
        return askedAt >= 0 || awaitsTimestamp;
    }

    private boolean isCommitting() {
        return transaction != null && transaction.attempt.commitSentAt >= 0;
    }

    void connect(Runnable then) {
        afterConnect = then;
        long sentAt = cluster.now();
        long timeout = cluster.run.world().connectionTimeout();
        if (timeout < Long.MAX_VALUE / 2) { // An endpoint that is cut off never answers.
            timer = cluster.after(timeout, () -> lost(connection));
        }
        ask(() -> gateway.connect(connection), outcome -> {
            if (outcome == Outcome.ABORTED_LIMIT) {
                throw connection.exceededRate
                        ? SqlError.fatal("53400", "unable to accept connection, rate exceeded")
                        : SqlError.fatal("53300", "unable to accept connection, too many open connections");
            }
            if (outcome != Outcome.COMMITTED && cluster.run.drillRefuses(connection)) {
                throw ClusterErrors.refusedByDrill();
            }
            if (outcome != Outcome.COMMITTED) {
                throw SqlError.fatal("57P03", "unable to accept connection, server unavailable")
                        .withHint(
                                "A simulated fault affects this region. After a fault ends, an evicted region rejoins only"
                                        + " when membership.stable-time has passed.");
            }
            cluster.recording.service().loggedIn(origin(), sentAt);
            then.run();
        });
    }

    /** Begins a transaction unless one is open. */
    void begin(Runnable then) {
        if (transaction != null) {
            then.run();
            return;
        }
        if (!connected) { // The faults that a reset has restored kept the connection from opening.
            connect(() -> begin(then));
            return;
        }
        long now = cluster.simulatedNanos();
        Attempt attempt = new Attempt(cluster.nextAttempt(), PROBE, 1, connection.clientRegion, now, now);
        attempt.endpoint = connection.endpoint;
        attempt.beganAt = now;
        connection.attempt = attempt;
        transaction = new SqlTransaction(cluster, session.id(), attempt);
        cluster.log.began(transaction);
        ask(() -> gateway.begin(connection), outcome -> {
            require(outcome);
            then.run();
        });
    }

    /** Makes one simulated read. It takes a statement's time, meets the faults, and makes the snapshot final. */
    void read(Runnable then) {
        begin(() -> {
            requireYoung();
            ask(() -> gateway.statement(connection, 0), outcome -> {
                require(outcome);
                // A commit is shown only when its timestamp has passed.
                long ahead = cluster.log.newestIn(transaction.attempt.start) - cluster.simulatedNanos();
                if (ahead < 0) {
                    then.run();
                } else {
                    awaitsTimestamp = true;
                    waiting = passed -> then.run();
                    timer = cluster.run.afterSimulated(ahead + 1, () -> hear(Outcome.COMMITTED));
                }
            });
        });
    }

    void requireYoung() {
        Attempt attempt = transaction.attempt;
        if (transaction.expired
                || transaction.ageNanos() > cluster.ageLimitNanos
                || !cluster.log.retains(attempt.start)) {
            throw ClusterErrors.tooOld();
        }
    }

    private void require(Outcome outcome) {
        if (outcome != Outcome.COMMITTED) {
            end(outcome);
            throw ClusterErrors.of(outcome);
        }
    }

    void sleep(long nanos, Runnable then) {
        waiting = outcome -> then.run();
        timer = cluster.after(nanos, () -> hear(Outcome.COMMITTED));
    }

    /** Sends COMMIT. The transaction has ended when {@code then} gets its outcome. */
    void commit(Consumer<Outcome> then) {
        SqlTransaction committing = transaction;
        if (committing.claimsRows()) {
            committing.attempt.plan = committing.plan(cluster.plans);
            cluster.log.sent(committing);
        }
        committing.attempt.commitSentAt = cluster.simulatedNanos();
        ask(() -> gateway.commit(connection), outcome -> {
            endCommit(outcome);
            then.accept(outcome);
        });
    }

    private void endCommit(Outcome outcome) {
        if (outcome == Outcome.COMMITTED) {
            cluster.log.durable(transaction.attempt.id, transaction.attempt.commit);
        } else if (outcome == Outcome.UNKNOWN) {
            cluster.log.unanswered(transaction);
        } else {
            cluster.log.aborted(transaction);
        }
        end(outcome);
    }

    void rollback() {
        if (transaction != null) {
            gateway.rollback(connection);
            cluster.log.aborted(transaction);
            end(Outcome.FAILED_CONNECTION); // The simulator has no outcome for a client that rolls back.
        }
    }

    private void end(Outcome outcome) {
        transaction.attempt.outcome = outcome;
        transaction.attempt.endedAt = cluster.simulatedNanos();
        cluster.run.world().observer().ended(transaction.attempt);
        cluster.log.ended(transaction);
        connection.attempt = null;
        transaction = null;
        rejected = null;
        if (tooOld && !closed && !expiry.pending()) {
            expiry = cluster.after(0, this::expire);
        }
    }

    /** Closes a connection that has reached its age limit. An open transaction may finish first. */
    private void expire() {
        tooOld = true;
        if (transaction == null) {
            lost(connection);
        }
    }

    /** Records that the client cannot tell the outcome of a commit. {@code outcome} is the truth as far as it is known. */
    void noteUnknown(SqlTransaction unknown, String cause, TrueOutcome outcome) {
        if (unknown.unknown == null && unknown.changesAnything()) {
            unknown.unknown = cluster.recording.unknown(
                    cluster.now(),
                    connection.endpoint,
                    cause,
                    unknown.describeWrites(cluster.engine.catalog()),
                    unknown.describeKeys(cluster.engine.catalog()));
            if (outcome != TrueOutcome.UNDECIDED) {
                unknown.unknown.resolve(outcome);
                cluster.listener.resolved(unknown.unknown);
            }
        }
    }

    /** The truth about a commit that was sent and not refused. */
    TrueOutcome truthOf(SqlTransaction sent) {
        return cluster.log.isInFlight(sent)
                ? TrueOutcome.UNDECIDED
                : sent.durable ? TrueOutcome.COMMITTED : TrueOutcome.NOT_COMMITTED;
    }

    /** Abandons the current wait and the transaction. It returns false, and does nothing, if the wait cannot be cancelled. */
    boolean cancel() {
        if (waiting == null || !connected || isCommitting()) {
            return false;
        }
        giveUp();
        rollback();
        return true;
    }

    private void giveUp() {
        if (askedAt >= 0) {
            recordUnserved(true);
        }
        stopWaiting();
    }

    private void recordUnserved(boolean abandoned) {
        if (afterConnect != null) {
            cluster.recording.service().loginFailed(origin(), askedAt, abandoned);
        } else if (abandoned) {
            cluster.recording.service().abandoned(origin(), isWriteCommit(), askedAt, cluster.now());
        } else {
            cluster.recording.service().failed(origin(), isWriteCommit(), askedAt);
        }
    }

    private RequestOrigin origin() {
        return session.origin(connection.endpoint);
    }

    private boolean isWriteCommit() {
        return isCommitting() && transaction.changesAnything();
    }

    /** Closes the link. A commit in flight is followed to its answer, which only the report then hears. */
    void close(String cause) {
        closed = true;
        if (expiry != null) {
            cluster.run.world().simulation().cancel(expiry);
        }
        giveUp();
        if (isCommitting()) {
            noteUnknown(transaction, cause, truthOf(transaction));
            waiting = outcome -> {
                endCommit(outcome);
                disconnect();
            };
        } else {
            rollback();
            disconnect();
        }
    }

    private void disconnect() {
        if (connected) {
            connected = false;
            gateway.close(connection);
        }
    }

    private void ask(Runnable request, Consumer<Outcome> then) {
        if (rejected != null) {
            cluster.recording.service().failed(origin(), false, cluster.now());
            then.accept(rejected);
            return;
        }
        waiting = then;
        askedAt = cluster.now();
        request.run();
    }

    private void stopWaiting() {
        if (timer != null) {
            cluster.run.world().simulation().cancel(timer);
        }
        timer = null;
        afterConnect = null;
        parked = null;
        waiting = null;
        askedAt = -1;
        awaitsTimestamp = false;
    }

    private void hear(Outcome outcome) {
        Consumer<Outcome> then = waiting;
        if (then == null) {
            return;
        }
        if (askedAt >= 0 && (outcome.failed() || outcome == Outcome.UNKNOWN)) {
            recordUnserved(false);
        } else if (askedAt >= 0) {
            cluster.recording.service().answered(origin(), isWriteCommit(), askedAt, cluster.now());
        }
        stopWaiting();
        if (closed) {
            then.accept(outcome);
        } else {
            session.resume(() -> then.accept(outcome));
        }
    }

    // ---- snapshots

    /** A wait that no event of the simulation ends. */
    final class ParkedWait {
        /** Returns false if the wait was cancelled. */
        @SuppressWarnings("ReferenceEquality") // Waits are compared by identity.
        boolean isPending() {
            return parked == this;
        }

        void resume(Runnable work) {
            if (isPending()) {
                stopWaiting();
                session.resume(work);
            }
        }
    }

    ParkedWait park() {
        waiting = outcome -> {};
        parked = new ParkedWait();
        return parked;
    }

    /** Returns true if a reset must end a transaction or a sleep. */
    boolean hasWork() {
        return transaction != null || (waiting != null && afterConnect == null && parked == null);
    }

    /** Ends the transaction and the wait. After a COMMIT that was sent, the simulated cluster must be replaced. */
    void abort() {
        giveUp();
        if (isCommitting()) {
            cluster.log.aborted(transaction);
            end(Outcome.UNKNOWN);
        } else {
            rollback();
        }
    }

    /** Forgets a simulated cluster that has been replaced. The result repeats a pending connection request. */
    Runnable leave() {
        Runnable then = afterConnect;
        timer = null;
        expiry = null;
        tooOld = false;
        connected = false;
        if (then != null) {
            stopWaiting();
        }
        return then == null ? () -> {} : () -> connect(then);
    }

    /** Connects to a new simulated cluster. A session that has logged in does so without its client's knowledge. */
    void join(boolean loggedIn) {
        gateway = cluster.run.gateway();
        replaceConnection();
        reopening = loggedIn;
        if (loggedIn) {
            gateway.connect(connection);
        }
    }

    boolean isReopening() {
        return reopening;
    }

    /** Gives up on an unanswered {@link #join}. The next transaction connects again. */
    void stopReopening() {
        if (!connected) {
            replaceConnection();
        }
        reopening = false;
    }

    private void replaceConnection() {
        int zone = session.id() % cluster.run.world().geography().zones(connection.clientRegion);
        connection = new Connection(session.id(), 0, connection.clientRegion, zone, connection.endpoint, this);
    }

    /** Returns true if an answer to a connection request is not for a waiting client. */
    @SuppressWarnings("ReferenceEquality") // Connections are compared by identity.
    private boolean isUnawaited(Connection answered) {
        boolean unawaited = answered != connection || reopening;
        reopening &= answered != connection;
        return unawaited;
    }

    // ---- answers of the cluster

    @Override
    @SuppressWarnings("ReferenceEquality") // Connections are compared by identity.
    public void connected(Connection opened) {
        if (opened != connection) {
            gateway.close(opened);
            return;
        }
        boolean awaited = !isUnawaited(opened);
        connected = true;
        if (closed) {
            disconnect();
        } else {
            if (cluster.fast.connectionAgeLimitNanos < Long.MAX_VALUE / 2) {
                expiry = cluster.after(cluster.fast.connectionAgeLimitNanos, this::expire);
            }
            if (awaited) {
                hear(Outcome.COMMITTED);
            }
        }
    }

    @Override
    public void refused(Connection refused) {
        if (!isUnawaited(refused)) {
            hear(Outcome.FAILED_CONNECTION);
        }
    }

    @Override
    public void turnedAway(Connection refused) {
        if (!isUnawaited(refused)) {
            hear(Outcome.ABORTED_LIMIT);
        }
    }

    @Override
    public void lostWithError(Connection broken) {
        if (isUnawaited(broken)) {
            return;
        }
        boolean waits = waiting != null && !closed;
        abandonRequest();
        if (waits) {
            session.resume(() -> {
                throw ClusterErrors.brokenByDrill();
            });
        }
        session.disconnect();
        disconnect();
    }

    @Override
    public void lost(Connection broken) {
        if (isUnawaited(broken)) {
            return;
        }
        abandonRequest();
        session.disconnect();
        disconnect();
    }

    private void abandonRequest() {
        if (askedAt >= 0) {
            recordUnserved(false);
        }
        stopWaiting();
        if (isCommitting()) {
            noteUnknown(transaction, "connection lost", truthOf(transaction));
            endCommit(Outcome.UNKNOWN);
        }
    }

    @Override
    public void began(Connection own, Attempt attempt) {
        hear(Outcome.COMMITTED);
    }

    @Override
    public void answered(Connection own, Attempt attempt, int statement) {
        hear(Outcome.COMMITTED);
    }

    @Override
    public void committed(Connection own, Attempt attempt) {
        if (askedAt >= 0) {
            RequestOrigin origin = origin();
            boolean write = isWriteCommit();
            long sentAt = askedAt;
            long now = cluster.now();
            cluster.reportOnceSaved(() -> cluster.recording.service().succeeded(origin, write, sentAt, now));
            askedAt = -1;
        }
        hear(Outcome.COMMITTED);
    }

    @Override
    public void rejected(Connection own, Attempt attempt, Outcome outcome) {
        if (askedAt >= 0 || closed) {
            hear(outcome);
        } else {
            rejected = outcome;
        }
    }

    @Override
    public void unknown(Connection own, Attempt attempt) {
        hear(Outcome.UNKNOWN);
    }
}
