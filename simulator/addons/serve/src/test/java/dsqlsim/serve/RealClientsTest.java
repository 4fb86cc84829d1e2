package dsqlsim.serve;

import static dsqlsim.serve.ServeProcess.client;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dsqlsim.testing.ExternalTool;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs real clients against the command. */
@Tag("external")
class RealClientsTest {
    private static final Path NODE_MODULES = Path.of("target/node/node_modules").toAbsolutePath();
    private static final String SLOW =
            "select count(*) from generate_series(1, 100000) a, generate_series(1, 100000) b";

    @TempDir
    static Path folder;

    private static ServeProcess server;

    @BeforeAll
    static void start() throws Exception {
        Path schema = Files.writeString(
                folder.resolve("schema.sql"),
                manual("sql") + "create table counter (id int primary key, n int);"
                        + " insert into counter select g, 0 from generate_series(1, 3) g; create table \"<b>\" (id int);");
        server = new ServeProcess(
                folder,
                "--init",
                schema.toString(),
                "--json",
                folder.resolve("report.json").toString(),
                "--html",
                folder.resolve("report.html").toString());
    }

    @AfterAll
    static void stopWithAReportAndLeaveNothingBehind() throws Exception {
        try (Connection connection = connect("")) {
            value(connection, "insert into \"<b>\" values (1) returning id");
        }
        List<ProcessHandle> postgres = server.process.descendants().toList();
        assertThat(server.stop()).as(server::output).isZero();
        assertThat(postgres)
                .isNotEmpty()
                .noneMatch(each -> each.isAlive() && each.info().command().isPresent());
        assertThat(server.certificate.getParent()).doesNotExist();
        JsonNode report =
                new ObjectMapper().readTree(folder.resolve("report.json").toFile());
        assertThat(report.get("commits").asLong()).isPositive();
        assertThat(report.get("defects")).isEmpty();
        assertThat(Files.readString(folder.resolve("report.html"))).contains("insert &lt;b&gt;");
    }

    /** The first code block of a language in the manual's section on the double payment. */
    private static String manual(String language) throws IOException {
        return Files.readString(Path.of("../../../docs/serve.md"))
                .replaceFirst("(?s).*?## Find and fix.*?```" + language + "\n(.*?)```.*", "$1");
    }

    private static String jdbcUrl(String options) {
        return "jdbc:postgresql://127.0.0.1:" + server.port(0) + "/postgres?user=admin&password=any-token"
                + "&connectTimeout=600&sslResponseTimeout=600000&cancelSignalTimeout=600" + options;
    }

    private static Connection connect(String options) throws SQLException {
        return DriverManager.getConnection(jdbcUrl(options));
    }

