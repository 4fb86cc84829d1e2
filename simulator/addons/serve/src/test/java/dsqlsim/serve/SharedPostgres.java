package dsqlsim.serve;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.DatabaseTemplate;
import dsqlsim.serve.postgres.EmbeddedServer;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.postgres.RunDirectory;
import dsqlsim.serve.postgres.ScratchDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** One embedded server and one template for all tests of a JVM. Both are removed when the JVM ends. */
final class SharedPostgres {
    private static RunDirectory directory;
    private static EmbeddedServer server;
    private static RunDirectory templateDirectory;
    private static DatabaseTemplate template;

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

    /** Returns the address of a new database on the shared server. It replaces an earlier database of that name. */
    static PostgresAddress newDatabase(String name) {
        PostgresAddress admin = address();
        try (SqlBackend setup = new PostgresConnection(admin, Map.of(), _ -> {})) {
            setup.script("drop database if exists " + name + " with (force)");
            setup.script("create database " + name);
        }
        return new PostgresAddress(admin.host(), admin.port(), name, admin.user(), admin.password());
    }

    /** The address by which connections take the least CPU time. */
    static PostgresAddress fastestAddress() {
        address();
        return server.fastestAddress();
    }

    /** An empty database with DSQL's names. Each copy has a server, and so roles, of its own. */
    static synchronized DatabaseTemplate template() throws IOException {
        if (template == null) {
            templateDirectory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
            try (EmbeddedServer own = new EmbeddedServer(templateDirectory)) {
                template = own.toTemplate(ScratchDatabase.adopt(own.fastestAddress()));
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
        return template;
    }

    static String url() {
        PostgresAddress address = address();
        return "postgresql://" + address.user() + ":" + address.password() + "@127.0.0.1:" + address.port()
                + "/postgres";
    }
}
