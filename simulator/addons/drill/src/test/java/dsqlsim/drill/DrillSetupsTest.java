package dsqlsim.drill;

import static dsqlsim.drill.Drills.SECOND;
import static dsqlsim.drill.RunningDrill.APP;
import static dsqlsim.drill.RunningDrill.COMMITS;
import static dsqlsim.drill.RunningDrill.ONLY_ERRORS;
import static dsqlsim.drill.RunningDrill.OWN;
import static dsqlsim.drill.RunningDrill.SESSIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.Driller.FaultCommand;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drills of failovers behind a proxy, by DNS and with several hosts, and drills that must not pass. */
@Tag("slow")
@Tag("external")
class DrillSetupsTest {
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

    private void copyPrimary() throws Exception {
        sandbox.run("pg_basebackup", "-d", Sandbox.url(port), "-D", "standby", "-R", "-c", "fast", "--no-sync");
    }

    /** The abandoned sessions never answer. The first move leaves them on the server, and the second leads to another server. */
    @Test
    @Tag("long")
    void silentSessionsDoNotBlockTheRecoveryBehindAProxy() throws Exception {
        try (Relay relay = new Relay(port);
                RunningDrill drill = new RunningDrill(Sandbox.url(relay.port()))) {
            copyPrimary();
            int standby = sandbox.startExisting("standby");
            Sandbox.query(standby, "SELECT pg_promote()");
            for (int next : new int[] {port, standby}) {
                relay.moveTo(0);
                drill.await(3, ONLY_ERRORS);
                relay.moveTo(next);
                drill.await(2, COMMITS);
                assertThat(Integer.parseInt(Sandbox.query(next, "SELECT count(*)" + OWN)))
                        .isLessThanOrEqualTo(SESSIONS);
            }
            assertThat(drill.end().run().measured().audit().missing()).isPositive();
        }
    }

