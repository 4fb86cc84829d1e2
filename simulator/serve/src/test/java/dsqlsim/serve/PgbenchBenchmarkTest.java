package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Measures transactions per CPU second of the server's processes on Linux. {@code -Ddsqlsim.benchmark=N} runs it for N seconds. */
@EnabledIfSystemProperty(named = "dsqlsim.benchmark", matches = "\\d+")
class PgbenchBenchmarkTest {
    private static final double TICKS_PER_SECOND = 100;

    private static final String SCHEMA = """
            create table account (id int primary key, balance bigint not null);
            create table payment (id uuid primary key, account int not null);
            insert into account select g, 0 from generate_series(1, 100000) g;
            """;
    private static final String SCRIPT = """
            \\set id random(1, 100000)
            begin;
            update account set balance = balance + 1 where id = :id;
            select balance from account where id = :id;
            insert into payment values (gen_random_uuid(), :id);
            commit;
            """;

    @TempDir
    Path folder;

    @Test
    void comparesWithPlainPostgres() throws Exception {
        Path schema = Files.writeString(folder.resolve("schema.sql"), SCHEMA);
        int seconds = Integer.getInteger("dsqlsim.benchmark");
        for (String mode : List.of("simple", "prepared")) {
            double served;
            try (ServeProcess server = new ServeProcess(folder, "--init", schema.toString())) {
                measure(server.process.toHandle(), server.urls.get(0), mode, "-T", 5);
                served = measure(server.process.toHandle(), server.urls.get(0), mode, "-T", seconds);
                assertThat(server.stop()).isZero();
            }
            try (SqlBackend admin = new PostgresConnection(SharedPostgres.address(), Map.of(), pid -> {})) {
                admin.script("drop table if exists account, payment;" + SCHEMA + "analyze account");
            }
            ProcessHandle postgres =
                    ProcessHandle.current().children().findFirst().orElseThrow();
            double plain = measure(postgres, SharedPostgres.url(), mode, "-t", 3000);
            System.out.printf(
                    Locale.ROOT,
                    "%s: %.0f transactions per CPU second, plain PostgreSQL %.0f, ratio 1 to %.1f%n",
                    mode,
                    served,
                    plain,
                    plain / served);
        }
    }

    private double measure(ProcessHandle server, String url, String mode, String limit, int amount) throws Exception {
        Path script = Files.writeString(folder.resolve("pay.pgbench"), SCRIPT);
        long before = ticks(server);
        String output = ServeProcess.client(
                Map.of("PGSSLMODE", "disable"),
                "pgbench",
                "-n",
                "-c",
                "4",
                "-M",
                mode,
                limit,
                String.valueOf(amount),
                "-f",
                script.toString(),
                url);
        Thread.sleep(200); // Lets PostgreSQL collect the processes that have ended.
        long transactions = Long.parseLong(output.replaceFirst("(?s).*actually processed: (\\d+).*", "$1"));
        return (double) transactions * TICKS_PER_SECOND / (double) (ticks(server) - before);
    }

    /** The CPU time of a process and its descendants, including those that have ended. */
    private static long ticks(ProcessHandle root) {
        assertThat(root.isAlive()).isTrue();
        long ticks = 0;
        for (ProcessHandle each :
                Stream.concat(Stream.of(root), root.descendants()).toList()) {
            String stat;
            try {
                stat = Files.readString(Path.of("/proc/" + each.pid() + "/stat"));
            } catch (IOException e) { // The process has just ended, and its time has moved to its parent.
                return ticks(root);
            }
            List<String> fields = Splitter.on(' ').splitToList(stat.substring(stat.lastIndexOf(')') + 2));
            ticks += fields.subList(11, 15).stream().mapToLong(Long::parseLong).sum();
        }
        return ticks;
    }
}
