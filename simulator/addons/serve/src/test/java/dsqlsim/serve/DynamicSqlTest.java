package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.sql.SqlRules;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SQL that is built at run time passes the check of a statement's text, so PostgreSQL must keep it from the engine's internals. */
class DynamicSqlTest {
    private static VirtualCluster served;

    @BeforeAll
    static void start() {
        served = new VirtualCluster(
                "create table t (id int primary key); insert into t values (1)",
                SqlRules.bundled().without(List.of("all")));
    }

    @AfterAll
    static void stop() {
        assertThat(served.cluster.recording().defects()).isEmpty();
        served.close();
    }

    /** Wraps statements in a DO block that puts the engine's name in place of each @, and the OID of the table in place of #. */
    private static String dynamic(String... statements) {
        StringBuilder block = new StringBuilder("do $block$ begin ");
        for (String sql : statements) {
            block.append("execute replace(replace($$")
                    .append(sql)
                    .append("$$, '@', 'dsqlsim'), '#', 't'::regclass::oid::text); ");
        }
        return block + "end $block$";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select @.start_moving()",
                "select @.relax('{#}', current_user)",
                "select @.switch_relaxed(true)",
                "select @.settle('t', '', '{(2)}')",
                "select @.contents('t', true)",
                "select @.patch_clock(true)",
                "select @.locked()",
                "select @.mute_triggers(true)",
                "select @.replay('t', '{(1)}', '{(2)}')",
                "select @.install('{#}')",
                "select @.install_capture(#)",
                "select @.adapt(#)",
                "select @.locked_#(true, null, '{\"(0,1)\"}')",
                "select @.prepare_draft(true, true)",
                "select @.journal_tables()",
                "select @.drain_journal('{}')",
                "select @.start_job('x', 't_pkey'::regclass, 'failed')",
                "select @.finish_job('x', now())",
                "select @.run_job('create index on t (id)')",
                "insert into information_schema.@_journal values (#, '(2)', 1)",
                "insert into information_schema.@_ddl_permit default values",
                "create trigger again after insert on t for each row execute function @.capture_#()"
            })
    void cannotCallTheEnginesFunctions(String sql) {
        VirtualClient client = served.connect(0);
        assertThat(client.sql(dynamic(sql))).isEqualTo("42501");
        assertThat(client.sql("select * from t")).isEqualTo("1");
    }

    @Test
    void cannotHideWritesOrDdlByChangingTheEnginesSettings() {
        VirtualClient client = served.connect(0);
        client.run("begin");
        client.run(dynamic("insert into t values (2)", "reset @.budget"));
        client.run(dynamic("set @.ddl = off", "create table hidden ()"));
        client.run("rollback");
        assertThat(served.connect(0).sql("select * from t")).isEqualTo("1");
        assertThat(served.connect(0).sql("select * from hidden")).isEqualTo("42P01");
    }

    @Test
    void aDroppedTriggerOfTheEngineIsRestored() {
        VirtualClient client = served.connect(0);
        client.run("create table bare (id int primary key)");
        client.run(dynamic("drop trigger if exists @_capture on bare"));
        client.run("begin; insert into bare values (1); rollback");
        assertThat(client.sql("select count(*) from bare")).isEqualTo("0");
    }
}
