package dsqlsim.drill;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Bounds the drill's sessions on each server address. A session that waits does not notice that its client has left, so it counts until
 * the server closes it, or until a {@link SessionCensus} finds it gone. A login waits for a free place.
 */
final class SessionLimit {
    /** The time for which a login waits before it starts a census, and the pause between two of them. */
    private static final long CENSUS_MILLIS = 200;

    /** The sessions on one address. */
    private static final class ServerPlaces {
        final Set<CountedSocket> taken = new LinkedHashSet<>();
        boolean censusRuns;
    }

    private volatile long most;
    private final Map<SocketAddress, ServerPlaces> servers = new LinkedHashMap<>();
    private volatile boolean heldBack;
    /** Gets the connection of each census that could not list the sessions. */
    private volatile Consumer<Connection> whenUnlisted = connection -> {};

    /** The last of the {@code most} places is reserved for the set-up, the census and the audit. */
    SessionLimit(long most) {
        this.most = most;
    }

    /** Applies the bound of a plan whose pools were lowered. */
    void lowerTo(long sessions) {
        most = sessions;
    }

    void whenUnlisted(Consumer<Connection> action) {
        whenUnlisted = action;
    }

    /** Gives a socket a place, or throws when the time of its login is over. */
    void admit(CountedSocket socket, SocketAddress address) throws IOException {
        long start = System.nanoTime();
        ServerLogin login = socket.login;
        try {
            while (!login.isOverdue()) {
                // A login to a silent server would block the reserved place, even after the address has moved.
                boolean reserved = !login.ofLoad && isFull(address) && SessionCensus.answers(address);
                if (take(socket, address, reserved ? most : most - 1)) {
                    return;
                }
                if (login.ofLoad && System.nanoTime() - start >= TimeUnit.MILLISECONDS.toNanos(CENSUS_MILLIS)) {
                    startCensus(login, address);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (login.ofLoad && isFull(address)) {
            startCensus(login, address);
        }
        throw new SocketTimeoutException();
    }

    private synchronized ServerPlaces at(SocketAddress address) {
        return servers.computeIfAbsent(address, each -> new ServerPlaces());
    }

    private synchronized boolean isFull(SocketAddress address) {
        return at(address).taken.size() >= most - 1;
    }

    /** Takes a place, or waits a little for a release and returns false. */
    @SuppressWarnings("WaitNotInLoop") // The loop is in the caller.
    private synchronized boolean take(CountedSocket socket, SocketAddress address, long places)
            throws InterruptedException {
        if (at(address).taken.size() < places) {
            socket.server = address;
            return at(address).taken.add(socket);
        }
        wait(CENSUS_MILLIS);
        return false;
    }

    synchronized void release(CountedSocket socket) {
        socket.disconnect();
        if (socket.server != null && at(socket.server).taken.remove(socket)) {
            notifyAll();
        }
    }

    private synchronized void startCensus(ServerLogin login, SocketAddress address) {
        ServerPlaces server = at(address);
        List<CountedSocket> abandoned = server.censusRuns
                ? List.of()
                : server.taken.stream().filter(CountedSocket::isAbandoned).toList();
        if (!abandoned.isEmpty()) {
            server.censusRuns = true;
            heldBack = true;
            SessionCensus census = new SessionCensus(login.endpoint, login.host, address, abandoned);
            Shell.daemon(() -> run(census, server)).start();
        }
    }

    private void run(SessionCensus census, ServerPlaces server) {
        try {
            census.gone(whenUnlisted).forEach(this::release);
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(CENSUS_MILLIS));
        } finally {
            synchronized (this) {
                server.censusRuns = false;
            }
        }
    }

    /** Returns true if a login of the load had to wait for abandoned sessions. */
    boolean heldBack() {
        return heldBack;
    }

    /** Closes the load's sockets. Their sessions may live on, so they keep their places. */
    synchronized void disconnectLoad() {
        servers.values().stream()
                .flatMap(each -> each.taken.stream())
                .filter(each -> each.login.ofLoad)
                .forEach(CountedSocket::disconnect);
    }
}
