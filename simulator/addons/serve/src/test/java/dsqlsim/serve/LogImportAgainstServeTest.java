package dsqlsim.serve;

import static dsqlsim.serve.VirtualCluster.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.pgbench.LogImport;
import dsqlsim.pgbench.MigrationReport.TypeAborts;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.report.Contention.TransactionAborts;
import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.EmbeddedServer;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.postgres.RunDirectory;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs generated applications on PostgreSQL at read committed, imports the log, and compares its predictions with the aborts on
 * {@code serve}. That runs in virtual time, with the arrivals and client times that the clients measured on PostgreSQL. A busy machine
 * therefore changes both runs alike.
 */
@Tag("manual")
class LogImportAgainstServeTest {
    private static final int SECONDS = 60;
    private static final int CONNECTIONS = 60;
    private static final List<String> TABLES = List.of("steady", "recent", "paired", "bucket");
    private static final String SCHEMA = TABLES.stream()
            .map(each -> "create table " + each + " (id int primary key, n int);\n")
            .collect(Collectors.joining());

    /** One transaction. The run on PostgreSQL replaces its planned times by the measured ones. */
    private static final class AppRequest {
        final String table;
        final String sql;
        long startNanos;
        long workNanos;
        boolean aborted;

        AppRequest(String table, long key, double startSeconds, double workSeconds) {
            this.table = table;
            sql = "INSERT INTO %s VALUES (%d, 1) ON CONFLICT (id) DO UPDATE SET n = %1$s.n + 1".formatted(table, key);
            startNanos = Math.round(1e9 * startSeconds);
            workNanos = Math.round(1e9 * workSeconds);
        }
    }

    private static List<AppRequest> application(Random random) {
        List<AppRequest> requests = new ArrayList<>();
        for (String table : TABLES) {
            double rate = 10 + random.nextInt(8);
            double work = 0.02 + 0.03 * random.nextDouble();
            double period = 0.3 + random.nextDouble();
            int rows = 2 + random.nextInt(3);
            double pairs = 0.4 + 0.6 * random.nextDouble();
            for (double at = 0; at < SECONDS; at -= Math.log(random.nextDouble()) / rate) {
                long key = switch (table) {
                    case "steady" -> random.nextInt(rows);
                    case "recent" -> (long) (at / period) - (long) (-Math.log(random.nextDouble()) * rows / 3);
                    case "paired" -> random.nextInt(1_000_000);
                    default -> (long) (at / period);
                };
                requests.add(new AppRequest(table, key, at, work * (0.5 + random.nextDouble())));
                if (table.equals("paired") && random.nextDouble() < pairs) {
                    requests.add(new AppRequest(table, key, at + work * random.nextDouble() / 2, work));
                }
            }
        }
        return requests;
    }

    /** The application runs for a minute of real time, so only the search runs this test. */
    @Test
    @Searched(SearchArea.SAFETY)
    void theLogOfPostgresPredictsTheAbortsOnServe() throws Exception {
        List<AppRequest> requests = application(new Random(7919L + Campaign.firstSeed()));
        LogImport log = runOnPostgres(requests);
        runOnServe(requests);

        String scenario = log.scenario("imported", null, true);
        Map<String, Double> simulated = Dsqlsim.yaml(Campaign.input("scenario.yaml", OneSeed.scenario(scenario)))
                .set("topology.architecture", "dsql-single-region")
                .run()
                .result()
                .contention()
                .transactions()
                .stream()
                .collect(Collectors.toMap(TransactionAborts::name, TransactionAborts::abortRate));
        List<TypeAborts> types = log.report().dsql().aborts();
        assertThat(types).hasSameSizeAs(TABLES).allSatisfy(type -> {
            double served = requests.stream()
                    .filter(each -> type.transaction().equals("update-" + each.table))
                    .collect(Collectors.averagingInt(each -> each.aborted ? 1 : 0));
            System.out.printf(
                    Locale.ROOT,
                    "%s: serve %.3f, commit rule %.3f, scenario %.3f%n",
                    type.transaction(),
                    served,
                    type.abortRate(),
                    simulated.get(type.transaction()));
            assertThat(served).isGreaterThan(0.05);
            assertThat(List.of(type.abortRate(), simulated.get(type.transaction())))
                    .as("%s in%n%s", type.transaction(), scenario)
                    .allSatisfy(each -> assertThat(each).isCloseTo(served, within(Math.max(0.03, served / 5))));
        });
    }

