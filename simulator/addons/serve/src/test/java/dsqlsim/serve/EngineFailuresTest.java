package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlRules;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A failure inside PostgreSQL must be loud, and must not spread. */
class EngineFailuresTest {
    private static final String SCHEMA = """
            create function slot(n int) returns int language plpgsql immutable as 'begin return n; end';
            create table broken (id int primary key);
            create index on broken (slot(id));
            create table sound (id int primary key);
            insert into broken values (1);
            insert into sound values (1);
            """;

    private static VirtualCluster cluster() {
        return new VirtualCluster(SCHEMA, SqlRules.bundled().without(List.of("all")));
    }

    @Test
    void aRowThatCannotBeRestoredIsADefectOfItsTableOnly() {
        try (VirtualCluster served = cluster()) {
            VirtualClient client = served.connect(0);
            client.run("create or replace function slot(n int) returns int language plpgsql immutable as"
                    + " 'begin return n / 0; end'");
            client.run("begin; delete from broken; delete from sound; rollback");
            assertThat(client.sql("select * from broken")).isEqualTo("XX000");
            assertThat(client.sql("do 'begin execute ''table broken''; end'")).isEqualTo("XX000");
            assertThat(client.sql("do 'begin execute ''table sound''; end'")).isEqualTo("DO");
            assertThat(client.sql("select * from sound")).isEqualTo("1");
            assertThat(client.sql("alter table broken add n int")).isEqualTo("XX000");
            assertThat(served.cluster.recording().defects())
                    .containsExactly("the rows of broken could not be restored: division by zero");
            client.run("create or replace function slot(n int) returns int language plpgsql immutable as"
                    + " 'begin return n; end'");
            assertThat(client.sql("select * from broken")).isEqualTo("1");
        }
    }

    @Test
    void aMoveSurvivesTheLossOfItsSession() {
        try (VirtualCluster served = cluster()) {
            VirtualClient client = served.connect(0);
            client.run("begin; delete from sound; rollback; table sound; begin; delete from sound; rollback");
            terminate(served, "application_name = 'dsqlsim' and datname = current_database()");
            assertThat(client.sql("table sound")).isEqualTo("1");
            assertThat(served.cluster.recording().defects()).isEmpty();
        }
    }

    /** A crash ends all sessions of the server, and its recovery can lose acknowledged commits. */
    @Test
    void noSessionOpensAfterTheServerHasEndedTheOthers() {
        try (VirtualCluster served = cluster()) {
            terminate(served, "application_name = current_database()");
            assertThatThrownBy(() -> served.database.open(Map.of()))
                    .isInstanceOfSatisfying(
                            SqlError.class, error -> assertThat(error.state()).isEqualTo("57P03"));
        }
    }

    private static void terminate(VirtualCluster served, String sessions) {
        try (SqlBackend admin = served.database.openAs(SharedPostgres.address(), Map.of())) {
            assertThat(admin.query("select dsqlsim_real_terminate_backend(pid, 600000) from pg_stat_activity where "
                            + sessions))
                    .containsExactly(List.of("t"));
        }
    }
}
