package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures work whose cost could grow with a transaction, a table or the schema, as CPU time of the server's processes on Linux.
 * {@code -Ddsqlsim.benchmark=N} repeats each kind of work for N seconds. {@code -Ddsqlsim.serve.jar} measures another build.
 */
@EnabledIfSystemProperty(named = "dsqlsim.benchmark", matches = "\\d+")
@Tag("manual")
class GrowthBenchmarkTest {
    private static final int TABLES = 120;
    private static final int TABLES_PER_SAMPLE = 20;
    private static final int REPETITIONS_MAX = 3000;

    private static final String SCHEMA = """
            create table owner (id int primary key);
            insert into owner values (1);
            create table item (id int primary key, code int unique, owner int references owner, n int);
            insert into item select g, g, 1, 0 from generate_series(1, 10000) g;
            create table large (like item including all);
            insert into large select g, g, 1, 0 from generate_series(1, 100000) g;
            create function twice(n int) returns int language sql return 2 * n;
            """;

    @TempDir
    Path folder;

    @Test
    void comparesWithPlainPostgres() throws Exception {
        PostgresAddress admin = SharedPostgres.address();
        try (SqlBackend setup = connect(admin)) {
            setup.script("create database growth");
        }
        PostgresAddress reference =
                new PostgresAddress(admin.host(), admin.port(), "growth", admin.user(), admin.password());
        try (SqlBackend setup = connect(reference)) {
            setup.script(SCHEMA + "analyze");
        }
        Map<String, Double> plain =
                measure(ProcessHandle.current().children().findFirst().orElseThrow(), reference);
        Path schema = Files.writeString(folder.resolve("schema.sql"), SCHEMA);
        try (ServeProcess server = new ServeProcess(folder, "--init", schema.toString())) {
            PostgresAddress address = new PostgresAddress("127.0.0.1", server.port(0), "postgres", "admin", "");
            measure(server.process.toHandle(), address)
                    .forEach((work, millis) -> System.out.printf(
                            Locale.ROOT,
                            "%s: %.2f CPU ms, plain PostgreSQL %.2f, ratio %.1f%n",
                            work,
                            millis,
                            plain.get(work),
                            millis / plain.get(work)));
            assertThat(server.stop()).isZero();
        }
    }

    private static SqlBackend connect(PostgresAddress address) {
        return new PostgresConnection(address, Map.of(), pid -> {});
    }

    private static Map<String, Double> measure(ProcessHandle server, PostgresAddress address) {
        Map<String, Double> millis = new LinkedHashMap<>();
        try (SqlBackend client = connect(address);
                SqlBackend other = connect(address)) {
            IntConsumer lockSmall = i -> client.script("select n from item where id = " + (i + 1) + " for update");
            repeat(server, lockSmall); // Lets the JVM compile its code.
            millis.put("FOR UPDATE by key in 10,000 rows", repeat(server, lockSmall));
            millis.put(
                    "FOR UPDATE by key in 100,000 rows (target: the same)",
                    repeat(server, i -> client.script("select n from large where id = " + (i + 1) + " for update")));

            client.script("begin; insert into item select g, g, 1, 0 from generate_series(10001, 13000) g");
            Map<String, String> bystanders = new LinkedHashMap<>();
            bystanders.put("select 1 (target: ratio 20)", "select 1");
            bystanders.put("query by key", "select n from item where id = 1");
            bystanders.put("query by another column (target: a fifth of 0.1.0)", "select n from item where code = 1");
            bystanders.forEach((name, query) -> millis.put(
                    "A statement of a 3,000-row transaction, and another client's " + name, repeat(server, i -> {
                        client.script("update item set n = n + 1 where code = " + (10_001 + i));
                        other.script(query);
                    })));
            client.script("rollback");

            client.script("create table warm (id int primary key)");
            for (int first = 1; first <= TABLES; first += TABLES_PER_SAMPLE) {
                long before = PgbenchBenchmarkTest.ticks(server);
                for (int i = first; i < first + TABLES_PER_SAMPLE; i++) {
                    client.script("create table t" + i
                            + " (id int primary key, code text unique, n int, parent int references "
                            + (i == 1 ? "warm" : "t" + (i - 1)) + ")");
                }
                millis.put(
                        "CREATE TABLE " + first + " to " + (first + TABLES_PER_SAMPLE - 1) + " (target: the same)",
                        millisSince(server, before) / TABLES_PER_SAMPLE);
            }
        }
        return millis;
    }

    /** Returns the CPU milliseconds of one repetition. */
    private static double repeat(ProcessHandle server, IntConsumer work) {
        work.accept(0);
        long before = PgbenchBenchmarkTest.ticks(server);
        long end = System.nanoTime() + Long.getLong("dsqlsim.benchmark") * 1_000_000_000L;
        int count = 0;
        while (count < REPETITIONS_MAX && System.nanoTime() - end < 0) {
            work.accept(count++);
        }
        return millisSince(server, before) / count;
    }

    private static double millisSince(ProcessHandle server, long ticks) {
        return (double) (PgbenchBenchmarkTest.ticks(server) - ticks) * 1000 / PgbenchBenchmarkTest.TICKS_PER_SECOND;
    }
}
