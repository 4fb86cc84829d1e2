package dsqlsim.serve;

import static dsqlsim.serve.KeptClustersTest.connect;
import static dsqlsim.serve.KeptClustersTest.sql;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code --data} keeps. A copy of the folder of an idle server is what a kill would leave. */
@Tag("slow")
class RecoveryTest {
    private static final String ITEMS = "select string_agg(id::text, ' ' order by id) from item";

    @TempDir
    Path folder;

    private ServeProcess serve(String data) throws Exception {
        Path schema = Files.writeString(
                folder.resolve("schema.sql"),
                "create unlogged table item (id int primary key, note text); insert into item values (1)");
        return ServeProcess.light(
                folder,
                "--fast",
                "--json=" + folder.resolve("report.json"),
                "--allow=all",
                "--set=catalog.job-time=10m",
                "--init=" + schema,
                "--data=" + folder.resolve(data));
    }

    private void copyFolder() throws IOException {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        for (File file : folder.resolve("data").toFile().listFiles()) {
            Files.copy(file.toPath(), copy.resolve(file.getName()));
        }
    }

    private Path log() throws IOException {
        Path data = folder.resolve("data");
        return data.resolve(
                DataManifest.read(data.resolve(DataManifest.FILE)).clusters().get("postgres") + ".wal");
    }

    private static void run(Connection connection, String... statements) {
        for (String statement : statements) {
            assertThat(sql(connection, statement)).as(statement).doesNotMatch("[0-9X][0-9A-Z]{4}");
        }
    }

    @Test
    void definitionsSequencesAndUnloggedTablesAreRecovered() throws Exception {
        try (ServeProcess server = serve("data");
                Connection client = connect(server, "postgres");
                Connection open = connect(server, "postgres")) {
            run(
                    client,
                    "insert into item values (7)",
                    "select dsqlsim.reset()",
                    "create role clerk",
                    "create unlogged sequence ticket cache 1",
                    "begin; create unlogged table a (id serial primary key, b int); insert into a values (default, 1);"
                            + " create unlogged table b (id int primary key, a int references a); insert into b values (1, 1);"
                            + " alter table a add foreign key (b) references b; commit",
                    "alter table item set unlogged",
                    "create unique index async i on item (note)");
            sql(open, ITEMS); // The session learns of the DDL.
            run(open, "begin; insert into item values (9)", "create table draft (id int)");
            run(client, "insert into item values (2)", "insert into b values (2, 1)", "select setval('ticket', 500)");
            run(client, "select lo_from_bytea(77, 'large')");
            copyFolder();
        }
        try (ServeProcess server = serve("copy");
                Connection client = connect(server, "postgres")) {
            assertThat(sql(client, ITEMS)).isEqualTo("1 2");
            assertThat(sql(client, "select count(*) from a, b")).isEqualTo("2");
            assertThat(sql(client, "insert into b values (3, 3)")).isEqualTo("23503");
            assertThat(sql(client, "create role clerk")).isEqualTo("42710");
            assertThat(sql(client, "table draft")).isEqualTo("42P01");
            assertThat(sql(client, "select nextval('ticket')")).isEqualTo("501");
            assertThat(sql(client, "select length(lo_get(77))")).isEqualTo("5");
            assertThat(sql(client, "select status from sys.jobs")).isEqualTo("completed");
            assertThat(sql(client, "select indisvalid from pg_index where indexrelid = 'i'::regclass"))
                    .isEqualTo("t");
        }
    }

    @Test
    @Tag("long")
    void theFolderDoesNotGrowAndSessionsOutliveAnArchive() throws Exception {
        try (ServeProcess server = serve("data");
                Connection client = connect(server, "postgres");
                Connection open = connect(server, "postgres")) {
            run(client, "alter table item alter note set storage external");
            run(open, "begin; insert into item values (9)", "declare c cursor for select 42");
            Path first = log();
            for (int i = 0; i < 12; i++) {
                run(client, "update item set note = repeat('x', 900000) || " + i);
                assertThat(Files.size(log())).isLessThan(9 << 20);
            }
            assertThat(first).doesNotExist();
            copyFolder();
            assertThat(sql(open, "fetch c")).isEqualTo("42");
        }
        try (ServeProcess server = serve("copy");
                Connection client = connect(server, "postgres")) {
            assertThat(sql(client, "select string_agg(id || right(note, 3), '') from item"))
                    .isEqualTo("1x11");
            assertThat(sql(client, ITEMS)).isEqualTo("1");
        }
    }

    /** PostgreSQL runs DDL several times. The constraint holds once more in each attempt, until only the last run fails. */
    @Test
    void durableDdlThatPostgresRefusesIsNotAcknowledged() throws Exception {
        try (ServeProcess server = serve("data");
                Connection client = connect(server, "postgres")) {
            run(client, "create sequence runs cache 1");
            String state = "23514";
            for (int runs = 1; runs < 9 && state.equals("23514"); runs++) {
                run(client, "select setval('runs', 1, false)");
                state = sql(client, "alter table item add check (nextval('runs') <= " + runs + ")");
            }
            assertThat(state).as(server::output).startsWith("08");
            assertThat(server.stop()).isEqualTo(2);
            assertThat(server.output()).contains("--data: cannot save the database, because committed DDL");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskStopsTheServerWithoutAnAcknowledgement() throws Exception {
        Path fullDisk = Path.of("/dev/full");
        try (ServeProcess server = serve("data");
                Connection client = connect(server, "postgres")) {
            run(client, "insert into item values (2)");
            Path written = Files.move(log(), folder.resolve("log"));
            Files.createSymbolicLink(log(), fullDisk);
            assertThat(sql(client, "insert into item values (3)")).startsWith("08");
            assertThat(server.stop()).isEqualTo(2);
            assertThat(server.output()).contains("cannot save the database \"postgres\"", "No space left");
            assertThat(Files.readString(folder.resolve("report.json")).replace(" ", ""))
                    .contains("\"connections\":1,", "\"commits\":1,");
            Files.delete(log());
            Files.move(written, log());
            // A power failure can leave a later block of an append without the first.
            Files.write(log(), Bytes.concat(new byte[4096], "later".getBytes(UTF_8)), StandardOpenOption.APPEND);
        }
        try (ServeProcess server = serve("data");
                Connection client = connect(server, "postgres")) {
            assertThat(sql(client, ITEMS)).isEqualTo("1 2");
        }
    }
}
