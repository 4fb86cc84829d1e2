package dsqlsim.drill;

import static dsqlsim.drill.RunningDrill.APP;
import static dsqlsim.drill.RunningDrill.COMMITS;
import static dsqlsim.drill.RunningDrill.ONLY_ERRORS;
import static dsqlsim.drill.RunningDrill.OWN;
import static dsqlsim.drill.RunningDrill.SESSIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.cli.Driller.DrillException;
import dsqlsim.diagnosis.DrillReading;
import dsqlsim.render.ReportFormat;
import dsqlsim.report.Judge;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A drill does no harm to a real PostgreSQL server or to its other users. */
@Tag("slow")
@Tag("external")
class DrillSafetyTest {
    private Sandbox sandbox;
    private int port;

    @BeforeEach
    void start() throws Exception {
        sandbox = new Sandbox();
        port = sandbox.startPostgres("primary");
    }

    @AfterEach
    void stop() throws IOException {
        if (sandbox != null) {
            sandbox.close();
        }
    }

    private void restartWith(String... settings) throws Exception {
        for (String each : settings) {
            Sandbox.query(port, "ALTER SYSTEM SET " + each);
        }
        sandbox.run("pg_ctl", "-D", "primary", "stop", "-t", "600");
        port = sandbox.startExisting("primary");
    }

    private void reloadWith(String setting) throws SQLException {
        Sandbox.query(port, "ALTER SYSTEM SET " + setting);
        Sandbox.query(port, "SELECT pg_reload_conf()");
    }

    @Test
    void aBystanderWritesThroughoutALockQueueAlthoughNoCancelRequestArrives() throws Exception {
        restartWith("max_connections = 12");
        try (Relay relay = new Relay(port);
                RunningDrill drill = new RunningDrill(Sandbox.url(relay.port()))) {
            assertThat(drill.plan).contains("up to " + SESSIONS + " connections");
            assertThat(drill.throughLockQueue(port, () -> {})).isBetween(1, SESSIONS);
            assertThat(drill.end().run().measured().audit().missing()).isZero();
        }
    }

    /** Returns a drill with an outage of over 2 s, in which logins wait. Like DSQL, the server does not list its sessions. */
    private RunResult withUnlistedSessions(boolean commitsStall) throws Exception {
        Sandbox.query(port, "CREATE USER app PASSWORD 'secret'; GRANT CREATE ON DATABASE postgres TO app");
        Sandbox.query(port, "REVOKE SELECT ON pg_stat_activity FROM PUBLIC");
        try (Relay relay = new Relay(port);
                RunningDrill drill = new RunningDrill(
                        Sandbox.url(relay.port()).replace("postgres@", "app:secret@"),
                        "workload.app.connections.pool=1",
                        "objectives.infrastructure.rto=2s",
                        "expect=[rto < 2s, availability > 99%]")) {
            drill.await(3, COMMITS);
            if (commitsStall) {
                reloadWith("synchronous_standby_names = 'absent'");
            } else {
                relay.moveTo(port);
            }
            drill.await(5, ONLY_ERRORS);
            assertThat(Integer.parseInt(Sandbox.query(port, "SELECT count(*)" + OWN)))
                    .isLessThanOrEqualTo(2);
            if (commitsStall) {
                reloadWith("synchronous_standby_names = ''");
                drill.await(2, COMMITS);
            }
            return drill.end();
        }
    }

    @Test
    @Tag("long")
    void aMissThatTheDrillsOwnWaitDecidedIsUnknown() throws Exception {
        RunResult result = withUnlistedSessions(false);

        assertThat(result.faults().get(0).objective().rtoVerdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.faults().get(0).findings().whyUnverified()).isEqualTo(DrillReading.HELD_BACK);
        assertThat(result.expectations()).hasSize(2).allMatch(each -> each.verdict() == Verdict.UNKNOWN);
        assertThat(result.run().measured().audit().missing()).isZero();
    }

