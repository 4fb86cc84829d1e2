package dsqlsim.serve.session;

import dsqlsim.serve.protocol.PgMessage;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the messages for a client. In a simple query it holds the last command tag back until the commit has succeeded. */
final class ReplyBuffer {
    private static final int FLUSH_BYTES = 1 << 16;

    private final WireSession.SessionPeer peer;
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private PgMessage heldTag;
    /** The ParameterStatus messages by name. As in PostgreSQL, they wait for ReadyForQuery or BackendKeyData. */
    private final Map<String, PgMessage> changedParameters = new LinkedHashMap<>();

    /** True while a simple query runs. */
    boolean simple;
    /** True while a FunctionCall runs, which also counts as a simple query. */
    boolean fastPath;
    /** The client's encoding, or null if it needs no conversion. */
    @Nullable
    ClientEncoding encoding;

    ReplyBuffer(WireSession.SessionPeer peer) {
        this.peer = peer;
    }

    void add(PgMessage message) {
        if (message.type() == 'S') {
            changedParameters.put(message.reader().text(), message);
            return;
        }
        if (message.type() == 'Z' || message.type() == 'K') {
            changedParameters.values().forEach(this::write);
            changedParameters.clear();
        }
        if (fastPath && message.type() == 'D') {
            write(FastPathCall.response(message));
        } else if (!(simple && message.type() == 'n' || fastPath && message.type() == 'C')) {
            write(message); // The simple protocol has no NoData, and a fast-path call has no tag.
        }
        if (bytes.size() >= FLUSH_BYTES) {
            flush();
        }
    }

    private void write(PgMessage message) {
        (encoding == null ? message : encoding.toClient(message)).writeTo(bytes);
    }

    /** Adds the message that ends a statement. */
    void complete(PgMessage tag) {
        if (simple) {
            heldTag = tag;
        } else {
            add(tag);
        }
    }

    void releaseTag() {
        if (heldTag != null) {
            add(heldTag);
            heldTag = null;
        }
    }

    void dropTag() {
        heldTag = null;
    }

    void flush() {
        if (bytes.size() > 0) {
            byte[] all = bytes.toByteArray();
            bytes = new ByteArrayOutputStream(256);
            peer.send(all);
        }
    }
}