    /** The clients give up before a login to the first host does. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            strings = {
                "target_session_attrs=read-write&connect_timeout=2",
                "target_session_attrs=prefer-standby&connect_timeout=2",
                "loginTimeout=2&connectTimeout=2&cancelSignalTimeout=2&socketTimeout=60&tcpKeepAlive=true&targetServerType=primary&loadBalanceHosts=true"
            })
    void aSilentHostIsPassedOver(String parameters) throws Exception {
        try (Relay first = new Relay(port);
                Relay second = new Relay(port);
                RunningDrill drill = new RunningDrill("jdbc:postgresql://127.0.0.1:" + first.port() + ",127.0.0.1:"
                        + second.port() + "/postgres?user=postgres&" + parameters)) {
            first.moveTo(0);
            second.closeConnections();
            drill.await(4, COMMITS);
            assertThat(drill.end().run().measured().audit().missing()).isZero();
        }
    }

    /** The JVM's own setting would cache the name for ever. A private hosts file stands for DNS. */
    @Test
    @Tag("long")
    void aFailoverByDnsFollowsTheScenariosTtl() throws Exception {
        Path hosts = Files.writeString(sandbox.folder.resolve("hosts"), "127.0.0.1 localhost\n");
        Path file =
                Files.writeString(sandbox.folder.resolve("app.yaml"), APP.replace("self-managed", "aurora-multi-az"));
        ProcessBuilder builder = Drills.command(
                "drill", file.toString(), "--url=" + Sandbox.url(port).replace("127.0.0.1", "localhost"), "--yes");
        builder.command().addAll(1, List.of("-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=-1"));
        Process drill = builder.redirectOutput(sandbox.log("drill").toFile()).start();
        try {
            Sandbox.await(
                    "the load runs",
                    () -> Files.readAllLines(sandbox.log("drill")).stream().anyMatch(each -> each.matches(COMMITS)));
            sandbox.run("pg_ctl", "-D", "primary", "stop", "-t", "600");
            sandbox.startExisting("primary", "127.0.0.2", port);
            Files.writeString(hosts, "127.0.0.2 localhost\n");
            Sandbox.await(
                    "the drill follows",
                    () -> !Sandbox.query("127.0.0.2", port, "SELECT count(*)" + OWN)
                            .equals("0"));
            assertThat(Files.readString(sandbox.log("drill"))).contains("cached for 5");
        } finally {
            drill.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("long")
    void aStrayErrorDoesNotShowThatACommandHadAnEffect() throws Exception {
        Scenario scenario = Drills.scenario(
                APP.replace(" retry: none,", ""), "workload.app.timeout=5m", "objectives.infrastructure.within=1m");
        try (RunningDrill drill = new RunningDrill(
                Drills.request(scenario, List.of(Sandbox.url(port)), new FaultCommand(3 * SECOND, "true")))) {
            drill.await(8, COMMITS);
            Sandbox.query(port, "SELECT pg_terminate_backend(min(pid))" + OWN);
            drill.await(7, COMMITS);
            assertThat(drill.end().faults().get(0).objective().verdict()).isEqualTo(Verdict.UNKNOWN);
        }
    }

    @Test
    @Tag("long")
    void aCommandThatOutlastsTheLoadVerifiesNothingAlthoughServiceReturned() throws Exception {
        var command = new FaultCommand(3 * SECOND, "while [ -d " + sandbox.folder + " ]; do sleep 1; done");
        try (RunningDrill drill =
                new RunningDrill(Drills.request(Drills.scenario(APP), List.of(Sandbox.url(port)), command))) {
            drill.await(4, COMMITS);
            drill.throughLockQueue(port, () -> {});
            drill.await(4, COMMITS);
            assertThat(drill.end().faults().get(0).objective().verdict()).isEqualTo(Verdict.UNKNOWN);
        }
    }

    @Test
    @Tag("long")
    void aStallBehindABusyPoolNeverPasses() throws Exception {
        Scenario scenario = Drills.scenario(
                APP.replace("10m", "2s"),
                "workload=[{name: app, clients: {count: 400, think: 10s}, transactions: {writes: 1, work: 150ms}, connections: {pool: 10}}]");
        try (RunningDrill drill = new RunningDrill(
                Drills.request(scenario, List.of(Sandbox.url(port)), new FaultCommand(12 * SECOND, "true")))) {
            drill.await(13, COMMITS);
            Sandbox.query(port, "BEGIN; LOCK " + drill.schema() + ".mark; SELECT pg_sleep(9); COMMIT");
            drill.await(20, COMMITS);
            RunResult result = drill.end();
            assertThat(result.faults().get(0).objective().rtoVerdict()).isNotEqualTo(Verdict.MET);
            if (Drills.isComparable(result)) {
                assertThat(Drills.writeRto(result.faults().get(0))).isGreaterThan(8);
                assertThat(result.faults().get(0).objective().rtoVerdict()).isEqualTo(Verdict.MISSED);
            }
        }
    }

    @Test
    @Tag("long")
    void aRegionDrillWithoutWritesPassesNeitherTheApplicationNorTheRpo() throws Exception {
        Scenario scenario = Drills.scenario(
                APP.replace("infrastructure", "region")
                        .replace("writes: 1}", "writes: 0}, application: {standby: none}"),
                "expect=[rto < 10m, lost == 0]");
        try (RunningDrill drill = new RunningDrill(Drills.request(scenario, List.of(Sandbox.url(port))))) {
            drill.await(4, COMMITS);
            drill.throughLockQueue(port, () -> {});
            drill.await(8, COMMITS);
            RunResult result = drill.end();
            assertThat(result.faults().get(0).objective().rtoVerdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(result.faults().get(0).objective().rpoVerdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(result.expectations()).hasSize(2).noneMatch(each -> each.verdict() == Verdict.MET);
        }
    }

    @Test
    void theMarkCountsTowardsTheRowLimitOfDsql() throws Exception {
        Scenario scenario = Drills.scenario(
                APP.replace("self-managed", "dsql-single-region").replace("reads: 1, writes: 1", "inserts: 30"),
                "limits.rows=30");
        try (RunningDrill drill = new RunningDrill(Drills.request(scenario, List.of(Sandbox.url(port))))) {
            String rows =
                    "SELECT count(*) FROM %1$s.item i JOIN %1$s.mark m ON i.xmin = m.xmin GROUP BY m.id ORDER BY 1 DESC"
                            .formatted(drill.schema());
            assertThat(Sandbox.query(port, rows)).isEqualTo("29");
            assertThat(drill.plan).contains("OC001", "--schema");
        }
    }
}
