package dsqlsim.serve;

import dsqlsim.serve.protocol.StartupCodes;
import dsqlsim.serve.session.WireSession;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocket;

/** Carries bytes between one client's socket and its session. A client that floods or does not read holds up only itself. */
final class ClientSocket implements WireSession.SessionPeer {
    private static final int STARTUP_MILLIS = 30_000;
    private static final int TLS_HANDSHAKE = 0x16;
    /** Reading pauses while this much input waits for the session. It exceeds the largest message. */
    private static final long INPUT_BYTES_MAX = 20 << 20;
    /** A client that leaves this much output unread is disconnected. */
    private static final long OUTPUT_BYTES_MAX = 192 << 20;

    private static final byte[] END = {};

    private final EndpointPorts ports;
    private final Socket plain;
    private final int region;
    private final BlockingQueue<byte[]> output = new LinkedBlockingQueue<>();
    private final AtomicLong outputBytes = new AtomicLong();
    private final AtomicLong postedBytes = new AtomicLong();
    private volatile int backlog;
    private volatile boolean answered;
    private volatile boolean ended;
    /** Used on the cluster's thread only. */
    private WireSession session;

    ClientSocket(EndpointPorts ports, Socket plain, int region) {
        this.ports = ports;
        this.plain = plain;
        this.region = region;
    }

    /** Serves the connection on the calling thread until it ends. */
    void serve() {
        try {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(STARTUP_MILLIS);
            negotiate();
        } catch (IOException e) {
            // The client has gone, or has not spoken in time.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ports.loop.post(() -> {
                if (session != null) {
                    session.disconnect();
                }
            });
            closeSocket();
        }
    }

    /** Answers requests for encryption and cancel requests, which come before a session. */
    private void negotiate() throws IOException, InterruptedException {
        Socket socket = plain;
        for (int round = 0; round < 4; round++) {
            byte[] first = read(socket, 8);
            int code = ByteBuffer.wrap(first).getInt(4);
            if (socket == plain && first[0] == TLS_HANDSHAKE) {
                socket = secure(first);
            } else if (socket == plain && code == StartupCodes.TLS) {
                socket.getOutputStream().write('S');
                socket = secure(new byte[0]);
            } else if (code == StartupCodes.TLS || code == StartupCodes.GSS_ENCRYPTION) {
                socket.getOutputStream().write('N');
            } else if (code == StartupCodes.CANCEL) {
                ByteBuffer key = ByteBuffer.wrap(read(socket, 8));
                ports.cancel(key.getInt(), key.getInt());
                socket.close();
                return;
            } else {
                pump(socket, first);
                return;
            }
        }
    }

    private static byte[] read(Socket socket, int count) throws IOException {
        byte[] bytes = socket.getInputStream().readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException();
        }
        return bytes;
    }

    private Socket secure(byte[] consumed) throws IOException {
        SSLSocket tls =
                (SSLSocket) ports.tls.getSocketFactory().createSocket(plain, new ByteArrayInputStream(consumed), true);
        tls.setHandshakeApplicationProtocolSelector(
                (socket, offered) -> offered.contains("postgresql") ? "postgresql" : null);
        return tls;
    }

    private void pump(Socket socket, byte[] first) throws IOException, InterruptedException {
        EndpointPorts.daemon("dsqlsim writer", () -> write(socket));
        ports.loop.post(() -> session = ports.open(region, this));
        forward(first);
        InputStream in = socket.getInputStream();
        byte[] buffer = new byte[1 << 15];
        while (true) {
            int count;
            try {
                count = in.read(buffer);
            } catch (SocketTimeoutException e) {
                if (!answered) {
                    throw e;
                }
                plain.setSoTimeout(0);
                continue;
            }
            if (count < 0) {
                return;
            }
            forward(Arrays.copyOf(buffer, count));
            while (!ended && postedBytes.get() + backlog > INPUT_BYTES_MAX) {
                Thread.sleep(10);
                forward(new byte[0]); // Updates the backlog.
            }
        }
    }

    private void forward(byte[] bytes) {
        postedBytes.addAndGet(bytes.length);
        ports.loop.post(() -> {
            session.receive(bytes);
            backlog = session.backlog();
            postedBytes.addAndGet(-bytes.length);
        });
    }

    private void write(Socket socket) {
        try (socket) {
            OutputStream out = socket.getOutputStream();
            for (byte[] bytes = output.take(); bytes.length > 0; bytes = output.take()) {
                out.write(bytes);
                outputBytes.addAndGet(-bytes.length);
            }
        } catch (IOException e) {
            closeSocket(); // The reading thread then ends the session.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void closeSocket() {
        try {
            plain.close();
        } catch (IOException e) {
            // The connection is gone either way.
        }
    }

    @Override
    public void send(byte[] bytes) {
        answered = true;
        ports.loop.replied();
        if (outputBytes.addAndGet(bytes.length) <= OUTPUT_BYTES_MAX) {
            output.add(bytes);
        } else {
            closeSocket();
        }
    }

    @Override
    public void disconnected() {
        ended = true;
        ports.closed(session);
        output.add(END);
    }
}
