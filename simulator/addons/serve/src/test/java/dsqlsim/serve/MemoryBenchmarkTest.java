package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Samples the server's memory on Linux under a steady load with conflicts, reconnections and faults. {@code -Ddsqlsim.soak=N} runs it for N minutes; use 30. */
@EnabledIfSystemProperty(named = "dsqlsim.soak", matches = "\\d+")
@Tag("manual")
class MemoryBenchmarkTest {
    private static final int CLIENTS = 6;
    private static final long INTERVAL_NANOS = 100_000_000;
    private static final int TRANSACTIONS_PER_CONNECTION = 100;
    private static final int MINUTES_PER_SAMPLE = 2;
    private static final double MEBIBYTE = 1 << 20;

    private static final String SCHEMA = """
            create table account (id int primary key, balance bigint not null);
            create table payment (id uuid primary key, account int not null);
            insert into account select g, 0 from generate_series(1, 100000) g;
            """;
    private static final List<String> FAULTS = List.of(
            "fault('{crash: {role: adjudicator-leader, shard: 0}, for: 5s}')",
            "next_commit('lose-reply', 'any')",
            "fault('{region-outage: us-east-2, for: 10s}')",
            "fault('{zone-outage: us-east-1a, for: 10s}')",
            "fault('{partition: {isolate: [us-east-1]}, for: 5s}')");

    @TempDir
    Path folder;

    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong conflicts = new AtomicLong();
    private volatile boolean stopping;

    @Test
    void theLiveHeapStaysFlat() throws Exception {
        Path schema = Files.writeString(folder.resolve("schema.sql"), SCHEMA);
        ExecutorService pool = Executors.newFixedThreadPool(CLIENTS);
        List<Double> heaps = new ArrayList<>();
        try (ServeProcess server = new ServeProcess(folder, "--init", schema.toString())) {
            List<Future<Object>> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(client -> pool.submit(() -> pay(server, client), (Object) client))
                    .toList();
            System.out.println("minute commits conflicts | MiB: live heap, JVM, PostgreSQL, data without WAL, WAL");
            for (int minute = MINUTES_PER_SAMPLE;
                    minute <= Integer.getInteger("dsqlsim.soak");
                    minute += MINUTES_PER_SAMPLE) {
                query(server, "select dsqlsim." + FAULTS.get(minute / MINUTES_PER_SAMPLE % FAULTS.size()));
                TimeUnit.MINUTES.sleep(MINUTES_PER_SAMPLE);
                heaps.add(sample(server, minute));
            }
            stopping = true;
            for (Future<Object> client : clients) {
                client.get();
            }
            assertThat(query(server, "select (select sum(balance) from account) - (select count(*) from payment)"))
                    .isEqualTo("0");
            assertThat(server.stop()).as(server::output).isZero();
        } finally {
            stopping = true;
            pool.shutdown();
        }
        // The cluster's history fills during the first third, and is then trimmed in steps.
        int third = heaps.size() / 3;
        assertThat(Collections.max(heaps.subList(2 * third, heaps.size())))
                .isLessThan(1.1 * Collections.max(heaps.subList(third, 2 * third)));
    }

    private static Connection connect(ServeProcess server, int region) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + server.port(region)
                + "/postgres?user=admin&socketTimeout=3&sslmode=" + (region == 0 ? "disable" : "require"));
    }

    private static String query(ServeProcess server, String sql) throws SQLException {
        try (Connection connection = connect(server, 0);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    /** Pays at a fixed rate, and changes the region with each connection. */
    private void pay(ServeProcess server, int client) {
        SplittableRandom random = new SplittableRandom(client);
        long due = System.nanoTime();
        for (int region = client % 2; !stopping; region = 1 - region) {
            try (Connection connection = connect(server, region)) {
                connection.setAutoCommit(false);
                for (int i = 0; i < TRANSACTIONS_PER_CONNECTION && !stopping; i++) {
                    due = Math.max(due + INTERVAL_NANOS, System.nanoTime() - INTERVAL_NANOS);
                    TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                    pay(connection, random.nextInt(10) == 0 ? 1 : random.nextInt(1, 100_001), random.nextInt(10) == 0);
                }
            } catch (SQLException e) {
                due += INTERVAL_NANOS; // A fault has broken the connection.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void pay(Connection connection, int account, boolean ranged) throws SQLException {
        for (String sql : List.of(
                "update account set balance = balance + 1 where id = ?",
                ranged
                        ? "select balance from account where id >= ? order by id limit 5"
                        : "select balance from account where id = ?",
                "insert into payment values (gen_random_uuid(), ?)")) {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.setInt(1, account);
                statement.execute();
            }
        }
        try {
            connection.commit();
            commits.incrementAndGet();
        } catch (SQLException e) {
            if (!"40001".equals(e.getSQLState())) {
                throw e;
            }
            conflicts.incrementAndGet();
        }
    }

    /** Prints one sample, and returns the live heap in MiB. */
    private double sample(ServeProcess server, int minute) throws IOException, InterruptedException {
        String histogram = ServeProcess.client(
                Map.of(),
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                String.valueOf(server.process.pid()),
                "GC.class_histogram");
        Files.writeString(Path.of("target", "heap-" + minute + ".txt"), histogram);
        double heap = Double.parseDouble(histogram.substring(histogram.lastIndexOf(' ') + 1)) / MEBIBYTE;
        File data = server.certificate.resolveSibling("data-1").toFile();
        long wal = bytes(new File(data, "pg_wal"));
        System.out.printf(
                Locale.ROOT,
                "%d %d %d | %.1f %.0f %.0f %.0f %.0f%n",
                minute,
                commits.get(),
                conflicts.get(),
                heap,
                memory(server.process.toHandle()),
                server.process
                        .descendants()
                        .mapToDouble(MemoryBenchmarkTest::memory)
                        .sum(),
                (double) (bytes(data) - wal) / MEBIBYTE,
                (double) wal / MEBIBYTE);
        return heap;
    }

    /** The proportional set size of a process in MiB, which counts shared memory once over all processes. */
    static double memory(ProcessHandle process) {
        try {
            String rollup = Files.readString(Path.of("/proc/" + process.pid() + "/smaps_rollup"));
            return Double.parseDouble(rollup.replaceFirst("(?s).*\nPss: +(\\d+).*", "$1")) / 1024;
        } catch (IOException e) { // The process has just ended.
            return 0;
        }
    }

    private static long bytes(File file) {
        File[] children = file.listFiles();
        long bytes = children == null ? file.length() : 0;
        for (int i = 0; children != null && i < children.length; i++) {
            bytes += bytes(children[i]);
        }
        return bytes;
    }
}
