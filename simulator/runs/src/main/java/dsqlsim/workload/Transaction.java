package dsqlsim.workload;

import dsqlsim.architecture.Connection;
import dsqlsim.kernel.Event;
import dsqlsim.kernel.Event.Deferred;
import dsqlsim.kernel.TimerLane;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.random.Randomness;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.OpenWaits;
import dsqlsim.txn.Operation;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.workload.ClientSide.EventKinds;
import dsqlsim.workload.Hosting.RequestRoute;
import dsqlsim.workload.Hosting.ZoneInstances;
import dsqlsim.workload.PoolSlots.Chain;
import dsqlsim.workload.PoolSlots.Slot;
import org.jspecify.annotations.Nullable;

/** One transaction and its client, from the offer to the end, retries included. The object then serves the next one. */
final class Transaction extends Chain.ChainLink<Transaction> {
    /** A broken connection fails without a round trip. This delay lets time advance in a closed loop. */
    private static final long LOCAL_ERROR_NANOS = 1_000_000L;

    /** The value of {@link #next} while the client works before it sends BEGIN. */
    private static final int BEGIN = -1;

    private final Workload workload;
    private final ClientSide at;
    /** The limit of the wait for a connection, then the attempt's timeout; or the transaction's deadline. */
    private final Event timer = new Deferred(EventKinds.ATTEMPT_TIMEOUT, this::timedOut);

    private final Event pause = new Deferred(EventKinds.PAUSE, this::onPauseEnd);
    private final Event validation = new Deferred(EventKinds.ATTEMPT_TIMEOUT, this::onValidationLimit);

    private Arrivals.User user;

    /** The zone that took the request; null for external clients. */
    private ZoneInstances zone;
    /** The pool that the request uses; null if no instance took it. */
    Pool pool;
    /** The number of an external client, which decides its zone. In an open loop, each request has its own. */
    long client;

    /** The outcome of a request that no instance runs; null for all others. */
    private Outcome rejection;

    private long id;
    private long serial;
    private Plan plan;
    private long offeredAt;

    private Attempt attempt;
    private Slot slot;

    /** True if a pool of full size would have had an idle connection for the current attempt. */
    private boolean poolHadRoom;
    /** When the operation that is not yet answered was asked. */
    private long askedAt;
    /** The back-off before the current attempt. */
    private long pausedNanos;

    /** The connection that reloaded its catalog when it refused the previous attempt, or null. */
    private Slot refreshed;

    private boolean backingOff;
    /** The statement to send next; the number of statements stands for COMMIT. */
    private int next;

    Transaction(Workload workload) {
        this.workload = workload;
        this.at = workload.at();
    }

    void offer(long newSerial, Plan newPlan, Arrivals.User newUser, RequestRoute route) {
        zone = route.zone();
        rejection = switch (route.admission()) {
            case HOME, STANDBY -> null;
            case UNREACHABLE -> Outcome.FAILED_CONNECTION;
            case OVER_CAPACITY -> Outcome.FAILED_UNAVAILABLE;
        };
        pool = zone == null ? null : workload.pool().of(zone);
        client = newUser == null ? workload.offered() : newUser.index();
        user = newUser;
        serial = newSerial;
        id = Ids.transaction(at.workload(), newSerial);
        plan = newPlan;
        offeredAt = at.now();
        pausedNanos = 0;
        refreshed = null;
        at.observer().offered(at.workload(), at.region(), id, plan, offeredAt);
        attempt(1);
    }

