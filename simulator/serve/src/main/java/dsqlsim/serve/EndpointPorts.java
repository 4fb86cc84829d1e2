package dsqlsim.serve;

import dsqlsim.serve.session.ServedCluster;
import dsqlsim.serve.session.WireSession;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;

/** The listening ports, one for each region, and the connections that they accept. */
final class EndpointPorts implements AutoCloseable {
    private static final int SOCKETS_MAX = 1000;
    private static final int ATTEMPTS_FOR_FREE_PORTS = 20;

    SSLContext tls;
    WallClockLoop loop;

    private final List<ServerSocket> listeners = new ArrayList<>();
    private final Set<ClientSocket> clients = ConcurrentHashMap.newKeySet();
    private final Map<Integer, WireSession> sessions = new ConcurrentHashMap<>();
    private ServedCluster cluster;

    /** Binds consecutive ports. If {@code firstPort} is 0, any free ones are taken. */
    EndpointPorts(InetAddress address, int firstPort, int count) throws IOException {
        for (int attempt = 1; listeners.isEmpty(); attempt++) {
            try {
                for (int i = 0; i < count; i++) {
                    bind(address, i == 0 ? firstPort : port(0) + i);
                }
            } catch (IOException e) {
                close();
                if (firstPort != 0 || attempt == ATTEMPTS_FOR_FREE_PORTS) {
                    throw e;
                }
            }
        }
    }

    private void bind(InetAddress address, int port) throws IOException {
        ServerSocket listener = new ServerSocket();
        listeners.add(listener);
        try {
            listener.bind(new InetSocketAddress(address, port), SOCKETS_MAX);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("port " + port + " cannot be used: " + e.getMessage(), e);
        }
    }

    int port(int region) {
        return listeners.get(region).getLocalPort();
    }

    void accept(ServedCluster served, WallClockLoop clock, SSLContext context) {
        cluster = served;
        loop = clock;
        tls = context;
        for (int i = 0; i < listeners.size(); i++) {
            int region = i;
            ServerSocket listener = listeners.get(i);
            daemon("dsqlsim listener", () -> accept(listener, region));
        }
    }

    private void accept(ServerSocket listener, int region) {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                ClientSocket client = new ClientSocket(this, socket, region);
                if (clients.size() >= SOCKETS_MAX) {
                    socket.close();
                    continue;
                }
                clients.add(client);
                daemon("dsqlsim reader", () -> {
                    try {
                        client.serve();
                    } finally {
                        clients.remove(client);
                    }
                });
            } catch (IOException e) {
                LockSupport.parkNanos(10_000_000); // The port was closed, or the process has run out of descriptors.
            }
        }
    }

    /** Opens a session whose client is in the region of its endpoint. */
    WireSession open(int region, ClientSocket peer) {
        WireSession session = cluster.open(region, region, peer);
        sessions.put(session.id(), session);
        return session;
    }

    void closed(WireSession session) {
        sessions.remove(session.id());
    }

    /** Carries out a cancel request. The cluster's thread may be blocked by the statement, so PostgreSQL is asked directly. */
    void cancel(int id, int secret) {
        WireSession session = sessions.get(id);
        if (session != null && session.secret() == secret && !session.interrupt()) {
            loop.post(session::cancel);
        }
    }

    /** Cancels whichever statement PostgreSQL is evaluating. */
    void interruptAll() {
        sessions.values().forEach(WireSession::interrupt);
    }

    static void daemon(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
        listeners.clear();
    }
}
