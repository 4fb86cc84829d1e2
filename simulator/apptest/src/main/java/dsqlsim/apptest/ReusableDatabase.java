package dsqlsim.apptest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import dsqlsim.apptest.control.VirtualTime;
import dsqlsim.scenario.Scenario;
import dsqlsim.serve.engine.InitScript;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.EmbeddedServer;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.postgres.RunDirectory;
import dsqlsim.serve.postgres.ScratchDatabase;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.ServeOptions;
import dsqlsim.serve.session.ServedCluster;
import dsqlsim.serve.sql.SqlRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A scratch database with a schema, which one run after another borrows. All of them share one PostgreSQL server per JVM. */
final class ReusableDatabase implements SqlBackend.BackendSource {
    static final SqlRules RULES = SqlRules.bundled();

    private static final int IDLE_MAX = 4;
    private static final int RUNS_PER_VACUUM = 100;
    private static final List<ReusableDatabase> IDLE = new ArrayList<>();

    @SuppressWarnings("UnusedVariable") // Its lock must be held as long as the server runs.
    private static RunDirectory directory;

    private static EmbeddedServer server;

    private final String schema;
    private final ScratchDatabase scratch;
    private final SqlBackend admin;
    private final List<KeptBackend> sessions = new ArrayList<>();
    private int runs;

    private ReusableDatabase(String schema) {
        this.schema = schema;
        PostgresAddress superuser = superuser();
        scratch = ScratchDatabase.create(superuser);
        admin = scratch.openAs(
                superuser, Map.of("session_replication_role", "replica", "synchronous_commit", "off", "jit", "off"));
        try {
            admin.script(resource("dsqlsim/apptest/repeatable.sql"));
            Map<String, String> clock = Map.of("dsqlsim.now", String.valueOf(VirtualTime.START.toEpochMilli() * 1000));
            InitScript.run(settings -> scratch.open(clock), "schema", schema, RULES, System.err::println);
            admin.script("select dsqlsim.save()");
        } catch (RuntimeException e) {
            drop();
            throw e;
        }
    }

    /** Reads a text from the class path. */
    static String resource(String name) {
        try {
            return Resources.toString(Resources.getResource(name), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static synchronized PostgresAddress superuser() {
        if (server == null) {
            try {
                directory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
                server = new EmbeddedServer(directory);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot start the embedded PostgreSQL: " + e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while PostgreSQL was starting", e);
            }
            // Autovacuum would change plans and the order of rows at arbitrary times.
            try (SqlBackend session = new PostgresConnection(server.address(), Map.of(), pid -> {})) {
                session.script("alter system set autovacuum = off");
                session.script("select pg_reload_conf()");
            }
        }
        return server.address();
    }

    static synchronized ReusableDatabase borrow(String schema) {
        for (int i = IDLE.size() - 1; i >= 0; i--) {
            if (IDLE.get(i).schema.equals(schema)) {
                return IDLE.remove(i);
            }
        }
        return new ReusableDatabase(schema);
    }

    /** Restores the initial data and deploys a cluster on it. */
    ServedCluster deploy(Scenario scenario, ServeOptions options) {
        if (runs % RUNS_PER_VACUUM == RUNS_PER_VACUUM - 1) {
            admin.script("vacuum pg_class");
        }
        // The open snapshot keeps PostgreSQL from pruning dead rows, which would reorder the live ones.
        admin.script(
                "begin; select dsqlsim.restore(" + new SplittableRandom(scenario.seed()).nextLong(1L << 32, 1L << 62)
                        + "); commit; begin isolation level repeatable read; select 1");
        return new ServedCluster(scenario, this, options, runs++ > 0);
    }

    /** Offers the database to later runs, unless its schema has changed. */
    void giveBack(boolean unchanged) {
        if (!unchanged) {
            drop();
            return;
        }
        admin.script("commit");
        synchronized (ReusableDatabase.class) {
            IDLE.add(this);
            if (IDLE.size() > IDLE_MAX) {
                IDLE.remove(0).drop();
            }
        }
    }

    private void drop() {
        sessions.forEach(each -> each.session.close());
        admin.close();
        scratch.close();
    }

    @Override
    public SqlBackend open(Map<String, String> settings) {
        for (int i = 0; i < sessions.size(); i++) {
            if (sessions.get(i).settings.equals(settings)) {
                return sessions.remove(i);
            }
        }
        return new KeptBackend(Map.copyOf(settings), scratch.open(settings));
    }

    /** A session that outlives its cluster, because starting one costs more than a whole run. */
    private final class KeptBackend implements SqlBackend {
        private final Map<String, String> settings;
        private final SqlBackend session;
        private boolean broken;
        private boolean used;

        KeptBackend(Map<String, String> settings, SqlBackend session) {
            this.settings = settings;
            this.session = session;
        }

        @Override
        public List<PgMessage> greeting() {
            return session.greeting();
        }

        @Override
        public List<PgMessage> exchange(List<PgMessage> messages) {
            used = true;
            try {
                return session.exchange(messages);
            } catch (SqlError e) {
                broken = true;
                throw e;
            }
        }

        /** Unlike DISCARD ALL, this keeps the plans of the engine's functions. */
        @Override
        public void reset() {
            if (used) {
                script("reset all; deallocate all; discard sequences; select pg_advisory_unlock_all()");
            }
            used = false;
        }

        @Override
        public void limitTime(long nanos) {
            session.limitTime(nanos);
        }

        @Override
        public boolean cancel() {
            return session.cancel();
        }

        @Override
        public void close() {
            if (broken) {
                session.close();
            } else {
                sessions.add(this);
            }
        }
    }
}
