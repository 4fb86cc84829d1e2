package dsqlsim.measure.outage;

import dsqlsim.measure.counts.ContentionCounts;
import dsqlsim.measure.counts.NotedEvents;
import dsqlsim.measure.outage.WaitLog.WaitState;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Divides the time of each failed or late request into the states of a {@link WaitLog}, and logs the queues inside the database. */
public final class WaitRecorder {
    /** The name of the queue for row locks. Other queues have the role of their node. */
    public static final String LOCKS = "locks";

    /** The name of the waits for row locks that a client gave up. They hold up no answer, so they explain no slice. */
    public static final String ABANDONED_LOCKS = "abandoned-locks";

    /** The events after which a new attempt can succeed although an older one still hangs. */
    static final List<String> RECOVERIES = List.of(
            EventTypes.FAULT_HEALED,
            EventTypes.LEADER_ELECTED,
            EventTypes.STANDBY_PROMOTED,
            EventTypes.RESTARTED,
            EventTypes.REROUTED,
            EventTypes.CLIENTS_REPOINTED);
    /** An attempt that fails after a longer wait was on a dead connection. Shorter waits are ordinary timeouts. */
    private static final long DEAD_NANOS = 20_000_000_000L;
    /** A shorter wait inside the database is normal. */
    private static final long QUEUED_NANOS = 10_000_000L;
    /** An error that is retried weighs this fraction of one that ends the request. */
    private static final int RETRIED_FRACTION = 10;

    private final long lateNanos;

    private final List<Long> recoveries = new ArrayList<>();
    /** The queues inside the database by name. */
    public final Map<String, Occupancy> queues = new LinkedHashMap<>();

    /** The longest successful attempt. An open attempt of similar age can still be answered. */
    private long slowestAnswerNanos;

    /** A request is late if it takes {@code lateNanos} beyond the client's own work. */
    WaitRecorder(long lateNanos) {
        this.lateNanos = lateNanos;
    }

    public void happened(String type, long now) {
        if (RECOVERIES.contains(type) && recoveries.size() < NotedEvents.KEPT_MAX) {
            recoveries.add(now);
        }
    }

    void queued(String queue, long from, long to) {
        if (to - from >= QUEUED_NANOS) {
            queues.computeIfAbsent(queue, name -> new Occupancy()).add(from, to);
        }
    }

    void ended(Attempt attempt) {
        if (attempt.outcome != Outcome.COMMITTED) {
            if (attempt.failures == null) {
                attempt.failures = new ArrayList<>();
            }
            attempt.failures.add(attempt);
        }
    }

    /** Ends a transaction. Returns its attempts if it failed or was late, and otherwise none. */
    List<Attempt> finished(Attempt last) {
        boolean committed = last.outcome == Outcome.COMMITTED;
        List<Attempt> attempts = last.failures;
        if (attempts != null) {
            // Other observers keep single attempts, which must not keep the whole transaction in memory.
            last.failures = null;
            attempts.forEach(each -> each.failures = null);
        }
        if (committed && !last.wrongData && last.endedAt - last.offeredAt - last.plan.workNanos <= lateNanos) {
            return List.of();
        }
        if (attempts == null) {
            return List.of(last);
        }
        if (committed) {
            attempts.add(last);
        }
        return attempts;
    }

    /** Returns the attempts of a transaction that is open at the end of the run. */
    List<Attempt> unfinished(Attempt last) {
        List<Attempt> attempts = new ArrayList<>(last.failures == null ? List.of() : last.failures);
        attempts.add(last);
        return attempts;
    }

