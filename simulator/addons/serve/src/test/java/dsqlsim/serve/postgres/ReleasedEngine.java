package dsqlsim.serve.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.sql.AllowedSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Writes the archive of a {@code --data} folder with the engine of an earlier release. A stored archive would take 5 MB. */
public final class ReleasedEngine {
    private ReleasedEngine() {}

    /** {@code engine} holds that release's SQL resources in their order. The client admin then runs {@code statements}. */
    public static void archive(Path engine, String statements, Path archive) throws IOException {
        try (RunDirectory directory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
                InputStream sql = new GZIPInputStream(Files.newInputStream(engine))) {
            PostgresPrograms programs = new PostgresPrograms(directory);
            Path data = programs.run.resolve("data");
            programs.initialize(data);
            ServerProcess process = new ServerProcess(programs, data, false, List.of());
            try (SqlBackend session = new PostgresConnection(process.fastestAddress, Map.of(), pid -> {})) {
                session.script("create role admin login createrole; grant create on database postgres to admin");
                session.script("alter schema public owner to admin");
                session.script(new String(sql.readAllBytes(), UTF_8)
                        .replace("{{role}}", "admin")
                        .replace("{{settings}}", "$pattern$" + AllowedSettings.PATTERN + "$pattern$"));
                session.script("set session authorization admin; set search_path = public;" + statements);
                session.script("select dsqlsim.install(null)");
            } finally {
                process.stop();
            }
            DataFiles.archive(data, archive);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