    @Test
    @Tag("long")
    void aStallOfTheDatabaseStillMissesAlthoughLoginsWaited() throws Exception {
        RunResult result = withUnlistedSessions(true);

        if (Drills.isComparable(result)) {
            assertThat(result.faults().get(0).objective().rtoVerdict()).isEqualTo(Verdict.MISSED);
            assertThat(result.expectations().get(0).verdict()).isEqualTo(Verdict.MISSED);
        }
    }

    @Test
    @Tag("long")
    void theBoundHoldsWithCancelRequestsASocketTimeoutAndAProxyThatCloses() throws Exception {
        try (RunningDrill drill = new RunningDrill(Sandbox.url(port))) {
            assertThat(drill.throughLockQueue(port, () -> {})).isBetween(1, SESSIONS);
        }
        try (Relay relay = new Relay(port);
                RunningDrill drill =
                        new RunningDrill(Sandbox.url(relay.port()) + "?socketTimeout=1", "workload.app.timeout=2s")) {
            assertThat(drill.throughLockQueue(port, relay::closeConnections)).isBetween(1, SESSIONS);
        }
    }

    @Test
    @Tag("long")
    void theBoundHoldsWhileCommitsWaitForAStandby() throws Exception {
        try (Relay relay = new Relay(port);
                RunningDrill drill = new RunningDrill(Sandbox.url(relay.port()))) {
            reloadWith("synchronous_standby_names = 'absent'");
            drill.await(
                    4,
                    ONLY_ERRORS,
                    () -> assertThat(Integer.parseInt(Sandbox.query(port, "SELECT count(*)" + OWN)))
                            .isLessThanOrEqualTo(SESSIONS));
            reloadWith("synchronous_standby_names = ''");
            drill.await(1, COMMITS);
        }
    }

    @Test
    @Tag("long")
    void theBoundHoldsWhileLoginsWait() throws Exception {
        try (RunningDrill drill = new RunningDrill(Sandbox.url(port) + "?connect_timeout=2")) {
            try (Connection holder = DriverManager.getConnection(
                            "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres");
                    Statement statement = holder.createStatement()) {
                statement.execute("BEGIN; LOCK pg_db_role_setting; SELECT pg_terminate_backend(pid)" + OWN);
                drill.await(7, ONLY_ERRORS);
                try (ResultSet waiting = statement.executeQuery(
                        "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = 'pg_db_role_setting'::regclass")) {
                    assertThat(waiting.next()).isTrue();
                    assertThat(waiting.getInt(1)).isBetween(1, SESSIONS + 1); // An autovacuum worker may wait too.
                }
            }
            drill.await(1, COMMITS);
        }
    }

    @Test
    @Tag("long")
    void theBoundHoldsBehindTwoProxiesAndWhileTheAuditWaits() throws Exception {
        try (Relay first = new Relay(port);
                Relay second = new Relay(port);
                RunningDrill drill =
                        new RunningDrill(Sandbox.url(first.port()).replace("@", "@127.0.0.1:" + second.port() + ","))) {
            assertThat(drill.plan).contains("up to " + 2 * SESSIONS + " connections");
            assertThat(drill.throughLockQueue(port, () -> {})).isBetween(1, 2 * SESSIONS);
        }
        try (Relay relay = new Relay(port);
                RunningDrill drill = new RunningDrill(Sandbox.url(relay.port()));
                Connection holder =
                        DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres");
                Statement statement = holder.createStatement()) {
            statement.execute("BEGIN; LOCK " + drill.schema() + ".mark");
            drill.await(3, ONLY_ERRORS);
            drill.end();
            assertThat(Integer.parseInt(Sandbox.query(port, "SELECT count(*)" + OWN + " AND wait_event_type = 'Lock'")))
                    .isBetween(1, SESSIONS);
        }
    }

