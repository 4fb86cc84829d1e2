package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Measures transactions per CPU second of the server's processes on Linux. {@code -Ddsqlsim.benchmark=N} runs it for N seconds,
 * and {@code -Ddsqlsim.loads=1} only with the payment script. */
@EnabledIfSystemProperty(named = "dsqlsim.benchmark", matches = "\\d+")
@Tag("manual")
class PgbenchBenchmarkTest {
    static final double TICKS_PER_SECOND = 100;

    private static final String SCHEMA = """
            create table account (id int primary key, balance bigint not null);
            create table payment (id uuid primary key, account int not null);
            insert into account select g, 0 from generate_series(1, 100000) g;
            create table pgbench_branches (bid int primary key, bbalance int, filler char(88));
            create table pgbench_tellers (tid int primary key, bid int, tbalance int, filler char(84));
            create table pgbench_accounts (aid int primary key, bid int, abalance int, filler char(84));
            create table pgbench_history (tid int, bid int, aid int, delta int, mtime timestamp, filler char(22));
            insert into pgbench_branches values (1, 0);
            insert into pgbench_tellers select g, 1, 0 from generate_series(1, 10) g;
            insert into pgbench_accounts select g, 1, 0, '' from generate_series(1, 100000) g;
            """;
    private static final String SCRIPT = """
            \\set id random(1, 100000)
            begin;
            update account set balance = balance + 1 where id = :id;
            select balance from account where id = :id;
            insert into payment values (gen_random_uuid(), :id);
            commit;
            """;

    /** All of tpcb-like's transactions update the only branch, so a second client would only add conflicts. */
    private static final List<String> LOADS = List.of(
            "-c 4 -M simple -f pay.pgbench",
            "-c 4 -M extended -f pay.pgbench",
            "-c 4 -M prepared -f pay.pgbench",
            "-c 4 -b select-only",
            "-c 4 -b simple-update",
            "-c 1 -b tpcb-like");

    @TempDir
    Path folder;

    @Test
    void comparesWithPlainPostgres() throws Exception {
        Path schema = Files.writeString(folder.resolve("schema.sql"), SCHEMA);
        Files.writeString(folder.resolve("pay.pgbench"), SCRIPT);
        try (SqlBackend admin = new PostgresConnection(SharedPostgres.address(), Map.of(), pid -> {})) {
            admin.script(SCHEMA + "analyze");
        }
        ProcessHandle postgres = ProcessHandle.current().children().findFirst().orElseThrow();
        int seconds = Integer.getInteger("dsqlsim.benchmark");
        try (ServeProcess server = new ServeProcess(folder, "--init", schema.toString())) {
            ProcessHandle process = server.process.toHandle();
            measure(process, server.urls.get(0), LOADS.get(0) + " -T 10"); // Lets the JVM compile its code.
            for (String load : LOADS.subList(0, Integer.getInteger("dsqlsim.loads", LOADS.size()))) {
                double served = measure(process, server.urls.get(0), load + " -T " + seconds);
                double plain = measure(postgres, SharedPostgres.url(), load + " -t 2000");
                System.out.printf(
                        Locale.ROOT,
                        "%s: %.0f transactions per CPU second, plain PostgreSQL %.0f, ratio 1 to %.1f%n",
                        load,
                        served,
                        plain,
                        plain / served);
            }
            assertThat(server.stop()).isZero();
        }
    }

    /** Each statement's object exists after the first time. A text with :n differs each time, so its answer is never known. */
    @Test
    void comparesIdleDdlWithCreateTableOnPlainPostgres() throws Exception {
        String columns = " (id int primary key, code text unique, n int)";
        String url = SharedPostgres.url();
        ProcessHandle postgres = ProcessHandle.current().children().findFirst().orElseThrow();
        try (ServeProcess server = new ServeProcess(folder, "--fast")) {
            ProcessHandle process = server.process.toHandle();
            String served = server.urls.get(0) + "?sslmode=disable";
            millisOf(process, served, "create table if not exists t" + columns, 2000); // Lets the JVM compile its code.
            for (String sql : List.of(
                    "create table if not exists t" + columns,
                    "alter table t add column if not exists note text",
                    "create index async if not exists i on t (n)",
                    "create or replace view v as select * from t",
                    "grant select on t to public",
                    "create table if not exists t (id int default :n)",
                    "grant select on t to public /* :n */")) {
                millisOf(process, served, sql, 50);
                StringBuilder pairs = new StringBuilder();
                for (int pair = 0; pair < 3; pair++) {
                    pairs.append(String.format(
                            Locale.ROOT,
                            " %.2f/%.2f",
                            millisOf(process, served, sql, 300),
                            millisOf(postgres, url, "create table t_:n" + columns, 100)));
                }
                System.out.println(sql + ": CPU ms, and those of CREATE TABLE on plain PostgreSQL:" + pairs);
            }
        }
    }

    private double millisOf(ProcessHandle server, String url, String sql, int count) throws Exception {
        Files.writeString(folder.resolve("ddl.pgbench"), "\\set n random(1, 1000000000000)\n" + sql);
        return 1000 / measure(server, url, "-f ddl.pgbench -t " + count);
    }

    @Test
    void measuresTheStartAndTheIdleServer() throws Exception {
        new ServeProcess(folder).close(); // The first use unpacks PostgreSQL.
        long started = System.nanoTime();
        try (ServeProcess server = new ServeProcess(folder)) {
            double wallSeconds = (double) (System.nanoTime() - started) / 1e9;
            long ready = ticks(server.process.toHandle());
            Thread.sleep(10_000);
            long settled = ticks(server.process.toHandle());
            Thread.sleep(10_000);
            System.out.printf(
                    Locale.ROOT,
                    "ready after %.1f s and %.1f CPU seconds; idle: %.1f %% of a core%n",
                    wallSeconds,
                    (double) ready / TICKS_PER_SECOND,
                    (double) (ticks(server.process.toHandle()) - settled) / 10 * 100 / TICKS_PER_SECOND);
            assertThat(server.stop()).isZero();
        }
    }

    /** Runs pgbench with its default of preferring TLS, which only serve offers. */
    private double measure(ProcessHandle server, String url, String options) throws Exception {
        List<String> command = new ArrayList<>(List.of("pgbench", "-n"));
        for (String option : Splitter.on(' ').split(options)) {
            command.add(option.endsWith(".pgbench") ? folder.resolve(option).toString() : option);
        }
        command.add(url);
        long before = ticks(server);
        String output = ServeProcess.client(Map.of(), command.toArray(String[]::new));
        Thread.sleep(200); // Lets PostgreSQL collect the processes that have ended.
        long transactions = Long.parseLong(output.replaceFirst("(?s).*actually processed: (\\d+).*", "$1"));
        return (double) transactions * TICKS_PER_SECOND / (double) (ticks(server) - before);
    }

    /** The CPU time of a process and its descendants, including those that have ended. */
    static long ticks(ProcessHandle root) {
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
