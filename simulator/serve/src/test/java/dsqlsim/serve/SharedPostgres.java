package dsqlsim.serve;

import dsqlsim.serve.postgres.EmbeddedServer;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;

/** One embedded server for all tests of a JVM. It stops when the JVM ends. */
final class SharedPostgres {
    private static RunDirectory directory;
    private static EmbeddedServer server;

    private SharedPostgres() {}

    static synchronized PostgresAddress address() {
        if (server == null) {
            try {
                directory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
                server = new EmbeddedServer(directory);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        return server.address();
    }

    static String url() {
        PostgresAddress address = address();
        return "postgresql://" + address.user() + ":" + address.password() + "@127.0.0.1:" + address.port()
                + "/postgres";
    }
}
