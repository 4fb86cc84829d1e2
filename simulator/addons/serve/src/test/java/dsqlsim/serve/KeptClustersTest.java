package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ObjectArrays;
import dsqlsim.serve.postgres.RunDirectory;
import dsqlsim.testing.FullCheck;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Tests {@code --isolate} and {@code --data} through sockets. */
@Tag("slow")
class KeptClustersTest {
    private static final String ITEMS = "select string_agg(id::text, ' ' order by id) from item";

    @TempDir
    Path folder;

    static Connection connect(ServeProcess server, String database, String... parameters) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + server.port(0) + "/" + database
                + "?user=admin&sslmode=disable&" + String.join("&", parameters));
    }

    /** Returns the first value of a statement's result, or its SQLSTATE. */
    static String sql(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "done";
            }
            ResultSet rows = statement.getResultSet();
            return rows.next() ? rows.getString(1) : "no rows";
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    /**
     * The names differ only in case, or need escaping. In {@code .ci/full}, a second start finds an outage, a job and a
     * transaction.
     */
    @Test
    @Tag("sampled")
    void aSnapshotBecomesTheInitialStateUnderTheStrictRules() throws Exception {
        Path ready = folder.resolve("ready.json");
        String[] flags = {
            "--fast", "--isolate", "--strict", "--set", "catalog.job-time=10m", "--ready-file", ready.toString()
        };
        if (FullCheck.isRunning()) {
            flags = ObjectArrays.concat(flags, "--data=" + folder.resolve("data"));
        }
        try (ServeProcess server = new ServeProcess(FullCheck.isRunning(), folder, flags);
                Connection early = logIn(server, ready, "W");
                Connection migration = logIn(server, ready, "postgres")) {
            assertThatThrownBy(() -> connect(server, "postgres")).hasMessageContaining("SSL is mandatory");
            assertThat(sql(early, "select dsqlsim.enforce('login-database')")).isEqualTo("22023");
            assertThatThrownBy(() -> connect(server, "W", "options=-c%20dsqlsim.enforce=login-database"))
                    .hasMessageContaining("excludes --isolate");
            sql(migration, "create table item (id int primary key, n int)");
            sql(migration, "insert into item values (1)");
            assertThat(sql(migration, "select dsqlsim.snapshot('initial')")).isEqualTo("ok");
            sql(migration, "insert into item values (2)");
            sql(migration, "select dsqlsim.snapshot()");
            assertThat(sql(early, "select dsqlsim.reset()")).isEqualTo("ok");
            assertThat(sql(early, ITEMS)).isEqualTo("42P01");
            try (Connection worker = logIn(server, ready, "w");
                    Connection other = logIn(server, ready, "w")) {
                sql(worker, "drop table item");
                sql(worker, "select dsqlsim.reset()");
                sql(worker, "create unique index async i on item (n)");
                assertThat(sql(other, ITEMS)).isEqualTo("40001");
                assertThat(sql(other, ITEMS)).isEqualTo("1");
                sql(other, "begin; delete from item");
                sql(worker, "select dsqlsim.fault('{region-outage: us-east-2, for: 10m}')");
                assertThat(server.stop()).as(server::output).isZero();
            }
        }
        if (!FullCheck.isRunning()) {
            return;
        }
        try (ServeProcess server = new ServeProcess(folder, flags);
                Connection kept = logIn(server, ready, "w");
                Connection created = logIn(server, ready, "a%2Fb+%C3%A9")) {
            assertThat(sql(kept, ITEMS)).isEqualTo("1");
            assertThat(sql(kept, "select indisvalid from pg_index where indexrelid = 'i'::regclass"))
                    .isEqualTo("t");
            assertThat(sql(created, ITEMS)).isEqualTo("1");
        }
    }

    /** Connects with TLS and the exported password. */
    private static Connection logIn(ServeProcess server, Path ready, String database) throws Exception {
        while (!Files.exists(ready) && server.isAlive()) {
            Thread.sleep(10);
        }
        String password = new ObjectMapper()
                .readTree(ready.toFile())
                .at("/environment/PGPASSWORD")
                .asString();
        assertThat(URI.create(server.urls.get(0)).getUserInfo()).isEqualTo("admin:" + password);
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + server.port(0) + "/" + database
                        + "?sslmode=require&connectTimeout=600&sslResponseTimeout=600000",
                "admin",
                password);
    }

    /** Sends SIGKILL, and checks that the embedded servers and their files go with the process, but no earlier. */
    private static void kill(ServeProcess server) throws Exception {
        Path run = server.certificate.getParent();
        new RunDirectory(run.getParent()).close();
        assertThat(server.certificate)
                .as("another start leaves a live process alone")
                .exists();
        List<ProcessHandle> postgres = server.process.descendants().toList();
        server.process.destroyForcibly().waitFor();
        while (postgres.stream()
                .anyMatch(each -> each.isAlive() && each.info().command().isPresent())) {
            Thread.sleep(20);
        }
        assertThat(run).doesNotExist();
    }

    @Test
    @Tag("long")
    void clustersAreSeparateAndOutliveAStopAndAKill() throws Exception {
        Path schema = Files.writeString(
                folder.resolve("schema.sql"),
                "create table item (id bigint generated always as identity (cache 1) primary key);"
                        + " insert into item default values;");
        Path report = folder.resolve("report.json");
        String data = folder.resolve("data").toString();
        String[] flags = {
            "--fast",
            "--isolate",
            "--max-clusters",
            "2",
            "--init",
            schema.toString(),
            "--data",
            data,
            "--json",
            report.toString()
        };
        try (ServeProcess server = new ServeProcess(folder, flags);
                Connection one = connect(server, "one");
                Connection two = connect(server, "two")) {
            assertThatThrownBy(() -> connect(server, "three")).hasMessageContaining("the limit is 2");
            assertThat(sql(one, "create role clerk")).isEqualTo("done");
            sql(one, "insert into item default values");
            sql(one, "select dsqlsim.allow('all'), dsqlsim.next_commit('conflict', 'any')");
            sql(one, "select dsqlsim.fault('{region-outage: us-east-1}')");

            assertThat(sql(two, ITEMS)).isEqualTo("1");
            assertThat(sql(two, "truncate item")).isEqualTo("0A000");
            assertThat(sql(two, "create role clerk")).isEqualTo("done");
            sql(two, "select dsqlsim.reset()");
            sql(two, "create table later (id int)");
            sql(two, "select dsqlsim.snapshot('initial')");
            assertThat(sql(two, "insert into item values (default), (default)")).isEqualTo("done");
            sql(two, "begin; delete from item");
            assertThat(server.stop()).as(server::output).isZero();
        }
        assertThat(new ObjectMapper().readTree(report.toFile()).get("clusters").findValuesAsString("database"))
                .containsExactly("one", "two");

        try (ServeProcess server = new ServeProcess(folder, flags);
                Connection one = connect(server, "one");
                Connection two = connect(server, "two")) {
            assertThat(server.output()).contains("--init is skipped");
            assertStartedWithoutWarning(server);
            assertThat(sql(one, ITEMS)).isEqualTo("1 2");
            assertThat(sql(one, "create role clerk")).isEqualTo("42710");
            assertThat(sql(two, ITEMS)).isEqualTo("1 2 3");
            assertThat(sql(two, "insert into item default values returning id")).isEqualTo("4");
            sql(two, "select dsqlsim.reset()");
            assertThat(sql(two, ITEMS)).isEqualTo("1");
            assertThat(sql(two, "select count(*) from later")).isEqualTo("0");
            assertThat(sql(one, "insert into item default values")).isEqualTo("done");

            StringWriter refusal = new StringWriter();
            PrintWriter writer = new PrintWriter(refusal);
            assertThat(new ServeMain(writer, writer).run("--port", "0", "--data", data))
                    .isEqualTo(2);
            assertThat(refusal.toString()).contains("is in use");
            kill(server);
        }

        try (ServeProcess server = new ServeProcess(folder, flags);
                Connection one = connect(server, "one");
                Connection two = connect(server, "two")) {
            assertStartedWithoutWarning(server);
            assertThat(sql(two, ITEMS)).isEqualTo("1");
            assertThat(sql(one, ITEMS)).isEqualTo("1 2 3");
        }
    }

    /** A start reports lost commits as a warning. */
    private static void assertStartedWithoutWarning(ServeProcess server) {
        String output = server.output();
        assertThat(output.substring(0, output.indexOf("Ready.")))
                .doesNotContain(new Warning(WarningKind.SERVER_CONDITION, "").line());
    }
}
