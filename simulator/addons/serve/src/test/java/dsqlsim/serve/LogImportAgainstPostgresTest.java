package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.pgbench.LogImport;
import dsqlsim.pgbench.LogReport.LoggedType;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.report.Contention.TransactionAborts;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.EmbeddedServer;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.postgres.RunDirectory;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.testing.OneSeed;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a workload on PostgreSQL, imports the server's log, and compares the simulated abort rates with those that the clients counted.
 * Client time dominates each transaction, and the import measures it, so a busy machine changes both sides alike. A frozen machine
 * does not: it stops all clients at once, which no client time describes. Such a run is repeated before its results are looked at.
 */
@Tag("long")
class LogImportAgainstPostgresTest {
    private static final int CLIENTS = 60;
    private static final int ATTEMPTS = 6_000;

    private static final int RUNS_MAX = 10;
    /** An attempt takes about 0.2 s. A longer one than this has met a freeze. */
    private static final long FROZEN_ATTEMPT_MILLIS = 1_500;
    /** A run is repeated once one client has spent this long in such attempts. */
    private static final long FROZEN_MILLIS_MAX = 3_000;

    private static final String SCHEMA = """
            create table account (id int primary key, balance int not null default 0);
            create table product (sku text primary key, stock int not null default 0);
            create table sale (id bigint generated always as identity primary key, sku text references product);
            create table profile (id int primary key, visits int not null default 0);
            """;
    private static final String ROWS = """
            insert into account select generate_series(1, 150);
            insert into product select 'sku-' || generate_series(1, 500);
            insert into profile select generate_series(1, 5000);
            """;
    private static final Map<String, String> SETTINGS = Map.of(
            "log_min_messages", "warning",
            "log_min_error_statement", "error",
            "log_min_duration_statement", "0",
            "default_transaction_isolation", "repeatable read",
            "synchronous_commit", "off");
    private static final List<String> TYPES =
            List.of("update-account", "update-product-sale", "update-profile", "read-account");

    private final List<String> attempted = Collections.synchronizedList(new ArrayList<>());
    private final List<String> aborted = Collections.synchronizedList(new ArrayList<>());
    private volatile boolean froze;

    @Test
    void theImportedLogPredictsTheAbortRateOfEachType() throws Exception {
        LogImport log = new LogImport(List.of(new SqlFile("schema.sql", SCHEMA, 1)), null);
        for (int run = 1; !runOnPostgres(log); run++) {
            assertThat(run).as("runs in which the machine froze").isLessThan(RUNS_MAX);
        }
        String scenario = log.scenario("imported", null, true);
        List<TransactionAborts> simulated = Dsqlsim.yaml(OneSeed.scenario(scenario))
                .set("topology.architecture", "self-managed")
                .run()
                .result()
                .contention()
                .transactions();

        assertThat(log.incompleteness()).isEmpty();
        assertThat(simulated).extracting(TransactionAborts::name).containsExactlyInAnyOrderElementsOf(TYPES);
        for (LoggedType each : log.report().types()) {
            assertThat(each.attempts()).isEqualTo(Collections.frequency(attempted, each.name()));
            assertThat(each.abortRate()).isCloseTo(abortRate(each.name()), within(1e-9));
        }
        for (TransactionAborts each : simulated) {
            double real = abortRate(each.name());
            assertThat(each.abortRate())
                    .as("%s in%n%s", each.name(), scenario)
                    .isCloseTo(real, within(Math.max(0.03, real / 5)));
        }
        assertThat(abortRate("update-account")).isGreaterThan(0.2);
        assertThat(abortRate("update-product-sale")).isGreaterThan(0.2);
    }

    /** Runs the workload on a new server and imports its log. Returns false, and imports nothing, if the machine froze. */
    private boolean runOnPostgres(LogImport log) throws Exception {
        attempted.clear();
        aborted.clear();
        froze = false;
        long startMillis = System.currentTimeMillis();
        try (RunDirectory directory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
                EmbeddedServer server = new EmbeddedServer(directory)) {
            try (SqlBackend setup = new PostgresConnection(server.address(), Map.of(), pid -> {})) {
                setup.script(SCHEMA + ROWS + "analyze");
            }
            runClients(server.fastestAddress());
            if (froze) {
                return false;
            }
            try (InputStream file = Files.newInputStream(directory.path().resolve("data.log"))) {
                log.read("postgres.log", file);
            }
            return true;
        } catch (SqlError e) {
            // A freeze can make a connection time out. A client's own error comes as an ExecutionException.
            if (e.getMessage().contains("cannot connect")
                    && System.currentTimeMillis() - startMillis > FROZEN_MILLIS_MAX) {
                return false;
            }
            throw e;
        }
    }

