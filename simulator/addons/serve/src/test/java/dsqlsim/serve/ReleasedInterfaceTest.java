package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.ExternalTool;
import dsqlsim.testing.KeyPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sessions that use the documented SQL functions, variables and report keys of {@code serve} still work. */
@Tag("slow")
class ReleasedInterfaceTest {
    private static final Path V0_1_0 =
            Path.of("src/test/resources/released/2c9497bf").toAbsolutePath();
    private static final Path V0_2_0 = V0_1_0.resolveSibling("0.2.0");
    private static final Path V0_3_0 = V0_1_0.resolveSibling("0.3.0");
    private static final Path V0_4_0 = V0_1_0.resolveSibling("0.4.0");

    @TempDir
    private Path folder;

    @Test
    @Tag("external")
    void sqlFunctionsWorkAndTheReportKeepsEveryKey() throws Exception {
        Path report = folder.resolve("report.json");
        try (ServeProcess server = ServeProcess.light(
                folder,
                "--allow",
                "select-wait-for-job",
                "--init",
                V0_1_0.resolve("schema.sql").toString(),
                "--json",
                report.toString())) {
            String output = ServeProcess.client(
                    Map.of(),
                    "psql",
                    "-X",
                    "-v",
                    "VERBOSITY=sqlstate",
                    "-f",
                    V0_1_0.resolve("session.sql").toString(),
                    server.urls.get(0));
            assertThat(output.lines()
                            .filter(line -> line.contains("ERROR"))
                            .map(line -> line.substring(line.length() - 5)))
                    .as(output)
                    .containsExactly("40001", "XX000");
            assertThat(output).contains("completed").containsPattern("balance [14]");
            causeAConflict(server);
            assertThat(server.stop()).as(server::output).isZero();
        }
        assertThat(KeyPaths.of(report)).containsAll(KeyPaths.of(V0_1_0.resolve("report.json")));
    }

    @Test
    @Tag("external")
    void aClientCommandKeepsItsVariablesFunctionsAndFiles() throws Exception {
        List<String> command = new ArrayList<>();
        command.addAll(List.of("--fast", "--init", V0_2_0.resolve("schema.sql").toString()));
        command.addAll(List.of("--ready-file", "ready.json", "--json", "serve.json"));
        command.addAll(List.of("--", "sh", V0_2_0.resolve("serve-command.sh").toString()));
        String output = serve(command, 7);
        assertThat(output.lines().filter(line -> line.contains("ERROR")))
                .singleElement()
                .asString()
                .endsWith("0A000");
        assertThat(output).contains("balance 5");
        assertThat(Files.readAllLines(folder.resolve("environment.txt")))
                .containsAll(Files.readAllLines(V0_2_0.resolve("serve-environment.txt")));
        assertThat(KeyPaths.of(folder.resolve("ready-copy.json")))
                .containsAll(KeyPaths.of(V0_2_0.resolve("serve-ready.json")));
        assertThat(KeyPaths.of(folder.resolve("serve.json")))
                .containsAll(KeyPaths.of(V0_2_0.resolve("serve-report.json")));
    }

    @Test
    @Tag("long")
    @Tag("external")
    void anInitialSnapshotReachesANewIsolatedCluster() throws Exception {
        List<String> arguments = new ArrayList<>(List.of("--fast", "--isolate", "--enforce", "select-wait-for-job"));
        arguments.addAll(List.of(
                "--", "psql", "-XqAt", "-f", V0_3_0.resolve("serve-session.sql").toString()));
        assertThat(serve(arguments, 0)).contains("balance 6");
    }

    @Test
    @Tag("long")
    @Tag("external")
    void aTriggerFires() throws Exception {
        String session = V0_4_0.resolve("serve-session.sql").toString();
        assertThat(serve(List.of("--fast", "--enforce", "cancel-requests", "--", "psql", "-XqAt", "-f", session), 0))
                .contains("balance 7");
    }

    /** Runs {@code serve} with a client command that needs psql, and returns the output of both. */
    private String serve(List<String> arguments, int expectedStatus) throws Exception {
        ExternalTool.PSQL.require(ExternalTool.find("psql").isPresent());
        List<String> command = new ArrayList<>(ServeProcess.launcher());
        command.addAll(arguments);
        Path log = folder.resolve("serve.log");
        Process serve = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(serve.waitFor()).as(Files.readString(log)).isEqualTo(expectedStatus);
        } finally {
            serve.destroy();
        }
        return Files.readString(log);
    }

    /** The report lists contended rows only after a real conflict. */
    private static void causeAConflict(ServeProcess server) throws Exception {
        String update = "update account set balance = balance + 1 where id = 1";
        String url = server.urls.get(0);
        List<String> command = new ArrayList<>(List.of("psql", "-X", url));
        for (String step :
                List.of("begin", update, "\\! psql -X '" + url + "' -c '" + update + "'", "commit", "select 1")) {
            command.addAll(List.of("-c", step));
        }
        assertThat(ServeProcess.client(Map.of(), command.toArray(String[]::new)))
                .contains("OC000");
    }
}