    @Test
    @Tag("long")
    void aSchemaWhoseCreationWaitsForAStandbyIsNamed() throws Exception {
        restartWith("synchronous_standby_names = 'absent'");
        List<String> lines = new ArrayList<>();
        var drill = new JdbcDriller().prepare(Drills.request(Drills.scenario(APP), List.of(Sandbox.url(port))));
        assertThatThrownBy(() -> drill.run(lines::add, () -> false)).isInstanceOf(DrillException.class);
        assertThat(lines).anyMatch(each -> each.contains("DROP SCHEMA"));
    }

    private static void createTables(int onPort) throws SQLException {
        Sandbox.query(onPort, "CREATE USER drill_role PASSWORD 'secret'");
        Sandbox.query(
                onPort,
                String.join("\n", new JdbcDriller().setupSql("dsqlsim_drill")).replace("-- GRANT", "GRANT"));
    }

    private RunningDrill withoutDdl() throws Exception {
        String url = Sandbox.url(port).replace("postgres@", "drill_role:secret@");
        return new RunningDrill(Drills.request(Drills.scenario(APP), List.of(url), "dsqlsim_drill", ""));
    }

    @Test
    void aPublicationNeedsTheUsersTablesWhichServeSeveralDrills() throws Exception {
        Sandbox.query(
                port, "CREATE PUBLICATION everything FOR ALL TABLES; CREATE SCHEMA dsqlsim_drill_0123456789abcdef");
        assertThatThrownBy(() -> new RunningDrill(Sandbox.url(port)))
                .isInstanceOf(DrillException.class)
                .hasMessageContainingAll("publication", "--print-sql", "--schema");
        createTables(port);
        long acknowledged = 0;
        for (int i = 0; i < 2; i++) {
            RunResult result = withoutDdl().end();
            assertThat(result.warnings()).anyMatch(each -> each.contains("are published"));
            acknowledged += result.run().measured().audit().acknowledged();
            assertThat(result.warnings())
                    .noneMatch(each -> each.contains("failed:"))
                    .anyMatch(each -> each.contains("DROP SCHEMA IF EXISTS dsqlsim_drill_0123456789abcdef"));
        }
        assertThat(Long.parseLong(Sandbox.query(port, "SELECT count(*) FROM dsqlsim_drill.mark")))
                .isGreaterThanOrEqualTo(acknowledged);
    }

    @Test
    @Tag("long")
    void logicalReplicationSurvivesADrillWithoutDdl() throws Exception {
        restartWith("wal_level = logical");
        int copy = sandbox.startPostgres("copy");
        for (int each : new int[] {copy, port}) {
            createTables(each);
            Sandbox.query(each, "CREATE TABLE orders (id int PRIMARY KEY)");
        }
        Sandbox.query(port, "CREATE PUBLICATION everything FOR ALL TABLES");
        Sandbox.query(copy, "CREATE SUBSCRIPTION s CONNECTION '" + Sandbox.url(port) + "' PUBLICATION everything");
        withoutDdl().end();
        Sandbox.query(port, "INSERT INTO orders VALUES (1)");
        Sandbox.await(
                "the order is replicated",
                () -> Sandbox.query(copy, "SELECT id FROM orders").equals("1"));
        assertThat(Files.readString(sandbox.log("copy"))).doesNotContain("ERROR");
    }

    /** A terminal signals the whole process group. This test sends SIGTERM, because a build in the background ignores SIGINT. */
    @Test
    void aSignalToTheProcessGroupSparesTheCommandAndRunsTheCleanUp() throws Exception {
        Files.writeString(sandbox.folder.resolve("app.yaml"), APP);
        ProcessBuilder builder = Drills.command(
                "drill",
                "app.yaml",
                "--url=" + Sandbox.url(port),
                "--yes",
                "--rows=10",
                "--json=result.json",
                "--inject=1s=kill -TERM -$PPID; sleep 1; echo undone >> steps",
                "--inject=14m=echo late >> steps",
                "--cleanup=echo cleaned >> steps");
        builder.command().add(0, "setsid");
        Process drill = builder.directory(sandbox.folder.toFile())
                .redirectOutput(sandbox.log("drill").toFile())
                .start();
        assertThat(drill.waitFor()).as(Files.readString(sandbox.log("drill"))).isOne();
        assertThat(Files.readAllLines(sandbox.folder.resolve("steps"))).containsExactly("undone", "cleaned");
        RunResult result = ResultJson.read(Files.readString(sandbox.folder.resolve("result.json")));
        assertThat(result.run().measured().commands())
                .containsExactly(
                        "command 1 exited with status 0",
                        "command 2 did not run",
                        "the clean-up command exited with status 0");
    }

