package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.fault.FaultKind;
import dsqlsim.fault.Faults;
import dsqlsim.json.JsonObject;
import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import dsqlsim.serve.summary.ServeReport;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerSafetyTest {
    private static final PgMessage STARTUP =
            PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "user", "admin", "");
    private static final PgMessage TERMINATE = PgMessage.of('X');

    @TempDir
    Path folder;

    @Test
    void clientsCannotUseTheEnginesInternals() {
        try (VirtualCluster served = new VirtualCluster("create table t (v text)")) {
            VirtualClient client = served.connect(0);
            for (String sql : List.of(
                    "select dsqlsim_set('dsqlsim.moving', 'y', false)",
                    "select \"dsqlsim\" . \"install\" ('{}')",
                    "select dsqlsim.heal(), dsqlsim.finish_job('x', now())",
                    "insert into information_schema.dsqlsim_job (job_id) values ('x')",
                    "delete from information_schema.dsqlsim_journal",
                    "drop schema dsqlsim cascade",
                    "create function f() returns void language sql as 'set dsqlsim.moving = y'",
                    "create function f() returns void language plpgsql as $$ begin raise info sqlstate 'DS001'; end $$")) {
                assertThat(client.sql(sql)).as(sql).isEqualTo("42501");
            }
            assertThat(client.sql("insert into t values ('dsqlsim_set()')")).isEqualTo("INSERT 0 1");
            assertThat(client.sql("select dsqlsim.heal()")).isEqualTo("ok");
            assertThat(client.sql("select " + "1,".repeat(1_000_000) + "1")).isEqualTo("54001");
            for (String fault : List.of("", "{crash: {role: cache}}", "{failover: {to: us-east-2}}")) {
                assertThat(client.sql("select dsqlsim.fault('" + fault + "')")).isEqualTo("22023");
            }
        }
    }

    @Test
    void theReportDoesNotClaimAnRpoOfZeroWhenAllDisksAreLost() {
        try (VirtualCluster served = new VirtualCluster("create table t (v text)")) {
            VirtualClient client = served.connect(0);
            client.run("insert into t values ('a')");
            client.run("select dsqlsim.fault('{disk: {role: journal, lose: true}}'),"
                    + " dsqlsim.fault('{disk: {role: storage, lose: true}}')");
            served.pass(VirtualCluster.SECOND);
            served.cluster.finish();
            JsonObject report = served.cluster.recording().toJson("loss");
            assertThat(report).containsEntry("unavailable-commits", 1L);
            assertThat(ServeReport.compose(report).head().answer()).contains("RPO 0 s or more");
        }
    }

    @Test
    @Tag("long")
    void everyKindOfFaultIsEitherInjectedOrRefused() {
        try (VirtualCluster served = new VirtualCluster("create table t (v text)")) {
            List<String> refused = new ArrayList<>();
            for (FaultKind kind : Faults.all()) {
                VirtualClient client = served.connect(0);
                String reply = client.sql("select dsqlsim.fault($${for: 100ms, " + kind.example() + "}$$)");
                assertThat(reply).as(kind.name()).isIn("ok", "22023");
                if (!reply.equals("ok")) {
                    refused.add(kind.name());
                }
                served.pass(VirtualCluster.SECOND);
            }
            assertThat(refused)
                    .containsExactlyInAnyOrder(
                            "load",
                            "hot-keys",
                            "bad-write",
                            "drop-table",
                            "restore",
                            "reboot",
                            "upgrade",
                            "blue-green",
                            "failover",
                            "switchover",
                            "dns");
            served.connect(0).run("insert into t values ('a')");
            assertThat(served.cluster.recording().defects()).isEmpty();
        }
    }

    @Test
    void aScenarioFaultThatCannotBeServedIsRefused() throws IOException {
        Path scenario = Files.writeString(folder.resolve("surge.yaml"), """
                dsqlsim: 1
                faults:
                  - {id: surge, at: 1s, load: {factor: x2}}
                """);
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        assertThat(new ServeMain(writer, writer).run(scenario.toString(), "--port", "0"))
                .isEqualTo(2);
        assertThat(output.toString()).contains("surge.yaml:3:", "--without surge");
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void threePeersGetThreePortsAndBadClientsHoldUpOnlyThemselves() throws Exception {
        try (ServeProcess server = ServeProcess.light(
                        folder, "three-peers", "--without", "ohio-down", "--postgres", SharedPostgres.url());
                Socket stalled = new Socket(InetAddress.getLoopbackAddress(), server.port(0))) {
            assertThat(List.of(server.port(1), server.port(2))).containsExactly(server.port(0) + 1, server.port(0) + 2);
            send(stalled, "select repeat('x', 1000000) from generate_series(1, 20)");
            while (stalled.getInputStream().available() < 10_000) { // The result has started to arrive.
                Thread.sleep(10);
            }
            sendMalformedOpenings(server.port(1));
            try (Socket other = new Socket(InetAddress.getLoopbackAddress(), server.port(2))) {
                send(other, "select 'served'");
                assertThat(readAll(other)).contains("served");
            }
            assertThat(readAll(stalled).contains("SELECT 20")).isTrue();
        }
    }

    /** Mutates the packets that come before a session, which the fuzzing of sessions does not reach. */
    private static void sendMalformedOpenings(int port) throws IOException {
        List<byte[]> openings = List.of(
                PgMessage.encode(List.of(PgMessage.of(PgMessage.STARTUP, StartupCodes.TLS))),
                PgMessage.encode(List.of(PgMessage.of(PgMessage.STARTUP, StartupCodes.GSS_ENCRYPTION))),
                PgMessage.encode(List.of(PgMessage.of(PgMessage.STARTUP, StartupCodes.CANCEL, 1, 2))),
                HexFormat.of().parseHex("160301000c010000080303000000000000"));
        SplittableRandom random = new SplittableRandom(1L + Campaign.firstSeed());
        for (int i = 0; i < 200; i++) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                for (int left = 1 + random.nextInt(3); left > 0; left--) {
                    byte[] packet =
                            openings.get(random.nextInt(openings.size())).clone();
                    packet[random.nextInt(packet.length)] ^= (byte) (random.nextBoolean() ? random.nextInt(256) : 0);
                    socket.getOutputStream().write(packet);
                }
                socket.shutdownOutput();
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (SocketException e) {
                assertThat(e).isNotInstanceOf(ConnectException.class); // The server may reset the connection.
            }
        }
    }

    private static void send(Socket socket, String sql) throws IOException {
        socket.getOutputStream().write(PgMessage.encode(List.of(STARTUP, PgMessage.of('Q', sql), TERMINATE)));
    }

    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
}
