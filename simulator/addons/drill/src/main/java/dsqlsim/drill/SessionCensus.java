package dsqlsim.drill;

import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Asks the server behind an address which abandoned sessions it still has. After a failover behind a proxy it has none of them, although
 * their sockets stay silent.
 */
record SessionCensus(RealEndpoint endpoint, String host, SocketAddress address, List<CountedSocket> abandoned) {
    private static final int ANSWER_SECONDS = 1;
    /** The length and the code of the protocol's SSLRequest. */
    private static final long SSL_REQUEST = (8L << 32) | 80_877_103;

    private static final String OWN =
            " FROM pg_stat_activity WHERE usename = session_user AND application_name = current_setting('application_name')";

    /** Returns false if a server is silent. The test opens no session. */
    static boolean answers(SocketAddress address) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address, 1000 * ANSWER_SECONDS);
            socket.setSoTimeout(1000 * ANSWER_SECONDS);
            new DataOutputStream(socket.getOutputStream()).writeLong(SSL_REQUEST);
            if (socket.getInputStream().read() < 0) {
                throw new EOFException();
            }
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    /**
     * Returns the sessions that have ended. If the server is down or cannot list them, those are the ones with a broken connection.
     *
     * @param whenUnlisted gets the connection to a server that does not list its sessions, if no place becomes free
     */
    List<CountedSocket> gone(Consumer<Connection> whenUnlisted) {
        ServerLogin login = new ServerLogin(endpoint, false, address);
        try (Connection connection = endpoint.connect(login, host, "any", ANSWER_SECONDS);
                Statement statement = connection.createStatement()) {
            try {
                return gone(statement, login.socket.pid);
            } catch (SQLException e) {
                if (abandoned.stream().noneMatch(CountedSocket::isClosed)) {
                    whenUnlisted.accept(connection);
                }
                throw e;
            }
        } catch (SQLException e) {
            boolean unknown = SqlErrors.isTimeout(e) || SqlErrors.ofConnect(e) != WireAnswer.REFUSED;
            return abandoned.stream()
                    .filter(each -> !unknown && each.isClosed())
                    .toList();
        }
    }

    private List<CountedSocket> gone(Statement statement, int announcedPid) throws SQLException {
        Map<Integer, Boolean> idleByPid = new TreeMap<>();
        int ownPid = 0;
        try (ResultSet rows = statement.executeQuery("SELECT pid, state LIKE 'idle%', pg_backend_pid()" + OWN)) {
            while (rows.next()) {
                idleByPid.put(rows.getInt(1), rows.getBoolean(2));
                ownPid = rows.getInt(3);
            }
        }
        if (idleByPid.remove(ownPid) == null) {
            throw new SQLException("the server does not list its sessions");
        }
        if (ownPid != announcedPid) {
            // A pooler announces ids of its own, so only the number of busy sessions is known.
            return abandoned.stream()
                    .skip(Collections.frequency(idleByPid.values(), false))
                    .toList();
        }
        for (CountedSocket each : abandoned) {
            if (idleByPid.getOrDefault(each.pid, false)) {
                // The network lost the request or its answer. Another name could also be that of the user's sessions.
                statement.execute("SELECT pg_terminate_backend(pid)" + OWN + " AND pid = " + each.pid
                        + " AND application_name = '" + RealEndpoint.APPLICATION + "'");
                each.disconnect();
            }
        }
        return abandoned.stream()
                .filter(each -> !idleByPid.containsKey(each.pid))
                .toList();
    }
}
