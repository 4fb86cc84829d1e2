package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.serve.engine.InitScript;
import dsqlsim.serve.engine.RestorableDatabase;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.ScratchDatabase;
import dsqlsim.serve.protocol.MessageFramer;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import dsqlsim.serve.session.ClusterListener;
import dsqlsim.serve.session.ServeOptions;
import dsqlsim.serve.session.ServeScenario;
import dsqlsim.serve.session.ServedCluster;
import dsqlsim.serve.session.WireSession;
import dsqlsim.serve.sql.SqlRules;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** A served cluster in virtual time, with clients that speak the protocol in memory. */
final class VirtualCluster implements AutoCloseable {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;

    final ScratchDatabase database;
    final ServedCluster cluster;
    /** The copy of a template on which the cluster runs instead of {@link #database}, or null. */
    private RestorableDatabase copy;

    VirtualCluster(String schema, String... overrides) {
        this(schema, SqlRules.bundled(), overrides);
    }

    VirtualCluster(String schema, SqlRules rules, String... overrides) {
        this(ScratchDatabase.create(SharedPostgres.fastestAddress()), schema, rules, overrides);
    }

    VirtualCluster(ScratchDatabase database, String schema, SqlRules rules, String... overrides) {
        this(database, schema, rules, false, overrides);
    }

    /** Returns a cluster as {@code --fast} makes it. */
    static VirtualCluster fast(String schema, String... overrides) {
        return new VirtualCluster(
                ScratchDatabase.create(SharedPostgres.fastestAddress()), schema, SqlRules.bundled(), true, overrides);
    }

    private VirtualCluster(ScratchDatabase database, String schema, SqlRules rules, boolean fast, String... overrides) {
        this.database = database;
        InitScript.run(database, "schema.sql", schema, rules, warning -> {});
        cluster = deploy(database, rules, fast, overrides);
    }

    /** A cluster that supports snapshots, on a copy that it closes. */
    VirtualCluster(RestorableDatabase copy, boolean fast, String... overrides) {
        this(copy, SqlRules.bundled(), fast, overrides);
    }

    VirtualCluster(RestorableDatabase copy, SqlRules rules, boolean fast, String... overrides) {
        this.copy = copy;
        database = null;
        cluster = deploy(copy, rules, fast, overrides);
    }

    private static ServedCluster deploy(
            SqlBackend.BackendSource database, SqlRules rules, boolean fast, String... overrides) {
        ServedCluster cluster;
        try {
            cluster = new ServedCluster(
                    ServeScenario.read(ServeScenario.DEFAULT, List.of(overrides)),
                    database,
                    new ServeOptions(rules, 0, 0, new ClusterListener() {}, fast, List.of()),
                    database instanceof RestorableDatabase);
        } catch (InvalidScenario e) {
            throw new IllegalArgumentException(e);
        }
        cluster.run().keepAwake();
        return cluster;
    }

    void pass(long nanos) {
        cluster.advanceTo(cluster.now() + nanos);
    }

    VirtualClient connect(int region) {
        return connect(region, "admin");
    }

    VirtualClient connect(int region, String user) {
        VirtualClient client = new VirtualClient(region);
        client.exchange(PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "user", user, ""));
        return client;
    }

    @Override
    public void close() {
        cluster.close();
        if (copy == null) {
            database.close();
        } else {
            copy.close();
        }
    }

    /** Summarizes replies: an error by its SQLSTATE and conflict code, else the rows, else the last tag. */
    static String summary(List<PgMessage> replies) {
        StringJoiner rows = new StringJoiner(" ");
        String tag = "(no reply)";
        for (PgMessage reply : replies) {
            if (reply.type() == 'E') {
                return reply.field('C')
                        + reply.field('M')
                                .replaceAll("(?s).*\\((OC00.)\\)|.*", " $1")
                                .stripTrailing();
            } else if (reply.type() == 'D') {
                rows.add(String.join("|", reply.columns()));
            } else if (reply.type() == 'C') {
                tag = reply.reader().text();
            }
        }
        return rows.length() > 0 ? rows.toString() : tag;
    }

    final class VirtualClient implements WireSession.SessionPeer {
        final WireSession session;
        boolean disconnected;
        boolean encrypted = true;
        private final MessageFramer framer = new MessageFramer(Integer.MAX_VALUE);

        VirtualClient(int region) {
            session = cluster.open(region, region, this);
        }

        /** Runs a simple query and summarizes its replies. */
        String sql(String sql) {
            return summary(exchange(PgMessage.of('Q', sql)));
        }

        /** Runs a simple query that must succeed. */
        void run(String sql) {
            List<PgMessage> replies = exchange(PgMessage.of('Q', sql));
            assertThat(replies.stream().filter(each -> each.type() == 'E').map(each -> each.field('M')))
                    .as(sql)
                    .isEmpty();
            assertThat(disconnected).isFalse();
        }

        void post(PgMessage... messages) {
            session.receive(PgMessage.encode(List.of(messages)));
        }

        List<PgMessage> exchange(PgMessage... messages) {
            post(messages);
            return await();
        }

        /** Advances the time until the session no longer waits, and returns what it has sent. */
        List<PgMessage> await() {
            for (long end = cluster.now() + 400 * SECOND; session.isWaiting() && !disconnected; pass(MILLI)) {
                assertThat(cluster.now()).isLessThan(end);
            }
            List<PgMessage> replies = new ArrayList<>();
            for (PgMessage reply = framer.next(); reply != null; reply = framer.next()) {
                replies.add(reply);
            }
            return replies;
        }

        @Override
        public void send(byte[] bytes) {
            framer.add(bytes, bytes.length);
        }

        @Override
        public boolean isEncrypted() {
            return encrypted;
        }

        @Override
        public void disconnected() {
            disconnected = true;
        }
    }
}
