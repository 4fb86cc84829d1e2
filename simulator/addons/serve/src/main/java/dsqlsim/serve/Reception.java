package dsqlsim.serve;

import dsqlsim.serve.protocol.StartupCodes;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;

/**
 * Accepts connections, and handles the packets that come before a session: requests for encryption, health checks and cancel
 * requests. It has a thread of its own, because the statement that a client wants to cancel blocks the cluster's thread.
 */
final class Reception implements AutoCloseable {
    private static final long STARTUP_NANOS = 30_000_000_000L;
    /** Beyond this many connections that have not started a session, the oldest one is closed. */
    private static final int WAITING_MAX = 1000;

    private static final int REQUESTS_MAX = 3;
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int REQUEST_BYTES = 8;
    private static final int CANCEL_BYTES = 16;

    private final SSLContext tls;
    private final ClusterGroup sessions;
    private final Selector selector = Selector.open();
    private final ByteBuffer input = ByteBuffer.allocate(ClientChannel.READ_BYTES);
    private final Deque<NewConnection> waiting = new ArrayDeque<>();

    Reception(List<ServerSocketChannel> listeners, SSLContext tls, ClusterGroup sessions) throws IOException {
        this.tls = tls;
        this.sessions = sessions;
        for (int i = 0; i < listeners.size(); i++) {
            int region = i;
            ServerSocketChannel listener = listeners.get(i);
            Runnable accept = () -> accept(listener, region);
            listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT, accept);
        }
        Thread thread = new Thread(this::serve, "dsqlsim reception");
        thread.setDaemon(true);
        thread.start();
    }

    private void serve() {
        try {
            while (true) {
                selector.select(key -> ((Runnable) key.attachment()).run(), waiting.isEmpty() ? 0 : 1000);
                while (!waiting.isEmpty()
                        && (waiting.size() > WAITING_MAX
                                || System.nanoTime() - waiting.getFirst().since > STARTUP_NANOS)) {
                    waiting.getFirst().close();
                }
            }
        } catch (IOException | ClosedSelectorException e) {
            waiting.forEach(each -> each.channel.close());
        }
    }

    private void accept(ServerSocketChannel listener, int region) {
        try {
            SocketChannel socket = listener.accept();
            if (socket != null) {
                new NewConnection(new ClientChannel(socket), region).start();
            }
        } catch (IOException e) {
            LockSupport.parkNanos(10_000_000); // The port was closed, or the process has run out of descriptors.
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
    }

    /** A connection that has not sent its start-up packet yet. */
    private final class NewConnection implements Runnable {
        private final ClientChannel channel;
        private final int region;
        private final long since = System.nanoTime();
        private SelectionKey key;
        /** The start of an incomplete packet. */
        private byte[] received = {};

        private int requests;

        NewConnection(ClientChannel channel, int region) {
            this.channel = channel;
            this.region = region;
        }

        void start() {
            try {
                channel.socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
                key = channel.socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
                waiting.add(this);
            } catch (IOException e) {
                close();
            }
        }

        @Override
        public void run() {
            try {
                channel.flush();
                read();
                if (key.isValid()) {
                    key.interestOps(channel.isBlocked() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
                }
            } catch (IOException | RuntimeException | OutOfMemoryError e) { // The thread must survive any client.
                close();
            }
        }

        private void read() throws IOException {
            // The first plain bytes may be a TLS record, which must fit into the channel's buffer.
            boolean limited = !channel.isEncrypted() && received.length < CANCEL_BYTES;
            input.clear().limit(limited ? CANCEL_BYTES : input.capacity());
            channel.read(input.put(received));
            received = Arrays.copyOf(input.array(), input.position());
            if (received.length < REQUEST_BYTES) {
                return;
            }
            int code = input.getInt(4);
            if (!channel.isEncrypted() && received[0] == TLS_HANDSHAKE) {
                encrypt(input.flip());
            } else if (code == StartupCodes.TLS || code == StartupCodes.GSS_ENCRYPTION) {
                answer(code == StartupCodes.TLS && !channel.isEncrypted());
            } else if (code == HealthCheck.REQUEST_CODE) {
                channel.send(HealthCheck.answer());
                channel.flush();
                close();
            } else if (code != StartupCodes.CANCEL) {
                if (sessions.routesByName() && !StartupRoute.isComplete(received)) {
                    return;
                }
                key.cancel();
                waiting.remove(this);
                sessions.admit(channel, region, received);
            } else if (received.length >= CANCEL_BYTES) {
                if (input.getInt(0) == CANCEL_BYTES) { // PostgreSQL ignores a request of any other length.
                    sessions.cancel(input.getInt(8), input.getInt(12), channel::refuse);
                }
                close();
            }
        }

        private void answer(boolean encrypt) throws IOException {
            if (++requests > REQUESTS_MAX || encrypt && received.length > REQUEST_BYTES) {
                throw new IOException("the client did not wait for the answer");
            }
            channel.send(new byte[] {(byte) (encrypt ? 'S' : 'N')});
            channel.flush();
            received = Arrays.copyOfRange(received, REQUEST_BYTES, received.length);
            if (encrypt) {
                encrypt(ByteBuffer.wrap(received));
            }
        }

        private void encrypt(ByteBuffer consumed) {
            channel.encrypt(tls, consumed);
            received = new byte[0];
        }

        void close() {
            waiting.remove(this);
            channel.close();
        }
    }
}