    private void attempt(int number) {
        Attempt previous = attempt;
        attempt = new Attempt(Ids.attempt(id, number), plan, number, at.region(), offeredAt, at.now());
        attempt.failures = previous == null ? null : previous.failures;
        attempt.coldPoolNanos = previous == null ? 0 : previous.coldPoolNanos;
        if (at.fleet() == null) {
            pool = workload.pool().external.of(this);
        }
        if (rejection == null && !pool.isAlive()) {
            rejection = Outcome.FAILED_CONNECTION;
        }
        if (rejection != null) {
            attempt.overCapacity = rejection == Outcome.FAILED_UNAVAILABLE;
            at.observer().started(attempt);
            at.simulation().after(workload.errorNanos(), pause);
            return;
        }
        attempt.endpoint = pool.endpoint();
        attempt.autocommit =
                at.spec().autocommit() && plan.statements == 1 && plan.workNanos == 0 && plan.pauseBefore(0) == 0;
        attempt.beginsWithStatement =
                at.spec().client().beginsWithStatement() && !attempt.autocommit && plan.statements > 0;
        attempt.describesStatements = at.spec().client().describesStatements();
        at.observer().started(attempt);
        if (at.bug() == PlantedBug.TIMEOUT_INCLUDES_THE_WAIT) {
            startTimer(at.spec().timeoutNanos(), workload.timeouts());
        } else {
            startTimer(at.spec().connections().waitNanos(), workload.waits());
        }
        poolHadRoom = pool.hasRoom();
        attempt.ofFirstQueue = previous == null ? pool.joinsFirstQueue(workload.offered()) : previous.ofFirstQueue;
        pool.acquire(this);
    }

    private void startTimer(long nanos, TimerLane lane) {
        long untilDeadline = untilDeadline();
        if (untilDeadline < nanos) {
            at.simulation().after(untilDeadline, timer);
        } else if (lane != null) {
            lane.start(timer);
        }
    }

    private long untilDeadline() {
        long deadline = at.spec().deadlineNanos();
        return deadline == WorkloadSpec.NONE ? deadline : deadline - (at.now() - offeredAt);
    }

    // ---- one attempt, step by step

    /** The connection that a retry after a schema change asks for, or null. It asks once. */
    Slot takePreferredSlot() {
        Slot preferred = refreshed;
        refreshed = null;
        return preferred;
    }

    void granted(Slot granted) {
        slot = granted;
        attempt.ofColdPool = pool.isCold();
        attempt.coldPoolNanos += poolHadRoom && attempt.ofColdPool ? at.now() - attempt.startedAt : 0;
        long validationNanos = at.spec().connections().policy().validationNanos();
        if (pool.validates(slot)) {
            // A test without a limit of its own is an ordinary request, which the timeout covers.
            validate(
                    validationNanos == PoolPolicy.TCP
                            ? Math.min(validationNanos, at.spec().timeoutNanos())
                            : validationNanos);
        } else {
            begin();
        }
    }

    /** The pool handed out a broken connection, and has already taken it back. */
    void grantedBroken() {
        attempt.gotBrokenConnection = at.spec().connections().policy().keepsBroken();
        at.simulation().cancel(timer);
        at.simulation().after(LOCAL_ERROR_NANOS, pause);
    }

    /** Tests the connection with a round trip. The attempt still counts as waiting for a connection. */
    private void validate(long limitNanos) {
        Attempt test = new Attempt(attempt.id, plan, attempt.number, at.region(), offeredAt, at.now());
        test.validation = true;
        test.endpoint = connection().endpoint;
        connection().attempt = test;
        at.simulation().after(limitNanos, validation);
        at.gateway().begin(connection());
    }

    private void begin() {
        at.simulation().cancel(validation);
        slot.grantedAt = at.now();
        if (at.bug() != PlantedBug.TIMEOUT_INCLUDES_THE_WAIT) {
            at.simulation().cancel(timer);
            startTimer(at.spec().timeoutNanos(), workload.timeouts());
        }
        attempt.endpoint = connection().endpoint;
        attempt.beganAt = at.now();
        attempt.applicationRegion = connection().instance == null ? -1 : connection().instance.region;
        connection().attempt = attempt;
        at.observer().sent(attempt);
        sendAfter(attempt.beginsWithStatement ? plan.pauseBefore(0) : 0, BEGIN);
    }

    void began() {
        if (validation.pending()) {
            begin();
            return;
        }
        if (attempt.beginsWithStatement) {
            // The client does not wait for BEGIN, so the whole round trip counts for the statement.
            at.observer().answered(attempt, Operation.BEGIN, at.now(), at.now());
            at.gateway().statement(connection(), 0);
        } else {
            at.observer().answered(attempt, Operation.BEGIN, askedAt, at.now());
            proceed(0);
        }
    }

