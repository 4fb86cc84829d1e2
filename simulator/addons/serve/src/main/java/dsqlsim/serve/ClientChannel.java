package dsqlsim.serve;

import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** A client's socket, with or without TLS. No call blocks. One thread at a time may use it. */
final class ClientChannel {
    /** The size of the buffers that {@link #read} takes. They hold the text of all the records that one call can decrypt. */
    static final int READ_BYTES = 1 << 16;

    private static final int WRITE_BYTES = 1 << 16;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    final SocketChannel socket;

    private final Deque<ByteBuffer> queue = new ArrayDeque<>();
    private long queuedBytes;
    /** The bytes that must be written next. */
    private ByteBuffer unsent = NOTHING;

    private SSLEngine tls;
    private ByteBuffer encryptedInput;
    private ByteBuffer encryptedOutput;

    ClientChannel(SocketChannel socket) {
        this.socket = socket;
    }

    boolean isEncrypted() {
        return tls != null;
    }

    /** Starts TLS. {@code consumed} holds the start of the handshake if that has already been read. */
    void encrypt(SSLContext context, ByteBuffer consumed) {
        tls = context.createSSLEngine();
        tls.setUseClientMode(false);
        tls.setHandshakeApplicationProtocolSelector(
                (engine, offered) -> offered.contains("postgresql") ? "postgresql" : null);
        encryptedInput =
                ByteBuffer.allocate(tls.getSession().getPacketBufferSize()).put(consumed);
        encryptedOutput = ByteBuffer.allocate(tls.getSession().getPacketBufferSize());
    }

    /** Adds the bytes that have arrived to a buffer. The end of the connection throws an {@link EOFException}. */
    void read(ByteBuffer into) throws IOException {
        int before = into.position();
        boolean ended = socket.read(tls == null ? into : encryptedInput) < 0;
        if (tls != null) {
            decrypt(into);
            ended |= tls.isInboundDone();
        }
        if (ended && into.position() == before) {
            throw new EOFException();
        }
    }

    private void decrypt(ByteBuffer into) throws IOException {
        encryptedInput.flip();
        while (encryptedInput.hasRemaining()) {
            SSLEngineResult result = tls.unwrap(encryptedInput, into);
            if (result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
                flush();
            }
            if (result.bytesConsumed() == 0) {
                break;
            }
        }
        if (!encryptedInput.compact().hasRemaining()) {
            throw new SSLException("the record is too large");
        }
    }

    /** Queues bytes for {@link #flush}. */
    void send(byte[] bytes) {
        queue.add(ByteBuffer.wrap(bytes));
        queuedBytes += bytes.length;
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /** Returns true if the socket refused bytes in the last {@link #flush}. */
    boolean isBlocked() {
        return unsent.hasRemaining();
    }

    /** Writes as much as the socket takes. */
    void flush() throws IOException {
        while (unsent.hasRemaining() || takeNext()) {
            socket.write(unsent);
            if (unsent.hasRemaining()) {
                return;
            }
        }
    }

    private boolean takeNext() throws IOException {
        ByteBuffer first = queue.isEmpty() ? NOTHING : queue.getFirst();
        int before = first.remaining();
        if (tls == null) {
            unsent = first.slice(first.position(), Math.min(WRITE_BYTES, before));
            first.position(first.position() + unsent.remaining());
        } else {
            for (Runnable task = tls.getDelegatedTask(); task != null; task = tls.getDelegatedTask()) {
                task.run();
            }
            if (before > 0 || tls.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                tls.wrap(first, encryptedOutput.clear());
                unsent = encryptedOutput.flip();
            }
        }
        queuedBytes -= before - first.remaining();
        if (!first.hasRemaining()) {
            queue.poll();
        }
        return unsent.hasRemaining();
    }

    /** Sends an error to a client that has no session, and closes the socket. */
    void refuse(SqlError error) {
        send(PgMessage.encode(List.of(error.response())));
        try {
            read(ByteBuffer.allocate(READ_BYTES)); // Closing a socket with unread input would reset it.
            flush();
        } catch (IOException e) {
            // The client has gone.
        }
        close();
    }

    /** Closes the socket and drops the unsent bytes. */
    void close() {
        queue.clear();
        queuedBytes = 0;
        try (socket) {
            if (tls != null && socket.isOpen()) {
                tls.closeOutbound();
                flush();
            }
        } catch (IOException e) {
            // The connection is gone either way.
        }
    }
}
