package dsqlsim.apptest;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.EmbeddedServer;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.postgres.RunDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;

/** An embedded PostgreSQL server for one database at a time, because DSQL's names postgres and admin exist only once per server. */
final class PrivateServer {
    /** Servers without a database. Emptying one costs much less than starting another. */
    private static final Deque<PrivateServer> SPARE = new ConcurrentLinkedDeque<>();

    @SuppressWarnings("UnusedVariable") // Its lock must be held as long as the server runs.
    private final RunDirectory directory;

    private final EmbeddedServer server;

    private PrivateServer() throws IOException, InterruptedException {
        directory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
        server = new EmbeddedServer(directory);
        // Autovacuum would change plans and the order of rows at arbitrary times.
        try (SqlBackend session = connect(superuser())) {
            session.script("alter system set autovacuum = off");
            session.script("select pg_reload_conf()");
        }
    }

    /** Returns a server whose database postgres is empty. */
    static PrivateServer take() {
        PrivateServer spare = SPARE.poll();
        if (spare != null) {
            spare.empty();
            return spare;
        }
        try {
            return new PrivateServer();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the embedded PostgreSQL: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while PostgreSQL was starting", e);
        }
    }

    PostgresAddress superuser() {
        return server.fastestAddress();
    }

    void giveBack() {
        SPARE.add(this);
    }

    private void empty() {
        PostgresAddress own = superuser();
        try (SqlBackend session =
                connect(new PostgresAddress(own.host(), own.port(), "template1", own.user(), own.password()))) {
            session.script("drop database postgres with (force)");
            for (List<String> role : session.query("select oid::regrole from pg_roles where oid >= 16384")) {
                session.script("drop owned by " + role.get(0) + " cascade");
            }
            for (List<String> role : session.query(
                    "select string_agg(oid::regrole::text, ', ' order by oid desc) from pg_roles where oid >= 16384"
                            + " having count(*) > 0")) {
                session.script("delete from pg_auth_members where roleid >= 16384 or member >= 16384;"
                        + " delete from pg_shdepend where classid = 'pg_auth_members'::regclass; drop role "
                        + role.get(0));
            }
            session.script("create database postgres template template0");
        }
    }

    private static SqlBackend connect(PostgresAddress address) {
        return new PostgresConnection(address, Map.of(), pid -> {});
    }
}
