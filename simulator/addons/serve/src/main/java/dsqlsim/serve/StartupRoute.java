package dsqlsim.serve;

import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.MessageFramer;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.protocol.StartupCodes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The cluster that a new connection asks for.
 *
 * @param bytes the input for its session
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record StartupRoute(String database, byte[] bytes) {
    /** Returns true if a start-up packet has fully arrived, or if its length is invalid. */
    static boolean isComplete(byte[] received) {
        try {
            return framed(received).nextStartup() != null;
        } catch (SqlError e) {
            return true;
        }
    }

    private static MessageFramer framed(byte[] received) {
        MessageFramer framer = new MessageFramer(received.length);
        framer.add(received, received.length);
        return framer;
    }

    /**
     * Takes the database name out of a complete start-up packet, because each cluster has only the database postgres. An invalid
     * packet throws an {@link SqlError}.
     */
    static StartupRoute of(byte[] received) {
        BodyReader body = framed(received).nextStartup().reader();
        int version = body.int32();
        if (version >> 16 != StartupCodes.PROTOCOL_3 >> 16) {
            throw SqlError.fatal("0A000", "unsupported frontend protocol; the server supports 3.0");
        }
        String database = "";
        List<Object> parts = new ArrayList<>(List.of(version));
        for (String name = body.text(); !name.isEmpty(); name = body.text()) {
            if (name.equals("database")) {
                database = body.text();
            } else {
                parts.addAll(List.of(name, body.text()));
            }
        }
        parts.add("");
        byte[] packet = PgMessage.encode(List.of(PgMessage.of(PgMessage.STARTUP, parts.toArray())));
        byte[] rest = Arrays.copyOfRange(received, ByteBuffer.wrap(received).getInt(), received.length);
        return new StartupRoute(
                database.isEmpty() ? ClusterGroup.DEFAULT_DATABASE : database,
                ByteBuffer.allocate(packet.length + rest.length)
                        .put(packet)
                        .put(rest)
                        .array());
    }
}