    private static String value(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            assertThat(result.next()).isTrue();
            return result.getString(1);
        }
    }

    private static Map<String, String> nodePackage(String name) {
        ExternalTool.NODE_PACKAGES.require(Files.exists(NODE_MODULES.resolve(name)));
        return Map.of("NODE_PATH", NODE_MODULES.toString());
    }

    @Test
    void psqlAcceptsTheUrlsAndVerifiesTheCertificate() throws Exception {
        assertThat(server.port(1)).isEqualTo(server.port(0) + 1);
        assertThat(client(Map.of(), "psql", "-X", server.urls.get(0), "-c", "\\d counter"))
                .contains("counter_pkey")
                .doesNotContain("dsqlsim");
        String verified = server.urls.get(1) + "?sslmode=verify-full&sslrootcert=" + server.certificate;
        assertThat(client(
                        Map.of(), "psql", "-XAt", verified, "-c", "select usesuper from pg_user where usename = user"))
                .isEqualTo("f\n");
    }

    @Test
    void pgbenchRetriesConflictsWithoutLosingUpdates() throws Exception {
        Path script =
                Files.writeString(folder.resolve("count.pgbench"), "update counter set n = n + 1 where id = 1;\n");
        for (String mode : List.of("simple", "prepared")) {
            assertThat(client(
                            Map.of(),
                            "pgbench",
                            "-n",
                            "-c",
                            "3",
                            "-t",
                            "8",
                            "--max-tries",
                            "1000",
                            "-M",
                            mode,
                            "-f",
                            script.toString(),
                            server.urls.get(0)))
                    .contains("24/24")
                    .containsPattern("total number of retries: [1-9]");
        }
        try (Connection connection = connect("")) {
            assertThat(value(connection, "select n from counter where id = 1")).isEqualTo("48");
        }
    }

    @Test
    void aHikariPoolSeesConflictsAndReplacesABrokenConnection() throws Exception {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(jdbcUrl("&prepareThreshold=1"));
        config.setMaximumPoolSize(2);
        config.setConnectionTimeout(600_000);
        config.setValidationTimeout(300_000);
        config.setAutoCommit(false);
        String increment = "update counter set n = n + 1 where id = 2 returning n";
        try (HikariDataSource pool = new HikariDataSource(config)) {
            try (Connection first = pool.getConnection();
                    Connection second = pool.getConnection()) {
                assertThat(value(first, increment)).isEqualTo(value(second, increment));
                second.commit();
                assertThatThrownBy(first::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
                value(first, "select dsqlsim.next_commit('lose-reply')");
                value(first, increment);
                assertThatThrownBy(first::commit).hasFieldOrPropertyWithValue("SQLState", "08006");
            }
            try (Connection next = pool.getConnection();
                    PreparedStatement batch = next.prepareStatement("update counter set n = n + ? where id = 2")) {
                assertThat(value(next, "select dsqlsim.last_outcome()")).isEqualTo("committed");
                for (int i = 0; i < 10; i++) {
                    batch.setInt(1, 1);
                    batch.addBatch();
                }
                assertThat(batch.executeBatch()).hasSize(10).containsOnly(1);
                assertThat(value(next, increment)).isEqualTo("13");
            }
        }
    }

    @Test
    void pgjdbcUsesDirectTlsCopyAndCancelRequests() throws Exception {
        try (Connection connection =
                        connect("&sslNegotiation=direct&sslmode=verify-full&sslrootcert=" + server.certificate);
                Statement statement = connection.createStatement()) {
            String rows = "7\n".repeat(3000);
            assertThat(connection
                            .unwrap(PGConnection.class)
                            .getCopyAPI()
                            .copyIn("copy \"<b>\" from stdin", new StringReader(rows)))
                    .isEqualTo(3000);
            statement.setQueryTimeout(1);
            for (String sql : List.of("select pg_sleep(200)", SLOW)) {
                assertThatThrownBy(() -> statement.execute(sql)).hasFieldOrPropertyWithValue("SQLState", "57014");
            }
            assertThat(value(connection, "select count(*) from \"<b>\"")).isEqualTo("3000");
        }
    }

    /** This limit has its own server, because on a busy machine it would end the statements of other tests. */
    @Test
    @Tag("long")
    void aSlowStatementReachesTheLimit() throws Exception {
        try (ServeProcess limited =
                        ServeProcess.light(folder, "--statement-limit", "3", "--postgres", SharedPostgres.url());
                Connection connection = KeptClustersTest.connect(limited, "postgres")) {
            assertThatThrownBy(() -> value(connection, SLOW)).hasMessageContaining("--statement-limit");
            assertThat(value(connection, "select 1")).isEqualTo("1");
        }
    }

    @Test
    void theManualsApplicationPaysTwiceUntilItIsFixed() throws Exception {
        Map<String, String> environment = new TreeMap<>(nodePackage("pg"));
        environment.put("DSQLSIM_URLS", String.join(",", server.urls));
        String line = "const id = randomUUID();";
        String loop = "for (let attempt";
        String broken = manual("js");
        String fixed = broken.replace(line, "").replace(loop, line + loop);
        for (String program : List.of(broken, fixed)) {
            Path file = Files.writeString(folder.resolve("pay.js"), program);
            assertThat(client(environment, "node", file.toString()))
                    .endsWith(program.equals(broken) ? "payments: 2\n" : "payments: 1\n");
        }
    }

    @Test
    @Tag("long")
    void theManualShowsTheReportOfTheDoublePayment(@TempDir Path work) throws Exception {
        Map<String, String> environment = nodePackage("pg");
        ExternalTool.NODE.require(ExternalTool.find("node").isPresent());
        Files.writeString(work.resolve("schema.sql"), manual("sql"));
        Files.writeString(work.resolve("pay.js"), manual("js"));
        List<String> command = new ArrayList<>(ServeProcess.launcher());
        command.addAll(
                List.of(manual("sh").strip().split("dsqlsim serve ", -1)[1].split(" ", -1)));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(work.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);

        Process serve = builder.start();
        String output = new String(serve.getInputStream().readAllBytes(), UTF_8);

        assertThat(serve.waitFor()).as(output).isZero();
        assertThat(output).contains("payments: 2\n", manual("text"));
    }

    @Test
    void sequelizeMigratesAndRetries() throws Exception {
        Map<String, String> environment = nodePackage("sequelize");
        assertThat(client(environment, "node", "src/test/js/sequelize.js", server.urls.get(0), server.urls.get(1))
                        .lines())
                .containsExactly(
                        "strict migration: 42704",
                        "pets: 2",
                        "duplicate: 23505",
                        "real conflict: 40001",
                        "attempts after a forced conflict: 2",
                        "lost reply: committed",
                        "visits: 3",
                        "pets after the cascade: 0");
        assertThat(server.output()).contains("--allow serial", "(rule serial)");
    }

    @Test
    void dbmateMigratesUpAndDown() throws Exception {
        Map<String, String> environment = nodePackage("dbmate");
        Path migrations = Files.createDirectory(folder.resolve("migrations"));
        List<List<String>> steps = List.of(
                List.of("create table users (id uuid primary key, name text);", "drop table users;"),
                List.of("alter table users add column email text;", "alter table users drop column email;"),
                List.of("create unique index async users_email on users (email);", "drop index users_email;"));
        for (int i = 0; i < steps.size(); i++) {
            Files.writeString(
                    migrations.resolve(i + "_step.sql"),
                    "-- migrate:up transaction:false\n" + steps.get(i).get(0) + "\n-- migrate:down transaction:false\n"
                            + steps.get(i).get(1) + "\n");
        }
        String state =
                "select (select count(*) from schema_migrations) || ' ' || count(*) from pg_indexes where tablename = 'users'";
        for (String action : List.of("migrate", "down")) {
            client(
                    environment,
                    NODE_MODULES.resolve(".bin/dbmate").toString(),
                    "--url",
                    server.urls.get(0),
                    "--migrations-dir",
                    migrations.toString(),
                    "--no-dump-schema",
                    action);
            try (Connection connection = connect("")) {
                assertThat(value(connection, state)).isEqualTo(action.equals("migrate") ? "3 2" : "2 1");
            }
        }
    }

    @Test
    @Tag("long")
    void aStatementOutlivesARefusedCancelRequest() throws Exception {
        try (Connection connection =
                        connect("&sslNegotiation=direct&sslmode=verify-full&sslrootcert=" + server.certificate);
                Statement statement = connection.createStatement()) {
            statement.execute("select dsqlsim.enforce('cancel-requests', 'session')");
            statement.setQueryTimeout(1);
            assertThat(statement.execute("select pg_sleep(2)")).isTrue();
        }
    }
}
