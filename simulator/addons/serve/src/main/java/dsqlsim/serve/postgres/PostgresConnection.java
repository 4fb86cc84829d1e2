package dsqlsim.serve.postgres;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.MessageFramer;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.protocol.StartupCodes;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/** A session of a real PostgreSQL server. It reads while it writes, because a large COPY makes the server talk before it has read all. */
public final class PostgresConnection implements SqlBackend {
    private static final int CONNECT_MILLIS = 10_000;
    /** A statement that ignores its cancellation for this long loses its session. */
    private static final long CANCEL_GRACE_NANOS = 3_000_000_000L;

    private static final int RESULT_BYTES_MAX = 128 << 20;

    private final SocketAddress server;
    private final IntConsumer terminator;
    private final MessageFramer framer = new MessageFramer(RESULT_BYTES_MAX);
    private final ByteBuffer received = ByteBuffer.allocate(1 << 15);
    private final List<PgMessage> greeting = new ArrayList<>();
    private SocketChannel channel;
    private Selector selector;
    private SelectionKey key;
    private ByteBuffer unsent = ByteBuffer.allocate(0);
    private int pid;
    private int secret;
    private long limitNanos;
    private volatile boolean busy;

    /** Connects. {@code terminator} ends a server process by its id. A failure throws a fatal {@link SqlError}. */
    public PostgresConnection(PostgresAddress address, Map<String, String> settings, IntConsumer terminator) {
        this.terminator = terminator;
        server = address.host().startsWith("/")
                ? UnixDomainSocketAddress.of(address.host() + "/.s.PGSQL." + address.port())
                : new InetSocketAddress(address.host(), address.port());
        try {
            channel = connect();
            channel.configureBlocking(false);
            selector = Selector.open();
            key = channel.register(selector, SelectionKey.OP_READ);
            start(address, settings);
        } catch (IOException e) {
            close();
            throw SqlError.fatal("08006", "cannot connect to PostgreSQL at " + address + ": " + e.getMessage());
        } catch (SqlError e) {
            close();
            throw e;
        }
    }

    private SocketChannel connect() throws IOException {
        if (server instanceof UnixDomainSocketAddress) {
            return SocketChannel.open(server);
        }
        SocketChannel opened = SocketChannel.open();
        try {
            opened.socket().connect(server, CONNECT_MILLIS);
            return opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    private void start(PostgresAddress address, Map<String, String> settings) throws IOException {
        List<Object> parts = new ArrayList<>(
                List.of(StartupCodes.PROTOCOL_3, "user", address.user(), "database", address.database()));
        settings.forEach((name, value) -> parts.addAll(List.of(name, value)));
        parts.add("");
        send(List.of(PgMessage.of(PgMessage.STARTUP, parts.toArray())));
        PasswordExchange password = new PasswordExchange(address);
        long deadline = System.nanoTime() + CONNECT_MILLIS * 1_000_000L;
        while (true) {
            PgMessage message = next(deadline, true);
            if (message == null) {
                throw new IOException("no answer");
            }
            BodyReader body = message.reader();
            switch (message.type()) {
                case 'E' -> throw new SqlError(message);
                case 'S' -> greeting.add(message);
                case 'K' -> {
                    pid = body.int32();
                    secret = body.int32();
                }
                case 'R' -> {
                    PgMessage answer = password.answer(body);
                    send(answer == null ? List.of() : List.of(answer));
                }
                case 'Z' -> {
                    return;
                }
                default -> {}
            }
        }
    }

    @Override
    public List<PgMessage> greeting() {
        return greeting;
    }

    @Override
    public void limitTime(long nanos) {
        limitNanos = nanos;
    }

    @Override
    public List<PgMessage> exchange(List<PgMessage> messages) {
        busy = true;
        try {
            send(messages);
            return collect();
        } catch (IOException e) {
            throw abandon(SqlError.fatal("08006", "the connection to PostgreSQL was lost"));
        } catch (SqlError e) {
            throw abandon(e);
        } finally {
            busy = false;
        }
    }

    private List<PgMessage> collect() throws IOException {
        List<PgMessage> replies = new ArrayList<>();
        long deadline = System.nanoTime() + limitNanos;
        long resultBytes = 0;
        SqlError cancelled = null;
        while (true) {
            PgMessage message = next(deadline, limitNanos > 0);
            char type = message == null ? 0 : message.type();
            boolean data = type == 'D' || type == 'd';
            resultBytes += data ? message.size() + 48 : 0; // With the overhead of its objects.
            boolean tooLarge = resultBytes > RESULT_BYTES_MAX;
            if (cancelled == null && (message == null || tooLarge)) {
                cancelled = tooLarge
                        ? new SqlError("53200", "the result exceeds dsqlsim's limit of 128 MiB")
                        : new SqlError("57014", "canceling statement due to statement timeout")
                                .withHint(
                                        "A slow statement stops all sessions of dsqlsim serve. See --statement-limit.");
                cancel();
                deadline = System.nanoTime() + CANCEL_GRACE_NANOS;
            } else if (message == null) {
                throw SqlError.fatal(cancelled.state(), cancelled.getMessage());
            }
            if (type == 'Z') {
                if (tooLarge && replies.stream().noneMatch(each -> each.type() == 'E')) {
                    // The statement has finished, so the caller must still learn of its effects.
                    replies.add(cancelled.response().withField('C', RESULT_DROPPED));
                }
                return replies;
            } else if (type == 'E' && new SqlError(message).isFatal()) {
                throw new SqlError(message);
            } else if (type == 'E' && cancelled != null && message.field('C').equals("57014")) {
                replies.add(cancelled.response());
            } else if (message != null && !(data && tooLarge)) {
                replies.add(message);
            }
        }
    }

    private SqlError abandon(SqlError error) {
        if (channel.isOpen()) {
            close();
            terminator.accept(pid);
        }
        return error;
    }

    private void send(List<PgMessage> messages) throws IOException {
        unsent = ByteBuffer.wrap(PgMessage.encode(messages));
        channel.write(unsent);
    }

    /** Returns the next message, or null if the deadline applies and has passed. */
    private PgMessage next(long deadline, boolean limited) throws IOException {
        for (PgMessage message = framer.next(); ; message = framer.next()) {
            if (message != null) {
                return message;
            }
            long left = deadline - System.nanoTime();
            if (limited && left <= 0) {
                return null;
            }
            key.interestOps(SelectionKey.OP_READ | (unsent.hasRemaining() ? SelectionKey.OP_WRITE : 0));
            selector.select(ready -> {}, limited ? left / 1_000_000 + 1 : 0);
            int count = channel.read(received.clear());
            if (count < 0) {
                throw new EOFException("the server closed the connection");
            }
            framer.add(received.array(), count);
            if (unsent.hasRemaining()) {
                channel.write(unsent);
            }
        }
    }

    @Override
    public boolean cancel() {
        if (!busy) {
            return false;
        }
        try (SocketChannel socket = connect();
                Selector closing = Selector.open()) {
            socket.write(ByteBuffer.wrap(
                    PgMessage.encode(List.of(PgMessage.of(PgMessage.STARTUP, StartupCodes.CANCEL, pid, secret)))));
            socket.configureBlocking(false).register(closing, SelectionKey.OP_READ);
            return closing.select(CONNECT_MILLIS) > 0; // The server closes the connection when it has sent the signal.
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            if (selector != null) {
                selector.close();
            }
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // The session is gone either way.
        }
    }
}
