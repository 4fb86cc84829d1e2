package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The exchange of {@code --health}. Its request takes the place of a start-up packet, so it opens no session. */
final class HealthCheck {
    /** In PostgreSQL's range of special requests, where PostgreSQL itself answers with an error. */
    static final int REQUEST_CODE = 1234 << 16 | 0xD501;

    private static final int REQUEST_BYTES = 8;
    private static final int TIMEOUT_MILLIS = 3000;

    private HealthCheck() {}

    static byte[] answer() {
        return "dsqlsim\n".getBytes(US_ASCII);
    }

    /** Returns true if {@code dsqlsim serve} is ready on a port. */
    static boolean isAnswered(InetAddress address, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(REQUEST_BYTES)
                            .putInt(REQUEST_BYTES)
                            .putInt(REQUEST_CODE)
                            .array());
            return Arrays.equals(socket.getInputStream().readNBytes(answer().length), answer());
        } catch (IOException e) {
            return false;
        }
    }
}
