package dsqlsim.apptest;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/** The socket factory that {@link SimulatedApp#jdbcUrl} names. Its sockets lead to the calling actor's cluster, never to a network. */
public final class MemorySocketFactory extends SocketFactory {
    private final String region;

    public MemorySocketFactory(String region) {
        this.region = region;
    }

    @Override
    public Socket createSocket() throws IOException {
        return new MemorySocket(RunMonitor.of(MemorySocket.caller()), region);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return createSocket();
    }
}