    /** Sends a statement, or COMMIT after the last one, as soon as the client's own work before it is done. */
    private void proceed(int statement) {
        sendAfter(statement < plan.statements ? plan.pauseBefore(statement) : plan.workNanos, statement);
    }

    private void sendAfter(long workNanos, int statement) {
        next = statement;
        if (workNanos > 0) {
            at.simulation().after(workNanos, pause);
        } else {
            sendNext();
        }
    }

    private void sendNext() {
        if (next == BEGIN) {
            askedAt = at.now();
            at.gateway().begin(connection());
        } else if (next < plan.statements) {
            statement(next);
        } else {
            commit();
        }
    }

    private void statement(int statement) {
        askedAt = at.now();
        at.gateway().statement(connection(), statement);
    }

    void answered(int statement) {
        attempt.answered = plan.to(statement);
        Operation operation = plan.writesIn(statement) ? Operation.STATEMENT : Operation.READ;
        at.observer().answered(attempt, operation, askedAt, at.now());
        proceed(statement + 1);
    }

    private void commit() {
        askedAt = at.now();
        attempt.commitSentAt = at.now();
        at.gateway().commit(connection());
    }

    /** Returns the time for which the running attempt has waited for an answer. */
    long unansweredNanos() {
        return at.now() - (validation.pending() ? slot.grantedAt : askedAt);
    }

    boolean doesClientWork() {
        return slot != null && pause.pending();
    }

    /** Returns the number of its rows and statements. */
    int size() {
        return plan.rows.length + plan.statements;
    }

    long waitsSinceNanos() {
        return attempt.startedAt;
    }

    private Connection connection() {
        return slot.connection;
    }

    /** Reports the operation whose answer the client waits for, if there is one. */
    void reportWait(OpenWaits waits) {
        Operation operation = awaited();
        if (operation != null) {
            waits.atClient(attempt, operation, askedAt);
        }
    }

    private @Nullable Operation awaited() {
        if (slot == null || validation.pending() || pause.pending()) {
            return null;
        }
        if (next == BEGIN && !attempt.beginsWithStatement) {
            return Operation.BEGIN;
        }
        if (next < plan.statements) {
            return plan.writesIn(Math.max(0, next)) ? Operation.STATEMENT : Operation.READ;
        }
        return Operation.COMMIT;
    }

    // ---- how an attempt ends

    /** The database answered for good; the connection is usable. */
    void ended(Outcome outcome) {
        if (validation.pending()) {
            failedValidation();
            return;
        }
        Slot used = slot;
        if (outcome == Outcome.COMMITTED) {
            at.observer().answered(attempt, Operation.COMMIT, askedAt, at.now());
        }
        refreshed = outcome == Outcome.ABORTED_OCC_CATALOG && !attempt.abortInjected ? used : null;
        if (attempt.refusedBy != null) {
            at.observer().refusedAtLimit(attempt.refusedBy, at.now());
        }
        close(outcome);
        if (pool.connectsPerRequest() && !(outcome.aborted() && workload.retries(attempt))) {
            used.expiresAt = at.now();
        }
        pool.release(used, outcome);
        decide();
    }

    /** Returns true if the current attempt began at a time, and still waits for a connection of a pool. */
    boolean waitsFor(Pool source, long sinceNanos) {
        return attempt != null && attempt.startedAt == sinceNanos && pool == source && chained();
    }

    /** The attempt gets no connection. {@code limit} is null unless a connection limit refused it. */
    void refused(ConnectionLimit limit) {
        attempt.refusedBy = limit;
        close(Outcome.FAILED_CONNECTION);
        decide();
    }

    /** The connection is gone. */
    void connectionLost(Outcome outcome) {
        if (validation.pending()) {
            waitAgain();
            return;
        }
        close(mayHaveCommitted() ? Outcome.UNKNOWN : outcome);
        decide();
    }

