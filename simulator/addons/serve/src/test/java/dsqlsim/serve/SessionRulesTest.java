package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import org.junit.jupiter.api.Test;

/** Rules that are turned off for one connection. */
class SessionRulesTest {
    private static final String MIGRATION =
            "begin; create table a (id serial, tags text[]); insert into t values (null); commit";

    private static String connect(VirtualClient client, String name, String value) {
        return VirtualCluster.summary(client.exchange(
                PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "user", "admin", name, value, "")));
    }

    @Test
    void aConnectionOverridesTheRulesOfTheClusterOnlyForItself() {
        try (VirtualCluster served = new VirtualCluster("create table t (note text)")) {
            VirtualClient application = served.connect(0);
            VirtualClient migration = served.connect(0);
            migration.run("select dsqlsim.allow('all', 'session')");
            assertThat(application.sql("truncate t")).isEqualTo("0A000");
            migration.run(MIGRATION);
            String large = "insert into t select string_agg(md5(i::text), '') from generate_series(1, 70000) i";
            migration.run(large);
            assertThat(served.connect(0).sql(large)).isEqualTo("54000");

            migration.run("select dsqlsim.enforce('vacuum', 'session')");
            application.run("select dsqlsim.allow('vacuum'); select dsqlsim.enforce('lock-table')");
            application.run("vacuum");
            assertThat(migration.sql("vacuum")).isEqualTo("0A000");
            migration.run("begin; lock table t; commit");

            assertThat(application.sql("select dsqlsim.allow('truncate, nothing', 'session')"))
                    .isEqualTo("22023");
            assertThat(application.sql("select dsqlsim.allow('truncate', 'everyone')"))
                    .isEqualTo("22023");
            assertThat(application.sql("truncate t")).isEqualTo("0A000");
            migration.session.disconnect();
            assertThat(served.connect(0).sql("truncate t")).isEqualTo("0A000");
        }
    }

    @Test
    void aConnectionOptionRelaxesItsConnection() {
        try (VirtualCluster served = new VirtualCluster("create table t (note text)")) {
            VirtualClient byOptions = served.new VirtualClient(0);
            connect(byOptions, "options", "-c dsqlsim.enforce=vacuum -c dsqlsim.allow=all -c work_mem=1MB");
            byOptions.run(MIGRATION);
            assertThat(byOptions.sql("vacuum")).isEqualTo("0A000");

            VirtualClient byParameter = served.new VirtualClient(0);
            connect(byParameter, "dsqlsim.allow", "lock-table,vacuum");
            byParameter.run("vacuum");
            assertThat(served.connect(0).sql("vacuum")).isEqualTo("0A000");

            VirtualClient mistaken = served.new VirtualClient(0);
            assertThat(connect(mistaken, "dsqlsim.allow", "nothing")).isEqualTo("22023");
            assertThat(mistaken.disconnected).isTrue();
        }
    }
}
