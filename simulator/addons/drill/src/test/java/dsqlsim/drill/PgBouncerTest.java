package dsqlsim.drill;

import static dsqlsim.drill.RunningDrill.COMMITS;
import static dsqlsim.drill.RunningDrill.SESSIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.RunResult;
import dsqlsim.testing.ExternalTool;
import java.io.File;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A drill through PgBouncer in transaction mode. */
@Tag("slow")
@Tag("external")
class PgBouncerTest {
    /** With two server connections the clients share them. With 50, only the drill limits its sessions. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {2, 50})
    void noStatementFailsAndALockQueueStaysWithinThePlan(int serverConnections) throws Exception {
        File program = ExternalTool.find("pgbouncer").orElse(new File("/usr/sbin/pgbouncer"));
        ExternalTool.PGBOUNCER.require(program.canExecute());
        try (Sandbox sandbox = new Sandbox()) {
            int port = sandbox.startPostgres("primary");
            int pooler = Sandbox.freePort();
            Files.writeString(sandbox.folder.resolve("pgbouncer.ini"), """
                    [databases]
                    postgres = host=127.0.0.1 port=%s user=postgres
                    [pgbouncer]
                    listen_addr = 127.0.0.1
                    listen_port = %s
                    unix_socket_dir =
                    auth_type = any
                    pool_mode = transaction
                    server_round_robin = 1
                    default_pool_size = %s
                    """.formatted(port, pooler, serverConnections));
            sandbox.start("pgbouncer", program.getPath(), "pgbouncer.ini");
            Sandbox.await(
                    "PgBouncer starts", () -> Sandbox.query(pooler, "SELECT 1").equals("1"));
            try (Relay relay = new Relay(pooler);
                    RunningDrill drill = new RunningDrill(Sandbox.url(relay.port()))) {
                drill.await(3, COMMITS);
                assertThat(drill.throughLockQueue(port, () -> {})).isBetween(1, SESSIONS);
                RunResult result = drill.end();
                assertThat(result.warnings()).noneMatch(each -> each.contains("failed:") || each.contains("could not"));
                assertThat(result.run().measured().audit().missing()).isZero();
            }
            assertThat(Sandbox.query(pooler, "SELECT count(*) FROM pg_prepared_statements"))
                    .isEqualTo("0");
        }
    }
}
