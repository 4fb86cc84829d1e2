package dsqlsim.drill;

import static dsqlsim.drill.Drills.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.cli.Driller.DrillException;
import dsqlsim.cli.Driller.DrillRequest;
import dsqlsim.cli.Driller.FaultCommand;
import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.page.HtmlReport;
import dsqlsim.render.page.RunReport;
import dsqlsim.render.text.MarkdownReport;
import dsqlsim.report.DrillFacts.CommitAudit;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Judge;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drills of a plain PostgreSQL server on loopback. */
@Tag("external")
class PostgresDrillTest {
    private static final String SHOP = """
            dsqlsim: 1
            duration: 2s
            topology: {architecture: self-managed, regions: [us-east-1]}
            workload:
              - name: app
                arrivals: 40/s
                transactions:
                  - {name: order, weight: 3, reads: 2, writes: 2, statements: 2}
                  - {name: lookup, reads: 3}
                retry: none
                connections: {pool: 10}
            objectives: {infrastructure: {rto: 60s, rpo: 0s}}
            """;

    private static final String SCHEMAS = "SELECT count(*) FROM pg_namespace WHERE nspname LIKE 'dsqlsim%'";

    private static Sandbox sandbox;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        sandbox = new Sandbox();
        port = sandbox.startPostgres("primary");
        Sandbox.query(port, "CREATE USER guest PASSWORD 'open:sesame'; CREATE USER app PASSWORD 'token-1'");
        Sandbox.query(port, "GRANT CREATE ON DATABASE postgres TO app");
    }

    @AfterAll
    static void stop() throws Exception {
        if (sandbox != null) {
            sandbox.close();
        }
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        assertThat(Sandbox.query(port, SCHEMAS)).isEqualTo("0");
    }

    private static String psql(int toPort, String sql) {
        return sandbox.postgresPrograms.resolve("psql") + " -qAt " + Sandbox.url(toPort) + " -c \"" + sql
                + "\" > /dev/null";
    }

    private static void awaitTrue(int onPort, String condition) throws Exception {
        Sandbox.await(
                condition, () -> Sandbox.query(onPort, "SELECT " + condition).equals("t"));
    }

    @Test
    void aDrillOffersTheLoadOfTheSimulationInEveryKindOfStatement() throws Exception {
        Scenario scenario = Drills.scenario("""
                dsqlsim: 1
                duration: 2s
                topology: {architecture: self-managed, regions: [us-east-1]}
                tables: {account: {key: [0..49]}, cart: {key: [0..49]}, history: {}}
                workload:
                  - name: app
                    arrivals: 30/s
                    transactions:
                      - name: all
                        steps:
                          - read: account(random(0, 49))
                          - lock: account(random(0, 49))
                          - {insert: history, references: "cart(random(0, 49))"}
                          - update: account(random(0, 49))
                          - delete: cart(random(0, 49))
                          - insert: history
                """);
        RunResult result = Drills.drillUntil(" *\\d+ s +\\d+ +[1-9].*", scenario, List.of(Sandbox.url(port)));
        Scenario asLong = scenario.lasting(Math.round(result.run().simulated() * SECOND));
        assertThat(result.run().workloadFingerprint())
                .isEqualTo(Drills.simulate(asLong, 1).run().workloadFingerprint());
        assertThat(result.warnings()).noneMatch(each -> each.contains("failed"));
        assertThat(result.run().measured().audit().acknowledged()).isPositive();
        assertThat(result.run().measured().audit().missing()).isZero();
        assertThat(ResultJson.read(ResultJson.write(result))).isEqualTo(result);
    }

    @Test
    void aDrillWithoutAFaultVerifiesNoObjective() throws Exception {
        RunResult result = Drills.drill(Drills.scenario(SHOP, "duration=500ms"), List.of(Sandbox.url(port)));
        assertThat(Judge.of(result).exitStatus()).isEqualTo(1);
    }

    @Test
    void aFailedCommandVerifiesNothing() throws Exception {
        RunResult result =
                Drills.drill(Drills.scenario(SHOP), List.of(Sandbox.url(port)), new FaultCommand(SECOND, "exit 3"));
        assertThat(result.faults().get(0).objective().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.faults().get(0).findings().notCompleted()).contains("command 1 exited with status 3");
        assertThat(Judge.of(result).exitStatus()).isEqualTo(1);
    }

    @Test
    @Tag("long")
    void aCommandThatEndsAfterTheLoadVerifiesNothing() throws Exception {
        RunResult result =
                Drills.drill(Drills.scenario(SHOP), List.of(Sandbox.url(port)), new FaultCommand(SECOND, "sleep 2"));
        assertThat(result.faults().get(0).objective().rpoVerdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void unreadableMarksLeaveTheDataLossUnknown() throws Exception {
        Sandbox.query(port, "CREATE DATABASE closing");
        String close = psql(port, "ALTER DATABASE closing ALLOW_CONNECTIONS false");
        Path closed = sandbox.folder.resolve("closed");
        DrillRequest request = Drills.request(
                Drills.scenario(SHOP, "expect=[lost == 0]", "duration=15m"),
                List.of(Sandbox.url(port).replaceFirst("postgres$", "closing")),
                new FaultCommand(SECOND / 2, close + "; touch " + closed));
        RunResult result = new JdbcDriller().prepare(request).run(line -> {}, () -> Files.exists(closed));
        assertThat(result.faults().get(0).objective().rpoVerdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.expectations().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.metrics().get("lost")).isNull();
        assertThat(result.warnings()).anyMatch(each -> each.contains("Run: DROP TABLE IF EXISTS dsqlsim"));
        assertThat(MarkdownReport.render(RunReport.of(result, List.of())))
                .contains("The data loss is unknown, because the writes could not be read back.")
                .containsPattern(
                        "\\| RPO \\(data loss\\) \\| \\*\\*unknown\\*\\* \\|.*\\| the writes could not be read back");
        assertThat(DataLoss.of(result, result.faults()).unaudited()).isTrue();
    }

    /** The count of marks on both servers is taken while the primary refuses writes, so no commit is in flight. */
    @Test
    void theCommitsThatALaggingStandbyLacksAreCountedExactly() throws Exception {
        int old = sandbox.startPostgres("old");
        sandbox.run("pg_basebackup", "-d", Sandbox.url(old), "-D", "standby", "-R", "-c", "fast", "--no-sync");
        int standby = sandbox.startExisting("standby");
        CountDownLatch loaded = new CountDownLatch(2);
        FutureTask<Long> failover = new FutureTask<>(() -> {
            loaded.await();
            String schema = Sandbox.query(old, "SELECT nspname FROM pg_namespace WHERE nspname LIKE 'dsqlsim%'");
            String marks = "SELECT count(*) FROM " + schema + ".mark";
            Sandbox.await(
                    "the standby has a mark",
                    () -> !Sandbox.query(standby, marks).equals("0"));
            Sandbox.query(standby, "ALTER SYSTEM SET primary_conninfo = ''");
            Sandbox.query(standby, "SELECT pg_reload_conf()");
            awaitTrue(standby, "NOT EXISTS (SELECT FROM pg_stat_wal_receiver)");
            awaitTrue(old, "(" + marks + ") > 30 + " + Sandbox.query(old, marks));
            Sandbox.query(old, "ALTER SYSTEM SET default_transaction_read_only = on");
            Sandbox.query(old, "SELECT pg_reload_conf()");
            awaitTrue(old, "current_setting('transaction_read_only')::boolean");
            String earlier = "least(xact_start, query_start) < '" + Sandbox.query(old, "SELECT now()") + "'";
            Thread.sleep(1500); // The minimum length of the outage.
            awaitTrue(old, "NOT EXISTS (SELECT FROM pg_stat_activity WHERE state <> 'idle' AND " + earlier + ")");
            long committed = Long.parseLong(Sandbox.query(old, marks));
            sandbox.run("pg_ctl", "-D", "old", "stop", "-m", "immediate");
            long survived = Long.parseLong(Sandbox.query(standby, marks));
            Sandbox.query(standby, "SELECT pg_promote()");
            awaitTrue(standby, "(" + marks + ") > 60 + " + survived);
            return committed - survived;
        });
        new Thread(failover).start();
        String both = "postgresql://postgres@127.0.0.1:" + old + ",127.0.0.1:" + standby
                + "/postgres?target_session_attrs=primary";
        RunResult result = new JdbcDriller()
                .prepare(Drills.request(Drills.scenario(SHOP, "duration=15m"), List.of(both)))
                .run(line -> loaded.countDown(), failover::isDone);
        CommitAudit audit = result.run().measured().audit();
        System.out.println("Lost by the failover: " + failover.get() + "; " + audit);
        assertThat(audit.missing()).isPositive().isEqualTo(failover.get());
        assertThat(result.faults().stream().mapToLong(each -> each.rpo().lost()).sum())
                .isEqualTo(audit.missing());
        assertThat(result.faults())
                .extracting(FaultResult::objective)
                .anyMatch(each -> each.rpoVerdict() == Verdict.MISSED);
        assertThat(Sandbox.query(standby, SCHEMAS)).isEqualTo("0");
        assertThat(HtmlReport.render(result))
                .contains("Since the fault began")
                .doesNotContain("Simulated time", "remaining components", "id=\"places\"", "0 messages");
    }

    private static Scenario hotRow(String work, String... more) throws Exception {
        List<String> overrides = new ArrayList<>(List.of(
                "duration=45s",
                "engine.isolation=repeatable-read",
                "workload.app.arrivals=10/s",
                "workload.app.transactions=[{name: bump, writes: 1, work: " + work + "}]",
                "workload.app.connections.pool=40",
                "workload.app.keys.space=1"));
        overrides.addAll(List.of(more));
        return Drills.scenario(SHOP, overrides.toArray(String[]::new));
    }

    @Test
    void aHotRowCausesAborts() throws Exception {
        RunResult drilled =
                Drills.drillUntil(" *\\d+ s +\\d+ +\\d+ +[1-9].*", hotRow("200ms"), List.of(Sandbox.url(port)));
        assertThat(drilled.workloads().get(0).abortRate()).isGreaterThan(0.05);
    }

    /**
     * The row is also held while the commit is flushed, which takes far longer on a shared disk than the model's default. The simulation
     * therefore gets the measured commit latency.
     */
    @Test
    @Tag("long")
    void aHotRowAbortsAsOftenAsInTheSimulation() throws Exception {
        for (String work : List.of("20ms", "200ms")) {
            RunResult drilled = Drills.drill(hotRow(work), List.of(Sandbox.url(port)));
            double measured = drilled.workloads().get(0).abortRate();
            assertThat(measured).isGreaterThan(0.05);
            if (Drills.isComparable(drilled)) {
                double commitSeconds =
                        drilled.workloads().get(0).latency().get("commit").mean();
                Scenario scenario = hotRow(work, "self-managed.persist=" + Math.round(commitSeconds * 1e6) + "us");
                double simulated =
                        Drills.simulate(scenario, 1).workloads().get(0).abortRate();
                System.out.printf(
                        Locale.ROOT,
                        "| %s | commit %.1f ms | %.1f %% | %.1f %% |%n",
                        work,
                        1000 * commitSeconds,
                        100 * measured,
                        100 * simulated);
                assertThat(Math.abs(simulated - measured)).isLessThanOrEqualTo(Math.max(0.03, measured / 5));
            }
        }
    }

    @Test
    void anEndpointThatCannotBeUsedIsRefusedWithoutItsHostOrPassword() throws Exception {
        String server = "127.0.0.1:" + port;
        refused("postgresql://guest:open%3Asesame@127.0.0.1:" + Sandbox.freePort() + "/postgres", "unreachable");
        refused("postgresql://guest:sesame@" + server + "/postgres", "login was refused");
        refused("postgresql://guest:open%3Asesame@" + server + "/postgres", "permission denied");
        refused("postgresql://guest:open%3Asesame@" + server + "/absent", "does not exist");
        refused("postgresql://guest:open%3Asesame@" + server + "/postgres?sslmode=require", "TLS failed");
        refused("postgresql://guest:open/sesame@" + server + "/postgres", "percent-encoded");
        refused("postgresql://guest@" + server + "/postgres?socketFactory=sesame", "unknown parameter 'socketFactory'");
        refused("postgresql://guest@" + server + "/postgres?password=open&sesame=1", "unknown parameter");
        refused("postgresql://guest@" + server + "/postgres?loginTimeout=sesame", "whole number");
        refused(Sandbox.url(port) + "?target_session_attrs=standby", "no host has the role");
        refused(Sandbox.url(port) + "?tcp_user_timeout=5000", "use socketTimeout=SECONDS");
        refused(Sandbox.url(port) + "?host=127.0.0.1", "HOST:PORT,HOST:PORT");
        refused(Sandbox.url(port) + "?keepalives_count=sesame", "keepalives_count: expected a whole number");
        refused(Sandbox.url(port) + "?keepalives_count=100000", "that this system allows");
        refused(Sandbox.url(port) + "?load_balance_hosts=sesame", "expected disable or random");
        refused("eu-west-1=postgresql://guest:sesame@" + server + "/postgres", "no region 'eu-west-1'");
    }

    @Test
    void theFailoverParametersOfLibpqHaveTheirMeaning() throws Exception {
        String url = Sandbox.url(port) + "?options=-c%20default_transaction_read_only=on&load_balance_hosts=random"
                + "&keepalives_idle=7&keepalives_interval=0&keepalives_count=3";
        RealEndpoint primary =
                new RealEndpoint("--url", url, Map.of("PGTARGETSESSIONATTRS", "primary"), new SessionLimit(9));
        ServerLogin login = new ServerLogin(primary, true, null);
        try (Connection connection = primary.connect(login)) {
            assertThat(connection.isValid(0)).isTrue();
            assertThat(login.socket.getKeepAlive()).isTrue();
            assertThat(login.socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE))
                    .isEqualTo(7);
            assertThat(login.socket.getOption(ExtendedSocketOptions.TCP_KEEPCOUNT))
                    .isEqualTo(3);
        }
        for (String role : List.of("read-write", "standby")) {
            RealEndpoint other =
                    new RealEndpoint("--url", url + "&target_session_attrs=" + role, Map.of(), new SessionLimit(9));
            assertThatThrownBy(() -> other.connect(new ServerLogin(other, true, null)))
                    .hasMessageContaining("targetServerType");
        }
    }

    private static void refused(String url, String reason) {
        assertThatThrownBy(() -> Drills.drill(Drills.scenario(SHOP), List.of(url)))
                .isInstanceOf(DrillException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContainingAny("sesame", "127.0.0.1");
    }

    /** The process is stopped for a second, as an overloaded machine would stop it, and then ended by a signal. */
    @Test
    @Tag("long")
    void aSignalEndsTheDrillWithAFullReportThatAdmitsAStall() throws Exception {
        Path file = Files.writeString(sandbox.folder.resolve("shop.yaml"), SHOP);
        Path out = sandbox.folder.resolve("out");
        Path log = sandbox.log("drill");
        Process drill = Drills.command(
                        "drill",
                        file.toString(),
                        "--url",
                        "postgresql://app@127.0.0.1:" + port + "/postgres",
                        "--password-command",
                        "echo token-1",
                        "--duration",
                        "15m",
                        "--rows",
                        "10",
                        "--scale",
                        "50%",
                        "--inject",
                        "1s=kill -STOP $PPID; sleep 1; kill -CONT $PPID; echo resumed # token-1",
                        "--out",
                        out.toString())
                .redirectOutput(log.toFile())
                .start();
        try {
            drill.getOutputStream().write(new byte[] {'y', '\n'});
            drill.getOutputStream().close();
            Sandbox.await(
                    "the drill runs on",
                    () -> !drill.isAlive() || Files.readString(log).matches("(?s).*resumed.* \\d+ s .*"));
        } finally {
            drill.toHandle().destroy();
        }
        assertThat(drill.waitFor()).as(Files.readString(log)).isEqualTo(1);
        assertThat(Files.readString(log))
                .contains("20/s", "(measured)", "ended early", "has an error of up to")
                .containsPattern("Load +[^:]+: 20/s from")
                .doesNotContain("whole run  offered")
                .doesNotContain("token-1");
        try (var files = Files.list(out)) {
            for (Path each : files.toList()) {
                assertThat(Files.readString(each))
                        .as("%s", each)
                        .doesNotContain("token-1", "127.0.0.1:" + port, "(simulated");
            }
        }
    }

    @Test
    void withoutAnAnswerNothingStarts() throws Exception {
        Path file = Files.writeString(sandbox.folder.resolve("unconfirmed.yaml"), SHOP);
        Process drill = Drills.command("drill", file.toString(), "--url", Sandbox.url(port))
                .start();
        drill.getOutputStream().close();
        assertThat(drill.getInputStream())
                .asString(java.nio.charset.StandardCharsets.UTF_8)
                .contains("pass --yes");
        assertThat(drill.waitFor()).isEqualTo(2);
    }
}
