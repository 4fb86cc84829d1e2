package dsqlsim.alternative.locking;

import dsqlsim.alternative.locking.SqlSession.SessionEvent;
import dsqlsim.kernel.Event;
import dsqlsim.txn.Outcome;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.LockingDatabase.LockingDdl;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The table locks of one instance. A schema change waits for the transactions that have used its table. From its request on, the
 * statements of all other transactions on that table queue behind it, reads included. So do later schema changes. Replicas replay the
 * lock while it is held.
 */
final class TableLocks {
    private static final int EVENT_KIND = 176;

    /** The shortest interval between the deadlock checks of a queued statement. */
    private static final long MIN_CHECK_NANOS = 10_000_000;

    private final Instance instance;

    /** The schema changes that wait for their lock or hold it, in the order of their requests. */
    private final List<LockRequest> requests = new ArrayList<>();

    /** The schema changes whose long transaction is open. */
    private final List<LockRequest> longTransactions = new ArrayList<>();

    private final Map<SqlSession, QueuedStatement> queue = new LinkedHashMap<>();

    /** Rises when the instance ends all sessions, which cancels the schema changes so far. */
    private int generation;

    TableLocks(Instance instance) {
        this.instance = instance;
    }

    /** Begins a schema change, and returns the action that ends its long transaction. */
    Runnable migrate(LockingDdl migration) {
        LockRequest request = new LockRequest(migration);
        if (migration.behindTransaction()) {
            longTransactions.add(request);
        }
        request.ask();
        return () -> {
            longTransactions.remove(request);
            grantFree();
        };
    }

    /** Takes the lock that the writer holds, and returns the action that releases it. Open transactions may finish. */
    private Runnable replay(LockingDdl migration) {
        LockRequest request = new LockRequest(migration);
        request.replayed = true;
        request.enqueue();
        return request::remove;
    }

    /** Returns true if the session's current statement may run. Otherwise it is queued, and {@link SqlSession#run} is called later. */
    boolean admit(SqlSession session) {
        if (requests.isEmpty() || blocker(session) == null) {
            return true;
        }
        queue.put(session, new QueuedStatement(session));
        return false;
    }

    /** Returns the schema change behind which a session's statement is queued; null if it is not queued. */
    Object queuedBehind(SqlSession session) {
        return queue.containsKey(session) ? blocker(session) : null;
    }

    private LockRequest blocker(SqlSession session) {
        for (LockRequest each : requests) {
            if (each.applies() && !each.holders.contains(session) && session.statementUses(each.migration.rows())) {
                return each;
            }
        }
        return null;
    }

    /** True if a schema change waits for the transaction of a session. */
    boolean awaits(SqlSession session) {
        return !requests.isEmpty()
                && requests.stream().anyMatch(each -> each.waiting && each.holders.contains(session));
    }

    /** Checks the invariant for a statement that starts to run. */
    void checkStatement(SqlSession session) {
        for (int i = 0; i < requests.size(); i++) {
            LockRequest each = requests.get(i);
            rule(!each.isHeldHere() || !session.statementUses(each.migration.rows()), "uses-no-locked-table");
        }
    }

    private void rule(boolean holds, String name) {
        if (!holds) {
            instance.observer().broke(name, instance.name, -1, -1, instance.now());
        }
    }

    private void grantFree() {
        requests.forEach(LockRequest::grantIfFree);
    }

    /** Removes a session's statement from the queue, if it is there. */
    void leave(SqlSession session) {
        QueuedStatement statement = queue.isEmpty() ? null : queue.remove(session);
        if (statement != null) {
            instance.simulation().cancel(statement.timeout);
            instance.simulation().cancel(statement.deadlockCheck);
        }
    }

    /** The transaction of a session has ended. */
    void release(SqlSession session) {
        for (int i = 0; i < requests.size(); i++) {
            if (requests.get(i).holders.remove(session)) {
                requests.get(i).grantIfFree();
            }
        }
    }

    /** Cancels all schema changes, because their sessions have ended with all others. */
    void clear() {
        generation++;
        requests.forEach(LockRequest::releaseReplicas);
        requests.clear();
        longTransactions.clear();
        new ArrayList<>(queue.keySet()).forEach(this::leave);
    }

    private void runUnblocked() {
        for (SqlSession each : new ArrayList<>(queue.keySet())) {
            if (queue.containsKey(each) && blocker(each) == null) {
                leave(each);
                each.run();
            }
        }
    }

    /** One schema change, from its first request until it commits or gives up. */
    private final class LockRequest {
        final LockingDdl migration;
        final List<SqlSession> holders = new ArrayList<>();
        final int ofGeneration = generation;
        final List<Runnable> replicaReleases = new ArrayList<>();
        boolean waiting;

        /** True for a replica's copy of the writer's lock. */
        boolean replayed;

