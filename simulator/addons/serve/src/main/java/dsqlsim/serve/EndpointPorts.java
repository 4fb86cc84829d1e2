package dsqlsim.serve;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;

/** The listening ports, one for each region. */
final class EndpointPorts implements AutoCloseable {
    private static final int BACKLOG = 1000;
    private static final int ATTEMPTS_FOR_FREE_PORTS = 20;

    private final List<ServerSocketChannel> listeners = new ArrayList<>();

    /** Binds consecutive ports. If {@code firstPort} is 0, any free ones are taken. */
    EndpointPorts(InetAddress address, int firstPort, int count) throws IOException {
        for (int attempt = 1; listeners.isEmpty(); attempt++) {
            try {
                for (int i = 0; i < count; i++) {
                    bind(address, i == 0 ? firstPort : port(0) + i);
                }
            } catch (IOException e) {
                close();
                if (firstPort != 0 || attempt == ATTEMPTS_FOR_FREE_PORTS) {
                    throw e;
                }
            }
        }
    }

    private void bind(InetAddress address, int port) throws IOException {
        ServerSocketChannel listener = address instanceof Inet4Address
                ? ServerSocketChannel.open(StandardProtocolFamily.INET)
                : ServerSocketChannel.open();
        listeners.add(listener);
        try {
            listener.socket().bind(new InetSocketAddress(address, port), BACKLOG);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("port " + port + " cannot be used: " + e.getMessage(), e);
        }
    }

    int port(int region) {
        return listeners.get(region).socket().getLocalPort();
    }

    List<ServerSocketChannel> listeners() {
        return listeners;
    }

    @Override
    public void close() throws IOException {
        for (ServerSocketChannel listener : listeners) {
            listener.close();
        }
        listeners.clear();
    }
}
