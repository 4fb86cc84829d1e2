package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresConnection;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("slow")
class ServeCommandTest {
    private static final String SCRATCH = "select count(*) from (select datname from pg_database union all"
            + " select rolname from pg_roles) names where datname like 'dsqlsim_serve_%'";

    @TempDir
    Path folder;

    private final StringWriter output = new StringWriter();

    private int run(String... arguments) {
        PrintWriter writer = new PrintWriter(output);
        return new ServeMain(writer, writer).run(arguments);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --port 70000                            | --port: expected a number
            --allow not-simulated                   | cannot be turned off
            --allow nothing                         | there is no rule
            --postgres mysql://localhost            | --postgres: expected a URL
            --init missing.sql                      | missing.sql
            --json pom.xml --init pom.xml           | would be overwritten
            --set isolation=serializable            | only snapshot isolation
            no-such-scenario                        | no-such-scenario
            --frobnicate                            | Unknown option
            """)
    void invalidInputIsRefusedBeforeAnythingStarts(String arguments, String message) {
        assertThat(run(Splitter.on(' ').splitToList(arguments).toArray(String[]::new)))
                .isEqualTo(2);
        assertThat(output.toString()).contains(message);
    }

    /** The options that are left out only read their path, or name a folder whose files they never replace. */
    @Test
    void everyFileOptionRefusesAForeignFile() throws IOException {
        Path mine = Files.writeString(folder.resolve("mine.json"), "{\"format\": \"mine\"}");
        List<String> options = new CommandLine(new ServeFlags())
                .getCommandSpec().options().stream()
                        .filter(each -> List.of(each.auxiliaryTypes()).contains(Path.class)
                                || each.paramLabel().matches("F|FILE|DIR|PATH"))
                        .map(each -> each.longestName())
                        .filter(each -> !each.matches("--init|--data|--tls-dir"))
                        .toList();
        assertThat(options).contains("--json", "--html", "--ready-file");
        for (String each : options) {
            assertThat(run(each, mine.toString(), "--", "true")).as(each).isEqualTo(2);
            assertThat(output.toString()).contains(each + ": " + mine + " would be overwritten");
        }
        assertThat(mine).hasContent("{\"format\": \"mine\"}");
    }

    @Test
    @Tag("long")
    void aSecondStartReplacesTheReportsOfTheFirst() {
        for (int i = 0; i < 2; i++) {
            assertThat(run(
                            "--postgres",
                            SharedPostgres.url(),
                            "--json",
                            folder + "/r.json",
                            "--html",
                            folder + "/r.html",
                            "--",
                            "true"))
                    .as("%s", output)
                    .isZero();
        }
        assertThat(folder.resolve("r.json")).content().contains("dsqlsim-serve/");
    }

    @Test
    void anErrorInTheInitialScriptNamesItsLine() throws IOException {
        Path script = Files.writeString(folder.resolve("init.sql"), "create table t (id serial);\n\nselect nothing;");
        assertThat(run("--port", "0", "--postgres", SharedPostgres.url(), "--init", script.toString()))
                .isEqualTo(2);
        assertThat(output.toString())
                .contains("init.sql:1: DSQL would refuse", "init.sql:3: column \"nothing\" does not exist");
    }

    @Test
    @Tag("long")
    void theNextStartDropsTheDatabaseOfAKilledProcess() throws Exception {
        try (SqlBackend admin = new PostgresConnection(SharedPostgres.address(), Map.of(), pid -> {});
                ServeProcess killed = new ServeProcess(folder, "--postgres", SharedPostgres.url())) {
            killed.process.destroyForcibly().waitFor();
            assertThat(admin.query(SCRATCH))
                    .as("the role, the template and its copy")
                    .containsExactly(List.of("3"));
            assertThat(killed.certificate).exists();
            Path scenario = Files.writeString(folder.resolve("short.yaml"), "dsqlsim: 1\nduration: 100ms\n");
            assertThat(run(scenario.toString(), "--port", "0", "--postgres", SharedPostgres.url()))
                    .as("%s", output)
                    .isZero();
            assertThat(admin.query(SCRATCH)).containsExactly(List.of("0"));
            assertThat(killed.certificate.getParent()).doesNotExist();
        }
    }

    @Test
    void anExternalServerMayAskForScramAndMustGiveASuperuser() {
        try (SqlBackend admin = new PostgresConnection(SharedPostgres.address(), Map.of(), pid -> {})) {
            admin.script("set password_encryption = 'scram-sha-256'; create role ordinary login password 'a+b@c'");
        }
        String server = "@127.0.0.1:" + SharedPostgres.address().port();
        assertThat(run("--port", "0", "--postgres", "postgresql://ordinary:wrong" + server))
                .isEqualTo(2);
        assertThat(run("--port", "0", "--postgres", "postgresql://ordinary:a+b%40c" + server))
                .isEqualTo(2);
        assertThat(output.toString()).containsSubsequence("password authentication failed", "must be a superuser");
    }

    @Test
    void theManualUsesExistingOptions() throws IOException {
        CommandLine command = new CommandLine(new ServeFlags());
        assertThat(Pattern.compile("(?<= |`)--[a-z-]+")
                        .matcher(Files.readString(Path.of("../../../docs/serve.md"))
                                .replace("docker run --rm", ""))
                        .results())
                .isNotEmpty()
                .allMatch(option -> command.getCommandSpec().findOption(option.group()) != null);
    }

    @Test
    void theProtocolCodeUsesNoThreadsSocketsOrClocks() throws IOException {
        for (String name : List.of("protocol", "sql", "engine", "session", "summary")) {
            try (Stream<Path> files = Files.walk(Path.of("src/main/java/dsqlsim/serve", name))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(Files.readString(file))
                            .as("%s", file)
                            .doesNotContainPattern(
                                    "java\\.(net|time|security|util\\.concurrent)|Thread\\b|System\\.(nano|current)");
                }
            }
        }
    }
}