        LockRequest(LockingDdl migration) {
            this.migration = migration;
        }

        /** A promoted replica drops the locks of the former writer. */
        boolean applies() {
            return !replayed || !instance.writes();
        }

        boolean isHeldHere() {
            return !waiting && !replayed;
        }

        boolean conflictsWith(LockRequest other) {
            return other != this && !other.replayed && migration.overlaps(other.migration);
        }

        void enqueue() {
            holders.clear();
            Stream.concat(instance.sessions().stream(), instance.cutOffLocks.sessions())
                    .filter(this::isAhead)
                    .forEach(holders::add);
            requests.add(this);
        }

        /** True if a transaction has used the table, is queued for it, or is awaited by an earlier schema change. */
        private boolean isAhead(SqlSession session) {
            return session.hasUsed(migration.rows())
                    || (queue.containsKey(session) && session.statementUses(migration.rows()))
                    || requests.stream().anyMatch(each -> conflictsWith(each) && each.holders.contains(session));
        }

        void ask() {
            waiting = true;
            enqueue();
            holders.forEach(SqlSession::keepAlive);
            note(EventTypes.TABLE_LOCK_REQUESTED);
            after(migration.timeoutNanos() < 0 ? instance.config.lockTimeout : migration.timeoutNanos(), this::timeOut);
            grantIfFree();
        }

        void grantIfFree() {
            if (!waiting || !holders.isEmpty() || isBehindOthers()) {
                return;
            }
            waiting = false;
            rule(
                    instance.sessions().stream().noneMatch(each -> each.hasUsed(migration.rows()))
                            && requests.stream().noneMatch(each -> conflictsWith(each) && each.isHeldHere()),
                    "alters-a-table-alone");
            for (Instance each : instance.replicas()) {
                replicaReleases.add(each.tableLocks.replay(migration));
            }
            after(migration.holdNanos(), () -> end(EventTypes.TABLE_LOCK_RELEASED));
        }

        private boolean isBehindOthers() {
            return longTransactions.stream().anyMatch(each -> migration.overlaps(each.migration))
                    || requests.subList(0, requests.indexOf(this)).stream().anyMatch(this::conflictsWith);
        }

        void releaseReplicas() {
            replicaReleases.forEach(Runnable::run);
            replicaReleases.clear();
        }

        void remove() {
            requests.remove(this);
            instance.abandoned.release(this);
            releaseReplicas();
            runUnblocked();
            grantFree();
        }

        private void timeOut() {
            // As in PostgreSQL, a lock timeout of 0 means none.
            if (waiting && (migration.timeoutNanos() > 0 || instance.lockLane != null)) {
                waiting = false;
                end(EventTypes.TABLE_LOCK_TIMED_OUT);
                after(migration.retryNanos(), this::ask);
            }
        }

        private void end(String event) {
            note(event);
            remove();
        }

        private void note(String event) {
            instance.observer().noted(event, migration.table(), null, instance.now());
        }

        private void after(long nanos, Runnable step) {
            if (nanos != Long.MAX_VALUE) {
                instance.simulation().after(nanos, new Event.Deferred(EVENT_KIND, () -> {
                    if (ofGeneration == generation) {
                        step.run();
                    }
                }));
            }
        }
    }

    /** A statement that waits behind a schema change. */
    private final class QueuedStatement {
        final SessionEvent timeout;
        final SessionEvent deadlockCheck;

        QueuedStatement(SqlSession session) {
            timeout = new SessionEvent(session) {
                @Override
                void act() {
                    if (queue.containsKey(session)) {
                        session.reject(Outcome.FAILED_TIMEOUT);
                    }
                }
            };
            deadlockCheck = new SessionEvent(session) {
                @Override
                void act() {
                    passIfDeadlocked(session);
                }
            };
            if (instance.lockLane != null) {
                instance.lockLane.start(timeout);
            }
            if (session.hasUsed(row -> true)) {
                checkLater();
            }
        }

        private void checkLater() {
            if (instance.config.deadlockTimeout != Long.MAX_VALUE) {
                instance.simulation().after(Math.max(MIN_CHECK_NANOS, instance.config.deadlockTimeout), deadlockCheck);
            }
        }

        /**
         * PostgreSQL resolves a cycle through the queue by letting the statement pass the waiting schema change. Here a cycle is assumed
         * if a transaction that the change waits for is itself waiting for a lock.
         */
        private void passIfDeadlocked(SqlSession session) {
            LockRequest request = queue.get(session) == this ? blocker(session) : null;
            if (request == null) {
                return;
            }
            checkLater();
            if (request.waiting
                    && request.holders.stream().anyMatch(each -> each.waitsForLock() || queue.containsKey(each))) {
                requests.stream()
                        .filter(each -> each.waiting && !each.holders.contains(session))
                        .forEach(each -> each.holders.add(session));
                runUnblocked();
            }
        }
    }
}
