package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.engine.RestorableDatabase;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.DatabaseTemplate;
import dsqlsim.serve.postgres.EmbeddedServer;
import dsqlsim.serve.postgres.ReleasedEngine;
import dsqlsim.serve.postgres.RunDirectory;
import dsqlsim.serve.postgres.ScratchDatabase;
import dsqlsim.testing.FullCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The database of an earlier release keeps its contents, and gets the same engine as a new one. */
@Tag("sampled")
class EngineUpgradeTest {
    private static final String ENGINE = """
            select pg_get_functiondef(oid) from pg_proc
            where (pronamespace in ('dsqlsim'::regnamespace, 'sys'::regnamespace) and proname !~ '_\\d+$'
              or pronamespace = 'pg_catalog'::regnamespace and (oid >= 16384 or proname ~ 'dsqlsim|sleep|clock'))
            union all select concat(attrelid::regclass, attname, atttypid::regtype) from pg_attribute
            where attrelid::regclass::text ~ '^(information_schema.dsqlsim_|sys\\.)'
            union all select evtname from pg_event_trigger
            """;

    @TempDir
    Path folder;

    private static List<List<String>> engineOf(SqlBackend.BackendSource database) {
        try (SqlBackend session = database.open(Map.of())) {
            return session.query(ENGINE);
        }
    }

    /** The gate opens the oldest and the newest database. */
    static List<String> releases() {
        return FullCheck.cases(2, List.of("0.2.0", "0.13.0", "0.3.0", "0.4.0", "0.7.0"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aReleasedDatabaseOpens(String release) throws Exception {
        Path archive = folder.resolve("database.zip");
        ReleasedEngine.archive(Path.of("src/test/resources/released", release, "engine.sql.gz"), """
                create table t (id bigint generated always as identity (cache 1) primary key, n int,
                  at timestamptz default now(), exactly timestamptz default clock_timestamp(), day date default current_date);
                create view v as select id, now() from t;
                insert into t (n) values (1);
                """, archive);
        try (RunDirectory directory = new RunDirectory(Path.of(System.getProperty("java.io.tmpdir")));
                DatabaseTemplate template = EmbeddedServer.readTemplate(directory, archive);
                ScratchDatabase fresh = ScratchDatabase.create(SharedPostgres.address())) {
            RestorableDatabase copy = template.copy();
            assertThat(engineOf(copy))
                    .containsAll(engineOf(fresh).stream()
                            .map(row -> List.of(row.get(0).replaceAll("dsqlsim_serve_\\w+", "admin")))
                            .toList());
            try (VirtualCluster served = new VirtualCluster(copy, true)) {
                SessionScript.readAll("""
                        # upgraded
                        A: insert into t (n) values (2) returning id, at::date, day => 2|2026-01-01|2026-01-01
                        A: select column_default from information_schema.columns where column_name = 'exactly' => clock_timestamp()
                        A: begin; update t set n = 3
                        B: update t set n = 4
                        A: commit => 40001 OC000
                        A: drop view if exists w
                        A: alter table t add column note text
                        A: select dsqlsim.reset()
                        B: select id, length(sys.current_session_id()) from v => 1|26
                        """).get(0).run(served);
                assertThat(served.cluster.recording().defects()).isEmpty();
            }
        }
    }
}
