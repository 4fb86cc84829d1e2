package dsqlsim.serve.session;

import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import java.util.ArrayList;
import java.util.List;

/** Collects the data of a COPY FROM STDIN, so that PostgreSQL never waits for a client. */
final class CopyInput {
    private static final int BYTES_MAX = 64 << 20;

    final QueryPortal portal;
    final List<PgMessage> messages = new ArrayList<>();
    private int bytes;

    CopyInput(QueryPortal portal) {
        this.portal = portal;
    }

    /** Takes the client's next message, and returns true if it ends the data. */
    boolean accept(PgMessage message) {
        switch (message.type()) {
            case 'd', 'c' -> {
                bytes += message.size();
                if (bytes > BYTES_MAX) {
                    throw new SqlError("54000", "transaction size limit exceeded");
                }
                messages.add(message);
                return message.type() == 'c';
            }
            case 'f' ->
                throw new SqlError(
                        "57014", "COPY from stdin failed: " + message.reader().text());
            case 'H', 'S' -> {
                return false;
            }
            default ->
                throw SqlError.fatal(
                        "08P01", "unexpected message type " + (int) message.type() + " during COPY from stdin");
        }
    }
}