    private double abortRate(String type) {
        return (double) Collections.frequency(aborted, type) / Collections.frequency(attempted, type);
    }

    private void runClients(PostgresAddress address) throws Exception {
        AtomicInteger left = new AtomicInteger(ATTEMPTS);
        CyclicBarrier connected = new CyclicBarrier(CLIENTS);
        List<SqlBackend> connections = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            List<Callable<Void>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                SqlBackend connection = new PostgresConnection(address, SETTINGS, pid -> {});
                connections.add(connection);
                Random random = new Random(7919L * i);
                clients.add(() -> {
                    connected.await();
                    runClient(connection, random, left);
                    return null;
                });
            }
            for (Future<Void> each : threads.invokeAll(clients)) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
            connections.forEach(SqlBackend::close);
        }
    }

    /** Watches the wall clock, as the log does. The monotonic clock can stop while a machine is suspended. */
    private void runClient(SqlBackend connection, Random random, AtomicInteger left) throws InterruptedException {
        long frozenMillis = 0;
        long previousMillis = System.currentTimeMillis();
        while (!froze && left.getAndDecrement() > 0) {
            attempt(connection, random);
            long nowMillis = System.currentTimeMillis();
            long elapsedMillis = Math.abs(nowMillis - previousMillis);
            previousMillis = nowMillis;
            if (elapsedMillis > FROZEN_ATTEMPT_MILLIS) {
                frozenMillis += elapsedMillis;
            }
            if (frozenMillis > FROZEN_MILLIS_MAX) {
                froze = true;
            }
        }
    }

    private void attempt(SqlBackend sql, Random random) throws InterruptedException {
        int choice = random.nextInt(100);
        String type = TYPES.get(choice < 35 ? 0 : choice < 70 ? 1 : choice < 90 ? 2 : 3);
        attempted.add(type);
        try {
            sql.script("BEGIN");
            switch (type) {
                case "update-account" -> transfer(sql, random);
                case "update-product-sale" -> sell(sql, random);
                case "update-profile" -> {
                    sql.script("UPDATE profile SET visits = visits + 1 WHERE id = " + (1 + random.nextInt(5000)));
                    Thread.sleep(60);
                }
                default -> {
                    sql.query("SELECT a.balance FROM account a WHERE a.id = " + (1 + random.nextInt(150)));
                    Thread.sleep(40);
                }
            }
            sql.script("COMMIT");
        } catch (SqlError e) {
            assertThat(e).hasMessageContaining("could not serialize");
            aborted.add(type);
            sql.script("ROLLBACK");
        }
    }

    /** Two uniform keys, which are read first and then updated in ascending order. */
    private static void transfer(SqlBackend sql, Random random) throws InterruptedException {
        int[] ids = random.ints(1, 151).distinct().limit(2).sorted().toArray();
        sql.query("SELECT id, balance FROM account WHERE id IN (" + ids[0] + ", " + ids[1] + ")");
        Thread.sleep(60 + random.nextInt(60));
        for (int id : ids) {
            sql.script("UPDATE account\n   SET balance = balance + " + random.nextInt(9) + "\n WHERE id = " + id);
        }
        Thread.sleep(50);
    }

    /** A text key with a density of about 1 / rank. */
    private static void sell(SqlBackend sql, Random random) throws InterruptedException {
        String sku = "'sku-" + (int) Math.pow(500, random.nextDouble()) + "'";
        sql.query("SELECT stock FROM product WHERE sku = " + sku);
        Thread.sleep(100);
        sql.script("UPDATE product SET stock = stock - 1 WHERE sku = " + sku);
        sql.script("INSERT INTO sale (sku) VALUES (" + sku + ")");
        Thread.sleep(80);
    }
}