    /** Logs the attempts of one transaction. Connections in use also go to {@code sibling}, a series that shares the pool. */
    void log(List<Attempt> attempts, long now, WaitLog log, WaitLog sibling) {
        log.arrivals.addInstant(attempts.get(0).offeredAt, WaitLog.COUNT_NANOS);
        for (int i = 0; i < attempts.size(); i++) {
            Attempt attempt = attempts.get(i);
            boolean retried = i + 1 < attempts.size();
            long sent = attempt.beganAt < 0 ? (retried ? attempt.endedAt : now) : attempt.beganAt;
            if (attempt.timedOutAt >= 0) {
                log.timeouts.addInstant(attempt.timedOutAt, WaitLog.COUNT_NANOS);
            }
            if (sent > attempt.startedAt) {
                log.of(WaitState.POOL).add(attempt.startedAt, sent);
                if (attempt.validationTimedOut) {
                    log.validating.add(attempt.startedAt, sent);
                }
            }
            if (attempt.endedAt < 0) {
                long stale = now - sent > 2 * slowestAnswerNanos ? staleFrom(sent, now, false) : now;
                log.of(WaitState.SLOW).add(sent, stale);
                log.of(WaitState.STALE).add(stale, now);
                sibling.of(WaitState.STALE).add(stale, now);
                continue;
            }
            if (attempt.outcome == Outcome.COMMITTED) {
                long working = sent;
                if (attempt.resumedAt - sent > DEAD_NANOS) {
                    working = attempt.resumedAt;
                    log.of(WaitState.STALE).add(sent, working);
                    sibling.of(WaitState.STALE).add(sent, working);
                }
                committed(attempt, working, log);
                sibling.working.add(working, now);
                continue;
            }
            WaitState error = error(attempt, sent, retried);
            long stale = attempt.outcome.aborted() || attempt.waitedForReader
                    ? attempt.endedAt
                    : staleFrom(sent, attempt.endedAt, retried);
            log.of(error).add(sent, stale);
            if (stale < attempt.endedAt) {
                boolean timeout = retried && attempt.endedAt - sent <= DEAD_NANOS;
                log.of(timeout ? WaitState.STALE_RETRIED : WaitState.STALE).add(stale, attempt.endedAt);
                if (!timeout) {
                    sibling.of(WaitState.STALE).add(stale, attempt.endedAt);
                }
            } else {
                log.of(error).addInstant(attempt.endedAt, retried ? lateNanos / RETRIED_FRACTION : lateNanos);
            }
            if (retried) {
                log.of(error == WaitState.POOL ? WaitState.RETRIED : error)
                        .add(attempt.endedAt, attempts.get(i + 1).startedAt);
            }
        }
    }

    /** Logs a request that has no attempts: a connection, or an attempt as its endpoint sees it. */
    void log(long from, long to, boolean succeeded, RecoverySeries series) {
        if (!succeeded) {
            series.waits.of(WaitState.FAILED).add(from, to);
            series.waits.of(WaitState.FAILED).addInstant(to, lateNanos);
        } else if (to - from > lateNanos) {
            series.waits.of(WaitState.SLOW).add(from, to);
            series.waits.successes.addInstant(to, WaitLog.COUNT_NANOS);
        }
    }

    private void committed(Attempt attempt, long sent, WaitLog log) {
        if (attempt.wrongData) {
            log.of(WaitState.WRONG_DATA).addInstant(attempt.endedAt, lateNanos);
            return;
        }
        log.successes.addInstant(attempt.endedAt, WaitLog.COUNT_NANOS);
        slowestAnswerNanos = Math.max(slowestAnswerNanos, attempt.endedAt - sent);
        log.working.add(sent, attempt.endedAt);
        if (attempt.endedAt - sent - attempt.plan.workNanos > lateNanos / 2) {
            log.of(WaitState.SLOW).add(sent, attempt.endedAt);
        }
    }

    private WaitState error(Attempt attempt, long sent, boolean retried) {
        boolean prompt = attempt.endedAt - sent - attempt.plan.workNanos <= lateNanos;
        if (ContentionCounts.isBlamed(attempt)) {
            return prompt ? WaitState.CONFLICT : WaitState.SLOW;
        }
        if (attempt.outcome == Outcome.ABORTED_OCC_CATALOG && !attempt.abortInjected) {
            return WaitState.SCHEMA_CHANGE;
        }
        if (attempt.outcome == Outcome.FAILED_UNDEFINED_TABLE) {
            return WaitState.MISSING_TABLE;
        }
        if (attempt.gotBrokenConnection) {
            return WaitState.BROKEN;
        }
        if (attempt.outcome == Outcome.FAILED_UNAVAILABLE && attempt.refusedAsReadOnly) {
            return WaitState.READ_ONLY;
        }
        if (attempt.beganAt < 0 && sent - attempt.startedAt > lateNanos) {
            return WaitState.POOL;
        }
        return retried
                ? WaitState.RETRIED
                : prompt || attempt.waitedForReader ? WaitState.FAILED : WaitState.UNANSWERED;
    }

    /** The time from which an attempt that failed waited in vain; its end if it did not. */
    private long staleFrom(long sent, long ended, boolean retried) {
        if (ended - sent > DEAD_NANOS) {
            return sent;
        }
        int found = Collections.binarySearch(recoveries, sent + 1);
        int next = found >= 0 ? found : -found - 1;
        long recovered = next < recoveries.size() ? Math.min(ended, recoveries.get(next)) : ended;
        return retried || ended - recovered > lateNanos ? recovered : ended;
    }
}
