package dsqlsim.scenario;

import dsqlsim.workload.ClientSpec;
import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.RetrySpec.ExponentialBackoff;
import dsqlsim.workload.RetrySpec.Jitter;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The defaults of a client library, selected with {@code client: NAME} or {@code client: NAME@VERSION}.
 * docs/reference/clients.md lists them.
 *
 * @param retry its retry policy; null if it has none
 * @param pool its changes to the pool
 * @param source where the values were read
 */
record ClientPreset(String name, String version, RetrySpec retry, UnaryOperator<ConnectionsSpec> pool, String source) {
    private static final long MS = 1_000_000L;
    private static final long SECOND = 1_000 * MS;
    private static final long MINUTE = 60 * SECOND;
    private static final String CONNECTORS = "github.com/awslabs/aurora-dsql-connectors at 86183f6, ";

    /** Newer versions of a library come first. */
    static final List<ClientPreset> ALL = List.of(
            connector("dsql-jdbc", "1.5.0", "java/jdbc", conflicts(4, 100, 5_000, 0.25), usual -> usual),
            connector(
                    "dsql-pgx",
                    "0.4.0",
                    "go/pgx",
                    conflicts(4, 100, 5_000, 0.25),
                    usual -> closingIdle(recycled(usual, 4))),
            connector(
                    "dsql-npgsql",
                    "1.1.0",
                    "dotnet/npgsql",
                    conflicts(4, 100, 5_000, 0.25),
                    usual -> recycled(usual, 10)),
            connector(
                    "dsql-ruby-pg",
                    "1.1.0",
                    "ruby/pg",
                    conflicts(4, 100, 5_000, 0.25),
                    usual -> recycled(usual, 5).waitingFor(5 * SECOND)),
            connector("dsql-php-pdo", "0.1.1", "php/pdo_pgsql", conflicts(1, 100, 5_000, 1), usual -> usual),
            connector("dsql-python", "0.2.7", "python/connector", conflicts(4, 1, 100, 0.25), usual -> usual),
            connector(
                    "dsql-node-postgres",
                    "0.1.9",
                    "node/node-postgres",
                    conflicts(4, 1, 100, 0.25),
                    usual -> closingIdle(recycled(usual, 10))),
            connector(
                    "dsql-postgres-js",
                    "0.3.0",
                    "node/postgres-js",
                    conflicts(4, 1, 100, 0.25),
                    usual -> sized(usual, 10)),
            connector("dsql-sqlx", "0.2.2", "rust/sqlx", conflicts(3, 1, 100, 0.25), usual -> sized(usual, 10)),
            new ClientPreset(
                    "hikaricp",
                    "7.1.0",
                    null,
                    ClientPreset::hikari,
                    "github.com/brettwooldridge/HikariCP, read at 604d7d58; that 7.1.0 has these values is second hand"));

    private static ClientPreset connector(
            String name, String version, String folder, RetrySpec retry, UnaryOperator<ConnectionsSpec> pool) {
        return new ClientPreset(name, version, retry, pool, CONNECTORS + folder);
    }

    private static RetrySpec conflicts(int attempts, long baseMillis, long capMillis, double jitterShare) {
        return new RetrySpec(
                attempts,
                new ExponentialBackoff(baseMillis * MS, capMillis * MS, Jitter.ADDITIVE, jitterShare),
                null,
                false,
                true);
    }

    /** The connectors that have a pool replace connections after 55 minutes, without jitter. */
    private static ConnectionsSpec recycled(ConnectionsSpec usual, int size) {
        return new ConnectionsSpec(
                size, 55 * MINUTE, 0, usual.connectTimeoutNanos(), usual.waitNanos(), usual.policy());
    }

    private static ConnectionsSpec sized(ConnectionsSpec usual, int size) {
        return new ConnectionsSpec(
                size,
                usual.maxAgeNanos(),
                usual.maxAgeJitter(),
                usual.connectTimeoutNanos(),
                usual.waitNanos(),
                usual.policy());
    }

    private static ConnectionsSpec closingIdle(ConnectionsSpec usual) {
        return new ConnectionsSpec(
                usual.pool(),
                usual.maxAgeNanos(),
                usual.maxAgeJitter(),
                usual.connectTimeoutNanos(),
                usual.waitNanos(),
                usual.policy().closingIdleAfter(10 * MINUTE));
    }

    /**
     * HikariCP does not evict a connection after SQLSTATE 25006, and sets no socket timeout on a connection in use. A thread takes the
     * connection that it used last (ConcurrentBag.borrow).
     */
    private static ConnectionsSpec hikari(ConnectionsSpec usual) {
        PoolPolicy policy = new PoolPolicy(true, true, PoolPolicy.TCP, 5 * SECOND, WorkloadSpec.NONE, true, false);
        long connectTimeout =
                usual.connectTimeoutNanos() == WorkloadSpec.NONE ? 30 * SECOND : usual.connectTimeoutNanos();
        return new ConnectionsSpec(10, 30 * MINUTE, 0.25, connectTimeout, 30 * SECOND, policy);
    }

    /** Reads one library or a list. Later ones override earlier ones, and without a connector nothing is retried. */
    static ClientSpec parse(Cursor yaml, ClientSpec usual) {
        List<ClientPreset> chosen = yaml.byForm(
                "a client library or a list of them",
                one -> List.of(named(one)),
                many -> many.list(ClientPreset::named),
                null);
        if (chosen == null || chosen.isEmpty()) {
            return usual;
        }
        RetrySpec retry = new RetrySpec(1, usual.retry().backoff(), null, false);
        ConnectionsSpec connections = usual.connections();
        for (ClientPreset each : chosen) {
            retry = each.retry == null ? retry : each.retry;
            connections = each.pool.apply(connections);
        }
        return new ClientSpec(chosen.stream().map(ClientPreset::id).toList(), retry, connections);
    }

    private static ClientPreset named(Cursor yaml) {
        String word = yaml.value(Shape.word(ClientLibraries.words()));
        return ALL.stream()
                .filter(each -> each.name.equals(word) || each.id().equals(word))
                .findFirst()
                .orElse(ALL.get(0));
    }

    String id() {
        return name + "@" + version;
    }
}
