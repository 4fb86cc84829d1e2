package dsqlsim.serve.protocol;

import java.util.Arrays;

/** Cuts a stream of bytes into messages. It allocates memory only for bytes that have arrived, whatever a length field claims. */
public final class MessageFramer {
    private static final int STARTUP_BYTES_MAX = 10_000;
    private static final int INITIAL_BYTES = 4096;
    private static final int KEPT_BYTES = 1 << 17;

    private final int messageBytesMax;
    private byte[] buffer = new byte[INITIAL_BYTES];
    private int from;
    private int to;

    public MessageFramer(int messageBytesMax) {
        this.messageBytesMax = messageBytesMax;
    }

    public void add(byte[] bytes, int count) {
        if (count > buffer.length - to) {
            int held = buffered();
            byte[] target = 2L * (held + count) <= buffer.length ? buffer : new byte[2 * (held + count)];
            System.arraycopy(buffer, from, target, 0, held);
            buffer = target;
            from = 0;
            to = held;
        }
        System.arraycopy(bytes, 0, buffer, to, count);
        to += count;
    }

    /** The number of bytes that have not been taken as messages. */
    public int buffered() {
        return to - from;
    }

    /** Takes the next message, or returns null if it is incomplete. */
    public PgMessage next() {
        return buffered() < 5 ? null : take((char) (buffer[from] & 0xff), from + 1, messageBytesMax);
    }

    /** Takes the next start-up packet, or returns null if it is incomplete. */
    public PgMessage nextStartup() {
        return buffered() < 4 ? null : take(PgMessage.STARTUP, from, STARTUP_BYTES_MAX);
    }

    private PgMessage take(char type, int lengthAt, int bytesMax) {
        int length = 0;
        for (int i = 0; i < 4; i++) {
            length = length << 8 | buffer[lengthAt + i] & 0xff;
        }
        if (length < 4 || length > bytesMax) {
            throw SqlError.fatal("08P01", "invalid message length " + length + "; the limit is " + bytesMax + " bytes");
        }
        if (to - lengthAt < length) {
            return null;
        }
        from = lengthAt + length;
        PgMessage message = new PgMessage(type, Arrays.copyOfRange(buffer, lengthAt + 4, from));
        if (from == to) {
            from = 0;
            to = 0;
            buffer = buffer.length > KEPT_BYTES ? new byte[INITIAL_BYTES] : buffer;
        }
        return message;
    }
}
