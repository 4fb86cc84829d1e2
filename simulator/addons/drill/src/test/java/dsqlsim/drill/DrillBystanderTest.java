package dsqlsim.drill;

import static dsqlsim.drill.RunningDrill.APP;
import static dsqlsim.drill.RunningDrill.COMMITS;
import static dsqlsim.drill.RunningDrill.OWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.cli.Driller.DrillException;
import dsqlsim.cli.Driller.DrillRequest;
import dsqlsim.report.RunResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other clients can log in and take their locks throughout a drill. The server has 20 connections for ordinary roles. */
@Tag("slow")
@Tag("external")
class DrillBystanderTest {
    private static final String NO_POOL = APP.replace("{pool: 4}", "{}").replace("timeout: 1s", "timeout: 10m");

    private static Sandbox sandbox;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        sandbox = new Sandbox();
        port = sandbox.startPostgres("primary");
        Sandbox.query(port, "ALTER SYSTEM SET max_connections = 23");
        sandbox.run("pg_ctl", "-D", "primary", "stop", "-t", "600");
        port = sandbox.startExisting("primary");
        Sandbox.query(port, "CREATE USER app PASSWORD 'secret'; GRANT CREATE ON DATABASE postgres TO app");
    }

    @AfterAll
    static void stop() throws Exception {
        if (sandbox != null) {
            sandbox.close();
        }
    }

    @BeforeEach
    void reset() throws Exception {
        Sandbox.query(port, "ALTER ROLE app CONNECTION LIMIT -1; ALTER DATABASE postgres CONNECTION LIMIT -1");
        awaitNoSessions();
    }

    private static void awaitNoSessions() throws Exception {
        String clients = "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'";
        Sandbox.await("all sessions end", () -> Sandbox.query(port, clients).equals("1"));
    }

    private static String url() {
        return Sandbox.url(port).replace("postgres@", "app:secret@");
    }

    private static Connection login() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=app&password=secret");
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Logs in and runs SQL again and again until {@code done} is set. Returns the number of logins, or throws the first error. */
    private static FutureTask<Integer> bystander(String sql, AtomicBoolean done) {
        FutureTask<Integer> task = new FutureTask<>(() -> {
            int logins = 0;
            for (; logins == 0 || !done.get(); logins++) {
                try (Connection connection = login()) {
                    run(connection, sql);
                }
                Thread.sleep(200);
            }
            return logins;
        });
        Shell.daemon(task).start();
        return task;
    }

    private static DrillRequest request(String scenario, String url, String... overrides) throws Exception {
        return Drills.request(Drills.scenario(scenario, overrides), List.of(url));
    }

    /** A session that is just ending may lower the pool by one, so the test takes the pool from the message. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ALTER ROLE app CONNECTION LIMIT 8           | self-managed       | the role's CONNECTION LIMIT of 8
            ALTER DATABASE postgres CONNECTION LIMIT 12 | self-managed       | the database's CONNECTION LIMIT of 12
            SELECT 1                                    | dsql-single-region | max_connections of 23 with 3 reserved slots
            """)
    void aStatedPoolIsRefusedAndAnUnstatedOneLeavesRoom(String setUp, String architecture, String limit)
            throws Exception {
        Sandbox.query(port, setUp);
        String scenario = NO_POOL.replace("self-managed", architecture);
        assertThatThrownBy(() -> new RunningDrill(request(scenario, url(), "workload.app.connections.pool=100")))
                .isInstanceOf(DrillException.class)
                .hasMessageContainingAll(limit, "--set workload.app.connections.pool=")
                .hasMessageNotContainingAny("secret", "127.0.0.1");
        AtomicBoolean done = new AtomicBoolean();
        FutureTask<Integer> bystander = bystander("SELECT 1", done);
        try (RunningDrill drill = new RunningDrill(request(scenario, url()))) {
            String pool = drill.plan.replaceFirst("(?s).*The drill chose workload.app.connections.pool=(\\d+).*", "$1");
            assertThat(drill.plan).contains(limit, "with a pool of " + pool);
            try (Connection holder =
                    DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/template1?user=postgres")) {
                run(holder, "ALTER SYSTEM SET synchronous_standby_names = 'absent'");
                run(holder, "SELECT pg_reload_conf()");
                String waiting = "SELECT count(*)" + OWN + " AND wait_event_type IN ('IPC', 'Lock')";
                Sandbox.await(
                        "the pool is full", () -> Sandbox.query(port, waiting).equals(pool));
                drill.await(1, ".* -");
                run(holder, "ALTER SYSTEM RESET synchronous_standby_names");
                run(holder, "SELECT pg_reload_conf()");
            }
            drill.await(1, COMMITS);
            RunResult result = drill.end();
            assertThat(result.run().reproduce()).contains("--set workload.app.connections.pool=" + pool + " ");
            assertThat(result.warnings()).anyMatch(each -> each.contains("The drill chose"));
        } finally {
            done.set(true);
        }
        assertThat(bystander.get()).isGreaterThan(1);
    }

    @Test
    void openSessionsAndFurtherHostsOfOneServerTakeRoom() throws Exception {
        Sandbox.query(port, "ALTER ROLE app CONNECTION LIMIT 7");
        new JdbcDriller().prepare(request(APP, url()));
        try (Connection other = login()) {
            run(other, "SELECT 1");
            assertThatThrownBy(() -> new JdbcDriller().prepare(request(APP, url())))
                    .hasMessageContaining("Use a pool that fits");
        }
        try (Relay relay = new Relay(port)) {
            String both = url().replace("@", "@127.0.0.1:" + relay.port() + ",");
            assertThatThrownBy(() -> new JdbcDriller().prepare(request(APP, both)))
                    .hasMessageContaining("can open 10 sessions");
        }
        Sandbox.query(port, "ALTER ROLE app CONNECTION LIMIT 3");
        awaitNoSessions();
        assertThatThrownBy(() -> new JdbcDriller().prepare(request(NO_POOL, url())))
                .hasMessageContaining("No pool fits");
    }

    @Test
    void onlyTheUnstatedPoolsOfSeveralWorkloadsAreLowered() throws Exception {
        Sandbox.query(port, "ALTER ROLE app CONNECTION LIMIT 18");
        String load = "arrivals: 1/s, transactions: {writes: 1}";
        String workloads = "workload=[{%1$s, connections: {pool: 6}}, {%1$s}, {name: a.b, %1$s}]".formatted(load);
        assertThat(new JdbcDriller().prepare(request(APP, url(), workloads)).plan())
                .anyMatch(each -> each.endsWith("chose workload.1.connections.pool=3, workload.2.connections.pool=3."));
    }

    @Test
    @Tag("long")
    void onlyItsOwnOptionAcceptsALockOut() throws Exception {
        Path file = Files.writeString(sandbox.folder.resolve("large.yaml"), APP.replace("pool: 4", "pool: 20"));
        for (String option : List.of("--yes", "--allow-lockout")) {
            Process drill = Drills.command("drill", file.toString(), "--url", url(), "--duration=1s", option)
                    .start();
            drill.getOutputStream().close();
            assertThat(drill.getInputStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains(option.equals("--yes") ? "Use a pool that fits" : "can be locked out");
            assertThat(drill.waitFor()).isEqualTo(2);
        }
    }

    /** As in a parallel pg_dump, a leader holds the tables, and each worker fails unless it gets its lock at once. */
    @Test
    void theLastDropDoesNotQueueBehindABackup() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        String scenario = APP.replace("self-managed", "dsql-single-region");
        try (RunningDrill drill = new RunningDrill(request(scenario, url()));
                Connection leader = login()) {
            String lock = "BEGIN; LOCK %1$s.item, %1$s.mark IN ACCESS SHARE MODE NOWAIT".formatted(drill.schema());
            run(leader, lock);
            FutureTask<Integer> workers = bystander(lock, done);
            RunResult result = drill.end();
            done.set(true);
            assertThat(workers.get()).isGreaterThan(1);
            assertThat(Sandbox.query(port, "SELECT count(*) FROM pg_locks WHERE NOT granted"))
                    .isEqualTo("0");
            assertThat(result.warnings())
                    .anyMatch(each -> each.contains("such as a backup") && each.contains("DROP SCHEMA"));
        } finally {
            done.set(true);
        }
    }
}
