package dsqlsim.alternative.aurora;

import dsqlsim.architecture.Client;
import dsqlsim.architecture.ClientSites.ClientSite;
import dsqlsim.architecture.Connection;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;

/**
 * One client connection to {@link RdsProxy}, and the database connection that it borrows. Until BEGIN is answered, a transaction has had
 * no effect, so the proxy can repeat it on another database connection. After that, a broken database connection ends the client's too.
 */
final class ProxySession implements Client {
    private static final long RETRY_NANOS = 100_000_000L;

    /** The time after which the proxy gives up a database connection that does not open. */
    private static final long CONNECT_TIMEOUT_NANOS = 1_000_000_000L;

    private final RdsProxy proxy;
    private final Connection front;
    private final ClientSite site;

    /** The database connection; null if there is none. */
    private Connection backend;

    private boolean backendOpen;
    private boolean lostBackend;

    /** The attempt whose BEGIN has not been answered; null if there is none. */
    private Attempt held;

    private long heldSinceNanos;

    ProxySession(RdsProxy proxy, Connection front, ClientSite site) {
        this.proxy = proxy;
        this.front = front;
        this.site = site;
    }

    /** The open database connection; null if there is none. */
    Connection backend() {
        return backendOpen ? backend : null;
    }

    void begin() {
        Attempt attempt = front.attempt;
        if (attempt.validation && proxy.host(site, front) != null) {
            answer(attempt, () -> front.client.began(front, attempt)); // The proxy answers a pool's test itself.
            return;
        }
        held = attempt;
        heldSinceNanos = proxy.world.now();
        borrow();
    }

    private void borrow() {
        if (backendOpen) {
            backend.attempt = held;
            proxy.database.begin(backend);
        } else if (backend == null) {
            open();
        }
    }

    private void open() {
        Connection opening = new Connection(
                front.id, front.workload, front.clientRegion, front.clientZone, front.endpoint, front.readers, this);
        opening.siteRegion = front.siteRegion;
        opening.instance = front.instance;
        opening.longLived = front.longLived;
        opening.initialUntilNanos = front.initialUntilNanos;
        opening.abandonedAtNanos = proxy.world.now() + CONNECT_TIMEOUT_NANOS;
        opening.ofProxy = true;
        opening.usesJava = front.usesJava;
        backend = opening;
        opening.attempt = held; // It selects the endpoint, but does not use the connection yet.
        proxy.database.connect(opening);
        opening.attempt = null;
        proxy.after(CONNECT_TIMEOUT_NANOS + 2 * proxy.world.nominalDelay(site, proxy.writer(site, front)), () -> {
            if (backend == opening && !backendOpen) {
                retryLater();
            }
        });
    }

    /** Gives up the database connection, and tries again for the held attempt unless it has waited too long. */
    private void retryLater() {
        closeBackend();
        Attempt attempt = held;
        if (attempt == null) {
            return;
        }
        attempt.refusedAsReadOnly = false;
        attempt.waitedForReader = proxy.config.proxyNeedsReader
                && front.readers
                && !attempt.plan.needsWriter()
                && proxy.host(site, front) != null;
        long waitedNanos = proxy.world.now() - heldSinceNanos;
        if (proxy.host(site, front) == null && waitedNanos >= front.silenceLimit(proxy.world.connectionTimeout())) {
            front.silent = true;
            disconnectClient();
        } else if (proxy.host(site, front) != null && waitedNanos >= proxy.waitNanos(attempt.waitedForReader)) {
            held = null;
            answer(attempt, () -> front.client.rejected(front, attempt, Outcome.FAILED_UNAVAILABLE));
        } else {
            // A wait for a reader can last minutes. Rarer tries are cheaper, and lengthen it by at most 2 %.
            proxy.after(Math.max(RETRY_NANOS, attempt.waitedForReader ? waitedNanos / 50 : 0), () -> {
                if (held == attempt && backend == null) {
                    borrow();
                }
            });
        }
    }

    private void closeBackend() {
        if (backend != null) {
            proxy.database.close(backend);
            lostBackend = true;
        }
        backend = null;
        backendOpen = false;
    }

    void disconnectClient() {
        close();
        proxy.forget(front);
        proxy.after(proxy.config.proxyDelay, () -> front.client.lost(front));
    }

    void rollback() {
        held = null;
        if (backendOpen) {
            proxy.database.rollback(backend);
            backend.attempt = null;
        }
    }

    void close() {
        held = null;
        closeBackend();
    }

    /** Closes the database connection if no transaction uses it. Returns true if it did. */
    boolean releaseIfIdle() {
        boolean idle = backendOpen && held == null && backend.attempt == null;
        if (idle) {
            closeBackend();
        }
        return idle;
    }

    /** Passes an answer on after the proxy's delay, unless the client has given the attempt up by then. */
    private void answer(Attempt attempt, Runnable delivery) {
        proxy.after(proxy.config.proxyDelay, () -> {
            if (front.attempt == attempt) {
                delivery.run();
            }
        });
    }

    /** An autocommit statement is one round trip, so only its last answer is delayed. */
    private void step(Attempt attempt, Runnable delivery) {
        if (attempt.autocommit) {
            delivery.run();
        } else {
            answer(attempt, delivery);
        }
    }

    private void end(Connection connection, Attempt attempt, Runnable delivery) {
        connection.attempt = null;
        answer(attempt, delivery);
    }

    // ---- answers of the database

    @Override
    public void connected(Connection connection) {
        if (connection == backend) {
            backendOpen = true;
            backend.openedAt = proxy.world.now();
            if (held != null) {
                held.coldPoolNanos += held.ofColdPool && !lostBackend ? proxy.world.now() - heldSinceNanos : 0;
                borrow();
            }
        }
    }

    @Override
    public void refused(Connection connection) {
        if (connection == backend) {
            retryLater();
        }
    }

    @Override
    public void turnedAway(Connection connection) {
        proxy.reclaimIdleConnection();
        refused(connection);
    }

    @Override
    public void lost(Connection connection) {
        if (connection != backend) {
            return;
        }
        if (held == null && backend.attempt != null) {
            disconnectClient();
        } else {
            retryLater();
        }
    }

    @Override
    public void began(Connection connection, Attempt attempt) {
        if (connection == backend && attempt == held) {
            held = null;
            if (attempt.beginsWithStatement) {
                front.client.began(front, attempt);
            } else {
                step(attempt, () -> front.client.began(front, attempt));
            }
        }
    }

    @Override
    public void answered(Connection connection, Attempt attempt, int statement) {
        step(attempt, () -> front.client.answered(front, attempt, statement));
    }

    @Override
    public void committed(Connection connection, Attempt attempt) {
        end(connection, attempt, () -> front.client.committed(front, attempt));
    }

    @Override
    public void rejected(Connection connection, Attempt attempt, Outcome outcome) {
        if (attempt != held) {
            end(connection, attempt, () -> front.client.rejected(front, attempt, outcome));
        } else if (connection == backend) {
            retryLater();
        }
    }

    @Override
    public void unknown(Connection connection, Attempt attempt) {
        if (attempt == held) {
            held = null;
        }
        end(connection, attempt, () -> front.client.unknown(front, attempt));
    }
}
