package dsqlsim.alternative.locking;

import dsqlsim.alternative.locking.SqlMessages.SqlKinds;
import dsqlsim.kernel.Event;
import dsqlsim.txn.OrphanedLocks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps the locks of sessions whose clients gave up their connection in a partition. The client's close does not arrive, so the server
 * holds these locks until its keep-alive expires, or until the partition ends.
 */
final class CutOffLocks {
    /** The interval at which the end of the partition is noticed. */
    private static final long CHECK_NANOS = 1_000_000_000L;

    private final Instance instance;
    private final Map<SqlSession, OrphanedLocks> held = new LinkedHashMap<>();

    CutOffLocks(Instance instance) {
        this.instance = instance;
    }

    /** Keeps the row and table locks of a session that is about to end. Returns false if it has none, or if its client's close can arrive. */
    boolean keep(SqlSession session) {
        boolean holdsTable = session.hasUsed(row -> true) && !session.waitsForLock();
        if ((session.locksHeld() == 0 && !holdsTable) || instance.hears(session.peer)) {
            return false;
        }
        held.put(session, session.locksUntilKeepAlive());
        checkLater(session);
        return true;
    }

    private void checkLater(SqlSession session) {
        long nanos = Math.min(CHECK_NANOS, remainingNanos(held.get(session)));
        instance.simulation()
                .after(nanos > 0 ? nanos : CHECK_NANOS, new Event.Deferred(SqlKinds.TIMER, () -> check(session)));
    }

    private long remainingNanos(OrphanedLocks locks) {
        return locks.timeoutNanos() - (instance.now() - locks.idleSinceNanos());
    }

    private void check(SqlSession session) {
        OrphanedLocks locks = held.get(session);
        if (locks == null) {
            return;
        }
        boolean expired = remainingNanos(locks) <= 0;
        if (instance.paused() || !(expired || instance.hears(session.peer))) {
            checkLater(session);
            return;
        }
        if (expired && (session.locksHeld() > 0 || instance.tableLocks.awaits(session))) {
            instance.logOrphanedLocks(session);
        }
        held.remove(session);
        session.releaseLocks();
    }

    /** Returns the row locks. */
    List<OrphanedLocks> all() {
        return held.keySet().stream()
                .filter(each -> each.locksHeld() > 0)
                .map(held::get)
                .toList();
    }

    /** Returns the sessions whose transactions a schema change must still wait for. */
    Stream<SqlSession> sessions() {
        return held.keySet().stream();
    }

    /** Releases the locks, because the server ends all its sessions. */
    void releaseAll() {
        List<SqlSession> sessions = new ArrayList<>(held.keySet());
        held.clear();
        sessions.forEach(SqlSession::releaseLocks);
    }

    /** Forgets the sessions, because the server has lost all its locks. */
    void clear() {
        held.clear();
    }
}
