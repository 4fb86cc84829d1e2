package dsqlsim.serve.session;

import dsqlsim.serve.protocol.PgMessage;
import java.io.ByteArrayOutputStream;

/** Collects the messages for a client. In a simple query it holds the last command tag back until the commit has succeeded. */
final class ReplyBuffer {
    private static final int FLUSH_BYTES = 1 << 16;

    private final WireSession.SessionPeer peer;
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private PgMessage heldTag;

    /** True while a simple query runs. */
    boolean simple;

    ReplyBuffer(WireSession.SessionPeer peer) {
        this.peer = peer;
    }

    void add(PgMessage message) {
        if (!simple || message.type() != 'n') { // The simple protocol has no NoData.
            message.writeTo(bytes);
        }
        if (bytes.size() >= FLUSH_BYTES) {
            flush();
        }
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