    /** The instance that ran the transaction has failed or is cut off from its users, so nothing retries it. */
    void instanceFailed() {
        close(attempt.beganAt >= 0 && mayHaveCommitted() ? Outcome.UNKNOWN : Outcome.FAILED_CONNECTION);
        finish(false);
    }

    /** An autocommit write may commit as soon as it is sent, unless the server has refused it. */
    private boolean mayHaveCommitted() {
        return attempt.commitSentAt >= 0 || (attempt.autocommit && !plan.readOnly() && !attempt.refusedAsReadOnly);
    }

    private void timedOut() {
        Slot used = slot;
        if (used == null) {
            attempt.refusedBy = pool.limitedBy;
            close(Outcome.FAILED_CONNECTION);
            pool.leave(this);
        } else if (validation.pending()) {
            close(Outcome.FAILED_CONNECTION);
            pool.abandon(used, pool.testExhaustedWait(used));
        } else {
            recordTimeout(untilDeadline() > 0 ? FiredTimers.TIMEOUT : FiredTimers.DEADLINE);
            long had = at.now() - attempt.beganAt;
            if (had < at.spec().timeoutNanos() && untilDeadline() > 0) {
                at.observer()
                        .broke(
                                "gives-a-connection-its-timeout",
                                at.spec().name(),
                                had,
                                at.spec().timeoutNanos(),
                                at.now());
            }
            close(mayHaveCommitted() ? Outcome.UNKNOWN : Outcome.FAILED_TIMEOUT);
            pool.abandon(used);
        }
        decide();
    }

    void recordTimeout(String setting) {
        at.timers().fired(setting, slot.connection.isUnanswered(), slot.grantedAt, at.now());
        attempt.timedOutAt = at.now();
    }

    private void failedValidation() {
        Slot used = slot;
        waitAgain();
        pool.abandon(used, true);
    }

    private void waitAgain() {
        at.simulation().cancel(validation);
        slot = null;
        pool.requeue(this);
    }

    private void close(Outcome outcome) {
        attempt.lastOperation = awaited();
        attempt.lastSentAt = askedAt;
        at.simulation().cancel(validation);
        at.simulation().cancel(timer);
        at.simulation().cancel(pause);
        slot = null;
        attempt.outcome = outcome;
        attempt.endedAt = at.now();
        at.observer().ended(attempt);
        workload.attemptEnded();
    }

    // ---- what happens then

    private void decide() {
        if (attempt.outcome == Outcome.COMMITTED) {
            if (zone != null) {
                zone.checkPath(attempt);
            }
            finish(true);
        } else if (!workload.retries(attempt) || !backsOff()) {
            finish(false);
        }
    }

    /** True if there will be another attempt: before the deadline, and within the budget. */
    private boolean backsOff() {
        long key = Randomness.key(Randomness.key(workload.retryKey(), serial), attempt.number);
        pausedNanos = workload.backoff().nanos(attempt.number, pausedNanos, key);
        if (pausedNanos >= untilDeadline() || !workload.budget().take(at.now())) {
            return false;
        }
        backingOff = true;
        at.simulation().after(pausedNanos, pause);
        return true;
    }

    private void finish(boolean succeeded) {
        at.observer().finished(id, attempt, succeeded, attempt.number);
        Arrivals.User who = user;
        user = null;
        plan = null;
        attempt = null;
        workload.finished(this, succeeded);
        if (who != null) {
            who.done();
        }
    }

    /** The time limit of a validation. It is pending exactly while a validation runs. */
    private void onValidationLimit() {
        boolean own =
                at.now() - slot.grantedAt >= at.spec().connections().policy().validationNanos();
        recordTimeout(own ? FiredTimers.VALIDATION : FiredTimers.TIMEOUT);
        attempt.validationTimedOut = true;
        failedValidation();
    }

    /** The end of the client's own work, of a back-off, or of a user's wait for an error. */
    private void onPauseEnd() {
        if (backingOff) {
            backingOff = false;
            attempt(attempt.number + 1);
        } else if (rejection != null) {
            close(rejection);
            finish(false);
        } else if (slot == null) {
            refused(null);
        } else {
            sendNext();
        }
    }
}