    private static LogImport runOnPostgres(List<AppRequest> requests) throws Exception {
        Map<String, String> settings =
                Map.of("log_min_messages", "warning", "log_min_duration_statement", "0", "synchronous_commit", "off");
        BlockingQueue<SqlBackend> pool = new ArrayBlockingQueue<>(CONNECTIONS);
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(CONNECTIONS);
        try (RunDirectory directory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
                EmbeddedServer server = new EmbeddedServer(directory)) {
            try (SqlBackend setup = new PostgresConnection(server.address(), Map.of(), pid -> {})) {
                setup.script(SCHEMA);
            }
            for (int i = 0; i < CONNECTIONS; i++) {
                pool.add(new PostgresConnection(server.fastestAddress(), settings, pid -> {}));
            }
            long origin = System.nanoTime() + 1_000 * MILLI;
            List<Future<?>> runs = new ArrayList<>();
            for (AppRequest each : requests) {
                long delay = origin + each.startNanos - System.nanoTime();
                runs.add(threads.schedule(() -> run(each, pool, origin), delay, TimeUnit.NANOSECONDS));
            }
            for (Future<?> each : runs) {
                each.get();
            }
            pool.forEach(SqlBackend::close);
            LogImport log = new LogImport(List.of(new SqlFile("schema.sql", SCHEMA, 1)), null);
            try (InputStream file = Files.newInputStream(directory.path().resolve("data.log"))) {
                log.read("postgres.log", file);
            }
            return log;
        } finally {
            threads.shutdownNow();
        }
    }

    private static AppRequest run(AppRequest request, BlockingQueue<SqlBackend> pool, long origin)
            throws InterruptedException {
        SqlBackend connection = pool.take();
        request.startNanos = System.nanoTime() - origin;
        connection.script("BEGIN");
        long before = System.nanoTime();
        connection.script(request.sql);
        long after = System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(request.workNanos);
        request.workNanos = System.nanoTime() - origin - request.startNanos - (after - before);
        connection.script("COMMIT");
        pool.add(connection);
        return request;
    }

    /** A request on {@code serve}, with the statements that it has not sent yet. */
    private static final class ServedRequest {
        final AppRequest request;
        final VirtualClient client;
        final Deque<String> statements;
        long readyNanos = -1;

        ServedRequest(AppRequest request, VirtualClient client) {
            this.request = request;
            this.client = client;
            statements = new ArrayDeque<>(List.of(request.sql, "COMMIT"));
            client.post(PgMessage.of('Q', "BEGIN"));
        }

        /** Sends the next statement if it is due. Returns true at the end of the transaction. */
        boolean advance(long nowNanos) {
            if (client.session.isWaiting()) {
                return false;
            }
            if (readyNanos < 0) {
                String reply = VirtualCluster.summary(client.await());
                assertThat(reply).isIn("BEGIN", "INSERT 0 1", "COMMIT", "40001 OC000");
                request.aborted |= reply.startsWith("40001");
                readyNanos = nowNanos + (statements.size() == 1 ? request.workNanos : 0);
            }
            if (statements.isEmpty()) {
                return true;
            }
            if (nowNanos >= readyNanos) {
                client.post(PgMessage.of('Q', statements.remove()));
                readyNanos = -1;
            }
            return false;
        }
    }

    private static void runOnServe(List<AppRequest> requests) {
        requests.sort(Comparator.comparingLong(each -> each.startNanos));
        try (VirtualCluster served = new VirtualCluster(SCHEMA, "topology.architecture=dsql-single-region")) {
            Deque<VirtualClient> idle = new ArrayDeque<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                idle.add(served.connect(0));
            }
            long origin = served.cluster.now();
            Deque<AppRequest> waiting = new ArrayDeque<>(requests);
            List<ServedRequest> running = new ArrayList<>();
            while (!waiting.isEmpty() || !running.isEmpty()) {
                long now = served.cluster.now() - origin;
                while (!waiting.isEmpty() && waiting.peek().startNanos <= now && !idle.isEmpty()) {
                    running.add(new ServedRequest(waiting.remove(), idle.pop()));
                }
                List<ServedRequest> ended =
                        running.stream().filter(each -> each.advance(now)).toList();
                ended.forEach(each -> idle.push(each.client));
                running.removeAll(ended);
                served.pass(MILLI / 5);
            }
        }
    }
}
