package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code dsqlsim serve -- COMMAND}, {@code --ready-file} and {@code --health}. */
@Tag("slow")
class ClientCommandTest {
    @TempDir
    private Path folder;

    private final PrintWriter silent = new PrintWriter(new StringWriter());

    private int run(String... arguments) {
        return new ServeMain(silent, silent).run(arguments);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -- region-loss                 |               | region-loss   | 0
            a.yaml --                      | a.yaml        | ''            | 5432
            -- true                        |               | true          | 0
            --port 7 a.yaml -- npm -- --x  | a.yaml        | npm -- --x    | 7
            -- cat a.yaml --help           |               | cat a.yaml --help | 0
            """)
    void theWordsAfterTwoDashesAreACommand(String arguments, String scenario, String command, int port) {
        ServeFlags flags = new ServeArguments(Splitter.on(' ').splitToList(arguments), silent, silent).flags;
        assertThat(flags.scenario).isEqualTo(scenario);
        assertThat(String.join(" ", flags.command)).isEqualTo(command);
        assertThat(flags.port).isEqualTo(port);
    }

    @Test
    void aCommandThatCannotStartHasTheStatusOfAShell() {
        assertThat(run("--", "no-such-program")).isEqualTo(127);
        assertThat(run("--", "./pom.xml", "argument")).isEqualTo(126);
    }

    @Test
    void aMissedObjectiveHasTheStatusOne() throws Exception {
        Path scenario = Files.writeString(folder.resolve("strict.yaml"), """
                dsqlsim: 1
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                objectives: {region: {rto: 100ms}}
                """);
        try (ServeProcess server = ServeProcess.light(folder, scenario.toString());
                Connection client = KeptClustersTest.connect(server, "postgres")) {
            KeptClustersTest.sql(client, "create table t (id int primary key)");
            KeptClustersTest.sql(client, "select dsqlsim.next_commit('{region-outage: us-east-1}')");
            client.setNetworkTimeout(Runnable::run, 1500);
            assertThat(KeptClustersTest.sql(client, "insert into t values (1)")).startsWith("08");
            assertThat(server.stop()).as(server::output).isEqualTo(1);
            assertThat(server.output()).contains("FAIL");
        }
    }

    @Test
    void anUnverifiedObjectiveHasTheStatusOne() throws Exception {
        Path scenario = Files.writeString(folder.resolve("untested.yaml"), "dsqlsim: 1\nobjectives: {rto: 1m}\n");
        try (ServeProcess server = ServeProcess.light(folder, scenario.toString())) {
            assertThat(server.stop()).as(server::output).isEqualTo(1);
            assertThat(server.output()).contains("UNKNOWN");
        }
    }

    @Test
    void inheritedVariablesCannotRedirectTheCommand() {
        ClusterAddresses addresses = new ClusterAddresses(
                InetAddress.getLoopbackAddress(), 7000, List.of("us-east-1", "eu-west-2"), Path.of("/ca.pem"), false);
        assertThat(addresses.environment(Map.of(
                        "PGHOST", "other",
                        "PGHOSTADDR", "other",
                        "PGSERVICE", "other",
                        "PGSSLMODE", "other",
                        "PGPASSWORD", "other",
                        "DSQLSIM_URL_US_WEST_2", "other",
                        "PGAPPNAME", "tests")))
                .doesNotContainValue("other")
                .containsEntry("PGAPPNAME", "tests")
                .containsEntry("PGPORT", "7000")
                .containsEntry("DSQLSIM_URL_EU_WEST_2", "postgresql://admin@127.0.0.1:7001/postgres");
    }

    @Test
    void daemonsEndWithTheCommand() throws Exception {
        Path pids = folder.resolve("pids");
        String script = """
                sleep 600 & echo $! >> "$0"
                (trap '' TERM; env -i sleep 600 & echo $! >> "$0")
                kill -KILL $$
                """;
        CountDownLatch ended = new CountDownLatch(1);
        try (ClientCommand command =
                new ClientCommand(List.of("sh", "-c", "exec > /dev/null 2>&1; " + script, pids.toString()))) {
            command.start(System.getenv(), ended::countDown);
            ended.await();
            assertThat(command.status(0)).isEqualTo(137);
            assertThat(Files.readAllLines(pids)).hasSize(2).noneMatch(ClientCommandTest::isRunning);
        }
    }

    @Test
    void aVariableThatAShellCannotNameReachesTheCommand() throws Exception {
        Map<String, String> environment = Map.of("PATH", System.getenv("PATH"), "app.mode", "test");
        ProcessFamily family = new ProcessFamily(
                List.of("awk", "BEGIN { exit ENVIRON[\"app.mode\"] == \"test\" ? 5 : 6 }"), environment);
        assertThat(family.leader.waitFor()).isEqualTo(5);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSignalThatReachedTheGroupGoesOnlyToOtherGroups() throws Exception {
        Path started = folder.resolve("started");
        String script = "setsid sh -c ': > \"$0\"; exec sleep 600' \"$0\" & wait $!; [ $? = 143 ] && exit 5";
        ProcessFamily family = new ProcessFamily(
                List.of("sh", "-c", "exec > /dev/null 2>&1; " + script, started.toString()), System.getenv());
        while (!Files.exists(started) && family.leader.isAlive()) {
            Thread.sleep(10);
        }
        family.signal("TERM", true);
        assertThat(family.leader.waitFor()).isEqualTo(5);
        try (GroupInterrupts interrupts = new GroupInterrupts()) {
            assertThat(interrupts.reachedGroup()).isFalse();
        }
    }

    private static boolean isRunning(String pid) {
        return ProcessHandle.of(Long.parseLong(pid.strip()))
                .filter(ProcessFamily::isRunning)
                .isPresent();
    }

    @Test
    void aSignalDuringStartUpIsNoSuccess() {
        ServeMain main = new ServeMain(silent, silent);
        CompletableFuture<Integer> stopped = new CompletableFuture<>();
        Thread stopper = new Thread(() -> stopped.complete(main.stop()));
        stopper.start();
        while (stopper.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        assertThat(main.run("--", "touch", folder.resolve("ran").toString())).isEqualTo(143);
        assertThat(stopped.join()).isEqualTo(143);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @Tag("long")
    void aCommandKeepsItsStreamsGetsSignalsAndLeavesNothingBehind() throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        Path ready = Files.writeString(
                folder.resolve("ready.json"), "{\"format\": \"dsqlsim-ready/1\", \"url\": \"stale\"}");
        Path report = folder.resolve("report.json");
        Path output = folder.resolve("output");
        Path scenario = Files.writeString(folder.resolve("short.yaml"), "dsqlsim: 1\nduration: 1ms\n");
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ServeMain.class.getName(),
                scenario.toString()));
        words.addAll(List.of("--postgres", SharedPostgres.url(), "--ready-file", ready.toString()));
        words.addAll(List.of("--json", report.toString(), "--", "sh", "-c"));
        // Under nohup, this JVM and all its descendants ignore SIGHUP.
        String signal = new ProcessBuilder("sh", "-c", "kill -HUP $$").start().waitFor() == 0 ? "TERM" : "HUP";
        words.add("trap 'exit 7' " + signal + "; read line; (trap '' " + signal
                + "; exec sleep 600) & echo \"$line $DATABASE_URL $!\"; wait");
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectInput(
                        Files.writeString(folder.resolve("input"), "hello\n").toFile())
                .redirectOutput(output.toFile())
                .redirectError(folder.resolve("errors").toFile());
        builder.environment().put("TMPDIR", temporary.toString());
        Process serve = builder.start();
        try {
            while (!Files.readString(output).endsWith("\n")) {
                assertThat(serve.isAlive())
                        .as(Files.readString(folder.resolve("errors")))
                        .isTrue();
                Thread.sleep(20);
            }
            String url = json(ready).get("url").asString();
            String port = String.valueOf(URI.create(url).getPort());
            while (run("--health", "--port", port) != 0) { // A check gives up after three seconds.
                assertThat(serve.isAlive()).isTrue();
                Thread.sleep(100);
            }
            new ProcessBuilder("sh", "-c", "kill -" + signal + " " + serve.pid())
                    .start()
                    .waitFor();
            assertThat(serve.waitFor()).isEqualTo(7);
            List<String> printed = Splitter.on(' ').splitToList(Files.readString(output));
            assertThat(printed).hasSize(3).startsWith("hello", url);
            assertThat(isRunning(printed.get(2))).isFalse();
            assertThat(ready).doesNotExist();
            assertThat(temporary).isEmptyDirectory();
            assertThat(json(report).get("connections").asInt()).isZero();
        } finally {
            serve.destroy();
        }
    }

    @Test
    void aPlainPostgresIsNotHealthy() {
        assertThat(run(
                        "--health",
                        "--port",
                        String.valueOf(SharedPostgres.address().port())))
                .isEqualTo(1);
    }

    private static JsonNode json(Path file) throws IOException {
        return new JsonMapper().readTree(file.toFile());
    }
}