    /** Every input has a marker. Only the terminal's {@code again:} line may show it, as the scenario's path. */
    @Test
    void noOutputHasACommentACommandALoginOrAFolder() throws Exception {
        Path folder = Files.createDirectory(sandbox.folder.resolve("hushhush-folder"));
        Path scenario = Files.writeString(folder.resolve("app.yaml"), "# hushhush-comment\n" + APP);
        Path out = folder.resolve("out");
        Process drill = Drills.command(
                        "drill",
                        scenario.toString(),
                        "--url=" + Sandbox.url(port).replace("@", ":hushhush@") + "?application_name=hushhush",
                        "--password-command=echo hushhush",
                        "--yes",
                        "--rows=10",
                        "--duration=1s",
                        "--inject=500ms=echo hushhush; exit 4",
                        "--cleanup=echo hushhush >&2; exit 3",
                        "--out=" + out,
                        "--share=" + out.resolve("share"))
                .redirectOutput(sandbox.log("drill").toFile())
                .start();
        assertThat(drill.waitFor()).as(Files.readString(sandbox.log("drill"))).isOne();
        assertThat(sandbox.log("drill")).content().contains("again: dsqlsim drill " + scenario + " ");
        try (Stream<Path> all = Files.walk(out)) {
            assertThat(all.filter(Files::isRegularFile))
                    .hasSize(ReportFormat.values().length)
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain("hushhush", "127.0.0.1"));
        }
    }

    /** The first case kills the process group during a command. The second kills the drill during its clean-up. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "kill -KILL -$PPID; sleep 1; echo fault >> steps, echo cleaned >> steps",
        "echo fault >> steps; kill -TERM $PPID, kill -KILL $PPID; sleep 1; echo cleaned >> steps"
    })
    void aKilledDrillCleansUpOnceAfterItsCommands(String fault, String cleanup) throws Exception {
        Files.writeString(sandbox.folder.resolve("app.yaml"), APP);
        ProcessBuilder builder = Drills.command(
                "drill",
                "app.yaml",
                "--url=" + Sandbox.url(port),
                "--yes",
                "--rows=10",
                "--inject=1s=" + fault,
                "--cleanup=" + cleanup);
        builder.command().add(0, "setsid");
        Process drill = builder.directory(sandbox.folder.toFile())
                .redirectOutput(sandbox.log("drill").toFile())
                .start();
        assertThat(drill.waitFor()).as(Files.readString(sandbox.log("drill"))).isEqualTo(128 + 9);
        Path steps = sandbox.folder.resolve("steps");
        Sandbox.await(
                "the clean-up has run",
                () -> Files.exists(steps) && Files.readString(steps).contains("cleaned"));
        assertThat(Files.readAllLines(steps)).containsExactly("fault", "cleaned");
    }

    @Test
    void theCleanUpRunsAfterAnErrorAndItsOwnFailureIsNoPass() throws Exception {
        Path cleaned = sandbox.folder.resolve("cleaned");
        Scenario scenario = Drills.scenario(APP.replaceFirst("objectives.*", ""));
        List<String> urls = List.of(Sandbox.url(port));
        assertThatThrownBy(() -> new RunningDrill(Drills.request(scenario, urls, "dsqlsim_absent", "touch " + cleaned)))
                .hasMessageContaining("--print-sql");
        assertThat(cleaned).exists();
        RunResult result = new RunningDrill(Drills.request(scenario, urls, "", "exit 3")).end();
        assertThat(Judge.of(result).exitStatus()).isOne();
    }
}
